//! Parses an import ID that looks an object up: `PARENT/name:eth0,labels.env:prod`. A backslash escapes `,`, `:` and itself.

use crate::declaration::{Attribute, Kind};
use crate::failure::Failure;
use crate::value::plain_text::one_line;
use crate::value::{at, declared, nothing, of_kind, put_into};
use tfsdk::Value;

#[derive(Debug, PartialEq)]
pub(crate) struct Terms {
    /// The given values in an object of the resource.
    pub values: Value,
    /// Their addresses, without those of the parents.
    pub sought: Vec<String>,
}

/// What a lookup can name.
pub(crate) struct Grammar {
    pub attributes: &'static [Attribute],
    /// The attributes that locate the list, in the order of the ID.
    pub parents: Vec<&'static str>,
    /// Those that the provider block does not supply.
    pub own_parents: Vec<&'static str>,
    /// Optional parameters that locate the list too, and are given only by name.
    pub scope: Vec<&'static str>,
}

impl Grammar {
    /// `None` unless the first term names an attribute. The fewest parents win, since values and labels may have slashes.
    pub(crate) fn parse(&self, id: &str) -> Option<Result<Terms, Failure>> {
        [&[][..], &self.own_parents, &self.parents]
            .into_iter()
            .find_map(|parents| {
                let mut parts = id.splitn(parents.len() + 1, '/');
                let located = parents.iter().zip(parts.by_ref());
                let mut pairs = Vec::from_iter(
                    located.map(|(name, text)| ((*name).to_owned(), Some(text.to_owned()))),
                );
                pairs.extend(split(parts.next()?));
                let (first, value) = pairs.get(parents.len())?;
                (value.is_some() && self.resolve(first.trim()).is_some())
                    .then(|| self.terms(&pairs))
            })
    }

    fn locates(&self, name: &str) -> bool {
        self.parents.contains(&name) || self.scope.contains(&name)
    }

    /// The top-level keys, for messages.
    pub(crate) fn keys(&self) -> impl Iterator<Item = String> {
        let open = self
            .attributes
            .iter()
            .filter(|one| is_open(one) && !self.parents.contains(&one.name));
        open.filter_map(|one| match one.kind {
            Kind::Map(kind) => is_scalar(kind).then(|| format!("{}.<key>", one.name)),
            kind => is_scalar(&kind).then(|| one.name.to_owned()),
        })
    }

    fn terms(&self, pairs: &[(String, Option<String>)]) -> Result<Terms, Failure> {
        let (mut values, mut sought) = (nothing(self.attributes), Vec::new());
        for (index, (key, text)) in pairs.iter().enumerate() {
            let key = key.trim();
            let wrong = |what| {
                Failure::new(format!(
                    "In the import ID, \"{}\" {what}.",
                    one_line(key, 80)
                ))
            };
            let text = text.as_deref().ok_or_else(|| {
                wrong("has no colon and value. Write a comma inside a value as `\\,`")
            })?;
            let (address, kind, entry) = self
                .resolve(key)
                .ok_or_else(|| wrong("is not an attribute by which an object can be found"))?;
            if pairs[..index].iter().any(|(other, _)| other.trim() == key) {
                return Err(wrong("appears twice"));
            }
            if text.is_empty() && entry.is_none() {
                return Err(wrong("has no value"));
            }
            let mut value = of_kind(&kind, address, text)?;
            if let Some(entry) = entry {
                let mut entries = at(&values, address).as_map().cloned().unwrap_or_default();
                entries.insert(entry.to_owned(), value);
                value = Value::Map(entries);
            }
            put_into(self.attributes, &mut values, address, value);
            if !self.locates(address) && sought.iter().all(|one| one != address) {
                sought.push(address.to_owned());
            }
        }
        match sought.is_empty() {
            true => Err(Failure::new(
                "The import ID names only the object's parents.",
            )),
            false => Ok(Terms { values, sought }),
        }
    }

    /// The address of the attribute that `key` names, the type of the value, and for a map the key of the entry.
    fn resolve<'k>(&self, key: &'k str) -> Option<(&'k str, Kind, Option<&'k str>)> {
        for end in key
            .match_indices('.')
            .map(|(dot, _)| dot)
            .chain([key.len()])
        {
            let (address, entry) = (&key[..end], key.get(end + 1..));
            let attribute = declared(self.attributes, address)
                .filter(|one| is_open(one) || self.locates(key))?;
            match (attribute.kind, entry) {
                (Kind::Map(kind), Some(_)) if is_scalar(kind) => {
                    return Some((address, *kind, entry));
                }
                (kind, None) if is_scalar(&kind) => return Some((address, kind, None)),
                _ => {}
            }
        }
        None
    }
}

