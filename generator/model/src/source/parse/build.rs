//! Builds a [`Tree`] from a YAML or JSON parser, as a serde visitor. It interns short strings, applies YAML merge keys,
//! records duplicate keys, and enforces size limits against hostile input.

use super::digits::Digits;
use crate::source::limits::{self, Limit};
use crate::source::tree::{Text, Tree};
use foldhash::HashSet;
use serde::de::{
    DeserializeSeed, Deserializer, EnumAccess, Error, MapAccess, SeqAccess, VariantAccess, Visitor,
};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::fmt;

/// Whether `<<` takes over the members of other objects, as in YAML, or is a key like any other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MergeKeys {
    Apply,
    Keep,
}

/// Longer strings are not interned.
const SHORT: usize = 64;

/// The table of shared strings stops growing here.
const MOST_SHARED: usize = 400_000;

/// The state for building one document.
pub struct Builder<'t> {
    merge_keys: MergeKeys,
    /// The exact digits of a JSON text's numbers, which its parser rounds.
    digits: Option<Digits<'t>>,
    /// Bytes that may still be built: aliases let a short text stand for an endless document.
    budget: Cell<usize>,
    /// How many more values may be built.
    values: Cell<usize>,
    exceeded: Cell<Option<Limit>>,
    /// Duplicate keys.
    repeated: RefCell<Vec<Box<str>>>,
    /// Interned strings.
    texts: RefCell<HashSet<Text>>,
}

