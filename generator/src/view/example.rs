//! Example configurations: the smallest block that is valid, as `terraform fmt` leaves it.

use super::prose::hcl;
use super::sample::{Member, Sample, members};
use crate::model;

/// A name with the lines of its value, if a valid one was found.
pub type Argument = (String, Option<Vec<String>>);

/// Requires and configures the provider. It has no version, which only a release knows.
pub fn provider(provider: &model::Provider) -> String {
    let (name, source) = (&provider.name, hcl(&provider.registry));
    let default = &provider.endpoint.default;
    let endpoint = (default.is_empty() || default.starts_with('/'))
        .then(|| "  endpoint = \"https://api.example.com\"".to_owned());
    let block = block(&format!("provider {}", hcl(name)), endpoint.as_slice());
    format!(
        "terraform {{\n  required_providers {{\n    {name} = {{\n      source = {source}\n    }}\n  }}\n}}\n\n{block}"
    )
}

/// A top-level block around lines that are indented already.
pub fn block(head: &str, lines: &[String]) -> String {
    match lines {
        [] => format!("{head} {{}}"),
        _ => format!("{head} {{\n{}\n}}", lines.join("\n")),
    }
}

/// The smallest valid block of a query.
pub fn list(provider: &str, type_name: &str, arguments: &model::AttributeMap) -> String {
    let start = format!(
        "list {} \"example\" {{\n  provider = {provider}\n",
        hcl(type_name)
    );
    let lines = align(&self::arguments(arguments, 2), 2);
    if lines.is_empty() {
        return start + "}";
    }
    format!("{start}\n  config {{\n{}\n  }}\n}}", lines.join("\n"))
}

/// The arguments of the smallest valid block.
pub fn arguments(attributes: &model::AttributeMap, depth: usize) -> Vec<Argument> {
    spelled(&members(attributes, 0), depth)
}

fn spelled(members: &[Member], depth: usize) -> Vec<Argument> {
    let arguments = members.iter().map(|member| {
        let lines = member.value.as_ref().map(|sample| value(sample, depth));
        (member.name.clone(), lines)
    });
    arguments.collect()
}

/// The lines of arguments; `=` stands in one column where values of one line follow each other.
pub fn align(values: &[Argument], depth: usize) -> Vec<String> {
    let indent = "  ".repeat(depth);
    let mut lines = Vec::new();
    let mut index = 0;
    while index < values.len() {
        let run: Vec<_> = values[index..]
            .iter()
            .map_while(|(name, value)| match value.as_deref() {
                Some([line]) => Some((name, line)),
                _ => None,
            })
            .collect();
        let width = run.iter().map(|(name, _)| name.len()).max().unwrap_or(0);
        for (name, line) in &run {
            lines.push(format!("{indent}{name:width$} = {line}"));
        }
        index += run.len();
        match values.get(index) {
            Some((name, Some(value))) => {
                lines.push(format!("{indent}{name} = {}", value[0]));
                lines.extend(value[1..].iter().cloned());
            }
            Some((name, None)) => {
                lines.push(format!(
                    "{indent}# {name} is needed, with a value of your own"
                ));
            }
            None => {}
        }
        index += 1;
    }
    lines
}

/// The lines of a value; all but the first carry their indentation.
fn value(sample: &Sample, depth: usize) -> Vec<String> {
    match sample {
        Sample::Text(text) => vec![hcl(text)],
        Sample::Number(digits) => vec![digits.clone()],
        Sample::Boolean(value) => vec![value.to_string()],
        Sample::Json => vec!["jsonencode({})".to_owned()],
        Sample::Dynamic => vec!["{}".to_owned()],
        Sample::List(elements) => {
            let all: Vec<_> = elements.iter().map(|one| value(one, depth)).collect();
            row("[", all, "]")
        }
        Sample::Map(members) => {
            let all = members.iter().map(|(name, member)| {
                let mut lines = value(member, depth);
                lines[0] = format!("{} = {}", key(name), lines[0]);
                lines
            });
            row("{ ", all.collect(), " }")
        }
        Sample::Object(members) => {
            let mut inner = spelled(members, depth + 1);
            for (name, _) in &mut inner {
                *name = key(name);
            }
            let inner = align(&inner, depth + 1);
            if inner.is_empty() {
                return vec!["{}".to_owned()];
            }
            let mut lines = vec!["{".to_owned()];
            lines.extend(inner);
            lines.push(format!("{}}}", "  ".repeat(depth)));
            lines
        }
    }
}

/// Values in one row, each beginning where the one before it ends.
fn row(open: &str, values: Vec<Vec<String>>, close: &str) -> Vec<String> {
    let mut lines = vec![open.to_owned()];
    for (index, value) in values.into_iter().enumerate() {
        let comma = if index > 0 { ", " } else { "" };
        let mut value = value.into_iter();
        if let (Some(last), Some(first)) = (lines.last_mut(), value.next()) {
            last.push_str(comma);
            last.push_str(&first);
        }
        lines.extend(value);
    }
    if let Some(last) = lines.last_mut() {
        last.push_str(close);
    }
    lines
}

/// A key of a map: plain where it reads as a name.
fn key(name: &str) -> String {
    let plain = name != "for"
        && name.starts_with(|c: char| c.is_ascii_alphabetic())
        && name
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || c == '_' || c == '-');
    match plain {
        true => name.to_owned(),
        false => hcl(name),
    }
}
