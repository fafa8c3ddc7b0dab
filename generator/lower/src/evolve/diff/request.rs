//! Compares what no schema shows in two models: the requests that are sent, and how responses are interpreted.
//!
//! Every difference is reported. In a resource it is breaking unless a rule here knows it to be harmless.

use super::attribute::Usage;
use super::structure::{self, Difference, Renames, differences};
use super::{ChangeLog, Rule, code};
use crate::evolve::pairs;
use crate::evolve::simulate::MOVED;
use crate::model::{
    Action, Attribute, AttributeMap, DataSource, Ephemeral, Expressions, HookPoints, Kind,
    Presence, Provider, Reset, Resource, Sent, Then, When,
};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

const REVIEW: &str = "An unchanged configuration may have another effect: try it on a test object and review the first plan.";

pub(super) fn provider(old: &Provider, new: &Provider, log: &mut ChangeLog) {
    let mut found = differences!(old, new, log, Provider { headers authentication signing } except { connection name registry version title description endpoint variables parameters servers resources
        data_sources actions ephemeral pages docs tests custom objects candidates skipped mapping_version
        extensions references
    });
    name_schemes(old, new, &mut found);
    let connections = [old, new].map(|one| one.connection.clone().unwrap_or_default());
    found.extend(structure::compare(
        "connection",
        connections.each_ref(),
        &log.renames,
    ));
    retired_behaviours(old, new, log);
    // The hook's arguments are compared with the other attributes of the provider block.
    let [old, new] = [old, new].map(|one| {
        let mut extensions = one.extensions.clone();
        extensions.arguments.clear();
        extensions.formats.clear();
        extensions.example_scheme = None;
        extensions.hook_points = None;
        extensions.behaves_as = None;
        extensions.kept_settings.clear();
        extensions.safeguards.clear();
        extensions.cascades.clear();
        extensions
    });
    found.extend(structure::compare("extensions", [&old, &new], &log.renames));
    report("", found, log, |path, one| {
        path[0] != "headers" || one.new.is_null()
    });
}

fn retired_behaviours(old: &Provider, new: &Provider, log: &mut ChangeLog) {
    let [before, after] = [old, new].map(|model| &model.extensions);
    if before.hook_points == Some(HookPoints::Basic) && after.hook_points == Some(HookPoints::All) {
        let what = "changed `hook_points` from `basic` to `all`";
        log.breaking("", Rule::Request, what, REVIEW);
    }
    if before.behaves_as.is_some() && after.behaves_as.is_none() {
        log.breaking("", Rule::Request, "no longer behaves as 0.1.5", REVIEW);
    }
}

/// Puts each scheme's name in place of its index, and drops the differences that `credentials` reports.
fn name_schemes(old: &Provider, new: &Provider, found: &mut Vec<Difference>) {
    found.retain_mut(|difference| {
        let [field, index, rest @ ..] = &mut difference.path[..] else {
            return true;
        };
        let Some(at) = index.parse::<usize>().ok().filter(|_| field == "authentication") else {
            return true;
        };
        let (before, after) = (&old.authentication[at], &new.authentication[at]);
        after.name().clone_into(index);
        let is_format = matches!(rest, [key] if ["scheme", "location", "name", "prefix"].contains(&key.as_str()));
        !(is_format && before.name() == after.name())
    });
}

