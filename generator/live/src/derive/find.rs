//! Makes a proposed `find` compare every value that it can, because nothing shows that a single one is unique.

use super::Fix;
use crate::body;
use crate::plan::{DEEPEST, TestPlan, arguments};
use crate::table::Table;
use crate::table::trace::Tracer;
use gen_model::model::{Argument, Attribute, Kind, Presence};
use gen_search::tree;
use serde_json::Value as Json;
use tfsdk_conventions::Template;

/// Adds to a `find` in the fix each scalar that all configurations have, and that the list returns exactly as sent.
pub fn with_full_find(mut fix: Fix, table: &Table, test_plan: &TestPlan) -> Fix {
    let find = fix.entries.iter_mut().find(|(keys, _)| *keys == ["find"]);
    let Some((_, find)) = find.filter(|(_, find)| find.is_object()) else {
        return fix;
    };
    if !table.element.is_null() {
        add_query_of_list(find, test_plan);
    }
    let parents = parents_beyond(find["list"].as_str().unwrap_or_default(), test_plan);
    let Some(compared) = find.get_mut("where").and_then(Json::as_object_mut) else {
        return fix;
    };
    for path in distinguishing_arguments(test_plan)
        .into_iter()
        .chain(parents)
    {
        let is_required = body::parents(&path).chain([path.as_str()]).all(|own| {
            test_plan
                .attribute(own)
                .is_some_and(|attribute| attribute.presence == Presence::Required)
        });
        if is_required
            && compared.values().all(|known| *known != path)
            && let Some(keys) = listed_keys(table, test_plan, &path)
        {
            compared.entry(tree::spelled(&keys)).or_insert(path.into());
        }
    }
    fix
}

/// The parents in the create's path that a list with a shorter path spans.
fn parents_beyond(list: &str, test_plan: &TestPlan) -> Vec<String> {
    let create = &test_plan.resource.operations.create;
    let parameters = Template::new(&create.path).parameters();
    parameters
        .skip(Template::new(list).parameters().count())
        .filter_map(|parameter| create.path_parameters.get(parameter).cloned())
        .collect()
}

/// The list may have shown some values only because of its query.
fn add_query_of_list(find: &mut Json, test_plan: &TestPlan) {
    let operations = &test_plan.resource.operations;
    let mut lists = operations.read.iter().chain(&operations.list);
    // The entry may name the path's parameters differently.
    let literals = |call: &str| String::from_iter(Template::new(call).literals());
    let own = literals(find["list"].as_str().unwrap_or_default());
    let Some(list) = lists.find(|list| literals(&list.call()) == own) else {
        return;
    };
    for (name, argument) in &list.query {
        if let Argument::Constant(value) = argument {
            tree::put(find, &tree::steps(&["query", name]), value.as_str().into());
        }
    }
}

/// Where the first object's list element has the value that it was sent.
fn listed_keys(table: &Table, test_plan: &TestPlan, path: &str) -> Option<tree::Steps> {
    let sent = body::get(table.first_config(), path);
    let tracer = Tracer::new(test_plan, path, sent, &table.token);
    let trace = tracer.in_object(&Json::Null, &table.element);
    let keys = trace.keys()?;
    (tree::get(&table.element, keys) == sent).then(|| keys.to_vec())
}

/// The scalar arguments in which two elements of one list may differ.
pub fn distinguishing_arguments(test_plan: &TestPlan) -> Vec<String> {
    let is_scalar = |attribute: &Attribute| {
        matches!(
            attribute.kind,
            Kind::String | Kind::Integer | Kind::Number | Kind::Boolean
        )
    };
    let resource = &test_plan.resource;
    let mut all = arguments(&resource.attributes, DEEPEST);
    all.retain(|(path, attribute)| {
        is_scalar(attribute)
            && !attribute.sensitive
            && !attribute.write_only
            && !resource.import.contains(path)
    });
    all.into_iter().map(|(path, _)| path).collect()
}
