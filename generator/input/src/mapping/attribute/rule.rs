//! Parses the mapping's `rules`, which apply attribute settings by pattern (`{match: "*:password", sensitive: true}`),
//! and combines them with an attribute's own entry.

use crate::diagnostic::Sink;
use crate::mapping::read::Reader;
use crate::mapping::read::contradiction::is_consistent;
use crate::mapping::{AttributeMapping, keys};
use crate::model::Reason;
use crate::model::data::MappedByRule;
use crate::source::{Position, Text, Tree, glob};

/// One entry of `rules`.
#[derive(Clone, Debug)]
pub struct Rule {
    pub position: Position,
    /// The text of `match`.
    pub selector: String,
    /// The keywords of `where`.
    pub conditions: Vec<(Text, Tree)>,
    pub settings: AttributeMapping,
    resources: Vec<String>,
    attributes: Vec<String>,
}

impl Rule {
    pub fn matches_resource(&self, name: &str) -> bool {
        self.resources
            .iter()
            .any(|pattern| glob::text(pattern, name))
    }

    pub fn matches_attribute(&self, address: &str) -> bool {
        self.attributes
            .iter()
            .any(|pattern| glob::segments(pattern, address, '.'))
    }

    /// The attribute patterns without a wildcard, which may name an attribute that does not exist yet.
    pub fn literal_addresses(&self) -> impl Iterator<Item = &String> {
        self.attributes.iter().filter(|one| !one.contains('*'))
    }

    /// Whether it may match other attributes than its [`Self::literal_addresses`].
    pub fn has_wildcard(&self) -> bool {
        self.attributes.iter().any(|one| one.contains('*'))
    }

    /// Whether a pattern spells out the attribute's own name.
    pub fn spells_out(&self, address: &str) -> bool {
        let name = address.rsplit('.').next();
        self.attributes
            .iter()
            .any(|one| one.rsplit('.').next() == name)
    }

    /// The record that this rule set `keys`.
    pub fn reason(&self, keys: &[&str]) -> Reason {
        Reason::of(MappedByRule {
            selector: &self.selector,
            keys: keys.to_vec(),
        })
    }
}

/// Keys that decide the same thing: one of them overrides all of them.
const KEY_GROUPS: [&[&str]; 4] = [
    &["from", "rename_from"],
    &[
        "required", "optional", "computed", "default", "const", "hide",
    ],
    &["stable", "volatile"],
    &["equal", "order"],
];

/// Whether the settings have a `default`, and a `clear` that sends something.
fn states_removal_jointly(settings: &[(impl AsRef<str>, Tree)]) -> bool {
    let value_of = |key: &str| {
        let (_, value) = settings.iter().find(|(name, _)| name.as_ref() == key)?;
        Some(value)
    };
    value_of("default").is_some()
        && value_of("clear").is_some_and(|clear| clear.as_str() != Some("omit"))
}

