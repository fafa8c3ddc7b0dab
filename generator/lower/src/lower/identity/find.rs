//! Builds a resource's `find` request, which looks up an object in a list by configured attributes. The provider uses
//! it when the create response lacks the id, or the object may already exist.
//!
//! ```text
//! POST /beds    returns no body
//! GET  /beds    the element whose `name` equals the argument `name` has the id
//! ```

use super::origins::{Origins, Purpose};
use super::{list_match, untracked};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lower::body::list_response;
use crate::lower::decided::{self, OperationKey};
use crate::lower::operation::{pagination, request};
use crate::lower::provider::server::Servers;
use crate::lower::reference::{lookup, methods};
use crate::mapping::{OperationMapping, ResourceMapping};
use crate::model::{AttributeMap, Kind, Operation, Presence, Reason};
use crate::openapi::{self, Api};
use crate::source::Position;
use std::collections::BTreeMap;
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// The inputs for building the `find` request.
#[derive(Clone, Copy)]
pub struct Finder<'a> {
    pub api: &'a Api,
    pub servers: &'a Servers<'a>,
    pub entry: Option<&'a ResourceMapping>,
    pub list: Option<&'a openapi::Operation>,
    /// The argument that may hold the object's own fields, if the create request nests them beside other parts.
    pub holder: Option<&'a str>,
    /// Whether several arguments together may identify the object.
    pub has_joint_keys: bool,
    pub origins: Origins<'a>,
    pub attributes: &'a AttributeMap,
}

