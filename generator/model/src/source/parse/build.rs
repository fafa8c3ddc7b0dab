//! What the JSON and YAML readers share in building a [`Tree`]: it interns short strings, records duplicate keys, and
//! enforces size limits against hostile input. It is also the serde visitor for JSON.

use super::digits::Digits;
use crate::source::limits::{self, Limit};
use crate::source::tree::{Text, Tree};
use foldhash::HashSet;
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::fmt;

/// In YAML, the key that takes over the members of other objects.
pub const MERGE_KEY: &str = "<<";

/// Longer strings are not interned.
const SHORT: usize = 64;

/// The table of shared strings stops growing here.
const MOST_SHARED: usize = 400_000;

/// The state for building one document.
pub struct Builder<'t> {
    /// The exact digits of a JSON text's numbers, which its parser rounds.
    digits: Option<Digits<'t>>,
    /// Bytes that may still be built: aliases let a short text stand for an endless document.
    budget: Cell<usize>,
    /// How many more values may be built.
    values: Cell<usize>,
    /// Duplicate keys.
    repeated: RefCell<Vec<Box<str>>>,
    /// Interned strings.
    texts: RefCell<HashSet<Text>>,
}

impl<'t> Builder<'t> {
    pub fn new(text_length: usize) -> Self {
        Self {
            digits: None,
            budget: Cell::new(limits::expanded_bytes(text_length)),
            values: Cell::new(limits::VALUES),
            repeated: RefCell::default(),
            texts: RefCell::default(),
        }
    }

    /// Keeps the digits of numbers that the parser would round.
    pub fn with_digits(self, digits: Digits<'t>) -> Self {
        Self {
            digits: Some(digits),
            ..self
        }
    }

    /// The tree, and its duplicate keys.
    ///
    /// # Errors
    /// Those of the parser, and a document beyond a limit.
    pub fn build<'de, D: Deserializer<'de>>(
        self,
        deserializer: D,
    ) -> Result<(Tree, Vec<Box<str>>), D::Error> {
        let tree = (&self).deserialize(deserializer)?;
        Ok((tree, self.into_repeated()))
    }

    /// The duplicate keys. The tree has the last value of each.
    pub fn into_repeated(self) -> Vec<Box<str>> {
        self.repeated.into_inner()
    }

    pub fn text(&self, text: &str) -> Text {
        if text.len() > SHORT {
            return Text::from(text);
        }
        let mut texts = self.texts.borrow_mut();
        if let Some(known) = texts.get(text) {
            return Text::clone(known);
        }
        let new = Text::from(text);
        if texts.len() < MOST_SHARED {
            texts.insert(Text::clone(&new));
        }
        new
    }

    /// Counts a new node, without its descendants, towards the limits.
    pub fn count(&self, node: &Tree) -> Result<(), Limit> {
        let bytes = match node {
            Tree::Null | Tree::Boolean(_) | Tree::Number(_) => 8,
            Tree::String(text) => 8 + text.len(),
            Tree::Array(_) => 16,
            Tree::Object(members) => members.iter().fold(16, |sum, (key, _)| sum + 8 + key.len()),
        };
        let values = self.values.get().checked_sub(1);
        self.values.set(values.ok_or(Limit::Values)?);
        let budget = self.budget.get().checked_sub(bytes);
        self.budget.set(budget.ok_or(Limit::AliasBytes)?);
        Ok(())
    }

    /// A copy for an anchor or an alias, inside `depth` collections.
    pub fn copy(&self, tree: &Tree, depth: usize) -> Result<Tree, Limit> {
        self.count_whole(tree, depth).map(|()| tree.clone())
    }

    fn count_whole(&self, tree: &Tree, depth: usize) -> Result<(), Limit> {
        if depth > limits::DEPTH {
            return Err(Limit::Depth);
        }
        self.count(tree)?;
        let values = tree.members().iter().map(|(_, value)| value);
        (values.chain(tree.elements())).try_for_each(|child| self.count_whole(child, depth + 1))
    }

    fn number<E>(&self, digits: String) -> Result<Tree, E> {
        Ok(Tree::Number(self.text(&digits)))
    }

