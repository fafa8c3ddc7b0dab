//! Which values are secrets: certainly, so that Terraform hides them, or likely, so that whoever
//! makes the provider is asked.

mod inside;

pub use inside::is_inside;

use super::kind::Surroundings;
use super::told_secret::is_called_secret;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::{AttributeMapping, ResourceMapping};
use crate::model::{Attribute, Kind, PlanRule, Presence};
use crate::openapi::Schema;
use crate::source::{Position, Tree};

/// Names, or ends of names, of what is always a secret.
const CERTAIN: [&str; 16] = [
    "pre_shared_key",
    "psk",
    "pwd",
    "secret_access_key",
    "token",
    "secret_key",
    "credentials",
    "password",
    "passwd",
    "secret",
    "private_key",
    "privatekey",
    "api_key",
    "access_token",
    "client_secret",
    "passphrase",
];

/// Names, or ends of names, of what often is one.
const LIKELY: [&str; 33] = [
    "access_key",
    "account_key",
    "apikey",
    "auth_key",
    "auth_string",
    "authorization",
    "basic_auth",
    "bearer",
    "connection_string",
    "connection_uri",
    "connection_url",
    "cookie",
    "credential",
    "dsn",
    "encryption_key",
    "integration_key",
    "kubeconfig",
    "license_key",
    "master_key",
    "otp",
    "pass",
    "passcode",
    "passwords",
    "pin",
    "recovery_codes",
    "recovery_key",
    "routing_key",
    "seed",
    "secrets",
    "signing_key",
    "shared_key",
    "tokens",
    "webhook_url",
];

/// Whether the name says that values are secrets. A `token` with listed values, or a limit named
/// `max_token`, is none.
pub fn is_certain(name: &str, schema: &Schema, kind: &Kind) -> bool {
    schema.values.is_empty() && may_be_text(kind) && is_named(name, &CERTAIN)
}

/// Whether name or description suggest it.
pub fn is_likely(name: &str, schema: &Schema, kind: &Kind) -> bool {
    let named = || is_named(name, &CERTAIN) || is_named(name, &LIKELY);
    match kind {
        _ if !schema.values.is_empty() => false,
        Kind::List(element) | Kind::Set(element) | Kind::Map(element) => {
            **element == Kind::String && named()
        }
        _ => may_be_text(kind) && (named() || is_called_secret(name, &schema.description)),
    }
}

/// Whether a key in a free-form value, in any spelling, suggests a secret.
pub fn is_secret_key(key: &str) -> bool {
    crate::naming::attribute(key)
        .is_ok_and(|name| is_named(&name, &CERTAIN) || is_named(&name, &LIKELY))
}

fn may_be_text(kind: &Kind) -> bool {
    match kind {
        // The password may be one of several forms, or the `value` of an object that says more of it.
        Kind::Object(members) => members
            .iter()
            .any(|(name, one)| (one.whole || name == "value") && one.kind.is_text()),
        _ => kind.is_text(),
    }
}

/// Whether a value that answers never have is hidden: texts that may be anything, and what has the name of
/// a secret. Sizes, choices and lists of what there is are left out of answers for other reasons.
pub fn hides_write_only(name: &str, schema: &Schema, kind: &Kind) -> bool {
    if !schema.values.is_empty() {
        return false;
    }
    match kind {
        Kind::Map(element) if element.is_text() => true,
        Kind::Dynamic => true,
        _ => kind.is_text() || is_named(name, &CERTAIN) || is_named(name, &LIKELY),
    }
}

fn is_named(name: &str, words: &[&str]) -> bool {
    // `password2`, `private_key_pem` and `secret_value` are what they begin with.
    let name = name.trim_end_matches(|last: char| last.is_ascii_digit() || last == '_');
    let name = match name.rsplit_once('_') {
        Some((
            start,
            "base" | "confirm" | "confirmation" | "hash" | "json" | "pem" | "repeat" | "value",
        )) => start,
        _ => name,
    };
    let mut ends = std::iter::successors(Some(name), |end| Some(end.split_once('_')?.1));
    // No other word ends as `bindpassword` does.
    ends.any(|end| words.contains(&end))
        || name.ends_with("password") && words.contains(&"password")
}

