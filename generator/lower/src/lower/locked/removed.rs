//! Reports operations and properties that the API has removed since the previous model (the lock). An error about a
//! mapping key that still names one is reworded, so that it does not suggest a misspelling.

use super::index::{Index, is_same_call};
use super::place::Place;
use super::{Previous, without_prefix};
use crate::diagnostic::{Code, Diagnostic, Severity, Sink, Target};
use crate::lower::overrides::renaming;
use crate::lower::reference::lookup;
use crate::mapping::Mapping;
use crate::model::{Fact, Operation, Provider, Resource};
use crate::openapi::Api;
use crate::source::{Position, Tree};

/// Adds a note for each resource that has lost an operation. If `sink` has errors, rewords those instead.
pub fn report(
    api: &Api,
    mapping: &Mapping,
    previous: Previous<'_>,
    provider: &Provider,
    sink: &mut Sink,
) {
    let removed = Removed {
        api,
        mapping,
        previous,
        provider,
        index: Index::new(api),
    };
    if !sink.has_errors() {
        super::demands::report(api, &removed.index, previous.model, provider, sink);
        return removed.note_operations(sink);
    }
    for one in std::mem::take(sink).diagnostics() {
        sink.push(removed.reworded(one).unwrap_or_else(|| one.clone()));
    }
}

struct Removed<'a> {
    api: &'a Api,
    mapping: &'a Mapping,
    previous: Previous<'a>,
    provider: &'a Provider,
    index: Index,
}

fn steps(resource: &Resource) -> impl Iterator<Item = (&'static str, &Operation)> {
    let all = &resource.operations;
    let steps = [
        ("read", &all.read),
        ("update", &all.update),
        ("delete", &all.delete),
        ("list", &all.list),
    ];
    let steps = steps
        .into_iter()
        .filter_map(|(step, call)| Some((step, call.as_ref()?)));
    [("create", &all.create)].into_iter().chain(steps)
}

impl Removed<'_> {
    fn is_gone(&self, call: &Operation) -> bool {
        self.index.all(call).is_empty()
    }

    fn note_operations(&self, sink: &mut Sink) {
        for (name, old) in &self.previous.model.resources {
            let new = self.provider.resources.get(name);
            let is_used =
                |call| new.is_some_and(|new| steps(new).any(|(_, own)| is_same_call(own, call)));
            let gone = steps(old).filter(|(_, call)| self.is_gone(call) && !is_used(call));
            let gone =
                Vec::from_iter(gone.map(|(step, call)| format!("its {step}, `{}`", call.call())));
            if !gone.is_empty() {
                let message = format!(
                    "an operation of `{name}` was removed from the API: {}",
                    gone.join("; ")
                );
                sink.push(Diagnostic::note(Code::BreakingChange, message));
            }
        }
    }

    /// The reworded error, if its mapping key names something that the lock has and the API does not.
    fn reworded(&self, error: &Diagnostic) -> Option<Diagnostic> {
        let is_unmatched = matches!(
            error.code,
            Code::MappingUnmatched | Code::ResourceIncomplete
        );
        let Target::Node(position, _) = &error.labels.first()?.target else {
            return None;
        };
        (is_unmatched && error.severity == Severity::Error).then_some(())?;
        let (message, help) = self.of_line(position).or_else(|| self.of_entry(position))?;
        Some(Diagnostic {
            message,
            help: Some(help),
            ..error.clone()
        })
    }

    /// The message and help for a key whose value is the method and path of a removed operation.
    fn of_line(&self, position: &Position) -> Option<(String, String)> {
        let file = self.api.sources.file(position.file);
        let line = file.at(&position.pointer)?;
        let text = line
            .as_str()
            .or_else(|| line.get("call").and_then(Tree::as_str))?;
        let model = self.previous.whole();
        let skipped = model.skipped.iter().map(|one| one.subject.clone());
        let called = crate::lower::reference::operation_index::called(model).into_iter();
        let mut known =
            skipped.chain(called.map(|(method, path)| format!("{} {path}", method.as_str())));
        let still_exists = self
            .api
            .operations
            .iter()
            .any(|one| lookup::means(text, one));
        let is_operation = text.contains(" /") || position.pointer.parent().last() == "ignore";
        let matches_text = |call: String| {
            call == text || call.split_once(' ').is_some_and(|(_, path)| path == text)
        };
        (is_operation && !still_exists && known.any(matches_text)).then(|| {
            let help = "remove the line, or name the operation that replaces it";
            (
                format!("`{text}` was removed from the API"),
                help.to_owned(),
            )
        })
    }

    /// The message and help for the entry of a resource or attribute, or for an operation named by its id.
    fn of_entry(&self, position: &Position) -> Option<(String, String)> {
        let keys = Vec::from_iter(position.pointer.segments());
        let keys = Vec::from_iter(keys.iter().map(String::as_str));
        let ["resources", name, rest @ ..] = &keys[..] else {
            return None;
        };
        let model = self.previous.model;
        let (_, old) = model
            .resources
            .iter()
            .find(|(one, _)| without_prefix(model, one) == *name)?;
        let gone = |wanted: &[&str]| {
            steps(old).find(|(step, call)| wanted.contains(step) && self.is_gone(call))
        };
        let (step, call, help) = match rest {
            ["attributes", address] => {
                let address = renaming::followed(address, self.mapping.resources.get(*name)?);
                let root = Place::of_resource(self.api, &self.index, old);
                let (attribute, place) = root.find(&old.attributes, &address)?;
                let wire = &attribute.wire;
                return (!place.exists() && !attribute.is(Fact::PathParameter)).then(|| {
                    let message =
                        format!("the property `{wire}` of `{name}` was removed from the API");
                    (message, "remove this entry".to_owned())
                });
            }
            [] | ["at"] => {
                let (step, call) = gone(&["create", "read"])?;
                let help = format!(
                    "if another operation replaces it, name that with `{step}`; otherwise remove the entry, which removes the resource"
                );
                (step, call, help)
            }
            [step, ..] => {
                let (step, call) = gone(&[step])?;
                (
                    step,
                    call,
                    "remove the line, or name the operation that replaces it".to_owned(),
                )
            }
        };
        Some((
            format!(
                "`{}`, the {step} of `{name}`, was removed from the API",
                call.call()
            ),
            help,
        ))
    }
}
