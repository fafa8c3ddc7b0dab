//! Writes `cascades_to` for each parent whose destroy has taken the test object. The server has shown that, so the line gets
//! no trial. It belongs to the parent's entry, although the child's test finds it.

use super::ResourceTest;
use crate::draft::Addition;
use crate::fix::derive::Fix;
use gen_lower::report::Analysis;
use gen_model::model::Provider;
use serde_json::{Value as Json, json};

impl ResourceTest<'_, '_> {
    /// Returns the lines that were not written, as suggestions.
    pub(super) fn accept_cascades(&self) -> Vec<Addition> {
        let mut suggestions = Vec::new();
        for (parent, argument) in self.cascades.take() {
            let mut fixer = self.fixer.borrow_mut();
            let model = &fixer.analysis.model;
            if fixer.is_assumed(&parent) || model.is_cascade_decided(&parent, self.type_name) {
                continue;
            }
            let child = fixer.analysis.short(self.type_name);
            let name = if is_only_reference(model, &parent, self.type_name, &argument) {
                child.to_owned()
            } else {
                format!("{child}.{argument}")
            };
            let evidence = format!("after its delete, a read missed its `{}`", self.type_name);
            let appended = Fix::new(
                &["on_destroy", "cascades_to", "-"],
                name.as_str(),
                &evidence,
            );
            // Nothing can be appended to `cascades_to: frame`.
            let rewritten = Fix::new(
                &["on_destroy"],
                with_name(&fixer.analysis, &parent, name),
                &evidence,
            );
            // Both are errors for children that the provider cannot list.
            let is_valid = |fix: &Fix| {
                fixer
                    .trial(&parent, std::slice::from_ref(fix), None)
                    .is_some()
            };
            let Some(fix) = [appended, rewritten].into_iter().find(is_valid) else {
                continue;
            };
            if fixer.may_write() && fixer.can_add(&parent, &fix) {
                fixer.accept(&parent, &[fix]);
            } else {
                suggestions.extend(fixer.additions_for(&parent, &fix));
            }
        }
        suggestions
    }
}

fn is_only_reference(model: &Provider, parent: &str, child: &str, argument: &str) -> bool {
    let references = model.references.get(child).into_iter().flatten();
    let to_parent = references.filter(|(_, reference)| reference.resource == parent);
    to_parent
        .map(|(address, _)| address.as_str())
        .eq([argument])
}

/// The `on_destroy` of the parent's entry, with `name` added to its `cascades_to`.
fn with_name(analysis: &Analysis, parent: &str, name: String) -> Json {
    let entry = analysis.mapping.resources.get(analysis.short(parent));
    let lines = entry
        .map(|entry| entry.cascades.clone())
        .unwrap_or_default();
    let stated = lines.stated.into_iter().map(|line| line.value);
    let mut value = json!({"cascades_to": stated.chain([name]).collect::<Vec<_>>()});
    if !lines.declined.is_empty() {
        value["no_cascade_to"] = lines.declined.into_iter().map(|line| line.value).collect();
    }
    value
}
