//! Finds the tasks that the response to a write names. No IO. The first row that gives a URL applies:
//!
//! | Wait | Response |
//! | --- | --- |
//! | Declared | As the mapping says, such as `{"job": {"id": 9}}` for `/jobs/{job.id}` |
//! | Microsoft's | `Operation-Location: /operations/9`, or `Operation-Id: 9` beside a declared `/operations/{id}` |
//! | Google's | `{"name": "operations/9"}` |
//! | Linked | `Location: /tasks/9`, or `{"status_url": "/tasks/9"}` |
//! | Azure's | The object with `"provisioningState": "Accepted"`, which is its own task |
//!
//! `is_strict` is the safeguard `KnownOutcomes`. Without it, only a 202 links to a task.

use super::template::{Object, task_urls};
use super::verdict::{AZURE_HEADER, PROVISIONING_STATE, Report, at, with_azure_statuses};
use crate::declaration::{Sign, Wait, operation_in_answer, operation_in_header};
use crate::exchange::Accepted;
use crate::private_state::Task;
use crate::wire::request::path;
use crate::wire::{location, response};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::status::{TASK_COLLECTIONS, TASK_NOUNS};
use tfsdk_conventions::{Template, fold, is_listed};

/// The waits that need no declaration. Private states have their indexes.
static BUILT_IN: [Wait; 5] = [
    operation_in_header(MICROSOFT_HEADERS[0]).field("status"),
    operation_in_header(MICROSOFT_HEADERS[1]).field("status"),
    operation_in_header("Location"),
    operation_in_answer("name")
        .field("done")
        .done(&["true"])
        .error("error")
        .result("response"),
    with_azure_statuses(operation_in_answer("id").field(PROVISIONING_STATE)),
];
const MICROSOFT_HEADERS: [&str; 2] = [AZURE_HEADER, "Operation-Location"];
const LINKED: usize = 2;
const GOOGLE: usize = 3;
const PROVISIONING: usize = 4;

/// The wait that polls `task`.
pub(crate) fn wait_of(declared: &'static [Wait], task: &Task) -> Option<&'static Wait> {
    declared.iter().chain(&BUILT_IN).nth(task.wait)
}

/// Whether neither the mapping nor a header of its own announces `task`, so that the credentials may not be meant to
/// read it.
pub(crate) fn is_unannounced(declared: &[Wait], task: &Task) -> bool {
    task.wait >= declared.len() + LINKED
}

/// Whether the place from which `wait` takes the URL may as well identify something that the request has made.
pub(crate) fn is_ambiguous(wait: &Wait) -> bool {
    match wait.sign {
        Sign::Header(name) => name.eq_ignore_ascii_case("location"),
        Sign::Path(template) => {
            template.ends_with("{id}")
                || template.ends_with("{id}/status") && is_named_like_task(template, "")
        }
        _ => false,
    }
}

/// Whether `url` is in a collection such as `tasks` or `operationResults`, which `item`, the object's path, is not in.
pub(crate) fn is_named_like_task(url: &str, item: &str) -> bool {
    let path = url.split('?').next().unwrap_or_default();
    let path = path.split_once("://").map_or(path, |(_, rest)| {
        rest.trim_start_matches(|sign| sign != '/')
    });
    let mut collections = path.trim_end_matches('/').rsplit('/').skip(1).take(2);
    collections.any(|segment| {
        let name = segment.to_lowercase();
        TASK_COLLECTIONS.iter().any(|word| name.contains(word))
            && !item.split('/').any(|own| own == segment)
    })
}

/// Whether `url` is that of an object at the path `item`.
pub(crate) fn is_item(url: &str, item: &str) -> bool {
    location::has_fixed_segment(item) && !location::parameters(item, url).is_empty()
}

/// Searches one response.
pub(crate) struct Finder<'a> {
    declared: &'static [Wait],
    pub accepted: &'a Accepted,
    body: Option<Json>,
    is_strict: bool,
}

impl<'a> Finder<'a> {
    pub(crate) fn new(declared: &'static [Wait], accepted: &'a Accepted, is_strict: bool) -> Self {
        Self {
            declared,
            accepted,
            body: response::parse_quietly(&accepted.response.body),
            is_strict,
        }
    }

