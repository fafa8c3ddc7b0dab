//! Defaults for parameters and properties such as `project`, from the provider block or the environment.

use super::Client;
use super::authentication::Environment;
use crate::declaration::{Attribute, Parameter};
use crate::failure::Failure;
use crate::value::{declared, typed};
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk_conventions::collections::IntoMap;

/// Pairs of an attribute and the provider argument that supplies its default.
pub(crate) type FromProvider = &'static [(&'static str, &'static str)];

/// The value and the environment variable of each provider argument. The value is null if not set, and may be unknown.
#[derive(Clone, Debug, Default)]
pub(crate) struct Parameters(BTreeMap<&'static str, (Value, &'static str)>);

impl Parameters {
    /// Reads the values from the provider block, or else the environment.
    pub(crate) fn new(
        declared: &'static [Parameter],
        config: &Value,
        environment: Environment<'_>,
    ) -> Self {
        let given = declared.iter().map(|parameter| {
            let configured = config.attribute(parameter.attribute);
            let value = match configured {
                Some(value) if value.is_unknown() => value.clone(),
                Some(value) if value.as_str().is_some_and(|text| !text.is_empty()) => value.clone(),
                _ => environment(parameter.environment)
                    .filter(|text| !text.is_empty())
                    .map_or(Value::Null, Value::string),
            };
            (parameter.attribute, (value, parameter.environment))
        });
        Self(given.into_map())
    }

    fn of(&self, source: &str) -> (&Value, &'static str) {
        let known = self.0.get(argument(source));
        known.map_or((&Value::Null, ""), |(value, variable)| (value, variable))
    }

    /// The value of the provider argument `source`, converted to the type of the attribute `name`; null if not set.
    pub(crate) fn value(
        &self,
        attributes: &'static [Attribute],
        name: &str,
        source: &str,
    ) -> Result<Value, Failure> {
        let (value, _) = self.of(source);
        match value.as_str() {
            Some(text) => typed(declared(attributes, name), argument(source), text),
            None => Ok(value.clone()),
        }
    }

    /// The error for an attribute that neither the configuration nor the provider sets.
    pub(crate) fn missing(&self, name: &'static str, source: &str) -> Failure {
        let default = self.how_to_set_default(source);
        Failure::of_attribute(
            name,
            format!("`{name}` is not set. Set it here, or {default}."),
        )
    }

    pub(crate) fn how_to_set_default(&self, source: &str) -> String {
        let (_, variable) = self.of(source);
        format!(
            "set a default with `{source}` in the provider block or the environment variable {variable}"
        )
    }
}

/// Whether the attribute may stay unset if the provider has no default.
pub(crate) fn is_optional(source: &str) -> bool {
    source.ends_with('?')
}

fn argument(source: &str) -> &str {
    source.trim_end_matches('?')
}

/// The error for a default that is still unknown.
fn not_yet(name: &'static str, source: &str) -> Failure {
    Failure::of_attribute(
        name,
        format!(
            "`{name}` comes from the provider's `{source}`, which is known only after apply. Set \
             it here, or apply the resources it depends on first (with -target)."
        ),
    )
}

/// Fills the unset attributes of `object` with the provider's defaults. Fails if a required one has none.
pub(crate) fn fill(
    client: &Client,
    attributes: &'static [Attribute],
    from: FromProvider,
    object: &mut Value,
) -> Result<(), Failure> {
    fill_needed(client, attributes, from, object, |_| true)
}

/// Like [`fill`], and leaves an attribute without a default unset unless it `is_needed`.
pub(crate) fn fill_needed(
    client: &Client,
    attributes: &'static [Attribute],
    from: FromProvider,
    object: &mut Value,
    is_needed: impl Fn(&str) -> bool,
) -> Result<(), Failure> {
    let parameters = client.parameters();
    for (name, source) in from {
        if object.attribute(name).is_some_and(|value| !value.is_null()) {
            continue;
        }
        let value = parameters.value(attributes, name, source)?;
        if value.is_null() && (is_optional(source) || !is_needed(name)) {
            continue;
        }
        if value.is_null() {
            return Err(parameters.missing(name, source));
        }
        if value.is_unknown() {
            return Err(not_yet(name, argument(source)));
        }
        if let Some(members) = object.as_object_mut() {
            members.insert((*name).to_owned(), value);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{integer, parameter, string};

    static ATTRIBUTES: &[Attribute] = &[string("stand"), integer("floor")];
    static DECLARED: &[Parameter] = &[
        parameter("stand", "KIOSK_STAND"),
        parameter("floor", "KIOSK_FLOOR"),
    ];

    fn given(stand: Value, floor: Value) -> Parameters {
        let config = Value::object([("stand", stand), ("floor", floor)]);
        let environment = |name: &str| (name == "KIOSK_STAND").then(|| "south".to_owned());
        Parameters::new(DECLARED, &config, &environment)
    }

    #[test]
    fn the_block_counts_before_the_environment() {
        let value = |given: &Parameters, name| given.value(ATTRIBUTES, name, name);
        let known = given(Value::string("north"), Value::string("3"));
        assert_eq!(value(&known, "stand").unwrap(), Value::string("north"));
        assert_eq!(value(&known, "floor").unwrap(), Value::from(3));
        for nothing in [Value::Null, Value::string("")] {
            let known = given(nothing.clone(), nothing);
            assert_eq!(value(&known, "stand").unwrap(), Value::string("south"));
            assert_eq!(value(&known, "floor").unwrap(), Value::Null);
        }
        let open = given(Value::unknown(), Value::Null);
        assert!(value(&open, "stand").unwrap().is_unknown());
    }

    #[test]
    fn what_does_not_fit_or_is_missing_is_explained() {
        let known = given(Value::Null, Value::string("top"));
        let failure = known.value(ATTRIBUTES, "floor", "floor").unwrap_err();
        assert!(failure.to_string().contains("`floor` must be a number"));
        let failure = known.missing("floor", "floor").to_string();
        assert!(failure.contains("KIOSK_FLOOR"), "{failure}");
    }
}
