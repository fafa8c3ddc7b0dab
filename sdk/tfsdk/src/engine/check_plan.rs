//! Checks a planned state against Terraform's rules before `PlanResourceChange` returns it, so that the diagnostic
//! names the attribute and both values.

use super::faults::{Faults, Shown, shown};
use super::trail::Trail;
use super::tree;
use crate::schema::members::{Member, Members, Nesting};
use crate::schema::{Attribute, Block, Presence};
use crate::{Diagnostics, Value};

/// Checks the plan of a create or an update against the config and the prior state.
pub(crate) fn check(
    type_name: &str,
    block: &Block,
    config: &Value,
    prior: &Value,
    planned: &Value,
) -> Diagnostics {
    let mut check = Check {
        faults: Faults::new(type_name, "The provider planned an invalid change"),
    };
    if planned.is_null() {
        check.faults.at(
            &Trail::Root,
            "the resource is in the configuration, but the plan is null.",
        );
    } else if planned.is_unknown() {
        check
            .faults
            .at(&Trail::Root, "the plan is unknown as a whole.");
    } else {
        let values = [config, prior, planned];
        check.object(Members::Block(block), &Trail::Root, values, Shown::Yes);
    }
    check.faults.diagnostics
}

struct Check<'a> {
    faults: Faults<'a>,
}

impl Check<'_> {
    /// `values` are configuration, prior state and plan.
    fn object(
        &mut self,
        members: Members<'_>,
        trail: &Trail<'_>,
        values: [&Value; 3],
        hidden: Shown,
    ) {
        for (name, member) in members.iter() {
            let trail = Trail::Attribute(trail, name);
            let values = values.map(|value| tree::member(value, name));
            let hidden = hidden.within(member);
            match member {
                Member::Attribute(attribute) => self.attribute(attribute, &trail, values, hidden),
                Member::Block(_) => self.nested(member, &trail, values, hidden),
            }
        }
    }

    fn attribute(
        &mut self,
        attribute: &Attribute,
        trail: &Trail<'_>,
        values: [&Value; 3],
        hidden: Shown,
    ) {
        let [config, prior, planned] = values;
        if attribute.write_only {
            if !planned.is_null() {
                self.faults
                    .at(trail, "a write-only attribute must be null in the plan.");
            }
            return;
        }
        let both_unknown = config.is_unknown() && planned.is_unknown();
        let is_unset =
            config.is_null() || (config.is_unknown() && attribute.presence == Presence::Computed);
        if both_unknown || planned == config || (is_unset && attribute.is_computed()) {
            return;
        }
        let member = Member::Attribute(attribute);
        let whole = hidden.whole(member);
        if config.is_null() {
            let planned = shown(planned, whole);
            let what = format!(
                "the planned value is {planned}, but the attribute is neither configured nor computed."
            );
            self.faults.at(trail, what);
            return;
        }
        if planned == prior && !prior.is_null() {
            return;
        }
        if member.nested().is_some() && !config.is_unknown() {
            self.nested(member, trail, values, hidden);
            return;
        }
        let (wanted, planned) = (shown(config, whole), shown(planned, whole));
        let or_prior = if prior.is_null() {
            String::new()
        } else {
            format!(" or the prior value {}", shown(prior, whole))
        };
        let what = format!(
            "the planned value must be the configured value {wanted}{or_prior}, but it is {planned}."
        );
        self.faults.at(trail, what);
    }

    /// Checks a nested block, or a nested attribute that is configured.
    fn nested(
        &mut self,
        member: Member<'_>,
        trail: &Trail<'_>,
        values: [&Value; 3],
        hidden: Shown,
    ) {
        let Some((nesting, inside)) = member.nested() else {
            return;
        };
        let [config, _, planned] = values;
        if config.is_unknown() && planned.is_unknown() {
            return;
        }
        if planned.is_null() != config.is_null() {
            let what = if planned.is_null() {
                "the value is configured, but the plan is null."
            } else {
                "the value is not configured, but the plan includes it."
            };
            self.faults.at(trail, what);
            return;
        }
        if planned.is_null() {
            return;
        }
        if planned.is_unknown() {
            self.faults.at(
                trail,
                "the value is configured, so the plan may not be unknown as a whole; only attributes inside may be.",
            );
            return;
        }
        match nesting {
            Nesting::Single | Nesting::Group => self.object(inside, trail, values, hidden),
            Nesting::List => self.list(member, trail, values, hidden),
            Nesting::Map => self.map(member, trail, values, hidden),
            // Terraform trusts providers with the blocks of a set, even with their number.
            Nesting::Set if member.attribute().is_none() => {}
            // Elements of sets have no identity, so Terraform only counts them.
            Nesting::Set => _ = self.same_count(trail, config, planned),
        }
    }

    fn list(
        &mut self,
        member: Member<'_>,
        trail: &Trail<'_>,
        [config, prior, planned]: [&Value; 3],
        hidden: Shown,
    ) {
        let (configured, elements) = (tree::elements(config), tree::elements(planned));
        if !self.same_count(trail, config, planned) {
            return;
        }
        let prior = tree::elements(prior);
        for (position, (config, planned)) in configured.iter().zip(elements).enumerate() {
            let trail = Trail::Index(trail, position);
            let prior = prior.get(position).unwrap_or(&tree::NULL);
            self.element(member, &trail, [config, prior, planned], hidden);
        }
    }

    fn map(
        &mut self,
        member: Member<'_>,
        trail: &Trail<'_>,
        [config, prior, planned]: [&Value; 3],
        hidden: Shown,
    ) {
        let (Some(configured), Some(entries)) = (tree::entries(config), tree::entries(planned))
        else {
            return;
        };
        for key in configured.keys().filter(|key| !entries.contains_key(*key)) {
            let trail = Trail::Key(trail, key);
            self.faults.at(
                &trail,
                "the element is in the configuration, but not in the plan.",
            );
        }
        for (key, planned) in entries {
            let trail = Trail::Key(trail, key);
            let Some(config) = configured.get(key) else {
                self.faults.at(
                    &trail,
                    "the element is in the plan, but not in the configuration.",
                );
                continue;
            };
            let prior = tree::entries(prior).and_then(|prior| prior.get(key));
            let prior = prior.unwrap_or(&tree::NULL);
            self.element(member, &trail, [config, prior, planned], hidden);
        }
    }

    fn element(
        &mut self,
        member: Member<'_>,
        trail: &Trail<'_>,
        values: [&Value; 3],
        hidden: Shown,
    ) {
        let [config, _, planned] = values;
        if planned.is_unknown() && member.attribute().is_none() {
            self.faults.at(
                trail,
                "a block may not be unknown as a whole; only attributes inside may be.",
            );
        } else if planned.is_null() && !config.is_null() {
            self.faults
                .at(trail, "the element is configured, but the plan is null.");
        } else if let Some((_, inside)) = member.nested()
            && !planned.is_null()
        {
            self.object(inside, trail, values, hidden);
        }
    }

    fn same_count(&mut self, trail: &Trail<'_>, config: &Value, planned: &Value) -> bool {
        let (wanted, given) = (tree::elements(config).len(), tree::elements(planned).len());
        if wanted == given {
            return true;
        }
        let what = format!(
            "the configuration has {wanted} elements, but the plan has {given}. Elements that become equal when defaults are filled in count once."
        );
        self.faults.at(trail, what);
        false
    }
}
