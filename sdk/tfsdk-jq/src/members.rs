//! Finds the members of an object that an expression is about, for the mapping's `equal`.
//!
//! | Expression | Named | Read |
//! | --- | --- | --- |
//! | `.size * .factor` | `size`, `factor` | The same |
//! | `.readers += .writers` | `readers`, `writers` | Not known: the result has the whole input |
//! | `map_values(ascii_downcase)` | All | Not known |

use crate::Program;

impl Program {
    /// Those of `members` that the source has in a path or as a key. All of them if it has none.
    pub fn named_members<'a>(&self, members: &[&'a str]) -> Vec<&'a str> {
        let mut named = members.to_vec();
        named.retain(|member| has_member(&self.source, member));
        if named.is_empty() {
            return members.to_vec();
        }
        named
    }

    /// The members of the input that a run may read. `None` if it may read the input as a whole.
    pub fn read_members(&self) -> Option<Vec<&str>> {
        let paths = self.reads.input.iter();
        paths.map(|path| Some(path.first()?.as_str())).collect()
    }
}

/// A word elsewhere, such as `length` after `|`, is a function.
fn has_member(source: &str, member: &str) -> bool {
    let is_in_word = |sign: char| sign.is_alphanumeric() || sign == '_';
    source.match_indices(member).any(|(start, _)| {
        let (before, after) = (&source[..start], &source[start + member.len()..]);
        let is_key = before.trim_end().ends_with(['{', ',']);
        (is_key || before.ends_with(['.', '"'])) && !after.starts_with(is_in_word)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_function_names_no_member() {
        let members = ["length", "readers", "size", "writers"];
        for (source, named) in [
            (".readers | length", &["readers"][..]),
            ("{readers: .\"writers\", size}", &members[1..]),
            (".size_limit + .length", &["length"]),
            ("map_values(length)", &members),
        ] {
            let program = Program::compile(source).ok().unwrap();
            assert_eq!(program.named_members(&members), named, "{source}");
        }
    }

    #[test]
    fn only_paths_show_what_is_read() {
        let read = |source: &str| {
            let program = Program::compile(source).ok().unwrap();
            program.read_members().map(|members| members.join(" "))
        };
        assert_eq!(read(".rules | map(.name)").as_deref(), Some("rules"));
        assert_eq!(read(". as $all | $all.rules"), None);
    }
}
