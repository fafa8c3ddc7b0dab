//! Reports keys of a mapping's operation that do not apply to its role, such as `pagination` under `create`.

use crate::diagnostic::{Code, Diagnostic};
use crate::mapping::read::Reader;
use crate::source::{Position, Tree};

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
            self.report(
                Diagnostic::error(Code::MappingKey, message)
                    .at(&at.child(word), "")
                    .help(format!(
                        "remove it, or move it under a resource's `{}`",
                        roles.join("` or `")
                    )),
            );
        }
    }
}
