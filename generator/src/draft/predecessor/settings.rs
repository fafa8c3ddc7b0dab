//! Writes the mapping keys (`rename`, `type`, `default`…) that make an inferred attribute look like its counterpart in
//! the old provider that is being replaced.

use super::default::{Described, described};
use super::pairing::Pair;
use super::shape::Shape;
use crate::draft::node::Node;
use crate::model::{Attribute, Literal, Presence, Reset};
use crate::provider_schema::Presence as Old;
use crate::source::Pointer;
use crate::source::quote::flow;

/// The context of the attribute in its resource.
#[derive(Clone, Copy, Default)]
pub struct Place<'a> {
    pub is_sdkv2: bool,
    /// It is inside an attribute that is computed, or whose members have no settings of their own.
    pub inherits: bool,
    /// It fills a path parameter.
    pub identifies: bool,
    /// The default of that parameter in the document.
    pub parameter_default: Option<&'a str>,
}

/// Writes the entry. Returns what still differs from the old attribute.
pub fn write(entry: &mut Node, pair: &Pair<'_>, place: Place<'_>) -> Option<&'static str> {
    write_location(entry, pair);
    match &pair.shape {
        Shape::Same => {}
        Shape::Type(name) | Shape::Converted(name) => entry.entry("type").raw(name),
        Shape::Block(nesting) => entry.entry("block").raw(nesting),
    }
    let (old, new) = (pair.old, pair.new);
    if new.presence == Presence::Constant {
        entry.entry("const").raw(&literal(new.default.as_ref()?));
        return None;
    }
    if place.inherits {
        return None;
    }
    let difference = presence(entry, pair, place);
    // Stated even if inferred, because that depends on names that the mapping changes.
    if old.sensitive || new.sensitive {
        entry.entry("sensitive").raw(&old.sensitive.to_string());
    }
    if old.write_only != new.write_only {
        entry.entry("write_only").raw(&old.write_only.to_string());
    }
    difference
}

/// Like [`write`], for an output of a data source, which has no blocks and is always computed.
pub fn write_output(entry: &mut Node, pair: &Pair<'_>) {
    write_location(entry, pair);
    if let Shape::Type(name) = &pair.shape {
        entry.entry("type").raw(name);
    }
    if pair.old.sensitive != pair.new.sensitive {
        entry
            .entry("sensitive")
            .raw(&pair.old.sensitive.to_string());
    }
}

fn write_location(entry: &mut Node, pair: &Pair<'_>) {
    match pair.path[..] {
        [same] if same == pair.name => {}
        [_] => entry.entry("rename").raw(&flow(pair.name)),
        _ if pair.wires.iter().any(|wire| wire.contains(['.', '*'])) => {
            let pointer = pair
                .wires
                .iter()
                .fold(Pointer::root(), |outer, wire| outer.child(wire));
            entry.entry("from").raw(&flow(pointer.as_str()));
        }
        _ => entry.entry("from").raw(&flow(&pair.wires.join("."))),
    }
}

fn presence(entry: &mut Node, pair: &Pair<'_>, place: Place<'_>) -> Option<&'static str> {
    let (old, new) = (pair.old, pair.new);
    // With `from` or `sensitive`, inference decides the presence again, so the mapping must set it.
    let is_inferred_again = pair.path.len() > 1 || old.sensitive;
    let is_block = matches!(pair.shape, Shape::Block(_));
    let mut set = |key: &str, value: &str| entry.entry(key).raw(value);
    match (old.presence, new.presence) {
        (Old::Computed, Presence::Computed) => {}
        (Old::OptionalComputed, Presence::Computed) if pair.name == "id" => {}
        (_, Presence::Computed) => return Some("is read-only in the document"),
        (Old::Computed, _) => {
            set("computed", "true");
            // Inference took it for an argument, so nothing shows that updates keep it.
            if !place.identifies {
                set("volatile", "true");
            }
        }
        (Old::OptionalComputed, _) if pair.name == "id" && place.is_sdkv2 => {
            set("computed", "true")
        }
        (Old::Required, Presence::Required) if !is_inferred_again => {}
        (Old::Required, _) => set("required", "true"),
        (_, _) if place.identifies => return write_path_default(&mut set, pair, place),
        (Old::Optional, Presence::OptionalComputed | Presence::Optional) if is_block => {}
        (Old::OptionalComputed, _) if is_block => {
            set("optional", "true");
            set("computed", "true");
        }
        // In the plugin framework, that is how an argument with a default looks.
        (Old::OptionalComputed, Presence::OptionalComputed)
            if !is_inferred_again && (!place.is_sdkv2 || is_kept(new)) => {}
        (Old::OptionalComputed, _) => set("default", "server"),
        (Old::Optional, _) => match default(pair).filter(|_| place.is_sdkv2 && !old.write_only) {
            Some(Fallback::Stated(value)) => set("default", &value),
            Some(Fallback::Inferred) if !is_inferred_again => {}
            Some(_) => set("default", "server"),
            None if new.presence == Presence::Optional && !is_inferred_again => {}
            None => set("optional", "true"),
        },
    }
    None
}

/// Whether an omitted value stays as it is.
fn is_kept(attribute: &Attribute) -> bool {
    attribute.default.is_none() && attribute.reset.is_none()
}

/// Writes the default of an optional path argument. It keeps its stored value, but a new object may need one.
fn write_path_default(
    set: &mut impl FnMut(&str, &str),
    pair: &Pair<'_>,
    place: Place<'_>,
) -> Option<&'static str> {
    let default = match described(pair.old) {
        Described::Value(value) => Some(value),
        _ => place.parameter_default.map(flow),
    };
    let was_computed = pair.old.presence == Old::OptionalComputed;
    match default.filter(|_| !was_computed) {
        Some(value) => set("default", &value),
        None if was_computed && pair.new.presence == Presence::OptionalComputed => {}
        None => {
            set("default", "server");
            return Some(
                "is in the path, so creating an object needs it; replace `server` by its old default",
            );
        }
    }
    None
}

enum Fallback {
    Stated(String),
    /// The attribute already returns to that default when it is removed.
    Inferred,
    Server,
}

/// The default that terraform-plugin-sdk may have stored for an omitted argument.
fn default(pair: &Pair<'_>) -> Option<Fallback> {
    let documented = match &pair.new.reset {
        Some(Reset::To(value)) => Some(&**value),
        _ => pair.new.default.as_ref(),
    };
    let is_zero = |text: &String| ["false", "0", "\"\"", "[]", "{}"].contains(&text.as_str());
    let documented = documented.map(literal).filter(|text| !is_zero(text));
    match (described(pair.old), documented) {
        (Described::Zero, _) | (Described::Nothing, None) => None,
        // The provider does not send an inferred default in a create, where it may not apply.
        (Described::Value(before), Some(after)) if before == after => Some(Fallback::Inferred),
        (Described::Value(before), _) => Some(Fallback::Stated(before)),
        (_, Some(after)) if after == "true" => Some(Fallback::Inferred),
        // Documents are often wrong about defaults, and a wrong one would update every object.
        _ => Some(Fallback::Server),
    }
}

fn literal(value: &Literal) -> String {
    match value {
        Literal::String(text) => flow(text),
        Literal::Boolean(value) => value.to_string(),
        Literal::Number(digits) => digits.clone(),
        Literal::Json(text) => crate::source::visible_json(text),
    }
}