/// Records changes in a resource's requests. `is_relocated` means that its move to other paths is already reported.
pub(super) fn resource(old: &Resource, new: &Resource, is_relocated: bool, log: &mut ChangeLog) {
    // `switches` compares the declared effects.
    let requests = [old, new].map(|one| one.operations.without_roles());
    let mut found = structure::compare("operations", requests.each_ref(), &log.renames);
    found.extend(differences!(old, new, log, Resource {
        find from_provider versions owns_listed soft_delete waiting on_conflict element hooks
    } except {
        at description deprecated attributes import on_destroy protected_by schema_version state doubts reasons
        operations twins constraints polls writes refreshes_from_list jq
    }));
    expressions([old, new].map(Resource::expressions), log);
    switches(old, new, log);
    report("", found, log, |path, one| match path {
        ["operations", _, "path"] if is_relocated => true,
        // `Rule::Replace` and `Rule::Destroy` already report an added or removed update or delete.
        ["operations", "update" | "delete"] => true,
        // A new read is reported through the attributes that it returns.
        ["operations", "read"] => one.old.is_null(),
        ["operations", "list", ..] | ["find" | "waiting" | "hooks", ..] => true,
        // `resource::withdrawal` reports a create that has not merely moved.
        ["operations", "create", "method" | "path"] | ["operations", "update", "path"] => true,
        ["operations", "delete", "gone", ..] => true,
        ["operations", "then", ..] if has_same_effects(old, new) => true,
        ["operations", "then", _, "call", field @ ..] | ["operations", _, field @ ..] => {
            is_transport(field, one)
        }
        ["from_provider" | "owns_listed", _] => one.old.is_null(),
        ["on_conflict"] => one.new == "error",
        _ => false,
    });
}

/// Records each follow-up request that stays, and has another effect.
fn switches(old: &Resource, new: &Resource, log: &mut ChangeLog) {
    let renames = log.renames.clone();
    let renamed = |address: &str| {
        renames
            .get(address)
            .map_or(address, String::as_str)
            .to_owned()
    };
    let mut others = Vec::from_iter(&new.operations.then);
    for then in &old.operations.then {
        let is_same = |other: &&Then| {
            other.when == then.when && pairs::call(&other.call) == pairs::call(&then.call)
        };
        let Some(index) = others.iter().position(is_same) else {
            continue;
        };
        let before = then.switch().map(|switch| switch.renamed(&renamed));
        if before.as_ref() != others.remove(index).switch() {
            let what = format!(
                "changed `sets` or `requires` of {}",
                code(&then.call.call())
            );
            log.breaking("", Rule::Request, &what, REVIEW);
        }
    }
}

/// Whether the added and removed `then` requests only send configured changes or new attributes.
fn has_same_effects(old: &Resource, new: &Resource) -> bool {
    let (before, after) = (&old.operations.then, &new.operations.then);
    let is_other = |one: &&Then, all: &[Then]| {
        let mut same = all.iter().filter(|other| other.when == one.when);
        same.all(|other| pairs::call(&other.call) != pairs::call(&one.call))
    };
    let is_for_new = |one: &Then| {
        let supplied = one.supplied().iter().map(String::as_str);
        let names = Vec::from_iter(
            one.carried()
                .into_iter()
                .chain(one.edited())
                .chain(supplied),
        );
        !names.is_empty() && names.iter().all(|name| old.attributes.find(name).is_none())
    };
    let is_on_demand = |then: &Then| !then.when.is_of_deletion() && then.switch().is_some();
    let kept = before.iter().filter(|one| !is_other(one, after));
    let still_kept = after.iter().filter(|one| !is_other(one, before));
    let mut gone = before.iter().filter(|one| is_other(one, after));
    let mut added = after.iter().filter(|one| is_other(one, before));
    kept.map(Then::without_role)
        .eq(still_kept.map(Then::without_role))
        && gone.all(|one| one.when == When::Update)
        && added.all(|one| one.when == When::Update || is_for_new(one) || is_on_demand(one))
}

pub(super) fn data_source(old: &DataSource, new: &DataSource, log: &mut ChangeLog) {
    let found = differences!(old, new, log, DataSource {
        read from_provider search soft_delete hooks_of
    } except { description lookup arguments attributes jq reasons });
    expressions([old, new].map(DataSource::expressions), log);
    report("", found, log, keeps_result);
}

