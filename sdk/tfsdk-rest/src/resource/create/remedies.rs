//! The mapping lines that may identify a new object. An id that was tried is not among them.

use super::Creation;
use crate::declaration::{Attribute, Kind, Presence};
use crate::failure::{Failure, Lookup, Remedy, Setting};
use crate::resource::RestResource;
use crate::resource::evidence::{Candidate, Evidence};
use crate::value::{member, pointer};
use crate::wire::response::parse_quietly;
use tfsdk_conventions::id;

/// With more values than this in a response, none is likely to be the id.
const MOST_GUESSES: usize = 2;

impl RestResource {
    /// Adds `remedies`, or without any the keys that state an id.
    pub(super) fn with_id_remedies(&self, failure: Failure, remedies: &[Remedy]) -> Failure {
        failure
            .for_maintainer(
                "state the source of the ID under `id` in the mapping, or a lookup under `find`.",
            )
            .suggest(self.declaration.type_name, remedies)
    }

    /// For an id that is missing from the response, or does not lead to the new object.
    pub(super) fn other_ways(&self, creation: &Creation<'_>) -> Vec<Remedy> {
        let lookup = self.lookup(creation).map(Remedy::Find);
        Vec::from_iter(lookup.or_else(|| self.envelope(creation)))
    }

    /// The search of the list for the configured name, unless the resource has one.
    pub(super) fn lookup(&self, creation: &Creation<'_>) -> Option<Lookup> {
        let binding = self.declaration.binding;
        let list = binding.list.as_ref().filter(|_| binding.find.is_none())?;
        let is_usable = |one: &&Attribute| {
            let is_configured = member(creation.request.config, one.name).as_str().is_some();
            is_configured && one.returned && !one.sensitive && !one.write_only
        };
        let mut names = id::UNIQUE.iter().chain(id::DISPLAYED);
        let attribute = names.find_map(|name| {
            let all = self.declaration.attributes.iter();
            all.filter(is_usable).find(|one| one.name == *name)
        })?;
        Some(Lookup {
            list: format!("{} {}", list.method.http(), list.path),
            property: pointer::of_attribute(attribute),
            attribute: attribute.name.to_owned(),
        })
    }

    /// The only argument, if it is an object that no read returns and whose members are attributes too.
    fn envelope(&self, creation: &Creation<'_>) -> Option<Remedy> {
        let attributes = self.declaration.attributes;
        let mut configured = attributes
            .iter()
            .filter(|one| !member(creation.request.config, one.name).is_null());
        let only = configured.next().filter(|_| configured.next().is_none())?;
        let Kind::Object(members) = only.kind else {
            return None;
        };
        let is_shared = |inner: &Attribute| attributes.iter().any(|one| one.name == inner.name);
        let applies =
            !only.returned && creation.operation.wraps.is_empty() && members.iter().any(is_shared);
        applies.then(|| Remedy::Wrap(pointer::in_request(only)))
    }

    /// The properties of a small response that are neither attributes nor candidates.
    pub(super) fn untried_ids(
        &self,
        creation: &Creation<'_>,
        evidence: Option<&Evidence>,
    ) -> Vec<Remedy> {
        let json = parse_quietly(&creation.accepted.response.body).unwrap_or_default();
        let untried = json
            .as_object()
            .into_iter()
            .flatten()
            .filter_map(|(name, value)| {
                let text = value.scalar_text().filter(|_| value.as_bool().is_none())?;
                let place = format!("/{}", pointer::escape(name));
                let mut attributes = self.declaration.attributes.iter();
                let mut tried = evidence.iter().flat_map(|one| &one.candidates);
                let is_new = !attributes.any(|one| pointer::of_attribute(one) == place)
                    && !tried.any(|one| one.text == text)
                    && !text.contains(' ')
                    && !tfsdk_conventions::secret::is_masked(name)
                    && creation.exchange.shown_text(&place).as_str() == place;
                is_new.then(|| Remedy::PossibleId(self.place(creation.operation, "", place)))
            });
        Some(Vec::from_iter(untried))
            .filter(|all| all.len() <= MOST_GUESSES)
            .unwrap_or_default()
    }

    /// For an object that was read by `found`, and not by the configured id.
    pub(super) fn proven_id(
        &self,
        creation: &Creation<'_>,
        evidence: &Evidence,
        found: &Candidate,
    ) -> Remedy {
        let own =
            pointer::of(creation.operation.unwraps) + &pointer::of_attribute(evidence.attribute);
        match found.selector == own && evidence.attribute.presence != Presence::Computed {
            true => Remedy::Attribute(evidence.name.to_owned(), Setting::Computed),
            false => {
                let (create, path) = (
                    creation.operation,
                    creation.exchange.shown_text(&found.selector),
                );
                Remedy::ProvenId(self.place(create, create.unwraps, path.to_string()))
            }
        }
    }
}
