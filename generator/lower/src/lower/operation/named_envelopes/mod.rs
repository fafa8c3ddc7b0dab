//! Finds the envelopes that are named like the resource, also around a union or beside options, as in
//! `{"route": {…}, "notify": true}`.

mod options;

pub use self::options::Envelopes;

use super::bodies::{Bodies, RequestBody};
use super::crud::Crud;
use crate::infer::evidence::fields::{self, Names, own_key};
use crate::infer::{self, json_pointer};
use crate::lower::context::Subject;
use crate::lower::decided::{self, OperationKey, PropertyPaths};
use crate::lower::field::secrets;
use crate::mapping::{OperationMapping, ResourceMapping};
use crate::model::{self, Fact};
use crate::naming::{self, fold};
use crate::openapi::{Api, Operation, Property, Shape};
use crate::source::Position;
use tfsdk_conventions::envelope::{is_generic, is_metadata, is_report};
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Suggestion;

/// The property that holds the object in one body.
struct Envelope {
    property: Property,
    siblings: Vec<Property>,
}

/// Moves `bodies` into their envelopes. If one of them must keep its envelope as an attribute, all do.
pub fn enter(subject: Subject<'_>, crud: &Crud<'_>, bodies: &mut Bodies<'_>) {
    let api = subject.context.api;
    if subject.proposal.is(Fact::WholeSet) {
        return;
    }
    let search = Search { api, subject, crud };
    bodies.envelopes.create_options =
        search.beside_paired(Some(crud.create), |entry| &entry.create);
    bodies.envelopes.update_options = search.beside_paired(crud.update, |entry| &entry.update);
    let create = search.in_request(&bodies.create);
    let update = search.in_request(&bodies.update);
    let read = search.in_read(bodies, create.as_ref());
    let object = read
        .as_ref()
        .map_or(&bodies.position, |envelope| &envelope.property.schema);
    let returned = Names::of(api, object);
    let fits = |envelope: &Option<Envelope>, entry| {
        envelope
            .as_ref()
            .is_none_or(|envelope| search.can_send(envelope, &returned, entry))
    };
    if !fits(&create, subject.step(|entry| &entry.create))
        || !fits(&update, subject.step(|entry| &entry.update))
    {
        return;
    }
    // The paths of a JSON Patch may or may not start with the envelope.
    if bodies.json_patch.is_some() && read.is_some() {
        return;
    }
    if let Some(envelope) = read {
        let undo = Suggestion::at(["read"]).set("unwrap", bodies.read_pointer.as_str());
        bodies
            .reasons
            .push(envelope.reason("the read's response", "left out", &undo));
        bodies.read_pointer += &json_pointer::of(&[&envelope.property.name]);
        bodies.position = envelope.property.schema;
        bodies.object = infer::flat(api, &bodies.position);
    }
    if let Some(envelope) = create {
        let undo = Suggestion::at(["create"]).set("wrap", "");
        bodies
            .reasons
            .push(envelope.reason("the create request", "sent", &undo));
        bodies.envelopes.create_options = envelope.enter(&mut bodies.create);
    }
    if bodies.json_patch.is_some() {
        bodies.update.schema.clone_from(&bodies.create.schema);
    } else if let Some(envelope) = update {
        let undo = Suggestion::at(["update"]).set("wrap", "");
        bodies
            .reasons
            .push(envelope.reason("the update request", "sent", &undo));
        bodies.envelopes.update_options = envelope.enter(&mut bodies.update);
    }
    let writes = [crud.create].into_iter().chain(crud.update);
    let responses = writes.filter_map(|write| search.in_write_response(write, bodies));
    bodies.envelopes.responses = responses.collect();
}

impl Envelope {
    /// Returns the options.
    fn enter(self, request: &mut RequestBody) -> Vec<Property> {
        request.wrap = self.property.name;
        request.schema = Some(self.property.schema);
        self.siblings
    }

    fn reason(&self, body: &str, fate: &str, undo: &Suggestion) -> model::Reason {
        let names = Vec::from_iter(self.siblings.iter().map(|sibling| sibling.name.as_str()));
        let beside = match names.is_empty() {
            true => String::new(),
            false => format!(" ({fate} beside it: `{}`)", names.join("`, `")),
        };
        let name = &self.property.name;
        Fact::NamedEnvelope.because(format!(
            "{body} has the object in `{name}`{beside}; {undo} turns this off"
        ))
    }
}