fn is_open(attribute: &Attribute) -> bool {
    attribute.is_shown() && attribute.returned && !attribute.write_only && !attribute.sensitive
}

fn is_scalar(kind: &Kind) -> bool {
    matches!(
        kind,
        Kind::String | Kind::Scalar(_) | Kind::Integer | Kind::Number | Kind::Boolean
    )
}

/// The keys between commas, each with what follows its first colon.
fn split(text: &str) -> Vec<(String, Option<String>)> {
    let (mut pairs, mut key, mut value) = (Vec::new(), String::new(), None);
    let mut characters = text.chars().peekable();
    while let Some(character) = characters.next() {
        match character {
            ',' => pairs.push((std::mem::take(&mut key), value.take())),
            ':' if value.is_none() => value = Some(String::new()),
            _ => {
                let escaped =
                    characters.next_if(|next| character == '\\' && ",:\\".contains(*next));
                value
                    .as_mut()
                    .unwrap_or(&mut key)
                    .push(escaped.unwrap_or(character));
            }
        }
    }
    pairs.push((key, value));
    pairs
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{STRING, integer, map, string};
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    static ATTRIBUTES: &[Attribute] = &[
        string("org").required().not_returned(),
        integer("rack").required(),
        string("name").required(),
        string("key").optional().sensitive(),
        map("labels", &STRING).optional(),
    ];

    fn parse(id: &str) -> Option<Result<Terms, Failure>> {
        let (parents, own_parents) = (vec!["org", "rack"], vec!["rack"]);
        Grammar {
            attributes: ATTRIBUTES,
            parents,
            own_parents,
            scope: Vec::new(),
        }
        .parse(id)
    }

    #[test]
    fn other_ids_are_no_lookups() {
        for id in [
            "",
            "7",
            "a/7/name",
            "urn:name:a",
            "key:a",
            "labels:a",
            "a/b/c/name:a",
        ] {
            assert_eq!(parse(id), None, "{id}");
        }
    }

    #[test]
    fn a_wrong_term_is_named() {
        for (id, part) in [
            ("name:a, b", "\"b\" has no colon"),
            ("name:a,key:b", "\"key\" is not an attribute"),
            ("name:a,name:b", "\"name\" appears twice"),
            ("name:", "\"name\" has no value"),
            ("x/name:a", "`rack` must be a number"),
            ("rack:7", "only the object's parents"),
        ] {
            let text = parse(id).unwrap().unwrap_err().to_string();
            assert!(text.contains(part), "{id}: {text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(75), ..ProptestConfig::default() })]

        #[test]
        fn escaped_values_are_read_back(name in r"[a/:,.\\ é]{1,9}", key in r"[a/:,.\\é]{1,9}", start in 0..4_usize) {
            let escaped = |text: &str| text.replace('\\', r"\\").replace(',', r"\,");
            let parents = ["", "7/", "o/7/", "org:o,rack:7,"][start];
            let id = format!("{parents}labels.{}:{1},name:{1}", escaped(&key).replace(':', r"\:"), escaped(&name));
            let Terms { values, sought } = parse(&id).unwrap().unwrap();
            prop_assert_eq!(sought, ["labels", "name"]);
            prop_assert_eq!(at(&values, "name").as_str(), Some(name.as_str()));
            prop_assert_eq!(at(&values, "labels"), &Value::map([(key, Value::string(name))]));
            prop_assert_eq!(*at(&values, "rack") == Value::from(7_i64), start > 0);
            prop_assert_eq!(at(&values, "org").as_str(), (start > 1).then_some("o"));
        }

        #[test]
        fn any_text_gives_values_or_a_printable_error(id in r"(name:|labels\.)(name|rack|labels|[7/:,.\\é\x1b]){0,9}") {
            match parse(&id) {
                Some(Ok(terms)) => prop_assert!(terms.sought.iter().all(|one| !at(&terms.values, one).is_null())),
                Some(Err(failure)) => prop_assert!(!failure.to_string().contains(char::is_control)),
                None => prop_assert!(!id.starts_with("name:")),
            }
        }
    }
}
