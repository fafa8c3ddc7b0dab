//! Reads `oneOf` and `anyOf`. A null branch makes the schema nullable, a single branch is merged, scalar branches
//! become one type or enum, and anything else becomes a [`Choice`] of variants.

use super::all_of::{combine, format_of_either, merge_by_name, merge_properties};
use super::discriminator::Discriminator;
use super::nested_union::Part;
use super::{discriminator, nested_union, second_union};
use crate::diagnostic::{Code, Diagnostic};
use crate::openapi::schema::keyword::{required, value_labels};
use crate::openapi::schema::{Additional, Object, Property, Schema, Shape};
use crate::openapi::{Api, JoinKind, Scalars, reference, schema};
use crate::source::{Position, Tree};
use std::collections::{BTreeSet, HashSet};

/// The variants of a union.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Choice {
    /// The discriminator property; empty if the document names none.
    pub discriminator: String,
    /// The variants that are objects with properties.
    pub branches: Vec<Branch>,
    /// The variants that are scalars, lists or maps, and so are held as one whole value.
    pub wholes: Vec<Whole>,
    /// Whether the variants can be distinguished in a value: apart from objects with properties, each type has at most
    /// one.
    pub can_be_told: bool,
    /// The properties of all object variants together.
    pub properties: Vec<Property>,
    /// The properties that the enclosing schema requires of each variant.
    pub required: BTreeSet<String>,
}

/// A variant that is an object with properties.
#[derive(Clone, Debug, PartialEq)]
pub struct Branch {
    /// Its position after following references.
    pub position: Position,
    /// The value of the discriminator, or what the document calls the schema; may be empty.
    pub name: String,
    /// Whether the document says that the discriminator has `name` as its value.
    pub mapped: bool,
    /// Its discriminator property, if that differs from the union's.
    pub told_by: String,
}

/// A variant that is not an object with properties. `name` is its type, such as `list`.
#[derive(Clone, Debug, PartialEq)]
pub struct Whole {
    pub name: &'static str,
    pub position: Position,
}

/// Reads the `oneOf` and `anyOf` of `node` into `schema`. `stack` is the stack of schemas being read.
pub fn read(api: &Api, schema: &mut Schema, node: &Tree, stack: &mut Vec<Position>) {
    for keyword in ["oneOf", "anyOf"] {
        let Some(list) = node.get(keyword) else {
            continue;
        };
        match schema.choice().is_some() {
            true => second_union::read(api, schema, keyword, |second| {
                read_into(api, second, keyword, list, node, stack);
            }),
            false => read_into(api, schema, keyword, list, node, stack),
        }
        let mut wanted = required::Wanted::default();
        wanted.add(node);
        required::apply(schema, wanted.names);
    }
}

/// Removes the choice of an `allOf` member if one of its variants is being read: that variant extends its own base.
pub fn drop_cyclic_choice(member: &mut Schema, stack: &[Position]) {
    if let Shape::Object(object) = &mut member.shape
        && let Some(choice) = &object.choice
        && choice
            .branches
            .iter()
            .any(|branch| stack.contains(&branch.position))
    {
        object.choice = None;
    }
}

