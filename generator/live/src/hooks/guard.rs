//! Keeps the `before_request` hook from turning a request that has passed the ownership check into another write.

use gen_search::tree;
use reqwest::Url;
use serde_json::Value as Json;
use std::collections::BTreeSet;
use tfsdk_rest::hooks::remote::forward;
use tfsdk_rest::hooks::{Attempt, Outcome};

/// The parts of a request that may select an object.
struct Target {
    method: String,
    url: Url,
    body: Vec<u8>,
}

impl Target {
    fn of(attempt: &Attempt<'_>) -> Result<Self, String> {
        Ok(Self {
            method: attempt.method().to_owned(),
            url: Url::parse(attempt.url()).map_err(|error| error.to_string())?,
            body: attempt.body().to_vec(),
        })
    }

    fn segments(&self) -> impl Iterator<Item = &str> {
        self.url
            .path()
            .split('/')
            .filter(|segment| !segment.is_empty())
    }

    /// Whether the path is that of `checked` with further segments before its last.
    fn extends_path_of(&self, checked: &Self) -> bool {
        let mut segments = self.segments();
        checked.segments().all(|old| segments.any(|new| new == old))
            && self.segments().last() == checked.segments().last()
    }

    fn keeps_query_of(&self, checked: &Self) -> bool {
        let values = |url: &Url, name: &str| {
            let pairs = url.query_pairs().filter(|(other, _)| other == name);
            BTreeSet::from_iter(pairs.map(|(_, value)| value.into_owned()))
        };
        let mut pairs = checked.url.query_pairs();
        pairs.all(|(name, _)| values(&self.url, &name) == values(&checked.url, &name))
    }
}

/// Runs the crate's hook, and fails if the result may write to another object.
pub fn before_request(attempt: &mut Attempt<'_>) -> Outcome {
    let checked = Target::of(attempt)?;
    forward::before_request(attempt)?;
    let sent = Target::of(attempt)?;
    if sent.method == "GET" {
        return Ok(());
    }
    // Some APIs take every write as a `POST`, with the real method in a header.
    let keeps_method =
        sent.method == checked.method || sent.method == "POST" && checked.method != "GET";
    // A prefix is safe if the reads that prove the ownership get it too.
    let keeps_path = sent.segments().eq(checked.segments())
        || sent.extends_path_of(&checked)
            && forward::path_of_read(attempt, checked.url.clone())? == sent.url.path();
    let parts = [
        ("the method", keeps_method),
        ("the path", keeps_path),
        ("a query parameter", sent.keeps_query_of(&checked)),
        (
            "a value in the body",
            keeps_values(&checked.body, &sent.body),
        ),
    ];
    match parts.iter().find(|(_, is_kept)| !is_kept) {
        None => Ok(()),
        Some((part, _)) => Err(format!(
            "The live test did not send {} {}: the `before_request` hook changed {part}, so nothing proves that \
             this run created the object.",
            sent.method,
            sent.url.path()
        )),
    }
}

/// Whether `sent` still has each value of `checked`, any of which may be an id or a marker.
pub fn keeps_values(checked: &[u8], sent: &[u8]) -> bool {
    checked == sent || values(checked).is_subset(&values(sent))
}

/// The scalars of JSON, or else the fields of a form, each with the name of its property.
fn values(body: &[u8]) -> BTreeSet<String> {
    let Ok(json) = serde_json::from_slice::<Json>(body) else {
        let text = String::from_utf8_lossy(body);
        return text.split_terminator('&').map(str::to_owned).collect();
    };
    let leaves = tree::leaves(&json).into_iter();
    leaves
        .filter_map(|(keys, value)| Some(format!("{}={}", tree::name(&keys), tree::text(value)?)))
        .collect()
}
