//! Handles the mock's `GET` requests: for an item, a list or a singleton.

use crate::request::Request;
use crate::respond::{self, Reply};
use crate::route::{Verb, split};
use crate::store::{Entry, Store};
use crate::{complete, etag, page, write};
use serde_json::json;

pub fn read(request: &Request, store: &mut Store) -> Reply {
    let Request {
        document,
        route,
        path,
        ..
    } = request;
    let schema = document.body(route.success(false).1);
    let supports = |verb| document.route(verb, &route.shape).is_some();
    let is_posted =
        document.route(Verb::Post, split(&route.shape).0).is_some() && !supports(Verb::Post);
    let is_posted = is_posted || document.has_listed_item(route);
    let has_elements = document.child(route).is_some() && !store.children(path).is_empty();
    let list = document
        .list(route)
        .filter(|_| has_elements || !(route.is_item() && (is_posted || supports(Verb::Delete))))
        .filter(|_| {
            !(supports(Verb::Delete)
                && (store.deleted.contains(path) || document.is_posted_whole(&route.shape))
                && document.child(route).is_none())
        });
    if let (Some(list), None) = (list, store.key(path)) {
        let mut entries: Vec<_> = store
            .children(path)
            .iter()
            .filter_map(|key| store.read(key))
            .collect();
        page::filter(request, &mut entries, |_| false);
        return page::list(request, &schema, &list, &entries);
    }
    let key = store.find(request).unwrap_or_else(|| path.clone());
    let object = document.payload(route);
    if let Some(entry) = store.read(&key) {
        return match etag::is_unchanged(request, &entry) {
            true => Reply::new(304, None),
            false => respond::object(request, &entry, &object, false),
        };
    }
    let is_created = route.is_item() && !write::is_setting(request) || supports(Verb::Delete);
    if store.deleted.contains(&key) || is_created && !document.polls(route) {
        return respond::error(request, 404, "not found");
    }
    // A singleton that was never written shows its defaults and what its parent has.
    let parent = store
        .key(split(path).0)
        .map(|key| store.objects[&key].clone());
    let mut entry = parent.unwrap_or(Entry {
        value: json!({}),
        ..Entry::default()
    });
    complete::new_object(request, &mut entry, &object);
    entry.pending = None;
    respond::object(request, &entry, &object, false)
}
