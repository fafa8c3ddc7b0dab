//! Records which attributes a rule with `write_only` matches. Twins are added to finished resources, for which the schemas
//! that `where` tests are no longer at hand.

use super::{Owner, Rules, Settings, Tracked};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::Rule;
use crate::model::Provider;
use tfsdk_conventions::suggestion::Suggestion;

impl Settings<'_> {
    pub(super) fn record_write_only(&self, matching: &[&&Tracked<'_>], address: &str) {
        for one in matching {
            let settings = &one.rule.settings;
            if self.owner == Owner::Resource && (settings.has_twin || settings.write_only.is_some())
            {
                let found = (self.name.clone(), address.to_owned());
                one.matched.borrow_mut().insert(found);
            }
        }
    }
}

impl Rules<'_> {
    /// The addresses, before any `rename`, that `rule` has matched in a resource with one of `names`.
    pub fn write_only_matches(&self, rule: &Rule, names: &[&str]) -> Vec<String> {
        let mut all = self.all.iter();
        let Some(tracked) = all.find(|one| one.rule.position == rule.position) else {
            return Vec::new();
        };
        let matched = tracked.matched.borrow();
        let own = matched.iter().filter(|(name, _)| names.contains(&&**name));
        own.map(|(_, address)| address.clone()).collect()
    }
}

pub(super) fn report_unused(rule: &Rule, provider: &Provider, sink: &mut Sink) {
    let has_twins = provider.resources.iter().any(|(name, resource)| {
        let names = [&name[provider.name.len() + 1..], provider.entry_of(name)];
        !resource.twins.is_empty() && names.iter().any(|name| rule.matches_resource(name))
    });
    if !has_twins && !sink.has_errors() {
        let message = format!("the rule `{}` gives no argument a twin", rule.selector);
        let line = Suggestion::attribute("RESOURCE", "ATTRIBUTE").set("sensitive", true);
        let help = format!("mark each secret with {line}, or remove the rule");
        let warning = Diagnostic::warning(Code::RuleUnmatched, message);
        sink.push(
            warning
                .at_value(&rule.position.child("match"), "")
                .help(help),
        );
    }
}
