//! Asks about keys, signed tokens and `free_values` that plans show. These are no findings of the audit, so they do not fail `--strict`.

use super::free_values::{self, Place};
use super::question::{Question, Topic};
use crate::audit::finding::{Outcomes, listed};
use crate::audit::{Kind, Repair};
use crate::lexicon::{first_sentence, has_phrase, secrets};
use crate::model::{Attribute, AttributeMap, Literal, Presence, Provider, Validator};
use std::collections::{BTreeMap, HashMap, VecDeque};
use tfsdk_conventions::{fold, is_listed};

const DEEPEST: usize = 5;
/// How many of the places of a shared object are searched. Fully expanded, large documents have millions.
const MOST_VISITS: usize = 8;
/// Last words that only name an encoding.
const ENCODINGS: &str = "b64 base64 bytes content contents data der hex json pem value";
/// Formats that hold a private key, or that are a credential.
const FORMATS: &str = "jwt keystore keytab mnemonic pfx pkcs8";
/// Formats that may hold a public key too.
const KEYS: &str = "jwk jwks key keypair keys";
/// Words before such a key that make it a secret.
const SECRET_KINDS: &str = "admin aes ca decryption encryption hmac master priv private recovery root secret \
    signing ssl symmetric tls unseal wrapping";
const PHRASES: &[&str] = &[
    "is a credential",
    "is the credential",
    "encoded private key",
    "private key in pem",
];

/// Adds to `own`, which has the other questions of the type. Its `keys` identify objects, and so cannot be hidden.
pub fn add(
    model: &Provider,
    type_name: &str,
    attributes: &AttributeMap,
    keys: &[String],
    own: &mut Vec<Question>,
) {
    own.retain(|question| !is_about_hidden(question, attributes));
    let mut waiting = VecDeque::from([(String::new(), type_name, attributes)]);
    let mut visits = HashMap::<_, usize>::new();
    let mut by_place = BTreeMap::<_, Vec<_>>::new();
    while let Some((prefix, owner, object)) = waiting.pop_front() {
        let visit = visits.entry(std::ptr::from_ref(object)).or_default();
        *visit += 1;
        if *visit > MOST_VISITS {
            continue;
        }
        let is_first_visit = *visit == 1;
        for (name, attribute) in object.iter().filter(|(_, attribute)| is_shown(attribute)) {
            let address = format!("{prefix}{name}");
            let place = Place {
                model,
                name,
                attribute,
                siblings: object,
                owner,
                is_nested: !prefix.is_empty(),
            };
            if keys.contains(&address) || is_asked(own, &address) {
                continue;
            }
            if let Some(evidence) = evidence(name, attribute, object) {
                let addresses = [(address.clone(), attribute)];
                own.extend(
                    is_first_visit
                        .then(|| question(model, type_name, &address, &addresses, evidence)),
                );
            } else if can_hold_secret(name, attribute)
                && let Some(evidence) = free_values::evidence(place)
            {
                let top = address.split('.').next().unwrap_or_default().to_owned();
                by_place
                    .entry((top, evidence))
                    .or_default()
                    .push((address, attribute));
            } else if let Some(members) = attribute.kind.object()
                && address.split('.').count() < DEEPEST
            {
                let owner = if attribute.is_form() { owner } else { name };
                waiting.push_back((format!("{address}."), owner, &**members));
            }
        }
    }
    // The variables of each kind of component in one `spec` are one question.
    for ((top, evidence), addresses) in by_place {
        let is_alone = addresses.len() == 1 || is_asked(own, &top);
        let subject = if is_alone { &addresses[0].0 } else { &top };
        own.push(question(model, type_name, subject, &addresses, evidence));
    }
}

fn id(subject: &str) -> String {
    format!("{}/{subject}", Kind::SecretShown.as_str())
}

fn is_asked(own: &[Question], subject: &str) -> bool {
    let id = id(subject);
    own.iter().flat_map(Question::ids).any(|own| *own == id)
}

/// A diagnostic may be older than the setting that hides its value, or the object around it.
fn is_about_hidden(question: &Question, attributes: &AttributeMap) -> bool {
    if question.topic != Topic::Fault(Kind::SecretShown) {
        return false;
    }
    let mut object = Some(attributes);
    question.subject().split('.').any(|name| {
        let attribute = object.and_then(|members| members.get(name));
        object = attribute
            .and_then(|one| one.kind.object())
            .map(|members| &**members);
        attribute.is_some_and(|one| one.sensitive || one.write_only)
    })
}

