//! Offers the mapping line that makes a list a map, where its elements have a key and their order does not seem to matter.
//! It is a note and no question, because the list works too. No record tracks it.

use crate::decisions::Managed;
use crate::row::{Label, Row};
use gen_input::mapping::keys::{AttributeKey, SettingsKey};
use gen_lower::for_review::seems_ordered;
use gen_model::model::{Attribute, AttributeMap, Equality, Kind};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::suggestion::{Suggestion, Value};

const DEEPEST: usize = 3;
const MOST_LISTS: usize = 8;

pub fn row(managed: Managed<'_>) -> Option<Row> {
    let mut lists = Vec::new();
    collect(&managed.resource.attributes, &[], &mut lists);
    lists.retain(|(address, _)| !managed.resource.state.blocks.contains_key(address));
    if lists.is_empty() {
        return None;
    }
    lists.order_by_key(|(address, _)| address.matches('.').count());
    let resource = managed.model.entry_of(managed.type_name);
    let lines = lists.iter().take(MOST_LISTS).map(|(address, key)| {
        let order = Value::object([("key", (*key).into())]);
        let line = Suggestion::attribute(resource, address).set("type", "map");
        line.set("order", order).to_string()
    });
    let text = "if these keys are unique and the order has no meaning, maps give shorter plans";
    Some(Row::new(Label::Note, "maps", text).with_details(lines))
}

/// Adds the address and the key of each such argument. `outer` has the names of the attributes around them.
fn collect<'a>(attributes: &'a AttributeMap, outer: &[&str], found: &mut Vec<(String, &'a str)>) {
    for (name, attribute) in attributes {
        // The mapping addresses a renamed attribute by a name that the model does not have.
        let is_open =
            attribute.presence.is_argument() && !attribute.has_mapped(AttributeKey::Rename);
        let Some(members) = attribute.kind.object().filter(|_| is_open) else {
            continue;
        };
        let path = [outer, &[name.as_str()]].concat();
        found.extend(offered_key(name, attribute).map(|key| (path.join("."), key)));
        if path.len() < DEEPEST {
            collect(members, &path, found);
        }
    }
}

fn offered_key<'a>(name: &str, list: &'a Attribute) -> Option<&'a str> {
    let is_unordered = matches!(list.kind, Kind::Set(_))
        || matches!(list.equality, Equality::Unordered | Equality::KeyedBy(_));
    let may_be_ordered = list.has_mapped(SettingsKey::Order)
        || seems_ordered(name, [&*list.description].into_iter());
    if list.has_mapped(SettingsKey::Type) || (may_be_ordered && !is_unordered) {
        return None;
    }
    list.likely_map_key()
}
