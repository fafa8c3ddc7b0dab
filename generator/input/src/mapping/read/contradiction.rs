//! Mapping keys that exclude each other. They are errors, because an ignored key looks effective.

use super::Reader;
use super::syntax::reference_key;
use crate::diagnostic::{Code, Diagnostic};
use crate::source::{Position, Tree};

/// A condition on the value of a key.
#[derive(Clone, Copy)]
enum Condition {
    Anything,
    True,
    /// The key is missing, or says `false`.
    NotTrue,
    One(&'static [&'static str]),
    /// Any value but this string.
    Except(&'static str),
    /// A list that contains this string.
    Listed(&'static str),
    Object,
    Null,
    /// An object with this key.
    Having(&'static str),
    /// `reference`, with or without a key.
    Reference,
}
use Condition::{Anything, Except, Having, Listed, NotTrue, Null, Object, One, Reference, True};

/// Keys that exclude each other, and why. The error names the first two.
type Rule = (&'static [(&'static str, Condition)], &'static str);

const FIXED: &str = "a constant has one value, which is always sent";
const STORED: &str = "a write-only value is not stored, so it cannot be kept or compared";
const SURVIVES: &str = "a computed value either survives updates or may change with them";
const TEXT: &str = "an attribute of this type has no elements, variants or nested attributes";
const SINGLE: Condition = One(&["json", "dynamic", "string", "number", "integer", "bool"]);
const EXTRA: &str = "an `extra` attribute does not exist in the API; for one that only the document \
                     lacks, write `undocumented: true` in place of `extra`";
const REFERENCE: &str = "a reference takes its places from the document; to state them, give it \
                         the type of the id, such as `integer`";

const ATTRIBUTE: &[Rule] = &[
    (
        &[("rename_from", Anything), ("from", Anything)],
        "both name the API property",
    ),
    (
        &[("rename_from", Anything), ("rename", Anything)],
        "the entry's key is the new name",
    ),
    (&[("extra", True), ("from", Anything)], EXTRA),
    (&[("extra", True), ("to", Anything)], EXTRA),
    (&[("extra", True), ("rename_from", Anything)], EXTRA),
    (&[("extra", True), ("computed", True)], EXTRA),
    (&[("extra", True), ("read", Anything)], EXTRA),
    (&[("extra", True), ("clear", Anything)], EXTRA),
    (&[("extra", True), ("default", One(&["server"]))], EXTRA),
    (
        &[("extra", True), ("undocumented", True)],
        "an attribute either exists in the API or does not",
    ),
    (&[("type", Reference), ("from", Anything)], REFERENCE),
    (&[("type", Reference), ("to", Anything)], REFERENCE),
    (&[("type", Reference), ("undocumented", True)], REFERENCE),
    (&[("type", Reference), ("extra", True)], REFERENCE),
    (
        &[("default", Null), ("clear", One(&["omit"]))],
        "an attribute that is removed from the configuration is sent as null",
    ),
    (&[("const", Anything), ("default", Anything)], FIXED),
    (&[("const", Anything), ("required", True)], FIXED),
    (
        &[
            ("const", Anything),
            ("computed", True),
            ("optional", NotTrue),
        ],
        FIXED,
    ),
    (&[("const", Anything), ("clear", Anything)], FIXED),
    (&[("const", Anything), ("write_only", True)], FIXED),
    (&[("const", Anything), ("replace", True)], FIXED),
    (&[("const", Anything), ("volatile", True)], FIXED),
    (&[("const", Anything), ("volatile", Object)], FIXED),
    (
        &[("required", True), ("optional", True)],
        "an attribute is either required or optional",
    ),
    (
        &[("required", True), ("computed", True)],
        "the API does not set a required attribute",
    ),
    (
        &[("required", True), ("default", Anything)],
        "a required attribute never uses a default",
    ),
    (
        &[("required", True), ("clear", Anything)],
        "a required attribute cannot be removed from the configuration",
    ),
    (
        &[
            ("computed", True),
            ("default", Anything),
            ("optional", NotTrue),
        ],
        "a computed attribute can have a default only with `optional: true`",
    ),
    (
        &[("computed", True), ("replace", True), ("optional", NotTrue)],
        "a read-only attribute cannot force replacement",
    ),
    (
        &[
            ("computed", True),
            ("clear", Anything),
            ("optional", NotTrue),
        ],
        "a read-only attribute cannot be cleared",
    ),
    (
        &[
            ("default", Except("server")),
            ("clear", One(&["send_null", "send_empty"])),
        ],
        "an attribute that is removed from the configuration takes its default",
    ),
    (
        &[("default", One(&["server"])), ("clear", One(&["reset"]))],
        "a removed value either stays or is reset",
    ),
    (&[("stable", True), ("volatile", True)], SURVIVES),
    (&[("stable", Anything), ("volatile", Object)], SURVIVES),
    (&[("write_only", True), ("computed", True)], STORED),
    (&[("write_only", True), ("default", Anything)], STORED),
    (&[("write_only", True), ("stable", Anything)], STORED),
    (&[("write_only", True), ("volatile", Anything)], STORED),
    (&[("write_only", True), ("read", One(&["always"]))], STORED),
    (&[("write_only", True), ("equal", Anything)], STORED),
    (&[("write_only", True), ("order", Anything)], STORED),
    (&[("write_only", True), ("own", One(&["listed"]))], STORED),
    (
        &[("write_only", True), ("replace", True)],
        "a write-only value is not stored, so Terraform detects its changes only through a \
         `version` attribute",
    ),
    (&[("type", SINGLE), ("order", Anything)], TEXT),
    (&[("type", SINGLE), ("own", One(&["listed"]))], TEXT),
    (&[("type", SINGLE), ("variants", Anything)], TEXT),
    (&[("type", SINGLE), ("max_depth", Anything)], TEXT),
];

const RESOURCE: &[Rule] = &[
    (
        &[("skip", Listed("update")), ("update", Anything)],
        "a skipped operation is never called",
    ),
    (
        &[("skip", Listed("delete")), ("delete", Anything)],
        "a skipped operation is never called",
    ),
    (
        &[("skip", Listed("delete")), ("on_destroy", One(&["delete"]))],
        "the object cannot be deleted without the delete operation",
    ),
    (
        &[
            ("delete", Anything),
            ("on_destroy", One(&["forget", "error"])),
        ],
        "the delete operation would never be called",
    ),
    (
        &[("delete", Anything), ("on_destroy", Having("reset"))],
        "an object that is reset is not deleted, so the operation would never be called",
    ),
    (
        &[("protect", True), ("on_destroy", One(&["error"]))],
        "`on_destroy: error` already rejects every plan that destroys the object",
    ),
];

const OPERATION: &[Rule] = &[
    (
        &[("call", Anything), ("list", Anything)],
        "the object is read either by its own operation or from a list",
    ),
    (
        &[("call", Anything), ("where", Anything)],
        "`where` selects an element of a list; remove `where`, or name the operation under \
         `list` in a `read` or `find`",
    ),
    (
        &[("body", One(&["none"])), ("wrap", Anything)],
        "there is no request body to wrap",
    ),
    (
        &[("body", One(&["none"])), ("mask", Anything)],
        "there is no request body for the mask to describe",
    ),
    (
        &[("body", One(&["json_patch"])), ("mask", Anything)],
        "a JSON Patch already names the changed properties",
    ),
];

const PROVIDER: &[Rule] = &[(
    &[("endpoint", Anything), ("server", Object)],
    "`endpoint` is short for `server: {url: …}`",
)];

const LOGIN: &str = "a login operation does not use OAuth 2 settings";
const AUTH: &[Rule] = &[
    (&[("call", Anything), ("flow", Anything)], LOGIN),
    (&[("call", Anything), ("scopes", Anything)], LOGIN),
    (&[("call", Anything), ("client_in", Anything)], LOGIN),
    (&[("steps", Anything), ("flow", Anything)], LOGIN),
    (&[("steps", Anything), ("scopes", Anything)], LOGIN),
    (&[("steps", Anything), ("client_in", Anything)], LOGIN),
];

/// The kind of mapping object whose keys are checked.
#[derive(Clone, Copy)]
pub(crate) enum Section {
    Attribute,
    Resource,
    Operation,
    Provider,
    Auth,
}

impl Reader<'_> {
    /// Reports the keys of `tree` that exclude each other.
    pub(crate) fn contradictions(&mut self, section: Section, tree: &Tree, at: &Position) {
        let rules = match section {
            Section::Attribute => ATTRIBUTE,
            Section::Resource => RESOURCE,
            Section::Operation => OPERATION,
            Section::Provider => PROVIDER,
            Section::Auth => AUTH,
        };
        for (conditions, because) in rules {
            if conditions
                .iter()
                .all(|(key, condition)| holds(tree.get(key), *condition))
            {
                self.contradiction((conditions[0].0, conditions[1].0), because, at);
            }
        }
        let nothing_else = "an ignored entry takes no other settings";
        let allowed: &[&str] = match section {
            Section::Attribute => &["ignore", "from", "const"],
            Section::Auth => &["ignore", "scheme"],
            _ => return,
        };
        if !holds(tree.get("ignore"), True) {
            return;
        }
        for (key, value) in tree.members() {
            let is_set = *value != Tree::Null && *value != Tree::Boolean(false);
            if is_set && !allowed.contains(&key.as_ref()) {
                self.contradiction(("ignore", key), nothing_else, at);
            }
        }
        if matches!(section, Section::Attribute) && tree.get("const").is_some() {
            let because = "an ignored attribute is not sent, unlike a `const` with `hide: true`";
            self.contradiction(("ignore", "const"), because, at);
        }
    }

    /// Reports one pair of keys. Advice after a `; ` in `because` becomes the help.
    pub(crate) fn contradiction(
        &mut self,
        (one, other): (&str, &str),
        because: &str,
        at: &Position,
    ) {
        let remove = format!("remove `{one}` or `{other}`");
        let (because, help) = because.split_once("; ").unwrap_or((because, &remove));
        self.report(
            Diagnostic::error(
                Code::MappingContradiction,
                format!("`{one}` and `{other}` contradict each other: {because}"),
            )
            .at(&at.child(one), "set here")
            .at(&at.child(other), "conflicts with this")
            .help(help),
        );
    }

    /// Reports each of `keys` that is set without `other`.
    pub(crate) fn needs(&mut self, keys: &[&str], other: &str, tree: &Tree, at: &Position) {
        if tree.get(other).is_some() {
            return;
        }
        for key in keys.iter().filter(|key| tree.get(key).is_some()) {
            self.report(
                Diagnostic::error(
                    Code::MappingContradiction,
                    format!("`{key}` has no effect without `{other}`"),
                )
                .at(&at.child(key), "")
                .help(format!("add `{other}`, or remove `{key}`")),
            );
        }
    }
}

/// Whether an attribute's settings are free of contradictions.
pub(crate) fn is_consistent(tree: &Tree) -> bool {
    !ATTRIBUTE.iter().any(|(conditions, _)| {
        conditions
            .iter()
            .all(|(key, condition)| holds(tree.get(key), *condition))
    })
}

fn holds(value: Option<&Tree>, condition: Condition) -> bool {
    match (value, condition) {
        (value, NotTrue) => value != Some(&Tree::Boolean(true)),
        (None, _) => false,
        (Some(_), Anything) => true,
        (Some(value), True) => *value == Tree::Boolean(true),
        (Some(value), One(texts)) => value.as_str().is_some_and(|text| texts.contains(&text)),
        (Some(value), Except(text)) => value.as_str() != Some(text),
        (Some(value), Listed(text)) => {
            let mut elements = value.elements().iter();
            elements.any(|element| element.as_str() == Some(text))
        }
        (Some(value), Having(key)) => value.get(key).is_some(),
        (Some(value), Null) => *value == Tree::Null,
        (Some(value), Reference) => value.as_str().and_then(reference_key).is_some(),
        (Some(value), Object) => matches!(value, Tree::Object(_)),
    }
}

#[cfg(test)]
mod tests;
