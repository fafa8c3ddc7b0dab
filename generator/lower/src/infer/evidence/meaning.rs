//! Reduces an operation to a verb and a REST-style path: `POST /v2/GetBucketInfo` becomes a read of `/v2/bucket`.

use super::verb::{self, Verb};
use crate::infer::path_template::without_format;
use crate::infer::version::is_version_segment;
use crate::lexicon::nouns;
use crate::naming;
use crate::openapi::{Method, Operation};
use gen_search::words::{split, suits};

/// What an operation does (`verb`), and to which objects (`route`).
#[derive(Clone, Debug)]
pub struct Meaning {
    pub verb: Verb,
    /// Whether the path, summary or operation id names the verb, rather than the HTTP method implying it.
    pub is_stated: bool,
    pub route: Route,
}

/// A path without its verb.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Route {
    pub verb: Option<Verb>,
    /// Whether more words restrict the verb, as in `get_by_slug`.
    pub is_qualified: bool,
    /// Whether the verb follows the parameter of an object, which exists already: `/users/{id}/link`.
    pub is_on_item: bool,
    /// Segments as a REST API would have them: `/v2/GetBucketInfo` has `v2` and `bucket`.
    segments: Vec<String>,
}

impl Meaning {
    pub fn of(operation: &Operation) -> Self {
        let route = Route::of(operation.method, &operation.path);
        let stated = route.verb.or_else(|| verb::stated(operation));
        let verb = match (operation.method, stated) {
            (Method::Delete, _) => Verb::Delete,
            // Only its path makes a write a delete: a PUT that "removes the link" of a file keeps the file.
            (Method::Put | Method::Patch, Some(Verb::Delete)) if route.verb.is_none() => {
                Verb::Other
            }
            (method, Some(verb)) if suits(verb, method) => verb,
            (_, Some(_)) => Verb::Other,
            (Method::Get, None) => Verb::Read,
            (Method::Patch, None) => Verb::Update,
            (Method::Put, None) => Verb::Upsert,
            (Method::Post, None) if route.has_item() => Verb::Other,
            (Method::Post, None) => Verb::Create,
        };
        Self {
            verb,
            is_stated: stated == Some(verb),
            route,
        }
    }

    pub fn states(&self, verb: Verb) -> bool {
        self.is_stated && self.verb == verb
    }
}

impl Route {
    pub fn of(method: Method, path: &str) -> Self {
        let segments = without_format(path).split('/').flat_map(|segment| {
            let is_whole = is_version_segment(segment) || segment.ends_with('}');
            segment.split(move |mark| !is_whole && matches!(mark, ':' | '.'))
        });
        let segments = segments.filter(|one| !one.is_empty()).map(str::to_owned);
        let mut route = Self {
            segments: segments.collect(),
            ..Self::default()
        };
        if !route.take_last_verb(method) {
            route.take_earlier_verb(method);
        }
        route
    }

    /// Extracts a verb from the last fixed segment: `update`, `UpdateWidget`, `widgetUpdate`.
    fn take_last_verb(&mut self, method: Method) -> bool {
        let Some(at) = self.last_fixed(self.segments.len()) else {
            return false;
        };
        let words = split(&self.segments[at]);
        let phrase = verb::phrase(&words);
        // `GetOrCreate` has two verbs, and `PartialUpdate` a word before its verb.
        let is_partial = phrase.first().is_some_and(|word| word == "partial");
        let phrase = &phrase[usize::from(is_partial)..];
        if phrase.get(1).is_some_and(|word| word == "or") {
            return false;
        }
        let leading = phrase.split_first();
        let leading = leading.and_then(|(first, noun)| Some((Verb::leading(first)?, noun)));
        let trailing = || {
            let (last, noun) = phrase.split_last()?;
            Some((Verb::certain(last)?, noun))
        };
        let is_possible = |verb: Verb| {
            // A GET at `/delete` must not be taken for a read.
            suits(verb, method) || method == Method::Get && Verb::certain(&words[0]).is_some()
        };
        let Some((verb, noun)) = leading.or_else(trailing).filter(|one| is_possible(one.0)) else {
            return false;
        };
        let noun = without_suffix(noun).join("_");
        let before = self.last_fixed(at).map(|at| singular(&self.segments[at]));
        match noun.is_empty() || before == Some(singular(&noun)) {
            true => drop(self.segments.remove(at)),
            false => self.segments[at] = noun,
        }
        self.is_on_item = at == self.segments.len() && self.has_item();
        (self.verb, self.is_qualified) = (Some(verb), phrase.len() < words.len());
        true
    }

