//! Reads Terraform blocks as the JSON that the test harness takes. Literals, `jsonencode` and references to applied
//! resources have their values, and any other expression is unknown, as many are for `terraform validate`.

use super::ownership::Ownership;
use hcl_edit::expr::{Expression, ObjectKey, TraversalOperator};
use hcl_edit::structure::{Block, Body};
use serde_json::{Map, Value as Json};
use tfsdk_testing::schema::{self, BlockNesting};
use tfsdk_testing::{Core, unknown};

/// The arguments and blocks that belong to Terraform itself.
const META: &str = "alias connection count depends_on for_each lifecycle provider provisioner";

/// What references are resolved against.
#[derive(Clone, Copy)]
pub struct Scope<'a> {
    pub core: &'a Core,
    pub ownership: &'a Ownership<'a>,
}

pub fn parse(text: &str) -> Result<Vec<Block>, String> {
    let body = hcl_edit::parser::parse_body(text.trim_start_matches('\u{feff}'));
    let body =
        body.map_err(|error| format!("line {}: {}", error.location().line(), error.message()))?;
    Ok(body.into_blocks().collect())
}

/// The arguments and nested blocks of `body`.
pub fn arguments(body: &Body, schema: &schema::Block, scope: Scope<'_>) -> Result<Json, String> {
    let is_meta = |name: &str| {
        tfsdk_conventions::is_listed(name, META) && !schema.attributes.contains_key(name)
    };
    let mut all = Map::new();
    for attribute in body.attributes().filter(|one| !is_meta(&one.key)) {
        let name = attribute.key.as_str();
        if schema.blocks.contains_key(name) {
            return Err(format!("`{name}` is a block, so it takes no `=`"));
        }
        all.insert(name.to_owned(), evaluate(&attribute.value, scope)?);
    }
    for block in body.blocks().filter(|one| !is_meta(&one.ident)) {
        let dynamic = block.labels.first().filter(|_| block.has_ident("dynamic"));
        let name = dynamic.map_or(block.ident.as_str(), |label| label.as_str());
        let nested = schema
            .blocks
            .get(name)
            .ok_or(format!("`{name}` is not a block; an argument needs `=`"))?;
        let slot = all.entry(name).or_insert(Json::Array(Vec::new()));
        match (slot, nested.nesting) {
            (slot, _) if dynamic.is_some() || *slot == unknown() => *slot = unknown(),
            (Json::Array(all), BlockNesting::List | BlockNesting::Set) => {
                all.push(arguments(&block.body, &nested.block, scope)?)
            }
            (slot, _) => *slot = arguments(&block.body, &nested.block, scope)?,
        }
    }
    Ok(all.into())
}

pub fn evaluate(expression: &Expression, scope: Scope<'_>) -> Result<Json, String> {
    Ok(match expression {
        Expression::Null(_) => Json::Null,
        Expression::Bool(value) => Json::Bool(*value.value()),
        Expression::Number(number) => {
            serde_json::from_str(&number.value().to_string()).unwrap_or_else(|_| unknown())
        }
        Expression::String(text) => text.as_str().into(),
        Expression::Array(all) => all
            .iter()
            .map(|one| evaluate(one, scope))
            .collect::<Result<_, _>>()?,
        Expression::Object(all) => {
            let mut members = Map::new();
            for (key, value) in all.iter() {
                let key = match key {
                    ObjectKey::Ident(key) => key.as_str(),
                    ObjectKey::Expression(Expression::String(key)) => key.as_str(),
                    ObjectKey::Expression(_) => return Ok(unknown()),
                };
                members.insert(key.to_owned(), evaluate(value.expr(), scope)?);
            }
            members.into()
        }
        Expression::FuncCall(call) => {
            let values: Result<Vec<_>, _> =
                call.args.iter().map(|one| evaluate(one, scope)).collect();
            match (call.name.name.as_str(), &values?[..]) {
                ("jsonencode", [value]) if is_known(value) => value.to_string().into(),
                _ => unknown(),
            }
        }
        Expression::Traversal(path) => {
            let names = path.operators.iter().filter_map(|step| match step.value() {
                TraversalOperator::GetAttr(name) => Some(name.as_str()),
                _ => None,
            });
            let root = path.expr.as_variable().map_or("", |root| root.as_str());
            reference(root, &Vec::from_iter(names), scope)?
        }
        _ => unknown(),
    })
}

fn reference(root: &str, names: &[&str], scope: Scope<'_>) -> Result<Json, String> {
    let core = scope.core;
    let (types, type_name, label, name) = match (root, names) {
        ("data", [type_name, label, name, ..]) => {
            (&core.schemas().data_sources, *type_name, label, *name)
        }
        (_, [label, name, ..]) => (&core.schemas().resources, root, label, *name),
        _ => return Ok(unknown()),
    };
    if !scope.ownership.has_attributes(type_name, label) {
        return Ok(unknown());
    }
    let block = types.get(type_name).map(|one| &one.block);
    if block.is_some_and(|one| !one.attributes.contains_key(name) && !one.blocks.contains_key(name))
    {
        return Err(format!("`{type_name}` has no attribute `{name}`"));
    }
    let applied = core.state(&format!("{root}.{label}"));
    let value = applied.map_or_else(unknown, |one| one.json()[name].take());
    // The mock omits optional properties that a real server returns.
    let attribute = block.and_then(|block| block.attributes.get(name));
    if value.is_null() && attribute.is_some_and(|one| one.computed) {
        return Ok(unknown());
    }
    Ok(value)
}

pub fn is_known(value: &Json) -> bool {
    match value {
        Json::Array(all) => all.iter().all(is_known),
        Json::Object(all) => *value != unknown() && all.values().all(is_known),
        _ => true,
    }
}
