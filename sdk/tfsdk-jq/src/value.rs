//! The values on which expressions run. Building and comparing them is charged to the run's budget.

use crate::{budget, number};
use bigdecimal::BigDecimal;
use indexmap::IndexMap;
use jaq_core::val::Range;
use jaq_core::{Error, ValR};
use std::cmp::Ordering;
use std::fmt;
use std::rc::Rc;

/// Values are compared, printed and freed recursively.
pub(crate) const DEEPEST: usize = 200;

pub(crate) type Members = IndexMap<Rc<str>, Val>;

#[derive(Clone, Default)]
pub(crate) enum Val {
    #[default]
    Null,
    Bool(bool),
    Number(Rc<BigDecimal>),
    String(Rc<str>),
    Array(Rc<Collection<Vec<Val>>>),
    Object(Rc<Collection<Members>>),
}

#[derive(Clone, Default)]
pub(crate) struct Collection<T> {
    pub items: T,
    held: budget::HeldItems,
    /// At least the depth of its deepest item.
    inner_depth: usize,
    /// Whether it is a part of the run's input.
    pub is_input: bool,
}

impl<T> Collection<T> {
    /// To be called for each item that is added.
    fn admit(&mut self, item: &Val) {
        self.inner_depth = self.inner_depth.max(item.depth());
        if self.inner_depth >= DEEPEST {
            budget::stop("it builds a value that is nested too deeply");
        }
    }
}

impl Collection<Vec<Val>> {
    /// The array for a change, which is a copy if it is shared.
    pub(crate) fn unshared(self: Rc<Self>) -> Self {
        Rc::try_unwrap(self).unwrap_or_else(|shared| {
            budget::spend_on_elements(shared.items.len());
            Self::clone(&shared)
        })
    }

    pub(crate) fn push(&mut self, item: Val) {
        budget::spend(1);
        self.admit(&item);
        self.items.push(item);
        self.held.grow_to(self.items.len());
    }

    pub(crate) fn set(&mut self, index: usize, item: Val) {
        self.admit(&item);
        self.items[index] = item;
    }
}

impl Collection<Members> {
    /// The object for a change, which is a copy if it is shared.
    pub(crate) fn unshared(self: Rc<Self>) -> Self {
        Rc::try_unwrap(self).unwrap_or_else(|shared| {
            budget::spend_on_elements(shared.items.len());
            Self::clone(&shared)
        })
    }

    pub(crate) fn insert(&mut self, key: Rc<str>, item: Val) {
        budget::spend_on_bytes(key.len());
        self.admit(&item);
        self.items.insert(key, item);
        self.held.grow_to(self.items.len());
    }
}

impl Val {
    pub(crate) fn string(text: &str) -> Self {
        budget::spend_on_text(text.len());
        Self::String(text.into())
    }

    pub(crate) fn number(number: impl Into<BigDecimal>) -> Self {
        let number = number.into();
        number::charge(&number);
        Self::Number(Rc::new(number))
    }

    pub(crate) fn count(count: usize) -> Self {
        Self::number(count as u64)
    }

    pub(crate) fn object<K: Into<Rc<str>>>(members: impl IntoIterator<Item = (K, Self)>) -> Self {
        let mut object = Collection::<Members>::default();
        for (key, member) in members {
            object.insert(key.into(), member);
        }
        object.into()
    }

    pub(crate) fn as_str(&self) -> ValR<&str, Self> {
        match self {
            Self::String(text) => {
                budget::spend_on_bytes(text.len());
                Ok(text)
            }
            _ => Err(self.misused("a string")),
        }
    }

    /// Like `as_str`, for a text that becomes a part of a new one.
    pub(crate) fn to_copy(&self) -> ValR<&str, Self> {
        let Self::String(text) = self else {
            return Err(self.misused("a string"));
        };
        budget::spend_on_text(text.len());
        Ok(text)
    }

    pub(crate) fn as_number(&self) -> ValR<&BigDecimal, Self> {
        match self {
            Self::Number(number) => Ok(number),
            _ => Err(self.misused("a number")),
        }
    }

