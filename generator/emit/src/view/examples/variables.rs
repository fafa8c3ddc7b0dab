//! The input variables of an example: ids, secrets and other values that only its user knows.

use super::hcl::{assignments, block, quoted};
use super::literals;
use crate::model::{Attribute, Fact, Kind, reference};
use std::collections::BTreeMap;

/// Terraform refuses variables of these names.
const RESERVED: [&str; 8] = [
    "count",
    "depends_on",
    "for_each",
    "lifecycle",
    "locals",
    "providers",
    "source",
    "version",
];

/// The type of each, and whether it is sensitive.
#[derive(Default)]
pub struct Variables(BTreeMap<String, (String, bool)>);

impl Variables {
    /// The expression for the argument `name` of an object called `noun`. Arguments of one name share their variable.
    pub fn refer(&mut self, name: &str, noun: &str, attribute: &Attribute) -> String {
        let wanted = (
            type_of(&attribute.kind),
            attribute.sensitive
                || attribute.write_only
                || attribute.kind == Kind::String && literals::is_credential(name),
        );
        let is_vague = RESERVED.contains(&name)
            || ["id", "ids", "key", "name", "type", "value"].contains(&name);
        let mut name = match is_vague {
            true if noun.ends_with(&format!("_{name}")) => noun.to_owned(),
            true => format!("{noun}_{name}"),
            false => name.to_owned(),
        };
        while *self.0.entry(name.clone()).or_insert_with(|| wanted.clone()) != wanted {
            name = format!("{noun}_{name}");
        }
        match &attribute.kind {
            Kind::Json => format!("jsonencode(var.{name})"),
            _ => format!("var.{name}"),
        }
    }

    pub fn blocks(&self) -> impl Iterator<Item = String> {
        self.0.iter().map(|(name, (kind, is_sensitive))| {
            let sensitive = is_sensitive.then(|| ("sensitive", "true".to_owned()));
            let body = assignments([("type", kind.clone())].into_iter().chain(sensitive));
            block(&format!("variable {}", quoted(name)), &body)
        })
    }
}

fn type_of(kind: &Kind) -> String {
    let of_element = |element: &Kind| match element {
        Kind::Json => "string".to_owned(),
        other => type_of(other),
    };
    match kind {
        Kind::String | Kind::Scalar(_) => "string".to_owned(),
        Kind::Integer | Kind::Number => "number".to_owned(),
        Kind::Boolean => "bool".to_owned(),
        Kind::List(element) => format!("list({})", of_element(element)),
        Kind::Set(element) => format!("set({})", of_element(element)),
        Kind::Map(element) => format!("map({})", of_element(element)),
        Kind::Json | Kind::Dynamic | Kind::Object(_) => "any".to_owned(),
    }
}

/// Secrets, and the ids and parents that exist before the example does.
pub fn is_known_only_to_user(
    name: &str,
    noun: &str,
    attribute: &Attribute,
    is_own_key: bool,
) -> bool {
    let is_documented =
        attribute.kind == Kind::String && literals::is_documented_key(name, attribute);
    let is_own_id = attribute.kind == Kind::String && literals::is_key_of(name, noun);
    let is_chosen = is_own_key && (name == "id" || is_own_id || is_documented);
    let facts = [Fact::FillsParent, Fact::PathParameter, Fact::FillsId];
    let is_in_path = facts.into_iter().any(|fact| attribute.is(fact));
    attribute.hides_value()
        || reference::is_id(name, attribute) && !is_chosen
        || is_in_path && !is_own_key
}
