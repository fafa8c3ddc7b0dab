//! Which words of a call mean something where it stands.

use crate::diagnostic::{Code, Diagnostic};
use crate::mapping::read::Reader;
use crate::source::{Position, Tree};

/// Words that only some calls have, and those calls. `""` are the calls that belong to no step of a
/// resource's life.
const OWNERS: [(&str, &[&str]); 6] = [
    ("call", &["create", "read", "update", "delete", "list", ""]),
    ("list", &["read", "find"]),
    ("where", &["read", "find"]),
    ("pagination", &["list"]),
    ("mask", &["update"]),
    ("gone", &["read", "update", "delete", ""]),
];

const FURTHER_READ: &str = "further read";

impl Reader<'_> {
    /// Tells of words that say nothing of this call.
    pub(crate) fn astray(&mut self, tree: &Tree, at: &Position) {
        let segments: Vec<String> = at.pointer.segments().collect();
        let verb =
            match segments.as_slice() {
                [block, _, verb] if block == "resources" => verb.as_str(),
                [block, _, verb, index] if block == "resources" && verb == "read" => {
                    if index == "0" { "read" } else { FURTHER_READ }
                }
                [block, _, key, _, verb]
                    if block == "resources" && key == "members" && verb == "list" =>
                {
                    "list"
                }
                [block, _] if block == "data_sources" => "list",
                _ => "",
            };
        for (word, owners) in OWNERS {
            let applies = match verb {
                FURTHER_READ => ["call", "pagination", "gone"].contains(&word),
                verb => owners.contains(&verb),
            };
            if tree.get(word).is_none() || applies {
                continue;
            }
            let owners: Vec<&str> = owners
                .iter()
                .copied()
                .filter(|one| !one.is_empty())
                .collect();
            let message = match verb {
                "" | FURTHER_READ => format!("`{word}` does not apply to this operation"),
                verb => format!("`{word}` does not apply to the `{verb}` operation"),
            };
            self.tell(
                Diagnostic::error(Code::MappingKey, message)
                    .at(&at.child(word), "")
                    .help(format!(
                        "remove it, or move it under a resource's `{}`",
                        owners.join("` or `")
                    )),
            );
        }
    }
}
