//! Finds the expressions and lists of a model that behave differently under 0.1.5 and 0.1.6.

use crate::diagnostic::harmless;
use crate::model::data::ExpressionKey;
use crate::model::{BehavesAs, Expressions, Lookup, Provider, Resource, Validator};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::placeholder::ElementEdit;

/// One place whose behaviour depends on the release.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Conflict {
    /// The name of a resource type, or `data.TYPE`.
    name: String,
    /// The address of an attribute, or the mapping key of another expression, such as `read.from`.
    attribute: String,
    cause: Cause,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
enum Cause {
    /// `grace: {to: {jq: '. * 60'}}`
    ToWithoutFrom,
    /// `from: {jq: 'map(select(. != "default"))'}`, beside a `to`.
    HiddenParts,
    /// `gsub("\\W"; "-")`
    Pattern,
    /// `read: {list: GET /boxes, from: {jq: '{items}'}}`
    DroppedPagination,
    /// A list of objects under `members` that has no `maxItems`.
    UnknownLimit,
}

impl Conflict {
    pub fn sentence(&self) -> String {
        let difference = match self.cause {
            Cause::ToWithoutFrom => {
                "has a `to` without a `from`: 0.1.5 converted the server's value again in each update, and 0.1.6 sends it back as it was read"
            }
            Cause::HiddenParts => {
                "may hide a part of the server's value from Terraform: 0.1.5 left that part out of updates, and 0.1.6 sends it back"
            }
            Cause::Pattern => {
                "has a regular expression: in 0.1.5 `\\w`, `\\d` and `\\b` knew only ASCII, and in 0.1.6 they know all scripts and `$` also matches before a final newline"
            }
            Cause::DroppedPagination => {
                "may drop a list's total or next page: 0.1.5 then ignored it, and 0.1.6 follows it, or fails if objects seem to be missing"
            }
            Cause::UnknownLimit => {
                "has `members` and no `max_items`: after an error that mentions a limit, 0.1.5 removed an old element first, and 0.1.6 fails"
            }
        };
        let sentence = format!("`{}` in `{}` {difference}", self.attribute, self.name);
        harmless(&sentence).replace('\n', "\\n")
    }

    /// Whether `later` is the same place, perhaps after a rename of the type or of the attribute.
    pub(crate) fn continues_as(&self, later: &Self) -> bool {
        self.cause == later.cause && (self.name == later.name || self.attribute == later.attribute)
    }
}

/// Ends the question in a model from a file that names no release, unless something depends on it.
pub(super) fn close_needless_question(model: &mut Provider) {
    if model.extensions.behaves_as == Some(BehavesAs::Undecided) && of(model).is_empty() {
        model.extensions.behaves_as = None;
    }
}

pub(crate) fn of(model: &Provider) -> Vec<Conflict> {
    let mut all = BTreeSet::new();
    let mut add = |name: &str, attribute: &str, cause| {
        all.insert(Conflict {
            name: name.to_owned(),
            attribute: attribute.to_owned(),
            cause,
        });
    };
    let expressions = model.expressions();
    for (name, of_type) in &expressions {
        for (key, source) in of_type {
            let repeats_read = key == "list.from" && of_type.get("read.from") == Some(source);
            if repeats_read || is_shared_with_resource(name, key, source, &expressions) {
                continue;
            }
            if has_ambiguous_pattern(source) {
                add(name, subject(key), Cause::Pattern);
            }
            if let Some(cause) = of_conversion(key, source, of_type) {
                add(name, subject(key), cause);
            }
            if reads_list(model, name, key) && may_drop_properties(source) {
                add(name, key, Cause::DroppedPagination);
            }
        }
    }
    for (name, resource) in &model.resources {
        for list in unlimited_members(resource) {
            add(name, list, Cause::UnknownLimit);
        }
    }
    all.into_iter().collect()
}

/// A resource's data source repeats its expressions.
fn is_shared_with_resource(
    name: &str,
    key: &str,
    source: &str,
    all: &BTreeMap<String, Expressions>,
) -> bool {
    let mut of_resources = all.iter().filter(|(other, _)| !other.starts_with("data."));
    name.starts_with("data.")
        && of_resources
            .any(|(_, expressions)| expressions.get(key).is_some_and(|own| own == source))
}

/// `size` for `attributes.size.to`. Any other key stands for itself.
fn subject(key: &str) -> &str {
    ExpressionKey::parse(key)
        .and_then(ExpressionKey::attribute)
        .unwrap_or(key)
}

fn of_conversion(key: &str, source: &str, all: &Expressions) -> Option<Cause> {
    if !is_pure(source) {
        return None;
    }
    if let Some(attribute) = key
        .strip_suffix(".to")
        .filter(|key| key.starts_with("attributes."))
    {
        return match all.get(&format!("{attribute}.from")) {
            None => Some(Cause::ToWithoutFrom),
            Some(from) => may_hide(from).then_some(Cause::HiddenParts),
        };
    }
    let converts_object = |key: &String| key.ends_with("to") && !key.starts_with("attributes.");
    let is_undone = matches!(key, "from" | "read.from") && all.keys().any(converts_object);
    (is_undone && may_hide(source)).then_some(Cause::HiddenParts)
}

