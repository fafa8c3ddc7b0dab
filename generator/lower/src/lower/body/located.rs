//! Finds the object in a read response by looking for the create request's fields, whatever its envelope is called. If
//! the request has `name` and `size`, and the response is `{"payload": {"name", "size"}}`, the object is at `/payload`.

use crate::infer::places::{self, Place};
use crate::infer::reason;
use crate::lower::decided::{self, PropertyPaths};
use crate::lower::field::conventions::{self, noise};
use crate::mapping::ResourceMapping;
use crate::model::Reason;
use crate::naming;
use crate::openapi::{Api, Shape};
use crate::source::Position;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use tfsdk_conventions::envelope::is_generic;

const RUNNERS_UP: usize = 3;

/// The inputs of the search.
pub struct Search<'a> {
    pub api: &'a Api,
    pub noun: &'a str,
    pub entry: Option<&'a ResourceMapping>,
    /// See [`noise::collections`].
    pub collections: &'a OnceCell<BTreeSet<String>>,
    /// Whether the read's path names one object, so that an array has one element.
    pub is_item: bool,
}

/// The result of a search.
#[derive(Default)]
pub struct Located {
    /// The object, unless it is the root.
    pub inner: Option<Place>,
    /// The evidence for each candidate, if there are several.
    pub reason: Option<Reason>,
}

impl Search<'_> {
    /// Searches `response`, which is at the JSON Pointer `outer` of the body.
    pub fn run(&self, request: &Position, (outer, response): (&str, &Position)) -> Located {
        let sent = places::fields(self.api, request);
        let root = Place::of(self.api, Vec::new(), response, &sent);
        if 2 * root.fields.len() >= sent.len() {
            return Located::default();
        }
        let mut ranked = places::below(self.api, &root, &sent);
        ranked.retain(|one| one.fields.len() > root.fields.len());
        let most = ranked.first().map_or(0, |best| best.fields.len());
        let inner = (ranked.iter())
            .take_while(|one| one.fields.len() == most)
            .find(|one| self.objection(&root, one, sent.len()).is_none());
        let evidence = |place: &Place| {
            let name = match format!("{outer}{}", place.pointer()) {
                pointer if pointer.is_empty() => "the root".to_owned(),
                pointer => format!("`{pointer}`"),
            };
            let (has, all) = (place.fields.len(), sent.len());
            let objection = (!place.steps.is_empty()).then(|| self.objection(&root, place, all));
            let but = objection.flatten().map(|text| format!(", but {text}"));
            format!(
                "{name} has {has} of the request's {all} fields{}",
                but.unwrap_or_default()
            )
        };
        let winner = inner.unwrap_or(&root);
        let others = ranked.iter().take(RUNNERS_UP).chain([&root]);
        let all = [winner]
            .into_iter()
            .chain(others.filter(|one| one.steps != winner.steps));
        let because = Vec::from_iter(all.map(evidence)).join("; runner-up ");
        Located {
            inner: inner.cloned(),
            reason: (most > 0).then(|| reason("unwrap.fields", because)),
        }
    }

    /// Why `inner` is not the object, although it has more of the `sent` fields than `root`.
    fn objection(&self, root: &Place, inner: &Place, sent: usize) -> Option<&'static str> {
        let name = naming::attribute(inner.name()).unwrap_or_default();
        let noun = naming::singular(&name);
        let is_named = name.is_empty()
            || is_generic(&name)
            || format!("_{}", self.noun).ends_with(&format!("_{noun}"));
        let is_weak_match = 2 * inner.fields.len() < sent
            || inner.fields.len() == 1 && (root.has_id || !inner.has_id);
        let names_other_object = || {
            let collections = self
                .collections
                .get_or_init(|| noise::collections(self.api));
            noise::names_other_object(collections, &noun)
        };
        let may_unwrap_section = inner.has_id && (is_named || !root.has_id);
        // The object may be the only element of a list, but what is nested in an element mostly belongs to other
        // objects.
        let may_be_element = self.is_item
            && !root.has_id
            && inner.steps.last().is_some_and(|last| last == "0")
            && 2 * inner.fields.len() >= sent;
        match () {
            () if !inner.fields.is_superset(&root.fields) => Some("the root has others"),
            () if inner.is_element() && !may_be_element => Some("it is in a list"),
            () if !is_named && is_weak_match => Some("that may be a coincidence"),
            () if !is_named && names_other_object() => Some("it is named like another object"),
            () if self.is_section(inner, &name) && !may_unwrap_section => {
                Some("it is a section of the object")
            }
            () if self.is_mapped(inner) => Some("the mapping names it as an attribute"),
            () => None,
        }
    }

    /// Whether `field::conventions` would read the fields from `inner` as from a section, such as `settings`.
    fn is_section(&self, inner: &Place, name: &str) -> bool {
        let schema = self.api.schema(&inner.schema);
        let is_plain = matches!(&schema.shape, Shape::Object(one) if one.choice.is_none());
        let is_reached = match &inner.steps[..] {
            [_] => true,
            [outer, _] => conventions::is_section_name(outer),
            _ => false,
        };
        is_plain
            && is_reached
            && !inner.is_element()
            && (conventions::is_section_name(name) || !inner.has_id && inner.fields.len() > 1)
    }

    fn is_mapped(&self, inner: &Place) -> bool {
        let outermost = inner.steps.first();
        outermost.is_some_and(|name| decided::names_property(self.entry, name, PropertyPaths::From))
    }
}
