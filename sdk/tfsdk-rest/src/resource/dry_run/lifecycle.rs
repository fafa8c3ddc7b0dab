//! Walks a sample object through its lifecycle, and collects the request of each declared operation.
//!
//! | Step | Requests |
//! | --- | --- |
//! | Create | The create, the lookup, the follow-up requests, and those for one element of each collection |
//! | Read | The read and the further reads |
//! | Update | The update of every argument except the id, and its follow-up requests |
//! | Removal, on its own | The update without the optional arguments, and its follow-up requests |
//! | Destroy | The delete with the requests around it, or the update that resets the object |
//! | List | Its first page |
//!
//! Nothing is sent. The *arguments* of a request fill its path and query. Its *content* (configuration, plan and prior
//! state) gives the [`Decision`] from which its body is built.

use super::build::build;
use super::{Purpose, SampleRequest, created_sample};
use crate::convergence::ignored::Ignored;
use crate::declaration::{Attribute, Kind, OnDestroy, Operation, Presence, When};
use crate::exchange::further_reads;
use crate::hooks::{Expressions, Known, Owner, Transforms};
use crate::resource::create::singleton;
use crate::resource::members::{self, Edit};
use crate::resource::update::decide;
use crate::resource::write::{self, follow_ups};
use crate::resource::{RestResource, delete, switches};
use crate::value::sample::{self, Version};
use crate::value::{configured, elements, member, put};
use crate::wire;
use crate::wire::request::{Content, Decision, Source, encoded};
use tfsdk::Value;
use tfsdk::value::json::Json;

pub(super) fn requests(resource: &RestResource, expressions: Expressions) -> Vec<SampleRequest> {
    let declaration = resource.declaration;
    let mut run = Run::new(resource, expressions);
    run.create();
    run.read();
    run.update();
    run.delete();
    run.without_body(Purpose::List, declaration.binding.list.as_ref());
    run.requests
}

pub(super) fn removal(resource: &RestResource, expressions: Expressions) -> Vec<SampleRequest> {
    let mut run = Run::new(resource, expressions);
    run.removal();
    run.requests
}

/// The plan for `object` once the configuration has only its required arguments, and those that force replacement.
fn without_optional(attributes: &'static [Attribute], object: &Value) -> Value {
    let mut plan = object.clone();
    let in_place = |one: &&Attribute| one.is_argument() && !one.replaces && !one.write_only;
    for attribute in attributes.iter().filter(in_place) {
        let own = member(object, attribute.name);
        let is_removable = attribute.presence == Presence::Optional
            || attribute.is_removable()
            || attribute.provider_default().is_some();
        let planned = match attribute.kind {
            _ if is_removable && !attribute.is_form() => {
                configured(attribute, &Value::Null).into_owned()
            }
            Kind::Object(members) if !own.is_null() => without_optional(members, own),
            _ => continue,
        };
        put(&mut plan, attribute.name, planned);
    }
    plan
}

struct Run<'a> {
    resource: &'a RestResource,
    expressions: Expressions,
    /// The object as created.
    state: Value,
    requests: Vec<SampleRequest>,
}

impl<'a> Run<'a> {
    fn new(resource: &'a RestResource, expressions: Expressions) -> Self {
        Self {
            resource,
            expressions,
            state: created_sample(resource.declaration.attributes),
            requests: Vec::new(),
        }
    }

    fn create(&mut self) {
        let (declaration, state) = (self.resource.declaration, self.state.clone());
        let mut plan = state.clone();
        let (binding, attributes) = (declaration.binding, declaration.attributes.iter());
        for computed in attributes.filter(|attribute| attribute.presence == Presence::Computed) {
            put(&mut plan, computed.name, Value::unknown());
        }
        // The provider reads a singleton first, for the id that its create needs.
        for name in singleton::ids_from_read(declaration) {
            put(&mut plan, name, member(&state, name).clone());
        }
        let content = Some(Content::of_arguments(&plan));
        self.push(Purpose::Create, binding.create.as_ref(), &plan, content);
        let no_body = None;
        self.push(Purpose::Find, binding.find, &plan, no_body);
        // The requests after the create update an object that has no prior state.
        let created = Content::update(&state, &state, &Value::Null);
        self.follow_ups(When::Create, &state, created);
        for attribute in declaration.attributes {
            self.object_requests(attribute);
            self.scalar_requests(attribute, created);
        }
    }

