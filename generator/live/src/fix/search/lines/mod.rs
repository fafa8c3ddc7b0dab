//! Compares the model of a resource with the operations, key and envelopes that the live test's search found, and
//! returns the mapping entries for the differences.

mod names;

use crate::body::{as_pointer, is_opaque};
use crate::fix::derive::Fix;
use gen_declared as declared;
use gen_lower::report::Analysis;
use gen_model::model::{Body, Operation, Presence, Resource};
use gen_search::{Absence, BODY, Entries, Key, Origin, PATH, Step, Structure, tree};
use names::{key_attribute, takes_id};
use serde_json::{Value as Json, json};

pub struct Lines<'a> {
    structure: &'a Structure,
    type_name: &'a str,
    noun: &'a str,
    /// The resource before the search. Its attributes keep their names.
    inferred: Option<&'a Resource>,
    analysis: &'a Analysis,
    is_assumed: bool,
}

impl<'a> Lines<'a> {
    pub fn new(
        structure: &'a Structure,
        analysis: &'a Analysis,
        type_name: &'a str,
        is_assumed: bool,
    ) -> Self {
        Self {
            structure,
            type_name,
            noun: type_name.rsplit('_').next().unwrap_or(type_name),
            inferred: analysis.model.resources.get(type_name),
            analysis,
            is_assumed,
        }
    }

    /// Returns the entries that `analysis` lacks to match the search's result; with `all_operations`, those for all
    /// operations.
    pub fn needed(&self, analysis: &Analysis, all_operations: bool) -> Vec<Fix> {
        let resource = analysis.model.resources.get(self.type_name);
        let resource = resource.filter(|_| !all_operations);
        let (structure, operations) = (self.structure, resource.map(|one| &one.operations));
        // The search has not tried an update of another kind, such as a JSON Patch.
        let update = operations.and_then(|all| all.update.as_ref());
        let is_untried = update.is_some_and(|one| one.body == Body::JsonPatch);
        let steps = [
            (
                "create",
                Some(&structure.create),
                operations.map(|all| &all.create),
            ),
            (
                "read",
                Some(&structure.read),
                operations.and_then(|all| all.read.as_ref()),
            ),
            (
                "update",
                structure.update.as_ref().filter(|_| !is_untried),
                update,
            ),
            (
                "delete",
                Some(&structure.delete),
                operations.and_then(|all| all.delete.as_ref()),
            ),
        ];
        let mut fixes = Vec::new();
        for (name, step, modelled) in steps {
            let Some(step) = step else { continue };
            let modelled = resource
                .zip(modelled)
                .filter(|(_, one)| analysis.index_of(one) == Some(step.call.operation.index));
            if !modelled
                .is_some_and(|(resource, one)| self.sends_as_found(name, step, resource, one))
            {
                let mut fix = self.request(name, step);
                // The mapping may name the operation, and lack its key.
                let is_in_mapping = modelled.is_some() && self.is_in_mapping(name);
                fix.entries
                    .retain(|(keys, _)| !is_in_mapping || keys[1] != "call");
                fixes.extend(Some(fix).filter(|fix| !fix.entries.is_empty()));
            }
            fixes.extend(self.envelope(name, step, modelled));
        }
        if let Some(shared) = self.shared_envelope(&fixes) {
            fixes = vec![shared];
        }
        fixes.extend(self.id_entry(resource));
        fixes.extend(self.assigned_id(resource));
        fixes.extend(self.setters(analysis, resource));
        fixes.extend(self.replacing_key(resource));
        fixes.extend(self.absence(resource));
        if !fixes.is_empty() && operations.is_none_or(|all| all.list.is_none()) {
            fixes.extend(self.list());
        }
        fixes
    }

    fn is_in_mapping(&self, step: &str) -> bool {
        let entry = self
            .analysis
            .mapping
            .resources
            .get(self.analysis.short(self.type_name));
        entry.is_some_and(|entry| match step {
            "create" => entry.create.is_some(),
            "read" => entry.read.is_some(),
            "update" => entry.update.is_some(),
            _ => entry.delete.is_some(),
        })
    }

