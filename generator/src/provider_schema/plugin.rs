//! Converts the schema that a running provider returns over the plugin protocol to a [`ProviderSchema`].

use super::read::is_name;
use super::served::constraint;
use super::{Member, Members, Presence, ProviderSchema, Syntax, Type, TypeSchema, Types};
use crate::diagnostic::brief;
use crate::model;
use tfplugin6::proto;
use tfplugin6::proto::schema::{self, nested_block, object};
use tfsdk_conventions::collections::IntoMap;

/// The error completes "its schema has ".
type Result<T> = std::result::Result<T, String>;

/// A provider does not know its address, so `address` is any string that ends in its name.
pub fn of_plugin(schemas: &tfsdk_beside::Schemas, address: String) -> Result<ProviderSchema> {
    let all = &schemas.types;
    let actions = all.action_schemas.iter();
    let identities = schemas
        .identities
        .identity_schemas
        .iter()
        .map(|(name, one)| {
            let names = one.identity_attributes.iter().map(|one| one.name.clone());
            (name.clone(), names.collect())
        });
    Ok(ProviderSchema {
        address,
        arguments: members(all.provider.as_ref().and_then(|one| one.block.as_ref()))?,
        resources: types(&all.resource_schemas)?,
        data_sources: types(&all.data_source_schemas)?,
        ephemeral: types(&all.ephemeral_resource_schemas)?,
        actions: types(actions.filter_map(|(name, one)| Some((name, one.schema.as_ref()?))))?,
        list_resources: types(&all.list_resource_schemas)?,
        functions: all
            .functions
            .keys()
            .map(|name| checked(name))
            .collect::<Result<_>>()?,
        identities: identities.into_map(),
    })
}

fn checked(name: &str) -> Result<String> {
    match is_name(name) {
        true => Ok(name.to_owned()),
        false => Err(format!("the invalid name `{}`", brief(name))),
    }
}

fn types<'a>(all: impl IntoIterator<Item = (&'a String, &'a proto::Schema)>) -> Result<Types> {
    let read = |(name, one): (&String, &proto::Schema)| {
        let schema = TypeSchema {
            version: one.version.clamp(0, model::LAST_VERSION),
            members: members(one.block.as_ref())?,
        };
        Ok((checked(name)?, schema))
    };
    all.into_iter().map(read).collect()
}

fn members(block: Option<&schema::Block>) -> Result<Members> {
    let attributes = block.iter().flat_map(|one| &one.attributes);
    let blocks = block.iter().flat_map(|one| &one.block_types);
    attributes
        .map(attribute)
        .chain(blocks.map(nested))
        .collect()
}

fn attribute(served: &schema::Attribute) -> Result<(String, Member)> {
    let name = checked(&served.name)?;
    let presence = match (served.required, served.optional, served.computed) {
        (true, ..) => Presence::Required,
        (_, true, true) => Presence::OptionalComputed,
        (_, true, false) => Presence::Optional,
        _ => Presence::Computed,
    };
    let (ty, syntax) = match &served.nested_type {
        Some(nested) => {
            let object = Type::Object(
                nested
                    .attributes
                    .iter()
                    .map(attribute)
                    .collect::<Result<_>>()?,
            );
            let ty = match nested.nesting() {
                object::NestingMode::List => Type::List(object.into()),
                object::NestingMode::Set => Type::Set(object.into()),
                object::NestingMode::Map => Type::Map(object.into()),
                _ => object,
            };
            (ty, Syntax::Nested)
        }
        None => {
            let ty = tfsdk::Type::from_json(&served.r#type)
                .map_err(|_| format!("an invalid type for `{name}`"))?;
            (constraint(&ty, presence), Syntax::Plain)
        }
    };
    let member = Member {
        syntax,
        presence,
        sensitive: served.sensitive,
        write_only: served.write_only,
        description: served.description.clone(),
        ..Member::plain(ty, presence)
    };
    Ok((name, member))
}

fn nested(served: &schema::NestedBlock) -> Result<(String, Member)> {
    let object = Type::Object(members(served.block.as_ref())?);
    let ty = match served.nesting() {
        nested_block::NestingMode::List => Type::List(object.into()),
        nested_block::NestingMode::Set => Type::Set(object.into()),
        nested_block::NestingMode::Map => Type::Map(object.into()),
        _ => object,
    };
    let member = Member {
        syntax: Syntax::Block,
        presence: match served.min_items {
            0 => Presence::Optional,
            _ => Presence::Required,
        },
        max_items: served.max_items.try_into().unwrap_or_default(),
        description: served.block.iter().map(|one| &*one.description).collect(),
        ..Member::plain(ty, Presence::Optional)
    };
    Ok((checked(&served.type_name)?, member))
}
