//! Makes the object's own id computed, where the create has it only because it shares the schema of responses.
//!
//! | `POST /pets` takes a `Pet`, whose `id` is | `id` |
//! | --- | --- |
//! | An optional integer, or described as assigned by the server | Computed |
//! | Set in the request's own example, or described as the client's choice | Stays an argument |
//! | The only property, so that it selects an existing object | Stays an argument |

use super::{key_attribute, missing_id};
use crate::infer::{self, Form, server_words};
use crate::lower::attribute::presence;
use crate::lower::context::Subject;
use crate::lower::decided::{self, EntryKey};
use crate::lower::field::Field;
use crate::lower::field::per_body::Shapes;
use crate::lower::operation::crud::Crud;
use crate::lower::overrides::rules::Settings;
use crate::lower::schema::relations;
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence, Resource, Sent};
use crate::naming;
use crate::openapi::{Method, Schema};
use tfsdk_conventions::Template;
use tfsdk_conventions::id;

struct Create<'a> {
    subject: Subject<'a>,
    crud: &'a Crud<'a>,
    shapes: &'a Shapes,
    resource: &'a Resource,
}

/// Runs once the source of the id is known.
pub fn withhold(
    subject: Subject<'_>,
    crud: &Crud<'_>,
    shapes: &Shapes,
    settings: &Settings<'_>,
    resource: &mut Resource,
) {
    // To adopt an object, users have to set its id.
    let adopts = decided::in_entry(subject.user_entry(), &[EntryKey::OnConflict]);
    let create = Create {
        subject,
        crud,
        shapes,
        resource,
    };
    let mut names = Vec::from_iter(resource.attributes.keys().cloned());
    names.retain(|name| {
        let own = subject.entry.and_then(|entry| entry.attributes.get(name));
        let is_open = !adopts || own.is_some_and(decided::states_keep);
        is_open
            && create.is_assigned(name, resource.key() == Some(name))
            && !settings.mentions(&resource.attributes, name)
    });
    for name in names {
        let is_key = resource.key() == Some(&name);
        make_computed(&mut resource.attributes, &name, is_key);
    }
}

fn make_computed(attributes: &mut AttributeMap, name: &str, is_key: bool) {
    relations::follow(attributes, name, None);
    let Some(attribute) = attributes.get_mut(name) else {
        return;
    };
    let was_required = attribute.presence == Presence::Required;
    let was_updated = attribute.sent == Sent::Always;
    key_attribute::leave_to_server(attribute);
    attribute.reset = None;
    let reasons = &mut attribute.reasons;
    if !is_key {
        reasons.retain(|reason| !reason.is(Fact::ServerAssignedId));
        if was_updated {
            reasons.push(Fact::Echoed.because("a full update may erase what it omits"));
        }
    }
    let mut undo = "default: server";
    if was_required {
        undo = "required: true";
        reasons.push(Fact::Waived.because("it is required only of responses"));
    }
    let because = format!("it is the object's own id; `{name}: {{{undo}}}` makes it an argument");
    reasons.push(Fact::ServerOwned.because(because));
}

