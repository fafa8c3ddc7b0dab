//! Reduces a reference to the key of its target. `references` does that for objects that have only an id; here the
//! request has a wrapper, the target's response, or its natural keys.

use super::references::{self, Reference};
use super::row::{self, Row};
use super::targets::Target;
use super::{Table, is_same_noun, noise};
use crate::lower::field::Occurrence;
use crate::lower::field::projection::{self, EACH};
use crate::model::Fact;
use crate::naming;
use crate::openapi::{Additional, Api, Property, Schema, Shape};
use std::rc::Rc;
use tfsdk_conventions::Template;
use tfsdk_conventions::id;

const RULE: &str = Fact::KeyReference.rule();

/// The object, or each element of the list, that requests have for a row.
struct Nested<'a> {
    table: &'a Table<'a>,
    row: &'a Row,
    object: Rc<Schema>,
    is_list: bool,
    /// The properties that are not read-only.
    writable: Vec<Property>,
}

/// The property that selects the target.
struct Key {
    property: String,
    /// The name of the attribute that holds it.
    name: String,
    /// A property that requests may need beside it, so that the reference stays an object.
    kind: Option<String>,
    evidence: &'static str,
}

pub fn reduce(table: &mut Table<'_>) {
    for at in table.select(|row| !table.site.structured.contains(&row.name.as_str())) {
        ignore_other_shape(table.api, &mut table.rows[at]);
        let row = &table.rows[at];
        let Some(key) = Nested::of(table, row).and_then(|nested| nested.key()) else {
            continue;
        };
        // The mapping addresses the attribute by its present name.
        let needs_name = key.name != row.name && table.is_mentioned(row);
        if key.kind.is_some() {
            keep_key_and_kind(table.api, &mut table.rows[at], &key);
        } else if !needs_name && take_name(table, at, &key) {
            send_key(table.api, &mut table.rows[at], &key);
        }
    }
    table.remove_merged();
}

impl<'a> Nested<'a> {
    fn of(table: &'a Table<'a>, row: &'a Row) -> Option<Self> {
        let api = table.api;
        let (object, is_list) = row::element(api, row.sent.as_ref()?);
        let is_envelope = table.site.is_root && is_same_noun(&row.name, table.site.noun);
        if !row::is_plain_object(&object) || is_envelope {
            return None;
        }
        let mut writable = object.properties().to_vec();
        writable.retain(|property| !api.schema(&property.schema).read_only);
        Some(Self {
            table,
            row,
            object,
            is_list,
            writable,
        })
    }

    fn key(&self) -> Option<Key> {
        let key = self
            .wrapped_id()
            .or_else(|| self.id_of_response())
            .or_else(|| self.natural_key())?;
        self.fits_all_bodies(&key).then_some(key)
    }

    /// Whether each body has the key, and the update takes nothing that the create does not.
    fn fits_all_bodies(&self, key: &Key) -> bool {
        let api = self.table.api;
        let bodies = &self.row.field.bodies;
        let has_key = |body: &Occurrence| {
            projection::follow(api, body, &steps(&key.property, self.is_list))
                .is_some_and(|found| row::is_key(&row::element(api, &api.schema(&found.schema)).0))
        };
        let takes_no_more = |update: &Occurrence| {
            let object = row::element(api, &api.schema(&update.schema)).0;
            let mut properties = object.properties().iter();
            properties.all(|property| self.object.property(&property.name).is_some())
        };
        let mut all = bodies
            .create
            .iter()
            .chain(&bodies.update)
            .chain(&bodies.read);
        all.all(has_key) && bodies.update.iter().all(takes_no_more)
    }

    fn id_key(&self, id: &Property, evidence: &'static str) -> Key {
        Key {
            property: id.name.clone(),
            name: references::id_name(&self.row.name, self.is_list),
            kind: None,
            evidence,
        }
    }

    /// `id`, or `projectId` in a `project`.
    fn is_id(&self, property: &Property) -> bool {
        let name = naming::property(&property.name).unwrap_or_default();
        let noun = naming::singular(&self.row.name);
        id::OF_REFERENCES.contains(&property.name.as_str())
            || matches!(name.as_str(), "gid" | "guid")
            || name
                .strip_suffix("_id")
                .is_some_and(|stem| is_same_noun(stem, &noun))
    }

