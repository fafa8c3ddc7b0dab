//! Converts JSON with comments, trailing commas and pasted Unicode spaces into standard JSON.

use super::spaces::is_unusual;
use granit_parser::ScalarStyle;

/// The text with all of these replaced by spaces, so that lines and columns stay.
pub fn to_json(text: &str) -> String {
    let mut json = String::with_capacity(text.len());
    let mut rest = text;
    let mut comma = None;
    while let Some(first) = rest.chars().next() {
        let is_space = first.is_ascii_whitespace() || is_unusual(first);
        if let Some(length) = comment_length(rest).or(is_space.then(|| first.len_utf8())) {
            let blank = |c: char| if c.is_ascii_whitespace() { c } else { ' ' };
            json.extend(rest[..length].chars().map(blank));
            rest = &rest[length..];
            continue;
        }
        if let (Some(offset), '}' | ']') = (comma, first) {
            json.replace_range(offset..=offset, " ");
        }
        comma = (first == ',').then_some(json.len());
        let length = match first {
            '"' => super::digits::after_string(rest.as_bytes(), 1).min(rest.len()),
            _ => first.len_utf8(),
        };
        json.push_str(&rest[..length]);
        rest = &rest[length..];
    }
    json
}

/// Whether the first token opens an object or a list.
pub fn looks_like_json(mut text: &str) -> bool {
    loop {
        text = text.trim_start_matches(|c: char| c.is_whitespace() || is_unusual(c));
        match comment_length(text) {
            Some(length) => text = &text[length..],
            None => return text.starts_with(['{', '[']),
        }
    }
}

fn comment_length(text: &str) -> Option<usize> {
    match text.as_bytes() {
        [b'/', b'/', ..] => Some(text.find(['\r', '\n']).unwrap_or(text.len())),
        [b'/', b'*', ..] => Some(text[2..].find("*/").map_or(text.len(), |end| end + 4)),
        _ => None,
    }
}

/// Whether a YAML parser would take a comment or a stray quote for part of a key or a value.
pub fn is_misread_as_yaml(text: &str) -> bool {
    super::yaml::events(text)
        .map_while(Result::ok)
        .any(|(event, _)| {
            let Some((plain, ScalarStyle::Plain { .. })) = event.scalar() else {
                return false;
            };
            let has_comment = plain
                .split(' ')
                .take(2)
                .any(|word| comment_length(word).is_some());
            match plain.contains(' ') {
                true => has_comment && !plain.starts_with(char::is_uppercase),
                false => {
                    plain.ends_with(['"', '“', '”'])
                        || plain.starts_with("/*") && plain.contains("*/")
                }
            }
        })
}
