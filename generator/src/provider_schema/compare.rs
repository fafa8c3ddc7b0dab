//! Compares the schema of an existing provider with a generated one, and lists what would break for users who switch.

mod hand_written;

pub use hand_written::compare_hand_written;

use super::{
    Member, Members, Presence, ProviderSchema, Syntax, TypeSchema, Types, accepts_block_syntax,
};
use crate::evolve::{Change, Rule};
use crate::model::{self, AttributeMap, Returned, Sent};
use std::collections::BTreeSet;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::suggestion::{Suggestion, Value as Setting};

const REMOVE: &str = "Remove it from configurations and references.";
const IMPORT_AGAIN: &str = "Remove its objects from the state and import them again.";

/// All changes from `old` to the schema that is served for `model`, the breaking ones first.
pub fn compare(old: &ProviderSchema, model: &model::Provider) -> Vec<Change> {
    compare_served(old, &super::served::schema(model), model)
}

/// How many changes of attributes from `old` to `new` would break a configuration.
pub(super) fn distance(
    old: &TypeSchema,
    new: &TypeSchema,
    resource: Option<&model::Resource>,
) -> usize {
    let mut log = Log::default();
    Pair::of(&old.members, &new.members, resource).compare(&mut log);
    log.changes.iter().filter(|one| one.breaking).count()
}

pub(super) fn compare_served(
    old: &ProviderSchema,
    new: &ProviderSchema,
    model: &model::Provider,
) -> Vec<Change> {
    let mut log = Log {
        kind: "provider",
        name: model.name.clone(),
        ..Log::default()
    };
    address(&old.address, &new.address, &mut log);
    Pair::of(&old.arguments, &new.arguments, None).compare(&mut log);
    let custom = |names: &[String]| BTreeSet::from_iter(names.iter().cloned());
    let (own, none) = (&model.custom, BTreeSet::new());
    log.types(
        "resource",
        [&old.resources, &new.resources],
        &custom(&own.resources),
        |name, [from, to], log| {
            let resource = model.resources.get(name);
            log.entry = resource.map(|_| model.entry_of(name).to_owned());
            Pair::of(&from.members, &to.members, resource).compare(log);
            state(from, to, resource, log);
            identity(old.identities.get(name), new.identities.get(name), log);
            log.entry = None;
        },
    );
    for (kind, types, custom) in [
        (
            "data source",
            [&old.data_sources, &new.data_sources],
            &custom(&own.data_sources),
        ),
        (
            "ephemeral resource",
            [&old.ephemeral, &new.ephemeral],
            &none,
        ),
        ("action", [&old.actions, &new.actions], &none),
        (
            "list resource",
            [&old.list_resources, &new.list_resources],
            &none,
        ),
    ] {
        log.types(kind, types, custom, |_, [from, to], log| {
            Pair::of(&from.members, &to.members, None).compare(log);
        });
    }
    log.kind = "function";
    for name in old.functions.difference(&new.functions) {
        log.name.clone_from(name);
        log.breaking(
            "",
            Rule::Removed,
            "was removed",
            REMOVE,
            "List it under `custom.functions`.",
        );
    }
    let mut changes = log.changes;
    changes.order_by(|one, other| (!one.breaking, one).cmp(&(!other.breaking, other)));
    changes
}

fn address(old: &str, new: &str, log: &mut Log) {
    if old != new && !old.ends_with(&format!("/{new}")) {
        let what = format!(
            "has the source address `{new}` instead of `{}`",
            old.replace('`', "'")
        );
        let advice = "Update `required_providers`, and run `terraform state replace-provider`.";
        log.breaking("", Rule::Renamed, &what, advice, "Set `provider.registry`.");
    }
}

