//! What `gen provider` and `gen init` print: the provider's `types`, the operations that stay `unused`, the `decisions`
//! that are open. The `warnings` follow, among them the document's `flaws`,
//! and the last line has one next command.

mod decisions;
pub mod flaws;
mod types;
mod unused;
mod warnings;

pub use decisions::Settled;
pub use unused::Unused;
pub use warnings::{Mention, Warnings};

use super::arguments::InputArguments;
use super::input::Named;
use super::report;
use crate::diagnostic::harmless;
use crate::model::{Authentication, Provider};
use crate::report::one_line;
use gen_review::findings::Entry;

pub struct Overview<'a> {
    pub headline: String,
    pub model: &'a Provider,
    /// What the provider's name was derived from, if the user did not give one.
    pub named: Option<&'a Named>,
    /// Those of the review.
    pub questions: &'a [Entry],
    pub settled: &'a Settled,
    /// Whether a reviewer has accepted what each resource does.
    pub is_reviewed: bool,
    /// The command's own lines, such as the count of its files.
    pub status: String,
    /// What other commands need to find the same input, each option after a space.
    pub options: String,
    pub is_verbose: bool,
}

impl Overview<'_> {
    pub fn text(&self) -> String {
        let sections = [
            format!(
                "{}\n{}",
                one_line(&self.headline),
                indented(self.settings())
            ),
            indented(self.contents()),
            decisions::text(self),
        ];
        let sections = sections.into_iter().filter(|text| !text.is_empty());
        harmless(&Vec::from_iter(sections).join("\n"))
    }

    /// What the provider block needs.
    fn settings(&self) -> Vec<String> {
        let mut rows = Vec::new();
        // A fallback is among the decisions.
        if let Some(Named {
            origin,
            is_fallback: false,
        }) = self.named
        {
            rows.push(("Name", format!("after {origin}; `--name` gives another")));
        }
        rows.push(("Endpoint", endpoint(self.model)));
        if self.model.extensions.fallback_credentials
            && let [Authentication::Bearer { environment, .. }] = &self.model.authentication[..]
        {
            let text = format!("the document names none; {environment} is sent as a bearer token");
            rows.push(("Credentials", text));
        } else if !self.model.authentication.is_empty() {
            rows.push(("Credentials", credentials(self.model)));
        }
        let rows = rows
            .iter()
            .map(|(label, text)| format!("{label:<11}  {text}"));
        rows.collect()
    }

    fn contents(&self) -> Vec<String> {
        let unused = Unused::of(self.model);
        // The sheets have shown what each resource can do.
        let mut lines = match self.is_reviewed && !self.is_verbose {
            true => vec![types::resource_names(self.model)],
            false => types::resources(self.model, self.is_verbose),
        };
        if lines.is_empty() {
            lines = unused.why_no_resource();
        }
        lines.extend(types::others(self.model, self.is_verbose));
        if let Some(counts) = unused.counts() {
            lines.push(format!("{counts} (gen coverage{})", self.options));
        }
        if self.is_verbose {
            lines.extend(unused.list(usize::MAX).lines().map(str::to_owned));
        }
        lines.extend(self.status.lines().map(str::to_owned));
        lines
    }
}

pub fn print_next(command: Option<String>) {
    if let Some(command) = command {
        report::out(&harmless(&format!("\nNext: {command}\n")));
    }
}

/// The options by which another command gets the same provider.
pub fn options(input: &InputArguments) -> String {
    let mut options = match input.project {
        Some(_) => Vec::from_iter(input.allow_remote.then(|| "--allow-remote".to_owned())),
        None => input.spelled(),
    };
    if let Some(name) = &input.name {
        options.push(format!("--name {}", report::shell_quoted(name)));
    }
    String::from_iter(options.iter().map(|option| format!(" {option}")))
}

/// A type's name without the provider's.
pub fn short<'a>(model: &Provider, type_name: &'a str) -> &'a str {
    let rest = type_name.strip_prefix(&model.name);
    rest.and_then(|rest| rest.strip_prefix('_'))
        .unwrap_or(type_name)
}

/// `a, b and 3 more`
pub fn first_of(names: &[&str], most: usize) -> String {
    match names.split_at_checked(most) {
        Some((shown, more)) if !more.is_empty() => {
            format!("{} and {} more", shown.join(", "), more.len())
        }
        _ => names.join(", "),
    }
}

fn indented(lines: Vec<String>) -> String {
    let lines = lines.iter().map(|line| line.replace(['\n', '\r'], " "));
    lines.map(|line| format!("  {line}\n")).collect()
}

fn endpoint(model: &Provider) -> String {
    let (mut default, variable) = (model.endpoint.default.clone(), &model.endpoint.environment);
    for (name, one) in &model.variables {
        if let Some(value) = &one.default {
            default = default.replace(&format!("{{{name}}}"), value);
        }
    }
    match default.split_once("://") {
        None => format!("no default; users set `endpoint` or {variable}"),
        // A URL may have a password before its host, or a key in its query.
        Some((scheme, rest)) => {
            let rest = rest.split('?').next().unwrap_or_default();
            format!("{scheme}://{}", rest.rsplit('@').next().unwrap_or_default())
        }
    }
}

/// The environment variables of each method: `ACME_TOKEN, or ACME_USERNAME and ACME_PASSWORD`.
fn credentials(model: &Provider) -> String {
    const MOST_VARIABLES: usize = 2;
    let variables = |name: &str| {
        let method = model.authentication.iter().filter(|one| one.name() == name);
        let sources = method.flat_map(|one| one.sources()).take(MOST_VARIABLES);
        let mut variables = Vec::from_iter(sources.map(|(_, variable)| variable));
        let needs = model
            .extensions
            .login(name)
            .map_or(&[][..], |login| &login.needs);
        let further = needs.iter().filter(|input| *input != name);
        let further = further.filter_map(|input| model.extensions.arguments.get(input));
        variables.extend(further.map(|argument| argument.environment.as_str()));
        variables.join(" and ")
    };
    let alternatives = if model.signing.is_empty() {
        Vec::from_iter(model.authentication.iter().map(|one| variables(one.name())))
    } else {
        let together = |names: &Vec<String>| {
            Vec::from_iter(names.iter().map(|name| variables(name))).join(" and ")
        };
        Vec::from_iter(model.signing.iter().map(together))
    };
    alternatives.join(", or ")
}
