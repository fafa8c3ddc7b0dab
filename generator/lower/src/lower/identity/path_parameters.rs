//! Binds each parameter of a resource's path to an existing attribute, or adds an attribute for it. The *item* path is
//! the one that addresses a single object: `/teams/{team}/pets/{id}`.

use super::{
    Identity, aliases, id_attribute, id_evidence, parent_in_response, parent_name, path_example,
    same_value, standalone_name,
};
use crate::diagnostic::Sink;
use crate::infer::{self, Form, roles};
use crate::lower::attribute::{address, construct, extensions};
use crate::lower::context::Subject;
use crate::lower::field::Field;
use crate::lower::field::per_body::Shapes;
use crate::lower::overrides::renaming;
use crate::lower::reference::stated_path;
use crate::mapping::version::Rule;
use crate::model::data::VendorExtension;
use crate::model::{Attribute, AttributeMap, Clear, Fact, PlanRule, Presence, Reason, Sent, Topic};
use crate::naming;
use crate::openapi::{Method, Operation};
use crate::source::Position;
use std::collections::BTreeMap;
use tfsdk_conventions::id;

/// The operations whose path parameters are bound.
pub struct Paths<'a> {
    pub subject: Subject<'a>,
    pub shapes: &'a Shapes,
    pub create: &'a Operation,
    /// The operation whose path addresses the object.
    pub item: &'a Operation,
    /// The other operations whose paths need attributes. The first is the update, if the resource has one.
    pub others: [Option<&'a Operation>; 2],
    /// The attribute with `x-terraform-id`.
    pub marked: Option<String>,
}

/// One parameter of the item's path.
struct Slot<'a> {
    parameter: &'a str,
    position: usize,
    is_id: bool,
    /// Whether the create's path has it too, so that the user chooses its value.
    in_create: bool,
}

