//! The operations pass: the operations of a resource, if their bodies are supported.

use crate::infer::{Form, Proposal, responses};
use crate::lower::body::{list_response, unsupported};
use crate::lower::context::Subject;
use crate::mapping::ResourceMapping;
use crate::openapi::{Api, MediaType, Operation};
use crate::source::Position;

/// The document's operations for one resource.
pub struct Crud<'a> {
    pub create: &'a Operation,
    pub reading: Reading<'a>,
    pub update: Option<&'a Operation>,
    pub delete: Option<&'a Operation>,
    /// The schema of the read response, with its envelope.
    pub response: &'a Position,
    /// The media type of the read response, if the whole body is one value.
    pub raw_response: Option<&'a MediaType>,
}

impl<'a> Crud<'a> {
    pub fn of(subject: Subject<'a>, create: &'a Operation) -> Result<Self, String> {
        let (context, proposal, own) = (subject.context, subject.proposal, subject.own);
        let reading = reading(context.api, proposal, own)?;
        let (read, update) = (reading.call, context.operation(proposal.update));
        let raw_response = unsupported::body_value(create, read);
        let response = read
            .success()
            .or(raw_response.and_then(|media| media.schema.as_ref()))
            .or_else(|| responses::assumed(context.api, create, read))
            .ok_or_else(|| unsupported::unreadable(read))?;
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
}

/// The call that reads an object, and the one whose path names it.
#[derive(Clone, Debug)]
pub struct Reading<'a> {
    pub call: &'a Operation,
    pub named: &'a Operation,
    /// Where the list is in the answer, and the schema of its elements, where `call` lists objects.
    pub listed: Option<(String, Position)>,
}

/// Decides how an object is read.
pub fn reading<'a>(
    api: &'a Api,
    proposal: &Proposal,
    own: Option<&ResourceMapping>,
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
    let own_read = own.and_then(|own| own.read.as_ref());
    let own_list = own.and_then(|own| own.list.as_ref());
    let own = own_read.filter(|read| read.unwrap.is_some()).or(own_list);
    let named = at(proposal.delete).or(at(proposal.update)).ok_or(UNREAD)?;
    let listed = list_response::elements(api, list, own).ok_or(UNREAD)?;
    Ok(Reading {
        call: list,
        named,
        listed: Some(listed),
    })
}
