//! Applies the mapping's `provider.default_values`: a provider argument such as `default_labels`, whose entries are
//! merged into the `labels` of each resource. This decides which resources receive them.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::{Placed, ProviderMapping};
use crate::model::{Attribute, Fact, Kind, Presence, Provider, Resource, Sent};
use std::collections::BTreeMap;
use tfsdk_conventions::default_values::{all_name, default_name, key_and_value};
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// The type of the provider's argument.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Argument {
    Map,
    Set,
}

/// A resource attribute that can receive default entries.
#[derive(Clone, Copy)]
struct Collection {
    argument: Argument,
    /// Whether it has another type than the argument.
    is_list: bool,
}

impl Collection {
    fn of(attribute: &Attribute) -> Option<Self> {
        let is_text = |one: &Attribute| {
            one.kind == Kind::String && !one.write_only && one.presence != Presence::Computed
        };
        let (argument, is_list) = match &attribute.kind {
            _ if attribute.write_only => return None,
            Kind::Map(one) if **one == Kind::String => (Argument::Map, false),
            Kind::Set(one) if **one == Kind::String => (Argument::Set, false),
            // A list such as `tags` is as good as a set.
            Kind::List(one) if **one == Kind::String => {
                (Argument::Set, !attribute.is(Fact::Unordered))
            }
            Kind::List(one) | Kind::Set(one) => {
                let Kind::Object(members) = &**one else {
                    return None;
                };
                let shown = (members.iter()).filter(|(_, one)| one.presence != Presence::Constant);
                let (names, members): (Vec<_>, Vec<_>) =
                    shown.map(|(name, one)| (name.as_str(), one)).unzip();
                key_and_value(&names).filter(|_| members.into_iter().all(is_text))?;
                (Argument::Map, true)
            }
            _ => return None,
        };
        Some(Self { argument, is_list })
    }
}

/// One entry of `default_values`.
struct Entry<'a> {
    address: &'a Placed<String>,
    mapping: &'a ProviderMapping,
    provider: &'a Provider,
    /// The types that received the defaults in the previous model.
    locked: &'a [String],
}

/// Records in `provider.extensions` which resources receive each entry's defaults, and reports those that cannot.
pub fn add(
    provider: &mut Provider,
    mapping: &ProviderMapping,
    previous: Option<&Provider>,
    sink: &mut Sink,
) {
    let mut arguments = BTreeMap::new();
    for address in mapping.default_values() {
        let name = default_name(&address.value);
        if provider.settings().iter().any(|one| one.name == name) {
            let message = format!("the name `{name}` is already taken in the provider block");
            let help = "rename the other argument, or remove this entry";
            sink.push(
                Diagnostic::error(Code::NameCollision, message)
                    .at(&address.position, "")
                    .help(help),
            );
            continue;
        }
        let locked = previous.and_then(|model| model.extensions.default_values.get(&address.value));
        let entry = Entry {
            address,
            mapping,
            provider,
            locked: locked.map_or(&[], Vec::as_slice),
        };
        let argument = *arguments.entry(name).or_insert_with(|| entry.argument());
        let types = entry.receivers(argument, sink);
        if types.is_empty() {
            entry.report_unmatched(sink);
        } else {
            (provider.extensions.default_values).insert(address.value.clone(), types);
        }
    }
}

impl<'a> Entry<'a> {
    fn resources_with_attribute(
        &self,
    ) -> impl Iterator<Item = (&'a String, &'a Resource, &'a Attribute)> {
        let all = self.provider.resources.iter();
        all.filter_map(|(type_name, resource)| {
            let own = resource.attributes.find(&self.address.value)?;
            own.presence
                .is_argument()
                .then_some((type_name, resource, own))
        })
    }

    /// Whether list attributes receive the defaults too. Earlier mappings reached only maps and sets, so where a
    /// provider has both, the entry must ask for it with `lists`.
    fn takes_lists(&self) -> bool {
        self.stated_lists().unwrap_or_else(|| {
            let mut all = self
                .resources_with_attribute()
                .filter_map(|(.., own)| Collection::of(own));
            self.address.value.contains('.') || all.all(|one| one.is_list)
        })
    }

    fn stated_lists(&self) -> Option<bool> {
        self.mapping.default_in_lists(&self.address.value)
    }

    fn is_locked(&self, type_name: &String) -> bool {
        self.stated_lists() != Some(false) && self.locked.contains(type_name)
    }

    /// The provider argument's type: as in the previous model, or else that of most resources.
    fn argument(&self) -> Argument {
        let mut locked = self
            .resources_with_attribute()
            .filter(|(name, ..)| self.is_locked(name));
        if let Some(kept) = locked.find_map(|(.., own)| Collection::of(own)) {
            return kept.argument;
        }
        let takes_lists = self.takes_lists();
        let votes = self
            .resources_with_attribute()
            .filter_map(|(.., own)| match takes_lists {
                true => Some(Collection::of(own)?.argument == Argument::Set),
                false => Some(matches!(own.kind, Kind::Set(_)) || own.is(Fact::Unordered)),
            });
        let (sets, others): (Vec<bool>, Vec<bool>) = votes.partition(|is_set| *is_set);
        match sets.len() > others.len() {
            true => Argument::Set,
            false => Argument::Map,
        }
    }

