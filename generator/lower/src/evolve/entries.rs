//! Turns changes into the entries of a report. One change of the API, such as a shared schema's, may reach many
//! attributes, and is then one entry.

use super::{Change, Rule};
use std::collections::BTreeMap;

/// Fewer attributes read better on lines of their own.
const MANY: usize = 3;

/// The same change of one or more attributes.
#[derive(Clone, Debug)]
pub struct Entry<'a>(Vec<&'a Change>);

/// The entries, in the order of their first changes.
pub fn entries(changes: &[Change]) -> Vec<Entry<'_>> {
    let mut groups: BTreeMap<_, Vec<&Change>> = BTreeMap::new();
    for change in changes {
        groups.entry(key(change)).or_default().push(change);
    }
    let entry = |change| match &groups[&key(change)] {
        all if all.len() < MANY => Some(Entry(vec![change])),
        all => std::ptr::eq(all[0], change).then(|| Entry(all.clone())),
    };
    changes.iter().filter_map(entry).collect()
}

fn key(change: &Change) -> (Rule, [&str; 4]) {
    let subject = match change.rule {
        // These name the limit or the parameter, which shows that they have one cause.
        Rule::Validation | Rule::Request if change.breaking => "",
        _ if change.attribute.is_empty() => &change.name,
        _ => last_name(change),
    };
    // A resource's `rename` also keeps the attribute of its data sources, which have no hint of their own.
    let hint = match change.rule {
        Rule::Removed => "",
        _ => change.hint.as_str(),
    };
    (
        change.rule,
        [subject, &change.what, cause(&change.advice), hint],
    )
}

fn last_name(change: &Change) -> &str {
    change.attribute.rsplit('.').next().unwrap_or_default()
}

/// The advice without the consequences that follow it, which differ between attributes.
fn cause(advice: &str) -> &str {
    advice
        .split(". ")
        .next()
        .unwrap_or(advice)
        .trim_end_matches('.')
}

impl Entry<'_> {
    pub fn first(&self) -> &Change {
        self.0[0]
    }

    /// The entry as a sentence without a full stop.
    pub fn sentence(&self) -> String {
        let (first, name) = (self.first(), last_name(self.first()));
        let is_that_type = |one: &&Change| one.attribute.is_empty() && one.name == first.name;
        match &self.0[..] {
            [only] => only.sentence(),
            all if all.iter().all(is_that_type) => {
                let kinds = Vec::from_iter(all.iter().map(|one| one.kind.to_string()));
                format!("`{}` {} ({})", first.name, first.what, kinds.join(", "))
            }
            all if !name.is_empty() && all.iter().all(|one| last_name(one) == name) => {
                format!("`{name}` {} ({})", first.what, subjects(all))
            }
            all => format!("each of these {} ({})", first.what, subjects(all)),
        }
    }

    /// Like [`Self::sentence`] for a terminal, without the paths that data sources repeat from their resource.
    pub fn short_sentence(&self) -> String {
        let (sources, others): (Vec<&Change>, Vec<&Change>) = self
            .0
            .iter()
            .copied()
            .partition(|change| change.kind == "data source");
        let [own] = others[..] else {
            return self.sentence();
        };
        let repeats_it = |change: &&Change| last_name(change) == last_name(own);
        if sources.is_empty() || own.attribute.is_empty() || !sources.iter().all(repeats_it) {
            return self.sentence();
        }
        let mut names: Vec<&str> = sources.iter().map(|change| change.name.as_str()).collect();
        names.dedup();
        format!(
            "{} (also in `data.{}`)",
            own.sentence(),
            names.join("`, `data.")
        )
    }

    /// What the provider's author can do to avoid it.
    pub fn hints(&self) -> Vec<&str> {
        let mut hints: Vec<&str> = self.0.iter().map(|change| change.hint.as_str()).collect();
        hints.retain(|hint| !hint.is_empty());
        hints.dedup();
        hints
    }

    /// What users have to do. Where that differs between attributes, the rest names those that it is for.
    pub fn advice(&self) -> String {
        let mut by_advice: BTreeMap<&str, Vec<&Change>> = BTreeMap::new();
        for change in &self.0 {
            by_advice.entry(&change.advice).or_default().push(change);
        }
        if by_advice.len() == 1 {
            return self.first().advice.clone();
        }
        let common = format!("{}.", cause(&self.first().advice));
        let further = by_advice.iter().filter_map(|(advice, changes)| {
            let rest = advice.get(common.len()..).filter(|rest| !rest.is_empty())?;
            Some(format!(
                "{} ({}).",
                rest.trim_end_matches('.'),
                subjects(changes)
            ))
        });
        common.clone() + &String::from_iter(further)
    }
}

/// Such as ``resource `acme_disk`: `name`, `image.name`; data source `acme_disk`: `name` ``.
fn subjects(changes: &[&Change]) -> String {
    let types = changes.chunk_by(|one, other| (one.kind, &one.name) == (other.kind, &other.name));
    let types = types.map(|same| {
        let attributes = same
            .iter()
            .map(|one| one.attribute.as_str())
            .filter(|one| !one.is_empty());
        match Vec::from_iter(attributes).join("`, `").as_str() {
            "" => format!("{} `{}`", same[0].kind, same[0].name),
            attributes => format!("{} `{}`: `{attributes}`", same[0].kind, same[0].name),
        }
    });
    Vec::from_iter(types).join("; ")
}
