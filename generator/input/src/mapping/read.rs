//! Parses the YAML tree of `mapping.yaml` into a `Mapping`, and reports every error with its position.

pub(super) mod contradiction;
pub(super) mod include;
mod invalid;
mod placeholders;
pub(super) mod shape;
pub(super) mod syntax;

use super::attribute::equality::{EQUALITIES, SIMILAR, equality};
use super::keys::{Block, FAMILIES};
use super::{
    AttributeMapping, Mapping, OperationMapping, Order, Placed, ResourceMapping, Step, keys,
};
use crate::diagnostic::{Code, Diagnostic, Sink, nearest};
use crate::model::data::MappedEntry;
use crate::model::{Presence, Reason};
use crate::source::{Position, Tree};
use contradiction::Section;
use shape::literal;
use std::collections::BTreeMap;
use tfsdk_conventions::placeholder;

/// The advice for an empty mapping.
pub const NOTHING: &str = "begin with `version: 7`, or remove the file: a mapping is optional";

const PARAMETER: &str = "the name of a parameter in a query, header or cookie";

/// The parser. Each sibling module adds the methods for its keys; they take a value and its position, report errors to
/// `sink`, and go on.
pub(super) struct Reader<'a> {
    pub(super) sink: &'a mut Sink,
}

/// `GET /pets` is often pasted from a web page, with a no-break space.
fn ordinary_spaces(call: &str) -> String {
    match call.split_once(char::is_whitespace) {
        Some((method, path)) if path.starts_with('/') => format!("{method} {path}"),
        _ => call.to_owned(),
    }
}

