//! Phase 9, pruning: leaves counters of other objects and copies of other resources to the data source. In a resource,
//! each update would plan them as unknown.
//!
//! It may remove a computed attribute or its members, or keep its prior value in plans, unless the mapping or a request
//! depends on it.

use crate::infer::reason;
use crate::infer::server_words::{self, Event};
use crate::lexicon::{envelopes, ids, server_values, states};
use crate::lower::attribute::address;
use crate::lower::context::Subject;
use crate::lower::decided::{self, Aspect};
use crate::lower::field::conventions::noise::{self, names_other_object};
use crate::lower::overrides::rules::Settings;
use crate::lower::schema::relations;
use crate::model::{
    Attribute, AttributeMap, Fact, IfMatch, Kind, PlanRule, Presence, Reason, Resource, Sign, Topic,
};
use crate::naming;
use std::collections::BTreeSet;
use tfsdk_conventions::{id, is_listed};

/// A smaller object is a reference, and no copy.
const FEWEST_MEMBERS: usize = 6;
/// A nested object with an id and this many attributes is a copy, whatever its name.
const LARGE: usize = 40;
/// With more unknown values, a plan hides the change that was made.
const MOST_UNKNOWN: usize = 10;

struct Pruning<'a> {
    /// The name of the resource, and its noun.
    names: [&'a str; 2],
    collections: &'a BTreeSet<String>,
    /// The addresses that the mapping or the lifecycle depends on.
    needed: BTreeSet<String>,
    reasons: Vec<Reason>,
}

/// Runs last, so that the data source gets finished attributes.
pub fn apply(subject: Subject<'_>, settings: &Settings<'_>, resource: &mut Resource) {
    let context = subject.context;
    keep_facts_of_creation(&subject.proposal.noun, &mut resource.attributes);
    let mut pruning = Pruning {
        names: [&subject.proposal.name, &subject.proposal.noun],
        collections: context
            .objects
            .collections
            .get_or_init(|| noise::collections(context.api)),
        needed: needed(settings, resource),
        reasons: Vec::new(),
    };
    let mut whole = AttributeMap::clone(&resource.attributes);
    // A hook may use any attribute.
    if resource.hooks.is_empty() {
        pruning.remove(&mut resource.attributes);
        pruning.reduce_copies(&mut resource.attributes, "");
        pruning.remove_details(&mut resource.attributes);
    }
    whole.retain(|name, attribute| resource.attributes.get(name) != Some(attribute));
    let mut all = context.objects.only_in_data_source.borrow_mut();
    all.insert(subject.proposal.name.clone(), whole);
    resource.reasons.extend(pruning.reasons);
}

fn needed(settings: &Settings<'_>, resource: &Resource) -> BTreeSet<String> {
    let mut needed = settings.named(&resource.attributes);
    needed.extend(settings.placeholders());
    needed.extend(resource.import.iter().cloned());
    let operations = &resource.operations;
    for then in &operations.then {
        needed.extend(then.supplied().iter().cloned());
    }
    for (_, switch) in resource.switches() {
        needed.extend(switch.addresses().cloned());
    }
    let further = operations.then.iter().map(|then| &then.call);
    for call in operations
        .steps()
        .into_iter()
        .flatten()
        .chain(further)
        .chain(&resource.find)
    {
        needed.extend(call.inputs().map(str::to_owned));
        needed.extend(call.among.values().chain(&call.always).cloned());
        if let Some(IfMatch::Field(version)) = &call.if_match {
            needed.insert(version.clone());
        }
    }
    for wait in &resource.waiting.waits {
        if let Sign::Attribute(status) = &wait.sign {
            needed.extend([status.clone(), wait.message.clone()]);
        }
    }
    needed
}

/// Keeps the prior value of what records the creation. The creator's name may change, so only times and ids count.
fn keep_facts_of_creation(noun: &str, attributes: &mut AttributeMap) {
    for (name, attribute) in attributes.iter_mut() {
        let is_open = is_unknown(attribute)
            && attribute.kind.is_scalar()
            && !decided::by_mention(attribute, Aspect::Stability);
        let may_change = name
            .split('_')
            .any(|word| is_listed(word, server_values::CHANGEABLE_AUDIT_WORDS));
        if is_open
            && !may_change
            && (server_words::audited_event(name, false) == Some(Event::Creation)
                || server_words::describes_creation(&attribute.description, noun))
        {
            attribute.plan = PlanRule::KeepsPriorValue;
            attribute.redecide(&[Topic::PLAN]);
            let because = format!(
                "it records the creation; `{name}: {{volatile: true}}` lets updates change it"
            );
            attribute.reasons.push(reason("plan.creation", because));
        }
    }
}

