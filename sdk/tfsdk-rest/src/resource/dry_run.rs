//! Builds the requests of a resource's lifecycle for a sample object, without sending them. `gen explain --requests`
//! prints them.
//!
//! In the sample, a string is its attribute's name in upper case, or one of its allowed values. Requests that depend on
//! a response, such as polls, retries and further pages, are left out.

use super::members::{self, Edit};
use super::options::Options;
use super::update::decide;
use super::write::{self, follow_ups};
use super::{RestResource, delete, switches};
use crate::client::observe::{HttpRequest, described};
use crate::declaration::Extensions;
use crate::declaration::{Attribute, Kind, OnDestroy, Operation, Presence, Resource, When};
use crate::exchange::further_reads;
use crate::hooks::{Draft, Expressions, Known, Owner, Transforms};
use crate::value::sample::{self, Version};
use crate::value::{elements, member, put};
use crate::wire;
use crate::wire::request::{Content, Decision, Others, Source, encoded};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Why a request is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Purpose {
    /// The create.
    Create,
    /// The lookup of an object whose id is unknown.
    Find,
    /// A follow-up request of a create, an update or a delete.
    Then(When),
    /// Adds an element to the set of this name.
    Add(&'static str),
    /// Removes an element from the set of this name.
    Remove(&'static str),
    /// Updates an object in the list of this name.
    Change(&'static str),
    /// The main read.
    Read,
    /// A read of these attributes.
    FurtherRead(&'static [&'static str]),
    /// An update of every argument that can be updated.
    Update,
    /// The delete, or the update that resets the object instead.
    Delete,
    /// The first page of the list.
    List,
}

/// One request of the lifecycle.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct SampleRequest {
    /// Why it is sent.
    pub purpose: Purpose,
    /// Its declaration.
    pub operation: &'static Operation,
    /// The request, or the error that the provider would report instead.
    pub request: Result<HttpRequest, String>,
}

/// The requests of a resource, in the order of its lifecycle.
pub fn of_resource(declaration: &'static Resource) -> Vec<SampleRequest> {
    of_extended_resource(declaration, &Extensions::new())
}

/// Like [`of_resource`], with the expressions that `extensions` has for it. `$current` is the sample object.
pub fn of_extended_resource(
    declaration: &'static Resource,
    extensions: &Extensions,
) -> Vec<SampleRequest> {
    let resource = RestResource {
        options: Options::of(declaration.type_name, extensions),
        ..RestResource::new(declaration, None)
    };
    let mut run = Run {
        state: sample::object(declaration.attributes, Version::First, &|_| false),
        resource: &resource,
        expressions: Owner::Resource(declaration).expressions(extensions),
        requests: Vec::new(),
    };
    run.create();
    run.read();
    run.update();
    run.delete();
    run.without_body(Purpose::List, declaration.binding.list.as_ref());
    run.requests
}

/// The request of a data source, an action or an ephemeral resource.
///
/// # Errors
/// The error that the provider would report.
pub fn of_operation(
    operation: &'static Operation,
    attributes: &'static [Attribute],
    path_parameters: &'static [(&'static str, &'static str)],
) -> Result<HttpRequest, String> {
    let arguments = &sample::object(attributes, Version::First, &|_| false);
    let source = Source {
        attributes,
        path_parameters,
        arguments,
    };
    let decision = Decision::of(attributes, Content::of_arguments(arguments));
    build(operation, source, Some(&decision), None, &Json::Null)
}

struct Run<'a> {
    resource: &'a RestResource,
    expressions: Expressions,
    /// The object as created.
    state: Value,
    requests: Vec<SampleRequest>,
}

