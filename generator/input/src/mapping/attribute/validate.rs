//! Parses the mapping's validators: `validate` of an attribute, and `relations` between the attributes of a resource.

use crate::diagnostic::{Code, Diagnostic};
use crate::mapping::read::Reader;
use crate::mapping::{ConstraintMapping, Placed, keys};
use crate::model::Validator;
use crate::source::{Position, Tree};
use std::collections::BTreeSet;

/// One constraint of `relations`.
#[derive(Clone, Debug)]
pub struct RelationMapping {
    pub kind: Related,
    /// At least two attributes, by their final addresses.
    pub names: Vec<Placed<String>>,
}

/// How attributes go together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Related {
    ExactlyOne,
    AtLeastOne,
    Conflicts,
    /// The first requires the others.
    Requires,
}

const NAME: &str = "the name of an attribute";

impl Reader<'_> {
    /// `{min: 1, max: 9}`
    pub(crate) fn validate(&mut self, tree: &Tree, at: &Position) -> Vec<Validator> {
        for (low, high) in [
            ("min", "max"),
            ("min_length", "max_length"),
            ("min_items", "max_items"),
        ] {
            let number = |key| tree.get(key)?.to_value().as_f64();
            if number(low)
                .zip(number(high))
                .is_some_and(|(low, high)| low > high)
            {
                self.contradiction(
                    (low, high),
                    "the minimum is greater than the maximum; correct one of them",
                    at,
                );
            }
        }
        let members = self.members::<keys::ValidateKey>(tree, at).into_iter();
        members
            .filter_map(|(key, value, place)| self.validator(key, value, &place))
            .collect()
    }

    fn validator(
        &mut self,
        key: keys::ValidateKey,
        tree: &Tree,
        at: &Position,
    ) -> Option<Validator> {
        use keys::ValidateKey as Key;
        Some(match (key, tree) {
            (Key::Min, Tree::Number(digits)) => Validator::AtLeast(digits.to_string()),
            (Key::Max, Tree::Number(digits)) => Validator::AtMost(digits.to_string()),
            (Key::Min | Key::Max, _) => {
                self.reject(at, tree, "a number");
                return None;
            }
            (Key::Jq | Key::Message | Key::At, _) => return None,
            (Key::MinLength, _) => Validator::LengthAtLeast(self.whole_number(tree, at)?),
            (Key::MaxLength, _) => Validator::LengthAtMost(self.whole_number(tree, at)?),
            (Key::MinItems, _) => Validator::SizeAtLeast(self.whole_number(tree, at)?),
            (Key::MaxItems, _) => Validator::SizeAtMost(self.whole_number(tree, at)?),
            (Key::Pattern, _) => Validator::Pattern(self.text(tree, at)?),
            (Key::OneOf, Tree::Array(all)) if !all.is_empty() => {
                Validator::OneOf(self.states(tree, at))
            }
            (Key::OneOf, _) => {
                self.reject(at, tree, "a list of values");
                return None;
            }
        })
    }

    /// The entries of `relations` that have `jq`.
    pub(crate) fn constraints(&mut self, tree: &Tree, at: &Position) -> Vec<ConstraintMapping> {
        let entries = tree.elements().iter().enumerate();
        let rules = entries.map(|(index, one)| self.constraint(one, &at.child(&index.to_string())));
        rules.flatten().collect()
    }

    /// `[{exactly_one: [name, prefix]}, {requires: {tls: [cert]}}]`
    pub(crate) fn relations(&mut self, tree: &Tree, at: &Position) -> Vec<RelationMapping> {
        use keys::RelationKey as Key;
        let mut all = Vec::new();
        for (one, at) in self.elements_of(tree, at, "a list of relations") {
            for (key, value, place) in self.members::<Key>(one, &at) {
                let kind = match key {
                    Key::ExactlyOne => Related::ExactlyOne,
                    Key::AtLeastOne => Related::AtLeastOne,
                    Key::Conflicts => Related::Conflicts,
                    Key::Requires => Related::Requires,
                    Key::Jq | Key::Message | Key::At => continue,
                };
                if kind != Related::Requires {
                    all.extend(self.relation(kind, None, value, &place));
                    continue;
                }
                for (first, others) in self.entries_of(value, &place, "`{ATTRIBUTE: [OTHERS]}`") {
                    all.extend(self.relation(kind, Some(first), others, &place.child(first)));
                }
            }
        }
        for rule in all.iter().filter(|one| one.kind == Related::Requires) {
            if let Some(error) = unsatisfiable(&rule.names[0], &all) {
                self.sink.push(error);
            }
        }
        all
    }

    fn relation(
        &mut self,
        kind: Related,
        first: Option<&str>,
        tree: &Tree,
        at: &Position,
    ) -> Option<RelationMapping> {
        let first = first.map(|name| Placed {
            value: name.to_owned(),
            position: at.clone(),
        });
        let names: Vec<_> = first
            .into_iter()
            .chain(self.strings(tree, at, NAME))
            .collect();
        let parent = |name: &Placed<String>| {
            name.value
                .rsplit_once('.')
                .map(|(parent, _)| parent.to_owned())
        };
        let fits = |(index, name): (usize, &Placed<String>)| {
            names[..index]
                .iter()
                .all(|other| other.value != name.value && parent(other) == parent(name))
        };
        if names.len() < 2 || !names.iter().enumerate().all(fits) {
            self.reject(
                at,
                tree,
                "a list of two or more different attributes of the same object; list only \
                 attributes that have the same parent, each once",
            );
            return None;
        }
        Some(RelationMapping { kind, names })
    }
}

/// The error for an attribute that needs, directly or not, two attributes that exclude each other.
fn unsatisfiable(name: &Placed<String>, all: &[RelationMapping]) -> Option<Diagnostic> {
    let (mut needed, mut pending) = (BTreeSet::new(), vec![&name.value]);
    while let Some(next) = pending.pop() {
        if needed.insert(next) {
            let rules = all
                .iter()
                .filter(|one| one.kind == Related::Requires && one.names[0].value == *next);
            pending.extend(rules.flat_map(|one| &one.names).map(|one| &one.value));
        }
    }
    let mut exclusions = all
        .iter()
        .filter(|one| matches!(one.kind, Related::Conflicts | Related::ExactlyOne));
    exclusions.find_map(|rule| {
        let mut both = rule.names.iter().filter(|one| needed.contains(&one.value));
        let (first, second) = both.next().zip(both.next())?;
        let message = format!("no configuration can set `{}`", name.value);
        Some(
            Diagnostic::error(Code::MappingContradiction, message)
                .at(
                    &name.position,
                    format!(
                        "setting it means setting both `{}` and `{}`",
                        first.value, second.value
                    ),
                )
                .at_value(&second.position, "but they exclude each other")
                .help("remove one of these relations"),
        )
    })
}
