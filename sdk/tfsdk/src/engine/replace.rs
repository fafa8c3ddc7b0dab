//! Finds the attributes and blocks whose planned change requires replacing the resource: the `requires_replace` paths
//! of a plan.
//!
//! Terraform refuses an update that becomes a replacement during the apply. So while an unknown value leaves open which prior
//! element a configured one continues, it is compared with each that it may continue, and with none.

use super::propose::{self, Marking};
use super::trail::Trail;
use super::{canonical, pairing, rebuild, tree};
use crate::schema::members::{Member, Members, Nesting};
use crate::schema::{Attribute, Change, OnChange, PlanRule, Presence, Text};
use crate::{AttributePath, Value};

/// The attributes whose planned change replaces the object.
pub(super) fn required(
    members: Members<'_>,
    config: &Value,
    prior: &Value,
    planned: &Value,
) -> Vec<AttributePath> {
    let mut found = Vec::new();
    object(members, &Trail::Root, [config, prior, planned], &mut found);
    // Terraform ignores a path at which nothing changes, as it may where elements have moved.
    found.retain(|path| value_at(prior, path) != value_at(planned, path));
    found
}

/// Null if `object` has no such value, and unknown inside an unknown one.
fn value_at<'a>(object: &'a Value, path: &AttributePath) -> &'a Value {
    match (object.get(path), path.parent()) {
        (Some(value), _) => value,
        (None, Some(parent)) if value_at(object, &parent).is_unknown() => &tree::UNKNOWN,
        (None, _) => &tree::NULL,
    }
}

/// Whether a change of anything inside may replace the object.
fn has_replace_rules(members: Members<'_>) -> bool {
    members.iter().any(|(_, member)| {
        member.attribute().is_some_and(|attribute| {
            attribute.follows(PlanRule::RequiresReplace)
                || attribute.follows(PlanRule::RequiresReplaceIfConfigured)
                || !attribute.replace_conditions().is_empty()
        }) || matches!(member, Member::Block(block) if block.on_change == OnChange::Replaces)
            || member
                .nested()
                .is_some_and(|(_, inside)| has_replace_rules(inside))
    })
}

/// `values` are configuration, prior and plan.
fn object(
    members: Members<'_>,
    trail: &Trail<'_>,
    values: [&Value; 3],
    found: &mut Vec<AttributePath>,
) {
    // The removal of an object replaces nothing for its members.
    if values[2].is_null() {
        return;
    }
    for (name, member) in members.iter() {
        let trail = Trail::Attribute(trail, name);
        let values = values.map(|value| tree::member(value, name));
        if let Member::Attribute(attribute) = member
            && replaces(attribute, &trail, values)
        {
            found.push(trail.path());
        }
        if let Member::Block(block) = member
            && block.on_change == OnChange::Replaces
            && changes(member, values)
        {
            found.push(trail.path());
            continue;
        }
        collect_nested(member, &trail, values, found);
    }
}

fn replaces(
    attribute: &Attribute,
    trail: &Trail<'_>,
    [config, prior, planned]: [&Value; 3],
) -> bool {
    if prior == planned || canonical::are_equal(attribute, prior, planned) {
        return false;
    }
    // Inside an unknown object, the configuration of a read-only attribute is unknown too.
    let configured = !config.is_null() && attribute.presence != Presence::Computed;
    if attribute.follows(PlanRule::RequiresReplaceIfConfigured) && configured {
        return true;
    }
    // A computed value that is only unknown because something else changes is no change itself.
    if !configured && (planned.is_unknown() || planned.known_equal(prior).is_none()) {
        return false;
    }
    let conditions = attribute.replace_conditions();
    attribute.follows(PlanRule::RequiresReplace)
        || (!conditions.is_empty() && {
            let change = Change {
                path: &trail.path(),
                config,
                prior,
                planned,
            };
            conditions
                .iter()
                .any(|condition| condition.replaces(&change))
        })
}

/// Whether a block changes in anything but its provider-computed values.
fn changes(member: Member<'_>, [_, prior, planned]: [&Value; 3]) -> bool {
    configured_part(member, prior) != configured_part(member, planned)
}

/// The value with its provider-computed attributes null.
fn configured_part(member: Member<'_>, value: &Value) -> Value {
    let decided = |attribute: &Attribute| {
        attribute.presence == Presence::Computed
            || (attribute.is_computed()
                && (attribute.follows(PlanRule::ChangesOnUpdate)
                    || !attribute.dependencies().is_empty()))
    };
    rebuild::inside(member, value.clone(), &|member, value| match member {
        Member::Attribute(attribute) if decided(attribute) => Value::Null,
        _ => value,
    })
}

