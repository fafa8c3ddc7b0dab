//! Plans null for the unconfigured members of new elements that are declared with `starts_null`, so that the plan does not
//! list them. What the server then fills in goes to the memory, as for any optional argument.
//!
//! ```text
//! configuration    rules = [{port = 80}]
//! proposed         rules = [{port = 80, id = (known after apply), is_logged = (known after apply)}]
//! plan             rules = [{port = 80, id = (known after apply)}]
//! ```
//!
//! A member stays unknown if any prior element has a value for it, as after an import. The new element may be an edit of
//! that one, and null would then remove the value. Sets have no such members, since their elements must be wholly known.

use crate::declaration::{Attribute, Kind};
use crate::value::{elements, member};
use tfsdk::Value;

/// `prior` is null for a create.
pub(crate) fn omit_unconfigured_members(
    attributes: &'static [Attribute],
    config: &Value,
    prior: &Value,
    plan: &mut Value,
) {
    let root = Kind::Object(attributes);
    if !root.has(Attribute::is_null_at_first) {
        return;
    }
    let mut paths = Vec::new();
    find_members(&root, &[prior], &mut Vec::new(), &mut paths);
    for path in &paths {
        omit(&root, path, config, plan);
    }
}

/// Adds to `found` the path of each member that starts null, and has no value in any of `priors`.
fn find_members(
    kind: &Kind,
    priors: &[&Value],
    path: &mut Vec<&'static str>,
    found: &mut Vec<Vec<&'static str>>,
) {
    match kind {
        Kind::Object(members) => {
            for attribute in *members {
                let values = priors.iter().map(|prior| member(prior, attribute.name));
                let values: Vec<&Value> = values.filter(|value| !value.is_null()).collect();
                path.push(attribute.name);
                if attribute.is_null_at_first() && values.is_empty() {
                    found.push(path.clone());
                }
                find_members(&attribute.kind, &values, path, found);
                path.pop();
            }
        }
        Kind::List(inner) => {
            let all: Vec<&Value> = priors.iter().flat_map(|prior| elements(prior)).collect();
            find_members(inner, &all, path, found);
        }
        Kind::Map(inner) => {
            let mut all = Vec::new();
            for prior in priors {
                if let Value::Map(entries) = prior {
                    all.extend(entries.values());
                }
            }
            find_members(inner, &all, path, found);
        }
        _ => {}
    }
}

/// Makes the member at `path` null wherever it is unknown only because it is not configured.
fn omit(kind: &Kind, path: &[&str], config: &Value, planned: &mut Value) {
    let Some((name, rest)) = path.split_first() else {
        if planned.is_unknown() && config.is_null() {
            *planned = Value::Null;
        }
        return;
    };
    match (kind, planned) {
        (Kind::Object(members), Value::Object(values)) => {
            let attribute = members.iter().find(|attribute| attribute.name == *name);
            if let Some((attribute, value)) = attribute.zip(values.get_mut(*name)) {
                omit(&attribute.kind, rest, member(config, name), value);
            }
        }
        (Kind::List(inner), Value::List(all)) => {
            for (position, element) in all.iter_mut().enumerate() {
                let configured = elements(config).get(position).unwrap_or(&Value::Null);
                omit(inner, path, configured, element);
            }
        }
        (Kind::Map(inner), Value::Map(entries)) => {
            for (key, entry) in entries {
                omit(inner, path, member(config, key), entry);
            }
        }
        _ => {}
    }
}
