//! Represents a provider's schema as Terraform sees it, so that `gen init --from` and `gen diff` can compare an
//! existing provider with a generated one. It comes from `terraform providers schema -json`, an executable, or a model.

mod compare;
mod plugin;
mod read;
mod remaining;
mod served;

pub use compare::{compare, compare_hand_written};
pub use plugin::of_plugin;
pub use read::{is_schema_file, read};
pub use remaining::{Remaining, compare_beside, remaining};
pub use served::arguments;

use crate::model;
use std::collections::{BTreeMap, BTreeSet};
pub use tfsdk::schema::Presence;

#[derive(Clone, Debug, Default)]
pub struct ProviderSchema {
    /// The source address with its host.
    pub address: String,
    pub arguments: Members,
    pub resources: Types,
    pub data_sources: Types,
    pub ephemeral: Types,
    pub actions: Types,
    pub list_resources: Types,
    pub functions: BTreeSet<String>,
    /// The attributes of each resource's identity.
    pub identities: BTreeMap<String, BTreeSet<String>>,
}

pub type Types = BTreeMap<String, TypeSchema>;
pub type Members = BTreeMap<String, Member>;

#[derive(Clone, Debug, Default)]
pub struct TypeSchema {
    pub version: i64,
    pub members: Members,
}

/// An attribute or a nested block.
#[derive(Clone, Debug)]
pub struct Member {
    pub ty: Type,
    pub syntax: Syntax,
    pub presence: Presence,
    /// Of a block; 0 for no limit.
    pub max_items: u64,
    pub sensitive: bool,
    pub write_only: bool,
    pub description: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Syntax {
    /// An attribute with a type constraint. The members of its objects have no settings of their own.
    Plain,
    /// An attribute with nested attributes.
    Nested,
    Block,
}

#[derive(Clone, Debug)]
pub enum Type {
    String,
    Number,
    Bool,
    Dynamic,
    Tuple,
    List(Box<Type>),
    Set(Box<Type>),
    Map(Box<Type>),
    Object(Members),
}

impl ProviderSchema {
    /// The prefix of most type names, which may differ from the address: `google` for `google-beta`.
    pub fn name(&self) -> &str {
        let mut counts = BTreeMap::<&str, usize>::new();
        for name in self.resources.keys().chain(self.data_sources.keys()) {
            *counts
                .entry(name.split('_').next().unwrap_or(name))
                .or_default() += 1;
        }
        let commonest = counts.into_iter().max_by_key(|(_, count)| *count);
        commonest.map_or(self.local_name(), |(name, _)| name)
    }

    /// The types that a configuration can name, with the prefix of their addresses and their kind in messages.
    pub fn kinds(&self) -> [(&'static str, &'static str, &Types); 4] {
        [
            ("", "resource", &self.resources),
            ("data.", "data source", &self.data_sources),
            ("ephemeral.", "ephemeral resource", &self.ephemeral),
            ("action.", "action", &self.actions),
        ]
    }

    fn local_name(&self) -> &str {
        self.address.rsplit('/').next().unwrap_or_default()
    }
}

impl TypeSchema {
    /// terraform-plugin-sdk adds an optional and computed `id` to every resource, and has no nested attributes.
    pub fn is_sdkv2(&self) -> bool {
        let id = self.members.get("id");
        id.is_some_and(|id| id.presence == Presence::OptionalComputed)
            && accepts_block_syntax(&self.members)
    }
}

impl Member {
    /// A member of a plain object type, which can be set if the attribute around it can.
    fn plain(ty: Type, around: Presence) -> Self {
        Self {
            ty,
            syntax: Syntax::Plain,
            presence: match around {
                Presence::Required => Presence::Optional,
                other => other,
            },
            max_items: 0,
            sensitive: false,
            write_only: false,
            description: String::new(),
        }
    }

    pub fn is_argument(&self) -> bool {
        self.presence != Presence::Computed
    }

    pub fn is_computed(&self) -> bool {
        matches!(
            self.presence,
            Presence::Computed | Presence::OptionalComputed
        )
    }
}

impl Type {
    /// The members of the object, or of the objects in a collection.
    pub fn object(&self) -> Option<&Members> {
        match self {
            Self::Object(members) => Some(members),
            other => other.element()?.object(),
        }
    }

    pub fn element(&self) -> Option<&Type> {
        match self {
            Self::List(element) | Self::Set(element) | Self::Map(element) => Some(element),
            _ => None,
        }
    }

    pub fn is_primitive(&self) -> bool {
        matches!(self, Self::String | Self::Number | Self::Bool)
    }

    /// Whether it is a list or set of objects.
    pub fn is_repeated(&self) -> bool {
        matches!(self, Self::List(element) | Self::Set(element) if matches!(**element, Self::Object(_)))
    }

    /// The type constraint without the members of objects: `list(object)`.
    pub fn name(&self) -> String {
        let outer = self.outer_name();
        self.element().map_or(outer.to_owned(), |element| {
            format!("{outer}({})", element.name())
        })
    }

    pub fn outer_name(&self) -> &'static str {
        match self {
            Self::String => "string",
            Self::Number => "number",
            Self::Bool => "bool",
            Self::Dynamic => "dynamic",
            Self::Tuple => "tuple",
            Self::List(_) => "list",
            Self::Set(_) => "set",
            Self::Map(_) => "map",
            Self::Object(_) => "object",
        }
    }
}

/// Terraform accepts block syntax for a list or set of objects only in a schema that terraform-plugin-sdk could have.
fn accepts_block_syntax(members: &Members) -> bool {
    members
        .values()
        .all(|member| match (member.syntax, &member.ty) {
            (Syntax::Block, ty) => ty.object().is_none_or(accepts_block_syntax),
            (Syntax::Nested, _) | (_, Type::Object(_) | Type::Tuple) => false,
            (_, Type::Map(element)) if matches!(**element, Type::Object(_)) => false,
            (_, ty) => ty
                .element()
                .and_then(Type::element)
                .is_none_or(Type::is_primitive),
        })
}

/// A superset of the attribute addresses that the resource needs outside request bodies: in paths, parameters, waits
/// and lookups. It has every string of those settings, so that it cannot miss a setting that is added later.
pub fn referenced(resource: &model::Resource) -> BTreeSet<String> {
    fn collect(json: serde_json::Value, all: &mut BTreeSet<String>) {
        match json {
            serde_json::Value::String(text) => {
                all.extend(model::mentioned(&text).into_iter().map(str::to_owned));
                all.insert(text);
            }
            serde_json::Value::Array(elements) => {
                elements.into_iter().for_each(|one| collect(one, all))
            }
            serde_json::Value::Object(members) => {
                members.into_iter().for_each(|(_, one)| collect(one, all))
            }
            _ => {}
        }
    }
    let calls = &resource.operations;
    let settings = serde_json::json!([
        [&calls.create],
        [&calls.read, &calls.update, &calls.delete, &resource.find],
        calls.then,
        resource.import,
        resource.waiting,
        resource.soft_delete,
        resource.versions,
        resource.protected_by,
    ]);
    let mut all = BTreeSet::new();
    collect(settings, &mut all);
    all
}
