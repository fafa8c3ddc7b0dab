//! Proposes mapping lines for a check of the live test (a *cell*) that is not proven, from the values in its requests
//! and responses. Each line is tried on the server before it is kept.

use crate::body;
use crate::derive::{self, Fix};
use crate::fixture::unknown_properties;
use crate::outcome::{Cause, Cell, Failure, Key, Outcome, Step};
use crate::plan::{TestPlan, arguments};
use crate::searches::uses;
use crate::table::Table;
use crate::table::blame::named_arguments;
use gen_lower::report::Analysis;
use gen_model::model::{Kind, Presence, Sent};
use gen_search::{Family, Operation, tree};
use serde_json::{Value as Json, json};

const MOST_SUSPECTS: usize = 6;

pub struct Proposals<'a> {
    pub test_plan: &'a TestPlan,
    pub analysis: &'a Analysis,
    pub table: &'a Table,
    pub outcome: &'a Outcome,
    pub family: Option<Family>,
}

impl Proposals<'_> {
    /// The lines for one cell, the likeliest first.
    pub fn of(&self, (step, path): &Key, cell: &Cell) -> Vec<Fix> {
        let failure = match (cell, step) {
            (Cell::Limited(failure), _)
                if failure.place.is_none() && self.outcome.unreturned.contains(path) =>
            {
                return Vec::new();
            }
            (Cell::Failed(failure) | Cell::Limited(failure), _) => failure,
            (Cell::NotApplicable(_), Step::Update) => return self.unused_updates(path),
            (Cell::NotApplicable(_), Step::Destroy) => return self.unused_deletes(),
            (Cell::NotTried(_), Step::Import) => return self.unread_property(path),
            _ => return Vec::new(),
        };
        // The provider's own advice would be to stop reading the value.
        if self.table.selection.paths.contains(path) {
            if self.test_plan.is_singleton() {
                return Vec::new();
            }
            return Vec::from_iter(derive::selection(self.table, self.analysis, self.test_plan));
        }
        let mut all = Vec::new();
        if let Some(keys) = &failure.place {
            all.extend(self.envelope_by_name(keys));
            all.extend(derive::relocations(
                self.table,
                self.analysis,
                self.test_plan,
                path,
                keys,
            ));
        }
        if failure.cause == Cause::Rejected
            && matches!(step, Step::Update | Step::Remove | Step::Drift)
        {
            all.extend(self.named_by_error(path, failure));
        }
        if failure.cause == Cause::Rejected && *step == Step::Create && path.is_empty() {
            all.extend(self.demanded_by_create(failure));
        }
        let is_unconfigured = body::get(&failure.config, path).is_null();
        match step {
            Step::Plan | Step::Import | Step::Remove if is_unconfigured => {
                all.extend(self.removals(*step, path))
            }
            Step::Update if failure.cause == Cause::Overwritten => all.extend(update_body_fixes()),
            Step::Destroy | Step::Disappears => all.extend(self.signs_of_absence(failure)),
            _ => {}
        }
        let advice = failure.advice.iter().map(fix_from_advice);
        all.extend(advice.map(|fix| derive::with_full_find(fix, self.table, self.test_plan)));
        if (failure.cause, *step) == (Cause::Rejected, Step::Update) {
            all.extend(self.without_offender(path, failure));
        }
        all
    }

    /// Proposes to read an argument that got no value, if a new object has its property.
    fn unread_property(&self, path: &str) -> Vec<Fix> {
        let is_unread = self
            .test_plan
            .attribute(path)
            .is_some_and(|one| !one.is_readable() && !one.sensitive && !one.write_only);
        let pointer = self.test_plan.envelope() + &tree::pointer(&self.test_plan.wire_keys(path));
        let value = self
            .table
            .first_read()
            .and_then(|read| read.pointer(&pointer));
        let evidence = "responses have the value, although the document omits it";
        let Some(value) = value.filter(|one| is_unread && !one.is_null()) else {
            return Vec::new();
        };
        let read = Fix::attribute(path, "read", "always", evidence);
        match body::is_empty(value) {
            true => vec![read],
            false => vec![
                read.clone(),
                read.and(&["attributes", path, "default"], "server"),
            ],
        }
    }

    /// Proposes an envelope if the `keys` of a value lead through the object's own name.
    fn envelope_by_name(&self, keys: &[String]) -> Vec<Fix> {
        let Some(at) = keys
            .iter()
            .position(|key| key.to_lowercase().contains(&self.table.token))
        else {
            return Vec::new();
        };
        let envelope = tree::spelled(&[&keys[..at], &["*".to_owned()]].concat());
        let fix = Fix::new(
            &["read", "unwrap"],
            envelope,
            "the read returns the object under its name",
        );
        vec![fix.clone(), fix.and(&["read", "undocumented"], true)]
    }

    fn unused(&self, all: impl Fn(&Family) -> &Vec<Operation>) -> Vec<String> {
        let all = self.family.iter().flat_map(all);
        let unused = all.filter(|one| !uses(self.analysis, &self.test_plan.resource, one.index));
        unused.map(Operation::call).collect()
    }

    /// Proposes unused update operations, for an argument whose change replaces a resource that has no update.
    fn unused_updates(&self, path: &str) -> Vec<Fix> {
        let (resource, create) = (
            &self.test_plan.resource,
            &self.test_plan.resource.operations.create,
        );
        let is_needlessly_replaced = self.test_plan.replaces(path) && !self.test_plan.is_key(path);
        let is_sent = !matches!(
            self.outcome.cell(Step::Create, path),
            Some(Cell::NotTried(_))
        );
        if !is_needlessly_replaced || !is_sent || resource.operations.update.is_some() {
            return Vec::new();
        }
        // Where the name is the key, a second create can only fail or change the object.
        let is_named = self
            .test_plan
            .name
            .as_ref()
            .is_some_and(|name| resource.import.last() == Some(name));
        let upsert = is_named.then(|| create.call());
        let fix = |call: String| {
            Fix::new(
                &["update"],
                call.as_str(),
                &format!("{call} changes the object in place"),
            )
        };
        self.unused(|family| &family.updates)
            .into_iter()
            .chain(upsert)
            .map(fix)
            .collect()
    }

    fn unused_deletes(&self) -> Vec<Fix> {
        if !lacks_delete(self.analysis, self.test_plan) {
            return Vec::new();
        }
        let fixes = |call: String| {
            let evidence = format!("{call} deletes the object");
            [json!(call), json!({"call": call, "body": "full"})]
                .map(|entry| Fix::new(&["delete"], entry, &evidence))
        };
        self.unused(|family| &family.deletes)
            .into_iter()
            .flat_map(fixes)
            .collect()
    }

    /// For each property that the first create's error names: a null default if it is optional, or a new argument.
    fn demanded_by_create(&self, failure: &Failure) -> Vec<Fix> {
        let Some(rejection) = failure.rejection() else {
            return Vec::new();
        };
        let evidence = format!("a create without it returns {}", rejection.status);
        let mut optional = named_arguments(self.test_plan, &rejection.body);
        optional.retain(|(name, one)| {
            one.presence != Presence::Required && !self.test_plan.is_overridden(name)
        });
        let null = |(name, _): (&String, _)| Fix::attribute(name, "default", Json::Null, &evidence);
        let add = |name: String| {
            Fix::attribute(&name, "undocumented", true, &evidence)
                .and(&["attributes", &name, "required"], true)
        };
        let unknown = unknown_properties(self.test_plan, &rejection.body);
        let unknown = unknown.into_iter().map(add);
        optional.into_iter().map(null).chain(unknown).collect()
    }

    /// Proposes to send the arguments that the error of an update names, and that its request lacked.
    fn named_by_error(&self, path: &str, failure: &Failure) -> Vec<Fix> {
        let (mut all, mut last) = (Vec::new(), Vec::new());
        let Some(rejection) = failure.rejection() else {
            return all;
        };
        for (name, attribute) in named_arguments(self.test_plan, &rejection.body) {
            let evidence = format!("an update without it returns {}", rejection.status);
            let fix = |key, value: Json| Fix::attribute(name, key, value, &evidence);
            match body::get(&failure.config, name) {
                Json::Null if attribute.presence != Presence::Required => {
                    let default = self.initial(name).or(empty(&attribute.kind));
                    all.extend(
                        default
                            .into_iter()
                            .chain([Json::Null])
                            .map(|value| fix("default", value)),
                    );
                    last.extend((name != path).then(|| fix("required", true.into())));
                }
                _ if attribute.sent == Sent::OnCreate => all.push(fix("replace", false.into())),
                _ => {}
            }
        }
        all.extend(update_body_fixes().filter(|_| !last.is_empty()));
        [all, last].concat()
    }

    /// If no update works, proposes bodies that each lack one unchanged argument: those that the error names, or any.
    fn without_offender(&self, path: &str, failure: &Failure) -> Vec<Fix> {
        let has_updated = self
            .outcome
            .cells
            .keys()
            .any(|(_, other)| self.outcome.is_proven(Step::Update, other));
        let Some(rejection) = failure.rejection().filter(|_| !has_updated) else {
            return Vec::new();
        };
        let mut updated = arguments(&self.test_plan.resource.attributes, 0);
        updated.retain(|(_, one)| matches!(one.sent, Sent::Always | Sent::OnUpdate));
        let (sent, named) = (
            body::members(&rejection.sent),
            named_arguments(self.test_plan, &rejection.body),
        );
        let suspects = updated.iter().filter(|(name, one)| {
            name != body::root(path)
                && sent
                    .iter()
                    .any(|member| member.key() == body::normalised(&one.request_property()))
                && (named.is_empty() || named.iter().any(|(other, _)| *other == name))
        });
        let fix = |(name, _): &(String, _)| {
            let others = updated
                .iter()
                .map(|(other, _)| other.as_str())
                .filter(|other| other != name);
            let evidence = format!(
                "an update that repeats `{name}` returns {}",
                rejection.status
            );
            Fix::new(&["update", "body"], Json::from_iter(others), &evidence)
        };
        suspects.take(MOST_SUSPECTS).map(fix).collect()
    }

    /// The value that every new object has, unless that may be a reference or a time.
    fn initial(&self, path: &str) -> Option<Json> {
        derive::setting(self.table, self.analysis, self.test_plan, path)
    }

    /// Whether two new objects got different values.
    fn is_generated(&self, path: &str) -> bool {
        let pointer = self.test_plan.envelope() + &tree::pointer(&self.test_plan.wire_keys(path));
        let reads = self.table.twin_reads();
        reads.is_some_and(|(first, twin)| first.pointer(&pointer) != twin.pointer(&pointer))
    }

    /// Proposes `default` and `clear`, to give an unconfigured argument the value that it has in a new object.
    fn removals(&self, step: Step, path: &str) -> Vec<Fix> {
        let is_optional = |path: &str| {
            let presence = self.test_plan.attribute(path).map(|one| one.presence);
            matches!(
                presence,
                Some(Presence::Optional | Presence::OptionalComputed)
            )
        };
        let is_decided = (self.test_plan.attribute(path))
            .is_some_and(|one| derive::is_stated(one, &["default", "computed"]));
        let is_limited = matches!(self.outcome.cell(step, path), Some(Cell::Limited(_)));
        if !is_optional(path) || is_decided && is_limited {
            return Vec::new();
        }
        let default = |value: Json| {
            Fix::attribute(
                path,
                "default",
                value.clone(),
                &format!("a new object has {value}"),
            )
        };
        let mut all = Vec::from_iter(self.initial(path).map(default));
        let clear = |how: &str, what| {
            Fix::attribute(
                path,
                "clear",
                how,
                &format!("{what} clears it on the server"),
            )
        };
        if step == Step::Remove {
            all.extend([
                clear("send_null", "null"),
                clear("send_empty", "an empty value"),
            ]);
            let outer = path
                .rsplit_once('.')
                .map(|(outer, _)| outer)
                .filter(|outer| is_optional(outer));
            all.extend(outer.map(|outer| {
                Fix::attribute(
                    outer,
                    "default",
                    json!({}),
                    "only the object clears its members",
                )
            }));
        }
        let is_rejected = matches!(self.outcome.cell(step, path), Some(Cell::Failed(one) | Cell::Limited(one)) if one.rejection().is_some());
        let was_in_create = self
            .table
            .created
            .iter()
            .any(|one| !body::get(&one.config, path).is_null());
        let is_computed = (self.test_plan.attribute(path))
            .is_some_and(|one| one.presence == Presence::OptionalComputed);
        if step == Step::Remove && is_rejected && was_in_create {
            let evidence = "the server rejects its removal";
            all.push(Fix::attribute(path, "required", true, evidence));
        } else if step != Step::Remove
            || (is_rejected || self.is_generated(path))
                && is_computed
                && self.initial(path).is_none()
        {
            let evidence = "the server fills in a value";
            all.push(Fix::attribute(path, "default", "server", evidence));
        }
        all
    }

    /// Proposes `gone` for values that changed in the read of a deleted object, if the list no longer has the object.
    fn signs_of_absence(&self, failure: &Failure) -> Vec<Fix> {
        let deletion = self
            .table
            .deletion
            .as_ref()
            .filter(|one| one.is_unlisted && one.after.status < 300);
        let Some(([before, after], deletion)) = failure.reads.as_ref().zip(deletion) else {
            return Vec::new();
        };
        let arguments = arguments(&self.test_plan.resource.attributes, 0);
        let properties = Vec::from_iter(
            arguments
                .iter()
                .flat_map(|(path, _)| self.test_plan.wire_keys(path)),
        );
        let mut places = tree::leaves(before);
        places.retain(|(keys, value)| {
            let [own, other] = [after, &deletion.after.body].map(|read| tree::get(read, keys));
            // A user may give an argument that value.
            own != *value
                && own == other
                && !body::is_empty(value)
                && !keys.iter().any(|key| properties.contains(key))
        });
        let fix = |(keys, _): &(tree::Steps, &Json)| {
            let mut sign = Json::Null;
            tree::put(&mut sign, keys, tree::get(after, keys).clone());
            let evidence = format!(
                "the reads of two deleted objects had this `{}`",
                tree::spelled(keys)
            );
            Fix::new(
                &["read", "gone"],
                json!([404, {"status": deletion.after.status, "body": sign}]),
                &evidence,
            )
        };
        places.iter().take(3).map(fix).collect()
    }
}

