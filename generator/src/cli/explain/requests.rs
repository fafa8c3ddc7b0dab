//! `gen explain pet --requests`: what the provider would send for a sample, and where it would look in each response.

mod text;

use crate::declared;
use crate::diagnostic::harmless;
use crate::mock_steps::pointer;
use crate::model::{self, Provider};
use crate::source::Pointer;
use serde::Serialize;
use tfsdk_rest::declaration::{Attribute, Body, Kind, Lookup, Operation, Resource, Told, When};
use tfsdk_rest::dry_run::{self, Purpose};
use tfsdk_rest::observe::HttpRequest;

const REMOVAL: &str = "removal of all optional arguments";

#[derive(Debug, Default, Serialize)]
pub struct Walkthrough {
    subject: String,
    requests: Vec<Step>,
    /// The requests of an update that removes all optional arguments.
    removal: Vec<Step>,
    attributes: Vec<Source>,
}

#[derive(Debug, Default, PartialEq, Serialize)]
pub struct Step {
    pub step: String,
    pub method: String,
    /// The path with the query.
    pub target: String,
    pub headers: Vec<(String, String)>,
    pub body: Option<String>,
    /// Why the provider cannot build the request.
    pub error: Option<String>,
    /// How the response is read, and what the sample cannot show.
    notes: Vec<Note>,
}

#[derive(Debug, PartialEq, Serialize)]
#[serde(transparent)]
struct Note {
    text: String,
    /// Whether it holds for most requests, so that only JSON has it.
    #[serde(skip)]
    is_usual: bool,
}

impl From<String> for Note {
    fn from(text: String) -> Self {
        let is_usual = false;
        Self { text, is_usual }
    }
}

/// Where an attribute's value comes from.
#[derive(Debug, Serialize)]
struct Source {
    name: String,
    /// `None` if no response is read for it.
    step: Option<String>,
    path: Option<String>,
    /// How the response encodes the value, from the mapping's `as`.
    r#as: Option<String>,
}

impl Walkthrough {
    /// Builds the sample requests and attribute sources for `subject`, the address of a type or of one of its
    /// attributes.
    pub fn of(model: &Provider, subject: &str) -> Self {
        let provider = declared::provider(model);
        let is = |prefix: &str, name: &str| {
            let rest = subject.strip_prefix(prefix);
            rest.is_some_and(|rest| rest.split('.').next() == Some(name))
        };
        let mut all = Self {
            subject: subject.to_owned(),
            ..Self::default()
        };
        for resource in provider
            .resources
            .iter()
            .filter(|one| is("", one.type_name))
        {
            let lowered = model.resources.get(resource.type_name);
            let further = lowered.map_or(&[][..], |lowered| &lowered.operations.then);
            all.add_resource(resource, further);
            lowered
                .into_iter()
                .for_each(|lowered| all.excuse_sample(lowered));
        }
        for source in provider
            .data_sources
            .iter()
            .filter(|one| is("data.", one.type_name))
        {
            let arguments = match source.lookup {
                Lookup::One => [source.arguments, source.attributes].concat().leak(),
                Lookup::Many(_) => source.arguments,
            };
            all.add_call("read", &source.read, arguments, source.path_parameters);
            if let Some(search) = source.search {
                all.add_call("search", &search.list, arguments, source.path_parameters);
            }
            let is_list = matches!(source.lookup, Lookup::Many(_));
            all.add_sources(source.attributes, "", &|_| {
                Some(("read".to_owned(), object_at(&source.read, is_list), ""))
            });
        }
        for action in provider
            .actions
            .iter()
            .filter(|one| is("action.", one.type_name))
        {
            all.add_call(
                "invoke",
                &action.call,
                action.arguments,
                action.path_parameters,
            );
        }
        for one in provider
            .ephemeral_resources
            .iter()
            .filter(|one| is("ephemeral.", one.type_name))
        {
            for (step, call) in [
                ("open", Some(&one.open)),
                ("renew", one.renew.as_ref()),
                ("close", one.close.as_ref()),
            ] {
                call.into_iter()
                    .for_each(|call| all.add_call(step, call, one.attributes, one.path_parameters));
            }
            all.add_sources(one.attributes, "", &|_| {
                Some(("open".to_owned(), object_at(&one.open, false), ""))
            });
        }
        all
    }

    /// Those of one resource, which is quicker than [`Self::of`].
    pub fn of_resource(model: &Provider, type_name: &str) -> Self {
        let mut all = Self::default();
        if let Some(resource) = model.resources.get(type_name) {
            let declaration = gen_declared::resource(type_name, resource);
            all.add_resource(declaration, &resource.operations.then);
            all.excuse_sample(resource);
        }
        all
    }

