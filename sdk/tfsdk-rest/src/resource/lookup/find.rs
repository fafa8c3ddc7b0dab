//! Finds an object by searching a list for the element with given values. This serves the mapping's `find`, and the
//! reads of APIs that cannot return a single object. The list's `among` names the *criteria*: each pairs a property of
//! the elements with an attribute, whose value comes from the plan or state `known`. For `name = "Tea"`:
//!
//! | All pages of `GET /drinks` have | Result |
//! | --- | --- |
//! | One `{"name": "Tea"}` | That object |
//! | None | It is absent, or an error if part of the list could not be read |
//! | Several | An error that names them |

use crate::declaration::{Attribute, Kind, Operation, Presence, Resource};
use crate::exchange::Exchange;
use crate::exchange::elements::{Element, Elements, Found};
use crate::failure::Failure;
use crate::resource::identity;
use crate::resource::read::Lookup;
use crate::value::{
    View, declared, decode_exactly, equal_for, look_up, pointer, selection, wire_form,
};
use crate::wire::response::{self, Decoded};
use std::borrow::Cow;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::PropertyPath;

/// The most elements that an error message names.
const MAX_NAMED: usize = 5;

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

/// The element that a new object would duplicate. An optional argument that `plan` leaves unset matches the elements that
/// lack it too, and an object with none of the values duplicates nothing.
pub(crate) async fn duplicate(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    list: &'static Operation,
    plan: &Value,
) -> Result<Option<Decoded>, Failure> {
    let criteria = list.among.iter().map(|pair| {
        let attribute = declared(declaration.attributes, pair.1);
        let is_optional = attribute
            .is_some_and(|one| !matches!(one.presence, Presence::Required | Presence::Computed));
        criterion(declaration.attributes, pair, plan).or_else(|failure| match is_optional {
            true => Ok(Criterion::new(declaration.attributes, pair, &Value::Null)),
            false => Err(failure),
        })
    });
    let criteria: Vec<_> = criteria.collect::<Result<_, _>>()?;
    if criteria.iter().all(|one| one.value.is_null()) {
        return Ok(None);
    }
    let search = Search {
        declaration,
        exchange,
        list,
        criteria,
        except: None,
    };
    Ok(only_match(search, plan).await?.found())
}

/// Reads all pages of `list` for the one element that matches `known`. Fails if several match. `except` is an object to
/// ignore, such as one that had the name before a create.
pub(crate) async fn search(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    list: &'static Operation,
    known: &Value,
    except: Option<&Value>,
) -> Result<Lookup, Failure> {
    let criteria = criteria(declaration.attributes, list, known)?;
    let search = Search {
        declaration,
        exchange,
        list,
        criteria,
        except,
    };
    only_match(search, known).await
}

async fn only_match(search: Search<'_>, known: &Value) -> Result<Lookup, Failure> {
    let (declaration, exchange, list) = (search.declaration, search.exchange, search.list);
    let mut elements = Elements::new(exchange, list, known, None)?;
    let mut matches = Matches::default();
    let mut is_second_pass = false;
    loop {
        match elements.next().await? {
            Found::Element(element) if search.is_new_match(&element, &matches) => {
                // A refresh that has found its object needs no extra requests to confirm where the list ends.
                if search.is_the_read() {
                    elements.skip_probes();
                }
                matches.add(element);
            }
            Found::Element(_) => {}
            // The list's parent is gone.
            Found::Gone(failure) => return Ok(Lookup::NotFound(failure.not_found())),
            // If the list has changed between two pages, an element may have been missed or seen twice. So a result
            // other than one match is checked by a second pass.
            Found::End if matches.count != 1 && !is_second_pass && elements.may_have_shifted() => {
                elements = Elements::new(exchange, list, known, None)?;
                matches = Matches::default();
                is_second_pass = true;
            }
            Found::End => break,
        }
    }
    match matches.first.as_slice() {
        [only] => {
            let decoded = response::decode(declaration.attributes, &only.json, &only.at);
            exchange.capture_object(&only.json);
            Ok(Lookup::Found(decoded))
        }
        // `unread` explains why part of the list could not be read.
        [] => match elements.unread() {
            None => Ok(Lookup::Absent),
            Some(unread) => Err(Failure::new(format!(
                "{unread} None of the objects read has {}, so it is not known whether the \
                 object exists. Report this to the provider's maintainer.",
                describe_criteria(exchange, &search.criteria)
            ))),
        },
        _ => {
            let call = exchange.describe(&exchange.request(list, known, None)?);
            Err(search.ambiguity_failure(&call, &matches))
        }
    }
}

#[derive(Default)]
struct Matches {
    /// At most [`MAX_NAMED`] of them.
    first: Vec<Element>,
    count: usize,
}

impl Matches {
    fn add(&mut self, element: Element) {
        self.count += 1;
        if self.first.len() < MAX_NAMED {
            self.first.push(element);
        }
    }
}

struct Search<'a> {
    declaration: &'static Resource,
    exchange: &'a Exchange<'a>,
    list: &'static Operation,
    criteria: Vec<Criterion<'a>>,
    except: Option<&'a Value>,
}