/// Whether a destroy leaves the object, although the mapping does not say so.
pub fn lacks_delete(analysis: &Analysis, test_plan: &TestPlan) -> bool {
    let entry = analysis
        .mapping
        .resources
        .get(analysis.short(&test_plan.type_name));
    !test_plan.is_singleton()
        && !test_plan.can_delete()
        && entry.is_none_or(|one| one.on_destroy.is_none())
}

fn update_body_fixes() -> impl Iterator<Item = Fix> {
    let all = [
        ("full", "all arguments"),
        ("echo", "the whole object as it was read"),
    ];
    all.into_iter().map(|(body, what)| {
        Fix::new(
            &["update", "body"],
            body,
            &format!("the update needs {what}"),
        )
    })
}

fn empty(kind: &Kind) -> Option<Json> {
    match kind {
        Kind::String => Some(json!("")),
        Kind::List(_) | Kind::Set(_) => Some(json!([])),
        Kind::Map(_) | Kind::Object(_) => Some(json!({})),
        Kind::Boolean => Some(json!(false)),
        _ => None,
    }
}

/// Converts a diagnostic's suggested line to a fix, with one entry for each key of an attribute or an operation.
fn fix_from_advice(entry: &Json) -> Fix {
    fn add(keys: Vec<String>, value: &Json, fix: &mut Fix) {
        let is_section = match &keys[..] {
            [] => true,
            [section] | [section, _] if section == "attributes" => true,
            [step] => ["create", "read", "update", "delete"].contains(&step.as_str()),
            _ => false,
        };
        match value.as_object().filter(|_| is_section) {
            Some(all) => all.iter().for_each(|(key, one)| {
                add([&keys[..], std::slice::from_ref(key)].concat(), one, fix)
            }),
            None => fix.entries.push((keys, value.clone())),
        }
    }
    let mut fix = Fix {
        entries: Vec::new(),
        evidence: "the provider's diagnostic suggests it".to_owned(),
    };
    add(Vec::new(), entry, &mut fix);
    fix
}
