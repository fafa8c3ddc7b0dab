//! Lowers a resource that manages one element of a list or map in a parent object (the mapping's `element`). The
//! provider reads the parent, changes the element and writes the parent back.
//!
//! An element is declared with its parent's operations, so drift, import and identity need no special case.

mod collection;
mod parent_attributes;
mod secrets;

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, json_pointer};
use crate::lower::attribute::max_depth;
use crate::lower::attribute::scope::{Scope, Updatable};
use crate::lower::attribute::tree::AttributeTree;
use crate::lower::body::{envelope, shared_envelope};
use crate::lower::context::{Context, Subject};

use crate::lower::field::per_body::Shapes;
use crate::lower::identity::origins::Purpose;
use crate::lower::identity::{path_parameters::Paths, unbound};
use crate::lower::lifecycle::{self, destroy};
use crate::lower::operation::arguments::Parameters;
use crate::lower::operation::request;
use crate::lower::overrides::rules::Owner;
use crate::lower::overrides::{inapplicable, ownership, renaming, write_only_version};
use crate::lower::schema::description;
use crate::mapping::{ElementMapping, ResourceMapping};
use crate::model::{self, AttributeMap, Element, Operations, Resource};
use crate::naming;
use crate::openapi::{Api, Method, Operation, Schema};
use std::collections::BTreeMap;
use std::rc::Rc;
use tfsdk_conventions::Template;

/// Builds the resource. The parent's `write` operation serves as its create, update and delete.
pub fn lower(
    subject: Subject<'_>,
    write: &Operation,
    (entry, element): (&ResourceMapping, &ElementMapping),
    sink: &mut Sink,
) -> Result<Resource, String> {
    let (context, name) = (subject.context, &subject.proposal.name);
    let read = context
        .operation(subject.proposal.read)
        .ok_or("no operation reads its parent object")?;
    inapplicable::of_element(entry, sink);
    let parent = Parent::of(context.api, (read, write), (entry, element), sink)?;
    let scope = Scope {
        objects: Rc::default(),
        ..subject.scope(&parent.element.position, Updatable::Yes)
    };
    let settings = context
        .rules
        .of(Owner::Resource, &[name], &parent.shapes, Some(entry));
    let scope = settings.reshape(&parent.shapes, scope);
    let scope = settings.correct(&parent.shapes, scope, None);
    let mut tree = AttributeTree::lower(context.api, &parent.shapes, scope, name, sink);
    tree.prune_resource(name, Some(entry), sink)?;
    let of_parent = parent_attributes::Lowered::of(subject, &parent);
    secrets::inherit(
        subject,
        &parent,
        &of_parent,
        &element.key.value,
        &mut tree.attributes,
    );
    max_depth::report(&tree.scope, &tree.attributes, name, Some(entry), sink);
    let mut resource = parent.bind(subject, element, tree.attributes, sink)?;
    settings.apply(&mut resource.attributes, sink);
    renaming::follow(&mut resource, entry);
    resource.versions = write_only_version::add(&mut resource.attributes, Some(entry), sink);
    refuse_moved(&resource.attributes, entry, sink);
    parent.decide_lifecycle(subject, &mut resource, sink);
    resource.description =
        match collection::has_bare_keys(context.api, (&parent.element, &parent.entries)) {
            true => "One value in a list of its parent. The other values of that list are kept."
                .to_owned(),
            false => description::clean(&parent.element.description),
        };
    resource.element = Some(Element {
        moved: of_parent.moved(context.api, &parent),
        ..parent.location
    });
    Ok(resource)
}

/// Reports the parent's write-only properties, which a request that replaces the parent cannot send back. It is only a
/// note, because an API without a `PATCH` has no line that would end a warning.
fn note_unread(
    api: &Api,
    (write, body): (&Operation, &Schema),
    element: &ElementMapping,
    sink: &mut Sink,
) {
    let unread = body
        .properties()
        .iter()
        .filter(|one| api.schema(&one.schema).write_only);
    for property in unread.filter(|_| write.method != Method::Patch) {
        let message = format!(
            "writing an element may erase `{}` of its parent: no read returns it",
            property.name
        );
        let note = Diagnostic::note(Code::ResourceIncomplete, message).at(
            &element.at.position,
            "each write replaces the object around this",
        );
        sink.push(
            note.help(
                "check that the server keeps an omitted value, or name a `PATCH` under `write`",
            ),
        );
    }
}

/// The parent's operations, and the element in their bodies.
struct Parent<'a> {
    read: &'a Operation,
    write: &'a Operation,
    wrap: String,
    location: Element,
    /// The element in the read response.
    element: Rc<Schema>,
    /// For a map, the property that has an entry's value.
    entries: Option<String>,
    shapes: Shapes,
    /// The parent object itself.
    whole: Shapes,
}

