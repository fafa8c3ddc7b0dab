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
use std::collections::BTreeSet;

/// The most resources whose requests are built. A rule may change hundreds alike.
const MOST_RESOURCES: usize = 5;
/// Of a longer body, only the values that differ are shown.
const LONGEST_BODY: usize = 80;
/// The most characters of a request that are printed without `--verbose`.
const LONGEST_LINE: usize = 160;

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
    let sent = |step: &Step| (step.step.clone(), head(step, |_| true), step.body.clone());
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
        let shown = |request: &str| match request.char_indices().nth(LONGEST_LINE) {
            Some((end, _)) if !is_verbose => one_line(&request[..end]) + "…",
            _ => one_line(request),
        };
        let mut previous = None;
        for ChangedStep {
            step,
            before,
            after,
            common,
        } in &self.steps
        {
            let title = match common {
                Some(call) => format!("{step}: {}", one_line(call)),
                None => step.clone(),
            };
            if previous.as_ref() != Some(&title) {
                text += &format!("  {title}\n");
            }
            previous = Some(title);
            let said = common.as_ref().map_or(0, |call| call.len() + 1);
            for (sign, request) in [('-', before), ('+', after)] {
                let rest = request.iter().map(|one| shown(&one[said..]));
                text.extend(rest.map(|rest| format!("    {sign} {rest}\n")));
            }
        }
        text
    }
}
