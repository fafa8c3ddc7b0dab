//! The file format of a generated provider's lifecycle tests (`tests/cases.yaml`), and how the provider developer's
//! `tests/overrides.yaml` patches it. The generator writes the cases; `tfsdk-acceptance` runs them.

#![deny(missing_docs)]

mod checks;
mod step;

pub use checks::{CHECKS, Check, Checks, Live, Lookup, ResourceChecks, UNIQUE};
pub use step::Step;

use serde::{Deserialize, Serialize};
use serde_json::Value as Json;
use std::collections::BTreeMap;

/// The generated cases, relative to the crate.
pub const CASES: &str = "tests/cases.yaml";

/// The placeholder for the mock's URL in the provider block.
pub const MOCK_URL: &str = "{mock}";

/// Attribute values by name.
pub type Values = serde_json::Map<String, Json>;

/// The tests of one provider.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Cases {
    /// The provider block.
    pub provider: Values,
    /// By type name.
    pub resources: BTreeMap<String, Case>,
}

/// The test of one resource.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Case {
    /// Why the test does not run at all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub skip: Option<String>,
    /// Additions to the provider block.
    #[serde(skip_serializing_if = "Values::is_empty")]
    pub provider: Values,
    /// Objects that the mock holds beforehand, by path.
    #[serde(skip_serializing_if = "Values::is_empty")]
    pub given: Values,
    /// The first configuration.
    pub create: Values,
    /// The attributes that the update replaces in it.
    #[serde(skip_serializing_if = "Values::is_empty")]
    pub update: Values,
    /// The import id, with attributes of the state in braces.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub import: String,
    /// Attributes that an import cannot read, as in `owner.password`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub not_imported: Vec<String>,
    /// Steps that do not apply, with the reason.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub not_applicable: BTreeMap<Step, String>,
    /// Whether `cargo test` repeats it with the real Terraform, if that is installed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub terraform: bool,
    /// How the sweeper finds objects of this type.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sweep: Option<Listing>,
}

/// How to find the objects of one type.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Listing {
    /// The attribute that must start with the prefix. Without one, objects are only listed as parents.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The type below whose objects these are listed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub parent: Option<String>,
    /// Arguments of the list, each with the parent's attribute that supplies it.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub from_parent: BTreeMap<String, String>,
    /// Fixed arguments of the list.
    #[serde(skip_serializing_if = "Values::is_empty")]
    pub arguments: Values,
}

impl Cases {
    /// Applies YAML of the same shape as a JSON Merge Patch: maps are merged, and `null` removes a key.
    ///
    /// # Errors
    /// Malformed YAML, an unknown key or resource, or a skip without a reason.
    pub fn overridden(&self, yaml: &str) -> Result<Self, String> {
        let mut patch: Json = serde_yaml::from_str(yaml).map_err(|error| error.to_string())?;
        match &mut patch {
            Json::Null => return Ok(self.clone()),
            // A heading with nothing below it must not remove tests.
            Json::Object(sections) => sections.retain(|name, section| {
                !section.is_null() && !checks::LIVE_SECTIONS.contains(&name.as_str())
            }),
            _ => {}
        }
        for (name, case) in patch["resources"].as_object().into_iter().flatten() {
            if !self.resources.contains_key(name) {
                return Err(format!("the provider has no resource `{name}`"));
            }
            if case.is_null() || case["skip"] == "" || case["skip"] == true {
                return Err(format!(
                    "the entry `{name}` is empty or gives no reason; to leave it out, write \
                 `skip: REASON`"
                ));
            }
        }
        checks::take_overrides(&mut patch);
        let mut merged = serde_json::to_value(self).map_err(|error| error.to_string())?;
        json_patch::merge(&mut merged, &patch);
        serde_json::from_value(merged).map_err(|error| error.to_string())
    }
}

impl Case {
    /// The import ID of the object with this state.
    pub fn import_id(&self, state: &Json) -> String {
        let pieces = self.import.split(['{', '}']).enumerate();
        let filled = pieces.map(|(index, piece)| match index % 2 {
            0 => piece.to_owned(),
            _ => match attribute(state, piece) {
                Json::String(text) => text.clone(),
                other => other.to_string(),
            },
        });
        filled.collect()
    }

    /// Whether the attribute at `path` is one that an import cannot read, or lies inside one.
    pub fn is_not_imported(&self, path: &str) -> bool {
        self.not_imported.iter().any(|name| is_within(path, name))
    }
}

/// Whether `path` is at or below `pattern`, in which `*` is any key of a map. A key may have dots.
fn is_within(path: &str, pattern: &str) -> bool {
    let Some((map, inside)) = pattern.split_once(".*.") else {
        let rest = path.strip_prefix(pattern);
        return rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'));
    };
    let entry = path
        .strip_prefix(map)
        .and_then(|rest| rest.strip_prefix('.'));
    entry.is_some_and(|entry| {
        let mut dots = entry.match_indices('.');
        dots.any(|(dot, _)| is_within(&entry[dot + 1..], inside))
    })
}

/// The value at a path such as `metadata.name`; null if there is none. A block is a list of one object.
pub fn attribute<'a>(object: &'a Json, path: &str) -> &'a Json {
    path.split('.')
        .fold(object, |value, name| &value.get(0).unwrap_or(value)[name])
}
