//! Reads the types under a resource's `on_destroy`, and reports those whose objects the provider could not find.
//!
//! ```text
//! cascades_to: frame            the frames that refer to the object by any argument, or are below its path
//! cascades_to: frame.box        those whose `box` refers to it
//! no_cascade_to: frame          none, whatever the document says
//! ```

use super::link::{Obstacle, Parent, Referrer};
use crate::diagnostic::{Code, Diagnostic, Sink, nearest};
use crate::mapping::{Mapping, Placed};
use crate::model::Cascade;
use std::collections::BTreeSet;

/// An error, and its fix.
struct Fault {
    message: String,
    help: String,
}

/// The cascades of `cascades_to`, and the type names of `no_cascade_to`.
pub fn read(
    parent: Parent<'_>,
    mapping: &Mapping,
    sink: &mut Sink,
) -> (Vec<Cascade>, BTreeSet<String>) {
    let (mut children, mut declined) = (Vec::new(), BTreeSet::new());
    let Some(entry) = mapping
        .resources
        .get(parent.provider.entry_of(parent.type_name))
    else {
        return (children, declined);
    };
    // A type that an earlier error has removed would be reported as unknown.
    let is_quiet = sink.has_errors();
    let mut report = |line: &Placed<String>, Fault { message, help }: Fault| {
        if !is_quiet {
            let error = Diagnostic::error(Code::MappingUnmatched, message);
            sink.push(error.at_value(&line.position, "").help(help));
        }
    };
    for line in &entry.cascades.declined {
        match types_named(parent, &line.value) {
            Ok(types) => declined.extend(types.into_iter().map(str::to_owned)),
            Err(fault) => report(line, fault),
        }
    }
    for line in &entry.cascades.stated {
        match cascades_of_line(parent, &line.value, &declined) {
            Ok(cascades) => children.extend(cascades),
            Err(fault) => report(line, fault),
        }
    }
    for child in &mut children {
        child.stated = true;
    }
    (children, declined)
}

fn cascades_of_line(
    parent: Parent<'_>,
    line: &str,
    declined: &BTreeSet<String>,
) -> Result<Vec<Cascade>, Fault> {
    let own = parent.provider.without_prefix(parent.type_name);
    if !super::is_deleted(parent.resource) {
        return Err(Fault {
            message: format!(
                "`cascades_to` does not apply to `{own}`: its destroy sends no delete"
            ),
            help: "remove `cascades_to`, or name the operation with `delete`".to_owned(),
        });
    }
    let (name, argument) = match line.split_once('.') {
        Some((name, argument)) => (name, Some(argument)),
        None => (line, None),
    };
    let mut cascades = Vec::new();
    for child_type in types_named(parent, name)? {
        if declined.contains(child_type) {
            return Err(Fault {
                message: format!("`{name}` is under both `cascades_to` and `no_cascade_to`"),
                help: "remove one of them".to_owned(),
            });
        }
        cascades.extend(cascades_to_type(parent, child_type, argument)?);
    }
    Ok(cascades)
}

/// One link that works is enough: a list below the parent's path cannot be read for any other.
fn cascades_to_type(
    parent: Parent<'_>,
    child_type: &str,
    argument: Option<&str>,
) -> Result<Vec<Cascade>, Fault> {
    let (mut cascades, mut faults) = (Vec::new(), Vec::new());
    for (attribute, parent_attribute) in links(parent, child_type, argument)? {
        match parent.link(child_type, attribute, parent_attribute) {
            Ok(cascade) => cascades.push(cascade),
            Err(obstacle) => faults.push(explain(parent, child_type, attribute, obstacle)),
        }
    }
    match faults.pop() {
        Some(fault) if cascades.is_empty() => Err(fault),
        _ => Ok(cascades),
    }
}