fn state(old: &TypeSchema, new: &TypeSchema, resource: Option<&model::Resource>, log: &mut Log) {
    let (from, to) = (old.version, new.version);
    if to < from {
        let what = format!("cannot read old states: its schema version fell from {from} to {to}");
        log.breaking(
            "",
            Rule::State,
            &what,
            IMPORT_AGAIN,
            &log.hint("", "schema_version", Setting::Number(from.to_string())),
        );
    }
    let library = match resource.and_then(|one| one.state.takes_over) {
        Some(model::Predecessor::SdkV2) => return,
        _ if old.is_sdkv2() => "sdkv2",
        None => "framework",
        Some(_) => return,
    };
    let what = "may reject the states that the old provider wrote";
    log.breaking(
        "",
        Rule::State,
        what,
        IMPORT_AGAIN,
        &log.hint("", "takes_over", library.into()),
    );
}

fn identity(old: Option<&BTreeSet<String>>, new: Option<&BTreeSet<String>>, log: &mut Log) {
    if old.is_some() && old != new {
        let [from, to] = [old, new].map(|names| match names {
            Some(names) => format!("`{}`", Vec::from_iter(names.iter().cloned()).join(", ")),
            None => "nothing".to_owned(),
        });
        let what = format!("is identified by {to} instead of {from}");
        log.breaking(
            "",
            Rule::Id,
            &what,
            "Update `identity` in `import` blocks.",
            "",
        );
    }
}

/// The same object in both schemas.
struct Pair<'a> {
    old: &'a Members,
    new: &'a Members,
    prefix: String,
    /// Whether each schema lets a list of objects be written as blocks.
    block_syntax: [bool; 2],
    /// Whether an attribute around it is sensitive in each schema.
    in_secret: [bool; 2],
    /// The resource's model, which has details that its schema does not show.
    resource: Option<&'a model::Resource>,
    attributes: Option<&'a AttributeMap>,
    referenced: BTreeSet<String>,
}

impl<'a> Pair<'a> {
    fn of(old: &'a Members, new: &'a Members, resource: Option<&'a model::Resource>) -> Self {
        Self {
            old,
            new,
            prefix: String::new(),
            block_syntax: [old, new].map(accepts_block_syntax),
            in_secret: [false; 2],
            resource,
            attributes: resource.map(|one| &*one.attributes),
            referenced: resource.map(super::referenced).unwrap_or_default(),
        }
    }

    fn compare(&self, log: &mut Log) {
        for (name, old) in self.old {
            let at = format!("{}{name}", self.prefix);
            match self.new.get(name) {
                Some(new) => self.compare_member(name, &at, [old, new], log),
                None => log.breaking(&at, Rule::Removed, "was removed", REMOVE, ""),
            }
        }
        for (name, new) in self
            .new
            .iter()
            .filter(|(name, _)| !self.old.contains_key(*name))
        {
            self.added(name, new, log);
        }
    }

