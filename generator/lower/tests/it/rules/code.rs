//! Finds the rules in the sources: each string such as `"removal.resets"`, and each `Fact`.

use super::CRATE;
use gen_model::model::Fact;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// The files that give each rule's reason, by its id. Paths start at this crate.
pub type Rules = BTreeMap<String, BTreeSet<String>>;

/// The strings that only look like ids, by their beginning: mapping keys, property paths and names of files.
const NO_RULES: [&str; 16] = [
    "candidate.yaml",
    "defaults.",
    "entry.json",
    "entry.yaml",
    "error.message",
    "example.com",
    "find.from",
    "http.",
    "list.from",
    "metadata.",
    "model.yaml",
    "provider.endpoint",
    "provider.parameters",
    "read.from",
    "volatile.with",
    "www.",
];

/// The ids of findings have their own index, `docs/reference/findings.md`.
const FINDINGS: &str = "src/audit/finding.rs";

/// The code of each file on one line, without its tests and comments.
struct Sources(BTreeMap<String, String>);

impl Sources {
    fn read(&mut self, path: &str) {
        let file = Path::new(CRATE).join(path);
        if path.contains("tests") || path == FINDINGS {
            return;
        }
        if file.is_dir() {
            for entry in std::fs::read_dir(file).expect("a folder") {
                let name = entry.expect("an entry").file_name();
                self.read(&format!("{path}/{}", name.display()));
            }
        } else if file.extension().is_some_and(|one| one == "rs") {
            let text = std::fs::read_to_string(file).expect("a source file");
            let lines = text.lines().take_while(|line| *line != "mod tests {");
            let code = lines.filter(|line| !line.trim_start().starts_with("//"));
            let code = code.map(str::trim).collect();
            self.0.insert(path.to_owned(), code);
        }
    }

    fn containing(&self, patterns: &[String]) -> BTreeSet<String> {
        let has_one = |code: &str| patterns.iter().any(|pattern| code.contains(pattern));
        let found = self.0.iter().filter(|(_, code)| has_one(code));
        found.map(|(file, _)| file.clone()).collect()
    }

    /// The files that record a fact, directly or through the type of its data. Failing that, those that name it.
    fn of_fact(&self, fact: Fact) -> BTreeSet<String> {
        let recording = self.containing(&[
            format!("Fact::{fact:?}.because("),
            format!("Fact::{fact:?}.rule()"),
            format!("Reason::of({fact:?}"),
        ]);
        if !recording.is_empty() {
            return recording;
        }
        let name = format!("{fact:?}");
        let stored = match fact {
            Fact::Expression => "Expression { key, source }",
            Fact::ReadAs | Fact::SentAs => ".set_encodings(",
            _ => &format!("Fact::{name}"),
        };
        self.containing(&[stored.to_owned()])
    }

    /// The files of an id that is put together, such as `pagination.cursor` or `create.mapping`, or that has one part.
    fn of_composed(&self, id: &str) -> BTreeSet<String> {
        let (topic, rest) = id.split_once('.').unwrap_or((id, ""));
        let patterns = match rest {
            "" => vec![
                format!("reason(\"{id}\""),
                format!("(\"{id}\","),
                format!("= \"{id}\""),
                format!(",\"{id}\","),
            ],
            _ => vec![
                format!("format!(\"{topic}.{{rule}}\")"),
                format!("Topic::{}.because(&", topic.to_uppercase()),
                format!(".because(\"{rest}\","),
            ],
        };
        self.containing(&patterns)
    }
}

fn is_id(text: &str) -> bool {
    let is_word = |part: &str| {
        !part.is_empty()
            && part
                .chars()
                .all(|one| one.is_ascii_lowercase() || one == '_')
    };
    text.contains('.') && text.split('.').all(is_word)
}

/// The ids that `code` has as whole strings.
fn ids_in(code: &str) -> impl Iterator<Item = &str> {
    let is_rule = |text: &&str| is_id(text) && !NO_RULES.iter().any(|one| text.starts_with(one));
    code.split('"').filter(is_rule)
}

/// All rules. An id that is put together at run time is only known if it is among those that the cases have `shown`.
pub fn rules(shown: &[&str]) -> Rules {
    let mut sources = Sources(BTreeMap::new());
    sources.read("src");
    let mut rules = Rules::new();
    for (file, code) in &sources.0 {
        for id in ids_in(code) {
            rules.entry(id.to_owned()).or_default().insert(file.clone());
        }
    }
    // The parser of the mapping records which keys an entry or a rule sets.
    sources.read("../input/src/mapping");
    for fact in Fact::ALL {
        let files = rules.entry(fact.rule().to_owned()).or_default();
        files.extend(sources.of_fact(*fact));
    }
    for id in shown {
        rules
            .entry((*id).to_owned())
            .or_insert_with(|| sources.of_composed(id));
    }
    for (id, files) in &mut rules {
        // `gen explain` also names the rules for which it suggests mapping lines.
        let is_explain = |file: &String| file.starts_with("src/report/");
        if !files.iter().all(is_explain) {
            files.retain(|file| !is_explain(file));
        }
        assert!(
            !files.is_empty(),
            "no file records `{id}`; extend `of_fact` or `of_composed`"
        );
    }
    rules
}

#[test]
fn only_ids_are_found() {
    let code = r#"reason("plan.new", "it is. new");lookup("defaults.order", "a.{b}", "name")"#;
    assert_eq!(Vec::from_iter(ids_in(code)), ["plan.new"]);
}
