//! Parses the lines of a command, and gives them their reason.

use crate::files::Problem;
use crate::report::one_line;
use crate::source::{Pointer, Tree};
use gen_input::yaml_edit;

/// What a printed dismissal has in place of the user's reason.
const REASON: &str = "REASON";
/// How many characters of a wrong line its error repeats.
const LONGEST_QUOTE: usize = 200;

/// The parsed lines of one command.
pub struct Lines {
    pub(super) all: Vec<Tree>,
    pub(super) comment: Option<String>,
    /// Whether the file is to lose what the lines state.
    pub(super) are_removed: bool,
}

impl Lines {
    pub fn parse(texts: &[String], because: Option<&str>) -> Result<Self, Problem> {
        let because = because.map(one_line).filter(|text| !text.trim().is_empty());
        let mut all = Vec::new();
        let mut comment = because.clone();
        for text in texts {
            let mut line = yaml_edit::parse_line(text).map_err(|why| not_a_line(text, &why))?;
            for reason in missing_reasons(&mut line) {
                *reason = Tree::String(because.as_deref().ok_or_else(no_reason)?.into());
                comment = None;
            }
            all.push(line);
        }
        Ok(Self {
            all,
            comment,
            are_removed: false,
        })
    }
}

fn missing_reasons(line: &mut Tree) -> impl Iterator<Item = &mut Tree> {
    let by_name = line.at_mut(&Pointer::root().child("declined"));
    let dismissals = by_name.into_iter().flat_map(children).flat_map(children);
    let reasons = dismissals.flat_map(children);
    reasons.filter(|reason| reason.as_str() == Some(REASON))
}

fn children(tree: &mut Tree) -> Vec<&mut Tree> {
    match tree {
        Tree::Array(elements) => elements.iter_mut().collect(),
        Tree::Object(members) => members.iter_mut().map(|(_, value)| value).collect(),
        _ => Vec::new(),
    }
}

fn not_a_line(text: &str, why: &str) -> Problem {
    let start = String::from_iter(text.chars().take(LONGEST_QUOTE));
    Problem {
        sentence: one_line(&format!("`{start}` is not YAML with keys: {why}")),
        help: "pass the whole line in single quotes, as in `gen set 'resources: {pet: {skip: [update]}}'`".to_owned(),
    }
}

fn no_reason() -> Problem {
    Problem {
        sentence: "a dismissal needs a reason".to_owned(),
        help: "add `--because 'why nothing is wrong'`".to_owned(),
    }
}
