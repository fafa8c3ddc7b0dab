//! Checks a line against the last column of the table: whether it would take something from the provider's users.
//!
//! A trial cannot show that, because it has only new objects with the test's values. `default: 1` passes every check,
//! and yet gives a limit to an imported coupon whose `uses` is null.

use super::Kind;
use crate::body::{self, covers, is_blank};
use crate::fix::derive::evidence::{
    in_create, is_stored_by_update, is_two_valued, lost_null, sighting, stores_null,
};
use crate::fix::derive::{Facts, Fix};
use crate::plan::{TestPlan, arguments, is_argument};
use crate::table::Table;
use crate::table::trace::Trace;
use gen_lower::report::Analysis;
use gen_model::model::{Attribute, Presence, Resource, Sent};
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// A mark with one of these in its name or value is no state that users would configure.
const OF_DELETION: [&str; 3] = ["delet", "destroy", "remov"];

const RESETS_IMPORTED: &str =
    "a plan would then reset an imported value that the configuration omits";

/// All that a test has seen of one resource.
pub struct Evidence<'a> {
    pub table: &'a Table,
    /// With the lines that have helped so far.
    pub analysis: &'a Analysis,
    pub test_plan: &'a TestPlan,
    /// The resource without those lines.
    pub original: Option<&'a Resource>,
    /// The arguments that a lifecycle has stored by an update.
    pub updated: &'a BTreeSet<String>,
    /// The arguments that no read of a lifecycle has shown.
    pub unreturned: &'a BTreeSet<String>,
}

impl<'a> Evidence<'a> {
    /// Why the line must not be written, as a clause that follows "but".
    pub fn objection(&self, fix: &Fix) -> Option<String> {
        fix.entries.iter().find_map(|(keys, value)| {
            let path = keys.get(1).map_or("", String::as_str);
            match Kind::of(keys, value) {
                Kind::Description | Kind::Usage => None,
                Kind::Location => self.against_location(path, value),
                Kind::Update => self.against_put(value),
                Kind::SoftDelete => self.against_soft_delete(value),
                Kind::NeverRead => self.against_never_read(path),
                Kind::Default => self.against_default(path, value),
                Kind::ServerDefault => self.against_server_default(path),
                Kind::Reset => self.against_reset(path, fix),
                Kind::Optional => self.against_optional(path, fix),
                Kind::Required => self.against_required(path),
                Kind::Computed => self.against_computed(path),
                Kind::Unlisted => Some("no test can prove such a line".to_owned()),
            }
        })
    }

    /// The test object's list has only what its create sent. Other requests may add elements, in any position.
    fn against_location(&self, path: &str, from: &Json) -> Option<String> {
        let property = from.as_str().or(from["at"].as_str())?;
        let forces_replacement =
            is_argument(self.test_plan.attribute(path)?) && self.test_plan.replaces(path);
        (forces_replacement && body::has_index(property.split(['.', '/']))).then(|| {
            "that list may change on the server, and a plan would then replace the object"
                .to_owned()
        })
    }

    fn against_default(&self, path: &str, default: &Json) -> Option<String> {
        let attribute = self.before(path)?;
        let is_only_in_create = default.is_null() && attribute.sent == Sent::OnCreate;
        if !self.is_read(path) && !is_only_in_create {
            return Some(
                "no read shows the value, so the first apply after an import would overwrite it"
                    .to_owned(),
            );
        }
        if let Some(sign) = lost_null(&self.facts(), path, attribute, default) {
            return Some(format!("{sign}, and no configuration could then have null"));
        }
        self.has_other_initial_value(path, default)
            .then(|| "a new object has another value, which users would no longer get".to_owned())
    }

    fn has_other_initial_value(&self, path: &str, default: &Json) -> bool {
        let facts = self.facts();
        // `{}` leaves the members of an object to the server.
        if facts.is_configured(path) || default.is_object() {
            return false;
        }
        let Some(read) = self.table.first_read() else {
            return false;
        };
        let initial = facts.value_in(read, path);
        let is_same = !default.is_null() && covers(&initial, default);
        !is_blank(&initial) && !is_same
    }

    fn against_server_default(&self, path: &str) -> Option<String> {
        let attribute = self.before(path)?;
        let is_removed = attribute.presence == Presence::Optional || attribute.is_removable();
        (is_removed && !is_two_valued(attribute) && stores_null(&self.facts(), path))
            .then(|| "a removal stores null, which no configuration could then do".to_owned())
    }