    /// The resources that receive the defaults. Warns of the others with an argument at the address.
    fn receivers(&self, argument: Argument, sink: &mut Sink) -> Vec<String> {
        let (mut types, takes_lists) = (Vec::new(), self.takes_lists());
        for (type_name, resource, own) in self.resources_with_attribute() {
            let obstacle = match Collection::of(own).filter(|one| one.argument == argument) {
                None => Some(("its attribute has another type", wanted(argument))),
                Some(one) => self.obstacle(type_name, resource).or_else(|| {
                    (one.is_list && !takes_lists && !self.is_locked(type_name)).then(|| {
                        let help = format!("to include it, write {}", self.with_lists());
                        ("its attribute is a list", help)
                    })
                }),
            };
            let Some((because, help)) = obstacle else {
                types.push(type_name.clone());
                continue;
            };
            let name = default_name(&self.address.value);
            let message = format!("`{type_name}` gets no `{name}`: {because}");
            sink.push(
                Diagnostic::warning(Code::MappingUnmatched, message)
                    .at(&self.address.position, "")
                    .help(help),
            );
        }
        types
    }

    /// The suggested `default_values`, with `lists` set on this entry.
    fn with_lists(&self) -> Suggestion {
        let entries = self.mapping.default_values().iter().map(|address| {
            let own = (address.value == self.address.value).then_some(true);
            let at = Value::from(address.value.as_str());
            match own.or(self.mapping.default_in_lists(&address.value)) {
                Some(lists) => Value::object([("at", at), ("lists", lists.into())]),
                None => at,
            }
        });
        Suggestion::at(["provider"]).set("default_values", Value::list(entries))
    }

    fn obstacle(&self, type_name: &str, resource: &Resource) -> Option<(&'static str, String)> {
        let address = self.address.value.as_str();
        let ends = address.match_indices('.').map(|(dot, _)| dot);
        let steps = ends.chain([address.len()]).map(|end| &address[..end]);
        let path = Vec::from_iter(
            steps
                .clone()
                .filter_map(|one| resource.attributes.find(one)),
        );
        let is_updated =
            resource.operations.update.is_some() || !resource.operations.then.is_empty();
        let replaces = |one: &&Attribute| {
            one.replaces || !one.replaces_when.is_empty() || one.sent == Sent::OnCreate
        };
        // The provider could not make up the other members of an object that only the defaults need.
        let lacks_members = |pair: &[&Attribute]| {
            let mut members = pair[0].kind.members();
            members.any(|one| one.presence == Presence::Required && !std::ptr::eq(one, pair[1]))
        };
        let optional = path.windows(2);
        let mut optional = optional.skip_while(|pair| pair[0].presence == Presence::Required);
        let mut others = self.provider.extensions.defaulted(type_name);
        let is_taken = resource.attributes.contains_key(&all_name(address))
            || others.any(|one| one != address && all_name(one) == all_name(address));
        let (because, help) = if !is_updated || path.iter().any(replaces) {
            (
                "a change would replace the object",
                "name an update that takes the attribute, or `rename` it",
            )
        } else if is_taken {
            (
                "the name of the computed attribute is taken",
                "`rename` the attribute that ends in `_all`, or one of two attributes that take the same defaults",
            )
        } else if steps
            .clone()
            .any(|one| resource.state.blocks.contains_key(one))
        {
            (
                "its attribute is a block, or inside one",
                "remove `block`, or `rename` the attribute",
            )
        } else if (path.iter().rev().skip(1))
            .any(|one| one.is_form() || !one.presence.is_argument() || one.write_only)
        {
            (
                "its attribute is inside a variant, or an object that is not stored as configured",
                "`rename` the attribute",
            )
        } else if optional.any(lacks_members) {
            (
                "its attribute is inside an optional object with required members",
                "set `required` on that object, or `rename` the attribute",
            )
        } else {
            return None;
        };
        Some((because, help.to_owned()))
    }

    fn report_unmatched(&self, sink: &mut Sink) {
        let address = &self.address.value;
        let message =
            format!("no resource has labels or tags at `{address}` that an update can change");
        let objects = self.provider.resources.values();
        let mut nested = objects.flat_map(|one| one.attributes.iter()).filter(|(_, one)| {
            matches!(&one.kind, Kind::Object(members) if members.get(address).is_some_and(|one| one.presence.is_argument()))
        });
        let help = match nested.next().filter(|_| self.resources_with_attribute().next().is_none()) {
            Some((outer, _)) => format!("did you mean `{outer}.{address}`?"),
            None => "name a map, a list or a set, with dots for the objects around it, or remove this entry".to_owned(),
        };
        sink.push(
            Diagnostic::error(Code::MappingUnmatched, message)
                .at(&self.address.position, "")
                .help(help),
        );
    }
}

fn wanted(argument: Argument) -> String {
    let types = match argument {
        Argument::Map => {
            "a map of strings, or objects with only a key and a `value` (`ignore` their other members)"
        }
        Argument::Set => "a list or a set of strings",
    };
    format!("`rename` it; these defaults need {types}")
}