impl Paths<'_> {
    /// The field as the document declares it, without field conventions: released providers chose their ids that way.
    pub fn declared(&self, wire: &str) -> Field {
        Field::named(self.shapes, wire)
    }

    /// The schema of a parameter of the operation that addresses the object.
    pub fn parameter(&self, name: &str) -> Option<&Position> {
        self.item.parameter(name)?.schema.as_ref()
    }

    /// Binds every path parameter to an attribute, adding those that no body has.
    pub fn bind(&self, attributes: &mut AttributeMap, sink: &mut Sink) -> Identity {
        let (api, proposal) = (self.subject.context.api, self.subject.proposal);
        let parameters = infer::parameters(&self.item.path);
        let create_only_parents = self.create_only_parents();
        let mut of_create = infer::parameters(&self.create.path);
        of_create.retain(|parameter| !create_only_parents.contains(parameter));
        let mixed = match stated_path::are_mixed(api, &self.item.path, &self.create.path) {
            true => stated_path::counterparts(api, &self.item.path, &self.create.path),
            false => Vec::new(),
        };
        let (mut bound, mut is_id_picked) = (BTreeMap::new(), false);
        for (position, parameter) in parameters.iter().enumerate() {
            // At the position of another parameter, the same name is a coincidence.
            let is_same = |(at, other): (usize, &String)| {
                other == parameter && parameters.get(at).is_none_or(|known| known == other)
            };
            let in_create = match mixed.get(position) {
                Some((_, other)) => other
                    .as_ref()
                    .is_some_and(|other| of_create.contains(other)),
                None => of_create.len() > position || of_create.iter().enumerate().any(is_same),
            };
            let slot = Slot {
                parameter,
                position,
                is_id: position + 1 == parameters.len() && proposal.form == Form::Item,
                in_create,
            };
            let (name, extension) = self.choose(&slot, &bound, attributes, sink);
            is_id_picked |= self.stated(parameter).is_none()
                && self.is_strict()
                && slot.is_id
                && !slot.in_create
                && extension.is_none();
            if let Some(attribute) = address::find_mut(attributes, &name) {
                self.constrain(&slot, &name, attribute);
                attribute
                    .reasons
                    .extend(extension.map(VendorExtension).map(Reason::of));
            }
            bound.insert(parameter.clone(), name);
        }
        let of_create = stated_path::bound(self.subject.step(|entry| &entry.create), self.create);
        for (parameter, name) in &of_create {
            let name = self
                .subject
                .entry
                .map_or(&**name, |entry| renaming::original(entry, attributes, name))
                .to_owned();
            if !name.contains('.') {
                attributes
                    .entry(name.clone())
                    .or_insert_with(|| new_attribute(self.create, parameter, false));
            }
            if let Some(attribute) = address::find_mut(attributes, &name) {
                require(attribute);
                path_example::fit_example(api, self.create, parameter, attribute);
            }
        }
        for parameter in create_only_parents
            .into_iter()
            .filter(|one| !of_create.contains_key(one))
        {
            let is_also_in_item = parameters.contains(&parameter);
            let short = self.parent_name(self.create, &parameter, attributes);
            if let Some(name) = parent_of_create(
                attributes,
                self.create,
                (&parameter, is_also_in_item),
                short,
                &proposal.noun,
            ) {
                if let Some(attribute) = attributes.get_mut(&name) {
                    path_example::fit_example(api, self.create, &parameter, attribute);
                    parent_in_response::read_back(self, &parameter, attribute);
                }
                let key = match is_also_in_item {
                    true => aliases::scoped(self.create, &parameter),
                    false => parameter,
                };
                bound.insert(key, name);
            }
        }
        for other in self.other_operations() {
            aliases::bind(api, (other, self.item), attributes, &mut bound);
            aliases::bind_parents(api, (other, self.item, self.create), attributes, &mut bound);
        }
        Identity {
            parameters,
            bound,
            is_id_picked,
            candidates: None,
        }
    }

    pub(super) fn is_strict(&self) -> bool {
        self.subject.context.mapping.follows(Rule::ProvedIdentity)
    }

    pub(super) fn is_conventional(&self) -> bool {
        self.subject
            .context
            .mapping
            .follows(Rule::ConventionalOperations)
    }

    /// Whether the create's parent is the item's owner, so that one attribute fills both parameters.
    fn shares_owner(&self) -> bool {
        self.is_conventional()
            && self.subject.step(|entry| &entry.create).is_none()
            && infer::names_owner(self.create, self.item)
    }

    /// Parents that only the create has: `POST /volumes/{volume_id}/snapshots` for `/snapshots/{id}`.
    fn create_only_parents(&self) -> Vec<String> {
        let (create, read) = (self.create, self.item);
        let api = self.subject.context.api;
        if stated_path::are_mixed(api, &create.path, &read.path) {
            let all = stated_path::counterparts(api, &create.path, &read.path).into_iter();
            return all.filter(|one| one.1.is_none()).map(|one| one.0).collect();
        }
        if infer::key(&create.path).ends_with("{}") || self.shares_owner() {
            return Vec::new();
        }
        let mut known = infer::parameters(&read.path);
        if self.is_created_below_its_kind() {
            return infer::parameters(&create.path).split_off(known.len() - 1);
        }
        let is_item = infer::without_format(&create.path).ends_with('}');
        // Version 1 lets an only child have the id of its parent.
        let last = infer::fixed_segments(&create.path)
            .pop()
            .unwrap_or_default();
        let has_own_id = self.is_conventional() || naming::singular(last) != last;
        if has_own_id && self.subject.proposal.form == Form::Item && !is_item {
            // The id does not exist yet, so a parameter of its name is a parent's.
            let below_noun = infer::fixed_segments(&read.path).pop();
            let parent = infer::fixed_segments(&create.path)
                .into_iter()
                .rev()
                .skip(1)
                .any(|one| Some(one) == below_noun);
            known.pop_if(|_| !parent);
        }
        let shared = infer::shared_parameters(&create.path, &read.path);
        let own = infer::parameters(&create.path).into_iter().skip(shared);
        own.filter(|parameter| !known.contains(parameter)).collect()
    }

    /// Whether the mapping creates the object below another of its collection: `POST /plots/{parent_id}/free-plots`.
    fn is_created_below_its_kind(&self) -> bool {
        let (item, create) = (&self.item.path, &self.create.path);
        let entry = self.subject.step(|entry| &entry.create);
        let is_below = entry.is_some()
            && infer::key(item).ends_with("{}")
            && infer::key(create).starts_with(&format!("{}/", infer::key(item)));
        let ids = infer::parameters(item)
            .into_iter()
            .zip(infer::parameters(create))
            .next_back();
        ids.filter(|_| is_below).is_some_and(|(id, other)| {
            let stated = stated_path::bound(entry, self.create).remove(&other);
            let parent = stated.or(Some(other).filter(|name| name.starts_with("parent")));
            parent.is_some_and(|name| name != self.stated(&id).unwrap_or(id))
        })
    }

    fn other_operations(&self) -> impl Iterator<Item = &Operation> {
        [self.create]
            .into_iter()
            .chain(self.others.iter().flatten().copied())
    }

    /// Whether the parameter identifies another object: a parent, or a side of an association.
    fn is_reference(&self, slot: &Slot<'_>) -> bool {
        !slot.is_id || roles::is_association(self.subject.context.api, self.subject.proposal)
    }

    /// The short name for a parent parameter that accepts several keys, unless an attribute has that name: such a
    /// property holds only one of the keys.
    fn parent_name(
        &self,
        call: &Operation,
        parameter: &str,
        attributes: &AttributeMap,
    ) -> Option<String> {
        let full = naming::attribute(parameter).ok()?;
        parent_name::of(self.subject, &call.path, parameter)
            .filter(|name| !attributes.contains_key(name) && !attributes.contains_key(&full))
            .or_else(|| same_value::unnamed_parent(self, &call.path, parameter, attributes))
    }

    /// The attribute that the mapping writes in place of a parameter of the item's path.
    fn stated(&self, parameter: &str) -> Option<String> {
        let entry = self.subject.entry?;
        let steps = [&entry.read, &entry.delete, &entry.create];
        steps
            .into_iter()
            .find_map(|step| stated_path::bound(step.as_ref(), self.item).remove(parameter))
    }

    /// Finds or adds the attribute. Returns its name, and the extension that chose it.
    fn choose(
        &self,
        slot: &Slot<'_>,
        bound: &BTreeMap<String, String>,
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) -> (String, Option<&'static str>) {
        let (api, item) = (self.subject.context.api, self.item);
        let (parameter, position) = (slot.parameter, slot.position);
        let by_server = slot.is_id && !slot.in_create;
        if let Some(name) = self.stated(parameter) {
            let name = self
                .subject
                .entry
                .map_or(&*name, |entry| renaming::original(entry, attributes, &name))
                .to_owned();
            if attributes.find(&name).is_none() && !name.contains('.') {
                attributes.insert(name.clone(), new_attribute(item, parameter, by_server));
            }
            return (name, None);
        }
        let all: Vec<_> = [item].into_iter().chain(self.other_operations()).collect();
        let marked = || Some((self.marked.clone().filter(|_| by_server)?, "x-terraform-id"));
        let (matched, extension) = extensions::binding(api, &all, position, attributes, sink)
            .or_else(marked)
            .unzip();
        let is_own = slot.is_id && !same_value::is_parent(self, parameter);
        let spelled = matched
            .clone()
            .or_else(|| extensions::in_path(api, item, parameter))
            .or_else(|| {
                self.parent_name(item, parameter, attributes)
                    .filter(|_| self.is_reference(slot))
            })
            .or_else(|| standalone_name::of_own_key(self.subject, &item.path, parameter))
            .unwrap_or_else(|| spelled(item, position, parameter, is_own));
        let plain_name = naming::root_attribute(&spelled, &self.subject.proposal.noun)
            .ok()
            .map(|root| root.name);
        let found = match matched.filter(|name| scalar(attributes, name)) {
            Some(matched) => Some(matched),
            None if by_server => id_attribute::pick(self, parameter, bound, attributes),
            None => plain_name
                .clone()
                .filter(|name| scalar(attributes, name))
                .or_else(|| {
                    in_body(attributes, &spelled, item, position).filter(|_| !slot.in_create)
                }),
        };
        let shared = || same_value::argument(self, plain_name.as_ref()?, by_server, attributes);
        let name = found.or_else(shared).unwrap_or_else(|| {
            let mut name = plain_name.unwrap_or_else(|| format!("parameter_{position}"));
            if attributes.contains_key(&name) && position == 0 && self.shares_owner() {
                let of_create = infer::parameters(&self.create.path).concat();
                name = naming::attribute(&self::spelled(self.create, 0, &of_create, false))
                    .unwrap_or(name);
            }
            if attributes.contains_key(&name) {
                name.push_str("_in_path");
            }
            attributes.insert(name.clone(), new_attribute(item, parameter, by_server));
            name
        });
        (name, extension)
    }

    /// Adapts an attribute to filling a path parameter: it becomes required or keeps its value from the state, and a
    /// change forces replacement unless the update can rename the object.
    fn constrain(&self, slot: &Slot<'_>, name: &str, attribute: &mut Attribute) {
        let parameter = slot.parameter;
        attribute.keep_when_removed();
        let is_in_body = self.is_strict() && slot.is_id && !slot.in_create;
        if is_in_body && id_evidence::is_server_assigned(self, name, attribute) {
            leave_to_server(attribute);
        } else if is_in_body && id_evidence::is_renamable(self, name, attribute) {
            let because = "the update accepts a new value, so a rename keeps the object";
            attribute
                .reasons
                .push(infer::reason("replace.renamed", because));
        } else if !slot.is_id || slot.in_create || attribute.presence == Presence::Required {
            require(attribute);
        } else {
            if attribute.presence == Presence::Optional {
                attribute.presence = Presence::OptionalComputed;
            }
            attribute.plan = PlanRule::KeepsPriorValue;
            attribute.replaces = attribute.presence == Presence::OptionalComputed;
        }
        // A name that the user chooses in the path stays out of a PATCH body, where it would mean a rename.
        let update = self.others[0].filter(|update| update.method == Method::Patch);
        let sent = self.declared(&attribute.wire).bodies.update;
        let is_required = sent.is_some_and(|one| one.required);
        if self.is_conventional()
            && slot.is_id
            && slot.in_create
            && update.is_some()
            && attribute.sent == Sent::OnUpdate
            && !is_required
        {
            attribute.sent = Sent::Never;
        }
        for operation in [self.create, self.item] {
            path_example::fit_example(self.subject.context.api, operation, parameter, attribute);
        }
        let rule = match slot.is_id {
            true => "identity.path_parameter",
            false => "parent.path_parameter",
        };
        let because = format!("it fills the path parameter `{{{parameter}}}`");
        attribute.reasons.push(infer::reason(rule, because));
        let renamed = standalone_name::reason(self.subject, &self.item.path, parameter, name);
        attribute.reasons.extend(renamed);
    }
}

