//! Reads a resource's list in the live test's experiment: finds its pagination, and compares the element of the test
//! object (the *subject*) with its read.

use super::early_list::OwnElements;
use super::requests::Variant;
use super::{Experiment, Subject};
use crate::body::{self, members, normalised};
use crate::plan::candidates;
use crate::server::{Exchange, query_of};
use crate::table::trace::select;
use crate::table::{Listed, Listing};
use gen_input::openapi::Location;
use gen_model::model::{Method, Operation};
use gen_search::tree;
use serde_json::{Value as Json, json};
use tfsdk_conventions::id;
use tfsdk_rest::observe::HttpRequest;

const CURSORS: [&str; 6] = [
    "cursor",
    "pagetoken",
    "nexttoken",
    "continue",
    "marker",
    "after",
];
const OFFSETS: [&str; 4] = ["offset", "skip", "start", "from"];
/// The list is read once for each argument, which a longer one would make too costly.
const MOST_COMPARED_PAGES: u32 = 3;

/// A guess: the value of the mapping's `pagination`, and the query that it gives for the second page.
type PaginationGuess = (Json, Vec<(String, String)>);

impl Experiment<'_> {
    /// Reads the first page of the list, tries guesses at its pagination, and records both in `self.table`.
    pub(super) async fn list(&mut self) -> Option<()> {
        let server = &self.context.server;
        let list = self
            .test_plan
            .resource
            .operations
            .list
            .as_ref()
            .filter(|one| one.method == Method::Get)?;
        let object = server.object(self.subject.index);
        let request = crate::server::Route::to_list(list, &self.test_plan.resource)
            .request(object.id(), &object.scope)?;
        let page = server
            .send(&request)
            .await
            .ok()
            .filter(Exchange::is_success)?;
        let has_subject = body::mentions(&page.body, &self.subject.instance.marker);
        let mut guesses = guesses_from_links(self.parameters(list), &page);
        if !has_subject {
            guesses.extend(guesses_by_counting(self.parameters(list), &page));
        }
        let mut pagination = None;
        for (guess, query) in guesses.into_iter().filter(|_| list.paging.is_none()) {
            if self.returns_next_page(&request, &page, query).await {
                pagination = Some(guess);
                break;
            }
        }
        self.table.listing = Some(Listing {
            first_page: page.body,
            pagination,
        });
        Some(())
    }

    /// Records the subject's list element and its last read in `self.table`, or gives up if the list is unsuitable.
    pub(super) async fn compare_with_list(&mut self, subject: &Subject, follows_update: bool) {
        if !self.compares_list {
            return;
        }
        let listed = match self.context.server.object(subject.index).read {
            Some(_) => self.listed(subject).await,
            // The read was a request for the list.
            None => Some(OwnElements {
                elements: vec![subject.read.clone()],
                pages: 0,
            }),
        };
        let is_comparable = |listed: &OwnElements| {
            listed.pages <= MOST_COMPARED_PAGES
                && listed.elements.len() <= 1
                && body::is_marked(&subject.read, &subject.instance.marker)
        };
        let Some(mut own) = listed.filter(is_comparable).map(|listed| listed.elements) else {
            // A partial series of comparisons would prove nothing.
            self.compares_list = false;
            self.table.is_list_incomparable = true;
            return self.table.listed.clear();
        };
        self.compares_list =
            !own.is_empty() && self.test_plan.skipped_and_empty(&subject.read).is_none();
        if own
            .iter()
            .any(|element| self.lacks_value(element, &subject.read))
        {
            self.compares_list = false;
            self.table.is_list_incomparable = true;
        }
        self.table.listed.push(Listed {
            read: subject.read.clone(),
            element: own.pop().unwrap_or_default(),
            follows_update,
        });
    }

    /// Whether the list omits a property that the provider reads, which no further comparison can make up for.
    fn lacks_value(&self, element: &Json, read: &Json) -> bool {
        let Some(object) = read.pointer(&self.test_plan.envelope()) else {
            return false;
        };
        let mut attributes = self.test_plan.resource.attributes.values();
        attributes.any(|attribute| {
            attribute.is_readable()
                && !body::is_blank(&object[&attribute.wire])
                && element.get(&attribute.wire).is_none()
        })
    }

    /// Compares the list for the other value of a boolean too, unless an earlier comparison had it.
    pub(super) async fn compare_opposite(
        &mut self,
        variant: &Variant,
        path: &str,
        value: &Json,
    ) -> Option<()> {
        let opposite = Json::Bool(!value.as_bool().filter(|_| self.compares_list)?);
        let keys = self.tracer(path, value).own_keys(&self.subject.read);
        let has_it = |one: &Listed| {
            keys.as_ref()
                .is_some_and(|keys| select(&one.read, keys) == opposite)
        };
        if !self.table.listed.iter().any(has_it) {
            self.expect_comparison();
            let write = self.update(variant, path, &opposite).await;
            self.expect_no_comparison();
            write.reads()?;
            self.compare_with_list(&self.subject.clone(), true).await;
            self.update(variant, path, value).await;
        }
        Some(())
    }

    /// Excludes each boolean that exactly one other object has set ("base currency"): setting it may unset theirs.
    /// Also records the subject's own element.
    pub(super) async fn exclude_exclusive_flags(&mut self) -> Option<()> {
        let server = &self.context.server;
        let (mut others, _) = server.list(&server.object(self.subject.index)).await?;
        let own = others
            .iter()
            .find(|element| body::is_marked(element, &self.subject.instance.marker));
        self.table.element = own.cloned().unwrap_or_default();
        others.retain(|one| !body::mentions(one, &server.token));
        let is_exclusive = |path: &String| {
            let tracer = self.tracer(path, &Json::Null);
            let is_set = |one: &Json| {
                tracer
                    .own_keys(one)
                    .is_some_and(|keys| select(one, &keys) == true)
            };
            !is_set(&self.subject.read) && others.iter().filter(|one| is_set(one)).count() == 1
        };
        let flags = candidates(self.test_plan)
            .into_iter()
            .filter(is_exclusive)
            .collect();
        self.context
            .readjust(&self.test_plan.type_name, |all| all.exclusive = flags);
        Some(())
    }

    fn parameters(&self, list: &Operation) -> Vec<&str> {
        let documented = self
            .fixture
            .analysis
            .documented(list)
            .into_iter()
            .flat_map(|one| &one.parameters);
        documented
            .filter(|one| one.location == Location::Query)
            .map(|one| one.name.as_str())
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
            .retain(|(name, _)| query.iter().all(|(other, _)| other != name));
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
                .any(|one| !known.contains(one))
        })
    }
}

