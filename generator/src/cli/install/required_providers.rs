//! Prints the provider's entry in a `required_providers` block, or writes it into the file of `gen install --out`.
//!
//! The parser gives byte ranges, and only the text there is replaced, so comments and layout stay.

use super::address::{Address, HOSTS};
use super::version::Version;
use crate::cli::whole_file;
use crate::files::Problem;
use hcl_edit::Span as _;
use hcl_edit::expr::{Expression, ObjectKey};
use hcl_edit::structure::{Attribute, Block, Body};
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};
use tfsdk_conventions::collections::OrderBy;

/// The first line that earlier releases of `gen` wrote, when they replaced the whole file.
const FORMER_HEADER: &str = "# Written by `gen install`, which replaces this file.";
const BYTE_ORDER_MARK: char = '\u{feff}';

pub struct Entry<'a> {
    /// The local name.
    pub name: &'a str,
    pub address: &'a Address,
    pub constraint: String,
}

impl Entry<'_> {
    /// The whole `terraform` block.
    pub fn block(&self) -> String {
        format!(
            "terraform {{\n{}}}\n",
            indented(&self.required_providers(), "  ")
        )
    }

    fn required_providers(&self) -> String {
        format!(
            "required_providers {{\n{}}}\n",
            indented(&self.assignment(), "  ")
        )
    }

    fn assignment(&self) -> String {
        format!("{} = {}\n", self.name, self.object())
    }

    fn object(&self) -> String {
        format!(
            "{{\n  source  = \"{}\"\n  version = \"{}\"\n}}",
            self.address, self.constraint
        )
    }
}

/// A `.tf` file, which need not exist yet.
#[derive(Clone)]
pub struct Requirements {
    pub path: PathBuf,
    text: String,
}

/// A place in the text, and what replaces it.
type Edit = (Range<usize>, String);

impl Requirements {
    pub fn read(path: &Path) -> Result<Self, Problem> {
        let problem = |what: String| {
            Problem {
            sentence: format!("`{}` {what}", path.display()),
            help: "correct it or resolve its merge conflict, name another `.tf` file with `--out`, or omit that and copy the printed block; nothing was installed".to_owned(),
        }
        };
        if is_json(path) {
            return Err(problem(
                "is JSON, and `--out` writes the native syntax".to_owned(),
            ));
        }
        let text = match path.exists() {
            true => fs::read_to_string(path)
                .map_err(|error| problem(format!("cannot be read: {error}")))?,
            false => String::new(),
        };
        let file = Self {
            path: path.to_owned(),
            text,
        };
        let body = file.body().map_err(|error| {
            problem(format!(
                "is not valid HCL at line {}: {}",
                error.location().line(),
                error.message()
            ))
        })?;
        match required_providers(&body)
            .is_none()
            .then(|| other_file(path))
            .flatten()
        {
            None => Ok(file),
            Some(other) => Err(Problem {
                sentence: format!(
                    "a module may have one `required_providers` block, and `{}` has it",
                    other.display()
                ),
                help: match is_json(&other) {
                    true => "omit `--out`, and copy the printed entry into that file".to_owned(),
                    false => format!(
                        "pass `--out {}`; its other entries stay as they are",
                        other.display()
                    ),
                },
            }),
        }
    }

    fn content(&self) -> &str {
        self.text.trim_start_matches(BYTE_ORDER_MARK)
    }

    fn body(&self) -> Result<Body, hcl_edit::parser::Error> {
        hcl_edit::parser::parse_body(self.content())
    }

    /// The version that the entry with this source requires at least.
    pub fn least_version(&self, address: &Address) -> Option<Version> {
        let body = self.body().ok()?;
        let mut entries = required_providers(&body)?.body.attributes();
        let existing = entries.find(|entry| has_source(entry, address))?;
        Version::least_of(member(existing, "version")?.as_str()?)
    }

