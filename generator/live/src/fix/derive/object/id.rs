//! Proposes where the provider gets a new object's id, from the id under which the experiment could read it.
//!
//! | Observation | Fix |
//! | --- | --- |
//! | The create returns `{"ref": 7}`, and `GET /widgets/7` works | `id: ref` |
//! | It returns the header `X-Id: 7` | `id: header:x-id` |
//! | It returns no id, and the list has the object | `find` |
//! | It rejects or replaces the id that was sent | `computed: true` |

use super::find::with_full_find;
use crate::body::{self, Member, as_pointer, members, normalised};
use crate::fix::derive::overlay;
use crate::fix::derive::{Facts, Fix, Need};
use crate::plan::is_argument;
use crate::table::Created;
use gen_model::model::{Operation, Presence, Told};
use serde_json::{Value as Json, json};

/// A response may repeat the id, as in links. Each alternative costs a rebuilt model.
const MOST_PROPERTIES: usize = 2;

pub fn needs(facts: &Facts) -> Vec<Need> {
    let computed = refused_id(facts).or_else(|| replaced_id(facts));
    computed
        .map(Need::from)
        .into_iter()
        .chain(id_source(facts))
        .collect()
}

/// Makes an id argument computed if the server rejected every create that had it.
fn refused_id(facts: &Facts) -> Option<Fix> {
    let name = facts.table.refused_id.as_ref()?;
    if !is_argument(facts.attribute(name)?) {
        return None;
    }
    Some(Fix::attribute(
        name,
        "computed",
        true,
        "a create succeeds only without it",
    ))
}

/// Makes a required id computed if the server replaced the sent value with an unrelated one.
fn replaced_id(facts: &Facts) -> Option<Fix> {
    let name = facts.resource.key()?;
    let is_in_overrides_file = facts.test_plan.is_overridden(name);
    if facts.attribute(name)?.presence != Presence::Required || is_in_overrides_file {
        return None;
    }
    let created = facts.table.created.as_ref()?;
    let sent = body::text(body::get(&created.config, name))?;
    let stored = body::text(&facts.value_in(facts.table.first_read()?, name))?;
    // The run's token is part of each unique test value, so an id that has it derives from one.
    let is_made_from_sent = normalised(&stored) == normalised(&sent)
        || stored.to_lowercase().contains(&facts.table.token);
    let is_key_of_read = created.id.as_ref() == Some(&stored);
    if !is_key_of_read || is_made_from_sent {
        return None;
    }
    Some(Fix::attribute(
        name,
        "computed",
        true,
        "the server assigns its own",
    ))
}

/// Proposes each place that holds the new object's id, if the provider would not find it.
fn id_source(facts: &Facts) -> Option<Need> {
    let created = facts.table.created.as_ref()?;
    let object = NewObject {
        facts,
        created,
        id: created.id.as_ref()?,
        read: facts.resource.operations.read.as_ref()?,
    };
    if object.is_found_by_provider() {
        return None;
    }
    Some(Need::one_of(object.sources()))
}

/// The first object, with the id under which the experiment could read it.
struct NewObject<'a> {
    facts: &'a Facts<'a>,
    created: &'a Created,
    id: &'a str,
    read: &'a Operation,
}

