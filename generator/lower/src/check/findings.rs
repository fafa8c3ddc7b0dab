//! Turns failed checks of the model into diagnostics. Each points at where the user can fix it: the mapping entry, the
//! operation in the document, or the field of a stored `model.yaml`.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::{AttributeMapping, Mapping, ResourceMapping};
use crate::model::{Kind, Literal, Operation, Provider};
use crate::source::{Pointer, Position, Tree};
use std::collections::BTreeSet;
use tfsdk_conventions::suggestion::Suggestion;

/// The inputs that diagnostics about a model point into.
#[derive(Clone, Copy, Debug)]
pub struct Origins<'a> {
    pub mapping: &'a Mapping,
    /// The number of the document among the sources.
    pub document: usize,
}

/// What is wrong, and the fix if it is known.
pub(super) type Fault = (String, Option<String>);

pub(super) fn fault(why: impl Into<String>) -> Fault {
    (why.into(), None)
}

/// Reports failed checks to a [`Sink`].
pub(super) struct Findings<'a> {
    sink: &'a mut Sink,
    origins: Origins<'a>,
    prefix: String,
    /// The model file, when there is neither document nor mapping.
    pub(super) file: Option<&'a Tree>,
    /// The section of the model that has the current type, such as `resources`.
    section: &'static str,
    /// The position of the current type's main operation in the document.
    main_operation: Option<Position>,
    /// The pairs of subject and mapping key that are reported or excused. Each gets at most one message.
    reported: BTreeSet<(String, String)>,
}

impl<'a> Findings<'a> {
    pub(super) fn new(provider: &Provider, origins: Origins<'a>, sink: &'a mut Sink) -> Self {
        Self::named(&provider.name, origins, sink)
    }

    pub(super) fn named(provider: &str, origins: Origins<'a>, sink: &'a mut Sink) -> Self {
        Self {
            sink,
            origins,
            prefix: format!("{provider}_"),
            file: None,
            section: "name",
            main_operation: None,
            reported: BTreeSet::new(),
        }
    }

    /// Sets the section and the main operation of the type that is checked next.
    pub(super) fn about(&mut self, section: &'static str, operation: &Operation) {
        self.section = section;
        let pointer = Pointer::root()
            .child("paths")
            .child(&operation.path)
            .child(&operation.method.as_str().to_ascii_lowercase());
        self.main_operation = Some(Position {
            file: self.origins.document,
            pointer,
        });
    }

    /// Suppresses later findings for this subject and key.
    pub(super) fn excuse(&mut self, subject: &str, key: &str) {
        self.reported.insert((subject.to_owned(), key.to_owned()));
    }

    pub(super) fn mapping(&self) -> &'a Mapping {
        self.origins.mapping
    }

    pub(super) fn has_entry(&self, type_name: &str) -> bool {
        let short = type_name.strip_prefix(&self.prefix).unwrap_or(type_name);
        let mut entries = self.origins.mapping.resources.iter();
        // An entry with `variants` produces resources whose names begin with the entry's name.
        entries.any(|(name, entry)| {
            name == short || entry.variants.is_some() && short.starts_with(name)
        })
    }

    /// Whether a placeholder in the mapping uses `address`, and no entry (such as `ignore`) explains why it is missing.
    pub(super) fn is_misspelled(&self, type_name: &str, address: &str) -> bool {
        let short_name = type_name.strip_prefix(&self.prefix).unwrap_or(type_name);
        let mapping = self.origins.mapping;
        let has_entry =
            (mapping.resources.get(short_name)).is_some_and(|one| entry(one, address).is_some());
        !has_entry
            && mapping
                .calls()
                .any(|call| call.placeholders().any(|one| one == address))
    }

    /// Whether the mapping gives the attribute a `const` value.
    pub(super) fn has_constant(&self, subject: &str) -> bool {
        let found = subject.split_once('.').and_then(|(type_name, address)| {
            let short_name = type_name.strip_prefix(&self.prefix).unwrap_or(type_name);
            entry(self.origins.mapping.resources.get(short_name)?, address)
        });
        found.is_some_and(|(_, entry)| entry.constant.is_some())
    }

    /// Reports an error. `subject` is a type name, perhaps with an attribute path: `kiosk_drink.recipe.steps`. `key` is
    /// the mapping key that controls the faulty setting.
    pub(super) fn add(&mut self, subject: &str, key: &str, what: &str) {
        self.add_with_fix(subject, key, what, None);
    }

    pub(super) fn add_with_fix(&mut self, subject: &str, key: &str, what: &str, fix: Option<&str>) {
        if !self.reported.insert((subject.to_owned(), key.to_owned())) {
            return;
        }
        let (type_name, address) = match subject.split_once('.') {
            Some((type_name, address)) => (type_name, Some(address)),
            None => (subject, None),
        };
        let short_name = type_name.strip_prefix(&self.prefix).unwrap_or(type_name);

        let message = match address {
            Some(address) => format!("`{address}` of `{short_name}`: {what}"),
            None => format!("`{short_name}`: {what}"),
        };
        let diagnostic = Diagnostic::error(Code::ModelInvariant, message);
        if let Some(tree) = self.file {
            let position = Position {
                file: self.origins.document,
                pointer: super::located::locate(tree, self.section, subject, key),
            };
            return self.sink.push(diagnostic.at(&position, "").help(
                fix.unwrap_or("correct the marked field, or write the file again with `gen model`"),
            ));
        }
        let resource = self.origins.mapping.resources.get(short_name);
        let entry = resource
            .zip(address)
            .and_then(|(resource, address)| entry(resource, address));
        let mut diagnostic = match (entry, resource, &self.main_operation) {
            (Some((name, entry)), _, _) => diagnostic
                .at(&entry.position.child(key), "configured here")
                .help(help_for_entry(short_name, name, entry, key)),
            (None, Some(resource), _) => diagnostic
                .at(&resource.position.child(key), "configured here")
                .help(help_without_entry(short_name, address, key)),
            (None, None, Some(main_operation)) => diagnostic
                .at(main_operation, "generated from this operation")
                .help(help_without_entry(short_name, address, key)),
            (None, None, None) => diagnostic.help(help_without_entry(short_name, address, key)),
        };
        if let Some(fix) = fix {
            diagnostic = diagnostic.help(fix);
        }
        self.sink.push(diagnostic);
    }
}