    /// The file's text with `entry` added or updated; `None` if nothing changes. An entry with another source is
    /// replaced only if that is a placeholder or `is_ours` says that `gen` installed it.
    pub fn with(
        &self,
        entry: &Entry<'_>,
        is_ours: impl Fn(&Address) -> bool,
    ) -> Result<Option<String>, Problem> {
        let body = self.body().map_err(|error| Problem::bug(error.message()))?;
        let mut text = self.content().to_owned();
        let mut edits = match (
            required_providers(&body),
            body.get_blocks("terraform").next(),
        ) {
            (Some(block), _) => {
                let by_source = block
                    .body
                    .attributes()
                    .find(|one| has_source(one, entry.address));
                match block.body.get_attribute(entry.name).or(by_source) {
                    Some(existing) => self.replacement(existing, entry, is_ours)?,
                    None => insertion(&text, block, &entry.assignment()),
                }
            }
            (None, Some(terraform)) => insertion(&text, terraform, &entry.required_providers()),
            (None, None) => {
                let gap = if text.trim().is_empty() { "" } else { "\n\n" };
                vec![(
                    text.trim_end().len()..text.len(),
                    format!("{gap}{}", entry.block()),
                )]
            }
        };
        edits.order_by_key(|(place, _)| std::cmp::Reverse(place.start));
        let line_end = if text.contains("\r\n") { "\r\n" } else { "\n" };
        for (place, new) in edits {
            text.replace_range(place, &new.replace('\n', line_end));
        }
        if text == self.content() {
            return Ok(None);
        }
        let text = text
            .strip_prefix(FORMER_HEADER)
            .map_or(&*text, str::trim_start);
        let mark = &self.text[..self.text.len() - self.content().len()];
        Ok(Some(format!("{mark}{text}")))
    }

    fn replacement(
        &self,
        existing: &Attribute,
        entry: &Entry<'_>,
        is_ours: impl Fn(&Address) -> bool,
    ) -> Result<Vec<Edit>, Problem> {
        let (source, text) = (member(existing, "source"), self.content());
        let is_same = has_source(existing, entry.address);
        if let Some(other) = source.and_then(Expression::as_str).filter(|_| !is_same)
            && !Address::parse(other).is_ok_and(|other| other.is_placeholder() || is_ours(&other))
        {
            return Err(Problem {
                sentence: format!("`{}` has another provider called `{}`: `{other}`", self.path.display(), entry.name),
                help: "remove that entry, or give this provider another name with `--name`; nothing was installed".to_owned(),
            });
        }
        let place = |value: &Expression| value.span().unwrap_or_default();
        let Some(source) = source else {
            return Ok(with_source(text, existing, entry));
        };
        let mut edits =
            Vec::from_iter((!is_same).then(|| (place(source), format!("\"{}\"", entry.address))));
        edits.push(match member(existing, "version") {
            Some(version) => (place(version), format!("\"{}\"", entry.constraint)),
            None => added_version(text, place(source).end, &entry.constraint),
        });
        Ok(edits)
    }

    /// Writes the entry into the file as it is now, which may have changed during the install.
    pub fn write(
        &self,
        entry: &Entry<'_>,
        is_ours: impl Fn(&Address) -> bool,
    ) -> Result<(), Problem> {
        let _turn = whole_file::take_turn(&self.path);
        let Some(text) = Self::read(&self.path)?.with(entry, is_ours)? else {
            return Ok(());
        };
        whole_file::write(&self.path, text).map_err(|why| Problem {
            sentence: format!("the provider is installed, but {why}"),
            help: "check its folder and permissions, or omit `--out`".to_owned(),
        })
    }
}

/// The edits that add `source` to an entry that has only a version, or is an object with `configuration_aliases`.
fn with_source(text: &str, existing: &Attribute, entry: &Entry<'_>) -> Vec<Edit> {
    let (place, version) = (
        existing.value.span().unwrap_or_default(),
        member(existing, "version"),
    );
    let indent = indent_at(text, existing.span().unwrap_or_default().start);
    let members = existing.value.as_object().map_or(0, |object| object.len());
    if members <= usize::from(version.is_some()) {
        return vec![(place, indented(&entry.object(), indent).trim().to_owned())];
    }
    let constraint = format!("\"{}\"", entry.constraint);
    let mut added = vec![format!("source = \"{}\"", entry.address)];
    added.extend(version.is_none().then(|| format!("version = {constraint}")));
    let added = added
        .iter()
        .map(|line| match text[place.clone()].contains('\n') {
            true => format!("\n{indent}  {line}"),
            false => format!(" {line},"),
        });
    let (mut added, start) = (String::from_iter(added), place.start + 1);
    if added.starts_with('\n')
        && !text[start..]
            .trim_start_matches([' ', '\t', '\r'])
            .starts_with('\n')
    {
        added += &format!("\n{indent} ");
    }
    let version = version.map(|one| (one.span().unwrap_or_default(), constraint));
    [(start..start, added)].into_iter().chain(version).collect()
}

