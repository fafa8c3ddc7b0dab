//! The mapping's `version`, and the one table of the rules that differ between versions.
//!
//! A bug fix applies to every version. A rule that changes a schema or documented behaviour gets a row here.

use super::Mapping;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Version {
    One = 1,
    Two = 2,
    Three = 3,
    Four = 4,
    Five = 5,
    Six = 6,
    /// The default for a new provider.
    #[default]
    Seven = 7,
}

/// A change of behaviour that applies from some version on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Rule {
    /// Removing an optional argument restores the server's default.
    RemovalResets,
    /// A property whose description calls it read-only is not an argument.
    DescribedReadOnly,
    /// The id must fit its parameter, is no argument if the server assigns it, and may be renamed in place.
    ProvedIdentity,
    /// A resource that waits for a task named in a response has `timeouts`.
    ReceiptTimeouts,
    /// A computed `url`, free-form `metadata` and a version for optimistic locking may change with an update.
    VolatileNames,
    /// Pairs of list parameters such as `first` and `max` paginate, and are not arguments.
    PaginationPairs,
    /// Operations are grouped and chosen by convention: path suffixes, creates under a parent, single before bulk.
    ConventionalOperations,
    /// Provider and resource names also come from hosts, schema names, tags and operation ids.
    ConventionalNames,
    /// Events and jobs are candidates, not resources.
    EventsAreCandidates,
    /// A documented `deleted_at` or the like means that the object is gone.
    InferredSoftDelete,
    /// A property is sensitive because of its resource, such as the `value` of a secret.
    SecretsInContext,
    /// Properties that conventions spread over requests and responses are one field; links and copies are left out.
    FieldConventions,
    /// Tags, ids, scopes and members are unordered without `uniqueItems`.
    UnorderedByName,
    /// `int-or-string`, quantities and host names have their own type or equality.
    ConventionalFormats,
    /// With `x-speakeasy`, unions, constants, unread entities and delete bodies have that tool's attributes.
    SpeakeasyShapes,
    /// A list that is the whole response of a read is an attribute.
    BareLists,
    /// A rule's `type: set` reaches every list, and skipped keys are reported.
    CompleteRules,
    /// Digest and OpenID Connect schemes get their own attributes, and a SigV4 scheme is no API key.
    SchemeMechanisms,
    /// If an object or a value could not be read or sent, its location is derived from that of the request's fields.
    CorrectedFields,
    /// Operations are also chosen by their verbs, nouns and schemas, and an id may be in the query or the body.
    OperationsByEvidence,
    /// The same evidence also reshapes resources that work: envelopes, typed references, derived values and owners.
    FieldsByEvidence,
    /// Names are singular and repeat no word, and variants are named by their content.
    PublishableNames,
    /// A rename that the API offers, and a property with an operation at its own subpath, do not replace the object.
    UpdatesInPlace,
    /// An association whose parameter takes an id or a name is found in its list by either.
    AlternativeKeys,
    /// A list whose elements are added and removed at its own subpath is a set argument.
    MembersAtSubpaths,
    /// The authentication page has the documented format of a token.
    TokenFormats,
    /// A body template decides which arguments its request has, the keys in a list's request identify the object, and
    /// a parameter with a constant is no argument.
    StatedRequests,
    /// `from` alone leaves requests as they are and needs no documented property, and a dot always separates steps.
    StatedPlaces,
    /// With `clear: omit`, a removal is an update whose full body lacks the property.
    OmittedInFullBodies,
    /// A mapping line without effect fails `--strict`.
    StrictLines,
    /// Where conventions leave a resource incomplete, each body is searched for its fields and its key.
    PairedBodies,
    /// A read and a write of one schema are settings, whatever their paths.
    SettingsBySchema,
    /// A credential that is a parameter of most operations is an attribute of the provider.
    CredentialParameters,
    /// Data sources are those of resources and catalogues, with a lookup by name. The others are opt-in.
    ChosenDataSources,
    /// Links are left out, references are `x_id`, audit values are computed, and variants have short names.
    PublishableAttributes,
    /// A module's name is a prefix only where type names would collide.
    ModulePrefixes,
    /// A resource with a certain finding is a candidate.
    WorkingResources,
    /// A create that only edits gives way to the `POST` that makes the object.
    RealCreates,
    /// The id may be named after the object, and an argument that is no key does not stand in for it.
    OwnIds,
    /// A new object is also tracked by an id under another name, or by several arguments in a list.
    TrackedCreates,
    /// A header with a token or a key that many operations take is an attribute of the provider.
    SessionHeaders,
    /// An argument is not compared with a constant of responses that only has its name.
    NamesakeProperties,
    /// The slashes of `/^a$/` are no part of the pattern.
    DelimitedPatterns,
    /// A second path to the objects of another resource is a candidate.
    SecondPaths,
    /// A finding fails `--strict` until it is dismissed.
    StrictFindings,
    /// A status may be nested or an `x-extensible-enum`, and its values may mean failed, not yet ready or gone.
    LifecycleStates,
    /// A name or a description that means a secret makes a value sensitive, and a key or a reference is no secret.
    DescribedSecrets,
    /// A value that requests take in several places is one attribute.
    SingleAttributes,
    /// A property that a request requires is sent, also if a base schema calls it read-only.
    RequiredInputs,
    /// Variants are named and read by their constant.
    TaggedVariants,
    /// A body under the resource's name is an envelope, also around a union or beside options.
    NamedEnvelopes,
    /// An optional scope of most operations is an argument with a default in the provider.
    OptionalScopes,
    /// Where requests and responses share a schema, the server's values are no arguments.
    ServerValues,
    /// A reference takes the id or the natural key of its target, without a wrapper.
    KeyReferences,
    /// Counters of other objects and copies of other resources are only in the data source.
    QuietPlans,
    /// Removing an enum that is read as `{value, label}` resets it.
    LabelledEnumsReset,
    /// A singleton keeps its unconfigured values after an import.
    ImportedSettings,
    /// A child's name keeps its parent's qualifier, and no name is generic or numbered.
    StandaloneNames,
    /// Variants share a property only if its unions are the same in each, and all bodies follow the first one's layout.
    AlignedVariants,
    /// `replace: false` does not add an option of the create to the body of the update.
    CreateOptions,
    /// The model records the document's example of an import ID, for the resource's page.
    ImportExamples,
    /// The tasks that writes return are recognised by their structure, awaited, and not taken for the object.
    Tasks,
    /// The questions that came after version 5 fail `--strict`.
    WiderQuestions,
    /// The runtime's later checks of a write apply, on whose absence an older mapping may rely.
    ConfirmedWrites,
    /// The provider is named after its product, and not after a mock's host or a framework.
    ProductNames,
    /// The default endpoint is a production server, and a local host without a scheme has `http`.
    ProductionEndpoints,
    /// A type is named by a noun of the API, and not by a search, a verb or a framework's word.
    NounNames,
    /// An update or a delete at another path is found, and a complete update wins over a partial one.
    DistantOperations,
    /// A value that the server returns can be read, also beside an id that requests take or in a shared schema.
    ReadableValues,
    /// Objects that no resource creates have data sources, if a resource needs their id or they are a collection.
    LookupSources,
    /// A boolean that may also be spelled as a string, such as `"yes"`, is a boolean.
    LenientTypes,
    /// Variants of one shape are paired by their names, and a follow-up request also updates a list's elements.
    NestedUpdates,
    /// A child takes no attributes from a response that is its parent.
    OwnResponses,
    /// The content of a `secret_file` is sensitive, like that of a `secret`.
    QualifiedSecrets,
    /// A subpath also sets a value that the create lacks, and may take it in the query.
    SubpathSetters,
    /// The mapping's placeholder in an update or a delete counts although the document has its name, and a scope of the
    /// document has none.
    WrittenPlaceholders,
    /// A create is not repeated blindly after a 503, and the state takes the secret that an update renews.
    FirstSafeguards,
    /// The runtime omits a value, keeps a created object or forgets a missing one only with evidence.
    HarmlessGuesses,
    /// A login takes exactly the inputs that it names, and is renewed at its stated time and after a 403. An entry for an
    /// OAuth flow replaces the document's.
    NamedLogins,
    /// A provider without a documented credential takes an optional token and headers.
    FallbackCredentials,
    /// An uploaded file has the type that its content shows, and that type's extension.
    TypedUploads,
    /// Tasks are recognised by their structure alone, and an unknown outcome of one is no success.
    KnownOutcomes,
    /// No resource is drafted with a property path that the document lacks.
    DocumentedPaths,
    /// An operation that the mapping names gets its required inputs, its keys and its replacements like an inferred one.
    NamedOperations,
    /// Removing a nullable argument sends the default that only the response's schema documents.
    ResponseDefaults,
    /// A question about the surprising effect of a mapping line fails `--strict`.
    QuestionedLines,
    /// A value that may be a secret is sensitive until the mapping says otherwise, and raises no question.
    SuspectedSecrets,
}

