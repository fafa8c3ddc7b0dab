//! Builds the YAML of the `gen init` mapping, with comments and commented-out entries, which no serialiser writes.

use crate::report::one_line;
use crate::source::quote::{flow, list, scalar};

const WIDTH: usize = 100;

/// An entry of a map: a value on its line, or entries below it.
#[derive(Debug, Default)]
pub struct Node {
    key: String,
    /// Finished YAML.
    value: Option<String>,
    entries: Vec<Node>,
    above: Vec<String>,
    /// A comment after the value, on its line.
    beside: Option<String>,
    /// Comments after the entries.
    below: Vec<Remark>,
    commented_out: bool,
    is_flow: bool,
}

#[derive(Debug)]
enum Remark {
    Prose(String),
    /// YAML that works when its `# ` is removed.
    Line(String),
}

impl Node {
    /// The entry `key`, added at the end unless it is there. An empty entry is not printed.
    pub fn entry(&mut self, key: &str) -> &mut Self {
        let index = self
            .entries
            .iter()
            .position(|entry| entry.key == key)
            .unwrap_or_else(|| {
                self.entries.push(Self {
                    key: key.to_owned(),
                    ..Self::default()
                });
                self.entries.len() - 1
            });
        &mut self.entries[index]
    }

    pub fn entries_mut(&mut self) -> impl Iterator<Item = &mut Self> {
        self.entries.iter_mut()
    }

    pub fn has(&self, key: &str) -> bool {
        let mut entries = self.entries.iter();
        entries.any(|entry| entry.key == key && entry.is_active())
    }

    /// Whether it has the entry `key`, also if that is commented out.
    pub fn mentions(&self, key: &str) -> bool {
        self.entries.iter().any(|entry| entry.key == key)
    }

    pub fn raw(&mut self, yaml: &str) {
        self.value = Some(yaml.to_owned());
    }

    pub fn text(&mut self, text: &str) {
        self.raw(&scalar(text));
    }

    pub fn list<T: AsRef<str>>(&mut self, texts: impl IntoIterator<Item = T>) {
        self.raw(&list(texts));
    }

    /// Prints its entries on one line. Their values must be fit for that.
    pub fn in_flow_style(&mut self) -> &mut Self {
        self.is_flow = true;
        self
    }

    pub fn take_value(&mut self) -> Option<String> {
        self.value.take()
    }

    /// Adds `node` as the entry `key`.
    pub fn adopt(&mut self, key: &str, node: Self) {
        let key = key.to_owned();
        self.entries.push(Self { key, ..node });
    }

    /// Prints the entry commented out.
    pub fn suggested(&mut self) -> &mut Self {
        self.commented_out = true;
        self
    }

    /// Adds a comment above the entry.
    pub fn introduce(&mut self, prose: &str) -> &mut Self {
        self.above.push(prose.to_owned());
        self
    }

    /// Adds a comment on the line of its value.
    pub fn annotate(&mut self, prose: &str) -> &mut Self {
        self.beside = Some(one_line(prose));
        self
    }

    /// Adds a comment below the entry.
    pub fn remark(&mut self, prose: &str) {
        self.below.push(Remark::Prose(prose.to_owned()));
    }

    /// Adds a commented-out line of YAML below the entry.
    pub fn suggest(&mut self, line: &str) {
        self.below.push(Remark::Line(line.to_owned()));
    }

    /// Comments out the deepest entry on `path`, and returns its keys; `None` if it was commented out already.
    pub fn withdraw(&mut self, path: &[String]) -> Option<String> {
        let (key, rest) = path.split_first()?;
        let entry = self
            .entries
            .iter_mut()
            .find(|entry| entry.key == *key && !entry.commented_out)?;
        if entry
            .entries
            .iter()
            .any(|inner| Some(&inner.key) == rest.first())
        {
            return entry.withdraw(rest).map(|keys| format!("{key}.{keys}"));
        }
        entry.commented_out = true;
        Some(key.clone())
    }

