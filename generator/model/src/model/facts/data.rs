//! The reasons whose explanation holds data, each with its one writer and reader.
//!
//! The model's released structs cannot grow, so these sentences are a stored format. Do not reword them.

use super::{Fact, Topic};
use crate::model::{Attribute, Page, Poll, Provider, Reason, Resource, Switch, WireForm};
use std::collections::BTreeMap;

fn find(fact: Fact, reasons: &[Reason]) -> Option<&Reason> {
    reasons.iter().find(|one| one.is(fact))
}

impl Reason {
    /// The names that the explanation quotes, which the format stores nowhere else.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.because.split('`').skip(1).step_by(2)
    }

    /// The name of the split mapping entry, if this reason marks its resource as a variant.
    pub fn split_entry(&self) -> Option<&str> {
        self.is(Fact::SplitVariant).then(|| self.names().last())?
    }

    fn pair(&self, fact: Fact) -> Option<(&str, &str)> {
        let mut names = self.is(fact).then(|| self.names())?;
        names.next().zip(names.next())
    }
}

#[doc(hidden)]
impl Reason {
    pub fn of_split(variant: &str, entry: &str) -> Self {
        Fact::SplitVariant.because(format!("it is the variant `{variant}` of `{entry}`"))
    }

    pub fn of_entry(mut keys: Vec<&str>) -> Self {
        keys.sort_unstable();
        Fact::MappedEntry.because(match keys.is_empty() {
            true => "the mapping has an entry for it".to_owned(),
            false => format!("the mapping sets `{}`", keys.join("`, `")),
        })
    }

    pub fn of_rule(selector: &str, keys: &[&str]) -> Self {
        let keys = keys.join("`, `");
        Fact::MappedByRule.because(format!("the rule `{selector}` sets `{keys}`"))
    }

    pub fn rule_selector(&self) -> Option<&str> {
        self.is(Fact::MappedByRule).then(|| self.names().next())?
    }

    pub fn of_reference(object: &str, wire: &str) -> Self {
        Fact::MappedReference.because(format!(
            "the mapping makes a reference of `{object}`, which responses have at `{wire}`"
        ))
    }

    /// `rule` is about [`Topic::NAME`].
    pub fn of_name(rule: &str, name: &str, why: &str) -> Self {
        let (rule, because) = (rule.to_owned(), format!("`{name}` {why}"));
        Self { rule, because }
    }

    pub fn inferred_name(&self) -> Option<&str> {
        self.is_about(Topic::NAME).then(|| self.names().next())?
    }

    pub fn of_extension(name: &str) -> Self {
        let (rule, because) = ("extension".to_owned(), format!("`{name}` specifies it"));
        Self { rule, because }
    }

    /// The vendor extension that made the decision.
    pub fn extension(&self) -> Option<&str> {
        let name = self.names().next()?;
        (*self == Self::of_extension(name)).then_some(name)
    }

    pub fn of_digests(digests: &BTreeMap<String, String>) -> Self {
        let line = |(key, digest)| format!("`{key}` is `{digest}`");
        Fact::EntryDigests.because(Vec::from_iter(digests.iter().map(line)).join(", "))
    }

    pub fn digests(&self) -> Option<BTreeMap<String, String>> {
        let names = self.is(Fact::EntryDigests).then(|| self.names())?;
        let mut names = names.map(str::to_owned);
        Some(std::iter::from_fn(|| names.next().zip(names.next())).collect())
    }

    pub fn of_pairing(entry: &serde_json::Value) -> Self {
        Fact::Paired.because(entry.to_string())
    }

    /// The mapping entry that the search found, as JSON.
    pub fn paired_entry(&self) -> Option<&str> {
        self.is(Fact::Paired).then_some(&self.because)
    }

    pub fn of_poll(poll: &Poll) -> Self {
        Fact::Polled.because(serde_json::to_string(poll).unwrap_or_default())
    }

    pub fn poll(&self) -> Option<Poll> {
        self.is(Fact::Polled)
            .then(|| serde_json::from_str(&self.because).ok())?
    }

    pub fn of_switch(switch: &Switch) -> Self {
        Fact::Switch.because(serde_json::to_string(switch).unwrap_or_default())
    }

    pub fn switch(&self) -> Option<Switch> {
        self.is(Fact::Switch)
            .then(|| serde_json::from_str(&self.because).ok())?
    }

    pub fn of_read_only(pointers: &[String]) -> Self {
        let pointers = pointers.join("`, `");
        Fact::ReadOnlyProperties.because(format!(
            "updates do not send back the read-only `{pointers}`"
        ))
    }

    pub fn of_path_pattern(pattern: &str) -> Self {
        Fact::PathPattern.because(pattern)
    }

    pub fn path_pattern(&self) -> Option<&str> {
        self.is(Fact::PathPattern).then_some(&self.because)
    }

    /// An attribute's reason has the key `from` or `to`.
    pub fn of_expression(key: &str, source: &str) -> Self {
        Fact::Expression.because(format!("{key}: {source}"))
    }

    /// The key and the source.
    pub fn expression(&self) -> Option<(&str, &str)> {
        self.is(Fact::Expression)
            .then(|| self.because.split_once(": "))?
    }

