//! Hides the suspected values of finished types, before they are compared with the lock. It changes only `sensitive`
//! and the example, and never hides a key.
//!
//! ```text
//! attributes: {pin: {sensitive: false}}                  shows `pin`
//! declined: {door: [{secret.shown/pin: a GPIO pin}]}     does the same
//! ```

use super::{Place, Suspicion, as_admission, as_key_material, by_place, copies, is_open, wording};
use crate::audit::Kind;
use crate::lower::attribute::address::is_within;
use crate::lower::context::{Context, Subject};
use crate::lower::decided::{self, Aspect};
use crate::lower::overrides::renaming;
use crate::mapping::ResourceMapping;
use crate::model::{
    Attribute, AttributeMap, Attributes, DataSource, Fact, Lookup, Presence, Provider, Reason,
    Resource, import_names,
};
use tfsdk_conventions::fold;

/// The facts of an attribute that identifies an object, its parent or an element of a list.
const KEYS: [Fact; 5] = [
    Fact::PathParameter,
    Fact::FillsId,
    Fact::FillsParent,
    Fact::ElementKey,
    Fact::OptionalScope,
];

pub fn hide_in_resource(subject: Subject<'_>, resource: &mut Resource) {
    let name = subject.proposal.name.as_str();
    let keys = resource.import.clone();
    let mut hider = Hider::new(subject.context, &[name], subject.entry, keys);
    hider.apply(name, &mut resource.attributes, None);
    hider.copies = copies::of_hidden_arguments(&resource.attributes);
    if !hider.copies.is_empty() {
        hider.apply(name, &mut resource.attributes, None);
    }
}

/// A data source also hides and shows what its `resource` does.
pub fn hide_in_data_source(
    subject: Subject<'_>,
    name: &str,
    source: &mut DataSource,
    resource: Option<&Resource>,
) {
    let mut keys = resource.map(|one| one.import.clone()).unwrap_or_default();
    // The arguments of a plural data source are not among the attributes of its elements.
    if source.lookup == Lookup::One {
        keys.extend(source.arguments.keys().cloned());
    }
    let names = [name, subject.proposal.name.as_str()];
    let hider = Hider::new(subject.context, &names, subject.entry, keys);
    let in_resource = resource.map(|resource| &resource.attributes);
    hider.apply(name, &mut source.attributes, in_resource);
}

/// In all actions and ephemeral resources.
pub fn hide_in_invocations(context: Context<'_>, provider: &mut Provider) {
    let (mapping, prefix) = (context.mapping, format!("{}_", provider.name));
    for (type_name, action) in &mut provider.actions {
        let name = type_name.strip_prefix(&prefix).unwrap_or(type_name);
        let entry = mapping.actions.get(name).map(|entry| &entry.about);
        let keys = Vec::from_iter(action.call.path_parameters.values().cloned());
        let hider = Hider::new(context, &[name], entry, keys);
        hider.apply(name, &mut action.arguments, None);
    }
    for (type_name, ephemeral) in &mut provider.ephemeral {
        let name = type_name.strip_prefix(&prefix).unwrap_or(type_name);
        let entry = mapping.ephemeral.get(name).map(|entry| &entry.about);
        let keys = Vec::from_iter(ephemeral.open.path_parameters.values().cloned());
        let hider = Hider::new(context, &[name], entry, keys);
        hider.apply(name, &mut ephemeral.attributes, None);
    }
}

/// The lock may keep a key that inference takes for an ordinary value.
pub fn show_keys(merged: &mut Resource) {
    for address in &merged.import {
        let key = merged.attributes.find(address);
        if key.is_some_and(|key| key.suspicion().is_some())
            && let Some(key) = merged.attributes.find_mut(address)
        {
            key.sensitive = false;
            key.reasons.retain(|one| !one.is(Fact::SuspectedSecret));
        }
    }
}

/// The addresses in the entry's import IDs, resource identity and derived attributes.
fn stated_keys(entry: &ResourceMapping) -> impl Iterator<Item = String> {
    let templates = entry
        .state
        .import
        .iter()
        .chain(entry.layout.derived.values());
    let in_templates = templates.flat_map(|one| import_names(one).unwrap_or_default());
    in_templates
        .map(str::to_owned)
        .chain(entry.state.identity.iter().cloned())
}

