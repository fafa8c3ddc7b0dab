//! Arguments that the server stores in a similar form by a rule, such as with a constant suffix.

use super::location::{Sighting, has_wire_form};
use super::{Facts, Fix, is_stated};
use crate::body;
use crate::table::trace::select;
use gen_model::model::Kind;
use serde_json::Value as Json;
use std::collections::BTreeSet;
use tfsdk_rest::findings::is_similar;

/// What a server has made of one string.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Rule {
    Adds([String; 2]),
    Drops([String; 2]),
    /// A slug, escapes or another order.
    Rewrites,
}

impl Rule {
    fn of(sent: &str, stored: &str) -> Self {
        let [sent, stored] = [sent, stored].map(|text| text.trim().to_lowercase());
        let around = |whole: &str, part: &str| {
            Some(<[&str; 2]>::from(whole.split_once(part)?).map(str::to_owned))
        };
        let adds = around(&stored, &sent).map(Self::Adds);
        adds.or_else(|| around(&sent, &stored).map(Self::Drops))
            .unwrap_or(Self::Rewrites)
    }

    fn evidence(&self) -> &'static str {
        match self {
            Self::Adds(_) => "the server adds a constant prefix or suffix to the value",
            Self::Drops(_) => "the server drops a constant prefix from the value",
            Self::Rewrites => "the server stores the value in a form of its own",
        }
    }
}

/// `equal: similar`, if the table shows a rule.
pub fn accepting_line(facts: &Facts, one: &Sighting) -> Option<Fix> {
    let is_open = one.attribute.is_readable()
        && !one.attribute.sensitive
        && !matches!(one.attribute.kind, Kind::Object(_))
        && !is_stated(one.attribute, &["equal"])
        && !has_wire_form(facts, &one.path);
    let rule = is_open.then(|| rule(&pairs(facts, one), &facts.table.token))??;
    Some(one.fix("equal", "similar", rule.evidence()))
}

/// The one rule that explains all similar pairs. A single word that became another, as `read` may become `read-write`,
/// shows none: that takes a value which the run has made up, or two values.
fn rule(pairs: &BTreeSet<(String, String)>, token: &str) -> Option<Rule> {
    let similar = Vec::from_iter(
        pairs
            .iter()
            .filter(|(sent, stored)| is_similar(sent, stored)),
    );
    let values = BTreeSet::from_iter(similar.iter().map(|(sent, _)| sent));
    let is_made_up = values
        .iter()
        .any(|sent| body::mentions(&sent.as_str().into(), token));
    let mut rules =
        BTreeSet::from_iter(similar.iter().map(|(sent, stored)| Rule::of(sent, stored)));
    rules
        .pop_first()
        .filter(|_| rules.is_empty() && (is_made_up || values.len() > 1))
}

/// Each string that was sent for the argument, with the one that was read afterwards.
fn pairs(facts: &Facts, sighting: &Sighting) -> BTreeSet<(String, String)> {
    let Some(keys) = sighting.trace.keys() else {
        return BTreeSet::new();
    };
    let traced = facts
        .table
        .arguments
        .get(&sighting.path)
        .into_iter()
        .flat_map(|one| {
            let reads = one
                .update
                .iter()
                .chain(&one.create)
                .filter_map(|write| write.reads());
            reads.map(|(_, after)| (&one.value, after))
        });
    let first = Some(body::get(facts.config(), &sighting.path)).zip(facts.table.first_read());
    let mut found = BTreeSet::new();
    for (sent, read) in traced.chain(first) {
        add_strings(sent, &select(read, keys), &mut found);
    }
    found
}

fn add_strings(sent: &Json, stored: &Json, found: &mut BTreeSet<(String, String)>) {
    match (sent, stored) {
        (Json::String(sent), Json::String(stored)) => {
            found.insert((sent.clone(), stored.clone()));
        }
        (Json::Array(sent), Json::Array(stored)) => {
            for own in sent.iter().filter(|one| !stored.contains(one)) {
                let is_it = |one: &&Json| {
                    own.as_str()
                        .zip(one.as_str())
                        .is_none_or(|(own, one)| is_similar(own, one))
                };
                stored
                    .iter()
                    .filter(is_it)
                    .for_each(|one| add_strings(own, one, found));
            }
        }
        (Json::String(sent), Json::Object(_) | Json::Array(_)) => {
            let document = serde_json::from_str(sent)
                .ok()
                .filter(|one: &Json| !one.is_string());
            add_strings(&document.unwrap_or_default(), stored, found);
        }
        (Json::Object(sent), _) => sent
            .iter()
            .for_each(|(key, own)| add_strings(own, &stored[key], found)),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rule_of(pairs: &[(&str, &str)]) -> Option<Rule> {
        let owned = pairs
            .iter()
            .map(|(sent, stored)| ((*sent).to_owned(), (*stored).to_owned()));
        rule(&owned.collect(), "tok")
    }

    #[test]
    fn a_rule_takes_a_made_up_value_or_two_that_agree() {
        let suffix = || Some(Rule::Adds([String::new(), ".local".to_owned()]));
        assert_eq!(rule_of(&[("a-tok", "a-tok.local")]), suffix());
        assert_eq!(rule_of(&[("a", "a.local"), ("b", "b.local")]), suffix());
        assert_eq!(rule_of(&[("My tok", "my-tok")]), Some(Rule::Rewrites));
        assert_eq!(rule_of(&[("read", "read-write")]), None);
        assert_eq!(rule_of(&[("a-tok", "a-tok-1"), ("b-tok", "b-tok-2")]), None);
        assert_eq!(rule_of(&[("a-tok", "A-TOK"), ("b-tok", "other")]), None);
    }
}
