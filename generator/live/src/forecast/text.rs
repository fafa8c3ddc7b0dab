//! Prints the arguments that the live test cannot try: as a summary before the run, and as a draft of the overrides.

use super::{Cause, Forecast, Lack};
use crate::plan::{NEEDS_ALWAYS, NEEDS_FREE_VALUE, NEEDS_SECOND_VALUE, NEEDS_VALUE};
use gen_lower::report::one_line;
use gen_model::model::{Attribute, Kind};
use std::collections::{BTreeMap, BTreeSet};

pub const FLAG_VALUES: &str = "values: [true, false]";
pub const SKIP_VARIANT: &str = "skip: another run tests this variant";

const MOST_SHOWN: usize = 10;
const MOST_CHOICES: usize = 10;
const LONGEST_DESCRIPTION: usize = 120;

const HEAD: &str = "\
# Values for `gen test --live URL --overrides FILE`. Fill in a rule and remove its `#`.
# In place of `values` or `reference`, a rule may have:
#   lookup: DATA_SOURCE, values: [{name: FIRST}, {name: SECOND}]    to use objects that exist
#   skip: REASON                                                    to leave the argument untested
# If a target needs other values than in its own test, a `reference` may name a form of it:
#   fixtures: [{name: FORM, of: RESOURCE, create: {ARGUMENT: VALUE}}]
";

impl Forecast {
    /// The widest causes, or with `verbose` all. Empty if there is none.
    pub fn text(&self, verbose: bool) -> String {
        if self.causes.is_empty() {
            return String::new();
        }
        let most = if verbose { usize::MAX } else { MOST_SHOWN };
        let mut text = "These arguments cannot be tried without a value from you:\n".to_owned();
        let mut by_reason: Vec<(&str, Vec<String>)> = Vec::new();
        for cause in self.causes.iter().take(most) {
            match by_reason
                .iter_mut()
                .find(|(reason, _)| *reason == cause.reason())
            {
                Some((_, subjects)) => subjects.push(cause.subject()),
                None => by_reason.push((cause.reason(), vec![cause.subject()])),
            }
        }
        for (reason, subjects) in by_reason {
            text += &format!("  {}: {}\n", subjects.join(", "), one_line(reason));
        }
        if self.causes.len() > most {
            text += &format!(
                "  and {} more, which `--verbose` lists\n",
                self.causes.len() - most
            );
        }
        text
    }

    /// An overrides file with the fixtures that references lack, and one commented rule for each other cause.
    pub fn overrides(&self) -> String {
        self.overrides_with(&self.fixtures)
    }

    fn overrides_with(&self, fixtures: &BTreeSet<String>) -> String {
        let mut text = HEAD.to_owned();
        if !fixtures.is_empty() {
            let names = Vec::from_iter(fixtures.iter().map(String::as_str)).join(", ");
            text += "\n# References need objects of these types, which the run then creates without testing them.\n";
            text += &format!("fixtures: [{names}]\n\n");
        }
        text += "rules:\n";
        let mut last_reason = "";
        for cause in &self.causes {
            let Some(rule) = cause.rule() else { continue };
            if cause.reason() == last_reason {
                text += &format!("  # {}: the same\n", cause.subject());
            } else {
                text += &format!("\n  # {}\n", cause.summary());
            }
            last_reason = cause.reason();
            if cause.is_everywhere && cause.types.len() > 1 {
                text += &format!("  # In {}.\n", cause.type_list(", "));
            }
            text += &format!("  # It takes {}\n", cause.hint);
            text += &format!("  # - {rule}\n");
        }
        text.extend(self.untested().map(|line| format!("\n# {line}\n")));
        text
    }

    /// One line for each reason for which types are not tested.
    fn untested(&self) -> impl Iterator<Item = String> {
        let mut by_reason = BTreeMap::<&str, Vec<&str>>::new();
        for (type_name, reason) in &self.skipped {
            by_reason.entry(reason).or_default().push(type_name);
        }
        by_reason.into_iter().map(|(reason, types)| {
            let verb = if types.len() == 1 { "is" } else { "are" };
            format!(
                "{} {verb} not tested: {}",
                types.join(", "),
                one_line(reason)
            )
        })
    }

    /// For a dry run: what the overrides still lack, and the guesses that a reader can check before the server does.
    pub fn preview(&self) -> String {
        let mut text = String::new();
        let lacks_rules = !self.causes.is_empty();
        if lacks_rules {
            text += "\nNot every resource can pass yet. Add to the overrides:\n";
            text += &self.overrides_with(&(&self.fixtures | &self.parents));
        } else if !self.parents.is_empty() {
            let names = Vec::from_iter(self.parents.iter().map(String::as_str)).join(", ");
            text += "\n`--fix` also tests the types that the named ones need. To only create them, add to the overrides:\n";
            text += &format!("fixtures: [{names}]\n");
        }
        if !lacks_rules {
            text.extend(self.untested().map(|line| format!("\n{line}\n")));
        }
        text + &self.guesses.text()
    }
}

