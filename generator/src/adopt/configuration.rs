//! Builds the configuration of an imported object from its state, for `gen import`: the arguments with which its plan
//! is empty. Secrets become input variables.

use super::expression::{Expression, Members, decoded, encodable};
use super::{Names, resent, secret};
use crate::lower::credential;
use crate::lower::is_unmarked_secret;
use crate::model::{Attribute, AttributeMap, Kind, Literal, Presence, Reset, Resource};
use crate::view::hcl::quoted;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_testing::Value;

#[derive(Default)]
pub struct Configuration {
    pub arguments: Members,
    pub variables: Vec<Variable>,
    /// The paths for `ignore_changes`: required arguments that the state lacks, and that updates can do without.
    pub ignored: BTreeSet<String>,
    /// The paths of those that updates must send.
    pub resent: BTreeSet<String>,
    /// Paths of values that look like secrets, in attributes that are not sensitive.
    pub suspected: Vec<String>,
    /// Paths of likely secrets that need no variable, because the server keeps them.
    pub omitted: Vec<String>,
}

pub struct Variable {
    pub name: String,
    /// The attribute that it is for.
    pub path: String,
    pub constraint: &'static str,
    pub is_json: bool,
    pub sensitive: bool,
}

/// Which optional values are written. The first with which the plan is empty counts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Detail {
    /// Those that differ from their defaults.
    WithoutDefaults,
    Full,
    /// Those that the server would not keep otherwise. Servers fill in values that their document forbids in a request.
    Minimal,
}

#[derive(Default)]
struct Position {
    path: String,
    /// The names of the attributes in `path`, without indices and keys.
    address: Vec<String>,
    /// The outermost set around it: Terraform cannot address anything inside one.
    set: Option<String>,
}

impl Position {
    fn then(&self, step: &str) -> Self {
        let path = format!("{}{step}", self.path)
            .trim_start_matches('.')
            .to_owned();
        Self {
            path,
            address: self.address.clone(),
            set: self.set.clone(),
        }
    }
}

pub struct Builder<'a> {
    resource: &'a Resource,
    /// What the names of variables begin with.
    prefix: String,
    parents: &'a BTreeMap<String, Expression>,
    names: &'a mut Names,
    /// Names of variables by path, which a second build uses again.
    named: BTreeMap<String, String>,
    detail: Detail,
    result: Configuration,
}

impl<'a> Builder<'a> {
    pub fn new(
        resource: &'a Resource,
        prefix: String,
        parents: &'a BTreeMap<String, Expression>,
        names: &'a mut Names,
    ) -> Self {
        Self {
            resource,
            prefix,
            parents,
            names,
            named: BTreeMap::new(),
            detail: Detail::Full,
            result: Configuration::default(),
        }
    }

    pub fn build(&mut self, state: &Value, detail: Detail) -> Configuration {
        let resource = self.resource;
        self.detail = detail;
        self.result.arguments = self.members(&resource.attributes, state, &Position::default());
        std::mem::take(&mut self.result)
    }

    fn members(&mut self, attributes: &AttributeMap, object: &Value, place: &Position) -> Members {
        let member = |(name, attribute): (&String, &Attribute)| {
            let mut place = place.then(&format!(".{name}"));
            place.address.push(name.clone());
            Some((name.clone(), self.argument(attribute, object, name, place)?))
        };
        attributes.iter().filter_map(member).collect()
    }

    fn argument(
        &mut self,
        attribute: &Attribute,
        object: &Value,
        name: &str,
        place: Position,
    ) -> Option<Expression> {
        let value = object.member(name);
        let secret = attribute.sensitive || attribute.write_only;
        let parent = self.parents.get(&place.path).filter(|_| !secret);
        let is_suspect = is_unmarked_secret(name, attribute) && !secret::is_empty(value);
        let is_written = match attribute.presence {
            Presence::Computed | Presence::Constant => false,
            Presence::Required => true,
            _ if value.is_null() => false,
            _ if self.detail != Detail::Full
                && parent.is_none()
                && is_default(attribute, value) =>
            {
                false
            }
            _ if is_reset_if_omitted(attribute, value) => true,
            Presence::OptionalComputed if attribute.default.is_none() && parent.is_none() => {
                self.result
                    .omitted
                    .extend(is_suspect.then(|| place.path.clone()));
                self.detail != Detail::Minimal
                    && !secret
                    && !is_suspect
                    && attribute.deprecated.is_empty()
            }
            _ => true,
        };
        if !is_written {
            return None;
        }
        if value.is_null() && resent::is_needed_by_updates(self.resource, &place.address) {
            self.result.resent.insert(place.path.clone());
        } else if value.is_null() {
            let path = place.set.as_ref().unwrap_or(&place.path);
            self.result.ignored.insert(path.clone());
        }
        let expression = match parent {
            Some(parent) => parent.clone(),
            None if secret || value.is_null() => {
                self.variable(&attribute.kind, secret, value, place.path)
            }
            None if is_suspect || secret::is_labelled(object, name) => {
                self.suspected_secret(&attribute.kind, value, place)
            }
            None => self.value(&attribute.kind, value, place),
        };
        // An object that has only defaults is the server's own.
        let is_needless = self.detail == Detail::WithoutDefaults
            && attribute.presence == Presence::OptionalComputed
            && matches!(&expression, Expression::Object(members) if members.is_empty())
            && !is_reset_if_omitted(attribute, value);
        (!is_needless).then_some(expression)
    }

