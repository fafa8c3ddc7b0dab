//! Warns of a step in a property path that its key cannot follow: `*`, an index or `{attribute}`. The paths of an
//! operation depend on its schemas, and are checked in `body::list_steps`.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::json_pointer;
use crate::lower::context::Subject;
use crate::lower::field::per_body::Shapes;
use crate::lower::field::projection::{self, EACH};
use crate::lower::overrides::renaming;
use crate::mapping::{Mapping, ResourceMapping};
use crate::model::Resource;
use crate::openapi::{Api, Shape};
use crate::source::{Position, Tree};
use tfsdk_conventions::placeholder;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Step {
    Each,
    Index,
    Attribute,
}

impl Step {
    /// `None` for the name of a property.
    fn of(text: &str) -> Option<Self> {
        match text {
            EACH => Some(Self::Each),
            _ if text.parse::<usize>().is_ok() => Some(Self::Index),
            _ => placeholder::address(text).map(|_| Self::Attribute),
        }
    }
}

/// The steps that a key cannot follow.
struct Limit {
    steps: &'static [Step],
    why: &'static str,
    help: &'static str,
}

const ONE_PLACE: Limit = Limit {
    steps: &[Step::Each, Step::Attribute],
    why: "it names one fixed place",
    help: "write the name of the property, or an index such as `0`",
};

const AN_ATTRIBUTE: Limit = Limit {
    steps: &[Step::Each, Step::Index, Step::Attribute],
    why: "it names an attribute outside any list or map",
    help: "add a computed attribute that has this path under `from`, with an index for `*`, and name that attribute here",
};

const NO_ATTRIBUTES: Limit = Limit {
    steps: &[Step::Attribute],
    why: "the response of a task is read without the attributes",
    help: "write the name of the property, or `*` for each member",
};

const NESTED: Limit = Limit {
    steps: &[Step::Attribute],
    why: "only the path of a top-level attribute can have an attribute as a step",
    help: "write the name of the property, or state the path in the entry of a top-level attribute",
};

const ONE_KEY: Limit = Limit {
    steps: &[Step::Each],
    why: "each element has one key",
    help: "write the name of the property, or an index such as `0`",
};

const PROPERTIES: Limit = Limit {
    steps: &[Step::Each, Step::Index, Step::Attribute],
    why: "it takes only the names of properties",
    help: "name a scalar outside any list or map",
};

/// The limit of the path under the last of `keys`, which start inside an entry.
fn limit(keys: &[&str]) -> Option<&'static Limit> {
    Some(match keys {
        ["attributes", address, "from" | "to"] | ["attributes", address, "from" | "to", "at"]
            if address.contains('.') =>
        {
            &NESTED
        }
        ["soft_delete"] | ["soft_delete", "field"] | ["element", "at"] | ["token"] => &ONE_PLACE,
        [.., "pagination", _] => &ONE_PLACE,
        ["wait", "field" | "message"] | ["etag", "field"] => &AN_ATTRIBUTE,
        [
            "wait",
            "operation",
            "url" | "field" | "outcome" | "message" | "error" | "result",
        ] => &NO_ATTRIBUTES,
        ["members", _, "key"] => &ONE_KEY,
        ["element", "key"] | ["tell"] => &PROPERTIES,
        _ => return None,
    })
}

/// Checks the paths in all entries of the mapping.
pub fn report(api: &Api, mapping: &Mapping, sink: &mut Sink) {
    crate::lower::lifecycle::task_waits::report_defaults(api, mapping, sink);
    let types = mapping
        .resources
        .values()
        .chain(mapping.data_sources.values());
    let actions = mapping.actions.values().map(|one| &one.operation.position);
    let logins = mapping.provider.auth.values().map(|one| &one.position);
    for position in types.map(|one| &one.position).chain(actions).chain(logins) {
        let file = api.sources.file(position.file);
        if let Some(entry) = file.at(&position.pointer) {
            check(entry, (entry, position), &[], sink);
        }
    }
}

