//! States the values of an enum once in an attribute's description on a registry page. If the OpenAPI description has a
//! list or table that explains them, it is merged into that statement.

use super::text::{add_colon_before_list, append, ends_with_colon};
use crate::model::{Attribute, Kind};
use crate::naming::fold;
use crate::view::docs::markdown::{Block, code};
use crate::view::examples::sample;

/// Longer meanings get a line each.
const LONGEST_LABEL: usize = 32;

/// A value and the document's explanation of it.
struct Explained {
    value: String,
    meaning: Vec<Block>,
}

/// The list of values to append at the end of the description.
pub struct Values {
    label: &'static str,
    all: Vec<Explained>,
}

/// Takes the explanation of the values out of `blocks`, or rewrites it in place if a sentence announces it.
pub fn take(blocks: &mut Vec<Block>, attribute: &Attribute, is_argument: bool) -> Option<Values> {
    let allowed = sample::allowed(attribute).map(Vec::as_slice);
    let label = if is_argument && allowed.is_some() {
        "Allowed values:"
    } else {
        "Possible values:"
    };
    let booleans = || ["true", "false"].map(str::to_owned);
    let found = blocks.iter().enumerate().find_map(|(at, block)| {
        let items = items(block)?;
        let explained = match allowed {
            Some(allowed) => explain_allowed(&items, allowed),
            None if attribute.kind == Kind::Boolean => explain_allowed(&items, &booleans()),
            None => explain_code_spans(&items, at == 0),
        };
        Some((at, explained?))
    });
    let Some((at, all)) = found else {
        let allowed =
            allowed.filter(|all| is_argument && !names_all(&attribute.description, all))?;
        let unexplained = |value: &String| Explained {
            value: value.clone(),
            meaning: Vec::new(),
        };
        return Some(Values {
            label,
            all: allowed.iter().map(unexplained).collect(),
        });
    };
    let after = blocks.split_off(at + 1);
    blocks.pop();
    let is_trivial =
        attribute.kind == Kind::Boolean && all.iter().all(|one| one.meaning.is_empty());
    add_colon_before_list(blocks);
    let mut values = Some(Values { label, all });
    if let Some(announced) = values.take_if(|_| ends_with_colon(blocks)) {
        announced.continue_sentence(blocks);
    }
    blocks.extend(after);
    values.filter(|_| !is_trivial)
}

impl Values {
    pub fn append_to(self, blocks: &mut Vec<Block>) {
        append(blocks, self.label);
        self.continue_sentence(blocks);
    }

    fn continue_sentence(mut self, blocks: &mut Vec<Block>) {
        // The empty string stands for no value, which a configuration says by omitting the argument.
        if self.all.len() > 1 {
            self.all.retain(|one| !one.value.is_empty());
        }
        match self
            .all
            .iter()
            .map(Explained::inline)
            .collect::<Option<Vec<_>>>()
        {
            Some(all) => append(blocks, &format!("{}.", all.join(", "))),
            None => blocks.push(Block::List {
                start: None,
                items: self.all.into_iter().map(Explained::item).collect(),
            }),
        }
    }
}

impl Explained {
    fn new(value: &str, label: &str, rest: &[Block]) -> Self {
        let is_repeated = fold(label) == fold(value) && label.is_ascii();
        let label = (!label.is_empty() && !is_repeated).then(|| Block::Paragraph(label.to_owned()));
        Self {
            value: value.to_owned(),
            meaning: label.into_iter().chain(rest.iter().cloned()).collect(),
        }
    }

    fn term(&self) -> String {
        match self.value.trim() {
            "" => "an empty string".to_owned(),
            _ => code(&self.value),
        }
    }

    fn inline(&self) -> Option<String> {
        match &self.meaning[..] {
            [] => Some(self.term()),
            [Block::Paragraph(label)] if label.len() <= LONGEST_LABEL && !label.ends_with('.') => {
                Some(format!("{} ({label})", self.term()))
            }
            _ => None,
        }
    }

    fn item(mut self) -> Vec<Block> {
        let term = self.term();
        match self.meaning.first_mut() {
            Some(Block::Paragraph(text)) => *text = format!("{term} - {text}"),
            _ => self.meaning.insert(0, Block::Paragraph(term)),
        }
        self.meaning
    }
}

/// The first line and the further blocks of each item of a list, or of each row of a table with two columns.
fn items(block: &Block) -> Option<Vec<(String, &[Block])>> {
    match block {
        Block::List { start: None, items } => (items.iter())
            .map(|item| match item.split_first()? {
                (Block::Paragraph(first), rest) => Some((first.clone(), rest)),
                _ => None,
            })
            .collect(),
        Block::Table(rows) if rows.first()?.len() == 2 => Some(
            rows[1..]
                .iter()
                .map(|row| (row.join(" - "), &[][..]))
                .collect(),
        ),
        _ => None,
    }
}

