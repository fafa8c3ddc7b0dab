//! Validates the attributes that a resource presents as Terraform blocks, and those that it derives from a template.

use super::findings::{Fault, Findings, fault};
use crate::diagnostic::nearest;
use crate::model::{Attribute, AttributeMap, Kind, Nesting, Presence, Resource, import_names};
use crate::naming;
use std::collections::BTreeMap;

const TIMEOUTS: &str = "timeouts";

pub(super) fn check(name: &str, resource: &Resource, findings: &mut Findings) {
    for (derived, template) in &resource.state.derived {
        if let Err((why, fix)) = check_derived(resource, derived, template) {
            let what = format!("`{derived}` cannot be derived: {why}");
            findings.add_with_fix(name, "derived", &what, fix.as_deref());
        }
    }
    if resource.state.blocks.is_empty() {
        return;
    }
    let mut all = BTreeMap::new();
    collect("", &resource.attributes, &mut all);
    for (address, nesting) in &resource.state.blocks {
        let outcome = match all.get(address) {
            Some(attribute) => check_nesting(attribute, *nesting)
                .and_then(|()| has_allowed_members(&all, address, *nesting))
                .and_then(|()| is_reachable(resource, &all, address)),
            None if address == TIMEOUTS
                && !resource.waiting.timeouts.is_empty()
                && *nesting == Nesting::Single =>
            {
                Ok(())
            }
            None if address == TIMEOUTS => Err(fault(
                "the resource has no timeouts; set one under `timeouts`",
            )),
            None => Err(fault("there is no such attribute")),
        };
        if let Err((why, fix)) = outcome {
            let (subject, key) = match all.contains_key(address) {
                true => (format!("{name}.{address}"), "block"),
                false => (name.to_owned(), TIMEOUTS),
            };
            let what = format!("`{address}` cannot be a block: {why}");
            findings.add_with_fix(&subject, key, &what, fix.as_deref());
        }
    }
}

fn collect<'a>(
    prefix: &str,
    attributes: &'a AttributeMap,
    all: &mut BTreeMap<String, &'a Attribute>,
) {
    for (name, attribute) in attributes {
        if attribute.presence != Presence::Constant {
            all.insert(format!("{prefix}{name}"), attribute);
            if let Some(members) = attribute.kind.object() {
                collect(&format!("{prefix}{name}."), members, all);
            }
        }
    }
}

/// Checks that the attribute's type and settings allow a block with this nesting.
fn check_nesting(attribute: &Attribute, nesting: Nesting) -> Result<(), Fault> {
    let (why, fix) = match (&attribute.kind, nesting) {
        _ if attribute.as_map => ("it is a map", "remove its `block` or its `type`"),
        _ if attribute.write_only => ("it is write-only", "make its attributes write-only instead"),
        _ if !attribute.replaces_when.is_empty() => {
            ("its `replace` has `when`", "use a `plan` hook instead")
        }
        (_, Nesting::Single) if attribute.presence == Presence::OptionalComputed => {
            ("a single block cannot be computed", "write `block: list`")
        }
        (Kind::Object(_), _) => return Ok(()),
        (Kind::List(element), Nesting::List) | (Kind::Set(element), Nesting::Set)
            if matches!(**element, Kind::Object(_)) =>
        {
            return Ok(());
        }
        (Kind::List(_) | Kind::Set(_), Nesting::Single) => {
            ("it is a collection", "write `block: list` or `block: set`")
        }
        _ => return Err(fault("it is not an object, or a list or set of objects")),
    };
    Err((why.to_owned(), Some(fix.to_owned())))
}

/// Checks that Terraform allows every attribute below `address` in a block with this nesting.
fn has_allowed_members(
    all: &BTreeMap<String, &Attribute>,
    address: &str,
    nesting: Nesting,
) -> Result<(), Fault> {
    let is_computed = matches!(
        all[address].presence,
        Presence::Computed | Presence::OptionalComputed
    );
    let prefix = format!("{address}.");
    for (name, member) in all.iter().filter(|(name, _)| name.starts_with(&prefix)) {
        let (why, fix) = match nesting {
            Nesting::List | Nesting::Set if member.kind == Kind::Dynamic => (
                "is dynamic, and the elements of a list or set must have one type",
                format!("give `{name}` the type `json`, or write `block: single`"),
            ),
            Nesting::Set if member.write_only => (
                "is write-only, which Terraform forbids in a set",
                "write `block: list` or `block: single`".to_owned(),
            ),
            _ if member.write_only && is_computed => (
                "is write-only, which Terraform forbids in a computed block",
                format!("make `{address}` optional or required, or `{name}` sensitive instead"),
            ),
            _ => continue,
        };
        return Err((format!("`{name}` {why}"), Some(fix)));
    }
    Ok(())
}

/// Whether Terraform accepts block syntax at `address`.
fn is_reachable(
    resource: &Resource,
    all: &BTreeMap<String, &Attribute>,
    address: &str,
) -> Result<(), Fault> {
    let blocks = &resource.state.blocks;
    let presence = all[address].presence;
    if let Some((parent, _)) = address.rsplit_once('.')
        && presence != Presence::Computed
        && !blocks.contains_key(parent)
    {
        let why = format!("it is inside the attribute `{parent}`");
        return Err((why, Some("make that a block too".to_owned())));
    }
    if presence != Presence::OptionalComputed {
        return Ok(());
    }
    let is_attribute = |(other, attribute): &(&String, &&Attribute)| match blocks.get(*other) {
        Some(Nesting::Single) => attribute.presence == Presence::Computed,
        Some(_) => false,
        None => attribute.kind.object().is_some(),
    };
    let has_limits = !resource.waiting.timeouts.is_empty() && !blocks.contains_key(TIMEOUTS);
    let other = all
        .iter()
        .find(is_attribute)
        .map(|(other, _)| other.as_str());
    match other.or(has_limits.then_some(TIMEOUTS)) {
        Some(other) => Err((
            format!(
                "Terraform accepts an optional and computed block only in a resource without \
                 nested attributes, and `{other}` is one"
            ),
            Some(format!("make `{other}` a block too")),
        )),
        None => Ok(()),
    }
}

fn check_derived(resource: &Resource, name: &str, template: &str) -> Result<(), Fault> {
    if !naming::is_legal(name) || naming::is_reserved(name) || name == TIMEOUTS {
        return Err(fault("it is not a valid attribute name"));
    }
    if resource.attributes.contains_key(name) {
        let why = "the resource already has an attribute of this name";
        let fix = "choose another name, or `rename` that attribute under `attributes`";
        return Err((why.to_owned(), Some(fix.to_owned())));
    }
    let invalid = |why| fault(format!("the template is invalid, because {why}"));
    for source in import_names(template).map_err(invalid)? {
        let why = match resource.attributes.find_single(source) {
            None => {
                let near = nearest(resource.attributes.keys(), source);
                let why = format!("there is no attribute `{source}`, or it is inside a collection");
                return Err((why, near.map(|near| format!("did you mean `{near}`?"))));
            }
            Some(one) if one.sensitive || one.write_only => "is a secret",
            Some(one) if !one.kind.is_scalar() || one.presence == Presence::Constant => {
                "is not a scalar stored in the state"
            }
            Some(_) => continue,
        };
        return Err(fault(format!("`{source}` {why}")));
    }
    Ok(())
}