impl Search<'_> {
    /// Whether the list serves as the resource's read, and not as its `find`.
    fn is_the_read(&self) -> bool {
        let read = self.declaration.binding.read.as_ref();
        read.is_some_and(|read| std::ptr::eq(read, self.list))
    }

    fn is_new_match(&self, element: &Element, earlier: &Matches) -> bool {
        let soft_delete = self.declaration.binding.soft_delete;
        if soft_delete.is_some_and(|marker| response::is_deleted(marker, &element.json)) {
            return false;
        }
        if !self.meets_criteria(&element.json) || self.is_excepted(&element.json) {
            return false;
        }
        // In a list of groups, such as `groups.*.members`, one object may appear in several.
        let is_grouped = PropertyPath::new(self.list.unwraps)
            .split_at_each()
            .is_some();
        !is_grouped || earlier.first.iter().all(|other| other.json != element.json)
    }

    /// Whether `element` has the value of every attribute. Several criteria for one attribute are alternatives: the
    /// value may be in the property `id` or in `name`.
    fn meets_criteria(&self, element: &Json) -> bool {
        let has_value_of = |name| {
            self.criteria
                .iter()
                .any(|criterion| criterion.name == name && criterion.is_in(element))
        };
        self.criteria
            .iter()
            .all(|criterion| has_value_of(criterion.name))
    }

    fn is_excepted(&self, element: &Json) -> bool {
        self.except.is_some_and(|except| {
            let object = response::decode(self.declaration.attributes, element, "").value;
            identity::has_same_id(self.declaration, except, &object)
        })
    }

    fn ambiguity_failure(&self, call: &str, matches: &Matches) -> Failure {
        let count = matches.count;
        let mut named = Vec::from_iter(matches.first.iter().map(|element| self.describe(element)));
        if count > matches.first.len() {
            named.push(format!("{} more", count - matches.first.len()));
        }
        let mut failure = Failure::new(format!(
            "{call} lists {count} objects with {}, but the resource must match exactly one: {}. \
             Rename or delete the duplicates in the API.",
            describe_criteria(self.exchange, &self.criteria),
            named.join("; ")
        ))
        .introduced_by("Several objects match.");
        failure.is_ambiguous = true;
        failure
    }

    /// Describes an element for messages, by its ids if it has any.
    fn describe(&self, element: &Element) -> String {
        let decoded = response::decode(self.declaration.attributes, &element.json, &element.at);
        let ids = identity::describe_ids(self.declaration, self.exchange, &decoded.value);
        ids.unwrap_or_else(|| format!("the object at {}", element.at))
    }
}

/// One search criterion: the property at `pointer` must equal `value`, which is that of the attribute `name`.
#[derive(Clone, Debug)]
pub(crate) struct Criterion<'a> {
    name: &'static str,
    pointer: String,
    attribute: Option<&'static Attribute>,
    value: &'a Value,
}

impl<'a> Criterion<'a> {
    fn new(
        attributes: &'static [Attribute],
        &(property, name): &(&str, &'static str),
        value: &'a Value,
    ) -> Self {
        Self {
            name,
            pointer: pointer::of(property),
            attribute: declared(attributes, name),
            value,
        }
    }

    /// Whether `element` meets the criterion. If the pointer selects several values, or an array, one equal value is
    /// enough.
    pub(crate) fn is_in(&self, element: &Json) -> bool {
        let selected = selection::each(element, &self.pointer);
        if selected.is_empty() {
            return self.equals(None);
        }
        let equals = |json: &Json| self.equals(Some(json));
        let has_match =
            |json: &Json| equals(json) || json.as_array().is_some_and(|all| all.iter().any(equals));
        selected.into_iter().any(has_match)
    }

    /// Compares by the attribute's type and equality. `found` is `None` for a missing property, which may stand for a
    /// value such as `false`.
    fn equals(&self, found: Option<&Json>) -> bool {
        let mut found = found.map(Cow::Borrowed);
        if let Some(attribute) = self.attribute {
            found = wire_form::decode(attribute, found);
        }
        let Some(found) = found.as_deref().filter(|json| !json.is_null()) else {
            return self.value.is_null();
        };
        let kind = self
            .attribute
            .map_or(&Kind::String, |attribute| &attribute.kind);
        decode_exactly(kind, found).is_some_and(|found| match self.attribute {
            Some(attribute) => equal_for(attribute, &found, self.value, View::Whole),
            None => found == *self.value,
        })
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
    let pairs = list.among.iter();
    pairs
        .map(|pair| criterion(attributes, pair, known))
        .collect()
}

fn criterion<'a>(
    attributes: &'static [Attribute],
    pair @ (_, name): &(&str, &'static str),
    known: &'a Value,
) -> Result<Criterion<'a>, Failure> {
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
    Ok(Criterion::new(attributes, pair, value))
}

pub(crate) fn describe_criteria(exchange: &Exchange<'_>, criteria: &[Criterion<'_>]) -> String {
    let texts = criteria.iter().map(|one| {
        format!(
            "`{}` = {}",
            one.name,
            exchange.shown_text(&one.value.describe())
        )
    });
    texts.collect::<Vec<_>>().join(" and ")
}
