//! Parses the YAML tree of `mapping.yaml` into a `Mapping`, and reports every error with its position.

mod attribute;
pub(super) mod contradiction;
pub(super) mod include;
mod invalid;
mod placeholders;
pub(super) mod shape;
pub(super) mod syntax;

use super::keys::{Block, BlockKey, FAMILIES};
use super::{Mapping, OperationMapping, Placed, ResourceMapping, Step, keys};
use crate::diagnostic::{Code, Diagnostic, Sink, nearest};
use crate::source::{Position, Tree};
use contradiction::Section;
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

/// The members that are own keys of `K`'s block, in an object whose keys have been checked.
pub(super) fn stated<'t, K: BlockKey>(
    tree: &'t Tree,
    at: &Position,
) -> Vec<(K, &'t Tree, Position)> {
    let members = tree.members().iter();
    members
        .filter_map(|(name, value)| Some((K::named(name)?, value, at.child(name))))
        .collect()
}

impl Reader<'_> {
    /// Parses one file into `mapping`.
    pub(super) fn mapping(&mut self, tree: &Tree, at: &Position, mapping: &mut Mapping) {
        use keys::MappingKey as Key;
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::Version => match value {
                    Tree::Number(digits) if matches!(digits.parse(), Ok(1..=super::VERSION)) => {}
                    _ => self.reject(&place, value, "`1`, `2`, `3`, `4`, `5`, `6` or `7`"),
                },
                Key::Schema => drop(self.text(value, &place)),
                Key::Include => {}
                Key::Rules => mapping.rules.extend(self.rules(value, &place)),
                Key::Lint => mapping.lint = self.lint(value, &place),
                Key::DataSources => {
                    for (name, value, place) in self.entries(value, &place) {
                        mapping
                            .data_sources
                            .insert(name, self.data_source(value, &place));
                    }
                }
                Key::Provider => self.provider(value, &place, mapping),
                Key::Declined => self.declined(value, &place, &mut mapping.provider.hooks),
                Key::Generate => self.generate(value, &place, mapping),
                Key::Resources => {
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
                Key::Parameters => mapping
                    .parameters
                    .extend(self.strings(value, &place, PARAMETER)),
                Key::Defaults => self.defaults(value, &place, mapping),
                Key::Actions => mapping.actions.extend(self.actions(value, &place)),
                Key::Custom => mapping.custom = self.custom(value, &place),
                Key::Ephemeral => mapping.ephemeral.extend(self.ephemeral(value, &place)),
                Key::Overlays => {
                    mapping
                        .overlays
                        .extend(self.strings(value, &place, "the path of a file"))
                }
                Key::Extensions => {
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
                Key::Ignore => {
                    let wanted = "the name of a resource, a path, `METHOD /path` or `tag:NAME`";
                    mapping.ignore.extend(self.strings(value, &place, wanted));
                }
            }
        }
    }

    fn resource(&mut self, tree: &Tree, at: &Position) -> ResourceMapping {
        use keys::ResourceKey as Key;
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
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::At => resource.at = self.placed(value, place),
                Key::Create => resource.create = Some(self.operation(value, &place)),
                Key::Read => self.reads(value, &place, &mut resource),
                Key::Members => resource.parts.members = self.member_sets(value, &place),
                Key::Refresh => resource.parts.refresh = self.refresh(value, &place),
                Key::Update => resource.update = Some(self.operation(value, &place)),
                Key::Delete => resource.delete = Some(self.operation(value, &place)),
                Key::List => resource.list = Some(self.operation(value, &place)),
                Key::DataSources => resource.data_sources = self.data_sources(value, &place),
                Key::Variants => resource.variants = self.variants_of_resource(value, &place),
                Key::Wait => resource.waiting.waits = self.waits(value, &place),
                Key::Timeouts => {
                    resource.waiting.timeouts = self.timeouts(value, &place);
                    resource.layout.timeouts_block = self.timeouts_block(value, &place);
                }
                Key::Derived => resource.layout.derived = self.derived(value, &place),
                Key::TakesOver => resource.layout.takes_over = self.predecessor(value, &place),
                Key::Consistency => resource.waiting.consistency = self.consistency(value, &place),
                Key::Lock => resource.waiting.lock = self.lock(value, &place),
                Key::Etag => resource.etag = self.etag(value, &place),
                Key::OnDestroy => {
                    resource.on_destroy = self.on_destroy(value, &place, &mut resource.cascades)
                }
                Key::Element => resource.element = self.element(value, &place),
                Key::Then => resource.then = self.then(value, &place, &mut resource.parts),
                Key::Protect => resource.protect = self.flag(value, &place),
                Key::ExactWrites => resource.parts.exact_writes = Some(self.flag(value, &place)),
                Key::Safeguards => resource.parts.safeguards = self.safeguards(value, &place),
                Key::Gone => resource.gone = self.gone(value, &place),
                Key::SoftDelete => resource.soft_delete = self.soft_delete(value, &place),
                Key::Id => resource.identity.id = self.placed_id(value, &place),
                Key::Find => resource.identity.find = Some(self.operation(value, &place)),
                Key::OnConflict => resource.identity.on_conflict = self.on_conflict(value, &place),
                Key::Import => resource.state.import = self.import_formats(value, &place),
                Key::Identity => {
                    resource.state.identity =
                        self.one_or_more(value, &place, "the name of an attribute")
                }
                Key::MovedFrom => {
                    resource.state.moved_from =
                        self.one_or_more(value, &place, "a resource's former name")
                }
                Key::SchemaVersion => {
                    resource.state.schema_version = self.schema_version(value, &place)
                }
                Key::Upgrades => self.upgrades(value, &place, &mut resource.state),
                Key::Hooks => {
                    resource.hooks = self.strings(value, &place, "the name of a hook point")
                }
                Key::Parameters => resource.parameters = self.strings(value, &place, PARAMETER),
                Key::Skip => {
                    let wanted = "a list of `read`, `update` and `delete`";
                    for (element, place) in self.elements_of(value, &place, wanted) {
                        let all = [Step::Read, Step::Update, Step::Delete];
                        let step = self.keyword(element, &place, ["read", "update", "delete"], all);
                        resource.skip.extend(step);
                    }
                }
                Key::Attributes => self.attributes(value, &place, &mut resource),
                Key::Relations => {
                    resource.relations = self.relations(value, &place);
                    resource.constraints = self.constraints(value, &place);
                }
                Key::Equal => resource.parts.equal = self.canonical_form(value, &place),
                Key::Deprecated => resource.deprecated = self.text(value, &place),
                Key::From | Key::To => self.transform(value, &place),
                // Read above, as the envelope.
                Key::Unwrap | Key::Undocumented => {}
            }
        }
        resource.collect_expressions(tree);
        resource
    }

    pub(super) fn attributes(&mut self, tree: &Tree, at: &Position, owner: &mut ResourceMapping) {
        let wanted = "an object with an entry for each attribute";
        for (name, value) in self.entries_of(tree, at, wanted) {
            let mut entry = self.attribute(value, &at.child(name));
            if let Some(reference) = entry.reference.take() {
                owner.references.insert(name.to_string(), reference);
                // Even an empty entry would keep rules, findings and the lock from the attribute.
                if value.members().len() == 1 {
                    continue;
                }
            }
            owner.attributes.insert(name.to_string(), entry);
        }
    }

    pub(super) fn operation(&mut self, tree: &Tree, at: &Position) -> OperationMapping {
        use keys::CallKey as Key;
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
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::Call => {
                    operation.call = self.text(value, &place).as_deref().map(ordinary_spaces)
                }
                Key::List => {
                    operation.list = self.text(value, &place).map(|value| Placed {
                        value: ordinary_spaces(&value),
                        position: place,
                    });
                }
                Key::Where => {
                    operation.same = self.texts(value, &place);
                    for name in operation.same.values_mut() {
                        *name = placeholder::address(name).unwrap_or(name).to_owned();
                    }
                }
                Key::Query => operation.query = self.texts(value, &place),
                Key::Headers => operation.headers = self.headers(value, &place),
                Key::Cookies => operation.cookies = self.cookies(value, &place),
                Key::Wrap => operation.wrap = self.text(value, &place),
                Key::Unwrap => operation.unwrap = self.text(value, &place),
                Key::Undocumented => operation.undocumented = self.flag(value, &place),
                Key::Pagination => operation.pagination = self.pagination(value, &place),
                Key::Gone => operation.gone = self.gone(value, &place),
                // The braces of jq are no placeholders.
                Key::From | Key::To => {
                    self.transform(written.get(key.name()).unwrap_or(value), &place)
                }
                Key::Error => {
                    self.error_in_success(written.get(key.name()).unwrap_or(value), &place)
                }
                Key::Mask => operation.mask = self.text(value, &place),
                Key::Body => operation.body = self.body(value, &place),
            }
        }
        operation
    }

    /// The members that are own keys of `K`'s block. Those that it does not inherit either are reported.
    pub(super) fn members<'t, K: BlockKey>(
        &mut self,
        tree: &'t Tree,
        at: &Position,
    ) -> Vec<(K, &'t Tree, Position)> {
        self.check_keys(tree, at, K::BLOCK);
        stated(tree, at)
    }

    pub(super) fn check_keys(&mut self, tree: &Tree, at: &Position, block: &Block) {
        let keys = block.names();
        if *tree == Tree::Null && at.pointer.as_str().is_empty() {
            self.sink.push(
                Diagnostic::error(Code::MappingValue, "the mapping is empty")
                    .at_value(at, "")
                    .help(NOTHING),
            );
            return;
        }
        if !matches!(tree, Tree::Object(_)) {
            self.reject(
                at,
                tree,
                &format!("an object; its keys can be `{}`", keys.join("`, `")),
            );
        }
        for (name, _) in tree.members() {
            if keys.contains(&&**name) {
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
