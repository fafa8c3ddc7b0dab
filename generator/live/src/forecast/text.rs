//! Prints the arguments that the live test cannot try: as a summary before the run, and as a draft of the overrides.

use super::{Cause, Forecast, Lack};
use gen_lower::report::one_line;

const MOST_SHOWN: usize = 10;

const HEAD: &str = "\
# Values for `gen test --live URL --overrides FILE`. Fill in a rule and remove its `#`.
# In place of `values` or `reference`, a rule may have:
#   lookup: DATA_SOURCE, values: [{name: FIRST}, {name: SECOND}]    to use objects that exist
#   skip: REASON                                                    to leave the argument untested
rules:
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

    /// An overrides file with one commented rule for each cause.
    pub fn overrides(&self) -> String {
        let mut text = HEAD.to_owned();
        for cause in &self.causes {
            text += &format!("\n  # {}\n", cause.summary());
            if cause.is_everywhere && cause.types.len() > 1 {
                text += &format!("  # In {}.\n", cause.type_list(", "));
            }
            text += &format!("  # - {}\n", cause.rule());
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
            Lack::Target(reason) => reason,
            Lack::Value => "a made-up value may be invalid, or affect other objects",
            Lack::SecondValue => "it has no second value",
            Lack::Variant => "it belongs to another variant, and one run tries one",
        };
        one_line(&format!("`{}` ({place}{need}): {reason}", self.path))
    }

    fn rule(&self) -> String {
        let types = match self.types.len() {
            1 => self.type_list(""),
            _ if self.is_everywhere => "*".to_owned(),
            _ => format!("{{{}}}", self.type_list(",")),
        };
        let source = match self.lack {
            Lack::Target(_) => "reference: RESOURCE",
            Lack::Value | Lack::SecondValue => "values: [FIRST, SECOND]",
            Lack::Variant => "skip: another run tests this variant",
        };
        format!("{{match: \"{types}:{}\", {source}}}", self.path)
    }

    fn type_list(&self, separator: &str) -> String {
        Vec::from_iter(self.types.iter().map(String::as_str)).join(separator)
    }
}
