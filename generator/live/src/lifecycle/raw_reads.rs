//! Verifies the provider's writes in the live test with raw reads, which bypass the provider. It looks for a value
//! where the provider reads it, and then anywhere in the response.

use super::Lifecycle;
use crate::body::{self, covers};
use crate::fix::derive::is_stated;
use crate::outcome::{Cause, Cell, Checked, Failure, Step};
use crate::table::trace::{Trace, Tracer, select};
use crate::table::{Style, full_template};
use gen_search::tree::{self, Steps};
use serde_json::Value as Json;

/// A shorter string may be anywhere by chance.
const SHORTEST_DISTINCT: usize = 3;

/// How a raw read shows a value that was sent.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Seen {
    /// Where the provider reads it. A different spelling there is left to the provider's warnings and plans.
    Read,
    /// At these keys, which the provider does not read.
    Unread(Steps),
    /// As a hash, or as a part of another value.
    Hidden,
    /// The argument's property has this value instead.
    Ignored(Json),
    Absent,
}

impl Seen {
    /// Whether a change of the value must show in a plan.
    pub fn is_visible(&self) -> bool {
        matches!(self, Self::Read | Self::Unread(_))
    }
}

impl Lifecycle<'_> {
    /// Whether the provider reads the attribute, and the objects around it.
    pub(super) fn is_read(&self, path: &str) -> bool {
        let mut paths = body::parents(path).chain([path]);
        paths.all(|own| (self.test_plan.attribute(own)).is_some_and(|one| one.is_readable()))
    }

    /// The value that the provider finds in a raw read.
    pub(super) fn decoded(&self, read: &Json, path: &str) -> Json {
        let object = read.pointer(&self.test_plan.envelope()).unwrap_or(read);
        match self.is_read(path) && !read.is_null() {
            true => body::get(
                &self.test_plan.decoded_after(&self.subject.config, object),
                path,
            )
            .clone(),
            false => Json::Null,
        }
    }

    /// The value that the provider finds in a raw read, or else the property with the argument's name.
    pub(super) fn stored(&self, read: &Json, path: &str) -> Json {
        let named = || {
            Some(select(
                read,
                &self.tracer(path, &Json::Null).own_keys(read)?,
            ))
        };
        let decoded = Some(self.decoded(read, path)).filter(|one| !one.is_null());
        decoded.or_else(named).unwrap_or_default()
    }

    pub(super) fn tracer<'v>(&'v self, path: &str, value: &'v Json) -> Tracer<'v> {
        Tracer::new(self.test_plan, path, value, &self.context.server.token)
    }

    /// Whether `stored` is the value `sent`: as it is, by the provider's equality, or as the server has spelled it before.
    pub(super) fn shows(&self, path: &str, stored: &Json, sent: &Json) -> bool {
        if covers(stored, sent) {
            return true;
        }
        let mut spellings = self.spellings.iter();
        if spellings.any(|known| known.0 == path && known.1 == *sent && known.2 == *stored) {
            return true;
        }
        if stored.is_null() || !self.is_read(path) {
            return false;
        }
        let [stored, sent] = [stored, sent].map(|value| {
            let mut config = Json::Null;
            body::set(&mut config, path, value.clone());
            config.to_string()
        });
        self.test_plan.codec().is_equal(&stored, &sent)
    }

    /// Finds the configured value in `after`. `before` is the object before an update, or else another one or null.
    pub(super) fn locate_value(&self, step: Step, path: &str, [before, after]: [&Json; 2]) -> Seen {
        let value = body::get(&self.subject.config, path);
        let [old, new] = [before, after].map(|read| self.decoded(read, path));
        let has_changed = new != old && !body::is_blank(&new);
        if !new.is_null() && (self.shows(path, &new, value) || has_changed) {
            return Seen::Read;
        }
        let tracer = self.tracer(path, value);
        let trace = match step {
            _ if after.is_null() => return Seen::Absent,
            Step::Create => tracer.in_object(before, after),
            _ => tracer.after_update(before, after),
        };
        let is_secret = self
            .test_plan
            .attribute(path)
            .is_some_and(|one| one.sensitive);
        let is_read = self.is_read(path);
        match trace {
            Trace::At(keys) if is_read && select(after, &keys).is_null() => Seen::Read,
            Trace::At(keys) => Seen::Unread(keys),
            _ if let Some(keys) = self.find_anywhere(path, before, after) => Seen::Unread(keys),
            Trace::Altered(keys) if is_read && !is_secret => Seen::Unread(keys),
            Trace::Altered(_) | Trace::Inside => Seen::Hidden,
            Trace::Ignored
                if !is_secret && (is_read || value.is_boolean() && !path.contains('.')) =>
            {
                Seen::Ignored(self.stored(after, path))
            }
            Trace::Ignored | Trace::Absent => Seen::Absent,
        }
    }

    /// The place of a string, or of a list of strings, that no other argument has.
    fn find_anywhere(&self, path: &str, before: &Json, after: &Json) -> Option<Steps> {
        let value = body::get(&self.subject.config, path);
        let first = value.get(0).unwrap_or(value);
        first
            .as_str()
            .filter(|text| text.len() >= SHORTEST_DISTINCT)?;
        let configured = tree::leaves(&self.subject.config);
        (configured.iter().filter(|(_, one)| *one == first).count() == 1).then_some(())?;
        let leaves = tree::leaves(after).into_iter();
        let mut places = leaves
            .filter(|(_, one)| *one == first)
            .map(|(mut keys, _)| {
                keys.truncate(keys.len().saturating_sub(usize::from(value.is_array())));
                keys
            });
        // The sample may be what the server chooses by itself.
        let named = self.tracer(path, value).in_object(&Json::Null, after);
        places.find(|keys| {
            let [old, new] = [before, after].map(|read| tree::get(read, keys));
            new.is_array() == value.is_array()
                && covers(new, value)
                && (old != new || named.keys() == Some(keys))
        })
    }

    /// Checks that the server replaced `earlier` by the value that was just sent, and records where in `self.seen`.
    pub(super) fn expect_stored(
        &mut self,
        step: Step,
        path: &str,
        earlier: &Json,
        reads: [&Json; 2],
    ) -> Checked {
        let (seen, value) = (
            self.locate_value(step, path, reads),
            body::get(&self.subject.config, path),
        );
        let now = self.decoded(reads[1], path);
        let [kept, sent] = [&now, value].map(|one| self.own_strings(one));
        let is_stale = |text: &String| kept.contains(text) && !sent.contains(text);
        let (cause, stored) = match &seen {
            Seen::Ignored(stored) => (Cause::NotStored, stored),
            _ if self.own_strings(earlier).iter().any(is_stale) => (Cause::NotRemoved, &now),
            _ => {
                if seen == Seen::Read && !now.is_null() && !covers(&now, value) {
                    self.spellings
                        .push((path.to_owned(), value.clone(), now.clone()));
                }
                self.seen.insert(path.to_owned(), seen);
                return Ok(());
            }
        };
        let [own, other] = [value, stored].map(|one| self.show(path, one));
        let message = format!("`{path}` was set to {own}, but the server has {other}");
        Err(Failure::new(cause, message)
            .of(path)
            .with_values(value, stored))
    }

    /// The strings of this run in a value, or in the JSON that it holds.
    fn own_strings(&self, value: &Json) -> Vec<String> {
        let text = value.to_string();
        let own = text
            .split(['"', '\\'])
            .filter(|part| part.contains(&self.context.server.token));
        own.map(str::to_owned).collect()
    }

    /// The result for a check that fails because the value is in a property that the provider does not read.
    pub(super) fn unread_cell(&self, path: &str, consequence: &str) -> Option<Cell> {
        let Seen::Unread(keys) = self.seen.get(path)? else {
            return None;
        };
        let place = tree::spelled(keys);
        let message = format!(
            "{consequence}: responses have `{path}` at `{place}`, which the provider does not read"
        );
        let mut failure = Failure::new(Cause::NotRead, message).of(path);
        failure.place = Some(keys.clone());
        failure.is_unsafe_to_read = self.test_plan.replaces(path) && body::has_index(keys);
        let attribute = self.test_plan.attribute(path)?;
        Some(
            match !attribute.is_readable() && is_stated(attribute, &["read"])
                || attribute.write_only
            {
                true => Cell::Limited(failure),
                false => Cell::Failed(failure),
            },
        )
    }

    /// Checks that an update kept the other arguments. It also fails if the provider repeated the request to restore
    /// them, because they were gone in between.
    pub(super) fn expect_others_kept(
        &self,
        changed: &[&str],
        [before, after]: [&Json; 2],
    ) -> Checked {
        self.expect_none_erased(changed, [before, after])?;
        let traffic = self.context.server.traffic();
        let mut writes = traffic
            .iter()
            .filter(|one| one.is_write() && one.is_success());
        let has_all_properties = |response: &Json| {
            body::members(before)
                .iter()
                .all(|one| response.pointer(&one.pointer()).is_some())
        };
        let Some(first) = writes.next() else {
            return Ok(());
        };
        let Some(second) = writes.find(|write| write.line() == first.line()) else {
            return Ok(());
        };
        if has_all_properties(&first.body) {
            return self.expect_none_erased(changed, [before, &first.body]);
        }
        self.expect_none_resent(changed, [&first.sent, &second.sent])
            .map_err(|failure| failure.caused_by(Some(first)))
    }

    /// Where the response does not show what a partial update has erased, the body of the provider's second request does.
    fn expect_none_resent(&self, changed: &[&str], [first, second]: [&Json; 2]) -> Checked {
        let update = self.test_plan.resource.operations.update.as_ref();
        let is_partial = update.and_then(Style::of) == Some(Style::Changed)
            || full_template(&self.test_plan.resource).is_some();
        if !self.table.erases_omitted || !is_partial {
            return Ok(());
        }
        let resent = self.configured_rows("").into_iter().find(|path| {
            let tracer = self.tracer(path, &Json::Null);
            body::get(&self.base, path).is_null()
                && !changed.iter().any(|own| body::is_within(path, own))
                && tracer.own_keys(first).is_none()
                && tracer.own_keys(second).is_some()
        });
        let Some(path) = resent else {
            return Ok(());
        };
        let message = format!(
            "the update erases arguments that it omits, so the provider had to send `{path}` again"
        );
        Err(Failure::new(Cause::Overwritten, message).of(&path))
    }

    fn expect_none_erased(&self, changed: &[&str], [before, after]: [&Json; 2]) -> Checked {
        let is_changed = |path: &str| changed.iter().any(|own| body::is_within(path, own));
        for path in self
            .configured_rows("")
            .iter()
            .filter(|path| !is_changed(path) && !after.is_null())
        {
            let value = body::get(&self.subject.config, path);
            let [old, new] = [before, after].map(|read| self.stored(read, path));
            let is_reset = body::is_empty(&new) || new == self.stored(&self.initial, path);
            let is_lost = self.shows(path, &old, value) && !self.shows(path, &new, value);
            if !old.is_null() && is_lost && is_reset {
                let message = format!(
                    "the update of `{}` erased `{path}` on the server",
                    changed[0]
                );
                let traffic = self.context.server.traffic();
                let mut writes = traffic
                    .iter()
                    .filter(|one| one.is_write() && one.is_success());
                let culprit =
                    writes.find(|write| !self.shows(path, &self.stored(&write.body, path), value));
                return Err(Failure::new(Cause::Overwritten, message)
                    .of(path)
                    .caused_by(culprit)
                    .with_values(value, &new));
            }
        }
        Ok(())
    }
}
