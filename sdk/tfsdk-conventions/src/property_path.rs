//! A view of a property path, as models and declarations store it.
//!
//! | Text | Means |
//! | --- | --- |
//! | Empty | The whole value |
//! | `a/b`, `*` | The property of exactly that name |
//! | `/spec/a~1b` | A JSON Pointer (RFC 6901) |
//! | `/roles/*/id` | The `id` of each element of an array, or of each value of a map |
//! | `/owner/{type=people}/id`, `/owner/{}/id` | In requests, an object that exists only with a value, and may have a constant member |

use crate::pointer::{escape, unescape};
use std::borrow::Cow;

/// The step into each element of an array, or each value of a map.
pub const EACH: &str = "*";

/// A property's name or a JSON Pointer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PropertyPath<'a>(&'a str);

impl<'a> PropertyPath<'a> {
    pub const fn new(text: &'a str) -> Self {
        Self(text)
    }

    /// Whether it is a pointer with at least one step.
    pub fn is_pointer(self) -> bool {
        self.0.starts_with('/')
    }

    /// Whether it is the bare name of a property.
    pub fn is_name(self) -> bool {
        !self.0.is_empty() && !self.is_pointer()
    }

    /// The path as a pointer: `a/b` → `/a~1b`.
    pub fn to_pointer(self) -> String {
        if self.is_name() {
            return ["/", &escape(self.0)].concat();
        }
        self.0.to_owned()
    }

    /// The steps, without escapes. A name is one step, and the empty path has none.
    pub fn steps(self) -> impl DoubleEndedIterator<Item = Cow<'a, str>> + Clone {
        let name = self.is_name().then_some(Cow::Borrowed(self.0));
        let pointer = self.0.strip_prefix('/').into_iter();
        let segments = pointer.flat_map(|segments| segments.split('/'));
        name.into_iter().chain(segments.map(unescape))
    }

    /// [`Self::steps`] as owned strings.
    pub fn to_steps(self) -> Vec<String> {
        self.steps().map(Cow::into_owned).collect()
    }

    /// The rest of this pointer after the whole steps of `outer`: `/a/b` below `/a` is `/b`, and `/ab` is not below it.
    pub fn below(self, outer: &str) -> Option<&'a str> {
        let rest = self.0.strip_prefix(outer)?;
        (!Self(rest).is_name()).then_some(rest)
    }

    /// Whether this pointer is `outer`, or leads into it.
    pub fn is_within(self, outer: &str) -> bool {
        self.below(outer).is_some()
    }

    /// The pointers before and after the first `*`: `/a/*/b` → `/a` and `/b`.
    pub fn split_at_each(self) -> Option<(&'a str, &'a str)> {
        let (outer, rest) = self.split_before(|step| step == EACH);
        Some((outer, rest.strip_prefix("/*")?))
    }

    /// The path of the property, and the steps that describe the shape of its value: `/a/*/b` → `/a` and `/*/b`.
    pub fn split_projection(self) -> (&'a str, &'a str) {
        self.split_before(is_projection_step)
    }

    /// Splits a pointer before the first step that `is_wanted`. Without one, the second part is empty.
    pub fn split_before(self, is_wanted: impl Fn(&str) -> bool) -> (&'a str, &'a str) {
        let Some(segments) = self.0.strip_prefix('/') else {
            return (self.0, "");
        };
        let before = segments.split('/').take_while(|step| !is_wanted(step));
        self.0.split_at(before.map(|step| step.len() + 1).sum())
    }
}

/// Whether the step describes the shape of a value: `*`, `{}` or `{name=value}`.
pub fn is_projection_step(step: &str) -> bool {
    step == EACH || constant_member(step).is_some()
}

/// The text between the braces of the step `{}` or `{name=value}`.
pub fn constant_member(step: &str) -> Option<&str> {
    let inner = step.strip_prefix('{')?.strip_suffix('}')?;
    (inner.is_empty() || inner.contains('=')).then_some(inner)
}

/// Follows paths through values of `T`, a type for JSON that this crate does not know.
pub struct Walker<T> {
    /// The elements, if the value is an array.
    pub elements: fn(&T) -> Option<&[T]>,
    /// One member, if the value is an object.
    pub member: for<'a> fn(&'a T, &str) -> Option<&'a T>,
    /// The values of all members, if the value is an object.
    pub members: fn(&T) -> Option<Vec<&T>>,
}

impl<T> Walker<T> {
    /// All values at `steps`. `*` is each element of an array or value of a map, unless a member has that name. A name
    /// below an array is that member of each element. Nothing is below null.
    pub fn each<'a>(&self, root: &'a T, steps: impl Iterator<Item: AsRef<str>>) -> Vec<&'a T> {
        steps.fold(vec![root], |parents, step| {
            let mut found = Vec::new();
            for parent in parents {
                self.follow(parent, step.as_ref(), &mut found);
            }
            found
        })
    }

    fn follow<'a>(&self, parent: &'a T, step: &str, found: &mut Vec<&'a T>) {
        if let Some(elements) = (self.elements)(parent) {
            if step == EACH {
                found.extend(elements);
            } else if let Ok(index) = step.parse::<usize>() {
                found.extend(elements.get(index));
            } else {
                for element in elements {
                    self.follow(element, step, found);
                }
            }
        } else if let Some(member) = (self.member)(parent, step) {
            found.push(member);
        } else if step == EACH {
            found.extend((self.members)(parent).unwrap_or_default());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::all_texts;

    #[test]
    fn a_name_is_one_step_whatever_it_contains() {
        for (text, pointer, steps) in [
            ("", "", &[][..]),
            ("a/b~", "/a~1b~0", &["a/b~"]),
            ("a~1", "/a~01", &["a~1"]),
            ("/a~1b/c", "/a~1b/c", &["a/b", "c"]),
            ("/", "/", &[""]),
        ] {
            assert_eq!(PropertyPath::new(text).to_pointer(), pointer);
            assert_eq!(PropertyPath::new(text).to_steps(), steps);
        }
    }

    #[test]
    fn only_whole_steps_split_a_pointer() {
        let path = PropertyPath::new;
        assert_eq!(path("/a/*/b/*").split_at_each(), Some(("/a", "/b/*")));
        assert_eq!(path("/*x/*").split_at_each(), Some(("/*x", "")));
        assert_eq!(path("/a/*x").split_at_each(), None);
        assert_eq!(path("/a/{t=x}/b").split_projection(), ("/a", "/{t=x}/b"));
        assert_eq!(path("/a/{name}").split_projection(), ("/a/{name}", ""));
        assert_eq!(path("a/*").split_projection(), ("a/*", ""));
        assert_eq!(path("/a/b").below("/a"), Some("/b"));
        assert!(path("/a").is_within("/a") && !path("/ab").is_within("/a"));
    }

    #[test]
    fn every_short_path_keeps_its_steps_when_converted_or_split() {
        let steps = |text: &str| PropertyPath::new(text).to_steps();
        for text in all_texts("/~1*{}é", 5) {
            let path = PropertyPath::new(&text);
            assert_eq!(steps(&path.to_pointer()), path.to_steps(), "{text}");
            let (property, shape) = path.split_projection();
            assert_eq!([steps(property), steps(shape)].concat(), path.to_steps());
            assert_eq!(path.below(property), Some(shape), "{text}");
        }
    }
}
