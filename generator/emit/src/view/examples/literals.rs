//! Chooses realistic literals for documentation examples: from the mapping, the request example, the property's example,
//! the default, the format, the description, or the argument's name (`my-pet` for `name`). A value that merely passes the
//! validators is left to `stand_in`.

use super::described;
use super::sample::{self, Sample, allowed};
use crate::model::reference;
use crate::model::{Attribute, Attributes, Equality, Fact, Form, Kind, Literal, Validator};
use crate::naming;
use gen_input::mapping::keys::SettingsKey;
use serde_json::Value as Json;
use tfsdk_conventions::id;

/// The mapping's `example`, as it is written.
pub fn stated(attribute: &Attribute) -> Option<Sample> {
    let example = attribute
        .example
        .as_ref()
        .filter(|_| attribute.has_mapped(SettingsKey::Example))?;
    Some(match example {
        Literal::String(own) => text(own),
        Literal::Number(digits) => Sample::Number(digits.clone()),
        Literal::Boolean(value) => Sample::Boolean(*value),
        Literal::Json(json) => typed(&serde_json::from_str(json).ok()?, &attribute.kind),
    })
}

/// The attributes with the valid values of `request` as their examples, unless the mapping states one.
pub fn with_request(attributes: &Attributes, request: &Json) -> Attributes {
    let mut all = attributes.clone();
    for (name, value) in request.as_object().into_iter().flatten() {
        let Some(attribute) = all
            .get_mut(name)
            .filter(|one| !one.has_mapped(SettingsKey::Example))
        else {
            continue;
        };
        let own = attribute.example.replace(match (&attribute.kind, value) {
            (Kind::Json, _) | (_, Json::Array(_) | Json::Object(_)) => {
                Literal::Json(value.to_string())
            }
            (_, Json::String(text)) => Literal::String(text.clone()),
            (Kind::Boolean, Json::Bool(value)) => Literal::Boolean(*value),
            (Kind::Integer | Kind::Number, _) => Literal::Number(value.to_string()),
            _ => Literal::String(value.to_string()),
        });
        // Generators write 0 for every number.
        if sample::documented(attribute).is_none() || !has_content(value) || value == 0 {
            attribute.example = own;
        }
    }
    all
}

/// A realistic scalar, JSON or collection to replace the smallest valid `sample`. `None` if only the user can know the
/// value. `noun` names the enclosing object.
pub fn realistic(name: &str, noun: &str, attribute: &Attribute, sample: &Sample) -> Option<Sample> {
    let passes = |one: &Sample| sample::passes(one, &attribute.kind, &attribute.validators);
    if let Some(listed) = allowed(attribute) {
        return of_enum(sample, listed).filter(passes);
    }
    // An example's date will have passed, and its mailbox may be somebody's.
    let is_usable = |one: &Sample| !matches!(one, Sample::Text(text) | Sample::Number(text) if is_time(name, text) || name.ends_with("email"));
    let better = match (
        real_example(name, attribute).filter(is_usable),
        &attribute.kind,
        sample,
    ) {
        (Some(own), kind, _) => match &attribute.example {
            Some(Literal::Json(json) | Literal::String(json))
                if *kind.innermost() == Kind::Json =>
            {
                typed(&serde_json::from_str(json).ok()?, kind)
            }
            _ => own,
        },
        (_, Kind::List(kind) | Kind::Set(kind), Sample::List(all)) if !all.is_empty() => {
            let elements = all
                .iter()
                .map(|one| fallback_scalar(name, noun, attribute, kind, one));
            Sample::List(elements.collect::<Option<_>>()?)
        }
        // An open object takes any further property.
        (_, Kind::Map(kind), _)
            if attribute.inline && matches!(**kind, Kind::String | Kind::Json) =>
        {
            let value = typed(&Json::from("production"), kind);
            Sample::Map(vec![("environment".to_owned(), value)])
        }
        (_, Kind::Map(kind), _) if **kind == Kind::String => {
            let is_tags = ["labels", "tags", "annotations", "metadata"]
                .iter()
                .any(|one| name.ends_with(one));
            is_tags.then(|| Sample::Map(vec![("environment".to_owned(), text("production"))]))?
        }
        (_, kind, one) => fallback_scalar(name, noun, attribute, kind, one)?,
    };
    Some(better).filter(passes)
}

