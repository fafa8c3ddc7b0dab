//! Recognises by their place the values that often hold a secret, whatever they are called: the free values of
//! variables, headers and files, keys, and URLs with credentials.

use super::{Place, Suspicion, can_hold_secret};
use crate::lexicon::suspicions::{CONNECTIONS, CREDENTIALS, OTHER_KEYS, VALUES, names_holder};
use crate::lexicon::{first_sentence, has_phrase, last_word, split};
use crate::model::{Attribute, Kind, Presence};
use tfsdk_conventions::is_listed;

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

pub fn by_place(place: Place<'_>) -> Option<Suspicion> {
    let words = split(place.name);
    let last = words.last()?.as_str();
    let suspicion = if is_free_value(place, last) {
        Suspicion::new("it is the value of a variable, a header or a file, which may be a secret")
    } else if is_withheld(place, last) {
        Suspicion::new("it takes any text, and the API never returns it")
    } else if place.is_argument()
        && place.is_free_form()
        && has_phrase(&place.attribute.description, CREDENTIALS)
    {
        Suspicion::new("it is free-form, and its description mentions secrets")
    } else if last == "key" && is_key(place, &words) {
        Suspicion::new("it is called a key, and does not seem to be an identifier")
    } else if is_listed(last, "dsn uri url") {
        of_url(place, &words)?
    } else {
        return None;
    };
    can_hold_secret(place.name, place.attribute).then_some(suspicion)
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
        // Credentials are generated, or come in pairs. Users choose the one key of a table.
        [.., kind, _] if kind == "primary" => {
            place.is_generated || place.has_sibling(&place.name.replace("primary", "secondary"))
        }
        [.., kind, _] => !is_listed(kind, OTHER_KEYS) && !names_type(place.types, kind),
        // A bare `key` that reads return names a value or an object.
        _ => !place.is_nested && !attribute.is_readable() && !place.has_sibling("value values"),
    }
}

/// Whether `word` begins a word in the name of a type, as in `proj_key` for a project.
fn names_type(types: &[&str], word: &str) -> bool {
    let names = types.iter();
    let mut names = names.filter(|name| !name.ends_with("key") && !name.ends_with("keys"));
    names.any(|name| name.split('_').any(|own| own.starts_with(word)))
}

/// `webhook_url`, or a `uri` that the server returns in a credential, with a password or with its parts.
fn of_url(place: Place<'_>, words: &[String]) -> Option<Suspicion> {
    let suspicion = Suspicion::new("such a URL often holds credentials");
    if words
        .iter()
        .any(|word| word == "dsn" || is_listed(word, CONNECTIONS))
    {
        return Some(suspicion);
    }
    if words.len() > 1 || place.is_argument() {
        return None;
    }
    let is_of_credential = last_word(place.owner).starts_with("credential");
    (is_of_credential || place.has_sibling("password uri_params url_params")).then_some(suspicion)
}
