//! Recognises an error which says that other objects depend on this one.

use super::Exchange;
use crate::value::secrets::Shown;
use crate::wire::response::Response;

const PHRASES: [&str; 19] = [
    " in use",
    " used by",
    " being used",
    " still used",
    " referenced",
    " references ",
    " refers to",
    " foreign key",
    " depends on",
    " depend on",
    " dependent",
    " dependencies",
    " dependency violation",
    " attached",
    " assigned to",
    " associated ",
    " not empty",
    " still has",
    " still contains",
];

impl Exchange<'_> {
    pub(crate) fn says_in_use(&self, response: &Response) -> bool {
        let is_possible = matches!(response.status, 200..300 | 400 | 403 | 405 | 406 | 409 | 412 | 422..=424 | 500);
        let says_so = |said: Shown| says_in_use(said.as_str());
        is_possible && self.explanation(response).is_some_and(says_so)
    }
}

/// Whether `text` has one of the [`PHRASES`], also as a code such as `ResourceInUse` or `DEPENDENCY_VIOLATION`.
fn says_in_use(text: &str) -> bool {
    let (mut words, mut last) = (String::from(" "), ' ');
    for sign in text.chars() {
        if sign.is_uppercase() && last.is_lowercase() {
            words.push(' ');
        }
        words.push(if sign.is_alphanumeric() {
            sign.to_ascii_lowercase()
        } else {
            ' '
        });
        last = sign;
    }
    // A denial often names the user, and the policies that are attached to it.
    let is_denial = [" permission", " authorized", " denied", " in user"];
    PHRASES.iter().any(|phrase| words.contains(phrase))
        && !is_denial.iter().any(|phrase| words.contains(phrase))
}