    pub fn of_noun(noun: &str) -> Self {
        Fact::Noun.because(format!("the document calls it `{noun}`"))
    }

    pub fn of_page_text(attribute: &str, text: &str) -> Self {
        Fact::PageText.because(format!("`{attribute}`: {text}"))
    }

    pub fn of_target(address: &str, target: &str) -> Self {
        Fact::RefersTo.because(format!("`{address}` has the schema of `{target}`"))
    }
}

impl Attribute {
    /// The keys that its mapping entry and the rules set.
    #[doc(hidden)]
    pub fn mapped_keys(&self) -> impl Iterator<Item = &str> {
        self.reasons
            .iter()
            .filter(|one| one.is(Fact::MappedEntry) || one.is(Fact::MappedByRule))
            .flat_map(|one| one.names().skip(usize::from(one.is(Fact::MappedByRule))))
    }

    /// The name and the response path of the object that this reference replaces.
    #[doc(hidden)]
    pub fn replaced_object(&self) -> Option<(&str, &str)> {
        let mut reasons = self.reasons.iter();
        reasons.find_map(|one| one.pair(Fact::MappedReference))
    }

    /// The encodings in responses and in requests.
    pub fn wire_forms(&self) -> [Option<&str>; 2] {
        [Fact::ReadAs, Fact::SentAs].map(|fact| {
            let reason = self.reasons.iter().rfind(|one| one.is(fact))?;
            Some(reason.because.as_str())
        })
    }

    /// `None` keeps the encoding that it has.
    #[doc(hidden)]
    pub fn set_wire_forms(&mut self, forms: [Option<WireForm>; 2]) {
        for (fact, form) in [Fact::ReadAs, Fact::SentAs].into_iter().zip(forms) {
            if let Some(form) = form {
                self.reasons.retain(|one| !one.is(fact));
                self.reasons.push(fact.because(form.to_string()));
            }
        }
    }
}

#[doc(hidden)]
impl Resource {
    /// The most properties that one request of an update may have.
    pub fn max_properties(&self) -> Option<usize> {
        let reason = find(Fact::MaxProperties, &self.reasons)?;
        reason.because.parse().ok()
    }

    pub fn set_max_properties(&mut self, limit: u64) {
        self.reasons
            .push(Fact::MaxProperties.because(limit.to_string()));
    }

    /// The arguments that the document's example of the create request sets; null if it has none.
    pub fn request_example(&self) -> serde_json::Value {
        let text = find(Fact::RequestExample, &self.reasons).map_or("null", |one| &one.because);
        serde_json::from_str(text).unwrap_or_default()
    }

    pub fn set_request_example(&mut self, arguments: &serde_json::Value) {
        self.reasons
            .push(Fact::RequestExample.because(arguments.to_string()));
    }

    /// An import ID with the document's example values.
    pub fn import_example(&self) -> Option<&str> {
        Some(&find(Fact::ImportExample, &self.reasons)?.because)
    }

    pub fn set_import_example(&mut self, id: &str) {
        self.reasons.push(Fact::ImportExample.because(id));
    }

    /// The description of a top-level attribute for the page, if the document says more than the schema does.
    pub fn page_text(&self, attribute: &str) -> Option<&str> {
        let mut reasons = self.reasons.iter().filter(|one| one.is(Fact::PageText));
        reasons.find_map(|one| one.because.strip_prefix(&format!("`{attribute}`: ")))
    }

    /// The resource type whose schema the document gives for the attribute at `address`.
    pub fn referenced_by(&self, address: &str) -> Option<&str> {
        let reasons = self.reasons.iter();
        let mut pairs = reasons.filter_map(|one| one.pair(Fact::RefersTo));
        pairs.find_map(|(own, target)| (own == address).then_some(target))
    }
}

#[doc(hidden)]
impl Provider {
    /// The JSON pointers of the properties that updates do not send back, by resource type.
    pub fn read_only_properties(&self) -> impl Iterator<Item = (&str, Vec<&str>)> {
        self.resources.iter().filter_map(|(name, resource)| {
            let reason = find(Fact::ReadOnlyProperties, &resource.reasons)?;
            Some((name.as_str(), reason.names().collect()))
        })
    }

    /// The documented reads of tasks, by resource type or `action.TYPE`.
    pub fn polls(&self) -> impl Iterator<Item = (String, Vec<Poll>)> {
        let resources = self.resources.iter();
        let resources = resources.map(|(name, resource)| (name.clone(), &resource.reasons));
        let actions = self.actions.iter();
        let actions = actions.map(|(name, action)| (format!("action.{name}"), &action.reasons));
        resources.chain(actions).filter_map(|(address, reasons)| {
            let polls = Vec::from_iter(reasons.iter().filter_map(Reason::poll));
            (!polls.is_empty()).then_some((address, polls))
        })
    }
}

#[doc(hidden)]
impl Page {
    /// The document's own words for the objects of a type with these `reasons`.
    pub fn noun(reasons: &[Reason]) -> Option<&str> {
        find(Fact::Noun, reasons)?.names().next()
    }
}
