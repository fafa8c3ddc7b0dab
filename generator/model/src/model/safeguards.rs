//! The safeguards that lowering has recorded for a provider's types.
//!
//! ```text
//! safeguards:
//!   '*': [duplicates, empty_lists]    # every other type
//!   desk: [duplicates]                # the resource `acme_desk`
//! ```

use super::Provider;
use std::collections::BTreeSet;
use tfsdk_conventions::Safeguard;

impl Provider {
    /// Those of the resource with this name, which lacks the provider's prefix, or of [`Safeguard::OTHER_TYPES`].
    pub fn safeguards(&self, name: &str) -> BTreeSet<Safeguard> {
        let recorded = &self.extensions.safeguards;
        match recorded.get(name).or(recorded.get(Safeguard::OTHER_TYPES)) {
            Some(names) => {
                BTreeSet::from_iter(names.iter().filter_map(|one| Safeguard::named(one)))
            }
            None => Safeguard::UNDECLARED.iter().copied().collect(),
        }
    }

    /// Records `safeguards`, unless `name` has them anyway. Those of the other types must be recorded first.
    pub fn record_safeguards(&mut self, name: &str, safeguards: &BTreeSet<Safeguard>) {
        if self.safeguards(name) != *safeguards {
            let names = safeguards.iter().map(|one| one.name().to_owned());
            let recorded = &mut self.extensions.safeguards;
            recorded.insert(name.to_owned(), names.collect());
        }
    }

    /// Those of the resource with this whole type name, if they are not those of the other types.
    pub fn own_safeguards(&self, type_name: &str) -> Option<BTreeSet<Safeguard>> {
        let name = type_name.strip_prefix(&self.name)?.strip_prefix('_')?;
        let is_recorded = self.extensions.safeguards.contains_key(name);
        is_recorded.then(|| self.safeguards(name))
    }
}
