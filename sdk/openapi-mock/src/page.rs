//! Paginates the mock's lists by page number, offset, cursor or last id, recognising parameters by their names.

use crate::codec;
use crate::request::Request;
use crate::respond::{self, Reply};
use crate::schema::{Schema, elements};
use crate::store::Entry;
use crate::words::among;
use serde_json::{Value, json};

const SIZE: &str = "limit perpage pagesize size maxresults top pagelimit";
const NUMBER: &str = "page pagenumber";
const OFFSET: &str = "offset skip start startat pageoffset";
const CURSOR: &str = "cursor pagetoken nexttoken continue continuationtoken marker after startingafter pagecursor pageafter";
const NEXT_CURSOR: &str = "nextcursor nextpagetoken nexttoken cursor continue continuationtoken nextmarker after endcursor";
const CONTAINERS: &str =
    "meta metadata links pages pagination paging resultinfo pageinfo cursors responsemetadata";
const DEFAULT_SIZE: usize = 100;

/// Keeps the entries that have the value of each query parameter that is named like a field, and not `is_exempt`.
pub fn filter(request: &Request, entries: &mut Vec<Entry>, is_exempt: impl Fn(&str) -> bool) {
    let filters = request.query.iter();
    for (name, wanted) in filters.filter(|(name, _)| !is_parameter(name) && !is_exempt(name)) {
        entries.retain(|entry| codec::text(&entry.value[name]).is_none_or(|own| own == *wanted));
    }
}

fn is_parameter(name: &str) -> bool {
    [SIZE, NUMBER, OFFSET, CURSOR]
        .iter()
        .any(|words| among(name, words))
}

struct Page {
    number: usize,
    size: usize,
    total: usize,
    uses_cursor: bool,
    last_id: Value,
    /// The parameter value and URL of the next page.
    next: Option<(String, String)>,
}

/// Responds with the requested page of `entries`. `path` leads to the array in the response's `schema`.
pub fn list(request: &Request, schema: &Schema, path: &[&str], entries: &[Entry]) -> Reply {
    let declared = |words| {
        elements(&request.route.operation["parameters"])
            .iter()
            .filter_map(|parameter| parameter["name"].as_str())
            .find(|name| among(name, words))
    };
    let given = |words| {
        request
            .query
            .iter()
            .find(|(name, _)| among(name, words))
            .map(|(_, value)| value.as_str())
    };
    let count = |words| {
        given(words)?
            .parse::<u32>()
            .ok()
            .map(|count| count as usize)
    };
    let default = |words| {
        request
            .document
            .schema(&request.route.parameter(declared(words)?)["schema"])
            .get("default")
            .as_u64()
            .map(|count| count as usize)
    };
    let styles = [CURSOR, NUMBER, OFFSET]
        .into_iter()
        .filter_map(|style| Some((style, declared(style)?)));
    let style = styles.min_by_key(|(style, _)| given(style).is_none());
    let total = entries.len();
    let size = count(SIZE)
        .or(default(SIZE))
        .filter(|size| *size > 0)
        .unwrap_or(if style.is_some() {
            DEFAULT_SIZE
        } else {
            total.max(1)
        });
    let first = default(NUMBER).unwrap_or(1).min(1);
    let after = given(CURSOR).and_then(|cursor| match cursor.strip_prefix("cursor-") {
        Some(offset) => offset.parse().ok(),
        None => Some(
            entries
                .iter()
                .position(|entry| codec::text(&entry.value["id"]).as_deref() == Some(cursor))?
                + 1,
        ),
    });
    let number = count(NUMBER).unwrap_or(first).max(first);
    let start = after
        .or(count(OFFSET))
        .unwrap_or((number - first).saturating_mul(size))
        .min(total);
    let end = start.saturating_add(size).min(total);
    let next = style.filter(|_| end < total).map(|(style, name)| {
        let value = match style {
            CURSOR => format!("cursor-{end}"),
            NUMBER => (number + 1).to_string(),
            _ => end.to_string(),
        };
        (value.clone(), url_with(request, name, value))
    });
    let entries = &entries[start..end];
    let last_id = entries
        .last()
        .map(|entry| entry.value["id"].clone())
        .unwrap_or_default();
    let page = Page {
        number,
        size,
        total,
        uses_cursor: declared(CURSOR).is_some(),
        last_id,
        next,
    };

    let element = schema.at(path).items();
    let shown = entries
        .iter()
        .map(|entry| respond::view(&element, entry, &request.faults));
    let mut body = respond::wrap(
        schema,
        path,
        if request.faults.reorder {
            shown.rev().collect()
        } else {
            shown.collect()
        },
    );
    page.describe(schema, &mut body, 2);
    let reply = respond::success(request, request.route.success(false).0, body)
        .with("x-total-count", total.to_string());
    match page.next {
        Some((_, url)) => reply.with("link", format!("<{url}>; rel=\"next\"")),
        None => reply,
    }
}

fn url_with(request: &Request, name: &str, value: String) -> String {
    let pairs = request
        .query
        .iter()
        .filter(|(key, _)| key != name)
        .cloned()
        .chain([(name.to_owned(), value)]);
    let query: Vec<_> = pairs
        .map(|(key, value)| format!("{}={}", codec::encode(&key), codec::encode(&value)))
        .collect();
    format!(
        "{}?{}",
        request.url(request.head.uri.path()),
        query.join("&")
    )
}

impl Page {
    /// Sets the paging fields that the schema has, down to `depth` levels below.
    fn describe(&self, schema: &Schema, body: &mut Value, depth: usize) {
        let Some(body) = body.as_object_mut() else {
            return;
        };
        for name in schema.names() {
            let property = schema.property(name);
            if depth > 0
                && property.kind() == "object"
                && (among(name, CONTAINERS) || among(name, "result data"))
            {
                self.describe(&property, body.entry(name).or_insert(json!({})), depth - 1);
            } else if let Some(value) = self.field(name, &property) {
                if property.admits(&value) {
                    body.insert(name.to_owned(), value);
                } else if let Some(required @ Value::String(_)) = body.get_mut(name) {
                    *required = json!("");
                }
            }
        }
    }

    fn field(&self, name: &str, schema: &Schema) -> Option<Value> {
        let is = |words| among(name, words);
        let (value, url) = self.next.clone().unzip();
        let is_url =
            schema.kind() == "string" && (!self.uses_cursor || schema.get("format").is_string());
        Some(match schema.kind() {
            "array" => return None,
            "object" if is("next") => json!({"href": url?}),
            _ if is(
                "total totalcount totalitems totalresults totalentries totalsize count results",
            ) =>
            {
                json!(self.total)
            }
            _ if is("pages totalpages lastpage pagecount") => {
                json!(self.total.div_ceil(self.size).max(1))
            }
            _ if is("page current currentpage") => json!(self.number),
            _ if is(SIZE) => json!(self.size),
            _ if is("hasmore more hasnext hasnextpage") => json!(url.is_some()),
            _ if is("lastid") => self.last_id.clone(),
            _ if is("nextlink nexturl nextpageurl odatanextlink") || is("next") && is_url => {
                json!(url)
            }
            _ if is(NEXT_CURSOR) || is("next nextpage nextoffset") => {
                codec::typed(schema, json!(value))
            }
            _ if is("previous prev previouspage") => Value::Null,
            _ => return None,
        })
    }
}
