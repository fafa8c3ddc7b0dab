//! Recognises a value that the server has derived from an argument, such as a slug or a link, once that argument changes.

use super::{changed, enum_members, member};
use crate::declaration::{Attribute, Kind, Presence};
use tfsdk::Value;
use tfsdk_conventions::id;

/// How a value depends on an old one; the least certain first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tie {
    /// It has the same words, perhaps by chance.
    Mention,
    /// It is another name or a path that was made from the old name.
    Slug,
    /// It points to the old target, and a request with it may move the object there.
    Link,
}

/// The old values of the scalar arguments that a write changes, outside collections.
#[derive(Debug, Default)]
pub(crate) struct Changes(Vec<Old>);

#[derive(Debug)]
struct Old {
    attribute: &'static Attribute,
    /// In lower case.
    text: String,
    words: String,
}

impl Changes {
    /// `wanted` is the configuration or the plan.
    pub(crate) fn of(attributes: &'static [Attribute], wanted: &Value, prior: &Value) -> Self {
        let mut changes = Self::default();
        if prior.is_null() {
            return changes;
        }
        for attribute in attributes
            .iter()
            .filter(|one| one.is_argument() && !one.sensitive)
        {
            let [wanted, prior] = [wanted, prior].map(|object| member(object, attribute.name));
            if wanted.is_null() || !wanted.is_unknown() && !changed(attribute, wanted, prior) {
                continue;
            }
            match (attribute.kind, prior) {
                (Kind::Object(members), _) => changes.0.extend(Self::of(members, wanted, prior).0),
                (Kind::String, Value::String(text)) => changes.add(attribute, text),
                (_, Value::Number(id)) if id_stem(attribute.name).is_some() => {
                    changes.add(attribute, &id.to_string())
                }
                _ => {}
            }
        }
        changes
    }

    fn add(&mut self, attribute: &'static Attribute, text: &str) {
        if text.contains(char::is_alphanumeric) {
            self.0.push(Old {
                attribute,
                text: text.to_lowercase(),
                words: words(text),
            });
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The closest tie of `text`, the value of the property `name`.
    pub(crate) fn tie(&self, name: &str, text: &str) -> Option<Tie> {
        self.0.iter().filter_map(|old| old.tie(name, text)).max()
    }

    /// The same for an attribute. The member of an enum is derived from nothing.
    pub(crate) fn tie_of(&self, attribute: &Attribute, value: &Value) -> Option<Tie> {
        let is_free = matches!(attribute.kind, Kind::String) && enum_members(attribute).is_empty();
        self.tie(attribute.name, value.as_str().filter(|_| is_free)?)
    }
}

impl Old {
    fn tie(&self, name: &str, text: &str) -> Option<Tie> {
        let stem = id_stem(self.attribute.name).filter(|stem| !stem.is_empty());
        if stem
            .and_then(|stem| name.strip_prefix(stem))
            .is_some_and(describes_target)
        {
            return Some(Tie::Link);
        }
        let own = words(text);
        let is_word = !text.contains(char::is_whitespace);
        let has_letters = self.words.contains(char::is_alphabetic);
        let is_joined = has_letters && own.trim() == self.words.replace(' ', "");
        if !is_joined && !(own.contains(&self.words) && (has_letters || text.contains('/'))) {
            return None;
        }
        Some(match () {
            () if !self.identifies() => Tie::Mention,
            () if is_word && text.contains('/') && !self.is_own_name() => Tie::Link,
            () if is_name(name) || is_word && text.to_lowercase() != self.text => Tie::Slug,
            () => Tie::Mention,
        })
    }

    /// Whether it names this object, and not another one.
    fn is_own_name(&self) -> bool {
        let name = self.attribute.name;
        is_name(name) && !name.contains('_') || id::DISPLAYED.contains(&name)
    }

    /// Whether it is the kind of argument that servers derive other values from.
    fn identifies(&self) -> bool {
        let (attribute, name) = (self.attribute, self.attribute.name);
        enum_members(attribute).is_empty()
            && (attribute.presence == Presence::Required
                || is_name(name)
                || id_stem(name).is_some())
    }
}

/// `shelf_` for `shelf_id`, and the empty string for `id`.
fn id_stem(name: &str) -> Option<&str> {
    let mut stems = id::PLAIN.iter().filter_map(|id| name.strip_suffix(id));
    stems.find(|stem| stem.is_empty() || stem.ends_with('_'))
}

/// A `key` beside an id is often a secret of its own.
fn describes_target(name: &str) -> bool {
    id::names_target(name) && name != "key"
}

fn is_name(name: &str) -> bool {
    let name = name.to_lowercase();
    id::UNIQUE
        .iter()
        .chain(id::DISPLAYED)
        .any(|word| name.ends_with(word))
}

/// Whether `link`, a member of `object`, is the URL of the target that a sibling names by its id.
pub(crate) fn is_link_of_reference(
    members: &[Attribute],
    link: &Attribute,
    object: &Value,
) -> bool {
    let Some((_, last)) = member(object, link.name)
        .as_str()
        .and_then(|url| url.trim_end_matches('/').rsplit_once('/'))
    else {
        return false;
    };
    members.iter().filter(|one| one.is_argument()).any(|one| {
        let has_id = match member(object, one.name) {
            Value::Number(id) => id.to_string() == last,
            id => id.as_str() == Some(last),
        };
        has_id
            && id_stem(one.name)
                .and_then(|stem| link.name.strip_prefix(stem))
                .is_some_and(id::is_self_link)
    })
}

/// `My Shop` and `/view/my-shop` become ` my shop ` and ` view my shop `.
fn words(text: &str) -> String {
    let text = text.to_lowercase().replace("%20", " ");
    let words = text.split(|one: char| !one.is_alphanumeric());
    format!(
        " {} ",
        Vec::from_iter(words.filter(|word| !word.is_empty())).join(" ")
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{integer, string};

    static WIDGET: &[Attribute] = &[
        string("name").required(),
        string("colour").optional(),
        integer("shelf_id").optional(),
    ];

    #[test]
    fn a_value_is_tied_to_the_old_one_that_it_was_made_from() {
        let object = |name: &str, colour: &str, shelf: i64| {
            Value::object([
                ("name", name.into()),
                ("colour", colour.into()),
                ("shelf_id", shelf.into()),
            ])
        };
        let prior = object("My Shop", "red", 7);
        let changes = Changes::of(WIDGET, &object("b", "blue", 8), &prior);
        for (name, text, tie) in [
            ("slug", "my-shop", Some(Tie::Slug)),
            ("handle", "myshop", Some(Tie::Slug)),
            ("display_name", "My Shop", Some(Tie::Slug)),
            ("role", "my shop", Some(Tie::Mention)),
            ("note", "ask My Shop", Some(Tie::Mention)),
            ("border", "dark-red", Some(Tie::Mention)),
            ("page", "https://example.com/My%20Shop", Some(Tie::Slug)),
            ("parent", "/shelves/7", Some(Tie::Link)),
            ("shelf_name", "Top", Some(Tie::Link)),
            ("shelf_key", "k", None),
            ("size", "7", None),
            ("slug", "my-shopping", None),
        ] {
            assert_eq!(changes.tie(name, text), tie, "{name} = {text}");
        }
        assert!(Changes::of(WIDGET, &prior, &prior).is_empty());
    }
}