/// Decides for the attributes of one type.
struct Hider<'a> {
    context: Context<'a>,
    types: Vec<&'a str>,
    keys: Vec<String>,
    /// The addresses whose question `secret.shown` the mapping dismisses.
    dismissed: Vec<String>,
    /// The addresses of the outputs that repeat a hidden argument.
    copies: Vec<String>,
}

/// The attributes of a type, or the members of one of them.
#[derive(Clone, Copy)]
struct Object<'a> {
    members: &'a AttributeMap,
    /// Its address with a dot; empty for the type.
    prefix: &'a str,
    owner: &'a str,
    /// The same object in the resource of a data source.
    in_resource: Option<&'a Attributes>,
}

impl<'a> Hider<'a> {
    ///  `names` are those under which `declined` may list the type.
    fn new(
        context: Context<'a>,
        names: &[&str],
        entry: Option<&ResourceMapping>,
        mut keys: Vec<String>,
    ) -> Self {
        keys.extend(entry.into_iter().flat_map(stated_keys));
        let question = format!("{}/", Kind::SecretShown.as_str());
        let ids = names
            .iter()
            .flat_map(|name| context.mapping.dismissals(name));
        let subjects = ids.filter_map(|id| id.strip_prefix(&question));
        // A dismissal may have the address before `rename`.
        let renamed = |address: &str| match entry {
            Some(entry) => renaming::followed(address, entry),
            None => address.to_owned(),
        };
        Self {
            context,
            types: context.relatives.collections().collect(),
            keys,
            dismissed: subjects.map(renamed).collect(),
            copies: Vec::new(),
        }
    }

    fn apply(&self, name: &str, attributes: &mut Attributes, in_resource: Option<&Attributes>) {
        let changes = self.changes(Object {
            members: attributes,
            prefix: "",
            owner: name,
            in_resource,
        });
        replace(attributes, changes);
    }

    /// The members that change, in their new form. Changing them in place would copy every shared object.
    fn changes(&self, object: Object<'_>) -> Vec<(String, Attribute)> {
        let changed = |(name, attribute): (&String, &Attribute)| {
            Some((name.clone(), self.changed(object, name, attribute)?))
        };
        object.members.iter().filter_map(changed).collect()
    }

    fn changed(&self, object: Object<'_>, name: &str, attribute: &Attribute) -> Option<Attribute> {
        if attribute.sensitive || attribute.write_only {
            return None;
        }
        let address = format!("{}{name}", object.prefix);
        let in_resource = object.in_resource.and_then(|all| all.get(name));
        let place = Place {
            name,
            attribute,
            siblings: object.members,
            owner: object.owner,
            is_nested: !object.prefix.is_empty(),
            is_generated: in_resource.unwrap_or(attribute).presence == Presence::Computed,
            types: &self.types,
        };
        let verdict = self.verdict(place, &address, in_resource);
        let members = match &verdict {
            Some(reason) if reason.is(Fact::SuspectedSecret) => None,
            _ => self.changed_members(place, &address, in_resource),
        };
        if verdict.is_none() && members.is_none() {
            return None;
        }
        let mut changed = attribute.clone();
        if let Some((own, members)) = changed.kind.object_mut().zip(members) {
            *own = members;
        }
        if let Some(reason) = verdict {
            record(&mut changed, reason);
        }
        Some(changed)
    }

    /// The reason that hides the attribute, or that shows it despite a suspicion.
    fn verdict(
        &self,
        place: Place<'_>,
        address: &str,
        in_resource: Option<&Attribute>,
    ) -> Option<Reason> {
        let attribute = place.attribute;
        let is_key = attribute.handling.identifies
            || KEYS.iter().any(|fact| attribute.is(*fact))
            || self.keys.iter().any(|key| is_within(key, address));
        if is_key || !is_open(attribute) || attribute.is(Fact::DismissedSecret) {
            return None;
        }
        let is_verdict =
            |one: &&Reason| one.is(Fact::SuspectedSecret) || one.is(Fact::DismissedSecret);
        if let Some(verdict) = in_resource.and_then(|one| one.reasons.iter().find(is_verdict)) {
            return Some(verdict.clone());
        }
        let own = wording::by_wording(place.name, attribute)
            .or_else(|| wording::by_schema(attribute))
            .or_else(|| as_key_material(place))
            .or_else(|| as_admission(place))
            .or_else(|| self.as_copy(address));
        let suspicion =
            own.or_else(|| by_place(place).filter(|_| !self.is_reference(place.name)))?;
        // One question covers all that their place makes suspect below a top-level attribute.
        let is_dismissed = self.dismissed.iter().any(|subject| subject == address)
            || (own.is_none() && self.is_top_dismissed(address));
        let evidence = suspicion.evidence;
        Some(match is_dismissed {
            true => {
                Fact::DismissedSecret.because(format!("{evidence}, but `declined` dismisses that"))
            }
            false => {
                Fact::SuspectedSecret.because(format!("{evidence}; `sensitive: false` shows it"))
            }
        })
    }

