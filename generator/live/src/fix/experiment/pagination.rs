//! Finds how a list is paged, by requesting its second page in each way that the first page suggests.
//!
//! | The first page has | Guess at `pagination` |
//! | --- | --- |
//! | `"next": "/pets?page=2"` | `next_url` |
//! | `"next_token": "abc"` | `cursor` |
//! | A `Link` header with `rel="next"` | `link_header` |
//! | Not the test object, so there must be more | `offset`, `page` |
//!
//! The first guess that returns other objects is recorded.

use super::Experiment;
use crate::body::{self, members, normalised};
use crate::server::{Exchange, Route, query_of};
use crate::table::Listing;
use gen_input::openapi::Location;
use gen_model::model::{Method, Operation};
use gen_search::tree;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value as Json, json};
use tfsdk_conventions::id;
use tfsdk_rest::observe::HttpRequest;

/// How the names of cursors end, in lower case and without separators.
const CURSORS: [&str; 6] = [
    "cursor",
    "pagetoken",
    "nexttoken",
    "continue",
    "marker",
    "after",
];

/// The same for offset parameters.
const OFFSETS: [&str; 4] = ["offset", "skip", "start", "from"];

struct Guess {
    /// The value of the mapping's `pagination`.
    pagination: Json,
    /// The query for the second page.
    query: Vec<(String, String)>,
}

impl Guess {
    fn with_parameter(pagination: Json, name: &str, value: impl ToString) -> Self {
        let query = vec![(name.to_owned(), value.to_string())];
        Self { pagination, query }
    }
}

impl Experiment<'_> {
    /// Records the first page of the list in `self.table`, with its pagination unless the model has one.
    pub(super) async fn find_pagination(&mut self) -> Option<()> {
        let (server, resource) = (&self.context.server, &self.test_plan.resource);
        let list = resource
            .operations
            .list
            .as_ref()
            .filter(|list| list.method == Method::Get)?;
        let object = server.object(self.object.index);
        let request = Route::to_list(list, resource).request(object.id(), &object.scope)?;
        let page = server
            .send(&request)
            .await
            .ok()
            .filter(Exchange::is_success)?;
        let mut pagination = None;
        for guess in self.guesses(list, &page) {
            if self.returns_next_page(&request, &page, guess.query).await {
                pagination = Some(guess.pagination);
                break;
            }
        }
        self.table.listing = Some(Listing {
            first_page: page.body,
            pagination,
        });
        Some(())
    }

    /// The likeliest first. Empty if the model already has a pagination.
    fn guesses(&self, list: &Operation, page: &Exchange) -> Vec<Guess> {
        if list.paging.is_some() {
            return Vec::new();
        }
        let parameters = self.query_parameters(list);
        let mut guesses = guesses_from_body(&parameters, page);
        guesses.extend(guesses_from_link_header(page));
        if !body::mentions(&page.body, &self.object.instance.marker) {
            guesses.extend(guesses_by_counting(&parameters, page));
        }
        guesses
    }

    fn query_parameters(&self, list: &Operation) -> Vec<&str> {
        let documented = self
            .fixture
            .analysis
            .documented(list)
            .into_iter()
            .flat_map(|operation| &operation.parameters);
        documented
            .filter(|parameter| parameter.location == Location::Query)
            .map(|parameter| parameter.name.as_str())
            .collect()
    }

    /// Whether `query` returns objects that `page` lacks.
    async fn returns_next_page(
        &self,
        request: &HttpRequest,
        page: &Exchange,
        query: Vec<(String, String)>,
    ) -> bool {
        let mut request = request.clone();
        request
            .query
            .retain(|(name, _)| query.iter().all(|(replaced, _)| replaced != name));
        request.query.extend(query);
        let next = self
            .context
            .server
            .send(&request)
            .await
            .ok()
            .filter(Exchange::is_success);
        let known = identities(&page.body);
        next.is_some_and(|next| {
            identities(&next.body)
                .iter()
                .any(|identity| !known.contains(identity))
        })
    }
}

/// The id of each listed object, or else all of it. Other properties, such as an age, may vary between requests.
fn identities(page: &Json) -> Vec<&Json> {
    let objects = body::elements(page)
        .into_iter()
        .filter(|element| element.is_object());
    objects
        .map(|element| {
            id::KEYS
                .iter()
                .find_map(|key| element.get(key))
                .unwrap_or(element)
        })
        .collect()
}

fn parameter_ending_in<'a>(parameters: &[&'a str], words: &[&str]) -> Option<&'a str> {
    let fits = |name: &&&str| words.iter().any(|word| normalised(name).ends_with(word));
    parameters.iter().find(fits).copied()
}

/// One guess for each property that is named like a link or a cursor. A value with a query is a URL. Any other is a
/// cursor, for the documented cursor parameter or else for `cursor`.
fn guesses_from_body(parameters: &[&str], page: &Exchange) -> Vec<Guess> {
    let is_next =
        |key: &str| key.contains("next") || CURSORS.iter().any(|word| key.ends_with(word));
    let cursor = parameter_ending_in(parameters, &CURSORS).unwrap_or("cursor");
    let mut guesses = Vec::new();
    for member in members(&page.body) {
        if is_next(&normalised(&member.pointer()))
            && let Some(text) = body::text(member.value)
        {
            let property = tree::spelled(&member.keys);
            guesses.push(match query_of(&text) {
                Some(query) => Guess {
                    pagination: json!({"next_url": property}),
                    query,
                },
                None => Guess::with_parameter(
                    json!({"cursor": cursor, "next": property}),
                    cursor,
                    utf8_percent_encode(&text, NON_ALPHANUMERIC),
                ),
            });
        }
    }
    guesses
}

fn guesses_from_link_header(page: &Exchange) -> Vec<Guess> {
    let links = page
        .header("link")
        .into_iter()
        .flat_map(|header| header.split(','));
    links
        .filter(|link| link.contains("next"))
        .filter_map(|link| query_of(link.split(['<', '>']).nth(1)?))
        .map(|query| Guess {
            pagination: json!("link_header"),
            query,
        })
        .collect()
}

/// The guesses with offsets and page numbers. If `page=1` already returns other objects, pages count from 0.
fn guesses_by_counting(parameters: &[&str], page: &Exchange) -> Vec<Guess> {
    let mut guesses = Vec::new();
    if let Some(offset) = parameter_ending_in(parameters, &OFFSETS) {
        let count = body::elements(&page.body)
            .iter()
            .filter(|element| element.is_object())
            .count();
        guesses.push(Guess::with_parameter(
            json!({"offset": offset}),
            offset,
            count,
        ));
    }
    // `per_page` is the size of a page.
    let number = parameter_ending_in(parameters, &["page", "pagenumber"])
        .filter(|name| !normalised(name).contains("per"))
        .unwrap_or("page");
    guesses.push(Guess::with_parameter(
        json!({"page": number, "first": 0}),
        number,
        1,
    ));
    guesses.push(Guess::with_parameter(json!({"page": number}), number, 2));
    guesses
}
