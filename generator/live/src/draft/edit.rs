//! Adds entries to the text of a mapping. Comments and existing values stay as they are.

use super::yaml::{self, flow};
use gen_lower::report::one_line;
use gen_model::source::{self, quote};
use serde_json::{Value as Json, json};
use std::ops::Range;
use tfsdk_conventions::suggestion::Suggestion;

/// The last key of an addition to a list.
const ITEM: &str = "-";

/// One entry to add: its keys from the mapping's root, its value, and the reason, which becomes a comment.
#[derive(Clone, Debug, PartialEq)]
pub struct Addition {
    pub keys: Vec<String>,
    pub value: Json,

    pub evidence: String,
}

impl Addition {
    pub fn suggestion(&self) -> Suggestion {
        let value = yaml::suggested(&nested(&self.keys[1..], &self.value));
        Suggestion::at::<&str>([]).set(&self.keys[0], value)
    }

    fn comment(&self) -> String {
        format!("# live: {}", one_line(&self.evidence))
    }
}

fn nested(keys: &[String], value: &Json) -> Json {
    let wrap = |value, key: &String| {
        if key == ITEM {
            json!([value])
        } else {
            json!({key: value})
        }
    };
    keys.iter().rev().fold(value.clone(), wrap)
}

/// The key that a plain string at `keys` abbreviates: `read: GET /x` means `read: {call: GET /x}`.
fn shorthand(keys: &[String]) -> Option<&'static str> {
    match keys {
        [section, _] if section == "resources" => Some("at"),
        [_, _, key] if ["create", "read", "update", "delete", "list"].contains(&key.as_str()) => {
            Some("call")
        }
        _ => None,
    }
}

pub fn parse(text: &str) -> Option<Json> {
    match text.lines().any(is_content) {
        true => source::from_yaml(text).ok(),
        false => Some(Json::Null),
    }
}

/// Returns the mapping with the additions. `None` if a key has a value already, or the edit would change anything else,
/// as it would below a YAML anchor.
pub fn apply(mapping: &str, additions: &[Addition]) -> Option<String> {
    let mut text = mapping.replace("\r\n", "\n");
    if !text.is_empty() && !text.ends_with('\n') {
        text.push('\n');
    }
    let mut expected = parse(&text)?;
    for addition in additions {
        let slot = value_slot(&mut expected, addition).filter(|slot| slot.is_null())?;
        *slot = addition.value.clone();
        let whole = 0..text.len();
        insert_in_block(&mut text, whole, 0, addition, 0)?;
    }
    (parse(&text)? == expected).then(|| {
        if mapping.contains("\r\n") {
            text.replace('\n', "\r\n")
        } else {
            text
        }
    })
}

/// The additions as one line.
pub fn line(additions: &[Addition]) -> String {
    let all = overrule("", additions)
        .and_then(|text| parse(&text))
        .unwrap_or_default();
    let all = all.as_object().into_iter().flatten();
    let line = all.fold(Suggestion::at::<&str>([]), |line, (key, value)| {
        line.set(key, yaml::suggested(value))
    });
    line.line()
}

/// The mapping as JSON, with the additions in place of the values that it has.
pub fn overrule(mapping: &str, additions: &[Addition]) -> Option<String> {
    let mut all = parse(mapping)?;
    for addition in additions {
        *value_slot(&mut all, addition)? = addition.value.clone();
    }
    Some(all.to_string())
}

/// The value at the addition's keys, created as null if it is missing.
fn value_slot<'a>(mut value: &'a mut Json, addition: &Addition) -> Option<&'a mut Json> {
    for (depth, key) in addition.keys.iter().enumerate() {
        match &*value {
            Json::Null => *value = if key == ITEM { json!([]) } else { json!({}) },
            Json::String(_) => *value = json!({shorthand(&addition.keys[..depth])?: value.take()}),
            _ => {}
        }
        value = if key == ITEM {
            let all = value.as_array_mut()?;
            all.push(Json::Null);
            all.last_mut()?
        } else {
            value.as_object_mut()?.entry(key).or_insert(Json::Null)
        };
    }
    Some(value)
}