/// The mapping's entry for an attribute, under its old name if it was renamed.
fn entry<'m>(
    resource: &'m ResourceMapping,
    address: &str,
) -> Option<(&'m str, &'m AttributeMapping)> {
    let (parent, last) = match address.rsplit_once('.') {
        Some((parent, last)) => (format!("{parent}."), last),
        None => (String::new(), address),
    };
    let renamed = |name: &str, entry: &AttributeMapping| {
        entry.rename.as_deref() == Some(last)
            && name
                .strip_prefix(&parent)
                .is_some_and(|old| !old.contains('.'))
    };
    resource
        .attributes
        .iter()
        .find(|(name, entry)| *name == address || renamed(name, entry))
        .map(|(name, entry)| (name.as_str(), entry))
}

fn help_for_entry(resource: &str, name: &str, entry: &AttributeMapping, key: &str) -> String {
    const IN_PLACE: &str =
        "to update it in place, name an operation that accepts it under `update` or `then`";
    let is_written = entry.written.iter().any(|(written, _)| &**written == key);
    match key {
        "replace" if is_written => {
            format!("remove `replace` from the entry of `{name}`; {IN_PLACE}")
        }
        "replace" => {
            let line = Suggestion::attribute(resource, name).set(key, true);
            format!("add {line} to the mapping; {IN_PLACE}")
        }
        "default" => {
            format!("give `{name}` another `default`, or the value `server` to let the API choose")
        }
        key => format!("remove or change `{key}` in the entry of `{name}`"),
    }
}

fn help_without_entry(resource: &str, address: Option<&str>, key: &str) -> String {
    match address {
        Some(address) => format!(
            "set `{key}` for `{address}` under the `attributes` of `{resource}` in the mapping, or `ignore` the attribute"
        ),
        None if ["import", "identity", "upgrades", "moved_from"].contains(&key) => {
            format!("correct or remove `{key}`; docs/guides/regenerate.md has examples")
        }
        None if key == "derived" => "correct or remove the entry of `derived`".to_owned(),
        None => format!(
            "correct the entry of `{resource}` in the mapping, or add the resource to `ignore`"
        ),
    }
}

/// Describes a type for a message: `a list, each element a string`.
pub(super) fn type_words(kind: &Kind) -> String {
    match kind {
        Kind::String => "a string".to_owned(),
        Kind::Integer => "an integer".to_owned(),
        Kind::Number => "a number".to_owned(),
        Kind::Boolean => "`true` or `false`".to_owned(),
        Kind::Scalar(_) => "a string, a number or a boolean".to_owned(),
        Kind::Json => "a JSON string".to_owned(),
        Kind::Dynamic => "any value".to_owned(),
        Kind::List(element) => format!("a list, each element {}", type_words(element)),
        Kind::Set(element) => format!("a set, each element {}", type_words(element)),
        Kind::Map(element) => format!("a map, each value {}", type_words(element)),
        Kind::Object(_) => "an object".to_owned(),
    }
}

/// A literal in words, for messages.
pub(super) fn literal_words(literal: &Literal) -> String {
    match literal {
        Literal::String(text) => format!("the string {}", serde_json::Value::from(text.as_str())),
        Literal::Number(digits) => format!("the number {digits}"),
        Literal::Boolean(value) => format!("`{value}`"),
        Literal::Json(text) if text.starts_with('[') => "a list".to_owned(),
        Literal::Json(_) => "an object".to_owned(),
    }
}