    /// A verb before the noun: `/create/widget`.
    fn take_earlier_verb(&mut self, method: Method) {
        let noun = self.last_fixed(self.segments.len());
        let Some(at) = noun.and_then(|noun| self.last_fixed(noun)) else {
            return;
        };
        self.verb = Verb::certain(&self.segments[at].to_lowercase());
        self.verb = self
            .verb
            .filter(|verb| suits(*verb, method) || method == Method::Get);
        if self.verb.is_some() {
            self.segments.remove(at);
        }
    }

    fn last_fixed(&self, before: usize) -> Option<usize> {
        let mut segments = self.segments[..before].iter();
        segments.rposition(|one| !one.contains('{') && !is_version_segment(one))
    }

    pub fn path(&self) -> String {
        format!("/{}", self.segments.join("/"))
    }

    /// The path without the words that name no object, as in `/networks/{id}/actions/add_route` and `/WidgetService`.
    pub fn path_for_names(&self) -> String {
        let mut route = self.clone();
        if let Some(at) = self.last_fixed(self.segments.len())
            && let Some(words) = naming::words(&self.segments[at])
        {
            route.segments[at] = without_suffix(&words).join("_");
        }
        let path = route.path().replace("}/actions/", "}/");
        path.replace("}/relationships/", "}/")
    }

    /// Whether a parameter follows the noun.
    pub fn has_item(&self) -> bool {
        self.segments.last().is_some_and(|last| last.contains('{'))
    }

    /// The singular of the last fixed segment.
    pub fn noun(&self) -> String {
        let at = self.last_fixed(self.segments.len());
        at.map(|at| singular(&self.segments[at]))
            .unwrap_or_default()
    }

    /// A key that the operations on one collection and its items share.
    pub fn collection(&self) -> String {
        let end = self.last_fixed(self.segments.len()).map_or(0, |at| at + 1);
        let segments = self.segments[..end].iter();
        let segments = segments.map(|one| match one.contains('{') {
            true => "{}".to_owned(),
            false => naming::fold(&singular(one)),
        });
        Vec::from_iter(segments).join("/")
    }

    /// The route of the object that the last fixed segment may be a part of: `/widgets/{id}` for `/widgets/{id}/size`.
    pub fn owner(&self) -> Option<Self> {
        let at = self.last_fixed(self.segments.len());
        let at = at.filter(|at| !self.has_item() && self.last_fixed(*at).is_some())?;
        Some(Self {
            segments: self.segments[..at].to_vec(),
            ..self.clone()
        })
    }
}

fn without_suffix(words: &[String]) -> &[String] {
    match words {
        [noun @ .., last] if !noun.is_empty() && nouns::SUFFIXES.contains(&last.as_str()) => noun,
        all => all,
    }
}

fn singular(segment: &str) -> String {
    let words = naming::words(segment).unwrap_or_else(|| vec![segment.to_owned()]);
    naming::singular(&without_suffix(&words).join("_"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use Method::{Delete, Get, Post};
    use proptest::prelude::*;

    #[test]
    fn every_style_of_path_has_the_same_collection() {
        for (method, path, verb) in [
            (Post, "/v1/widgets", None),
            (Delete, "/v1/widget/{id}/", None),
            (Post, "/v1/CreateWidget", Some(Verb::Create)),
            (Get, "/v1/GetWidgetInfo", Some(Verb::Read)),
            (Post, "/v1/widgets/{id}/update", Some(Verb::Update)),
            (Post, "/v1/widgets/partial_update", Some(Verb::Update)),
            (Get, "/v1/widgets/get/{name}", Some(Verb::Read)),
            (Post, "/v1/widgets.create", Some(Verb::Create)),
            (Post, "/v1/widgets/info.json", Some(Verb::Read)),
            (Post, "/v1/widgets/{id}:delete", Some(Verb::Delete)),
            (Post, "/v1/delete/widget/{id}", Some(Verb::Delete)),
            (Post, "/v1/widgetDelete", Some(Verb::Delete)),
            (Post, "/v1/WidgetService/ListWidgets", Some(Verb::List)),
            (Get, "/v1/deleteWidget", Some(Verb::Delete)),
        ] {
            let route = Route::of(method, path);
            let found = (route.collection(), route.verb);
            assert_eq!(found, ("v1/widget".to_owned(), verb), "{path}");
        }
    }

    #[test]
    fn a_word_that_the_method_contradicts_is_a_noun() {
        let route = Route::of(Delete, "/change-requests/{id}");
        assert_eq!((route.verb, route.noun()), (None, "change_request".into()));
    }

    proptest! {
        #[test]
        fn any_path_has_a_route(path in "[/{}.:#a-cé_ ]{0,12}(get|Create|by)?[/{}.:a]{0,4}") {
            let route = Route::of(Get, &path);
            prop_assert!(route.path().starts_with('/'));
            let owner = route.owner().map(|owner| owner.collection()).unwrap_or_default();
            prop_assert!(route.collection().starts_with(&owner));
        }
    }
}
