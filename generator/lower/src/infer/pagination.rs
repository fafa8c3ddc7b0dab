//! Infers how a list operation is paginated (cursor, page number, offset, next URL or `Link` header) from the names of
//! its query parameters and response properties.

use crate::lexicon::pagination;
use crate::model::{Pages, Paging, Reason, Size};
use crate::naming::fold;
use crate::openapi::{Api, Location, Method, Operation, Parameter, Schema, Shape};
use crate::source::{Position, Tree};
use std::rc::Rc;
use tfsdk_conventions::folds_to;

/// How many levels of `HOLDERS` are searched.
const DEPTH: usize = 3;

/// The largest page size to request: larger pages take servers too long.
const MAX_PAGE_SIZE: u64 = 250;
/// The page size where one is required and the document gives none.
const DEFAULT_PAGE_SIZE: u64 = 100;

/// Whether `parameter` is a pagination parameter, which users do not configure.
pub fn is_page_parameter(api: &Api, operation: &Operation, parameter: &Parameter) -> bool {
    if parameter.location != Location::Query {
        return false;
    }
    let name = fold(&parameter.name);
    let listed = |names: &[&str]| names.contains(&name.as_str());
    let page_names = [
        pagination::CURSORS,
        pagination::PAGE_NUMBERS,
        pagination::OFFSETS,
        pagination::PAGE_SIZES,
        pagination::BACKWARDS,
    ];
    let is_time = |schema: &_| api.schema(schema).format.starts_with("date");
    if !page_names.into_iter().any(listed) || parameter.schema.as_ref().is_some_and(is_time) {
        return false;
    }
    let others = || {
        let certain =
            |other: &&Parameter| !pagination::AMBIGUOUS.contains(&fold(&other.name).as_str());
        let mut others = operation.parameters.iter().filter(certain);
        others.any(|other| other.name != parameter.name && is_page_parameter(api, operation, other))
    };
    !listed(pagination::AMBIGUOUS) || others()
}

/// Infers the pagination of the list `operation`, with the reason. `None` if the document is ambiguous or has none.
pub fn paging(api: &Api, operation: &Operation) -> Option<(Paging, Reason)> {
    if operation.method != Method::Get {
        return None;
    }
    let response = operation.success()?;
    let mut list = ListOperation {
        api,
        operation,
        response,
    };
    let (pages, rule, because) = list.pages()?;
    let is_counted = matches!(pages, Pages::PageNumber { .. } | Pages::Offset { .. });
    let paging = Paging {
        size: list.size(is_counted),
        more: list.more().unwrap_or_default(),
        total: match is_counted {
            true => list
                .property(pagination::TOTALS, is_number)
                .unwrap_or_default(),
            false => String::new(),
        },
        ..Paging::of(pages)
    };
    let rule = format!("pagination.{rule}");
    Some((paging, Reason { rule, because }))
}

/// Pagination by one of the `PAIRS`, for a list in which [`paging`] finds none.
pub fn paging_by_pair(api: &Api, operation: &Operation) -> Option<(Paging, Reason)> {
    let response = operation
        .success()
        .filter(|_| operation.method == Method::Get)?;
    let list = ListOperation {
        api,
        operation,
        response,
    };
    let (parameter, size) = pagination::PAIRS
        .iter()
        .find_map(|(position, sizes)| list.pair(position, sizes))?;
    let because = format!("`{parameter}` and `{size}` select a page");
    let (rule, pages) = if matches!(fold(&parameter).as_str(), "page" | "p") {
        let first = list.first(&parameter)?;
        ("page_number", Pages::PageNumber { parameter, first })
    } else if list.start(&parameter).unwrap_or(0) == 0 {
        (
            "offset",
            Pages::Offset {
                parameter,
                first: 0,
            },
        )
    } else {
        return None;
    };
    let usual = Size {
        parameter: size.clone(),
        length: DEFAULT_PAGE_SIZE,
    };
    let paging = Paging {
        size: Some(list.size_by(size, true).unwrap_or(usual)),
        more: list.more().unwrap_or_default(),
        total: list
            .property(pagination::TOTALS, is_number)
            .unwrap_or_default(),
        ..Paging::of(pages)
    };
    let rule = format!("pagination.{rule}");
    Some((paging, Reason { rule, because }))
}

struct ListOperation<'a> {
    api: &'a Api,
    operation: &'a Operation,
    response: &'a Position,
}

