//! Generates the values that the mock supplies, such as ids, from only the schema and a serial number.

use crate::schema::{Schema, elements};
use crate::words::{self, among, fold};
use regex_syntax::hir::{Class, Hir, HirKind};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use tfsdk_conventions::id::is_creation_time;
use tfsdk_conventions::status::{Activity, activity};

const DEEPEST: usize = 7;
const MOST_VALUES: usize = 2000;
const LONGEST: u64 = 1024;
const FEW: usize = 3;
/// That of the first object, without a seed.
pub const FIRST_SERIAL: u64 = 101;

/// The first of `words` that the schema allows.
pub fn word(schema: &Schema, words: &str) -> Option<Value> {
    let spelled = |word| {
        schema
            .values()
            .iter()
            .find(|value| value.as_str().is_some_and(|text| fold(text) == word))
    };
    words.split(' ').find_map(spelled).cloned()
}

/// The first state that is neither busy nor failed, unless there is a default.
fn steady_state(schema: &Schema) -> Option<Value> {
    if !schema.default_value().is_null() {
        return None;
    }
    let is_steady = |state: &str| {
        activity(state) == Activity::Settled
            && !fold(state).ends_with("ing")
            && !signals_failure(state)
    };
    let mut states = schema.values().iter();
    states
        .find(|state| state.as_str().is_some_and(is_steady))
        .cloned()
}

/// A status for which no client waits or fails, if the one that the schema suggests is not such.
fn settled_status(schema: &Schema) -> Option<Value> {
    let has = |status: &Value, wanted| status.as_str().map(activity) == Some(wanted);
    let default = Some(schema.default_value()).filter(|default| !default.is_null());
    let suggested = default.or(schema.values().first())?;
    if activity(suggested.as_str()?) == Activity::Settled {
        return None;
    }
    if schema.values().is_empty() {
        return Some(json!("active")).filter(|status| schema.allows_scalar(status));
    }
    let first_with = |wanted| schema.values().iter().find(|status| has(status, wanted));
    first_with(Activity::Settled)
        .or(first_with(Activity::Pending))
        .cloned()
}

pub struct Sampler {
    serial: u64,
    /// Levels of existing objects above the current value.
    level: usize,
    /// Levels of generated values below those.
    depth: usize,
    values: usize,
}

impl Sampler {
    pub fn new(serial: u64) -> Self {
        Self {
            serial,
            level: 0,
            depth: 0,
            values: 0,
        }
    }

    /// Adds the missing members that are required, read-only or have a default, at every level.
    pub fn fill(&mut self, schema: &Schema, value: &mut Value) {
        if !schema.exists() || !(value.is_object() || value.is_array()) {
            return;
        }
        let schema = schema.narrow(value);
        for element in value.as_array_mut().into_iter().flatten() {
            self.fill(&schema.items(), element);
        }
        let Some(object) = value.as_object_mut() else {
            return;
        };
        // Existing levels count too, or a recursive object would grow each time it is filled.
        self.level += 1;
        for (name, member) in object.iter_mut() {
            self.fill(&schema.member(name), member);
        }
        self.level -= 1;
        for name in schema.names() {
            if object.contains_key(name)
                || self.level + self.depth > DEEPEST
                || self.values > MOST_VALUES
            {
                continue;
            }
            let property = schema.property(name);
            let generated = property.is_read_only()
                || self.depth > 0 && (name == "id" || words::is_status(name));
            let wanted = schema.requires(name)
                || !property.default_value().is_null()
                || generated && !signals_failure(name);
            if wanted && !property.flag("writeOnly") {
                // Required and nullable is how documents describe a field that nobody has set.
                let is_unset = !generated
                    && !words::is_status(name)
                    && !among(name, words::IDS)
                    && property.default_value().is_null()
                    && property.admits(&Value::Null);
                let value = if is_unset {
                    Value::Null
                } else {
                    self.value(&property, name)
                };
                object.insert(name.to_owned(), value);
            }
        }
    }

