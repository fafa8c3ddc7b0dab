//! `gen explain logins`: the subjects that are not one mapping key, each a section of the manual, and the list of all.

use super::keys;
use crate::mapping::KeyHelp;
use serde::Serialize;
use std::collections::BTreeSet;
use std::fmt;

const TOPICS: [Topic; 12] = [
    Topic {
        name: "projects",
        aliases: &["project", "gen.project.yaml"],
        summary: "How commands share one document, mapping and lock",
        page: include_str!("../../../project.md"),
        heading: "# Projects",
        key: None,
    },
    Topic {
        name: "logins",
        aliases: &["login", "session", "authentication"],
        summary: "Tokens from a login operation, OAuth 2 or a command",
        page: include_str!("../../../tokens.md"),
        heading: "# Tokens",
        key: Some("auth.call"),
    },
    Topic {
        name: "versions",
        aliases: &["version", "revision", "if-match", "concurrency"],
        summary: "Versions of objects: ETags, revisions and concurrent changes",
        page: include_str!("../../../concurrency.md"),
        heading: "## Concurrent changes",
        key: Some("etag"),
    },
    OVERRIDES,
    Topic {
        name: "project-files",
        aliases: &[],
        summary: "Where each command looks for the project, its files and its lock",
        page: include_str!("../../../project-files.md"),
        heading: "# Project files",
        key: None,
    },
    Topic {
        name: "review-sheets",
        aliases: &[],
        summary: "The rows and phrases that `gen review` prints",
        page: include_str!("../../../review-sheets.md"),
        heading: "# Sheets",
        key: None,
    },
    Topic {
        name: "review-fixes",
        aliases: &[],
        summary: "Fixes to try before you give up on a fault",
        page: include_str!("../../../review-fixes.md"),
        heading: "# Fix a stubborn fault",
        key: None,
    },
    Topic {
        name: "mapping-requests",
        aliases: &[],
        summary: "Property paths, parameters, bodies, placeholders and ids",
        page: include_str!("../../../mapping-requests.md"),
        heading: "# Requests",
        key: None,
    },
    Topic {
        name: "mapping-attributes",
        aliases: &[],
        summary: "Spellings, types, undocumented properties and references",
        page: include_str!("../../../mapping-attributes.md"),
        heading: "# Attributes",
        key: None,
    },
    Topic {
        name: "live-values",
        aliases: &[],
        summary: "The rule for each obstacle of the live test, and fixtures",
        page: include_str!("../../../live-values.md"),
        heading: "# Give values to the live test",
        key: None,
    },
    Topic {
        name: "live-report",
        aliases: &[],
        summary: "The rarer lines of the live test's report",
        page: include_str!("../../../live-report.md"),
        heading: "# Read the live test's report",
        key: None,
    },
    Topic {
        name: "live-runs",
        aliases: &[],
        summary: "Saving requests, stale results, and the live test in CI",
        page: include_str!("../../../live-runs.md"),
        heading: "# Save requests, and repeat a live test",
        key: None,
    },
];

const OVERRIDES: Topic = Topic {
    name: "overrides",
    aliases: &["overrides.yaml"],
    summary: "Your own values and skips for `gen test`",
    page: include_str!("../../../overrides.md"),
    heading: "# Overrides",
    key: None,
};

/// The other kinds of subject.
const FORMS: [(&str, &str); 7] = [
    (
        "'SOME WORDS'",
        "The recipes, fixes and keys that best fit a symptom",
    ),
    (
        "overrides.KEY",
        "One key of the overrides, such as `overrides.needs`",
    ),
    (
        "KEY",
        "A mapping key with an example, such as `soft_delete` or `wait.field`",
    ),
    (
        "recipes.KEY",
        "The cookbook's recipes that use a mapping key",
    ),
    (
        "TYPE[.ATTRIBUTE]",
        "Why a type or an attribute of the project is as it is",
    ),
    ("CODE", "A diagnostic code, such as `G403`"),
    ("ID", "A question of the review, such as `state.unawaited`"),
];

const KEYS_PER_LINE: usize = 8;

struct Topic {
    name: &'static str,
    aliases: &'static [&'static str],
    summary: &'static str,
    page: &'static str,
    heading: &'static str,
    /// The mapping key whose help follows the section.
    key: Option<&'static str>,
}

