//! Finds the collections of a resource whose elements are also resources of their own, such as the `logins` of a team
//! beside `team_member`. While such an argument is not configured, its value belongs to those resources.

use crate::infer::evidence::fields;
use crate::infer::{self, Proposal, json_pointer};
use crate::lower::context::Subject;
use crate::lower::context::relatives::stem;
use crate::lower::operation::crud::Crud;
use crate::lower::selection::extent;
use crate::model::{
    Attribute, Confidence, Fact, Kind, PlanRule, Presence, Reset, Resource, Returned, Sent, Topic,
};
use tfsdk_conventions::{id, is_listed};

/// The mapping keys that decide what an unconfigured argument means.
const DECIDING: &str = "clear computed default optional own read stable volatile";

/// Makes those collections computed, and unknown in the plan of an update: the children may change them in that apply.
pub fn leave_alone(subject: Subject<'_>, crud: &Crud<'_>, resource: &mut Resource) {
    let open = resource
        .attributes
        .iter()
        .filter(|(_, one)| may_be_shared(one));
    let open = Vec::from_iter(open.map(|(name, one)| (name.clone(), one.wire.clone())));
    if open.is_empty() || crud.update.is_none() {
        return;
    }
    let context = subject.context;
    let item = &crud.reading.named.path;
    let relatives = context.relatives.of(context.api, subject.proposal, item);
    let children = relatives
        .into_iter()
        .filter(|one| is_resource(subject, one));
    let children = Vec::from_iter(children.map(|one| (&one.name, nouns(subject, crud, one))));
    for (name, wire) in open {
        let own = [stem(&name), stem(&wire)];
        let is_own = |noun: &String| {
            own.iter()
                .any(|own| own == noun || *own == format!("{}_{noun}", subject.proposal.noun))
        };
        let child = children.iter().find(|(_, nouns)| nouns.iter().any(is_own));
        let Some(((child, _), attribute)) = child.zip(resource.attributes.find_mut(&name)) else {
            continue;
        };
        attribute.presence = Presence::OptionalComputed;
        attribute.plan = PlanRule::ChangesOnUpdate;
        if attribute.reset == Some(Reset::Empty) {
            attribute.reset = Some(Reset::Server);
        }
        Topic::retract(&[Topic::PRESENCE, Topic::PLAN], &mut attribute.reasons);
        let because = format!(
            "`{child}` manages its elements, so an update leaves it alone unless it is configured"
        );
        attribute
            .reasons
            .push(Fact::ManagedByChildren.because(because));
    }
}

fn may_be_shared(attribute: &Attribute) -> bool {
    matches!(attribute.kind, Kind::List(_) | Kind::Set(_) | Kind::Map(_))
        && matches!(
            attribute.presence,
            Presence::Optional | Presence::OptionalComputed
        )
        && matches!(attribute.sent, Sent::Always | Sent::OnUpdate)
        && attribute.returned == Returned::Always
        && attribute.default.is_none()
        && !(attribute.replaces || attribute.inline || attribute.is_enforced())
        && !attribute.mapped_keys().any(|key| is_listed(key, DECIDING))
}

/// Whether `other` is likely to be generated as a resource.
fn is_resource(subject: Subject<'_>, other: &Proposal) -> bool {
    let mapping = subject.context.mapping;
    let is_inferred = || {
        other.delete.is_some()
            && !extent::takes_only_listed(mapping)
            && Confidence::despite(&other.doubts) >= mapping.generate.confidence
    };
    other.create != subject.proposal.create
        && (mapping.resources.contains_key(&other.name) || is_inferred())
}

/// What a collection of the subject would be called that lists the objects of `child`. Empty if it is no child.
fn nouns(subject: Subject<'_>, crud: &Crud<'_>, child: &Proposal) -> Vec<String> {
    let context = subject.context;
    let entry = context.mapping.resources.get(&child.name);
    if let Some(element) = entry.and_then(|entry| entry.element.as_ref()) {
        let steps = json_pointer::steps(&json_pointer::normalize(&element.at.value));
        let list = steps.last().filter(|_| child.read == subject.proposal.read);
        return Vec::from_iter(list.map(|list| stem(list)));
    }
    let Some(create) = context.operation(child.create) else {
        return Vec::new();
    };
    let (item, path) = (&crud.reading.named.path, infer::key(&create.path));
    // A parameter before the last segment belongs to a parent in between.
    let rest = path.strip_prefix(&format!("{}/", infer::key(item)));
    let between = rest.map(|rest| rest.trim_end_matches('/').rsplit('/').skip(1));
    let is_below = between.is_some_and(|mut all| !all.any(|one| one.contains('{')));
    let mut required = fields::inputs(context.api, create);
    required.retain(|one| one.is_required);
    let refers = required
        .iter()
        .any(|one| one.is_scalar && stem(&one.name) == subject.proposal.noun);
    // A child that requires more is no mere link, so its values are its own.
    let count = required.len();
    required.retain(|one| count == 1 || count == 2 && one.is_scalar);
    let mut keys = Vec::from_iter(required.iter().map(|one| stem(&one.name)));
    keys.retain(|key| {
        *key != subject.proposal.noun && !id::PLAIN.contains(&&**key) && !id::is_name(key)
    });
    if is_below {
        let parameters = infer::parameters(&create.path).into_iter();
        let own = parameters.skip(infer::parameters(item).len());
        keys.extend(own.map(|one| stem(&one)));
        let segments = infer::fixed_segments(&create.path).into_iter();
        keys.extend(segments.skip(infer::fixed_segments(item).len()).map(stem));
    } else if !refers {
        return Vec::new();
    }
    let noun = child
        .noun
        .strip_prefix(&format!("{}_", subject.proposal.noun));
    keys.push(noun.unwrap_or(&child.noun).to_owned());
    keys
}
