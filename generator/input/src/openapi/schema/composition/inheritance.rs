//! Reads polymorphism by inheritance, as in Swagger 2.0: a base schema has a `discriminator` but no `oneOf`, and its
//! variants are the *subtypes*, the schemas that list it in their `allOf`.

use super::all_of::merge_properties;
use super::discriminator;
use super::discriminator::Discriminator;
use crate::diagnostic::{Code, Diagnostic};
use crate::openapi::schema::{Object, Property, Schema, Shape};
use crate::openapi::{Api, Branch, Choice, JoinKind, reference, schema};
use crate::source::{Position, Tree};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// With more subtypes, their properties are merged into one object.
const MAX_VARIANTS: usize = 60;

/// The named schemas that directly extend each base.
pub(crate) type SubtypeIndex = BTreeMap<Position, Vec<Position>>;

/// A base schema and its subtypes.
#[derive(Debug)]
pub(crate) struct Extended {
    /// The discriminator property.
    property: String,
    /// Whether the discriminator also maps a value to the base itself.
    includes_base: bool,
    /// Each subtype's position, with its value in the discriminator's `mapping`.
    places: Vec<(Option<String>, Position)>,
    /// The same positions after following references.
    targets: BTreeSet<Position>,
}

struct Subtype {
    branch: Branch,
    schema: Schema,
}

/// If `schema` is such a base, adds its subtypes to it as variants. Merges their properties into it instead if there
/// are too many, if the base is itself a variant, or if no discriminator value names one.
pub fn read(api: &Api, schema: &mut Schema, node: &Tree, stack: &mut Vec<Position>) {
    let stands_alone = ["oneOf", "anyOf"]
        .iter()
        .all(|word| node.get(word).is_none());
    let has_choice = match &schema.shape {
        Shape::Object(object) => object.choice.is_some(),
        Shape::Any => false,
        _ => return,
    };
    if node.get("discriminator").is_none() || has_choice || !stands_alone {
        return;
    }
    let base = schema.position.clone();
    let extended = extended(api, &base, node);
    let Extended {
        property,
        includes_base,
        places,
        targets,
    } = &*extended;
    if places.is_empty() || property.is_empty() {
        return;
    }
    // A subtype is being read, and has reached this base through its `allOf`.
    if stack.iter().any(|place| targets.contains(place)) {
        api.work.cuts.set(api.work.cuts.get() + 1);
        return;
    }
    let mut subtypes: Vec<Subtype> = places
        .iter()
        .map(|(value, place)| subtype(api, value.clone(), place, stack))
        .collect();
    let has_values = retain_allowed(api, schema, property, &mut subtypes);
    let mut properties: Vec<Property> = Vec::new();
    for subtype in &subtypes {
        properties = merge_properties(
            api,
            JoinKind::One,
            properties,
            subtype.schema.properties().to_vec(),
        );
    }
    let is_required_by_all = |name: &str| {
        let own = |subtype: &Subtype| {
            subtype
                .schema
                .property(name)
                .is_some_and(|own| own.required)
        };
        subtypes.iter().all(own)
    };
    for own in &mut properties {
        own.required = !includes_base && is_required_by_all(&own.name);
    }
    if schema.shape == Shape::Any {
        schema.shape = Shape::Object(Object::default());
    }
    let Shape::Object(object) = &mut schema.shape else {
        return;
    };
    let adds = |property: &Property| {
        object
            .properties
            .iter()
            .all(|own| own.name != property.name)
    };
    if !properties.iter().any(adds) {
        return;
    }
    if has_values && !includes_base && subtypes.len() <= MAX_VARIANTS {
        object.choice = Some(Box::new(Choice {
            required: object.required.iter().cloned().collect(),
            discriminator: property.clone(),
            branches: subtypes.into_iter().map(|subtype| subtype.branch).collect(),
            wholes: Vec::new(),
            can_be_told: true,
            properties,
        }));
        return;
    }
    if !includes_base {
        report_merged(api, &base, property, subtypes.len());
    }
    let own = std::mem::take(&mut object.properties);
    object.properties = merge_properties(api, JoinKind::All, own, properties);
}

/// Finds the subtypes of a base without reading them. The result is cached.
fn extended(api: &Api, base: &Position, node: &Tree) -> Rc<Extended> {
    if let Some(known) = api.extended.borrow().get(base) {
        return Rc::clone(known);
    }
    let discriminator = Discriminator::read(api, base, node);
    let is_union = node.get("oneOf").or(node.get("anyOf")).is_some();
    if !is_union && super::discriminator::default_variant(api, base, node).is_some() {
        super::discriminator::report_default(api, base);
    }
    let mapped = discriminator.targets();
    let (includes_base, places) = match mapped.is_empty() {
        true => {
            let all = extending(api, base).into_iter();
            (false, all.map(|place| (None, place)).collect())
        }
        false => mapped_subtypes(api, base, mapped),
    };
    let targets = places.iter().map(|(_, place)| resolved(api, place));
    let extended = Rc::new(Extended {
        targets: targets.collect(),
        property: discriminator.property,
        includes_base,
        places,
    });
    let mut all = api.extended.borrow_mut();
    all.insert(base.clone(), Rc::clone(&extended));
    extended
}

