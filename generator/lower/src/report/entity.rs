//! Gives reports one view, [`Entity`], of resources, data sources, actions and ephemeral resources.

use crate::model::{
    Attribute, AttributeMap, Confidence, Doubt, Operation, Provider, Reason, ThenRole,
};
use serde::Serialize;
use tfsdk_conventions::collections::OrderBy;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Mode {
    Resource,
    DataSource,
    Action,
    EphemeralResource,
}

impl Mode {
    /// The prefix of the type name in a Terraform address.
    pub fn prefix(self) -> &'static str {
        match self {
            Self::Resource => "",
            Self::DataSource => "data.",
            Self::Action => "action.",
            Self::EphemeralResource => "ephemeral.",
        }
    }
}

#[derive(Debug)]
pub struct Entity<'a> {
    pub mode: Mode,
    pub name: &'a str,
    /// A data source has its arguments apart from its attributes.
    schemas: Vec<&'a AttributeMap>,
    /// By role: `create`, `read`.
    pub calls: Vec<(&'static str, &'a Operation)>,
    pub reasons: &'a [Reason],
    pub doubts: &'a [Doubt],
}

impl<'a> Entity<'a> {
    pub fn all(model: &'a Provider) -> Vec<Self> {
        let resources = model.resources.iter().map(|(name, resource)| {
            let operations = &resource.operations;
            let mut calls = present([
                ("create", Some(&operations.create)),
                ("read", operations.read.as_ref()),
                ("update", operations.update.as_ref()),
                ("delete", operations.delete.as_ref()),
                ("list", operations.list.as_ref()),
                ("find", resource.find.as_ref()),
            ]);
            calls.extend(operations.then.iter().map(|then| match then.role {
                ThenRole::FollowUp | ThenRole::Switch(_) => ("then", &then.call),
                ThenRole::Member => ("members", &then.call),
                ThenRole::Read(_) => ("read", &then.call),
            }));
            Self {
                mode: Mode::Resource,
                name,
                schemas: vec![&resource.attributes],
                calls,
                reasons: &resource.reasons,
                doubts: &resource.doubts,
            }
        });
        let data_sources = model.data_sources.iter().map(|(name, source)| Self {
            mode: Mode::DataSource,
            name,
            schemas: vec![&source.arguments, &source.attributes],
            calls: present([
                ("read", Some(&source.read)),
                ("search", source.search.as_ref().map(|search| &search.list)),
            ]),
            reasons: &source.reasons,
            doubts: &[],
        });
        let actions = model.actions.iter().map(|(name, action)| Self {
            mode: Mode::Action,
            name,
            schemas: vec![&action.arguments],
            calls: vec![("call", &action.call)],
            reasons: &action.reasons,
            doubts: &[],
        });
        let ephemeral = model.ephemeral.iter().map(|(name, one)| Self {
            mode: Mode::EphemeralResource,
            name,
            schemas: vec![&one.attributes],
            calls: present([
                ("open", Some(&one.open)),
                ("renew", one.renew.as_ref()),
                ("close", one.close.as_ref()),
            ]),
            reasons: &one.reasons,
            doubts: &[],
        });
        resources
            .chain(data_sources)
            .chain(actions)
            .chain(ephemeral)
            .collect()
    }

    /// `data.acme_pet`
    pub fn address(&self) -> String {
        format!("{}{}", self.mode.prefix(), self.name)
    }

    pub fn confidence(&self) -> Option<Confidence> {
        (self.mode == Mode::Resource).then(|| Confidence::despite(self.doubts))
    }

    /// The top-level attributes by name. An argument hides the attribute of the same name.
    pub fn attributes(&self) -> Vec<Member<'a>> {
        let schemas = self.schemas.iter().enumerate();
        let mut all: Vec<_> = schemas
            .flat_map(|(index, schema)| Member::of(schema, index > 0))
            .collect();
        all.order_by_key(|member| member.name);
        all.dedup_by_key(|member| member.name);
        all
    }
}

/// An attribute with its name.
#[derive(Clone, Copy, Debug)]
pub struct Member<'a> {
    pub name: &'a str,
    pub attribute: &'a Attribute,
    /// Whether it is a data source's result, which is computed even if the resource with the same attributes is not.
    pub is_result: bool,
}

impl<'a> Member<'a> {
    fn of(schema: &'a AttributeMap, is_result: bool) -> impl Iterator<Item = Self> {
        let shown = schema
            .iter()
            .filter(move |(_, one)| !is_result || one.is_readable());
        shown.map(move |(name, attribute)| Self {
            name,
            attribute,
            is_result,
        })
    }

    pub fn members(self) -> Vec<Self> {
        let object = self.attribute.kind.object().into_iter();
        object
            .flat_map(|object| Self::of(object, self.is_result))
            .collect()
    }
}

fn present<'a, const N: usize>(
    calls: [(&'static str, Option<&'a Operation>); N],
) -> Vec<(&'static str, &'a Operation)> {
    calls
        .into_iter()
        .filter_map(|(role, call)| Some((role, call?)))
        .collect()
}