/// Reads the branches in `list`, the value of `keyword`, into `schema`: as its type, as variants or as more properties.
fn read_into(
    api: &Api,
    schema: &mut Schema,
    keyword: &str,
    list: &Tree,
    node: &Tree,
    stack: &mut Vec<Position>,
) {
    let owner = schema.position.clone();
    let place = owner.child(keyword);
    let read = |index: usize| schema::read(api, &place.child(&index.to_string()), stack);
    let branches = Vec::from_iter((0..list.elements().len()).map(read));
    // A base that is read as part of one variant must not get the other variants' properties.
    let is_base = branches
        .iter()
        .any(|branch| stack.contains(&branch.position) && branch.position != owner);
    if is_base && !schema.properties().is_empty() {
        return;
    }
    let several = branches.len() > 1;
    let mut parts: Vec<(Position, Schema)> = Vec::new();
    for (index, branch) in branches.into_iter().enumerate() {
        if branch.only_null || several && only_nullable(&list.elements()[index]) {
            schema.nullable = true;
        } else {
            schema.nullable |= branch.nullable;
            parts.push((place.child(&index.to_string()), branch));
        }
    }
    if parts.len() == 1 {
        let (_, mut only) = parts.remove(0);
        only.nullable = false;
        // A recursive schema is identified by its own position, not by this reference to it.
        if schema.shape == Shape::Any {
            schema.position = only.position.clone();
        }
        combine(api, schema, only);
        return;
    }
    let parts = nested_union::flatten(api, parts, stack);
    let restricts = |branch: &Schema| match &branch.shape {
        Shape::Any => branch.values.is_empty(),
        Shape::Object(object) => object.properties.is_empty() && object.choice.is_none(),
        _ => false,
    };
    let any = |branch: &Schema| branch.shape == Shape::Any && branch.values.is_empty();
    // Drop a type guessed from keywords: `minimum` restricts numbers, but allows strings (JSON Schema, core 7.6.1).
    if is_guessed(schema, node) && !parts.is_empty() && !parts.iter().any(|part| any(&part.schema))
    {
        schema.shape = Shape::Any;
    }
    match &mut schema.shape {
        // Branches such as `required: [a]` only restrict what another schema describes.
        Shape::Any if parts.iter().all(|part| any(&part.schema)) => {}
        Shape::Any => alternatives(api, schema, parts, node),
        Shape::Object(object) => {
            if parts.iter().all(|part| restricts(&part.schema)) {
                return;
            }
            let own: HashSet<&String> = object.properties.iter().map(|one| &one.name).collect();
            let mut new = parts.iter().flat_map(|part| part.schema.properties());
            if new.all(|new| own.contains(&new.name)) {
                return;
            }
            let mut choice = choice(api, &owner, &parts, node);
            choice.wholes.clear();
            if choice.of_objects() {
                object.choice = Some(Box::new(choice));
            } else {
                let own = std::mem::take(&mut object.properties);
                object.properties = merge_properties(api, JoinKind::One, own, choice.properties);
            }
        }
        // A type beside constants is how 3.1 spells an `enum` whose values have descriptions.
        own => {
            let mut listed = Schema::any_at(place);
            alternatives(api, &mut listed, parts, node);
            let both = Scalars::of(own).zip(Scalars::of(&listed.shape));
            if both.is_some_and(|(own, other)| own.and(other).shape().is_some()) {
                combine(api, schema, listed);
            }
        }
    }
}

/// Whether the shape follows from nothing but keywords that restrict values of one type.
pub fn is_guessed(schema: &Schema, node: &Tree) -> bool {
    let defining = ["type", "allOf", "enum", "const", "properties", "items"];
    let is_map = matches!(&schema.shape, Shape::Object(object) if matches!(object.additional, Additional::Schema(_)));
    !is_map
        && schema.properties().is_empty()
        && defining.iter().all(|keyword| node.get(keyword).is_none())
}

/// Whether a branch is just `{nullable: true}`, which documents before 3.1 use for null.
fn only_nullable(branch: &Tree) -> bool {
    let flag = |name: &str| branch.get(name).and_then(Tree::as_bool) == Some(true);
    let neutral = ["nullable", "x-nullable", "title", "description"];
    let members = branch.members();
    (flag("nullable") || flag("x-nullable"))
        && members
            .iter()
            .all(|(name, _)| neutral.contains(&name.as_ref()))
}

