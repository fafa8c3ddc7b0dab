//! Merges the members of an `allOf` into one schema.
//!
//! Bounds are narrowed, enums intersected and all patterns kept. Against the specification, `nullable` in one member is
//! enough: documents write it beside a lone reference and mean it.

use super::union;
use crate::diagnostic::{Code, Diagnostic};
use crate::openapi::schema::keyword::required;
use crate::openapi::schema::{Additional, Object, Property, Schema, Shape, read};
use crate::openapi::{Api, Choice, JoinKind, Joined, Scalars, reference};
use crate::source::{Position, Tree};
use std::cmp::Ordering;
use std::collections::HashSet;
use tfsdk_conventions::collections::OrderBy;

/// Merges the `allOf` members of `node` into `schema`. `stack` is the stack of schemas being read.
pub fn all_of(api: &Api, schema: &mut Schema, node: &Tree, stack: &mut Vec<Position>) {
    let Some(members) = node.get("allOf") else {
        return;
    };
    let place = schema.position.child("allOf");
    let mut wanted = required::Wanted::default();
    wanted.add(node);
    // Merge properties once at the end: merging member by member would copy them each time.
    let mut deferred = Vec::new();
    for (index, _) in members.elements().iter().enumerate() {
        let mut member = read(api, &place.child(&index.to_string()), stack);
        union::drop_cyclic_choice(&mut member, stack);
        if !matches!(member.shape, Shape::Object(_)) {
            required::collect(api, &member.position, &mut wanted);
        }
        match (&mut schema.shape, &mut member.shape) {
            (Shape::Object(current), Shape::Object(other))
                if current.choice.is_none() && other.choice.is_none() =>
            {
                deferred.append(&mut current.properties);
                deferred.append(&mut other.properties);
            }
            _ => flush_deferred(api, schema, &mut deferred),
        }
        combine(api, schema, member);
    }
    flush_deferred(api, schema, &mut deferred);
    required::apply(schema, wanted.names);
}

fn flush_deferred(api: &Api, schema: &mut Schema, deferred: &mut Vec<Property>) {
    if let Shape::Object(object) = &mut schema.shape
        && !deferred.is_empty()
    {
        deferred.splice(0..0, std::mem::take(&mut object.properties));
        object.properties = merge_by_name(api, JoinKind::All, std::mem::take(deferred));
        require(object);
    }
}

/// Removes duplicates from `required`, and marks the properties that it names.
fn require(object: &mut Object) {
    let mut wanted = HashSet::new();
    object.required.retain(|name| wanted.insert(name.clone()));
    for property in &mut object.properties {
        property.required |= wanted.contains(&property.name);
    }
}

/// Reports a cycle that consists only of `allOf`. Cycles through `oneOf` are normal: variants refer to their base.
pub fn report_cycle(api: &Api, here: &Position, target: &Position, stack: &[Position]) {
    let start = stack.iter().position(|schema| schema == target);
    let cycle = &stack[start.unwrap_or(stack.len())..];
    let ends = cycle.iter().skip(1).chain([target]);
    if cycle.is_empty() || !cycle.iter().zip(ends).all(|(a, b)| is_member(api, a, b)) {
        return;
    }
    api.found.borrow_mut().push(
        Diagnostic::warning(Code::Circle, "this `allOf` contains its own schema")
            .at_value(&here.child("$ref"), "refers back to it")
            .at(target, "the schema")
            .help("remove this member, which is ignored"),
    );
}

fn is_member(api: &Api, schema: &Position, member: &Position) -> bool {
    let file = api.sources.file(schema.file);
    let members = file.at(&schema.pointer).and_then(|node| node.get("allOf"));
    let place = schema.child("allOf");
    (0..members.map(Tree::elements).unwrap_or_default().len()).any(|index| {
        reference::resolve(api, &place.child(&index.to_string())).is_ok_and(|end| end == *member)
    })
}

