//! Takes the masks that a read has shown out of a finished body, however they got there: from the state, from a value
//! that is sent back, or from `$current`.

use super::{Content, Decision, address, encoded};
use crate::declaration::{Attribute, Kind};
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{configured, embedded, places, pointer};
use std::cell::RefCell;
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Texts, each after the name of its property.
type Properties = BTreeSet<(String, String)>;

#[derive(Debug, Default)]
pub(crate) struct MaskFilter {
    /// The masks that are dropped from any property.
    anywhere: BTreeSet<String>,
    /// Those that are also the value of another property.
    in_place: Properties,
    /// What expressions have made of masks.
    converted: RefCell<BTreeSet<String>>,
}

impl MaskFilter {
    /// Finds the masks in `reads`. One that is configured, or that the mapping itself `states`, is meant as a value.
    pub(crate) fn new(decision: &Decision, reads: &[&Json], states: impl Fn(&str) -> bool) -> Self {
        let mut filter = Self::default();
        let properties = reads.iter().flat_map(|read| strings("", read));
        let (mut shown, mut values) = (Properties::new(), BTreeSet::new());
        for (name, text) in properties {
            if mask::is_declared_value(decision.attributes, &name, &text) {
                values.insert(text);
            } else if is_mask(decision.attributes, &name, &text) {
                shown.insert((name, text));
            }
        }
        shown.extend(reads.iter().flat_map(|read| masks_in_pairs(read)));
        let omitted = strings_in(decision.attributes, reads, Attribute::is_kept_by_omission);
        shown.extend(
            omitted
                .into_iter()
                .filter(|(_, text)| mask::is_digest(text)),
        );
        for sent_back in strings_in(decision.attributes, reads, Attribute::is_kept_by_mask) {
            shown.remove(&sent_back);
            values.insert(sent_back.1);
        }
        shown.retain(|(_, text)| !states(text));
        if shown.is_empty() {
            return filter;
        }
        let configured = configured_properties(decision);
        let takes_hashes = configured.iter().any(|(_, text)| mask::is_hash(text));
        for (name, text) in &shown - &configured {
            if mask::is_hash(&text) && (takes_hashes || name.to_lowercase().contains("hash")) {
                continue;
            }
            if !values.contains(&text) && configured.iter().all(|(_, own)| *own != text) {
                filter.anywhere.insert(text);
            } else if mask::covers(&text, "") || values.contains(&text) {
                filter.in_place.insert((name, text));
            }
        }
        filter
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.anywhere.is_empty() && self.in_place.is_empty()
    }

    /// `json` with longer masks, which shows what depends on them.
    pub(crate) fn altered(&self, json: &Json) -> Json {
        match json {
            Json::Object(all) => all
                .iter()
                .map(|(name, value)| (name.clone(), self.altered(value)))
                .collect(),
            Json::Array(all) => all.iter().map(|element| self.altered(element)).collect(),
            Json::String(text) if self.drops_anywhere(text) => Json::String(text.repeat(2)),
            other => other.clone(),
        }
    }

    pub(crate) fn add_converted(&self, texts: BTreeSet<String>) {
        self.converted.borrow_mut().extend(texts);
    }

    pub(crate) fn apply(&self, json: &mut Json) {
        if self.is_empty() {
            return;
        }
        match json {
            Json::Object(properties) => {
                properties.retain(|name, value| !self.drops(name, value));
                properties.values_mut().for_each(|value| self.apply(value));
            }
            Json::Array(elements) => {
                elements.retain(|element| !self.drops_command(element));
                elements.iter_mut().for_each(|element| self.apply(element));
            }
            scalar => embedded::edit(scalar, &|document| self.apply(document)),
        }
    }

    /// A command of a JSON Patch is invalid without its value.
    fn drops_command(&self, element: &Json) -> bool {
        match ["op", "path", "value"].map(|name| element.get(name)) {
            [Some(_), Some(Json::String(path)), Some(value)] => self.drops(&last_step(path), value),
            _ => false,
        }
    }

    fn drops_anywhere(&self, text: &str) -> bool {
        self.anywhere.contains(text) || self.converted.borrow().contains(text)
    }

    fn drops(&self, name: &str, value: &Json) -> bool {
        let values = value.as_array().unwrap_or(std::slice::from_ref(value));
        values.iter().filter_map(Json::as_str).any(|text| {
            let mut in_place = self.in_place.iter();
            self.drops_anywhere(text) || in_place.any(|(own, mask)| own == name && mask == text)
        })
    }
}

/// The strings in `json`, the value of the property `name`, each after the name of its property.
fn strings(name: &str, json: &Json) -> Properties {
    let mut found = Properties::new();
    embedded::walk(name, json, &mut |name, value| {
        found.extend(
            value
                .as_str()
                .map(|text| (name.to_owned(), text.to_owned())),
        );
    });
    found
}