/// The resource with this name, with or without the provider's prefix, or those that are split from its entry.
fn types_named<'a>(parent: Parent<'a>, name: &str) -> Result<Vec<&'a str>, Fault> {
    let provider = parent.provider;
    let all = provider.resources.keys().map(String::as_str);
    let is_named = |type_name: &&str| {
        [
            *type_name,
            parent.provider.without_prefix(type_name),
            provider.entry_of(type_name),
        ]
        .contains(&name)
    };
    let named: Vec<_> = all.clone().filter(is_named).collect();
    if !named.is_empty() {
        return Ok(named);
    }
    let referring: BTreeSet<_> = parent
        .referrers
        .iter()
        .map(|child| parent.provider.without_prefix(child.type_name))
        .collect();
    let singular = crate::naming::singular(name);
    let by_noun = referring
        .iter()
        .find(|short| short.ends_with(&singular))
        .map(|short| (*short).to_owned());
    let similar = nearest(
        all.map(|type_name| parent.provider.without_prefix(type_name)),
        name,
    )
    .map(|near| near.to_string());
    let help = match by_noun.or(similar) {
        _ if provider.candidates.contains_key(name) => {
            format!("confirm the candidate: list `{name}` under `resources`")
        }
        Some(near) => format!("did you mean `{near}`?"),
        None if referring.is_empty() => {
            "name the children's resource; if there is none, add it under `resources`".to_owned()
        }
        None => format!(
            "name the children's resource; these refer to this one: `{}`",
            series(referring)
        ),
    };
    Err(Fault {
        message: format!("the provider has no resource `{name}`"),
        help,
    })
}

/// The child's attributes that refer to the parent, each with the parent's attribute. A named `argument` without a known
/// reference holds the parent's key.
fn links<'a>(
    parent: Parent<'a>,
    child_type: &str,
    argument: Option<&'a str>,
) -> Result<Vec<(&'a str, &'a str)>, Fault> {
    let of_type = parent
        .referrers
        .iter()
        .filter(|child| child.type_name == child_type);
    let mut referrers: Vec<&Referrer<'a>> = of_type
        .filter(|child| argument.is_none_or(|name| name == child.address))
        .collect();
    if referrers.iter().any(|child| child.is_plain_argument()) {
        referrers.retain(|child| child.is_plain_argument());
    }
    let mut links: Vec<_> = referrers
        .iter()
        .map(|child| (child.address, child.reference.attribute.as_str()))
        .collect();
    if links.is_empty() {
        links.extend(argument.zip(parent.resource.key().map(String::as_str)));
    }
    if links.is_empty() {
        let (own, child) = (
            parent.provider.without_prefix(parent.type_name),
            parent.provider.without_prefix(child_type),
        );
        return Err(Fault {
            message: format!("no argument of `{child}` is known to refer to `{own}`"),
            help: format!(
                "write `{child}.ARGUMENT` with the one that holds the id of its `{own}`; it has `{}`",
                series(arguments(parent, child_type))
            ),
        });
    }
    Ok(links)
}

fn explain(parent: Parent<'_>, child_type: &str, attribute: &str, obstacle: Obstacle) -> Fault {
    let (own, child) = (
        parent.provider.without_prefix(parent.type_name),
        parent.provider.without_prefix(child_type),
    );
    let (why, help) = match obstacle {
        Obstacle::NoAttribute => (
            format!("it has no attribute `{attribute}` that holds an id outside a list of objects"),
            format!(
                "write `{child}.ARGUMENT` with one of `{}`",
                series(arguments(parent, child_type))
            ),
        ),
        Obstacle::NoList => (
            "it has no list operation".to_owned(),
            format!(
                "set `list` in the entry of `{child}`; if the API has no list, use `protect` instead"
            ),
        ),
        Obstacle::Unscoped(name) => (
            format!("its list needs `{name}`, which `{own}` does not have"),
            format!(
                "name the resource that `{name}` refers to instead, or give `{child}` a `list` without it"
            ),
        ),
        Obstacle::Unread => (
            format!("no response has `{attribute}`, and its list has no filter for it"),
            format!(
                "set `from` on `{attribute}` of `{child}`, or give its `list` a `query` with `\"{{{attribute}}}\"`"
            ),
        ),
    };
    Fault {
        message: format!(
            "the provider cannot look for the `{child}` objects of one `{own}`: {why}"
        ),
        help,
    }
}

fn arguments<'a>(parent: Parent<'a>, child_type: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    let child = parent.provider.resources.get(child_type);
    let attributes = child.into_iter().flat_map(|child| child.attributes.iter());
    attributes
        .filter(|(_, attribute)| attribute.presence.is_argument() && attribute.kind.is_primitive())
        .map(|(name, _)| name.as_str())
}

/// The first names, for a text in backticks.
fn series<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    const MOST: usize = 12;
    names
        .into_iter()
        .take(MOST)
        .collect::<Vec<_>>()
        .join("`, `")
}
