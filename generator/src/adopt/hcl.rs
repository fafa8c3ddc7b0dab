//! Expressions of the Terraform language, laid out as `terraform fmt` does.

use serde_json::Value as Json;
use tfsdk::address::InstanceKey;
use tfsdk_testing::value::{Value, dynamic_from_json, to_json};

/// A longer list gets a line for each element.
const LIST_WIDTH: usize = 72;

pub type Members = Vec<(String, Expression)>;

#[derive(Clone)]
pub enum Expression {
    /// Source text, and what it evaluates to.
    Atom(String, Json),
    List(Vec<Expression>),
    Object(Members),
}

/// `text` as a string literal on one line, in which nothing is interpolated.
pub fn quoted(text: &str) -> String {
    let index = InstanceKey::Text(text.to_owned()).to_string();
    index[1..index.len() - 1].to_owned()
}

impl Expression {
    pub fn of(value: &Value) -> Self {
        match value {
            Value::Null | Value::Unknown(_) => Self::Atom("null".to_owned(), Json::Null),
            Value::Bool(truth) => Self::Atom(truth.to_string(), Json::Bool(*truth)),
            Value::Number(_) => {
                Self::Atom(value.to_string(), tfsdk_testing::number(&value.to_string()))
            }
            Value::String(text) => Self::Atom(quoted(text), text.as_str().into()),
            Value::List(all) | Value::Set(all) => Self::List(all.iter().map(Self::of).collect()),
            Value::Map(all) | Value::Object(all) => Self::Object(
                all.iter()
                    .map(|(key, one)| (key.clone(), Self::of(one)))
                    .collect(),
            ),
            Value::Dynamic(inner) => Self::of(&inner.1),
        }
    }

    /// A call of `jsonencode`, if that gives exactly `text`.
    pub fn encoded(text: &str) -> Option<Self> {
        // Terraform has escapes of its own for these.
        if text.contains(['<', '>', '&', '\\', '\u{2028}', '\u{2029}']) {
            return None;
        }
        let (_, value) = dynamic_from_json(&serde_json::from_str(text).ok()?).ok()?;
        let call = format!("jsonencode({})", Self::of(&value).text());
        (to_json(&value) == text).then(|| Self::Atom(call, text.into()))
    }

    /// What it evaluates to, as the harness takes a configuration.
    pub fn value(&self) -> Json {
        match self {
            Self::Atom(_, value) => value.clone(),
            Self::List(all) => all.iter().map(Self::value).collect(),
            Self::Object(all) => all
                .iter()
                .map(|(key, one)| (key.clone(), one.value()))
                .collect(),
        }
    }

    pub fn text(&self) -> String {
        match self {
            Self::Atom(text, _) => text.clone(),
            Self::List(all) => {
                let elements: Vec<_> = all.iter().map(Self::text).collect();
                let line = elements.join(", ");
                match line.len() > LIST_WIDTH || line.contains('\n') {
                    true => format!("[\n{}]", indented(&(elements.join(",\n") + ","))),
                    false => format!("[{line}]"),
                }
            }
            Self::Object(all) => braces(&assignments(
                all.iter().map(|(name, one)| (key(name), one.text())),
            )),
        }
    }
}

fn key(name: &str) -> String {
    let is_plain = name.starts_with(|one: char| one.is_ascii_alphabetic())
        && name
            .chars()
            .all(|one| one.is_ascii_alphanumeric() || one == '_')
        && !["for", "null", "true", "false"].contains(&name);
    if is_plain {
        name.to_owned()
    } else {
        quoted(name)
    }
}

/// Lines of `name = value`: first those of one line, aligned, then a paragraph for each other.
pub fn assignments(all: impl IntoIterator<Item = (impl AsRef<str>, String)>) -> String {
    // Terraform aligns by grapheme clusters. A name that stands alone needs no counting.
    let (short, apart): (Vec<_>, Vec<_>) = all
        .into_iter()
        .partition(|(name, value)| name.as_ref().is_ascii() && !value.contains('\n'));
    let width = short
        .iter()
        .map(|(name, _)| name.as_ref().len())
        .max()
        .unwrap_or(0);
    let mut text = String::new();
    for (name, value) in &short {
        let name = name.as_ref();
        text += &format!("{name}{} = {value}\n", " ".repeat(width - name.len()));
    }
    for (name, value) in &apart {
        paragraph(&mut text, &format!("{} = {value}\n", name.as_ref()));
    }
    text
}

/// Appends `lines` after an empty line.
pub fn paragraph(text: &mut String, lines: &str) {
    if !text.is_empty() {
        text.push('\n');
    }
    text.push_str(lines);
}

pub fn block(header: &str, body: &str) -> String {
    format!("{header} {}\n", braces(body))
}

fn braces(body: &str) -> String {
    match body {
        "" => "{}".to_owned(),
        body => format!("{{\n{}}}", indented(body)),
    }
}

fn indented(text: &str) -> String {
    let line = |line| match line {
        "" => "\n".to_owned(),
        line => format!("  {line}\n"),
    };
    text.lines().map(line).collect()
}
