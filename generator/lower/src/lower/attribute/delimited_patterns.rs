//! Reads a pattern that is written as a literal of JavaScript, such as `/^[a-z]+$/`. Taken as it is, it matches nothing.

use crate::infer;
use crate::lower::schema::pattern::is_safe_pattern;
use crate::model::{Attribute, Validator};

pub fn correct(attribute: &mut Attribute) {
    let is_delimited =
        |one: &mut Validator| matches!(one, Validator::Pattern(text) if text.starts_with("/^"));
    for literal in Vec::from_iter(attribute.validators.extract_if(.., is_delimited)) {
        let mut because = "its pattern is a literal with flags or a slow one, so it is not checked; `validate` sets another";
        if let Validator::Pattern(text) = literal
            && let Some(pattern) = text[1..].strip_suffix('/')
            && is_safe_pattern(pattern)
        {
            attribute
                .validators
                .push(Validator::Pattern(pattern.to_owned()));
            because = "the slashes around its pattern are no part of it; `validate` sets another";
        }
        attribute
            .reasons
            .push(infer::reason("validate.delimited", because));
    }
}