    /// Whether the model sends the key and the object where the search did.
    fn sends_as_found(
        &self,
        name: &str,
        step: &Step,
        resource: &Resource,
        modelled: &Operation,
    ) -> bool {
        let has_key = match step.call.key() {
            Some(key) => {
                key_attribute(step, resource, modelled).is_some_and(|own| match &key.origin {
                    Origin::Sent(_) => {
                        own == self.key(key) || self.is_source_of(resource, &own, key)
                    }
                    _ => takes_id(resource, &own, key),
                })
            }
            None if name == "read" => {
                !modelled.among.is_empty() && !takes_whole_rows(step, modelled)
            }
            None => {
                let parameters = step.call.request[PATH].as_object().into_iter().flatten();
                let in_body = tree::leaves(&step.call.request[BODY]);
                let mut repeated = parameters.filter_map(|(parameter, value)| {
                    let (steps, _) = in_body.iter().find(|(_, one)| {
                        *one == value && Some(*one) == Some(&self.structure.key.value)
                    })?;
                    Some((parameter, self.named(tree::name(steps))))
                });
                repeated
                    .all(|(parameter, name)| modelled.path_parameters.get(parameter) == Some(&name))
            }
        };
        has_key && !has_envelope_argument(step, resource, modelled)
    }

    /// Whether the attribute is sent where the create had the key.
    fn is_source_of(&self, resource: &Resource, name: &str, key: &Key) -> bool {
        let last = |path: Vec<String>| path.last().is_some_and(|last| *last == key.name);
        let is_in_body = matches!(&key.origin, Origin::Sent(steps) if steps[0] == BODY);
        is_in_body
            && resource.attributes.find(name).is_some_and(|one| {
                last(one.request_path()) && one.sent != gen_model::model::Sent::Never
            })
    }

    /// The entries that name the step's operation and the place of its key.
    fn request(&self, name: &str, step: &Step) -> Fix {
        let call = step.call.operation.call();
        let entry = self.request_of(name, step);
        let evidence = match name {
            "create" => format!("{call} has created an object"),
            "read" => format!("{call} has shown the values of a new object"),
            "update" => format!("{call} has changed the object with this key"),
            _ => format!("{call} has deleted the object with this key"),
        };
        let members = entry
            .as_object()
            .into_iter()
            .flatten()
            .filter(|(_, one)| !one.is_null());
        let mut entries = Vec::from_iter(
            members.map(|(key, value)| (vec![name.to_owned(), key.clone()], value.clone())),
        );
        entries.sort_by_key(|(keys, _)| !["call", "list"].contains(&keys[1].as_str()));
        Fix { entries, evidence }
    }

    /// The `unwrap` entry for the step, unless the model already finds the object in its response.
    fn envelope(
        &self,
        name: &str,
        step: &Step,
        modelled: Option<(&Resource, &Operation)>,
    ) -> Option<Fix> {
        let place = step.unwrap.as_ref()?;
        let is_known = modelled.is_some_and(|(resource, one)| {
            let own = as_pointer(&one.unwraps);
            let is_named = |(own, found): (&str, &String)| {
                own == found || own.starts_with('{') && found == "*"
            };
            let steps = Vec::from_iter(own.split('/').skip(1));
            own == tree::pointer(place)
                || steps.len() == place.len() && steps.into_iter().zip(place).all(is_named)
                || one.among.is_empty() && self.decodes(resource, step, &own)
        });
        let call = step.call.operation.call();
        let spelled = tree::spelled(place);
        let evidence = match spelled.as_str() {
            "" => format!("{call} returns the object without an envelope"),
            _ => format!("{call} returns the object in `{spelled}`"),
        };
        let is_needed = !is_known && (modelled.is_some() || !place.is_empty());
        is_needed.then(|| Fix::new(&[name, "unwrap"], spelled, &evidence))
    }

