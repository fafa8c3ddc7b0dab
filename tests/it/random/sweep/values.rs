//! The values of a draw: as the server stores them, and as a configuration writes them.

use super::draw::{Draw, Field, Place, Type, Update};
use super::keys::{Feature, Key};
use super::steps::{Holder, Settings};
use serde_json::{Value as Json, json};

/// Every secret has this, and nothing else does.
pub const SECRET: &str = "hush";
pub const WRITE_ONLY: &str = "hushwo";
/// Every property, key and element of others begins with this.
pub const FOREIGN: &str = "foreign";
/// Begins the keys of a value that an import could not read.
pub const UNREAD: &str = "foreignUnread";

/// No two are similar, so that a server which keeps one has not normalised another.
const WORDS: [&str; 12] = [
    "amber", "birch", "coral", "dune", "elm", "fjord", "gorse", "heath", "iris", "juniper", "kelp",
    "lotus",
];

pub fn word(number: usize) -> &'static str {
    WORDS[number % WORDS.len()]
}

/// The names of the numbers that a configuration may have. Those of other clients have none.
pub fn names() -> Json {
    (10..30)
        .map(|number| (format!("level_{number}"), number))
        .collect()
}

/// The default or constant of a field that has one.
pub fn default(field: &Field) -> Json {
    match field.ty {
        Type::Integer => json!(3),
        Type::Boolean => json!(true),
        _ => json!("usual"),
    }
}

/// Each generation of a collection drops an element, keeps one and adds one.
pub fn value(field: &Field, slot: &str, generation: usize) -> Json {
    let start = generation + 4 * usize::from(slot == "second");
    let text = |number| match field.is_secret() {
        true if field.is_write_only() => {
            format!("{WRITE_ONLY}{}{slot}{}", field.name, word(number))
        }
        true => format!("{SECRET}{}{slot}{}", field.name, word(number)),
        false => word(number).to_owned(),
    };
    let (old, new) = (start, start + 1);
    match field.ty {
        Type::Text => json!(text(old)),
        Type::Integer => json!(10 + start),
        Type::Boolean => json!((generation % 2 == 1) != (slot == "second")),
        Type::List | Type::Set => json!([text(old), text(new)]),
        Type::Map => json!({word(old): text(old), word(new): text(new)}),
        Type::Json => json!({word(old): old, word(new): new, "inner": {word(old): true}}),
    }
}

/// The names of the configured objects that have the field, or of the nested ones. Only elements have a name.
pub fn slots(draw: &Draw, is_nested: bool, settings: &Settings) -> &'static [&'static str] {
    match is_nested && draw.has_elements() {
        _ if is_nested && settings.holder != Holder::Configured => &[],
        true if settings.has_first && settings.is_swapped => &["second", "first"],
        true if settings.has_first => &["first", "second"],
        true => &["second"],
        false if is_nested && draw.place == Place::Top => &[],
        false => &[""],
    }
}

/// The nested object of this name, in a stored widget or in a state.
pub fn nested<'a>(draw: &Draw, widget: &'a Json, slot: &str) -> &'a Json {
    let holder = &widget[draw.holder().unwrap_or_default()];
    match holder {
        Json::Array(all) => (all.iter().find(|one| one["name"] == slot)).unwrap_or(&Json::Null),
        _ if draw.has_map() => &holder[slot],
        _ => holder.get("disk").unwrap_or(holder),
    }
}

fn arguments(draw: &Draw, is_nested: bool, slot: &str, settings: &Settings) -> Json {
    let mut object = match is_nested {
        true => json!({"label": word(settings.label)}),
        false => json!({"name": "mine", "note": word(settings.note)}),
    };
    for (index, field) in draw.fields.iter().enumerate() {
        let Some(generation) = settings.configured(index) else {
            continue;
        };
        if field.is_nested != is_nested {
            continue;
        }
        let value = value(field, slot, generation);
        object[field.attribute()] = match (field.ty, &value) {
            (_, Json::String(text)) if field.has(Key::Ephemeral) => {
                json!(format!("{text}~{}", settings.run))
            }
            _ if field.is_named() => json!(format!("level_{value}")),
            (Type::Integer, _) if field.has(Key::Type) => json!(value.to_string()),
            (Type::Json, _) if !field.has(Key::Type) => json!(value.to_string()),
            _ => value,
        };
        if field.has_configured_version() {
            object[field.version()] = json!(generation);
        }
    }
    object
}

pub fn config(draw: &Draw, settings: &Settings) -> Json {
    let mut config = arguments(draw, false, "", settings);
    let slots = slots(draw, true, settings).iter().copied();
    let inner = |slot| arguments(draw, true, slot, settings);
    let with = |slot, name: &str, value: &str| {
        let mut object = inner(slot);
        object[name] = json!(value);
        object
    };
    if let Some(holder) = draw.holder() {
        let is_switched = settings.holder == Holder::Switched;
        config[holder] = match draw.place {
            _ if settings.holder == Holder::Removed => Json::Null,
            _ if is_switched && draw.has(Feature::Flat) => {
                json!({"kind": "link", "target": "there"})
            }
            _ if is_switched => json!({"link": {"target": "there"}}),
            Place::List if !draw.has_map() => {
                Json::from_iter(slots.map(|slot| with(slot, "name", slot)))
            }
            Place::List | Place::Map => Json::from_iter(slots.map(|slot| (slot, inner(slot)))),
            Place::Variant if draw.has(Feature::Flat) => with("", "kind", "disk"),
            Place::Variant => json!({"disk": inner("")}),
            Place::Top | Place::Object => inner(""),
        };
    }
    if draw.has(Feature::Rotation) {
        config["rotation"] = json!(word(settings.rotation));
    }
    if draw.update == Update::Element {
        config["board"] = json!("b1");
    }
    config
}
