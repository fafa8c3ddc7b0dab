//! Decides whether an object in requests only selects another object, and by which property. The first case wins:
//!
//! | Case | Request schema | Key |
//! | --- | --- | --- |
//! | A wrapped id | `project: {projectId}` | `projectId` |
//! | The target's own schema | `site: Site`, which `GET /sites/{id}` returns | `id` |
//! | A natural key | `tags: [{name, slug}]`, beside `GET /tags/{id}` | `name` |
//!
//! The *target* is the selected object, and `target` finds its collection in the API. A *natural key* is one that
//! users choose, such as a name. A [`Row`] is one field, with its schemas in requests (`sent`) and responses (`read`).

use crate::lower::field::conventions::nouns::is_same_noun;
use crate::lower::field::conventions::{Row, Table, references, shape};
use crate::lower::field::{Occurrence, projection};
use crate::naming;
use crate::openapi::{Property, Schema};
use std::rc::Rc;
use tfsdk_conventions::id;

/// The property that selects the target.
pub struct Key {
    pub property: String,
    /// The name of the attribute that holds it.
    pub name: String,
    /// A `type` that requests may need beside it, so that the reference stays an object.
    pub type_property: Option<String>,
    /// The reason that `gen explain` prints.
    pub evidence: &'static str,
}

/// The object, or each element of the list, that requests have for a row.
pub struct Candidate<'a> {
    pub table: &'a Table<'a>,
    pub row: &'a Row,
    pub object: Rc<Schema>,
    pub is_list: bool,
    /// The properties that are not read-only.
    pub writable: Vec<Property>,
}

impl Key {
    pub fn of(table: &Table<'_>, row: &Row) -> Option<Self> {
        let sent = row.sent.as_ref()?;
        let object = shape::element(table.api, sent);
        // The property `team` of a team wraps the resource itself.
        let is_envelope = table.site.is_root && is_same_noun(&row.name, table.site.noun);
        if !shape::is_plain_object(&object) || is_envelope {
            return None;
        }
        let mut writable = object.properties().to_vec();
        writable.retain(|property| !shape::is_read_only(table.api, property));
        let candidate = Candidate {
            table,
            row,
            object,
            is_list: shape::is_list(sent),
            writable,
        };
        let key = candidate
            .wrapped_id()
            .or_else(|| candidate.id_in_target_schema())
            .or_else(|| candidate.natural_key())?;
        candidate.fits_all_bodies(&key).then_some(key)
    }
}