fn collect_nested(
    member: Member<'_>,
    trail: &Trail<'_>,
    values: [&Value; 3],
    found: &mut Vec<AttributePath>,
) {
    let Some((nesting, inside)) = member.nested() else {
        return;
    };
    if !has_replace_rules(inside) {
        return;
    }
    let [config, prior, planned] = values;
    match nesting {
        Nesting::List | Nesting::Map | Nesting::Set if config.is_unknown() => {
            if may_replace_once_known(inside, prior) {
                found.push(trail.path());
            }
        }
        Nesting::Single | Nesting::Group => object(inside, trail, values, found),
        Nesting::List => list(member.keys(), inside, trail, values, found),
        Nesting::Map => {
            for (key, planned) in tree::entries(planned).into_iter().flatten() {
                let values = [tree::entry(config, key), tree::entry(prior, key), planned];
                object(inside, &Trail::Key(trail, key), values, found);
            }
        }
        Nesting::Set => set(member.keys(), inside, trail, values, found),
    }
}

fn element_replaces(inside: Members<'_>, trail: &Trail<'_>, values: [&Value; 3]) -> bool {
    let mut found = Vec::new();
    object(inside, trail, values, &mut found);
    !found.is_empty()
}

/// The same for the plan that `config` would get as the successor of `prior`.
fn successor_replaces(
    inside: Members<'_>,
    trail: &Trail<'_>,
    config: &Value,
    prior: &Value,
) -> bool {
    let proposed = propose::object(inside, config, prior, Marking::KeepPrior);
    element_replaces(inside, trail, [config, prior, &proposed])
}

/// Whether an unknown collection may turn out to have a new or changed element that replaces the object.
fn may_replace_once_known(inside: Members<'_>, prior: &Value) -> bool {
    let mut priors = tree::objects(prior).chain([&tree::NULL]);
    priors.any(|prior| {
        element_replaces(
            inside,
            &Trail::Root,
            [&tree::UNKNOWN, prior, &tree::UNKNOWN],
        )
    })
}

/// The `free` prior elements whose keys `element` may turn out to have.
fn with_possible_keys<'a>(
    keys: &[Text],
    inside: Members<'_>,
    element: &Value,
    free: &[&'a Value],
) -> Vec<&'a Value> {
    if canonical::has_unknown_key(keys, element) {
        return free.to_vec();
    }
    if keys.is_empty() {
        return Vec::new();
    }
    let Some(own) = canonical::key(inside, keys, element) else {
        return Vec::new();
    };
    let has_own_keys = |prior: &&Value| canonical::key(inside, keys, prior).as_ref() == Some(&own);
    free.iter().copied().filter(has_own_keys).collect()
}

fn list(
    keys: &[Text],
    inside: Members<'_>,
    trail: &Trail<'_>,
    values: [&Value; 3],
    found: &mut Vec<AttributePath>,
) {
    let [config, prior, planned] = values.map(tree::elements);
    if config.len() != planned.len() {
        return;
    }
    let pairs = pairing::of_list(inside, keys, config, prior);
    let placed = pairing::or_by_position(&pairs, keys, prior);
    let free = pairing::unpaired(&pairs, prior);
    let is_known = values[0].is_wholly_known();
    let replaces_in_place = |position: usize| {
        let trail = Trail::Index(trail, position);
        successor_replaces(inside, &trail, &config[position], &prior[position])
    };
    let is_edited_in_place = keys.is_empty()
        && config.len() == prior.len()
        && !free.is_empty()
        && !(0..config.len()).any(replaces_in_place);
    for (position, (config, planned)) in config.iter().zip(planned).enumerate() {
        let partner = placed[position].map(|position| &prior[position]);
        let partners = match pairs[position] {
            None if is_edited_in_place => vec![&prior[position]],
            None if !is_known => {
                let mut partners = with_possible_keys(keys, inside, config, &free);
                partners.extend(partner.into_iter().chain([&tree::NULL]));
                partners
            }
            _ => vec![partner.unwrap_or(&tree::NULL)],
        };
        let trail = Trail::Index(trail, position);
        for prior in partners {
            object(inside, &trail, [config, prior, planned], found);
        }
    }
}

/// Set elements have no path, so the set's own is reported. In an element without a prior match, every attribute counts
/// as changed.
fn set(
    keys: &[Text],
    inside: Members<'_>,
    trail: &Trail<'_>,
    values: [&Value; 3],
    found: &mut Vec<AttributePath>,
) {
    let [config, prior, planned] = values.map(tree::elements);
    let pairs = pairing::of_set(inside, keys, config, prior);
    let places = pairing::of_planned(inside, keys, config, planned);
    let free = pairing::unpaired(&pairs, prior);
    let is_known = values[0].is_wholly_known();
    let replaces = |(config, (pair, place)): (&Value, (Option<usize>, Option<usize>))| {
        let mut partners = vec![pair.map_or(&tree::NULL, |position| &prior[position])];
        if pair.is_none() && !is_known {
            partners.extend(with_possible_keys(keys, inside, config, &free));
        }
        partners.into_iter().any(|prior| match place {
            Some(place) => element_replaces(inside, &Trail::Root, [config, prior, &planned[place]]),
            // `modify_plan` may have dropped or rewritten the element; Terraform allows that for blocks.
            None => successor_replaces(inside, &Trail::Root, config, prior),
        })
    };
    let mut elements = config.iter().zip(pairs.into_iter().zip(places));
    if elements.any(replaces) {
        found.push(trail.path());
    }
}
