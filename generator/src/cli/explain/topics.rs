//! `gen explain logins`: the subjects that are not one mapping key, each a section of the manual, and the list of all.

use super::keys;
use crate::cli::pages;
use crate::mapping::KeyHelp;
use serde::Serialize;
use std::collections::BTreeSet;
use std::fmt;

const TOPICS: [Topic; 17] = [
    Topic {
        name: "cookbook",
        aliases: &["review-fixes", "troubleshooting"],
        summary: "Every recipe and fix, by symptom",
        page: pages::COOKBOOK,
        heading: "# Cookbook",
        key: None,
    },
    Topic {
        name: "mapping-requests",
        aliases: &[],
        summary: "Bodies, placeholders, parameters, ids and property paths",
        page: pages::REQUESTS,
        heading: "# Requests",
        key: None,
    },
    Topic {
        name: "several-requests",
        aliases: &[],
        summary: "Follow-up requests, further reads, switched values and members",
        page: pages::SEVERAL_REQUESTS,
        heading: "# Several requests for one object",
        key: None,
    },
    Topic {
        name: "mapping-attributes",
        aliases: &[],
        summary: "Types, undocumented properties, collections, variants and rules",
        page: pages::ATTRIBUTES,
        heading: "# Attributes",
        key: None,
    },
    Topic {
        name: "default-labels",
        aliases: &[
            "default_labels",
            "default_tags",
            "ignore_labels",
            "ignore_tags",
        ],
        summary: "Labels that the provider block adds to all resources, or ignores",
        page: pages::PROVIDER,
        heading: "## Default labels",
        key: None,
    },
    Topic {
        name: "authentication",
        aliases: &[],
        summary: "Credentials, OAuth 2 and logins",
        page: pages::AUTHENTICATION,
        heading: "# Authenticate",
        key: None,
    },
    Topic {
        name: "logins",
        aliases: &["login", "session"],
        summary: "A token or a session from a login operation",
        page: pages::AUTHENTICATION,
        heading: "## Log in",
        key: Some("auth.call"),
    },
    Topic {
        name: "versions",
        aliases: &["version", "revision", "if-match", "concurrency"],
        summary: "Versions of objects: ETags, revisions and concurrent changes",
        page: pages::DRIFT,
        heading: "## Concurrent changes",
        key: Some("etag"),
    },
    Topic {
        name: "review-sheets",
        aliases: &[],
        summary: "The rows and phrases that `gen review` prints",
        page: pages::REVIEW,
        heading: "## Read a sheet",
        key: None,
    },
    OVERRIDES,
    Topic {
        name: "live-values",
        aliases: &[],
        summary: "The rule for each obstacle of the live test, and fixtures",
        page: pages::TEST,
        heading: "## Values for the live test",
        key: None,
    },
    Topic {
        name: "live-report",
        aliases: &[],
        summary: "The live test's checks and codes, and what `--fix` writes",
        page: pages::TEST,
        heading: "## The live test's report",
        key: None,
    },
    Topic {
        name: "live-runs",
        aliases: &[],
        summary: "Saving requests, stale results, and the live test in CI",
        page: pages::TEST,
        heading: "## Repeat a live test",
        key: None,
    },
    Topic {
        name: "projects",
        aliases: &["project", "project-files", "gen.project.yaml"],
        summary: "The files that all commands share",
        page: pages::FILES,
        heading: "# Projects and their files",
        key: None,
    },
    Topic {
        name: "lock-file",
        aliases: &["lock", "model.yaml"],
        summary: "What keeps the names and types of a released provider",
        page: pages::OVERVIEW,
        heading: "## The lock",
        key: None,
    },
    Topic {
        name: "upgrading",
        aliases: &[],
        summary: "What a newer `gen` keeps working, and the versions of Terraform",
        page: pages::VERSIONING,
        heading: "# Upgrading `gen`",
        key: None,
    },
    Topic {
        name: "limits",
        aliases: &[],
        summary: "What `gen`, its tests and its providers cannot do",
        page: pages::LIMITS,
        heading: "# Limits",
        key: None,
    },
];

const OVERRIDES: Topic = Topic {
    name: "overrides",
    aliases: &["overrides.yaml"],
    summary: "Your own values and skips for `gen test`",
    page: pages::OVERRIDES,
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
    fn section(&self) -> Vec<&'static str> {
        pages::section(self.page, self.heading)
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