    /// `project: {projectId}`, and `network: {id, environment}` in an object that has the `environment` itself.
    fn wrapped_id(&self) -> Option<Key> {
        let id = self.writable.iter().find(|property| self.is_id(property))?;
        let mut others = self.writable.iter().filter(|other| other.name != id.name);
        let is_alone = others.all(|other| id.required && self.repeats_scope(other));
        let is_open = matches!(&self.object.shape, Shape::Object(object) if object.additional == Additional::Any);
        (is_alone && !is_open).then(|| self.id_key(id, "it only wraps the id of another object"))
    }

    fn repeats_scope(&self, property: &Property) -> bool {
        let name = naming::property(&property.name).unwrap_or_default();
        let is_scope = |row: &Row| {
            let id = row.sent.as_ref().and_then(|sent| sent.property("id"));
            row.name == name && id.is_some() || row.name == references::id_name(&name, false)
        };
        !property.required && !self.is_list && self.table.rows.iter().any(is_scope)
    }

    /// The collection that it refers to. The object's own parts are created with it, and have none.
    fn target(&self) -> Option<Target> {
        let site = self.table.site;
        let targets = site
            .targets
            .of(self.table.api, &self.row.name, &self.object);
        let below = format!("{}/", site.parameters.path);
        // A nested object is lowered once for all resources, so any parent may be its own.
        let is_below = |target: &Target| match site.is_root {
            true => target.path.starts_with(&below),
            false => Template::new(&target.path).parameters().count() > 1,
        };
        if targets.iter().any(is_below) {
            return None;
        }
        // A lone key loses nothing.
        let is_lone = self.writable.len() == 1;
        let target = targets.into_iter().find(|target| {
            is_lone || target.stands_for(self.table.api, &self.object, site.noun, self.is_list)
        })?;
        let parent_id = naming::fold(&references::id_name(site.noun, false));
        let names_parent = self
            .writable
            .iter()
            .any(|property| naming::fold(&property.name) == parent_id);
        let are_children =
            site.is_root && self.is_list && (names_parent || target.noun == site.noun);
        (!are_children).then_some(target)
    }

    /// Requests describe the target with the schema of responses, and require none of its other values.
    fn id_of_response(&self) -> Option<Key> {
        let api = self.table.api;
        let returned = row::element(api, self.row.read.as_ref()?).0;
        let mut ids = Vec::from_iter(self.writable.iter().filter(|property| self.is_id(property)));
        if ids.is_empty() || returned.position != self.object.position {
            return None;
        }
        let target = self.target()?.response;
        ids.retain(|id| target.property(&id.name).is_some());
        let [id] = ids[..] else { return None };
        let kind = self.writable.iter().find(|property| {
            property.name == "type"
                && (property.required || !api.schema(&property.schema).values.is_empty())
        });
        let mut required = self.writable.iter().filter(|property| property.required);
        let needs_more = required.any(|other| other.name != id.name && other.name != "type");
        // Beside an optional id, a name may select the target.
        let is_key =
            |other: &Property| other.name == id.name || id::NATURAL.contains(&other.name.as_str());
        let others = self.writable.iter().filter(|other| !is_key(other));
        let has_more = others.count() > usize::from(kind.is_some());
        (has_more && !needs_more && !self.is_shown_without(id)).then(|| Key {
            kind: kind.map(|kind| kind.name.clone()),
            ..self.id_key(
                id,
                "it refers to another object, which has the other values",
            )
        })
    }

    /// Whether the request's example has the object without this property.
    fn is_shown_without(&self, property: &Property) -> bool {
        let request = self.table.shapes.request();
        let example = request.and_then(|request| request.example.as_ref());
        let mut path = self.row.sent_at.iter();
        let shown = example.and_then(|example| path.try_fold(example, |tree, step| tree.get(step)));
        let shown = shown.map(|shown| shown.elements().first().unwrap_or(shown));
        shown
            .is_some_and(|shown| !shown.members().is_empty() && shown.get(&property.name).is_none())
    }

    /// Requests have the target without its id, and require only its names.
    fn natural_key(&self) -> Option<Key> {
        let is_lone = self.writable.len() == 1;
        let needed = self
            .writable
            .iter()
            .filter(|property| property.required || is_lone);
        let needed = Vec::from_iter(needed.map(|property| property.name.as_str()));
        let key = match needed[..] {
            [key] if is_lone && matches!(key, "name" | "slug" | "code") => key,
            ["name", "slug"] => "name",
            _ => return None,
        };
        let has_id = self.writable.iter().any(|property| self.is_id(property));
        let target = self.target()?;
        let noun = naming::singular(&self.row.name);
        let is_namesake = noun.ends_with(&target.noun) || target.noun.ends_with(&noun);
        let is_brief = self.object.properties().len() < target.response.properties().len();
        (is_namesake && (is_brief || !is_lone) && !has_id && self.row.read.is_some()).then(|| Key {
            property: key.to_owned(),
            name: self.row.name.clone(),
            kind: None,
            evidence: "it refers to another object by its natural key",
        })
    }
}

