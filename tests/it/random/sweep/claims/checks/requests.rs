//! The phrases about one request, and about what it does not send. They concern its first attempt, as repairs may follow.

use super::{Claim, Meaning, Verdict, each};
use crate::random::sweep::claims::history::{Exchange, Step};
use crate::random::sweep::claims::sheet::Row;
use crate::random::sweep::claims::values::{at, find, scalars};
use serde_json::Value as Json;
use tfsdk_testing::Action;

const MAY_LEAVE_OUT: &str = "may leave out arguments that do not change";

pub(super) const REQUEST: &[Meaning] = &[
    ("none: no update operation is used", has_no_update),
    ("sends the body %", sends_template),
    ("{*} stands for all other arguments", |claim| {
        each(requests(claim), |(step, sent)| is_full(claim, step, sent))
    }),
    ("{*} stands for all changed arguments", |claim| {
        each(requests(claim), |(step, sent)| {
            has_only_changes(claim, step, sent)
        })
    }),
    (
        "a placeholder takes the attribute's value, changed or not, and is left out while unset",
        fills_placeholders,
    ),
    ("sends % inside %", sends),
    ("sends %", sends),
    (MAY_LEAVE_OUT, is_sent),
    ("updates the parent object %", keeps_the_parent),
    ("reads the object first", reads_first),
    (
        "a follow-up request may read the object first",
        has_no_update,
    ),
    ("may read the object first", is_sent),
    ("checks for an existing object first", reads_first),
    ("may check for an existing object first", is_sent),
    ("encoded as %", |claim| {
        each_request(claim, |sent| {
            sent.request.header("content-type") == claim.parts[0]
        })
    }),
    ("query %", |claim| has_parameters(claim, "query")),
    ("header %", |claim| has_parameters(claim, "header")),
    ("cookie %", |claim| has_parameters(claim, "cookie")),
    ("always includes %", |claim| {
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
    (
        "includes the last known %, to detect conflicting changes",
        has_version,
    ),
    ("at most % properties per request", is_limited),
    ("takes the property % from the response", |claim| {
        // Before its first write, a part of the object may not exist yet.
        let mut requests = requests(claim);
        requests.retain(|(step, _)| claim.row.label != "then" || !step.did(Action::Create));
        each(requests, |(_, sent)| {
            sent.response.is_null() || sent.response.pointer(claim.parts[0]).is_some()
        })
    }),
    ("reads only the first page", |claim| {
        Some(claim.history.refresh.exchanges.len() == 1)
    }),
    ("picks the list element whose % is {%}", |claim| {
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
    ("property %", lacks_property),
    (
        "except that the server's current value is sent back",
        is_sent_back,
    ),
    ("header parameter %", |claim| {
        lacks_parameter(claim, "header")
    }),
    ("query parameter %", |claim| lacks_parameter(claim, "query")),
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
    let excepted = format!("not in the {} request", claim.row.label);
    let sheet = claim.sheet;
    let exceptions = [
        excepted.as_str(),
        "in the body of neither create nor update",
    ];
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
        let is_excepted = chain[1..].iter().any(|row| {
            row.says(&[
                "not in the % request",
                "in the body of neither create nor update",
            ])
        });
        let may_be_left_out = claim.row.says(&[MAY_LEAVE_OUT]) && !step.changes(&chain[0].subject);
        !names.contains(&chain[0].subject.as_str())
            || is_excepted
            || may_be_left_out
            || claim.sheet.says_of(address, &["write-only"])
            || has_value(claim, step, sent, address)
    })
}

fn has_only_changes(claim: &Claim<'_>, step: &Step, sent: &Exchange) -> bool {
    let always = claim
        .row
        .parts("always includes %")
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

fn is_full(claim: &Claim<'_>, step: &Step, sent: &Exchange) -> bool {
    let mut arguments = carried(claim).into_iter();
    arguments.all(|address| has_value(claim, step, sent, address))
}

fn sends(claim: &Claim<'_>) -> Verdict {
    each(requests(claim), |(step, sent)| {
        let is_wrapped = claim.parts[1..]
            .iter()
            .all(|envelope| sent.body[envelope.trim_start_matches('/')].is_object());
        let has_content = match claim.parts[0] {
            "all arguments" => is_full(claim, step, sent),
            "the changed arguments" => has_only_changes(claim, step, sent),
            "the changes as a JSON Patch" => {
                sent.body.is_array() && has_only_changes(claim, step, sent)
            }
            "the object as it was read, with the changes" => {
                is_full(claim, step, sent) && !find(&sent.body, "id").is_empty()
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

/// The body has the template's constants, and no property that the template lacks.
fn sends_template(claim: &Claim<'_>) -> Verdict {
    let template: Json = serde_json::from_str(claim.parts[0]).unwrap();
    each_request(claim, |sent| fits(&template, &sent.request.json()))
}

fn is_placeholder(template: &Json) -> bool {
    template.as_str().is_some_and(|text| text.starts_with('{'))
}

fn fits(template: &Json, body: &Json) -> bool {
    match (template, body) {
        _ if is_placeholder(template) => true,
        (Json::Object(stated), Json::Object(sent)) => {
            let is_open = stated.contains_key("...");
            let has_stated = stated
                .iter()
                .all(|(name, member)| fits(member, &body[name]));
            has_stated && (is_open || sent.keys().all(|name| stated.contains_key(name)))
        }
        (Json::Array(stated), Json::Array(sent)) => {
            let mut fixed = stated.iter().filter(|element| !is_placeholder(element));
            sent.len() <= stated.len()
                && fixed.all(|element| sent.iter().any(|one| fits(element, one)))
        }
        _ => template == body,
    }
}

/// A value that has never been set is left out. Its row says what a removal sends.
fn fills_placeholders(claim: &Claim<'_>) -> Verdict {
    let text = claim.row.parts("sends the body %")?[0];
    let template: Json = serde_json::from_str(text).unwrap();
    each(requests(claim), |(step, sent)| {
        let mut members = template.as_object().into_iter().flatten();
        let omits_unset = members.all(|(property, member)| {
            let name = member.as_str().unwrap_or_default().trim_matches(['{', '}']);
            let is_unset = step
                .states
                .iter()
                .all(|state| state.get(name).is_none_or(Json::is_null));
            let is_plain = claim.sheet.arguments().any(|argument| argument == name)
                && !claim
                    .sheet
                    .says_of(name, &["write-only", "null is sent while it is unset"]);
            !(is_plain && is_unset) || sent.body.get(property).is_none()
        });
        omits_unset && has_all(claim, step, sent, text)
    })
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
    if claim.row.says(&["except %", "unless %"]) {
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
