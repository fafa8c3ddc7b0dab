//! Caches one paginated list, so that it can replace the reads of many objects in a refresh (`refresh: list`).
//!
//! A page is requested only when a read needs it and the budget allows: each saved read pays for one page, and the
//! first reads get [`ADVANCE`] more. So the list never adds more than that many requests to a run.

use super::Exchange;
use super::elements::{Elements, Position};
use crate::declaration::Operation;
use std::collections::hash_map::Entry;
use std::collections::{HashMap, HashSet};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::Relaxed};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tokio::sync::OnceCell;

/// Terraform's default parallelism: so many reads wait for the first page.
const ADVANCE: usize = 10;

/// Counted for each element besides its text and key.
const OVERHEAD: usize = 64;

/// The lists that were read since the last write.
#[derive(Debug, Default)]
struct Lists {
    bytes: Arc<AtomicUsize>,
    types: Mutex<HashMap<&'static str, Arc<OfType>>>,
}

/// The lists of one resource type.
#[derive(Debug, Default)]
struct OfType {
    has_failed: AtomicBool,
    /// Whether the first element that was compared with its own read was equal to it.
    equals_reads: OnceCell<bool>,
    by_parent: Mutex<HashMap<String, Arc<List>>>,
}

#[derive(Debug, Default)]
struct List {
    /// The keys of the objects that reads have asked for.
    asked: Mutex<HashSet<String>>,
    saved: AtomicUsize,
    /// Held while a page is requested, so that other reads wait for it.
    pages: tokio::sync::Mutex<Pages>,
}

impl List {
    fn asked(&self) -> MutexGuard<'_, HashSet<String>> {
        self.asked.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[derive(Debug, Default)]
struct Pages {
    count: usize,
    /// `None` before the first page, and after the last.
    position: Option<Position>,
    /// JSON by key; `None` if it was taken, or if several elements have the key.
    elements: HashMap<String, Option<Box<str>>>,
}

/// One read's access to the list of its type and parent.
pub(crate) struct SharedList<'a> {
    exchange: &'a Exchange<'a>,
    operation: &'static Operation,
    arguments: Value,
    bytes: Arc<AtomicUsize>,
    of_type: Arc<OfType>,
    list: Arc<List>,
}

impl<'a> SharedList<'a> {
    /// Gets or creates the shared list. `parent` is a key for the `arguments` of its request.
    pub(crate) fn join(
        exchange: &'a Exchange<'a>,
        (type_name, parent): (&'static str, String),
        operation: &'static Operation,
        arguments: Value,
    ) -> Self {
        let lists = exchange.client.until_write.get::<Lists>();
        let of_type = entry(&lists.types, type_name);
        let list = entry(&of_type.by_parent, parent);
        Self {
            exchange,
            operation,
            arguments,
            bytes: lists.bytes.clone(),
            of_type,
            list,
        }
    }

    /// Removes and returns the element with `key`, reading more pages as the budget allows. `key_of` gives an element's
    /// key. With `None`, the caller must read the object itself.
    pub(crate) async fn take(
        &self,
        key: &str,
        key_of: impl Fn(&Json) -> Option<String>,
    ) -> Option<Json> {
        if !self.list.asked().insert(key.to_owned()) {
            // A second read of one object means a new Terraform run, as in a test, so the cache is outdated.
            self.exchange.client.until_write.discard();
            return None;
        }
        if self.list.asked().len() <= self.reads_before_listing() {
            return None;
        }
        let mut pages = self.list.pages.lock().await;
        loop {
            if self.of_type.equals_reads.get() == Some(&false) {
                return None;
            }
            if let Some(element) = pages.elements.get_mut(key) {
                let text = element.take()?;
                self.bytes.fetch_sub(text.len(), Relaxed);
                return Json::parse_bytes(text.as_bytes()).ok();
            }
            if !self.may_read_page(&pages) {
                return None;
            }
            for element in self.read_page(&mut pages).await? {
                if let Some(key) = key_of(&element) {
                    self.keep(&mut pages, key, &element);
                }
            }
        }
    }

    /// Whether an element equals the object's own read. The first caller runs `compare`; the others wait.
    pub(crate) async fn equals_reads(&self, compare: impl Future<Output = bool>) -> bool {
        *self.of_type.equals_reads.get_or_init(|| compare).await
    }

    /// Records that an element has replaced a read.
    pub(crate) fn count_saved(&self) {
        self.list.saved.fetch_add(1, Relaxed);
    }

    /// How many objects are read singly first. Listing saves nothing for one, nor for a few if it is unpaginated.
    fn reads_before_listing(&self) -> usize {
        match self.operation.pages.map(|paging| paging.pages) {
            None | Some(crate::declaration::Pages::Whole) => ADVANCE,
            Some(_) => 1,
        }
    }

    fn may_read_page(&self, pages: &Pages) -> bool {
        let advance = self.list.asked().len().min(ADVANCE);
        pages.count < advance + self.list.saved.load(Relaxed)
            && !self.of_type.has_failed.load(Relaxed)
            && self.bytes.load(Relaxed) < self.exchange.client.list_bytes()
    }

    /// The next page. If this is cancelled, the list has ended.
    async fn read_page(&self, pages: &mut Pages) -> Option<Vec<Json>> {
        let position = match pages.count {
            0 => Elements::new(self.exchange, self.operation, &self.arguments, None)
                .ok()?
                .into_position(),
            _ => pages.position.take(),
        }?;
        pages.count += 1;
        let Some((page, next)) = position.read_page(self.exchange).await else {
            self.of_type.has_failed.store(true, Relaxed);
            return None;
        };
        pages.position = next;
        Some(page)
    }

    fn keep(&self, pages: &mut Pages, key: String, element: &Json) {
        if self.bytes.load(Relaxed) >= self.exchange.client.list_bytes() {
            return;
        }
        let size = key.len() + OVERHEAD;
        match pages.elements.entry(key) {
            Entry::Occupied(mut twice) => *twice.get_mut() = None,
            Entry::Vacant(free) => {
                let text = element.to_string().into_boxed_str();
                self.bytes.fetch_add(size + text.len(), Relaxed);
                free.insert(Some(text));
            }
        }
    }
}

fn entry<K: Eq + std::hash::Hash, V: Default>(all: &Mutex<HashMap<K, Arc<V>>>, key: K) -> Arc<V> {
    let mut all = all.lock().unwrap_or_else(PoisonError::into_inner);
    all.entry(key).or_default().clone()
}
