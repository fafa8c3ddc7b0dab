//! Drafts the `attributes` of one resource, so that they match those of the old provider that it replaces.

use super::pairing::{Pair, Pairing};
use super::settings::{self, Place};
use super::shape::Shape;
use crate::draft::node::Node;
use crate::model::{Attribute, Presence};
use crate::provider_schema::{Member, Syntax, Type};
use crate::source::quote::flow;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;

pub struct Writer<'a> {
    pub attributes: &'a mut Node,
    pub is_sdkv2: bool,
    /// Addresses in the document's resource that cannot be ignored.
    pub referenced: BTreeSet<String>,
    /// The addresses that fill path parameters, each with the parameter's default.
    pub identifying: BTreeMap<String, Option<String>>,
    pub outcome: Outcome,
}

#[derive(Default)]
pub struct Outcome {
    /// The old provider's attribute paths, by those of the document.
    pub names: BTreeMap<String, String>,
    /// Old addresses without a counterpart.
    pub missing: Vec<String>,
    /// Other differences, as clauses.
    pub differences: Vec<String>,
    /// Whether it ignores a property that updates accept.
    pub ignores_arguments: bool,
}

/// The path of the current object in each schema, with a trailing dot unless it is the root.
#[derive(Default)]
pub struct Prefixes {
    old: String,
    document: String,
    /// Entries use the document's names, except below a moved attribute.
    entry: String,
    inherits: bool,
}

impl Writer<'_> {
    /// Writes the entries for one object: its pairs, `ignore` for new attributes, and a commented `extra` for old ones.
    pub fn object(&mut self, mut pairing: Pairing<'_>, at: &Prefixes) {
        let guesses = pairing.take_guesses();
        pairing.pairs.order_by_key(|pair| pair.name);
        for pair in &pairing.pairs {
            self.paired(pair, at);
        }
        for (name, new) in &pairing.new {
            let moved = pairing.pairs.iter().filter(|pair| pair.path[0] == *name);
            let moved: Vec<_> = moved.map(|pair| &pair.path[1..]).collect();
            match guesses.iter().find(|guess| guess.path == [*name]) {
                Some(guess) => self.guessed(guess, at),
                None if is_emptied(new, &moved) => {}
                None => self.unpaired(name, new, !moved.is_empty(), at),
            }
        }
        for (name, old) in &pairing.old {
            self.outcome.missing.push(format!("{}{name}", at.old));
            let is_free = !pairing.new.iter().any(|(taken, _)| taken == name)
                && !pairing.pairs.iter().any(|pair| pair.path == [*name])
                && !guesses.iter().any(|guess| guess.name == *name);
            if let Some(line) = extra(old).filter(|_| is_free && !at.inherits) {
                self.attributes
                    .suggest(&format!("{}: {line}", flow(&format!("{}{name}", at.entry))));
            }
        }
    }

    fn paired(&mut self, pair: &Pair<'_>, at: &Prefixes) {
        let old = format!("{}{}", at.old, pair.name);
        let document = format!("{}{}", at.document, pair.path.join("."));
        let key = format!(
            "{}{}",
            at.entry,
            if pair.path.len() > 1 {
                pair.name
            } else {
                pair.path[0]
            }
        );
        let parameter = self.identifying.get(&document);
        let place = Place {
            is_sdkv2: self.is_sdkv2,
            inherits: at.inherits,
            identifies: parameter.is_some(),
            parameter_default: parameter.and_then(Option::as_deref),
        };
        let entry = self.attributes.entry(&key).in_flow_style();
        if let Some(doubt) = pair.doubt {
            entry.introduce(&format!("Check that `{old}` is `{document}`: {doubt}."));
        }
        if matches!(pair.shape, Shape::Converted(_)) {
            entry.introduce("Check that the API accepts a number: the document has a string.");
        }
        if let Some(difference) = settings::write(entry, pair, place) {
            self.outcome
                .differences
                .push(format!("`{old}` {difference}"));
        }
        if let Some((members, attributes)) = pair.old.ty.object().zip(pair.new.kind.object()) {
            let mut inner = Pairing::by_name(members.iter(), attributes, pair.name, self.is_sdkv2);
            inner.add_flattened(attributes);
            inner.add_required(None);
            let inside = Prefixes {
                old: format!("{old}."),
                document: format!("{document}."),
                entry: format!("{key}."),
                inherits: at.inherits
                    || pair.old.syntax == Syntax::Plain
                    || !pair.old.is_argument()
                    || pair.new.presence == Presence::Computed,
            };
            self.object(inner, &inside);
        }
        self.outcome.names.insert(document, old);
    }

    /// Writes a commented-out entry. The attribute stays as it is, so that the entry works once it is uncommented.
    fn guessed(&mut self, guess: &Pair<'_>, at: &Prefixes) {
        let (old, new) = (guess.name, guess.path[0]);
        let entry = self
            .attributes
            .entry(&format!("{}{new}", at.entry))
            .in_flow_style();
        entry
            .introduce(&format!(
                "`{old}` may be `{new}`: only their descriptions agree."
            ))
            .suggested();
        let place = Place {
            is_sdkv2: self.is_sdkv2,
            inherits: at.inherits,
            ..Place::default()
        };
        settings::write(entry, guess, place);
    }

    /// Ignores an attribute that the old provider did not have, unless the resource needs it.
    fn unpaired(&mut self, name: &str, new: &Attribute, has_moved_members: bool, at: &Prefixes) {
        let document = format!("{}{name}", at.document);
        let is_inside = |other: &String| {
            other
                .strip_prefix(&document)
                .is_some_and(|rest| rest.starts_with('.'))
        };
        let is_needed =
            self.referenced.contains(&document) || self.referenced.iter().any(is_inside);
        let entry = self
            .attributes
            .entry(&format!("{}{name}", at.entry))
            .in_flow_style();
        match new.presence {
            Presence::Constant => {}
            Presence::Required if !has_moved_members => {
                self.outcome
                    .differences
                    .push(format!("`{}{name}` is new and required", at.old));
            }
            Presence::Optional if is_needed && !has_moved_members => {
                entry.entry("default").raw("server")
            }
            _ if is_needed && !has_moved_members => {}
            presence => {
                entry.entry("ignore").raw("true");
                self.outcome.ignores_arguments |= presence != Presence::Computed;
            }
        }
    }
}

/// Whether nothing is left of an object without the members at the paths `moved`.
fn is_emptied(attribute: &Attribute, moved: &[&[&str]]) -> bool {
    let is_gone = |(name, inner): (&String, &Attribute)| {
        let below = moved
            .iter()
            .filter_map(|path| path.strip_prefix(&[name.as_str()]));
        let below: Vec<_> = below.collect();
        below.iter().any(|rest| rest.is_empty()) || is_emptied(inner, &below)
    };
    !moved.is_empty()
        && attribute
            .kind
            .object()
            .is_some_and(|members| members.iter().all(is_gone))
}

/// The entry that accepts an old argument without sending it.
fn extra(old: &Member) -> Option<String> {
    let is_simple = old.ty.is_primitive() || old.ty.element().is_some_and(Type::is_primitive);
    let ty = match old.ty {
        Type::String => String::new(),
        _ => format!(", type: {}", old.ty.name()),
    };
    let secret = if old.sensitive {
        ", sensitive: true"
    } else {
        ""
    };
    let stored = if old.write_only {
        ", write_only: true"
    } else {
        ""
    };
    (is_simple && old.is_argument()).then(|| format!("{{extra: true{ty}{secret}{stored}}}"))
}
