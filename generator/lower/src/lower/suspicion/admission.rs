//! Suspects the values with which their holder joins or logs in.
//!
//! | Attribute | Is |
//! | --- | --- |
//! | `enrollment_code`, `otpauth_uri`, the generated `url` of an `invitation` | A code, or a URL that has one |
//! | The generated `key` of a `pre_auth_key`, beside its `id` | The credential itself |
//! | `service_account_json` | A file of credentials |

use super::{Place, Suspicion, can_hold_secret};
use crate::lexicon::split;
use crate::lexicon::suspicions::{
    ADMITTING_CODES, ADMITTING_URLS, CREDENTIAL_FILES, OTHER_KEYS, PUBLIC_KEYS, without_encoding,
};
use crate::naming::singular;
use tfsdk_conventions::{id, is_listed};

pub fn as_admission(place: Place<'_>) -> Option<Suspicion> {
    let evidence = if is_credential_file(place.name) {
        "its name is that of a file of credentials"
    } else if is_code(place) {
        "whoever has it can join or log in"
    } else if is_value_of_credential(place) {
        "it is the value that the server generates for a key or a token"
    } else {
        return None;
    };
    can_hold_secret(place.name, place.attribute).then(|| Suspicion::new(evidence))
}

fn is_credential_file(name: &str) -> bool {
    let stem = without_encoding(name);
    stem != name && CREDENTIAL_FILES.iter().any(|file| stem.ends_with(file))
}

fn is_code(place: Place<'_>) -> bool {
    let (prefix, last) = match place.name.rsplit_once('_') {
        Some(parts) => parts,
        None if place.is_generated => (place.owner, place.name),
        None => return false,
    };
    let kind = prefix.rsplit('_').next().unwrap_or_default();
    // A configured URL is the page to which a link leads, without any code.
    let has_code = place.is_generated || kind == "otpauth";
    let kinds = match last {
        "code" | "codes" => ADMITTING_CODES,
        "link" | "uri" | "url" if has_code => ADMITTING_URLS,
        _ => return false,
    };
    is_listed(&singular(kind), kinds)
}

fn is_value_of_credential(place: Place<'_>) -> bool {
    let other_half = match place.name {
        "key" => "value",
        "value" => "key",
        _ => return false,
    };
    let has = |name: &str| place.siblings.contains_key(name);
    // Without an id, the key is the object's name. A key with a value is an entry of a store.
    let has_id = id::OPAQUE.iter().any(|name| has(name));
    place.is_generated && has_id && !has(other_half) && names_credential(place.owner)
}

fn names_credential(owner: &str) -> bool {
    let words = split(&singular(owner));
    let is_public = |word: &String| {
        let kind = word.trim_end_matches("key");
        is_listed(kind, OTHER_KEYS) || is_listed(kind, PUBLIC_KEYS)
    };
    let is_credential = |word: &String| word.ends_with("key") || word.ends_with("token");
    words.last().is_some_and(is_credential) && !words.iter().any(is_public)
}
