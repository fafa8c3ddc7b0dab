//! Lowers association resources, which link two objects by requests without a body, such as `PUT` and `DELETE
//! /teams/{team}/members/{user}`. Their only attributes are parameters.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, id_names};
use crate::lower::body::list_response;
use crate::lower::context::{Context, Subject};
use crate::lower::field::per_body::Shapes;
use crate::lower::identity::list_match;
use crate::lower::identity::origins::Purpose;
use crate::lower::identity::path_parameters::Paths;
use crate::lower::lifecycle::{self, destroy, hooks};
use crate::lower::operation::arguments::Parameters;
use crate::lower::operation::{pagination, request, stated_arguments};
use crate::lower::overrides::inapplicable;
use crate::lower::overrides::rules::Owner;
use crate::lower::schema::description;
use crate::mapping::{OperationMapping, ResourceMapping};
use crate::model::{AttributeMap, Operations, Resource};
use crate::openapi::{self, Api, Schema};
use crate::source::Position;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// Appended to the description of an association without a read.
const UNREAD: &str = "The API cannot read this resource, so Terraform does not detect its removal \
                      outside of Terraform.";

const NO_KEYS: &str = "its path has no parameters, so there is nothing to configure";

/// Builds the association resource.
pub fn lower(
    subject: Subject<'_>,
    create: &openapi::Operation,
    sink: &mut Sink,
) -> Result<Resource, String> {
    let (context, proposal, entry) = (subject.context, subject.proposal, subject.entry);
    let delete = context
        .operation(proposal.delete)
        .ok_or("no operation deletes it")?;
    let mut resource = bind(subject, create, delete, sink)?;
    let is_read = resource.operations.read.is_some();
    let settings = context.rules.of(
        Owner::Resource,
        &[&proposal.name],
        &Shapes::default(),
        entry,
    );
    super::apply_overrides(subject, &settings, &mut resource, sink);
    if let Some(entry) = entry {
        inapplicable::of_association(entry, is_read, sink);
        resource.on_destroy = entry.on_destroy.clone().unwrap_or_default();
    }
    destroy::settle(subject, None, &mut resource);
    lifecycle::add_safeguards(entry, &mut resource, sink);
    resource.hooks = hooks::decide(subject, &resource, sink);
    let writes = (create, None, Some(delete));
    lifecycle::add_waits(subject, writes, &Schema::default(), &mut resource, sink);
    let summaries = [create, delete].map(|one| description::clean(&one.summary));
    let mut paragraphs = Vec::from_iter(summaries.into_iter().find(|text| !text.is_empty()));
    paragraphs.extend((!is_read).then(|| UNREAD.to_owned()));
    resource.description = paragraphs.join("\n\n");
    resource.deprecated = description::deprecation(create.deprecated);
    Ok(resource)
}

/// Builds the resource with its operations, and with an attribute for each parameter.
fn bind(
    subject: Subject<'_>,
    create: &openapi::Operation,
    delete: &openapi::Operation,
    sink: &mut Sink,
) -> Result<Resource, String> {
    let (context, proposal, entry) = (subject.context, subject.proposal, subject.entry);
    let [get, list] = [proposal.read, proposal.list].map(|index| context.operation(index));
    let mut attributes = AttributeMap::default();
    let paths = Paths {
        subject,
        shapes: &Shapes::default(),
        create,
        item: delete,
        others: [get, list],
        marked: None,
    };
    let identity = paths.bind(&mut attributes, sink);
    let is_in_query = attributes.is_empty() || stated_arguments::are_compared(subject, &attributes);
    if attributes.is_empty() && subject.user_entry().is_none() {
        return Err(NO_KEYS.to_owned());
    }
    let origins = paths.origins(&identity);
    let lowered = |call: &openapi::Operation, entry: Option<&OperationMapping>| {
        let purpose = match std::ptr::eq(call, create) {
            true => Purpose::Create,
            false => Purpose::Write,
        };
        let bound = origins.bind((call, entry), purpose, &attributes);
        request::lower(context.api, context.servers, call, &bound, entry)
    };
    let read = match get {
        Some(get) => Some(lowered(get, subject.step(|entry| &entry.read))),
        None => list.and_then(|list| {
            let mut bound = identity.bound.clone();
            bound.extend(origins.bind((list, None), Purpose::List, &attributes));
            in_list(context, (list, delete), entry, &bound)
        }),
    };
    let mut reasons = proposal.reasons.clone();
    match &read {
        Some(read) if !read.among.is_empty() => reasons.push(infer::reason(
            "read.list",
            "no operation reads a single association, but a list returns all of them",
        )),
        Some(_) => {}
        None => {
            reasons.push(infer::reason(
                "read.nothing",
                "no operation reads or lists it",
            ));
            let missed = "its removal outside Terraform is";
            super::unread::report(subject, create, "association", missed, sink);
        }
    }
    let operations = Operations {
        create: lowered(create, subject.step(|entry| &entry.create)),
        read,
        update: None,
        delete: Some(lowered(delete, subject.step(|entry| &entry.delete))),
        list: None,
        then: Vec::new(),
    };
    let mut resource = super::draft(subject, attributes, operations, identity.import(), reasons);
    let parameters = Parameters::of(subject);
    let all = [Some(create), get, list, Some(delete)];
    parameters.report(&Vec::from_iter(all.into_iter().flatten()), sink);
    let steps = [Some(create), get.or(list), None, Some(delete)];
    parameters.bind_all(steps, &mut resource, sink);
    if stated_arguments::add(subject, create, &mut resource.attributes) || is_in_query {
        add_keys(subject, &mut resource, sink);
    }
    if resource.attributes.is_empty() {
        return Err(NO_KEYS.to_owned());
    }
    if let Some(list) = list.filter(|_| get.is_none()) {
        check_where(subject, list, &mut resource, sink);
    }
    Ok(resource)
}