struct Search<'a> {
    api: &'a Api,
    subject: Subject<'a>,
    crud: &'a Crud<'a>,
}

impl Search<'_> {
    /// The only object in `body` that is named like the resource, unless the mapping has it as an attribute.
    fn in_body(&self, body: &Position) -> Option<Envelope> {
        let outer = self.api.schema(body);
        let holds_object = |property: &Property| {
            let is_generic_union = is_generic(&property.name)
                && matches!(self.api.schema(&property.schema).shape, Shape::Union(_));
            (self.is_named(&property.name) || is_generic_union)
                && !Names::of(self.api, &property.schema).is_empty()
        };
        let (named, siblings): (Vec<_>, Vec<_>) =
            outer.properties().iter().cloned().partition(holds_object);
        let [property] = <[Property; 1]>::try_from(named).ok()?;
        if outer.choice().is_some() || self.is_mapped(&property) {
            return None;
        }
        Some(Envelope { property, siblings })
    }

    fn is_mapped(&self, property: &Property) -> bool {
        decided::names_property(self.subject.entry, &property.name, PropertyPaths::FromAndTo)
    }

    /// Whether `property` is the resource's noun or the end of it, or has more words from its path. For the noun
    /// `static_route` at `/network/static_routes`, these are `staticRoute`, `route` and `network_static_route`.
    fn is_named(&self, property: &str) -> bool {
        let noun = &self.subject.proposal.noun;
        let name = naming::attribute(property).unwrap_or_default();
        let path = &self.crud.create.path;
        let is_qualified = name
            .strip_suffix(&format!("_{noun}"))
            .is_some_and(|start| start.split('_').all(|word| fold(path).contains(word)));
        let collection = infer::fixed_segments(path).pop().unwrap_or_default();
        let is_of_collection =
            [fold(&name), fold(&naming::plural(&name))].contains(&fold(collection));
        fold(&name) == fold(noun)
            || noun.ends_with(&format!("_{name}"))
            || is_qualified
            || is_of_collection
    }

    fn in_request(&self, request: &RequestBody) -> Option<Envelope> {
        if !request.wrap.is_empty() {
            return None;
        }
        let mut envelope = self.in_body(request.schema.as_ref()?)?;
        envelope
            .siblings
            .retain(|sibling| self.is_settable(sibling));
        Some(envelope)
    }

    /// An envelope beside which the response has neither an id, a secret nor a field of the requests:
    /// `{"route": {…}, "request_id": "…"}`, but not `{"route": {…}, "id": 7}`.
    fn in_read(&self, bodies: &Bodies<'_>, create: Option<&Envelope>) -> Option<Envelope> {
        let entry = self.subject.step(|entry| &entry.read);
        let is_mapped = decided::in_operation(entry, &[OperationKey::Unwrap]);
        if is_mapped || self.crud.reading.listed.is_some() || !bodies.read_pointer.is_empty() {
            return None;
        }
        let envelope = self.in_body(&bodies.position)?;
        let names = |schema: Option<&Position>| {
            schema
                .map(|schema| Names::of(self.api, schema))
                .unwrap_or_default()
        };
        let created = names(bodies.create.schema.as_ref());
        let updated = names(bodies.update.schema.as_ref());
        let is_own = |sibling: &Property| {
            created
                .get(&sibling.name)
                .or(updated.get(&sibling.name))
                .is_some()
                || self.is_id_or_secret(sibling)
                || self.is_mapped(sibling)
        };
        let is_field = create.is_none() && created.get(&envelope.property.name).is_some();
        if is_field || envelope.siblings.iter().any(is_own) {
            return None;
        }
        let sent = create.map_or(created, |envelope| {
            Names::of(self.api, &envelope.property.schema)
        });
        let shared = sent.shared(&Names::of(self.api, &envelope.property.schema));
        let is_alone = envelope
            .siblings
            .iter()
            .all(|sibling| is_metadata(&sibling.name) || is_report(&sibling.name));
        let has_most_sent_fields = 2 * shared > sent.len();
        (is_alone || has_most_sent_fields).then_some(envelope)
    }

    fn is_id_or_secret(&self, property: &Property) -> bool {
        own_key(&property.name, &self.subject.proposal.noun).is_some()
            || id::OF_REFERENCES.contains(&property.name.as_str())
            || secrets::is_secret_key(&property.name)
    }

    /// Whether the request's envelope has the fields that are `returned`, and a template can send its options.
    fn can_send(
        &self,
        envelope: &Envelope,
        returned: &Names,
        entry: Option<&OperationMapping>,
    ) -> bool {
        let fields = Names::of(self.api, &envelope.property.schema);
        let options = &envelope.siblings;
        let is_mapped =
            decided::in_operation(entry, &[OperationKey::Wrap, OperationKey::BodyContent])
                || !options.is_empty() && decided::in_operation(entry, &[OperationKey::Body]);
        // A response that also has this property describes a field, unless the object has a field of its own name.
        let name = &envelope.property.name;
        let is_field =
            returned.get(name).is_some() && (fields.get(name).is_none() || !options.is_empty());
        let is_half_returned = 2 * fields.shared(returned) >= fields.len();
        let has_few_options = options.len() <= fields.len();
        !is_mapped
            && !is_field
            && is_half_returned
            && has_few_options
            && options.iter().all(|option| self.is_option(option, &fields))
    }

    /// Whether a template can send `sibling`, such as `"notify": true`. A reference such as `"owner": {"id": 1}` needs
    /// conversions that a template does not apply.
    fn is_option(&self, sibling: &Property, fields: &Names) -> bool {
        let schema = self.api.schema(&sibling.schema);
        let has_objects = schema
            .element()
            .is_some_and(|element| !Names::of(self.api, element).is_empty());
        fields.get(&sibling.name).is_none() && !has_objects && schema.property("id").is_none()
    }

    /// The options beside an envelope that `assembly::pairing` has found, and sends alone.
    fn beside_paired(
        &self,
        write: Option<&Operation>,
        step: fn(&ResourceMapping) -> &Option<OperationMapping>,
    ) -> Vec<Property> {
        let stated = self
            .subject
            .user_entry()
            .and_then(|entry| step(entry).as_ref());
        if let Some(OperationMapping {
            wrap: Some(wrap),
            body: None,
            ..
        }) = self.subject.step(step)
            && !decided::in_operation(stated, &[OperationKey::Wrap])
            && let Some(mut envelope) =
                write.and_then(|write| self.in_body(fields::request(write)?))
            && wrap.trim_start_matches('/') == envelope.property.name
        {
            let fields = Names::of(self.api, &envelope.property.schema);
            envelope.siblings.retain(|sibling| {
                self.is_settable(sibling)
                    && self.is_option(sibling, &fields)
                    && !fold(&sibling.name).ends_with("id")
            });
            return envelope.siblings;
        }
        Vec::new()
    }

    fn is_settable(&self, sibling: &Property) -> bool {
        !infer::is_mask(&sibling.name) && !self.api.schema(&sibling.schema).read_only
    }

    /// The envelope in the response of a create or update: the read's, or one that has far more of the object's fields
    /// than the response's root.
    fn in_write_response(
        &self,
        write: &Operation,
        bodies: &Bodies<'_>,
    ) -> Option<(Position, Property)> {
        let response = write.success()?;
        let envelope = self.in_body(response)?;
        if !bodies
            .write_pointer(self.api, self.crud.reading.call, response)
            .is_empty()
        {
            return None;
        }
        let returned = Names::of(self.api, &bodies.position);
        let shared = |schema| Names::of(self.api, schema).shared(&returned);
        let is_as_read = bodies.read_pointer == json_pointer::of(&[&envelope.property.name]);
        let has_far_more_fields = shared(&envelope.property.schema) > 2 * shared(response);
        let has_object = returned.get(&envelope.property.name).is_none() && has_far_more_fields;
        let has_id_or_secret = envelope
            .siblings
            .iter()
            .any(|sibling| self.is_id_or_secret(sibling));
        (is_as_read || has_object && !has_id_or_secret)
            .then(|| (response.clone(), envelope.property))
    }
}
