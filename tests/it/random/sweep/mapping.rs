//! The mapping of a draw.

use super::draw::{Draw, Field, Merge, Place, Type, Update};
use super::keys::{Feature, Key};
use super::values::{default, names};
use serde_json::{Value as Json, json};

fn extend(entry: &mut Json, more: Json) {
    for (key, value) in more.as_object().into_iter().flatten() {
        entry[key] = value.clone();
    }
}

fn line(field: &Field, key: Key) -> Json {
    match key {
        Key::Password | Key::DocumentDefault | Key::CreateOnly | Key::Then | Key::Members => {
            Json::Null
        }
        Key::Sensitive => json!({"sensitive": true}),
        Key::ReadNever => json!({"read": "never"}),
        Key::SensitiveReadNever => json!({"sensitive": true, "read": "never"}),
        Key::ReadAlways => json!({"read": "always"}),
        Key::WriteOnly => json!({"write_only": true}),
        Key::Version | Key::ConfiguredVersion | Key::Ephemeral => {
            json!({"write_only": true, "version": field.version()})
        }
        Key::OwnListed => json!({"own": "listed"}),
        Key::Subset => json!({"equal": "subset"}),
        Key::Exact => json!({"equal": "exact"}),
        Key::OrderIgnore => json!({"order": "ignore"}),
        Key::Type if field.is_named() => json!({"as": names()}),
        Key::Type => json!({"type": match field.ty {
            Type::List => "set",
            Type::Integer => "string",
            _ => "dynamic",
        }}),
        Key::SendNull => json!({"clear": "send_null"}),
        Key::SendEmpty => json!({"clear": "send_empty"}),
        Key::Omit => json!({"clear": "omit"}),
        Key::Reset => json!({"clear": "reset"}),
        Key::Default => json!({"default": default(field)}),
        Key::DefaultNull => json!({"default": null}),
        Key::DefaultServer => json!({"default": "server"}),
        Key::Optional => json!({"optional": true}),
        Key::Computed => json!({"optional": true, "computed": true}),
        Key::Required => json!({"required": true}),
        Key::Const => json!({"const": default(field)}),
        Key::HiddenConst => json!({"const": default(field), "hide": true}),
        Key::Replace => json!({"replace": true}),
        Key::ReplaceWhenUnset => json!({"replace": {"when": "unset"}}),
        Key::From => json!({"from": {"at": field.read_as()}}),
        Key::To => json!({"to": field.sent_as()}),
        Key::AsString => json!({"to": {"as": "string"}}),
        Key::Undocumented => json!({"undocumented": true, "type": match field.ty {
            Type::Integer => "integer",
            Type::Boolean => "bool",
            Type::List => "list(string)",
            Type::Set => "set(string)",
            Type::Map => "map(string)",
            Type::Text | Type::Json => "string",
        }}),
        Key::Rename => json!({"rename": field.attribute()}),
    }
}

fn attributes(draw: &Draw) -> Json {
    let mut all = json!({});
    let holder = draw.holder().unwrap_or_default();
    for field in &draw.fields {
        let address = match draw.place {
            _ if !field.is_nested => field.name.to_owned(),
            Place::Variant if !draw.has(Feature::Flat) => format!("{holder}.disk.{}", field.name),
            _ => format!("{holder}.{}", field.name),
        };
        let lines = field.keys.iter().map(|key| line(field, *key));
        for line in lines.filter(|line| !line.is_null()) {
            extend(&mut all[&address], line);
        }
    }
    for feature in &draw.features {
        let (address, line) = match feature {
            Feature::Ignore => ("foreign_setting", json!({"ignore": true})),
            Feature::HolderListed => (holder, json!({"own": "listed"})),
            Feature::HolderOrder => (holder, json!({"order": {"key": "name"}})),
            Feature::HolderMap => (holder, json!({"type": "map"})),
            Feature::Block if draw.place == Place::List => (holder, json!({"block": "list"})),
            Feature::Block => (holder, json!({"block": "single"})),
            Feature::Flat => (holder, json!({"variants": "flat"})),
            _ => continue,
        };
        extend(&mut all[address], line);
    }
    all
}

/// The properties of the main update, each with its attribute's name before `rename`.
fn updated(draw: &Draw) -> Vec<(String, &'static str)> {
    let fields = draw.fields_in(false);
    let fields = fields.filter(|field| !draw.is_apart(field) && !draw.is_create_only(field));
    let holder = draw.holder().filter(|_| !draw.has(Feature::HolderThen));
    let others = ["name", "note"].into_iter().chain(holder);
    let others = others.map(|name| (name.to_owned(), name));
    Vec::from_iter(others.chain(fields.map(|field| (field.sent_as(), field.name))))
}