    /// The tasks of the declared waits for which `applies` holds. `known` is the state of the object at the path `item`.
    pub(crate) fn declared(
        &self,
        (item, known): (&str, &Value),
        applies: impl Fn(&Wait) -> bool,
    ) -> Vec<Task> {
        let waits = self.declared.iter().enumerate();
        let object = Object {
            item,
            known,
            has_whole_response: self.is_whole(),
        };
        let mut tasks = Vec::new();
        for (index, wait) in waits.filter(|(_, wait)| applies(wait)) {
            let header = |name: &str| self.accepted.response.header(name);
            for url in task_urls(wait, header, self.body.as_ref(), object) {
                let readings = match wait.sign {
                    // A value such as `operations/9` may stand for several segments.
                    Sign::Path(_) => unique([url.clone(), url.replace("%2F", "/")]),
                    _ => self.readings(url),
                };
                tasks.push(Task::new(index, readings));
            }
        }
        // A template may misread the response, whose `zone` is a URL. Its own link to the task is then the last resort.
        if let [task] = &mut tasks[..] {
            task.urls
                .extend(self.google_operation("").unwrap_or_default());
            let own = self
                .links()
                .into_iter()
                .filter(|(place, _)| place == "selfLink");
            task.urls.extend(
                own.map(|(_, url)| url)
                    .filter(|url| is_named_like_task(url, "")),
            );
            task.urls.dedup();
        }
        tasks
    }

    /// The task in a header of Microsoft's guidelines.
    pub(crate) fn announced(&self) -> Option<Task> {
        let response = &self.accepted.response;
        // A mapping without the safeguard may rely on never having to read the task of a 200 or 201.
        let is_binding = self.is_strict || response.status == 202;
        for (index, name) in MICROSOFT_HEADERS.into_iter().enumerate() {
            if let Some(url) = response.header(name) {
                let index = if is_binding { index } else { LINKED };
                return Some(self.built_in(index, format!("header:{name}"), url));
            }
        }
        if !self.is_strict {
            return None;
        }
        let id = path::encode(&response.header("Operation-Id")?);
        let mut waits = self.declared.iter().enumerate();
        waits.find_map(|(index, wait)| {
            let Sign::Path(template) = wait.sign else {
                return None;
            };
            let (collection, _, rest) = Template::new(template).split_first()?;
            let url = format!(".{collection}{id}");
            (collection.ends_with("/operations/") && rest.is_empty())
                .then(|| Task::new(index, vec![url]))
        })
    }

    /// An operation of Google's guidelines that has ended at once, and so needs no name.
    pub(crate) fn nameless(&self) -> Option<Task> {
        let body = self.body.as_ref().filter(|body| is_google_shaped(body))?;
        let has_outcome = body.get("response").or(body.get("error")).is_some();
        let has_ended = body.get("done") == Some(&Json::Bool(true));
        (has_outcome && has_ended).then(|| Task {
            last_report: Some(body.clone()),
            ..Task::new(self.declared.len() + GOOGLE, vec![String::new()])
        })
    }

    /// Adds what else the response says about `task`: that it has ended already, and where its result will be.
    pub(crate) fn describe(&self, task: &mut Task, item: &str) {
        let Some(wait) = wait_of(self.declared, task) else {
            return;
        };
        if self.is_last_report(wait, task, item) {
            task.last_report.clone_from(&self.body);
        }
        if matches!(wait.sign, Sign::Header(_)) {
            let location = self.accepted.response.location.clone();
            let url = location.and_then(|url| self.readings(url).into_iter().next());
            task.result = url.filter(|url| !task.urls.contains(url));
        }
    }

    /// Whether the body is the ended `task` itself, and neither an object nor an envelope with a status of its own.
    fn is_last_report(&self, wait: &Wait, task: &Task, item: &str) -> bool {
        let Some(body) = self.body.as_ref().filter(|_| !wait.field.is_empty()) else {
            return false;
        };
        let report = Report::new(wait, body, "");
        let may_be_envelope =
            wait.field == "status" && matches!(report.status.as_deref(), Some("ok" | "success"));
        let is_own = report.is_about(&task.urls) && is_named_like_task(&task.urls[0], item);
        is_own && !may_be_envelope && report.has_ended(self.is_strict)
    }

