//! The routes of a document, indexed so that the cost of a request does not grow with their number.

use crate::route::{Route, split};
use crate::words;
use std::collections::BTreeMap;
use std::vec::IntoIter;

/// Positions in the list of routes, ascending.
type Positions = BTreeMap<String, Vec<usize>>;

/// Every method returns routes in the order of the document.
pub struct Routes {
    all: Vec<Route>,
    by_shape: Positions,
    by_parent: Positions,
    by_stem: Positions,
    by_prefix: Positions,
}

impl Routes {
    pub fn new(all: Vec<Route>) -> Self {
        let by = |key: fn(&Route) -> String| {
            let mut positions = Positions::new();
            for (position, route) in all.iter().enumerate() {
                positions.entry(key(route)).or_default().push(position);
            }
            positions
        };
        Self {
            by_shape: by(|route| route.shape.clone()),
            by_parent: by(|route| split(&route.shape).0.to_owned()),
            by_stem: by(|route| words::stem(route.noun())),
            by_prefix: by(|route| route.prefix().to_owned()),
            all,
        }
    }

    pub fn iter(&self) -> std::slice::Iter<'_, Route> {
        self.all.iter()
    }

    pub fn at(&self, position: usize) -> &Route {
        &self.all[position]
    }

    pub fn with_shape(&self, shape: &str) -> IntoIter<&Route> {
        self.select(&self.by_shape, [shape])
    }

    /// The routes that have one more segment than `shape`.
    pub fn below(&self, shape: &str) -> IntoIter<&Route> {
        self.select(&self.by_parent, [shape])
    }

    /// The routes whose noun has one of the `stems`.
    pub fn with_stems(&self, stems: &[&str]) -> IntoIter<&Route> {
        self.select(&self.by_stem, stems.iter().copied())
    }

    /// The most specific routes for a request, with the still encoded values of their parameters. There are several if
    /// the document has a path for each kind of object, as in `/apply?kind=pet` or `/apply#pet`. The error is the status
    /// of the response.
    pub fn find(&self, method: &str, path: &str) -> Result<Vec<(&Route, Vec<String>)>, u16> {
        let routes = self.for_path(path);
        let mut matches = Vec::from_iter(routes.filter_map(|one| Some((one, one.capture(path)?))));
        let status: u16 = if matches.is_empty() { 404 } else { 405 };
        matches.retain(|(route, _)| route.method == method);
        let rank = |route: &Route| {
            let has_same_end = route.template.ends_with('/') == path.ends_with('/');
            (route.specificity(), has_same_end)
        };
        let best = matches.iter().map(|(route, _)| rank(route)).max();
        let best = best.ok_or(status)?;
        matches.retain(|(route, _)| rank(route) == best);
        Ok(matches)
    }

    /// The routes that begin like `path`, up to their first parameter.
    fn for_path(&self, path: &str) -> IntoIter<&Route> {
        let prefixes = (0..=path.len()).filter_map(|end| path.get(..end));
        self.select(&self.by_prefix, prefixes)
    }

    fn select<'k>(
        &self,
        index: &Positions,
        keys: impl IntoIterator<Item = &'k str>,
    ) -> IntoIter<&Route> {
        let found = keys.into_iter().filter_map(|key| index.get(key));
        let mut positions = Vec::from_iter(found.flatten().copied());
        positions.sort_unstable();
        positions.dedup();
        Vec::from_iter(positions.into_iter().map(|position| self.at(position))).into_iter()
    }
}
