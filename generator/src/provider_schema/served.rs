//! Builds the [`ProviderSchema`] that the runtime would serve to Terraform for a model.

use super::{Member, Members, Presence, ProviderSchema, Syntax, Type, TypeSchema};
use crate::{declared, model};
use tfsdk::provider::Provider as _;
use tfsdk::schema::{
    Attribute, AttributeKind, Block, BlockNestingMode, NestedBlock, NestingMode, Schema,
};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_rest::RestProvider;

fn provider(model: &model::Provider) -> RestProvider {
    RestProvider::new(declared::provider(model))
}

/// The arguments of the generated provider block.
pub fn arguments(model: &model::Provider) -> Members {
    members(&provider(model).schema().block)
}

/// The served schema of `model`, without its hand-written types.
pub(super) fn schema(model: &model::Provider) -> ProviderSchema {
    let provider = provider(model);
    macro_rules! types {
        ($all:expr) => {
            $all.iter()
                .map(|one| (one.type_name().to_owned(), type_schema(&one.schema())))
                .into_map()
        };
    }
    let resources = provider.resource_types();
    let identities = resources.iter().filter_map(|one| {
        let names = one
            .identity_schema()?
            .attributes
            .into_keys()
            .map(String::from);
        Some((one.type_name().to_owned(), names.collect()))
    });
    ProviderSchema {
        address: model.registry.clone(),
        arguments: members(&provider.schema().block),
        identities: identities.into_map(),
        resources: types!(resources),
        data_sources: types!(provider.data_source_types()),
        ephemeral: types!(provider.ephemeral_resource_types()),
        actions: types!(provider.action_types()),
        list_resources: types!(provider.list_resource_types()),
        functions: model.custom.functions.iter().cloned().collect(),
    }
}

fn type_schema(schema: &Schema) -> TypeSchema {
    TypeSchema {
        version: schema.version,
        members: members(&schema.block),
    }
}

fn members(block: &Block) -> Members {
    let attributes = block
        .attributes
        .iter()
        .map(|(name, one)| (name.to_string(), attribute(one)));
    let blocks = block
        .blocks
        .iter()
        .map(|(name, one)| (name.to_string(), nested_block(one)));
    attributes.chain(blocks).into_map()
}

fn attribute(served: &Attribute) -> Member {
    let (ty, syntax) = match &served.kind {
        AttributeKind::Type(ty) => (constraint(ty, served.presence), Syntax::Plain),
        AttributeKind::Nested(mode, inner) => {
            let object = Type::Object(
                inner
                    .iter()
                    .map(|(name, one)| (name.to_string(), attribute(one)))
                    .into_map(),
            );
            let ty = match mode {
                NestingMode::Single => object,
                NestingMode::List => Type::List(object.into()),
                NestingMode::Set => Type::Set(object.into()),
                NestingMode::Map => Type::Map(object.into()),
            };
            (ty, Syntax::Nested)
        }
    };
    Member {
        syntax,
        presence: served.presence,
        sensitive: served.sensitive,
        write_only: served.write_only,
        ..Member::plain(ty, served.presence)
    }
}

fn nested_block(served: &NestedBlock) -> Member {
    let object = Type::Object(members(&served.block));
    let ty = match served.nesting {
        BlockNestingMode::Single | BlockNestingMode::Group => object,
        BlockNestingMode::List => Type::List(object.into()),
        BlockNestingMode::Set => Type::Set(object.into()),
        BlockNestingMode::Map => Type::Map(object.into()),
    };
    Member {
        syntax: Syntax::Block,
        presence: match served.min_items {
            0 => Presence::Optional,
            _ => Presence::Required,
        },
        max_items: served.max_items.into(),
        ..Member::plain(ty, Presence::Optional)
    }
}

pub(super) fn constraint(served: &tfsdk::Type, presence: Presence) -> Type {
    let inner = |element| Box::new(constraint(element, presence));
    match served {
        tfsdk::Type::String => Type::String,
        tfsdk::Type::Number => Type::Number,
        tfsdk::Type::Bool => Type::Bool,
        tfsdk::Type::Dynamic => Type::Dynamic,
        tfsdk::Type::Tuple(_) => Type::Tuple,
        tfsdk::Type::List(element) => Type::List(inner(element)),
        tfsdk::Type::Set(element) => Type::Set(inner(element)),
        tfsdk::Type::Map(element) => Type::Map(inner(element)),
        tfsdk::Type::Object(members) => {
            let member = |ty| Member::plain(constraint(ty, presence), presence);
            Type::Object(
                members
                    .iter()
                    .map(|(name, ty)| (name.clone(), member(ty)))
                    .into_map(),
            )
        }
    }
}
