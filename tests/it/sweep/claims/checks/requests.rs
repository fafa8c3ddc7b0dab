//! The phrases about one request, and about what it does not send. They concern its first attempt, as repairs may follow.

use super::{Claim, Meaning, Verdict, each};
use crate::sweep::claims::history::{Exchange, Step};
use crate::sweep::claims::sheet::Row;
use crate::sweep::claims::values::{at, find, scalars};
use serde_json::Value as Json;

pub(super) const REQUEST: &[Meaning] = &[
    ("none", has_no_update),
    ("sends % inside %", sends),
    ("sends %", sends),
    ("writes the parent back %", keeps_the_parent),
    ("reads first", reads_first),
    ("a `then` request may read first", has_no_update),
    ("may read first", is_sent),
    ("as %", |claim| {
        each_request(claim, |sent| {
            sent.request.header("content-type") == claim.parts[0]
        })
    }),
    ("query %", |claim| has_parameters(claim, "query")),
    ("header %", |claim| has_parameters(claim, "header")),
    ("cookie %", |claim| has_parameters(claim, "cookie")),
    ("always with %", |claim| {
        each(requests(claim), |(step, sent)| {
            has_all(claim, step, sent, claim.parts[0])
        })
    }),
    ("with If-Match", |claim| {
        each_request(claim, |sent| !sent.request.header("if-match").is_empty())
    }),
    ("with an update mask", |claim| {
        each_request(claim, |sent| sent.request.query("fields").is_some())
    }),
    ("with the last %", has_version),
    ("at most % of them in a request", is_limited),
    ("reads the response at %", |claim| {
        each_request(claim, |sent| {
            sent.response.is_null() || sent.response.pointer(claim.parts[0]).is_some()
        })
    }),
    ("reads one page", |claim| {
        Some(claim.history.refresh.exchanges.len() == 1)
    }),
    ("takes the element whose % is {%}", |claim| {
        let refresh = &claim.history.refresh;
        Some(refresh.stored[1][claim.parts[0]] == refresh.states[1][claim.parts[1]])
    }),
    ("GET /%", is_sent),
    ("POST /%", is_sent),
    ("PUT /%", is_sent),
    ("PATCH /%", is_sent),
    ("DELETE /%", is_sent),
];

pub(super) const UNSENT: &[Meaning] = &[
    ("property % beside %", lacks_property),
    ("property %", lacks_property),
    ("except as it was read", is_sent_back),
    ("header %", |claim| lacks_parameter(claim, "header")),
    ("query %", |claim| lacks_parameter(claim, "query")),
    ("% /%", |claim| {
        each(claim.history.steps(), |step| {
            step.first(&claim.row.text).is_none()
        })
    }),
];

/// The first request of `row` in each step that has one.
pub(super) fn requests_of<'a>(claim: &Claim<'a>, row: &Row) -> Vec<(&'a Step, &'a Exchange)> {
    let steps = claim.history.occasions(&row.label).into_iter();
    steps
        .filter_map(|step| Some((step, step.first(&row.text)?)))
        .collect()
}

pub(super) fn requests<'a>(claim: &Claim<'a>) -> Vec<(&'a Step, &'a Exchange)> {
    requests_of(claim, claim.row)
}

fn each_request(claim: &Claim<'_>, holds: impl Fn(&Exchange) -> bool) -> Verdict {
    each(requests(claim), |(_, sent)| holds(sent))
}

/// The attributes' rows state when an update or a follow-up request is due.
fn is_sent(claim: &Claim<'_>) -> Verdict {
    if matches!(claim.row.label.as_str(), "update" | "then") {
        return (!requests(claim).is_empty()).then_some(true);
    }
    each(claim.history.occasions(&claim.row.label), |step| {
        let is_deleted = step.stored[1].is_null();
        step.first(&claim.row.text).is_some() && is_deleted == (claim.row.label == "destroy")
    })
}

fn has_no_update(claim: &Claim<'_>) -> Verdict {
    let writes = claim
        .history
        .occasions("update")
        .into_iter()
        .flat_map(|step| step.writes());
    each(writes, |sent| {
        claim.sheet.labelled("then").any(|row| sent.is(&row.text))
    })
}

pub(super) fn reads_first(claim: &Claim<'_>) -> Verdict {
    let steps = claim.history.occasions(&claim.row.label).into_iter();
    each(steps.filter_map(|step| step.exchanges.first()), |first| {
        !first.is_write()
    })
}

/// The arguments that their rows do not except from the request.
fn carried<'a>(claim: &Claim<'a>) -> Vec<&'a str> {
    let excepted = format!("not in the {}'s body", claim.row.label);
    let sheet = claim.sheet;
    let exceptions = [excepted.as_str(), "in neither body"];
    sheet
        .arguments()
        .filter(|address| !sheet.says_of(address, &exceptions))
        .collect()
}

fn has_value(claim: &Claim<'_>, step: &Step, sent: &Exchange, address: &str) -> bool {
    let in_body = scalars(at(&sent.body, &claim.sheet.property(address)));
    step.configured(address)[1].is_subset(&in_body)
}