/// Makes the keys outside the path a part of the import ID. Warns of those that the create does not send.
fn add_keys(subject: Subject<'_>, resource: &mut Resource, sink: &mut Sink) {
    let operations = &resource.operations;
    let keys = stated_arguments::keys_of_link(operations, &mut resource.attributes);
    resource.import.retain(|name| !keys.contains(name));
    let is_sent = |name: &&String| operations.create.inputs().any(|own| own == *name);
    let compared = operations.read.iter().flat_map(|read| read.among.values());
    let unsent = compared.filter(|name| !is_sent(name) && resource.attributes.contains_key(*name));
    for (name, entry) in unsent.zip(subject.entry.into_iter().cycle()) {
        let call = operations.create.call();
        let message = format!("`{call}` does not send `{name}`, which identifies the link");
        let help = format!(
            "in the `query` of the `create`, set the parameter that takes it to `\"{{{name}}}\"`"
        );
        let warning = Diagnostic::warning(Code::IdUntold, message).at(&entry.position, "");
        sink.push(warning.help(help));
    }
    resource.import.splice(0..0, keys);
}

/// Validates the mapping's `where`, which may name the attributes of any parameters.
fn check_where(
    subject: Subject<'_>,
    list: &openapi::Operation,
    resource: &mut Resource,
    sink: &mut Sink,
) -> Option<()> {
    let entry = subject.step(|entry| &entry.read);
    let entry = entry.filter(|entry| !entry.same.is_empty())?;
    let (_, element) = elements(subject.context.api, list, subject.entry)?;
    let element = infer::flat(subject.context.api, &element);
    let same = list_match::mapped_pairs((entry, false), &element, &resource.attributes, sink);
    let attributes = &resource.attributes;
    resource
        .import
        .retain(|name| attributes.find(name).is_some());
    resource.operations.read.as_mut()?.among = same;
    Some(())
}

/// The pointer to the array in the response of `list`, and the schema of its elements.
fn elements(
    api: &Api,
    list: &openapi::Operation,
    entry: Option<&ResourceMapping>,
) -> Option<(String, Position)> {
    let read = entry.and_then(|entry| entry.read.as_ref());
    let own_list = entry.and_then(|entry| entry.list.as_ref());
    let unwrapped = read.filter(|read| read.unwrap.is_some()).or(own_list);
    list_response::elements(api, list, unwrapped)
}

/// A read that searches a list for the association, if the list's elements identify it.
fn in_list(
    context: Context<'_>,
    (list, delete): (&openapi::Operation, &openapi::Operation),
    entry: Option<&ResourceMapping>,
    bound: &BTreeMap<String, String>,
) -> Option<crate::model::Operation> {
    let Context { api, servers, .. } = context;
    let resource = entry;
    let entry = entry.and_then(|entry| entry.read.as_ref());
    let (pointer, element) = elements(api, list, resource)?;
    let element = infer::flat(api, &element);
    let same = match entry.filter(|entry| !entry.same.is_empty()) {
        Some(entry) => entry.same.clone(),
        None => {
            let parameters = infer::parameters(&delete.path);
            let last = parameters.last()?;
            let mut keys = list_match::alternatives(&element, delete, last);
            if keys.is_empty() {
                keys.push(id_names::in_element(&element, last)?);
            }
            let attribute = bound.get(last)?;
            keys.into_iter()
                .map(|key| (key, attribute.clone()))
                .into_map()
        }
    };
    let mut call = request::lower(api, servers, list, bound, entry);
    let mut parameters = infer::parameters(&list.path).into_iter();
    if !parameters.all(|parameter| call.path_parameters.contains_key(&parameter)) {
        return None;
    }
    pagination::of_lookup(api, list, resource, &mut call);
    call.unwraps = pointer;
    call.among = same;
    Some(call)
}