    pub fn value(&mut self, schema: &Schema, name: &str) -> Value {
        self.values += 1;
        let default = Some(schema.default_value())
            .filter(|default| !default.is_null() && schema.admits(default));
        if words::is_status(name)
            && default
                .and_then(Value::as_str)
                .is_none_or(|default| among(default, words::TRANSITIONAL))
            && let Some(status) = word(schema, words::FINAL).or_else(|| steady_state(schema))
        {
            return status;
        }
        if words::is_status(name)
            && schema.is_read_only()
            && let Some(status) = settled_status(schema)
        {
            return status;
        }
        if let Some(value) = default.or(schema.values().first()) {
            return value.clone();
        }
        // A nullable timestamp records an event that has not happened yet.
        let is_event = schema.get("format") == "date-time"
            && !among(name, "created createdat updated updatedat");
        if (signals_failure(name) || is_event) && schema.admits(&Value::Null) {
            return Value::Null;
        }
        self.depth += 1;
        let value = match schema.kind() {
            "null" => Value::Null,
            "boolean" => json!(among(name, "success ok done ready")),
            "integer" | "number" => number(
                schema,
                if fold(name).ends_with("id") {
                    self.serial
                } else {
                    u64::from(fold(name).ends_with("version"))
                },
            ),
            "array" => {
                let count = schema.get("minItems").as_u64().unwrap_or(0);
                (0..count)
                    .map_while(|_| {
                        (self.depth <= DEEPEST && self.values < MOST_VALUES)
                            .then(|| self.value(&schema.items(), name))
                    })
                    .collect()
            }
            "object" => {
                let mut object = json!({});
                self.fill(schema, &mut object);
                object
            }
            _ => json!(self.text(schema, name)),
        };
        self.depth -= 1;
        value
    }

    /// An identifier that suits both the field that holds it and the path parameter that takes it.
    pub fn id(&self, field: &Schema, parameter: &Schema) -> Value {
        let both = [parameter, field];
        if let Some(value) = parameter.values().first() {
            return value.clone();
        }
        if let Some(numeric) = both
            .iter()
            .find(|schema| matches!(schema.kind(), "integer" | "number"))
        {
            return number(numeric, self.serial);
        }
        let constrained = ["format", "pattern", "minLength", "maxLength"]
            .iter()
            .find_map(|keyword| {
                both.into_iter()
                    .find(|schema| !schema.get(keyword).is_null())
            });
        json!(self.text(constrained.unwrap_or(field), "id"))
    }

    /// A string that matches the schema's `pattern`, whatever its `format`.
    pub fn match_of(&self, schema: &Schema) -> Option<String> {
        let pattern = regex_syntax::parse(schema.get("pattern").as_str()?).ok()?;
        let (shortest, longest) = lengths(schema);
        let (mut serial, mut text) = (self.serial, String::new());
        matching(
            &pattern,
            shortest.max(4).min(longest),
            &mut serial,
            &mut text,
        );
        Some(text)
    }

    fn text(&self, schema: &Schema, name: &str) -> String {
        let serial = self.serial;
        match schema.get("format").as_str().unwrap_or_default() {
            // A create that returns an older object has made nothing.
            "date-time" if is_creation_time(name) => "2130-01-01T00:00:00Z".into(),
            "date" if is_creation_time(name) => "2130-01-01".into(),
            "date-time" => "2030-01-01T00:00:00Z".into(),
            "date" => "2030-01-01".into(),
            "time" => "00:00:00Z".into(),
            format if is_uuid(format) => format!("00000000-0000-4000-8000-{serial:012x}"),
            "ulid" => format!("01{serial:024}"),
            "email" => format!("user{serial}@example.com"),
            "uri" | "url" => format!("https://example.com/{serial}"),
            "hostname" => format!("host{serial}.example.com"),
            "ipv4" => format!("192.0.2.{}", serial % 256),
            "ipv6" => format!("2001:db8::{:x}", serial % 65536),
            "byte" => "bW9jaw==".into(),
            "int32" | "int64" | "uint64" | "decimal" => serial.to_string(),
            _ => {
                if let Some(text) = self.match_of(schema) {
                    return text;
                }
                let (shortest, longest) = lengths(schema);
                let text = format!("{:x>shortest$}", format!("{}{serial}", fold(name)));
                text[text.len().saturating_sub(longest)..].to_owned()
            }
        }
    }
}

/// `uuid`, `uuid4` and the like, and `guid`.
pub fn is_uuid(format: &str) -> bool {
    format == "guid" || format.starts_with("uuid")
}

fn lengths(schema: &Schema) -> (usize, usize) {
    let length =
        |keyword, default| schema.get(keyword).as_u64().unwrap_or(default).min(LONGEST) as usize;
    (length("minLength", 0), length("maxLength", LONGEST))
}

pub fn examples(schema: &Schema) -> impl Iterator<Item = Value> {
    let all = elements(schema.get("examples")).iter();
    let all = all.chain([schema.get("example")]);
    all.filter(|example| !example.is_null()).cloned()
}