    /// A variable for a value that looks like a secret, although its attribute is not sensitive.
    fn suspected_secret(&mut self, kind: &Kind, value: &Value, place: Position) -> Expression {
        self.result.suspected.push(place.path.clone());
        let kind = match (kind, value) {
            (Kind::Dynamic, Value::String(_)) => &Kind::String,
            _ => kind,
        };
        self.variable(kind, true, value, place.path)
    }

    fn variable(
        &mut self,
        kind: &Kind,
        sensitive: bool,
        value: &Value,
        path: String,
    ) -> Expression {
        let name = self
            .named
            .entry(path.clone())
            .or_insert_with(|| self.names.unique(&format!("{} {path}", self.prefix)));
        self.result.variables.push(Variable {
            name: name.clone(),
            path,
            constraint: match kind {
                kind if kind.is_text() => "string",
                Kind::Integer | Kind::Number => "number",
                Kind::Boolean => "bool",
                _ => "any",
            },
            is_json: *kind == Kind::Json,
            sensitive,
        });
        let assumed = match value {
            Value::Null => tfsdk_testing::unknown(),
            value => Expression::of(value).value(),
        };
        Expression::Atom(format!("var.{name}"), assumed)
    }

    fn value(&mut self, kind: &Kind, value: &Value, mut place: Position) -> Expression {
        let element = match kind {
            Kind::List(element) | Kind::Set(element) | Kind::Map(element) => element,
            _ => &Kind::Dynamic,
        };
        match (kind, value) {
            (_, Value::Dynamic(inner)) => self.value(kind, &inner.1, place),
            (Kind::Object(attributes), Value::Object(_)) => {
                Expression::Object(self.members(attributes, value, &place))
            }
            (_, Value::List(all) | Value::Set(all)) => {
                if matches!(value, Value::Set(_)) {
                    place.set.get_or_insert(place.path.clone());
                }
                let one = |(index, one)| {
                    let place = place.then(&format!("[{index}]"));
                    match secret::is_option_value(all, index) {
                        true => self.suspected_secret(element, one, place),
                        false => self.value(element, one, place),
                    }
                };
                Expression::List(all.iter().enumerate().map(one).collect())
            }
            // A key would be in the path and the name of its value's variable.
            (_, Value::Map(all) | Value::Object(all))
                if all.keys().any(|key| credential::is_in(key)) =>
            {
                self.suspected_secret(kind, value, place)
            }
            (_, Value::Map(all) | Value::Object(all)) => {
                let one = |(key, one): (&String, _)| {
                    let place = place.then(&format!("[{}]", quoted(key)));
                    let expression = match secret::is_entry(value, key) {
                        true => self.suspected_secret(element, one, place),
                        false => self.value(element, one, place),
                    };
                    (key.clone(), expression)
                };
                Expression::Object(all.iter().map(one).collect())
            }
            (_, Value::String(text)) => {
                match (*kind == Kind::Json).then(|| encodable(text)).flatten() {
                    Some(json) => {
                        let argument = self.value(&Kind::Dynamic, &json, place).text();
                        Expression::Atom(format!("jsonencode({argument})"), text.as_str().into())
                    }
                    None if secret::is_inside(value) => self.suspected_secret(kind, value, place),
                    None => Expression::of(value),
                }
            }
            _ => Expression::of(value),
        }
    }
}

/// Whether `value` is what the attribute has when it is not configured.
fn is_default(attribute: &Attribute, value: &Value) -> bool {
    let default = match attribute.effective_reset() {
        Some(Reset::To(default)) => Some(&**default),
        _ => attribute.default.as_ref(),
    };
    match (default, value) {
        (Some(Literal::Boolean(default)), Value::Bool(value)) => default == value,
        (Some(Literal::String(default)), Value::String(value)) => default == value,
        (Some(Literal::Number(default) | Literal::Json(default)), Value::String(text)) => {
            decoded(text).is_some_and(|value| decoded(default) == Some(value))
        }
        (Some(Literal::Number(default) | Literal::Json(default)), value) => decoded(default)
            .is_some_and(|default| {
                Expression::of(&default).value() == Expression::of(value).value()
            }),
        (Some(_), _) => false,
        (None, Value::Bool(value)) => attribute.is_enforced() && !value,
        (None, Value::Number(_) | Value::Dynamic(_)) => false,
        (None, value) => {
            attribute.presence == Presence::OptionalComputed && secret::is_empty(value)
        }
    }
}

/// Whether the provider plans the default for this value unless the configuration has it.
fn is_reset_if_omitted(attribute: &Attribute, value: &Value) -> bool {
    match (attribute.effective_reset(), value) {
        (Some(Reset::To(default)), value) => match (&**default, value) {
            (Literal::Boolean(default), Value::Bool(value)) => default != value,
            (Literal::String(default), Value::String(value)) => default != value,
            _ => true,
        },
        (Some(_), Value::Bool(value)) => *value,
        _ => false,
    }
}
