//! Finds where a value that a schema no longer has may have moved, and what it costs users to set it again.

use super::{simulate, type_name};
use crate::diagnostic::nearest;
use crate::model::{Attribute, AttributeMap, Attributes, Kind, Migration, Presence};

/// An old path and a new one.
pub(super) type Move = (String, String);

/// How alike the two names of a moved value must be.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Names {
    Same,
    Similar,
}

/// The moves that keep the value at `path`, whole or member by member. Empty unless each has one likeliest target.
pub(super) fn of([old, new]: [&Attributes; 2], path: &str, names: Names) -> Vec<Move> {
    let Ok(gone) = simulate::find(old, path) else {
        return Vec::new();
    };
    let mut added = Vec::new();
    collect_added(Some(old), new, "", &mut added);
    added.retain(|(to, one)| can_hold(one, gone) && can_move([old, new], path, to));
    let same = added
        .iter()
        .map(|(to, _)| name(to))
        .find(|one| *one == name(path));
    let similar = || nearest(added.iter().map(|(to, _)| name(to)), name(path));
    let wanted = same.or_else(|| similar().filter(|_| names == Names::Similar));
    // A value may also have become an object around itself.
    let is_target = |to: &&String| wanted.map_or(parent(to) == path, |one| one == name(to));
    let targets = Vec::from_iter(added.iter().map(|(to, _)| to).filter(is_target));
    let closest = targets.iter().map(|to| shared(path, to)).max();
    match (
        &Vec::from_iter(
            targets
                .into_iter()
                .filter(|to| Some(shared(path, to)) == closest),
        )[..],
        &gone.kind,
    ) {
        ([only], _) => vec![(path.to_owned(), (*only).clone())],
        ([], Kind::Object(members)) if !gone.is_form() => {
            let paths = members.keys().map(|member| format!("{path}.{member}"));
            paths
                .flat_map(|path| of([old, new], &path, Names::Same))
                .collect()
        }
        _ => Vec::new(),
    }
}

/// The attributes of `new` that `old` lacks, at every depth.
fn collect_added<'a>(
    old: Option<&AttributeMap>,
    new: &'a AttributeMap,
    at: &str,
    found: &mut Vec<(String, &'a Attribute)>,
) {
    for (name, one) in new
        .iter()
        .filter(|(_, one)| one.presence != Presence::Constant)
    {
        let before = old.and_then(|all| all.get(name));
        found.extend(before.is_none().then(|| (format!("{at}{name}"), one)));
        if let Some(members) = one.kind.object() {
            let entries = if matches!(one.kind, Kind::Map(_)) {
                ".*"
            } else {
                ""
            };
            let before = before.and_then(|one| Some(&**one.kind.object()?));
            collect_added(before, members, &format!("{at}{name}{entries}."), found);
        }
    }
}

fn can_hold(new: &Attribute, old: &Attribute) -> bool {
    let has_members = old
        .kind
        .object()
        .zip(new.kind.object())
        .is_none_or(|(old, new)| {
            2 * old.keys().filter(|name| new.contains_key(*name)).count() > old.len()
        });
    // A derived step converts between these.
    let is_convertible =
        |one: &Attribute| matches!(one.kind, Kind::String | Kind::Integer | Kind::Number);
    let [from, to] = [old, new].map(|one| {
        (
            if is_convertible(old) && is_convertible(new) && old.wire == new.wire {
                String::new()
            } else {
                type_name(&one.kind)
            },
            one.presence == Presence::Computed,
            one.is_form(),
        )
    });
    from == to && has_members && (new.sensitive || !old.sensitive) && !new.write_only
}

/// A step passes only through single objects that the two paths do not share.
fn can_move([old, new]: [&Attributes; 2], from: &str, to: &str) -> bool {
    let step = Migration::Move {
        from: from.to_owned(),
        to: to.to_owned(),
    };
    let common = from
        .split('.')
        .take(shared(from, to))
        .filter(|step| *step != "*")
        .count();
    let mut own = chain(new, parent(to)).into_iter().skip(common);
    own.all(|one| matches!(one.kind, Kind::Object(_))) && simulate::apply_step(old, &step).is_ok()
}

/// The number of steps to the innermost object that has both.
fn shared(one: &str, other: &str) -> usize {
    let steps = parent(one)
        .split_terminator('.')
        .zip(parent(other).split_terminator('.'));
    steps.take_while(|(one, other)| one == other).count()
}

fn name(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

pub(super) fn parent(path: &str) -> &str {
    path.rsplit_once('.').map_or("", |(parent, _)| parent)
}

/// The attributes on the way to `path`, as far as they exist.
fn chain<'a>(attributes: &'a AttributeMap, path: &str) -> Vec<&'a Attribute> {
    let steps = path.split('.').filter(|step| *step != "*");
    let found = steps.scan(Some(attributes), |object, step| {
        let attribute = (*object)?.get(step)?;
        *object = attribute.kind.object().map(|members| &**members);
        Some(attribute)
    });
    found.collect()
}

/// Whether a change at `path` may replace the object.
pub(super) fn replaces(attributes: &AttributeMap, path: &str) -> bool {
    fn has_any(one: &Attribute) -> bool {
        one.replaces || !one.replaces_when.is_empty() || one.kind.members().any(has_any)
    }
    let own = simulate::find(attributes, path)
        .ok()
        .filter(|one| one.presence != Presence::Computed);
    own.is_some_and(|own| has_any(own) || chain(attributes, path).iter().any(|one| one.replaces))
}

/// Whether a refresh gives the state all of the value at `path`.
pub(super) fn is_read(attributes: &AttributeMap, path: &str) -> bool {
    fn has_all(one: &Attribute) -> bool {
        one.presence == Presence::Constant || one.is_readable() && one.kind.members().all(has_all)
    }
    let chain = chain(attributes, path);
    chain.iter().all(|one| one.is_readable()) && chain.last().is_some_and(|one| has_all(one))
}

/// Whether users may replace their objects when they configure again what the state had at `path`: there, where it has
/// moved, or in a new argument or another variant beside it.
pub(super) fn is_costly([old, new]: [&Attributes; 2], path: &str) -> bool {
    let Some(gone) = simulate::find(old, path)
        .ok()
        .filter(|one| one.presence != Presence::Computed)
    else {
        return false;
    };
    let mut added = Vec::new();
    collect_added(Some(old), new, "", &mut added);
    let beside = added
        .into_iter()
        .map(|(to, _)| to)
        .filter(|to| parent(to) == parent(path));
    let mut unread = beside
        .chain([path.to_owned()])
        .filter(|to| !is_read(new, to));
    gone.is_form() && replaces(old, path)
        || unread.any(|to| replaces(new, &to))
        || of([old, new], path, Names::Similar)
            .iter()
            .any(|(_, to)| replaces(new, to))
}