    fn modelled(&self, name: &str) -> Option<&'a model::Attribute> {
        self.attributes?.get(name)
    }

    fn added(&self, name: &str, new: &Member, log: &mut Log) {
        let at = format!("{}{name}", self.prefix);
        let overwrites = self.modelled(name).is_some_and(|one| {
            let is_cleared =
                one.presence == model::Presence::Optional && one.returned == Returned::Always;
            new.is_argument() && (one.default.is_some() || one.is_enforced() || is_cleared)
        });
        if new.presence == Presence::Required {
            log.breaking(
                &at,
                Rule::Required,
                "was added and is required",
                "Set it in configurations.",
                "",
            );
        } else if overwrites {
            let (what, advice) = (
                "was added and may update existing objects",
                "Set it to the value that they have.",
            );
            log.breaking(
                &at,
                Rule::Default,
                what,
                advice,
                "Leave it out with `ignore`, or set its `default` to `server`.",
            );
        } else {
            log.compatible(&at, Rule::Added, "was added");
        }
    }

    fn compare_member(&self, name: &str, at: &str, [old, new]: [&'a Member; 2], log: &mut Log) {
        let is_respelled = self.syntax(at, [old, new], log);
        let (from, to) = (old.ty.name(), new.ty.name());
        if from != to && !is_respelled {
            let what = format!("changed its type from `{from}` to `{to}`");
            let hint = if old.ty.object().is_some() {
                "Give the attribute the old shape with `block` or `type`."
            } else {
                "Give the attribute its old `type`."
            };
            log.breaking(
                at,
                Rule::Type,
                &what,
                "Convert its value in configurations and references.",
                hint,
            );
        }
        if new.max_items > 0
            && !(1..=new.max_items).contains(&old.max_items)
            && old.syntax == Syntax::Block
        {
            let what = format!("now allows at most {} block(s)", new.max_items);
            log.breaking(at, Rule::Validation, &what, "Remove the other blocks.", "");
        }
        self.presence(name, at, [old, new], log);
        let in_secret = [
            self.in_secret[0] || old.sensitive,
            self.in_secret[1] || new.sensitive,
        ];
        if old.write_only != new.write_only {
            let what = if new.write_only {
                "is now write-only"
            } else {
                "is no longer write-only"
            };
            log.breaking(
                at,
                Rule::Sensitive,
                what,
                "Review its value and references.",
                "Set `write_only`.",
            );
        }
        match old.ty.object().zip(new.ty.object()) {
            Some((old, new)) => Self {
                old,
                new,
                prefix: format!("{at}."),
                in_secret,
                attributes: self
                    .modelled(name)
                    .and_then(|one| one.kind.object())
                    .map(|all| &**all),
                referenced: self.referenced.clone(),
                ..*self
            }
            .compare(log),
            None => sensitivity(at, in_secret, log),
        }
    }

    /// Reports a change between block and attribute syntax, and returns whether there is one.
    fn syntax(&self, at: &str, members: [&Member; 2], log: &mut Log) -> bool {
        if !members.iter().all(|one| one.is_argument()) {
            return false;
        }
        let [was_block, is_block] = [0, 1].map(|side| match members[side].syntax {
            Syntax::Plain => self.block_syntax[side] && members[side].ty.is_repeated(),
            syntax => syntax == Syntax::Block,
        });
        let [was_attribute, is_attribute] = members.map(|one| one.syntax != Syntax::Block);
        let (what, advice, hint) = match () {
            () if was_block && !is_block => (
                "is an attribute instead of a block",
                "Write it with `=`, and update references.",
                "Set its `block` to `list`, `set` or `single`, as it was.",
            ),
            () if was_attribute && !is_attribute => (
                "can only be written as a block",
                "Write it without `=`.",
                "",
            ),
            () => return false,
        };
        log.breaking(at, Rule::Type, what, advice, hint);
        true
    }

    fn presence(&self, name: &str, at: &str, [old, new]: [&Member; 2], log: &mut Log) {
        let modelled = self.modelled(name);
        // With `takes_over: sdkv2` every optional argument is served as computed, but keeps only empty values.
        let is_cleared = modelled.is_some_and(|one| one.presence == model::Presence::Optional);
        // The `id` of terraform-plugin-sdk is declared optional, but users do not set it.
        let was_argument = old.is_argument() && !(at == "id" && old.is_computed());
        let was_required = old.presence == Presence::Required;
        if new.presence == Presence::Required && !was_required {
            log.breaking(
                at,
                Rule::Required,
                "is now required",
                "Set it in configurations.",
                "Give it a `default`.",
            );
        } else if !was_required && modelled.is_some_and(|one| self.is_needed_to_create(at, one)) {
            let what = "is now required to create an object";
            log.breaking(
                at,
                Rule::Required,
                what,
                "Set it for new objects.",
                "Give it a `default`.",
            );
        } else if was_argument && !new.is_argument() {
            log.breaking(
                at,
                Rule::Presence,
                "is now read-only",
                "Remove it from configurations.",
                "",
            );
        } else if old.is_computed() && (is_cleared || !new.is_computed()) && self.resource.is_some()
        {
            let advice = "Set it to the value that existing objects have.";
            log.breaking(
                at,
                Rule::Presence,
                "is no longer computed",
                advice,
                "Set its `default` to `server`.",
            );
        } else if modelled.is_some_and(|one| self.is_never_sent(at, one)) && new.is_argument() {
            log.compatible(at, Rule::Request, "is accepted, but never sent to the API");
        }
    }

    /// Whether it fills the path of the create, and nothing supplies it if it is omitted.
    fn is_needed_to_create(&self, at: &str, attribute: &model::Attribute) -> bool {
        self.resource.is_some_and(|resource| {
            let is_in_path = resource
                .operations
                .create
                .path_parameters
                .values()
                .any(|one| one == at);
            is_in_path && attribute.default.is_none() && !resource.from_provider.contains_key(at)
        })
    }

    fn is_never_sent(&self, at: &str, attribute: &model::Attribute) -> bool {
        let has_hooks = self.resource.is_some_and(|one| !one.hooks.is_empty());
        attribute.sent == Sent::Never
            && self.prefix.is_empty()
            && !self.referenced.contains(at)
            && !has_hooks
    }
}

