//! Builds the smallest valid values of attributes, for test cases and examples: the OpenAPI example if it passes the
//! validators, else a generated value.

mod change;
mod members;
mod number;
mod pattern;
mod text;

pub use change::{Change, change, is_literal, removable};
pub use members::{Member, members, with as members_with};

use crate::model::{Attribute, AttributeMap, Fact, Kind, Literal, Presence, Scalar, Validator};
use serde_json::Value as Json;
use std::ops::Range;

/// An example list or map with more entries is not used.
const MAX_EXAMPLE_ELEMENTS: usize = 4;

/// The most elements generated to satisfy a minimum size.
const MAX_GENERATED: u64 = 16;

/// A value that passes the attribute's validators.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sample {
    Text(String),
    /// In digits.
    Number(String),
    Boolean(bool),
    /// An empty JSON object as text.
    Json,
    /// This value as JSON text.
    Encoded(Json),
    /// An empty object.
    Dynamic,
    Null,
    List(Vec<Sample>),
    Map(Vec<(String, Sample)>),
    Object(Vec<Member>),
    /// In the Terraform language, for pages.
    Expression(String),
}

impl Sample {
    pub fn single(&self) -> Option<String> {
        match self {
            Sample::Text(text) | Sample::Number(text) => Some(text.clone()),
            Sample::Boolean(value) => Some(value.to_string()),
            _ => None,
        }
    }

    /// Whether an empty object or array stands for JSON whose schema may require more.
    fn has_placeholder(&self) -> bool {
        match self {
            Sample::Json | Sample::Encoded(_) => true,
            Sample::List(elements) => elements.iter().any(Sample::has_placeholder),
            Sample::Map(members) => members.iter().any(|(_, value)| value.has_placeholder()),
            Sample::Object(members) => members
                .iter()
                .filter_map(|member| member.value.as_ref())
                .any(Sample::has_placeholder),
            _ => false,
        }
    }

    /// The value as the JSON of a configuration. `None` if a member has no value.
    pub fn to_json(&self) -> Option<Json> {
        Some(match self {
            Sample::Text(text) => Json::String(text.clone()),
            Sample::Number(digits) => serde_json::from_str(digits).ok()?,
            Sample::Boolean(value) => Json::Bool(*value),
            Sample::Json => Json::String("{}".to_owned()),
            Sample::Encoded(value) => Json::String(value.to_string()),
            Sample::Null => Json::Null,
            Sample::Expression(_) => return None,
            Sample::Dynamic => Json::Object(serde_json::Map::new()),
            Sample::List(elements) => {
                let elements: Option<_> = elements.iter().map(Sample::to_json).collect();
                Json::Array(elements?)
            }
            Sample::Map(members) => {
                let members = members.iter();
                let members: Option<_> = members
                    .map(|(key, value)| Some((key.clone(), value.to_json()?)))
                    .collect();
                Json::Object(members?)
            }
            Sample::Object(members) => {
                let members = members.iter();
                let members: Option<_> = members
                    .map(|member| Some((member.name.clone(), member.value.as_ref()?.to_json()?)))
                    .collect();
                Json::Object(members?)
            }
        })
    }
}

/// The smallest valid configuration. `None` if some required attribute has no valid sample.
pub fn configuration(attributes: &AttributeMap) -> Option<Json> {
    Sample::Object(members(attributes, 0)).to_json()
}

/// The attribute's sample number `which`. Samples differ where possible; the first is the document's example.
pub fn nth(attribute: &Attribute, which: usize) -> Option<Sample> {
    ((which == 0).then(|| documented(attribute)).flatten())
        .or_else(|| generate(&attribute.kind, attribute, which, Level::Outermost))
        .map(|mut sample| {
            add_nulls(&attribute.kind, &mut sample, false);
            sample
        })
}

/// The document's example, if it passes the validators.
pub fn documented(attribute: &Attribute) -> Option<Sample> {
    let example = attribute
        .example
        .as_ref()
        .filter(|_| !attribute.description.ends_with(crate::model::BYTES))?;
    from_example(example, &attribute.kind)
        .filter(|sample| passes(sample, &attribute.kind, &attribute.validators))
}

