//! Derives the mapping's `default`, `clear` and `optional` from what the server does with an argument that was never
//! configured, or was removed. The input is the responses that the live test recorded.

use super::location::sighting;
use super::optional_argument::OptionalArgument;
use super::plain_word::{is_particular, is_plain_word};
use super::side_effects::side_effects;
use super::update::in_update;
use super::{Facts, Need, is_stated};
use crate::body;
use crate::plan::{TestPlan, is_setting, number_may_refer};
use crate::table::trace::select;
use crate::table::{Argument, Removal, Style, Table};
use gen_lower::report::Analysis;
use gen_model::model::{Attribute, AttributeMap, Kind, Presence, Sent};
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// Mapping keys that decide how an argument is cleared. If the user has set one, no entry is proposed.
pub const CLEARING_KEYS: [&str; 8] = [
    "default",
    "computed",
    "optional",
    "required",
    "clear",
    "const",
    "own",
    "write_only",
];

/// Proposes an entry for each optional argument whose default or clearing the model has wrong.
pub fn arguments(facts: &Facts) -> Vec<Need> {
    let Some(first) = facts.table.first_read().map(|read| facts.decoded(read)) else {
        return Vec::new();
    };
    let twin = facts.table.twin.as_ref().map(|read| facts.decoded(read));
    let (derived, mut all) = (side_effects(facts), Vec::new());
    collect(
        &facts.resource.attributes,
        "",
        [facts.config(), &first, twin.as_ref().unwrap_or(&Json::Null)],
        &mut all,
    );
    let lists = traced_lists(facts);
    for (path, members, [sent, stored]) in &lists {
        collect(
            members,
            &format!("{path}."),
            [sent, stored, &Json::Null],
            &mut all,
        );
    }
    all.retain(|(path, attribute, _)| is_left_open(facts, path, attribute));
    let optional = |(path, attribute, [configured, initial, other]): Unconfigured<'_>| {
        let has_new_rules = !facts.table.is_of_format_1;
        let follows_others = facts.table.follows_others.get(&path).copied();
        let differs_in_twin = has_new_rules && !other.is_null() && initial != other;
        OptionalArgument {
            is_plain_word: has_new_rules
                && !facts.test_plan.is_reference(&path)
                && is_plain_word(&path, attribute, initial),
            is_copied: has_new_rules
                && initial.is_string()
                && body::mentions(initial, &facts.table.token),
            is_particular: has_new_rules && is_particular(&path, initial),
            is_time: has_new_rules && super::time::is_time(&path, attribute),
            initial: configured.is_null().then(|| match initial {
                Json::Null if path.contains('.') => before_tracer(facts, &path),
                _ => initial.clone(),
            }),
            is_constant: match twin {
                Some(_) => initial == other && !body::mentions(initial, &facts.table.token),
                None => initial.is_boolean(),
            },
            varies: differs_in_twin || follows_others == Some(true),
            is_independent: follows_others == Some(false),
            may_refer: may_refer(facts, &path, attribute, initial),
            is_derived: derived.contains(&path),
            is_existing_singleton: facts.table.is_borrowed,
            working: working_removals(facts, &path),
            usual: usual_removal(facts, &path),
            has_writable_member: has_writable_member(facts, &path),
            is_free_text: facts.table.arguments.get(&path).is_some_and(|one| {
                body::mentions(&one.value, &facts.table.token) && !one.removals.is_empty()
            }),
            attribute,
            path,
        }
        .fixes()
    };
    all.into_iter().map(optional).map(Need).collect()
}

/// Whether a number may be the id of another object: `owner_id: 7` may, and `owner_id: 0` stands for none.
fn may_refer(facts: &Facts, path: &str, attribute: &Attribute, value: &Json) -> bool {
    if facts.table.is_of_format_1 {
        return path.ends_with("id");
    }
    let is_reference = facts.test_plan.is_reference(path) || number_may_refer(path, attribute);
    is_reference && !is_no_id(value)
}

fn is_no_id(value: &Json) -> bool {
    matches!(value.as_i64(), Some(-1 | 0))
}

/// Whether the mapping leaves the argument's default and clearing open.
fn is_left_open(facts: &Facts, path: &str, attribute: &Attribute) -> bool {
    let mut keys = CLEARING_KEYS.to_vec();
    if facts.table.made_optional.iter().any(|own| own == path) {
        keys.retain(|key| *key != "optional");
    }
    !is_stated(attribute, &keys)
}

/// The value that two new objects had for the argument, unless it may be a reference, a name or a time.
pub fn setting(
    table: &Table,
    analysis: &Analysis,
    test_plan: &TestPlan,
    path: &str,
) -> Option<Json> {
    let facts = Facts::new(table, analysis, test_plan);
    let [first, twin] = [table.first_read()?, table.twin.as_ref()?]
        .map(|read| body::get(&facts.decoded(read), path).clone());
    let attribute = test_plan.attribute(path)?;
    let is_unset = body::get(facts.config(), path).is_null();
    let follows_others = table.follows_others.get(path) == Some(&true);
    let is_fixed = first == twin && !follows_others && !side_effects(&facts).contains(path);
    let is_plain = is_setting(path, attribute, &first) || is_plain_word(path, attribute, &first);
    let is_local = test_plan.is_reference(path) || is_particular(path, &first);
    let suits_any_account = is_no_id(&first) || is_plain && !is_local;
    (is_unset && is_fixed && suits_any_account).then_some(first)
}