impl NewObject<'_> {
    /// Whether the value is the id, or a URL that ends with it.
    fn is_id(&self, value: &Json) -> bool {
        body::text(value).is_some_and(|text| {
            text == self.id
                || text
                    .trim_end_matches('/')
                    .ends_with(&format!("/{}", self.id))
        })
    }

    fn is_in_header(&self, name: &str) -> bool {
        let value = self.created.headers.get(&name.to_lowercase());
        value.is_some_and(|value| self.is_id(&value.as_str().into()))
    }

    fn is_found_by_provider(&self) -> bool {
        // `told` is the source that the mapping's `id` names.
        match &self.facts.resource.operations.create.told {
            Some(Told::Header(name)) => self.is_in_header(name),
            Some(Told::Answer(pointer)) => self
                .created
                .response
                .body
                .pointer(pointer)
                .is_some_and(|value| self.is_id(value)),
            None => self.is_found_by_default(),
        }
    }

    /// Without `id`, the provider looks at a task, the response, the configuration, `Location` and `find`.
    fn is_found_by_default(&self) -> bool {
        let (resource, response) = (self.facts.resource, &self.created.response.body);
        // The whole response may be the id, as in `7`.
        if self.is_left_to_task() || self.is_id(response) {
            return true;
        }
        if let Some(name) = resource.key() {
            let envelope = as_pointer(&resource.operations.create.unwraps);
            let object = response.pointer(&envelope).unwrap_or(response);
            let values = self.facts.decoded_object(object);
            let (returned, configured) = (
                body::get(&values, name),
                body::get(&self.created.config, name),
            );
            // The provider stops at a value for the id attribute, even at a wrong one.
            if !returned.is_null() || !configured.is_null() {
                return self.is_id(returned) || self.is_id(configured);
            }
        }
        self.is_in_header("location") || resource.find.is_some()
    }

    /// Whether the id comes from a task's result, which is the business of `wait`.
    fn is_left_to_task(&self) -> bool {
        if self
            .facts
            .resource
            .waiting
            .waits
            .iter()
            .any(|wait| !wait.result.is_empty())
        {
            return true;
        }
        self.facts.table.task.is_some() && self.properties_with_id().is_empty()
    }

    fn properties_with_id(&self) -> Vec<Member<'_>> {
        let mut properties = members(&self.created.response.body);
        properties.retain(|property| self.is_id(property.value));
        properties
    }

    /// The alternative fixes, the best first: a property of the response, an argument, a header, the list, and last a `from`
    /// for the id attribute.
    fn sources(&self) -> Vec<Fix> {
        let resource = self.facts.resource;
        let mut fixes = Vec::new();
        let mut last_resorts = Vec::new();
        for property in self.properties_with_id().iter().take(MOST_PROPERTIES) {
            let place = format!("`{}` of the create response", property.keys.join("."));
            // The name of an attribute is simpler than a JSON pointer, so it comes first if the property has one.
            let mut attributes = resource.attributes.iter();
            if let Some((name, _)) =
                attributes.find(|(_, attribute)| normalised(&attribute.wire) == property.key())
            {
                fixes.push(self.id_from(name, &place));
            }
            let by_pointer = self.id_from(&property.pointer(), &place);
            if let Some((name, key)) = resource.key().zip(property.keys.last()) {
                last_resorts.push(Fix::attribute(name, "from", *key, &by_pointer.evidence));
            }
            let (create, response) = (&resource.operations.create, &self.created.response.body);
            // A mapping can name only documented properties, so the fix gets an overlay if the document lacks this one.
            fixes.push(overlay::with_property(
                self.facts,
                by_pointer,
                create,
                response,
                &property.keys,
            ));
        }
        for (name, value) in self.created.config.as_object().into_iter().flatten() {
            if self.is_id(value) {
                fixes.push(self.id_from(name, &format!("its `{name}`")));
            }
        }
        for (name, value) in &self.created.headers {
            // The length of the body may equal a small id by chance.
            if name != "content-length" && self.is_id(&value.as_str().into()) {
                fixes
                    .push(self.id_from(&format!("header:{name}"), &format!("the header `{name}`")));
            }
        }
        if fixes.is_empty() {
            fixes.extend(find_by_name(self.facts));
        }
        [fixes, last_resorts].concat()
    }

    fn id_from(&self, source: &str, place: &str) -> Fix {
        let evidence = format!("{} finds the object by {place}", self.read.call());
        Fix::new(&["id"], source, &evidence)
    }
}

fn find_by_name(facts: &Facts) -> Option<Fix> {
    let list = facts.resource.operations.list.as_ref()?;
    let name = facts.test_plan.name.as_ref()?;
    let property = facts.test_plan.wire_keys(name).join(".");
    let find = json!({"list": list.call(), "where": {property: name}});
    let fix = Fix::new(
        &["find"],
        find,
        "the create returns no id, and the list has the object",
    );
    // This adds the list's query, and further required values to compare.
    Some(with_full_find(fix, facts.table, facts.test_plan))
}