impl<'a> Parent<'a> {
    fn of(
        api: &Api,
        (read, write): (&'a Operation, &'a Operation),
        (entry, element): (&ResourceMapping, &ElementMapping),
        sink: &mut Sink,
    ) -> Result<Self, String> {
        let noun = infer::fixed_segments(&read.path);
        let noun = naming::attribute(noun.last().copied().unwrap_or_default()).unwrap_or_default();
        let noun = naming::singular(&noun);
        let response = read.success().ok_or("its GET has no response body")?;
        let own_read = shared_envelope::of_call(entry);
        envelope::report(api, read, own_read.as_ref(), sink);
        let (parent, response) =
            envelope::response(api, response, &noun.as_str().into(), own_read.as_ref());
        let (wrap, sent) = envelope::request(api, write, &noun.as_str().into(), None);
        let sent = sent.ok_or_else(|| format!("`{}` takes no body", write.call()))?;
        note_unread(api, (write, &infer::flat(api, &sent)), element, sink);
        let pointer = json_pointer::normalize(&element.at.value);
        let returned = collection::find(api, (read, &response), element, sink);
        let taken = collection::find(api, (write, &sent), element, sink);
        let (Some((returned, entries)), Some((taken, sent_entries))) = (returned, taken) else {
            return Err("its parent object has no such list or map".to_owned());
        };
        if collection::has_bare_keys(api, (&returned, &entries))
            != collection::has_bare_keys(api, (&taken, &sent_entries))
        {
            return Err("its parent has a list of objects in one of request and response, and of keys in the other".to_owned());
        }
        let shapes = Shapes {
            create: Some(taken.clone()),
            update: Some(taken),
            created: None,
            read: Some(returned.clone()),
        };
        Ok(Self {
            read,
            write,
            wrap,
            location: Element {
                parent,
                at: pointer,
                moved: Vec::new(),
            },
            element: returned,
            entries,
            shapes,
            whole: Shapes {
                create: Some(infer::flat(api, &sent)),
                ..Shapes::read_only(infer::flat(api, &response))
            },
        })
    }

    /// The operations, with attributes for the key and the parent's parameters.
    fn bind(
        &self,
        subject: Subject<'_>,
        element: &ElementMapping,
        mut attributes: AttributeMap,
        sink: &mut Sink,
    ) -> Result<Resource, String> {
        let Context { api, servers, .. } = subject.context;
        let Self { read, write, .. } = *self;
        if self.entries.is_some() && !collection::has_bare_keys(api, (&self.element, &self.entries))
        {
            collection::add_key(&mut attributes, element, &subject.proposal.noun)?;
        }
        let key = collection::key(&mut attributes, element, &self.element, sink)?;
        let paths = Paths {
            subject,
            shapes: &self.shapes,
            create: write,
            item: read,
            others: [None, None],
            marked: None,
        };
        let identity = paths.bind(&mut attributes, sink);
        let mut import = identity.import();
        import.push(key.clone());
        let [mut reading, mut writing] = [read, write].map(|call| {
            let bound = paths
                .origins(&identity)
                .bind((call, None), Purpose::Create, &attributes);
            request::lower(api, servers, call, &bound, None)
        });
        reading.unwraps = format!("{}{}", self.location.parent, self.location.at);
        reading.among = BTreeMap::from([(element.key.value.clone(), key)]);
        reading.entries.clone_from(&self.entries);
        writing.wraps.clone_from(&self.wrap);
        let operations = Operations {
            create: writing.clone(),
            read: Some(reading),
            update: Some(writing.clone()),
            delete: Some(writing),
            list: None,
            then: Vec::new(),
        };
        let because = format!(
            "the mapping makes it an element of the object that `{}` reads and `{}` writes",
            read.call(),
            write.call()
        );
        let reasons = vec![infer::reason("element.mapping", because)];
        let mut resource = super::draft(subject, attributes, operations, import, reasons);
        let parameters = Parameters::of(subject);
        parameters.report(&[read, write], sink);
        parameters.bind_all([write, read, write, write].map(Some), &mut resource, sink);
        unbound(subject, &resource.operations)?;
        Ok(resource)
    }

    fn decide_lifecycle(&self, subject: Subject<'_>, resource: &mut Resource, sink: &mut Sink) {
        let (entry, write) = (subject.entry, self.write);
        destroy::settle(subject, None, resource);
        resource.protected_by = destroy::protect(&mut resource.attributes, entry, sink);
        resource.owns_listed =
            ownership::listed(&mut resource.attributes, &resource.operations, entry, sink);
        let writes = (write, Some(write), Some(write));
        lifecycle::add_waits(subject, writes, &self.element, resource, sink);
        // A sibling that read the parent during a pending write would write the old state back.
        let waiting = &mut resource.waiting;
        if waiting.lock.is_empty() && (!waiting.waits.is_empty() || waiting.consistency.is_some()) {
            waiting.lock = parent_lock(&resource.operations.create);
        }
        resource.on_destroy = destroy::decide(subject, write, Some(write), &mut resource.reasons);
    }
}

/// Reports attributes that are sent at another path than they are read from. The other elements are written back as
/// they were read, so the two must agree.
fn refuse_moved(attributes: &AttributeMap, entry: &ResourceMapping, sink: &mut Sink) {
    for (name, attribute) in attributes {
        if !attribute.sent_at.is_empty() {
            let message = format!(
                "`{name}` must be sent and read at the same property path, because a resource with \
                 `element` sends its parent's whole list back as it was read"
            );
            sink.push(
                Diagnostic::error(Code::MappingValue, message)
                    .at(&entry.position.child("attributes"), "")
                    .help(
                        "remove its `to`, or remove `element` and manage the list in the parent \
                 resource",
                    ),
            );
        }
        if let Some(inner) = attribute.kind.object() {
            refuse_moved(inner, entry, sink);
        }
    }
}

/// A lock key for the parent: its path with attribute names as placeholders.
fn parent_lock(write: &model::Operation) -> String {
    Template::new(&write.path).fill(|parameter| {
        match write.path_parameters.get(parameter.trim_end_matches('+')) {
            Some(name) => format!("{{{name}}}"),
            None => parameter.to_owned(),
        }
    })
}
