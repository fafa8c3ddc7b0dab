//! Keeps the evidence of failed checks for `gen report`. It differs in every run, so the record does not have it.

use super::{Problem, Report};
use crate::outcome::Step;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

const FORMAT: u32 = 1;
/// One cause often fails every argument of a resource.
const MOST_PER_RESOURCE: usize = 10;
const LONGEST_TEXT: usize = 1000;
/// Stands for the server's host, since the file and the report may be published.
const HOST: &str = "{host}";

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Failures {
    format: u32,
    resources: BTreeMap<String, Vec<Evidence>>,
}

/// What the terminal has shown of one failed check, with the same masks. A text that the failure lacks is empty.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Evidence {
    pub check: String,
    /// Empty for the whole object.
    pub argument: String,
    pub detail: String,
    pub request: String,
    pub response: String,
    /// The argument's value in the request, and in the server's object.
    pub sent: String,
    pub stored: String,
    /// Mapping lines with which the check has passed.
    pub repairs: Vec<String>,
}

impl Default for Failures {
    fn default() -> Self {
        Self {
            format: FORMAT,
            resources: BTreeMap::new(),
        }
    }
}

impl Failures {
    /// # Errors
    /// Malformed text, or another format.
    pub fn parse(text: &str) -> Result<Self, String> {
        let failures: Self = serde_json::from_str(text).map_err(|error| error.to_string())?;
        match failures.format {
            FORMAT => Ok(failures),
            other => Err(format!(
                "it has format {other}, and this version reads format {FORMAT}"
            )),
        }
    }

    pub fn of(&self, type_name: &str) -> &[Evidence] {
        self.resources.get(type_name).map_or(&[], Vec::as_slice)
    }

    pub fn is_empty(&self) -> bool {
        self.resources.is_empty()
    }

    /// Replaces the evidence of each resource that `report` has tested.
    pub fn update(&mut self, report: &Report) {
        let url = reqwest::Url::parse(&report.url).ok();
        let host = url.as_ref().and_then(reqwest::Url::host_str);
        for (name, resource) in &report.resources {
            if resource.steps.is_empty() {
                continue;
            }
            let evidence = resource
                .problems()
                .take(MOST_PER_RESOURCE)
                .map(|(step, problem)| Evidence::new(step, problem, host));
            self.resources.insert(name.clone(), evidence.collect());
        }
        self.resources.retain(|_, evidence| !evidence.is_empty());
    }
}

impl Evidence {
    fn new(step: Step, problem: &Problem, host: Option<&str>) -> Self {
        let kept = |text: Option<&str>| publishable(text.unwrap_or_default(), host);
        Self {
            check: step.to_string(),
            argument: problem.attribute.clone().unwrap_or_default(),
            detail: publishable(&problem.detail, host),
            request: kept(problem.request.as_deref()),
            response: kept(problem.response.as_deref()),
            sent: kept(problem.sent.as_deref()),
            stored: kept(problem.stored.as_deref()),
            repairs: problem
                .suggestion
                .iter()
                .map(|entry| entry.line.clone())
                .collect(),
        }
    }
}

fn publishable(text: &str, host: Option<&str>) -> String {
    let mut text = match host {
        Some(host) if host.contains('.') => text.replace(host, HOST),
        // A name such as `api` is also an ordinary word.
        Some(host) => text.replace(&format!("//{host}"), &format!("//{HOST}")),
        None => text.to_owned(),
    };
    if text.len() > LONGEST_TEXT {
        text.truncate(text.floor_char_boundary(LONGEST_TEXT));
        text.push('…');
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_kept_text_is_short_and_does_not_name_the_server() {
        let link = "see https://test.corp.example/api";
        assert_eq!(
            publishable(link, Some("test.corp.example")),
            "see https://{host}/api"
        );
        assert_eq!(
            publishable("http://api/api", Some("api")),
            "http://{host}/api"
        );
        assert_eq!(publishable(&"€".repeat(400), None).chars().count(), 334);
    }
}
