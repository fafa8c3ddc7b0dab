//! Parses and compiles the mapping's jq expressions: `from: {jq: ...}` for responses and `to: {jq: ...}` for requests,
//! in an attribute, a resource or an operation.

use super::operation::error;
use super::read::Reader;
use super::{AttributeMapping, Placed, ResourceMapping, keys};
use crate::diagnostic::{Code, Diagnostic, harmless, nearest};
use crate::model::Direction;
use crate::source::{Pointer, Position, Tree};
use tfsdk_jq::Program;

const WANTED: &str = "a jq expression in quotes, such as `'map(.id)'`";

impl Reader<'_> {
    /// Checks `{jq: ...}`, the `from` or `to` of a resource or an operation.
    pub(super) fn transform(&mut self, tree: &Tree, at: &Position) {
        if tree.get("jq").is_none() {
            return self.reject(at, tree, "an object with `jq`, such as `{jq: '.data'}`");
        }
        for (keys::TransformKey::Jq, value, place) in self.members(tree, at) {
            self.expression(value, &place);
        }
    }

    /// Compiles the value of a key `jq`.
    pub(crate) fn expression(&mut self, tree: &Tree, at: &Position) {
        let Some(source) = tree.as_str() else {
            return self.reject(at, tree, WANTED);
        };
        let is_of_response = at.pointer.parent().last() == "from";
        let (problem, help) = match Program::compile(source) {
            Err(mistake) => {
                let undefined = mistake.undefined.as_ref();
                let help = match undefined.and_then(|(name, all)| nearest(all, name)) {
                    Some(near) => format!("did you mean `{near}`?"),
                    None => "`gen explain jq` describes expressions".to_owned(),
                };
                (harmless(&mistake.message).to_string(), help)
            }
            Ok(program) if is_of_response && program.names("$current") => (
                "only a request has `$current`".to_owned(),
                "use `.`, which is a part of the server's response".to_owned(),
            ),
            Ok(_) if is_of_invocation(at) => (
                "actions and ephemeral resources have no expressions".to_owned(),
                "use a `body` template, `unwrap`, or property paths in `from` and `to`".to_owned(),
            ),
            Ok(_) => return,
        };
        let error = Diagnostic::error(Code::MappingValue, format!("invalid expression: {problem}"));
        self.report(error.at_value(at, "").help(help));
    }
}

fn is_of_invocation(at: &Position) -> bool {
    let section = at.pointer.segments().next();
    matches!(section.as_deref(), Some("actions" | "ephemeral"))
}

impl ResourceMapping {
    /// Takes the expressions of the entry `tree` and of its operations, once those are parsed.
    pub(super) fn collect_expressions(&mut self, tree: &Tree) {
        let mut owners = Vec::from_iter(self.calls().map(|call| call.position.clone()));
        owners.push(self.position.clone());
        owners.sort();
        owners.dedup();
        let outer = self.position.pointer.segments().count();
        for owner in owners {
            let steps = owner.pointer.segments().skip(outer);
            let inner = steps.fold(Pointer::root(), |pointer, step| pointer.child(&step));
            for direction in Direction::BOTH.map(Direction::key) {
                let source = tree.at(&inner.child(direction).child("jq"));
                let source = source.and_then(Tree::as_str).map(|source| Placed {
                    value: source.to_owned(),
                    position: owner.child(direction),
                });
                self.parts.expressions.extend(source);
            }
            if let Some(request) = tree.at(&inner) {
                self.collect_error(request, &owner);
            }
        }
    }

    /// Takes the `error` of the `request` at `at`, if it has one.
    pub(super) fn collect_error(&mut self, request: &Tree, at: &Position) {
        let Some(tree) = request.get("error") else {
            return;
        };
        let placed = |value| Placed {
            value,
            position: at.child("error"),
        };
        let field = error::field(tree).map(str::to_owned);
        self.parts.error_fields.extend(field.map(placed));
        self.parts
            .expressions
            .extend(error::expression(tree).map(placed));
    }
}

impl AttributeMapping {
    /// The source of its expression under `from` or `to`.
    pub fn expression(&self, direction: Direction) -> Option<&str> {
        let (_, wire) = self
            .written
            .iter()
            .find(|(key, _)| **key == *direction.key())?;
        wire.get("jq")?.as_str()
    }

    pub fn has_expression(&self) -> bool {
        Direction::BOTH
            .into_iter()
            .any(|direction| self.expression(direction).is_some())
    }
}