    /// Without a `default`, the line makes every plan turn the flag off.
    fn against_reset(&self, path: &str, fix: &Fix) -> Option<String> {
        let attribute = self.before(path)?;
        let was_left_alone = is_two_valued(attribute) && !attribute.is_enforced();
        (was_left_alone && fix.value_of("default").is_none()).then(|| RESETS_IMPORTED.to_owned())
    }

    fn against_optional(&self, path: &str, fix: &Fix) -> Option<String> {
        let attribute = self.original?.attributes.find(path)?;
        let was_kept = attribute.presence == Presence::OptionalComputed && attribute.is_readable();
        (was_kept && fix.value_of("computed").is_none()).then(|| RESETS_IMPORTED.to_owned())
    }

    fn against_required(&self, path: &str) -> Option<String> {
        // An argument that the document lacks is proposed only after a rejected create.
        self.original?.attributes.find(path)?;
        let is_demanded = self.table.demanded.iter().any(|demanded| demanded == path);
        (!is_demanded).then(|| {
            "a create may work without it, and such a configuration would become invalid".to_owned()
        })
    }

    fn against_computed(&self, path: &str) -> Option<String> {
        if !is_argument(self.before(path)?) || self.test_plan.is_key(path) {
            return None;
        }
        let facts = self.facts();
        let argument = self.table.arguments.get(path);
        let in_new_object = argument.and_then(|argument| in_create(&facts, path, argument));
        (self.updated.contains(path) || matches!(in_new_object, Some(Trace::At(_))))
            .then(|| "a write has stored it, and users could no longer set it".to_owned())
    }

    fn against_never_read(&self, path: &str) -> Option<String> {
        let facts = self.facts();
        let seen = sighting(&facts, path)?;
        (matches!(seen.trace, Trace::At(_)) && seen.stored() == *seen.value)
            .then(|| "a read has the value, which imports and plans would then miss".to_owned())
    }

    /// The `PATCH` has left alone what it did not send.
    fn against_put(&self, value: &Json) -> Option<String> {
        let is_put = value.as_str().is_some_and(|call| call.starts_with("PUT "));
        if !is_put || self.table.needs_put.is_none() {
            return None;
        }
        let top_level = arguments(&self.test_plan.resource.attributes, 0);
        let (unread, _) = top_level.into_iter().find(|(_, attribute)| {
            attribute.presence != Presence::Required
                && matches!(attribute.sent, Sent::Always | Sent::OnUpdate)
                && !attribute.is_readable()
        })?;
        Some(format!(
            "no read returns `{unread}`, so an imported object could not be updated without it"
        ))
    }

    fn against_soft_delete(&self, mark: &Json) -> Option<String> {
        let path = mark.as_str().or(mark["field"].as_str())?;
        if OF_DELETION.iter().any(|word| body::mentions(mark, word)) {
            return None;
        }
        let facts = self.facts();
        let argument = self.table.arguments.get(path);
        let is_stored =
            argument.is_some_and(|argument| is_stored_by_update(&facts, path, argument));
        let is_allowed = |value: &str| mark["values"][0] == value;
        let attribute = self.before(path)?;
        let can_be_marked = attribute.kind == gen_model::model::Kind::Boolean
            || crate::plan::choices(attribute)
                .is_some_and(|members| members.iter().any(|member| is_allowed(member)));
        let is_set_by_users = is_stored || self.updated.contains(path);
        (can_be_marked && is_set_by_users).then(|| {
            format!(
                "users can set `{path}` too, and the provider would then create the object again"
            )
        })
    }

    fn facts(&self) -> Facts<'a> {
        Facts::new(self.table, self.analysis, self.test_plan)
    }

    /// The attribute without this run's lines, unless one of them has added it.
    fn before(&self, path: &str) -> Option<&'a Attribute> {
        let original = self
            .original
            .and_then(|resource| resource.attributes.find(path));
        original.or(self.test_plan.attribute(path))
    }

    fn is_read(&self, path: &str) -> bool {
        let is_shown = |own: &str| {
            let attribute = self.test_plan.attribute(own);
            attribute.is_none_or(|attribute| attribute.is_readable() && !attribute.sensitive)
        };
        let is_absent =
            sighting(&self.facts(), path).is_some_and(|seen| seen.trace == Trace::Absent);
        body::parents(path).chain([path]).all(is_shown)
            && !is_absent
            && !self.unreturned.contains(path)
    }
}