/// Objects in a collection of collections have a plain type, of which Terraform requires every member.
fn add_nulls(kind: &Kind, sample: &mut Sample, is_plain: bool) {
    let in_element = |element: &Kind, one: &mut Sample| {
        add_nulls(
            element,
            one,
            is_plain || !matches!(element, Kind::Object(_)),
        )
    };
    match (kind, sample) {
        (Kind::List(element) | Kind::Set(element), Sample::List(all)) => {
            all.iter_mut().for_each(|one| in_element(element, one))
        }
        (Kind::Map(element), Sample::Map(all)) => {
            all.iter_mut().for_each(|(_, one)| in_element(element, one))
        }
        (Kind::Object(members), Sample::Object(given)) if is_plain => {
            for (name, member) in members
                .iter()
                .filter(|(_, one)| one.presence != Presence::Constant)
            {
                match given.iter_mut().find(|one| one.name == *name) {
                    Some(own) => own
                        .value
                        .iter_mut()
                        .for_each(|one| add_nulls(&member.kind, one, true)),
                    None => given.push(Member {
                        name: name.clone(),
                        value: Some(Sample::Null),
                    }),
                }
            }
        }
        _ => {}
    }
}

/// Size validators apply only to the outermost collection.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Level {
    Outermost,
    Inner,
}

/// Generates a value of `kind` from the attribute's validators.
fn generate(kind: &Kind, attribute: &Attribute, which: usize, level: Level) -> Option<Sample> {
    let elements = |element: &Kind| {
        let count = match level {
            Level::Outermost => size(&attribute.validators)?,
            Level::Inner => 1,
        };
        let all =
            (0..count).map(|one| generate(element, attribute, which * count + one, Level::Inner));
        let all = all.collect::<Option<Vec<_>>>()?;
        let is_unique =
            matches!(kind, Kind::Set(_)) || attribute.validators.contains(&Validator::Unique);
        match element {
            Kind::Object(attributes) if is_unique && !are_different(&all) => {
                different_objects(attributes, which * count..(which + 1) * count).or(Some(all))
            }
            _ => Some(all),
        }
    };
    Some(match kind {
        Kind::Scalar(Scalar::NumberOrBoolean) => {
            Sample::Text(number::one(kind, &attribute.validators, which)?)
        }
        Kind::String | Kind::Scalar(_) => Sample::Text(text::one(attribute, which)?),
        Kind::Integer | Kind::Number => {
            Sample::Number(number::one(kind, &attribute.validators, which)?)
        }
        Kind::Boolean => boolean(&attribute.validators, which)?,
        Kind::Json if attribute.kind == Kind::Json && attribute.is(Fact::JsonArray) => {
            Sample::Encoded(Json::Array(Vec::new()))
        }
        Kind::Json => Sample::Json,
        Kind::Dynamic => Sample::Dynamic,
        Kind::List(element) => {
            let elements = elements(element)?;
            let unique = attribute.validators.contains(&Validator::Unique);
            if unique && level == Level::Outermost && !are_different(&elements) {
                return None;
            }
            Sample::List(elements)
        }
        Kind::Set(element) => Sample::List(elements(element).filter(|all| are_different(all))?),
        Kind::Map(element) => {
            let keys: Vec<&Validator> = match level {
                Level::Outermost => keys(&attribute.validators).collect(),
                Level::Inner => Vec::new(),
            };
            let members = elements(element)?.into_iter().enumerate();
            let members = members.map(|(one, value)| Some((text::key(&keys, one)?, value)));
            let members: Vec<_> = members.collect::<Option<_>>()?;
            let names: Vec<_> = members.iter().map(|(key, _)| key).collect();
            if !are_different(&names) {
                return None;
            }
            Sample::Map(members)
        }
        Kind::Object(attributes) => Sample::Object(members(attributes, which)),
    })
}

/// Objects that differ in an optional member, for a set whose smallest elements are equal.
fn different_objects(attributes: &AttributeMap, numbers: Range<usize>) -> Option<Vec<Sample>> {
    let with_member = |name: &String| {
        let object = |which| Sample::Object(members_with(attributes, &[name], which));
        Vec::from_iter(numbers.clone().map(object))
    };
    attributes
        .keys()
        .map(with_member)
        .find(|all| are_different(all))
}

/// The number of elements to generate. `None` if the validators require too many.
fn size(validators: &[Validator]) -> Option<usize> {
    let mut least = 1;
    let mut most = u64::MAX;
    for validator in validators {
        match validator {
            Validator::SizeAtLeast(size) => least = least.max(*size),
            Validator::SizeAtMost(size) => most = most.min(*size),
            _ => {}
        }
    }
    let count = least.min(most).min(MAX_GENERATED + 1);
    usize::try_from(count)
        .ok()
        .filter(|_| count <= MAX_GENERATED)
}