impl Run<'_> {
    fn create(&mut self) {
        let (declaration, state) = (self.resource.declaration, self.state.clone());
        let mut plan = state.clone();
        let (binding, attributes) = (declaration.binding, declaration.attributes.iter());
        for computed in attributes.filter(|one| one.presence == Presence::Computed) {
            put(&mut plan, computed.name, Value::unknown());
        }
        let content = Some(Content::of_arguments(&plan));
        self.push(Purpose::Create, binding.create.as_ref(), &plan, content);
        self.push(Purpose::Find, binding.find, &plan, None);
        let created = Content::update(&state, &state, &Value::Null);
        self.then(When::Create, &state, created);
        for attribute in declaration.attributes {
            self.objects(attribute);
            for element in elements(member(&state, attribute.name)) {
                for (edit, purpose) in [
                    (Edit::Add, Purpose::Add(attribute.name)),
                    (Edit::Remove, Purpose::Remove(attribute.name)),
                ] {
                    let arguments = edit.arguments(&state, attribute, element);
                    let operation =
                        members::member_request(self.resource.declaration, attribute, edit);
                    let decision = write::decision(self.resource.declaration, created);
                    let decision = decision.of_element(&state, attribute, element);
                    self.push(purpose, operation, &arguments, Some(decision.content()));
                }
            }
        }
    }

    /// The requests for one object of `attribute`, if it has its own.
    fn objects(&mut self, attribute: &'static Attribute) {
        let Some(list) = members::list::object_list(self.resource.declaration, attribute) else {
            return;
        };
        let (name, members) = (attribute.name, list.members());
        let created = sample::object(members, Version::First, &|_| false);
        let planned = sample::object(members, Version::Changed, &|one| {
            list.can_update(one) && one.name != list.key.name
        });
        let whole = list.whole(&created, &created);
        let change = Decision::of(members, Content::update(&planned, &planned, &created));
        let parent = write::decision(self.resource.declaration, Content::unchanged(&self.state));
        for (purpose, request, decision) in [
            (Purpose::Add(name), Some(&list.add), whole.clone()),
            (Purpose::Change(name), list.update.as_ref(), change),
            (Purpose::Remove(name), Some(&list.remove), whole),
        ] {
            if let Some(request) = request {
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
        for read in further_reads::of(declaration) {
            let purpose = Purpose::FurtherRead(further_reads::supplied(read));
            self.without_body(purpose, Some(read));
        }
    }

    fn update(&mut self) {
        let (declaration, prior) = (self.resource.declaration, self.state.clone());
        let identity = wire::identity(self.resource.declaration);
        let plan = sample::object(declaration.attributes, Version::Changed, &|one| {
            !identity.contains(&one.name)
        });
        let content = Content::update(&plan, &plan, &prior);
        let arguments = decide::update_arguments(self.resource.declaration, content);
        let update = declaration.binding.update.as_ref();
        self.push(Purpose::Update, update, &arguments, Some(content));
        self.then(When::Update, &arguments, content);
    }

    fn delete(&mut self) {
        let (declaration, state) = (self.resource.declaration, self.state.clone());
        let (binding, unchanged) = (declaration.binding, Content::unchanged(&state));
        match binding.on_destroy {
            OnDestroy::Delete => {
                self.then(When::BeforeDelete, &state, unchanged);
                let delete = binding.delete.as_ref();
                self.push(Purpose::Delete, delete, &state, Some(unchanged));
                self.then(When::Delete, &state, unchanged);
            }
            OnDestroy::Reset(values) => {
                let plan = delete::with_values(self.resource.declaration, &state, values);
                let content = Some(Content::update(&plan, &plan, &state));
                self.push(Purpose::Delete, binding.update.as_ref(), &state, content);
            }
            OnDestroy::Forget | OnDestroy::Error => {}
        }
    }

    fn then(&mut self, when: When, arguments: &Value, content: Content<'_>) {
        for then in follow_ups::requests_around(self.resource.declaration, when) {
            let switched = switches::sample_of_switch(self.resource, then, arguments);
            let (arguments, content) = match &switched {
                Some(values) => (values, Content::update(values, values, content.prior)),
                None => (arguments, content),
            };
            self.push(Purpose::Then(when), Some(then), arguments, Some(content));
        }
    }

    fn without_body(&mut self, purpose: Purpose, operation: Option<&'static Operation>) {
        self.push(purpose, operation, &self.state.clone(), None);
    }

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
        let declaration = self.resource.declaration;
        let source = Source {
            attributes: declaration.attributes,
            path_parameters: declaration.binding.path_parameters,
            arguments,
        };
        let content = decision.map(Decision::content);
        let known = content.map_or_else(Known::nothing, |of| {
            Known::nothing()
                .config(of.config)
                .plan(of.plan)
                .prior(of.prior)
        });
        let transforms = Transforms::new(Owner::Resource(declaration), self.expressions, known);
        let transforms = transforms.map(Transforms::without_hooks);
        let is_new = matches!(purpose, Purpose::Create) && declaration.binding.delete.is_some();
        let current = match is_new {
            true => Json::Null,
            false => {
                encoded(&Kind::Object(declaration.attributes), &self.state).unwrap_or_default()
            }
        };
        self.requests
            .extend(operation.map(|operation| SampleRequest {
                purpose,
                operation,
                request: build(operation, source, decision, transforms, &current),
            }));
    }
}

fn build(
    operation: &'static Operation,
    source: Source<'_>,
    decision: Option<&Decision>,
    transforms: Option<Transforms<'_>>,
    current: &Json,
) -> Result<HttpRequest, String> {
    let echoed = Json::object();
    let draft = Draft {
        operation,
        source,
        decision,
        others: Others::echoing(&echoed),
        current: Some(current),
        evidence: None,
    };
    let request = draft
        .build(transforms)
        .map_err(|failure| failure.to_string())?;
    let mut shown = described(&request, Some(&request.path));
    for (name, value) in &mut shown.headers {
        if name.eq_ignore_ascii_case(operation.idempotency_key) {
            "RANDOM_KEY".clone_into(value);
        }
    }
    if let (Some(_), Ok(media_type)) = (&request.body, request.media_type.to_str()) {
        let content_type = ("content-type".to_owned(), media_type.to_owned());
        shown.headers.push(content_type);
    }
    Ok(shown)
}