impl Candidate<'_> {
    /// Users can set only the id. Beside a required id, the object may also repeat references of the object around it.
    fn wrapped_id(&self) -> Option<Key> {
        let id = self.ids().next()?;
        let mut others = self.writable.iter().filter(|other| other.name != id.name);
        let is_alone = others.all(|other| id.required && self.repeats_sibling(other));
        if !is_alone || shape::is_open_object(&self.object) {
            return None;
        }
        Some(self.id_key(id, "it only wraps the id of another object"))
    }

    /// Whether the enclosing object has the reference itself: the `environment` in `network: {id, environment}`.
    fn repeats_sibling(&self, property: &Property) -> bool {
        let name = naming::property(&property.name).unwrap_or_default();
        let is_same_reference = |sibling: &Row| {
            let has_id = sibling
                .sent
                .as_ref()
                .is_some_and(|sent| sent.property("id").is_some());
            let is_object_with_id = sibling.name == name && has_id;
            is_object_with_id || sibling.name == references::single_id_name(&name)
        };
        !property.required && !self.is_list && self.table.rows.iter().any(is_same_reference)
    }

    /// Requests describe the target with the schema of responses, and require none of its other values.
    fn id_in_target_schema(&self) -> Option<Key> {
        let api = self.table.api;
        let returned = shape::element(api, self.row.read.as_ref()?);
        // A schema's position in the document identifies it.
        let is_same_schema = returned.position == self.object.position;
        if self.ids().next().is_none() || !is_same_schema {
            return None;
        }
        let target = self.target()?.response;
        let ids = Vec::from_iter(self.ids().filter(|id| target.property(&id.name).is_some()));
        let [id] = ids[..] else { return None };
        // A `type` that is required or has an enum may say which kind of object the id belongs to.
        let type_property = self.writable.iter().find(|property| {
            property.name == "type"
                && (property.required || !api.schema(&property.schema).values.is_empty())
        });

        let others = || self.writable.iter().filter(|other| other.name != id.name);
        let requires_more = others().any(|other| other.required && other.name != "type");
        // An object with only an id, names and a type may select its target by name. Other values show that the schema
        // is the whole target's, of which only the id matters.
        let may_select = |property: &Property| {
            let is_type = type_property.is_some_and(|other| other.name == property.name);
            is_type || id::NATURAL.contains(&property.name.as_str())
        };
        let has_values = !others().all(may_select);
        if !has_values || requires_more || self.example_omits(id) {
            return None;
        }
        Some(Key {
            type_property: type_property.map(|property| property.name.clone()),
            ..self.id_key(
                id,
                "it refers to another object, which has the other values",
            )
        })
    }

    /// Whether the request's example has the object without this property, which shows that something else selects it.
    fn example_omits(&self, property: &Property) -> bool {
        let request = self.table.shapes.request();
        let Some(example) = request.and_then(|request| request.example.as_ref()) else {
            return false;
        };
        let mut path = self.row.sent_at.iter();
        let Some(value) = path.try_fold(example, |tree, step| tree.get(step)) else {
            return false;
        };
        // The first element stands for a list.
        let object = value.elements().first().unwrap_or(value);
        !object.members().is_empty() && object.get(&property.name).is_none()
    }

    /// Requests have the target without its id, and take only one natural key, or require just `name` and `slug`.
    fn natural_key(&self) -> Option<Key> {
        let required = self.writable.iter().filter(|property| property.required);
        let required = Vec::from_iter(required.map(|property| property.name.as_str()));
        let key = match &self.writable[..] {
            [only] if matches!(only.name.as_str(), "name" | "slug" | "code") => only.name.as_str(),
            _ if required == ["name", "slug"] => "name",
            _ => return None,
        };
        let target = self.target()?;
        let noun = naming::singular(&self.row.name);
        let is_named_after_target = noun.ends_with(&target.noun) || target.noun.ends_with(&noun);
        // `{name}` refers to a tag that is `{id, name}`. If the tag is only `{name}` too, requests have all of it.
        let is_whole_target = self.has_lone_property()
            && self.object.properties().len() >= target.response.properties().len();
        let has_id = self.ids().next().is_some();
        let is_read_back = self.row.read.is_some();
        if !is_named_after_target || is_whole_target || has_id || !is_read_back {
            return None;
        }
        Some(Key {
            property: key.to_owned(),
            name: self.row.name.clone(),
            type_property: None,
            evidence: "it refers to another object by its natural key",
        })
    }

    /// Whether each body has the key, and the update takes nothing that the create does not.
    fn fits_all_bodies(&self, key: &Key) -> bool {
        let (api, bodies) = (self.table.api, &self.row.field.bodies);
        let element = |value: &Occurrence| shape::element(api, &api.schema(&value.schema));
        let path_to_key = shape::path_in_each(self.is_list, &[&key.property]);
        let has_key = |body: &Occurrence| {
            projection::follow(api, body, &path_to_key)
                .is_some_and(|found| shape::is_key(&element(&found)))
        };
        let takes_no_more = |update: &Occurrence| {
            let object = element(update);
            object
                .properties()
                .iter()
                .all(|property| self.object.property(&property.name).is_some())
        };
        bodies.requests().chain(&bodies.read).all(has_key)
            && bodies.update.iter().all(takes_no_more)
    }

    /// Whether users can set only one property, which is then the key.
    pub fn has_lone_property(&self) -> bool {
        self.writable.len() == 1
    }

    /// The writable properties such as `id`, or `projectId` in a `project`.
    fn ids(&self) -> impl Iterator<Item = &Property> {
        let noun = naming::singular(&self.row.name);
        self.writable.iter().filter(move |property| {
            let name = naming::property(&property.name).unwrap_or_default();
            id::OF_REFERENCES.contains(&property.name.as_str())
                || matches!(name.as_str(), "gid" | "guid")
                || name
                    .strip_suffix("_id")
                    .is_some_and(|stem| is_same_noun(stem, &noun))
        })
    }

    fn id_key(&self, id: &Property, evidence: &'static str) -> Key {
        Key {
            property: id.name.clone(),
            name: references::id_name(&self.row.name, self.is_list),
            type_property: None,
            evidence,
        }
    }
}
