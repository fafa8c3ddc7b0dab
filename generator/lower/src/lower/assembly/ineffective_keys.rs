//! Warns of mapping keys that cannot take effect. The finished model shows that most keys were used. For each other one
//! the entry is lowered again without it, and the results are compared. A key that changes nothing is tried with
//! `other_values`: it may only restate what is inferred, which pins that decision. Runs after all types are lowered.

use super::used_keys::{is_subject, was_used};
use super::{other_values, proposals};
use crate::check;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::Proposal;
use crate::lower::attribute::cache::Objects;
use crate::lower::attribute::presence;
use crate::lower::body::restated;
use crate::lower::context::Context;
use crate::lower::context::trial::{self, Isolation, Trial};
use crate::lower::data_source::named_sources;
use crate::lower::invocation::{action, ephemeral};
use crate::lower::locked::Lock;
use crate::lower::overrides::renaming;
use crate::lower::reference::lookup;
use crate::mapping::Mapping;
use crate::mapping::keys::{self as table, Block, Trait, Value};
use crate::model::{self, AttributeMap, Body, Method, PlanRule, Presence, Provider};
use crate::source::{Pointer, Position, Tree};
use std::cell::LazyCell;
use std::rc::Rc;

/// The most attributes that are lowered again to check the `attributes` of one entry. An entry that is drafted from
/// another provider can have keys for a thousand attributes, which would take minutes.
const BUDGET: usize = 20_000;

/// Warns of each key with which no value changes the types of its entry or the diagnostics. `proposals` are the
/// selected ones, `empty` is the provider before any type was added, and `provider` has them all.
pub fn report(
    context: Context<'_>,
    locked: &Lock<'_>,
    proposals: &[Proposal],
    (empty, provider): (&Provider, &Provider),
    sink: &mut Sink,
) {
    let Context { api, mapping, .. } = context;
    let resources = mapping.resources.values().map(|mapped| &mapped.position);
    let sources = mapping.data_sources.values().map(|mapped| &mapped.position);
    let actions = mapping.actions.values().map(|one| &one.operation.position);
    let ephemeral = mapping.ephemeral.values().map(|mapped| &mapped.position);
    // The repeated lowerings get their own object cache, so that their objects do not leak into the model.
    let shared = LazyCell::new(|| {
        (
            without_types(mapping),
            context.objects.fresh(context.objects.pinned.clone()),
        )
    });
    for position in resources.chain(sources).chain(actions).chain(ephemeral) {
        let file = api.sources.file(position.file);
        let Some(entry) = file.at(&position.pointer) else {
            continue;
        };
        let name = position.pointer.last();
        if !is_subject(mapping, &name) {
            continue;
        }
        let Some((_, of)) = table::at(&Vec::from_iter(position.pointer.segments())) else {
            continue;
        };
        let mut keys = keys(of, entry, &Pointer::root());
        let stated = mapping
            .resources
            .get(&name)
            .filter(|one| one.position == *position);
        let lowered = provider.resources.get(&format!("{}_{name}", provider.name));
        if let Some((stated, resource)) = stated.zip(lowered) {
            keys.retain(|pointer| !was_used(pointer, stated, resource));
        }
        // A key that repeats the result of `pairing` pins it against changes in the document.
        if proposals
            .iter()
            .any(|one| one.name == name && one.is(model::Fact::Paired))
        {
            keys.retain(|pointer| pointer.as_str().starts_with("/attributes"));
        }
        // A key that repeats inference still overrules the previous model.
        if keys.is_empty() || locked.is_contested(&name) {
            continue;
        }
        let (base, objects) = &*shared;
        let variations = Variations {
            context,
            objects,
            base,
            proposals,
            empty,
            position,
        };
        let Ok(with_all_keys) = variations.outcome(entry) else {
            continue;
        };
        let resources = with_all_keys.0.resources.values();
        let size: usize = resources.map(|one| count(&one.attributes)).sum();
        if size * keys.len() > BUDGET {
            keys.retain(|pointer| !pointer.as_str().starts_with("/attributes"));
            let message = format!(
                "`{name}` is too large to check each line of its `attributes` for an effect"
            );
            let note = Diagnostic::note(Code::MappingKey, message).at(position, "");
            sink.push(note.help(format!("`gen explain {name}` shows the result")));
        }
        if entry.get("wait").and_then(Tree::as_str) == Some("none") {
            keys.retain(|pointer| pointer.as_str() != "/wait");
        }
        for pointer in keys {
            if variations.is_same_without(entry, &pointer, &with_all_keys)
                && !variations.restates(entry, &pointer, &with_all_keys)
            {
                let at = Position {
                    file: position.file,
                    pointer: position.pointer.join(pointer.as_str()),
                };
                let key = pointer.last();
                let warning = Diagnostic::warning(
                    Code::MappingKey,
                    format!("`{key}` has no effect: `{name}` is the same without it"),
                );
                sink.push(warning.at(&at, "").help(format!(
                    "remove it, or see where it applies with `gen explain {key}`"
                )));
            }
        }
        // Schemas derived from the entry are cached by position, and later reports read them: restore them.
        variations.outcome(entry).ok();
    }
}

