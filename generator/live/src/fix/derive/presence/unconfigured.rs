//! Gathers the observations about each optional argument without a default, from which [`OptionalArgument`] chooses a
//! fix. The main source is two objects that were created without the argument.
//!
//! ```text
//! configuration   {"name": "a"}
//! first object    {"name": "a", "tier": "basic", "position": 1}   `tier` is initially "basic", and constant
//! second object   {"name": "b", "tier": "basic", "position": 2}   `position` is initially 1, and varies
//! ```
//!
//! The run's *token* is a text in its generated test values. A value that has it comes from the test, so it is no
//! default of the server.

use super::constant::Constancy;
use super::keyword::{is_account_specific, is_keyword, is_no_id};
use super::optional_argument::OptionalArgument;
use super::time::is_time;
use crate::fix::derive::evidence::{
    is_stored_by_update, lost_null, side_effects, stores_null, usual_removal, working_removals,
};
use crate::fix::derive::facts::has_own_property;
use crate::fix::derive::proposal::clearing_keys;
use crate::fix::derive::{Facts, Need};
use crate::plan::{is_argument, is_stated, number_may_refer};
use crate::table::{Argument, Write};
use gen_model::model::{Attribute, AttributeMap, Kind, Presence};
use serde_json::Value as Json;
use std::collections::BTreeSet;

pub fn needs(facts: &Facts) -> Vec<Need> {
    let Some(first_read) = facts.table.first_read() else {
        return Vec::new();
    };
    let first = facts.decoded(first_read);
    let second = facts
        .table
        .twin
        .as_ref()
        .map(|read| facts.decoded(read))
        .unwrap_or_default();
    let values = Values {
        configured: facts.config(),
        first: &first,
        second: &second,
    };
    let mut candidates = optional_arguments(&facts.resource.attributes, "", values);
    let elements = added_elements(facts);
    for element in &elements {
        let values = Values {
            configured: &element.sent,
            first: &element.stored,
            second: &Json::Null,
        };
        candidates.extend(optional_arguments(
            element.members,
            &format!("{}.", element.path),
            values,
        ));
    }
    candidates.retain(|candidate| is_left_open(facts, candidate));
    let derived = side_effects(facts);
    let observed = candidates
        .into_iter()
        .map(|candidate| observe(facts, candidate, &derived));
    observed
        .map(|argument| Need::one_of(argument.fixes()))
        .collect()
}

/// The same attribute in the configuration and in two new objects.
#[derive(Clone, Copy)]
struct Values<'a> {
    configured: &'a Json,
    first: &'a Json,
    second: &'a Json,
}

impl<'a> Values<'a> {
    /// Descends to a member or an element.
    fn at(self, index: impl serde_json::value::Index) -> Self {
        Self {
            configured: &self.configured[&index],
            first: &self.first[&index],
            second: &self.second[&index],
        }
    }
}

struct Candidate<'a> {
    path: String,
    attribute: &'a Attribute,
    values: Values<'a>,
}

/// The optional arguments, at any depth, that have no default.
fn optional_arguments<'a>(
    attributes: &'a AttributeMap,
    prefix: &str,
    objects: Values<'a>,
) -> Vec<Candidate<'a>> {
    let mut candidates = Vec::new();
    for (name, attribute) in attributes.iter() {
        if !is_argument(attribute) || !attribute.is_readable() {
            continue;
        }
        let (path, values) = (format!("{prefix}{name}"), objects.at(name));
        match &attribute.kind {
            // An update can set a top-level object, and so show its members. A deeper one counts only if the first
            // object has it.
            Kind::Object(members) if prefix.is_empty() || !values.first.is_null() => {
                candidates.extend(optional_arguments(members, &format!("{path}."), values));
            }
            // The first element shows the initial values of its members only if the create has sent one.
            Kind::List(element)
                if let Kind::Object(members) = &**element
                    && !values.configured[0].is_null() =>
            {
                candidates.extend(optional_arguments(
                    members,
                    &format!("{path}."),
                    values.at(0),
                ));
            }
            _ => {}
        }

        let lacks_default = attribute.presence != Presence::Required && attribute.default.is_none();
        // A `oneOf` variant has no property of its own in requests, so only its members can be candidates.
        if has_own_property(attribute) && lacks_default && !attribute.sensitive {
            candidates.push(Candidate {
                path,
                attribute,
                values,
            });
        }
    }
    candidates
}

/// The first element of a list of objects that only an update set. It shows the initial values of its members.
struct AddedElement<'a> {
    path: &'a str,
    members: &'a AttributeMap,
    sent: Json,
    stored: Json,
}

fn added_elements<'a>(facts: &Facts<'a>) -> Vec<AddedElement<'a>> {
    let added = |(path, argument): (&'a String, &'a Argument)| {
        let (Kind::List(element) | Kind::Set(element)) = &facts.attribute(path)?.kind else {
            return None;
        };
        let members = &**element.object()?;
        let (_, after) = argument.update.as_ref()?.reads()?;
        let (sent, stored) = (
            argument.value[0].clone(),
            facts.value_in(after, path)[0].clone(),
        );
        let is_added = !facts.is_configured(path) && sent.is_object() && stored.is_object();
        is_added.then_some(AddedElement {
            path,
            members,
            sent,
            stored,
        })
    };
    facts.table.arguments.iter().filter_map(added).collect()
}

