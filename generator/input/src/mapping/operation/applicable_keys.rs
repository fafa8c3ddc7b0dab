//! Reports keys of a mapping's operation that do not apply to its role, such as `pagination` under `create`.

use crate::diagnostic::{Code, Diagnostic};
use crate::mapping::read::Reader;
use crate::source::{Position, Tree};
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// The keys that only some roles take, with those roles. `""` is any operation outside a resource's lifecycle.
const ROLES_BY_KEY: [(&str, &[&str]); 6] = [
    ("call", &["create", "read", "update", "delete", "list", ""]),
    ("list", &["read", "find"]),
    ("where", &["read", "find"]),
    ("pagination", &["list"]),
    ("mask", &["update"]),
    ("gone", &["read", "update", "delete", ""]),
];

const FURTHER_READ: &str = "further read";

impl Reader<'_> {
    /// Reports `update: false` and the like, and returns whether `tree` is such a value.
    pub(crate) fn report_switched_off(&mut self, tree: &Tree, at: &Position) -> bool {
        let segments: Vec<String> = at.pointer.segments().collect();
        let ([block, name, role], Tree::Boolean(false)) = (&segments[..], tree) else {
            return false;
        };
        let entry = Suggestion::resource(name);
        let line = match role.as_str() {
            _ if block != "resources" => return false,
            "update" | "delete" => entry.set("skip", Value::list([role.as_str()])),
            "list" => entry.set("data_sources", Value::object([("many", false.into())])),
            _ => return false,
        };
        let error = Diagnostic::error(Code::MappingValue, format!("`{role}` must be an operation"));
        let help = format!("to do without it, write {line} in its place");
        self.report(error.at_value(at, "").help(help));
        true
    }

    /// The role is derived from the position `at`.
    pub(crate) fn report_inapplicable_keys(&mut self, tree: &Tree, at: &Position) {
        let segments: Vec<String> = at.pointer.segments().collect();
        let role =
            match segments.as_slice() {
                [block, _, role] if block == "resources" => role.as_str(),
                [block, _, role, index] if block == "resources" && role == "read" => {
                    if index == "0" { "read" } else { FURTHER_READ }
                }
                [block, _, key, _, role]
                    if block == "resources"
                        && key == "members"
                        && ["list", "update"].contains(&role.as_str()) =>
                {
                    role.as_str()
                }
                [block, _] if block == "data_sources" => "list",
                _ => "",
            };
        for (word, roles) in ROLES_BY_KEY {
            let applies = match role {
                FURTHER_READ => ["call", "pagination", "gone"].contains(&word),
                role => roles.contains(&role),
            };
            if tree.get(word).is_none() || applies {
                continue;
            }
            let roles: Vec<&str> = roles
                .iter()
                .copied()
                .filter(|one| !one.is_empty())
                .collect();
            let message = match role {
                "" | FURTHER_READ => format!("`{word}` does not apply to this operation"),
                role => format!("`{word}` does not apply to the `{role}` operation"),
            };
            let help = match (word, tree.get("list").and_then(Tree::as_str)) {
                ("pagination", Some(list)) => format!(
                    "move it beside `{role}`, as `list: {{call: {list:?}, pagination: {}}}`; the search follows it",
                    tree.get(word).map(Tree::to_json).unwrap_or_default()
                ),
                ("where", _) if segments.first().is_some_and(|block| block == "data_sources") => {
                    "remove it; to look an object up, give its entry under `resources` a `list` and \
                     `data_sources: {one: {by: [ATTRIBUTE]}}`"
                        .to_owned()
                }
                _ => format!(
                    "remove it, or move it under a resource's `{}`",
                    roles.join("` or `")
                ),
            };
            let error = Diagnostic::error(Code::MappingKey, message).at(&at.child(word), "");
            self.report(error.help(help));
        }
    }
}
