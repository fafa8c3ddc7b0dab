//! Converts attribute paths, which have an index in the list and a key in the map. The declared `object` tells which
//! index has which key.
//!
//! | Declared | Presented |
//! | --- | --- |
//! | `shelves[1].depth` | `shelves["b"].depth` |
//! | `shelves[1].label`, the key itself | `shelves["b"]` |
//! | `shelves[7].depth`, which `object` lacks, or inside a secret | `shelves` |

use super::{Maps, Node};
use crate::value::{elements, member};
use crate::wire::request::argument;
use std::mem::take;
use tfsdk::{AttributePath, Diagnostic, Diagnostics, Step, Value};

impl Maps {
    pub(super) fn presented_path(&self, declared: &AttributePath, object: &Value) -> AttributePath {
        let (mut path, mut done) = (AttributePath::root(), AttributePath::root());
        for (step, map) in self.steps(declared) {
            done.push(step.clone());
            let Some((key, is_secret)) = map.and_then(|map| Some((map.key?.name, map.is_secret)))
            else {
                path.push(step.clone());
                continue;
            };
            let key_path = done.attribute(key);
            match object.get(&key_path).and_then(argument) {
                Some(text) if !is_secret => path.push(Step::Key(text)),
                _ => break,
            }
            if key_path == *declared {
                break;
            }
        }
        path
    }

    pub(super) fn declared_path(&self, presented: &AttributePath, object: &Value) -> AttributePath {
        let mut path = AttributePath::root();
        for (step, map) in self.steps(presented) {
            let (Step::Key(text), Some(key)) = (step, map.and_then(|map| map.key)) else {
                path.push(step.clone());
                continue;
            };
            let list = elements(object.get(&path).unwrap_or(&Value::Null));
            let has_key = |one: &Value| argument(member(one, key.name)).as_ref() == Some(text);
            match list.iter().zip(0..).find(|(one, _)| has_key(one)) {
                Some((_, index)) => path.push(Step::Index(index)),
                None => break,
            }
        }
        path
    }

    /// Converts the paths of diagnostics, and those that their texts quote.
    pub(super) fn present_paths(&self, diagnostics: &mut Diagnostics, object: &Value) {
        let quoted = |text: &str| match AttributePath::parse(text) {
            Ok(path) if text.contains('[') => self.presented_path(&path, object).to_string(),
            _ => text.to_owned(),
        };
        let presented = |diagnostic: Diagnostic| Diagnostic {
            path: (diagnostic.path.as_ref()).map(|path| self.presented_path(path, object)),
            detail: Vec::from_iter(diagnostic.detail.split('`').map(quoted)).join("`"),
            ..diagnostic
        };
        *diagnostics = take(diagnostics).into_iter().map(presented).collect();
    }

    /// Each step of `path`, with the attribute whose element it selects.
    fn steps<'a>(&'a self, path: &'a AttributePath) -> Vec<(&'a Step, Option<&'a Node>)> {
        let (mut maps, mut collection) = (Some(self), None);
        let with_collection = |step: &'a Step| {
            let Step::Attribute(name) = step else {
                return (step, collection.take());
            };
            collection = maps.and_then(|maps| maps.0.get(name.as_str()));
            maps = collection.map(|node: &Node| &node.inside);
            (step, None)
        };
        path.steps().iter().map(with_collection).collect()
    }
}
