//! Adjusts the plan of an update: resets removed arguments to their defaults, and makes outdated computed values
//! unknown. Uses the *memory*, the facts about the server that earlier writes saved in the private state.

use super::is_respelled;
use super::memory::{Fact, Memory};
use super::visit::{Peers, attribute_key, visit};
use crate::declaration::{Attribute, Clear, Kind, Presence, Resource};
use crate::value::followers::{Changes, Tie};
use crate::value::{at, changed, declared, is_zero_for, look_up, member, put};
use crate::wire::identity;
use crate::wire::request::{parameter_attribute, path};
use tfsdk::Value;
use tfsdk_conventions::id;

/// Plans the default for each optional and computed argument that was removed, or has drifted from its default.
pub(crate) fn reset_removed(
    attributes: &'static [Attribute],
    memory: &Memory,
    [config, prior]: [&Value; 2],
    plan: &mut Value,
) {
    if !Kind::Object(attributes).has(Attribute::is_reset) {
        return;
    }

    let root = Peers::root(prior, config);
    visit(attributes, plan, &root, &mut |attribute, value, peers| {
        if !peers.other.is_null() || peers.guessed {
            return !peers.guessed;
        }

        if attribute.is_reset()
            && attribute.presence == Presence::OptionalComputed
            && !peers.create_only
            && value == peers.prior
            && !value.is_null()
            && let Some(reset) = reset_value(attribute, memory, peers)
        {
            *value = reset;
        }
        // An object with a default is planned as if it were configured.
        attribute.default.is_some() && matches!(attribute.kind, Kind::Object(_))
    });
}

/// Whether `plan` differs from `prior` only in the computed values that any update makes unknown.
pub(crate) fn is_idle(
    attributes: &'static [Attribute],
    memory: &Memory,
    prior: &Value,
    plan: &Value,
) -> bool {
    let (copy, root) = (&mut plan.clone(), Peers::root(prior, &Value::Null));
    visit(attributes, copy, &root, &mut |_, value, peers| {
        if value.is_unknown() && !memory.has(&peers.key, Fact::Configured) {
            value.clone_from(peers.prior);
        }
        true
    });
    copy == prior
}

/// The value to plan for an unconfigured argument. `None` keeps the prior one; unknown lets the server choose.
fn reset_value(attribute: &Attribute, memory: &Memory, peers: &Peers<'_>) -> Option<Value> {
    let was_configured = memory.has(&peers.key, Fact::Configured);
    let is_enforced = attribute.is_enforced() && !memory.has(&peers.key, Fact::Lowered);
    if !was_configured && !is_enforced {
        return None;
    }
    let observed = memory.value(&peers.key, Fact::Default, &attribute.kind);
    match (observed.or_else(|| attribute.server_default()), peers.prior) {
        (Some(default), prior) if !changed(attribute, &default, prior) => None,
        (Some(default), prior) if !was_configured && is_respelled(&default, prior) => None,
        // A server that merges ignores an empty document, so this is a removal like the first.
        (Some(default), _) if was_configured && default.as_str() == Some("{}") => {
            Some(Value::unknown())
        }
        (Some(default), _) if attribute.kind.members().is_empty() => Some(default),
        (_, Value::Bool(false)) if !attribute.returned => None,
        (_, Value::Bool(true)) if attribute.clear != Clear::Null => Some(Value::Bool(false)),
        _ => was_configured.then(Value::unknown),
    }
}

/// Whether `value` is what a top-level argument has without a configuration, as far as that is known.
pub(crate) fn is_default(attribute: &Attribute, memory: &Memory, value: &Value) -> bool {
    let key = attribute_key("", attribute);
    let observed = memory.value(&key, Fact::Default, &attribute.kind);
    let mut defaults = observed.into_iter().chain(attribute.server_default());
    is_zero_for(attribute, value) || defaults.any(|one| is_respelled(&one, value))
}

/// The top-level create-only arguments that were removed and are not at their default. Only a replacement resets them.
pub(crate) fn removed_create_only<'a>(
    attributes: &'static [Attribute],
    memory: &'a Memory,
    [config, prior]: [&'a Value; 2],
) -> impl Iterator<Item = &'static str> + 'a {
    let fixed = (attributes.iter()).filter(|one| one.replaces && one.is_reset());
    let removed = fixed.filter(move |attribute| {
        let root = Peers::root(prior, config);
        let peers = root.attribute(attribute);
        let is_default = attribute.server_default().map_or_else(
            || is_zero_for(attribute, peers.prior),
            |default| default == *peers.prior,
        );
        peers.other.is_null() && memory.has(&peers.key, Fact::Configured) && !is_default
    });
    removed.map(|attribute| attribute.name)
}

