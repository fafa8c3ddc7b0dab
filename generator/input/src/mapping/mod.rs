//! Parses `mapping.yaml`, in which the user corrects what the generator infers from the OpenAPI document.
//!
//! An unknown key is an error that suggests the nearest valid one. Every entry keeps its source position, so that later
//! stages can report one that matches nothing.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which keys are there? | `keys` |
//! | How does YAML become a `Mapping`? | `read` |
//! | How is one section parsed? | `provider`, `resource`, `operation`, `attribute`, `expression` |
//! | Which operations does a mapping describe? | `calls` |
//! | Which references do the test's overrides state? | `overrides` |
//! | What did a line mean under an earlier `version`? | `syntax` |
//! | How are the keys documented? | `help`, `schema` |

mod attribute;
mod calls;
mod expression;
mod help;
pub mod keys;
mod operation;
mod overrides;
mod provider;
mod read;
mod resource;
mod schema;
mod syntax;

pub use attribute::constraint::ConstraintMapping;
pub use attribute::reference::ReferenceMapping;
pub use attribute::rule::{Rule, combine};
pub use attribute::types::{StatedMember, StatedType};
pub use attribute::validate::{Related, RelationMapping};
pub use attribute::{AttributeMapping, Container, Order, Primitive, Typed, Variants};
pub use help::KeyHelp;
pub use operation::OperationMapping;
pub use operation::envelope::EnvelopeMapping;
pub use operation::etag::Etag;
pub use operation::pagination::{PagingMapping, Place};
pub use operation::parts::{FurtherRead, MembersMapping, PartsMapping};
pub use operation::switch::SwitchMapping;
pub use operation::then::ThenMapping;
pub use operation::wait::WaitingMapping;
pub use overrides::{OverriddenReference, overridden_references};
pub use provider::auth::Carrier;
pub use provider::auth::{AuthMapping, FLOWS, Variables};
pub use provider::beside::{BesideMapping, PlatformMapping};
pub use provider::custom::CustomMapping;
pub use provider::declined::Dismissal;
pub use provider::defaults::{Collection, Collections, Defaults, ServerDefaults};
pub use provider::hooks::{ArgumentMapping, HooksMapping};
pub use provider::lint::Lint;
pub use provider::login::{LoginMapping, LoginStep};
pub use provider::parameters::ParameterPlace;
pub use provider::specs::{EMPTY_OVERLAY, Spec, add_specs, first_spec, overlays};
pub use read::NOTHING;
pub use read::include::{definitions, included, read};
pub use resource::action::{ActionMapping, EphemeralMapping};
pub use resource::data_source::{DataSourcesMapping, Lookups};
pub use resource::destroy::CascadesMapping;
pub use resource::docs::PageMapping;
pub use resource::element::ElementMapping;
pub use resource::identity::{Id, IdentityMapping};
pub use resource::layout::LayoutMapping;
pub use resource::refresh::Refresh;
pub use resource::state::StateMapping;
pub use schema::{reference, schema};
pub use syntax::VERSION;

use crate::model::{Confidence, Gone, OnDestroy, SoftDelete};
use crate::source::Position;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, Default)]
pub struct Mapping {
    pub provider: ProviderMapping,
    /// By type name without the provider's prefix.
    pub resources: BTreeMap<String, ResourceMapping>,
    /// By type name without the provider's prefix.
    pub actions: BTreeMap<String, ActionMapping>,
    /// By type name without the provider's prefix.
    pub ephemeral: BTreeMap<String, EphemeralMapping>,
    /// Data sources without a resource, by type name without the provider's prefix.
    pub data_sources: BTreeMap<String, ResourceMapping>,
    /// In file order; those of included files first.
    pub rules: Vec<Rule>,
    /// From the overrides of the tests; a later one takes precedence.
    pub overridden_references: Vec<OverriddenReference>,
    pub lint: Lint,
    /// The types that the command is about, as its user names them. Only their keys are checked for an effect.
    pub subjects: Option<Vec<String>>,
    pub custom: CustomMapping,
    /// Exclusions: a resource's name, `METHOD /path`, `/path`, or `/path/**`.
    pub ignore: Vec<Placed<String>>,
    pub generate: Generate,
    /// Optional parameters that become attributes wherever a resource's operations have them.
    pub parameters: Vec<Placed<String>>,
    /// Settings for all resources that do not override them.
    pub defaults: Defaults,
    /// Overlays of the document, by paths from the mapping's folder.
    pub overlays: Vec<Placed<String>>,
    /// The families of vendor extensions that are understood: `x-ms`, `x-terraform` and others.
    pub extensions: BTreeSet<String>,
}

/// The `generate` section: which kinds of types and files are generated.
#[derive(Clone, Copy, Debug)]
pub struct Generate {
    pub resources: Extent,
    pub data_sources: Extent,
    pub list: Extent,
    pub docs: bool,
    pub tests: bool,
    pub actions: Extent,
    pub ephemeral: Extent,
    /// The least confidence of resources that are generated without being listed.
    pub confidence: Confidence,
}

impl Default for Generate {
    fn default() -> Self {
        Self {
            resources: Extent::Auto,
            data_sources: Extent::Auto,
            list: Extent::Auto,
            docs: true,
            tests: true,
            // A document does not show which operations users want as actions.
            actions: Extent::Listed,
            ephemeral: Extent::Listed,
            confidence: Confidence::Medium,
        }
    }
}