    /// The requests that add and remove the sample's elements, if `attribute` is a set of scalars with such operations,
    /// as `PUT` and `DELETE /drinks/7/tags/{tag}` are.
    fn scalar_requests(&mut self, attribute: &'static Attribute, created: Content<'_>) {
        let (declaration, state) = (self.resource.declaration, self.state.clone());
        for element in elements(member(&state, attribute.name)) {
            for (edit, purpose) in [
                (Edit::Add, Purpose::Add(attribute.name)),
                (Edit::Remove, Purpose::Remove(attribute.name)),
            ] {
                let operation = members::scalar_operation(declaration, attribute, edit);
                let arguments = edit.arguments(&state, attribute, element);
                let decision =
                    write::decision(declaration, created).of_element(&state, attribute, element);
                self.push(purpose, operation, &arguments, Some(decision.content()));
            }
        }
    }

    /// The requests that add, change and remove one sample element, if `attribute` is a list of objects with such
    /// operations. `POST /drinks/7/toppings` and `DELETE /drinks/7/toppings/{name}` are two.
    fn object_requests(&mut self, attribute: &'static Attribute) {
        let Some(list) = members::list::object_list(self.resource.declaration, attribute) else {
            return;
        };
        let (name, members) = (attribute.name, list.members());
        let created = created_sample(members);
        let is_updatable =
            |member: &Attribute| list.can_update(member) && member.name != list.key.name;
        let planned = sample::object(members, Version::Changed, &is_updatable);
        // The sample serves as both configuration and plan. An add and a removal have all its values, and a change the new ones.
        let whole = list.full_write(&created, &created);
        let change = Decision::of(members, Content::update(&planned, &planned, &created));
        let parent = write::decision(self.resource.declaration, Content::unchanged(&self.state));
        for (purpose, request, decision) in [
            (Purpose::Add(name), Some(&list.add), whole.clone()),
            (Purpose::Change(name), list.update.as_ref(), change),
            (Purpose::Remove(name), Some(&list.remove), whole),
        ] {
            if let Some(request) = request {
                // The request is built as one of the parent, whose placeholder stands for this element.
                let element = request.element(decision);
                let arguments = list.arguments(&self.state, request, &element);
                let decision = parent.of_object(&self.state, element);
                self.push_decided(
                    purpose,
                    Some(request.operation),
                    &arguments,
                    Some(&decision),
                );
            }
        }
    }

    fn read(&mut self) {
        let declaration = self.resource.declaration;
        self.without_body(Purpose::Read, declaration.binding.read.as_ref());
        // Further reads return the attributes that the main read lacks.
        for read in further_reads::of(declaration) {
            let purpose = Purpose::FurtherRead(further_reads::supplied(read));
            self.without_body(purpose, Some(read));
        }
    }

    fn update(&mut self) {
        let (declaration, prior) = (self.resource.declaration, self.state.clone());
        let identity = wire::identity(self.resource.declaration);
        let is_updatable = |attribute: &Attribute| !identity.contains(&attribute.name);
        let plan = sample::object(declaration.attributes, Version::Changed, &is_updatable);
        let content = Content::update(&plan, &plan, &prior);
        let arguments = decide::update_arguments(self.resource.declaration, content);
        let update = declaration.binding.update.as_ref();
        self.push(Purpose::Update, update, &arguments, Some(content));
        self.follow_ups(When::Update, &arguments, content);
    }

