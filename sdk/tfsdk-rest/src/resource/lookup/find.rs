//! Finds an object by searching a list for the element with given values, such as `name = "Tea"`. Used for the `find`
//! operation, and for reads of APIs that cannot return a single object.

use crate::declaration::Resource;
use crate::declaration::{Attribute, Equality, Kind, Operation};
use crate::exchange::Exchange;
use crate::exchange::elements::{Element, Elements, Found};
use crate::failure::Failure;
use crate::resource::identity;
use crate::resource::read::Lookup;
use crate::value::wire_form;
use crate::value::{View, declared, decode_exactly, equal, look_up, pointer, selection};
use crate::wire::response::{self, Decoded};
use std::borrow::Cow;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::PropertyPath;

/// The most elements that an error message names.
const MAX_NAMED: usize = 5;

/// One search criterion: the property at `pointer` must equal `value`. Of several values there, any may.
#[derive(Clone, Debug)]
pub(crate) struct Criterion<'a> {
    name: &'static str,
    pointer: String,
    attribute: Option<&'static Attribute>,
    value: &'a Value,
}

impl Criterion<'_> {
    pub(crate) fn is_in(&self, element: &Json) -> bool {
        let found = selection::each(element, &self.pointer);
        let matches = |json: &Json| self.matches(Some(json));
        let has_match = |json: &Json| {
            matches(json) || json.as_array().is_some_and(|all| all.iter().any(matches))
        };
        match found.is_empty() {
            true => self.matches(None),
            false => found.into_iter().any(has_match),
        }
    }

    fn matches(&self, found: Option<&Json>) -> bool {
        let mut found = found.map(Cow::Borrowed);
        if let Some(attribute) = self.attribute {
            found = wire_form::decode(attribute, found);
        }
        let Some(found) = found.as_deref().filter(|one| !one.is_null()) else {
            return false;
        };
        let kind = self.attribute.map_or(&Kind::String, |one| &one.kind);
        let equality = self.attribute.map_or(Equality::Exact, Attribute::sameness);
        decode_exactly(kind, found)
            .is_some_and(|found| equal(kind, equality, &found, self.value, View::Whole))
    }
}

/// The search criteria of `list`, with their values from `known`.
///
/// # Errors
/// `known` lacks one of the values.
pub(crate) fn criteria<'a>(
    attributes: &'static [Attribute],
    list: &'static Operation,
    known: &'a Value,
) -> Result<Vec<Criterion<'a>>, Failure> {
    let same = list.among.iter().map(|(property, name)| {
        let value = look_up(known, name).filter(|value| value.is_wholly_known());
        let value = value.filter(|value| !value.is_null()).ok_or_else(|| {
            Failure::of_attribute(
                name,
                format!(
                    "The provider needs `{name}` to find the object, but it has no value. Set \
                     it, or import the object again if the state lacks it."
                ),
            )
        })?;
        Ok(Criterion {
            name,
            pointer: pointer::of(property),
            attribute: declared(attributes, name),
            value,
        })
    });
    same.collect()
}

/// The only element of `list` that matches `known`; `None` if none does.
pub(crate) async fn find(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    list: &'static Operation,
    known: &Value,
) -> Result<Option<Decoded>, Failure> {
    Ok(search(declaration, exchange, list, known, None)
        .await?
        .found())
}

/// Reads all pages of `list` for the one element that matches `known`, ignoring `except`. Fails if several match.
pub(crate) async fn search(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    list: &'static Operation,
    known: &Value,
    except: Option<&Value>,
) -> Result<Lookup, Failure> {
    let attributes = declaration.attributes;
    let criteria = criteria(attributes, list, known)?;
    let (mut found, mut count) = (Vec::new(), 0_usize);
    let mut elements = Elements::new(exchange, list, known, None)?;
    let mut repeated = false;
    loop {
        let element = match elements.next().await? {
            Found::Element(element) => element,
            // The list's parent is gone.
            Found::Gone(_) => return Ok(Lookup::NotFound),
            Found::End if count != 1 && !repeated && elements.may_have_shifted() => {
                elements = Elements::new(exchange, list, known, None)?;
                (found, count, repeated) = (Vec::new(), 0, true);
                continue;
            }
            Found::End => break,
        };
        let marker = declaration.binding.soft_delete;
        if marker.is_some_and(|marker| response::is_deleted(marker, &element.json)) {
            continue;
        }
        let has_id_of = |other| {
            identity::has_same_id(
                declaration,
                other,
                &response::decode(attributes, &element.json, "").value,
            )
        };
        // Several properties for one attribute are alternatives, such as an id and a name.
        let has = |name| {
            criteria
                .iter()
                .any(|one| one.name == name && one.is_in(&element.json))
        };
        // One object may be in several groups.
        let is_repeated = || {
            PropertyPath::new(list.unwraps).split_at_each().is_some()
                && found
                    .iter()
                    .any(|other: &Element| other.json == element.json)
        };
        if criteria.iter().all(|one| has(one.name))
            && !except.is_some_and(has_id_of)
            && !is_repeated()
        {
            count += 1;
            let read = declaration.binding.read.as_ref();
            if read.is_some_and(|read| std::ptr::eq(read, list)) {
                elements.skip_probes();
            }
            if found.len() < MAX_NAMED {
                found.push(element);
            }
        }
    }
    match found.as_slice() {
        [only] => {
            let decoded = response::decode(attributes, &only.json, &only.at);
            exchange.capture_object(&only.json);
            Ok(Lookup::Found(decoded))
        }
        [] => match elements.unread() {
            None => Ok(Lookup::Absent),
            Some(unread) => Err(Failure::new(format!(
                "{unread} None of the objects read has {}, so it is not known whether the \
                 object exists. Report this to the provider's maintainer.",
                describe_criteria(exchange, &criteria)
            ))),
        },
        several => {
            let call = exchange.describe(&exchange.request(list, known, None)?);
            Err(ambiguity_failure(
                declaration,
                exchange,
                &call,
                (several, count),
                &criteria,
            ))
        }
    }
}

fn ambiguity_failure(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    call: &str,
    (found, count): (&[Element], usize),
    criteria: &[Criterion<'_>],
) -> Failure {
    let mut named: Vec<_> = found
        .iter()
        .map(|element| describe_element(declaration, exchange, element))
        .collect();
    if count > found.len() {
        named.push(format!("{} more", count - found.len()));
    }
    let mut failure = Failure::new(format!(
        "{call} lists {count} objects with {}, but the resource must match exactly one: {}. \
         Rename or delete the duplicates in the API.",
        describe_criteria(exchange, criteria),
        named.join("; ")
    ));
    failure.is_ambiguous = true;
    failure
}

/// Describes an element for messages, by its ids if it has any.
fn describe_element(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    element: &Element,
) -> String {
    let attributes = declaration.attributes;
    let decoded = response::decode(attributes, &element.json, &element.at);
    let ids = identity::describe_ids(declaration, exchange, &decoded.value);
    ids.unwrap_or_else(|| format!("the object at {}", element.at))
}

pub(crate) fn describe_criteria(exchange: &Exchange<'_>, criteria: &[Criterion<'_>]) -> String {
    let texts = criteria
        .iter()
        .map(|one| format!("`{}` = {}", one.name, exchange.shown(one.value)));
    texts.collect::<Vec<_>>().join(" and ")
}