/// Whether the discriminator's `mapping` names the base itself, and the subtypes that it names.
fn mapped_subtypes(
    api: &Api,
    base: &Position,
    mapped: Vec<(&str, &Position)>,
) -> (bool, Vec<(Option<String>, Position)>) {
    let mut includes_base = false;
    let mut subtypes = Vec::new();
    for (value, place) in mapped {
        match resolved(api, place) == *base {
            true => includes_base = true,
            false => subtypes.push((Some(value.to_owned()), place.clone())),
        }
    }
    (includes_base, subtypes)
}

/// All schemas that have `base` in their `allOf`, also through others.
fn extending(api: &Api, base: &Position) -> Vec<Position> {
    let all = api.subtypes.get_or_init(|| find(api));
    let mut found = Vec::new();
    let mut seen = BTreeSet::from([base.clone()]);
    let mut next = vec![base.clone()];
    while let Some(base) = next.pop() {
        for place in all.get(&base).into_iter().flatten() {
            let resolved = resolved(api, place);
            if seen.insert(resolved.clone()) {
                found.push(place.clone());
                next.push(resolved);
            }
        }
    }
    found.sort();
    found
}

/// Indexes the subtypes of every named schema.
fn find(api: &Api) -> SubtypeIndex {
    let mut subtypes = SubtypeIndex::new();
    for file in &api.documents {
        let source = api.sources.file(*file);
        for section in [&["components", "schemas"][..], &["definitions"]] {
            let root = Position::root(*file);
            let section = section
                .iter()
                .fold(root, |place, segment| place.child(segment));
            let schemas = source.at(&section.pointer).map(Tree::members);
            for (name, _) in schemas.unwrap_or_default() {
                let place = section.child(name);
                for base in bases(api, &place) {
                    subtypes.entry(base).or_default().push(place.clone());
                }
            }
        }
    }
    subtypes
}

/// The members of `allOf` that are references.
fn bases(api: &Api, place: &Position) -> BTreeSet<Position> {
    let all = resolved(api, place).child("allOf");
    let file = api.sources.file(all.file);
    let members = file.at(&all.pointer).map(Tree::elements);
    let members = members.unwrap_or_default().iter().enumerate();
    let references = members.filter(|(_, member)| member.get("$ref").is_some());
    references
        .map(|(index, _)| resolved(api, &all.child(&index.to_string())))
        .collect()
}

fn resolved(api: &Api, place: &Position) -> Position {
    reference::resolve(api, place).unwrap_or_else(|_| place.clone())
}

fn subtype(
    api: &Api,
    value: Option<String>,
    place: &Position,
    stack: &mut Vec<Position>,
) -> Subtype {
    let position = resolved(api, place);
    let file = api.sources.file(position.file);
    let node = file.at(&position.pointer);
    let extension = node.and_then(|node| node.get("x-ms-discriminator-value"));
    let value = value.or_else(|| extension.and_then(Tree::as_str).map(str::to_owned));
    let mapped = value.is_some();
    let name = value.or_else(|| discriminator::name(api, place));
    Subtype {
        branch: Branch {
            position,
            name: name.unwrap_or_default(),
            mapped,
            told_by: String::new(),
        },
        schema: schema::read(api, place, stack),
    }
}

/// Drops the subtypes whose value the base's `enum` excludes. If that would drop all, keeps them and returns false.
fn retain_allowed(api: &Api, base: &Schema, property: &str, subtypes: &mut Vec<Subtype>) -> bool {
    let values = |schema: &Schema| {
        let tag = schema.property(property);
        let tag = tag.map(|tag| schema::read(api, &tag.schema, &mut Vec::new()));
        tag.map(|tag| tag.values).unwrap_or_default()
    };
    let allowed = values(base);
    if allowed.is_empty() {
        return true;
    }
    let is_allowed = |subtype: &Subtype| match values(&subtype.schema).as_slice() {
        [only] if !subtype.branch.mapped => allowed.contains(only),
        _ => allowed.iter().any(|value| match value {
            Tree::String(text) | Tree::Number(text) => **text == *subtype.branch.name,
            _ => false,
        }),
    };
    let known = subtypes.iter().any(is_allowed);
    if known {
        subtypes.retain(is_allowed);
    }
    known
}

fn report_merged(api: &Api, base: &Position, property: &str, count: usize) {
    let (code, message, help) = match count > MAX_VARIANTS {
        true => (
            Code::TooLarge,
            format!(
                "{count} schemas extend this one with `allOf`, more than the limit of {MAX_VARIANTS} variants"
            ),
            "list the variants that you need in the discriminator's `mapping`",
        ),
        false => (
            Code::Malformed,
            format!(
                "no value of the discriminator `{property}` names a schema that extends this one"
            ),
            "map each value to its schema in the discriminator's `mapping`",
        ),
    };
    api.found.borrow_mut().push(
        Diagnostic::warning(code, message)
            .at(
                base,
                "read as one object with the properties of all variants",
            )
            .help(help),
    );
}
