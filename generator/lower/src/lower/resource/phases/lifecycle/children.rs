//! Finds the collections of a resource whose elements are also resources of their own, such as the `logins` of a team
//! beside `team_member`. While such an argument is not configured, its value belongs to those resources.

use crate::infer::evidence::fields;
use crate::infer::{self, Form, Proposal, json_pointer};
use crate::lower::context::Subject;
use crate::lower::context::relatives::stem;
use crate::lower::decided::{self, Aspect};
use crate::lower::operation::crud::Crud;
use crate::lower::selection::extent;
use crate::model::{
    Attribute, AttributeMap, Confidence, Fact, Kind, PlanRule, Presence, Reset, Resource, Returned,
    Sent, Topic,
};
use tfsdk_conventions::id;

/// Keeps the changes that children make out of the resource's plans.
pub fn leave_alone(subject: Subject<'_>, crud: &Crud<'_>, resource: &mut Resource) {
    let has_update = crud.update.is_some();
    let mut shared = Vec::from_iter(resource.attributes.keys().cloned());
    shared.retain(|name| has_update && may_be_shared(&resource.attributes[name.as_str()]));
    let fixed = create_only(
        &resource.attributes,
        Around {
            is_updated: has_update,
            replaces: false,
        },
    );
    if shared.is_empty() && fixed.is_empty() {
        return;
    }
    let children = Children::of(subject, crud);
    for address in shared {
        children.change(&address, &mut resource.attributes, leave_to_children);
    }
    for address in fixed {
        children.change(&address, &mut resource.attributes, keep_as_created);
    }
}

/// The resources below the subject, or that refer to it.
struct Children<'a> {
    parent: &'a str,
    /// The name of each child, and what a collection of its objects would be called.
    collections: Vec<(&'a str, Vec<String>)>,
    /// The name of each singleton, and what its object would be called.
    singletons: Vec<(&'a str, Vec<String>)>,
}

impl<'a> Children<'a> {
    fn of(subject: Subject<'a>, crud: &Crud<'_>) -> Self {
        let context = subject.context;
        let item = &crud.reading.named.path;
        let mut children = Self {
            parent: &subject.proposal.noun,
            collections: Vec::new(),
            singletons: Vec::new(),
        };
        let below = format!("{}/", infer::key(item));
        for one in context.relatives.of(context.api, subject.proposal, item) {
            if is_resource(subject, one) {
                children
                    .collections
                    .push((&one.name, nouns(subject, crud, one)));
            }
            let path = context
                .operation(one.create)
                .map(|write| infer::key(&write.path));
            if let Some(rest) = path.as_ref().and_then(|path| path.strip_prefix(&below))
                && one.form == Form::Singleton
                && one.read.is_some()
                && !rest.contains('/')
            {
                children.singletons.push((&one.name, vec![stem(rest)]));
            }
        }
        children
    }

    /// Calls `change` with the attribute at `address` and the name of the child that manages it, if there is one.
    fn change(
        &self,
        address: &str,
        attributes: &mut AttributeMap,
        change: fn(&mut Attribute, &str),
    ) {
        let Some(attribute) = attributes.find(address) else {
            return;
        };
        let name = address.rsplit('.').next().unwrap_or_default();
        let own = [stem(name), stem(&attribute.wire)];
        let is_own = |noun: &String| {
            own.iter()
                .any(|own| own == noun || *own == format!("{}_{noun}", self.parent))
        };
        let children = match is_collection(attribute) {
            true => &self.collections,
            false => &self.singletons,
        };
        let child = children.iter().find(|(_, nouns)| nouns.iter().any(is_own));
        if let Some((child, _)) = child
            && let Some(attribute) = attributes.find_mut(address)
        {
            change(attribute, child);
        }
    }
}

/// Makes a collection computed, and unknown in the plan of an update: the children may change it in that apply.
fn leave_to_children(attribute: &mut Attribute, child: &str) {
    attribute.presence = Presence::OptionalComputed;
    attribute.plan = PlanRule::ChangesOnUpdate;
    if attribute.reset == Some(Reset::Empty) {
        attribute.reset = Some(Reset::Server);
    }
    attribute.redecide(&[Topic::PRESENCE, Topic::PLAN]);
    let because = format!(
        "`{child}` manages its elements, so an update leaves it alone unless it is configured"
    );
    attribute
        .reasons
        .push(Fact::ManagedByChildren.because(because));
}

/// Stops reading a value that only the create takes. What a child changes in it would otherwise replace the parent.
fn keep_as_created(attribute: &mut Attribute, child: &str) {
    attribute.returned = Returned::Never;
    let because = format!(
        "`{child}` changes it after the create, which must not replace the object; `read: always` reads it"
    );
    attribute
        .reasons
        .push(Fact::ChangedByChildren.because(because));
}

/// The addresses of the objects and collections that no update sends, and whose drift replaces the object.
fn create_only(attributes: &AttributeMap, around: Around) -> Vec<String> {
    let mut all = Vec::new();
    for (name, attribute) in attributes {
        let is_argument = attribute.presence.is_argument();
        let is_decided = decided::on_attribute(attribute, Aspect::Reading);
        if !is_argument || is_decided || attribute.returned == Returned::Never {
            continue;
        }
        let own = Around {
            is_updated: around.is_updated && attribute.sent != Sent::OnCreate,
            replaces: around.replaces || attribute.replaces,
        };
        let is_object = matches!(attribute.kind, Kind::Object(_));
        if (is_object || is_collection(attribute))
            && !(own.is_updated || attribute.inline)
            && (own.replaces || attribute.kind.contains(|member| member.replaces))
        {
            all.push(name.clone());
        }
        if let Kind::Object(members) = &attribute.kind {
            let inner = create_only(members, own).into_iter();
            all.extend(inner.map(|inner| format!("{name}.{inner}")));
        }
    }
    all
}

/// What holds for all attributes of an object.
#[derive(Clone, Copy)]
struct Around {
    is_updated: bool,
    replaces: bool,
}

fn is_collection(attribute: &Attribute) -> bool {
    matches!(attribute.kind, Kind::List(_) | Kind::Set(_) | Kind::Map(_))
}

fn may_be_shared(attribute: &Attribute) -> bool {
    is_collection(attribute)
        && matches!(
            attribute.presence,
            Presence::Optional | Presence::OptionalComputed
        )
        && matches!(attribute.sent, Sent::Always | Sent::OnUpdate)
        && attribute.returned == Returned::Always
        && attribute.default.is_none()
        && !(attribute.replaces || attribute.inline || attribute.is_enforced())
        && !decided::on_attribute(attribute, Aspect::Unconfigured)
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
