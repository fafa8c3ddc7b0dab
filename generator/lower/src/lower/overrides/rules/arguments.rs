//! Applies the `sensitive` and the `as` of rules to the arguments of a data source that no attribute of its response is
//! named like, such as `api_token` in `GET /pets?api_token=…`.

use super::{Reach, Rules};
use crate::lower::overrides::{value_names, value_table};
use crate::mapping::ResourceMapping;
use crate::model::{Attribute, AttributeMap, DataSource, Lookup};

impl Rules<'_> {
    /// `names` are those by which a rule matches the data source.
    pub fn apply_to_arguments(
        &self,
        names: &[&str],
        entry: Option<&ResourceMapping>,
        source: &mut DataSource,
    ) {
        self.hide_arguments(names, entry, source);
        for (name, argument) in &mut source.arguments {
            let namesake = source.attributes.get(name);
            let is_result = namesake.is_some_and(|attribute| attribute.is_readable());
            if !is_result
                && self.name_values(names, name, argument)
                && source.lookup == Lookup::One
                && let Some(copy) = source.attributes.get_mut(name)
            {
                self.name_values(names, name, copy);
            }
        }
    }

    /// Applies the table of names of the last rule that has one for the `argument`. Returns whether there was one.
    fn name_values(&self, names: &[&str], address: &str, argument: &mut Attribute) -> bool {
        let last = self.all.iter().rfind(|tracked| {
            let rule = tracked.rule;
            value_names::stated(argument, &rule.settings).is_some()
                && value_table::suits(argument, &rule.settings)
                && rule.conditions.is_empty()
                && rule.matches_attribute(address)
                && names.iter().any(|name| rule.matches_resource(name))
        });
        let Some(tracked) = last else {
            return false;
        };
        value_names::apply(argument, &tracked.rule.settings);
        argument.reasons.push(tracked.rule.reason(&["as"]));
        tracked.record(&["as"]);
        tracked.passes(Reach::Effect, true)
    }

    fn hide_arguments(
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