/// Different values that the schema may allow, for the caller to validate.
pub fn candidates(schema: &Schema) -> Vec<Value> {
    let mut all = Vec::from_iter(schema.values().iter().take(FEW).cloned());
    for serial in (FIRST_SERIAL..).take(FEW) {
        let mut sampler = Sampler::new(serial);
        all.push(sampler.value(schema, "id"));
        all.extend(sampler.match_of(schema).map(Value::from));
    }
    all.extend(examples(schema));
    // An object may need a member although it requires none.
    let mut sampler = Sampler::new(FIRST_SERIAL);
    for name in schema.names().into_iter().take(FEW) {
        let mut object = json!({name: sampler.value(&schema.property(name), name)});
        sampler.fill(schema, &mut object);
        all.push(object);
    }
    if schema.kind() == "array" {
        let elements = (FIRST_SERIAL..).take(FEW);
        all.extend(
            elements.map(|serial| json!([Sampler::new(serial).value(&schema.items(), "id")])),
        );
    }
    let limits = ["minimum", "maximum", "multipleOf"].map(|keyword| schema.get(keyword).clone());
    all.extend(limits.into_iter().chain([json!(1), json!(2)]));
    let mut seen = BTreeSet::new();
    all.retain(|one| !one.is_null() && seen.insert(one.to_string()));
    all
}

/// Whether a property is an object that a response has although it may be optional.
pub fn is_section(schema: &Schema, name: &str) -> bool {
    schema.kind() == "object"
        && !schema.names().is_empty()
        && !schema.admits(&Value::Null)
        && !schema.flag("writeOnly")
        && !signals_failure(name)
}

/// Whether a field of this name would mean that the object failed or is gone.
pub fn signals_failure(name: &str) -> bool {
    let name = fold(name);
    ["error", "fail", "delet", "archived", "revoked"]
        .iter()
        .any(|word| name.contains(word))
}

fn number(schema: &Schema, wanted: u64) -> Value {
    let bound = |inclusive, exclusive, step: f64| match schema.get(exclusive) {
        Value::Number(bound) => Some(bound.as_f64()? + step),
        flag => Some(schema.get(inclusive).as_f64()? + if flag == true { step } else { 0.0 }),
    };
    let mut number = wanted as f64;
    number += bound("minimum", "exclusiveMinimum", 1.0)
        .filter(|lowest| *lowest > number)
        .unwrap_or(0.0);
    if let Some(highest) = bound("maximum", "exclusiveMaximum", -1.0).filter(|one| *one < number) {
        // The first object gets the highest number, and later ones count down from it.
        let lowest = bound("minimum", "exclusiveMinimum", 1.0).unwrap_or(0.0);
        let later = wanted.saturating_sub(FIRST_SERIAL) as f64;
        number = highest - later % (highest - lowest + 1.0).floor().max(1.0);
    }
    if number.fract() == 0.0 {
        json!(number as i64)
    } else {
        json!(number)
    }
}

/// Appends a match of `pattern`, spending the digits of `serial` on its choices.
fn matching(pattern: &Hir, length: usize, serial: &mut u64, text: &mut String) {
    match pattern.kind() {
        HirKind::Literal(literal) => text.push_str(&String::from_utf8_lossy(&literal.0)),
        HirKind::Class(Class::Unicode(class)) => {
            let allowed = |c: &char| {
                class
                    .iter()
                    .any(|range| (range.start()..=range.end()).contains(c))
            };
            let choices: Vec<_> = ('a'..='z')
                .chain('1'..='9')
                .chain('A'..='Z')
                .filter(allowed)
                .collect();
            let count = choices.len().clamp(1, 26) as u64;
            text.extend(
                choices
                    .get((*serial % count) as usize)
                    .copied()
                    .or(class.iter().next().map(|range| range.start())),
            );
            *serial /= count;
        }
        HirKind::Repetition(repetition) => {
            for count in 0..repetition.max.unwrap_or(u32::MAX) {
                let before = text.len();
                if (count < repetition.min || before < length) && before < LONGEST as usize {
                    matching(&repetition.sub, length, serial, text);
                }
                if text.len() == before {
                    break;
                }
            }
        }
        HirKind::Capture(group) => matching(&group.sub, length, serial, text),
        HirKind::Concat(parts) => parts
            .iter()
            .for_each(|part| matching(part, length, serial, text)),
        HirKind::Alternation(choices) => matching(&choices[0], length, serial, text),
        _ => {}
    }
}

/// A text that matches `pattern`, with a few characters in each of its groups.
pub fn with_groups(pattern: &str) -> Option<String> {
    let pattern = regex_syntax::parse(pattern).ok()?;
    let parts = match pattern.kind() {
        HirKind::Concat(parts) => parts.as_slice(),
        _ => std::slice::from_ref(&pattern),
    };
    let mut text = String::new();
    for part in parts {
        let is_group = part.properties().explicit_captures_len() > 0;
        matching(
            part,
            text.len() + if is_group { 8 } else { 0 },
            &mut 0,
            &mut text,
        );
    }
    Some(text)
}
