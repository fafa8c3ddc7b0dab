//! Recognises a value that the server has derived from an argument which an update changes, such as the slug `my-shop`
//! or a link for the old name `My Shop`. Plans and requests must not keep such a value.

use super::{changed, enum_members, member};
use crate::declaration::{Attribute, Kind, Presence};
use tfsdk::Value;
use tfsdk_conventions::id;

/// How strongly a value depends on the old value of a changed argument; the least certain first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tie {
    /// It has the same words, perhaps by chance. That changes neither a plan nor a request.
    Mention,
    /// It is the old name in another spelling, or a path that ends in it.
    Slug,
    /// It points to the old target, and a request with it may move the object there.
    Link,
}

/// The old values of the scalar arguments (outside collections) that an update changes.
#[derive(Debug, Default)]
pub(crate) struct Changes {
    /// The old values of the arguments that change.
    changed: Vec<OldValue>,
    /// The [`letters`] of the unchanged identifying arguments. A value that matches one is not derived from a change.
    unchanged: Vec<String>,
}

#[derive(Debug)]
struct OldValue {
    attribute: &'static Attribute,
    /// Whether it names this object, and not another one.
    is_own_name: bool,
    /// In lower case.
    text: String,
    words: String,
}

impl Changes {
    /// Collects the arguments that differ between `prior` and `wanted`, which is the configuration or the plan.
    pub(crate) fn of(attributes: &'static [Attribute], wanted: &Value, prior: &Value) -> Self {
        let mut changes = Self::default();
        changes.collect(attributes, [wanted, prior], true);
        changes
    }

    /// `may_name`: no outer object has a name, so a name found here, such as `metadata.name`, is the object's own.
    fn collect(&mut self, attributes: &'static [Attribute], objects: [&Value; 2], may_name: bool) {
        let arguments = || (attributes.iter()).filter(|one| one.is_argument() && !one.sensitive);
        for attribute in arguments() {
            let [wanted, prior] = objects.map(|object| member(object, attribute.name));
            let text = match (attribute.kind, prior) {
                _ if wanted.is_null() => continue,
                (Kind::Object(members), Value::Object(_)) => {
                    let has_name = arguments().any(|one| is_own_name(one.name));
                    self.collect(members, [wanted, prior], may_name && !has_name);
                    continue;
                }
                (Kind::String, Value::String(text)) => text.to_string(),
                (_, Value::Number(id)) if id_stem(attribute.name).is_some() => id.to_string(),
                _ => continue,
            };
            if !wanted.is_unknown() && !changed(attribute, wanted, prior) {
                let is_key = identifies(attribute) || attribute.replaces;
                self.unchanged.extend(is_key.then(|| letters(&text)));
            } else if text.contains(char::is_alphanumeric) {
                self.changed.push(OldValue {
                    attribute,
                    is_own_name: may_name && is_own_name(attribute.name),
                    text: text.to_lowercase(),
                    words: words(&text),
                });
            }
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.changed.is_empty()
    }

    /// The strongest tie of `text`, the value of the property `name`, to any changed argument.
    pub(crate) fn tie(&self, name: &str, text: &str) -> Option<Tie> {
        let ties = self.changed.iter();
        ties.filter_map(|old| self.tie_to(old, name, text)).max()
    }

    /// The same for an attribute.
    pub(crate) fn tie_of(&self, attribute: &Attribute, value: &Value) -> Option<Tie> {
        self.tie(attribute.name, free_string(attribute, value)?)
    }

    /// Whether `id` is just the object's old name, so that the rename changes it. `type_name` is the resource type.
    pub(crate) fn renames(&self, type_name: &str, attribute: &Attribute, id: &Value) -> bool {
        let names_type = |old: &OldValue| {
            let stem = old.attribute.name.strip_suffix("_name");
            stem.is_some_and(|stem| type_name.ends_with(&format!("_{stem}")))
        };
        let mut names = (self.changed.iter()).filter(|old| old.is_own_name || names_type(old));
        let id = free_string(attribute, id).filter(|id| !is_serial(type_name, id));
        id.is_some_and(|id| names.any(|old| self.ends_in(old, id)))
    }

    /// Whether the property `name` describes the target of an id that changes, as `shelf_name` does beside `shelf_id`.
    pub(crate) fn retargets(&self, name: &str) -> bool {
        self.changed.iter().any(|old| old.has_target(name))
    }

    fn tie_to(&self, old: &OldValue, name: &str, text: &str) -> Option<Tie> {
        if old.has_target(name) {
            return Some(Tie::Link);
        }
        let is_joined = old.has_letters() && letters(text) == letters(&old.text);
        let is_quoted = words(text).contains(&old.words);
        if !is_joined && !(is_quoted && (old.has_letters() || text.contains('/'))) {
            return None;
        }
        let is_word = !text.contains(char::is_whitespace);
        let is_copy = text.to_lowercase() == old.text;
        let may_be_slug = match is_copy {
            true => old.is_own_name && (is_own_name(name) || name.ends_with("slug")),
            false => is_word || is_name(name),
        };
        Some(match () {
            () if !identifies(old.attribute) || id_stem(name).is_some() => Tie::Mention,
            () if is_word && !old.is_own_name && self.has_segment(old, text) => Tie::Link,
            () if may_be_slug && self.ends_in(old, text) => Tie::Slug,
            () => Tie::Mention,
        })
    }

    /// Whether `text`, or the last segment of its path, is the old value in any spelling.
    fn ends_in(&self, old: &OldValue, text: &str) -> bool {
        let key = letters(&old.text);
        let last = segments(text).last();
        let is_last = last.is_some_and(|last| letters(last) == key);
        old.has_letters()
            && (letters(text) == key && !self.unchanged.contains(&key)
                || is_last && self.has_segment(old, text))
    }

    /// Whether the path in `text` has the old value as a segment, more often than the unchanged arguments explain.
    fn has_segment(&self, old: &OldValue, text: &str) -> bool {
        let key = letters(&old.text);
        let found = segments(text).filter(|one| letters(one) == key).count();
        found > self.unchanged.iter().filter(|one| **one == key).count()
    }
}

impl OldValue {
    fn has_target(&self, name: &str) -> bool {
        let stem = id_stem(self.attribute.name).filter(|stem| !stem.is_empty());
        stem.and_then(|stem| name.strip_prefix(stem))
            .is_some_and(describes_target)
    }