fn question(
    model: &Provider,
    type_name: &str,
    subject: &str,
    values: &[(String, &Attribute)],
    evidence: &str,
) -> Question {
    let addresses = Vec::from_iter(values.iter().map(|(address, _)| address.as_str()));
    let message = format!(
        "Plans and outputs show {}, but {evidence}. Should it be hidden?",
        listed(&addresses)
    );
    let topic = Topic::Fault(Kind::SecretShown);
    let mut question = Question::new(model, type_name, id(subject), topic, message);
    question.outcomes = Some(Outcomes {
        repaired: "plans hide every such value, and an output that uses one must be `sensitive`"
            .to_owned(),
        dismissed: "plans, outputs and CI logs show the value".to_owned(),
    });
    let repair = Repair::rule(&addresses, "sensitive", true);
    let has_own_name = |(address, attribute): &(String, &Attribute)| {
        fold(address).ends_with(&fold(&attribute.wire))
    };
    // A trial lowers only resources, and no rule matches the new name of a renamed attribute.
    if model.resources.contains_key(type_name) {
        question.attempts.push(repair);
    } else if values.iter().all(has_own_name) {
        question.repair = Some(repair);
    }
    question
}

fn is_shown(attribute: &Attribute) -> bool {
    let is_hidden = attribute.sensitive || attribute.write_only;
    !is_hidden && attribute.presence != Presence::Constant && !attribute.is_sensitivity_mapped()
}

fn evidence(name: &str, attribute: &Attribute, siblings: &AttributeMap) -> Option<&'static str> {
    if let Some(members) = attribute.kind.object() {
        let is_private = shows_private_jwk(members) && !name.contains("public");
        return is_private.then_some("it has the private members of a JSON Web Key");
    }
    if !can_hold_secret(name, attribute) {
        return None;
    }
    let stem = without_encoding(name);
    if is_key_name(stem) || name.ends_with("private_pem") {
        Some("its name is that of key material")
    } else if has_certificate(stem, siblings) {
        Some("it seems to be the private key of the certificate beside it")
    } else if is_jwk(siblings) && secrets::is_private_in_jwk(&attribute.wire) {
        Some("it is a private member of a JSON Web Key")
    } else if has_phrase(first_sentence(&attribute.description), PHRASES) {
        Some("its description calls it a credential or a private key")
    } else if matches!(&attribute.example, Some(Literal::String(text)) if is_jwt(text)) {
        Some("its example is a JSON Web Token")
    } else {
        None
    }
}

fn can_hold_secret(name: &str, attribute: &Attribute) -> bool {
    let is_enum = attribute
        .validators
        .iter()
        .any(|validator| matches!(validator, Validator::OneOf(_)));
    let kind = attribute.kind.innermost();
    let is_free = kind.is_text() || *kind == crate::model::Kind::Dynamic;
    is_free && !is_enum && !secrets::is_denied(name, &attribute.description)
}

fn without_encoding(name: &str) -> &str {
    match name.rsplit_once('_') {
        Some((stem, last)) if is_listed(last, ENCODINGS) => without_encoding(stem),
        _ => name,
    }
}

fn is_key_name(name: &str) -> bool {
    match Vec::from_iter(name.split('_'))[..] {
        [.., "key", "material"] | [.., "seed" | "recovery", "phrase"] => true,
        [.., kind, last] if is_listed(last, KEYS) => {
            is_listed(kind, SECRET_KINDS) || name.starts_with("private_")
        }
        [.., last] => is_listed(last, FORMATS),
        [] => false,
    }
}

/// As `client_key` has in `client_cert`.
fn has_certificate(name: &str, siblings: &AttributeMap) -> bool {
    let Some(owner) = name.strip_suffix("key") else {
        return false;
    };
    siblings.keys().any(|sibling| {
        let rest = without_encoding(sibling).strip_prefix(owner);
        rest.is_some_and(|rest| is_listed(rest, "cert certificate crt"))
    })
}

fn is_jwk(members: &AttributeMap) -> bool {
    members.values().any(|member| member.wire == "kty")
}

/// Also in a variant.
fn shows_private_jwk(members: &AttributeMap) -> bool {
    let is_key = is_jwk(members);
    members
        .values()
        .filter(|member| is_shown(member))
        .any(|member| match member.kind.object() {
            Some(variant) if member.is_form() => shows_private_jwk(variant),
            _ => is_key && secrets::is_private_in_jwk(&member.wire),
        })
}

/// Its header is a JSON object in Base64.
fn is_jwt(text: &str) -> bool {
    text.starts_with("eyJ") && text.contains(".eyJ")
}
