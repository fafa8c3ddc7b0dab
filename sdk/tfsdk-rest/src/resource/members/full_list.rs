//! Recognises an error by which an API refuses one element too many. The words may be about any other limit, so only a
//! provider that behaves as 0.1.5 acts on them. Others need the list's `maxItems`.

use super::list::List;
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::value::pointer;

const WORDS: [&str; 10] = [
    "capacity", "exceeded", "exceeds", "full", "limit", "many", "max", "maximum", "most", "quota",
];

impl List {
    /// Whether `failure` mentions a limit, and no attribute of an element.
    pub(crate) fn is_reported_full(&self, exchange: &Exchange<'_>, failure: &Failure) -> bool {
        if !exchange.client.extensions.behaves_as_0_1_5 {
            return false;
        }
        let rejection = failure.rejection();
        let mut places = self.members().iter().map(pointer::in_request);
        let names_member =
            places.any(|place| rejection.mentions(place.rsplit('/').next().unwrap_or_default()));
        matches!(failure.status(), Some(400 | 402 | 403 | 409 | 422))
            && WORDS.iter().any(|word| rejection.mentions(word))
            && !names_member
    }
}