    /// Keeps the last of members with one key, as JavaScript and Python do.
    pub fn distinct(&self, members: Vec<Member>) -> Vec<Member> {
        if !has_repeated(&members) {
            return members;
        }
        let mut places: BTreeMap<Text, usize> = BTreeMap::new();
        let mut kept: Vec<Member> = Vec::with_capacity(members.len());
        for (key, value) in members {
            if let Some(place) = places.get(&key) {
                kept[*place].1 = value;
                self.repeated.borrow_mut().push((*key).into());
            } else {
                places.insert(key.clone(), kept.len());
                kept.push((key, value));
            }
        }
        kept
    }
}

/// A key and its value.
pub type Member = (Text, Tree);

fn has_repeated(members: &[Member]) -> bool {
    if members.len() <= 16 {
        return members
            .iter()
            .enumerate()
            .any(|(place, (key, _))| members[..place].iter().any(|(earlier, _)| earlier == key));
    }
    let mut keys: Vec<&str> = members.iter().map(|(key, _)| &**key).collect();
    keys.sort_unstable();
    keys.windows(2).any(|pair| pair[0] == pair[1])
}

/// The members with their merge key applied, or `None` if it has no objects. Own members win over merged ones, and
/// earlier merged ones over later ones.
pub fn merged(members: Vec<Member>) -> Option<Vec<Member>> {
    let (merges, mut own): (Vec<_>, Vec<_>) = members
        .into_iter()
        .partition(|(key, _)| &**key == MERGE_KEY);
    let mut keys: HashSet<Text> = own.iter().map(|(key, _)| key.clone()).collect();
    let sources = merges.into_iter().flat_map(|(_, value)| match value {
        Tree::Array(elements) => elements,
        single => vec![single],
    });
    for source in sources {
        let Tree::Object(members) = source else {
            return None;
        };
        own.extend(
            members
                .into_iter()
                .filter(|(key, _)| keys.insert(key.clone())),
        );
    }
    Some(own)
}

impl<'de> DeserializeSeed<'de> for &Builder<'_> {
    type Value = Tree;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Tree, D::Error> {
        let tree = deserializer.deserialize_any(self)?;
        self.count(&tree)
            .map_err(|limit| D::Error::custom(limit.problem()))?;
        Ok(tree)
    }
}

impl<'de> Visitor<'de> for &Builder<'_> {
    type Value = Tree;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E: Error>(self) -> Result<Tree, E> {
        Ok(Tree::Null)
    }

    fn visit_bool<E: Error>(self, value: bool) -> Result<Tree, E> {
        Ok(Tree::Boolean(value))
    }

    fn visit_i64<E: Error>(self, value: i64) -> Result<Tree, E> {
        self.number(value.to_string())
    }

    fn visit_u64<E: Error>(self, value: u64) -> Result<Tree, E> {
        self.number(value.to_string())
    }

    fn visit_i128<E: Error>(self, value: i128) -> Result<Tree, E> {
        self.number(value.to_string())
    }

    fn visit_u128<E: Error>(self, value: u128) -> Result<Tree, E> {
        self.number(value.to_string())
    }

    fn visit_f64<E: Error>(self, value: f64) -> Result<Tree, E> {
        match &self.digits {
            Some(digits) => self.number(digits.of(value)),
            None => self.number(value.to_string()),
        }
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Tree, E> {
        Ok(Tree::String(self.text(text)))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut sequence: A) -> Result<Tree, A::Error> {
        let mut elements = Vec::new();
        while let Some(element) = sequence.next_element_seed(self)? {
            elements.push(element);
        }
        elements.shrink_to_fit();
        Ok(Tree::Array(elements))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Tree, A::Error> {
        let mut members: Vec<Member> = Vec::new();
        while let Some(key) = map.next_key_seed(KeyOf(self))? {
            members.push((key, map.next_value_seed(self)?));
        }
        let mut members = self.distinct(members);
        members.shrink_to_fit();
        Ok(Tree::Object(members))
    }
}

/// Reads and interns a key.
struct KeyOf<'a, 't>(&'a Builder<'t>);

impl<'de> DeserializeSeed<'de> for KeyOf<'_, '_> {
    type Value = Text;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Text, D::Error> {
        deserializer.deserialize_str(self)
    }
}

impl<'de> Visitor<'de> for KeyOf<'_, '_> {
    type Value = Text;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a key")
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Text, E> {
        Ok(self.0.text(text))
    }
}
