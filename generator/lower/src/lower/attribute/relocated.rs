//! Applies the mapping's `from` and `to`: the attribute is read from one property path in responses, and sent at
//! another in requests. The properties are taken out of their schemas and lowered as one attribute.
//!
//! Unlike an expression language, paths can be validated and work in both directions and in every patch format.

use super::from_field;
use super::scope::Scope;
use crate::diagnostic::Sink;
use crate::diagnostic::surely;
use crate::infer;
use crate::infer::json_pointer;
use crate::lower::field::Occurrence;
use crate::lower::field::per_body::Shapes;
use crate::lower::field::{self, Field, projection, secrets};
use crate::lower::reference::lookup::{self, unmatched};
use crate::mapping::AttributeMapping;
use crate::mapping::version::Rule;
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence};
use crate::naming;
use crate::openapi::{Api, Schema};
use std::rc::Rc;

/// A path of property names, from an object to a nested value.
pub type Path = Vec<String>;

/// Lowers the relocated attributes of this object. Also returns its schemas without their properties.
pub fn take(api: &Api, shapes: &Shapes, scope: &Scope) -> (Vec<(String, Attribute)>, Shapes) {
    let (mut moved, mut left) = (Vec::new(), shapes.clone());
    for (address, (from, to)) in &scope.overrides.places {
        let Some(name) = address
            .strip_prefix(&scope.address)
            .filter(|name| !name.contains('.'))
        else {
            continue;
        };
        if scope
            .overrides
            .corrections
            .undocumented
            .contains_key(address)
        {
            continue;
        }
        let (requests, responses) = (
            [&shapes.create, &shapes.update],
            [&shapes.read, &shapes.created],
        );
        let find = |among: [&Option<Rc<Schema>>; 2], paths: &[Path]| {
            let has = |path: &&Path| {
                among
                    .into_iter()
                    .flatten()
                    .any(|side| projection::in_body(api, side, path).is_some())
            };
            paths.iter().find(has).cloned()
        };
        let (from, to) = (
            interpretations(from.as_deref(), scope),
            interpretations(to.as_deref(), scope),
        );
        let all = shapes.all().flat_map(|side| side.properties());
        let named = Vec::from_iter(
            all.filter(|one| is_called(&one.name, name))
                .map(|one| vec![one.name.clone()]),
        );
        let allows_undocumented = scope.follows(Rule::StatedPlaces);
        let is_trusted = scope.overrides.is_open
            || allows_undocumented
                && from
                    .get(1)
                    .is_some_and(|path| !is_misspelled(api, shapes, path, name));
        let is_observed = scope.overrides.observed.contains(address);
        let documented =
            find(responses, &from).or_else(|| find(requests, &from).filter(|_| to.is_empty()));
        let is_assumed = documented.is_none() && is_trusted;
        let read =
            documented.or_else(|| from.get(1).filter(|_| is_observed || is_trusted).cloned());
        let sent = find(requests, &to);
        // A `from` with a single name only picks that property and moves nothing, unless requests have the attribute
        // under its own name.
        let keeps_argument =
            (allows_undocumented || is_assumed || is_observed && find(responses, &from).is_none())
                && find(requests, &from).is_none()
                && find(requests, &named).is_some();
        if to.is_empty()
            && !keeps_argument
            && read
                .as_ref()
                .is_some_and(|path| path.len() == 1 && path[0] == from[0][0])
        {
            continue;
        }
        let Some(path_text) = read.as_ref().or(sent.as_ref()) else {
            continue;
        };
        let usual: Vec<Path> = named.into_iter().chain([path_text.clone()]).collect();
        let or_usual = |path: &Option<Path>, among| {
            path.clone()
                .or_else(|| find(among, &usual))
                .unwrap_or_else(|| path_text.clone())
        };
        let paths = (&or_usual(&read, responses), &or_usual(&sent, requests));
        let field = field_at(api, shapes, scope, name, paths, is_assumed);
        let Some(mut attribute) = lower(api, shapes, scope, name, &field, paths) else {
            continue;
        };
        record(&mut attribute, [read.as_ref(), sent.as_ref()]);
        let (read, sent) = paths;
        // The document may have a scalar where the API has an object around the value.
        let mut outer = (1..read.len()).map(|length| read[..length].to_vec());
        let is_scalar = |path: &Path| {
            responses
                .into_iter()
                .flatten()
                .filter_map(|body| projection::in_body(api, body, path))
                .any(|one| infer::is_single(&api.schema(&one.schema).shape))
        };
        let read = &outer.find(is_scalar).unwrap_or_else(|| read.clone());
        left = left.by_direction(
            |body| Some(without(api, body, name, sent, read)),
            |body| Some(without(api, body, name, read, sent)),
        );
        moved.push((name.to_owned(), attribute));
    }
    (moved, left)
}

/// Records the paths of `from` and `to` as reasons.
pub fn record(attribute: &mut Attribute, paths: [Option<&Path>; 2]) {
    for (fact, path) in [Fact::MappedFrom, Fact::MappedTo].into_iter().zip(paths) {
        let because = path.map(|path| format!("the mapping names `{}`", path.join(".")));
        attribute
            .reasons
            .extend(because.map(|because| fact.because(because)));
    }
}

/// Whether `path` looks like a misspelled response property. Another spelling of the attribute's own `name` is no
/// mistake.
fn is_misspelled(api: &Api, shapes: &Shapes, path: &Path, name: &str) -> bool {
    let (Some(read), Some((last, outer))) = (&shapes.read, path.split_last()) else {
        return false;
    };
    let object = projection::in_body(api, read, outer).map(|one| infer::flat(api, &one.schema));
    let properties = object
        .as_ref()
        .unwrap_or(read)
        .properties()
        .iter()
        .map(|one| &one.name);
    let step = if object.is_some() { last } else { &path[0] };
    let is_respelled = |one: &str| is_called(one, name) && is_called(step, name);
    surely(properties.filter(|one| !is_respelled(one)), step).is_some()
}

