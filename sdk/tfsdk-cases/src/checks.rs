//! The file format of `tests/checks.yaml`: what a lifecycle test checks beyond its [`Case`](crate::Case), namely
//! argument removal, data sources, and the run on a real server. "The owner" is the provider developer.

use crate::Values;
use serde::{Deserialize, Serialize};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::fmt;

/// The generated checks, relative to the crate. A crate without this file runs only its cases.
pub const CHECKS: &str = "tests/checks.yaml";

/// The placeholder for the test prefix and a marker that is unique to the object.
pub const UNIQUE: &str = "{unique}";

/// The keys of a resource in the overrides that belong to its checks.
const KEYS: [&str; 3] = ["remove", "data_sources", "live"];

/// Steps that only `gen test --live` has. It reads the same overrides.
const LIVE_STEPS: [&str; 3] = ["rename", "reference", "list"];

/// Sections of the overrides that only `gen test --live` reads.
pub(crate) const LIVE_SECTIONS: [&str; 2] = ["rules", "fixtures"];

/// A further step. All but `FailedTask` run between `drift` and `disappears`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Check {
    /// The data sources return the object.
    DataSource,
    /// An optional argument is set and removed, and the server no longer has its value.
    Remove,
    /// The mock makes the task of each write fail, and the apply fails too. It runs last, if the provider polls tasks.
    FailedTask,
    /// An update keeps the values, elements and secrets that someone else has added on the mock, or the provider stops.
    Others,
}

impl Check {
    /// In the order in which they run.
    pub const ALL: &[Self] = &[
        Self::Others,
        Self::DataSource,
        Self::Remove,
        Self::FailedTask,
    ];
}

impl fmt::Display for Check {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

/// The checks of one provider.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Checks {
    /// The environment variable that has the URL of the real server.
    pub endpoint: String,
    /// The variables of the document's other URLs, each with the path that it gets on that server unless it is set.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub other_urls: BTreeMap<String, String>,
    /// By type name.
    pub resources: BTreeMap<String, ResourceChecks>,
}

/// The checks of one resource.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ResourceChecks {
    /// Optional arguments to set and then remove.
    #[serde(skip_serializing_if = "Values::is_empty")]
    pub remove: Values,
    /// The data sources that return the object, by type name.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub data_sources: BTreeMap<String, Lookup>,
    /// Checks that do not apply, with the reason.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub not_applicable: BTreeMap<Check, String>,
    /// The keys of its jq expressions, which the mock cannot follow.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub expressions: Vec<String>,
    /// Whether a hook validates its configuration, and so may reject a value that the document allows.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_validating_hook: bool,
    /// Absent if a test on a real server could change objects that it did not create.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub live: Option<Live>,
}

/// How a data source finds the object.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Lookup {
    /// Its arguments, each with the resource's attribute that supplies it.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub arguments: BTreeMap<String, String>,
    /// For a plural data source, the attribute that has the objects.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub list: Option<String>,
    /// The attribute by which the object is recognised in that list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
}

/// How the configuration differs on a real server.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Live {
    /// The attributes that get the test prefix, as in `metadata.name`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub names: Vec<String>,
    /// Arguments with other values. `{acme_team.id}` refers to another test object, and null leaves one to the provider.
    #[serde(skip_serializing_if = "Values::is_empty")]
    pub values: Values,
}

impl Checks {
    /// Applies the keys `remove`, `data_sources` and `live` of the owner's overrides, as
    /// [`Cases::overridden`](crate::Cases::overridden) applies the others.
    ///
    /// # Errors
    /// Malformed YAML, or an unknown key below those.
    pub fn overridden(&self, yaml: &str) -> Result<Self, String> {
        let mut patch: Json = serde_yaml::from_str(yaml).map_err(|error| error.to_string())?;
        let mut checks = self.clone();
        for (name, resource) in &mut checks.resources {
            let case = &patch["resources"][name];
            // The owner's values replace generated ones.
            resource.remove.retain(|key, _| {
                case["create"].get(key).is_none() && case["update"].get(key).is_none()
            });
            if let Some(live) = &mut resource.live {
                live.values
                    .retain(|key, _| case["create"].get(key).is_none());
            }
        }
        let mut own = take_overrides(&mut patch);
        own.retain(|name, _| checks.resources.contains_key(name));
        let mut merged = serde_json::to_value(checks).map_err(|error| error.to_string())?;
        json_patch::merge(&mut merged["resources"], &own.into());
        serde_json::from_value(merged).map_err(|error| error.to_string())
    }
}

/// Removes the keys of checks from the owner's overrides, and returns them by type name.
pub(crate) fn take_overrides(overrides: &mut Json) -> Values {
    let cases = overrides.get_mut("resources").and_then(Json::as_object_mut);
    let taken = cases.into_iter().flatten().filter_map(|(name, case)| {
        let case = case.as_object_mut()?;
        let mut own: Values = KEYS
            .iter()
            .filter_map(|key| case.remove_entry(*key))
            .collect();
        if let Some(Json::Object(steps)) = case.get_mut("not_applicable") {
            steps.retain(|step, _| !LIVE_STEPS.contains(&step.as_str()));
            let checks = Check::ALL.iter();
            let checks = checks.filter_map(|check| steps.remove_entry(&check.to_string()));
            own.insert(
                "not_applicable".to_owned(),
                json!(Values::from_iter(checks)),
            );
        }
        Some((name.clone(), own.into()))
    });
    taken.collect()
}
