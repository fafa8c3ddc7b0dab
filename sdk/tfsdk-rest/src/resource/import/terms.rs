//! Parses an import ID that looks an object up. It has the parents, and then *terms* of the form `key:value`.
//!
//! ```text
//! acme/7/name:eth0,labels.env:prod    org = "acme", rack = 7, name = "eth0", labels = { env = "prod" }
//! 7/name:eth0                         `org` comes from the provider block
//! org:acme,rack:7,name:a\,b           parents may be terms too; a backslash escapes `,`, `:` and itself
//! ```

use crate::declaration::{Attribute, Kind};
use crate::failure::Failure;
use crate::value::plain_text::one_line;
use crate::value::{at, declared, nothing, of_kind, put_into};
use tfsdk::Value;

#[derive(Debug, PartialEq)]
pub(crate) struct Terms {
    /// An object of the resource that has the given values, and is otherwise null.
    pub values: Value,
    /// The addresses of the values that an element must have, such as `name` and `labels`. Parents are not among them.
    pub sought: Vec<String>,
}

/// What a lookup can name.
pub(crate) struct Grammar {
    pub attributes: &'static [Attribute],
    /// The attributes that locate the list, in the order of the ID.
    pub parents: Vec<&'static str>,
    /// The parents that the provider block does not supply.
    pub own_parents: Vec<&'static str>,
    /// Optional query parameters that locate the list too. They have no position, and are given as terms: `team:a`.
    pub scope: Vec<&'static str>,
}

#[derive(Default)]
struct Term {
    key: String,
    /// `None` if the term has no colon.
    value: Option<String>,
}

/// What the key of a term names.
struct Target<'k> {
    address: &'k str,
    /// The type of the term's value.
    kind: Kind,
    /// For a map, the key of the entry: `env` in `labels.env`.
    entry: Option<&'k str>,
}

impl Grammar {
    /// `None` if `id` is no lookup, because its first term names no attribute. An error if it is a malformed lookup.
    pub(crate) fn parse(&self, id: &str) -> Option<Result<Terms, Failure>> {
        // The format with the fewest parents is tried first, because a slash may also be part of a value or a label.
        let no_parents: &[&str] = &[];
        let formats = [no_parents, &self.own_parents, &self.parents];
        let terms = formats
            .into_iter()
            .find_map(|parents| self.split_after(parents, id))?;
        Some(self.evaluate(&terms))
    }

    /// The terms of `id`, if it is a lookup that starts with the values of `parents`. Those become terms too.
    fn split_after(&self, parents: &[&str], id: &str) -> Option<Vec<Term>> {
        let mut segments = id.splitn(parents.len() + 1, '/');
        let mut terms = Vec::new();
        for parent in parents {
            terms.push(Term {
                key: (*parent).to_owned(),
                value: Some(segments.next()?.to_owned()),
            });
        }
        terms.extend(split_terms(segments.next()?));
        let first = terms.get(parents.len())?;
        let is_lookup = first.value.is_some() && self.resolve(first.key.trim()).is_some();
        is_lookup.then_some(terms)
    }

    /// Converts the text of each term to the type of its attribute.
    fn evaluate(&self, terms: &[Term]) -> Result<Terms, Failure> {
        let (mut values, mut sought) = (nothing(self.attributes), Vec::new());
        for (index, term) in terms.iter().enumerate() {
            let key = term.key.trim();
            let wrong = |what| {
                Failure::new(format!(
                    "In the import ID, \"{}\" {what}.",
                    one_line(key, 80)
                ))
            };
            let Some(text) = &term.value else {
                return Err(wrong(
                    "has no colon and value. Write a comma inside a value as `\\,`",
                ));
            };
            let Some(Target {
                address,
                kind,
                entry,
            }) = self.resolve(key)
            else {
                return Err(wrong("is not an attribute by which an object can be found"));
            };
            if terms[..index]
                .iter()
                .any(|earlier| earlier.key.trim() == key)
            {
                return Err(wrong("appears twice"));
            }
            // Only an entry of a map, such as a label, may be empty.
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
            if !self.locates(address) && sought.iter().all(|earlier| earlier != address) {
                sought.push(address.to_owned());
            }
        }
        if sought.is_empty() {
            return Err(Failure::new(
                "The import ID names only the object's parents.",
            ));
        }
        Ok(Terms { values, sought })
    }

    /// Follows the dots of `key` until it reaches a scalar attribute or a map of scalars. `metadata.labels.a.b` is the
    /// entry `a.b` of the map `metadata.labels`.
    fn resolve<'k>(&self, key: &'k str) -> Option<Target<'k>> {
        let dots = key.match_indices('.').map(|(dot, _)| dot);
        for end in dots.chain([key.len()]) {
            let (address, entry) = (&key[..end], key.get(end + 1..));
            let attribute = declared(self.attributes, address)?;
            if !is_searchable(attribute) && !self.locates(key) {
                return None;
            }
            let kind = match (attribute.kind, entry) {
                (Kind::Map(element), Some(_)) => *element,
                (kind, None) => kind,
                _ => continue,
            };
            if is_scalar(&kind) {
                return Some(Target {
                    address,
                    kind,
                    entry,
                });
            }
        }
        None
    }

    /// Whether the attribute `name` selects the list, and not an element.
    fn locates(&self, name: &str) -> bool {
        self.parents.contains(&name) || self.scope.contains(&name)
    }

    /// The top-level keys, for messages.
    pub(crate) fn keys(&self) -> impl Iterator<Item = String> {
        let searchable = self.attributes.iter().filter(|attribute| {
            is_searchable(attribute) && !self.parents.contains(&attribute.name)
        });
        searchable.filter_map(|attribute| match attribute.kind {
            Kind::Map(kind) => is_scalar(kind).then(|| format!("{}.<key>", attribute.name)),
            kind => is_scalar(&kind).then(|| attribute.name.to_owned()),
        })
    }
}

fn is_searchable(attribute: &Attribute) -> bool {
    attribute.is_shown() && attribute.returned && !attribute.write_only && !attribute.sensitive
}

fn is_scalar(kind: &Kind) -> bool {
    matches!(
        kind,
        Kind::String | Kind::Scalar(_) | Kind::Integer | Kind::Number | Kind::Boolean
    )
}

/// Splits `text` at its commas, and each term at its first colon.
fn split_terms(text: &str) -> Vec<Term> {
    let (mut terms, mut term) = (Vec::new(), Term::default());
    let mut characters = text.chars().peekable();
    while let Some(character) = characters.next() {
        match character {
            ',' => terms.push(std::mem::take(&mut term)),
            ':' if term.value.is_none() => term.value = Some(String::new()),
            _ => {
                let escaped =
                    characters.next_if(|next| character == '\\' && ",:\\".contains(*next));
                let current = term.value.as_mut().unwrap_or(&mut term.key);
                current.push(escaped.unwrap_or(character));
            }
        }
    }
    terms.push(term);
    terms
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
