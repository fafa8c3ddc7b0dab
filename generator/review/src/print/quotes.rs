//! Prints lines, with the document's text behind `>`. A passage that recurs is quoted once, and then named by a number.

use super::Line;
use crate::prose;
use crate::row::{Detail, Quote, Row};
use std::collections::HashMap;

/// A shorter passage is easier to read again than to look up.
const SHORTEST_NUMBERED: usize = 45;
/// A line takes no further sentence after so many bytes. A sentence is never broken, so that a search finds it.
const WIDTH: usize = 160;
/// A longer sentence is a table or a list without full stops.
const LONGEST_SENTENCE: usize = 900;

pub struct Passage {
    /// The indentation, and the words of `gen` before the `>`.
    pub lead: String,
    pub sentences: Vec<String>,
    /// How many sentences are left out.
    pub omitted: usize,
}

impl Passage {
    /// `None` if a brief sheet leaves all of it out.
    pub fn of(quote: &Quote, indent: &str, detail: Detail) -> Option<Self> {
        let mut passage = Self {
            lead: match quote.source.as_str() {
                "" => indent.to_owned(),
                source => format!("{indent}{} ", introduction(source)),
            },
            sentences: quote.sentences.clone(),
            omitted: 0,
        };
        if detail == Detail::Brief {
            passage.shorten(quote.limit);
        }
        (!passage.sentences.is_empty()).then_some(passage)
    }

    fn shorten(&mut self, limit: usize) {
        self.sentences.retain(|sentence| !prose::is_code(sentence));
        let mut length = 0;
        let shown = self.sentences.iter().take_while(|sentence| {
            let begins_in_time = length < limit;
            length += sentence.len();
            begins_in_time
        });
        let shown = shown.count();
        self.omitted = self.sentences.len() - shown;
        self.sentences.truncate(shown);
        let longest = limit.max(LONGEST_SENTENCE);
        for sentence in self
            .sentences
            .iter_mut()
            .filter(|sentence| sentence.len() > longest)
        {
            sentence.truncate(sentence.floor_char_boundary(longest));
            sentence.push('…');
        }
    }
}

pub fn passages(row: &Row, indent: &str, detail: Detail) -> Vec<Line> {
    let quotes = row.quotes.iter();
    let passages = quotes.filter_map(|quote| Passage::of(quote, indent, detail));
    passages.map(Line::Quoted).collect()
}

/// What the text calls a quote's `source`, whose short name the JSON has.
pub fn introduction(source: &str) -> String {
    match source {
        "create" | "read" | "update" | "tag" => format!("in the {source}"),
        "then" => "in a follow-up request".to_owned(),
        "parameter" => "as a parameter".to_owned(),
        "elements" => "each element".to_owned(),
        "body" => "request body".to_owned(),
        status if status.starts_with(|first: char| first.is_ascii_digit()) => {
            format!("response {status}")
        }
        other => other.to_owned(),
    }
}

pub fn print(lines: &[Line]) -> String {
    let passages = || {
        lines.iter().filter_map(|line| match line {
            Line::Quoted(passage) => Some(passage),
            Line::Own(_) => None,
        })
    };
    let sentence_counts = counts(passages().flat_map(|passage| &passage.sentences));
    let runs = |passage: &'_ Passage| -> Vec<Vec<String>> {
        let recur_together =
            |left: &String, right: &String| sentence_counts[left] == sentence_counts[right];
        passage
            .sentences
            .chunk_by(recur_together)
            .map(<[String]>::to_vec)
            .collect()
    };
    let run_counts = counts(passages().flat_map(runs));

    let mut numbers = HashMap::new();
    let mut text = String::new();
    for line in lines {
        let passage = match line {
            Line::Own(line) => {
                text += line.trim_end();
                text.push('\n');
                continue;
            }
            Line::Quoted(passage) => passage,
        };
        let mut writer = Writer::new(&mut text, &passage.lead);
        for run in runs(passage) {
            let is_numbered = run_counts[&run] > 1
                && run.iter().map(String::len).sum::<usize>() >= SHORTEST_NUMBERED;
            if !is_numbered {
                writer.quote(&run);
            } else if let Some(number) = numbers.get(&run) {
                writer.mark(&format!("see quote [{number}]"));
            } else {
                writer.define(numbers.len() + 1, &run);
                numbers.insert(run, numbers.len() + 1);
            }
        }
        if passage.omitted > 0 {
            writer.mark(&format!(
                "… {}",
                crate::spelling::count(passage.omitted, "more sentence")
            ));
        }
        writer.end_line();
    }
    text
}

fn counts<T: Eq + std::hash::Hash>(all: impl Iterator<Item = T>) -> HashMap<T, usize> {
    let mut counts = HashMap::new();
    for item in all {
        *counts.entry(item).or_default() += 1;
    }
    counts
}

/// Writes the lines of one passage. No word of `gen` follows the document's on a line.
struct Writer<'a> {
    text: &'a mut String,
    lead: &'a str,
    marks: String,
    quoted: String,
}

impl<'a> Writer<'a> {
    fn new(text: &'a mut String, lead: &'a str) -> Self {
        Self {
            text,
            lead,
            marks: String::new(),
            quoted: String::new(),
        }
    }

    fn mark(&mut self, mark: &str) {
        if !self.quoted.is_empty() {
            self.end_line();
        }
        self.marks += mark;
        self.marks.push(' ');
    }

    fn quote(&mut self, sentences: &[String]) {
        for sentence in sentences {
            if self.quoted.len() > WIDTH || !self.marks.is_empty() {
                self.end_line();
            }
            self.quoted.push(' ');
            self.quoted += sentence;
        }
    }

    /// On one line, which shows where the numbered passage ends.
    fn define(&mut self, number: usize, sentences: &[String]) {
        self.end_line();
        self.marks = format!("[{number}] ");
        self.quoted = format!(" {}", sentences.join(" "));
        self.end_line();
    }

    fn end_line(&mut self) {
        if self.marks.is_empty() && self.quoted.is_empty() {
            return;
        }
        let sign = if self.quoted.is_empty() { "" } else { ">" };
        *self.text += format!("{}{}{sign}{}", self.lead, self.marks, self.quoted).trim_end();
        self.text.push('\n');
        self.marks.clear();
        self.quoted.clear();
    }
}
