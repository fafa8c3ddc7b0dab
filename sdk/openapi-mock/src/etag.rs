//! Computes the mock's entity tags, in the format that the document gives `ETag` and `If-Match`.

use crate::codec;
use crate::request::Request;
use crate::respond::{self, Reply};
use crate::sample::Sampler;
use crate::schema::{elements, members};
use crate::store::Entry;
use crate::words::among;
use serde_json::{Value, json};
use std::hash::{DefaultHasher, Hash, Hasher};

/// The tag of an object, which changes with its content.
pub fn of(request: &Request, entry: &Entry) -> String {
    let mut hasher = DefaultHasher::new();
    entry.value.hash(&mut hasher);
    let hash = hasher.finish();
    let number = hash >> 34;
    let usual = format!("\"{hash:x}\"");
    let (document, declared) = (request.document, declared(request));
    let is_valid = |tag: &String| {
        declared.iter().all(|node| {
            let schema = document.schema(node);
            let value = codec::typed(&schema, json!(tag));
            (!schema
                .get("format")
                .as_str()
                .is_some_and(crate::sample::is_uuid)
                || tag.len() == 36)
                && document.allows(node, &value)
        })
    };
    let sampled = declared.iter().filter_map(|node| {
        let schema = document.schema(node);
        codec::text(&Sampler::new(number).id(&schema, &schema))
    });
    let conventional = [
        usual.clone(),
        format!("W/{usual}"),
        format!("\"{number}\""),
        format!("W/\"{number}\""),
    ];
    let mut candidates = conventional.into_iter().chain(sampled);
    candidates.find(is_valid).unwrap_or(usual)
}

/// Adds the object's tag to a response, if the document has one.
pub fn add(request: &Request, entry: &Entry, created: bool, reply: Reply) -> Reply {
    match request.may_send_header("etag", created) || request.document.has_preconditions() {
        true => reply.with("etag", of(request, entry)),
        false => reply,
    }
}

/// Whether a read has the object's current tag.
pub fn is_unchanged(request: &Request, entry: &Entry) -> bool {
    let known = request.header("if-none-match");
    known.is_some_and(|tag| tag == of(request, entry)) && entry.pending.is_none()
}

/// The response to a write whose precondition does not hold for the stored object.
pub fn refusal(request: &Request, entry: Option<&Entry>) -> Option<Reply> {
    let etag = of(request, entry?);
    let differs = |wanted: &str| wanted != "*" && !wanted.contains(etag.trim_matches('"'));
    let fails = request.header("if-match").is_some_and(differs)
        || request.header("if-none-match") == Some("*");
    fails.then(|| respond::error(request, 412, "the precondition failed"))
}

/// The schemas of the tag in the operations on the same kind of object.
fn declared<'a>(request: &Request<'a>) -> Vec<&'a Value> {
    let stem = crate::words::stem(request.route.noun());
    let routes = request.document.routes.with_stems(&[&stem]);
    let related = routes.filter(|route| route.noun() == request.route.noun());
    let headers = related.flat_map(|route| {
        let parameters = elements(&route.operation["parameters"]).iter();
        let parameters = parameters.filter_map(|one| Some((one["name"].as_str()?, one)));
        let returned = members(&route.success(false).1["headers"]);
        parameters.chain(returned.map(|(name, header)| (name.as_str(), header)))
    });
    headers
        .filter(|(name, header)| among(name, "etag ifmatch") && header["schema"].is_object())
        .map(|(_, header)| &header["schema"])
        .collect()
}
