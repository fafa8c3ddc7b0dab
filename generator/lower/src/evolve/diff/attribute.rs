//! Compares the attributes of two models at any depth, and records which changes break configurations.

use super::validation::Siblings;
use super::{ChangeLog, Rule, code, renames, request, validation};
use crate::compare::equivalence;
use crate::evolve::{pairs, type_name};
use crate::model::{Attribute, AttributeMap, Kind, Literal, Presence, Reset};
use std::borrow::Cow;

/// How users use the attributes that are being compared.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Usage {
    /// Resource attributes: configured, and their changes are planned.
    Managed,
    /// Arguments of a data source, action or ephemeral resource.
    Input,
    /// Results that are only read, whatever their presence says.
    Output,
}

/// Records in `log` the removed, added, renamed and changed attributes. `at` is the path of their parent, with a dot.
pub(super) fn compare(
    old: &AttributeMap,
    new: &AttributeMap,
    at: &str,
    usage: Usage,
    log: &mut ChangeLog,
) {
    // The equivalence ignores expressions.
    if equivalence::attributes(old, new) && !old.has_canonical_forms() && !new.has_canonical_forms()
    {
        return;
    }
    if usage != Usage::Output {
        request::constants(old, new, at, log);
    }
    let is_shown =
        |one: &Attribute| usage != Usage::Output || log.kind != "data source" || one.is_readable();
    let [old, new] = [old, new].map(|all| {
        let shown = all.iter().filter(|(_, one)| is_shown(one));
        shown
            .map(|(name, one)| (name.clone(), one.clone()))
            .collect::<AttributeMap>()
    });
    let pairs = pairs::attributes(&old, &new);
    let successors = renames::successors(&pairs);
    for name in pairs.removed.keys() {
        let hint = successors
            .get(name)
            .zip(log.entry())
            .map(|(new, entry)| entry.hint(&format!("{at}{new}"), name));
        log.removed(&format!("{at}{name}"));
        if let Some(change) = log.changes.last_mut() {
            change.hint = hint.unwrap_or_default();
        }
    }
    let siblings = Siblings {
        old: &old,
        added: pairs.added.keys().copied().collect(),
    };
    for (name, one) in pairs.added {
        let path = format!("{at}{name}");
        if old
            .values()
            .any(|constant| request::is_default_of(constant, one))
        {
            log.added(&path);
            continue;
        }
        let is_in_states = old.contains_key(name) || log.renames.contains_key(&path);
        added(one, &path, usage, is_in_states, log);
    }
    for ((from, old), (to, new)) in pairs.kept {
        let path = format!("{at}{to}");
        log.renamed(&format!("{at}{from}"), &path);
        kept(old, new, &siblings, &path, usage, log);
    }
}

/// Records a new attribute, as breaking if existing objects would change. The runtime (`hide_added`) keeps their
/// values, unless their states already use the name (`is_in_states`) or the value is a computed secret.
fn added(attribute: &Attribute, path: &str, usage: Usage, is_in_states: bool, log: &mut ChangeLog) {
    let is_secret = log.in_secret || has_secret(attribute);
    let keeps_value = !is_in_states
        && attribute.default.is_none()
        && (attribute.presence == Presence::Optional || !is_secret);
    let what = match attribute.presence {
        Presence::Required if usage != Usage::Output => return newly_required(path, log),
        Presence::Computed => return log.added(path),
        // A new `oneOf` variant is harmless: existing objects have another one.
        _ if usage != Usage::Managed || attribute.is_form() => return log.added(path),
        _ if keeps_value => return log.added(path),
        _ if attribute.default.is_some()
            || attribute.is_enforced() && !attribute.replaces && attribute.is_readable() =>
        {
            "was added with a default: objects with another value"
        }
        Presence::Optional if attribute.is_readable() => {
            "was added and is null unless it is set: objects that have a value"
        }
        _ => return log.added(path),
    };
    let (rule, effect) = match attribute.replaces || !attribute.replaces_when.is_empty() {
        true => (Rule::Replace, "may be replaced"),
        false => (Rule::Default, "will be updated"),
    };
    let advice = "Set it to each object's current value, or list it in `ignore_changes`.";
    log.breaking(path, rule, &format!("{what} {effect}"), advice);
}

