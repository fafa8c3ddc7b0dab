//! Candidates for one attribute.

use super::{Evidence, property_path, stored};
use crate::live::body::{self, Stored, covers};
use crate::live::fix::Fix;
use crate::live::outcome::{Cause, Step};
use crate::model::{Attribute, Kind, Presence, Returned};
use serde_json::{Value as Json, json};

/// An attribute that the failure names, with what the test configured and the server has.
struct Suspect<'a> {
    path: &'a str,
    attribute: &'a Attribute,
    configured: &'a Json,
    stored: Stored,
}

impl Suspect<'_> {
    fn fix(&self, key: &str, value: impl Into<Json>, evidence: &str) -> Fix {
        Fix::new(&["attributes", self.path, key], value.into(), evidence)
    }
}

fn suspects<'a>(evidence: &'a Evidence) -> Vec<Suspect<'a>> {
    let failure = evidence.failure;
    let found = failure
        .findings
        .iter()
        .map(|one| one.attribute.as_str())
        .filter(|path| *path != failure.attribute);
    let suspect = |path: &'a str| {
        let configured = body::get(&failure.config, path);
        let object = failure.stored.as_ref()?;
        let stored = stored(evidence.recipe, object, path, configured, evidence.token);
        Some(Suspect {
            path,
            attribute: evidence.recipe.attribute(path)?,
            configured,
            stored,
        })
    };
    [failure.attribute.as_str()]
        .into_iter()
        .chain(found)
        .filter_map(suspect)
        .collect()
}

/// Where responses have the value, or that they have it nowhere.
pub fn location(evidence: &Evidence) -> Vec<Fix> {
    let mut fixes = Vec::new();
    let envelope = evidence
        .recipe
        .resource
        .operations
        .read
        .as_ref()
        .map_or(0, |read| read.unwraps.matches('/').count());
    let object = evidence.failure.stored.clone().unwrap_or_default();
    for one in suspects(evidence)
        .iter()
        .filter(|one| !one.configured.is_null())
    {
        let own = evidence.recipe.wire_keys(one.path);
        let named = body::members(&object).into_iter().find(|member| {
            own.last()
                .is_some_and(|key| member.key() == body::normalised(key))
        });
        let keys = match &one.stored {
            Stored::Elsewhere(keys, _) => Some(keys.clone()),
            Stored::Named(value) if covers(value, one.configured) => {
                named.map(|member| member.keys.iter().map(|&key| key.to_owned()).collect())
            }
            _ => None,
        };
        let Some(mut keys) = keys else {
            let is_masked = |value: &Json| {
                value.as_str().is_some_and(|text| {
                    text.contains("***") || text.to_lowercase().contains("redacted")
                })
            };
            // The provider keeps a secret that a response masks, also inside JSON.
            if one
                .stored
                .value()
                .is_some_and(|value| is_masked(&value.to_string().into()))
                && !one.attribute.sensitive
            {
                fixes.push(one.fix("sensitive", true, "responses mask the value"));
            }
            let is_withheld = one.stored.value().is_none_or(|value| {
                is_masked(value) || one.attribute.sensitive && body::is_empty(value)
            });
            let is_anywhere = body::mentions(one.configured, evidence.token)
                && body::mentions(&object, &one.configured.to_string().to_lowercase());
            // A server that returns the attribute at other times has refused this value.
            if is_withheld
                && !is_anywhere
                && !evidence.failure.is_returned_for_others
                && (evidence.failure.cause == Cause::ProviderWarning
                    || evidence.step == Step::Import && one.attribute.replaces)
                && !body::is_empty(one.configured)
            {
                fixes.push(one.fix(
                    "read",
                    "never",
                    "the server accepts the value and never returns it",
                ));
            }
            continue;
        };
        keys.drain(..envelope.min(keys.len() - 1));
        // A reference that responses expand into an object.
        if let (Stored::Named(value), false) = (&one.stored, one.configured.is_object()) {
            let (element, wanted) = (
                value.get(0).unwrap_or(value),
                one.configured.get(0).unwrap_or(one.configured),
            );
            if let Some((key, _)) = element
                .as_object()
                .filter(|_| !wanted.is_object())
                .and_then(|all| all.iter().find(|(_, member)| covers(member, wanted)))
            {
                keys.extend(
                    value
                        .is_array()
                        .then(|| "*".to_owned())
                        .into_iter()
                        .chain([key.clone()]),
                );
            }
        }
        if keys != own {
            let from = if keys.contains(&"*".to_owned()) {
                keys.join(".")
            } else {
                property_path(&keys)
            };
            let read = one.fix(
                "from",
                from.as_str(),
                &format!("responses have the value in `{from}`"),
            );
            let sent = property_path(&one.attribute.request_path());
            let both = read
                .clone()
                .and(&["attributes", one.path, "to"], sent.into());
            fixes.extend([
                read,
                both.clone(),
                both.and(&["attributes", one.path, "read"], "always".into()),
            ]);
        } else if one.attribute.returned == Returned::Never {
            fixes.push(one.fix(
                "read",
                "always",
                "responses have the value, although the document omits it",
            ));
        }
    }
    fixes
}