/// Returns `body` without the property at `path`, and without the one at `other` (its path in the opposite direction),
/// because one schema may serve both requests and responses.
pub fn without(api: &Api, body: &Schema, name: &str, path: &Path, other: &Path) -> Rc<Schema> {
    let (path, other) = (
        projection::before_each(path),
        projection::before_each(other),
    );
    let encloses = path.starts_with(other) && !matches!(other, [only] if is_called(only, name));
    let rest = api.without(body, path);
    Rc::new(match encloses || rest == *body {
        true => rest,
        false => api.without(&rest, other),
    })
}

/// Adds the relocated attributes. They displace other attributes of the same name.
pub fn add(moved: Vec<(String, Attribute)>, scope: &Scope, attributes: &mut AttributeMap) {
    for (name, attribute) in moved {
        let because = format!(
            "`{}` already has its attribute name, `{name}`",
            attribute.wire
        );
        // Replacing a computed attribute is what `from` asks for, so it is not reported.
        let is_read_elsewhere = attribute.is(Fact::MappedFrom);
        if let Some(other) = attributes
            .insert(name, attribute)
            .filter(|one| !is_read_elsewhere || one.presence != Presence::Computed)
        {
            scope.dropped.borrow_mut().push((other.wire, because));
        }
    }
}

fn field_at(
    api: &Api,
    shapes: &Shapes,
    scope: &Scope,
    name: &str,
    (read, sent): (&Path, &Path),
    is_assumed: bool,
) -> Field {
    let mut field = Field::at(api, shapes, read, sent);
    let is_observed = || {
        scope
            .overrides
            .observed
            .contains(&format!("{}{name}", scope.address))
    };
    if is_assumed && (scope.follows(Rule::StatedPlaces) || !is_observed()) {
        let returned = field.bodies.request().map(|one| Occurrence {
            required: false,
            ..one.clone()
        });
        field.bodies.read = returned;
    }
    field
}

/// The attribute of a field that responses have at `read` and requests at `sent`.
pub fn lower(
    api: &Api,
    shapes: &Shapes,
    scope: &Scope,
    name: &str,
    field: &Field,
    (read, sent): (&Path, &Path),
) -> Option<Attribute> {
    // The object's example and `additionalProperties` do not describe a field at another location.
    let parent = field.bodies.by_direction(|_| Some(Rc::default()), |_| None);
    let mut attribute = from_field::lower(api, field, &parent, scope, name)?;
    // A secret stays sensitive when it is renamed, or moved out of a write-only object.
    let mut names = read
        .iter()
        .chain(sent)
        .filter_map(|step| naming::attribute(step).ok());
    let is_secret = |name: String| secrets::is_certain(&name, &Schema::default(), &Kind::String);
    attribute.sensitive |=
        names.any(is_secret) || field::is_below(api, &shapes.create, sent, |one| one.write_only);

    Some(attribute)
}

/// The possible meanings of a `from` or `to`: one property name, or a path from this object or from the root.
pub fn interpretations(text: Option<&str>, scope: &Scope) -> Vec<Path> {
    let Some(text) = text else { return Vec::new() };
    let path = json_pointer::steps(text);
    let outer: Vec<&str> = scope.address.split_terminator('.').collect();
    let leads_here = path
        .iter()
        .zip(&outer)
        .all(|(step, name)| is_called(step, name));
    let inner = path
        .get(outer.len()..)
        .filter(|_| leads_here)
        .map(<[_]>::to_vec);
    [vec![text.to_owned()], path]
        .into_iter()
        .chain(inner)
        .collect()
}

/// Whether the Terraform name of `property` is `name`.
pub fn is_called(property: &str, name: &str) -> bool {
    naming::property(property).is_ok_and(|own| own == name)
}

/// The key of `entry`, `from` or `to`, whose property was not found for `attribute`.
pub fn unresolved_key(
    entry: &AttributeMapping,
    attribute: Option<&Attribute>,
) -> Option<&'static str> {
    let has = |fact| attribute.is_some_and(|one| one.is(fact));
    match (&entry.from, &entry.to) {
        (Some(from), _)
            if !has(Fact::MappedFrom) && attribute.is_none_or(|one| one.wire != *from) =>
        {
            Some("from")
        }
        (_, Some(_)) if !has(Fact::MappedTo) => Some("to"),
        _ => None,
    }
}

/// The dotted property paths of all attributes, for spelling suggestions.
pub fn known(attributes: &AttributeMap) -> Vec<String> {
    let mut all = Vec::new();
    for attribute in attributes.values() {
        all.push(attribute.wire.clone());
        if let Kind::Object(inner) = &attribute.kind {
            all.extend(
                known(inner)
                    .iter()
                    .map(|rest| format!("{}.{rest}", attribute.wire)),
            );
        }
    }
    all
}

/// Reports that `key` of `entry` names no property.
pub fn report(entry: &AttributeMapping, key: &str, known: Vec<String>, sink: &mut Sink) {
    let (what, path_text) = match key {
        "to" => ("request property", &entry.to),
        _ => ("property", &entry.from),
    };
    let path_text = path_text.as_deref().unwrap_or_default();
    unmatched(
        sink,
        &entry.position.child(key),
        lookup::lacks(what, path_text),
        path_text,
        known,
    );
}
