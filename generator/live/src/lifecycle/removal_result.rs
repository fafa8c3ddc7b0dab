//! Judges the value that the server has after the live test has removed an argument from the configuration.

use super::Lifecycle;
use super::raw_reads::Seen;
use super::samples::Sample;
use crate::body::{self, covers};
use crate::fix::derive::{ArgumentStatus, is_unremovable};
use crate::outcome::{Cause, Cell, Checked, Failure};
use crate::plan::{choices, is_stated};
use crate::table::leaves_keys;
use crate::table::trace::select;
use gen_model::model::{Attribute, Kind, Presence};
use serde_json::Value as Json;

/// What the test knows of the value that a new object gets without the argument.
#[derive(Clone, Copy, PartialEq)]
enum Origin {
    /// No new object has lacked the argument.
    Unknown,
    /// Each object gets another value, such as a position in a queue.
    Generated,
    /// Each object gets the same value, or none.
    Constant,
}

/// The values of one argument around its removal.
struct Removal<'s> {
    path: &'s str,
    /// What the configuration had.
    removed: &'s Json,
    /// What the server has afterwards.
    now: Json,
    /// Whether that is still the removed value, in any spelling.
    has_stayed: bool,
    /// What the first object had.
    initial: Json,
    origin: Origin,
}

impl Removal<'_> {
    /// Whether the removal has worked: a `width` of 23 is 19 again, as in a new object, or it is null.
    fn is_restored(&self) -> bool {
        let is_as_new = covers(&self.now, &self.initial) && covers(&self.initial, &self.now);
        let has_changed = !self.has_stayed;
        let has_no_default = body::is_blank(&self.initial) && !self.removed.is_boolean();
        let takes_any_other_value = self.origin != Origin::Constant || has_no_default;
        is_as_new || self.now.is_null() || has_changed && takes_any_other_value
    }

    fn failure(&self, message: &str) -> Box<Failure> {
        Failure::new(Cause::NotRemoved, message)
            .of(self.path)
            .with_values(&Json::Null, &self.now)
    }
}