fn sensitivity(at: &str, [was, is]: [bool; 2], log: &mut Log) {
    let (what, advice) = match (was, is) {
        (false, true) => (
            "is now sensitive",
            "Mark the outputs that use it as sensitive.",
        ),
        (true, false) => (
            "is no longer sensitive",
            "Wrap it in `sensitive()` to keep it out of plans.",
        ),
        _ => return,
    };
    log.breaking(
        at,
        Rule::Sensitive,
        what,
        advice,
        &log.hint(at, "sensitive", was.into()),
    );
}

/// Collects the changes, with the type that is being compared.
#[derive(Default)]
struct Log {
    kind: &'static str,
    name: String,
    /// The mapping's entry, while a resource is compared.
    entry: Option<String>,
    changes: Vec<Change>,
}

impl Log {
    /// How to set a key of the present type, or of its `attribute`.
    fn hint(&self, attribute: &str, key: &str, value: Setting) -> String {
        let line = match (&self.entry, attribute) {
            (None, _) => return format!("Set `{key}` to `{value}`."),
            (Some(entry), "") => Suggestion::resource(entry),
            (Some(entry), _) => Suggestion::attribute(entry, attribute),
        };
        format!("Write {}.", line.set(key, value))
    }

    fn breaking(&mut self, attribute: &str, rule: Rule, what: &str, advice: &str, hint: &str) {
        self.changes.push(Change {
            kind: self.kind,
            name: self.name.clone(),
            attribute: attribute.to_owned(),
            rule,
            breaking: !advice.is_empty(),
            what: crate::report::one_line(what),
            advice: advice.to_owned(),
            hint: hint.to_owned(),
            new_name: None,
        });
    }

    fn compatible(&mut self, attribute: &str, rule: Rule, what: &str) {
        self.breaking(attribute, rule, what, "", "");
    }

    fn types(
        &mut self,
        kind: &'static str,
        [old, new]: [&Types; 2],
        hand_written: &BTreeSet<String>,
        compare: impl Fn(&str, [&TypeSchema; 2], &mut Self),
    ) {
        self.kind = kind;
        for name in BTreeSet::from_iter(old.keys().chain(new.keys())) {
            self.name.clone_from(name);
            match (old.get(name), new.get(name)) {
                (Some(from), Some(to)) => compare(name, [from, to], self),
                (None, _) => self.compatible("", Rule::Added, "was added"),
                _ if hand_written.contains(name) => {
                    self.compatible("", Rule::Type, "is hand-written, so it was not compared");
                }
                _ if kind == "resource" => {
                    let advice = "Before switching, destroy its objects or forget them with a `removed` block.";
                    self.breaking("", Rule::Removed, "was removed", advice, "");
                }
                _ => self.breaking("", Rule::Removed, "was removed", REMOVE, ""),
            }
        }
    }
}
