//! Proposes mapping lines for a check of the live test (a *cell*) that is not proven, from the values in its requests
//! and responses. Each line is tried on the server before it is kept.

mod rejections;
mod unconfigured;

use crate::body;
use crate::fix::derive::{self, Fix};
use crate::fix::scope::uses;
use crate::outcome::{Cause, Cell, Failure, Key, Outcome, Step};
use crate::plan::{TestPlan, arguments};
use crate::table::Table;
use gen_lower::report::Analysis;
use gen_model::model::{Attribute, Fact};
use gen_search::{Family, Operation, tree};
use serde_json::{Value as Json, json};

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
                all.extend(self.removals(*step, path, failure))
            }
            Step::Update if failure.cause == Cause::Overwritten => all.extend(update_body_fixes()),
            Step::DataSource | Step::List if failure.cause == Cause::NotRead => {
                all.extend(self.undocumented_in(path))
            }
            Step::Destroy | Step::Disappears => all.extend(self.signs_of_absence(failure)),
            _ => {}
        }
        if matches!(step, Step::Create | Step::Update) {
            all.extend(self.derived_by_server(path, failure));
        }
        let evidence = observation(*step, failure);
        let advice = failure
            .advice
            .iter()
            .map(|entry| fix_from_advice(entry, &evidence));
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

    /// A data source follows a `from` to a property that its schema lacks only with `undocumented`. Its check passes only
    /// with all values, so one fix has them all.
    fn undocumented_in(&self, source: &str) -> Option<Fix> {
        let declared = &self.analysis.model.data_sources.get(source)?.attributes;
        let pointer = |attribute: &Attribute| body::as_pointer(&attribute.wire) + "/";
        let mut fix = Fix {
            entries: Vec::new(),
            evidence: "the responses of its data sources have the value too".to_owned(),
        };
        for (name, attribute) in &self.test_plan.resource.attributes {
            let is_followed = match declared.get(name) {
                Some(namesake) => pointer(namesake) == pointer(attribute),
                None => declared
                    .values()
                    .any(|holder| pointer(attribute).starts_with(&pointer(holder))),
            };
            if attribute.is(Fact::MappedFrom)
                && !attribute.has_mapped("undocumented")
                && !is_followed
            {
                let keys = derive::declaration(name, attribute)
                    .unwrap_or_else(|| json!({"undocumented": true}));
                for (key, value) in keys.as_object().into_iter().flatten() {
                    let is_implied = key == "to" && value.as_str() == Some(name.as_str());
                    let is_stated = key == "from" || key == "to" && attribute.has_mapped("to");
                    if !is_implied && !is_stated {
                        fix = fix.and(&["attributes", name, key], value.clone());
                    }
                }
            }
        }
        (!fix.entries.is_empty()).then_some(fix)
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

    /// The value that every new object has, unless that may be a reference or a time.
    fn initial(&self, path: &str) -> Option<Json> {
        derive::setting(self.table, self.analysis, self.test_plan, path)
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

/// What the requests of a failed check have shown, as the evidence for a line that the provider suggests.
fn observation(step: Step, failure: &Failure) -> String {
    if let Some(rejection) = failure.rejection() {
        return format!("a write of the {step} check returned {}", rejection.status);
    }
    match (failure.cause, failure.exchange()) {
        (Cause::NotRemoved, _) => "a read still had the removed value".to_owned(),
        (Cause::NotDestroyed, _) => "a read still had the deleted object".to_owned(),
        (_, Some(exchange)) if !exchange.is_success() => {
            format!("a request of the {step} check returned {}", exchange.status)
        }
        (cause, _) if cause.is_about_value() && !failure.attribute.is_empty() => {
            format!(
                "a read did not have `{}` as it was planned",
                failure.attribute
            )
        }
        (cause, _) => format!("the {step} check failed ({cause})"),
    }
}

/// Converts a diagnostic's suggested line to a fix, with one entry for each key of an attribute or an operation.
fn fix_from_advice(entry: &Json, evidence: &str) -> Fix {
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
        evidence: evidence.to_owned(),
    };
    add(Vec::new(), entry, &mut fix);
    fix
}