    pub(crate) fn as_array(&self) -> ValR<&[Self], Self> {
        match self {
            Self::Array(array) => Ok(&array.items),
            _ => Err(self.misused("an array")),
        }
    }

    /// The error "cannot use a string as `wanted`".
    pub(crate) fn misused(&self, wanted: &'static str) -> Error<Self> {
        Error::typ(self.clone(), wanted)
    }

    pub(crate) fn note_if_input_array(&self) {
        if matches!(self, Self::Array(array) if array.is_input) {
            budget::note_found_collection();
        }
    }

    pub(crate) fn type_name(&self) -> &'static str {
        ["null", "boolean", "number", "string", "array", "object"][self.rank()]
    }

    /// The position of its type in jq's order.
    fn rank(&self) -> usize {
        match self {
            Self::Null => 0,
            Self::Bool(_) => 1,
            Self::Number(_) => 2,
            Self::String(_) => 3,
            Self::Array(_) => 4,
            Self::Object(_) => 5,
        }
    }

    fn depth(&self) -> usize {
        match self {
            Self::Array(array) => array.inner_depth + 1,
            Self::Object(object) => object.inner_depth + 1,
            _ => 0,
        }
    }
}

/// Only the type, because jaq prints values into its errors.
impl fmt::Display for Val {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Null => f.write_str("null"),
            Self::Array(_) | Self::Object(_) => write!(f, "an {}", self.type_name()),
            _ => write!(f, "a {}", self.type_name()),
        }
    }
}

impl Ord for Val {
    fn cmp(&self, other: &Self) -> Ordering {
        budget::spend(1);
        match (self, other) {
            (Self::Bool(left), Self::Bool(right)) => left.cmp(right),
            (Self::Number(left), Self::Number(right)) => left.cmp(right),
            (Self::String(left), Self::String(right)) => {
                budget::spend(left.len().min(right.len()) / 4096);
                left.cmp(right)
            }
            (Self::Array(left), Self::Array(right)) => left.items.cmp(&right.items),
            (Self::Object(left), Self::Object(right)) => sorted(left).cmp(&sorted(right)),
            _ => self.rank().cmp(&other.rank()),
        }
    }
}

/// The sorted keys, and their values.
fn sorted(object: &Collection<Members>) -> (Vec<&Rc<str>>, Vec<&Val>) {
    budget::spend(object.items.len());
    let mut members = Vec::from_iter(&object.items);
    members.sort_by_key(|(key, _)| *key);
    members.into_iter().unzip()
}

/// The operators `<`, `<=`, `>` and `>=`.
#[allow(clippy::non_canonical_partial_ord_impl)]
impl PartialOrd for Val {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        if matches!(self, Self::Null) || matches!(other, Self::Null) {
            budget::note_ordered_null();
        }
        Some(self.cmp(other))
    }
}

impl PartialEq for Val {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for Val {}

impl From<bool> for Val {
    fn from(value: bool) -> Self {
        Self::Bool(value)
    }
}

impl From<isize> for Val {
    fn from(value: isize) -> Self {
        Self::number(value as i64)
    }
}

impl From<String> for Val {
    fn from(text: String) -> Self {
        Self::string(&text)
    }
}

/// A slice as the step of a path.
impl From<Range<Self>> for Val {
    fn from(range: Range<Self>) -> Self {
        let bounds = [("start", range.start), ("end", range.end)];
        Self::object(bounds.map(|(name, bound)| (name, bound.unwrap_or_default())))
    }
}

impl From<Collection<Vec<Self>>> for Val {
    fn from(array: Collection<Vec<Self>>) -> Self {
        Self::Array(Rc::new(array))
    }
}

impl From<Collection<Members>> for Val {
    fn from(object: Collection<Members>) -> Self {
        Self::Object(Rc::new(object))
    }
}

impl FromIterator<Self> for Val {
    fn from_iter<I: IntoIterator<Item = Self>>(elements: I) -> Self {
        let mut array = Collection::<Vec<Self>>::default();
        for element in elements {
            array.push(element);
        }
        array.into()
    }
}
