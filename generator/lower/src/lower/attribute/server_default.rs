//! Appends a server-side default to an attribute's description, because the Terraform schema cannot show it.

use crate::lower::field::secrets;
use crate::lower::schema::values;
use crate::model::{Attribute, Fact, Page};
use crate::openapi::{Api, Schema};
use crate::source::Tree;

pub fn describe(api: &Api, attribute: &mut Attribute, schema: &Schema) {
    let applies = attribute.is(Fact::ServerDefault);
    if !applies || attribute.sensitive || secrets::is_secret_key(&attribute.wire) {
        return;
    }
    let is_word = |text: &str| {
        !text.is_empty()
            && text
                .chars()
                .all(|one| one.is_ascii_alphanumeric() || " _-./:".contains(one))
    };
    let value = match &schema.default {
        Some(value) if values::fault(api, value, schema).is_some() => return,
        Some(value @ (Tree::Boolean(_) | Tree::Number(_))) => value.to_json(),
        // Free text is left out, because the mapping may yet mark it as a secret.
        Some(Tree::String(text)) if !schema.values.is_empty() && is_word(text) => text.to_string(),
        _ => return,
    };
    let separator = match attribute.description.chars().last() {
        None => "",
        _ if attribute.description.contains('\n') => "\n\n",
        Some('.' | '!' | '?') => " ",
        Some(_) => ". ",
    };
    attribute.description += &format!("{separator}{}`{value}`.", Page::SERVER_DEFAULT);
}
