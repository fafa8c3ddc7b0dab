//! The bodies pass: finds the object's schema in each request and response of a resource, without envelopes.

use super::crud::Crud;
use super::further_reads::{self, Part};
use super::named_envelopes::{self, Envelopes};
use super::{list_bodies, placed_values, query_values, tasks};
use crate::diagnostic::Sink;
use crate::infer::evidence::values::Values;
use crate::infer::{self, json_pointer, responses, whole_set};
use crate::lower::attribute::examples;
use crate::lower::body::bare_list::BareList;
use crate::lower::body::located::{Located, Search};
use crate::lower::body::{assumed, envelope, template, unsupported, untyped};
use crate::lower::context::Subject;
use crate::lower::decided::{self, OperationKey};
use crate::lower::field::compatibility;
use crate::lower::field::per_body::Shapes;
use crate::mapping::OperationMapping;
use crate::model::{AttributeMap, Body, Fact, Reason};
use crate::openapi::{Api, Envelope, Method, Operation, Property, Schema, Shape};
use crate::source::Position;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The bodies of one resource.
pub struct Bodies<'a> {
    /// The names that identify the object inside an envelope.
    pub inside: infer::Inside<'a>,
    pub create: RequestBody,
    pub update: RequestBody,
    /// JSON Pointer to the object in the read response.
    pub read_pointer: String,
    /// Where the document describes that object.
    pub position: Position,
    /// Its schema, a union as one object.
    pub object: Rc<Schema>,
    /// JSON Pointer to the object in the response of a batch create.
    pub batch_pointer: Option<String>,
    /// The property with the operations, if the update takes a JSON Patch; empty for the whole body.
    pub json_patch: Option<String>,
    /// Where the update takes its values, if `infer::evidence` chose that operation.
    pub values: Option<Values>,
    pub shapes: Shapes,
    /// The reads after the main one. `shapes.read` includes their properties.
    pub parts: Vec<Part<'a>>,
    /// Set if the object is a list of other objects, and is written as their ids.
    pub whole_set: Option<whole_set::Ids>,
    /// Variants of the bodies that are not objects, and the candidates for the object.
    pub reasons: Vec<Reason>,
    /// Set if the read response is a list that stands for one attribute.
    bare_list: Option<BareList>,
    /// Whether the envelope was found by the request's fields instead of by its name.
    is_located: bool,
    /// Whether the document leaves the read response open, so that `object` is assumed.
    pub is_assumed: bool,
    pub envelopes: Envelopes,
}

/// The object in a request.
#[derive(Default)]
pub struct RequestBody {
    /// The envelope's property or JSON Pointer; empty without one.
    pub wrap: String,
    pub(super) schema: Option<Position>,
}

impl RequestBody {
    /// The update's object at the location in `values`, unless an envelope is already known.
    fn placed(self, values: Option<&Values>, create: &Self) -> Self {
        let (wrap, schema) = match values {
            Some(Values::Body { pointer, schema }) if self.wrap.is_empty() => {
                let name = pointer
                    .strip_prefix('/')
                    .filter(|name| !name.contains(['/', '~']) && *name != "0");
                (name.unwrap_or(pointer).to_owned(), Some(schema.clone()))
            }
            Some(Values::Undocumented) => (create.wrap.clone(), create.schema.clone()),
            _ => return self,
        };
        Self { wrap, schema }
    }
}