/// Nothing shows what a change of an expression does to the values, so it counts as breaking. That of an attribute which
/// is added or removed is part of that change. A source is not quoted, because it may have a constant that is a secret.
fn expressions([old, new]: [Expressions; 2], log: &mut ChangeLog) {
    let renamed = |key: String| {
        let steps = key.split('.');
        let steps = steps.scan(String::new(), |address, step| {
            *address += step;
            let new = address
                .strip_prefix("attributes.")
                .and_then(|own| log.renames.get(own));
            *address += ".";
            Some(
                new.and_then(|new| new.rsplit('.').next())
                    .unwrap_or(step)
                    .to_owned(),
            )
        });
        Vec::from_iter(steps).join(".")
    };
    let old = Expressions::from_iter(old.into_iter().map(|(key, source)| (renamed(key), source)));
    for key in BTreeSet::from_iter(old.keys().chain(new.keys())) {
        let of_attribute = key
            .strip_prefix("attributes.")
            .and_then(|rest| rest.rsplit_once('.'));
        let (at, key_in_owner) = of_attribute.unwrap_or(("", key));
        let what = match (old.get(key), new.get(key)) {
            (before, after) if before == after => continue,
            _ if of_attribute.is_some() && log.is_added_or_removed(at) => continue,
            (None, _) => "now has an expression",
            (_, None) => "no longer has an expression",
            _ => "has another expression",
        };
        log.breaking(
            at,
            Rule::Request,
            &format!("{what} in `{key_in_owner}`"),
            REVIEW,
        );
    }
}

pub(super) fn ephemeral(old: &Ephemeral, new: &Ephemeral, log: &mut ChangeLog) {
    let found = differences!(old, new, log, Ephemeral {
        open renew close from_provider expires
    } except { description deprecated attributes jq reasons });
    expressions([old, new].map(Ephemeral::expressions), log);
    report("", found, log, keeps_result);
}

pub(super) fn action(old: &Action, new: &Action, log: &mut ChangeLog) {
    let found = differences!(old, new, log, Action {
        call from_provider waits limit tells
    } except { description deprecated arguments polls jq reasons });
    expressions([old, new].map(Action::expressions), log);
    report("", found, log, |path, one| match path {
        ["call", field @ ..] => is_transport(field, one),
        _ => keeps_result(path, one),
    });
}

pub(super) fn attribute(
    old: &Attribute,
    new: &Attribute,
    at: &str,
    usage: Usage,
    log: &mut ChangeLog,
) {
    // These fields name properties of the API, which renames of attributes do not affect.
    let renames = std::mem::take(&mut log.renames);
    let mut found = differences!(old, new, log, Attribute {
        wire sent_at plan changes_with sent returned inline whole clear reset equality
    } except {
        kind as_map presence replaces replaces_when sensitive write_only default validators example description deprecated alias_of handling conversions reasons
    });
    if let [Some(old), Some(new)] = [&old.kind, &new.kind].map(string_encoding) {
        found.extend(structure::compare("kind", [old, new], &log.renames));
    }
    if !has_names_for_numbers(old, new) && !has_names_for_numbers(new, old) {
        let encodings = old.encodings().into_iter().zip(new.encodings());
        for (key, (old, new)) in ["wire", "sent_at"].into_iter().zip(encodings) {
            let [old, new] = [old, new].map(|form| form.map(|form| form.to_string()));
            found.extend(structure::compare(key, [&old, &new], &log.renames));
        }
    }
    let [old_forms, new_forms] = [old, new].map(|own| [own.own_form(), own.joint_form()]);
    for (old, new) in old_forms.into_iter().zip(new_forms) {
        let [old, new] = [old, new].map(|jq| jq.map(str::to_owned));
        found.extend(structure::compare("equal", [&old, &new], &log.renames));
    }
    log.renames = renames;
    if let (Some(Reset::To(from)), Some(Reset::To(to)), Usage::Managed) =
        (old.effective_reset(), new.effective_reset(), usage)
    {
        found.retain(|one| one.path[0] != "reset");
        let is_secret = log.in_secret || old.sensitive || new.sensitive;
        let shown = |value, mask: &str| {
            Some(if is_secret && from != to {
                mask.to_owned()
            } else {
                super::attribute::literal(value)
            })
        };
        let values = [shown(from, "the former secret"), shown(to, "a new secret")];
        super::attribute::default(values, new.replaces, at, log);
    }
    found.retain(|one| match one.path[0].as_str() {
        "wire" => !old.wire.starts_with(MOVED),
        "plan" => log.kind == "resource" && old.presence == new.presence,
        "returned" | "changes_with" => log.kind == "resource",
        // A change to or from a map is reported as one of the type.
        "equality" if old.as_map || new.as_map => false,
        "inline" | "whole" => true,
        _ => usage != Usage::Output,
    });
    report(at, found, log, |path, one| match path[0] {
        _ if usage != Usage::Managed => true,
        "wire" | "sent_at" | "plan" | "sent" | "kind" | "inline" | "whole" => true,
        "changes_with" => true,
        "returned" => one.new == "never" || takes_any_stored_value(old, new),
        "equality" => one.old == "exact",
        "equal" => !old.has_canonical_form(),
        // It was required, so no existing configuration omits it.
        "reset" | "clear" if old.presence == Presence::Required => true,
        "reset" => !new.is_enforced() || new.replaces,
        "clear" => one.new != "always_null",
        _ => false,
    });
}