fn keys(validators: &[Validator]) -> impl Iterator<Item = &Validator> {
    validators.iter().filter_map(|validator| match validator {
        Validator::Keys(check) => Some(&**check),
        _ => None,
    })
}

fn are_different<T: PartialEq>(all: &[T]) -> bool {
    let mut rest = all.iter().enumerate();
    rest.all(|(index, one)| !all[..index].contains(one))
}

/// Whether a value passes the validators, which the mapping may have changed.
pub fn passes(sample: &Sample, kind: &Kind, validators: &[Validator]) -> bool {
    let sized = |count: usize| {
        validators.iter().all(|validator| match validator {
            Validator::SizeAtLeast(size) => count as u64 >= *size,
            Validator::SizeAtMost(size) => count as u64 <= *size,
            _ => true,
        })
    };
    match sample {
        Sample::List(elements) => {
            sized(elements.len())
                && (!matches!(kind, Kind::Set(_)) && !validators.contains(&Validator::Unique)
                    || are_different(elements))
                && elements.iter().all(|element| fits(element, validators))
        }
        Sample::Map(members) => {
            let keys: Vec<_> = keys(validators).collect();
            sized(members.len())
                && members.iter().all(|(key, value)| {
                    keys.iter().all(|check| text::fits(key, check)) && fits(value, validators)
                })
        }
        single => fits(single, validators),
    }
}

pub fn fits(sample: &Sample, validators: &[Validator]) -> bool {
    validators.iter().all(|validator| match sample {
        Sample::Text(text) => text::fits(text, validator),
        Sample::Number(digits) => number::fits(digits, validator),
        _ => true,
    })
}

/// Converts the document's example, unless it is too long for one line.
fn from_example(example: &Literal, kind: &Kind) -> Option<Sample> {
    match (kind, example) {
        (Kind::Json, Literal::Json(text) | Literal::String(text))
        | (Kind::String | Kind::Scalar(_), Literal::String(text)) => {
            Some(Sample::Text(text.clone()))
        }
        (Kind::Integer | Kind::Number, Literal::Number(digits)) => {
            Some(Sample::Number(digits.clone()))
        }
        (Kind::Boolean, Literal::Boolean(value)) => Some(Sample::Boolean(*value)),
        (Kind::List(element) | Kind::Set(element), Literal::Json(text)) => {
            let Ok(Json::Array(values)) = serde_json::from_str(text) else {
                return None;
            };
            let values: Option<Vec<_>> =
                values.iter().map(|value| single(value, element)).collect();
            values
                .filter(|values| values.len() <= MAX_EXAMPLE_ELEMENTS)
                .map(Sample::List)
        }
        (Kind::Map(element), Literal::Json(text)) => {
            let Ok(Json::Object(members)) = serde_json::from_str(text) else {
                return None;
            };
            let members: Option<Vec<_>> = members
                .iter()
                .map(|(key, value)| Some((key.clone(), single(value, element)?)))
                .collect();
            members
                .filter(|members| (1..=MAX_EXAMPLE_ELEMENTS).contains(&members.len()))
                .map(Sample::Map)
        }
        _ => None,
    }
}

fn single(value: &Json, kind: &Kind) -> Option<Sample> {
    match (kind, value) {
        (Kind::String | Kind::Scalar(_), Json::String(text)) => Some(Sample::Text(text.clone())),
        (Kind::Json, Json::Object(_)) => Some(Sample::Text(value.to_string())),
        (Kind::Integer, Json::Number(number)) => {
            let number = number.as_i64()?;
            Some(Sample::Number(number.to_string()))
        }
        (Kind::Number, Json::Number(number)) => Some(Sample::Number(number.to_string())),
        (Kind::Boolean, Json::Bool(value)) => Some(Sample::Boolean(*value)),
        _ => None,
    }
}

/// The only allowed boolean, or else the two in turn.
fn boolean(validators: &[Validator], which: usize) -> Option<Sample> {
    let both = [which.is_multiple_of(2), !which.is_multiple_of(2)];
    let mut samples = both.into_iter().map(Sample::Boolean);
    samples.find(|sample| passes(sample, &Kind::Boolean, validators))
}

/// The values of the attribute's enum.
pub fn allowed(attribute: &Attribute) -> Option<&Vec<String>> {
    attribute.validators.iter().find_map(|one| match one {
        Validator::OneOf(values) => Some(values),
        _ => None,
    })
}
