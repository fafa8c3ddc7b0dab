//! Makes a proposed `find` compare every value that it can, because nothing shows that a single one is unique.
//!
//! A search proposes `find: {list: GET /records, where: {name: name}}`. Two records may have the same name and differ in
//! their required `type`, so the line becomes `where: {name: name, type: type}`.

use crate::body;
use crate::fix::derive::Fix;
use crate::plan::{DEEPEST, TestPlan, arguments};
use crate::table::Table;
use crate::table::trace::Tracer;
use gen_model::model::{Argument, Attribute, Kind, Presence};
use gen_search::tree;
use serde_json::Value as Json;
use tfsdk_conventions::Template;

/// Completes the `find` in the fix, if it has one.
pub fn with_full_find(mut fix: Fix, table: &Table, test_plan: &TestPlan) -> Fix {
    // `element` is the first object as its list showed it.
    let was_listed = !table.element.is_null();
    for (keys, find) in &mut fix.entries {
        if *keys == ["find"] && find.is_object() {
            if was_listed {
                copy_query_of_list(find, test_plan);
            }
            compare_required_values(find, table, test_plan);
        }
    }
    fix
}

/// If the model lists with `GET /records?view=full`, the `find` needs that query to see the same values.
fn copy_query_of_list(find: &mut Json, test_plan: &TestPlan) {
    let operations = &test_plan.resource.operations;
    let mut lists = operations.read.iter().chain(&operations.list);
    let Some(list) = lists.find(|list| is_same_operation(&list.call(), list_of(find))) else {
        return;
    };
    for (name, argument) in &list.query {
        if let Argument::Constant(value) = argument {
            tree::put(find, &tree::steps(&["query", name]), value.as_str().into());
        }
    }
}

/// Adds to `where` each scalar that every configuration has, and that the list returns exactly as it was sent.
fn compare_required_values(find: &mut Json, table: &Table, test_plan: &TestPlan) {
    let mut paths = distinguishing_arguments(test_plan);
    paths.extend(parents_outside_path(list_of(find), test_plan));
    paths.retain(|path| is_always_configured(test_plan, path));
    let wrapper = row_wrapper(find);
    let Some(comparisons) = find.get_mut("where").and_then(Json::as_object_mut) else {
        return;
    };
    for path in paths {
        let is_compared = comparisons.values().any(|argument| *argument == path);
        if !is_compared && let Some(property) = listed_property(table, test_plan, &path) {
            let inside = property.strip_prefix(&wrapper).unwrap_or(&property);
            comparisons.entry(inside).or_insert(path.into());
        }
    }
}

/// `entry.` for `unwrap: rows.*.entry`, whose `where` starts inside that property.
fn row_wrapper(find: &Json) -> String {
    let unwrap = find["unwrap"].as_str().unwrap_or_default();
    let wrapper = unwrap
        .rsplit_once("*.")
        .map(|(_, inner)| format!("{inner}."));
    wrapper.unwrap_or_default()
}

fn list_of(find: &Json) -> &str {
    find["list"].as_str().unwrap_or_default()
}

/// `GET /zones/{id}/records` is the same as `GET /zones/{zone_id}/records`.
fn is_same_operation(call: &str, other: &str) -> bool {
    let literals = |call: &str| String::from_iter(Template::new(call).literals());
    literals(call) == literals(other)
}

/// A required `target.host` is not always configured if `target` is optional.
fn is_always_configured(test_plan: &TestPlan, path: &str) -> bool {
    body::parents(path).chain([path]).all(|level| {
        let attribute = test_plan.attribute(level);
        attribute.is_some_and(|attribute| attribute.presence == Presence::Required)
    })
}

/// `zone_id`, if the create is `POST /zones/{zone_id}/records` and the list `GET /records` has the records of all zones.
fn parents_outside_path(list: &str, test_plan: &TestPlan) -> Vec<String> {
    let create = &test_plan.resource.operations.create;
    let parents_in_list = Template::new(list).parameters().count();
    Template::new(&create.path)
        .parameters()
        .skip(parents_in_list)
        .filter_map(|parameter| create.path_parameters.get(parameter).cloned())
        .collect()
}

/// The property in which the list showed the first object's value, such as `zone.id` for `zone_id`.
fn listed_property(table: &Table, test_plan: &TestPlan, path: &str) -> Option<String> {
    let sent = body::get(table.first_config(), path);
    let tracer = Tracer::new(test_plan, path, sent, &table.token);
    let no_earlier_read = &Json::Null;
    let trace = tracer.in_object(no_earlier_read, &table.element);
    let keys = trace.keys()?;
    let is_as_sent = tree::get(&table.element, keys) == sent;
    is_as_sent.then(|| tree::spelled(keys))
}

/// The scalar arguments in which two elements of one list may differ, other than secrets and the parts of the import ID.
pub fn distinguishing_arguments(test_plan: &TestPlan) -> Vec<String> {
    let is_scalar = |attribute: &Attribute| {
        matches!(
            attribute.kind,
            Kind::String | Kind::Integer | Kind::Number | Kind::Boolean
        )
    };
    let resource = &test_plan.resource;
    let mut candidates = arguments(&resource.attributes, DEEPEST);

    candidates.retain(|(path, attribute)| {
        is_scalar(attribute)
            && !attribute.sensitive
            && !attribute.write_only
            && !resource.import.contains(path)
    });
    candidates.into_iter().map(|(path, _)| path).collect()
}