fn is_content(line: &str) -> bool {
    let line = line.trim();
    !line.is_empty() && !line.starts_with('#') && line != "---"
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

/// Adds the keys from `depth` on to the block in `range`, which is indented by `indent` if it is empty.
fn insert_in_block(
    text: &mut String,
    range: Range<usize>,
    indent: usize,
    addition: &Addition,
    depth: usize,
) -> Option<()> {
    let mut offset = range.start;
    let lines = text[range.clone()].split_inclusive('\n').map(|line| {
        offset += line.len();
        (offset - line.len(), line.to_owned())
    });
    let lines: Vec<_> = lines.filter(|(_, line)| is_content(line)).collect();
    let indent = lines.first().map_or(indent, |(_, line)| indentation(line));
    if let Some((start, _)) = lines
        .first()
        .filter(|(_, line)| line.trim_start().starts_with('{'))
    {
        return insert_in_flow_line(text, *start, start + indent, addition, depth);
    }
    let is_entry = |line: &str| indentation(line) == indent && !line.trim_start().starts_with('-');
    let wanted = addition.keys.get(depth)?;
    let found = lines.iter().position(|(_, line)| {
        is_entry(line) && yaml::key(line).is_some_and(|(key, _)| key == wanted)
    });
    let Some(index) = found else {
        let end = lines
            .last()
            .map_or(range.end, |(start, line)| start + line.len());
        // Comments that are indented further belong to the last entry.
        let trailing = text[end..].split_inclusive('\n');
        let trailing = trailing
            .take_while(|line| line.trim_start().starts_with('#') && indentation(line) > indent);
        let end = end + trailing.map(str::len).sum::<usize>();
        text.insert_str(end, &block(addition, depth, indent));
        return Some(());
    };
    let (start, line) = &lines[index];
    let colon = yaml::key(line)?.1;
    let value = yaml::before_comment(line[colon..].trim_end());
    let value_start = start + colon + indentation(value);
    let children = start + line.len();
    match value.trim() {
        "" => {
            let inner = lines[index + 1..]
                .iter()
                .take_while(|(_, line)| !is_entry(line));
            let end = inner
                .last()
                .map_or(children, |(start, line)| start + line.len());
            insert_in_block(text, children..end, indent + 2, addition, depth + 1)
        }
        flow if flow.starts_with(['{', '[']) => {
            insert_in_flow_line(text, *start, value_start, addition, depth + 1)
        }
        scalar => {
            let long = format!(
                "{:1$}{2}: {scalar}\n",
                "",
                indent + 2,
                shorthand(&addition.keys[..=depth])?
            );
            text.insert_str(children, &(long + &block(addition, depth + 1, indent + 2)));
            text.replace_range(start + colon..start + colon + value.trim_end().len(), "");
            Some(())
        }
    }
}

fn block(addition: &Addition, depth: usize, indent: usize) -> String {
    let lines = addition.keys[depth..]
        .iter()
        .enumerate()
        .map(|(level, key)| {
            let start = if key == ITEM {
                key.clone()
            } else {
                format!("{}:", quote::scalar(key))
            };
            format!("{:1$}{start}", "", indent + 2 * level)
        });
    let comment = addition.comment();
    format!(
        "{} {}  {comment}\n",
        lines.collect::<Vec<_>>().join("\n"),
        flow(&addition.value)
    )
}

/// The evidence goes above the line, which may have a comment of its own.
fn insert_in_flow_line(
    text: &mut String,
    line: usize,
    open: usize,
    addition: &Addition,
    depth: usize,
) -> Option<()> {
    insert_in_flow(text, open, addition, depth)?;
    let comment = addition.comment();
    if !text[..line].trim_end().ends_with(&comment) {
        let indent = indentation(&text[line..]);
        text.insert_str(line, &format!("{:indent$}{comment}\n", ""));
    }
    Some(())
}

/// Adds the keys from `depth` on to the flow-style map or list whose bracket is at the offset `open`.
fn insert_in_flow(text: &mut String, open: usize, addition: &Addition, depth: usize) -> Option<()> {
    let entries = yaml::entries(&text[open..])?;
    let wanted = addition.keys.get(depth)?;
    for entry in entries
        .iter()
        .map(|range| open + range.start..open + range.end)
    {
        let Some((_, colon)) = yaml::key(&text[entry.clone()]).filter(|(key, _)| key == wanted)
        else {
            continue;
        };
        let value = &text[entry.start + colon..entry.end];
        let (start, value) = (
            entry.start + colon + indentation(value),
            value.trim().to_owned(),
        );
        if !value.starts_with(['{', '[']) {
            let long = format!("{{{}: {value}}}", shorthand(&addition.keys[..=depth])?);
            text.replace_range(start..start + value.len(), &long);
        }
        return insert_in_flow(text, start, addition, depth + 1);
    }
    let value = flow(&nested(&addition.keys[depth + 1..], &addition.value));
    let entry = if wanted == ITEM {
        value
    } else {
        format!("{}: {value}", quote::flow(wanted))
    };
    let inside = text[open + 1..open + entries.last()?.end].trim_end();
    match inside {
        "" => text.insert_str(open + 1, &entry),
        // The end of a longer map may lie in a comment.
        _ if inside.contains('\n') || inside.ends_with(',') => {
            text.insert_str(open + 1, &format!("{entry}, "))
        }
        _ => text.insert_str(open + 1 + inside.len(), &format!(", {entry}")),
    }
    Some(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn added(mapping: &str, keys: &str) -> Option<String> {
        let keys = keys.split(' ').map(str::to_owned).collect();
        apply(
            mapping,
            &[Addition {
                keys,
                value: "full".into(),
                evidence: "seen\nhere".to_owned(),
            }],
        )
    }

    #[test]
    fn entries_are_added_in_the_style_that_surrounds_them() {
        let keys = "resources pet update body";
        for (before, after) in [
            (
                "",
                "resources:\n  pet:\n    update:\n      body: full  # live: seen here\n",
            ),
            (
                "resources:\n    pet: /pets  # mine\n# end\nignore: [a]",
                "resources:\n    pet:  # mine\n      at: /pets\n      update:\n        body: full  # live: seen here\n# end\nignore: [a]\n",
            ),
            (
                "resources:\n  pet: {at: \"/a/{b}\", update: PUT /x} # it's mine\n",
                "resources:\n  # live: seen here\n  pet: {at: \"/a/{b}\", update: {call: PUT /x, body: full}} # it's mine\n",
            ),
            (
                "{resources: {}}\r\n",
                "# live: seen here\r\n{resources: {pet: {update: {body: full}}}}\r\n",
            ),
        ] {
            assert_eq!(added(before, keys).as_deref(), Some(after));
        }
        assert_eq!(
            added("a:\n  b: c\n  # d: e\n# end\n", "f").as_deref(),
            Some("a:\n  b: c\n  # d: e\nf: full  # live: seen here\n# end\n")
        );
        assert_eq!(
            added("rules:\n- a\nb: c\n", "rules -").as_deref(),
            Some("rules:\n- a\n- full  # live: seen here\nb: c\n")
        );
    }

    #[test]
    fn existing_values_and_anchors_are_left_alone() {
        let keys = "resources pet update body";
        assert_eq!(
            added("resources: {pet: {update: {body: echo}}}", keys),
            None
        );
        assert_eq!(
            added("resources:\n  pet: &all {lock: a}\n  cat: *all\n", keys),
            None
        );
    }
}