/// Whether `named` has names for the numbers of `numbered`. That changes its type, and no request.
fn has_names_for_numbers(named: &Attribute, numbered: &Attribute) -> bool {
    let has_names = named
        .value_names()
        .is_some_and(|names| names.has_only_numbers());
    let has_numbers = matches!(numbered.kind.innermost(), Kind::Integer | Kind::Number);
    has_names && has_numbers && numbered.encodings() == [None, None]
}

/// Whether the plan stays empty for any server value, in every unconfigured part of the attribute.
fn takes_any_stored_value(old: &Attribute, new: &Attribute) -> bool {
    let is_taken = new.is_form() || new.presence != Presence::Optional && !new.is_enforced();
    let mut objects = old.kind.object().into_iter().zip(new.kind.object());
    let has_members = objects.all(|(old, new)| {
        let mut kept = pairs::attributes(old, new).kept.into_iter();
        kept.all(|((_, old), (_, new))| takes_any_stored_value(old, new))
    });
    !new.is_readable() || new.presence == Presence::Computed || is_taken && has_members
}

/// Whether the argument `new` replaces `constant` and defaults to its value, also for existing objects.
pub(super) fn is_default_of(constant: &Attribute, new: &Attribute) -> bool {
    constant.presence == Presence::Constant
        && new.presence != Presence::Constant
        && new.is_readable()
        && (&new.default, new.request_path()) == (&constant.default, constant.request_path())
}

/// The element type, if Terraform sees it as a string. The API may send such a value as another scalar type.
fn string_encoding(kind: &Kind) -> Option<&Kind> {
    Some(kind.innermost()).filter(|kind| matches!(kind, Kind::String | Kind::Scalar(_)))
}

/// Compares the constant properties of request bodies, which have no Terraform attribute.
pub(super) fn constants(old: &AttributeMap, new: &AttributeMap, at: &str, log: &mut ChangeLog) {
    let sent = |one: &Attribute| match one.sent {
        Sent::OnCreate if !log.had_update => Sent::Always,
        sent => sent,
    };
    let is_choice = |one: &Attribute| new.values().any(|other| is_default_of(one, other));
    // The provider sends what the document requires, whatever users do. A constant of the mapping, or of unknown
    // origin, may mean anything.
    let mapped = old
        .values()
        .chain(new.values())
        .filter(|one| one.is_mapped() || one.reasons.is_empty());
    let mapped = Vec::from_iter(mapped.map(|one| one.request_path().join(".")));
    let [old, new] = [old, new].map(|all| {
        let constants = all
            .values()
            .filter(|one| one.presence == Presence::Constant && !is_choice(one));
        BTreeMap::from_iter(constants.map(|one| {
            (
                one.request_path().join("."),
                format!("{:?}", (&one.default, sent(one))),
            )
        }))
    });
    let found = structure::compare("constant", [&old, &new], &Renames::new());
    report(at.trim_end_matches('.'), found, log, |path, one| {
        (one.old.is_null() || one.new.is_null())
            && mapped
                .iter()
                .all(|name| path.last() != Some(&name.as_str()))
    });
}

/// Whether a field of an operation only affects how the same values reach the API and come back.
fn is_transport(field: &[&str], difference: &Difference) -> bool {
    match field {
        ["query" | "headers" | "cookies", ..] => !has_other_constant(field, difference),
        ["body", "only"] => true,
        ["mask", ..] => field.len() > 1 || !difference.new.is_null(),
        [name, ..] => [
            "always",
            "anonymous",
            "answers",
            "brackets",
            "content",
            "entries",
            "idempotency_key",
            "if_match",
            "media_type",
            "paging",
            "parts",
            "scim",
            "signing",
            "told",
            "unwraps",
            "wraps",
        ]
        .contains(name),
        [] => false,
    }
}

