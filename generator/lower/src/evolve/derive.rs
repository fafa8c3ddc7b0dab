//! Derives the state upgrade steps (move, drop, wrap, convert) that turn a state of a resource's old schema into one of
//! its new schema, and lists the changes that need the author's decision.

use super::moves::{self, Names};
use super::{conversions, merged, pairs, simulate, type_name};
use crate::compare::equivalence;
use crate::diagnostic::nearest;
use crate::model::{
    Attribute, Attributes, Fact, Kind, Migration, Presence, Resource, Returned, Sent,
};
use std::collections::BTreeSet;
use std::mem::discriminant;

/// Prefix of the temporary name that a value has while two attributes swap names.
pub(super) const PARKED: &str = "_renaming_";

/// The result of comparing two schemas.
#[derive(Debug, Default)]
pub(super) struct Derived {
    pub(super) steps: Vec<Migration>,
    /// A list became a set or the reverse. Both are stored alike, so only the schema version changes.
    pub(super) retyped: bool,
    pub(super) obstacles: Vec<Obstacle>,
    pub(super) losses: Vec<Loss>,
    /// Whether no read returns the object that is being compared.
    in_unreturned: bool,
    /// Whether the value that is being compared is converted in another way than before.
    in_converted: bool,
    with_other_hooks: BTreeSet<String>,
}

/// A stored value that has no place in the new schema, and that no refresh would bring back.
#[derive(Debug)]
pub(super) struct Loss {
    pub(super) path: String,
}

/// A change for which no step can be derived.
#[derive(Debug)]
pub(super) struct Obstacle {
    pub(super) what: String,
    /// The step of the mapping that would settle it.
    pub(super) remedy: Option<Remedy>,
}

/// A step that only the provider's author can choose.
#[derive(Debug)]
pub(super) enum Remedy {
    Drop(String),
    Move { from: String, to: String },
}

/// Derives the steps that turn `stored` into the attributes of `new`, and lists what no step can handle. `stored` is
/// the attributes of `old` after the mapping's own upgrade steps.
pub(super) fn derive(old: &Resource, stored: &Attributes, new: &Resource) -> Derived {
    let mut derived = Derived {
        in_converted: conversions::differ_for_object(old, new),
        with_other_hooks: conversions::with_other_hooks(old, new),
        ..Derived::default()
    };
    let (original, mut stored) = (stored, stored.clone());
    let has = |attributes: &Attributes, path: &str| simulate::find(attributes, path).is_ok();
    let read = |resource: &Resource| resource.operations.read.as_ref().map(pairs::call);
    if read(old) == read(new) && old.import.len() == new.import.len() {
        // Attributes that fill the same parameter of the same path hold the same value.
        for (from, to) in old.import.iter().zip(&new.import) {
            let is_nested = from.contains('.') || to.contains('.');
            let is_other_parameter = parameter(old, from)
                .zip(parameter(new, to))
                .is_some_and(|(old, new)| old != new);
            if !is_nested && !is_other_parameter && !has(&new.attributes, from) && !has(&stored, to)
            {
                derived.relocate(&mut stored, "", from, to);
            }
        }
    }
    derived.steps.extend(merged::steps(old, &mut stored, new));
    let done = derived.steps.len();
    derived.object(&stored, &new.attributes, "", "");
    derived.keep_moved([&stored, &new.attributes]);
    for step in &derived.steps[done..] {
        stored = simulate::apply_step(&stored, step).unwrap_or(stored);
    }
    let is_known = |name: &str| has(&stored, name) || new.from_provider.contains_key(name);
    let (before, after) = (read_inputs(old), read_inputs(new));
    for name in after
        .iter()
        .filter(|name| !is_known(name) && has(&new.attributes, name))
    {
        let gone = Vec::from_iter(before.difference(&after).filter(|one| has(original, one)));
        let former = nearest(&gone, name).or(gone
            .first()
            .filter(|one| gone.len() == 1 && !has(&new.attributes, one)));
        derived.obstacles.push(Obstacle {
            what: format!("objects are now read by `{name}`, which old states do not have"),
            remedy: former.map(|from| Remedy::Move {
                from: from.to_string(),
                to: name.to_string(),
            }),
        });
    }
    derived
}

/// The query parameter or header of the read that the attribute `name` fills.
fn parameter<'a>(resource: &'a Resource, name: &String) -> Option<&'a String> {
    let read = resource.operations.read.as_ref()?;
    let mut all = read.query.iter().chain(&read.headers);
    all.find(|(_, value)| value.attribute() == Some(name))
        .map(|(parameter, _)| parameter)
}

/// The attributes that a state must have to be refreshed.
fn read_inputs(resource: &Resource) -> BTreeSet<&str> {
    let inputs = resource
        .operations
        .read
        .iter()
        .flat_map(|read| read.inputs());
    let is_required = |name: &&str| {
        resource
            .attributes
            .find(name)
            .is_some_and(|one| one.presence == Presence::Required)
    };
    (resource.import.iter().map(String::as_str))
        .chain(inputs.filter(is_required))
        .collect()
}