impl Reader<'_> {
    /// Parses one file into `mapping`.
    pub(super) fn mapping(&mut self, tree: &Tree, at: &Position, mapping: &mut Mapping) {
        for (key, value, place) in self.members(tree, at, &keys::MAPPING) {
            match key {
                "version" => match value {
                    Tree::Number(digits) if matches!(digits.parse(), Ok(1..=super::VERSION)) => {}
                    _ => self.reject(&place, value, "`1`, `2`, `3`, `4`, `5`, `6` or `7`"),
                },
                "$schema" => drop(self.text(value, &place)),
                "include" => {}
                "rules" => mapping.rules.extend(self.rules(value, &place)),
                "lint" => mapping.lint = self.lint(value, &place),
                "data_sources" => {
                    for (name, value, place) in self.entries(value, &place) {
                        mapping
                            .data_sources
                            .insert(name, self.data_source(value, &place));
                    }
                }
                "provider" => self.provider(value, &place, mapping),
                "declined" => self.declined(value, &place, &mut mapping.provider.hooks),
                "generate" => self.generate(value, &place, mapping),
                "resources" => {
                    for (name, value) in
                        self.entries_of(value, &place, "an object with an entry for each resource")
                    {
                        let place = place.child(name);
                        if !crate::naming::is_legal(name) {
                            self.reject(
                                &place,
                                value,
                                "a name of lower-case letters, digits and underscores",
                            );
                            continue;
                        }
                        let resource = self.resource(value, &place);
                        mapping.resources.insert(name.to_string(), resource);
                    }
                }
                "parameters" => mapping
                    .parameters
                    .extend(self.strings(value, &place, PARAMETER)),
                "defaults" => self.defaults(value, &place, mapping),
                "actions" => mapping.actions.extend(self.actions(value, &place)),
                "custom" => mapping.custom = self.custom(value, &place),
                "ephemeral" => mapping.ephemeral.extend(self.ephemeral(value, &place)),
                "overlays" => {
                    mapping
                        .overlays
                        .extend(self.strings(value, &place, "the path of a file"))
                }
                "extensions" => {
                    let wanted = format!("one of `{}`", FAMILIES.join("`, `"));
                    for family in self.strings(value, &place, &wanted) {
                        if !FAMILIES.contains(&family.value.as_str()) {
                            let text = Tree::String(family.value.into());
                            self.reject(&family.position, &text, &wanted);
                            continue;
                        }
                        mapping.extensions.insert(family.value);
                    }
                }
                _ => {
                    let wanted = "the name of a resource, a path, `METHOD /path` or `tag:NAME`";
                    mapping.ignore.extend(self.strings(value, &place, wanted));
                }
            }
        }
    }

    fn resource(&mut self, tree: &Tree, at: &Position) -> ResourceMapping {
        let mut resource = ResourceMapping::at(at);
        if let Some(path) = tree.as_str() {
            resource.at = Some(Placed {
                value: path.to_owned(),
                position: at.clone(),
            });
            return resource;
        }
        self.contradictions(Section::Resource, tree, at);
        resource.page = self.page(tree, at);
        resource.envelope = self.envelope(tree, at);
        for (key, value, place) in self.members(tree, at, &keys::RESOURCE) {
            match key {
                "at" => resource.at = self.placed(value, place),
                "create" => resource.create = Some(self.operation(value, &place)),
                "read" => self.reads(value, &place, &mut resource),
                "members" => resource.parts.members = self.member_sets(value, &place),
                "refresh" => resource.parts.refresh = self.refresh(value, &place),
                "update" => resource.update = Some(self.operation(value, &place)),
                "delete" => resource.delete = Some(self.operation(value, &place)),
                "list" => resource.list = Some(self.operation(value, &place)),
                "data_sources" => resource.data_sources = self.data_sources(value, &place),
                "variants" => resource.variants = self.variants_of_resource(value, &place),
                "wait" => resource.waiting.waits = self.waits(value, &place),
                "timeouts" => {
                    resource.waiting.timeouts = self.timeouts(value, &place);
                    self.layout(key, value, &place, &mut resource.layout);
                }
                "derived" | "takes_over" => self.layout(key, value, &place, &mut resource.layout),
                "consistency" => resource.waiting.consistency = self.consistency(value, &place),
                "lock" => resource.waiting.lock = self.lock(value, &place),
                "etag" => resource.etag = self.etag(value, &place),
                "on_destroy" => resource.on_destroy = self.on_destroy(value, &place),
                "element" => resource.element = self.element(value, &place),
                "then" => resource.then = self.then(value, &place, &mut resource.parts),
                "protect" => resource.protect = self.flag(value, &place),
                "exact_writes" => resource.parts.exact_writes = Some(self.flag(value, &place)),
                "safeguards" => resource.parts.safeguards = self.safeguards(value, &place),
                "gone" => resource.gone = self.gone(value, &place),
                "soft_delete" => resource.soft_delete = self.soft_delete(value, &place),
                "id" | "find" | "on_conflict" => {
                    self.identity(key, value, &place, &mut resource.identity);
                }
                "import" | "identity" | "schema_version" | "upgrades" | "moved_from" => {
                    self.state(key, value, &place, &mut resource.state);
                }
                "hooks" => resource.hooks = self.strings(value, &place, "the name of a hook point"),
                "parameters" => resource.parameters = self.strings(value, &place, PARAMETER),
                "skip" => {
                    let wanted = "a list of `update` and `delete`";
                    for (element, place) in self.elements_of(value, &place, wanted) {
                        let all = [Step::Update, Step::Delete];
                        let step = self.keyword(element, &place, ["update", "delete"], all);
                        resource.skip.extend(step);
                    }
                }
                "attributes" => resource.attributes = self.attributes(value, &place),
                "relations" => resource.relations = self.relations(value, &place),
                "deprecated" => resource.deprecated = self.text(value, &place),
                "from" | "to" => self.transform(value, &place),
                // Read above, several at a time.
                _ => {}
            }
        }
        resource.collect_expressions(tree);
        resource
    }

    pub(super) fn attributes(
        &mut self,
        tree: &Tree,
        at: &Position,
    ) -> BTreeMap<String, AttributeMapping> {
        let wanted = "an object with an entry for each attribute";
        let entries = self.entries_of(tree, at, wanted).iter();
        let read = entries.map(|(name, value)| {
            let entry = self.attribute(value, &at.child(name));
            (name.to_string(), entry)
        });
        read.collect()
    }

    pub(super) fn operation(&mut self, tree: &Tree, at: &Position) -> OperationMapping {
        let (written, tree) = (tree, &placeholders::with_dots(tree));
        let mut operation = OperationMapping::at(at);
        if let Some(call) = tree.as_str() {
            operation.call = Some(ordinary_spaces(call));
            return operation;
        }
        if self.report_switched_off(tree, at) {
            return operation;
        }
        self.report_inapplicable_keys(tree, at);
        if tree
            .get("wrap")
            .or(tree.get("call"))
            .or(tree.get("list"))
            .or(tree.get("error"))
            .is_none()
        {
            self.needs(&["undocumented"], "unwrap", tree, at);
        }
        self.contradictions(Section::Operation, tree, at);
        for (key, value, place) in self.members(tree, at, &keys::CALL) {
            match key {
                "call" => operation.call = self.text(value, &place).as_deref().map(ordinary_spaces),
                "list" => {
                    operation.list = self.text(value, &place).map(|value| Placed {
                        value: ordinary_spaces(&value),
                        position: place,
                    });
                }
                "where" => {
                    operation.same = self.texts(value, &place);
                    for name in operation.same.values_mut() {
                        *name = placeholder::address(name).unwrap_or(name).to_owned();
                    }
                }
                "query" => operation.query = self.texts(value, &place),
                "headers" => operation.headers = self.headers(value, &place),
                "cookies" => operation.cookies = self.cookies(value, &place),
                "wrap" => operation.wrap = self.text(value, &place),
                "unwrap" => operation.unwrap = self.text(value, &place),
                "undocumented" => operation.undocumented = self.flag(value, &place),
                "pagination" => operation.pagination = self.pagination(value, &place),
                "gone" => operation.gone = self.gone(value, &place),
                // The braces of jq are no placeholders.
                "from" | "to" => self.transform(written.get(key).unwrap_or(value), &place),
                "error" => self.error_in_success(written.get(key).unwrap_or(value), &place),
                "mask" => operation.mask = self.text(value, &place),
                _ => operation.body = self.body(value, &place),
            }
        }
        operation
    }

    pub(super) fn attribute(&mut self, tree: &Tree, at: &Position) -> AttributeMapping {
        let written = tree.members().iter().map(|(key, _)| &**key);
        let mut attribute = AttributeMapping {
            position: at.clone(),
            written: tree.members().to_vec(),
            reasons: vec![Reason::of(MappedEntry(written.collect()))],
            // These two have no other purpose.
            undoes_conventions: tree.members().is_empty()
                || tree.get("ignore") == Some(&Tree::Boolean(false)),
            ..Default::default()
        };
        self.contradictions(Section::Attribute, tree, at);
        let (mut optional, mut computed) = (false, false);
        for (key, value, place) in self.members(tree, at, &keys::ATTRIBUTE) {
            match key {
                "ignore" => attribute.ignore = self.flag(value, &place),
                "extra" => attribute.extra = self.flag(value, &place),
                "validate" if *value == Tree::Boolean(false) => attribute.unchecked = true,
                "validate" => attribute.validators = self.validate(value, &place),
                "deprecated" => match value {
                    Tree::Boolean(false) => attribute.deprecated = Some(String::new()),
                    Tree::String(text) => attribute.deprecated = Some(text.to_string()),
                    _ => self.reject(&place, value, "a message, or `false`"),
                },
                "rename_from" => attribute.from = self.text(value, &place),
                "from" => attribute.from = self.wire(value, &place),
                "to" => attribute.to = self.wire(value, &place),
                "rename" => attribute.rename = self.text(value, &place),
                "required" if self.flag(value, &place) => {
                    attribute.presence = Some(Presence::Required)
                }
                "required" => {}
                "optional" => optional = self.flag(value, &place),
                "computed" => computed = self.flag(value, &place),
                "sensitive" => attribute.sensitive = Some(self.flag(value, &place)),
                "replace" => self.replace(value, &place, &mut attribute),
                "write_only" => attribute.write_only = Some(self.flag(value, &place)),
                "block" => attribute.block = self.nesting(value, &place),
                "own" => attribute.own_listed = self.own_listed(value, &place),
                "kept_by" => _ = self.keyword(value, &place, ["omission", "mask"], [(), ()]),
                "version" => attribute.version = self.new_name(value, &place),
                "stable" => attribute.stable = Some(self.flag(value, &place)),
                "volatile" => attribute.stable = Some(!self.flag(value, &place)),
                "read" => match value.as_str() {
                    Some("never") => attribute.returned = Some(false),
                    Some("always") => attribute.returned = Some(true),
                    _ => self.reject(&place, value, "`never` or `always`"),
                },
                "default" => match value {
                    Tree::String(text) if text.as_ref() == "server" => {
                        attribute.server_default = true
                    }
                    Tree::Null => {}
                    value => attribute.default = Some(literal(value)),
                },
                "equal" if value.as_str() == Some(SIMILAR) => {}
                "equal" => match value.as_str().and_then(equality) {
                    Some(equality) => attribute.equality = Some(equality),
                    None => self.reject(&place, value, EQUALITIES),
                },
                "order" => match (value.as_str(), value.get("key").and_then(Tree::as_str)) {
                    (Some("ignore"), _) => attribute.order = Some(Order::Ignored),
                    (Some("keep"), _) => attribute.order = Some(Order::Kept),
                    (_, Some(key)) => {
                        self.members(value, &place, &keys::ORDER);
                        attribute.order = Some(Order::Key(key.to_owned()));
                    }
                    _ => self.reject(&place, value, "`keep`, `ignore` or `{key: PROPERTY}`"),
                },
                "type" => attribute.of = self.attribute_type(value, &place),
                // Lowering reads it, because it must fit the final type.
                "example" => {}
                "inferred" => match value.as_str() {
                    Some(word @ ("keep" | "undo")) => attribute.undoes_conventions = word == "undo",
                    _ => self.reject(&place, value, "`keep` or `undo`"),
                },
                "undocumented" => drop(self.flag(value, &place)),
                "variants" => attribute.variants = self.variants_of_attribute(value, &place),
                "clear" => attribute.clear = self.clear(value, &place),
                "const" => attribute.constant = Some(literal(value)),
                "hide" => attribute.hide = self.flag(value, &place),
                "max_depth" => match value {
                    Tree::Number(digits) if matches!(digits.parse(), Ok(1..=10)) => {
                        attribute.max_depth = digits.parse().ok();
                    }
                    _ => self.reject(&place, value, "an integer from 1 to 10"),
                },
                _ => attribute.description = self.text(value, &place),
            }
        }
        self.check_hide(&mut attribute, tree);
        match (optional, computed) {
            (true, true) => attribute.presence = Some(Presence::OptionalComputed),
            (true, false) => attribute.presence = Some(Presence::Optional),
            (false, true) => attribute.presence = Some(Presence::Computed),
            (false, false) => {}
        }
        attribute
    }

    /// The members of an object whose keys are known; others are reported.
    pub(super) fn members<'t>(
        &mut self,
        tree: &'t Tree,
        at: &Position,
        block: &Block,
    ) -> Vec<(&'static str, &'t Tree, Position)> {
        let keys = block.names();
        if *tree == Tree::Null && at.pointer.as_str().is_empty() {
            self.sink.push(
                Diagnostic::error(Code::MappingValue, "the mapping is empty")
                    .at_value(at, "")
                    .help(NOTHING),
            );
            return Vec::new();
        }
        if !matches!(tree, Tree::Object(_)) {
            self.reject(
                at,
                tree,
                &format!("an object; its keys can be `{}`", keys.join("`, `")),
            );
        }
        let mut known = Vec::new();
        for (name, value) in tree.members() {
            if let Some(key) = keys.iter().find(|key| **key == name.as_ref()) {
                known.push((*key, value, at.child(name)));
                continue;
            }
            // YAML 1.1 reads `on` as a boolean, so the mapping uses other keys for it.
            let for_on = keys
                .iter()
                .find(|key| &**name == "on" && ["after", "codes", "when"].contains(key));
            let valid = keys.join("`, `");
            let help = match for_on.or(nearest(&keys, name)) {
                Some(near) => format!("did you mean `{near}`? valid keys are `{valid}`"),
                None => format!("valid keys are `{valid}`"),
            };
            let message = format!("unknown key `{name}` in {}", invalid::subject(at));
            self.sink.push(
                Diagnostic::error(Code::MappingKey, message)
                    .at(&at.child(name), "")
                    .help(help),
            );
        }
        known
    }

    pub(super) fn text(&mut self, tree: &Tree, at: &Position) -> Option<String> {
        let text = tree.as_str().map(str::to_owned);
        if text.is_none() {
            self.reject(at, tree, "a string");
        }
        text
    }

    pub(super) fn texts(&mut self, tree: &Tree, at: &Position) -> BTreeMap<String, String> {
        let mut texts = BTreeMap::new();
        for (name, value) in self.entries_of(tree, at, "a map from names to strings") {
            match value.scalar_text() {
                Some(text) => drop(texts.insert(name.to_string(), text)),
                None => self.reject(&at.child(name), value, "a string"),
            }
        }
        texts
    }

    pub(super) fn flag(&mut self, tree: &Tree, at: &Position) -> bool {
        if tree.as_bool().is_none() {
            self.reject(at, tree, "`true` or `false`");
        }
        tree.as_bool().unwrap_or(false)
    }

    pub(super) fn report(&mut self, diagnostic: Diagnostic) {
        self.sink.push(diagnostic);
    }

    /// Reports an invalid value. `wanted` completes "KEY must be …". Advice after a `; ` in it becomes the help.
    pub(super) fn reject(&mut self, at: &Position, found: &Tree, wanted: &str) {
        self.sink.push(invalid::value(at, found, wanted));
    }
}