fn count(attributes: &AttributeMap) -> usize {
    let nested = attributes.values().filter_map(|one| one.kind.object());
    attributes.len() + nested.map(|members| count(members)).sum::<usize>()
}

/// The pointers of the checkable keys in an entry, or in an operation, attribute or set of it, which has the type `of`.
fn keys(of: &Value, tree: &Tree, at: &Pointer) -> Vec<Pointer> {
    match of {
        Value::Object(block) => keys_of_block(block, tree, at),
        Value::Either(all) => all.iter().flat_map(|one| keys(one, tree, at)).collect(),
        Value::List(element) => {
            let elements = tree.elements().iter().enumerate();
            elements
                .flat_map(|(index, one)| keys(element, one, &at.child(&index.to_string())))
                .collect()
        }
        Value::Map(entry) => {
            let entries = tree.members().iter();
            entries
                .flat_map(|(name, one)| keys(entry, one, &at.child(name)))
                .collect()
        }
        _ => Vec::new(),
    }
}

fn keys_of_block(block: &Block, object: &Tree, at: &Pointer) -> Vec<Pointer> {
    let mut all = Vec::new();
    for (name, value) in object.members() {
        let Some(key) = block.key(name) else { continue };
        // Beside `from`, this key is implied, but the provider's errors suggest it.
        let is_implied =
            key.name == "read" && value.as_str() == Some("always") && object.get("from").is_some();
        if key.is_operation() || key.is(Trait::Group) {
            all.extend(keys(&key.value, value, &at.child(name)));
        } else if !key.is(Trait::Unchecked) && !is_implied {
            all.push(at.child(name));
        }
    }
    all
}

fn without_types(mapping: &Mapping) -> Mapping {
    let mut base = mapping.clone();
    base.resources.clear();
    base.data_sources.clear();
    base.actions.clear();
    base.ephemeral.clear();

    base
}

/// Lowers modified copies of one mapping entry.
struct Variations<'a> {
    context: Context<'a>,
    objects: &'a Rc<Objects>,
    /// The mapping without its types.
    base: &'a Mapping,
    proposals: &'a [Proposal],
    empty: &'a Provider,
    position: &'a Position,
}

/// The types and diagnostic messages that an entry produces.
type Outcome = (Provider, Vec<String>);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Invalid {
    /// The mapping cannot be read.
    Syntax,
    /// The entry does not fit the document.
    Meaning,
}