impl Derived {
    /// Leaves it to the author to drop a value that has moved to where no refresh restores it, or where setting it may
    /// replace the object.
    fn keep_moved(&mut self, both: [&Attributes; 2]) {
        let derived = self.steps.clone();
        let is_at_risk = |(from, to): &moves::Move| {
            let is_kept = derived
                .iter()
                .any(|step| step.source() == from && step.target() == Some(to));
            !is_kept && (!moves::is_read(both[1], to) || moves::replaces(both[1], to))
        };
        let is_moved = |step: &mut Migration| matches!(step, Migration::Drop(path) if moves::of(both, path, Names::Same).iter().any(is_at_risk));
        let moved = self.steps.extract_if(.., is_moved);
        self.losses.extend(moved.map(|step| Loss {
            path: step.source().to_owned(),
        }));
    }

    /// Adds an object's steps. `new_at` and `old_at` are its paths in the two schemas; both end with a dot.
    fn object(&mut self, old: &Attributes, new: &Attributes, new_at: &str, old_at: &str) {
        if equivalence::attributes(old, new) {
            return;
        }
        let old = self.across_levels(old, new, new_at);
        let pairs = pairs::attributes(&old, new);
        for (name, removed) in &pairs.removed {
            if !is_only_in_state(removed, self.in_unreturned) {
                self.steps.push(Migration::Drop(format!("{new_at}{name}")));
                continue;
            }
            self.losses.push(Loss {
                path: format!("{old_at}{name}"),
            });
        }
        let names = pairs.kept.iter().map(|((from, _), (to, _))| (*from, *to));
        self.rename(
            &names.filter(|(from, to)| from != to).collect::<Vec<_>>(),
            new_at,
        );
        for ((from, old), (to, new)) in pairs.kept {
            let outer = (self.in_unreturned, self.in_converted);
            self.in_unreturned |= old.returned == Returned::Never;
            let (to, from) = (format!("{new_at}{to}"), format!("{old_at}{from}"));
            self.in_converted |=
                self.with_other_hooks.contains(&from) || self.with_other_hooks.contains(&to);
            match conversions::translation(old, new, &to) {
                Some(steps) if !self.in_converted => {
                    self.steps.extend(steps);
                    self.retyped |= discriminant(&old.kind) != discriminant(&new.kind);
                }
                _ => {
                    self.in_converted |= conversions::differ_for_attribute(old, new);
                    self.attribute(old, new, &to, &from);
                }
            }
            (self.in_unreturned, self.in_converted) = outer;
        }
    }

    fn rename(&mut self, names: &[(&str, &str)], new_at: &str) {
        let mut parked = Vec::new();
        for (from, to) in names {
            let is_occupied = names.iter().any(|(other, _)| other == to);
            let mut target = format!("{new_at}{to}");
            if is_occupied {
                let to = std::mem::replace(&mut target, format!("{new_at}{PARKED}{to}"));
                parked.push(Migration::Move {
                    from: target.clone(),
                    to,
                });
            }
            self.steps.push(Migration::Move {
                from: format!("{new_at}{from}"),
                to: target,
            });
        }
        self.steps.extend(parked);
    }

    /// Adds moves for properties that the mapping now lifts out of a nested object, or no longer lifts. Returns `old`
    /// after those moves.
    fn across_levels(&mut self, old: &Attributes, new: &Attributes, new_at: &str) -> Attributes {
        let mut moved = old.clone();
        let pairs = pairs::attributes(old, new);
        for (name, one) in pairs
            .added
            .iter()
            .filter(|(name, _)| !old.contains_key(**name))
        {
            if let (Some(from), None) = (nested(old, &one.wire), nested(new, &one.wire)) {
                self.relocate(&mut moved, new_at, &from, name);
            }
        }
        for (name, one) in &pairs.removed {
            if let (None, Some(to)) = (nested(old, &one.wire), nested(new, &one.wire)) {
                self.relocate(&mut moved, new_at, name, &to);
            }
        }
        moved
    }

    fn relocate(&mut self, object: &mut Attributes, new_at: &str, from: &str, to: &str) {
        let step = |new_at: &str| Migration::Move {
            from: format!("{new_at}{from}"),
            to: format!("{new_at}{to}"),
        };
        if let Ok(moved) = simulate::apply_step(object, &step("")) {
            *object = moved;
            self.steps.push(step(new_at));
        }
    }

