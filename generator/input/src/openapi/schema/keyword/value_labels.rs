//! Reads the labels that a document gives the numbers of an enum.
//!
//! ```text
//! {enum: [1, 2], x-enum-varnames: [Slow, Fast]}
//! {oneOf: [{const: 1, title: Slow}, {const: 2, title: Fast}]}
//! {enum: [1, 2], description: "* `1` - Slow\n* `2` - Fast"}
//! ```
//!
//! They are kept among the schema's extensions, so that they pass through `$ref` and `allOf`. Lowering decides whether a
//! label is a name.

use crate::openapi::schema::{Schema, Shape};
use crate::source::Tree;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// Labels by the digits of their number.
pub type Labels = BTreeMap<String, String>;

/// The normalised extension that has them.
const LABELS: &str = "x-enum-value-labels";

/// The extensions with a list of names in the order of `enum`, or with a map from each value to its name.
const EXTENSIONS: [&str; 7] = [
    "x-enum-varnames",
    "x-enumNames",
    "x-enum-names",
    "x-enumnames",
    "x-enumVarnames",
    "x-speakeasy-enums",
    "x-fern-enum",
];

/// What a list in a description has between a number and its label.
const SEPARATORS: [&str; 9] = ["=>", "->", "=", ":", "-", "–", "—", "&mdash;", "&ndash;"];

impl Schema {
    /// The labels of those of its numbers that have one.
    pub fn value_labels(&self) -> Labels {
        let stored = self.extensions.get(LABELS).map(Tree::members);
        let rows = stored.unwrap_or_default().iter();
        rows.filter_map(|(digits, label)| Some((digits.to_string(), label.as_str()?.to_owned())))
            .into_map()
    }
}

/// Records the labels that `node` has beside its `enum`.
pub(crate) fn read(schema: &mut Schema, node: &Tree) {
    if !matches!(schema.shape, Shape::Integer | Shape::Number) || schema.values.is_empty() {
        return;
    }
    // The values of NSwag's flags are bits, and any sum of them is allowed too.
    if node.get("x-enumFlags").and_then(Tree::as_bool) == Some(true) {
        return;
    }
    let labels = of_extensions(node).unwrap_or_else(|| listed_labels(&schema.description));
    store(schema, labels);
}

/// Records the labels of the `branches` of a `oneOf` whose values make up `schema`.
pub(crate) fn read_titles<'a>(schema: &mut Schema, branches: impl Iterator<Item = &'a Schema>) {
    let mut labels = Labels::new();
    for branch in branches {
        labels.extend(branch.value_labels());
        if let [Tree::Number(digits)] = &branch.values[..]
            && !branch.title.is_empty()
        {
            labels.insert(digits.to_string(), branch.title.clone());
        }
    }
    store(schema, labels);
}

fn store(schema: &mut Schema, labels: Labels) {
    if labels.is_empty() {
        return;
    }
    let rows = labels.into_iter();
    let rows = rows.map(|(digits, label)| (digits.into(), Tree::String(label.into())));
    let stored = Tree::Object(rows.collect());
    schema.extensions.insert(LABELS.to_owned(), stored);
}

fn of_extensions(node: &Tree) -> Option<Labels> {
    let row = |value: &Tree, label: &Tree| Some((value.scalar_text()?, name_in(label)?));
    let values = node.list("enum");
    let labels: Labels = match EXTENSIONS.iter().find_map(|name| node.get(name)) {
        Some(Tree::Array(names)) => {
            // Generators differ in whether they name a null.
            let has_null_name = names.len() == values.len();
            let named = values
                .iter()
                .filter(|value| has_null_name || **value != Tree::Null);
            if named.clone().count() != names.len() {
                return None;
            }
            let pairs = named.zip(names);
            pairs
                .filter_map(|(value, name)| row(value, name))
                .into_map()
        }
        Some(Tree::Object(names)) => names
            .iter()
            .filter_map(|(digits, name)| Some((digits.to_string(), name_in(name)?)))
            .into_map(),
        _ => {
            let entries = node.get("x-ms-enum")?.list("values").iter();
            entries
                .filter_map(|entry| row(entry.get("value")?, entry))
                .into_map()
        }
    };
    (!labels.is_empty()).then_some(labels)
}

