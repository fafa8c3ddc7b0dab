//! The stored format of findings: the differences from the plan that remained after a write.

use super::Record;
use crate::convergence::findings::{Finding, Mismatch};
use tfsdk::PrivateState;
use tfsdk::value::json::Json;

const NAMES: [(Mismatch, &str); 4] = [
    (Mismatch::Kept, "kept"),
    (Mismatch::Missing, "missing"),
    (Mismatch::Changed, "changed"),
    (Mismatch::Similar, "similar"),
];

impl Finding {
    /// The findings in an object's private state.
    pub fn load(private: &PrivateState) -> Vec<Self> {
        Record::load(private).findings
    }
}

pub(super) fn decode(json: Json) -> Vec<Finding> {
    let all = json.as_array().unwrap_or_default().iter();
    let findings = all.filter_map(|one| {
        let text = |name| one.get(name).and_then(Json::as_str);
        let (mismatch, _) = NAMES
            .iter()
            .find(|(_, name)| text("mismatch") == Some(name))?;
        Some(Finding {
            attribute: text("attribute")?.to_owned(),
            mismatch: *mismatch,
            mapping: text("mapping")?.to_owned(),
        })
    });
    findings.collect()
}

pub(super) fn encode(findings: &[Finding]) -> Option<Json> {
    let all = findings.iter().map(|one| {
        let mismatch = NAMES.iter().find(|(known, _)| *known == one.mismatch);
        let members = [
            ("attribute", one.attribute.as_str()),
            ("mismatch", mismatch.map_or("", |(_, name)| name)),
            ("mapping", &one.mapping),
        ];
        Json::from_iter(members.map(|(name, text)| (name, Json::from(text))))
    });
    (!findings.is_empty()).then(|| Json::Array(all.collect()))
}