    /// One entry for the resource in place of `fixes`, if they give all its responses the same envelope.
    fn shared_envelope(&self, fixes: &[Fix]) -> Option<Fix> {
        let structure = self.structure;
        let steps = [&structure.create, &structure.read]
            .into_iter()
            .chain(&structure.update);
        let places = Vec::from_iter(steps.filter_map(|step| step.unwrap.as_ref()));
        let is_envelope = |fix: &Fix| fix.entries.iter().all(|(keys, _)| keys[1] == "unwrap");
        let is_shared = fixes.len() > 1
            && fixes.len() == places.len()
            && fixes.iter().all(is_envelope)
            && places.iter().all(|place| *place == places[0])
            && structure.read.call.key().is_some()
            && !is_opaque(&tree::pointer(places[0]));
        let read = fixes
            .iter()
            .find(|fix| is_shared && fix.entries[0].0[0] == "read")?;
        Some(Fix::new(
            &["unwrap"],
            read.entries[0].1.clone(),
            &read.evidence,
        ))
    }

    /// Whether the provider decodes all sent strings that the response shows, if it takes the object from `envelope`.
    fn decodes(&self, resource: &Resource, step: &Step, envelope: &str) -> bool {
        let values = self.decoded(
            resource,
            step.response.pointer(envelope).unwrap_or(&Json::Null),
        );
        let requests = [&self.structure.create.call.request, &step.call.request];
        let sent = requests.map(|one| tree::leaves(&one[BODY])).concat();
        let mut shown = tree::leaves(&step.object);
        shown.retain(|(_, value)| value.is_string() && sent.iter().any(|(_, one)| one == value));
        let arguments = resource
            .attributes
            .iter()
            .filter(|(_, one)| one.presence != Presence::Computed);
        let read =
            Vec::from_iter(arguments.flat_map(|(name, _)| tree::leaves(&values[name.as_str()])));
        !shown.is_empty()
            && shown
                .iter()
                .all(|(_, value)| read.iter().any(|(_, one)| one == value))
    }

    fn decoded(&self, resource: &Resource, object: &Json) -> Json {
        let codec = declared::codec(self.type_name, resource);
        serde_json::from_str(&codec.read(&object.to_string()).values).unwrap_or_default()
    }

    /// The `id` or `find` entry for a key that is not in the object that the create returns.
    fn id_entry(&self, resource: Option<&Resource>) -> Option<Fix> {
        let (structure, create) = (self.structure, self.structure.create.call.operation.call());
        let is_known = |resource: &Resource| {
            let object = structure
                .create
                .response
                .pointer(&as_pointer(&resource.operations.create.unwraps));
            let values = self.decoded(resource, object.unwrap_or(&Json::Null));
            let id = crate::body::get(&values, &self.key(&structure.key));
            resource.find.as_ref().is_some_and(|find| {
                !takes_whole_rows(structure.list.as_ref().unwrap_or(&structure.read), find)
            }) || resource.operations.create.told.is_some() && structure.key.origin != Origin::Shown
                || tree::is_same(id, &structure.key.value)
        };
        let (key, value) = self
            .id_source()
            .filter(|_| !resource.is_some_and(is_known))?;
        let evidence = match &structure.key.origin {
            Origin::Told(steps) => format!("{create} returns the id in `{}`", tree::spelled(steps)),
            Origin::Header(name) => format!("{create} returns the id in the header `{name}`"),
            _ => "the create returns no id, and the list has the object".to_owned(),
        };
        Some(Fix::new(&[key], value, &evidence))
    }

    fn list(&self) -> Option<Fix> {
        let list = self.structure.list.as_ref()?;
        Some(Fix::new(
            &["list"],
            self.operation("list", list),
            "it has the new object",
        ))
    }