impl Topic {
    /// The lines from the heading to the next one of its level or above.
    fn section(&self) -> Vec<&'static str> {
        let own_level = heading_level(self.heading).unwrap_or_default();
        let mut lines = Vec::new();
        let mut is_in_code = false;
        for line in self.page.lines().skip_while(|line| *line != self.heading) {
            is_in_code ^= line.starts_with("```");
            let begins_section =
                !is_in_code && heading_level(line).is_some_and(|level| level <= own_level);
            if begins_section && !lines.is_empty() {
                break;
            }
            lines.push(line);
        }
        lines
    }

    fn article(&self) -> Article {
        let mut text = format!("{}\n", self.section().join("\n").trim_end());
        if let Some(key) = self.key {
            text += &format!("\n{}", keys::as_text(key, &KeyHelp::of(key), false));
        }
        Article {
            topic: self.name.to_owned(),
            text,
        }
    }
}

fn heading_level(line: &str) -> Option<usize> {
    let title = line.trim_start_matches('#');
    let level = line.len() - title.len();
    (level > 0 && title.starts_with(' ')).then_some(level)
}

#[derive(Serialize)]
pub struct Article {
    pub topic: String,
    text: String,
}

impl fmt::Display for Article {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.text)
    }
}

pub fn article(subject: &str) -> Option<Article> {
    let subject = subject.to_ascii_lowercase();
    for topic in &TOPICS {
        if topic.name == subject || topic.aliases.contains(&subject.as_str()) {
            return Some(topic.article());
        }
    }
    match subject.split_once('.') {
        Some(("overrides" | "rules", path)) => override_key(path.rsplit('.').next()?),
        Some(_) => recipes(&subject),
        None => override_key(&subject),
    }
}

/// `recipes.wait`
fn recipes(subject: &str) -> Option<Article> {
    let key = subject.strip_prefix(keys::RECIPES)?;
    let meanings = KeyHelp::of(key);
    let none = || format!("No recipe uses `{key}`; `gen explain {key}` has an example.\n");
    (!meanings.is_empty()).then(|| Article {
        topic: subject.to_owned(),
        text: keys::recipes_text(&meanings).unwrap_or_else(none),
    })
}

/// The rows of the manual's tables that have the key, and the lines of its examples.
fn override_key(key: &str) -> Option<Article> {
    let (quoted, assigned) = (format!("`{key}`"), format!(" {key}: "));
    let (mut meanings, mut examples) = (String::new(), String::new());
    let mut is_in_code = false;
    for line in OVERRIDES.section() {
        is_in_code ^= line.starts_with("```");
        let cells = Vec::from_iter(line.split('|').map(str::trim));
        if let ["", names, meaning, ..] = cells[..]
            && names.contains(&quoted)
        {
            meanings += &format!("{names} (overrides): {meaning}.\n");
        } else if is_in_code && format!(" {line}").replace('{', " ").contains(&assigned) {
            examples += &format!("    {}\n", line.trim());
        }
    }
    if meanings.is_empty() {
        return None;
    }
    if !examples.is_empty() {
        meanings += &format!("\nExample:\n{examples}");
    }
    Some(Article {
        topic: format!("overrides.{key}"),
        text: meanings + "\n`gen explain overrides` describes the whole file.\n",
    })
}

/// What `gen explain` prints without a subject.
#[derive(Serialize)]
pub struct Index {
    topics: Vec<IndexEntry>,
    keys: Vec<&'static str>,
}

#[derive(Serialize)]
struct IndexEntry {
    topic: &'static str,
    summary: &'static str,
}

pub fn index() -> Index {
    let topics = TOPICS.map(|topic| (topic.name, topic.summary));
    let entries = topics.into_iter().chain(FORMS);
    Index {
        topics: entries
            .map(|(topic, summary)| IndexEntry { topic, summary })
            .collect(),
        keys: Vec::from_iter(BTreeSet::from_iter(KeyHelp::names())),
    }
}

impl fmt::Display for Index {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(out, "Topics of `gen explain TOPIC`:")?;
        for IndexEntry { topic, summary } in &self.topics {
            writeln!(out, "  {topic:20}{summary}")?;
        }
        writeln!(out, "\nMapping keys:")?;
        for keys in self.keys.chunks(KEYS_PER_LINE) {
            writeln!(out, "  {}", keys.join(" "))?;
        }
        Ok(())
    }
}
