//! Guesses from the words of an error that a list is full, so that a pending removal can be sent first.
//!
//! ```text
//! 422 "Maximum number of pools reached"    the list is full
//! 422 "size exceeds the limit"             it is not: `size` is a member of the element
//! ```
//!
//! The words may be about any other limit, so only a provider that keeps the behaviour of release 0.1.5 acts on them.
//! Others need the list's `maxItems`.

use super::list::List;
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::value::pointer;

const LIMIT_WORDS: [&str; 10] = [
    "capacity", "exceeded", "exceeds", "full", "limit", "many", "max", "maximum", "most", "quota",
];

impl List {
    /// Whether `failure` mentions a limit, and no attribute of an element.
    pub(crate) fn is_reported_full(&self, exchange: &Exchange<'_>, failure: &Failure) -> bool {
        if !exchange.client.extensions.behaves_as_0_1_5 {
            return false;
        }
        let rejection = failure.rejection();
        let is_refusal = matches!(failure.status(), Some(400 | 402 | 403 | 409 | 422));
        let mentions_limit = LIMIT_WORDS.iter().any(|word| rejection.mentions(word));
        let mentions_member = self.members().iter().any(|member| {
            let path = pointer::in_request(member);
            let property = path.rsplit('/').next().unwrap_or_default();
            rejection.mentions(property)
        });
        is_refusal && mentions_limit && !mentions_member
    }
}
