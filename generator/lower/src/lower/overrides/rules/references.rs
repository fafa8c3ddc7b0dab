//! Records which attributes a rule with `reference` matches. References are decided for finished types, for which the
//! schemas that `where` tests are no longer at hand.

use super::{Reach, Rules, Settings, Tracked};
use crate::mapping::Rule;
use crate::model::Attribute;
use crate::model::reference::may_refer;

impl Settings<'_> {
    pub(super) fn record_references(
        &self,
        matching: &[&&Tracked<'_>],
        address: &str,
        attribute: &Attribute,
    ) {
        for tracked in matching {
            let fits = tracked.rule.settings.reference.is_some() && may_refer(attribute);
            if tracked.passes(Reach::Effect, fits) {
                let mut referring = tracked.referring.borrow_mut();
                let addresses = referring.entry(self.name.clone()).or_default();
                addresses.insert(address.to_owned());
            }
        }
    }
}

impl<'a> Rules<'a> {
    /// Each rule with `reference` that matches a type with one of `names`, and the addresses, before any `rename`, that it
    /// has matched there.
    pub fn reference_matches(&self, names: [&str; 2]) -> Vec<(&'a Rule, Vec<String>)> {
        let mut found = Vec::new();
        for tracked in &self.all {
            let rule = tracked.rule;
            if rule.settings.reference.is_some()
                && names.iter().any(|name| rule.matches_resource(name))
            {
                let referring = tracked.referring.borrow();
                let addresses = names.iter().filter_map(|name| referring.get(*name));
                found.push((rule, addresses.flatten().cloned().collect()));
            }
        }
        found
    }
}