/// Adds or requires the attribute for a parent that only the create has, and returns its name.
fn parent_of_create(
    attributes: &mut AttributeMap,
    create: &Operation,
    (parameter, is_also_in_item): (&str, bool),
    short: Option<String>,
    noun: &str,
) -> Option<String> {
    let position = infer::parameters(&create.path)
        .iter()
        .position(|one| one == parameter)?;
    let spelled = match is_also_in_item {
        true => after_collection(create, position, parameter),
        false => spelled(create, position, parameter, false),
    };
    let mut name = naming::root_attribute(&short.unwrap_or(spelled), noun)
        .ok()?
        .name;
    if !scalar(attributes, &name) {
        if attributes.contains_key(&name) {
            name.push_str("_in_path");
        }
        attributes.insert(name.clone(), new_attribute(create, parameter, false));
    }
    let attribute = attributes.get_mut(&name)?;
    require(attribute);
    let because = format!("it fills the create's path parameter `{{{parameter}}}`");
    attribute
        .reasons
        .push(infer::reason("parent.path_parameter", because));
    Some(name)
}

pub fn leave_to_server(attribute: &mut Attribute) {
    (attribute.presence, attribute.plan) = (Presence::Computed, PlanRule::KeepsPriorValue);
    (attribute.sent, attribute.replaces, attribute.example) = (Sent::Never, false, None);
    attribute.clear = Clear::ByBody;
    attribute.validators.clear();
    let topics = [Topic::PRESENCE, Topic::SENT, Topic::REMOVAL, Topic::REPLACE];
    Topic::retract(&topics, &mut attribute.reasons);
    let because = "the server assigns it, and requests only repeat it";
    attribute
        .reasons
        .push(Fact::ServerAssignedId.because(because));
}