    /// Whether it is printed without `#`. A key with only comments below it would be null.
    fn is_active(&self) -> bool {
        !self.commented_out && (self.value.is_some() || self.entries.iter().any(Self::is_active))
    }

    fn is_empty(&self) -> bool {
        self.value.is_none() && self.below.is_empty() && self.entries.iter().all(Self::is_empty)
    }

    pub fn document(&self) -> String {
        let sections = self.entries.iter().filter(|entry| !entry.is_empty());
        sections
            .map(|entry| entry.print(""))
            .collect::<Vec<_>>()
            .join("\n")
    }

    /// Entries that are commented out follow the map, unless no other is left.
    fn flow_map(&self) -> String {
        let [active, withdrawn] = [false, true].map(|commented_out| {
            let entries = self
                .entries
                .iter()
                .filter(|one| one.commented_out == commented_out);
            let pairs = entries
                .filter_map(|one| Some(format!("{}: {}", flow(&one.key), one.value.as_ref()?)));
            pairs.collect::<Vec<_>>().join(", ")
        });
        match active.is_empty() || withdrawn.is_empty() {
            true => format!("{{{active}{withdrawn}}}"),
            false => format!("{{{active}}} # {withdrawn}"),
        }
    }

    fn print(&self, margin: &str) -> String {
        let mut text: String = self
            .above
            .iter()
            .map(|prose| comment(prose, margin))
            .collect();
        let mark = if self.is_active() || margin.contains('#') {
            ""
        } else {
            "# "
        };
        let entries: Vec<_> = self
            .entries
            .iter()
            .filter(|entry| !entry.is_empty())
            .collect();
        let value = match entries[..] {
            [only] if only.key == "at" && only.value.is_some() && self.below.is_empty() => {
                &only.value
            }
            _ => &self.value,
        };
        text += &format!("{margin}{mark}{}:", scalar(&self.key));
        if let Some(value) = value {
            return match &self.beside {
                Some(prose) => format!("{text} {value}  # {prose}\n"),
                None => format!("{text} {value}\n"),
            };
        }
        if self.is_flow {
            return format!("{text} {}\n", self.flow_map());
        }
        text.push('\n');
        let margin = format!("{margin}{mark}  ");
        text.extend(entries.iter().map(|entry| entry.print(&margin)));
        text.extend(self.below.iter().map(|remark| match remark {
            Remark::Prose(prose) => comment(prose, &margin),
            Remark::Line(line) if margin.contains('#') => format!("{margin}{}\n", one_line(line)),
            Remark::Line(line) => format!("{margin}# {}\n", one_line(line)),
        }));
        text
    }
}

/// Wrapped lines of comment.
pub fn comment(prose: &str, margin: &str) -> String {
    let mut lines: Vec<String> = Vec::new();
    for word in one_line(prose).split(' ') {
        match lines.last_mut() {
            Some(line) if line.len() + word.len() < WIDTH => *line += &format!(" {word}"),
            Some(_) if prose.starts_with("- ") => lines.push(format!("{margin}#   {word}")),
            _ => lines.push(format!("{margin}# {word}")),
        }
    }
    lines.join("\n") + "\n"
}

#[cfg(test)]
mod tests {
    use super::Node;
    use crate::source::{Sources, Tree};
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn any_text_is_read_back_and_no_comment_becomes_an_entry(text in "(?s).{0,20}|[ -~\n]{0,12}") {
            let mut root = Node::default();
            root.entry("block").introduce(&text).annotate(&text).text(&text);
            root.entry("flow").list([&text]);
            root.entry("advice").suggest(&text);
            let sources = Sources::default();
            let file = sources.add("mapping.yaml".as_ref(), root.document()).expect("YAML");
            let read = Tree::String(text.into());
            let wanted = vec![("block".into(), read.clone()), ("flow".into(), Tree::Array(vec![read]))];
            prop_assert_eq!(&sources.file(file).tree, &Tree::Object(wanted));
        }
    }
}
