//! Lets all objects that a refresh does not find share one *walk* (a read of all pages) of their list.
//!
//! The shared result only shows that an id is absent. An object whose id resembles a listed one walks the list itself.

use crate::declaration::Resource;
use crate::exchange::Exchange;
use crate::exchange::origin::Wording;
use crate::resource::lookup::in_list::{self, Listed, Seen};
use crate::wire::request::argument;
use std::collections::{HashMap, HashSet};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::{Arc, Mutex, PoisonError};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tokio::sync::{Mutex as AsyncMutex, MutexGuard as AsyncMutexGuard};

/// The walks by a hash of the resource type and the list request.
#[derive(Default)]
struct Walks(Mutex<HashMap<u64, Arc<SharedWalk>>>);

#[derive(Default)]
pub(crate) struct SharedWalk {
    /// Held during the first walk, so that other reads wait for it.
    progress: AsyncMutex<Progress>,
    /// The last not-found response for an unlisted object that was verified to come from the API.
    proven: AsyncMutex<Option<Wording>>,
    /// Held by the one read that polls for a new object.
    pub polling: AsyncMutex<()>,
}

#[derive(Default)]
enum Progress {
    #[default]
    NotWalked,
    /// The digests of the ids on all pages, with `None` for an element without one.
    Walked(HashSet<Option<u64>>, Seen),
    Failed,
}

impl SharedWalk {
    /// Locks the last 404 known to come from the API, if `id` is not listed. Other reads wait while the caller checks
    /// one.
    pub(crate) async fn proof_for(
        &self,
        id: &Value,
    ) -> Option<AsyncMutexGuard<'_, Option<Wording>>> {
        let is_unlisted = match &*self.progress.lock().await {
            Progress::Walked(ids, _) => !ids.contains(&digest(id)) && !ids.contains(&None),
            Progress::NotWalked | Progress::Failed => false,
        };
        match is_unlisted {
            true => Some(self.proven.lock().await),
            false => None,
        }
    }
}

/// The shared walk of the list that would contain `known`. It is valid until the next create, update or delete.
pub(super) fn shared_walk(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Arc<SharedWalk> {
    let request = |list| {
        exchange.request(
            list,
            &in_list::without_filters(declaration, list, known),
            None,
        )
    };
    let Some(Ok(request)) = in_list::collection(declaration).map(request) else {
        return Arc::default();
    };
    let mut digest = DefaultHasher::new();
    (declaration.type_name, &request.path, &request.query).hash(&mut digest);
    (&request.headers, &request.body).hash(&mut digest);
    let walks = exchange.client.until_change.get::<Walks>();
    let mut all = walks.0.lock().unwrap_or_else(PoisonError::into_inner);
    all.entry(digest.finish()).or_default().clone()
}

/// Whether the list has the object, using the `shared` walk if that can decide it. Sets `found` to its element.
pub(super) async fn listed_in(
    declaration: &'static Resource,
    shared: &SharedWalk,
    exchange: &Exchange<'_>,
    known: &Value,
    found: &mut Option<Json>,
) -> Listed {
    let Some((_, id)) = in_list::listed_id(declaration, known) else {
        return Listed::Unknown;
    };
    let mut progress = tokio::select! {
        progress = shared.progress.lock() => progress,
        () = exchange.context.cancelled() => return Listed::Unknown,
    };
    match &*progress {
        Progress::Walked(ids, seen) if !ids.contains(&digest(id)) => match seen {
            Seen::AllElements if !ids.contains(&None) => Listed::No,
            _ => Listed::Unknown,
        },
        Progress::Walked(..) | Progress::Failed => {
            drop(progress);
            in_list::walk_list(declaration, exchange, known, found, |_| {})
                .await
                .0
        }
        Progress::NotWalked => {
            let mut ids = HashSet::new();
            let walk = in_list::walk_list(declaration, exchange, known, found, |id| {
                _ = ids.insert(digest(id))
            });
            let (listed, seen) = walk.await;
            *progress = match (listed, seen) {
                (Listed::Yes, _) => Progress::NotWalked,
                (_, Seen::Part) => Progress::Failed,
                _ => Progress::Walked(ids, seen),
            };
            listed
        }
    }
}

/// Hashes an id, ignoring case, whitespace and a trailing `.` or `/`.
fn digest(id: &Value) -> Option<u64> {
    let text = argument(id).or_else(|| (!id.is_null()).then(String::new))?;
    let mut digest = DefaultHasher::new();
    let text = text.to_lowercase().replace(char::is_whitespace, "");
    text.trim_end_matches(['.', '/']).hash(&mut digest);
    Some(digest.finish())
}