impl Pruning<'_> {
    fn is_needed(&self, address: &str, attribute: &Attribute) -> bool {
        !attribute.is_readable()
            || is_decided(attribute)
            || attribute.kind.contains(is_decided)
            || self
                .needed
                .iter()
                .any(|needed| address::is_within(needed, address))
    }

    fn record(&mut self, address: &str, outcome: &str) {
        let because = format!("`{address}` {outcome}; `{address}: {{ignore: false}}` keeps it");
        self.reasons.push(Fact::Omitted.because(because));
    }

    fn remove(&mut self, attributes: &mut AttributeMap) {
        for name in Vec::from_iter(attributes.keys().cloned()) {
            let attribute = &attributes[name.as_str()];
            if let Some(because) = self.noise(&name, attribute)
                && !self.is_needed(&name, attribute)
                && attributes.len() > 1
            {
                attributes.remove(&name);
                relations::follow(attributes, &name, None);
                self.record(&name, &format!("is left to the data source: {because}"));
            }
        }
    }

    /// Why a top-level attribute says nothing about the object's own configuration.
    fn noise(&self, name: &str, attribute: &Attribute) -> Option<&'static str> {
        if attribute.presence != Presence::Computed {
            return None;
        }
        let noun = naming::singular(name);
        let counts = server_words::counted(name).is_some()
            || noun != name && self.collections.contains(&noun);
        let is_link = name == "uri" || name.ends_with("_uris");
        match &attribute.kind {
            Kind::Integer | Kind::Number if counts => Some("it counts other objects"),
            Kind::Integer | Kind::Number
                if name.starts_with("used_") || name.starts_with("available_") =>
            {
                Some("it measures the use by other objects")
            }
            _ if is_link && attribute.description.contains("relative") => {
                Some("it is a link within the API")
            }
            _ => None,
        }
    }

    /// Reduces nested copies to their ids and statuses. `conventions::noise` has replaced those at the top level.
    fn reduce_copies(&mut self, attributes: &mut AttributeMap, prefix: &str) {
        for (name, attribute) in attributes.iter_mut() {
            let address = format!("{prefix}{name}");
            let is_copy = !prefix.is_empty()
                && self.is_copy(name, attribute)
                && !self.is_needed(&address, attribute);
            // Checked first, because changing a shared nested object copies it.
            if !is_copy && !attribute.kind.contains(may_be_copy) {
                continue;
            }
            let Some(members) = attribute.kind.object_mut() else {
                continue;
            };
            if is_copy {
                members.retain(|name, _| {
                    id::OPAQUE.contains(&name.as_str()) || is_listed(name, states::STATUS_OF_COPY)
                });
                self.record(
                    &address,
                    "is a copy of another object, which only the data source has in full",
                );
            } else {
                self.reduce_copies(members, &format!("{address}."));
            }
        }
    }

    /// Whether an object of this name may be the resource itself.
    fn is_own(&self, name: &str) -> bool {
        let noun = naming::singular(name);
        envelopes::OWN_OBJECTS.contains(&name) || self.names.iter().any(|own| own.ends_with(&noun))
    }

    /// Removes the read-only objects that only describe the resource, if its plans would still be long.
    fn remove_details(&mut self, attributes: &mut AttributeMap) {
        let unknown = attributes
            .iter()
            .filter(|(_, attribute)| is_unknown(attribute));
        let unknown = Vec::from_iter(unknown.map(|(name, _)| name.clone()));
        if unknown.len() <= MOST_UNKNOWN {
            return;
        }
        for name in unknown {
            let attribute = &attributes[name.as_str()];
            let is_detail = attribute.kind.object().is_some()
                && !attribute.inline
                && !is_output(attribute)
                && !attribute.kind.contains(is_output);
            if is_detail && !self.is_own(&name) && !self.is_needed(&name, attribute) {
                attributes.remove(&name);
                self.record(
                    &name,
                    "is left to the data source: it is one of many read-only details",
                );
            }
        }
    }

    fn is_copy(&self, name: &str, attribute: &Attribute) -> bool {
        if !may_be_copy(attribute) {
            return false;
        }
        let noun = naming::singular(name);

        let size = attribute
            .kind
            .object()
            .map_or(0, |members| address::all(members).len());
        // The state may have the only copy of a secret.
        let has_secret = attribute.kind.contains(|member| member.sensitive);
        let is_large = size >= LARGE && matches!(attribute.kind, Kind::Object(_));
        !self.is_own(name)
            && !has_secret
            && (is_large || names_other_object(self.collections, &noun))
    }
}

fn is_decided(attribute: &Attribute) -> bool {
    decided::on_attribute(attribute, Aspect::Any)
}

fn is_unknown(attribute: &Attribute) -> bool {
    attribute.presence == Presence::Computed && attribute.plan == PlanRule::ChangesOnUpdate
}

/// Whether configurations are likely to use it: a status, a credential, or a way to reach the object.
fn is_output(attribute: &Attribute) -> bool {
    let name = naming::attribute(&attribute.wire).unwrap_or_default();
    let is_key = id::OPAQUE.contains(&name.as_str()) || is_listed(&name, ids::OTHER_IDS);
    let is_known = |word| {
        is_listed(word, server_values::OUTPUT_WORDS)
            || is_listed(&naming::singular(word), server_values::OUTPUT_WORDS)
    };
    attribute.sensitive || is_key || name.split('_').any(is_known)
}

fn may_be_copy(attribute: &Attribute) -> bool {
    let Some(members) = attribute.kind.object() else {
        return false;
    };
    attribute.presence == Presence::Computed
        && !attribute.inline
        && members.len() >= FEWEST_MEMBERS
        && id::OPAQUE.iter().any(|name| members.contains_key(*name))
}
