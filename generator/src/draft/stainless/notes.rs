//! Collects the parts of a `stainless.yml` that the drafted mapping does not carry over, with their line numbers.

use super::config::Value;
use crate::draft::Draft;
use crate::draft::annotations::locations;
use crate::source::{Position, Sources};
use std::collections::{BTreeMap, BTreeSet};

/// Keys that have no effect on the behaviour of Stainless's providers either.
const SDK_ONLY: &[&str] = &[
    "body_param_name",
    "cli",
    "code_samples",
    "codeflow",
    "default_client_name",
    "description",
    "detect_breaking_changes",
    "diagnostics",
    "disable_mock_tests",
    "docs",
    "edition",
    "example",
    "go_language_version",
    "go_module_path_override",
    "go_sdk_package",
    "go_sdk_version",
    "keep_files",
    "license",
    "mcp",
    "models",
    "nullable",
    "package",
    "positional_params",
    "publish",
    "readme",
    "readme_title",
    "skip_test_reason",
    "skip_tests_reason",
    "streaming",
    "unspecified_endpoints",
];

/// Keys, with the key of the mapping that does the same.
const EQUIVALENTS: &[(&str, &str)] = &[
    ("custom", "custom"),
    ("custom_casings", "rename"),
    ("default_env_prefix", "provider.server.env"),
    ("default_request_options", "provider.http"),
    ("default_timeout", "provider.http.timeout"),
    ("generate_docs", "generate.docs"),
    ("idempotency", "headers"),
    ("security", "provider.auth"),
    ("timeouts", "timeouts"),
    ("transformations", "overlays"),
    ("transforms", "overlays"),
    ("unsupported_delete_behavior", "on_destroy"),
    ("unwrap_response_fields", "unwrap"),
];

#[derive(Default)]
pub struct Notes {
    lost: BTreeMap<String, Vec<Position>>,
    sdk_only: BTreeSet<String>,
}

impl Notes {
    pub fn lose(&mut self, value: &Value<'_>, note: String) {
        self.lost.entry(note).or_default().push(value.at.clone());
    }

    pub fn sdk_only(&mut self, key: &str) {
        self.sdk_only.insert(format!("`{key}`"));
    }

    /// Notes the keys of `value` that are not `carried`.
    pub fn others(&mut self, value: &Value<'_>, carried: &[&str]) {
        for (key, member) in value.members() {
            match key {
                _ if carried.contains(&key) || !member.is_set() => {}
                _ if SDK_ONLY.contains(&key) => self.sdk_only(key),
                _ => self.key(&member),
            }
        }
    }

    /// Notes that this key is not converted.
    pub fn key(&mut self, value: &Value<'_>) {
        let key = value.at.pointer.last();
        let note = match EQUIVALENTS.iter().find(|(name, _)| *name == key) {
            Some((_, own)) => format!("`{key}`: see `{own}` in the mapping reference"),
            None => format!("`{key}` has no equivalent"),
        };
        self.lose(value, note);
    }

    pub fn finish(self, draft: &mut Draft, sources: &Sources) {
        for (note, positions) in self.lost {
            draft
                .not_carried
                .push(format!("{note}; at {}", locations(sources, positions)));
        }
        if !self.sdk_only.is_empty() {
            let keys = Vec::from_iter(self.sdk_only).join(", ");
            draft.root.entry("provider").introduce(&format!(
                "These Stainless settings affect only client libraries and their release: {keys}."
            ));
        }
    }
}