/// The document's example as one line, if it shows more than the type does. That of an id or an enum does not.
pub fn illustration(name: &str, attribute: &Attribute) -> Option<String> {
    let example = attribute.example.as_ref()?;
    let is_key = reference::is_in_path(attribute) || reference::is_id(name, attribute);
    match (
        real_example(name, attribute).filter(|_| !is_key && allowed(attribute).is_none())?,
        example,
    ) {
        (Sample::Text(text) | Sample::Number(text), _) => Some(text),
        (_, Literal::Json(json)) => Some(json.clone()),
        _ => None,
    }
}

/// Whether the document shows an id that a user would choose.
pub fn is_documented_key(name: &str, attribute: &Attribute) -> bool {
    matches!(real_example(name, attribute), Some(Sample::Text(text)) if !is_opaque(&text))
}

/// Whether an example should treat it as a secret, even if the schema does not.
pub fn is_credential(name: &str) -> bool {
    ["_pass", "password", "secret", "token"]
        .iter()
        .any(|one| name.ends_with(one))
}

/// The document's example, unless it is a placeholder.
fn real_example(name: &str, attribute: &Attribute) -> Option<Sample> {
    let own = match sample::documented(attribute)? {
        // Some documents give the JSON of their examples.
        Sample::Text(own) if attribute.kind != Kind::Json => {
            Sample::Text(serde_json::from_str(&own).unwrap_or(own))
        }
        other => other,
    };
    let is_json = *attribute.kind.innermost() == Kind::Json;
    let is_real = |one: &Sample| match one {
        Sample::Text(json) if is_json => {
            serde_json::from_str(json).is_ok_and(|json| has_content(&json))
        }
        // `gen-lower` makes up a numeric example for an id that fills a path parameter.
        Sample::Text(text) if attribute.is(Fact::FillsId) && is_opaque(text) => false,
        Sample::Text(text) => !is_placeholder(name, text) && !is_placeholder(&attribute.wire, text),
        // Generators write 0 for every number.
        Sample::Number(digits) => digits.parse() != Ok(0.0_f64),
        _ => true,
    };
    let is_usable = match &own {
        Sample::List(all) => !all.is_empty() && all.iter().all(is_real),
        Sample::Map(all) => all.iter().any(|(_, one)| is_real(one)),
        one => is_real(one),
    };
    is_usable.then_some(own)
}

/// The sample of an enum, with a value that means "unset", such as `STATE_UNSPECIFIED`, replaced by a real one.
fn of_enum(sample: &Sample, listed: &[String]) -> Option<Sample> {
    let is_unset = |value: &str| {
        let last = value.rsplit('_').next().unwrap_or_default();
        value.is_empty()
            || ["unspecified", "unknown"]
                .iter()
                .any(|one| last.eq_ignore_ascii_case(one))
    };
    Some(match sample {
        Sample::Text(own) if is_unset(own) => {
            text(listed.iter().find(|one| !is_unset(one)).unwrap_or(own))
        }
        Sample::List(all) if all.is_empty() => return None,
        Sample::List(all) => Sample::List(
            all.iter()
                .map(|one| of_enum(one, listed))
                .collect::<Option<_>>()?,
        ),
        Sample::Map(_) | Sample::Json | Sample::Encoded(_) | Sample::Dynamic => return None,
        other => other.clone(),
    })
}

