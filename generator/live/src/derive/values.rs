//! Derives the mapping's `default`, `clear` and `optional` from what the server does with an argument that was never
//! configured, or was removed. The input is the responses that the live test recorded.

use super::location::sighting;
use super::plain_word::{is_particular, is_plain_word};
use super::side_effects::side_effects;
use super::update::in_update;
use super::{Facts, Fix, Need, is_stated};
use crate::body::{self, is_blank};
use crate::plan::{TestPlan, is_setting};
use crate::table::trace::select;
use crate::table::{Argument, Removal, Style, Table};
use gen_lower::report::Analysis;
use gen_model::model::{Attribute, AttributeMap, Kind, Literal, PlanRule, Presence, Reset, Sent};
use serde_json::{Value as Json, json};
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

/// An optional argument, and what the recorded responses show about it.
struct OptionalArgument<'a> {
    path: String,
    attribute: &'a Attribute,
    /// Its value in a new object without it; `None` if every new object had it configured.
    initial: Option<Json>,
    /// Whether a second new object had the same.
    is_constant: bool,
    /// Whether an update of another argument has changed it.
    is_derived: bool,
    /// The ways of clearing it that worked; `None` if none was tried.
    working: Option<BTreeSet<Removal>>,
    /// The way of clearing it that the provider tries first.
    usual: Option<Removal>,
    /// Whether an update has stored one of its members.
    has_writable_member: bool,
    /// Whether the server stored a generated text in it, which shows that it is not a reference.
    is_free_text: bool,
    /// Whether `initial` is a keyword that identifies nothing.
    is_plain_word: bool,
    /// Whether `initial` is a host, a region, an id or a time.
    is_particular: bool,
    /// Whether it holds a point in time, which the server may set later.
    is_time: bool,
    /// Whether the server made `initial` from another argument, as a slug from the name.
    is_copied: bool,
    /// Whether `initial` is the setting of an existing singleton, and so not a default.
    is_existing_singleton: bool,
}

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
        .fix()
    };
    all.into_iter()
        .filter_map(optional)
        .map(Need::from)
        .collect()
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
    let is_unset = body::get(facts.config(), path).is_null() && !test_plan.is_reference(path);
    let attribute = test_plan.attribute(path)?;
    let is_plain = is_setting(path, attribute, &first) || is_plain_word(path, attribute, &first);
    (is_unset && first == twin && is_plain && !is_particular(path, &first)).then_some(first)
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