/// The id of each listed object, or else all of it. Other properties, such as an age, may vary between requests.
fn identities(page: &Json) -> Vec<&Json> {
    let objects = body::elements(page)
        .into_iter()
        .filter(|one| one.is_object());
    objects
        .map(|one| id::KEYS.iter().find_map(|key| one.get(key)).unwrap_or(one))
        .collect()
}

fn parameter_ending_in<'a>(parameters: &[&'a str], words: &[&str]) -> Option<&'a str> {
    let fits = |name: &&&str| words.iter().any(|word| normalised(name).ends_with(word));
    parameters.iter().find(fits).copied()
}

fn guesses_from_links(parameters: Vec<&str>, page: &Exchange) -> Vec<PaginationGuess> {
    let is_next =
        |key: &str| key.contains("next") || CURSORS.iter().any(|word| key.ends_with(word));
    let in_body = members(&page.body)
        .into_iter()
        .filter(|one| is_next(&normalised(&one.pointer())));
    let in_body = in_body.filter_map(|next| {
        let (place, text) = (tree::spelled(&next.keys), body::text(next.value)?);
        let cursor = parameter_ending_in(&parameters, &CURSORS).unwrap_or("cursor");
        let encoded =
            percent_encoding::utf8_percent_encode(&text, percent_encoding::NON_ALPHANUMERIC);
        Some(match query_of(&text) {
            Some(query) => (json!({"next_url": place}), query),
            None => (
                json!({"cursor": cursor, "next": place}),
                vec![(cursor.to_owned(), encoded.to_string())],
            ),
        })
    });
    let links = page
        .header("link")
        .into_iter()
        .flat_map(|all| all.split(','));
    let links = links
        .filter(|link| link.contains("next"))
        .filter_map(|link| query_of(link.split(['<', '>']).nth(1)?));
    in_body
        .chain(links.map(|query| (json!("link_header"), query)))
        .collect()
}

/// The guesses with offsets and page numbers. If page 1 is not the first, they count from 0.
fn guesses_by_counting(parameters: Vec<&str>, page: &Exchange) -> Vec<PaginationGuess> {
    let query = |name: &str, value: usize| vec![(name.to_owned(), value.to_string())];
    let count = body::elements(&page.body)
        .iter()
        .filter(|one| one.is_object())
        .count();
    let offset = parameter_ending_in(&parameters, &OFFSETS)
        .map(|name| (json!({"offset": name}), query(name, count)));
    let number = parameter_ending_in(&parameters, &["page", "pagenumber"])
        .filter(|name| !normalised(name).contains("per"));
    let number = number.unwrap_or("page");
    let numbers = [
        (json!({"page": number, "first": 0}), query(number, 1)),
        (json!({"page": number}), query(number, 2)),
    ];
    offset.into_iter().chain(numbers).collect()
}
