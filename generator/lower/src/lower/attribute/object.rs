//! Builds an object's attributes: one for each field and `oneOf` variant, and a map for additional properties.

use super::collision::{Claim, Collision};
use super::corrections::{reference, undocumented};
use super::placement::{self, Unplaced};
use super::scope::Scope;
use super::{
    additional_properties, aliases, extensions, from_field, only_values, relocated,
    required_in_tests, undescribed, update_constant, variants, visible_constants,
};
use crate::lower::field::per_body::Shapes;
use crate::lower::field::{Field, compatibility};
use crate::lower::schema::relations;
use crate::lower::union::layout::{self, Layout};
use crate::lower::union::speakeasy;
use crate::model::AttributeMap;
use crate::naming;
use crate::openapi::Api;
use std::collections::BTreeMap;

/// Like [`lower`], for the value of an attribute, and not a resource or a variant.
pub fn lower_nested(api: &Api, shapes: &Shapes, scope: &Scope) -> AttributeMap {
    let mut members = lower(api, shapes, scope);
    only_values::show(api, shapes, scope, &mut members);
    members
}

/// The attributes of an object by name. Properties that get none are recorded in `scope.dropped`.
pub fn lower(api: &Api, shapes: &Shapes, scope: &Scope) -> AttributeMap {
    let bodies = compatibility::of_object(api, shapes);
    let is_speakeasy = extensions::has_speakeasy_shapes(api);
    let parts = (is_speakeasy && scope.layout() == Layout::Nested)
        .then(|| speakeasy::split(api, &bodies, scope.address.is_empty()))
        .flatten()
        .unwrap_or_else(|| layout::split(api, &bodies, scope.layout(), &scope.variant_naming()));
    let unsplit = shapes.create.as_deref();
    let is_merged = parts.variants.is_none() && parts.flat.is_none() && parts.tag.is_none();
    let merged_request = if is_merged {
        shapes.create.as_ref()
    } else {
        None
    };
    let tags = super::required_tags::Corrected::of(api, &parts.shapes, scope);
    let shapes = tags.shapes.clone();
    if let Some(create) = &shapes.create {
        let is_named = |wire: &str| {
            let stated = || extensions::name(api, &Field::named(&shapes, wire));
            scope.given_name(wire).or_else(stated).is_some()
        };
        let is_added = |wire: &str| undocumented::is_sent_as(scope, wire);
        scope
            .notes
            .borrow_mut()
            .extend(undescribed::properties(api, create, is_named, is_added));
    }
    let (placed, unplaced) = placement::apply(api, &shapes, scope);
    let mut attributes = field_attributes(api, unplaced, scope);
    tags.explain(&mut attributes);
    aliases::mark(&mut attributes);
    relocated::add(placed, scope, &mut attributes);
    additional_properties::add(
        api,
        &undocumented::with_names(&shapes, scope),
        scope,
        &mut attributes,
    );
    for request in shapes.request().iter() {
        relations::add_all(&request.relations, &mut attributes);
    }
    if let (Some(variants_by_body), Some(schema)) = (parts.variants, shapes.first()) {
        variants::add(api, &variants_by_body, schema, scope, &mut attributes);
        if let Some(create) = unsplit {
            required_in_tests::mark_shared(api, create, &mut attributes);
        }
    }
    if let Some(request) = merged_request {
        super::page_facts::add_variants(api, request, &mut attributes);
    }
    if let Some(flat) = parts.flat {
        flat.check(&mut attributes);
    }
    if let Some(tag) = parts.tag {
        variants::add_tag(&tag, &mut attributes);
    }
    if is_speakeasy {
        visible_constants::add(&bodies, &mut attributes);
    }
    if let Some(create) = unsplit.filter(|_| !scope.address.is_empty()) {
        required_in_tests::mark_first_variant(api, create, &mut attributes);
    }
    if let (None, Some(update)) = (&shapes.create, &shapes.update)
        && !scope.address.is_empty()
    {
        required_in_tests::mark_updated(update, &mut attributes);
    }
    attributes
}