impl Variations<'_> {
    /// Whether the entry gives `outcome` without the key at `pointer`, and without an attribute's entry that has no other.
    fn is_same_without(&self, entry: &Tree, pointer: &Pointer, outcome: &Outcome) -> bool {
        let is_same_without = |pointer: &Pointer| {
            let mut without = entry.clone();
            without.remove(pointer);
            self.outcome(&without).as_ref() == Ok(outcome)
        };
        let outer = pointer.parent();
        let is_alone = outer.as_str().starts_with("/attributes/")
            && entry.at(&outer).is_some_and(|all| all.members().len() == 1);
        is_same_without(pointer) && (!is_alone || is_same_without(&outer))
    }

    /// Whether the key at `pointer`, which changes nothing, says what is inferred.
    fn restates(&self, entry: &Tree, pointer: &Pointer, outcome: &Outcome) -> bool {
        let Some(value) = entry.at(pointer) else {
            return false;
        };
        if let Some(is_so) = self.has_presence(pointer, &outcome.0) {
            return value.as_bool() == Some(is_so);
        }
        other_values::of(value, pointer).any(|other| {
            let mut changed = entry.clone();
            if let Some(place) = changed.at_mut(&other.at) {
                *place = other.value;
            }
            match self.lower(&changed) {
                Ok((mut provider, messages)) => {
                    let is_valid =
                        !other.is_enum_value || provider.resources.values().all(check::is_sound);
                    normalize(&mut provider);
                    is_valid && (provider, messages) != *outcome
                }
                Err(invalid) => invalid == Invalid::Meaning && !other.is_enum_value,
            }
        })
    }

    /// For `required`, `optional` and `computed`: whether the resource's attribute is that. `undocumented` pins an
    /// attribute that only a convention finds in every body.
    fn has_presence(&self, pointer: &Pointer, provider: &Provider) -> Option<bool> {
        let steps = Vec::from_iter(pointer.segments());
        let [_, address, key] = &steps[..] else {
            return None;
        };
        let entry = self
            .context
            .mapping
            .resources
            .get(&self.position.pointer.last())?;
        let address = renaming::followed(address, entry);
        let mut resources = provider.resources.values();
        let attribute = resources.find_map(|one| one.attributes.find(&address))?;
        let presence = attribute.presence;
        match key.as_str() {
            "undocumented" if attribute.is_conventional() => Some(true),
            "required" => Some(presence == Presence::Required),
            "optional" => Some(presence::is_optional(presence)),
            "computed" => Some(presence::may_be_computed(presence)),
            _ => None,
        }
    }

    fn outcome(&self, entry: &Tree) -> Result<Outcome, Invalid> {
        let (mut provider, messages) = self.lower(entry)?;
        normalize(&mut provider);
        Ok((provider, messages))
    }

    fn lower(&self, entry: &Tree) -> Result<Outcome, Invalid> {
        let (mapping, diagnostics) = self.mapping_with(entry)?;
        let isolation = Isolation::Mapping {
            mapping: &mapping,
            objects: self.objects,
        };
        let Trial { outcome, sink } = trial::run(self.context, isolation, |context, sink| {
            *sink = diagnostics;
            self.types(context, sink)
        });
        if sink.has_errors() {
            return Err(Invalid::Meaning);
        }
        let diagnostics = sink.diagnostics().iter();
        let messages = diagnostics.map(|diagnostic| diagnostic.message.clone());
        Ok((outcome?, messages.collect()))
    }

    /// The mapping whose only type is `entry`, and the diagnostics of resolving its property paths.
    fn mapping_with(&self, entry: &Tree) -> Result<(Mapping, Sink), Invalid> {
        let (api, pointer) = (self.context.api, &self.position.pointer);
        let (section, name) = (pointer.parent().last(), pointer.last());
        let mut mapping = self.base.clone();
        if !mapping.read_entry(&section, &name, entry, self.position.file) {
            return Err(Invalid::Syntax);
        }
        // Without `undocumented` the entry is invalid, although its operation was already added to the API.
        let is_added = |mapped: &crate::mapping::OperationMapping| {
            let index = mapped.named().and_then(|call| lookup::index(api, call));
            index.is_some_and(|index| {
                api.operations[index].position == mapped.position.child("undocumented")
            })
        };
        if mapping
            .calls()
            .any(|mapped| !mapped.undocumented && is_added(mapped))
        {
            return Err(Invalid::Meaning);
        }
        let mut sink = Sink::default();
        restated::other_types(api, &mut mapping, &mut sink);
        Ok((mapping, sink))
    }

    /// The provider with the types of the one entry in the context's mapping.
    fn types(&self, context: Context<'_>, sink: &mut Sink) -> Result<Provider, Invalid> {
        let (name, mut provider) = (self.position.pointer.last(), self.empty.clone());
        let used = &mut vec![false; context.api.operations.len()];
        if context.mapping.resources.contains_key(&name) {
            let proposal = self.proposals.iter().find(|proposal| proposal.name == name);
            let proposal = proposal.ok_or(Invalid::Meaning)?;
            let unlocked = &Lock::default();
            proposals::add(context, unlocked, proposal, &mut provider, used, sink);
        }
        if !context.mapping.data_sources.is_empty() {
            let named = named_sources::claim(context, &mut self.proposals.to_vec(), sink);
            super::add_named_sources(context, &mut provider, &named, used, sink);
        }
        ephemeral::add(context, &mut provider, used, sink);
        action::add(context, &mut provider, used, |_| false, sink);
        context.without_delete.report(&provider, sink);
        Ok(provider)
    }
}