/// Whether answers show a mask where the value was, as the document's own words have it.
pub fn is_masked(answer: &Schema) -> bool {
    let shown = [&answer.example, &answer.default].into_iter().flatten();
    shown.filter_map(Tree::as_str).any(is_mask) || answer.values.iter().any(is_mask_value)
}

fn is_mask_value(value: &Tree) -> bool {
    value.as_str().is_some_and(is_mask)
}

/// `********`, `••••`, `<redacted>`.
fn is_mask(text: &str) -> bool {
    let hidden = |c: char| matches!(c, '*' | '\u{2022}' | '\u{25cf}');
    let lower = text.to_lowercase();
    let word = lower.trim_matches(|c: char| !c.is_alphanumeric());
    text.chars().count() >= 3 && text.chars().all(hidden)
        || matches!(word, "redacted" | "masked") && word.len() < text.len()
}

/// Asks about likely secrets of a resource or data source: one note with all of them.
pub fn report(
    around: &Surroundings,
    resource: &str,
    own: Option<&ResourceMapping>,
    sink: &mut Sink,
) {
    let section = if own.is_some_and(|own| own.is_data_source) {
        "data_sources"
    } else {
        "resources"
    };
    report_under(section, around, resource, own, sink);
}

/// The same for what stands under `section` of the mapping.
pub fn report_under(
    section: &str,
    around: &Surroundings,
    resource: &str,
    own: Option<&ResourceMapping>,
    sink: &mut Sink,
) {
    let answered = |address: &str| {
        own.and_then(|own| own.attributes.get(address))
            .is_some_and(|entry| entry.sensitive.is_some() || entry.ignore)
    };
    let mut likely: Vec<(String, Position)> = around.likely.take();
    likely.retain(|(address, _)| !answered(address));
    likely.sort_by(|a, b| a.0.cmp(&b.0));
    let Some((first, _)) = likely.first() else {
        return;
    };
    let message = match likely.len() {
        1 => format!("`{first}` of `{resource}` may be a secret, and Terraform shows it"),
        count => {
            format!("{count} attributes of `{resource}` may be secrets, and Terraform shows them")
        }
    };
    let mut note = Diagnostic::note(Code::LikelySecret, message);
    note.subjects = likely
        .iter()
        .map(|(address, _)| format!("{resource}.{address}"))
        .collect();
    const MOST: usize = 5;
    for (address, position) in likely.iter().take(MOST) {
        note = note.at(position, format!("`{address}`"));
    }
    if likely.len() > MOST {
        let others: Vec<String> = likely[MOST..]
            .iter()
            .map(|(address, _)| format!("`{address}`"))
            .collect();
        note = note.help(format!(
            "{}; the others are {}",
            typed(first, section, resource),
            others.join(", ")
        ));
    } else {
        note = note.help(typed(first, section, resource));
    }
    sink.push(note);
}

fn typed(address: &str, section: &str, resource: &str) -> String {
    if section == "rules" {
        return format!(
            "add `{{match: \"{resource}:{address}\", sensitive: true}}` to the mapping's `rules` to hide it, \
             or `sensitive: false` if it is none"
        );
    }
    format!(
        "write `{address}: {{sensitive: true}}` in the mapping under `{section}: {resource}: \
         attributes:` to hide it, or `{{sensitive: false}}` if it is none"
    )
}
/// Leaves out the default that the document shows of what requests must have: a secret has to be chosen.
pub fn forget_default(attribute: &mut Attribute, entry: &AttributeMapping) {
    let sent = attribute.presence == Presence::OptionalComputed && attribute.default.is_some();
    let stated = entry.default.is_some() || entry.constant.is_some() || entry.presence.is_some();
    if sent && !stated {
        attribute.default = None;
        attribute.presence = Presence::Required;
        attribute.plan = PlanRule::AsConfigured;
    }
}
