//! Proposes the `query` that makes responses include the properties which they omit by default.
//!
//! ```text
//! GET /widgets/7 lacks `note`, and GET /widgets/7?view=full has it   read: {query: {view: full}}
//! ```

use crate::fix::derive::Fix;
use crate::plan::TestPlan;
use crate::table::Table;
use gen_input::openapi::Location;
use gen_lower::report::Analysis;

/// The query that the experiment has found, for the read and for each list that takes it too.
pub fn selection(table: &Table, analysis: &Analysis, test_plan: &TestPlan) -> Option<Fix> {
    let paths = Vec::from_iter(table.selection.paths.iter().map(String::as_str));
    let mut fix = Fix {
        entries: Vec::new(),
        evidence: format!("responses have `{}` only on request", paths.join("`, `")),
    };
    let resource = &test_plan.resource;
    for (key, operation) in [
        ("read", &resource.operations.read),
        ("list", &resource.operations.list),
    ] {
        let documented = operation
            .iter()
            .filter_map(|operation| analysis.documented(operation));
        for parameter in documented.flat_map(|operation| operation.parameters_in(Location::Query)) {
            if let Some(value) = table.selection.query.get(&parameter.name) {
                fix = fix.and(&[key, "query", &parameter.name], value.as_str());
            }
        }
    }
    if fix.entries.is_empty() {
        return None;
    }
    // If the read selects the object from a list (`among`), a new `read` entry must also name that list.
    let entry = analysis
        .mapping
        .resources
        .get(analysis.short(&test_plan.type_name));
    if entry.is_none_or(|entry| entry.read.is_none())
        && let Some(read) = &resource.operations.read
        && !read.among.is_empty()
    {
        fix = fix.and(&["read", "list"], read.call());
    }
    Some(fix)
}