    fn attribute(&mut self, old: &Attribute, new: &Attribute, new_at: &str, old_at: &str) {
        let before = self.steps.len();
        let (mut from, mut to) = (&old.kind, &new.kind);
        match (element(from), element(to)) {
            (None, Some(inner)) => {
                self.steps.push(Migration::Wrap(new_at.to_owned()));
                to = inner;
            }
            (Some(inner), None) => {
                self.steps.push(Migration::Unwrap(new_at.to_owned()));
                from = inner;
            }
            _ => {}
        }
        // JSON text may hold a whole list, so it is not the single element of one.
        let is_ambiguous = self.steps.len() > before && (*from == Kind::Json || self.in_converted);
        if !is_ambiguous && self.kind(from, to, new_at, old_at) {
            return;
        }
        self.steps.truncate(before);
        if !old.write_only
            && [old, new]
                .iter()
                .any(|one| is_only_in_state(one, self.in_unreturned))
        {
            return self.losses.push(Loss {
                path: old_at.to_owned(),
            });
        }
        let is_read_again = new.presence == Presence::Computed || is_key_of(new, old);
        if old.write_only || is_read_again && new.returned == Returned::Always {
            // Nothing is lost: it was never stored, or the next refresh reads it again.
            return self.steps.push(Migration::Drop(new_at.to_owned()));
        }
        let (from, to) = (type_name(&old.kind), type_name(&new.kind));
        let mut what = format!("`{old_at}` changes from {from} to {to}");
        if self.in_converted {
            what += ", and an expression, a hook or `as` converts it in another way";
        }
        self.obstacles.push(Obstacle {
            what,
            remedy: Some(Remedy::Drop(old_at.to_string())),
        });
    }

    /// Derives the steps for a change of type. Returns whether stored values can be converted.
    fn kind(&mut self, old: &Kind, new: &Kind, new_at: &str, old_at: &str) -> bool {
        use Kind::{Boolean, Integer, Json, List, Map, Number, Object, Scalar, Set};
        let conversion: fn(String) -> Migration = match (old, new) {
            (Object(old), Object(new)) => {
                self.object(old, new, &format!("{new_at}."), &format!("{old_at}."));
                return true;
            }
            (List(from) | Set(from), List(to) | Set(to)) => {
                self.retyped |= matches!(old, List(_)) != matches!(new, List(_));
                return self.kind(from, to, new_at, old_at);
            }
            (Map(from), Map(to)) => {
                return self.kind(from, to, &format!("{new_at}.*"), &format!("{old_at}.*"));
            }
            (Kind::String | Scalar(_), Kind::String | Scalar(_))
            | (Integer | Number, Integer | Number) => return true,
            _ if self.in_converted => return old == new,
            (Integer | Number | Boolean, Kind::String | Scalar(_)) => Migration::ToString,
            (Kind::String | Scalar(_) | Json | Boolean, Integer) => Migration::ToInteger,
            (Kind::String | Scalar(_) | Json | Boolean, Number) => Migration::ToNumber,
            (Kind::String | Scalar(_) | Json | Integer, Boolean) => Migration::ToBoolean,
            _ => return old == new,
        };
        self.steps
            .push(conversion(new_at.trim_end_matches(".*").to_owned()));
        true
    }
}

/// Whether the attribute holds a property of the object that a read may not return.
pub(super) fn is_only_in_state(attribute: &Attribute, in_unreturned: bool) -> bool {
    if attribute.write_only || attribute.presence == Presence::Constant {
        return false;
    }
    let is_unreturned = in_unreturned || attribute.returned == Returned::Never;
    let is_computed = attribute.presence == Presence::Computed;
    // Servers omit or mask the secrets that they generate, whatever their documents promise.
    let is_generated_secret =
        attribute.sensitive && (is_computed || attribute.presence == Presence::OptionalComputed);
    // Parameters and switches such as deletion protection are not properties.
    let is_property = is_computed || attribute.sent != Sent::Never;
    match attribute.kind.object() {
        Some(members) => members
            .values()
            .any(|one| is_only_in_state(one, is_unreturned && is_property || is_generated_secret)),
        None => is_unreturned && is_property || is_generated_secret,
    }
}

/// Whether a convention has reduced the objects of `old` to one of their members.
fn is_key_of(new: &Attribute, old: &Attribute) -> bool {
    new.is(Fact::KeyReference) && old.kind.object().is_some() && new.kind.object().is_none()
}

fn element(kind: &Kind) -> Option<&Kind> {
    match kind {
        Kind::List(element) | Kind::Set(element) => Some(element),
        _ => None,
    }
}

/// The path of the attribute that a JSON pointer reaches through single objects.
fn nested(attributes: &Attributes, pointer: &str) -> Option<String> {
    let steps = pointer.strip_prefix('/')?;
    let (first, rest) = steps.split_at(steps.find('/').unwrap_or(steps.len()));
    let Some((name, found)) = attributes.iter().find(|(_, one)| one.wire == first) else {
        // An object that is itself lifted out of a wrapper has a pointer.
        return attributes.iter().find_map(|(name, lifted)| {
            let Kind::Object(inner) = &lifted.kind else {
                return None;
            };
            let rest = steps.strip_prefix(lifted.wire.strip_prefix('/')?)?;
            Some(format!("{name}.{}", nested(inner, rest)?))
        });
    };
    match &found.kind {
        _ if rest.is_empty() => Some(name.clone()),
        Kind::Object(inner) => Some(format!("{name}.{}", nested(inner, rest)?)),
        _ => None,
    }
}