/// Compares an attribute that both models have.
fn kept(
    old: &Attribute,
    new: &Attribute,
    siblings: &Siblings<'_>,
    path: &str,
    usage: Usage,
    log: &mut ChangeLog,
) {
    value(old, new, path, log);
    let old = &*with_defaults_named_as(old, new);
    if usage != Usage::Output {
        presence(old.presence, new.presence, path, log);
    }
    if usage != Usage::Output && new.presence != Presence::Computed {
        let is_required = [old.presence, new.presence].contains(&Presence::Required);
        default(shown_defaults(old, new, log), is_required, path, log);
    }
    let is_computed = [old.presence, new.presence].contains(&Presence::Computed);
    let usage = if is_computed { Usage::Output } else { usage };
    if usage != Usage::Output {
        let was_required = old.presence == Presence::Required;
        let is_secret = log.in_secret || old.hides_value() || new.hides_value();
        let [old, new] = [old, new].map(|one| siblings.effective(&one.validators, was_required));
        validation::compare([&old, &new], path, is_secret, log);
    }
    if usage == Usage::Managed && !log.in_replacing {
        replacement(old, new, path, log);
    }
    request::attribute(old, new, path, usage, log);
    let in_secret = log.in_secret || old.sensitive || new.sensitive;
    let in_replacing = log.in_replacing || old.replaces;
    if let (Some(old), Some(new)) = (old.kind.object(), new.kind.object()) {
        let outer = (log.in_secret, log.in_replacing);
        (log.in_secret, log.in_replacing) = (in_secret, in_replacing);
        compare(old, new, &format!("{path}."), usage, log);
        (log.in_secret, log.in_replacing) = outer;
    }
}

/// `old` with its defaults in the names of `new`, since `2` and `"fast"` are one default.
fn with_defaults_named_as<'a>(old: &'a Attribute, new: &Attribute) -> Cow<'a, Attribute> {
    let (before, after) = (old.value_names(), new.value_names());
    if before == after {
        return Cow::Borrowed(old);
    }
    let (before, after) = (before.unwrap_or_default(), after.unwrap_or_default());
    let mut renamed = old.clone();
    let reset = match &mut renamed.reset {
        Some(Reset::To(value)) => Some(&mut **value),
        _ => None,
    };
    for default in reset.into_iter().chain(&mut renamed.default) {
        if let Literal::String(text) | Literal::Number(text) = &*default {
            let text = after.name_of(before.value_of(text)).to_owned();
            *default = match new.kind {
                Kind::Integer | Kind::Number => Literal::Number(text),
                _ => Literal::String(text),
            };
        }
    }
    Cow::Owned(renamed)
}

fn shown_defaults(old: &Attribute, new: &Attribute, log: &ChangeLog) -> [Option<String>; 2] {
    let mut values = [old, new].map(|one| one.default.as_ref().map(literal));
    if values[0] != values[1] && (log.in_secret || has_secret(old) || has_secret(new)) {
        for (value, mask) in values.iter_mut().zip(["the former secret", "a new secret"]) {
            *value = value.as_ref().map(|_| mask.to_owned());
        }
    }
    values
}

fn has_secret(attribute: &Attribute) -> bool {
    attribute.sensitive || attribute.kind.contains(|one| one.sensitive)
}

pub(super) fn newly_required(path: &str, log: &mut ChangeLog) {
    log.breaking(
        path,
        Rule::Required,
        "was added and is required",
        "Set it in every configuration.",
    );
}