/// For data sources, actions and ephemeral resources: whether the same configuration still requests the same result.
fn keeps_result(path: &[&str], difference: &Difference) -> bool {
    match path {
        ["from_provider", _] => difference.old.is_null(),
        _ => !has_other_constant(path, difference),
    }
}

/// Users can do nothing about a header or cookie that is no longer sent, while a query or a body selects what is done.
fn has_other_constant(path: &[&str], difference: &Difference) -> bool {
    let is_dropped = difference.new.is_null() && matches!(path, [.., "headers" | "cookies", _]);
    is_constant(path, difference) && !is_dropped
}

fn is_constant(path: &[&str], Difference { old, new, .. }: &Difference) -> bool {
    let has = |key| path.contains(&key) || old.get(key).or(new.get(key)).is_some();
    has("constant") || has("fixed")
}

/// Records each difference, as breaking unless `is_harmless`.
fn report(
    at: &str,
    found: Vec<Difference>,
    log: &mut ChangeLog,
    is_harmless: impl Fn(&[&str], &Difference) -> bool,
) {
    for difference in found {
        if difference
            .attribute()
            .is_some_and(|name| log.is_added_or_removed(name))
            || restates_gone(&difference)
        {
            continue;
        }
        let path: Vec<_> = difference.path.iter().map(String::as_str).collect();
        let what = describe(&path, &difference);
        match is_harmless(&path, &difference) {
            true => log.compatible(at, Rule::Request, &what),
            false => log.breaking(at, Rule::Request, &what, REVIEW),
        }
    }
}

/// Whether `gone` is the default on both sides, stated or not.
fn restates_gone(Difference { path, old, new, .. }: &Difference) -> bool {
    let is_default = |gone: &Value| {
        let statuses = [404, 410].map(|status| serde_json::json!({"status": status}));
        gone.as_array().map_or(gone.is_null(), |all| {
            all.len() == statuses.len() && statuses.iter().all(|one| all.contains(one))
        })
    };
    path.last().is_some_and(|last| last == "gone") && is_default(old) && is_default(new)
}

fn describe(path: &[&str], difference: &Difference) -> String {
    if path == ["hooks_of"] {
        return match difference.new.as_str() {
            Some(resource) => format!("now runs the `hooks` of {}", code(resource)),
            None => "no longer runs the `hooks` of its resource".to_owned(),
        };
    }
    // Inference sets it more often than a key does.
    if path[0] == "reset" {
        return "is cleared in another way when it is removed from the configuration".to_owned();
    }
    if let (["wire"], Value::String(property)) = (path, &difference.new)
        && !property.is_empty()
        && !property.starts_with(MOVED)
    {
        return format!("now uses the API's {}", code(property));
    }
    let field = code(&super::keys::mapping_key(path));
    // Constants may be credentials, and whole operations or schemes may contain some.
    let is_secret = is_constant(path, difference)
        || matches!(
            path,
            ["headers", ..] | ["authentication", _, "fields" | "default_address", ..]
        );
    let show = |value: &Value| match value {
        _ if is_secret => None,
        Value::String(text) if !text.is_empty() => Some(code(text)),
        _ if path.contains(&"gone") || path.contains(&"paging") => Some(code(&value.to_string())),
        Value::Object(_) => None,
        Value::Array(all) if all.iter().any(Value::is_object) => None,
        _ => Some(code(&value.to_string())),
    };
    let [old, new] =
        [&difference.old, &difference.new].map(|value| super::keys::mapping_value(path, value));
    match (show(&old), show(&new)) {
        _ if new.is_null() => format!("no longer has {field}"),
        (_, Some(new)) if old.is_null() => format!("now has {field} set to {new}"),
        _ if old.is_null() => format!("now has {field}"),
        (Some(old), Some(new)) => format!("changed {field} from {old} to {new}"),
        _ => format!("changed {field}"),
    }
}
