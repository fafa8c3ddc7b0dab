//! How a line changes the requests of a resource. The runtime builds them for a sample, so they show every effect, also
//! one that no row of a sheet names.
//!
//! ```text
//! requests of acme_pot, for a sample
//!   removal of all optional arguments: PATCH /pots/ID
//!     - {"note":null}
//!     + {"note":""}
//! ```

use crate::cli::explain::requests::{Step, Walkthrough};
use crate::cli::overview::short;
use crate::model::Provider;
use crate::report::one_line;
use serde::Serialize;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// The most resources whose requests are built. A rule may change hundreds alike.
const MOST_RESOURCES: usize = 5;
/// Of a longer body, only the values that differ are shown.
const LONGEST_BODY: usize = 80;
/// The most characters of a request that are printed without `--verbose`.
const LONGEST_LINE: usize = 160;
/// How many characters a shortened request keeps before its first difference from the other.
const CONTEXT: usize = 40;
/// A body whose properties are all in the other one too.
const ONLY_COMMON: &str = "{…}";
/// The start of the strings in the sample of an update.
const UPDATED: &str = "NEW_";

#[derive(Serialize)]
pub struct Changed {
    resource: String,
    /// Without the provider's.
    #[serde(skip)]
    pub name: String,
    steps: Vec<ChangedStep>,
}

#[derive(Serialize)]
struct ChangedStep {
    step: String,
    before: Option<String>,
    after: Option<String>,
    /// The method and the target, if both requests begin with the same.
    #[serde(skip)]
    common: Option<String>,
}

pub fn between(before: &Provider, after: &Provider) -> Vec<Changed> {
    let resources = after.resources.iter();
    let changed =
        resources.filter(|(name, resource)| before.resources.get(*name) != Some(resource));
    let compared = changed.take(MOST_RESOURCES).map(|(name, _)| {
        let [old, new] = [before, after].map(|model| Walkthrough::of_resource(model, name));
        Changed {
            resource: name.clone(),
            name: short(after, name).to_owned(),
            steps: compare(old.steps(), new.steps()),
        }
    });
    compared.filter(|one| !one.steps.is_empty()).collect()
}

/// Pairs each new request with an old one of the same step.
fn compare(mut old: Vec<&Step>, mut new: Vec<&Step>) -> Vec<ChangedStep> {
    let known = BTreeSet::from_iter(old.iter().copied().map(sent));
    let kept = BTreeSet::from_iter(new.iter().copied().map(sent));
    old.retain(|step| !kept.contains(&sent(step)));
    new.retain(|step| !known.contains(&sent(step)));
    let mut changed = Vec::new();
    for step in new {
        let earlier = old.iter().position(|one| one.step == step.step);
        let earlier = earlier.map(|index| old.remove(index));
        changed.push(ChangedStep {
            step: step.step.clone(),
            before: earlier.map(|earlier| line(earlier, Some(step))),
            after: Some(line(step, earlier)),
            common: earlier.and_then(|earlier| common_call(earlier, step)),
        });
    }
    changed.extend(old.into_iter().map(|step| ChangedStep {
        step: step.step.clone(),
        before: Some(line(step, None)),
        after: None,
        common: None,
    }));
    changed
}

/// What a server can distinguish, which the order of headers and of properties is not.
fn sent(step: &Step) -> (String, String, BTreeSet<(String, String)>, Option<String>) {
    let body = step.body.as_ref().map(|body| {
        let json = serde_json::from_str::<Json>(body).ok();
        json.map_or_else(
            || body.clone(),
            |mut json| {
                json.sort_all_objects();
                json.to_string()
            },
        )
    });
    let headers = step.headers.iter().cloned().collect();
    (step.step.clone(), head(step, |_| false), headers, body)
}

/// `PUT /pots/ID`, if both requests send a body there.
fn common_call(one: &Step, other: &Step) -> Option<String> {
    let [one, other] = [one, other].map(|step| {
        let call = format!("{} {}", step.method, step.target);
        step.body.is_some().then_some(call)
    });
    one.filter(|one| Some(one) == other.as_ref())
}

/// All of a request but its body, with the headers that are shown.
fn head(step: &Step, is_shown: impl Fn(&(String, String)) -> bool) -> String {
    let headers = step.headers.iter().filter(|header| is_shown(header));
    let headers = headers.map(|(name, value)| format!(" [{name}: {value}]"));
    let error = step
        .error
        .iter()
        .map(|why| format!(" cannot be sent: {why}"));
    let rest = String::from_iter(headers.chain(error));
    format!("{} {}{rest}", step.method, step.target)
}

