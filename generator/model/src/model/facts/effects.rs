//! The facts that change what a provider does, which the record of a review must cover.
//!
//! A new fact is covered with its explanation until one of these lists has it.

use super::Fact;
use crate::model::Reason;
use serde_json::Value as Json;

/// The provider acts on them, and their explanations are only prose.
const FLAGS: &[Fact] = &[
    Fact::Key,
    Fact::OptionalDefault,
    Fact::ReplacesElement,
    Fact::ElementKey,
];

/// They steer lowering, pages or tests. Whatever they mean for the provider shows in other values of the model.
const WITHOUT_EFFECT: &[Fact] = &[
    Fact::Needed,
    Fact::SentBack,
    Fact::MaybeReturned,
    Fact::Polled,
    Fact::ReadOnlyProperties,
    Fact::NeededByVariant,
    Fact::Json,
    Fact::AnyValue,
    Fact::PathParameter,
    Fact::PathPattern,
    Fact::FillsId,
    Fact::FillsParent,
    Fact::RequiredParameter,
    Fact::MappedParameter,
    Fact::OptionalScope,
    Fact::SharedWithParameter,
    Fact::NamedEnvelope,
    Fact::QueryScope,
    Fact::ServerAssignedId,
    Fact::ServerOwned,
    Fact::Waived,
    Fact::KeyReference,
    Fact::ServerDefault,
    Fact::OnlyValue,
    Fact::Noise,
    Fact::Repeated,
    Fact::Echoed,
    Fact::SentOnCreate,
    Fact::SentOnUpdate,
    Fact::Set,
    Fact::ComputedMembers,
    Fact::Unordered,
    Fact::HoldsSecret,
    Fact::HiddenAsWriteOnly,
    Fact::LikelySecret,
    Fact::SuspectedSecret,
    Fact::DismissedSecret,
    Fact::ManagedByChildren,
    Fact::ChangedByChildren,
    Fact::ResetByFollowUp,
    Fact::MappedEntry,
    Fact::MappedByRule,
    Fact::MappedDescription,
    Fact::MappedFrom,
    Fact::MappedTo,
    Fact::MappedSchema,
    Fact::MappedNull,
    Fact::MappedReference,
    Fact::Dropped,
    Fact::Omitted,
    Fact::NoDelete,
    Fact::WaitUndecided,
    Fact::ListResource,
    Fact::MappedEphemeral,
    Fact::SplitVariant,
    Fact::PostOnCollection,
    Fact::PostOnVerb,
    Fact::PostOnItem,
    Fact::PutOnItem,
    Fact::CreateElsewhere,
    Fact::Association,
    Fact::WholeSet,
    Fact::ReadElsewhere,
    Fact::UpdateBelow,
    Fact::Assembled,
    Fact::ReadByEvidence,
    Fact::UpdateByEvidence,
    Fact::DeleteByEvidence,
    Fact::ListByEvidence,
    Fact::Paired,
    Fact::Unread,
    Fact::Harmful,
    Fact::Command,
    Fact::UpdateUnused,
    Fact::ListedEverywhere,
    Fact::Kept,
    Fact::EntryDigests,
    Fact::BorrowedDescription,
    Fact::Noun,
    Fact::RefersTo,
    Fact::RequestExample,
    Fact::ImportExample,
    Fact::PageText,
    Fact::CreateOption,
    Fact::KeepsInferred,
];

impl Reason {
    /// The rule name and the data of a fact that the provider acts on. The data of a flag is `true`.
    #[doc(hidden)]
    pub fn effect(&self) -> Option<(&'static str, Json)> {
        let fact = Fact::ALL.iter().find(|fact| self.is(**fact))?;
        if WITHOUT_EFFECT.contains(fact) {
            return None;
        }
        if FLAGS.contains(fact) {
            return Some((fact.rule(), Json::Bool(true)));
        }
        Some((fact.rule(), self.recorded_data()))
    }
}
