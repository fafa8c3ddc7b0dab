//! Rewords an error about a mapping line that names something which the lock has and the API has removed. The usual
//! error would suggest a misspelling.
//!
//! ```text
//! mapping    resources: {team: {attributes: {fax: {sensitive: true}}}}
//! error      the property `fax` of `team` was removed from the API
//! help       remove this entry
//! ```
//!
//! Three kinds of line are recognised: one that names a removed path, the entry of a resource that has lost an
//! operation, and the entry of an attribute whose property is gone. Every other diagnostic stays as it is.

use super::removed_operations;
use crate::diagnostic::{Code, Diagnostic, Severity, Sink, Target};
use crate::lower::locked::index::Index;
use crate::lower::locked::place::Place;
use crate::lower::locked::{Previous, without_prefix};
use crate::lower::overrides::renaming;
use crate::lower::reference::{lookup, operation_index};
use crate::mapping::Mapping;
use crate::model::{Fact, Operation, Resource};
use crate::openapi::Api;
use crate::source::{Position, Tree};

const REMOVE_OR_REPLACE: &str = "remove the line, or name the operation that replaces it";

pub struct StaleLines<'a> {
    pub api: &'a Api,
    /// Finds the document's operation for a request of the lock.
    pub index: &'a Index,
    pub mapping: &'a Mapping,
    pub previous: Previous<'a>,
}

struct Wording {
    message: String,
    help: String,
}

impl StaleLines<'_> {
    pub fn reword(&self, sink: &mut Sink) {
        for diagnostic in std::mem::take(sink).diagnostics() {
            let mut diagnostic = diagnostic.clone();
            if let Some(Wording { message, help }) = self.wording(&diagnostic) {
                (diagnostic.message, diagnostic.help) = (message, Some(help));
            }
            sink.push(diagnostic);
        }
    }

    /// The new text, if the error is about a mapping line that the lock explains. The first label points at that line.
    fn wording(&self, error: &Diagnostic) -> Option<Wording> {
        let is_unmatched = matches!(
            error.code,
            Code::MappingUnmatched | Code::ResourceIncomplete
        );
        if !is_unmatched || error.severity != Severity::Error {
            return None;
        }
        let Target::Node(position, _) = &error.labels.first()?.target else {
            return None;
        };
        self.of_named_path(position)
            .or_else(|| self.of_resource_entry(position))
    }

    /// For a line such as `update: PUT /teams/{id}`, or an item of `ignore`.
    fn of_named_path(&self, position: &Position) -> Option<Wording> {
        let file = self.api.sources.file(position.file);
        let line = file.at(&position.pointer)?;
        // An operation is written as `update: PUT /teams/{id}` or as `update: {call: PUT /teams/{id}}`.
        let text = line
            .as_str()
            .or_else(|| line.get("call").and_then(Tree::as_str))?;
        let names_operation = text.contains(" /") || position.pointer.parent().last() == "ignore";
        let still_exists = self
            .api
            .operations
            .iter()
            .any(|operation| lookup::means(text, operation));
        if !self.lock_has_operation(text) || !names_operation || still_exists {
            return None;
        }
        Some(Wording {
            message: format!("`{text}` was removed from the API"),
            help: REMOVE_OR_REPLACE.to_owned(),
        })
    }

    /// Whether the lock calls or skips an operation that `text` names, with or without its method.
    fn lock_has_operation(&self, text: &str) -> bool {
        let model = self.previous.whole();
        let skipped = model.skipped.iter().map(|skipped| skipped.subject.clone());
        let called = operation_index::called(model).into_iter();
        let called = called.map(|(method, path)| format!("{} {path}", method.as_str()));
        skipped
            .chain(called)
            .any(|call| call == text || call.split_once(' ').is_some_and(|(_, path)| path == text))
    }

    /// For the entry of a locked resource, or a key in it.
    fn of_resource_entry(&self, position: &Position) -> Option<Wording> {
        let keys = Vec::from_iter(position.pointer.segments());
        let keys = Vec::from_iter(keys.iter().map(String::as_str));
        let ["resources", name, keys_in_entry @ ..] = &keys[..] else {
            return None;
        };
        let model = self.previous.model;
        let mut resources = model.resources.iter();
        let (_, locked) =
            resources.find(|(type_name, _)| without_prefix(&model.name, type_name) == *name)?;
        let mut removed = removed_operations(self.index, locked);
        let message = |key: &str, call: &Operation| {
            format!(
                "`{}`, the {key} of `{name}`, was removed from the API",
                call.call()
            )
        };
        match keys_in_entry {
            ["attributes", address] => self.of_attribute(name, locked, address),
            // The entry as a whole matches no proposal.
            [] | ["at"] => {
                let (key, call) = removed.find(|(key, _)| matches!(*key, "create" | "read"))?;
                let help = format!(
                    "if another operation replaces it, name that with `{key}`; otherwise remove the entry, which removes the resource"
                );
                Some(Wording {
                    message: message(key, call),
                    help,
                })
            }
            // A key such as `update` names its operation by `operationId`.
            [key, ..] => {
                let (_, call) = removed.find(|(other, _)| other == key)?;
                Some(Wording {
                    message: message(key, call),
                    help: REMOVE_OR_REPLACE.to_owned(),
                })
            }
        }
    }

    /// For the entry of an attribute whose property no body of the resource `name` has any more.
    fn of_attribute(&self, name: &str, locked: &Resource, address: &str) -> Option<Wording> {
        // The entry has the address before any `rename`, and the lock the one after it.
        let address = renaming::followed(address, self.mapping.resources.get(name)?);
        let root = Place::of_resource(self.api, self.index, locked);
        let (attribute, place) = root.find(&locked.attributes, &address)?;
        // A path parameter is in no body, so its absence there proves nothing.
        if place.exists() || attribute.is(Fact::PathParameter) {
            return None;
        }
        Some(Wording {
            message: format!(
                "the property `{}` of `{name}` was removed from the API",
                attribute.wire
            ),
            help: "remove this entry".to_owned(),
        })
    }
}
