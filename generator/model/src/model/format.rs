//! The format version of a serialized model, and the release that wrote it. They describe the file, so they are no fields of
//! [`Provider`].

use super::migration::LAST_WITH_INEXACT_DEFAULT;
use super::{Provider, format_4};
use serde::de::value::{MapAccessDeserializer, StrDeserializer};
use serde::de::{DeserializeSeed, Error, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

/// The format that is written; all earlier ones are read. Raise it in each release that adds a field or variant.
pub const FORMAT_VERSION: u64 = 6;

/// The top-level key of the version. A model without it has version 1.
pub const FORMAT_KEY: &str = "format_version";

/// The top-level key of the release. Releases up to 0.1.6 wrote none.
const RELEASE_KEY: &str = "gen_version";

impl Serialize for Provider {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct File<'a> {
            format_version: u64,
            gen_version: &'a str,
            #[serde(flatten, with = "Provider")]
            provider: &'a Provider,
        }
        let file = File {
            format_version: FORMAT_VERSION,
            gen_version: env!("CARGO_PKG_VERSION"),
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
        let mut entries = WithoutHeader {
            map,
            format: 1,
            release: None,
        };
        let mut model = Provider::deserialize(MapAccessDeserializer::new(&mut entries))?;
        if entries.format <= format_4::VERSION {
            format_4::migrate(&mut model).map_err(Error::custom)?;
        }
        if entries.format <= LAST_WITH_INEXACT_DEFAULT {
            model.migrate_exact_writes();
        }
        model.migrate(entries.release.as_deref());
        Ok(model)
    }
}

/// Checks and notes the version, notes the release, and passes all other entries on.
struct WithoutHeader<A> {
    map: A,
    format: u64,
    release: Option<String>,
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for WithoutHeader<A> {
    type Error = A::Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, A::Error> {
        let mut seed = seed;
        loop {
            seed = match self.map.next_key_seed(Key(seed))? {
                None => return Ok(None),
                Some(Entry::Field(field)) => return Ok(Some(field)),
                Some(Entry::Format(seed)) => {
                    let version = self.map.next_value::<std::num::NonZeroU64>()?.get();
                    if version > FORMAT_VERSION {
                        let message = format!("format version {version} is too new: upgrade gen");
                        return Err(Error::custom(message));
                    }
                    self.format = version;
                    seed
                }
                Some(Entry::Release(seed)) => {
                    self.release = Some(self.map.next_value()?);
                    seed
                }
            };
        }
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, A::Error> {
        self.map.next_value_seed(seed)
    }
}

/// Reads a field name with the inner seed, or gives the seed back at a key of the header.
struct Key<K>(K);

enum Entry<Field, Seed> {
    Field(Field),
    Format(Seed),
    Release(Seed),
}

impl<'de, K: DeserializeSeed<'de>> DeserializeSeed<'de> for Key<K> {
    type Value = Entry<K::Value, K>;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Self::Value, D::Error> {
        deserializer.deserialize_identifier(self)
    }
}

impl<'de, K: DeserializeSeed<'de>> Visitor<'de> for Key<K> {
    type Value = Entry<K::Value, K>;

    fn expecting(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str("a field name")
    }

    fn visit_str<E: Error>(self, key: &str) -> Result<Self::Value, E> {
        match key {
            FORMAT_KEY => Ok(Entry::Format(self.0)),
            RELEASE_KEY => Ok(Entry::Release(self.0)),
            _ => self
                .0
                .deserialize(StrDeserializer::new(key))
                .map(Entry::Field),
        }
    }
}
