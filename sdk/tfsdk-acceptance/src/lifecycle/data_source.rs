//! The check that data sources return the object with its configured values.

use super::{Lifecycle, not_applicable};
use crate::driver::Driver;
use crate::{Case, Cause, Failure, Verdict};
use serde_json::Value as Json;
use std::collections::BTreeMap;
use tfsdk_cases::{Lookup, attribute};

impl<D: Driver> Lifecycle<'_, D> {
    pub(super) async fn read_data_sources(
        &mut self,
        lookups: &BTreeMap<String, Lookup>,
    ) -> Result<Verdict, Failure> {
        if lookups.is_empty() {
            return not_applicable("no data source finds the object by its attributes");
        }
        let state = self.driver.attributes();
        for (name, lookup) in lookups {
            let arguments = lookup.arguments.iter();
            let arguments = arguments.map(|(own, from)| (own, attribute(&state, from).clone()));
            let found = self.driver.read(name, &arguments.collect()).await?;
            let problem = match &lookup.list {
                Some(list) if is_listed(&state, lookup, &found[list]) => None,
                Some(list) => Some(format!("lacks the object in `{list}`")),
                None => difference(self.case, "", &self.config, &found)
                    .map(|path| format!("returns another value for `{path}`")),
            };
            if let Some(problem) = problem {
                return Err(Cause::UnexpectedPlan.with(format!("data source `{name}` {problem}")));
            }
        }
        Ok(Verdict::Passed)
    }
}

fn is_listed(state: &Json, lookup: &Lookup, list: &Json) -> bool {
    let mut elements = list.as_array().into_iter().flatten();
    elements.any(|element| {
        let mut key = lookup.key.iter();
        key.all(|key| match attribute(element, key) {
            // The OpenAPI document does not guarantee the key in list elements.
            Json::Null => true,
            listed => text(listed) == text(attribute(state, key)),
        })
    })
}

fn text(value: &Json) -> String {
    value
        .as_str()
        .map_or_else(|| value.to_string(), str::to_owned)
}

fn is_number(text: &str) -> bool {
    text.parse::<f64>().is_ok()
}

/// The path of a configured value that `found` lacks. It may have more, in another order.
fn difference(case: &Case, path: &str, configured: &Json, found: &Json) -> Option<String> {
    let is_same = match (configured, found) {
        _ if configured.is_null() || case.is_not_imported(path) => true,
        (Json::Object(members), Json::Object(returned)) => {
            // Attributes that the data source lacks, such as secrets, are skipped.
            return members.iter().find_map(|(name, member)| {
                let path = format!("{path}.{name}");
                difference(
                    case,
                    path.trim_start_matches('.'),
                    member,
                    returned.get(name)?,
                )
            });
        }
        // A block is a list of one object.
        (Json::Array(block), Json::Object(_)) => {
            return difference(case, path, block.first()?, found);
        }
        (Json::Array(elements), Json::Array(returned)) => elements.iter().all(|element| {
            let mut returned = returned.iter();
            returned.any(|one| difference(case, path, element, one).is_none())
        }),
        (Json::Array(elements), Json::Null) => elements.is_empty(),
        (Json::Object(members), Json::Null) => members.is_empty(),
        // Responses have another type than requests: one variant of a union, or a duration in seconds.
        (Json::Object(_), _) => true,
        (Json::String(one), _) if is_number(&text(found)) && !is_number(one) => true,
        (Json::Number(one), Json::Number(other)) => one.as_f64() == other.as_f64(),
        (Json::String(one), Json::String(other)) if one != other => {
            match (serde_json::from_str(one), serde_json::from_str(other)) {
                (Ok(one), Ok(other)) => difference(case, path, &one, &other).is_none(),
                _ => false,
            }
        }
        _ => text(configured) == text(found) || configured == "" && found.is_null(),
    };
    (!is_same).then(|| path.to_owned())
}