/// Removes the details that neither Terraform nor the API would notice.
fn normalize(provider: &mut Provider) {
    provider.skipped.retain(|one| !one.deliberate);
    for resource in provider.resources.values_mut() {
        resource.reasons.clear();
        normalize_attributes(&mut resource.attributes);
        let operations = &mut resource.operations;
        let unread = operations.then.iter_mut().filter(|then| !then.is_read());
        for call in unread
            .map(|then| &mut then.call)
            .chain(&mut operations.delete)
        {
            call.unwraps.clear();
            normalize_request(call);
        }
        let others = [
            &mut operations.read,
            &mut operations.update,
            &mut operations.list,
            &mut resource.find,
        ];
        others
            .into_iter()
            .flatten()
            .chain([&mut operations.create])
            .for_each(normalize_request);
    }
    for source in provider.data_sources.values_mut() {
        source.reasons.clear();
        normalize_attributes(&mut source.attributes);
        normalize_attributes(&mut source.arguments);
        normalize_request(&mut source.read);
    }
    for action in provider.actions.values_mut() {
        normalize_attributes(&mut action.arguments);
        normalize_request(&mut action.call);
    }
    for ephemeral in provider.ephemeral.values_mut() {
        normalize_attributes(&mut ephemeral.attributes);
        let later = ephemeral.renew.iter_mut().chain(&mut ephemeral.close);
        later
            .chain([&mut ephemeral.open])
            .for_each(normalize_request);
        ephemeral
            .close
            .iter_mut()
            .for_each(|close| close.unwraps.clear());
    }
}

fn normalize_request(call: &mut model::Operation) {
    if call.body == Body::ByMethod {
        call.body = match call.method {
            Method::Post | Method::Put => Body::Full,
            Method::Patch => Body::Changed,
            Method::Get | Method::Delete => Body::None,
        };
    }
    if call.body == Body::None {
        call.wraps.clear();
    }
}

fn normalize_attributes(attributes: &mut AttributeMap) {
    for attribute in attributes.values_mut() {
        attribute.reasons.clear();
        if !presence::may_be_computed(attribute.presence) {
            attribute.plan = PlanRule::AsConfigured;
        }
        if attribute.presence == Presence::Computed {
            attribute.validators.clear();
        }

        if let Some(members) = attribute.kind.object_mut() {
            normalize_attributes(members);
        }
    }
}