/// The strings that `reads` have in the attributes that `apply`.
fn strings_in(
    attributes: &'static [Attribute],
    reads: &[&Json],
    applies: fn(&Attribute) -> bool,
) -> Properties {
    let values = reads
        .iter()
        .flat_map(|read| places::in_json(attributes, read, applies));
    values
        .flat_map(|(attribute, json)| strings(&property_name(attribute), json))
        .collect()
}

/// The masks in `read` that only the key of their pair gives away, as in `{"name": "TOKEN", "value": "xxxxxx"}`.
fn masks_in_pairs(read: &Json) -> Properties {
    let mut found = Properties::new();
    embedded::walk("", read, &mut |_, object| {
        for (name, value) in object.as_object().into_iter().flatten() {
            let key = mask::subject(object, name);
            if let Some(text) = value.as_str()
                && key != name.as_str()
                && is_mask(&[], key, text)
            {
                found.insert((name.clone(), text.to_owned()));
            }
        }
    });
    found
}

fn is_mask(attributes: &[Attribute], name: &str, text: &str) -> bool {
    // `REDACTED` or `xxxxxx`. A word in lower case may be a poor password.
    let is_word = text.contains(|letter: char| letter.is_lowercase() && letter != 'x');
    let is_filler = !is_word && mask::abbreviates(text, "") || mask::is_crossed_out(text);
    // `$encrypted$`, but no path, template or JSON.
    let is_marker = text.starts_with(['$', '_', '<', '#'])
        && mask::stands_in("password", text)
        && !text.contains('{');
    let masks_a_secret = (mask::is_stand_in(text) || is_filler || is_marker)
        && (mask::is_secret_name(name) || names_secret(attributes, name));
    masks_a_secret || mask::stands_in("", text)
}

fn names_secret(attributes: &[Attribute], name: &str) -> bool {
    attributes.iter().any(|attribute| {
        property_name(attribute) == name && may_be_secret(attribute)
            || names_secret(attribute.kind.members(), name)
    })
}

/// The values under `ignore_changes` do not count, since they come from the state.
fn configured_properties(decision: &Decision) -> Properties {
    let config = Content::of_arguments(decision.content().config);
    let mut found = Properties::new();
    Decision::of(decision.attributes, config).walk(&mut |attribute, chain, step| {
        if attribute.kind.members().is_empty() && !decision.is_ignored(&address(chain)) {
            let default = configured(attribute, &Value::Null);
            for value in [step.wanted, &*default] {
                let json = encoded(&attribute.kind, value).unwrap_or_default();
                found.extend(strings(&property_name(attribute), &json));
                if matches!(attribute.kind, Kind::Map(_)) {
                    // An expression may turn the map into pairs.
                    let entries = embedded::strings(&json).into_iter();
                    found.extend(entries.map(|text| ("value".to_owned(), text)));
                }
            }
        }
        true
    });
    found
}

fn property_name(attribute: &Attribute) -> String {
    last_step(&pointer::of_attribute(attribute))
}

fn last_step(place: &str) -> String {
    pointer::unescape(place.rsplit('/').next().unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::string;
    use proptest::prelude::*;

    static ATTRIBUTES: &[Attribute] = &[
        string("note").optional(),
        string("seed").optional().sensitive(),
    ];

    fn filtered(note: &str, read: &str, body: &str) -> String {
        let config = Value::object([("note", Value::string(note))]);
        let decision = Decision::of(ATTRIBUTES, Content::of_arguments(&config));
        let [read, mut body] = [read, body].map(|text| Json::parse(text).unwrap());
        MaskFilter::new(&decision, &[&read], |_| false).apply(&mut body);
        body.to_string()
    }

    #[test]
    fn a_mask_is_dropped_wherever_it_was_moved() {
        let read = r#"{"seed":"REDACTED"}"#;
        assert_eq!(
            filtered("a", read, r#"{"x":[{"y":"REDACTED"}]}"#),
            r#"{"x":[{}]}"#
        );
        let marked = r#"{"seed":"$encrypted$"}"#;
        assert_eq!(filtered("a", marked, marked), "{}");
        let commands = r#"[{"op":"add","path":"/seed","value":"REDACTED"}]"#;
        assert_eq!(filtered("a", read, commands), "[]");
    }

    proptest! {
        #[test]
        fn a_configured_value_stays_and_a_mask_goes(note in "[*xa]{0,5}", mask in "[*]{3,5}") {
            let read = format!(r#"{{"note":"{note}","seed":"{mask}"}}"#);
            prop_assert_eq!(filtered(&note, &read, &read), format!(r#"{{"note":"{note}"}}"#));
        }
    }
}
