//! Tracks *substitutes*: values that the server stored in place of a configured create-only argument. A replacement
//! would end the same way, so the state keeps the configured value, the memory records the server's, and plans warn.

use super::memory::{Fact, Memory};
use super::visit::{Peers, attribute_key};
use crate::declaration::{Attribute, Kind};
use crate::value::{at, changed, holds_secrets};
use tfsdk::Value;

/// An argument that only a replacement changes, outside collections.
pub(crate) struct CreateOnly {
    pub address: String,
    attribute: &'static Attribute,
    key: String,
    is_secret: bool,
}

fn create_only(attributes: &'static [Attribute]) -> Vec<CreateOnly> {
    let mut found = Vec::new();
    collect(
        attributes,
        "",
        &Peers::root(&Value::Null, &Value::Null),
        &mut found,
    );
    found
}

fn collect(
    attributes: &'static [Attribute],
    prefix: &str,
    parent: &Peers<'_>,
    found: &mut Vec<CreateOnly>,
) {
    for attribute in attributes
        .iter()
        .filter(|one| one.is_argument() && one.returned)
    {
        let address = || [prefix, attribute.name].concat();
        if attribute.replaces {
            found.push(CreateOnly {
                address: address(),
                attribute,
                key: attribute_key(&parent.key, attribute),
                is_secret: parent.secret || attribute.sensitive || holds_secrets(&attribute.kind),
            });
        } else if let Kind::Object(members) = attribute.kind {
            collect(
                members,
                &(address() + "."),
                &parent.attribute(attribute),
                found,
            );
        }
    }
}

impl CreateOnly {
    fn is_substituted(&self, memory: &Memory, [state, stored]: [&Value; 2]) -> bool {
        let pair = [state, stored].map(|object| at(object, &self.address));
        memory.has(&self.key, Fact::Substituted)
            && memory.sent(&self.key, &self.attribute.kind, pair).as_ref() == Some(pair[0])
    }

    /// The server's value; `None` for a secret.
    pub(crate) fn stored(&self, memory: &Memory) -> Option<Value> {
        memory.value(&self.key, Fact::Stored, &self.attribute.kind)
    }
}

/// Records a substitute in `memory` for each create-only argument where `read`, the state that a read would give,
/// differs from `state`. After an update, only if the `earlier` memory has it: any other is an outside change.
pub(crate) fn record(
    attributes: &'static [Attribute],
    earlier: Option<&Memory>,
    [state, read, stored]: [&Value; 3],
    memory: &mut Memory,
) {
    for one in create_only(attributes) {
        let [sent, read, substitute] = [state, read, stored].map(|object| at(object, &one.address));
        if changed(one.attribute, read, sent)
            && earlier.is_none_or(|earlier| one.is_substituted(earlier, [state, stored]))
        {
            memory.record(
                &one.key,
                &one.attribute.kind,
                [sent, substitute],
                one.is_secret,
            );
            memory.mark(&one.key, Fact::Substituted);
        }
    }
}

pub(crate) fn recorded(attributes: &'static [Attribute], memory: &Memory) -> Vec<CreateOnly> {
    if !memory.has_anywhere(Fact::Substituted) {
        return Vec::new();
    }
    let mut all = create_only(attributes);
    all.retain(|one| memory.has(&one.key, Fact::Substituted));
    all
}

/// `memory` without the substitutes that the server no longer has; `None` if it has them all.
pub(crate) fn without_outdated(
    attributes: &'static [Attribute],
    memory: &Memory,
    [state, stored]: [&Value; 2],
) -> Option<Memory> {
    let mut outdated = recorded(attributes, memory);
    outdated.retain(|one| !one.is_substituted(memory, [state, stored]));
    outdated.first()?;
    let mut memory = memory.clone();
    outdated.iter().for_each(|one| memory.forget(&one.key));
    Some(memory)
}

/// Whether `plan` has, at `address`, the value that the server has and the state does not show.
pub(crate) fn is_planned(
    attributes: &'static [Attribute],
    memory: &Memory,
    address: &str,
    plan: &Value,
) -> bool {
    let matches_plan = |one: &CreateOnly| {
        let contains_address = address
            .strip_prefix(&one.address)
            .is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']));
        let planned = at(plan, &one.address);
        contains_address
            && planned.is_wholly_known()
            && memory
                .sent(&one.key, &one.attribute.kind, [&Value::Null, planned])
                .is_some()
    };
    memory.has_values() && create_only(attributes).iter().any(matches_plan)
}