    fn assigned_id(&self, resource: Option<&Resource>) -> Option<Fix> {
        let name = self.named(tree::name(self.structure.ignored_id.as_ref()?));
        let is_computed = |resource: &Resource| {
            (resource.attributes.get(&name)).is_some_and(|one| one.presence == Presence::Computed)
        };
        (!resource.is_some_and(is_computed))
            .then(|| Fix::attribute(&name, "computed", true, "the server assigns its own"))
    }

    /// A `then` entry for each *setter*: an operation besides the update that stores some arguments.
    fn setters(&self, analysis: &Analysis, resource: Option<&Resource>) -> Vec<Fix> {
        let is_used = |step: &Step| {
            let mut all = resource.iter().flat_map(|one| &one.operations.then);
            all.any(|one| analysis.index_of(&one.call) == Some(step.call.operation.index))
        };
        let fix = |(step, places): &(Step, Vec<tree::Steps>)| {
            let entry = self.setter(step, places);
            let evidence = format!(
                "only {} stores `{}`",
                step.call.operation.call(),
                self.attribute(&places[0])
            );
            Fix::new(&["then", "-"], entry, &evidence)
        };
        let setters = self.structure.setters.iter();
        setters
            .filter(|(step, _)| !is_used(step))
            .map(fix)
            .collect()
    }

    /// A setter finds the object by the key in its body, so a change of the key must replace the object.
    fn replacing_key(&self, resource: Option<&Resource>) -> Option<Fix> {
        let name = self.fixed_key()?;
        let is_updated = !resource?.attributes.get(&name)?.replaces;
        is_updated.then(|| Fix::attribute(&name, "replace", true, "updates find the object by it"))
    }

    fn absence(&self, resource: Option<&Resource>) -> Option<Fix> {
        let call = self.structure.read.call.operation.call();
        match self.structure.absence.as_ref()? {
            Absence::Response(status, body) => {
                let read = resource.and_then(|one| one.operations.read.as_ref());
                let is_known =
                    read.is_some_and(|read| read.gone.iter().any(|one| one.status == *status));
                let sign = body.as_ref().map_or(
                    json!(status),
                    |body| json!({"status": status, "body": body}),
                );
                // In the response to a write, these may mean anything.
                let is_of_read = body.is_none() || *status < 300;
                let keys: &[&str] = if is_of_read {
                    &["read", "gone"]
                } else {
                    &["gone"]
                };
                let evidence = format!("{call} returns {status} for a deleted object");
                (!is_known).then(|| Fix::new(keys, json!([404, sign]), &evidence))
            }
            Absence::Mark(place, value) if resource.is_none_or(|one| one.soft_delete.is_none()) => {
                let field = tree::spelled(place);
                let evidence = format!("a deleted object can still be read, with `{field}` set");
                let sign = value.as_ref().map_or(
                    json!(field),
                    |value| json!({"field": field, "values": [value]}),
                );
                Some(Fix::new(&["soft_delete"], sign, &evidence))
            }
            _ => None,
        }
    }
}

/// Whether the model lacks the step's envelope, so that users would have to write it.
fn has_envelope_argument(step: &Step, resource: &Resource, modelled: &Operation) -> bool {
    let own = as_pointer(&modelled.wraps);
    let Some(rest) = step
        .wrap
        .get(own.matches('/').count()..)
        .filter(|rest| !rest.is_empty())
    else {
        return false;
    };
    let is_inside = |one: &gen_model::model::Attribute| {
        let path = one.request_path();
        path.len() > 1 && path[0] == rest[0] && !matches!(modelled.body, Body::Only(_))
    };
    !matches!(modelled.body, Body::Fixed(_)) && !resource.attributes.values().any(is_inside)
}

/// Whether the modelled operation stops at the rows of `list`, although each wraps the object.
fn takes_whole_rows(list: &Step, modelled: &Operation) -> bool {
    let found = tree::pointer(list.unwrap.as_deref().unwrap_or_default());
    found.starts_with(&format!("{}/*/", as_pointer(&modelled.unwraps)))
}