impl Cause {
    fn summary(&self) -> String {
        format!("{}: {}", self.subject(), one_line(self.reason()))
    }

    fn subject(&self) -> String {
        let place = match self.types.len() {
            1 => self.type_list(""),
            count => format!("{count} resources"),
        };
        let need = if self.is_required { ", required" } else { "" };
        one_line(&format!("`{}` ({place}{need})", self.path))
    }

    fn reason(&self) -> &str {
        match &self.lack {
            Lack::Target(reason)
            | Lack::TypedTarget { reason, .. }
            | Lack::Scope(reason)
            | Lack::Fixture { reason, .. }
            | Lack::Existing { reason, .. } => reason,
            Lack::Value => NEEDS_VALUE,
            Lack::FreeValue => NEEDS_FREE_VALUE,
            Lack::Always => NEEDS_ALWAYS,
            Lack::SecondValue => NEEDS_SECOND_VALUE,
            Lack::Variant => {
                "it conflicts with the arguments that this run sets (another `oneOf` variant)"
            }
            Lack::Removal => {
                "unsetting it is untested, because the overrides set it in every test object"
            }
        }
    }

    /// `None` if `fixtures` ends the cause.
    fn rule(&self) -> Option<String> {
        let types = if self.is_everywhere && self.types.len() > 1 {
            "*".to_owned()
        } else {
            type_pattern(&self.types)
        };
        let source = match &self.lack {
            Lack::Fixture { .. } => return None,
            Lack::Existing { target, .. } => &format!("skip: the test cannot create {target}"),
            Lack::Target(_) => "reference: RESOURCE",
            Lack::TypedTarget { kind, .. } => &typed_by(kind),
            Lack::Value | Lack::FreeValue | Lack::SecondValue | Lack::Scope(_) => self.values,
            Lack::Always => "always: true",
            Lack::Variant => SKIP_VARIANT,
            Lack::Removal => "accept: {remove: REASON}",
        };
        Some(rule_line(&types, &self.path, source))
    }

    fn type_list(&self, separator: &str) -> String {
        Vec::from_iter(self.types.iter().map(String::as_str)).join(separator)
    }
}

/// `{match: "rack:width", values: [19, 23]}`
pub fn rule_line(types: &str, path: &str, keys: &str) -> String {
    format!("{{match: \"{types}:{path}\", {keys}}}")
}

/// The keys of a rule to fill in for an id whose type is named by the argument `kind`.
pub fn typed_by(kind: &str) -> String {
    format!("typed_by: {kind}, targets: {{VALUE: RESOURCE}}")
}

/// The `values` of a rule to fill in, in the shape that the argument takes.
pub fn values_for(attribute: Option<&Attribute>) -> &'static str {
    match attribute.map(|attribute| &attribute.kind) {
        Some(Kind::Boolean) => FLAG_VALUES,
        Some(Kind::List(_) | Kind::Set(_)) => "values: [[FIRST], [SECOND]]",
        Some(Kind::Map(_) | Kind::Object(_)) => "values: [{KEY: FIRST}, {KEY: SECOND}]",
        _ => "values: [FIRST, SECOND]",
    }
}

/// `rack`, or `{rack,site}`.
pub fn type_pattern(types: &BTreeSet<String>) -> String {
    let names = Vec::from_iter(types.iter().map(String::as_str)).join(",");
    if types.len() > 1 {
        format!("{{{names}}}")
    } else {
        names
    }
}

/// The argument's type and the start of its description, so that a reader need not open the document.
pub(super) fn hint(attribute: &Attribute) -> String {
    let description = String::from_iter(
        one_line(&attribute.description)
            .chars()
            .take(LONGEST_DESCRIPTION),
    );
    let kind = match crate::plan::choices(attribute) {
        Some(all) if all.len() <= MOST_CHOICES => format!("one of {}", one_line(&all.join(", "))),
        _ => type_name(&attribute.kind),
    };
    if description.is_empty() {
        kind
    } else {
        format!("{kind} > {description}")
    }
}

fn type_name(kind: &Kind) -> String {
    match kind {
        Kind::String | Kind::Scalar(_) => "string".to_owned(),
        Kind::Integer | Kind::Number => "number".to_owned(),
        Kind::Boolean => "bool".to_owned(),
        Kind::Json | Kind::Dynamic => "JSON".to_owned(),
        Kind::List(element) => format!("list({})", type_name(element)),
        Kind::Set(element) => format!("set({})", type_name(element)),
        Kind::Map(element) => format!("map({})", type_name(element)),
        Kind::Object(members) => {
            let names = Vec::from_iter(members.keys().map(String::as_str));
            format!("object({})", names.join(", "))
        }
    }
}