/// A string, or the `name` of an object.
fn name_in(label: &Tree) -> Option<String> {
    let name = label.get("name").unwrap_or(label);
    name.as_str().map(str::to_owned)
}

/// The items such as "`1` - Slow" or "2 = fast" in a description. It has none if a number has two labels.
pub fn listed_labels(description: &str) -> Labels {
    let mut text = description.to_owned();
    for tag in ["<br>", "<br/>", "<br />", "<li>", "</li>"] {
        text = text.replace(tag, "\n");
    }
    let mut labels = Labels::new();
    for (digits, label) in text.lines().flat_map(items) {
        let earlier = labels.insert(digits.to_owned(), label.to_owned());
        if earlier.is_some_and(|earlier| earlier != label) {
            return Labels::new();
        }
    }
    labels
}

/// The items of one line. A comma ends a label only if another item is on that line: "1 - Off, mostly" is one label.
fn items(line: &str) -> Vec<(&str, &str)> {
    let inline: Vec<_> = line.split([',', ';']).filter_map(item).collect();
    if inline.len() > 1 {
        return inline;
    }
    item(line).into_iter().collect()
}

/// The number and the label in `text`. The item may follow a bullet, or an introduction such as "Speed: " or "Speed (".
fn item(text: &str) -> Option<(&str, &str)> {
    let after_introduction = text
        .match_indices([':', '(', '.'])
        .filter(|(at, mark)| *mark == "(" || text[at + 1..].starts_with(' '))
        .map(|(at, _)| &text[at + 1..]);
    [text]
        .into_iter()
        .chain(after_introduction)
        .find_map(leading_item)
}

fn leading_item(text: &str) -> Option<(&str, &str)> {
    let is_markup = |character: char| matches!(character, '`' | '*' | ' ' | '\t');
    let text = text.trim_start();
    let text = text.strip_prefix("- ").unwrap_or(text);
    let text = text.trim_start_matches(is_markup);
    let unsigned = text.strip_prefix('-').unwrap_or(text);
    let rest = unsigned.trim_start_matches(|character: char| character.is_ascii_digit());
    if rest.len() == unsigned.len() {
        return None;
    }
    let digits = &text[..text.len() - rest.len()];
    let rest = rest.trim_start_matches(is_markup);
    let mut separators = SEPARATORS.iter();
    let label = separators.find_map(|separator| rest.strip_prefix(separator))?;
    Some((digits, without_explanation(label)))
}

/// `Slow` for "**Slow** (saves power)", "Slow: saves power" and "Slow. It saves power."
fn without_explanation(label: &str) -> &str {
    let ends = [" (", ")", ": ", ". ", " - ", " – ", " — "].into_iter();
    let end = ends.filter_map(|mark| label.find(mark)).min();
    let is_markup = |character: char| "`*\"'.,; \t".contains(character);
    label[..end.unwrap_or(label.len())].trim_matches(is_markup)
}

#[cfg(test)]
mod tests {
    use super::listed_labels;

    #[test]
    fn lists_in_descriptions_are_read() {
        for (description, wanted) in [
            ("* `1` - Wax\n* `2` - Lead wire", "1=Wax 2=Lead wire"),
            (
                "One of:\n\n- `0`: Modified (\"C\")\n- `1`: Added (\"A\")",
                "0=Modified 1=Added",
            ),
            ("Speed (1 = slow, 2 = fast)", "1=slow 2=fast"),
            ("The speed. -1: **auto**; 2: fast.", "-1=auto 2=fast"),
            (
                "<ul><li>1 - Slow</li><li>2 - Fast: loud</li></ul>",
                "1=Slow 2=Fast",
            ),
            ("0 &mdash; off, mostly\n1 &mdash; on", "0=off, mostly 1=on"),
            ("By plan (Enterprise = 30, Business = 1800)", ""),
            ("1. Create it\n2. Start it", ""),
            ("1 - Slow\n1 - Quiet\n2 - Fast", ""),
            ("Whether it is trained against (0 or 1)", ""),
        ] {
            let labels = listed_labels(description).into_iter();
            let rows: Vec<_> = labels
                .map(|(digits, label)| format!("{digits}={label}"))
                .collect();
            assert_eq!(rows.join(" "), wanted, "{description}");
        }
    }
}