    /// Takes the steps of a real update, which also choose the value that clears each argument.
    fn removal(&mut self) {
        let (declaration, prior) = (self.resource.declaration, self.state.clone());
        let mut plan = without_optional(declaration.attributes, &prior);
        for key in wire::identity(declaration) {
            put(&mut plan, key, member(&prior, key).clone());
        }
        let content = Content::update(&plan, &plan, &prior);
        let decision = decide::decide(self.resource, content, Ignored::new());
        let arguments = decide::update_arguments(declaration, content);
        let requests = decide::update_requests(self.resource, &decision);
        let memory = self.resource.memory();
        for operation in requests.operations() {
            let removal = decide::removal_by(declaration, operation, &memory, &prior);
            let clearing = decision.clearing(removal.first(decision.content().plan));
            self.push_decided(
                Purpose::Update,
                Some(operation),
                &arguments,
                Some(&clearing),
            );
        }
    }

    fn delete(&mut self) {
        let (declaration, state) = (self.resource.declaration, self.state.clone());
        let (binding, unchanged) = (declaration.binding, Content::unchanged(&state));
        match binding.on_destroy {
            OnDestroy::Delete => {
                self.follow_ups(When::BeforeDelete, &state, unchanged);
                let delete = binding.delete.as_ref();
                self.push(Purpose::Delete, delete, &state, Some(unchanged));
                self.follow_ups(When::Delete, &state, unchanged);
            }
            OnDestroy::Reset(values) => {
                let plan = delete::with_values(self.resource.declaration, &state, values);
                let content = Some(Content::update(&plan, &plan, &state));
                self.push(Purpose::Delete, binding.update.as_ref(), &state, content);
            }
            OnDestroy::Forget | OnDestroy::Error => {}
        }
    }

    /// The follow-up requests at `when`. One with a declared effect (`sets` in the mapping) gets the values that it sets.
    fn follow_ups(&mut self, when: When, arguments: &Value, content: Content<'_>) {
        for operation in follow_ups::requests_around(self.resource.declaration, when) {
            let switched = switches::sample_of_switch(self.resource, operation, arguments);
            let (arguments, content) = match &switched {
                Some(values) => (values, Content::update(values, values, content.prior)),
                None => (arguments, content),
            };
            self.push(
                Purpose::Then(when),
                Some(operation),
                arguments,
                Some(content),
            );
        }
    }

    fn without_body(&mut self, purpose: Purpose, operation: Option<&'static Operation>) {
        self.push(purpose, operation, &self.state.clone(), None);
    }

    /// Adds the request of `operation`, if the resource has it. `arguments` fill its path and query, and `content` its body.
    fn push(
        &mut self,
        purpose: Purpose,
        operation: Option<&'static Operation>,
        arguments: &Value,
        content: Option<Content<'_>>,
    ) {
        let decision = content.map(|content| write::decision(self.resource.declaration, content));
        self.push_decided(purpose, operation, arguments, decision.as_ref());
    }

    fn push_decided(
        &mut self,
        purpose: Purpose,
        operation: Option<&'static Operation>,
        arguments: &Value,
        decision: Option<&Decision>,
    ) {
        let Some(operation) = operation else {
            return;
        };
        let declaration = self.resource.declaration;
        let source = Source {
            attributes: declaration.attributes,
            path_parameters: declaration.binding.path_parameters,
            arguments,
        };
        let content = decision.map(Decision::content);
        // The mapping's jq expressions run and see these values. Hooks, which are Rust code, do not run.
        let known = content.map_or_else(Known::nothing, |content| {
            Known::nothing()
                .config(content.config)
                .plan(content.plan)
                .prior(content.prior)
        });
        let transforms = Transforms::new(Owner::Resource(declaration), self.expressions, known);
        let transforms = transforms.map(Transforms::without_hooks);
        let request = build(
            operation,
            source,
            decision,
            transforms,
            &self.current(purpose),
        );
        self.requests.push(SampleRequest {
            purpose,
            operation,
            request,
        });
    }

    /// The `$current` of expressions: the sample object, or null before its create. An object without a delete always exists.
    fn current(&self, purpose: Purpose) -> Json {
        let declaration = self.resource.declaration;
        if purpose == Purpose::Create && declaration.binding.delete.is_some() {
            return Json::Null;
        }
        encoded(&Kind::Object(declaration.attributes), &self.state).unwrap_or_default()
    }
}
