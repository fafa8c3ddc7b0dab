//! Picks for each argument the one read that best shows what became of a sent value: its [`Sighting`].
//!
//! ```text
//! path    colour
//! value   "xqza"                        sent in an update
//! read    {"look": {"shade": "xqza"}}   returned afterwards
//! trace   At(["look", "shade"])
//! ```

use super::{in_create, in_update};
use crate::body::{self, covers};
use crate::fix::derive::facts::has_own_property;
use crate::fix::derive::{Facts, Fix};
use crate::plan::{DEEPEST, arguments};
use crate::table::trace::{Trace, select};
use crate::table::{Argument, Write};
use gen_model::model::Attribute;
use serde_json::Value as Json;

/// A value that was sent for an argument, the read after it, and where that read has the value.
pub struct Sighting<'a> {
    pub path: String,
    pub attribute: &'a Attribute,
    pub value: &'a Json,
    pub read: &'a Json,
    pub trace: Trace,
}

impl Sighting<'_> {
    /// Whether the provider finds the value in the response.
    pub fn is_read(&self, facts: &Facts) -> bool {
        let decoded = facts.value_in(self.read, &self.path);
        let is_decoded = match &self.trace {
            // The server has changed the value, as by hashing it, so any value will do.
            Trace::Altered(_) => !decoded.is_null(),
            // The response has a value, and the provider finds none. `covers` might accept that null for a blank test
            // value.
            _ if decoded.is_null() && !self.stored().is_null() => false,
            _ => covers(&decoded, self.value),
        };
        self.attribute.is_readable() && self.unread_parents(facts).is_empty() && is_decoded
    }

    /// The paths of the enclosing objects that the provider does not read.
    pub fn unread_parents(&self, facts: &Facts) -> Vec<&str> {
        let around = body::parents(&self.path);
        let is_unread = |path: &&str| {
            facts
                .attribute(path)
                .is_some_and(|parent| !parent.is_readable())
        };
        around.filter(is_unread).collect()
    }

    /// The value as the response has it; null if it has none.
    pub fn stored(&self) -> Json {
        self.trace
            .keys()
            .map(|keys| select(self.read, keys))
            .unwrap_or_default()
    }

    pub fn fix(&self, key: &str, value: impl Into<Json>, evidence: &str) -> Fix {
        Fix::attribute(&self.path, key, value, evidence)
    }
}

/// The best sighting of the argument: one that shows the value as stored, or else at least its property. Among equals,
/// an update comes before a create with the test value, and that before the first create.
pub fn sighting<'a>(facts: &Facts<'a>, path: &str) -> Option<Sighting<'a>> {
    let attribute = facts.attribute(path)?;
    let mut sighted = Vec::new();
    let mut add = |value, read, trace| {
        sighted.push(Sighting {
            path: path.to_owned(),
            attribute,
            value,
            read,
            trace,
        });
    };
    if let Some(argument) = facts.table.arguments.get(path) {
        for (write, trace) in [
            (&argument.update, in_update(facts, path, argument)),
            (&argument.create, in_create(facts, path, argument)),
        ] {
            if let Some((_, read)) = write.as_ref().and_then(Write::reads)
                && let Some(trace) = trace
            {
                add(&argument.value, read, trace);
            }
        }
    }
    let configured = body::get(facts.config(), path);
    // A boolean from the first create cannot be located: any property may have the same value.
    let can_be_located = !body::is_empty(configured) && !configured.is_boolean();
    if can_be_located
        && let Some(read) = facts.table.first_read()
        && let Some(trace) = facts.trace_in_first_read(path)
    {
        add(configured, read, trace);
    }
    sighted.into_iter().min_by_key(|seen| match seen.trace {
        Trace::At(_) | Trace::Altered(_) | Trace::Inside => 0,
        Trace::Ignored => 1,
        Trace::Absent => 2,
    })
}

/// The [`sighting`] of each argument that the create or the update sends as a property of its own.
pub fn sightings<'a>(facts: &Facts<'a>) -> Vec<Sighting<'a>> {
    // A further read under `then` returns these arguments, so the main read need not have them.
    let is_read_separately = |path: &str| {
        let follow_ups = facts.resource.operations.then.iter();
        follow_ups
            .flat_map(|then| then.supplied())
            .any(|name| body::root(path) == name)
    };
    let mut sighted = Vec::new();
    for (path, attribute) in arguments(&facts.resource.attributes, DEEPEST) {
        if has_own_property(attribute) && !attribute.write_only && !is_read_separately(&path) {
            sighted.extend(sighting(facts, &path));
        }
    }
    sighted
}

/// Whether responses represent some of the argument's values differently, such as `1` for `true`.
pub fn has_wire_form(facts: &Facts, path: &str) -> bool {
    let form = facts
        .table
        .arguments
        .get(path)
        .and_then(Argument::wire_form);
    form.is_some_and(|form| form.table.iter().any(|(sent, returned)| sent != returned))
}

/// Whether the server returns the argument's property for objects that have a value, so that a read without it means
/// that the test value was not stored. Another read shows that, or the list element of somebody else's object.
pub fn is_returned_elsewhere(facts: &Facts, path: &str) -> bool {
    let has_property = |object: &Json| facts.property_of(path, object).is_some();
    if facts.table.reads().any(has_property) {
        return true;
    }
    let Some(listing) = &facts.table.listing else {
        return false;
    };
    let mut elements = body::elements(&listing.first_page);
    elements.retain(|element| has_property(element));
    // If the test object's own element has it too, the list is just more detailed than the read, which shows nothing.
    let includes_test_object = elements.iter().any(|element| facts.has_token(element));
    !elements.is_empty() && !includes_test_object
}
