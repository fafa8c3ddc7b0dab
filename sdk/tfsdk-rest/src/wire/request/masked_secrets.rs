//! Strips the masks and hashes from an object that was read, so that no write sends them back as values.

use super::decision::Transition;
use super::{Content, Phase};
use crate::declaration::{Attribute, Kind, Presence};
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{embedded, pointer, withheld};
use tfsdk::Value;
use tfsdk::value::json::Json;

#[derive(Clone, Debug, Default)]
pub(crate) struct Masks {
    attributes: &'static [Attribute],
    /// Attributes of which Terraform knows a value, and whether the read hides it.
    evidence: Vec<(&'static Attribute, bool)>,
    /// Whether the values are in others' elements, where nothing that reads should not return is sent back.
    pub is_foreign: bool,
    /// Whether the mapping says that the object goes back as it was read, so that a value may be real although it is not read.
    pub is_echo: bool,
}

impl Masks {
    /// Learns from Terraform's own values which attributes the read `stored` shows as they are.
    pub(crate) fn of(
        attributes: &'static [Attribute],
        content: Content<'_>,
        stored: &Value,
    ) -> Self {
        let mut evidence = Vec::new();
        for (attribute, own, shown) in strings(attributes, content.phase, content.prior, stored) {
            // After an import, the state has the mask too.
            if let Some(shown) = shown
                && !mask::is_stand_in(&own)
            {
                evidence.push((attribute, !is_same_secret(&own, &shown)));
            }
        }
        for (attribute, own, _) in strings(attributes, content.phase, content.config, stored) {
            // The API takes hashes here.
            if mask::is_hash(&own) {
                evidence.push((attribute, false));
            }
        }
        // Nothing shows that a read has the real value of such a twin.
        let unavailable = withheld::unavailable(&Kind::Object(attributes), content.plan);
        evidence.extend(unavailable.into_iter().map(|secret| (secret, true)));
        Self {
            attributes,
            evidence,
            is_foreign: false,
            is_echo: false,
        }
    }

    /// Withdraws the evidence that an attribute is hidden, where the read `stored` has the value that `real` has. Its
    /// values are then judged by their looks.
    pub(crate) fn explain_by(&mut self, real: &Value, stored: &Value) {
        for (attribute, own, shown) in strings(self.attributes, Phase::Update, real, stored) {
            if shown.is_some_and(|shown| is_same_secret(&own, &shown)) {
                self.evidence
                    .retain(|(known, is_hidden)| !is_hidden || !std::ptr::eq(*known, attribute));
            }
        }
    }

    /// `json` without the properties that stand for a secret.
    pub(crate) fn strip(&self, json: &Json) -> Json {
        self.strip_inside(json, self.attributes, None)
    }

    /// Like `strip`, for the value of `attribute`.
    pub(crate) fn strip_value(&self, json: &Json, attribute: &'static Attribute) -> Json {
        self.strip_inside(json, attribute.kind.members(), Some(attribute))
    }

    /// A property that is none of `members` is a map key or undocumented, and so a part of `owner`.
    fn strip_inside(
        &self,
        json: &Json,
        members: &'static [Attribute],
        owner: Option<&'static Attribute>,
    ) -> Json {
        if owner.is_some_and(Attribute::is_kept_by_mask) {
            return json.clone();
        }
        let object = json;
        let property = |(name, json): (&String, &Json)| {
            if json.as_str() == Some("") && self.may_read_blank(members, name) {
                return None;
            }
            let (members, owner) = match find(members, name) {
                Some(own) => (own.kind.members(), Some(own)),
                None => (members, owner.filter(|one| one.kind.members().is_empty())),
            };
            if owner.is_some_and(Attribute::is_kept_by_mask) {
                return Some((name.clone(), json.clone()));
            }
            let strings = json.as_array().unwrap_or(std::slice::from_ref(json)).iter();
            // Only the masked members of a document are left out, unless it is a secret as a whole.
            let is_whole = |json: &&Json| {
                owner.is_some_and(may_be_secret) || embedded::document(json).is_none()
            };
            let is_hidden = (strings.filter(is_whole).filter_map(Json::as_str)).any(|text| {
                let text = unquoted(owner, text);
                !text.is_empty() && self.hides(owner, mask::subject(object, name), &text)
            });
            (!is_hidden).then(|| (name.clone(), self.strip_inside(json, members, owner)))
        };
        match json {
            Json::Object(all) => all.iter().filter_map(property).collect(),
            Json::Array(all) => {
                (all.iter().map(|one| self.strip_inside(one, members, owner))).collect()
            }
            scalar => {
                let mut stripped = scalar.clone();
                embedded::edit(&mut stripped, &|document| {
                    *document = self.strip_inside(document, &[], None)
                });
                stripped
            }
        }
    }

