//! Proposes `from: {as: …}` for a boolean or an enumeration whose values responses represent differently, or omit. The
//! experiment has sent each value and read the object after it.
//!
//! ```text
//! PATCH {"on": true}    GET {"on": 1}
//! PATCH {"on": false}   GET {"on": 0}   on: {from: {as: {true: 1, false: 0}}}
//! ```

use crate::fix::derive::{Facts, Fix, Need};
use crate::table::Argument;
use gen_search::tree;
use serde_json::{Value as Json, json};

pub fn needs(facts: &Facts) -> Vec<Need> {
    let observed = facts.table.arguments.iter();
    observed
        .filter_map(|(path, argument)| need(facts, path, argument))
        .collect()
}

fn need(facts: &Facts, path: &str, argument: &Argument) -> Option<Need> {
    // `form.table` pairs each sent value with the returned one, and `form.keys` lead to the property with those.
    let form = argument.wire_form()?;
    let is_decoded = argument
        .series
        .iter()
        .all(|(sent, read)| facts.value_in(read, path) == *sent);
    if is_decoded {
        return None;
    }
    let mut differing = form.table;
    differing.retain(|(sent, returned)| sent != returned);
    let evidence = match differing.first()? {
        (sent, Json::Null) => format!("responses omit it while it is {sent}"),
        (sent, returned) => format!("responses have {returned} for {sent}"),
    };
    let translations = Json::from_iter(differing.into_iter().map(|(sent, returned)| match sent {
        Json::String(text) => (text, returned),
        _ => (sent.to_string(), returned),
    }));
    let keys = facts.without_envelope(&form.keys)?;
    let at = tree::spelled(keys.strip_prefix(&facts.test_plan.parent_keys(path)[..])?);
    let is_in_place =
        keys == facts.test_plan.wire_keys(path) && facts.attribute(path)?.request_path() == keys;
    let from = if is_in_place {
        json!({"as": translations})
    } else {
        json!({"at": at, "as": translations})
    };
    let fix = Fix::attribute(path, "from", from, &evidence);
    let always_read = fix.clone().and(&["attributes", path, "read"], "always");
    Some(Need::one_of(vec![fix, always_read]))
}