/// Records the changes that affect references to the attribute: type, sensitivity and deprecation.
fn value(old: &Attribute, new: &Attribute, path: &str, log: &mut ChangeLog) {
    log.deprecation(path, &old.deprecated, &new.deprecated);
    let [from, to] = [old, new].map(|one| match one.map_key() {
        Some((key, _)) => format!("map of object by `{key}`"),
        None => type_name(&one.kind),
    });
    let what = format!("changed its type from {from} to {to}");
    match () {
        () if from == to => {}
        () if from.replace("integer", "number") == to => log.compatible(path, Rule::Type, &what),
        () => log.breaking(
            path,
            Rule::Type,
            &what,
            "Adapt its values and references to the new type.",
        ),
    }
    if old.sensitive != new.sensitive {
        let (what, advice) = match new.sensitive {
            true => (
                "is now sensitive",
                "Mark outputs that use it with `sensitive = true`.",
            ),
            false => (
                "is no longer sensitive",
                "Plans now show it: wrap secrets in `sensitive()`.",
            ),
        };
        log.breaking(path, Rule::Sensitive, what, advice);
    }
    if old.write_only != new.write_only {
        let (what, advice) = match new.write_only {
            true => (
                "is now write-only",
                "Use Terraform 1.11 or later, and remove references to it.",
            ),
            false => (
                "is now stored in the state",
                "Stop assigning ephemeral values to it.",
            ),
        };
        log.breaking(path, Rule::Sensitive, what, advice);
    }
}

fn presence(old: Presence, new: Presence, path: &str, log: &mut ChangeLog) {
    match (old, new) {
        _ if old == new => {}
        (_, Presence::Required) => {
            log.breaking(
                path,
                Rule::Required,
                "is now required",
                "Set it in every configuration.",
            );
        }
        (_, Presence::Computed) => {
            log.breaking(
                path,
                Rule::Presence,
                "is now read-only",
                "Remove it from configurations.",
            );
        }
        (Presence::Required, _) => log.compatible(path, Rule::Required, "is now optional"),
        (_, Presence::Optional) => {
            log.breaking(
                path,
                Rule::Presence,
                "is now null unless it is set",
                "Set it to keep its value.",
            );
        }
        (Presence::Computed, _) => log.compatible(path, Rule::Presence, "can now be set"),
        _ => log.compatible(path, Rule::Presence, "is now computed when it is not set"),
    }
}

/// Records a changed default. It is harmless if users had to set the attribute anyway (`is_set`).
pub(super) fn default(
    [old, new]: [Option<String>; 2],
    is_set: bool,
    path: &str,
    log: &mut ChangeLog,
) {
    let what = match (old, new) {
        (Some(old), Some(new)) if old != new => format!("now defaults to {new} instead of {old}"),
        (Some(old), None) => format!("no longer defaults to {old}"),
        (None, Some(new)) => format!("now defaults to {new}"),
        _ => return,
    };
    match is_set {
        true => log.compatible(path, Rule::Default, &what),
        false => log.breaking(path, Rule::Default, &what, "Set it to keep its value."),
    }
}

pub(super) fn literal(value: &Literal) -> String {
    match value {
        Literal::String(text) => code(&format!("\"{text}\"")),
        Literal::Number(text) | Literal::Json(text) => code(text),
        Literal::Boolean(value) => format!("`{value}`"),
    }
}

fn replacement(old: &Attribute, new: &Attribute, path: &str, log: &mut ChangeLog) {
    let more = |one: &Attribute, than: &Attribute| {
        let mut changes = one.replaces_when.iter();
        !than.replaces
            && (one.replaces || changes.any(|change| !than.replaces_when.contains(change)))
    };
    if more(new, old) {
        let what = "now replaces the object on changes that used to update it";
        log.breaking(
            path,
            Rule::Replace,
            what,
            "Review plans that change it, or set `prevent_destroy`.",
        );
    } else if more(old, new) {
        log.compatible(
            path,
            Rule::Replace,
            "now updates the object on changes that used to replace it",
        );
    }
}
