//! Parses a rule between arguments: `jq` and `message`, in an attribute's `validate` or in an entry of `relations`.

use crate::diagnostic::{Code, Diagnostic};
use crate::mapping::read::Reader;
use crate::source::{Position, Tree};
use tfsdk_jq::Program;

/// A condition that a configuration must satisfy.
#[derive(Clone, Debug)]
pub struct ConstraintMapping {
    /// Of the object that has `jq`.
    pub position: Position,
    pub jq: String,
    pub message: String,
    /// The address in the input at which the error points.
    pub at: Option<String>,
}

impl Reader<'_> {
    /// `None` also if `tree` has none of the keys.
    pub(crate) fn constraint(&mut self, tree: &Tree, at: &Position) -> Option<ConstraintMapping> {
        if ["jq", "message", "at"]
            .iter()
            .all(|key| tree.get(key).is_none())
        {
            return None;
        }
        let (Some(jq), Some(message)) = (tree.get("jq"), tree.get("message")) else {
            let wanted = "a rule with both `jq` and `message`; write a rule such as \
                          `{jq: '.least <= .most', message: least must not exceed most}`";
            self.reject(at, tree, wanted);
            return None;
        };
        if !self.is_of_resource("a rule with `jq`", &at.child("jq")) {
            return None;
        }
        self.expression(jq, &at.child("jq"));
        let program = Program::compile(jq.as_str()?).ok()?;
        if let Some(name) = ["$prior", "$current"].iter().find(|one| program.names(one)) {
            let problem = format!("invalid rule: it sees only the configuration, and no `{name}`");
            let help = "use `.` and `$plan`. To replace the object for some changes, write `replace: {when: …}`";
            let error = Diagnostic::error(Code::MappingValue, problem);
            self.report(error.at_value(&at.child("jq"), "").help(help));
            return None;
        }
        let is_line = |text: &&str| !text.is_empty() && !text.contains(char::is_control);
        let Some(text) = message.as_str().map(str::trim).filter(is_line) else {
            self.reject(&at.child("message"), message, "one line of text");
            return None;
        };
        Some(ConstraintMapping {
            position: at.clone(),
            jq: jq.as_str()?.to_owned(),
            message: text.to_owned(),
            at: (tree.get("at")).and_then(|name| self.text(name, &at.child("at"))),
        })
    }

    /// Reports `what` unless it is written for a resource.
    pub(crate) fn is_of_resource(&mut self, what: &str, at: &Position) -> bool {
        let section = at.pointer.segments().next();
        let is_other = matches!(
            section.as_deref(),
            Some("data_sources" | "actions" | "ephemeral")
        );
        if is_other {
            let error =
                Diagnostic::error(Code::MappingValue, format!("only resources take {what}"));
            self.report(error.at_value(at, "").help("remove it"));
        }
        !is_other
    }
}