    /// The sample has a string for a dynamic attribute, which says nothing of an expression that expects another type.
    fn excuse_sample(&mut self, resource: &model::Resource) {
        let is_converted =
            |one: &model::Attribute| one.kind == model::Kind::Dynamic && one.has_expression();
        let mut attributes = resource.attributes.values();
        if !attributes.any(|one| is_converted(one) || one.kind.contains(is_converted)) {
            return;
        }
        for step in self.requests.iter_mut().chain(&mut self.removal) {
            if let Some(error) = step.error.take() {
                let note = format!(
                    "the body is not shown: the sample has a string for each dynamic attribute ({error})"
                );
                step.notes.insert(0, note.into());
            }
        }
    }

    /// All requests, with those of the removal after the last that updates.
    pub fn steps(&self) -> Vec<&Step> {
        let titles = [Purpose::Update, Purpose::Then(When::Update)].map(title);
        let last = (self.requests.iter()).rposition(|one| titles.contains(&one.step));
        let end = last.map_or(self.requests.len(), |index| index + 1);
        let (earlier, later) = self.requests.split_at(end);
        earlier.iter().chain(&self.removal).chain(later).collect()
    }

    fn add_call(
        &mut self,
        step: &str,
        operation: &'static Operation,
        attributes: &'static [Attribute],
        path_parameters: &'static [(&'static str, &'static str)],
    ) {
        let request = dry_run::of_operation(operation, attributes, path_parameters);
        self.requests
            .push(Step::new(step.to_owned(), operation, request));
    }

    fn add_resource(&mut self, resource: &'static Resource, further: &[model::Then]) {
        let samples = dry_run::of_resource(resource);
        for sample in &samples {
            let mut step = Step::new(
                title(sample.purpose),
                sample.operation,
                sample.request.clone(),
            );
            step.notes = notes(resource, sample.purpose, sample.operation);
            step.notes
                .extend(switch_note(resource, further, sample.operation).map(Note::from));
            if resource.binding.element.is_some() {
                step.body = None;
            }
            self.requests.push(step);
        }
        let binding = resource.binding;
        if binding.element.is_none() {
            let removal = dry_run::of_removal(resource).into_iter();
            self.removal.extend(
                removal.map(|one| Step::new(REMOVAL.to_owned(), one.operation, one.request)),
            );
        }
        if let Some(last) = self.removal.last_mut() {
            let note = "if a read shows that the server has kept a value, another request tries another empty value";
            last.notes.push(note.to_owned().into());
        }
        self.add_sources(resource.attributes, "", &|name| {
            let further = samples.iter().find(
                |one| matches!(one.purpose, Purpose::FurtherRead(names) if names.contains(&name)),
            );
            Some(match (further, &binding.read, binding.element) {
                (Some(read), ..) => (
                    title(read.purpose),
                    object_at(read.operation, read.operation.wraps.ends_with("/*")),
                    read.operation.wraps,
                ),
                (_, _, Some(element)) => (
                    "read".to_owned(),
                    format!("{}{}/*", element.parent, element.at),
                    "",
                ),
                (_, Some(read), _) => ("read".to_owned(), object_at(read, false), ""),
                _ => (
                    "create".to_owned(),
                    object_at(binding.create.as_ref()?, false),
                    "",
                ),
            })
        });
    }

    /// Records where each attribute is read from. For a top-level attribute, `origin` gives the step, the pointer into
    /// its response, and the part of the object that is there.
    fn add_sources(&mut self, attributes: &[Attribute], prefix: &str, origin: &Origin<'_>) {
        for attribute in attributes.iter().filter(|one| one.is_shown()) {
            let name = format!("{prefix}{}", attribute.name);
            let (path, form) = place(attribute);
            let found =
                origin(attribute.name)
                    .filter(|_| attribute.returned)
                    .map(|(step, base, part)| {
                        let part = pointer(part.trim_end_matches("/*"));
                        (step, base + path.strip_prefix(&part).unwrap_or(&path))
                    });
            self.attributes.push(Source {
                name: name.clone(),
                step: found.as_ref().map(|(step, _)| step.clone()),
                path: found.as_ref().map(|(_, path)| dotted(path)),
                r#as: form,
            });
            // Deeper members follow the same rule, and a large schema has thousands.
            if let (Some((step, path)), Kind::Object(inner), "") = (found, attribute.kind, prefix) {
                self.add_sources(inner, &format!("{name}."), &|_| {
                    Some((step.clone(), path.clone(), ""))
                });
            }
        }
    }
}

type Origin<'a> = dyn Fn(&str) -> Option<(String, String, &'static str)> + 'a;

impl Step {
    fn new(step: String, operation: &Operation, request: Result<HttpRequest, String>) -> Self {
        let mut shown = Self {
            step,
            method: format!("{:?}", operation.method).to_uppercase(),
            target: operation.path.to_owned(),
            ..Self::default()
        };
        match request {
            Err(error) => shown.error = Some(error),
            Ok(request) => {
                let query = request
                    .query
                    .iter()
                    .map(|(name, value)| format!("{name}={value}"));
                shown.target = match Vec::from_iter(query).join("&") {
                    query if query.is_empty() => request.path,
                    query => format!("{}?{query}", request.path),
                };
                shown.headers = request.headers;
                shown.body = Some(String::from_utf8_lossy(&request.body).into_owned())
                    .filter(|body| !body.is_empty());
            }
        }
        shown
    }
}

