//! Facts: the decisions of lowering that later passes depend on, as in `attribute.is(Fact::ServerOwned)`.
//!
//! `model.yaml` stores each as a [`Reason`], a rule name with an explanation. This is the only code that decodes one,
//! so a model that is read back has the same facts as one that was just lowered. Elsewhere, the strings of a reason are
//! only printed.
//!
//! Some facts carry `data`, which `text` spells and parses, and `queries` looks up. What a provider does is in the
//! fields of the model. Only [`Resource::key`](super::Resource::key) asks facts, to pick the key from the import ID.

pub mod data;
mod queries;
#[cfg(test)]
mod tests;
mod text;

use super::{Attribute, Doubt, NEEDED, Provider, Reason};

macro_rules! facts {
    ($($(#[$doc:meta])* $fact:ident = $rule:expr $(=> $wording:literal)?,)*) => {
        /// A decision about an attribute, a resource or a proposed resource.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Fact {
            $($(#[$doc])* $fact,)*
        }

        impl Fact {
            pub const ALL: &[Self] = &[$(Self::$fact,)*];

            /// Its rule name in `model.yaml`.
            pub const fn rule(self) -> &'static str {
                match self {
                    $(Self::$fact => $rule,)*
                }
            }

            /// The explanation that distinguishes it from other facts of its rule; empty for most.
            pub const fn wording(self) -> &'static str {
                match self {
                    $(Self::$fact => concat!($($wording)?),)*
                }
            }
        }
    };
}

facts! {
    /// The attribute is optional, but some request requires it.
    Needed = NEEDED,
    NeededByVariant = NEEDED => "the first variant of the create request requires it",
    Json = "kind.json",
    AnyValue = "kind.json" => "the schema allows any value",
    /// It carries the document's name for each number of an enum.
    DocumentedNames = "kind.documented_names",
    /// Users write those names. The lock keeps them.
    NamedValues = "kind.named_values",
    /// No body has the attribute; it exists to fill a path.
    PathParameter = "attribute.path_parameter",
    /// It carries the pattern of the path parameter that the attribute fills.
    PathPattern = "example.path_pattern",
    FillsId = "identity.path_parameter",
    /// A query parameter or a property addresses the object. Of an attribute, it explains `handling.identifies`.
    Key = "identity.key",
    FillsParent = "parent.path_parameter",
    RequiredParameter = "parameter.required",
    MappedParameter = "parameter.mapping",
    /// It fills an optional parameter that says whose objects most operations mean.
    OptionalScope = "provider.optional_scope",
    /// It is a property, and also fills a required query parameter or header.
    SharedWithParameter = "parameter.shared",
    /// A body has the object in a property that is named like the resource.
    NamedEnvelope = "envelope.named",
    /// The query of the update locates the object by it, so no update can change it.
    QueryScope = "replace.query_scope",
    /// The upsert that serves as the update selects the object by it, so another value writes a second object.
    UpsertKey = "replace.upsert_key",
    /// Requests describe the id, although the server assigns it.
    ServerAssignedId = "identity.server_assigned",
    ServerOwned = "field.server_owned",
    /// The request's schema requires the computed value, or further members of the reference, and they are not sent.
    Waived = "field.waived",
    /// It holds only the key of the object that the document describes there.
    KeyReference = "field.key_reference",
    ServerDefault = "presence.server_default",
    /// A nested argument whose default is the only value that it allows.
    OnlyValue = "presence.only_value",
    /// Left out unless the mapping names it.
    Noise = "field.noise",
    /// Every update sends it, although it is unchanged or computed.
    Repeated = "sent.repeated",
    /// An update with a full body sends it back.
    Echoed = "sent.echoed",
    /// The field's attribute gets `handling.sent_back`.
    FieldSentBack = "sent.back",
    /// It explains `writes.read_only`.
    ReadOnlyProperties = "update.read_only",
    /// It explains one of `polls`.
    Polled = "wait.poll",
    /// It is a member of a list whose objects have requests of their own, and a change of it replaces only its element.
    ReplacesElement = "replace.element",
    /// It identifies an object in such a list.
    ElementKey = "identity.element",
    SentOnCreate = "sent.on_create",
    SentOnUpdate = "sent.on_update",
    Set = "collection.set",
    ComputedMembers = "collection.computed_members",
    /// A set by its name or description, without `uniqueItems`.
    Unordered = "collection.unordered",
    /// It is sensitive only because a secret inside it has no attribute of its own.
    HoldsSecret = "sensitive.inside",
    HiddenAsWriteOnly = "sensitive.write_only",
    /// Its property's name or description suggests a secret. That alone does not hide it: it may be a key.
    LikelySecret = "sensitive.likely",
    /// It is sensitive only because it may be a secret.
    SuspectedSecret = "sensitive.suspected",
    /// It may be a secret, and the mapping dismisses that question.
    DismissedSecret = "sensitive.dismissed",
    /// The elements of the collection are also resources of their own.
    ManagedByChildren = "presence.children",
    /// Only the create takes it, and resources of their own change it afterwards.
    ChangedByChildren = "returned.children",
    /// The field's attribute gets `handling.maybe_returned`.
    FieldMaybeReturned = "returned.maybe",
    MappedEntry = "mapping.attribute",
    MappedByRule = "mapping.rule",
    /// The mapping has the description of a resource or a data source.
    MappedDescription = "description.mapping",
    MappedFrom = "mapping.from",
    MappedTo = "mapping.to",
    /// The mapping has replaced or supplied its schema.
    MappedSchema = "mapping.schema",
    /// The mapping sets `default: null`.
    MappedNull = "mapping.null",
    /// It carries the name and the property of the object for whose id it stands.
    MappedReference = "mapping.reference",
    /// It explains the encoding in responses.
    ReadAs = "mapping.read_as",
    /// It explains the encoding in requests.
    SentAs = "mapping.sent_as",
    /// It explains a jq expression.
    Expression = "mapping.expression",
    /// A property cannot have an attribute.
    Dropped = "attribute.dropped",
    /// A property has no attribute because it is noise.
    Omitted = "attribute.omitted",
    NoDelete = "destroy.forget",
    WaitUndecided = "wait.undecided",
    ListResource = "list.resource",
    MappedEphemeral = "ephemeral.mapping",
    /// The resource is one variant of a mapping entry that is split.
    SplitVariant = "variants.mapping",
    PostOnCollection = "create.post_collection",
    PostOnVerb = "create.verb",
    PostOnItem = "create.post_item",
    PutOnItem = "create.put_item",
    CreateElsewhere = "create.elsewhere",
    Association = "create.association",
    WholeSet = "singleton.whole_set",
    ReadElsewhere = "read.elsewhere",
    UpdateBelow = "update.subpath",
    /// The operations have the create's noun and need what it yields; their paths follow no REST convention.
    Assembled = "create.evidence",
    ReadByEvidence = "read.evidence",
    UpdateByEvidence = "update.evidence",
    DeleteByEvidence = "delete.evidence",
    ListByEvidence = "list.evidence",
    /// The simulated search found the resource's operations. It carries the mapping entry that states them.
    Paired = "operations.paired",
    /// No operation reads or lists the object.
    Unread = "create.unread",
    /// A doubt: the create is a search, an action or an update. Only the mapping makes it a resource.
    Harmful = "create.harmful",
    /// A doubt: the response of the create does not identify the new object.
    Untracked = "create.untracked",
    /// A doubt: the object is free-form, and nothing locates its id.
    UnknownId = "identity.unknown",
    /// A doubt: the read does not seem to return what the create takes.
    Command = "create.command",
    /// A doubt: the item has a `PUT` or `PATCH`, and the resource no update.
    UpdateUnused = "update.unused",
    /// A list across all parents.
    ListedEverywhere = "data_source.everywhere",
    /// The lock has overruled inference.
    Kept = "lock.kept",
    /// It carries a digest of each mapping line that shapes the type.
    EntryDigests = "lock.entry",

    /// The description is not about the attribute or the type: it is that of the schema that a key refers to, one that
    /// unrelated schemas share, or the title of an operation.
    BorrowedDescription = "page.borrowed",
    /// It carries the document's words for the type's objects.
    Noun = "page.noun",
    /// It carries an attribute's address, and the resource type that it refers to.
    RefersTo = "page.reference",
    /// It carries an attribute's address, and the target that the mapping or the overrides give it.
    StatedReference = "reference.stated",
    /// It carries the document's example of the create request.
    RequestExample = "page.example",
    /// It carries an import ID of the document's example values.
    ImportExample = "page.import",
    /// It carries an attribute's description for its page.
    PageText = "page.text",
    /// It carries the `title` of a property without a description.
    Title = "page.title",
    /// It carries a format that the provider does not know, with an example.
    OtherFormat = "page.format",
    /// It carries the variants that have the argument, where all are merged into one object.
    InVariants = "page.variants",
    /// The JSON string holds an array.
    JsonArray = "page.json_array",
    /// Only the create sends it, and the mapping's `replace: false` lets a later change do nothing.
    CreateOption = "mapping.create_option",
    /// Its entry or a rule has `inferred: keep`.
    KeepsInferred = "mapping.inferred",
}

impl Fact {
    /// The reason that records it.
    pub fn because(self, because: impl Into<String>) -> Reason {
        let (rule, because) = (self.rule().to_owned(), because.into());
        Reason { rule, because }
    }

    pub fn is_among(self, reasons: &[Reason]) -> bool {
        reasons.iter().any(|reason| reason.is(self))
    }
}

/// What a reason or a doubt is about: the first part of its rule name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Topic(&'static str);

impl Topic {
    pub const CASCADE: Self = Self("cascade");
    pub const CREATE: Self = Self("create");
    pub const READ: Self = Self("read");
    pub const UPDATE: Self = Self("update");
    pub const DELETE: Self = Self("delete");
    pub const LIST: Self = Self("list");
    pub const DATA_SOURCE: Self = Self("data_source");
    pub const FORMAT: Self = Self("format");
    pub const IDENTITY: Self = Self("identity");
    pub const NAME: Self = Self("name");
    pub const PARAMETERS: Self = Self("parameters");
    pub const WAIT: Self = Self("wait");
    pub const PAGE: Self = Self("page");
    pub const PLAN: Self = Self("plan");
    pub const PRESENCE: Self = Self("presence");
    pub const REMOVAL: Self = Self("removal");
    pub const REPLACE: Self = Self("replace");
    pub const RETURNED: Self = Self("returned");
    pub const SENT: Self = Self("sent");

    pub fn has_rule(self, rule: &str) -> bool {
        rule.split('.').next() == Some(self.0)
    }

    /// The reason with the rule name `TOPIC.rule`.
    pub fn because(self, rule: &str, because: String) -> Reason {
        let rule = format!("{}.{rule}", self.0);
        Reason { rule, because }
    }

    /// Removes the reasons about `topics`, which have been decided again.
    pub fn retract(topics: &[Self], reasons: &mut Vec<Reason>) {
        reasons.retain(|reason| !topics.iter().any(|topic| reason.is_about(*topic)));
    }
}

impl super::Provider {
    /// The name of the mapping's entry for a resource type. The variants of a split resource share one.
    pub fn entry_of<'a>(&'a self, type_name: &'a str) -> &'a str {
        let mut reasons = self
            .resources
            .get(type_name)
            .into_iter()
            .flat_map(|one| &one.reasons);
        let short = type_name
            .strip_prefix(&self.name)
            .and_then(|rest| rest.strip_prefix('_'));
        reasons
            .find_map(Reason::split_entry)
            .or(short)
            .unwrap_or(type_name)
    }
}

impl Reason {
    pub fn is(&self, fact: Fact) -> bool {
        self.rule == fact.rule() && (fact.wording().is_empty() || self.because == fact.wording())
    }

    pub fn is_about(&self, topic: Topic) -> bool {
        topic.has_rule(&self.rule)
    }

    /// Whether the mapping decided it.
    pub fn is_mapped(&self) -> bool {
        self.rule.contains("mapping")
    }
}

impl Doubt {
    pub fn is(&self, fact: Fact) -> bool {
        self.rule == fact.rule()
    }
}

impl Provider {
    /// The resource types that have `fact`.
    pub fn resources_with(&self, fact: Fact) -> impl Iterator<Item = &str> {
        let all = self.resources.iter();
        all.filter(move |(_, one)| fact.is_among(&one.reasons))
            .map(|(name, _)| name.as_str())
    }
}

/// A key of an attribute's entry or of a rule. The table of keys in `gen-input` has them.
pub trait MappedKey {
    fn spelling(&self) -> &'static str;
}

impl Attribute {
    pub fn is(&self, fact: Fact) -> bool {
        fact.is_among(&self.reasons)
    }

    /// Whether the mapping decided anything about it.
    pub fn is_mapped(&self) -> bool {
        self.reasons.iter().any(Reason::is_mapped)
    }

    /// Why it may be a secret, if only that hides it.
    pub fn suspicion(&self) -> Option<&str> {
        let reason = self
            .reasons
            .iter()
            .find(|one| one.is(Fact::SuspectedSecret))?;
        self.sensitive.then_some(&reason.because)
    }

    /// Whether more than a suspicion hides it. A suspicion decides nothing else, such as a lookup or a request.
    pub fn is_known_secret(&self) -> bool {
        self.sensitive && !self.is(Fact::SuspectedSecret)
    }

    /// Whether plans hide its value, and all that is inside it.
    pub fn hides_value(&self) -> bool {
        self.sensitive || self.write_only
    }

    /// Whether its mapping entry or a rule sets `key`.
    pub fn has_mapped(&self, key: impl MappedKey) -> bool {
        self.has_any_mapped(&[&key])
    }

    pub fn has_any_mapped(&self, keys: &[&dyn MappedKey]) -> bool {
        self.mapped_keys()
            .any(|name| keys.iter().any(|key| key.spelling() == name))
    }

    /// Whether a convention decided where requests and responses have it.
    pub fn is_conventional(&self) -> bool {
        self.reasons.iter().any(|one| one.is_about(Topic("field")))
    }

    /// The OpenAPI formats that decided how it is validated or compared.
    pub fn formats(&self) -> impl Iterator<Item = &str> {
        let rules = self.reasons.iter().map(|reason| &reason.rule);
        rules.filter_map(|rule| rule.strip_prefix("format."))
    }
}