impl OptionalArgument<'_> {
    /// Chooses the entry for this argument; `None` if the model is right. A value that the server fills in calls for a
    /// `default`, and a removal that does not work for `clear`.
    fn fix(&self) -> Option<Fix> {
        if self.is_existing_singleton {
            let is_set = self.initial.as_ref().is_some_and(|one| !is_blank(one));
            let evidence = "the singleton has a value although it is not configured";
            return (is_set && self.attribute.presence == Presence::Optional)
                .then(|| self.entry("default", "server", evidence));
        }
        let fix = match self.initial.as_ref().filter(|one| !one.is_null()) {
            Some(initial)
                if self
                    .assumed_default()
                    .is_some_and(|assumed| !body::covers(initial, &assumed)) =>
            {
                self.corrected_default(initial)
            }
            Some(initial) if !is_blank(initial) || initial.is_number() => {
                self.fix_for_server_value(initial)
            }
            _ if self.is_derived && self.attribute.kind != Kind::Boolean => {
                self.fix_for_server_value(&Json::Null)
            }
            _ => self.fix_for_clearing(),
        };
        let may_vary = self.attribute.kind != Kind::Boolean
            && (!self.attribute.is_enforced() || self.attribute.kind == Kind::Json)
            && !self.attribute.replaces;
        let is_known = self.attribute.plan != PlanRule::ChangesOnUpdate
            && !is_stated(self.attribute, &["volatile", "stable"]);
        if !self.is_derived || !may_vary || !is_known {
            return fix;
        }
        let evidence = "the server derives it from other arguments";
        Some(
            self.entry("clear", "reset", evidence)
                .and(&["attributes", &self.path, "volatile"], true),
        )
    }

    fn entry(&self, key: &str, value: impl Into<Json>, evidence: &str) -> Fix {
        Fix::attribute(&self.path, key, value, evidence)
    }

    /// The value that the provider plans while the argument is not configured.
    fn assumed_default(&self) -> Option<Json> {
        match self
            .attribute
            .effective_reset()
            .filter(|_| self.attribute.presence == Presence::OptionalComputed)?
        {
            Reset::To(literal) => match &**literal {
                Literal::String(text) => Some(text.as_str().into()),
                Literal::Boolean(flag) => Some((*flag).into()),
                Literal::Number(text) | Literal::Json(text) => serde_json::from_str(text).ok(),
            },
            _ => (self.attribute.kind == Kind::Boolean).then_some(false.into()),
        }
    }

    fn corrected_default(&self, initial: &Json) -> Option<Fix> {
        let evidence = "a new object has another value than the documented default";
        self.default(initial).or_else(|| {
            Some(
                match self.attribute.kind == Kind::Boolean || self.attribute.replaces {
                    true => self.entry("default", "server", evidence),
                    false => self.entry("clear", "reset", evidence),
                },
            )
        })
    }

    /// Proposes a new object's value as the default, if it is constant and cannot be a reference or a derived name.
    fn default(&self, initial: &Json) -> Option<Fix> {
        let is_choice =
            crate::plan::choices(self.attribute).is_some() || self.assumed_default().is_some();
        let is_plain = match initial {
            Json::Bool(_) => true,
            Json::Number(_) => !self.path.ends_with("id"),
            Json::String(text) => {
                !self.is_particular
                    && (is_choice
                        || self.is_plain_word
                        || self.is_free_text
                        || is_setting(&self.path, self.attribute, initial))
                    && text != "server"
            }
            _ => false,
        };
        let applies = is_plain
            && (self.is_constant || is_blank(initial))
            && !self.is_derived
            && !self.is_time;
        applies.then(|| {
            self.entry(
                "default",
                initial.clone(),
                &format!("a new object has {initial}"),
            )
        })
    }

    fn works(&self, removal: Removal) -> bool {
        self.working
            .as_ref()
            .is_some_and(|all| all.contains(&removal))
    }

    /// Proposes `default: {}`, so that plans show drift in some members while the server fills in or changes others.
    fn planned_by_members(&self) -> Option<Fix> {
        let Kind::Object(members) = &self.attribute.kind else {
            return None;
        };
        let changes = |one: &Attribute| one.plan == PlanRule::ChangesOnUpdate;
        let is_kept = self.attribute.presence == Presence::OptionalComputed
            && self.attribute.plan == PlanRule::KeepsPriorValue;
        // The provider cannot distinguish values that a removal left from values that the server filled in.
        let is_partly_emptied = self.attribute.effective_reset().is_some()
            && members
                .values()
                .any(|one| one.presence == Presence::Optional);
        // A create would send `{}`, which a server may resolve to any object if this is a reference.
        let is_embedded_object = self.has_writable_member
            && members
                .get("id")
                .is_none_or(|id| !crate::plan::is_argument(id));
        let applies = is_embedded_object
            && members
                .values()
                .all(|one| one.presence != Presence::Required)
            && (self.attribute.presence == Presence::Optional
                || is_kept && members.values().any(changes)
                || is_kept && is_partly_emptied);
        let evidence = "the server fills in some of its members";
        applies.then(|| self.entry("default", json!({}), evidence))
    }

    /// The entry for an argument that has a value although it is not configured.
    fn fix_for_server_value(&self, initial: &Json) -> Option<Fix> {
        let attribute = self.attribute;
        let (is_computed, evidence) = (
            attribute.presence == Presence::OptionalComputed,
            "the server fills in a value",
        );
        if attribute.replaces {
            return (!is_computed).then(|| self.entry("default", "server", evidence));
        }
        if let Some(fix) = self.planned_by_members() {
            return Some(fix);
        }
        let removal_resets = [Removal::Plain, Removal::Null, Removal::Empty]
            .into_iter()
            .any(|one| self.works(one));
        // Where no removal could be tried, only the value itself is sure to restore it.
        let needs_value = attribute.kind == Kind::Boolean
            || self.works(Removal::Initial) && !removal_resets
            || self.working.is_none()
                && (is_setting(&self.path, attribute, initial)
                    || self.is_plain_word && !is_computed);
        let resets_in_vain =
            self.is_copied && self.usual.is_some() && self.working.is_some() && !removal_resets;
        match self.default(initial).filter(|_| needs_value) {
            _ if attribute.is_enforced() && is_computed => None,
            Some(fix) => Some(fix),
            None if is_computed && (self.usual.is_some() || !removal_resets) && !resets_in_vain => {
                None
            }
            None if attribute.kind == Kind::Boolean => {
                Some(self.entry("default", "server", evidence))
            }
            // A request that does not work would only add an error to each removal.
            None if self.working.is_some() && !removal_resets => Some(self.entry(
                "default",
                "server",
                "the server fills in a value, and no request makes it do so again",
            )),
            None if removal_resets => Some(self.entry("clear", "reset", evidence)),
            None => Some(self.entry("default", "server", evidence)),
        }
    }

    /// The entry for an argument that is empty unless configured, and that the provider's usual request does not clear.
    fn fix_for_clearing(&self) -> Option<Fix> {
        self.working
            .as_ref()
            .filter(|_| !self.usual.is_some_and(|usual| self.works(usual)))?;
        let is_computed = self.attribute.presence == Presence::OptionalComputed;
        let clear = |how: &str, what: &str| {
            self.entry("clear", how, &format!("{what} clears it on the server"))
        };
        let by_default = || {
            self.default(self.initial.as_ref()?)
                .filter(|_| self.works(Removal::Initial))
        };
        match () {
            // The server may fill in a value that every new object had configured.
            () if is_computed && self.initial.is_none() => None,
            () if self.attribute.kind == Kind::Boolean && self.works(Removal::Initial) => {
                by_default()
            }
            () if self.works(Removal::Null) => Some(clear("send_null", "null")),
            () if self.works(Removal::Empty) => Some(clear("send_empty", "an empty value")),
            () if self.works(Removal::Plain) && is_computed && !self.is_time => {
                Some(self.entry("optional", true, "it is empty unless it is configured"))
            }
            () => by_default(),
        }
    }
}