    /// Whether an empty string may stand for a secret, which it would erase. A required property must stay, and
    /// an undeclared one may be the key of a map.
    fn may_read_blank(&self, members: &'static [Attribute], name: &str) -> bool {
        let Some(attribute) = find(members, name) else {
            return false;
        };
        let mut evidence = self.evidence.iter();
        let is_shown =
            evidence.any(|(known, is_hidden)| std::ptr::eq(*known, attribute) && !is_hidden);
        may_be_secret(attribute) && attribute.presence != Presence::Required && !is_shown
    }

    fn hides(&self, owner: Option<&'static Attribute>, name: &str, text: &str) -> bool {
        let Some(owner) = owner.filter(|one| may_be_secret(one) || !one.returned) else {
            return mask::stands_in(name, text)
                && !mask::is_declared_value(self.attributes, name, text);
        };
        let known = self
            .evidence
            .iter()
            .filter(|(one, _)| std::ptr::eq(*one, owner));
        let is_unread = owner.write_only || !owner.returned;
        let looks_real = self.is_echo && owner.is_kept_unread() && mask::is_random(text);
        let presumed = is_unread && !looks_real && (self.is_foreign || may_be_secret(owner));
        let looks_hidden =
            || mask::is_stand_in(text) || mask::is_crossed_out(text) || mask::stands_in(name, text);
        let is_hidden = known.map(|(_, is_hidden)| *is_hidden).min();
        mask::covers(text, "") || is_hidden.unwrap_or_else(|| presumed || looks_hidden())
    }
}

/// The strings in `own`, one of Terraform's objects, each with its attribute and with what the read `stored` has there.
fn strings(
    attributes: &'static [Attribute],
    phase: Phase,
    own: &Value,
    stored: &Value,
) -> Vec<(&'static Attribute, String, Option<String>)> {
    let both = Transition {
        phase,
        wanted: own,
        prior: stored,
    };
    let mut found = Vec::new();
    both.walk(attributes, &[], &mut |attribute, _, step| {
        let [own, shown] = [step.wanted, step.prior].map(|value| value.as_str().map(str::to_owned));
        found.extend(own.map(|own| (attribute, own, shown)));
        true
    });
    found
}

/// A server may trim a key in PEM, or change its line endings, which hides nothing.
fn is_same_secret(own: &str, shown: &str) -> bool {
    own.split_whitespace().eq(shown.split_whitespace())
}

/// Terraform has the string of a JSON attribute in quotes.
fn unquoted(owner: Option<&Attribute>, text: &str) -> String {
    let is_json = owner.is_some_and(|owner| matches!(owner.kind, Kind::Json));
    match is_json.then(|| Json::parse(text)) {
        Some(Ok(Json::String(inner))) => inner,
        _ => text.to_owned(),
    }
}

/// The attribute of the property `name`, in the API's spelling or in Terraform's.
fn find(members: &'static [Attribute], name: &str) -> Option<&'static Attribute> {
    members.iter().find_map(|one| match one.inline {
        true => find(one.kind.members(), name),
        false => {
            let place = pointer::of_attribute(one);
            (one.name == name || place.rsplit('/').next() == Some(name)).then_some(one)
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::string;

    static ATTRIBUTES: &[Attribute] = &[string("key").optional().sensitive()];

    fn object(key: &str) -> Value {
        Value::object([("key", Value::string(key))])
    }

    fn masks(config: &str, state: &str, read: &str) -> Masks {
        let (config, state) = (object(config), object(state));
        let content = Content::update(&config, &config, &state);
        Masks::of(ATTRIBUTES, content, &object(read))
    }

    fn sends_back(masks: &Masks, key: &str) -> bool {
        let sibling = Json::parse(&format!(r#"{{"key":"{key}"}}"#)).unwrap();
        masks.strip(&sibling) == sibling
    }

    #[test]
    fn the_secrets_of_others_go_back_if_the_read_shows_the_own() {
        for (config, state, read, is_shown) in [
            ("new", "old", "old", true),
            ("new", "a\r\nb\n", "a\nb", true),
            ("new", "old", "9f86d081", false),
        ] {
            let masks = masks(config, state, read);
            assert_eq!(sends_back(&masks, "theirs"), is_shown, "{state} {read}");
        }
    }

    #[test]
    fn a_difference_that_a_real_value_explains_is_no_evidence() {
        let mut masks = masks("old", "old", "rotated");
        masks.explain_by(&object("old"), &object("rotated"));
        assert!(!sends_back(&masks, "theirs"));
        masks.explain_by(&object("rotated"), &object("rotated"));
        assert!(sends_back(&masks, "theirs"));
        assert!(!sends_back(&masks, "xxxxxxxx"));
    }
}
