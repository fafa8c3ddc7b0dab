//! Finds the envelopes that are named like the resource, also around a union or beside options, as in
//! `{"route": {…}, "notify": true}`.

mod options;

pub use self::options::Envelopes;

use super::bodies::{Bodies, RequestBody};
use super::crud::Crud;
use crate::infer::evidence::fields::{self, Names, own_key};
use crate::infer::{self, json_pointer};
use crate::lower::context::Subject;
use crate::lower::field::secrets;
use crate::mapping::version::Rule;
use crate::mapping::{Id, OperationMapping, ResourceMapping};
use crate::model::{self, Body, Fact};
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
    if !subject.context.mapping.follows(Rule::NamedEnvelopes) || subject.proposal.is(Fact::WholeSet)
    {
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
        .map_or(&bodies.position, |one| &one.property.schema);
    let returned = Names::of(api, object);
    let fits = |envelope: &Option<Envelope>, entry| {
        envelope
            .as_ref()
            .is_none_or(|one| search.can_send(one, &returned, entry))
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
        let names = Vec::from_iter(self.siblings.iter().map(|one| one.name.as_str()));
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
        let holds_object = |one: &Property| {
            let is_generic_union = is_generic(&one.name)
                && matches!(self.api.schema(&one.schema).shape, Shape::Union(_));
            (self.is_named(&one.name) || is_generic_union)
                && !Names::of(self.api, &one.schema).is_empty()
        };
        let (named, siblings): (Vec<_>, Vec<_>) =
            outer.properties().iter().cloned().partition(holds_object);
        let [property] = <[Property; 1]>::try_from(named).ok()?;
        if outer.choice().is_some()
            || self
                .subject
                .entry
                .is_some_and(|entry| mentions(entry, &property.name))
        {
            return None;
        }
        Some(Envelope { property, siblings })
    }

    /// Whether `property` is the resource's noun or the end of it, or has more words from its path.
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
        envelope.siblings.retain(|one| self.is_settable(one));
        Some(envelope)
    }

    /// An envelope beside which the response has neither an id, a secret nor a field of the requests.
    fn in_read(&self, bodies: &Bodies<'_>, create: Option<&Envelope>) -> Option<Envelope> {
        let is_mapped = self
            .subject
            .step(|entry| &entry.read)
            .is_some_and(|read| read.unwrap.is_some());
        if is_mapped || self.crud.reading.listed.is_some() || !bodies.read_pointer.is_empty() {
            return None;
        }
        let envelope = self.in_body(&bodies.position)?;
        let names = |schema: Option<&Position>| {
            schema
                .map(|one| Names::of(self.api, one))
                .unwrap_or_default()
        };
        let created = names(bodies.create.schema.as_ref());
        let updated = names(bodies.update.schema.as_ref());
        let is_own = |one: &Property| {
            created.get(&one.name).or(updated.get(&one.name)).is_some()
                || self.is_id_or_secret(one)
                || self
                    .subject
                    .entry
                    .is_some_and(|entry| mentions(entry, &one.name))
        };
        let is_field = create.is_none() && created.get(&envelope.property.name).is_some();
        if is_field || envelope.siblings.iter().any(is_own) {
            return None;
        }
        let sent = create.map_or(created, |one| Names::of(self.api, &one.property.schema));
        let shared = sent.shared(&Names::of(self.api, &envelope.property.schema));
        let is_alone = envelope
            .siblings
            .iter()
            .all(|one| is_metadata(&one.name) || is_report(&one.name));
        (is_alone || 2 * shared > sent.len()).then_some(envelope)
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
        let is_mapped = entry.is_some_and(|entry| {
            entry.wrap.is_some()
                || matches!(entry.body, Some(Body::Fixed(_) | Body::Only(_)))
                || entry.body.is_some() && !envelope.siblings.is_empty()
        });
        let name = &envelope.property.name;
        !is_mapped
            && (returned.get(name).is_none()
                || fields.get(name).is_some() && envelope.siblings.is_empty())
            && 2 * fields.shared(returned) >= fields.len()
            && envelope.siblings.len() <= fields.len()
            && envelope
                .siblings
                .iter()
                .all(|one| self.is_option(one, &fields))
    }

    /// A reference is none, because it gets conversions that a template does not apply.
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
            && stated.is_none_or(|entry| entry.wrap.is_none())
            && let Some(mut envelope) =
                write.and_then(|write| self.in_body(fields::request(write)?))
            && wrap.trim_start_matches('/') == envelope.property.name
        {
            let fields = Names::of(self.api, &envelope.property.schema);
            envelope.siblings.retain(|one| {
                self.is_settable(one)
                    && self.is_option(one, &fields)
                    && !fold(&one.name).ends_with("id")
            });
            return envelope.siblings;
        }
        Vec::new()
    }

    fn is_settable(&self, sibling: &Property) -> bool {
        !infer::is_mask(&sibling.name) && !self.api.schema(&sibling.schema).read_only
    }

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
        let has_object = returned.get(&envelope.property.name).is_none()
            && shared(&envelope.property.schema) > 2 * shared(response);
        let has_more = envelope
            .siblings
            .iter()
            .any(|one| self.is_id_or_secret(one));
        (is_as_read || has_object && !has_more).then(|| (response.clone(), envelope.property))
    }
}

/// Whether an attribute or a property path in the entry starts with `property`.
fn mentions(entry: &ResourceMapping, property: &str) -> bool {
    let ids = match entry.identity.id.as_ref().map(|id| &id.value) {
        Some(Id::Attributes(names)) => &names[..],
        _ => &[],
    };
    let places = entry
        .attributes
        .values()
        .flat_map(|one| one.from.iter().chain(&one.to));
    let mut paths = entry.attributes.keys().chain(places).chain(ids);
    paths.any(|path| {
        path.trim_start_matches('/')
            .split(['.', '/'])
            .next()
            .map(fold)
            == Some(fold(property))
    })
}
