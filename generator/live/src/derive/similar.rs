//! Arguments that the server stores in a similar form by a rule, such as with a constant suffix or a further element.

use super::location::has_wire_form;
use super::{Facts, Fix, Need, is_stated};
use crate::body;
use crate::draft::edit;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_rest::findings::is_similar;
use tfsdk_rest::observe::Similarity;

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

/// The lines that the provider's warnings would name.
pub fn accepting_lines(facts: &Facts) -> Vec<Need> {
    let mut by_attribute = BTreeMap::<_, Vec<_>>::new();
    for one in similarities(facts) {
        by_attribute
            .entry(one.attribute.clone())
            .or_default()
            .push(one);
    }
    let lines = by_attribute
        .iter()
        .filter_map(|(path, all)| accepting_line(facts, path, all));
    lines.map(Need::from).collect()
}

fn accepting_line(facts: &Facts, path: &str, all: &[Similarity]) -> Option<Fix> {
    let is_decided = facts
        .test_plan
        .attribute(path)
        .is_some_and(|one| is_stated(one, &["equal"]));
    if is_decided || has_wire_form(facts, path) {
        return None;
    }
    let mut pairs = BTreeSet::new();
    for one in all {
        let [sent, stored] = one
            .values
            .each_ref()
            .map(|text| serde_json::from_str(text).unwrap_or_default());
        add_strings(&sent, &stored, &mut pairs);
    }
    let evidence = match pairs.iter().any(|(sent, stored)| is_similar(sent, stored)) {
        true => rule(&pairs, &facts.table.token)?.evidence(),
        false => "the server adds to the value, or rearranges it",
    };
    let mapping = &all.first()?.mapping;
    if all.iter().any(|one| one.mapping != *mapping) {
        return Some(Fix::attribute(path, "equal", "similar", evidence));
    }
    let entry = edit::parse(mapping)?;
    let (key, value) = entry.as_object()?.iter().next()?;
    Some(Fix::attribute(path, key, value.clone(), evidence))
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

/// What the provider would warn of after the first create, and after each write of a tracer.
fn similarities(facts: &Facts) -> Vec<Similarity> {
    let after = |prior: Option<&str>, config: &Json, read: &Json| {
        let (codec, object) = (facts.test_plan.codec(), facts.object(read));
        codec.similarities(prior, &config.to_string(), &object.to_string())
    };
    let first = facts.table.first_read();
    let mut all = first.map_or_else(Vec::new, |read| after(None, facts.config(), read));
    let initial = facts.config().to_string();
    for (path, argument) in &facts.table.arguments {
        let mut config = facts.config().clone();
        body::set(&mut config, path, argument.value.clone());
        let is_traced =
            |one: &Similarity| format!("{}.", one.attribute).starts_with(&format!("{path}."));
        for (prior, write) in [
            (Some(&*initial), &argument.update),
            (None, &argument.create),
        ] {
            if let Some((_, read)) = write.as_ref().and_then(|write| write.reads()) {
                all.extend(after(prior, &config, read).into_iter().filter(is_traced));
            }
        }
        if let Some((value, read)) = &argument.unsorted {
            let prior = config.to_string();
            body::set(&mut config, path, value.clone());
            all.extend(
                after(Some(&prior), &config, read)
                    .into_iter()
                    .filter(is_traced),
            );
        }
    }
    all
}

fn add_strings(sent: &Json, stored: &Json, found: &mut BTreeSet<(String, String)>) {
    match (sent, stored) {
        (Json::String(sent), Json::String(stored)) => {
            match [sent, stored].map(|text| document(text)) {
                [Some(sent), Some(stored)] => add_strings(&sent, &stored, found),
                _ => drop(found.insert((sent.clone(), stored.clone()))),
            }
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
        (Json::Object(sent), _) => sent
            .iter()
            .for_each(|(key, own)| add_strings(own, &stored[key], found)),
        _ => {}
    }
}

fn document(text: &str) -> Option<Json> {
    let json: Json = serde_json::from_str(text).ok()?;
    (json.is_object() || json.is_array() || json.is_string()).then_some(json)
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
