//! Stable codes of messages: G1xx document, G2xx mapping, G3xx lowering, G4xx model, G5xx output.

macro_rules! codes {
    ($($(#[$doc:meta])* $name:ident = $text:literal,)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Code {
            $($(#[$doc])* $name,)*
        }

        impl Code {
            pub const ALL: &[Code] = &[$(Code::$name,)*];

            pub fn as_str(self) -> &'static str {
                match self {
                    $(Code::$name => $text,)*
                }
            }
        }
    };
}

codes! {
    UnreadableFile = "G100",
    Syntax = "G101",
    NotOpenApi = "G102",
    UnresolvedReference = "G103",
    /// A `$ref` to a URL.
    RemoteReference = "G104",
    Malformed = "G105",
    Conflict = "G106",
    /// A `$ref` that leaves the document's folder.
    ReferenceOutside = "G107",
    /// `allOf` that contains its own schema.
    Circle = "G108",
    /// An overlay that cannot be applied.
    Overlay = "G109",
    /// The target of an overlay's action that selects nothing.
    OverlayUnmatched = "G110",
    /// Parts of a document that the generator ignores: listed extensions, additions of OpenAPI 3.2.
    Unread = "G111",
    MappingKey = "G200",
    MappingValue = "G201",
    MappingUnmatched = "G202",
    /// Two mapping keys that contradict each other.
    MappingContradiction = "G203",
    /// A file that the mapping names is missing, outside its folder, or repeats another.
    MappingFile = "G204",
    /// A rule without effect.
    RuleUnmatched = "G205",
    /// A finding that the mapping's `lint` asks for.
    Lint = "G206",
    ResourceIncomplete = "G300",
    NameCollision = "G301",
    NothingToGenerate = "G302",
    /// A schema that contains itself.
    Recursion = "G304",
    /// The provider, or something that requests require, cannot be named.
    Unnamed = "G303",
    /// Schemas that contain each other make too many attributes.
    TooLarge = "G305",
    /// An object that stays when Terraform destroys it.
    NoDelete = "G306",
    /// An example, default or listed value that does not have the format beside it.
    FormatContradicted = "G308",
    /// A response that may wrap the object in a property.
    Envelope = "G309",
    /// An association that nothing reads.
    NoRead = "G310",
    /// A resource whose id has no known source.
    IdUntold = "G311",
    ModelInvariant = "G400",
    /// A model file that is malformed, or refers to what it does not have.
    ModelFile = "G401",
    /// A change since the lock that users of the provider have to act on.
    BreakingChange = "G402",
    /// A change of the state for which the mapping has to state the upgrade.
    UpgradeUnderivable = "G403",
    /// A step of `upgrades` that does not fit the schema before or after it.
    UpgradeMisfit = "G404",
    /// A page that the Terraform Registry would truncate.
    PageTooLarge = "G500",
}