/// The runtime sends nothing back for an expression with a variable.
fn is_pure(source: &str) -> bool {
    !tfsdk_jq::VARIABLES.iter().any(|name| source.contains(name))
}

/// False only if each step of the pipeline keeps all of its input, as `split(",")` and `. / 1000` do.
fn may_hide(from: &str) -> bool {
    let is_lossless = |step: &str| {
        let step = step.trim();
        let operand = step
            .strip_prefix('.')
            .map(str::trim_start)
            .and_then(|rest| rest.strip_prefix(['*', '/', '+', '-']));
        let separator = step
            .strip_prefix("split(")
            .and_then(|rest| rest.strip_suffix(')'));
        matches!(step, "." | "not" | "tostring" | "tonumber" | "tojson" | "fromjson" | "@base64" | "@base64d")
            // Rounded digits go back under both releases.
            || matches!(step, "floor" | "ceil" | "round")
            || operand.is_some_and(|number| number.trim().parse::<f64>().is_ok())
            || separator.is_some_and(|text| serde_json::from_str::<String>(text).is_ok())
    };
    is_pure(from) && !from.split('|').all(is_lossless)
}

/// A pattern of plain characters, such as `"-+"`, means the same in both syntaxes.
fn has_ambiguous_pattern(source: &str) -> bool {
    const CALLS: [&str; 6] = ["test(", "match(", "capture(", "scan(", "splits(", "sub("];
    let has_call = CALLS.iter().any(|call| source.contains(call))
        || source.contains("split(") && source.contains(';');
    let has_class = source
        .split(r"\\")
        .skip(1)
        .any(|rest| rest.starts_with(char::is_alphabetic));
    has_call && (has_class || source.contains('$') || source.contains("[:"))
}

/// Whether the expression at `key` converts the pages of a list.
fn reads_list(model: &Provider, name: &str, key: &str) -> bool {
    if key != "read.from" {
        return matches!(key, "list.from" | "find.from");
    }
    match name.strip_prefix("data.") {
        Some(name) => model
            .data_sources
            .get(name)
            .is_some_and(|source| source.lookup != Lookup::One || !source.read.among.is_empty()),
        None => {
            let read = model
                .resources
                .get(name)
                .and_then(|resource| resource.operations.read.as_ref());
            read.is_some_and(|read| !read.among.is_empty())
        }
    }
}

/// `.items |= …` keeps the other properties of the page, and `map(…)` converts a page that has none.
fn may_drop_properties(source: &str) -> bool {
    let is_path = |text: &str| {
        text.trim()
            .chars()
            .all(|sign| sign.is_alphanumeric() || "._[]".contains(sign))
    };
    let updates_in_place = source
        .split_once("|=")
        .is_some_and(|(path, _)| is_path(path));
    let keeps_page = updates_in_place || source.trim_start().starts_with("map(");
    !keeps_page || source.contains("del(")
}

/// The lists of objects whose elements have requests of their own, and whose greatest length is unknown.
fn unlimited_members(resource: &Resource) -> BTreeSet<&str> {
    let placeholders = resource
        .operations
        .then
        .iter()
        .flat_map(|then| then.call.placeholders());
    let lists = placeholders.filter_map(|address| Some(ElementEdit::parse(address)?.0));
    let has_limit = |list: &str| {
        let mut validators = resource
            .attributes
            .get(list)
            .into_iter()
            .flat_map(|list| &list.validators);
        validators.any(|validator| matches!(validator, Validator::SizeAtMost(_)))
    };
    lists.filter(|list| !has_limit(list)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_from_that_loses_something_may_hide() {
        for from in [
            ".",
            r#"split(",")"#,
            ". / 60 | floor",
            "@base64d | fromjson",
            "$prior.size",
        ] {
            assert!(!may_hide(from), "{from}");
        }
        for from in [
            ".[:10]",
            "map(.name)",
            r#"split(",") - ["x"]"#,
            r#"split(",") | .[1:]"#,
            r#"rtrimstr(".com")"#,
        ] {
            assert!(may_hide(from), "{from}");
        }
    }

    #[test]
    fn only_a_pattern_with_a_class_or_an_end_is_ambiguous() {
        for source in [
            r#"gsub("\\W"; "-")"#,
            r#"test("a$")"#,
            r#"split("\\d"; null)"#,
            "test($plan.name)",
        ] {
            assert!(has_ambiguous_pattern(source), "{source}");
        }
        for source in [
            r#"gsub("[^a-z]+"; "-")"#,
            r#"sub("\\."; "")"#,
            r#"split("\\d")"#,
            "$plan.name",
        ] {
            assert!(!has_ambiguous_pattern(source), "{source}");
        }
    }
}