pub fn removal(evidence: &Evidence) -> Vec<Fix> {
    let Some(one) = suspects(evidence)
        .into_iter()
        .next()
        .filter(|_| evidence.step == Step::Remove)
    else {
        return Vec::new();
    };
    let is_plain = |value: &&Json| {
        value.is_boolean()
            || value.is_number()
            || value.as_str().is_some_and(|text| text.len() < 16)
    };
    let default = evidence
        .failure
        .before
        .value()
        .filter(is_plain)
        .filter(|value| !body::is_empty(value) || value.is_boolean());
    let default = default.map(|value| {
        one.fix(
            "default",
            value.clone(),
            &format!("a new object has {value}, and a removal did not restore that"),
        )
    });
    let clear = [
        ("send_empty", "an empty value"),
        ("send_null", "null"),
        ("omit", "omitting it"),
    ];
    let clear =
        clear.map(|(how, what)| one.fix("clear", how, &format!("{what} clears it on the server")));
    default.into_iter().chain(clear).collect()
}

/// Responses that spell, order or type the value differently.
pub fn comparison(evidence: &Evidence) -> Vec<Fix> {
    let mut fixes = Vec::new();
    for one in suspects(evidence) {
        if one.attribute.kind == Kind::Json && one.stored.value().is_some_and(Json::is_string) {
            fixes.push(one.fix(
                "type",
                "string",
                "responses have a string, whatever is sent",
            ));
        }
        let Some(stored) = one
            .stored
            .value()
            .filter(|stored| *stored != one.configured)
        else {
            continue;
        };
        match (one.configured, stored) {
            (Json::Array(sent), Json::Array(all))
                if covers(stored, one.configured) && sent.len() == all.len() =>
            {
                fixes.push(one.fix(
                    "order",
                    "ignore",
                    "the server returns the elements in another order",
                ));
            }
            (Json::Array(_), Json::Array(_)) | (Json::Object(_), Json::Object(_))
                if covers(stored, one.configured) =>
            {
                fixes.push(one.fix("own", "listed", "the server adds elements of its own"));
            }
            (Json::String(_), _)
                if one.attribute.kind == Kind::Json && covers(stored, one.configured) =>
            {
                fixes.push(one.fix("equal", "subset", "the server adds members of its own"));
            }
            (Json::String(sent), _) => {
                let why = "the server returns the value in another spelling";
                fixes.extend(equality(sent, stored).map(|equal| one.fix("equal", equal, why)));
            }
            _ => {}
        }
        let is_undecodable = matches!(
            evidence.failure.cause,
            Cause::ProviderError | Cause::ProviderWarning
        );
        if is_undecodable && !has_kind(stored, &one.attribute.kind) {
            let scalar = [
                (stored.is_string(), "string"),
                (stored.is_number(), "number"),
                (stored.is_boolean(), "bool"),
            ];
            let kind = scalar
                .iter()
                .find(|(fits, _)| *fits)
                .map_or("json", |(_, kind)| kind);
            fixes.push(one.fix(
                "type",
                kind,
                "responses have another type than the document",
            ));
        }
    }
    fixes
}

fn has_kind(value: &Json, kind: &Kind) -> bool {
    match (kind, value) {
        (_, Json::Null) | (Kind::Json | Kind::Dynamic, _) => true,
        (Kind::List(element) | Kind::Set(element), Json::Array(all)) => {
            all.iter().all(|one| has_kind(one, element))
        }
        (Kind::Map(element), Json::Object(all)) => all.values().all(|one| has_kind(one, element)),
        (Kind::Scalar(_), _) => !value.is_array() && !value.is_object(),
        (Kind::Integer, _) => value.is_i64() || value.is_u64(),
        (Kind::String, Json::String(_))
        | (Kind::Number, Json::Number(_))
        | (Kind::Boolean, Json::Bool(_))
        | (Kind::Object(_), Json::Object(_)) => true,
        _ => false,
    }
}

