//! Converts values and paths between nested attributes (the *declared* form, which the resource's code uses) and blocks
//! (the *presented* form, which Terraform sees).
//!
//! | Declared | Presented as a list block |
//! | --- | --- |
//! | `disk = {size = 1}` | `disk = [{size = 1}]` |
//! | `disk = null` | `disk = []` |
//! | the path `disk.size` | `disk[0].size` |

use crate::declaration::{Attribute, Kind, Nesting, Presence};
use std::collections::BTreeMap;
use std::mem::take;
use tfsdk::{AttributePath, Step, Value};

/// The members of one object that are blocks, or contain one.
#[derive(Debug, Default)]
pub(crate) struct Blocks(BTreeMap<&'static str, Node>);

/// One attribute that is a block, or contains one.
#[derive(Debug, Default)]
pub(crate) struct Node {
    /// `None` if it only contains blocks.
    pub nesting: Option<Nesting>,
    /// Whether the declared value is one object, and the presented one a collection.
    pub wraps_one_object: bool,
    /// Whether the server may choose the value. It is then presented as an attribute (see `computed_blocks`).
    pub is_computed: bool,
    /// Whether it cannot be configured at all.
    is_read_only: bool,
    /// The blocks among its members.
    pub inside: Blocks,
}

impl Blocks {
    /// `blocks` has the dotted address of each attribute that Terraform sees as a block.
    pub(crate) fn new(
        attributes: &'static [Attribute],
        blocks: &[(&'static str, Nesting)],
    ) -> Self {
        let mut root = Self::default();
        for &(address, nesting) in blocks {
            root.insert(attributes, address, nesting);
        }
        root
    }

    fn insert(&mut self, attributes: &[Attribute], address: &'static str, nesting: Nesting) {
        let (name, rest) = address.split_once('.').unwrap_or((address, ""));
        let attribute = attributes.iter().find(|attribute| attribute.name == name);
        let node = self.0.entry(name).or_default();
        if !rest.is_empty() {
            let members = attribute.map_or(&[][..], |parent| parent.kind.members());
            return node.inside.insert(members, rest, nesting);
        }
        node.nesting = Some(nesting);
        if let Some(attribute) = attribute {
            node.wraps_one_object =
                nesting != Nesting::Single && matches!(attribute.kind, Kind::Object(_));
            node.is_read_only = attribute.presence == Presence::Computed;
            node.is_computed = attribute.may_be_computed();
        }
    }

    pub(crate) fn get(&self, name: &str) -> Option<&Node> {
        self.0.get(name)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&'static str, &Node)> {
        self.0.iter().map(|(name, node)| (*name, node))
    }

    /// The presented form of an object.
    pub(crate) fn wrapped(&self, declared: Value) -> Value {
        self.convert(declared, Node::wrapped)
    }

    /// The declared form of an object.
    pub(crate) fn unwrapped(&self, presented: Value) -> Value {
        self.convert(presented, Node::unwrapped)
    }

    /// Converts the members of an object, or of each object in a collection.
    fn convert(&self, value: Value, convert: fn(&Node, Value) -> Value) -> Value {
        let each = |element| self.convert(element, convert);
        match value {
            value if self.0.is_empty() => value,
            Value::Object(mut members) => {
                for (name, node) in self.iter() {
                    if let Some(member) = members.get_mut(name) {
                        *member = convert(node, take(member));
                    }
                }
                Value::Object(members)
            }
            Value::List(all) => Value::list(all.into_iter().map(each)),
            Value::Set(all) => Value::set(all.into_iter().map(each)),
            Value::Map(all) => Value::map(all.into_iter().map(|(key, one)| (key, each(one)))),
            value => value,
        }
    }

    /// Adds the index 0 after each list block that wraps one object. A path into such a set block ends at the set, because
    /// Terraform cannot address its element.
    pub(crate) fn presented_path(&self, declared: &AttributePath) -> AttributePath {
        let (mut path, mut blocks) = (AttributePath::root(), Some(self));
        let mut steps = declared.steps().iter().peekable();
        while let Some(step) = steps.next() {
            path.push(step.clone());
            let Step::Attribute(name) = step else {
                continue;
            };
            let node = blocks.and_then(|blocks| blocks.get(name));
            blocks = node.map(|node| &node.inside);
            let leads_inside = steps.peek().is_some();
            if let Some(node) = node
                && node.wraps_one_object
                && leads_inside
            {
                if node.nesting == Some(Nesting::Set) {
                    break;
                }
                path.push(Step::Index(0));
            }
        }
        path
    }

    /// Drops the index after each block that wraps one object.
    pub(crate) fn declared_path(&self, presented: &AttributePath) -> AttributePath {
        let (mut path, mut blocks) = (AttributePath::root(), Some(self));
        let mut steps = presented.steps().iter();
        while let Some(step) = steps.next() {
            path.push(step.clone());
            if let Step::Attribute(name) = step {
                let node = blocks.and_then(|blocks| blocks.get(name));
                blocks = node.map(|node| &node.inside);
                if node.is_some_and(|node| node.wraps_one_object) {
                    steps.next();
                }
            }
        }
        path
    }
}

impl Node {
    /// Whether the presented value is a collection that is empty where the declared one is null.
    fn is_never_null(&self) -> bool {
        let is_collection = matches!(self.nesting, Some(Nesting::List | Nesting::Set));
        // In an optional and computed list, null leaves the elements to the server, and `[]` removes them.
        let null_differs_from_empty =
            !self.wraps_one_object && self.is_computed && !self.is_read_only;
        is_collection && !null_differs_from_empty
    }

    /// The list or set of this block, with `element` or empty.
    fn collection(&self, element: Option<Value>) -> Value {
        match self.nesting {
            Some(Nesting::Set) => Value::set(element),
            _ => Value::list(element),
        }
    }

    fn wrapped(&self, declared: Value) -> Value {
        match self.inside.wrapped(declared) {
            Value::Null if self.is_never_null() => self.collection(None),
            object @ Value::Object(_) if self.wraps_one_object => self.collection(Some(object)),
            value => value,
        }
    }

    fn unwrapped(&self, presented: Value) -> Value {
        match self.inside.unwrapped(presented) {
            Value::List(all) | Value::Set(all) if self.wraps_one_object => {
                all.into_iter().next().unwrap_or_default()
            }
            Value::List(all) | Value::Set(all) if all.is_empty() && self.is_never_null() => {
                Value::Null
            }
            value => value,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random;
    use proptest::prelude::*;
    use tfsdk::value::Walk;

    /// Every object becomes a block of one element.
    fn objects(prefix: &str, attributes: &[Attribute], all: &mut Vec<(&'static str, Nesting)>) {
        for attribute in attributes {
            let address = format!("{prefix}{}", attribute.name);
            objects(&format!("{address}."), attribute.kind.members(), all);
            if matches!(attribute.kind, Kind::Object(_)) {
                all.push((address.leak(), Nesting::List));
            }
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: prop::test_runner::RngSeed::Fixed(20), ..ProptestConfig::default() })]

        #[test]
        fn values_and_paths_survive_the_round_trip(
            (attributes, value) in random::attributes().prop_flat_map(|all| (Just(all), random::object(all)))
        ) {
            let mut all = Vec::new();
            objects("", attributes, &mut all);
            let blocks = Blocks::new(attributes, &all);
            let presented = blocks.wrapped(value.clone());
            prop_assert_eq!(&blocks.unwrapped(presented.clone()), &value);
            value.walk(&mut |path, part| {
                let there = blocks.presented_path(path);
                assert_eq!(&blocks.declared_path(&there), path);
                if part.as_str().is_some() {
                    assert_eq!(presented.get(&there), Some(part));
                }
                if part.as_set().is_some() { Walk::Past } else { Walk::Into }
            });
        }
    }
}