/// Makes a path attribute required. A change forces replacement, because no request to that path can change it.
fn require(attribute: &mut Attribute) {
    if attribute.presence == Presence::Computed {
        // No request's body has it; only the path does.
        attribute.sent = Sent::Never;
    }
    attribute.presence = Presence::Required;
    attribute.plan = PlanRule::AsConfigured;
    attribute.replaces = true;
    attribute.default = None;
}

/// For a two-part key such as `/{rr_name}/{rr_type}`, finds the request attribute for the first part: `name`.
fn in_body(
    attributes: &AttributeMap,
    parameter: &str,
    read: &Operation,
    position: usize,
) -> Option<String> {
    let is_key = infer::key(&read.path).ends_with("/{}/{}")
        && position + 2 == infer::parameters(&read.path).len();
    let name = naming::attribute(parameter).ok().filter(|_| is_key)?;
    let name = match name.rsplit_once('_')? {
        (head, "id") => head,
        (_, tail) => tail,
    };
    (scalar(attributes, name) && attributes.get(name)?.sent != Sent::Never).then(|| name.to_owned())
}

/// Whether the root attribute `name` can be part of a path.
pub fn scalar(attributes: &AttributeMap, name: &str) -> bool {
    attributes
        .get(name)
        .is_some_and(|one| one.kind.is_string_or_number())
}