/// A scalar where the document has no example: the default, a value of the format, one that the description quotes, or
/// one that suits the name.
fn fallback_scalar(
    name: &str,
    noun: &str,
    attribute: &Attribute,
    kind: &Kind,
    sample: &Sample,
) -> Option<Sample> {
    let fits = |one: &Sample| sample::fits(one, &attribute.validators);
    match (sample, &attribute.default) {
        (Sample::Boolean(_), _) => Some(sample.clone()),
        (Sample::Number(_), Some(Literal::Number(default))) => {
            Some(Sample::Number(default.clone()))
        }
        (Sample::Text(_), _) if *kind == Kind::Json => None,
        (Sample::Text(_), Some(Literal::String(default))) if !default.is_empty() => {
            Some(text(default))
        }
        (Sample::Text(_), _) if attribute.example.is_none() && has_address_format(attribute) => {
            Some(sample.clone())
        }
        (Sample::Text(_), _) if let Some(own) = described_sample(name, attribute) => Some(own),
        (Sample::Text(_), _) => {
            let made = by_name(name, noun)?;
            let is_name = made.starts_with("my-");
            let others = [made.replace('-', "_"), "example".to_owned()]
                .into_iter()
                .filter(|_| is_name);
            [made]
                .into_iter()
                .chain(others)
                .map(Sample::Text)
                .find(fits)
        }
        _ => None,
    }
}

/// The value that the description quotes, if it is valid and no placeholder.
fn described_sample(name: &str, attribute: &Attribute) -> Option<Sample> {
    let value = described::value(&attribute.description)?;
    let is_real = !is_placeholder(name, value) && !is_time(name, value);
    Some(text(value)).filter(|sample| is_real && sample::fits(sample, &attribute.validators))
}

/// Whether its format has values that are reserved for documentation.
fn has_address_format(attribute: &Attribute) -> bool {
    let validated = attribute.validators.iter().filter_map(|one| match one {
        Validator::Form(form) => Some(form),
        _ => None,
    });
    let compared = match &attribute.equality {
        Equality::Form(form) => Some(form),
        _ => None,
    };
    let is_address = |form: &Form| {
        matches!(
            form,
            Form::Ip
                | Form::Ipv4
                | Form::Ipv6
                | Form::Cidr
                | Form::Ipv4Cidr
                | Form::Ipv6Cidr
                | Form::DnsName
                | Form::Url
        )
    };
    let has_pattern = attribute
        .validators
        .iter()
        .any(|one| matches!(one, Validator::Pattern(_)));
    !has_pattern
        && (validated.chain(compared).any(is_address)
            || attribute
                .formats()
                .any(|one| ["email", "hostname"].contains(&one)))
}

fn text(text: &str) -> Sample {
    Sample::Text(text.to_owned())
}

/// Whether the text is a placeholder, such as `string`, `<token>` or the attribute's own name.
fn is_placeholder(name: &str, text: &str) -> bool {
    let folded = naming::fold(text);
    let word = folded.trim_end_matches(|one: char| one.is_ascii_digit());
    let rest = word.strip_prefix("example").unwrap_or(word);
    let is_bracketed =
        text.starts_with('<') && text.ends_with('>') && text.matches('<').count() == 1;
    text.trim().is_empty()
        || ["example", "string", "placeholder", "null", "foo", "xxx"].contains(&word)
        || rest == "string"
        || !rest.is_empty() && rest == naming::fold(name)
        || is_bracketed
        || text.contains("...")
        || text.contains("***")
        || text.starts_with("example ")
        || folded.starts_with("loremipsum")
        || text.contains('_') && name.ends_with(text)
        || is_opaque(text) && text.len() > 4
}

/// Whether it looks like an id that a server has assigned: a number, a UUID or a digest.
fn is_opaque(text: &str) -> bool {
    let is_hex = text
        .bytes()
        .all(|one| one.is_ascii_hexdigit() || one == b'-');
    text.bytes().all(|one| one.is_ascii_digit()) || is_hex && text.len() > 15
}

