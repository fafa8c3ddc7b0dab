//! The format version of a serialized model. It describes the file, so it is no field of [`Provider`].

use super::Provider;
use serde::de::value::{MapAccessDeserializer, StrDeserializer};
use serde::de::{DeserializeSeed, Error, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

/// The format that is written; all earlier ones are read. Raise it in each release that adds a field or variant.
pub const FORMAT_VERSION: u64 = 2;

/// The top-level key of the version. A model without it has version 1.
pub const FORMAT_KEY: &str = "format_version";

impl Serialize for Provider {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct File<'a> {
            format_version: u64,
            #[serde(flatten, with = "Provider")]
            provider: &'a Provider,
        }
        let file = File {
            format_version: FORMAT_VERSION,
            provider: self,
        };
        file.serialize(serializer)
    }
}

// Not with `flatten`, which buffers the whole model and loses the positions of errors.
impl<'de> Deserialize<'de> for Provider {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_struct("Provider", &[], FileVisitor)
    }
}

struct FileVisitor;

impl<'de> Visitor<'de> for FileVisitor {
    type Value = Provider;

    fn expecting(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str("a provider model")
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Provider, A::Error> {
        Provider::deserialize(MapAccessDeserializer::new(WithoutVersion(map)))
    }
}

/// Checks the version, and passes all other entries on.
struct WithoutVersion<A>(A);

impl<'de, A: MapAccess<'de>> MapAccess<'de> for WithoutVersion<A> {
    type Error = A::Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, A::Error> {
        let seed = match self.0.next_key_seed(Key(seed))?.transpose() {
            Ok(field) => return Ok(field),
            Err(unused) => unused,
        };
        match self.0.next_value::<std::num::NonZeroU64>()?.get() {
            ..=FORMAT_VERSION => self.0.next_key_seed(seed),
            newer => Err(Error::custom(format!(
                "format version {newer} is too new: upgrade gen"
            ))),
        }
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, A::Error> {
        self.0.next_value_seed(seed)
    }
}

/// Reads a field name with the inner seed, or gives the seed back at [`FORMAT_KEY`].
struct Key<K>(K);

impl<'de, K: DeserializeSeed<'de>> DeserializeSeed<'de> for Key<K> {
    type Value = Result<K::Value, K>;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Self::Value, D::Error> {
        deserializer.deserialize_identifier(self)
    }
}

impl<'de, K: DeserializeSeed<'de>> Visitor<'de> for Key<K> {
    type Value = Result<K::Value, K>;

    fn expecting(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str("a field name")
    }

    fn visit_str<E: Error>(self, key: &str) -> Result<Self::Value, E> {
        match key {
            FORMAT_KEY => Ok(Err(self.0)),
            _ => self.0.deserialize(StrDeserializer::new(key)).map(Ok),
        }
    }
}