impl<'a> Bodies<'a> {
    /// Finds the envelopes and the object's schemas, adapts them to the mapping's templates and further reads, and
    /// reports unmatched `wrap` and `unwrap` keys. Fails if the read returns no object.
    pub fn of(subject: Subject<'a>, crud: &Crud<'_>, sink: &mut Sink) -> Result<Self, String> {
        let (api, proposal, read) = (subject.context.api, subject.proposal, crud.reading.call);
        let own_read = subject.step(|entry| &entry.read);
        envelope::report(api, crud.create, subject.step(|entry| &entry.create), sink);
        envelope::report(api, read, own_read, sink);
        if let Some(update) = crud.update {
            envelope::report(api, update, subject.step(|entry| &entry.update), sink);
        }

        let inside = infer::inside(api, proposal);
        let (read_pointer, position) = crud
            .reading
            .listed
            .clone()
            .unwrap_or_else(|| envelope::response(api, &crud.response, &inside, own_read));
        let (read_pointer, position) = crud.keep_own_field(subject, read_pointer, position);
        let (create, batch_pointer) = create_request(subject, crud.create, &inside, &position);
        let located = locate(subject, crud, &create, (&read_pointer, &position));
        let (read_pointer, position) = match &located.inner {
            Some(inner) => (read_pointer + &inner.pointer(), inner.schema.clone()),
            None => (read_pointer, position),
        };
        let (update, json_patch) = crud
            .update
            .map(|update| update_request(subject, update, &inside, &create))
            .unwrap_or_default();
        let values = placed_values::of_update(subject, crud).filter(|_| json_patch.is_none());
        let update = update.placed(values.as_ref(), &create);
        let dropped =
            |call, verb, schema| unsupported::non_object_variants(api, call, verb, schema);
        let mut reasons = dropped(crud.create, "takes", create.schema.as_ref());
        if let Some(operation) = crud.update {
            reasons.extend(dropped(operation, "takes", update.schema.as_ref()));
        }
        reasons.extend(dropped(read, "returns", Some(&position)));
        reasons.extend(located.reason);
        let mut bodies = Self {
            is_located: located.inner.is_some(),
            is_assumed: false,
            object: infer::flat(api, &position),
            shapes: Shapes::default(),
            parts: Vec::new(),
            whole_set: None,
            inside,
            create,
            update,
            read_pointer,
            position,
            batch_pointer,
            json_patch,
            values,
            reasons,
            bare_list: None,
            envelopes: Envelopes::default(),
        };
        named_envelopes::enter(subject, crud, &mut bodies);
        list_bodies::enter(subject, crud, &mut bodies);
        query_values::follow(subject, crud, &mut bodies);
        bodies.shapes = bodies.schemas(subject, crud);
        bodies.envelopes.add_options(api, &mut bodies.shapes);
        placed_values::reshape(subject, crud, bodies.values.as_ref(), &mut bodies.shapes);
        bodies.follow_templates(subject, crud);
        if proposal.is(Fact::WholeSet) {
            bodies.read_as_sent(api, crud);
        }
        if crud.reading.listed.is_none() && !read.path.ends_with('}') {
            bodies.bare_list =
                BareList::wrap(api, &mut bodies.shapes, &bodies.position, &proposal.noun);
            if let (Some(_), Some(object)) = (&bodies.bare_list, &bodies.shapes.read) {
                bodies.object = Rc::clone(object);
            }
        }

        if bodies.read_pointer.is_empty()
            && !decided::in_operation(own_read, &[OperationKey::Unwrap])
        {
            let resource = (subject.entry_name(), &bodies.shapes);
            envelope::warn_possible_envelope(
                api,
                (read, &bodies.position),
                &proposal.noun,
                resource,
                sink,
            );
        }
        bodies.parts = further_reads::merge(subject, &mut bodies.shapes, sink);
        if bodies.parts.is_empty() {
            bodies.assume_untyped(subject, crud);
        }
        bodies.is_assumed |= assumed::response(api, own_read).is_some();
        match bodies.object.shape {
            Shape::Object(_) => Ok(bodies),
            _ => Err(format!(
                "its GET returns {}",
                unsupported::describe_non_object(&bodies.object)
            )),
        }
    }

    /// Points the attribute of a bare list at the whole body, and marks those that an untyped response may lack.
    pub fn adjust(&self, attributes: &mut AttributeMap) {
        if let Some(list) = &self.bare_list {
            list.place(attributes);
        }
        if self.is_assumed {
            untyped::mark(attributes);
        }
    }

    /// Gives the requests the properties that their templates send.
    fn follow_templates(&mut self, subject: Subject<'_>, crud: &Crud<'_>) {
        let stated = |operation,
                      entry: Option<&OperationMapping>,
                      known: &Shapes,
                      object: &Option<Rc<Schema>>,
                      echoes| {
            let entry = entry.filter(|entry| entry.template().is_some())?;
            template::Request {
                api: subject.context.api,
                operation,
                entry,
                known,
                echoes,
            }
            .schema(object.as_ref())
        };
        let shapes = &mut self.shapes;
        let responses = Shapes {
            read: shapes.read.clone(),
            ..Shapes::default()
        };
        let create = stated(
            crud.create,
            subject.step(|entry| &entry.create),
            &responses,
            &shapes.create,
            false,
        );
        shapes.create = create.or(shapes.create.take());
        let known = Shapes {
            create: shapes.create.clone(),
            ..responses
        };
        let update = crud.update.and_then(|update| {
            stated(
                update,
                subject.step(|entry| &entry.update),
                &known,
                &shapes.update,
                true,
            )
        });
        shapes.update = update.or(shapes.update.take());
    }

