//! The operations pass: collects a resource's create, read, update and delete, if their bodies are supported.

use crate::infer::{self, Form, Proposal, bulk, responses};
use crate::lower::body::assumed;
use crate::lower::body::{list_response, unsupported};
use crate::lower::context::Subject;
use crate::lower::decided::{self, EntryKey, OperationKey};
use crate::mapping::ResourceMapping;
use crate::openapi::{Api, Envelope, MediaType, Operation};
use crate::source::Position;

/// The document's operations for one resource.
pub struct Crud<'a> {
    pub create: &'a Operation,
    pub reading: Reading<'a>,
    pub update: Option<&'a Operation>,
    pub delete: Option<&'a Operation>,
    /// The schema of the read response, with its envelope.
    pub response: Position,
    /// The media type of the read response, if the whole body is one value.
    pub raw_response: Option<&'a MediaType>,
}

impl<'a> Crud<'a> {
    /// Collects the operations, or returns why the object cannot be read or its requests cannot be sent.
    pub fn of(subject: Subject<'a>, create: &'a Operation) -> Result<Self, String> {
        let (context, proposal, entry) = (subject.context, subject.proposal, subject.entry);
        let reading = reading(context.api, proposal, entry)?;
        let (read, update) = (reading.call, context.operation(proposal.update));
        let raw_response = unsupported::body_value(create, read);
        let own_read = subject.step(|entry| &entry.read);
        let response = assumed::response(context.api, own_read)
            .map(|(_, returned)| returned)
            .or_else(|| {
                let described = read
                    .success()
                    .or(raw_response.and_then(|media| media.schema.as_ref()));
                described
                    .or_else(|| responses::assumed(context.api, create, read))
                    .cloned()
            });
        let response = response.ok_or_else(|| unsupported::unreadable(read))?;
        if let Some(refused) =
            unsupported::unsendable(create).or(update.and_then(unsupported::unsendable))
        {
            return Err(refused);
        }
        Ok(Self {
            create,
            reading,
            update,
            delete: context.operation(proposal.delete),
            response,
            raw_response,
        })
    }

    /// The same operations, with `item` as the one whose path addresses the object.
    pub fn addressed_by<'b>(&self, item: Option<&'b Operation>) -> Crud<'b>
    where
        'a: 'b,
    {
        let reading = Reading {
            named: item.unwrap_or(self.reading.named),
            ..self.reading.clone()
        };
        Crud {
            reading,
            response: self.response.clone(),
            ..*self
        }
    }

    /// Undoes a false envelope: returns the whole read response if `pointer` names a free-form field that the create
    /// takes beside others, such as the `data` of a stored document. Otherwise returns `pointer` and `object`.
    pub fn keep_own_field(
        &self,
        subject: Subject<'_>,
        pointer: String,
        object: Position,
    ) -> (String, Position) {
        let api = subject.context.api;
        let outer = match &api.envelope {
            Some(Envelope::Undocumented(outer)) => outer.as_str(),
            Some(Envelope::Documented(_)) => return (pointer, object),
            None => "",
        };
        let is_inferred = self.reading.listed.is_none()
            && !decided::in_operation(subject.step(|entry| &entry.read), &[OperationKey::Unwrap]);
        let request = self.create.body().and_then(|body| body.schema.as_ref());
        let is_taken = |name: &str| {
            let request = request.map(|request| infer::flat(api, request));
            request.is_some_and(|one| one.properties().len() > 1 && one.property(name).is_some())
        };
        let is_field = is_inferred
            && pointer
                .strip_prefix(&format!("{outer}/"))
                .is_some_and(is_taken)
            && infer::flat(api, &object).properties().is_empty();
        match is_field {
            true => (outer.to_owned(), self.response.clone()),
            false => (pointer, object),
        }
    }
}

/// The schema of a create request without its variant for several objects.
pub fn single_variant(subject: Subject<'_>, request: Position) -> Position {
    let applies = !decided::in_entry(subject.entry, &[EntryKey::Variants, EntryKey::Relations]);
    let single = applies.then(|| bulk::single_variant(subject.context.api, &request));
    // Keep both variants if the mapping has an entry for the bulk variant's list attribute.
    let is_mapped = |list: &str| {
        let name = crate::naming::attribute(list).unwrap_or_default();
        decided::has_attribute_entry(subject.entry, &name)
    };
    let single = single.flatten().filter(|(_, list)| !is_mapped(list));
    single.map_or(request, |(single, _)| single)
}

/// How an object is read.
#[derive(Clone, Debug)]
pub struct Reading<'a> {
    /// The read operation, or the list operation if there is none.
    pub call: &'a Operation,
    /// The operation whose path addresses one object.
    pub named: &'a Operation,
    /// If `call` is a list: the pointer to the array in its response, and the schema of the elements.
    pub listed: Option<(String, Position)>,
}

/// Decides how an object is read.
pub fn reading<'a>(
    api: &'a Api,
    proposal: &Proposal,
    entry: Option<&ResourceMapping>,
) -> Result<Reading<'a>, String> {
    const UNREAD: &str = "no operation reads it";
    let at = |index: Option<usize>| index.map(|index| &api.operations[index]);
    if let Some(call) = at(proposal.read) {
        return Ok(Reading {
            call,
            named: call,
            listed: None,
        });
    }
    let (Form::Item, Some(list)) = (proposal.form, at(proposal.list)) else {
        return Err(UNREAD.to_owned());
    };
    let own_read = entry.and_then(|entry| entry.read.as_ref());
    let own_list = entry.and_then(|entry| entry.list.as_ref());
    let step_entry = own_read
        .filter(|read| read.unwrap.is_some() || api.assumed(&read.position).is_some())
        .or(own_list)
        .or(own_read);
    let named = at(proposal.delete).or(at(proposal.update)).ok_or(UNREAD)?;
    let listed = list_response::elements(api, list, step_entry).ok_or(UNREAD)?;
    Ok(Reading {
        call: list,
        named,
        listed: Some(listed),
    })
}
