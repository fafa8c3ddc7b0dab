//! Parses the effect of a follow-up request: `sets` and `requires` in an entry of `then`.

use crate::mapping::read::Reader;
use crate::mapping::{Placed, ResourceMapping, ThenMapping};
use crate::model::{Switched, When};
use crate::source::{Position, Tree};
use tfsdk_conventions::placeholder;

/// Attribute paths as written, each with a value.
type Values = Vec<(String, Placed<Switched>)>;

#[derive(Clone, Debug)]
pub struct SwitchMapping {
    /// That of its entry of `then`.
    pub position: Position,
    pub sets: Values,
    /// `None` for the default. An attribute appears once for each value that it may have.
    pub requires: Option<Values>,
}

impl ResourceMapping {
    pub fn switch_of(&self, then: &ThenMapping) -> Option<&SwitchMapping> {
        let mut switches = self.parts.switches.iter();
        switches.find(|switch| switch.position == then.operation.position)
    }
}

impl Reader<'_> {
    /// The effect of the entry `tree`, if it states one.
    pub(super) fn switch(
        &mut self,
        tree: &Tree,
        at: &Position,
        when: When,
    ) -> Option<SwitchMapping> {
        self.needs(&["requires"], "sets", tree, at);
        let sets = tree.get("sets")?;
        if when == When::Delete {
            let because =
                "a deleted object has no values; write `when: before_delete`, or remove `sets`";
            self.contradiction(("when", "sets"), because, at);
            return None;
        }
        let requires = tree.get("requires");
        Some(SwitchMapping {
            position: at.clone(),
            sets: self.effects(sets, &at.child("sets"), when),
            requires: requires.map(|tree| self.requirements(tree, &at.child("requires"))),
        })
    }

    fn effects(&mut self, tree: &Tree, at: &Position, when: When) -> Values {
        if tree.members().is_empty() {
            self.reject(
                at,
                tree,
                "attributes with their values, such as `{status: ACTIVE}`",
            );
        }
        let mut effects = Vec::new();
        for (path, tree, position) in leaves(tree, at) {
            let is_own = tree.as_str().and_then(placeholder::address) == Some(&path);
            let value = match constant(tree) {
                Some(constant) => constant,
                None if when == When::BeforeDelete => {
                    self.reject(&position, tree, CONSTANT);
                    continue;
                }
                None if is_own => Switched::Configured,
                None => {
                    let wanted = format!(
                        "a constant, `null`, or `\"{{{path}}}\"` in quotes for the configured value; \
                         if the request has another name for it, add `body: {{PROPERTY: \"{{{path}}}\"}}`"
                    );
                    self.reject(&position, tree, &wanted);
                    continue;
                }
            };
            effects.push((path, Placed { value, position }));
        }
        effects
    }

    fn requirements(&mut self, tree: &Tree, at: &Position) -> Values {
        if tree.members().is_empty() && tree.as_str() != Some("none") {
            self.reject(
                at,
                tree,
                "`none`, or attributes with their values, such as `{status: [PAUSED, STOPPED]}`",
            );
        }
        let mut requirements = Vec::new();
        for (path, tree, position) in leaves(tree, at) {
            let mut allowed = Vec::from_iter(tree.elements_at(&position));
            if allowed.is_empty() {
                allowed.push((tree, position.clone()));
            }
            for (tree, position) in allowed {
                match constant(tree) {
                    Some(value) => requirements.push((path.clone(), Placed { value, position })),
                    None => self.reject(&position, tree, CONSTANT),
                }
            }
        }
        requirements
    }
}

const CONSTANT: &str = "a constant string, number or boolean, or `null`";

fn constant(tree: &Tree) -> Option<Switched> {
    if matches!(tree, Tree::Null) {
        return Some(Switched::Null);
    }
    let text = tree.scalar_text()?;
    placeholder::address(&text)
        .is_none()
        .then_some(Switched::To(text))
}

/// The values in nested objects, by their dotted paths.
fn leaves<'a>(tree: &'a Tree, at: &Position) -> Vec<(String, &'a Tree, Position)> {
    let mut found = Vec::new();
    for (name, value) in tree.members() {
        let position = at.child(name);
        // YAML reads a placeholder without quotes as an object.
        let is_unquoted = matches!(value.members(), [(inner, Tree::Null)] if inner == name);
        if value.members().is_empty() || is_unquoted {
            found.push((name.to_string(), value, position));
        } else {
            let inner = leaves(value, &position).into_iter();
            found.extend(inner.map(|(path, value, at)| (format!("{name}.{path}"), value, at)));
        }
    }
    found
}