fn equality(sent: &str, stored: &Json) -> Option<&'static str> {
    let is_duration = sent.starts_with(|c: char| c.is_ascii_digit())
        && sent.ends_with(['s', 'm', 'h'])
        || sent.starts_with("PT");
    let is_json = |text: &str| text.starts_with(['{', '[']);
    Some(match body::text(stored)? {
        text if text.eq_ignore_ascii_case(sent) && text != sent => "case_insensitive",
        text if text != sent
            && text
                .trim_end_matches('.')
                .eq_ignore_ascii_case(sent.trim_end_matches('.')) =>
        {
            "dns_name"
        }
        text if is_json(&text) && is_json(sent) => "json",
        text if text.contains("://") && sent.contains("://") => "url",
        text if text.get(..4) == sent.get(..4) && sent.contains('T') && sent.contains(':') => {
            "timestamp"
        }
        text if text
            .parse::<std::net::IpAddr>()
            .is_ok_and(|address| Ok(address) == sent.parse()) =>
        {
            "ip"
        }
        text if text
            .parse::<f64>()
            .is_ok_and(|number| Ok(number) == sent.parse()) =>
        {
            "decimal"
        }
        _ if is_duration => "duration",
        _ => return None,
    })
}

/// Values that the server chooses.
pub fn ownership(evidence: &Evidence) -> Vec<Fix> {
    let (failure, id) = (evidence.failure, evidence.recipe.resource.import.last());
    // The provider fails after an accepted update if the response has another id.
    let moved = id.filter(|name| {
        let is_accepted = failure.cause == Cause::ProviderError && failure.rejection().is_none();
        is_accepted
            && matches!(evidence.step, Step::Update | Step::Rename | Step::Reference)
            && body::get(&failure.config, name).is_null()
    });
    let mut fixes = Vec::from_iter(moved.map(|name| {
        Fix::new(
            &["attributes", name, "volatile"],
            json!(true),
            "an update gives the object another id",
        )
    }));
    for one in suspects(evidence)
        .iter()
        .filter(|_| !matches!(evidence.step, Step::Remove | Step::Drift))
    {
        let has_value = one
            .stored
            .value()
            .is_some_and(|value| !body::is_empty(value));
        if one.attribute.presence == Presence::Computed {
            fixes.push(one.fix("volatile", true, "the value changes with an update"));
        } else if one.configured.is_null() && (has_value || evidence.step == Step::Import) {
            if let Some(flag) = one.stored.value().filter(|value| value.is_boolean()) {
                fixes.push(one.fix("default", flag.clone(), &format!("a new object has {flag}")));
            }
            // With `default: server`, a removed map would stay on the server.
            if matches!(one.attribute.kind, Kind::Map(_)) {
                fixes.push(one.fix("own", "listed", "the server adds keys of its own"));
            }
            fixes.push(one.fix("default", "server", "the server fills in a value"));
            fixes.push(one.fix(
                "volatile",
                true,
                "the server changes the value with an update",
            ));
        } else if evidence.step == Step::Create
            && has_value
            && !one.stored.covers(one.configured)
            && !one.configured.is_boolean()
            && !evidence.recipe.is_overridden(one.path)
            && one.attribute.presence == Presence::Required
        {
            let computed = one.fix(
                "computed",
                true,
                "the server replaces the value with its own",
            );
            fixes.extend([
                computed.clone(),
                computed.and(&["attributes", one.path, "required"], false.into()),
            ]);
        }
    }
    fixes
}

/// Tried last. The test then replaces the object, so this passes only if a create takes the value.
pub fn replacement(evidence: &Evidence) -> Vec<Fix> {
    let (failure, path) = (evidence.failure, evidence.failure.attribute.as_str());
    let is_change = matches!(evidence.step, Step::Update | Step::Rename | Step::Reference);
    // Otherwise a replacement would hide an update that is broken for every argument.
    let is_specific = |rejected: &crate::live::server::Exchange| {
        failure.has_other_update || rejected.says_immutable() || evidence.step == Step::Rename
    };
    let evidence_of = match failure.rejection() {
        Some(rejected) if matches!(rejected.status, 400 | 409 | 422) && is_specific(rejected) => {
            format!(
                "an update of it returns {}, and a create takes it",
                rejected.status
            )
        }
        None if matches!(failure.cause, Cause::NotStored | Cause::WrongId)
            || evidence.step == Step::Rename =>
        {
            "an update does not change it, and a create does".to_owned()
        }
        _ => return Vec::new(),
    };
    let can_replace = is_change
        && evidence
            .recipe
            .attribute(path)
            .is_some_and(|one| !one.replaces);
    can_replace
        .then(|| Fix::new(&["attributes", path, "replace"], json!(true), &evidence_of))
        .into_iter()
        .collect()
}
