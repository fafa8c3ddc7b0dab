//! Compares two models of a provider, and lists the changes that its users would notice, each marked as breaking or
//! compatible. `gen diff` and the changelog print them.
//!
//! | Question | Modules |
//! | --- | --- |
//! | What has changed in the provider block? | `block`, `credentials`, `beside` |
//! | What has changed in a type's schema? | `resource`, `attribute`, `validation`, `additions` |
//! | What has changed in its requests? | `request`, `unsent`, `safeguards`, `cascades` |
//! | How is every other difference found and spelled? | `structure`, `keys` |
//! | What may it cost to follow the advice? | `consequences` |
//! | Which `rename` avoids a removal? | `renames` |

mod additions;
mod attribute;
mod beside;
mod block;
mod cascades;
mod consequences;
mod credentials;
mod keys;
mod renames;
mod request;
mod resource;
mod safeguards;
mod structure;
mod unsent;
mod validation;

pub use beside::serves;

use super::pairs::{self, Pairs, call};
use crate::diagnostic::harmless;
use crate::model::{DataSource, Lookup, Provider};
use attribute::Usage;
use serde::Serialize;
use tfsdk_conventions::collections::OrderBy;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Rule {
    Removed,
    Renamed,
    Type,
    Required,
    Presence,
    Replace,
    Default,
    Sensitive,
    Validation,
    Import,
    Id,
    Destroy,
    State,
    Deprecated,
    Added,
    Request,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Change {
    /// `provider`, `resource`, `data source`, `action`, `ephemeral resource` or `function`.
    pub kind: &'static str,
    pub name: String,
    /// The path of an attribute; empty when the change is to the type itself.
    pub attribute: String,
    pub rule: Rule,
    /// Whether a configuration or state that worked before may fail or plan a change.
    pub breaking: bool,
    /// The rest of a sentence whose subject is the type or attribute.
    pub what: String,
    /// What users of the provider have to do; empty for nothing.
    pub advice: String,
    /// What the provider's author can do to avoid it; empty for nothing.
    pub hint: String,
    /// The new name of a type that this change renames.
    #[serde(skip)]
    pub new_name: Option<String>,
}

impl Change {
    pub fn adds_resource(&self) -> bool {
        self.kind == "resource" && self.adds_type()
    }

    pub fn adds_type(&self) -> bool {
        matches!(self.rule, Rule::Added) && self.attribute.is_empty()
    }

    /// The change as a sentence without a full stop.
    pub fn sentence(&self) -> String {
        let Self {
            kind, name, what, ..
        } = self;
        match self.attribute.as_str() {
            "" => format!("{kind} `{name}` {what}"),
            attribute => format!("{kind} `{name}`: `{attribute}` {what}"),
        }
    }
}

/// All changes from `old` to `new`, the breaking ones first.
pub fn diff(old: &Provider, new: &Provider) -> Vec<Change> {
    let mut log = ChangeLog {
        kind: "provider",
        name: new.name.clone(),
        changes: Vec::new(),
        entries: renames::entries(new),
        in_secret: false,
        in_replacing: false,
        had_update: true,
        renames: structure::Renames::new(),
    };
    block::compare(old, new, &mut log);
    credentials::compare(old, new, &mut log);
    request::provider(old, new, &mut log);
    safeguards::compare(old, new, &mut log);
    log.types("resource", pairs::resources(old, new), resource::compare);
    cascades::compare(old, new, &mut log);
    let sources = pairs::types(&old.data_sources, &new.data_sources);
    log.types(
        "data source",
        sources.by(|_, one| call(&one.read)),
        |old, new, log| {
            data_source(old, new, log);
            request::data_source(old, new, log);
        },
    );
    let actions = pairs::types(&old.actions, &new.actions).by(|_, one| call(&one.call));
    log.types("action", actions, |old, new, log| {
        log.deprecation("", &old.deprecated, &new.deprecated);
        log.members(
            "",
            old.limit.map(|_| "timeouts"),
            new.limit.map(|_| "timeouts"),
        );
        attribute::compare(&old.arguments, &new.arguments, "", Usage::Input, log);
        request::action(old, new, log);
    });
    let ephemeral = pairs::types(&old.ephemeral, &new.ephemeral).by(|_, one| call(&one.open));
    log.types("ephemeral resource", ephemeral, |old, new, log| {
        log.deprecation("", &old.deprecated, &new.deprecated);
        attribute::compare(&old.attributes, &new.attributes, "", Usage::Input, log);
        request::ephemeral(old, new, log);
    });
    for (kind, old, new) in [
        ("resource", &old.custom.resources, &new.custom.resources),
        (
            "data source",
            &old.custom.data_sources,
            &new.custom.data_sources,
        ),
        ("function", &old.custom.functions, &new.custom.functions),
    ] {
        let [old, new] = [old, new].map(|names| names.iter().map(|name| (name.as_str(), &())));
        log.types(kind, Pairs::new(old, new).by(|name, _| name), |_, _, _| {});
    }
    beside::compare(old, new, &mut log);
    let mut changes = log.changes;
    changes.order_by(|one, other| (!one.breaking, one).cmp(&(!other.breaking, other)));
    changes.dedup();
    changes
}

fn data_source(old: &DataSource, new: &DataSource, log: &mut ChangeLog) {
    attribute::compare(&old.arguments, &new.arguments, "", Usage::Input, log);
    let at = match (&old.lookup, &new.lookup) {
        (Lookup::One, Lookup::One) => String::new(),
        (Lookup::Many(from), Lookup::Many(to)) => {
            log.renamed(from, to);
            format!("{to}.")
        }
        (_, lookup) => {
            let result = if *lookup == Lookup::One {
                "one object"
            } else {
                "a list"
            };
            return log.breaking(
                "",
                Rule::Type,
                &format!("now returns {result}"),
                "Update references to it.",
            );
        }
    };
    attribute::compare(&old.attributes, &new.attributes, &at, Usage::Output, log);
}

/// Collects changes. `kind` and `name` identify the type that is being compared.
struct ChangeLog {
    kind: &'static str,
    name: String,
    changes: Vec<Change>,
    entries: renames::Entries,
    /// Whether an enclosing attribute is sensitive.
    in_secret: bool,
    /// Whether an enclosing attribute already forced replacement on any change.
    in_replacing: bool,
    /// Whether the old resource had an update.
    had_update: bool,
    /// The attribute renames of the current type.
    renames: structure::Renames,
}

impl ChangeLog {
    /// Records a change. It is breaking if it has `advice`.
    fn breaking(&mut self, attribute: &str, rule: Rule, what: &str, advice: &str) {
        // Values come from documents, and end up in terminals and in one line of a changelog.
        let line = |text: &str| harmless(text).replace('\n', "\\n");
        self.changes.push(Change {
            kind: self.kind,
            name: line(&self.name),
            attribute: line(attribute),
            rule,
            breaking: !advice.is_empty(),
            what: line(what),
            advice: line(advice),
            hint: String::new(),
            new_name: None,
        });
    }

    /// The mapping's entry for the current type.
    fn entry(&self) -> Option<&renames::Entry> {
        self.entries.get(&(self.kind, self.name.clone()))
    }

    fn compatible(&mut self, attribute: &str, rule: Rule, what: &str) {
        self.breaking(attribute, rule, what, "");
    }

    fn removed(&mut self, attribute: &str) {
        let advice = match (self.kind, attribute) {
            ("resource", "") => {
                "Before upgrading, destroy its objects or forget them with a `removed` block."
            }
            _ => "Remove it from configurations and references.",
        };
        self.breaking(attribute, Rule::Removed, "was removed", advice);
    }

    fn added(&mut self, attribute: &str) {
        self.compatible(attribute, Rule::Added, "was added");
    }

    fn is_added_or_removed(&self, attribute: &str) -> bool {
        let latest = self.changes.iter().rev();
        let mut recent = latest.take_while(|one| one.kind == self.kind && one.name == self.name);
        recent.any(|one| {
            one.attribute == attribute && matches!(one.rule, Rule::Added | Rule::Removed)
        })
    }

    fn renamed(&mut self, from: &str, to: &str) {
        if from != to {
            self.renames.insert(from.to_owned(), to.to_owned());
            let advice = "Use the new name in configurations and references.";
            self.breaking(
                from,
                Rule::Renamed,
                &format!("was renamed to `{to}`"),
                advice,
            );
        }
    }

    fn deprecation(&mut self, attribute: &str, old: &str, new: &str) {
        if old.is_empty() && !new.is_empty() {
            self.compatible(attribute, Rule::Deprecated, "is deprecated");
        }
    }

    /// Records added and removed attributes, by their names alone.
    fn members<'a, I: IntoIterator<Item = &'a str>>(&mut self, at: &str, old: I, new: I) {
        let [old, new] = [old, new].map(std::collections::BTreeSet::from_iter);
        old.difference(&new)
            .for_each(|name| self.removed(&format!("{at}{name}")));
        new.difference(&old)
            .for_each(|name| self.added(&format!("{at}{name}")));
    }

    /// Records the removed, added and renamed types of one `kind`, and runs `compare` on those that remain.
    fn types<T>(
        &mut self,
        kind: &'static str,
        pairs: Pairs<'_, T>,
        compare: impl Fn(&T, &T, &mut Self),
    ) {
        self.kind = kind;
        for name in pairs.removed.into_keys() {
            self.name = name.to_owned();
            self.removed("");
        }
        for name in pairs.added.into_keys() {
            self.name = name.to_owned();
            self.added("");
        }
        for ((from, old), (to, new)) in pairs.kept {
            self.name = from.to_owned();
            if from != to {
                let advice = match kind {
                    "resource" => {
                        "Use the new name, and add a `moved` block for each resource (Terraform 1.8 or later)."
                    }
                    _ => "Use the new name in configurations and references.",
                };
                self.breaking("", Rule::Renamed, &format!("was renamed to `{to}`"), advice);
                if let Some(change) = self.changes.last_mut() {
                    change.new_name = Some(to.to_owned());
                }
            }
            self.name = to.to_owned();
            self.renames.clear();
            compare(old, new, self);
        }
    }
}

/// `text` as Markdown inline code, with its own backticks replaced.
fn code(text: &str) -> String {
    crate::diagnostic::brief(&format!("`{}`", text.replace('`', "'")))
}
