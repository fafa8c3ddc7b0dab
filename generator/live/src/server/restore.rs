//! Restores a singleton after the live test: writes back by raw requests all that it returned before, including
//! properties that the provider does not know.

use super::{Exchange, Object, Server};
use crate::body::{self, members, normalised};
use serde_json::{Map, Value as Json};
use std::collections::BTreeSet;
use std::time::Duration;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::stamp::changes_with_writes;
use tokio::time::{Instant, sleep};

/// How long an accepted write may take to show.
const SETTLING: Duration = Duration::from_secs(5);
const POLL: Duration = Duration::from_millis(200);

/// A singleton before the run changed it.
#[derive(Clone, Debug)]
pub struct Original {
    body: Json,
    /// The properties that change without a write, such as a clock.
    volatile: BTreeSet<String>,
}

impl Original {
    /// Takes two consecutive reads, whose differences are the volatile properties.
    pub fn new(first: &Json, second: Json) -> Self {
        Self {
            volatile: differences(first, &second, "").into_iter().collect(),
            body: second,
        }
    }

    /// Disregards the numbers that the test's writes have raised, and that a write of the original raises again.
    fn note_counters(&mut self, before: &Json, after: &Json) {
        let mut counters = self.lost(after);
        counters.retain(|pointer| {
            let [first, second, third] = [&self.body, before, after]
                .map(|read| body::text(read.pointer(pointer)?)?.parse::<u64>().ok());
            first.is_some() && first < second && second < third
        });
        self.volatile.extend(counters);
    }

    /// The JSON pointers at which `now` has another value.
    fn lost(&self, now: &Json) -> Vec<String> {
        let mut all = differences(&self.body, now, "");
        all.retain(|pointer| {
            !self.volatile.contains(pointer) && !pointer.split('/').any(changes_with_writes)
        });
        all
    }
}

/// What to send for a property that the original lacks.
#[derive(Clone, Copy)]
enum Added {
    Null,
    Omitted,
    Empty,
}

impl Server {
    /// Tries several request bodies until a read shows the original values.
    ///
    /// # Errors
    /// Which values are lost.
    pub(super) async fn restore(&self, index: usize) -> Result<(), String> {
        let object = self.object(index);
        let unverified = "it existed before, and its values may not have been restored";
        let mut original = object.original.clone().ok_or(unverified)?;
        let mut now = self.current(&object).await.ok_or(unverified)?;
        // A server may reject its read-only properties, so the second round sends only those that are needed.
        let mut wanted = BTreeSet::new();
        let ways = [true, false].map(|is_whole| {
            [Added::Null, Added::Omitted, Added::Empty].map(|added| (is_whole, added))
        });
        for (is_whole, added) in ways.into_iter().flatten() {
            for template in object.history.accepted.iter().chain(&object.creation) {
                let lost = original.lost(&now.body);
                if lost.is_empty() {
                    return Ok(());
                }
                wanted.extend(lost);
                let wanted = (!is_whole).then_some(&wanted);
                if let Some(body) =
                    write_back(&original.body, &now.body, &template.sent, wanted, added)
                {
                    let after = self
                        .write(&object, template, &body, &now)
                        .await
                        .ok_or(unverified)?;
                    original.note_counters(&now.body, &after.body);
                    now = after;
                }
            }
        }
        let describe = |pointer: &String| {
            let before = original.body.pointer(pointer).unwrap_or(&Json::Null);
            let shown = match pointer.split('/').any(|name| self.is_hidden(name, before)) {
                true => super::MASK.to_owned(),
                false => self.show(before),
            };
            format!(
                "`{}` was {shown}",
                pointer.trim_start_matches('/').replace('/', ".")
            )
        };
        let lost: Vec<_> = original.lost(&now.body).iter().map(describe).collect();
        match lost.is_empty() {
            true => Ok(()),
            false => Err(format!(
                "it existed before, and could not be restored: {}",
                lost.join(", ")
            )),
        }
    }

    async fn current(&self, object: &Object) -> Option<Exchange> {
        let read = self.read_raw(object, &object.parents).await;
        read.filter(Exchange::is_success)
    }

    /// Sends `body` with the method, URL and headers of `template`, and reads the result.
    async fn write(
        &self,
        object: &Object,
        template: &Exchange,
        body: &Json,
        now: &Exchange,
    ) -> Option<Exchange> {
        let mut request = template.request.clone();
        request.body = body.to_string().into();
        request
            .headers
            .retain(|(name, _)| !name.contains("idempotency") && name != "if-none-match");
        for (_, version) in request
            .headers
            .iter_mut()
            .filter(|(name, _)| name == "if-match")
        {
            now.header("etag").unwrap_or("*").clone_into(version);
        }
        let is_queued = self.send(&request).await.is_ok_and(|one| one.status == 202);
        let deadline = Instant::now() + SETTLING;
        loop {
            let after = self.current(object).await?;
            if !is_queued || after.body != now.body || Instant::now() >= deadline {
                return Some(after);
            }
            sleep(POLL).await;
        }
    }
}