/// Reads a combination from [`Api::join`]. A later member of an `allOf` refines the earlier ones.
pub fn joined(api: &Api, joined: &Joined, stack: &mut Vec<Position>) -> Schema {
    let parts = joined.parts.iter().rev();
    let mut parts = parts.map(|part| read(api, part, stack)).collect::<Vec<_>>();
    match joined.kind {
        JoinKind::All => {
            let rest = parts.split_off(1.min(parts.len()));
            let mut schema = parts.pop().unwrap_or_default();
            for part in rest {
                combine(api, &mut schema, part);
            }
            schema
        }
        JoinKind::One => {
            let values = values_of_any(&mut parts);
            let any = parts
                .into_iter()
                .reduce(|one, other| either(api, one, other));
            Schema {
                values,
                ..any.unwrap_or_default()
            }
        }
    }
}

/// The enum values of all parts; empty if one part has no enum.
fn values_of_any(parts: &mut [Schema]) -> Vec<Tree> {
    let (mut values, mut known) = (Vec::new(), HashSet::new());
    if parts.iter().all(|part| !part.values.is_empty()) {
        for part in parts {
            let start = values.len();
            values.extend(part.values.drain(..).filter(|one| !known.contains(one)));
            known.extend(values[start..].iter().cloned());
        }
    }
    values
}

/// A schema that accepts the values of either, ignoring their enums.
fn either(api: &Api, one: Schema, other: Schema) -> Schema {
    let scalars = Scalars::of(&one.shape).zip(Scalars::of(&other.shape));
    let shape = match (one.shape, other.shape) {
        (Shape::Object(a), Shape::Object(b)) => {
            let required = |object: &Object| -> HashSet<String> {
                let required = object.properties.iter().filter(|one| one.required);
                required.map(|one| one.name.clone()).collect()
            };
            let of_both = &required(&a) & &required(&b);
            let mut properties = merge_properties(api, JoinKind::One, a.properties, b.properties);
            for property in &mut properties {
                property.required = of_both.contains(&property.name);
            }
            Shape::Object(Object {
                properties,
                ..Object::default()
            })
        }
        (a, b) if a == b => a,
        (Shape::Integer | Shape::Number, Shape::Integer | Shape::Number) => Shape::Number,
        (a, _) if let Some((one, other)) = scalars => one.or(other).shape().unwrap_or(a),
        (Shape::Array(Some(a)), Shape::Array(Some(b))) => {
            Shape::Array(Some(api.join(JoinKind::One, &a, &b)))
        }
        (Shape::Array(_), Shape::Array(_)) => Shape::Array(None),
        _ => Shape::Any,
    };
    Schema {
        position: one.position,
        shape,
        format: format_of_either(one.format, other.format),
        nullable: one.nullable || other.nullable,
        read_only: one.read_only && other.read_only,
        write_only: one.write_only || other.write_only,
        deprecated: one.deprecated && other.deprecated,
        description: match one.description.is_empty() {
            true => other.description,
            false => one.description,
        },
        ..Schema::default()
    }
}

/// The format of a value that may have either format. `password` wins, so that the value stays hidden.
pub(crate) fn format_of_either(one: String, other: String) -> String {
    match (one.as_str(), other.as_str()) {
        ("password", _) => one,
        (_, "password") => other,
        _ if one == other => one,
        _ => String::new(),
    }
}

/// Two schemas that no value satisfies together, or one that none satisfies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contradiction {
    pub message: &'static str,
    pub help: &'static str,
    pub first: Position,
    pub second: Position,
}

impl Contradiction {
    /// Whether a single schema forbids all values on purpose, as `false` does.
    pub fn is_meant(&self) -> bool {
        self.first == self.second
    }
}