    fn has_letters(&self) -> bool {
        self.words.contains(char::is_alphabetic)
    }
}

/// Whether `id` is the type plus a number, such as `room-1` or `r1` for `acme_room`. That is no slug of a name.
fn is_serial(type_name: &str, id: &str) -> bool {
    let all = letters(segments(id).last().unwrap_or(id));
    let prefix = all.trim_end_matches(|sign: char| sign.is_ascii_digit());
    let underscores = type_name.match_indices('_');
    let mut nouns = underscores.map(|(at, _)| letters(&type_name[at..]));
    prefix != all && nouns.any(|noun| noun.starts_with(prefix))
}

/// The string in `value`, unless the attribute is an enum, whose members are never derived.
fn free_string<'a>(attribute: &Attribute, value: &'a Value) -> Option<&'a str> {
    let is_free = matches!(attribute.kind, Kind::String) && enum_members(attribute).is_empty();
    value.as_str().filter(|_| is_free)
}

/// Whether it is the kind of argument that servers derive other values from.
fn identifies(attribute: &Attribute) -> bool {
    let name = attribute.name;
    enum_members(attribute).is_empty()
        && (attribute.presence == Presence::Required || is_name(name) || id_stem(name).is_some())
}

fn is_own_name(name: &str) -> bool {
    is_name(name) && !name.contains('_') || id::DISPLAYED.contains(&name)
}

/// The segments and query values of a URL or a path; none of any other string.
fn segments(text: &str) -> impl Iterator<Item = &str> {
    let path = match text.split_once("://") {
        Some((_, rest)) => rest.split_once('/').map(|(_, path)| path),
        None => text.contains('/').then_some(text),
    };
    let all = path.unwrap_or_default().split(['/', '?', '&', '=', '#']);
    all.filter(|one| !one.is_empty())
}

/// `My Shop` and `my-shop` become `myshop`.
fn letters(text: &str) -> String {
    words(text).replace(' ', "")
}

/// `shelf_` for `shelf_id`, and the empty string for `id`.
fn id_stem(name: &str) -> Option<&str> {
    let mut stems = id::PLAIN.iter().filter_map(|id| name.strip_suffix(id));
    stems.find(|stem| stem.is_empty() || stem.ends_with('_'))
}

/// Whether `name` describes a referenced object. `key` does not: next to an id, it is often a separate secret.
fn describes_target(name: &str) -> bool {
    id::names_target(name) && name != "key"
}

fn is_name(name: &str) -> bool {
    let name = name.to_lowercase();
    let mut words = id::UNIQUE.iter().chain(id::DISPLAYED);
    words.any(|word| name.ends_with(word))
}

/// Whether `link`, a member of `object`, is the URL of the target that a sibling names by its id.
pub(crate) fn is_link_of_reference(
    members: &[Attribute],
    link: &Attribute,
    object: &Value,
) -> bool {
    let url = member(object, link.name).as_str().unwrap_or_default();
    let Some((_, last)) = url.trim_end_matches('/').rsplit_once('/') else {
        return false;
    };
    members.iter().filter(|one| one.is_argument()).any(|one| {
        let has_id = match member(object, one.name) {
            Value::Number(id) => id.to_string() == last,
            id => id.as_str() == Some(last),
        };
        let rest = || link.name.strip_prefix(id_stem(one.name)?);
        has_id && rest().is_some_and(id::is_self_link)
    })
}

/// `My Shop` and `/view/my-shop` become ` my shop ` and ` view my shop `.
fn words(text: &str) -> String {
    let text = text.to_lowercase().replace("%20", " ");
    let words = text.split(|one: char| !one.is_alphanumeric());
    let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
    format!(" {} ", words.join(" "))
}

#[cfg(test)]
mod tests;
