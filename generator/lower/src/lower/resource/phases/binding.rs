//! Phase 3, binding: builds the resource with its requests, from their path parameters, envelopes and other parameters.
//!
//! It adds the attributes of parameters, follow-up requests and `members`, and decides which arguments an update can
//! change. The bodies and the identity are final.

use super::addressing::Addressing;
use crate::diagnostic::Sink;
use crate::infer::evidence::values::Values;
use crate::infer::{self, responses};
use crate::lower::attribute::{additional_properties, required_in_tests, undescribed};
use crate::lower::body::envelope;
use crate::lower::context::{Context, Subject};
use crate::lower::decided::{self, OperationKey};
use crate::lower::identity::key_changes::Keys;
use crate::lower::identity::origins::Purpose;
use crate::lower::identity::{Identity, list_match, unbound};
use crate::lower::lifecycle::{destroy, then, update};
use crate::lower::operation::arguments::{self, Parameters};
use crate::lower::operation::bodies::{Bodies, RequestBody};
use crate::lower::operation::crud::Crud;
use crate::lower::operation::{pagination, request, stated_arguments};
use crate::lower::resource;
use crate::mapping::OperationMapping;
use crate::model::{self, AttributeMap, Body, OnDestroy, Operations, Presence, Reason, Resource};
use crate::openapi::{Method, Operation};

/// The results of the first two phases. Its `subject` keeps the entry from before the overrides.
pub struct Binder<'a> {
    pub subject: Subject<'a>,
    pub crud: &'a Crud<'a>,
    pub bodies: &'a Bodies<'a>,
    pub identity: &'a Identity,
}

impl<'a> Binder<'a> {
    /// Builds the resource with its requests, and adds the attributes that their parameters need.
    pub fn resource(
        &self,
        mut attributes: AttributeMap,
        mut reasons: Vec<Reason>,
        sink: &mut Sink,
    ) -> Result<Resource, String> {
        let Self { subject, crud, .. } = *self;
        let shapes = &self.bodies.shapes;
        additional_properties::free_map_keys(&mut attributes);
        if crud.update.is_none() {
            for attribute in attributes.values_mut() {
                attribute.replaces = attribute.presence != Presence::Computed;
            }
        }
        let on_destroy = destroy::decide(subject, crud.create, crud.delete, &mut reasons);
        let delete = crud.delete.filter(|_| on_destroy == OnDestroy::Delete);
        let mut operations = Operations {
            create: self.create(),
            read: Some(self.read()),
            update: crud.update.map(|update| self.update(update)),
            delete: delete.map(|delete| self.request(delete, subject.step(|entry| &entry.delete))),
            list: None,
            then: Vec::new(),
        };
        self.bind_paths(&mut operations, &attributes);
        let compares_parameters = stated_arguments::are_compared(subject, &attributes);
        if !compares_parameters {
            self.match_in_list(&mut operations, &mut attributes, sink)?;
        }
        reasons.extend(list_match::reason(&crud.reading));
        self.addressing().in_queries(&mut operations, &attributes);
        self.parameters(&mut operations, &mut attributes, sink);
        stated_arguments::add(subject, crud.create, &mut attributes);
        if compares_parameters {
            self.match_in_list(&mut operations, &mut attributes, sink)?;
        }
        request::describe_bytes(&operations, &mut attributes);
        undescribed::add_undescribed(
            shapes.create.as_deref(),
            &subject.proposal.noun,
            &mut attributes,
        );
        required_in_tests::note(subject.context.api, shapes, &mut attributes);
        unbound(subject, &operations)?;
        let import = self.identity.import();
        Ok(Resource {
            on_destroy,
            ..resource::draft(subject, attributes, operations, import, reasons)
        })
    }

