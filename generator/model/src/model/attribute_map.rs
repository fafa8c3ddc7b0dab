//! Attributes by name in a sorted vector: most objects have few, so the nodes of a B-tree would be mostly empty.

use super::{Attribute, Kind};
use litemap::LiteMap;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::ops::{Deref, DerefMut, Index};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct AttributeMap(LiteMap<String, Attribute>);

impl AttributeMap {
    /// Gives back room that was reserved for more.
    pub fn shrink_to_fit(&mut self) {
        let mut all = std::mem::take(&mut self.0).into_tuple_vec();
        all.shrink_to_fit();
        self.0 = LiteMap::from_sorted_store_unchecked(all);
    }

    /// The attribute at a dotted `address`, also inside the elements of collections.
    pub fn find(&self, address: &str) -> Option<&Attribute> {
        match address.split_once('.') {
            None => self.get(address),
            Some((first, rest)) => self.get(first)?.kind.object()?.find(rest),
        }
    }

    pub fn find_mut(&mut self, address: &str) -> Option<&mut Attribute> {
        match address.split_once('.') {
            None => self.get_mut(address),
            Some((first, rest)) => self.get_mut(first)?.kind.object_mut()?.find_mut(rest),
        }
    }

    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut Attribute> {
        self.0.iter_mut().map(|(_, attribute)| attribute)
    }

    /// Like [`Self::find`], through single objects only, not collections.
    pub fn find_single(&self, address: &str) -> Option<&Attribute> {
        match address.split_once('.') {
            None => self.get(address),
            Some((first, rest)) => match &self.get(first)?.kind {
                Kind::Object(inner) => inner.find_single(rest),
                _ => None,
            },
        }
    }
}

impl Deref for AttributeMap {
    type Target = LiteMap<String, Attribute>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for AttributeMap {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}

impl Index<&str> for AttributeMap {
    type Output = Attribute;

    fn index(&self, name: &str) -> &Attribute {
        match self.0.get(name) {
            Some(attribute) => attribute,
            None => panic!("no attribute `{name}`"),
        }
    }
}

impl FromIterator<(String, Attribute)> for AttributeMap {
    fn from_iter<I: IntoIterator<Item = (String, Attribute)>>(all: I) -> Self {
        let mut map = Self::default();
        map.extend(all);
        map
    }
}

impl Extend<(String, Attribute)> for AttributeMap {
    fn extend<I: IntoIterator<Item = (String, Attribute)>>(&mut self, all: I) {
        // Through a `Vec`, so that the sort inside is compiled once, and not for each type of iterator.
        self.0.extend(all.into_iter().collect::<Vec<_>>());
    }
}

impl IntoIterator for AttributeMap {
    type Item = (String, Attribute);
    type IntoIter = <LiteMap<String, Attribute> as IntoIterator>::IntoIter;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
    }
}

impl<'a> IntoIterator for &'a AttributeMap {
    type Item = (&'a String, &'a Attribute);
    type IntoIter = <&'a LiteMap<String, Attribute> as IntoIterator>::IntoIter;

    fn into_iter(self) -> Self::IntoIter {
        (&self.0).into_iter()
    }
}

impl<'a> IntoIterator for &'a mut AttributeMap {
    type Item = (&'a String, &'a mut Attribute);
    type IntoIter = <&'a mut LiteMap<String, Attribute> as IntoIterator>::IntoIter;

    fn into_iter(self) -> Self::IntoIter {
        (&mut self.0).into_iter()
    }
}

impl Serialize for AttributeMap {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self)
    }
}

impl<'de> Deserialize<'de> for AttributeMap {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut map = Self(LiteMap::deserialize(deserializer)?);
        map.shrink_to_fit();
        Ok(map)
    }
}
