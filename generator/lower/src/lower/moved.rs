//! Attributes that stand for a nested property, or for another one in requests than in responses:
//! `from` and `to`. The properties are taken out of their schemas and lowered as one.

use super::attributes::{self, Sides};
use super::kind::Surroundings;
use super::secrets;
use super::select::unmatched;
use super::stated;
use crate::diagnostic::Sink;
use crate::mapping::AttributeMapping;
use crate::model::{Attribute, AttributeMap, Kind, Reason};
use crate::naming;
use crate::openapi::{Api, Property, Schema};
use std::rc::Rc;

/// The properties that lead from an object to one in it.
type Path = Vec<String>;

const FROM: &str = "mapping.from";
const TO: &str = "mapping.to";

/// The moved attributes of this object, and its schemas without their properties.
pub fn take(api: &Api, sides: &Sides, around: &Surroundings) -> (Vec<(String, Attribute)>, Sides) {
    let (mut moved, mut left) = (Vec::new(), sides.clone());
    for (address, (from, to)) in &around.wishes.places {
        let Some(name) = address
            .strip_prefix(&around.address)
            .filter(|name| !name.contains('.'))
        else {
            continue;
        };
        let (requests, responses) = (
            [&sides.create, &sides.update],
            [&sides.read, &sides.created],
        );
        let find = |among: [&Option<Rc<Schema>>; 2], paths: &[Path]| {
            let has = |path: &&Path| {
                among
                    .into_iter()
                    .flatten()
                    .any(|side| property(api, side, path).is_some())
            };
            paths.iter().find(has).cloned()
        };
        let (from, to) = (
            readings(from.as_deref(), around),
            readings(to.as_deref(), around),
        );
        let read =
            find(responses, &from).or_else(|| find(requests, &from).filter(|_| to.is_empty()));
        let sent = find(requests, &to);
        // The name of a property alone only chooses it.
        if to.is_empty()
            && read
                .as_ref()
                .is_some_and(|path| path.len() == 1 && path[0] == from[0][0])
        {
            continue;
        }
        let Some(said) = read.as_ref().or(sent.as_ref()) else {
            continue;
        };
        let all = sides.all().flat_map(|side| side.properties());
        let named = all
            .filter(|one| is_called(&one.name, name))
            .map(|one| vec![one.name.clone()]);
        let usual: Vec<Path> = named.chain([said.clone()]).collect();
        let or_usual = |path: &Option<Path>, among| {
            path.clone()
                .or_else(|| find(among, &usual))
                .unwrap_or_else(|| said.clone())
        };
        let paths = (&or_usual(&read, responses), &or_usual(&sent, requests));
        let Some(mut attribute) = lower(api, sides, around, name, paths) else {
            continue;
        };
        for (rule, path) in [(FROM, &read), (TO, &sent)] {
            attribute.reasons.extend(path.as_ref().map(|path| Reason {
                rule: rule.to_owned(),
                because: format!("the mapping names `{}`", path.join(".")),
            }));
        }
        left = each(&left, paths, |side, own, other| {
            // One schema for both directions has both properties.
            let is_around =
                own.starts_with(other) && !matches!(&other[..], [only] if is_called(only, name));
            let rest = api.without(side, own);
            Some(match is_around || rest == *side {
                true => rest,
                false => api.without(&rest, other),
            })
        });
        moved.push((name.to_owned(), attribute));
    }
    (moved, left)
}

/// Puts them among the others. They have the first right to their names.
pub fn add(moved: Vec<(String, Attribute)>, around: &Surroundings, attributes: &mut AttributeMap) {
    for (name, attribute) in moved {
        let because = format!("`{}` has the same Terraform name `{name}`", attribute.wire);
        if let Some(other) = attributes.insert(name, attribute) {
            around.dropped.borrow_mut().push((other.wire, because));
        }
    }
}

