//! One walk of a list for all the objects that a refresh does not find.
//!
//! It only answers for an id that no element resembles. Any other object gets a walk of its own.

use crate::exchange::Exchange;
use crate::exchange::origin::Wording;
use crate::resource::RestResource;
use crate::resource::in_list::Listed;
use crate::wire::request::argument;
use std::collections::{HashMap, HashSet};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::sync::{Arc, Mutex, PoisonError};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// By the digest of a type and its list's request.
#[derive(Default)]
struct Walks(Mutex<HashMap<u64, Arc<SharedWalk>>>);

#[derive(Default)]
pub(super) struct SharedWalk {
    /// Held during the first walk, so that other reads wait for it.
    progress: tokio::sync::Mutex<Progress>,
    /// The last response for a missing object that a second read has repeated.
    repeated: Mutex<Option<Wording>>,
}

#[derive(Default)]
enum Progress {
    #[default]
    NotWalked,
    /// The digests of all ids; `None` for an element without one.
    Complete(HashSet<Option<u64>>),
    Failed,
}

impl SharedWalk {
    pub(super) fn was_repeated(&self, wording: &Wording) -> bool {
        self.repeated
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .as_ref()
            == Some(wording)
    }

    pub(super) fn note_repeated(&self, wording: Wording) {
        *self.repeated.lock().unwrap_or_else(PoisonError::into_inner) = Some(wording);
    }
}

impl RestResource {
    /// The walk for the list that would have `known`, until the next create, update or delete.
    pub(super) fn shared_walk(&self, exchange: &Exchange<'_>, known: &Value) -> Arc<SharedWalk> {
        let request = self.collection().and_then(|list| {
            exchange
                .request(list, &self.without_filters(list, known), None)
                .ok()
        });
        let Some(request) = request else {
            return Arc::default();
        };
        let mut digest = DefaultHasher::new();
        (self.declaration.type_name, &request.path, &request.query).hash(&mut digest);
        (&request.headers, &request.body).hash(&mut digest);
        let walks = exchange.client.unchanged.get::<Walks>();
        let mut all = walks.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.entry(digest.finish()).or_default().clone()
    }

    /// Like [`listed`](Self::listed). `found` gets the object's element.
    pub(super) async fn listed_in(
        &self,
        shared: &SharedWalk,
        exchange: &Exchange<'_>,
        known: &Value,
        found: &mut Option<Json>,
    ) -> Listed {
        let Some(id) = self.listed_id(known) else {
            return Listed::Unknown;
        };
        let mut progress = tokio::select! {
            progress = shared.progress.lock() => progress,
            () = exchange.context.cancelled() => return Listed::Unknown,
        };
        match &*progress {
            Progress::Complete(ids) if !ids.contains(&digest(id.1)) => match ids.contains(&None) {
                true => Listed::Unknown,
                false => Listed::No,
            },
            Progress::Complete(_) | Progress::Failed => {
                drop(progress);
                self.walk_list(exchange, known, found, |_| {}).await.0
            }
            Progress::NotWalked => {
                let mut ids = HashSet::new();
                let walk = self.walk_list(exchange, known, found, |id| _ = ids.insert(digest(id)));
                let (listed, is_complete) = walk.await;
                if is_complete {
                    *progress = Progress::Complete(ids);
                } else if listed != Listed::Yes {
                    *progress = Progress::Failed;
                }
                listed
            }
        }
    }
}

/// The same for all spellings of an id.
fn digest(id: &Value) -> Option<u64> {
    let text = argument(id).or_else(|| (!id.is_null()).then(String::new))?;
    let mut digest = DefaultHasher::new();
    let text = text.to_lowercase().replace(char::is_whitespace, "");
    text.trim_end_matches(['.', '/']).hash(&mut digest);
    Some(digest.finish())
}