    /// The URLs to which the response to a poll moves the monitor of `wait`. Only a 202 does so by its `Location`.
    pub(crate) fn moved(&self, wait: &Wait, item: &str) -> Option<Vec<String>> {
        let (response, Sign::Header(name)) = (&self.accepted.response, wait.sign) else {
            return None;
        };
        let url = response.header(name).filter(|url| !is_item(url, item))?;
        (response.status == 202 || !is_ambiguous(wait)).then(|| self.readings(url))
    }

    fn is_whole(&self) -> bool {
        let response = &self.accepted.response;
        let is_broken = self.body.is_none() && response.body.trim_ascii().starts_with(b"{");
        response.cut_off.is_none() && !is_broken
    }

    /// Whether the response should have had a task of a wait for which `applies` holds, if none was found. A body that has
    /// not arrived whole may have had one.
    pub(crate) fn has_lost_task(&self, applies: impl Fn(&Wait) -> bool) -> bool {
        let is_in_body = |wait: &Wait| matches!(wait.sign, Sign::Answer(_) | Sign::Path(_));
        !self.is_whole()
            && self
                .declared
                .iter()
                .any(|wait| is_in_body(wait) && applies(wait))
    }

    /// The header or the property of a 202 that is named like a task or its id, such as `X-Job-Id`.
    pub(crate) fn named_task(&self, is_attribute: impl Fn(&str) -> bool) -> Option<String> {
        let response = &self.accepted.response;
        let bodies = self
            .body
            .iter()
            .flat_map(|body| [Some(body), body.get("data")])
            .flatten();
        let members = bodies.filter_map(Json::as_object).flatten();
        let properties = members.filter(|(name, value)| !value.is_null() && !is_attribute(name));
        let headers = response.headers.keys().map(|name| name.as_str());
        let mut names = properties.map(|(name, _)| name.as_str()).chain(headers);
        let is_task = |name: &&str| {
            let name = fold(name);
            let noun = name.trim_end_matches("uuid").trim_end_matches("id");
            let is_verb = name == "action" || name == "operation";
            !is_verb
                && !noun.ends_with("transaction")
                && TASK_NOUNS.iter().any(|word| noun.ends_with(word))
        };
        names
            .find(is_task)
            .filter(|_| response.status == 202)
            .map(str::to_owned)
    }

    /// The object at `item` as its own task, while Azure's `provisioningState` shows no success.
    pub(crate) fn provisioning(&self, item: &str) -> Option<Task> {
        let state = at(self.body.as_ref()?, PROVISIONING_STATE)
            .first()?
            .as_str()?;
        let request = &self.accepted.path;
        let is_unfinished =
            self.is_strict && !state.eq_ignore_ascii_case("succeeded") && is_item(request, item);
        is_unfinished.then(|| {
            Task::new(
                self.declared.len() + PROVISIONING,
                vec![format!(".{request}")],
            )
        })
    }

    /// Google's operation, or a linked task. `item` is the object's path. `is_attribute` says whether a property, given
    /// with its URL, is a value of the object.
    pub(crate) fn unannounced(
        &self,
        item: &str,
        is_attribute: impl Fn(&str, &str) -> bool,
    ) -> Option<Task> {
        if let Some(urls) = self.google_operation(item) {
            return Some(Task {
                place: Some("name".to_owned()),
                ..Task::new(self.declared.len() + GOOGLE, urls)
            });
        }
        let mut links = self.links();
        links.retain(|(place, url)| !is_item(url, item) && !is_attribute(place, url));
        let (place, url) = links
            .into_iter()
            .find(|(place, url)| self.is_link_to_task(place, url, item))?;
        Some(Task {
            // Without a 202, `/status/7` may be a page about the object.
            is_guess: self.accepted.response.status != 202 && url.contains("status"),
            ..self.built_in(LINKED, place, url)
        })
    }