impl ListOperation<'_> {
    /// The pagination style, with its rule name and explanation.
    fn pages(&mut self) -> Option<(Pages, &'static str, String)> {
        if let Some(pointer) =
            self.property(pagination::NEXT_URLS, |schema| is_url(self.api, schema))
        {
            let because = format!("the response has the next page's URL at `{pointer}`");
            return Some((Pages::NextUrl(pointer), "next_url", because));
        }
        let cursor = self.parameter(pagination::CURSORS, |_| true);
        if let Some(parameter) = cursor
            && let Some(next) = self.property(pagination::NEXT_CURSORS, is_cursor)
        {
            let because = format!("`{parameter}` is set from `{next}` in the response");
            return Some((Pages::Cursor { parameter, next }, "cursor", because));
        }
        let last = self.parameter(&["startingafter"], |_| true);
        if let Some(parameter) = last
            && self.more().is_some()
            && let Some(property) = self.id()
        {
            let because = format!("`{parameter}` is set from `{property}` of the last object");
            let pages = Pages::AfterLast {
                parameter,
                property,
            };
            return Some((pages, "after_last", because));
        }
        let number = self.parameter(pagination::PAGE_NUMBERS, |schema| {
            schema.is_none_or(is_number)
        });
        // The number of the next page is as good as a cursor.
        if let Some(parameter) = number.clone()
            && let Some(next) = self.property(&["nextpage"], is_number)
        {
            let because = format!("`{parameter}` is set from `{next}` in the response");
            return Some((Pages::Cursor { parameter, next }, "cursor", because));
        }
        let responses = self.operation.responses.iter();
        let mut headers = responses.flat_map(|response| &response.headers);
        let cursor = self.parameter(pagination::CURSORS, |_| true);
        let header_names = [
            (cursor, pagination::NEXT_CURSORS),
            (number.clone(), &["nextpage"][..]),
        ];
        for (parameter, names) in header_names {
            let named = |header: &&String| {
                let name = fold(header);
                names.contains(&name.strip_prefix('x').unwrap_or(&name)) && name != "x"
            };
            if let (Some(parameter), Some(header)) = (parameter, headers.clone().find(named)) {
                let because = format!("`{parameter}` is set from the response header `{header}`");
                let next = format!("header:{header}");
                return Some((Pages::Cursor { parameter, next }, "cursor", because));
            }
        }
        if headers.any(|header| header.eq_ignore_ascii_case("link")) {
            let because = "the document declares a `Link` response header".to_owned();
            return Some((Pages::LinkHeader, "link_header", because));
        }
        if let Some(parameter) = number
            && let Some(first) = self.first(&parameter)
        {
            let because = format!("`{parameter}` is the page number");
            let pages = Pages::PageNumber { parameter, first };
            return Some((pages, "page_number", because));
        }
        let offset = self.parameter(pagination::OFFSETS, |schema| schema.is_none_or(is_number))?;
        let (first, because) = match self.start(&offset) {
            None | Some(0) => (0, "is the number of objects to skip"),
            Some(1) if fold(&offset) == "startindex" && self.size(true).is_some() => {
                (1, "is the 1-based index of the page's first object")
            }
            // With another start value, the parameter may not be an offset.
            Some(_) => return None,
        };
        let because = format!("`{offset}` {because}");
        let pages = Pages::Offset {
            parameter: offset,
            first,
        };
        Some((pages, "offset", because))
    }

    /// The query parameters with these folded names, if both are counts.
    fn pair(&self, position: &str, sizes: &[&str]) -> Option<(String, String)> {
        let named = |name: &str| {
            let mut parameters = self.operation.parameters.iter();
            let found = parameters
                .find(|one| one.location == Location::Query && folds_to(&one.name, name))?;
            Some((found.name.clone(), self.schema(&found.name)?))
        };
        let (parameter, schema) = named(position)?;
        let (size, size_schema) = sizes.iter().find_map(|name| named(name))?;
        // Some documents type every parameter as a string. Beside an integer, a string is a cursor.
        let are_untyped = matches!(position, "page" | "offset")
            && schema.shape == Shape::String
            && size_schema.shape == Shape::String;
        (are_untyped || is_number(&schema) && is_number(&size_schema)).then_some((parameter, size))
    }

    /// The first query parameter with one of these names.
    fn parameter(&self, names: &[&str], fits: impl Fn(Option<&Schema>) -> bool) -> Option<String> {
        let found = names.iter().find_map(|name| {
            let mut parameters = self.operation.parameters.iter();
            parameters.find(|parameter| {
                let schema = parameter
                    .schema
                    .as_ref()
                    .map(|schema| self.api.schema(schema));
                folds_to(&parameter.name, name)
                    && is_page_parameter(self.api, self.operation, parameter)
                    && fits(schema.as_deref())
            })
        });
        found.map(|parameter| parameter.name.clone())
    }

    fn schema(&self, parameter: &str) -> Option<Rc<Schema>> {
        let found = self.operation.parameter(parameter);
        found?.schema.as_ref().map(|schema| self.api.schema(schema))
    }

    /// The parameter's first value: its default, or else its minimum.
    fn start(&self, parameter: &str) -> Option<u64> {
        let schema = self.schema(parameter)?;
        default_number(&schema).or_else(|| schema.minimum.as_deref()?.parse().ok())
    }

    /// The number of the first page; `None` if the document gives a start above 1.
    fn first(&self, parameter: &str) -> Option<u64> {
        Some(self.start(parameter).unwrap_or(1)).filter(|first| *first <= 1)
    }

    fn size(&self, is_counted: bool) -> Option<Size> {
        let parameter = self.parameter(pagination::PAGE_SIZES, |schema| {
            schema.is_none_or(is_number)
        })?;
        self.size_by(parameter, is_counted)
    }

    /// The page size to request through `parameter`, from its maximum or default. `is_counted` means paging by number
    /// or offset.
    fn size_by(&self, parameter: String, is_counted: bool) -> Option<Size> {
        let schema = self.schema(&parameter);
        let maximum: Option<u64> = schema
            .as_ref()
            .and_then(|schema| schema.maximum.as_deref()?.parse().ok());
        let default = schema.as_deref().and_then(default_number);
        let mut parameters = self.operation.parameters.iter();
        let required = parameters.any(|list| list.name == parameter && list.required);
        let length = match (maximum, default) {
            (Some(maximum), default) => Some(maximum.min(MAX_PAGE_SIZE.max(default.unwrap_or(0)))),
            // Send the default explicitly, so that a shorter page is known to be the last.
            (None, Some(default)) => is_counted.then_some(default),
            (None, None) => None,
        };
        let length = length
            .or(required.then_some(DEFAULT_PAGE_SIZE))
            .filter(|length| *length > 0)?;
        Some(Size { parameter, length })
    }

    fn more(&self) -> Option<String> {
        self.property(pagination::MORE_FLAGS, |schema| {
            schema.shape == Shape::Boolean
        })
    }

    /// The pointer to the id of a list element.
    fn id(&self) -> Option<String> {
        let (_, element) = super::elements(self.api, self.response)?;
        let element = super::flat(self.api, &element);
        element.property("id").map(|_| "/id".to_owned())
    }

    /// JSON Pointer to the shallowest response property with one of these names.
    fn property(&self, names: &[&str], fits: impl Fn(&Schema) -> bool) -> Option<String> {
        find_property(self.api, self.response, names, &fits, DEPTH)
    }
}