impl Rule {
    fn since(self) -> Version {
        match self {
            Self::RemovalResets
            | Self::DescribedReadOnly
            | Self::ProvedIdentity
            | Self::ReceiptTimeouts
            | Self::VolatileNames
            | Self::PaginationPairs
            | Self::ConventionalOperations
            | Self::ConventionalNames
            | Self::EventsAreCandidates
            | Self::InferredSoftDelete
            | Self::FieldConventions
            | Self::UnorderedByName
            | Self::ConventionalFormats
            | Self::SpeakeasyShapes
            | Self::BareLists
            | Self::CompleteRules
            | Self::SchemeMechanisms
            | Self::UpdatesInPlace
            | Self::AlternativeKeys
            | Self::CorrectedFields
            | Self::SecretsInContext => Version::Two,
            Self::OperationsByEvidence
            | Self::FieldsByEvidence
            | Self::PublishableNames
            | Self::MembersAtSubpaths
            | Self::TokenFormats => Version::Three,
            Self::StatedRequests
            | Self::StatedPlaces
            | Self::OmittedInFullBodies
            | Self::StrictLines
            | Self::PairedBodies
            | Self::SettingsBySchema
            | Self::CredentialParameters
            | Self::ChosenDataSources
            | Self::PublishableAttributes
            | Self::ModulePrefixes => Version::Four,
            Self::WorkingResources
            | Self::RealCreates
            | Self::OwnIds
            | Self::TrackedCreates
            | Self::SessionHeaders
            | Self::NamesakeProperties
            | Self::DelimitedPatterns
            | Self::SecondPaths
            | Self::StrictFindings
            | Self::LifecycleStates
            | Self::DescribedSecrets
            | Self::SingleAttributes
            | Self::RequiredInputs
            | Self::TaggedVariants
            | Self::AlignedVariants
            | Self::CreateOptions
            | Self::NamedEnvelopes
            | Self::OptionalScopes
            | Self::ServerValues
            | Self::KeyReferences
            | Self::QuietPlans
            | Self::LabelledEnumsReset
            | Self::ImportedSettings
            | Self::StandaloneNames => Version::Five,
            Self::ImportExamples
            | Self::Tasks
            | Self::WiderQuestions
            | Self::ConfirmedWrites
            | Self::ProductNames
            | Self::ProductionEndpoints
            | Self::NounNames
            | Self::DistantOperations
            | Self::ReadableValues
            | Self::LookupSources
            | Self::LenientTypes
            | Self::NestedUpdates
            | Self::QualifiedSecrets
            | Self::SubpathSetters
            | Self::FirstSafeguards
            | Self::OwnResponses => Version::Six,
            Self::WrittenPlaceholders
            | Self::HarmlessGuesses
            | Self::NamedLogins
            | Self::FallbackCredentials
            | Self::TypedUploads
            | Self::KnownOutcomes
            | Self::DocumentedPaths
            | Self::NamedOperations
            | Self::ResponseDefaults
            | Self::SuspectedSecrets
            | Self::QuestionedLines => Version::Seven,
        }
    }
}

impl Version {
    pub fn follows(self, rule: Rule) -> bool {
        self >= rule.since()
    }

    /// The number that `model.yaml` records; `None` for version 1.
    pub fn recorded(self) -> Option<u8> {
        (self != Self::One).then_some(self as u8)
    }

    pub fn of_recorded(number: Option<u8>) -> Self {
        match number {
            None | Some(1) => Self::One,
            Some(2) => Self::Two,
            Some(3) => Self::Three,
            Some(4) => Self::Four,
            Some(5) => Self::Five,
            Some(6) => Self::Six,
            Some(_) => Self::Seven,
        }
    }
}

impl Mapping {
    pub fn follows(&self, rule: Rule) -> bool {
        self.version.unwrap_or_default().follows(rule)
    }
}
