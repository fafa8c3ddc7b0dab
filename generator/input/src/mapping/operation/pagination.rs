//! Parses the `pagination` key of a list operation in the mapping.

use crate::mapping::keys;
use crate::mapping::read::Reader;
use crate::model::Pages;
use crate::source::property_path::pointer;
use crate::source::{Position, Tree};

/// `none`, `link_header`, or an object.
#[derive(Clone, Debug, Default)]
pub struct PagingMapping {
    /// How to get the next page; `None` to infer it.
    pub pages: Option<Pages>,
    /// The page size parameter, and the size if it is given.
    pub size: Option<(String, Option<u64>)>,
    pub more: Option<String>,
    pub total: Option<String>,
    pub most: Option<u64>,
    /// The parameters and properties that the mapping names, to be validated against the document.
    pub places: Vec<(Place, Position)>,
}

/// A parameter or property that the document must have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Place {
    /// A query parameter.
    Parameter(String),
    /// JSON pointer into the body.
    Body(String),
    /// JSON pointer into the response.
    Answer(String),
    /// JSON pointer into an element of the list.
    Element(String),
}

const WANTED: &str = "`none`, `link_header`, or an object with one of `cursor`, `after`, `page`, \
                      `offset` and `next_url`";

impl Reader<'_> {
    /// `{cursor: page_token, next: meta.next, size: {limit: 100}}`
    pub(crate) fn pagination(&mut self, tree: &Tree, at: &Position) -> Option<PagingMapping> {
        let mut paging = PagingMapping::default();
        match tree.as_str() {
            Some("none") => paging.pages = Some(Pages::OnePage),
            Some("link_header") => paging.pages = Some(Pages::LinkHeader),
            Some(_) => {
                self.reject(at, tree, WANTED);
                return None;
            }
            None => self.paging_object(tree, at, &mut paging),
        }
        Some(paging)
    }

    fn paging_object(&mut self, tree: &Tree, at: &Position, paging: &mut PagingMapping) {
        use keys::PaginationKey as Key;
        let keys = keys::PAGINATION.names();
        let (mut cursor, mut next, mut after, mut property) = (None, None, None, None);
        let (mut page, mut first, mut offset, mut address) = (None, None, None, None);
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::Cursor => cursor = self.parameter(value, &place, paging),
                Key::After => after = self.parameter(value, &place, paging),
                Key::Page => page = self.parameter(value, &place, paging),
                Key::Offset => offset = self.parameter(value, &place, paging),
                Key::Next => next = self.place(value, &place, Place::Answer, paging),
                Key::NextUrl => address = self.place(value, &place, Place::Answer, paging),
                Key::More => paging.more = self.place(value, &place, Place::Answer, paging),
                Key::Total => paging.total = self.place(value, &place, Place::Answer, paging),
                Key::Property => property = self.place(value, &place, Place::Element, paging),
                Key::First => first = self.whole_number(value, &place),
                Key::Max => paging.most = self.count(value, &place),
                Key::Size => self.size(value, &place, paging),
            }
        }
        let mut found = Vec::new();
        if let Some(parameter) = cursor {
            match next.take() {
                Some(next) => found.push(Pages::Cursor { parameter, next }),
                None => self.reject(
                    at,
                    tree,
                    "an object with both `cursor` and `next`; set `next` to the response \
                     property that holds the cursor",
                ),
            }
        }
        if let Some(parameter) = after {
            let property = property.take().unwrap_or_else(|| "/id".to_owned());
            found.push(Pages::AfterLast {
                parameter,
                property,
            });
        }
        if let Some(parameter) = page {
            let first = first.take().unwrap_or(1);
            found.push(Pages::PageNumber { parameter, first });
        }
        if let Some(parameter) = offset {
            let first = first.take().unwrap_or(0);
            found.push(Pages::Offset { parameter, first });
        }
        found.extend(address.map(Pages::NextUrl));
        let has_unused_key = next.is_some() || property.is_some() || first.is_some();
        if found.len() > 1 || has_unused_key {
            self.reject(at, tree, WANTED);
        }
        let page_parameter = found.first().and_then(|pages| pages.parameter());
        if let (Some(page_parameter), Some((size, _))) = (page_parameter, &paging.size)
            && page_parameter == size
        {
            let because = "one parameter cannot both select the page and set its size; name two \
                different parameters";
            let word = keys.iter().find(|key| {
                let value = tree.get(key).and_then(Tree::as_str);
                **key != "size" && value == Some(size)
            });
            self.contradiction((word.unwrap_or(&"page"), "size"), because, at);
        }
        paging.pages = found.into_iter().next();
    }

    /// `limit`, or `{limit: 100}`.
    fn size(&mut self, tree: &Tree, at: &Position, paging: &mut PagingMapping) {
        if tree.as_str().is_some() {
            let parameter = self.parameter(tree, at, paging);
            paging.size = parameter.map(|parameter| (parameter, None));
            return;
        }
        match tree.members() {
            [(name, length)] => {
                let place = at.child(name);
                let length = self.count(length, &place);
                let (name, named) = page_parameter(name);
                paging.places.push((named, place));
                paging.size = Some((name, length));
            }
            _ => self.reject(at, tree, "a query parameter, or `{PARAMETER: SIZE}`"),
        }
    }

    fn parameter(
        &mut self,
        tree: &Tree,
        at: &Position,
        paging: &mut PagingMapping,
    ) -> Option<String> {
        let name = self.text(tree, at)?;
        let (name, place) = page_parameter(&name);
        paging.places.push((place, at.clone()));
        Some(name)
    }

    /// Parses a property path, given as a JSON pointer or with dots, and records it in `paging.places`.
    fn place(
        &mut self,
        tree: &Tree,
        at: &Position,
        of: impl Fn(String) -> Place,
        paging: &mut PagingMapping,
    ) -> Option<String> {
        let text = self.text(tree, at)?;
        // Documents need not declare response headers.
        if text.starts_with("header:") {
            return Some(text);
        }
        let pointer = pointer(&text);
        paging.places.push((of(pointer.clone()), at.clone()));
        Some(pointer)
    }

    /// A positive number of objects.
    fn count(&mut self, tree: &Tree, at: &Position) -> Option<u64> {
        let count = match tree {
            Tree::Number(digits) => digits.parse().ok(),
            _ => None,
        };
        let count = count.filter(|count| (1..=1_000_000_000).contains(count));
        if count.is_none() {
            self.reject(at, tree, "an integer from 1 to 1000000000");
        }
        count
    }

    pub(crate) fn whole_number(&mut self, tree: &Tree, at: &Position) -> Option<u64> {
        let number = match tree {
            Tree::Number(digits) => digits.parse().ok(),
            _ => None,
        };
        if number.is_none() {
            self.reject(at, tree, "a non-negative integer");
        }
        number
    }
}

/// Parses a pagination parameter: a query parameter's name, or `body:` and a property path.
fn page_parameter(name: &str) -> (String, Place) {
    match name.strip_prefix("body:") {
        None => (name.to_owned(), Place::Parameter(name.to_owned())),
        Some(place) => {
            let pointer = pointer(place);
            (format!("body:{pointer}"), Place::Body(pointer))
        }
    }
}