fn update(draw: &Draw) -> Json {
    let placeholder = |(property, name)| (property, format!("{{{name}}}"));
    let body = match draw.update {
        Update::Full => json!("full"),
        Update::Changed => json!("changed"),
        Update::JsonPatch => json!("json_patch"),
        Update::Echo => json!("echo"),
        Update::Names => Json::from_iter(updated(draw).into_iter().map(|one| one.1)),
        Update::Template => Json::from_iter(updated(draw).into_iter().map(placeholder)),
        Update::RestPut | Update::RestPatch => json!({"handle": "{id}", "spec": "{*}"}),
        _ => Json::Null,
    };
    let method = draw.update.method().to_uppercase();
    let mut update = json!({"call": format!("{method} /widgets/{{id}}")});
    if !body.is_null() {
        update["body"] = body;
    }
    for feature in &draw.features {
        let line = match feature {
            Feature::Mask => json!({"mask": "fields"}),
            Feature::Wrap => json!({"wrap": "widget"}),
            Feature::Parameters => json!({"query": {"mode": "a"}, "headers": {"X-Mode": "b"},
                "cookies": {"style": "c"}}),
            _ => continue,
        };
        extend(&mut update, line);
    }
    update
}

fn operations(draw: &Draw) -> Json {
    let mut widget = json!({"at": "/widgets"});
    let (mut then, mut reads) = (Vec::new(), vec![json!("GET /widgets/{id}")]);
    for (_, name) in draw.endpoints() {
        let call = format!("PUT /widgets/{{id}}/{name}");
        then.push(match draw.responds {
            true => json!(call),
            false => json!({"call": call, "body": [name]}),
        });
        let call = format!("GET /widgets/{{id}}/{name}");
        // Without `into`, an object under the name of its path is an envelope.
        reads.push(match name {
            "login" => json!({"call": call, "into": name}),
            _ => json!(call),
        });
    }
    match draw.update {
        Update::Missing => {}
        Update::Skipped => widget["skip"] = json!(["update"]),
        _ => widget["update"] = update(draw),
    }
    for feature in &draw.features {
        let line = match feature {
            Feature::Wrap => json!({"create": {"wrap": "widget"}}),
            Feature::Unwrap => json!({"unwrap": "data"}),
            Feature::FurtherRead => json!({"read": reads}),
            Feature::Etag => json!({"etag": "required"}),
            Feature::EtagField => json!({"etag": {"field": "revision"}}),
            Feature::Wait => json!({"wait":
                {"field": "phase", "done": ["live"], "fail": ["broken"], "every": "1ms"}}),
            _ => continue,
        };
        extend(&mut widget, line);
    }
    if draw.has(Feature::Rotation) {
        then.push(
            json!({"when": "update", "call": "POST /widgets/{id}/rotate",
            "body": {"rotation": "{rotation}"}}),
        );
    }
    if !then.is_empty() {
        widget["then"] = json!(then);
    }
    for field in draw.fields.iter().filter(|field| field.has(Key::Members)) {
        widget["members"][field.name] = json!({"list": "GET /widgets/{id}/editors", "key": "handle",
            "add": "PUT /widgets/{id}/editors/{handle}",
            "remove": "DELETE /widgets/{id}/editors/{handle}"});
    }
    // A server that merges needs repairs, and each would first wait for a late read.
    if draw.merge == Merge::Deep || draw.merge == Merge::Top && draw.update.is_full() {
        widget["consistency"] = json!({"read_retry": "1ms"});
    }
    widget
}

pub fn mapping(draw: &Draw) -> Json {
    let mut widget = match draw.update {
        Update::Element => json!({"element": {"of": "GET /boards/{board}",
            "write": "PUT /boards/{board}", "at": "widgets", "key": "name"}}),
        _ => operations(draw),
    };
    widget["attributes"] = attributes(draw);
    // Not by the dice, so that existing seeds keep their draws. A full body would lack a secret whose version stays.
    let has_version = draw
        .fields
        .iter()
        .any(|field| field.has_configured_version());
    if draw.fields.len().is_multiple_of(2) && !has_version {
        widget["exact_writes"] = json!(true);
    }
    let mut mapping = json!({"version": 4, "resources": {"widget": widget},
        "generate": {"resources": "listed", "data_sources": "none", "list": "none"}});
    // Twins that no configuration uses, and a rule that all satisfy, must change nothing.
    if draw.fields.iter().any(|field| field.is_secret()) && draw.features.len().is_multiple_of(2) {
        mapping["rules"] = json!([{"match": "widget:**", "write_only": "twin"}]);
        mapping["resources"]["widget"]["relations"] =
            json!([{"jq": ".name != .note", "message": "the note repeats the name"}]);
    }
    if draw.has(Feature::Scope) {
        mapping["provider"] = json!({"parameters": {"org": {"in": ["body"]}}});
    }
    mapping
}