/// Which types of one kind are generated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Extent {
    /// All that inference is sure of.
    #[default]
    Auto,
    /// What the mapping lists under `resources`.
    Listed,
    None,
}

/// An operation of a resource.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Read,
    Update,
    Delete,
}

/// A value and where it was written.
#[derive(Clone, Debug, PartialEq)]
pub struct Placed<T> {
    pub value: T,
    pub position: Position,
}

/// A variable of the endpoint.
#[derive(Clone, Debug, Default)]
pub struct VariableMapping {
    pub default: Option<String>,
    pub environment: Option<String>,
}

/// A path parameter that the provider block supplies.
#[derive(Clone, Debug, Default)]
pub struct ParameterMapping {
    pub environment: Option<String>,
}

#[derive(Clone, Debug, Default)]
pub struct ProviderMapping {
    pub position: Position,
    pub name: Option<String>,
    pub specs: Vec<Spec>,
    pub registry: Option<String>,
    pub endpoint: Option<String>,
    /// The environment variable for the endpoint.
    pub endpoint_environment: Option<String>,
    /// Variables of the endpoint, by the document's names.
    pub variables: BTreeMap<String, VariableMapping>,
    /// Path parameters that the provider block supplies, by their OpenAPI or Terraform names.
    pub parameters: BTreeMap<String, Placed<ParameterMapping>>,
    pub headers: BTreeMap<String, String>,
    pub auth: BTreeMap<String, AuthMapping>,
    pub requires_credentials: bool,
    pub connection: ConnectionMapping,
    pub hooks: HooksMapping,
}

/// Which TLS and header arguments the provider block offers, and the settings for all requests.
#[derive(Clone, Debug, Default)]
pub struct ConnectionMapping {
    pub authority: bool,
    pub certificate: bool,
    pub insecure: bool,
    pub extra_headers: bool,
    pub retry_codes: Vec<u16>,
    pub retries: Option<u32>,
    pub timeout: Option<u32>,
    /// A number of requests, and the period in seconds.
    pub rate_limit: Option<(u32, u32)>,
    pub concurrency: Option<u32>,
}

/// One entry of `resources`.
#[derive(Clone, Debug, Default)]
pub struct ResourceMapping {
    pub position: Position,
    /// The path of the collection, or of the singleton.
    pub at: Option<Placed<String>>,
    pub create: Option<OperationMapping>,
    pub read: Option<OperationMapping>,
    pub update: Option<OperationMapping>,
    pub delete: Option<OperationMapping>,
    /// Reads all objects.
    pub list: Option<OperationMapping>,
    pub data_sources: DataSourcesMapping,
    /// Whether this is an entry of the top-level `data_sources`.
    pub is_data_source: bool,
    pub relations: Vec<RelationMapping>,
    /// The entries of `relations` that have `jq`.
    pub constraints: Vec<ConstraintMapping>,
    pub page: PageMapping,
    pub deprecated: Option<String>,
    /// Further requests around a create, update or delete.
    pub then: Vec<ThenMapping>,
    pub parts: PartsMapping,
    pub on_destroy: Option<OnDestroy>,
    pub cascades: CascadesMapping,
    /// Whether an attribute has to be set to false before objects are destroyed.
    pub protect: bool,
    /// The responses that mean that an object does not exist, for operations that name none.
    pub gone: Vec<Gone>,
    pub soft_delete: Option<Placed<SoftDelete>>,
    /// How an object is identified.
    pub identity: IdentityMapping,
    /// Imports, versions and former names.
    pub state: StateMapping,
    pub layout: LayoutMapping,
    /// Set if the object is an element of another object.
    pub element: Option<ElementMapping>,
    /// The response envelope of operations that name none.
    pub envelope: Option<EnvelopeMapping>,
    pub etag: Option<Placed<Etag>>,
    /// Operations that are not to be used.
    pub skip: Vec<Step>,
    /// Optional parameters of the operations that become attributes.
    pub parameters: Vec<Placed<String>>,
    pub variants: Option<Placed<Variants>>,
    pub waiting: WaitingMapping,
    pub attributes: BTreeMap<String, AttributeMapping>,
    /// The key `reference` of those entries.
    pub references: BTreeMap<String, ReferenceMapping>,
    /// The points at which hand-written hooks run.
    pub hooks: Vec<Placed<String>>,
}

impl ResourceMapping {
    /// An empty entry.
    pub fn at(position: &Position) -> Self {
        Self {
            position: position.clone(),
            ..Self::default()
        }
    }
}

impl Mapping {
    /// Reads `entry` as that of the type `name` in `section`, such as `resources`. Returns whether it is valid.
    pub fn read_entry(
        &mut self,
        section: &str,
        name: &str,
        entry: &crate::source::Tree,
        file: usize,
    ) -> bool {
        use crate::source::Tree;
        let around = |key: &str, inner| Tree::Object([(key.into(), inner)].into_iter().collect());
        let (tree, sink) = (
            around(section, around(name, entry.clone())),
            &mut Default::default(),
        );
        let root = Position::root(file);
        read::Reader { sink }.mapping(&tree, &root, self);
        !sink.has_errors()
    }
}