fn lower(
    api: &Api,
    sides: &Sides,
    around: &Surroundings,
    name: &str,
    (read, sent): (&Path, &Path),
) -> Option<Attribute> {
    let wire = match read.as_slice() {
        [only] => only.clone(),
        deeper => pointer(deeper),
    };
    let mut alone = each(sides, (read, sent), |side, own, _| {
        let found = Property {
            name: wire.clone(),
            ..property(api, side, own)?
        };
        Some(Schema::around(found, &side.position))
    });
    let on_way = |side: &Option<Rc<Schema>>, path: &Path, is: fn(&Schema) -> bool| {
        let mut outer =
            (1..path.len()).filter_map(|length| property(api, side.as_ref()?, &path[..length]));
        outer.any(|one| is(&api.schema(&one.schema)))
    };
    alone
        .create
        .take_if(|_| on_way(&sides.create, sent, |one| one.read_only));
    alone
        .update
        .take_if(|_| on_way(&sides.update, sent, |one| one.read_only));
    alone
        .read
        .take_if(|_| on_way(&sides.read, read, |one| one.write_only));
    let mut attribute = attributes::property(api, &alone, around, &wire, name)?;
    stated::apply(api, &alone, &mut attribute);
    // A secret stays one under another name, and outside of the object that hid it.
    let mut names = read
        .iter()
        .chain(sent)
        .filter_map(|step| naming::attribute(step).ok());
    let is_secret = |name: String| secrets::is_certain(&name, &Schema::default(), &Kind::String);
    attribute.sensitive |=
        names.any(is_secret) || on_way(&sides.create, sent, |one| one.write_only);
    if read != sent {
        attribute.sent_at = pointer(sent);
    }
    Some(attribute)
}

/// Maps each side, given the path of its own direction and that of the other.
fn each(
    sides: &Sides,
    (read, sent): (&Path, &Path),
    map: impl Fn(&Schema, &Path, &Path) -> Option<Schema>,
) -> Sides {
    let one = |side: &Option<Rc<Schema>>, own, other| map(side.as_ref()?, own, other).map(Rc::new);
    Sides {
        create: one(&sides.create, sent, read),
        update: one(&sides.update, sent, read),
        read: one(&sides.read, read, sent),
        created: one(&sides.created, read, sent),
    }
}

/// What a place may mean: one property, a path from this object, or one from the resource.
fn readings(text: Option<&str>, around: &Surroundings) -> Vec<Path> {
    let Some(text) = text else { return Vec::new() };
    let path = steps(text);
    let outer: Vec<&str> = around.address.split_terminator('.').collect();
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

/// The names in a JSON pointer, or between dots.
pub fn steps(text: &str) -> Path {
    match text.strip_prefix('/') {
        Some(rest) => rest
            .split('/')
            .map(|step| step.replace("~1", "/").replace("~0", "~"))
            .collect(),
        None => text.split('.').map(str::to_owned).collect(),
    }
}

fn pointer(path: &[String]) -> String {
    path.iter()
        .map(|step| format!("/{}", step.replace('~', "~0").replace('/', "~1")))
        .collect()
}

fn is_called(property: &str, name: &str) -> bool {
    naming::attribute(property).is_ok_and(|own| own == name)
}

/// The property at `path`, required if everything on the way is.
pub fn property(api: &Api, schema: &Schema, path: &[String]) -> Option<Property> {
    let (first, rest) = path.split_first()?;
    let outer = schema.property(first)?;
    if rest.is_empty() {
        return Some(outer.clone());
    }
    let object = api.schema(&outer.schema);
    let mut inner = property(api, &object, rest)?;
    inner.required &= outer.required && !object.nullable;
    Some(inner)
}

/// The word of `entry`, `from` or `to`, whose property was not found for `attribute`.
pub fn unmet(entry: &AttributeMapping, attribute: Option<&Attribute>) -> Option<&'static str> {
    let has =
        |rule| attribute.is_some_and(|one| one.reasons.iter().any(|reason| reason.rule == rule));
    match (&entry.from, &entry.to) {
        (Some(from), _) if !has(FROM) && attribute.is_none_or(|one| one.wire != *from) => {
            Some("from")
        }
        (_, Some(_)) if !has(TO) => Some("to"),
        _ => None,
    }
}

/// The properties that attributes stand for, with dots into objects.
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

/// Tells that `word` of `entry` names no property.
pub fn report(entry: &AttributeMapping, word: &str, known: Vec<String>, sink: &mut Sink) {
    let (what, said) = match word {
        "to" => ("request property", &entry.to),
        _ => ("property", &entry.from),
    };
    let said = said.as_deref().unwrap_or_default();
    unmatched(
        sink,
        &entry.position.child(word),
        super::select::lacks(what, said),
        said,
        known,
    );
}
