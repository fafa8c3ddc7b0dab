//! Derives a config from a resource's state, for `terraform plan -generate-config-out`.

use super::{Target, guard, rebuild, stored, tree};
use crate::resource::{GenerateConfigRequest, GenerateConfigResponse};
use crate::schema::members::{Member, Members, Nesting};
use crate::schema::{Attribute, DefaultValue, Presence};
use crate::{Diagnostics, Value};

/// Derives a config from the schema and lets `Resource::generate_config` adjust it. Returns null after an error.
pub(crate) async fn generate_config(target: Target<'_>, state: Value) -> (Value, Diagnostics) {
    let mut response = GenerateConfigResponse {
        config: by_schema(target.members(), state.clone()),
        diagnostics: Diagnostics::new(),
    };
    let request = GenerateConfigRequest {
        context: target.context,
        state: &state,
    };
    let work = target.resource.generate_config(request, &mut response);
    if let Err(panic) = guard::run(target.type_name, "generating a configuration", work).await {
        response.diagnostics.extend(panic);
    }
    let GenerateConfigResponse {
        config,
        mut diagnostics,
    } = response;
    if !diagnostics.has_errors() {
        diagnostics.extend(stored::check_known(&target, &config));
    }
    if diagnostics.has_errors() {
        return (Value::Null, diagnostics);
    }
    (config, diagnostics)
}

/// Nulls the attributes that a config cannot or need not set.
fn by_schema(members: Members<'_>, state: Value) -> Value {
    rebuild::members(members, state, &|member, value| match member {
        Member::Attribute(attribute) if is_omitted(attribute, &value) => Value::Null,
        Member::Attribute(_) => null_if_empty(member, value),
        Member::Block(_) => match member.nested() {
            // Omit a block that has no configurable value left.
            Some((Nesting::Single, _)) if is_empty_object(&value) => Value::Null,
            _ => value,
        },
    })
}

fn is_omitted(attribute: &Attribute, value: &Value) -> bool {
    let is_default = attribute.default.as_ref().map(DefaultValue::value).as_ref() == Some(value);
    let may_be_missing = attribute.presence != Presence::Required;
    attribute.presence == Presence::Computed
        || attribute.write_only
        || attribute.sensitive
        || (may_be_missing && is_default)
        // Omit a deprecated attribute if the provider keeps its value anyway.
        || (attribute.presence == Presence::OptionalComputed && !attribute.deprecation.is_empty())
}

/// Nulls a computed nested object that has no configurable value left.
fn null_if_empty(member: Member<'_>, value: Value) -> Value {
    match member.nested() {
        Some((Nesting::Single, _)) if member.is_computed() && is_empty_object(&value) => {
            Value::Null
        }
        _ => value,
    }
}

fn is_empty_object(value: &Value) -> bool {
    value.as_object().is_some_and(|members| {
        members.values().all(|value| {
            value.is_null() || tree::elements(value).is_empty() && value.as_elements().is_some()
        })
    })
}