/// Merges `member` into `schema`. Where only one value can be kept, that of `schema` wins.
pub fn combine(api: &Api, schema: &mut Schema, member: Schema) {
    let contradiction = |message, help| {
        Some(Box::new(Contradiction {
            message,
            help,
            first: schema.position.clone(),
            second: member.position.clone(),
        }))
    };
    let mut found = None;
    let first = std::mem::take(&mut schema.shape);
    // Of several scalar types, keep those that both allow.
    let several = |shape: &Shape| matches!(shape, Shape::Scalar(_));
    let narrowed = match several(&first) || several(&member.shape) {
        true => Scalars::of(&first)
            .zip(Scalars::of(&member.shape))
            .and_then(|(one, other)| one.and(other).shape()),
        false => None,
    };
    let shape = match (first, member.shape) {
        _ if let Some(shape) = narrowed => shape,
        (Shape::Any, shape) => shape,
        (shape, Shape::Any) => shape,
        (Shape::Object(a), Shape::Object(b)) => Shape::Object(merge_objects(api, a, b)),
        (Shape::Object(a), Shape::Union(b)) if b.has_objects() => {
            Shape::Object(with_variants(api, a, *b))
        }
        (Shape::Union(a), Shape::Object(b)) if a.has_objects() => {
            Shape::Object(with_variants(api, b, *a))
        }
        (Shape::Union(a), Shape::Union(b)) if a.is(api, &b) => Shape::Union(a),
        (Shape::Union(a), Shape::Union(b)) if a.has_objects() && b.has_objects() => {
            let current = with_variants(api, Object::default(), *a);
            Shape::Object(with_variants(api, current, *b))
        }
        (Shape::Number, Shape::Integer) | (Shape::Integer, Shape::Number) => Shape::Integer,
        (Shape::Array(Some(a)), Shape::Array(Some(b))) => Shape::Array(Some(if a == b {
            a
        } else {
            api.join(JoinKind::All, &a, &b)
        })),
        (Shape::Array(None), Shape::Array(b)) => Shape::Array(b),
        // The other member allows only one shape, so the union adds nothing.
        (Shape::Union(_), shape) | (shape, Shape::Union(_)) => shape,
        (a, b) if !several(&a) && std::mem::discriminant(&a) == std::mem::discriminant(&b) => a,
        (a, _) => {
            found = contradiction(
                "the members of `allOf` have different types, so no value is valid",
                "give all members the same type",
            );
            a
        }
    };
    if !schema.values.is_empty() && !member.values.is_empty() {
        let allowed: HashSet<&Tree> = member.values.iter().collect();
        let both = schema.values.iter().cloned();
        let both: Vec<Tree> = both.filter(|value| allowed.contains(value)).collect();
        if both.is_empty() {
            found = contradiction(
                "the members of `allOf` allow no value in common",
                "let both members allow at least one value",
            );
        } else {
            schema.values = both;
        }
    } else if schema.values.is_empty() {
        schema.values = member.values;
    }
    schema.shape = shape;
    schema.contradiction = schema
        .contradiction
        .take()
        .or(member.contradiction)
        .or(found);
    schema.nullable |= member.nullable;
    schema.read_only |= member.read_only;
    schema.write_only |= member.write_only;
    schema.create_only |= member.create_only;
    schema.deprecated |= member.deprecated;
    schema.unique_items |= member.unique_items;
    for (current, other) in [
        (&mut schema.title, member.title),
        (&mut schema.description, member.description),
        (&mut schema.format, member.format),
    ] {
        if current.is_empty() {
            *current = other;
        }
    }
    schema.default = schema.default.take().or(member.default);
    schema.example = schema.example.take().or(member.example);
    schema.multiple_of = schema.multiple_of.take().or(member.multiple_of);
    for pattern in member.patterns {
        if !schema.patterns.contains(&pattern) {
            schema.patterns.push(pattern);
        }
    }
    narrower(&mut schema.minimum, member.minimum, Ordering::Greater);
    narrower(&mut schema.maximum, member.maximum, Ordering::Less);
    narrower(&mut schema.above, member.above, Ordering::Greater);
    narrower(&mut schema.below, member.below, Ordering::Less);
    schema.min_properties = schema.min_properties.max(member.min_properties);
    schema.max_properties = least(schema.max_properties, member.max_properties);
    schema.names = schema.names.take().or(member.names);
    for relation in member.relations {
        if !schema.relations.contains(&relation) {
            schema.relations.push(relation);
        }
    }
    schema.min_length = schema.min_length.max(member.min_length);
    schema.min_items = schema.min_items.max(member.min_items);
    schema.max_length = least(schema.max_length, member.max_length);
    schema.max_items = least(schema.max_items, member.max_items);
    for (name, value) in member.extensions {
        match (schema.extensions.get_mut(&name), value) {
            // Each member lists its own secrets.
            (Some(Tree::Array(names)), Tree::Array(more)) if name == "x-sensitive" => {
                names.extend(more)
            }
            (Some(_), _) => {}
            (None, value) => drop(schema.extensions.insert(name, value)),
        }
    }
}