/// Sets the shape of a `schema` that has no type of its own: one scalar type or enum if possible, otherwise a union.
fn alternatives(api: &Api, schema: &mut Schema, parts: Vec<Part>, node: &Tree) {
    if parts.is_empty() {
        return;
    }
    let mut scalars = parts
        .iter()
        .map(|part| Scalars::of(&part.schema.shape))
        .reduce(|one, other| Some(one?.or(other?)))
        .flatten();
    if let Some(shape) = scalars.take().and_then(Scalars::shape) {
        schema.shape = shape;
        if schema.format.is_empty() {
            let formats = parts.iter().map(|part| part.schema.format.clone());
            schema.format = formats.reduce(format_of_either).unwrap_or_default();
        }
    } else {
        let choice = choice(api, &schema.position, &parts, node);
        schema.shape = match &choice.properties[..] {
            // Object variants that differ only in their constraints.
            [] if !choice.can_be_told
                && parts
                    .iter()
                    .all(|part| matches!(part.schema.shape, Shape::Object(_))) =>
            {
                Shape::Object(Object::default())
            }
            _ => Shape::Union(Box::new(choice)),
        };
        return;
    }
    if parts.iter().all(|part| !part.schema.values.is_empty()) {
        value_labels::read_titles(schema, parts.iter().map(|part| &part.schema));
        let mut known: HashSet<Tree> = schema.values.iter().cloned().collect();
        let values = parts.into_iter().flat_map(|part| part.schema.values);
        let new = values.filter(|value| known.insert(value.clone()));
        schema.values.extend(new);
    }
}

/// Builds the choice, and names each variant.
fn choice(api: &Api, place: &Position, parts: &[Part], node: &Tree) -> Choice {
    let discriminator = Discriminator::read(api, place, node);
    let objects: Vec<&Part> = parts
        .iter()
        .filter(|part| is_object(&part.schema))
        .collect();
    let mut values = discriminator.values(api, &objects);
    discriminator.add_listed(api, &objects, &mut values);
    let is_open = has_open_default(api, place, node, &discriminator.property, &objects);
    let mut branches = Vec::new();
    let mut unidentified = None;
    for (part, values) in objects.into_iter().zip(values) {
        let position = reference::resolve(api, &part.place).unwrap_or_else(|_| part.place.clone());
        let branch = |name: String, mapped| Branch {
            position: position.clone(),
            name,
            mapped,
            told_by: String::new(),
        };
        let inner = part.inner.iter().filter(|inner| !inner.told_by.is_empty());
        let inner: Vec<&Branch> = inner.collect();
        if !values.is_empty() {
            branches.extend(values.into_iter().map(|value| branch(value, true)));
        } else if inner.is_empty() {
            let name = discriminator::name(api, &part.place);
            if name.is_none() && !has_constant(api, &part.schema, &discriminator.property) {
                unidentified.get_or_insert(position.clone());
            }
            let title = || part.schema.title.clone();
            branches.push(branch(name.unwrap_or_else(title), false));
        } else {
            branches.extend(inner.into_iter().cloned());
        }
    }
    let mut property = discriminator.property;
    if is_open {
        property.clear();
    }
    if let Some(variant) = unidentified.filter(|_| !property.is_empty()) {
        api.found.borrow_mut().push(
            Diagnostic::warning(
                Code::Malformed,
                format!("no value of the discriminator `{property}` identifies this variant"),
            )
            .at(&variant, "this variant")
            .at(
                &place.child("discriminator"),
                "so the discriminator is ignored",
            )
            .help(
                "add the variant to the discriminator's `mapping`, or give its discriminator \
             property a `const`",
            ),
        );
        property.clear();
    }
    let all = parts.iter().flat_map(|part| part.schema.properties());
    let mut counted = merge_by_name(api, JoinKind::One, all.cloned().collect());
    for property in &mut counted {
        property.required = parts
            .iter()
            .filter(|Part { schema, .. }| is_object(schema))
            .all(|Part { schema, .. }| {
                let own = schema.property(&property.name);
                own.is_some_and(|own| own.required)
            });
    }
    let wholes = wholes(api, parts);
    Choice {
        discriminator: property,
        can_be_told: wholes.is_some(),
        wholes: wholes.unwrap_or_default(),
        branches,
        properties: counted,
        required: BTreeSet::new(),
    }
}

/// Whether the variant of `defaultMapping` (3.2) takes any other value of `property`, which the other variants have as
/// constants. The constants then identify those, and the property is an argument of the default variant.
fn has_open_default(
    api: &Api,
    place: &Position,
    node: &Tree,
    property: &str,
    objects: &[&Part],
) -> bool {
    let Some(default) = discriminator::default_variant(api, place, node) else {
        return false;
    };
    let open: Vec<&&Part> = objects
        .iter()
        .filter(|part| !has_constant(api, &part.schema, property))
        .collect();
    match open[..] {
        [] => false,
        [only] if reference::steps(api, &only.place).contains(&default) => true,
        _ => {
            discriminator::report_default(api, place);
            false
        }
    }
}