    fn as_copy(&self, address: &str) -> Option<Suspicion> {
        let is_copy = self.copies.iter().any(|copy| copy == address);
        is_copy.then(|| Suspicion::new("it seems to repeat a hidden argument"))
    }

    /// Whether `name` is that of a type and of a path parameter, as `warehouse_acme_key` is for `/warehouses/{acme_key}`.
    fn is_reference(&self, name: &str) -> bool {
        let after_type = |own: &&str| name.strip_prefix(own)?.strip_prefix('_');
        self.types.iter().filter_map(after_type).any(|key| {
            let paths = self.context.api.operations.iter();
            let mut segments = paths.flat_map(|operation| operation.path.split('/'));
            key.ends_with("_key")
                && segments.any(|one| one.starts_with('{') && fold(one) == fold(key))
        })
    }

    fn is_top_dismissed(&self, address: &str) -> bool {
        let top = address.split('.').next().unwrap_or_default();
        self.dismissed.iter().any(|subject| subject == top)
    }

    /// The attribute's object, if one of its members changes.
    fn changed_members(
        &self,
        place: Place<'_>,
        address: &str,
        in_resource: Option<&Attribute>,
    ) -> Option<Attributes> {
        let members = place.attribute.kind.object()?;
        let object = Object {
            members,
            prefix: &format!("{address}."),
            owner: if place.attribute.is_form() {
                place.owner
            } else {
                place.name
            },
            in_resource: in_resource.and_then(|one| one.kind.object()),
        };
        let changes = match self.is_reusable(members, object) {
            true => self.cached_changes(members, object),
            false => self.changes(object),
        };
        if changes.is_empty() {
            return None;
        }
        let mut members = members.clone();
        replace(&mut members, changes);
        let known = &self.context.objects.known;
        known.borrow_mut().unite_nested(&mut members);
        Some(members)
    }

    /// Whether the object changes alike wherever it appears, and has an identity that no later object can get.
    fn is_reusable(&self, members: &Attributes, object: Object<'_>) -> bool {
        let known = self.context.objects.known.borrow();
        let mut named = self.keys.iter().chain(&self.dismissed).chain(&self.copies);
        known.has(members)
            && object.in_resource.is_none_or(|other| known.has(other))
            && !named.any(|address| address.starts_with(object.prefix))
            && !self.is_top_dismissed(object.prefix)
    }

    /// Fully expanded, the shared objects of a large document have millions of attributes.
    fn cached_changes(&self, members: &Attributes, object: Object<'_>) -> Vec<(String, Attribute)> {
        let cache = &self.context.objects.suspected;
        let in_resource = object.in_resource.map(Attributes::identity);
        let key = (members.identity(), object.owner.to_owned(), in_resource);
        if let Some(changes) = cache.borrow().get(&key) {
            return changes.clone();
        }
        let changes = self.changes(object);
        cache.borrow_mut().insert(key, changes.clone());
        changes
    }
}

fn replace(attributes: &mut Attributes, changes: Vec<(String, Attribute)>) {
    for (name, attribute) in changes {
        attributes.insert(name, attribute);
    }
}

fn record(attribute: &mut Attribute, verdict: Reason) {
    if verdict.is(Fact::SuspectedSecret) {
        attribute.sensitive = true;
        // The author has written the mapping's example in order to publish it.
        if !decided::on_attribute(attribute, Aspect::Example) {
            attribute.example = None;
        }
    }
    attribute.reasons.retain(|one| !one.is(Fact::LikelySecret));
    attribute.reasons.push(verdict);
}