impl Finder<'_> {
    /// Builds the request from the mapping's `find`. Without one, it uses the collection's list if a required argument
    /// is unique and there is a `need`, which is the reason to record.
    pub fn decide(
        &self,
        need: Option<&str>,
        reasons: &mut Vec<Reason>,
        sink: &mut Sink,
    ) -> Option<Operation> {
        let entry = self.entry.and_then(|entry| entry.identity.find.as_ref());
        if let Some(entry) = entry {
            return self.lower_mapped(entry, sink);
        }
        let (list, need) = self.list.zip(need)?;
        let own_list = self.entry.and_then(|entry| entry.list.as_ref());
        let (pointer, element) = list_response::elements(self.api, list, own_list)?;
        self.search(list, pointer, &element, need, reasons)
    }

    /// The request that looks for the `object` among the children that the `read` of its parent returns.
    pub fn in_parent(
        &self,
        read: &openapi::Operation,
        object: &openapi::Schema,
        reasons: &mut Vec<Reason>,
    ) -> Option<Operation> {
        let pointer = untracked::children_in(self.api, read, object)?;
        self.search(
            read,
            pointer,
            &object.position,
            "the create returns the parent",
            reasons,
        )
    }

    fn search(
        &self,
        list: &openapi::Operation,
        pointer: String,
        element: &Position,
        need: &str,
        reasons: &mut Vec<Reason>,
    ) -> Option<Operation> {
        let among = match self.key(element) {
            Some(key) => BTreeMap::from([key]),
            None if self.has_joint_keys => {
                untracked::joint_key(self.attributes, &infer::flat(self.api, element))?
            }
            None => return None,
        };
        let name = Vec::from_iter(among.values().map(String::as_str)).join("` and `");
        let mut call = self.call(list, None)?;
        call.unwraps = pointer;
        call.among = among;
        reasons.push(infer::reason(
            "identity.find",
            format!(
                "{need}, and `{}` lists objects with their `{name}`",
                list.call()
            ),
        ));
        Some(call)
    }

    /// The property of a list's `element`, and the required attribute, that identify an object.
    fn key(&self, element: &Position) -> Option<(String, String)> {
        let element = infer::flat(self.api, element);
        let nested = id::UNIQUE
            .iter()
            .filter_map(|name| Some(format!("{}.{name}", self.holder?)));
        let mut names = id::UNIQUE.iter().map(ToString::to_string).chain(nested);
        names.find_map(|name| {
            let attribute = self.attributes.find(&name)?;
            let is_required = attribute.presence == Presence::Required
                && matches!(attribute.kind, Kind::String)
                && element.property(&attribute.wire).is_some();
            is_required.then(|| (attribute.wire.clone(), name))
        })
    }

    /// A `find` entry to suggest, if the collection's list has an identifying property.
    pub fn suggestion(&self) -> Option<Value> {
        let own_list = self.entry.and_then(|entry| entry.list.as_ref());
        let list = self.list.filter(|list| self.call(list, None).is_some())?;
        let (pointer, element) = list_response::elements(self.api, list, own_list)?;
        let (wire, name) = self.key(&element)?;
        let is_stated = decided::in_operation(own_list, &[OperationKey::Unwrap]);
        let unwrap = is_stated.then(|| ("unwrap", pointer.into()));
        let keys = [("list", list.call().into())].into_iter().chain(unwrap);
        Some(Value::object(
            keys.chain([("where", Value::object([(wire, name.into())]))]),
        ))
    }

    fn lower_mapped(&self, entry: &OperationMapping, sink: &mut Sink) -> Option<Operation> {
        let list = listed(self.api, entry, self.list, sink)?;
        let Some((pointer, element)) = list_response::elements(self.api, list, Some(entry)) else {
            let message = format!("`{}` does not return a list of objects", list.call());
            sink.push(
                Diagnostic::error(Code::MappingUnmatched, message)
                    .at(&entry.position, "")
                    .help(
                        "name a list operation, or locate the list in the response with `unwrap`",
                    ),
            );
            return None;
        };
        if entry.same.is_empty() {
            let help = match self.key(&element) {
                Some((wire, name)) => {
                    let call = entry.list.as_ref().map_or(list.call(), |one| one.value.clone());
                    let line = Suggestion::at(entry.position.pointer.segments()).set("list", call);
                    let line = line.set("where", Value::object([(wire, name.as_str().into())]));
                    format!("if no two objects have the same `{name}`, write {line}")
                }
                None => "under `where`, pair a unique property of the elements with the argument that it equals".to_owned(),
            };
            sink.push(
                Diagnostic::error(
                    Code::MappingValue,
                    "no property is known to identify the object in the list",
                )
                .at(&entry.position, "")
                .help(help),
            );
            return None;
        }
        let element = infer::flat(self.api, &element);
        let same = list_match::mapped_pairs(
            (entry, self.api.assumed(&entry.position).is_some()),
            &element,
            self.attributes,
            sink,
        );
        let Some(mut call) = self.call(list, Some(entry)) else {
            let message = format!(
                "a path parameter of `{}` has no matching attribute in the resource",
                list.path
            );
            sink.push(
                Diagnostic::error(Code::MappingUnmatched, message)
                    .at(&entry.position, "")
                    .help("write the name of an attribute in place of that parameter, or name another list"),
            );
            return None;
        };
        call.unwraps = pointer;
        call.among = same;
        Some(call)
    }

    /// The list request, if an attribute fills each of its path parameters.
    fn call(
        &self,
        list: &openapi::Operation,
        entry: Option<&OperationMapping>,
    ) -> Option<Operation> {
        let bound = (self.origins).bind((list, entry), Purpose::List, self.attributes);
        let mut call = request::lower(self.api, self.servers, list, &bound, entry);
        pagination::of_lookup(self.api, list, self.entry, &mut call);
        let mut all = infer::parameters(&list.path).into_iter();
        all.all(|parameter| call.path_parameters.contains_key(&parameter))
            .then_some(call)
    }
}

/// The list operation that the mapping names, or else the collection's.
pub fn listed<'a>(
    api: &'a Api,
    entry: &OperationMapping,
    known: Option<&'a openapi::Operation>,
    sink: &mut Sink,
) -> Option<&'a openapi::Operation> {
    let Some(named) = &entry.list else {
        if known.is_none() {
            sink.push(
                Diagnostic::error(Code::MappingValue, "no operation lists these objects")
                    .at(&entry.position, "")
                    .help("name the operation that does under `list`, or remove the entry"),
            );
        }
        return known;
    };
    let index = lookup::called(api, named, sink)?;
    methods::report("find", &api.operations[index], &named.position, sink);
    Some(&api.operations[index])
}