fn find_property(
    api: &Api,
    schema: &Position,
    names: &[&str],
    fits: &dyn Fn(&Schema) -> bool,
    depth: usize,
) -> Option<String> {
    let schema = super::flat(api, schema);
    let properties = schema.properties();
    let pointer = |name: &str| super::json_pointer::of(&[name]);
    let here = names.iter().find_map(|name| {
        let mut named = properties.iter().filter(|one| folds_to(&one.name, name));
        named.find(|property| fits(&api.schema(&property.schema)))
    });
    if let Some(property) = here {
        return Some(pointer(&property.name));
    }
    if depth == 0 {
        return None;
    }
    pagination::HOLDERS.iter().find_map(|holder| {
        let holder = properties.iter().find(|one| folds_to(&one.name, holder))?;
        let inside = find_property(api, &holder.schema, names, fits, depth - 1)?;
        Some(pointer(&holder.name) + &inside)
    })
}

fn is_number(schema: &Schema) -> bool {
    matches!(schema.shape, Shape::Integer | Shape::Number)
}

fn is_cursor(schema: &Schema) -> bool {
    matches!(
        schema.shape,
        Shape::String | Shape::Integer | Shape::Scalar(_)
    )
}

/// Whether a property is a page's URL, judging by its format, example or description, or by an `href` inside it.
fn is_url(api: &Api, schema: &Schema) -> bool {
    if let Some(href) = schema.property("href") {
        return api.schema(&href.schema).shape == Shape::String;
    }
    if schema.shape != Shape::String {
        return false;
    }
    let example = schema
        .example
        .as_ref()
        .and_then(Tree::as_str)
        .unwrap_or_default();
    let has_url_example = ["http://", "https://", "/", "?"]
        .iter()
        .any(|start| example.starts_with(start));
    let words = schema.description.to_ascii_lowercase();
    let is_described = words
        .split(|character: char| !character.is_alphanumeric())
        .any(|word| matches!(word, "url" | "uri" | "link" | "href"));
    schema.format.starts_with("uri") || schema.format == "url" || has_url_example || is_described
}

fn default_number(schema: &Schema) -> Option<u64> {
    match &schema.default {
        Some(Tree::Number(digits)) => digits.parse().ok(),
        _ => None,
    }
}