    /// Reads the requests' fields from a response that may be any object.
    fn assume_untyped(&mut self, subject: Subject<'_>, crud: &Crud<'_>) {
        let api = subject.context.api;
        let created = crud.create.success().map(|schema| infer::flat(api, schema));
        let id = created.as_ref().and_then(|one| one.property("id"));
        // A list element is matched by its properties, so those must not be assumed.
        let applies = crud.reading.listed.is_none() && crud.raw_response.is_none();
        self.is_assumed = applies && crud.reading.call.success().is_none();
        if let Some(object) = untyped::assumed(api, &self.shapes, id).filter(|_| applies) {
            self.shapes.read = Some(Rc::clone(&object));
            (self.object, self.is_assumed) = (object, true);
        }
    }

    /// The object in a write's `response`, if that has the same envelope as [`locate`] found in the read's.
    fn as_located(&self, api: &Api, response: &Position) -> Option<Position> {
        json_pointer::schema_at(api, response, &self.read_pointer).filter(|_| self.is_located)
    }

    /// Uses the request schema as the response schema of a whole set, whose real response lists other objects.
    fn read_as_sent(&mut self, api: &Api, crud: &Crud<'_>) {
        self.whole_set = whole_set::ids(api, crud.create, crud.reading.call);
        if let (Some(_), Some(request)) = (&self.whole_set, &self.shapes.create) {
            self.object = Rc::clone(request);
            self.read_pointer.clear();
            (self.shapes.read, self.shapes.created) = (Some(Rc::clone(request)), None);
        }
    }

    /// The attributes that hold the whole response of a further read. The mapping asks for them, so they are no noise.
    pub fn named_parts(&self, attributes: &AttributeMap) -> BTreeSet<String> {
        let whole = self
            .parts
            .iter()
            .filter(|part| part.properties().len() == 1);
        whole.flat_map(|part| part.attributes(attributes)).collect()
    }

    /// The object's schema in each body, with that body's example.
    fn schemas(&self, subject: Subject<'_>, crud: &Crud<'_>) -> Shapes {
        let api = subject.context.api;
        let request = |body: &RequestBody, media| {
            let schema = body.schema.as_ref().map(|schema| infer::flat(api, schema));
            examples::of_body(api, schema, media, &json_pointer::normalize(&body.wrap))
        };
        let response = crud.reading.call.answer();
        let mut shapes = Shapes {
            create: request(&self.create, crud.create.body()),
            update: request(&self.update, crud.update.and_then(Operation::body)),
            created: self.created(subject, crud),
            read: examples::of_body(api, Some(self.object.clone()), response, &self.read_pointer),
        };
        if crud
            .create
            .body()
            .is_some_and(|body| body.is_form() || body.name.starts_with("multipart/"))
        {
            compatibility::type_form_fields(api, &mut shapes);
        }
        shapes
    }

    /// The object in the create response, if it is the one that a read returns.
    fn created(&self, subject: Subject<'_>, crud: &Crud<'_>) -> Option<Rc<Schema>> {
        let (api, entry) = (subject.context.api, subject.step(|entry| &entry.create));
        let response = crud.create.success()?;
        if tasks::in_place_of_object(subject.context, crud.create, &self.object).is_some() {
            return None;
        }
        let named = self
            .envelopes
            .of_response(response)
            .map(|one| one.schema.clone());
        let is_unwrap_mapped = decided::in_operation(entry, &[OperationKey::Unwrap]);
        let (pointer, created) = match named.or_else(|| self.as_located(api, response)) {
            Some(object) if !is_unwrap_mapped => (self.read_pointer.clone(), object),
            _ => envelope::response(api, response, &self.inside, entry),
        };
        // The envelope of a list is no evidence for that of one object.
        let is_comparable = crud.reading.listed.is_none() && !is_unwrap_mapped;
        if is_comparable && pointer != self.read_pointer {
            return None;
        }
        let created = infer::flat(api, &created);
        let is_read = |property: &Property| self.object.property(&property.name).is_some();
        created.properties().iter().any(is_read).then_some(created)
    }