impl Lifecycle<'_> {
    /// Compares the argument in `read` with a new object's. `is_silent` means that the provider did not warn.
    pub(super) fn removal_cell(
        &self,
        sample: &Sample,
        read: &Json,
        is_silent: bool,
    ) -> Checked<Cell> {
        let removal = self.removal(sample, read);
        if self.is_false_for_null(&removal) {
            let message = "it is false when it is removed, and null in a new object";
            return Ok(Cell::Limited(
                Failure::new(Cause::NotRemoved, message).of(removal.path),
            ));
        }
        let Some(attribute) = self.test_plan.attribute(removal.path) else {
            return Ok(Cell::Proven);
        };
        if removal.is_restored() {
            return Ok(self
                .leftover_keys(sample, read)
                .map_or(Cell::Proven, Cell::Limited));
        }
        // No new object has lacked the name, so nothing shows a better result than a plan that accepts the server's.
        let keeps_name = self.test_plan.name.as_deref() == Some(removal.path)
            && attribute.presence == Presence::OptionalComputed;
        if is_silent
            && (keeps_name || is_left_to_server(attribute) || self.may_be_default(&removal))
        {
            return Ok(self.kept_cell(&removal));
        }
        Err(self.not_removed(&removal))
    }

    fn removal<'s>(&self, sample: &'s Sample, read: &Json) -> Removal<'s> {
        let path = sample.path.as_str();
        let [now, initial] = [read, &self.initial].map(|read| match self.seen.get(path) {
            Some(Seen::Unread(keys)) => select(read, keys),
            _ => self.decoded(read, path),
        });
        let origin = self.origin(path, &initial);
        Removal {
            path,
            removed: &sample.value,
            has_stayed: self.shows(path, &now, &sample.value),
            now,
            initial,
            origin,
        }
    }

    fn origin(&self, path: &str, initial: &Json) -> Origin {
        if self.table.is_borrowed || !body::get(&self.base, path).is_null() {
            return Origin::Unknown;
        }
        let can_compare = !body::is_blank(initial) && self.table.first_read().is_some();
        if can_compare && (self.constant_value(path).is_none() || self.differs_in_twin(path)) {
            Origin::Generated
        } else {
            Origin::Constant
        }
    }

    /// Whether a flag with three states, whose null may mean "inherit", has become false.
    fn is_false_for_null(&self, removal: &Removal) -> bool {
        let keys = self
            .tracer(removal.path, removal.removed)
            .own_keys(&self.initial);
        removal.now == false && keys.is_some_and(|keys| select(&self.initial, &keys).is_null())
    }

    /// Whether the sample may be the server's default by chance, as `1` may be. A string with the run's token is not.
    fn may_be_default(&self, removal: &Removal) -> bool {
        let is_default_unknown = removal.origin == Origin::Unknown || removal.initial.is_null();
        is_default_unknown && !body::mentions(removal.removed, &self.context.server.token)
    }

    /// The cell for a value that has stayed without a fault of the provider.
    fn kept_cell(&self, removal: &Removal) -> Cell {
        let is_name = self.test_plan.name.as_deref() == Some(removal.path);
        // A provider may keep a removed name, so only `--fix`, which can write the line, tries to do better.
        let needs_line = self.context.options.writes_lines && self.may_clear_name(removal.path);
        if is_name && !needs_line {
            Cell::not_applicable("the object keeps its name when that is removed")
        } else if removal.origin == Origin::Generated {
            Cell::not_applicable("the server generates it, and keeps it when it is removed")
        } else {
            Cell::Limited(
                removal.failure("it keeps its value when it is removed from the configuration"),
            )
        }
    }

    /// Whether an update may clear the name that the provider keeps: a raw one has, or the experiment is still to come.
    fn may_clear_name(&self, path: &str) -> bool {
        let is_decided = self
            .test_plan
            .attribute(path)
            .is_some_and(|name| is_stated(name, &["default", "computed"]));
        let has_cleared = self.statuses.get(path) == Some(&ArgumentStatus::Unremoved)
            && !is_unremovable(self.table, self.fixture.analysis, self.test_plan, path);
        let is_untried = self.is_screening && self.table.created.is_none();
        !is_decided && (has_cleared || is_untried)
    }

    fn not_removed(&self, removal: &Removal) -> Box<Failure> {
        let path = removal.path;
        let mut message = format!(
            "`{path}` was removed, but the server has {}",
            self.show(path, &removal.now)
        );
        if removal.origin != Origin::Unknown {
            message += &format!("; a new object has {}", self.show(path, &removal.initial));
        }
        removal.failure(&message)
    }

    /// Whether two objects that existed together got different values, as with a position in a queue.
    fn differs_in_twin(&self, path: &str) -> bool {
        let reads = self.table.twin_reads();
        reads.is_some_and(|(one, other)| self.decoded(one, path) != self.decoded(other, path))
    }

    /// The failure for a free-form object that has lost its values and kept their keys, which the provider does not show.
    fn leftover_keys(&self, sample: &Sample, read: &Json) -> Option<Box<Failure>> {
        let Sample { path, value, .. } = sample;
        let keys = self.tracer(path, value).own_keys(read)?;
        let now = select(read, &keys);
        if !leaves_keys(
            self.test_plan.attribute(path)?,
            value,
            &select(&self.initial, &keys),
            &now,
        ) {
            return None;
        }
        let message = "its keys stay on the server, without values, when it is removed";
        Some(
            Failure::new(Cause::NotRemoved, message)
                .of(path)
                .with_values(&Json::Null, &now),
        )
    }
}

/// Whether the provider means to keep the value: the mapping has `default: server`, or it is a number or an enumeration
/// without a known default.
fn is_left_to_server(attribute: &Attribute) -> bool {
    let has_no_reset = attribute.presence == Presence::OptionalComputed
        && !attribute.is_removable()
        && attribute.default.is_none();
    let is_choice = choices(attribute).is_some() && attribute.kind == Kind::String;
    let is_number = matches!(attribute.kind, Kind::Integer | Kind::Number);
    has_no_reset && (attribute.is_mapped() || is_choice || is_number)
}
