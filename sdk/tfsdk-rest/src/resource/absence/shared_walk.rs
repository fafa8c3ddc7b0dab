//! Lets all objects that a refresh does not find share one *walk* (a read of all pages) of their list. If 500 drinks were
//! deleted outside Terraform, the first 404 walks `GET /drinks` and keeps digests of its ids, and the other 499 consult those.
//!
//! The digests ignore case and spacing, so they can only show that an id is absent. An object whose digest is among them
//! walks the list itself.

use crate::declaration::Resource;
use crate::exchange::Exchange;
use crate::exchange::origin::Wording;
use crate::resource::lookup::in_list::{self, Listed, Listing, Seen};
use crate::wire::request::argument;
use std::collections::{HashMap, HashSet};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::{Arc, Mutex, PoisonError};
use tfsdk::Value;
use tokio::sync::{Mutex as AsyncMutex, MutexGuard as AsyncMutexGuard};

/// The walks by a hash of the resource type and the list request.
#[derive(Default)]
struct Walks(Mutex<HashMap<u64, Arc<SharedWalk>>>);

#[derive(Default)]
pub(super) struct SharedWalk {
    /// Held during the first walk, so that other reads wait for it.
    progress: AsyncMutex<Progress>,
    /// The last not-found response for an unlisted object that was verified to come from the API.
    verified_404: AsyncMutex<Option<Wording>>,
    /// Held by the one read that polls for a new object.
    pub polling: AsyncMutex<()>,
}

#[derive(Default)]
enum Progress {
    #[default]
    NotWalked,
    Walked {
        /// The digests of the ids on all pages, with `None` for an element without one.
        ids: HashSet<Option<u64>>,
        seen: Seen,
    },
    /// The first walk did not reach the end of the list, so each object walks it for itself.
    Failed,
}

impl SharedWalk {
    /// The shared walk of the list that would contain `known`. It is valid until the next create, update or delete.
    pub(super) fn of(
        declaration: &'static Resource,
        exchange: &Exchange<'_>,
        known: &Value,
    ) -> Arc<Self> {
        let Some(list) = in_list::collection(declaration) else {
            return Arc::default();
        };
        let arguments = in_list::without_filters(declaration, list, known);
        let Ok(request) = exchange.request(list, &arguments, None) else {
            return Arc::default();
        };
        let mut key = DefaultHasher::new();
        (declaration.type_name, &request.path, &request.query).hash(&mut key);
        (&request.headers, &request.body).hash(&mut key);
        let walks = exchange.client.until_change.get::<Walks>();
        let mut walks = walks.0.lock().unwrap_or_else(PoisonError::into_inner);
        walks.entry(key.finish()).or_default().clone()
    }

    /// Whether the list has the object. Sends requests only if an earlier walk cannot decide that.
    pub(super) async fn listing(
        &self,
        declaration: &'static Resource,
        exchange: &Exchange<'_>,
        known: &Value,
    ) -> Listing {
        let Some((_, id)) = in_list::listed_id(declaration, known) else {
            return Listing::without_element(Listed::Unknown);
        };
        let mut progress = tokio::select! {
            progress = self.progress.lock() => progress,
            () = exchange.context.cancelled() => return Listing::without_element(Listed::Unknown),
        };
        match &*progress {
            Progress::Walked { ids, seen } if !ids.contains(&digest(id)) => {
                // An element without an id, or one that has moved between two pages, could be this object.
                let has_all_ids = *seen == Seen::AllElements && !ids.contains(&None);
                Listing::without_element(if has_all_ids {
                    Listed::No
                } else {
                    Listed::Unknown
                })
            }
            Progress::Walked { .. } | Progress::Failed => {
                // This walk is not shared, so the others need not wait for it.
                drop(progress);
                let (listing, _) = in_list::walk_list(declaration, exchange, known, |_| {}).await;
                listing
            }
            Progress::NotWalked => {
                let mut ids = HashSet::new();
                let collect = |id: &Value| _ = ids.insert(digest(id));
                let (listing, seen) =
                    in_list::walk_list(declaration, exchange, known, collect).await;
                *progress = match (listing.listed, seen) {
                    // The walk has stopped at this object, so the next one starts again.
                    (Listed::Yes, _) => Progress::NotWalked,
                    (_, Seen::Part) => Progress::Failed,
                    _ => Progress::Walked { ids, seen },
                };
                listing
            }
        }
    }

    /// Whether the list was read to its last page, so that the client has access to it.
    pub(super) async fn has_read_list(&self) -> bool {
        matches!(*self.progress.lock().await, Progress::Walked { .. })
    }

    /// Locks the wording of the last 404 known to come from the API, so that other reads wait while the caller checks
    /// one. `None` unless the walk has shown that the object is not listed.
    pub(super) async fn verified_404(
        &self,
        declaration: &'static Resource,
        known: &Value,
    ) -> Option<AsyncMutexGuard<'_, Option<Wording>>> {
        let (_, id) = in_list::listed_id(declaration, known)?;
        let is_unlisted = match &*self.progress.lock().await {
            Progress::Walked { ids, .. } => !ids.contains(&digest(id)) && !ids.contains(&None),
            Progress::NotWalked | Progress::Failed => false,
        };
        if !is_unlisted {
            return None;
        }
        Some(self.verified_404.lock().await)
    }
}

/// Hashes an id, ignoring case, whitespace and a trailing `.` or `/`. `None` for null.
fn digest(id: &Value) -> Option<u64> {
    if id.is_null() {
        return None;
    }
    let text = argument(id).unwrap_or_default();
    let mut digest = DefaultHasher::new();
    let text = text.to_lowercase().replace(char::is_whitespace, "");
    text.trim_end_matches(['.', '/']).hash(&mut digest);
    Some(digest.finish())
}