/// Whether the object's schema allows only one value for `property`.
fn has_constant(api: &Api, schema: &Schema, property: &str) -> bool {
    let own = schema.property(property);
    own.is_some_and(|own| schema::read(api, &own.schema, &mut Vec::new()).values.len() == 1)
}

/// Whether two places have the same schema, or one that is written alike.
fn same(api: &Api, one: &Position, other: &Position) -> bool {
    let end = |place: &Position| reference::resolve(api, place).unwrap_or_else(|_| place.clone());
    let (one, other) = (end(one), end(other));
    if one == other {
        return true;
    }
    // In another file, the same references would have other targets.
    let file = api.sources.file(one.file);
    one.file == other.file
        && matches!(
            (file.at(&one.pointer), file.at(&other.pointer)),
            (Some(one), Some(other)) if one.says_the_same(other)
        )
}

fn is_object(schema: &Schema) -> bool {
    !schema.properties().is_empty()
}

/// The variants other than objects with properties. `None` if a value would not show which one it is.
fn wholes(api: &Api, parts: &[Part]) -> Option<Vec<Whole>> {
    let mut found: Vec<Whole> = Vec::new();
    let mut single: Option<Scalars> = None;
    let mut singles = Vec::new();
    for Part { place, schema, .. } in parts.iter().filter(|part| !is_object(&part.schema)) {
        if let Some(scalars) = Scalars::of(&schema.shape) {
            single = Some(single.map_or(scalars, |known| known.or(scalars)));
            singles.push(place.clone());
            continue;
        }
        let name = match &schema.shape {
            Shape::Array(Some(_)) => "list",
            Shape::Object(object) if matches!(object.additional, Additional::Schema(_)) => "map",
            _ => return None,
        };
        let taken = found.iter().any(|whole| whole.name == name);
        // A map may look like any of the objects.
        if taken || name == "map" && parts.iter().any(|Part { schema, .. }| is_object(schema)) {
            return None;
        }
        found.push(Whole {
            name,
            position: place.clone(),
        });
    }
    if let (Some(scalars), Some(position)) = (single, api.join_all(JoinKind::One, singles)) {
        let name = match scalars.shape()? {
            Shape::String => "text",
            Shape::Boolean => "boolean",
            Shape::Integer | Shape::Number => "number",
            _ => "value",
        };
        found.push(Whole { name, position });
    }
    Some(found)
}

impl Choice {
    /// Requires these properties in each variant that has them.
    pub(crate) fn require(&mut self, names: impl IntoIterator<Item = String>) {
        self.required.extend(names);
        for property in &mut self.properties {
            property.required |= self.required.contains(&property.name);
        }
    }

    /// Whether the variants can be distinguished, and one is an object with properties.
    pub fn has_objects(&self) -> bool {
        self.can_be_told && !self.branches.is_empty()
    }

    /// Whether both have the same variants and discriminators, wherever they are written.
    pub(crate) fn is(&self, api: &Api, other: &Self) -> bool {
        let branches = self.branches.iter().zip(&other.branches);
        let wholes = self.wholes.iter().zip(&other.wholes);
        self.discriminator == other.discriminator
            && self.can_be_told == other.can_be_told
            && self.branches.len() == other.branches.len()
            && self.wholes.len() == other.wholes.len()
            && branches.into_iter().all(|(own, other)| {
                (&own.name, own.mapped, &own.told_by) == (&other.name, other.mapped, &other.told_by)
                    && same(api, &own.position, &other.position)
            })
            && wholes.into_iter().all(|(own, other)| {
                own.name == other.name && same(api, &own.position, &other.position)
            })
    }

    /// Whether all variants are objects with properties.
    pub fn of_objects(&self) -> bool {
        self.can_be_told && self.wholes.is_empty() && !self.branches.is_empty()
    }
}
