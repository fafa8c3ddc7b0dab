//! Recognises by their place the values that often hold a secret, whatever they are called: the free values of
//! variables, headers and files, keys, and URLs with credentials.

use crate::lexicon::{first_sentence, has_phrase, last_word, split};
use crate::model::{Attribute, AttributeMap, Kind, Presence, Provider};
use tfsdk_conventions::is_listed;

/// What holds free values.
const HOLDERS: &str = "credential env environment envvar file header secret var variable";
const VALUES: &str = "content contents data value";
/// Words before a `key` that names or sorts something, or that is public.
const OTHER_KEYS: &str = "attribute cache display event field foreign group idempotency label lookup \
    metric object parent partition primary pub public raw routing search site sort ssh tag";
/// Words before a URL that is mostly given with its credentials.
const CONNECTIONS: &str =
    "amqp connection database db jdbc mongo postgres redis slack trigger webhook";

/// Signs in a description that a free-form object holds credentials.
const CREDENTIALS: &[&str] = &["credential", "password", "secret", "sensitive"];

/// An attribute with what is around it.
#[derive(Clone, Copy)]
pub struct Place<'a> {
    pub model: &'a Provider,
    pub name: &'a str,
    pub attribute: &'a Attribute,
    pub siblings: &'a AttributeMap,
    /// The name of the attribute around it, or else of the type.
    pub owner: &'a str,
    pub is_nested: bool,
}

impl Place<'_> {
    fn has_sibling(self, names: &str) -> bool {
        self.siblings.keys().any(|name| is_listed(name, names))
    }

    fn is_argument(self) -> bool {
        self.attribute.presence != Presence::Computed
    }

    fn is_free_form(self) -> bool {
        matches!(
            self.attribute.kind,
            Kind::Map(_) | Kind::Json | Kind::Dynamic
        )
    }
}

/// Why the value may be a secret.
pub fn evidence(place: Place<'_>) -> Option<&'static str> {
    let words = split(place.name);
    let last = words.last()?.as_str();
    if is_free_value(place, last) {
        Some("it is the value of a variable, a header or a file, which may be a secret")
    } else if is_withheld(place, last) {
        Some("it takes any text, and the API never returns it")
    } else if place.is_argument()
        && place.is_free_form()
        && has_phrase(&place.attribute.description, CREDENTIALS)
    {
        Some("it is free-form, and its description mentions secrets")
    } else if last == "key" && is_key(place, &words) {
        Some("it is called a key, and does not seem to be an identifier")
    } else if is_listed(last, "dsn uri url") && is_connection(place, &words) {
        Some("such a URL often holds credentials")
    } else {
        None
    }
}

fn names_holder(name: &str) -> bool {
    let last = last_word(name);
    is_listed(last.trim_end_matches('s'), HOLDERS)
}

/// `headers` as a map, `env_vars.value`, or `header_value`.
fn is_free_value(place: Place<'_>, last: &str) -> bool {
    if !place.is_argument() {
        return false;
    }
    if place.is_free_form() && names_holder(place.name) {
        return true;
    }
    let prefix = place.name.strip_suffix(last).unwrap_or_default();
    is_listed(last, VALUES) && (names_holder(place.owner) || names_holder(prefix))
}

/// A server that takes a value and never shows it again may take it for a secret.
fn is_withheld(place: Place<'_>, last: &str) -> bool {
    let is_value = is_listed(last, VALUES) && (place.is_free_form() || place.has_sibling("key"));
    let mut siblings = place.siblings.values();
    let is_unread = !place.attribute.is_readable() && siblings.any(Attribute::is_readable);
    place.is_argument() && !place.is_nested && is_value && is_unread
}

fn is_key(place: Place<'_>, words: &[String]) -> bool {
    let attribute = place.attribute;
    let description = first_sentence(&attribute.description);
    if attribute.kind != Kind::String || has_phrase(description, &["identif", "unique", "name"]) {
        return false;
    }
    match words {
        [.., kind, _] => !is_listed(kind, OTHER_KEYS) && !names_type(place.model, kind),
        // A bare `key` that reads return names a value or an object.
        _ => !place.is_nested && !attribute.is_readable() && !place.has_sibling("value values"),
    }
}

/// Whether `word` begins a word in the name of a type, as in `proj_key` for a project.
fn names_type(model: &Provider, word: &str) -> bool {
    let names = model.resources.keys().chain(model.data_sources.keys());
    let mut names = names.filter(|name| !name.ends_with("key") && !name.ends_with("keys"));
    names.any(|name| name.split('_').skip(1).any(|own| own.starts_with(word)))
}

/// `webhook_url`, or a `uri` that the server returns with its parts or with a password.
fn is_connection(place: Place<'_>, words: &[String]) -> bool {
    if words
        .iter()
        .any(|word| word == "dsn" || is_listed(word, CONNECTIONS))
    {
        return true;
    }
    let has_parts = place.has_sibling("password uri_params url_params");
    let is_of_credential = last_word(place.owner).starts_with("credential");
    words.len() == 1 && !place.is_argument() && (has_parts || is_of_credential)
}