    pub fn addressing(&self) -> Addressing<'a> {
        Addressing {
            subject: self.subject,
            crud: self.crud,
            bodies: self.bodies,
            identity: self.identity,
        }
    }

    /// The request, whose path [`Self::bind_paths`] fills.
    fn request(&self, operation: &Operation, entry: Option<&OperationMapping>) -> model::Operation {
        let Context { api, servers, .. } = self.subject.context;
        request::lower(api, servers, operation, &Default::default(), entry)
    }

    fn bind_paths(&self, operations: &mut Operations, attributes: &AttributeMap) {
        let Self { subject, crud, .. } = *self;
        let of_read = match crud.reading.listed {
            Some(_) => Purpose::List,
            None => Purpose::Other,
        };
        let of_write = |write: Option<&Operation>| match write {
            Some(write) if std::ptr::eq(write, crud.create) => Purpose::Create,
            _ => Purpose::Write,
        };
        let steps = [
            (
                Some(crud.create),
                subject.step(|entry| &entry.create),
                Purpose::Create,
            ),
            (
                Some(crud.reading.call),
                subject.step(|entry| &entry.read),
                of_read,
            ),
            (
                crud.update,
                subject.step(|entry| &entry.update),
                of_write(crud.update),
            ),
            (
                crud.delete,
                subject.step(|entry| &entry.delete),
                of_write(crud.delete),
            ),
        ];
        let origins = self.identity.origins(subject, crud);
        for ((documented, step, purpose), call) in steps.into_iter().zip(operations.steps_mut()) {
            if let Some((documented, call)) = documented.zip(call) {
                call.path_parameters = origins.bind((documented, step), purpose, attributes);
            }
        }
    }

    fn write(
        &self,
        operation: &Operation,
        body: &RequestBody,
        entry: Option<&OperationMapping>,
    ) -> model::Operation {
        let mut call = self.request(operation, entry);
        request::wrap(&mut call, body.wrap.clone());
        if !decided::in_operation(entry, &[OperationKey::Unwrap])
            && let Some(response) = operation.success()
        {
            let (api, read) = (self.subject.context.api, self.crud.reading.call);
            call.unwraps = self.bodies.write_pointer(api, read, response);
        }
        call
    }

    fn create(&self) -> model::Operation {
        let (api, create) = (self.subject.context.api, self.crud.create);
        let entry = self.subject.step(|entry| &entry.create);
        let mut call = self.write(create, &self.bodies.create, entry);
        if let Some(first) = &self.bodies.batch_pointer {
            call.unwraps = envelope::undocumented(api, create, None) + first;
        } else if call.unwraps.is_empty()
            && !decided::in_operation(entry, &[OperationKey::Unwrap])
            && let Some(response) = create.success()
        {
            call.unwraps = responses::page(api, response, &self.bodies.object).unwrap_or_default();
        }
        call
    }

    fn read(&self) -> model::Operation {
        let mut call = self.request(self.crud.reading.call, self.subject.step(|one| &one.read));
        request::wrap(&mut call, String::new());
        call.unwraps.clone_from(&self.bodies.read_pointer);
        call.answers = self.crud.raw_response.and_then(request::whole);
        call
    }

    fn update(&self, update: &Operation) -> model::Operation {
        let entry = self.subject.step(|entry| &entry.update);
        let mut call = self.write(update, &self.bodies.update, entry);
        if let Some(response) = update.success().filter(|_| call.unwraps.is_empty())
            && self.bodies.values.as_ref().is_some_and(Values::is_bulk)
        {
            let api = self.subject.context.api;
            call.unwraps = infer::elements(api, response)
                .map(|(list, _)| list + "/0")
                .unwrap_or_default();
        }
        // A form posted to an object changes only the fields that it has.
        if call.body == Body::ByMethod
            && update.method == Method::Post
            && update.path != self.crud.create.path
            && update.body().is_some_and(|body| body.is_form())
        {
            call.body = Body::Changed;
        }
        call
    }

    fn match_in_list(
        &self,
        operations: &mut Operations,
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) -> Result<(), String> {
        let (subject, reading) = (self.subject, &self.crud.reading);
        let (Some(read), Some(_)) = (&mut operations.read, &reading.listed) else {
            return Ok(());
        };
        pagination::of_lookup(subject.context.api, reading.call, subject.entry, read);
        let entry = subject.step(|entry| &entry.read);
        let (element, bound) = (&self.bodies.object, &self.identity.bound);
        read.among = list_match::among(
            reading,
            element,
            attributes,
            bound,
            (entry, self.bodies.is_assumed, sink),
        )?;
        list_match::keys(reading, &read.among, attributes);
        Ok(())
    }

    /// Binds query, header and cookie parameters, and adds the operations of `then`.
    fn parameters(
        &self,
        operations: &mut Operations,
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) {
        let Self { subject, crud, .. } = *self;
        let (context, read) = (subject.context, crud.reading.call);
        let parameters = Parameters::of(subject);
        let following = then::used(context.api, subject.entry)
            .into_iter()
            .map(|index| &context.api.operations[index]);
        let steps = [Some(crud.create), crud.update, crud.delete, Some(read)];
        let used: Vec<_> = steps.into_iter().flatten().chain(following).collect();
        // The mapping may also name parameters of the list, for its data source.
        let list = context.operation(subject.proposal.list);
        parameters.report(&[&used, list.as_slice()].concat(), sink);
        let names = parameters.names(&used, attributes, sink);
        parameters.bind(crud.create, &mut operations.create, attributes, &names);
        if let Some(call) = &mut operations.read {
            if crud.reading.listed.is_some() {
                parameters.leave_filters_empty(read, call);
            }
            parameters.bind(read, call, attributes, &names);
        }
        if let (Some(update), Some(call)) = (crud.update, &mut operations.update) {
            let update = (update, subject.step(|entry| &entry.update));
            let patch = self.bodies.json_patch.as_ref();
            update::settle(&parameters, update, patch, call, attributes, &names, sink);
        }
        if let (Some(delete), Some(call)) = (crud.delete, &mut operations.delete) {
            parameters.bind(delete, call, attributes, &names);
        }
        arguments::settle(operations, attributes);
        let follow_ups = then::FollowUps {
            subject,
            parameters,
            read,
            read_schema: &self.bodies.position,
            parts: &self.bodies.parts,
            shapes: &self.bodies.shapes,
            names: &names,
            bound: &self.identity.bound,
            origins: self.identity.origins(subject, crud),
            keys: &Keys::of(self.identity, operations.read.as_ref()),
        };
        follow_ups.lower(operations, attributes, sink);
    }
}