/// Lowers each field to an attribute. Of several fields with one Terraform name, [`precedence`] picks one, and the
/// others are recorded in `scope` as dropped.
fn field_attributes(api: &Api, unplaced: Unplaced, scope: &Scope) -> AttributeMap {
    let (fields, shapes, mut dropped) = (unplaced.fields, &unplaced.shapes, unplaced.dropped);
    let mut claims: BTreeMap<String, Vec<&Field>> = BTreeMap::new();
    let fields = reference::apply(api, fields.iter(), scope);
    for field in &fields {
        match name_of(api, field, scope) {
            Some(name) => claims.entry(name).or_default().push(field),
            None => dropped.push((
                field.wire.clone(),
                "no Terraform name can be derived from it".to_owned(),
            )),
        }
    }
    let mut attributes = AttributeMap::default();
    for (name, mut competing_fields) in claims {
        competing_fields.sort_by_key(|field| precedence(api, field, &name, scope));
        let mut lowered = competing_fields.into_iter().filter_map(|field| {
            Some((field, from_field::lower(api, field, shapes, scope, &name)?))
        });
        let Some((kept, attribute)) = lowered.next() else {
            continue;
        };
        for (left, attribute) in lowered {
            let because = format!("`{}` already has its attribute name, `{name}`", kept.wire);
            dropped.push((left.wire.clone(), because));
            let address = format!("{}{name}", scope.address);
            if !scope.overrides.given.contains_key(&address)
                && attribute.deprecated.is_empty()
                && let (Some(kept), Some(left)) = (claim(kept), claim(left))
            {
                scope.collisions.borrow_mut().push(Collision {
                    address,
                    kept,
                    dropped: left,
                });
            }
        }
        attributes.insert(name.clone(), attribute);
        update_constant::add(api, kept, &name, &mut attributes);
    }
    scope.dropped.borrow_mut().extend(dropped);
    super::noise::mark_links(api, shapes.read.as_deref(), scope, &mut attributes);
    attributes
}

/// The Terraform name: from the mapping, an extension, a convention or the property.
pub fn name_of(api: &Api, field: &Field, scope: &Scope) -> Option<String> {
    match scope.given_name(&field.wire) {
        // A paired argument keeps its name where another attribute reads the same property.
        Some(given) if field.sent_at.is_none() => Some(given),
        _ => inferred_name(api, field, scope),
    }
}

pub fn inferred_name(api: &Api, field: &Field, scope: &Scope) -> Option<String> {
    let stated = extensions::name(api, field);
    let called = stated
        .as_ref()
        .or(field.name.as_ref())
        .unwrap_or(&field.wire);
    match scope.open.len() <= 1 {
        true => Some(naming::root_property(called, &scope.noun).ok()?.name),
        false => naming::property(called).ok(),
    }
}

/// Sort key for fields that map to the same Terraform name: the smallest keeps the name.
fn precedence(api: &Api, field: &Field, name: &str, scope: &Scope) -> [bool; 8] {
    let Field { wire, bodies, .. } = field;
    let all = [&bodies.create, &bodies.update, &bodies.read]
        .map(|one| Some(api.schema(&one.as_ref()?.schema)));
    let mapped = scope
        .overrides
        .given
        .get(&format!("{}{name}", scope.address))
        == Some(wire);
    let released = scope.objects.pinned.had(&scope.address, wire);
    let deprecated = all.iter().flatten().any(|schema| schema.deprecated);
    let sent = all[..2].iter().flatten().any(|schema| !schema.read_only);
    let required = sent && bodies.create.as_ref().is_some_and(|one| one.required);
    let odd = !wire.starts_with(char::is_alphabetic);
    let transliterated = naming::attribute(wire).is_err();
    [
        !mapped,
        !released,
        transliterated,
        !required,
        deprecated,
        !sent,
        wire != name,
        odd,
    ]
}

fn claim(field: &Field) -> Option<Claim> {
    Some(Claim {
        wire: field.wire.clone(),
        position: field.bodies.all().next()?.schema.clone(),
    })
}
