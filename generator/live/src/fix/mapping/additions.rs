//! Converts a resource's fixes to additions to the whole mapping, and decides whether they may be written.
//!
//! If the mapping of `widget` has `desc: {rename: note}`, a fix for `attributes.note.clear` is added at
//! `resources.widget.attributes.desc.clear`.
//!
//! `can_add` is about the fix, and gives the same answer with and without `--fix`. `may_write` is about the run.

use super::Fixer;
use crate::draft::{ACTIONS, Addition, edit};
use crate::fix::derive::Fix;
use crate::fix::derive::proofs::keeping_unconfigured;
use serde_json::Value as Json;

impl Fixer<'_> {
    pub fn additions_for(&self, type_name: &str, fix: &Fix) -> Vec<Addition> {
        let short = self.analysis.short(type_name);
        let mapping = self
            .rebuild
            .as_ref()
            .and_then(|rebuild| edit::parse(&rebuild.mapping))
            .unwrap_or_default();
        let fix = keeping_unconfigured(fix, self.analysis.model.resources.get(type_name));
        let mut additions = Vec::new();
        for (keys, value) in &fix.entries {
            let mut keys = keys.clone();
            if let [section, name, ..] = &mut keys[..]
                && section == "attributes"
                && let Some(original) = name_before_rename(&mapping["resources"][short], name)
            {
                name.clone_from(original);
            }
            // An overlay action belongs to no resource.
            if keys != ACTIONS {
                keys.splice(..0, ["resources".to_owned(), short.to_owned()]);
            }
            let mut addition = Addition {
                keys,
                value: value.clone(),
                evidence: fix.evidence.clone(),
            };
            if self.was_removed(&addition) {
                addition.evidence += "; it is not written again, because you have removed it";
            }
            additions.push(addition);
        }
        additions
    }

    /// The accepted additions, and those for `fixes` that are not among them.
    pub(super) fn additions_with(&self, type_name: &str, fixes: &[Fix]) -> Vec<Addition> {
        let mut additions = self.additions.clone();
        for new in fixes
            .iter()
            .flat_map(|fix| self.additions_for(type_name, fix))
        {
            let is_repeated = additions
                .iter()
                .any(|old| old.keys == new.keys && old.value == new.value);
            if !is_repeated {
                additions.push(new);
            }
        }
        additions
    }

    /// Whether the fix can be written: it has no secret, and the user's mapping does not set its keys.
    pub fn can_add(&self, type_name: &str, fix: &Fix) -> bool {
        self.has_no_private_value(fix)
            && self.fits_files(&self.additions_with(type_name, std::slice::from_ref(fix)))
    }

    /// Whether this run has accepted the same entries for some resource.
    pub fn has_accepted(&self, fix: &Fix) -> bool {
        fix.entries.iter().all(|(keys, value)| {
            let mut additions = self.additions.iter();
            additions.any(|addition| addition.keys.ends_with(keys) && addition.value == *value)
        })
    }

    /// Whether the files can be edited to have `additions`, without undoing anything that the user has written or removed.
    pub(super) fn fits_files(&self, additions: &[Addition]) -> bool {
        let rebuild = self.rebuild.as_ref();
        !additions.iter().any(|addition| self.was_removed(addition))
            && rebuild.is_some_and(|rebuild| rebuild.files(additions).is_some())
    }

    fn was_removed(&self, addition: &Addition) -> bool {
        !self.written.is_empty() && self.written.contains(&addition.suggestion().line())
    }

    /// Whether the fix has neither a secret nor the run's token, which marks the values that the test has made up.
    pub(super) fn has_no_private_value(&self, fix: &Fix) -> bool {
        let server = &self.context.server;
        let is_public =
            |text: &str| server.mask(text) == text && !text.to_lowercase().contains(&server.token);
        let mut entries = fix.entries.iter();
        is_public(&fix.evidence)
            && entries.all(|(keys, value)| is_public(&format!("{keys:?} {value}")))
    }
}

/// The key under which a resource's mapping entry has the attribute that it renames to `name`.
fn name_before_rename<'a>(resource: &'a Json, name: &str) -> Option<&'a String> {
    let mut attributes = resource["attributes"].as_object()?.iter();
    let (original, _) = attributes.find(|(_, attribute)| attribute["rename"] == name)?;
    Some(original)
}