/// Whether the body has the attributes that `names` lists, as far as the rows of their members allow.
fn has_all(claim: &Claim<'_>, step: &Step, sent: &Exchange, names: &str) -> bool {
    let names = Vec::from_iter(names.split([',', ' ', '{', '}']));
    claim.sheet.arguments().all(|address| {
        let chain = claim.sheet.chain(address);
        let is_excepted = chain[1..]
            .iter()
            .any(|row| row.says(&["not in the %'s body", "in neither body"]));
        !names.contains(&chain[0].subject.as_str())
            || is_excepted
            || claim.sheet.says_of(address, &["write-only"])
            || has_value(claim, step, sent, address)
    })
}

fn has_only_changes(claim: &Claim<'_>, step: &Step, sent: &Exchange) -> bool {
    let always = claim
        .row
        .parts("always with %")
        .unwrap_or_default()
        .concat();
    carried(claim).into_iter().all(|address| {
        let is_repeatable = address.contains('.')
            || always.contains(address)
            || claim.sheet.says_of(address, &["write-only"]);
        let in_body = scalars(at(&sent.body, &claim.sheet.property(address)));
        is_repeatable || step.changes(address) || in_body.is_disjoint(&step.configured(address)[1])
    })
}

fn sends(claim: &Claim<'_>) -> Verdict {
    each(requests(claim), |(step, sent)| {
        let is_full = || {
            carried(claim)
                .into_iter()
                .all(|address| has_value(claim, step, sent, address))
        };
        let is_wrapped = claim.parts[1..]
            .iter()
            .all(|envelope| sent.body[envelope.trim_start_matches('/')].is_object());
        let has_content = match claim.parts[0] {
            "all arguments" => is_full(),
            "the changed arguments" => has_only_changes(claim, step, sent),
            "the changes as a JSON Patch" => {
                sent.body.is_array() && has_only_changes(claim, step, sent)
            }
            "the object as it was read, with the changes" => {
                is_full() && !find(&sent.body, "id").is_empty()
            }
            template if template.starts_with('{') => {
                fits(template, &sent.body) && has_all(claim, step, sent, template)
            }
            names => {
                let are_known = names
                    .split(", ")
                    .all(|name| !claim.sheet.chain(name).is_empty());
                are_known && has_all(claim, step, sent, names)
            }
        };
        is_wrapped && has_content
    })
}

fn fits(template: &str, body: &Json) -> bool {
    let template: Json = serde_json::from_str(template).unwrap();
    let mut members = body.as_object().into_iter().flatten();
    members.all(|(name, _)| template.get(name).is_some())
}

fn keeps_the_parent(claim: &Claim<'_>) -> Verdict {
    let elements = if claim.parts[0] == "without the element" {
        1
    } else {
        2
    };
    each_request(claim, |sent| {
        sent.body["foreignTitle"] == "theirs"
            && sent.body["widgets"].as_array().map(Vec::len) == Some(elements)
    })
}

fn has_version(claim: &Claim<'_>) -> Verdict {
    let name = claim.parts[0];
    each(requests(claim), |(step, sent)| {
        find(&sent.body, name) == [&step.states[0][name]]
    })
}

fn is_limited(claim: &Claim<'_>) -> Verdict {
    let most: usize = claim.parts[0].parse().unwrap();
    each_request(claim, |sent| {
        let object = sent.body.get("widget").unwrap_or(&sent.body).as_object();
        object.is_some_and(|members| members.len() <= most)
    })
}

fn parameter(sent: &Exchange, location: &str, name: &str) -> String {
    match location {
        "query" => sent.request.query(name).unwrap_or_default(),
        "header" => sent.request.header(&name.to_lowercase()).to_owned(),
        _ => sent
            .request
            .header("cookie")
            .replace(&format!("{name}="), ""),
    }
}

fn has_parameters(claim: &Claim<'_>, location: &str) -> Verdict {
    each_request(claim, |sent| {
        let mut pairs = claim.parts[0].split(", ").map(|pair| pair.split_once('='));
        pairs.all(|pair| pair.is_some_and(|(name, value)| parameter(sent, location, name) == value))
    })
}

/// Those of the row to which an `unsent` row belongs.
fn requests_above<'a>(claim: &Claim<'a>) -> Vec<(&'a Step, &'a Exchange)> {
    let mut rows = claim.sheet.rows.iter();
    let row = rows.find(|row| claim.row.subject.starts_with(&format!("{} ", row.key())));
    requests_of(claim, row.expect("a request's row"))
}

fn lacks_parameter(claim: &Claim<'_>, location: &str) -> Verdict {
    each(requests_above(claim), |(_, sent)| {
        parameter(sent, location, claim.parts[0]).is_empty()
    })
}

fn lacks_property(claim: &Claim<'_>) -> Verdict {
    if claim.row.says(&["except %"]) {
        return None;
    }
    each(requests_above(claim), |(_, sent)| {
        find(&sent.body, claim.parts[0]).is_empty()
    })
}

fn is_sent_back(claim: &Claim<'_>) -> Verdict {
    let name = claim.row.parts("property %")?[0];
    each(requests_above(claim), |(step, sent)| {
        find(&sent.body, name) == find(&step.stored[0], name)
    })
}
