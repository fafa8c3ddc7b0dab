//! Chooses the property of an expanded object that has the key which requests send. The first evidence wins:
//!
//! | Evidence | Request | Property of `{id, slug, name}` |
//! | --- | --- | --- |
//! | The suffix of the name | `team_slug` | `slug` |
//! | An equal example | `team`, with the example of `slug` | `slug` |
//! | The format or the description | `team`: "The name of the team" | `name` |
//! | The first usual key with that type | `team`, an integer | `id` |
//!
//! `Wanted` describes the request's value: its name, split into a stem and a suffix, and its `scalar` schema.

use super::{Wanted, names};
use crate::lexicon::references::{DEFAULT_KEYS, UPLOADED_CONTENTS};
use crate::lower::field::conventions::shape;
use crate::naming;
use crate::openapi::{Api, Schema, Shape};
use std::rc::Rc;

/// The number of [`DEFAULT_KEYS`] that hold content: the first two are `value` and `raw`.
const CONTENT_KEYS: usize = 2;

/// A property that may have the key.
struct Candidate<'a> {
    property: &'a str,
    /// The same in snake case.
    name: String,
    schema: Rc<Schema>,
}

struct Candidates<'a> {
    wanted: &'a Wanted<'a>,
    all: Vec<Candidate<'a>>,
}

pub fn choose(api: &Api, wanted: &Wanted<'_>, object: &Schema) -> Option<String> {
    let candidates = Candidates::of(api, wanted, object);
    let chosen = if wanted.name.names_key() {
        candidates.by_suffix()
    } else {
        candidates.by_evidence()
    };
    chosen.map(|candidate| candidate.property.to_owned())
}

impl<'a> Candidates<'a> {
    fn of(api: &Api, wanted: &'a Wanted<'a>, object: &'a Schema) -> Self {
        // If the request accepts an "ID or name", a nullable key may lack the value that was sent.
        let accepts_several_keys = wanted.description.contains(" or ");
        let mut all = Vec::new();
        for property in object.properties() {
            let schema = api.schema(&property.schema);
            let may_lack_value = schema.write_only || (schema.nullable && accepts_several_keys);
            if shape::is_key(&schema) && !may_lack_value {
                let name = naming::attribute(&property.name).unwrap_or_default();
                all.push(Candidate {
                    property: &property.name,
                    name,
                    schema,
                });
            }
        }
        Self { wanted, all }
    }

    /// For a name such as `team_slug`, whose last word says which key it has.
    fn by_suffix(&self) -> Option<&Candidate<'a>> {
        let name = self.wanted.name;
        let with_same_type = self.first_with_same_type(name.keys);
        // Documents often give an id another type in requests than in responses.
        if with_same_type.is_none() && name.means_id() {
            return self.named(name.keys).next();
        }
        with_same_type
    }

    /// For a name such as `team`, which does not say that.
    fn by_evidence(&self) -> Option<&Candidate<'a>> {
        let hinted_keys = Vec::from_iter(self.wanted.hinted_keys());
        let chosen = self
            .by_example()
            .or_else(|| self.first_with_same_type(&hinted_keys))
            .or_else(|| self.first_with_same_type(self.usual_keys()));
        // An integer is taken for the id, even if responses give that another type.
        if chosen.is_none() && self.wanted.scalar.shape == Shape::Integer {
            return self.named(&["id"]).next();
        }
        chosen
    }

    /// The only property with the name of a key whose example equals the request's.
    fn by_example(&self) -> Option<&Candidate<'a>> {
        let example = self.wanted.scalar.example.as_ref()?;
        let mut with_example = self.all.iter().filter(|candidate| {
            names::keys_for(&candidate.name).is_some()
                && candidate.schema.example.as_ref() == Some(example)
        });
        match (with_example.next(), with_example.next()) {
            (Some(only), None) => Some(only),
            _ => None,
        }
    }

    /// The object for an uploaded `certificate` describes it, so only its `value` or `raw` can be what was sent.
    fn usual_keys(&self) -> &'static [&'static str] {
        let noun = self.wanted.name.stem.rsplit('_').next().unwrap_or_default();
        let is_upload =
            UPLOADED_CONTENTS.contains(&noun) && self.wanted.scalar.shape == Shape::String;
        if is_upload {
            &DEFAULT_KEYS[..CONTENT_KEYS]
        } else {
            &DEFAULT_KEYS
        }
    }

    fn first_with_same_type(&self, keys: &[&str]) -> Option<&Candidate<'a>> {
        self.named(keys)
            .find(|candidate| candidate.schema.shape == self.wanted.scalar.shape)
    }

    /// The candidates for these keys, in their order. `team_id` comes before `id`, which in a row of a join table is the
    /// row's own id.
    fn named(&self, keys: &[&str]) -> impl Iterator<Item = &Candidate<'a>> {
        let noun = naming::singular(self.wanted.name.stem);
        let names = keys
            .iter()
            .flat_map(move |key| [format!("{noun}_{key}"), (*key).to_owned()]);
        names.filter_map(|name| self.all.iter().find(|candidate| candidate.name == name))
    }
}