impl<'t> Builder<'t> {
    pub fn new(text_length: usize, merge_keys: MergeKeys) -> Self {
        Self {
            merge_keys,
            digits: None,
            budget: Cell::new(limits::expanded_bytes(text_length)),
            values: Cell::new(limits::VALUES),
            exceeded: Cell::new(None),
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
    /// Those of the parser, and a document that its aliases make too large.
    pub fn build<'de, D: Deserializer<'de>>(
        self,
        deserializer: D,
    ) -> Result<(Tree, Vec<Box<str>>), D::Error> {
        let tree = (&self).deserialize(deserializer)?;
        Ok((tree, self.into_repeated()))
    }

    /// A builder for one of `count` threads, with its share of what the limits still allow.
    pub fn share(&self, count: usize) -> Builder<'static> {
        Builder {
            budget: Cell::new(self.budget.get() / count),
            values: Cell::new(self.values.get() / count),
            ..Builder::new(0, self.merge_keys)
        }
    }

    /// Takes back all shares, in the order of their texts.
    pub fn reunite(&self, shares: Vec<Builder<'_>>) {
        self.budget.set(self.budget.get() % shares.len());
        self.values.set(self.values.get() % shares.len());
        for share in shares {
            self.budget.update(|own| own + share.budget.get());
            self.values.update(|own| own + share.values.get());
            self.repeated.borrow_mut().extend(share.into_repeated());
        }
    }

    /// The duplicate keys. The tree has the last value of each.
    pub fn into_repeated(self) -> Vec<Box<str>> {
        self.repeated.into_inner()
    }

    fn text(&self, text: &str) -> Text {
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

    /// The limit that stopped the builder.
    pub fn exceeded(&self) -> Option<Limit> {
        self.exceeded.get()
    }

    fn refuse<E: Error>(&self, limit: Limit) -> E {
        self.exceeded.set(Some(limit));
        E::custom(limit.problem())
    }

    fn spend<E: Error>(&self, bytes: usize) -> Result<(), E> {
        let rest = self.budget.get().checked_sub(bytes + 8);
        self.budget
            .set(rest.ok_or_else(|| self.refuse::<E>(Limit::AliasBytes))?);
        Ok(())
    }

    fn number<E: Error>(&self, digits: String) -> Result<Tree, E> {
        self.spend(0)?;
        Ok(Tree::Number(self.text(&digits)))
    }

    /// Own members win over merged ones, earlier merged ones over later ones.
    fn merge<E: Error>(&self, members: Vec<Member>) -> Result<Vec<Member>, E> {
        let (merged, mut own): (Vec<_>, Vec<_>) =
            members.into_iter().partition(|(key, _)| &**key == "<<");
        let mut keys: HashSet<Text> = own.iter().map(|(key, _)| key.clone()).collect();
        for (_, value) in &merged {
            let sources = match value {
                Tree::Array(elements) => &elements[..],
                single => std::slice::from_ref(single),
            };
            for source in sources {
                let Tree::Object(members) = source else {
                    return Err(E::custom("`<<` takes an object or a list of objects"));
                };
                for (key, value) in members {
                    if keys.insert(key.clone()) {
                        self.spend(weight(value) + key.len())?;
                        own.push((key.clone(), value.clone()));
                    }
                }
            }
        }
        Ok(own)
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

/// About how many bytes a copy takes.
fn weight(tree: &Tree) -> usize {
    match tree {
        Tree::Number(text) | Tree::String(text) => 8 + text.len(),
        Tree::Array(elements) => elements.iter().map(weight).sum::<usize>() + 16,
        Tree::Object(members) => {
            let sizes = members.iter().map(|(key, value)| key.len() + weight(value));
            sizes.sum::<usize>() + 16
        }
        Tree::Null | Tree::Boolean(_) => 8,
    }
}

impl<'de> DeserializeSeed<'de> for &Builder<'_> {
    type Value = Tree;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Tree, D::Error> {
        let rest = self.values.get().checked_sub(1);
        self.values
            .set(rest.ok_or_else(|| self.refuse::<D::Error>(Limit::Values))?);
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for &Builder<'_> {
    type Value = Tree;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a YAML or JSON value")
    }

    fn visit_unit<E: Error>(self) -> Result<Tree, E> {
        self.spend(0)?;
        Ok(Tree::Null)
    }

    fn visit_none<E: Error>(self) -> Result<Tree, E> {
        self.visit_unit()
    }

    fn visit_some<D: Deserializer<'de>>(self, deserializer: D) -> Result<Tree, D::Error> {
        self.deserialize(deserializer)
    }

    fn visit_bool<E: Error>(self, value: bool) -> Result<Tree, E> {
        self.spend(0)?;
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
        if let Some(digits) = &self.digits {
            return self.number(digits.of(value));
        }
        match value.is_finite() {
            true => self.number(value.to_string()),
            // YAML's `.inf` and `.nan` have no meaning in OpenAPI; as text they are at least visible.
            false => self.visit_string(value.to_string()),
        }
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Tree, E> {
        self.spend(text.len())?;
        Ok(Tree::String(self.text(text)))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut sequence: A) -> Result<Tree, A::Error> {
        self.spend(8)?;
        let mut elements = Vec::new();
        while let Some(element) = sequence.next_element_seed(self)? {
            elements.push(element);
        }
        elements.shrink_to_fit();
        Ok(Tree::Array(elements))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Tree, A::Error> {
        self.spend(8)?;
        let mut members: Vec<Member> = Vec::new();
        while let Some(key) = map.next_key_seed(KeyOf(self))? {
            self.spend::<A::Error>(key.len())?;
            members.push((key, map.next_value_seed(self)?));
        }
        let merges = self.merge_keys == MergeKeys::Apply;
        let mut members = self.distinct(members);
        if merges && members.iter().any(|(key, _)| &**key == "<<") {
            members = self.merge(members)?;
        }
        members.shrink_to_fit();
        Ok(Tree::Object(members))
    }

    /// YAML tags (`!binary x`) carry no meaning here; the tagged value does.
    fn visit_enum<A: EnumAccess<'de>>(self, data: A) -> Result<Tree, A::Error> {
        let (_, value) = data.variant_seed(KeyOf(self))?;
        value.newtype_variant_seed(self)
    }
}

/// Reads a key: text, or another single value such as the response code `200`.
struct KeyOf<'a, 't>(&'a Builder<'t>);

impl<'de> DeserializeSeed<'de> for KeyOf<'_, '_> {
    type Value = Text;

    /// As it is written: `1.10` and `0x1F` are names here, not numbers.
    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Text, D::Error> {
        deserializer.deserialize_str(self)
    }
}

impl<'de> Visitor<'de> for KeyOf<'_, '_> {
    type Value = Text;

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a key, which must be one value: quote it if it contains braces or brackets")
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Text, E> {
        Ok(self.0.text(text))
    }
}