impl Create<'_> {
    fn is_assigned(&self, name: &str, is_key: bool) -> bool {
        let attribute = &self.resource.attributes[name];
        if is_key && self.is_required_by_later_request(name, attribute) {
            return true;
        }
        if !self.is_own_id(name, is_key) || !self.is_only_in_body(name, attribute, is_key) {
            return false;
        }
        let bodies = Field::named(self.shapes, &attribute.wire).bodies;
        let (Some(sent), Some(read)) = (&bodies.create, &bodies.read) else {
            return false;
        };
        let schema = self.subject.context.api.schema(&sent.schema);
        let is_described = server_words::is_assigned(&schema.description);
        let is_shared = sent.schema == read.schema || self.shapes.is_mirrored();
        let would_be_lost = is_key && bodies.created.is_none() && !self.has_other_source();
        if !is_shared || would_be_lost || attribute.presence == Presence::Computed {
            return false;
        }
        let is_likely = match attribute.presence {
            Presence::Required if !is_key || !sent.required => false,
            Presence::Required => {
                attribute.kind == Kind::Integer || self.requires_responses_values()
            }
            presence => presence::is_optional(presence) && !self.may_be_name(attribute, &schema),
        };
        let is_chosen =
            server_words::leaves_choice(&schema.description) || self.is_in_example(attribute);
        let is_presumed = is_likely && !is_chosen;
        (is_described || is_presumed) && !self.links_existing()
    }

    /// A required query parameter that repeats the path has made an argument of the id that the create returns.
    fn is_required_by_later_request(&self, name: &str, attribute: &Attribute) -> bool {
        let bodies = Field::named(self.shapes, &attribute.wire).bodies;
        attribute.presence == Presence::Required
            && attribute.is(Fact::FillsId)
            && id::OPAQUE.contains(&name)
            && self.is_only_in_body(name, attribute, true)
            && bodies.create.is_none()
            && bodies.created.is_some()
    }

    fn is_own_id(&self, name: &str, is_key: bool) -> bool {
        let noun = naming::fold(&self.subject.proposal.noun);
        match naming::fold(name).strip_prefix(&noun) {
            Some(rest) if id::OPAQUE.contains(&rest) => is_key,
            // Beside an `id`, a `uuid` may be that of something else.
            _ if name != "id" && !is_key && self.has("id") => {
                let description = naming::fold(&self.resource.attributes[name].description);
                name == "uuid" && (description.is_empty() || description.contains(&noun))
            }
            // Settings have no id of their own.
            _ => id::OPAQUE.contains(&name) && self.subject.proposal.form == Form::Item,
        }
    }

    fn has(&self, name: &str) -> bool {
        self.resource.attributes.contains_key(name)
    }

    /// Whether nothing needs its value before the create has returned.
    fn is_only_in_body(&self, name: &str, attribute: &Attribute, is_key: bool) -> bool {
        let resource = self.resource;
        let mut earlier = resource.find.iter().chain([&resource.operations.create]);
        let is_input = earlier.any(|call| {
            call.inputs().any(|input| input == name) || call.among.values().any(|key| key == name)
        });
        let is_other_key = !is_key && resource.import.iter().any(|key| key == name);
        matches!(attribute.kind, Kind::String | Kind::Integer)
            && !attribute.wire.starts_with('$')
            && attribute.default.is_none()
            && !is_input
            && !is_other_key
    }

    fn has_other_source(&self) -> bool {
        let is_required = |name: &String| {
            self.resource
                .attributes
                .find(name)
                .is_some_and(|key| key.presence == Presence::Required)
        };
        let mut lookups = self.resource.find.iter();
        lookups.any(|find| find.among.values().all(is_required))
            || self.resource.operations.create.told.is_some()
            || missing_id::has_location(self.crud.create)
    }

    fn requires_responses_values(&self) -> bool {
        let mut attributes = self.resource.attributes.values();
        attributes.any(|other| other.presence == Presence::Computed && other.is(Fact::Waived))
    }

    /// Whether it may be the name that users give the object, which has no other.
    fn may_be_name(&self, attribute: &Attribute, schema: &Schema) -> bool {
        let is_opaque = attribute.kind == Kind::Integer
            || schema.format == "uuid"
            || attribute.wire.to_lowercase().ends_with("uuid");
        let is_plain = id::OPAQUE.contains(&naming::fold(&attribute.wire).as_str());
        let has_name = id::DISPLAYED.iter().any(|name| self.has(name));
        let has_syntax = !schema.patterns.is_empty() || !schema.values.is_empty();
        let is_only_name = !is_plain && !has_name;
        !is_opaque && (has_syntax || is_only_name)
    }

    /// Whether the request's own example sets it. That of a shared schema may show a response.
    fn is_in_example(&self, attribute: &Attribute) -> bool {
        let Some(request) = &self.shapes.create else {
            return false;
        };
        let shared = self.subject.context.api.schema(&request.position);
        let mut examples = request.example.iter();
        shared.example.is_none() && examples.any(|example| example.get(&attribute.wire).is_some())
    }

    /// Whether the id may select an existing object: nothing else can be set, or a collection higher up creates them.
    fn links_existing(&self) -> bool {
        let api = self.subject.context.api;
        let attributes = self.resource.attributes.values();
        let sent = attributes
            .filter(|other| other.presence != Presence::Computed && other.sent != Sent::Never);
        let depth = infer::parameters(&self.crud.create.path).len();
        let posts = api.operations.iter().filter(|other| {
            other.method == Method::Post && Template::new(&other.path).parameters().count() < depth
        });
        let mut bodies = posts.filter_map(|other| other.body()?.schema.as_ref());
        let own = self.shapes.create.as_ref().map(|request| &request.position);
        if sent.count() < 2 {
            return true;
        }
        self.crud.update.is_none() && bodies.any(|body| Some(&api.schema(body).position) == own)
    }
}
