//! Compares what the server stores after an apply with the configuration, and with what others had stored.

use super::draw::{Draw, Field, Place, Type};
use super::keys::{Feature, Group, Key};
use super::server::each_field;
use super::steps::{Holder, Step, Transition};
use super::values::{FOREIGN, UNREAD, default, nested, slots, value, word};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// `gen` rejects the draw, or warns of a line.
    Rejected,
    Panic,
    /// A plan, an apply or an import fails although no request was refused.
    Error,
    /// The provider breaks one of Terraform's rules.
    Violation,
    SecretShown,
    WriteOnlyStored,
    /// A property that the document lacks, or the mapping ignores.
    UnmanagedPropertyLost,
    /// An element or member under `own: listed`, `equal: subset` or `element`.
    ForeignValueLost,
    /// A writable property that is no argument.
    UnofferedValueChanged,
    ReadOnlySent,
    /// A request lacks the scope that its operation takes, or has one that is not set or not taken.
    WrongScope,
    ForeignValueOverwritten,
    /// An element of others has moved among those that stay.
    ElementsReordered,
    /// A value under `ignore_changes`.
    IgnoredValueSent,
    Orphan,
    NeedlessReplacement,
    UnexcusedWarning,
    ChangeNotStored,
    UnchangedValueLost,
    RemovedValueStays,
    HolderNotAsPlanned,
    /// An unconfigured value that the plan keeps is gone, or another one has appeared.
    UnconfiguredValueChanged,
    StaleSecret,
    /// The server has stored the mask of a secret as its value.
    MaskStored,
    /// The provider has refused to write, although nothing was at risk.
    NeedlessStop,
    /// The provider has departed from its planned request, although the server gave no cause.
    NeedlessAdaptation,
    NotAwaited,
    PlanNotEmpty,
}

#[derive(Clone, Debug)]
pub struct Fault {
    pub kind: Kind,
    pub detail: String,
}

pub fn require(holds: bool, kind: Kind, detail: impl FnOnce() -> String) -> Result<(), Fault> {
    match holds || super::spellings::is_comparing() {
        true => Ok(()),
        false => Err(Fault {
            kind,
            detail: detail(),
        }),
    }
}

/// Moves everything of others out of `json`, by a path in which elements have their names.
fn take_foreign(json: &mut Json, path: &str, found: &mut BTreeMap<String, Json>) {
    let mut keeps = |name: &str, value: &mut Json| {
        let path = format!("{path}/{name}");
        if name.starts_with(FOREIGN) {
            found.insert(path, value.take());
            return false;
        }
        take_foreign(value, &path, found);
        true
    };
    match json {
        Json::Object(members) => members.retain(|name, value| keeps(name, value)),
        Json::Array(all) => all.retain_mut(|one| {
            let name = one.as_str().or(one["name"].as_str()).unwrap_or_default();
            let name = name.to_owned();
            keeps(&name, one)
        }),
        _ => {}
    }
}

pub fn split(json: &Json) -> (Json, BTreeMap<String, Json>) {
    let (mut ours, mut theirs) = (json.clone(), BTreeMap::new());
    take_foreign(&mut ours, "", &mut theirs);
    (ours, theirs)
}

/// Null for an empty value, sorted if the order has no meaning, and without the run of an ephemeral value.
pub fn canonical(field: &Field, json: &Json) -> Json {
    let is_unordered =
        field.ty == Type::Set || field.has_any(&[Key::OrderIgnore, Key::Type, Key::OwnListed]);
    match json.clone() {
        Json::String(text) => json!(text.split('~').next().filter(|text| !text.is_empty())),
        Json::Array(all) if all.is_empty() => Json::Null,
        Json::Object(all) if all.is_empty() => Json::Null,
        Json::Array(mut all) if is_unordered => {
            all.sort_by_key(Json::to_string);
            json!(all)
        }
        other => other,
    }
}

/// Checks that the elements which a shared list has `before` and `after` a write are in the same order.
pub fn order_of_elements(draw: &Draw, before: &Json, after: &Json) -> Result<(), Fault> {
    let lists = |widget: &Json| {
        let mut found = Vec::new();
        if draw.has(Feature::HolderListed) && draw.keeps_order() {
            found.push(widget["accounts"].clone());
        }
        each_field(draw, &mut widget.clone(), |field, _, object| {
            if matches!(field.ty, Type::List | Type::Set)
                && field.has(Key::OwnListed)
                && !field.has(Key::OrderIgnore)
            {
                found.push(object[field.sent_as()].clone());
            }
        });
        found
    };
    let names = |list: &Json| {
        let all = list.as_array().into_iter().flatten();
        Vec::from_iter(all.map(|one| one.get("name").unwrap_or(one).clone()))
    };
    for (old, new) in lists(before).iter().zip(&lists(after)) {
        let (mut kept, mut staying) = (names(old), names(new));
        kept.retain(|one| staying.contains(one));
        staying.retain(|one| kept.contains(one));
        require(kept == staying, Kind::ElementsReordered, || {
            format!("{old} became {new}")
        })?;
    }
    Ok(())
}