/// The members of a nested object that are outdated because its `id`, `name` or `type` changes.
pub(super) fn stale_members(
    attribute: &Attribute,
    plan: &Value,
    prior: &Value,
) -> impl Iterator<Item = &'static Attribute> + use<> {
    let members = match (attribute.kind, plan, prior) {
        (Kind::Object(members), Value::Object(_), Value::Object(_)) if !attribute.inline => members,
        _ => &[],
    };
    let changes = |is_named: fn(&str) -> bool| {
        let mut named = members
            .iter()
            .filter(|one| one.is_argument() && is_named(one.name));
        named.any(|one| {
            !member(plan, one.name).is_null() && member(plan, one.name) != member(prior, one.name)
        })
    };
    let is_reference = members
        .iter()
        .any(|one| one.is_argument() && id::PLAIN.contains(&one.name));
    let retargeted = changes(|name| id::PLAIN.contains(&name));
    let renamed = is_reference && changes(id::names_target);
    let retyped = changes(|name| matches!(name, "type" | "kind"));
    members.iter().filter(move |one| {
        retargeted
            || renamed && id::names_target(one.name)
            || retyped && matches!(one.kind, Kind::Object(_))
    })
}

/// Makes the computed values in `plan` unknown that the update outdates, such as a link or a slug with the old name.
/// Values that only identify the object keep their prior value.
pub(crate) fn predict_computed(
    resource: &Resource,
    [config, prior]: [&Value; 2],
    plan: &mut Value,
) {
    if plan == prior {
        return;
    }
    let identity = identity(resource);
    let changes = Changes::of(resource.attributes, config, prior);
    predict_identity(resource, &changes, prior, plan);
    forget_rivals(resource.attributes, [config, prior], plan);
    let same_id = identity
        .iter()
        .all(|name| look_up(plan, name) == look_up(prior, name));
    let own_path = own_path(resource, prior).filter(|_| same_id);
    let ids = Vec::from_iter(identity.iter().filter_map(|name| look_up(prior, name)));
    let (attributes, root) = (resource.attributes, Peers::root(prior, config));
    visit(attributes, plan, &root, &mut |attribute, value, peers| {
        if peers.guessed || is_servers_reference(attribute, peers) {
            return false;
        }
        let is_own_link = || {
            let text = peers.prior.as_str().map(|text| text.trim_end_matches('/'));
            text.zip(own_path.as_ref())
                .is_some_and(|(text, path)| text.ends_with(path))
        };
        let is_id = || {
            ids.iter().any(|id| {
                std::ptr::eq(*id, peers.prior)
                    || same_id && *id == peers.prior && attribute.presence == Presence::Computed
            })
        };
        let is_new_member =
            value.is_null() && attribute.may_be_computed() && peers.was_excluded(attribute);
        forget_rivals(attribute.kind.members(), [peers.other, peers.prior], value);
        if attribute.presence == Presence::Computed && attribute.returned && is_own_link() {
            *value = peers.prior.clone();
        } else if !changes.is_empty()
            && value == peers.prior
            && follows_changes(attribute, peers, &changes)
            && !is_id()
            || is_new_member
        {
            *value = Value::unknown();
        }
        for stale in stale_members(attribute, peers.other, peers.prior) {
            let before = member(peers.prior, stale.name);
            if stale.may_be_computed()
                && stale.provider_default().is_none()
                && member(peers.other, stale.name).is_null()
                && !ids.iter().any(|id| std::ptr::eq(*id, before))
                && let Some(members) = value.as_object_mut()
            {
                members.insert(stale.name.to_owned(), Value::unknown());
            }
        }
        true
    });
}

/// Makes the unconfigured members unknown that a changed one excludes: the server derives or clears them.
fn forget_rivals(members: &[Attribute], [config, prior]: [&Value; 2], plan: &mut Value) {
    if !members.iter().any(Attribute::has_exclusions) {
        return;
    }
    let is_set = |one: &Attribute| !member(config, one.name).is_null();
    for new in members.iter().filter(|one| {
        is_set(one) && changed(one, member(config, one.name), member(prior, one.name))
    }) {
        for rival in members
            .iter()
            .filter(|one| one.excludes(new) && !is_set(one))
        {
            if rival.presence == Presence::OptionalComputed
                && rival.returned
                && !rival.replaces
                && rival.default.is_none()
            {
                put(plan, rival.name, Value::unknown());
            }
        }
    }
}