/// The lists of objects that only an update set, each with its first element as sent and as read.
fn traced_lists<'a>(facts: &Facts<'a>) -> Vec<(&'a String, &'a AttributeMap, [Json; 2])> {
    let traced = |(path, argument): (&'a String, &'a Argument)| {
        let (Kind::List(element) | Kind::Set(element)) = &facts.attribute(path)?.kind else {
            return None;
        };
        let after = facts.decoded(argument.update.as_ref()?.reads()?.1);
        let first = [&argument.value, body::get(&after, path)].map(|list| list[0].clone());
        let is_new = body::get(facts.config(), path).is_null() && first.iter().all(Json::is_object);
        Some((path, &**element.object().filter(|_| is_new)?, first))
    };
    facts.table.arguments.iter().filter_map(traced).collect()
}

/// An optional argument with its values in the configuration and in two new objects.
type Unconfigured<'a> = (String, &'a Attribute, [&'a Json; 3]);

/// Adds to `all` each optional argument, at any depth, that has no default. `objects`
/// are the configuration and the reads of two new objects.
fn collect<'a>(
    attributes: &'a AttributeMap,
    prefix: &str,
    objects: [&'a Json; 3],
    all: &mut Vec<Unconfigured<'a>>,
) {
    for (name, attribute) in attributes
        .iter()
        .filter(|(_, one)| crate::plan::is_argument(one) && one.is_readable())
    {
        let (path, values) = (format!("{prefix}{name}"), objects.map(|one| &one[name]));
        match &attribute.kind {
            Kind::Object(members) if prefix.is_empty() || !values[1].is_null() => {
                collect(members, &format!("{path}."), values, all)
            }
            Kind::List(element)
                if let (Kind::Object(members), false) = (&**element, values[0][0].is_null()) =>
            {
                collect(members, &format!("{path}."), values.map(|one| &one[0]), all);
            }
            _ => {}
        }
        let is_plain = !attribute.inline
            && !attribute.whole
            && !attribute.sensitive
            && attribute.sent != Sent::Never;
        if attribute.presence != Presence::Required && is_plain && attribute.default.is_none() {
            all.push((path, attribute, values));
        }
    }
}

/// A member's value before it was first set. The server may have filled it in along with the object around it.
fn before_tracer(facts: &Facts, path: &str) -> Json {
    let update = facts
        .table
        .arguments
        .get(path)
        .and_then(|one| one.update.as_ref());
    let before = update.and_then(|write| Some(facts.decoded(write.reads()?.0)));
    let parent = path.rsplit_once('.').map_or("", |(parent, _)| parent);
    let siblings = facts.table.arguments.iter().filter(|(other, _)| {
        *other != path && other.rsplit_once('.').is_some_and(|(own, _)| own == parent)
    });
    let created =
        siblings.filter_map(|(_, one)| Some(facts.decoded(one.create.as_ref()?.reads()?.1)));
    let is_untraced = facts
        .table
        .arguments
        .get(path)
        .is_none_or(|one| one.create.is_none());
    let reads = before.into_iter().chain(created.filter(|_| is_untraced));
    let mut values = reads.map(|read| body::get(&read, path).clone());
    values.find(|one| !one.is_null()).unwrap_or_default()
}

fn has_writable_member(facts: &Facts, path: &str) -> bool {
    let mut all = facts.table.arguments.iter();
    all.any(|(member, one)| {
        member.starts_with(&format!("{path}."))
            && in_update(facts, member, one).is_some_and(|trace| trace.is_stored())
    })
}

pub fn usual_removal(facts: &Facts, path: &str) -> Option<Removal> {
    Removal::usual(
        facts.test_plan,
        path,
        facts
            .resource
            .operations
            .update
            .as_ref()
            .and_then(Style::of),
    )
}

/// The removals after which the argument was as in a new object; `None` if none was tried.
pub fn working_removals(facts: &Facts, path: &str) -> Option<BTreeSet<Removal>> {
    let argument = facts
        .table
        .arguments
        .get(path)
        .filter(|one| !one.removals.is_empty())?;
    let trace = sighting(facts, path)?.trace;
    let (keys, (before, _)) = (trace.keys()?, argument.update.as_ref()?.reads()?);
    let initial = body::get(facts.config(), path)
        .is_null()
        .then(|| select(before, keys));
    let attribute = facts.attribute(path)?;
    let working = argument
        .removals
        .iter()
        .filter(|(_, write)| write.restores(keys, initial.as_ref()))
        .filter(|(_, write)| {
            facts.table.is_of_format_1 || !argument.keeps_keys(attribute, keys, write)
        });
    Some(working.map(|(removal, _)| *removal).collect())
}
