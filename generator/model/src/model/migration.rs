//! Migrates a model that an earlier release stored, in memory. The next write stores the result.
//!
//! | The model | Gets |
//! | --- | --- |
//! | Names no release, as up to 0.1.6 | Its token requests without placeholders |
//! | Is from 0.1.7 | The safeguards that this release chose by the mapping's version |
//! | May be from before digests, as up to 0.1.1 | Unknown digests, under which no mapping key counts as edited |
//! | Has format 5 or less | `writes.exact: false` where it lacks `true` and that changes a request |
//! | Has a mapping version before 7 | Its provider arguments marked as kept, since other rules have chosen them |
//!
//! A stored `mapping_version` selects only this migration, and the note of `evolve/first_contact.rs` in `gen-lower`.

use super::data::EntryDigests;
use super::{BehavesAs, Fact, HookPoints, Provider, Reason};
use tfsdk_conventions::Safeguard;

/// The `mapping_version` of every new model. Before it, the version chose the rules of inference.
pub const ONE_BEHAVIOUR: u8 = 7;

/// The newest mapping version of the releases that stored no digests.
const LAST_WITHOUT_DIGESTS: u8 = 4;

/// The newest format in which an absent `writes.exact` means `false`.
pub(super) const LAST_WITH_INEXACT_DEFAULT: u64 = 5;

impl Provider {
    /// `release` is the model's `gen_version`.
    pub(super) fn migrate(&mut self, release: Option<&str>) {
        let behaves_as = &mut self.extensions.behaves_as;
        behaves_as.take_if(|release| *release != BehavesAs::Release015);
        match release {
            None => {
                self.extensions.literal_braces = self.token_templates().cloned().collect();
                self.mark_unknown_digests();
            }
            Some("0.1.7") => self.record_safeguards_of_0_1_7(),
            Some(_) => {}
        }
        if self.is_from_earlier_rules() {
            let names = self.settings().into_iter().map(|one| one.name.to_owned());
            self.extensions.kept_settings = names.collect();
        }
    }

    pub(super) fn migrate_exact_writes(&mut self) {
        for resource in self.resources.values_mut() {
            let is_off = resource.writes.exact != Some(true) && resource.depends_on_exact_writes();
            resource.writes.exact = is_off.then_some(false);
        }
    }

    /// Whether an earlier mapping version has decided the model's schemas and safeguards.
    pub fn is_from_earlier_rules(&self) -> bool {
        self.mapping_version < Some(ONE_BEHAVIOUR)
    }

    /// Whether a resource has an `encode`, `decode` or `after_read` hook.
    pub fn has_converting_hooks(&self) -> bool {
        let mut hooks = self.resources.values().flat_map(|one| &one.hooks);
        hooks.any(|hook| {
            matches!(
                hook.split('.').next(),
                Some("encode" | "decode" | "after_read")
            )
        })
    }

    /// Whether those hooks may have been written for the fewer points at which they ran up to 0.1.4.
    pub fn has_unconfirmed_hooks(&self) -> bool {
        self.has_converting_hooks() && self.extensions.hook_points != Some(HookPoints::All)
    }

    fn record_safeguards_of_0_1_7(&mut self) {
        let safeguards = match self.mapping_version {
            Some(6) => Safeguard::OF_0_1_7,
            _ => &[],
        };
        let safeguards = safeguards.iter().copied().collect();
        self.record_safeguards(Safeguard::OTHER_TYPES, &safeguards);
    }

    fn mark_unknown_digests(&mut self) {
        if self.mapping_version > Some(LAST_WITHOUT_DIGESTS) {
            return;
        }
        let all = (self.resources.values_mut().map(|one| &mut one.reasons))
            .chain(self.data_sources.values_mut().map(|one| &mut one.reasons))
            .chain(self.actions.values_mut().map(|one| &mut one.reasons))
            .chain(self.ephemeral.values_mut().map(|one| &mut one.reasons));
        let all = Vec::from_iter(all);
        if all.iter().any(|own| Fact::EntryDigests.is_among(own)) {
            return;
        }
        for reasons in all {
            reasons.push(Reason::of(EntryDigests::unknown()));
        }
    }
}
