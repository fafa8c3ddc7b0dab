//! Prints HCL, laid out as `terraform fmt` does, for examples and for `gen import`.

use crate::source::is_invisible;

/// A longer list gets a line for each element.
const LIST_WIDTH: usize = 72;

/// `text` as a string literal on one line, in which nothing is interpolated.
pub fn quoted(text: &str) -> String {
    let mut quoted = String::from("\"");
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        match letter {
            '"' | '\\' => quoted.extend(['\\', letter]),
            '\n' => quoted.push_str("\\n"),
            '\r' => quoted.push_str("\\r"),
            '\t' => quoted.push_str("\\t"),
            '$' | '%' if letters.peek() == Some(&'{') => quoted.extend([letter, letter]),
            letter if is_invisible(letter) => {
                quoted.push_str(&format!("\\U{:08x}", u32::from(letter)));
            }
            letter => quoted.push(letter),
        }
    }
    quoted + "\""
}

pub fn list(elements: impl Iterator<Item = String>) -> String {
    let elements = Vec::from_iter(elements);
    let line = elements.join(", ");
    match line.len() > LIST_WIDTH || line.contains('\n') {
        true => format!("[\n{}]", indented(&(elements.join(",\n") + ","))),
        false => format!("[{line}]"),
    }
}

pub fn object<'a>(members: impl Iterator<Item = (&'a String, String)>) -> String {
    braces(&assignments(
        members.map(|(name, value)| (key(name), value)),
    ))
}

/// The key of an object or map: quoted unless it is a plain name.
pub fn key(name: &str) -> String {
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
    let (short, separate): (Vec<_>, Vec<_>) = all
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
    for (name, value) in &separate {
        paragraph(&mut text, &format!("{} = {value}\n", name.as_ref()));
    }
    text
}

/// Appends `lines` after an empty line.
pub fn paragraph(text: &mut String, lines: &str) {
    if !text.is_empty() {
        text.push('\n');
    }
    text.push_str(lines.trim_end());
    text.push('\n');
}

pub fn block(header: &str, body: &str) -> String {
    format!("{header} {}", braces(body))
}

pub fn braces(body: &str) -> String {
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