/// The name for a parameter's attribute. A parent's bare `id` gets its collection's noun as a prefix.
fn spelled(read: &Operation, position: usize, parameter: &str, last: bool) -> String {
    if last || !id::KEYS.contains(&naming::fold(parameter).as_str()) {
        return parameter.to_owned();
    }
    after_collection(read, position, parameter)
}

/// The parameter after the noun of its collection: `rack_id` in `/racks/{id}`.
fn after_collection(read: &Operation, position: usize, parameter: &str) -> String {
    let mut seen = 0;
    let mut noun = "";
    for segment in read.path.split('/') {
        match segment.starts_with('{') {
            false if !segment.is_empty() => noun = segment,
            true if seen == position => break,
            true => seen += 1,
            false => {}
        }
    }
    let noun = naming::singular(&naming::attribute(noun).unwrap_or_default());
    match noun.is_empty() {
        true => parameter.to_owned(),
        false => format!("{noun}_{parameter}"),
    }
}

fn new_attribute(read: &Operation, parameter: &str, by_server: bool) -> Attribute {
    let mut attribute = construct::path_parameter(read, parameter);
    if by_server {
        attribute.presence = Presence::Computed;
        attribute.plan = PlanRule::KeepsPriorValue;
    }
    attribute.replaces = !by_server;
    let because = "it is a path parameter and appears in no body";
    attribute.reasons.push(Fact::PathParameter.because(because));
    attribute
}