pub struct Judge<'a> {
    pub draw: &'a Draw,
    pub transition: &'a Transition,
    /// Whether the step has created the widget.
    pub is_new: bool,
    /// Whether its plan was empty.
    pub is_noop: bool,
    pub state: &'a Json,
}

impl Judge<'_> {
    /// `before` and `after` are all that the server stores.
    pub fn others(&self, before: &Json, after: &Json) -> Result<(), Fault> {
        let (before, after) = (split(before).1, split(after).1);
        let settings = &self.transition.after;
        for (path, old) in &before {
            let is_in_removed = |(index, field): (usize, &Field)| {
                let is_inside = path.contains(&format!("/{}/", field.sent_as()));
                is_inside && field.has(Key::Subset) && !settings.is_set[index]
            };
            let is_in_widget = !path.starts_with("/widgets/foreign") && path != "/foreignTitle";
            let is_in_holder = (self.draw.holder()).is_some_and(|name| {
                path.contains(&format!("/{name}/")) && !path.contains(&format!("/{name}/foreign_"))
            });
            // An object stays for the elements of others, unless it needs further members.
            let can_stay = self.draw.place == Place::Object
                && !self.draw.fields_in(true).any(|one| one.has(Key::Required));
            let is_listed = can_stay
                && self.draw.fields_in(true).any(|one| {
                    one.has(Key::OwnListed) && path.contains(&format!("/{}/", one.sent_as()))
                });
            let has_lost_holder = settings.holder == Holder::Switched
                || settings.holder == Holder::Removed && !is_listed;
            let went_with_its_owner = is_in_widget
                && (self.is_new || is_in_holder && has_lost_holder)
                || path.contains(UNREAD)
                || path.contains("/first/") && !settings.has_first
                || self.draw.fields.iter().enumerate().any(is_in_removed);
            let new = after.get(path);
            let kind = match new {
                Some(_) => Kind::ForeignValueOverwritten,
                None if path.contains("/foreign_") => Kind::ForeignValueLost,
                None => Kind::UnmanagedPropertyLost,
            };
            require(went_with_its_owner || new == Some(old), kind, || {
                format!("{path} was {old}, and is {}", json!(new))
            })?;
        }
        Ok(())
    }

    pub fn may_replace(&self) -> bool {
        let Transition {
            step,
            before,
            after,
        } = self.transition;
        let changes_others = (before.note, before.label, before.has_first)
            != (after.note, after.label, after.has_first);
        let replaces = |(index, field): (usize, &Field)| {
            let is_fixed = self.draw.is_create_only(field) || field.has(Key::ReplaceWhenUnset);
            let moves = field.is_nested && before.has_first != after.has_first;
            // Any change makes another element of a set.
            let is_in_set = field.is_nested && self.draw.has(Feature::HolderUnique);
            let changes_element = before.label != after.label || self.transition.changes(1 - index);
            is_fixed && (self.transition.changes(index) || moves || is_in_set && changes_element)
        };
        *step == Step::Create
            || changes_others && !self.draw.update.exists()
            || self.draw.fields.iter().enumerate().any(replaces)
    }

    /// `before` and `after` are the widget.
    pub fn configuration(&self, before: &Json, after: &Json) -> Result<(), Fault> {
        let (draw, settings) = (self.draw, &self.transition.after);
        let (before, after) = (split(before).0, split(after).0);
        let mut plain = vec![
            ("name", &after["name"], json!("mine")),
            ("note", &after["note"], json!(word(settings.note))),
        ];
        for slot in slots(draw, true, settings) {
            let label = &nested(draw, &after, slot)["label"];
            plain.push(("label", label, json!(word(settings.label))));
        }
        for (name, stored, wanted) in plain {
            require(*stored == wanted, Kind::ChangeNotStored, || {
                format!("`{name}` is {stored}, not {wanted}")
            })?;
        }
        self.holder(&before, &after)?;
        for (index, field) in draw.fields.iter().enumerate() {
            for slot in slots(draw, field.is_nested, settings) {
                let at = |widget, name: String| match field.is_nested {
                    true => canonical(field, &nested(draw, widget, slot)[name]),
                    false => canonical(field, &widget[name]),
                };
                let (old, new) = (at(&before, field.sent_as()), at(&after, field.sent_as()));
                let is_in_state = !at(self.state, field.attribute()).is_null();
                let (kind, accepted) = self.accepted(index, slot, old, is_in_state);
                require(accepted.contains(&new), kind, || {
                    format!("`{}` {slot} is {new}, not {}", field.name, accepted[0])
                })?;
            }
        }
        Ok(())
    }

    /// Checks which nested objects the widget has.
    fn holder(&self, before: &Json, after: &Json) -> Result<(), Fault> {
        let (draw, settings) = (self.draw, &self.transition.after);
        let name = draw.holder().unwrap_or_default();
        let stored = &after[name];
        let is_cleared = |field: &Field| {
            let value = canonical(field, &stored[field.sent_as()]);
            value.is_null() || value == false || value == default(field)
        };
        let is_right = match settings.holder {
            Holder::Switched => *stored == json!({"kind": "link", "target": "there"}),
            // The plan has shown no removal.
            Holder::Removed if self.is_noop => *stored == before[name],
            Holder::Removed if draw.has_elements() => ["first", "second"]
                .iter()
                .all(|slot| nested(draw, after, slot).is_null()),
            Holder::Removed => {
                stored["label"].as_str().is_none_or(str::is_empty)
                    && draw.fields_in(true).all(is_cleared)
            }
            Holder::Configured => match stored.as_array() {
                Some(all) if draw.keeps_order() && !draw.has(Feature::HolderListed) => all
                    .iter()
                    .map(|one| &one["name"])
                    .eq(slots(draw, true, settings)),
                _ => settings.has_first || nested(draw, after, "first").is_null(),
            },
        };
        require(is_right, Kind::HolderNotAsPlanned, || {
            format!("`{name}` is {stored}")
        })
    }

    /// The values that a field may have, and the fault if it has another.
    fn accepted(
        &self,
        index: usize,
        slot: &str,
        old: Json,
        is_in_state: bool,
    ) -> (Kind, Vec<Json>) {
        let (field, settings) = (&self.draw.fields[index], &self.transition.after);
        let is_added = !slots(self.draw, field.is_nested, &self.transition.before).contains(&slot);
        let is_due =
            self.is_new || self.transition.changes(index) || is_added && settings.is_set[index];
        let wanted = match settings.configured(index) {
            _ if field.is_const() => Some(default(field)),
            Some(generation) => Some(canonical(field, &value(field, slot, generation))),
            None => None,
        };
        // A create-only value that an import could not read is stored without being sent.
        let is_unread = settings.is_imported
            && !self.is_new
            && !self.transition.before.is_set[index]
            && field.is_hidden()
            && self.draw.is_create_only(field);
        let removal = field.key_of(Group::Removal);
        let cleared = match (removal, field.ty) {
            (Some(Key::Default | Key::DocumentDefault), _) => vec![default(field)],
            (_, Type::Boolean) => vec![Json::Null, json!(false)],
            _ => vec![Json::Null],
        };
        let either = [cleared.clone(), vec![old.clone()]].concat();
        match (wanted, removal) {
            (Some(wanted), _) if is_due && !is_unread => (Kind::ChangeNotStored, vec![wanted]),
            // The old value differs only after a warning.
            (Some(wanted), _) => (Kind::UnchangedValueLost, vec![wanted, old]),
            (None, _) if self.is_new && !is_in_state => (Kind::RemovedValueStays, cleared),
            // No state has such a value, so nothing can keep or clear it.
            (None, _) if field.is_write_only() && (is_due || !settings.is_imported) => {
                (Kind::UnconfiguredValueChanged, either)
            }
            // No read tells an absent flag from `false`, and a removal may leave either.
            (None, None) if !is_due && field.is_hidden() && cleared.contains(&old) => {
                (Kind::UnconfiguredValueChanged, cleared)
            }
            (None, _) if !is_due && field.is_hidden() && settings.is_imported && !old.is_null() => {
                let default = cleared.into_iter().filter(|_| is_in_state);
                let accepted = [old]
                    .into_iter()
                    .chain(default.filter(|one| !one.is_null()));
                (Kind::UnconfiguredValueChanged, accepted.collect())
            }
            (None, _) if !is_due && (old.is_null() || self.draw.is_create_only(field)) => {
                (Kind::UnconfiguredValueChanged, either)
            }
            // An import reads the `false` that a removal has left, so its plan shows that removal again.
            (None, Some(Key::Optional)) if self.transition.step == Step::Import && old == false => {
                (Kind::UnconfiguredValueChanged, cleared)
            }
            (None, _) if !is_due => (Kind::UnconfiguredValueChanged, vec![old]),
            (None, _) if field.has(Key::Members) && !field.has(Key::OwnListed) => {
                (Kind::UnconfiguredValueChanged, vec![old])
            }
            (None, Some(Key::DefaultServer | Key::Computed)) if !self.is_new => {
                (Kind::UnconfiguredValueChanged, vec![old])
            }
            // No plan shows the removal of a create-only value that the state keeps.
            (None, _) if self.draw.is_create_only(field) && is_in_state && !self.is_new => {
                (Kind::UnconfiguredValueChanged, vec![old])
            }
            (None, Some(Key::Omit)) if is_in_state => (Kind::UnconfiguredValueChanged, either),
            // A secret stays if the plan shows no removal.
            (None, None)
                if field.is_secret() && is_in_state && !self.draw.is_create_only(field) =>
            {
                (Kind::UnconfiguredValueChanged, vec![old])
            }
            (None, _) => (Kind::RemovedValueStays, cleared),
        }
    }
}