fn least(one: Option<u64>, other: Option<u64>) -> Option<u64> {
    one.into_iter().chain(other).min()
}

fn narrower(current: &mut Option<String>, other: Option<String>, wanted: Ordering) {
    let Some(other) = other else { return };
    let keep = current
        .as_ref()
        .is_some_and(|current| compared(current, &other) != wanted.reverse());
    if !keep {
        *current = Some(other);
    }
}

/// The order of two numbers in digits.
pub(crate) fn compared(one: &str, other: &str) -> Ordering {
    match (one.parse::<i128>(), other.parse::<i128>()) {
        (Ok(one), Ok(other)) => one.cmp(&other),
        _ => {
            let of = |digits: &str| digits.parse::<f64>().unwrap_or_default();
            of(one).total_cmp(&of(other))
        }
    }
}

fn merge_objects(api: &Api, a: Object, b: Object) -> Object {
    let mut required = a.required;
    required.extend(b.required);
    let mut all = Object {
        properties: merge_properties(api, JoinKind::All, a.properties, b.properties),
        required,
        additional: match (a.additional, b.additional) {
            (Additional::Unstated, other) | (other, Additional::Unstated) => other,
            (Additional::Schema(a), Additional::Schema(b)) if a != b => {
                Additional::Schema(api.join(JoinKind::All, &a, &b))
            }
            (Additional::Any, other) => other,
            (first, _) => first,
        },
        keys: a.keys.or(b.keys),
        choice: a.choice,
    };
    if !all.properties.is_empty() {
        require(&mut all);
    }
    match b.choice {
        Some(choice) => with_variants(api, all, *choice),
        None => all,
    }
}

/// Adds the object variants of `choice` to an object. The properties of a second choice become optional ones.
fn with_variants(api: &Api, mut object: Object, mut choice: Choice) -> Object {
    choice.wholes.clear();
    match &object.choice {
        None => object.choice = Some(Box::new(choice)),
        Some(current) if current.is(api, &choice) => {}
        Some(_) => {
            let current = std::mem::take(&mut object.properties);
            let required: HashSet<&String> = object.required.iter().collect();
            let optional = choice.properties.into_iter().map(|property| Property {
                required: property.required || required.contains(&property.name),
                ..property
            });
            object.properties = merge_properties(api, JoinKind::One, current, optional.collect());
        }
    }
    object
}

/// The properties of both lists, merged by [`merge_by_name`].
pub(crate) fn merge_properties(
    api: &Api,
    how: JoinKind,
    a: Vec<Property>,
    b: Vec<Property>,
) -> Vec<Property> {
    let mut properties = a;
    properties.extend(b);
    merge_by_name(api, how, properties)
}

/// Merges properties of the same name into one, whose schema combines theirs.
pub(crate) fn merge_by_name(
    api: &Api,
    how: JoinKind,
    mut properties: Vec<Property>,
) -> Vec<Property> {
    // The sort is stable, so earlier schemas stay first.
    properties.order_by(|a, b| a.name.cmp(&b.name));
    let same = properties.chunk_by(|a, b| a.name == b.name);
    same.filter_map(|same| {
        let places = same.iter().map(|property| property.schema.clone());
        Some(Property {
            name: same.first()?.name.clone(),
            required: same.iter().any(|property| property.required),
            schema: api.join_all(how, places.collect())?,
        })
    })
    .collect()
}
