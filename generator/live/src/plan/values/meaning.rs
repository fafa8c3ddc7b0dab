//! Guesses from an argument's name and description whether its sample value may identify an object. The live test
//! replaces such samples, because they could address somebody else's object.

use super::choices;
use gen_model::model::Form;
use gen_model::model::reference::is_amount;
use gen_model::model::{Attribute, BYTES, Equality, Literal, Validator};
use serde_json::Value as Json;
use tfsdk_conventions::id;

/// In seconds since 1970.
const EARLIEST_TIME: f64 = 1e9;

/// The last words of arguments that take a keyword of the API, which identifies nothing.
const VOCABULARY: &str = "access action algorithm arch architecture charset cipher color colour comparator \
    condition country cron currency curve direction driver effect encoding engine event expression family filter \
    format frequency interval kind lang language level locale method mode op operator order period permission \
    platform priority privilege protocol provider schedule scheme scope severity state status stickiness strategy \
    timezone type tz unit verb version visibility";

/// The last words of arguments whose number or object usually stands for another object.
const OBJECTS: &str = "account application assignee author by category cluster collection connection contact customer \
    creator dashboard database dataset device disk domain environment folder group host image instance location manager \
    member namespace network node org organization owner parent pk platform pool profile project rack ref reference \
    region repo repository role server site source table tag target team template tenant user volume workspace zone";

/// The last words of JSON arguments that hold the object's own data.
const CONTENT: &str = "annotation arg argument attribute body config configuration content context data default \
    definition detail document env extra field filter header input json label manifest mapping meta metadata \
    option param parameter payload policy property propertie query rule schema setting spec template value variable";

const HOSTS: &str = "address email endpoint hostname ip uri url";
/// Numbers that objects rarely share, so that a server may take one for a key.
const NUMERIC_KEYS: &str = "asn number port vid vlan vni";

fn last_word(name: &str) -> &str {
    name.rsplit(['_', '.']).next().unwrap_or(name)
}

fn is_among(name: &str, list: &str) -> bool {
    let word = last_word(name);
    let forms = [word, word.strip_suffix('s').unwrap_or(word)];
    list.split_whitespace().any(|one| forms.contains(&one))
}

/// Whether the name or the description says that it holds an id.
pub fn is_id(name: &str, attribute: &Attribute) -> bool {
    let description = attribute.description.to_lowercase();
    let mut start = description.split(|c: char| !c.is_alphanumeric()).take(4);
    is_among(name, &id::OPAQUE.join(" "))
        || start.any(|word| ["id", "ids", "pk", "identifier"].contains(&word))
        || ["an existing", "of existing"]
            .iter()
            .any(|words| description.contains(words))
}

/// Whether its value may be the key of an object, or lead to a host.
pub fn may_address(name: &str, attribute: &Attribute) -> bool {
    let has_form = |form| crate::plan::validators::has_form(attribute, form);
    number_may_refer(name, attribute)
        || is_among(name, HOSTS)
        || [Form::Url, Form::DnsName, Form::Ip, Form::Uuid]
            .into_iter()
            .any(has_form)
}

pub fn is_numeric_key(name: &str) -> bool {
    is_among(name, NUMERIC_KEYS) && !name.ends_with("numbers")
}

/// Whether a server may run the value.
pub fn is_command(name: &str) -> bool {
    is_among(name, "cmd command entrypoint exec script")
}

pub fn number_may_refer(name: &str, attribute: &Attribute) -> bool {
    is_id(name, attribute) || is_among(name, OBJECTS) && !is_amount(name)
}

/// A server may take an empty object for a filter that matches any object.
pub fn json_may_refer(name: &str, attribute: &Attribute) -> bool {
    is_id(name, attribute) || !is_among(name, CONTENT)
}

pub fn text_may_identify(name: &str, attribute: &Attribute, sample: &str) -> bool {
    let is_default =
        matches!(&attribute.default, Some(Literal::String(default)) if default == sample);
    let has_format = attribute
        .validators
        .iter()
        .any(|check| matches!(check, Validator::Form(_)))
        || matches!(attribute.equality, Equality::Form(_) | Equality::Json)
        || attribute.description.ends_with(BYTES);
    match () {
        () if choices(attribute).is_some() || has_format => false,
        () if is_among(name, "name slug") || is_among(name, "id") => true,
        () if is_default => false,
        () if sample.starts_with("example") || is_id(name, attribute) => true,
        () if sample.parse::<u64>().is_ok() => {
            number_may_refer(name, attribute) || is_among(name, "code key number")
        }
        () => !is_among(name, VOCABULARY) && is_name_like(sample),
    }
}

/// Whether a server's own value is a plain setting, and no reference, name or time.
pub fn is_setting(name: &str, attribute: &Attribute, value: &Json) -> bool {
    match value {
        Json::Bool(_) => true,
        Json::Number(number) => {
            !number_may_refer(name, attribute) && number.as_f64() < Some(EARLIEST_TIME)
        }
        Json::String(text) if text == "server" => false,
        Json::String(text) if is_range(text) => true,
        Json::String(text) => {
            let is_short = text.len() <= 12 && !text.contains(['-', ':']);
            choices(attribute).is_some() || is_short && !text_may_identify(name, attribute, text)
        }
        Json::Array(all) => {
            !all.is_empty() && all.iter().all(|one| is_setting(name, attribute, one))
        }
        _ => false,
    }
}

/// `1-4094`, but not a year and a month.
fn is_range(text: &str) -> bool {
    let bounds = text
        .split_once('-')
        .and_then(|(low, high)| low.parse::<u32>().ok().zip(high.parse().ok()));
    bounds.is_some_and(|(low, high)| low < high)
}

/// Whether the sample looks like a name, unlike expressions, documents, amounts such as `10GB` or `1.2`, and keywords.
fn is_name_like(sample: &str) -> bool {
    let is_plain = sample
        .chars()
        .all(|c| c.is_alphanumeric() || " -_./:".contains(c));
    let letters = sample.chars().filter(|c| c.is_alphabetic()).count();
    let is_amount =
        sample.starts_with(|c: char| c.is_ascii_digit()) && letters <= 3 && sample.len() <= 12;
    let is_period =
        sample.starts_with('P') && sample.chars().all(|c| "PTYMWDHS0123456789".contains(c));
    let is_media_type = ["application/", "text/", "image/"]
        .iter()
        .any(|start| sample.starts_with(start));
    is_plain
        && letters > 0
        && sample.split(' ').count() <= 3
        && !is_amount
        && !is_period
        && !is_media_type
        && !["true", "false", "yes", "no", "on", "off", "none", "auto"].contains(&sample)
}

/// Whether it is an integer that stands for another object, as `organization` does.
pub fn is_object_number(name: &str, attribute: &Attribute) -> bool {
    attribute.kind == gen_model::model::Kind::Integer
        && choices(attribute).is_none()
        && number_may_refer(name, attribute)
}