/// Makes the computed ids unknown that the update changes. An unknown id replaces the objects that refer to this one,
/// so a resemblance is not enough: the id must be the old name, or belong to a parent that the update changes.
fn predict_identity(resource: &Resource, changes: &Changes, prior: &Value, plan: &mut Value) {
    let identity = identity(resource);
    for name in (identity.iter()).filter(|_| resource.binding.update.is_some()) {
        let follows = |one: &Attribute| match Some(name) == identity.last() {
            true => changes.renames(resource.type_name, one, at(prior, name)),
            false => changes.retargets(one.name),
        };
        if declared(resource.attributes, name).is_some_and(|one| {
            one.presence == Presence::Computed && one.may_follow_name() && follows(one)
        }) {
            put(plan, name, Value::unknown());
        }
    }
}

/// Whether it is an unconfigured object with an id of its own, whose names are not derived from this object's.
fn is_servers_reference(attribute: &Attribute, peers: &Peers<'_>) -> bool {
    let is_id = |one: &Attribute| id::PLAIN.contains(&one.name);
    attribute.is_argument()
        && peers.other.is_null()
        && matches!(attribute.kind, Kind::Object(members) if members.iter().any(is_id))
}

/// Whether the server chooses the value, and may choose another for the changed arguments.
fn follows_changes(attribute: &Attribute, peers: &Peers<'_>, changes: &Changes) -> bool {
    let is_server_chosen = match attribute.presence {
        Presence::OptionalComputed => {
            peers.other.is_null() && attribute.default.is_none() && !attribute.replaces
        }
        presence => presence == Presence::Computed,
    };
    is_server_chosen
        && attribute.returned
        && changes.tie_of(attribute, peers.prior) >= Some(Tie::Slug)
        && (attribute.may_follow_name() && !peers.secret
            || attribute.presence == Presence::Computed
                && peers.prior.as_str().is_some_and(|text| text.contains('/')))
}

/// Copies the values that the server chooses from `stored` to `plan`, unless the server has blanked them.
pub(crate) fn follow_server(
    attributes: &'static [Attribute],
    [config, stored]: [&Value; 2],
    plan: &mut Value,
) {
    let root = Peers::root(stored, config);
    visit(attributes, plan, &root, &mut |attribute, value, peers| {
        let is_server_chosen = match attribute.presence {
            Presence::Computed => true,
            Presence::OptionalComputed => {
                peers.other.is_null()
                    && attribute.default.is_none()
                    && !attribute.is_enforced()
                    && !is_zero_for(attribute, peers.prior)
                    && !(value.is_null() && attribute.is_reset())
            }
            _ => false,
        };
        if is_server_chosen && attribute.returned {
            *value = peers.prior.clone();
        }
        value != peers.prior
    });
}

/// Puts the prior version for optimistic locking into `plan`. The plan has it as unknown, but the request must send it.
pub(crate) fn echo_versions(attributes: &'static [Attribute], prior: &Value, plan: &mut Value) {
    let root = Peers::root(prior, &Value::Null);
    visit(attributes, plan, &root, &mut |attribute, value, peers| {
        if value.is_unknown() && is_version(attribute) {
            *value = peers.prior.clone();
        }
        matches!(attribute.kind, Kind::Object(_))
    });
}

pub(super) fn is_version(attribute: &Attribute) -> bool {
    match attribute.name {
        "version" => matches!(attribute.kind, Kind::Integer),
        name => matches!(name, "resource_version" | "lock_version" | "row_version"),
    }
}

/// The last two segments of the path that reads the object, as in `/widgets/7`.
fn own_path(resource: &Resource, state: &Value) -> Option<String> {
    let binding = resource.binding;
    let read = binding.read.as_ref().filter(|read| read.among.is_empty())?;
    let (expanded, _) = path::expand(read.path, |parameter| {
        let name = parameter_attribute(parameter, resource.attributes, binding.path_parameters);
        let json = name.and_then(|name| crate::value::untyped::json(look_up(state, name)?).ok());
        Ok(json.and_then(|json| json.scalar_text()).unwrap_or_default())
    })
    .ok()?;
    let expanded = expanded.trim_end_matches('/');
    let (start, _) = expanded.rmatch_indices('/').nth(1)?;
    Some(expanded[start..].to_owned())
}
