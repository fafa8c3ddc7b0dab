//! The last 404, kept so that its origin can be checked before an object leaves the state.

use super::Exchange;
use crate::client::Answer;
use crate::request::Request;
use crate::response::says_gone;

impl Exchange<'_> {
    pub(super) fn note_not_found(&self, request: &Request, response: &Answer) {
        let mut by_body = request.gone.iter().filter(|gone| !gone.body.is_empty());
        let is_bare = response.status == 404 && !by_body.any(|gone| says_gone(&[*gone], response));
        if let Ok(mut last) = self.not_found.lock() {
            *last = is_bare.then(|| (request.clone(), response.clone()));
        }
    }

    /// The last request and its response, if that was a 404 whose body the mapping does not identify.
    pub(crate) fn take_not_found(&self) -> Option<(Request, Answer)> {
        self.not_found.lock().ok()?.take()
    }
}
