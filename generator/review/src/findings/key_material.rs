//! Asks about keys and signed tokens that plans show. These are no findings of the audit, so they do not fail `--strict`.

use super::question::{Question, Topic};
use crate::audit::{Kind, Repair};
use crate::lexicon::{first_sentence, has_phrase, secrets};
use crate::model::{Attribute, AttributeMap, Literal, Presence, Provider, Validator};
use std::collections::{HashSet, VecDeque};
use tfsdk_conventions::{fold, is_listed};

const DEEPEST: usize = 5;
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
    let mut waiting = VecDeque::from([(String::new(), attributes)]);
    let mut seen = HashSet::new();
    while let Some((prefix, object)) = waiting.pop_front() {
        for (name, attribute) in object.iter().filter(|(_, attribute)| is_shown(attribute)) {
            let address = format!("{prefix}{name}");
            if let Some(evidence) = evidence(name, attribute, object) {
                let question = question(model, type_name, (&address, attribute), evidence);
                let is_known = own
                    .iter()
                    .flat_map(Question::ids)
                    .any(|id| *id == question.id);
                if !is_known && !keys.contains(&address) {
                    own.push(question);
                }
            } else if let Some(members) = attribute.kind.object()
                && address.split('.').count() < DEEPEST
                && seen.insert(members.identity())
            {
                waiting.push_back((format!("{address}."), &**members));
            }
        }
    }
}

fn question(
    model: &Provider,
    type_name: &str,
    (address, attribute): (&str, &Attribute),
    evidence: &str,
) -> Question {
    let id = format!("{}/{address}", Kind::SecretShown.as_str());
    let message = format!("plans and outputs show `{address}`, but {evidence}");
    let mut question = Question::new(
        model,
        type_name,
        id,
        Topic::Fault(Kind::SecretShown),
        message,
    );
    let repair = Repair::rule(&[address], "sensitive", true);
    // A trial lowers only resources, and no rule matches the new name of a renamed attribute.
    if model.resources.contains_key(type_name) {
        question.attempts.push(repair);
    } else if fold(address).ends_with(&fold(&attribute.wire)) {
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
    let is_enum = attribute
        .validators
        .iter()
        .any(|validator| matches!(validator, Validator::OneOf(_)));
    let kind = attribute.kind.innermost();
    let can_hold_key = kind.is_text() || *kind == crate::model::Kind::Dynamic;
    if !can_hold_key || is_enum || secrets::is_denied(name, &attribute.description) {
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
