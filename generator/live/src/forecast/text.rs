//! Prints the arguments that the live test cannot try: as a summary before the run, and as a draft of the overrides.

use super::{Cause, Forecast, Lack};
use gen_lower::report::one_line;

const MOST_SHOWN: usize = 10;

const HEAD: &str = "\
# Values for `gen test --live URL --overrides FILE`. Fill in a rule and remove its `#`.
# In place of `values` or `reference`, a rule may have:
#   lookup: DATA_SOURCE, values: [{name: FIRST}, {name: SECOND}]    to use objects that exist
#   skip: REASON                                                    to leave the argument untested
";

impl Forecast {
    /// The widest causes, or with `verbose` all. Empty if there is none.
    pub fn text(&self, verbose: bool) -> String {
        if self.causes.is_empty() {
            return String::new();
        }
        let most = if verbose { usize::MAX } else { MOST_SHOWN };
        let mut text = "These arguments cannot be tried without a value from you:\n".to_owned();
        for cause in self.causes.iter().take(most) {
            text += &format!("  {}\n", cause.summary());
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
        let mut text = HEAD.to_owned();
        if !self.fixtures.is_empty() {
            let names = Vec::from_iter(self.fixtures.iter().map(String::as_str)).join(", ");
            text += "\n# References need objects of these types, which the run then creates without testing them.\n";
            text += &format!("fixtures: [{names}]\n\n");
        }
        text += "rules:\n";
        for cause in &self.causes {
            let Some(rule) = cause.rule() else { continue };
            text += &format!("\n  # {}\n", cause.summary());
            if cause.is_everywhere && cause.types.len() > 1 {
                text += &format!("  # In {}.\n", cause.type_list(", "));
            }
            text += &format!("  # - {rule}\n");
        }
        for (type_name, reason) in &self.skipped {
            text += &format!("\n# {type_name} is not tested: {}\n", one_line(reason));
        }
        text
    }
}

impl Cause {
    fn summary(&self) -> String {
        let place = match self.types.len() {
            1 => self.type_list(""),
            count => format!("{count} resources"),
        };
        let need = if self.is_required { ", required" } else { "" };
        let reason = match &self.lack {
            Lack::Target(reason)
            | Lack::Scope(reason)
            | Lack::Fixture { reason, .. }
            | Lack::Existing { reason, .. } => reason,
            Lack::Value => "a made-up value may be invalid, or affect other objects",
            Lack::SecondValue => "it has no second value",
            Lack::Variant => "it belongs to another variant, and one run tries one",
        };
        one_line(&format!("`{}` ({place}{need}): {reason}", self.path))
    }

    /// `None` if `fixtures` ends the cause.
    fn rule(&self) -> Option<String> {
        let types = match self.types.len() {
            1 => self.type_list(""),
            _ if self.is_everywhere => "*".to_owned(),
            _ => format!("{{{}}}", self.type_list(",")),
        };
        let source = match &self.lack {
            Lack::Fixture { .. } => return None,
            Lack::Existing { target, .. } => &format!("skip: the test cannot create {target}"),
            Lack::Target(_) => "reference: RESOURCE",
            Lack::Value | Lack::SecondValue | Lack::Scope(_) => "values: [FIRST, SECOND]",
            Lack::Variant => "skip: another run tests this variant",
        };
        Some(format!("{{match: \"{types}:{}\", {source}}}", self.path))
    }

    fn type_list(&self, separator: &str) -> String {
        Vec::from_iter(self.types.iter().map(String::as_str)).join(separator)
    }
}