/// Each allowed value with its item. Items about other values are left out, since the provider rejects those.
fn explain_allowed(items: &[(String, &[Block])], allowed: &[String]) -> Option<Vec<Explained>> {
    let mut all = Vec::from_iter(allowed.iter().map(|value| Explained::new(value, "", &[])));
    let mut explained = 0;
    for (line, rest) in items {
        let matches = allowed
            .iter()
            .enumerate()
            .filter_map(|(at, value)| Some((at, after_term(line, value)?)));
        match matches.max_by_key(|(at, _)| allowed[*at].len()) {
            // "`a` and `b` differ in…" is about both.
            Some((_, label))
                if label.starts_with("and ")
                    || label.starts_with("or ")
                    || label.starts_with(',') =>
            {
                return None;
            }
            Some((at, label)) if all[at].meaning.is_empty() => {
                all[at] = Explained::new(&allowed[at], label, rest);
                explained += 1;
            }
            None if line.starts_with('`') || line.starts_with("\\`") => {}
            _ => return None,
        }
    }
    (explained > 0 && explained * 2 >= allowed.len().min(items.len())).then_some(all)
}

/// Reads the values of an attribute without a validator from a list of code spans, if that list opens the description
/// or its labels mostly repeat the values.
fn explain_code_spans(items: &[(String, &[Block])], stands_alone: bool) -> Option<Vec<Explained>> {
    let explained = |(line, rest): &(String, &[Block])| {
        let (value, _) = line.strip_prefix('`')?.split_once('`')?;
        let label = after_term(line, value)?;
        Some((Explained::new(value, label, rest), !label.is_empty()))
    };
    let all: Vec<_> = items.iter().map(explained).collect::<Option<_>>()?;
    let repeated = all
        .iter()
        .filter(|(one, has_label)| *has_label && one.meaning.is_empty());
    (!all.is_empty() && (stands_alone || repeated.count() * 2 >= all.len()))
        .then(|| all.into_iter().map(|(one, _)| one).collect())
}

/// What follows `value` at the start of an item, in forms such as `` `a` - text ``, `**a:** text` and `a: text`.
fn after_term<'l>(line: &'l str, value: &str) -> Option<&'l str> {
    const MARKS: [char; 4] = ['`', '*', '"', '\''];
    let inside = line.trim_start_matches(MARKS);
    let marks = line.len() - inside.len();
    let rest = inside.strip_prefix(value).filter(|_| !value.is_empty())?;
    let closing = rest
        .strip_prefix(':')
        .filter(|after| marks > 0 && after.starts_with('*'))
        .unwrap_or(rest);
    let rest = closing.trim_start_matches(MARKS);
    // Other marks would leave the rest inside a code span, where nothing is escaped.
    let is_closed = closing[..closing.len() - rest.len()]
        .bytes()
        .eq(line[..marks].bytes().rev());
    let is_whole = is_closed
        && !value.contains('`')
        && (rest.is_empty()
            || rest.starts_with([' ', ':'])
            || marks > 0 && rest.starts_with(['.', ',']));
    let rest = rest.trim_start();
    let separator = ["- ", "– ", "— ", ":", "= ", ". "]
        .iter()
        .find_map(|one| rest.strip_prefix(one));
    is_whole.then(|| {
        separator
            .unwrap_or(rest)
            .trim_start()
            .trim_start_matches("- ")
    })
}

/// Whether the description quotes every value.
fn names_all(description: &str, allowed: &[String]) -> bool {
    let is_quoted = |value: &String| {
        description.match_indices(value.as_str()).any(|(at, _)| {
            let before = description[..at]
                .chars()
                .next_back()
                .filter(|one| "`'\"".contains(*one));
            before.is_some_and(|quote| description[at + value.len()..].starts_with(quote))
        })
    };
    allowed.len() > 1
        && allowed
            .iter()
            .all(|value| value.is_empty() || is_quoted(value))
}

#[test]
fn an_item_explains_a_value_only_if_that_stands_alone_at_its_start() {
    for line in [
        "`on` - Running",
        "`on`: Running",
        "**on:** Running",
        "on: Running",
        "\"on\". Running",
    ] {
        assert_eq!(after_term(line, "on"), Some("Running"), "{line}");
    }
    for line in ["`on`==`x`: Running", "only at night", "`on", "`once`"] {
        assert_eq!(after_term(line, "on"), None, "{line}");
    }
}