fn check(entry: &Tree, (tree, at): (&Tree, &Position), keys: &[&str], sink: &mut Sink) {
    for (key, value) in tree.members() {
        let inner = [keys, &[&**key]].concat();
        check(entry, (value, &at.child(key)), &inner, sink);
    }
    for (element, position) in tree.elements_at(at) {
        check(entry, (element, &position), keys, sink);
    }
    let (Some(text), Some(limit), Some(key)) = (tree.as_str(), limit(keys), keys.last()) else {
        return;
    };
    let is_url = *key == "url" && text.starts_with('/');
    let steps = json_pointer::steps(text.strip_prefix("body:").unwrap_or(text));
    let is_limited = |step: &&String| Step::of(step).is_some_and(|one| limit.steps.contains(&one));
    if let Some(step) = steps.iter().find(is_limited)
        && !is_url
        && !(matches!(keys, ["wait" | "etag", _]) && is_read_by_attribute(entry, &steps))
    {
        let message = format!("`{step}` does not work in `{key}`: {}", limit.why);
        let warning = Diagnostic::warning(Code::MappingKey, message).at_value(at, "");
        sink.push(warning.help(limit.help));
    }
}

/// Whether the path is at or below the `from` of an attribute, which it then names.
fn is_read_by_attribute(entry: &Tree, steps: &[String]) -> bool {
    let attributes = entry.get("attributes").map_or(&[][..], Tree::members);
    attributes.iter().any(|(_, attribute)| {
        let from = attribute.get("from");
        let path = from.and_then(|from| from.get("at").unwrap_or(from).as_str());
        path.is_some_and(|path| steps.starts_with(&json_pointer::steps(path)))
    })
}

/// Checks the paths of `from` and `to` against the finished attributes.
pub fn report_attributes(
    subject: Subject<'_>,
    shapes: &Shapes,
    resource: &Resource,
    sink: &mut Sink,
) {
    if let Some(entry) = subject.entry {
        report_scalars(entry, resource, sink);
        report_gaps(subject.context.api, entry, shapes, resource, sink);
    }
}

/// Warns of a `*` in the `from` of a scalar.
fn report_scalars(entry: &ResourceMapping, resource: &Resource, sink: &mut Sink) {
    for (address, stated) in entry
        .attributes
        .iter()
        .filter(|(_, one)| one.from.is_some())
    {
        let attribute = resource
            .attributes
            .find(&renaming::followed(address, entry));
        if attribute.is_some_and(|one| {
            one.kind.is_scalar() && one.wire.split('/').skip(1).any(|step| step == EACH)
        }) {
            let message = format!(
                "`*` does not work in this `from`: it gives a list, and `{address}` is a scalar"
            );
            let warning = Diagnostic::warning(Code::MappingKey, message)
                .at_value(&stated.position.child("from"), "")
                .help("write an index such as `0`, or `{ATTRIBUTE}` for a member of a map");
            sink.push(warning);
        }
    }
}

/// Warns of an index in `to` that would leave a gap in its list. Attributes are written in the order of their names.
fn report_gaps(
    api: &Api,
    entry: &ResourceMapping,
    shapes: &Shapes,
    resource: &Resource,
    sink: &mut Sink,
) {
    let is_array = |path: &[String]| {
        let requests = [&shapes.create, &shapes.update].into_iter().flatten();
        let mut found = requests.filter_map(|body| projection::in_body(api, body, path));
        found.any(|one| matches!(api.schema(&one.schema).shape, Shape::Array(_)))
    };
    for (address, stated) in entry.attributes.iter().filter(|(_, one)| one.to.is_some()) {
        let name = renaming::followed(address, entry);
        let Some(attribute) = resource.attributes.get(&name) else {
            continue;
        };
        let path = attribute.request_path();
        let gap = path.iter().enumerate().find_map(|(at, step)| {
            let before = step.parse::<usize>().ok()?.checked_sub(1)?;
            let previous = [&path[..at], &[before.to_string()]].concat();
            let mut earlier = resource.attributes.iter().filter(|(own, _)| **own < name);
            let is_filled = earlier.any(|(_, one)| one.request_path().starts_with(&previous));
            (is_array(&path[..at]) && !is_filled).then_some((step, before))
        });
        if let Some((step, before)) = gap {
            let message = format!(
                "`{step}` does not work in `to`: no attribute whose name sorts before `{name}` fills the index {before}"
            );
            let warning = Diagnostic::warning(Code::MappingKey, message)
                .at_value(&stated.position.child("to"), "")
                .help("write `0`, or send the whole list by a template under `body`");
            sink.push(warning);
        }
    }
}