fn steps(key: &str, is_list: bool) -> Vec<String> {
    match is_list {
        true => row::steps(&[EACH, key]),
        false => row::steps(&[key]),
    }
}

/// Leaves one argument of `project` and `project_id`. Returns whether it is the row `at`, whose new name is then free.
fn take_name(table: &mut Table<'_>, at: usize, key: &Key) -> bool {
    let row = &table.rows[at];
    if key.name == row.name || !table.is_taken(&key.name) {
        return true;
    }
    let Some(twin_at) = table.position(&key.name) else {
        return false;
    };
    let twin = &table.rows[twin_at];
    if table.is_mentioned(twin) || twin.is_required() && row.is_required() {
        return false;
    }
    let is_preferred = row.is_required() || !row.is_inherited() && twin.is_inherited();
    if twin.sent.is_none() || is_preferred && !twin.is_required() {
        // Only the twin may show the value in responses.
        table.rows[twin_at].is_merged = row.read.is_some();
        return table.rows[twin_at].is_merged;
    }
    if row.read.is_some()
        && noise::names_other_object(table.site.collections, &naming::singular(&row.name))
    {
        let row = &mut table.rows[at];
        row.change_requests(table.api, |_| None);
        let because = format!("`{}` selects the same object", key.name);
        row.note(Fact::Noise.rule(), because);
    }
    false
}

fn send_key(api: &Api, row: &mut Row, key: &Key) {
    let Some(sent) = &row.sent else { return };
    let (object, is_list) = row::element(api, sent);
    let reference = Reference {
        is_list,
        key: key.property.clone(),
        constant: String::new(),
    };
    references::send_ids(api, row, &reference);
    row.read_from(api, &row.clone(), &steps(&key.property, is_list));
    explain(row, key);
    row.name.clone_from(&key.name);
    let requires_more = object.properties().iter().any(|other| {
        other.required && other.name != key.property && !api.schema(&other.schema).read_only
    });
    if requires_more {
        let because = "one key selects the target, although the schema requires all";
        row.note(Fact::Waived.rule(), because);
    }
}

fn keep_key_and_kind(api: &Api, row: &mut Row, key: &Key) {
    row.field.bodies = row.field.bodies.map(|body| Some(reduced(api, body, key)));
    row.refresh(api);
    explain(row, key);
}

fn reduced(api: &Api, body: &Occurrence, key: &Key) -> Occurrence {
    let is_kept = |name: &String| *name == key.property || Some(name) == key.kind.as_ref();
    body.changed(api, "key and type", |schema| match &mut schema.shape {
        Shape::Array(Some(element)) => {
            let whole = Occurrence {
                required: true,
                schema: element.clone(),
            };
            *element = reduced(api, &whole, key).schema;
        }
        Shape::Object(object) => {
            object.properties.retain(|property| is_kept(&property.name));
            object.required.retain(is_kept);
            schema.relations.clear();
            // Inside its own schema, it is no longer a recursion.
            schema.position = schema.position.child("as reference");
        }
        _ => {}
    })
}

fn explain(row: &mut Row, key: &Key) {
    let member = naming::property(&key.property).unwrap_or_default();
    let undo = format!("`{}.{member}: {{ignore: false}}`", row.name);
    row.note(
        RULE,
        format!("{}; {undo} keeps the whole object", key.evidence),
    );
}

/// Requests take a scalar or a list, and responses have an object. Its members would displace the request's variants.
fn ignore_other_shape(api: &Api, row: &mut Row) {
    let (Some(sent), Some(read)) = (&row.sent, &row.read) else {
        return;
    };
    let Shape::Union(choice) = &sent.shape else {
        return;
    };
    let mut variants = choice
        .wholes
        .iter()
        .map(|whole| api.schema(&whole.position));
    let takes_keys = choice.branches.is_empty()
        && choice.can_be_told
        && variants.all(|variant| row::is_key(&row::element(api, &variant).0));
    if takes_keys && row::is_plain_object(read) {
        row.field.bodies.read = None;
        row.field.bodies.created = None;
        row.refresh(api);
        let because =
            "requests take keys, and the object in responses cannot be compared with them";
        row.note(RULE, because);
    }
}
