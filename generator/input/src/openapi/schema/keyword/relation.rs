//! Reads constraints between properties: `dependentRequired`, and `required` under `oneOf`, `anyOf` and `not`.

use crate::source::Tree;

/// A rule about several properties, by their names in the document.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Relation {
    /// If the first is set, all the others must be.
    Requires(String, Vec<String>),
    /// At most one of them may be set.
    Conflict(Vec<String>),
    AtLeastOne(Vec<String>),
    ExactlyOne(Vec<String>),
}

impl Relation {
    pub fn names(&self) -> Vec<&str> {
        match self {
            Relation::Requires(first, others) => std::iter::once(first)
                .chain(others)
                .map(String::as_str)
                .collect(),
            Relation::Conflict(names)
            | Relation::AtLeastOne(names)
            | Relation::ExactlyOne(names) => names.iter().map(String::as_str).collect(),
        }
    }
}

/// The rules of a schema, without those of the schemas that it combines.
pub fn read(node: &Tree) -> Vec<Relation> {
    let mut relations = Vec::new();
    for keyword in ["dependentRequired", "dependencies"] {
        for (name, others) in node.get(keyword).map(Tree::members).unwrap_or_default() {
            let others = texts(others);
            if !others.is_empty() {
                relations.push(Relation::Requires(name.to_string(), others));
            }
        }
    }
    let branches = |keyword| branches(node.get(keyword)?);
    relations.extend(branches("oneOf").map(Relation::ExactlyOne));
    relations.extend(branches("anyOf").map(Relation::AtLeastOne));
    if let Some([one, other]) = node.get("not").and_then(required).as_deref() {
        relations.push(Relation::Conflict(vec![one.clone(), other.clone()]));
    }
    relations
}

/// Whether the schema under a `not` is supported: it excludes two properties together, or everything.
pub fn understands(excluded: &Tree) -> bool {
    let everything = match excluded {
        Tree::Boolean(_) => true,
        excluded => excluded.members().is_empty(),
    };
    everything || required(excluded).is_some_and(|names| names.len() == 2)
}

/// The one property that each branch requires, where that is all that the branches say.
fn branches(list: &Tree) -> Option<Vec<String>> {
    let (mut names, mut known) = (Vec::new(), std::collections::BTreeSet::new());
    for branch in list.elements() {
        match required(branch)?.as_slice() {
            [only] if known.insert(only.clone()) => names.push(only.clone()),
            _ => return None,
        }
    }
    (names.len() > 1).then_some(names)
}

/// The `required` list of a schema that has no other constraint.
fn required(node: &Tree) -> Option<Vec<String>> {
    const NEUTRAL: [&str; 4] = ["required", "title", "description", "type"];
    let is_neutral = |name: &str| NEUTRAL.contains(&name) || name.starts_with("x-");
    let alone = node.members().iter().all(|(name, _)| is_neutral(name));
    let names = texts(node.get("required")?);
    (alone && !names.is_empty()).then_some(names)
}

fn texts(list: &Tree) -> Vec<String> {
    let texts = list.elements().iter().filter_map(Tree::as_str);
    texts.map(str::to_owned).collect()
}