/// Whether the value is a point in time.
pub fn is_time(name: &str, text: &str) -> bool {
    let digit_or = |(at, byte): (usize, &u8)| {
        if at == 4 || at == 7 {
            *byte == b'-'
        } else {
            byte.is_ascii_digit()
        }
    };
    name.ends_with("_at")
        || text
            .as_bytes()
            .get(..10)
            .is_some_and(|start| start.iter().enumerate().all(digit_or))
}

/// Returns `name` for a user-chosen key such as `slug`, so that it gets a name-like value.
pub fn as_key<'n>(name: &'n str, noun: &str) -> &'n str {
    let (stem, last) = name.rsplit_once('_').unwrap_or(("", name));
    if id::UNIQUE.contains(&last) && noun.ends_with(stem) && !noun.ends_with("key") {
        "name"
    } else {
        name
    }
}

/// Whether a key is called after its object, as `schedule` and `schedule_id` are in `team_schedule`.
pub fn is_key_of(name: &str, noun: &str) -> bool {
    noun.rsplit('_').next() == Some(name.strip_suffix("_id").unwrap_or(name))
}

/// Whether the argument is the name of the object `noun` itself, and not that of something else.
pub fn is_own_name(name: &str, noun: &str) -> bool {
    let (stem, last) = name.rsplit_once('_').unwrap_or(("", name));
    (id::DISPLAYED.contains(&last) || last == "slug")
        && (noun.ends_with(stem) || ["display", "friendly"].contains(&stem))
}

/// A literal that suits the argument's name.
fn by_name(name: &str, noun: &str) -> Option<String> {
    let is_dns_record = noun.contains("dns") && noun.ends_with("record");
    let is_host = ["domain", "hostname", "dns_zone"]
        .iter()
        .any(|one| noun.ends_with(one));
    let singular = naming::singular(name);
    let literal = match singular.rsplit('_').next().unwrap_or_default() {
        "type" if is_dns_record => "A",
        "value" | "content" | "data" if is_dns_record => "192.0.2.1",
        _ if is_own_name(name, noun) && is_host => "example.com",
        _ if is_own_name(name, noun) => return Some(format!("my-{}", noun.replace('_', "-"))),
        "description" | "comment" | "note" | "summary" | "message" => "Managed by Terraform",
        "text" | "bio" => "Managed by Terraform",
        "url" | "uri" | "website" => "https://www.example.com/",
        "email" => "someone@example.com",
        "domain" => "example.com",
        "hostname" => "www.example.com",
        "username" | "login" => "someone",
        "tag" if name == "tags" => "production",
        _ => return None,
    };
    Some(literal.to_owned())
}

/// Whether the JSON has values, and no placeholder among them.
pub fn has_content(json: &Json) -> bool {
    let is_real = |inner: &Json| !matches!(inner, Json::String(_)) || has_content(inner);
    match json {
        Json::Object(members) => members.values().any(has_content) && members.values().all(is_real),
        Json::Array(elements) => elements.iter().any(has_content) && elements.iter().all(is_real),
        Json::String(text) => !is_placeholder("", text),
        other => !other.is_null(),
    }
}

/// The JSON as the value of an argument of type `kind`.
pub fn typed(json: &Json, kind: &Kind) -> Sample {
    let element = match kind {
        Kind::Json => return Sample::Encoded(json.clone()),
        Kind::List(element) | Kind::Set(element) | Kind::Map(element) => element,
        other => other,
    };
    match json {
        Json::Null => Sample::Null,
        Json::Bool(flag) => Sample::Boolean(*flag),
        Json::Number(number) => Sample::Number(number.to_string()),
        Json::String(own) => text(own),
        Json::Array(values) => {
            Sample::List(values.iter().map(|value| typed(value, element)).collect())
        }
        Json::Object(members) => Sample::Map(
            members
                .iter()
                .map(|(key, value)| (key.clone(), typed(value, element)))
                .collect(),
        ),
    }
}