/// The edit that adds `version` after the source, which ends at byte `end`.
fn added_version(text: &str, end: usize, constraint: &str) -> Edit {
    let rest = text[end..].lines().next().unwrap_or_default();
    let after = rest.trim_start().trim_start_matches(',').trim_start();
    match after.is_empty() || after.starts_with('#') || after.starts_with("//") {
        true => (
            end + rest.len()..end + rest.len(),
            format!("\n{}version = \"{constraint}\"", indent_at(text, end)),
        ),
        false => (end..end, format!(", version = \"{constraint}\"")),
    }
}

/// Adds `lines` at the end of a block. A block on one line is spread over several.
fn insertion(text: &str, block: &Block, lines: &str) -> Vec<Edit> {
    let span = block.span().unwrap_or_default();
    let close = text[..span.end].rfind('}').unwrap_or(span.end);
    let outer = indent_at(text, span.start);
    let first = block.body.iter().next().and_then(|one| one.span());
    let is_one_line = block.body.prefer_oneline() || !text[span.start..close].contains('\n');
    let inner = match &first {
        Some(first) if !is_one_line => indent_at(text, first.start).to_owned(),
        _ => format!("{outer}  "),
    };
    let end = text[..close].trim_end().len();
    let mut edits = vec![(end..close, format!("\n{}{outer}", indented(lines, &inner)))];
    if let Some(first) = first.filter(|_| is_one_line) {
        edits.push((
            text[..first.start].trim_end().len()..first.start,
            format!("\n{inner}"),
        ));
    }
    edits
}

fn required_providers(body: &Body) -> Option<&Block> {
    let mut settings = body.get_blocks("terraform");
    settings.find_map(|block| block.body.get_blocks("required_providers").next())
}

fn member<'a>(entry: &'a Attribute, name: &str) -> Option<&'a Expression> {
    let is_it = |key: &ObjectKey| match key {
        ObjectKey::Ident(ident) => ident.as_str() == name,
        ObjectKey::Expression(other) => other.as_str() == Some(name),
    };
    let (_, value) = entry
        .value
        .as_object()?
        .iter()
        .find(|(key, _)| is_it(key))?;
    Some(value.expr())
}

fn has_source(entry: &Attribute, address: &Address) -> bool {
    let source = member(entry, "source")
        .and_then(Expression::as_str)
        .unwrap_or_default()
        .to_ascii_lowercase();
    let without_host = |source: &str| {
        let mut short = HOSTS
            .iter()
            .filter_map(|host| source.strip_prefix(host)?.strip_prefix('/'));
        short.next().map(str::to_owned)
    };
    let wanted = address.to_string();
    source == wanted
        || without_host(&source) == Some(wanted.clone())
        || without_host(&wanted) == Some(source)
}

/// Another file of the module with a `required_providers` block. An override file may repeat it, and a hidden one is not read.
fn other_file(path: &Path) -> Option<PathBuf> {
    let is_main = |path: &Path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let name = name.strip_suffix(".json").unwrap_or(&name);
        let stem = name.strip_suffix(".tf").or(name.strip_suffix(".tofu"));
        !name.starts_with('.')
            && stem.is_some_and(|stem| stem != "override" && !stem.ends_with("_override"))
    };
    let folder = path.parent().filter(|one| !one.as_os_str().is_empty());
    let entries = fs::read_dir(folder.unwrap_or(Path::new(".")))
        .ok()
        .filter(|_| is_main(path))?;
    let others = entries
        .flatten()
        .map(|entry| path.with_file_name(entry.file_name()));
    let has_block = |other: &PathBuf| {
        let text = fs::read_to_string(other)
            .ok()
            .filter(|text| text.contains("required_providers"));
        if is_json(other) {
            return text.is_some_and(|text| text.contains("\"required_providers\""));
        }
        let body = text.and_then(|text| {
            hcl_edit::parser::parse_body(text.trim_start_matches(BYTE_ORDER_MARK)).ok()
        });
        body.is_some_and(|body| required_providers(&body).is_some())
    };
    others
        .filter(|other| is_main(other) && other != path)
        .filter(has_block)
        .min()
}

fn is_json(path: &Path) -> bool {
    path.extension().is_some_and(|one| one == "json")
}

/// The white space that begins the line of this place.
fn indent_at(text: &str, place: usize) -> &str {
    let line = &text[text[..place].rfind('\n').map_or(0, |end| end + 1)..place];
    &line[..line.len() - line.trim_start().len()]
}

fn indented(lines: &str, indent: &str) -> String {
    lines
        .lines()
        .map(|line| format!("{indent}{line}\n"))
        .collect()
}

#[cfg(test)]
mod tests;