    /// The URLs of a body that is an operation under Google's guidelines. Its name, such as `projects/7/operations/9`, is
    /// relative to the API's root, and never to the request.
    fn google_operation(&self, item: &str) -> Option<Vec<String>> {
        let body = self.body.as_ref()?;
        let name = body.get("name")?.as_str()?;
        let has_operations = |path: &str| path.split('/').any(|segment| segment == "operations");
        let is_named =
            is_relative(name) && has_operations(name.rsplit_once('/')?.0) && !has_operations(item);
        (is_named && is_google_shaped(body)).then(|| self.below_root(name))
    }

    /// The `Location`, and the URLs in properties that are named like links or tasks. Each has its place.
    fn links(&self) -> Vec<(String, String)> {
        let location = self.accepted.response.location.clone();
        let mut links = Vec::from_iter(location.map(|url| (LOCATION.to_owned(), url)));
        for (name, value) in self.body.iter().filter_map(Json::as_object).flatten() {
            let lower = name.to_lowercase();
            let is_link = matches!(lower.as_str(), "href" | "location" | "self" | "selflink")
                || TASK_COLLECTIONS.iter().any(|word| lower.starts_with(word));
            let inner = ["href", "url"]
                .into_iter()
                .find_map(|inner| Some((format!("{name}.{inner}"), value.get(inner)?)));
            let (place, url) = inner.unwrap_or((name.clone(), value));
            if let Some(url) = url.as_str().filter(|url| is_link && !is_relative(url)) {
                links.push((place, url.to_owned()));
            }
        }
        links
    }

    fn is_link_to_task(&self, place: &str, url: &str, item: &str) -> bool {
        let (response, request) = (
            &self.accepted.response,
            self.accepted.path.trim_end_matches('/'),
        );
        let target = url
            .split('?')
            .next()
            .unwrap_or_default()
            .trim_end_matches('/');
        let is_named = is_named_like_task(url, item);
        if response.status == 202 {
            // The `Location` of a 202 is a status monitor under any name (RFC 9110, 15.3.3).
            let is_monitor = place == LOCATION && !target.ends_with(request);
            return is_named || self.is_strict && is_monitor;
        }
        // `POST /boxes/1/jobs` has made `/boxes/1/jobs/7`.
        let is_made = target
            .rsplit_once('/')
            .is_some_and(|(parent, _)| parent.ends_with(request));
        is_named && !is_made && (self.is_strict || response.is_see_other)
    }

    fn built_in(&self, index: usize, place: String, url: String) -> Task {
        Task {
            place: Some(place),
            ..Task::new(self.declared.len() + index, self.readings(url))
        }
    }

    /// The URLs that `url` may mean, the likeliest first. A relative one is resolved against the request (RFC 3986), but
    /// some APIs mean their root, which is the first reading without the safeguard. `./` stands for the endpoint.
    fn readings(&self, url: String) -> Vec<String> {
        if !is_relative(&url) {
            return vec![url];
        }
        let request = self.accepted.path.as_str();
        let from_request = match url.starts_with('?') {
            true => format!(".{request}{url}"),
            false => format!(".{}/{url}", request.rsplit_once('/').unwrap_or_default().0),
        };
        let mut all = self.below_root(&url);
        all.reverse();
        all.insert(if self.is_strict { 0 } else { 1 }, from_request);
        unique(all)
    }

    /// `url` below the version with which the request's path starts, if any, and below the endpoint.
    fn below_root(&self, url: &str) -> Vec<String> {
        let is_version = |segment: &&str| {
            let number = segment.strip_prefix('v').unwrap_or_default();
            number.starts_with(|sign: char| sign.is_ascii_digit())
        };
        let version = path::segments(&self.accepted.path)
            .next()
            .filter(is_version);
        let versioned = version.map(|version| format!("./{version}/{url}"));
        unique(versioned.into_iter().chain([format!("./{url}")]))
    }
}

const LOCATION: &str = "header:Location";

fn is_google_shaped(body: &Json) -> bool {
    let mut members = body.as_object().into_iter().flatten();
    members.all(|(name, _)| is_listed(name, "name metadata done error response"))
}

fn is_relative(url: &str) -> bool {
    !url.starts_with('/') && !url.contains("://")
}

fn unique(urls: impl IntoIterator<Item = String>) -> Vec<String> {
    let mut all = Vec::from_iter(urls);
    all.dedup();
    all
}
