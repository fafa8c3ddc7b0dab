//! Writes strings as YAML scalars for files that people edit, with quotes only where needed.

use super::visible_json;

/// For block style: plain where YAML 1.1 and 1.2 both read that as the same string.
pub fn scalar(text: &str) -> String {
    const KEYWORDS: [&str; 9] = ["true", "false", "null", "yes", "no", "on", "off", "y", "n"];
    let is_duration = text
        .strip_suffix(['s', 'm', 'h'])
        .is_some_and(|number| number.parse::<u32>().is_ok());
    let is_plain = (is_duration
        || text.starts_with(|first: char| first.is_ascii_alphabetic() || first == '/'))
        && text
            .chars()
            .all(|one| one.is_ascii_alphanumeric() || " /{}_-.,'()".contains(one))
        && !text.ends_with(' ')
        && !KEYWORDS.contains(&text.to_ascii_lowercase().as_str());
    if is_plain {
        text.to_owned()
    } else {
        quoted(text)
    }
}

/// For flow style, in which braces and commas have a meaning.
pub fn flow(text: &str) -> String {
    if text.contains(['{', '}', ',']) {
        quoted(text)
    } else {
        scalar(text)
    }
}

pub fn list<T: AsRef<str>>(texts: impl IntoIterator<Item = T>) -> String {
    let items: Vec<_> = texts.into_iter().map(|text| flow(text.as_ref())).collect();
    format!("[{}]", items.join(", "))
}

fn quoted(text: &str) -> String {
    visible_json(&serde_json::Value::from(text).to_string())
}
