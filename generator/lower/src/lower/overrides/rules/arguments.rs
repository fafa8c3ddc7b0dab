//! Applies the `sensitive` of rules to the arguments of a data source that no attribute of its response is named like, such
//! as `api_token` in `GET /pets?api_token=…`.

use super::{Reach, Rules};
use crate::mapping::ResourceMapping;
use crate::model::{AttributeMap, DataSource, Lookup};

impl Rules<'_> {
    /// `names` are those by which a rule matches the data source.
    pub fn hide_arguments(
        &self,
        names: &[&str],
        entry: Option<&ResourceMapping>,
        source: &mut DataSource,
    ) {
        let hide = |attributes: &mut AttributeMap, name: &str| {
            if let Some(attribute) = attributes.get_mut(name) {
                attribute.sensitive = true;
            }
        };
        for name in Vec::from_iter(source.arguments.keys().cloned()) {
            let own = entry.and_then(|entry| entry.attributes.get(&name)?.sensitive);
            if own.is_none() && self.hides(names, &name) {
                hide(&mut source.arguments, &name);
                if source.lookup == Lookup::One {
                    hide(&mut source.attributes, &name);
                }
            }
        }
    }

    /// Whether the last rule that matches the argument and has `sensitive` sets it.
    fn hides(&self, names: &[&str], argument: &str) -> bool {
        let last = self.all.iter().rfind(|tracked| {
            let rule = tracked.rule;
            rule.settings.sensitive.is_some()
                && rule.conditions.is_empty()
                && rule.matches_attribute(argument)
                && names.iter().any(|name| rule.matches_resource(name))
        });
        let Some(tracked) = last.filter(|one| one.rule.settings.sensitive == Some(true)) else {
            return false;
        };
        tracked.record(&["sensitive"]);
        tracked.passes(Reach::Effect, true)
    }
}
