//! Shows what a live test may send: in the prompt before a run, and in full for `--dry-run`.

use super::{Arguments, problem};
use crate::cli::arguments::Format;
use crate::cli::report;
use crate::diagnostic::harmless;
use crate::files::Problem;
use crate::report::{Analysis, one_line};
use gen_live::{Options, Selection};
use gen_model::model::{Authentication, Flow};
use serde::Serialize;
use std::collections::BTreeMap;

const LAST_LINES: &str = "
The test writes only to objects that it creates, and to a singleton (such as settings) that you name.
An alternative is tried only if the operations above it do not work. Bulk writes are not tried if an operation for one object exists.
Further `GET` requests may read data sources, lookups, pages, tasks and parts of an object.
Any other write is refused. To keep an operation out, list it under `ignore` in the mapping.
";

#[derive(Serialize)]
struct DryRun<'a> {
    url: &'a str,
    resources: BTreeMap<&'a str, Requests>,
    /// The requests that fetch a token.
    authentication: Vec<String>,
    skipped: &'a BTreeMap<String, String>,
}

#[derive(Serialize)]
struct Requests {
    /// False if its objects are only created for others to refer to.
    tested: bool,
    operations: Vec<String>,
    /// Those that are tried in search of a better one.
    alternatives: Vec<String>,
}

pub fn print_dry_run(
    arguments: &Arguments,
    options: &Options,
    analysis: &Analysis,
    selection: &Selection,
) {
    let mut resources = BTreeMap::new();
    for (name, created) in &selection.tests {
        for parent in created {
            resources
                .entry(parent.as_str())
                .or_insert_with(|| Requests::of_fixture(options, analysis, parent));
        }
        resources.insert(name.as_str(), Requests::of_test(options, analysis, name));
    }
    let dry_run = DryRun {
        url: &options.url,
        resources,
        authentication: analysis
            .model
            .authentication
            .iter()
            .flat_map(|scheme| token_requests(&analysis.model, scheme))
            .collect(),
        skipped: &selection.skipped,
    };
    if arguments.input.format == Format::Json {
        report::json(&dry_run);
    } else {
        report::out(&harmless(&dry_run.text()));
    }
}

impl Requests {
    fn of_fixture(options: &Options, analysis: &Analysis, type_name: &str) -> Self {
        Self {
            tested: false,
            operations: options.searches.own_calls(analysis, type_name),
            alternatives: Vec::new(),
        }
    }

    fn of_test(options: &Options, analysis: &Analysis, type_name: &str) -> Self {
        let operations = options.searches.own_calls(analysis, type_name);
        let mut alternatives = options.searches.calls(analysis, type_name);
        alternatives.retain(|call| !operations.contains(call));
        Self {
            tested: true,
            operations,
            alternatives,
        }
    }
}

fn token_requests(model: &crate::model::Provider, authentication: &Authentication) -> Vec<String> {
    let Authentication::Granted(grant) = authentication else {
        return Vec::new();
    };
    let url = match (grant.flow, &grant.address) {
        (Flow::Command | Flow::File, _) => return Vec::new(),
        (_, Some(address)) if grant.default_address.is_empty() => {
            format!("${}", address.environment)
        }
        (_, Some(address)) => format!(
            "${}, or else {}",
            address.environment, grant.default_address
        ),
        (_, None) => grant.default_address.clone(),
    };
    let Some(login) = model.extensions.login(authentication.name()) else {
        return vec![format!("POST {url}")];
    };
    let requests = login.requests().map(|request| {
        let path = if request.path.is_empty() {
            &url
        } else {
            &request.path
        };
        format!("{} {path}", request.method.as_str())
    });
    requests.collect()
}

impl DryRun<'_> {
    fn text(&self) -> String {
        if self.resources.is_empty() {
            return "Nothing was sent. No resource can be tested yet.\n".to_owned();
        }
        let mut text = format!(
            "Nothing was sent. Without `--dry-run`, the test may send these to {}:\n",
            self.url
        );
        for (name, requests) in &self.resources {
            let role = if requests.tested {
                ""
            } else {
                " (created as a dependency, not tested)"
            };
            text += &format!("\n{name}{role}\n");
            text += &indented(&requests.operations, "");
            text += &indented(&requests.alternatives, "  (alternative)");
        }
        if !self.authentication.is_empty() {
            text += "\nauthentication\n";
            text += &indented(&self.authentication, "");
        }
        text + LAST_LINES
    }
}

fn indented(calls: &[String], remark: &str) -> String {
    String::from_iter(
        calls
            .iter()
            .map(|call| format!("  {}{remark}\n", one_line(call))),
    )
}

/// Lists the resources with their operations, and asks whether to go on.
pub fn confirm(
    arguments: &Arguments,
    options: &Options,
    analysis: &Analysis,
    selection: &Selection,
) -> Result<(), Problem> {
    if selection.tests.is_empty() || arguments.live.yes && arguments.input.format == Format::Json {
        return Ok(());
    }
    // After `--yes` it is too late to object. `--dry-run` lists the operations in time.
    if arguments.live.yes && !arguments.input.verbose {
        report::err(&harmless(&format!(
            "Testing {} at {}, with `{}` in the names of their objects\n",
            report::count(selection.tests.len(), "resource"),
            options.url,
            selection.token
        )));
        return Ok(());
    }
    let mut text = format!(
        "This creates, changes and deletes objects at {}, with `{}` in their names:\n",
        options.url, selection.token
    );
    for (name, created) in &selection.tests {
        text += &match &created[..created.len().saturating_sub(1)] {
            [] => format!("  {name}\n"),
            parents => format!("  {name}, with {}\n", parents.join(", ")),
        };
        let calls = options.searches.calls(analysis, name);
        text += &format!("    tries {}\n", calls.join(", "));
    }
    report::err(&harmless(&text));
    if arguments.live.yes {
        return Ok(());
    }
    report::err("Continue? [y/N] ");
    let mut answer = String::new();
    let _ = std::io::stdin().read_line(&mut answer);
    match answer.trim().to_lowercase().as_str() {
        "y" | "yes" => Ok(()),
        _ => Err(problem(
            "the live test was not confirmed, and nothing was sent",
            "answer `y`, or pass `--yes`",
        )),
    }
}
