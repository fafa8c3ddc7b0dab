//! No guess may do harm, whichever rule has made it. What the mapping states is the user's to decide.

use super::findings::Findings;
use crate::model::{Fact, Resource, Topic, crosses_parents};

pub(super) fn check(name: &str, resource: &Resource, findings: &mut Findings) {
    // A stored model opens as it was released.
    if findings.file.is_some() || findings.has_entry(name) {
        return;
    }
    if let Some(doubt) = resource.doubts.iter().find(|one| one.is(Fact::Harmful)) {
        findings.add(name, "create", &doubt.because);
    }
    let operations = &resource.operations;
    let writes = [
        ("update", Topic::UPDATE, &operations.update),
        ("delete", Topic::DELETE, &operations.delete),
    ];
    for (key, topic, write) in writes {
        let is_inferred = resource
            .reasons
            .iter()
            .any(|one| one.is_about(topic) && !one.is_mapped() || one.is(Fact::Paired));
        if write
            .as_ref()
            .is_some_and(|one| is_inferred && crosses_parents(&operations.create.path, &one.path))
        {
            findings.add(
                name,
                key,
                &format!("its {key} is below another parent than its create"),
            );
        }
    }
}