/// An attribute's own entry, completed by the given keys of `rules`, which are in file order. A key is
/// dropped if something of higher precedence decides the same thing or contradicts it.
pub fn combine(
    own: Option<&AttributeMapping>,
    rules: &[(&Rule, Vec<&str>)],
) -> Option<AttributeMapping> {
    let mut written = own.map(|own| own.written.clone()).unwrap_or_default();
    let mut reasons = own.map(|own| own.reasons.clone()).unwrap_or_default();
    for (rule, keys) in rules.iter().rev() {
        let higher = written.len();
        let mut taken = Vec::new();
        // In the table's order, where `optional` precedes the keys that depend on it.
        for key in (keys::SETTINGS.own.iter().chain(keys::ATTRIBUTE.own))
            .map(|key| key.name)
            .filter(|key| keys.contains(key))
        {
            // An expression under `equal` says nothing about the order.
            let is_form = key == "equal" && rule.settings.canonical_form().is_some();
            let overridden = written[..higher].iter().any(|(other, value)| {
                let is_other_form = **other == *"equal" && value.get("jq").is_some();
                let is_of_group = KEY_GROUPS
                    .iter()
                    .any(|all| all.contains(&key) && all.contains(&&**other));
                **other == *key || (is_of_group && !is_form && !is_other_form)
            });
            let mut with = written.clone();
            with.extend(
                rule.settings
                    .written
                    .iter()
                    .find(|(name, _)| **name == *key)
                    .cloned(),
            );
            let joins_removal = !states_removal_jointly(&written) && states_removal_jointly(&with);
            let has_higher_part = written[..higher]
                .iter()
                .any(|(other, _)| ["default", "clear"].contains(&&**other));
            // `default` and `clear` state a removal together only if one entry has both.
            let mixes_entries = joins_removal && has_higher_part;
            if !overridden && !mixes_entries && is_consistent(&Tree::Object(with.clone())) {
                written = with;
                taken.push(key);
            }
        }
        if !taken.is_empty() {
            reasons.insert(0, rule.reason(&taken));
        }
    }
    let last = rules.iter().rfind(|(_, keys)| !keys.is_empty())?;
    let position = own.map_or(&last.0.position, |own| &own.position);
    // Every part was checked where it was written.
    let mut reader = Reader {
        sink: &mut Sink::default(),
    };
    let combined = reader.attribute(&Tree::Object(written), position);
    let first = own.unwrap_or(&last.0.settings);
    Some(AttributeMapping {
        reasons,
        undoes_conventions: combined.undoes_conventions || first.undoes_conventions,
        typed_by_rule: own.is_none_or(|own| own.of.is_none()),
        ..combined
    })
}

impl Reader<'_> {
    pub(crate) fn rules(&mut self, tree: &Tree, at: &Position) -> Vec<Rule> {
        let all = self.elements_of(tree, at, "a list of rules").into_iter();
        all.filter_map(|(one, at)| self.rule(one, at)).collect()
    }

    fn rule(&mut self, tree: &Tree, position: Position) -> Option<Rule> {
        self.check_keys(tree, &position, &keys::RULE);
        let takes = |key: &str| keys::ATTRIBUTE.key(key).is_some();
        let written = tree.members().iter().filter(|(key, _)| takes(key));
        let settings = self.attribute(&Tree::Object(written.cloned().collect()), &position);
        if let Some(constraint) = &settings.constraint {
            let wanted =
                "written for one resource; move it to that resource's `attributes` or `relations`";
            self.reject(
                &constraint.position.child("jq"),
                &Tree::String(constraint.jq.as_str().into()),
                wanted,
            );
        }
        let has_settings =
            !settings.written.is_empty() || settings.has_twin || tree.get("reference").is_some();
        let Some(pattern) = tree.get("match").filter(|_| has_settings) else {
            let mut names = tree.members().iter();
            if names.all(|(name, _)| keys::RULE.key(name).is_some()) {
                self.reject(
                    &position,
                    tree,
                    "an object with `match` and at least one setting; write a rule such as \
                     `{match: \"*:password\", sensitive: true}`",
                );
            }
            return None;
        };
        let selector = pattern.as_str().unwrap_or_default();
        let halves = selector.split_once(':').and_then(|(resource, attribute)| {
            glob::alternatives(resource.trim()).zip(glob::alternatives(attribute.trim()))
        });
        let Some((resources, attributes)) = halves else {
            let wanted = "`RESOURCE:ATTRIBUTE`, such as `\"*:**.{created_at,updated_at}\"`";
            self.reject(&position.child("match"), pattern, wanted);
            return None;
        };
        let conditions = tree.get("where").unwrap_or(&Tree::Null);
        let conditions = self.entries_of(
            conditions,
            &position.child("where"),
            "an object of schema keywords",
        );
        Some(Rule {
            position,
            selector: selector.to_owned(),
            conditions: conditions.to_vec(),
            settings,
            resources,
            attributes,
        })
    }
}