/// Whether the mapping leaves the argument's default and clearing open. An `optional` that this run has added leaves
/// them open too.
fn is_left_open(facts: &Facts, candidate: &Candidate) -> bool {
    let mut keys = clearing_keys();
    if facts.table.made_optional.contains(&candidate.path) {
        keys.retain(|key| *key != "optional");
    }
    !is_stated(candidate.attribute, &keys)
}

/// `derived` has the paths that an update of another argument has changed.
fn observe<'a>(
    facts: &Facts,
    candidate: Candidate<'a>,
    derived: &BTreeSet<String>,
) -> OptionalArgument<'a> {
    let Candidate {
        path,
        attribute,
        values,
    } = candidate;
    let first = values.first;
    let table = facts.table;
    let argument = table.arguments.get(&path);
    let initial = initial_value(facts, &path, values);
    let may_be_id =
        initial.as_ref().is_some_and(Json::is_number) && may_refer(facts, &path, attribute, first);
    let changes_with_others = derived.contains(&path);
    let loses_null = |default: &Json| lost_null(facts, &path, attribute, default).is_some();
    OptionalArgument {
        has_null_state: initial.as_ref().is_some_and(loses_null),
        stores_null: stores_null(facts, &path),
        is_name: facts.test_plan.name.as_ref() == Some(&path),
        initial,
        constancy: match changes_with_others {
            true => Constancy::Varies,
            false => constancy_in_new_objects(facts, &path, values),
        },
        changes_with_others,
        is_copied: first.is_string() && facts.has_token(first),
        is_keyword: !facts.test_plan.is_reference(&path) && is_keyword(&path, attribute, first),
        is_account_specific: may_be_id || is_account_specific(&path, first),
        is_time: is_time(&path, attribute),
        // The server has stored a generated text: removals are tried only after an update has stored the test value.
        is_free_text: argument.is_some_and(|argument| {
            facts.has_token(&argument.value) && !argument.removals.is_empty()
        }),
        is_existing_singleton: table.is_borrowed,
        working_removals: working_removals(facts, &path),
        usual_removal: usual_removal(facts, &path),
        has_writable_member: has_writable_member(facts, &path),
        attribute,
        path,
    }
}

fn constancy_in_new_objects(facts: &Facts, path: &str, values: Values) -> Constancy {
    let Values { first, second, .. } = values;
    // `None` if no create has tested whether the value depends on the other arguments.
    let follows_others = facts.table.follows_others.get(path).copied();
    let differs_in_second = !second.is_null() && first != second;
    let is_same_in_second = match facts.table.twin {
        Some(_) => first == second && !facts.has_token(first),
        // Without a second object, only a boolean is sure not to be generated.
        None => first.is_boolean(),
    };
    if differs_in_second || follows_others == Some(true) {
        Constancy::Varies
    } else if !is_same_in_second {
        Constancy::Unconfirmed
    } else if follows_others == Some(false) {
        Constancy::SameWithOtherArguments
    } else {
        Constancy::SameInSecondObject
    }
}

/// The argument's value in an object that does not configure it. `None` if the first object did.
fn initial_value(facts: &Facts, path: &str, values: Values) -> Option<Json> {
    if !values.configured.is_null() {
        return None;
    }
    match path.rsplit_once('.') {
        Some((parent, _)) if values.first.is_null() => Some(initial_member(facts, path, parent)),
        _ => Some(values.first.clone()),
    }
}

/// A member's value before it was first set. The server may have filled it in when a sibling created the `parent`.
fn initial_member(facts: &Facts, path: &str, parent: &str) -> Json {
    let argument = facts.table.arguments.get(path);
    let mut reads = Vec::new();
    if let Some(Write::Accepted { before, .. }) =
        argument.and_then(|argument| argument.update.as_ref())
    {
        reads.push(before);
    }
    // One create may send several test values, so a sibling's create counts only if this member was in none.
    if argument.is_none_or(|argument| argument.create.is_none()) {
        for (other, sibling) in &facts.table.arguments {
            let is_sibling = other != path
                && other
                    .rsplit_once('.')
                    .is_some_and(|(outer, _)| outer == parent);
            if is_sibling && let Some(Write::Accepted { after, .. }) = &sibling.create {
                reads.push(after);
            }
        }
    }
    let mut values = reads.into_iter().map(|read| facts.value_in(read, path));
    values.find(|value| !value.is_null()).unwrap_or_default()
}

/// Whether a number may be the id of another object: `owner_id: 7` may, and `owner_id: 0` stands for none.
fn may_refer(facts: &Facts, path: &str, attribute: &Attribute, value: &Json) -> bool {
    let is_reference = facts.test_plan.is_reference(path) || number_may_refer(path, attribute);
    is_reference && !is_no_id(value)
}

fn has_writable_member(facts: &Facts, path: &str) -> bool {
    facts.table.arguments.iter().any(|(member, argument)| {
        member.starts_with(&format!("{path}.")) && is_stored_by_update(facts, member, argument)
    })
}
