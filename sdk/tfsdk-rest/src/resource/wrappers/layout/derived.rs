//! Adds and removes derived attributes: computed strings that a template joins from other attributes, such as an `id`
//! of `{stand}/{name}`. Terraform sees them (the *presented* form); the resource's code does not (the *declared* form).
//!
//! | Direction | Before | After |
//! | --- | --- | --- |
//! | To Terraform | `stand = "a", name = "tea"` | also `id = "a/tea"` |
//! | From a state that another provider wrote | `id = "a/tea", name = "tea"` | `stand = "a", name = "tea"` |

use super::Translator;
use crate::failure::Failure;
use crate::resource::parse_template;
use crate::value::{member, planned_at, put_into};
use crate::wire::identity;
use crate::wire::request::argument;
use crate::wire::request::path::parameters;
use tfsdk::Value;
use tfsdk_conventions::Template;

impl Translator {
    /// Removes the derived attributes, after using them to fill in the identifying attributes that are missing.
    pub(crate) fn take_derived(&self, object: &mut Value) {
        for (name, template) in self.layout.derived {
            let derived = object
                .as_object_mut()
                .and_then(|members| members.remove(*name));
            let Some(Value::String(text)) = derived else {
                continue;
            };
            let missing = self.missing_identifiers(template, object);
            if missing.is_empty() {
                continue;
            }
            // A text that does not match the template fills in nothing. `check_derived` reports it.
            let parts = parse_template(self.resource, template, &text).unwrap_or_default();
            for (source, value) in parts {
                if missing.contains(&source.as_str()) {
                    put_into(self.resource.attributes, object, &source, value);
                }
            }
        }
    }

    /// Fails if a derived value would have to identify the object, but does not match its template.
    pub(crate) fn check_derived(&self, presented: &Value, declared: &Value) -> Result<(), Failure> {
        for (name, template) in self.layout.derived {
            if let Some(source) = self.missing_identifiers(template, declared).first()
                && !member(presented, name).is_null()
            {
                return Err(Failure::of_attribute(
                    name,
                    format!(
                        "The state has no `{source}`, and its `{name}` does not have the format \
                         `{template}`, so the object cannot be identified. The state is unchanged. \
                         Remove the resource from the state and import it again."
                    ),
                ));
            }
        }
        Ok(())
    }

    /// The identifying attributes in `template` for which `object` has null or `""`.
    fn missing_identifiers(&self, template: &'static str, object: &Value) -> Vec<&'static str> {
        let identity = identity(self.resource);
        let is_missing = |source: &&str| {
            let value = planned_at(object, source);
            identity.contains(source) && (value.is_null() || value.as_str() == Some(""))
        };
        parameters(template).filter(is_missing).collect()
    }

    /// Adds the derived attributes to `object`. A value in `previous` is kept while its sources are unchanged, because
    /// another provider may have spelled it differently.
    pub(crate) fn add_derived(&self, object: &mut Value, previous: &Value) {
        if self.layout.derived.is_empty() || object.as_object().is_none() {
            return;
        }
        let previous_sources = self.declared(previous);
        for (name, template) in self.layout.derived {
            let stored = member(previous, name);
            let is_unchanged = stored.as_str().is_some()
                && parameters(template).all(|source| {
                    planned_at(object, source) == planned_at(&previous_sources, source)
                });
            let value = match is_unchanged {
                true => stored.clone(),
                false => joined(template, object),
            };
            if let Some(members) = object.as_object_mut() {
                members.insert((*name).to_owned(), value);
            }
        }
    }
}

/// Fills in `template` from its *sources*, the attributes in braces. The result is unknown if a source is unknown, and
/// otherwise null if one is null.
fn joined(template: &str, object: &Value) -> Value {
    if parameters(template).any(|source| planned_at(object, source).is_unknown()) {
        return Value::unknown();
    }
    let (mut text, mut rest) = (String::new(), template);
    while let Some((before, source, after)) = Template::new(rest).split_first() {
        let Some(part) = argument(planned_at(object, source)) else {
            return Value::Null;
        };
        text.extend([before, &part]);
        rest = after;
    }
    Value::String(text + rest)
}
