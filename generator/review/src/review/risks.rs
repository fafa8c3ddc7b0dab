//! Ranks the resources on the provider's sheet.

use crate::decisions::Managed;
use crate::evidence::{Document, may_be_state};
use crate::row::Label;
use crate::sheet::Sheet;
use crate::spelling::count;
use gen_model::model::{Kind, Method, OnDestroy};
use tfsdk_conventions::fold;

/// A rank that only orders the list, and the reasons for it.
pub fn risks(document: &Document<'_>, managed: Managed<'_>, sheet: &Sheet) -> (usize, Vec<String>) {
    let resource = managed.resource;
    let rows = |label: Label| sheet.rows.iter().filter(move |row| row.label == label);
    let unused_writes = rows(Label::Unused)
        .filter(|row| row.tracking == crate::row::Tracking::Evidence)
        .count();
    let is_deleted =
        resource.on_destroy == OnDestroy::Delete && resource.operations.delete.is_some();
    let replaces = resource
        .attributes
        .iter()
        .any(|(name, attribute)| attribute.replaces && !resource.import.contains(name));
    // A flag that users set, such as `active`, is no progress of the server.
    let has_status = resource.attributes.iter().any(|(name, attribute)| {
        let is_flag = attribute.presence.is_argument() && attribute.kind == Kind::Boolean;
        let mut markers = resource.soft_delete.iter();
        let marks_deletion = markers.any(|one| fold(&one.field) == fold(name));
        may_be_state(name) && !is_flag && !marks_deletion
    });
    let risks = [
        (
            !sheet.questions.is_empty(),
            8,
            count(sheet.questions.len(), "question"),
        ),
        (
            resource.operations.create.method != Method::Post && is_deleted,
            4,
            "create may overwrite an existing object".to_owned(),
        ),
        (
            resource.operations.read.is_none(),
            4,
            "drift is not detected".to_owned(),
        ),
        (
            rows(Label::Shared).next().is_some(),
            3,
            "another resource may change the same values".to_owned(),
        ),
        (
            replaces && unused_writes > 0 && document.may_update(managed),
            3,
            "forces replacement, although the API may allow an update".to_owned(),
        ),
        (!is_deleted, 2, "destroy does not delete it".to_owned()),
        (
            has_status && rows(Label::States).next().is_some() && resource.waiting.waits.is_empty(),
            1,
            "has a status that apply does not wait for".to_owned(),
        ),
    ];
    let present = Vec::from_iter(risks.into_iter().filter(|(applies, ..)| *applies));
    let rank = present.iter().map(|(_, weight, _)| weight).sum();
    (
        rank,
        present.into_iter().map(|(_, _, reason)| reason).collect(),
    )
}