/// Builds a body in the shape of `template`, a write that the server has seen, with the original's values: all of them,
/// or only those that `template` has and those at the pointers `wanted`.
fn write_back(
    original: &Json,
    now: &Json,
    template: &Json,
    wanted: Option<&BTreeSet<String>>,
    added: Added,
) -> Option<Json> {
    if !original.is_object() {
        return Some(original.clone());
    }
    let (read_at, sent_at) =
        common_object(now, template).or_else(|| common_object(original, template))?;
    let mut values = restoring(
        original.pointer(&read_at).unwrap_or(&Json::Null),
        now.pointer(&read_at)?,
        added,
    );
    let is_wanted = |name: &String| {
        let pointer = read_at.clone() + &gen_search::tree::pointer(&[name]);
        let is_below = |one: &String| super::route::is_below(one, &pointer);
        template
            .pointer(&sent_at)
            .is_some_and(|sent| sent.get(name).is_some())
            || wanted.is_none_or(|all| all.iter().any(is_below))
    };
    values.retain(|name, _| is_wanted(name));
    let mut body = template.clone();
    *body.pointer_mut(&sent_at)? = Json::Object(values);
    Some(body)
}

/// The pointers to the objects of a response and a request that share the most properties.
fn common_object(read: &Json, sent: &Json) -> Option<(String, String)> {
    let objects = |body| {
        let inner = members(body).into_iter().filter(|one| one.keys.len() <= 2);
        let all = [(String::new(), body)]
            .into_iter()
            .chain(inner.map(|one| (one.pointer(), one.value)));
        Vec::from_iter(all.filter_map(|(pointer, value)| Some((pointer, value.as_object()?))))
    };
    let (read, sent) = (objects(read), objects(sent));
    let pairs = read
        .iter()
        .flat_map(|read| sent.iter().map(move |sent| (read, sent)));
    let best = pairs.min_by_key(|(read, sent)| {
        let is_shared = sent.1.keys().any(|key| read.1.contains_key(key));
        (!is_shared, read.0.len() + sent.0.len())
    })?;
    Some((best.0.0.clone(), best.1.0.clone()))
}

/// The properties that turn `now` into `original`.
fn restoring(original: &Json, now: &Json, added: Added) -> Map<String, Json> {
    let names = [original, now]
        .into_iter()
        .filter_map(Json::as_object)
        .flat_map(Map::keys);
    let value = |name: &String| match (original.get(name), &now[name]) {
        (_, current) if changes_with_writes(name) => {
            Some(current.clone()).filter(|one| !one.is_null())
        }
        // Writing a mask back would replace the secret.
        (Some(Json::String(text)), _) if is_mask(text) => None,
        (Some(before @ Json::Object(_)), current) => Some(restoring(before, current, added).into()),
        (Some(before), current) if !before.is_null() || current.is_null() => Some(before.clone()),
        (_, current) => match added {
            Added::Null => Some(Json::Null),
            Added::Omitted => None,
            Added::Empty => Some(emptied(current)),
        },
    };
    names
        .filter_map(|name| Some((name.clone(), value(name)?)))
        .into_map()
}

fn emptied(value: &Json) -> Json {
    match value {
        Json::Null => Json::Null,
        Json::Bool(_) => false.into(),
        Json::Number(_) => 0.into(),
        Json::String(_) => "".into(),
        Json::Array(_) => Json::Array(Vec::new()),
        Json::Object(_) => Json::Object(Map::new()),
    }
}

/// A missing property equals an empty one.
fn differences(before: &Json, after: &Json, at: &str) -> Vec<String> {
    match (before, after) {
        (Json::Object(old), Json::Object(new)) => {
            let names: BTreeSet<_> = old.keys().chain(new.keys()).collect();
            let below = |name: &String| {
                differences(
                    &before[name],
                    &after[name],
                    &(at.to_owned() + &gen_search::tree::pointer(&[name])),
                )
            };
            names.into_iter().flat_map(below).collect()
        }
        _ if before == after || body::is_empty(before) && body::is_empty(after) => Vec::new(),
        _ => vec![at.to_owned()],
    }
}

fn is_mask(text: &str) -> bool {
    text.contains("***") || text.contains("•••") || normalised(text).contains("redacted")
}