/// The request, without the headers that the `other` has too.
fn line(step: &Step, other: Option<&Step>) -> String {
    let head = head(step, |header| match other {
        Some(other) => !other.headers.contains(header),
        None => !header.1.ends_with("json"),
    });
    let Some(body) = &step.body else {
        return head;
    };
    let json = |step: &Step| serde_json::from_str::<Json>(step.body.as_ref()?).ok();
    match (json(step), other.and_then(json)) {
        (Some(own), Some(other)) if body.len().max(other.to_string().len()) > LONGEST_BODY => {
            format!("{head} {}", without_common(&own, &other))
        }
        _ => format!("{head} {body}"),
    }
}

/// `{"b":2,…}` for `{"a":1,"b":2}` beside `{"a":1}`.
fn without_common(own: &Json, other: &Json) -> String {
    if let (Json::Array(own), Json::Array(other)) = (own, other)
        && let ([own], [other]) = (&own[..], &other[..])
    {
        return format!("[{}]", without_common(own, other));
    }
    let (Some(members), true) = (own.as_object(), other.is_object()) else {
        return own.to_string();
    };
    let differing = members
        .iter()
        .filter(|(name, value)| other.get(name) != Some(value));
    let mut shown = Vec::from_iter(differing.map(|(name, value)| {
        format!(
            "{}:{}",
            Json::from(name.as_str()),
            without_common(value, &other[name])
        )
    }));
    if shown.len() < members.len() {
        shown.push("…".to_owned());
    }
    format!("{{{}}}", shown.join(","))
}

impl Changed {
    pub fn text(&self, is_verbose: bool) -> String {
        let mut text = format!("requests of {}, for a sample\n", self.resource);
        let mut printed = BTreeMap::new();
        for requests in self.steps.chunk_by(|left, right| left.step == right.step) {
            let step = &requests[0].step;
            let lines: String = requests.iter().map(|request| request.lines(true)).collect();
            // An update mostly differs as the create does.
            let first = *printed.entry(lines.replace(UPDATED, "")).or_insert(step);
            if first != step && !is_verbose {
                text += &format!("  {step}: like {first}\n");
                continue;
            }
            for alike in requests.chunk_by(|left, right| left.common == right.common) {
                text += &match &alike[0].common {
                    Some(call) => format!("  {step}: {}\n", one_line(call)),
                    None => format!("  {step}\n"),
                };
                text.extend(alike.iter().map(|request| request.lines(is_verbose)));
            }
        }
        text
    }
}

impl ChangedStep {
    /// The two requests without their common call. One that has nothing of its own is left out.
    fn lines(&self, is_verbose: bool) -> String {
        let said = self.common.as_ref().map_or(0, |call| call.len() + 1);
        let [before, after] = [&self.before, &self.after]
            .map(|request| request.as_ref().map_or("", |request| &request[said..]));
        let mut text = String::new();
        for (sign, own, other) in [('-', before, after), ('+', after, before)] {
            if own.is_empty() || own == ONLY_COMMON {
                continue;
            }
            let shown = if is_verbose {
                own.to_owned()
            } else {
                excerpt(own, other)
            };
            text += &format!("    {sign} {}\n", one_line(&shown));
        }
        text
    }
}

/// At most [`LONGEST_LINE`] characters of `own`, which include its first difference from `other`.
fn excerpt(own: &str, other: &str) -> String {
    let common = own
        .chars()
        .zip(other.chars())
        .take_while(|(own, other)| own == other)
        .count();
    let is_cut = own.chars().count() > LONGEST_LINE;
    let start = if is_cut && common + CONTEXT > LONGEST_LINE {
        common - CONTEXT
    } else {
        0
    };
    let mut rest = own.chars().skip(start);
    let shown: String = rest.by_ref().take(LONGEST_LINE).collect();
    let opening = if start > 0 { "…" } else { "" };
    let ending = if rest.next().is_some() { "…" } else { "" };
    format!("{opening}{shown}{ending}")
}

#[cfg(test)]
mod tests {
    use super::{LONGEST_LINE, excerpt};
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn two_different_requests_never_read_the_same(common in "[a-zé]{0,400}", old in "[0-4]{1,300}", new in "[5-9]{0,300}") {
            let (old, new) = (format!("{common}{old}"), format!("{common}{new}"));
            prop_assert_ne!(excerpt(&old, &new), excerpt(&new, &old));
            prop_assert!(excerpt(&old, &new).chars().count() <= LONGEST_LINE + 2);
        }
    }
}