    /// JSON Pointer to the object in the `response` of a create or update.
    pub fn write_pointer(&self, api: &Api, read: &Operation, response: &Position) -> String {
        if let Some(envelope) = self.envelopes.of_response(response) {
            return json_pointer::of(&[&envelope.name]);
        }
        let (outer, payload) =
            infer::payload(api, response).unwrap_or_else(|| (String::new(), response.clone()));
        match &api.schema(&payload).shape {
            _ if self.as_located(api, response).is_some() => self.read_pointer.clone(),
            Shape::Array(_) if self.bare_list.is_some() => outer,
            Shape::Array(Some(element)) => format!(
                "{outer}/0{}",
                infer::unwrap_part(api, element, &self.inside).0
            ),
            _ if responses::is_empty_envelope(api, response, read, &self.read_pointer) => {
                self.read_pointer.clone()
            }
            _ => responses::of_write(api, response, &self.inside, &self.object),
        }
    }
}

/// Looks for the object below the `known` location, unless the mapping specifies where it is.
fn locate(
    subject: Subject<'_>,
    crud: &Crud<'_>,
    create: &RequestBody,
    known: (&str, &Position),
) -> Located {
    let context = subject.context;
    let is_mapped = matches!(context.api.envelope, Some(Envelope::Documented(_)))
        || decided::in_operation(subject.step(|entry| &entry.read), &[OperationKey::Unwrap]);
    let applies =
        !is_mapped && crud.reading.listed.is_none() && !subject.proposal.is(Fact::WholeSet);
    let search = Search {
        api: context.api,
        noun: &subject.proposal.noun,
        entry: subject.entry,
        collections: &context.objects.collections,
        is_item: (crud.reading.call.path.trim_end_matches('/')).ends_with('}'),
    };
    let request = create.schema.as_ref().filter(|_| applies);
    request.map_or_else(Located::default, |request| search.run(request, known))
}

/// The create request, and [`Bodies::batch_pointer`].
fn create_request(
    subject: Subject<'_>,
    create: &Operation,
    inside: &infer::Inside<'_>,
    object: &Position,
) -> (RequestBody, Option<String>) {
    let (api, entry) = (subject.context.api, subject.step(|entry| &entry.create));
    let (wrap, schema) = envelope::request(api, create, inside, entry);
    let schema = envelope::whole_body(api, subject.entry, create, entry).or(schema);
    let schema = schema.map(|schema| super::crud::single_variant(subject, schema));
    let batch = |body: Option<&Position>| responses::batch(api, body?, object);
    if wrap.is_empty()
        && entry.is_none()
        && create.method == Method::Post
        && let Some(wrap) = batch(schema.as_ref())
        && let Some(pointer) = batch(create.success())
    {
        let schema = Some(object.clone());
        return (RequestBody { wrap, schema }, Some(pointer));
    }
    (RequestBody { wrap, schema }, None)
}

/// The update request, and [`Bodies::json_patch`].
fn update_request(
    subject: Subject<'_>,
    update: &Operation,
    inside: &infer::Inside<'_>,
    create: &RequestBody,
) -> (RequestBody, Option<String>) {
    let (api, entry) = (subject.context.api, subject.step(|entry| &entry.update));
    let created = create
        .schema
        .as_ref()
        .map(|schema| infer::flat(api, schema));
    let mut json_patch = json_patch(api, update, entry, created.as_ref());
    // Users of a released provider may write SCIM's operations themselves.
    json_patch.take_if(|property| {
        let is_stated = decided::in_operation(entry, &[OperationKey::Body]);
        !is_stated && !property.is_empty() && subject.context.objects.pinned.had("", property)
    });
    let (wrap, schema) = match json_patch {
        // A JSON Patch can change whatever the create takes.
        Some(_) => (String::new(), create.schema.clone()),
        None => envelope::request_of_update(api, update, inside, entry, created.as_deref()),
    };
    let whole_body =
        envelope::whole_body(api, subject.entry, update, entry).filter(|_| json_patch.is_none());
    let schema = whole_body.or(schema);
    (RequestBody { wrap, schema }, json_patch)
}

/// The property that has the patch operations, if the update takes a JSON Patch.
pub fn json_patch(
    api: &Api,
    update: &Operation,
    entry: Option<&OperationMapping>,
    create: Option<&Rc<Schema>>,
) -> Option<String> {
    let wrap = entry.and_then(|entry| entry.wrap.clone());
    match entry.and_then(|entry| entry.body.as_ref()) {
        Some(Body::JsonPatch) => Some(wrap.unwrap_or_default()),
        Some(_) => None,
        None => infer::commands(api, update, |name| {
            create.is_some_and(|create| create.property(name).is_some())
        }),
    }
}