/// The condition of a request that switches a value, since the sample shows each of them.
fn switch_note(
    resource: &Resource,
    further: &[model::Then],
    operation: &Operation,
) -> Option<String> {
    let mut requests = resource.binding.then.iter();
    let index = requests.position(|then| std::ptr::eq(then.operation(), operation))?;
    let switch = further.get(index)?.switch()?;
    let effect = switch.to_string();
    Some(format!("sent only if needed: it {}", harmless(&effect)))
}

fn title(purpose: Purpose) -> String {
    match purpose {
        Purpose::Create => "create",
        Purpose::Find => "find",
        Purpose::Then(When::Create) => "after the create",
        Purpose::Then(When::BeforeDelete) => "before the delete",
        Purpose::Then(When::Delete) => "after the delete",
        Purpose::Then(_) => "after the update, or instead of it",
        Purpose::Add(set) => return format!("add to {set}"),
        Purpose::Change(list) => return format!("update in {list}"),
        Purpose::Remove(set) => return format!("remove from {set}"),
        Purpose::Read => "read",
        Purpose::FurtherRead(names) => return format!("read of {}", names.join(", ")),
        Purpose::Update => "update",
        Purpose::Delete => "delete",
        Purpose::List => "list",
        _ => "request",
    }
    .to_owned()
}

fn notes(resource: &Resource, purpose: Purpose, operation: &Operation) -> Vec<Note> {
    let (binding, mut notes) = (resource.binding, Vec::new());
    let mut add = |text: String, is_usual: bool| notes.push(Note { text, is_usual });
    let is_write = matches!(purpose, Purpose::Create | Purpose::Update | Purpose::Delete);
    match binding.element {
        Some(element) if is_write => {
            return vec![
                format!(
                    "the body is the parent as just read, with the change in {}",
                    quoted(element.at)
                )
                .into(),
            ];
        }
        _ if operation.body == Body::Echo => add(
            "this is merged into the object as just read".to_owned(),
            false,
        ),
        _ => {}
    }
    let among = Vec::from_iter(
        operation
            .among
            .iter()
            .map(|(property, name)| format!("{} equals the attribute `{name}`", quoted(property))),
    );
    let (place, is_whole) = (quoted(operation.unwraps), operation.unwraps.is_empty());
    match purpose {
        _ if !among.is_empty() => {
            let conditions = among.join(" and whose ");
            add(
                format!("the object is the element of {place} whose {conditions}"),
                false,
            )
        }
        Purpose::List => add(format!("the list is {place}"), is_whole),
        Purpose::Create | Purpose::Read | Purpose::Update => {
            add(format!("the object is {place}"), is_whole)
        }
        _ => {}
    }
    match operation.told {
        Some(Told::Header(name)) => add(format!("the id is in the header {name}"), false),
        Some(Told::Answer(pointer)) => add(format!("the id is {}", quoted(pointer)), false),
        None => {}
    }
    if purpose == Purpose::Read {
        let statuses = operation.gone.iter().map(|gone| match gone.body {
            "" => gone.status.to_string(),
            body => format!("{} with {body}", gone.status),
        });
        let mut gone = Vec::from_iter(statuses);
        if gone.is_empty() {
            gone.push("404 or 410".to_owned());
        }
        gone.extend(binding.soft_delete.map(|marker| match marker.values {
            [] => format!("{} is set", quoted(marker.field)),
            values => format!("{} is {}", quoted(marker.field), values.join(" or ")),
        }));
        let is_usual = operation.gone.is_empty() && binding.soft_delete.is_none();
        add(format!("it is gone if: {}", gone.join("; ")), is_usual);
    }
    notes
}

/// The pointer to the object in a response to `operation`.
fn object_at(operation: &Operation, is_list: bool) -> String {
    let each = if is_list || !operation.among.is_empty() {
        "/*"
    } else {
        ""
    };
    pointer(operation.unwraps) + each
}

/// The pointer to an attribute in its object, and its encoding (`as`), if any.
fn place(attribute: &Attribute) -> (String, Option<String>) {
    let wire = attribute.wire.in_response();
    let parts = wire
        .strip_suffix('}')
        .and_then(|open| open.rsplit_once("/{as "));
    let (wire, form) = parts.map_or((wire, None), |(wire, form)| {
        (wire, Some(Pointer::unescape(form).into_owned()))
    });
    match wire {
        _ if attribute.inline => (String::new(), form),
        "" => (pointer(attribute.name), form),
        wire => (pointer(wire), form),
    }
}

/// A JSON pointer in the dotted form of a mapping.
fn dotted(place: &str) -> String {
    match place.strip_prefix('/').filter(|_| !place.contains('.')) {
        Some(steps) => Vec::from_iter(steps.split('/').map(Pointer::unescape)).join("."),
        None => place.to_owned(),
    }
}

fn quoted(place: &str) -> String {
    match place {
        "" => "the whole response".to_owned(),
        place => format!("`{}`", dotted(place)),
    }
}
