//! Writes the "Example Usage" configuration of each type, with the resources and variables that it refers to.

mod other_types;
mod stated;

pub use stated::{ExampleArguments, example_arguments};

use super::example::{self, named};
use super::sample::{self, Member, Sample};
use super::variables::{Variables, is_known_only_to_user};
use super::{choice, literals, stand_in, variant};
use crate::model::reference::{Parents, Subject, Target};
use crate::model::{self, Attribute, AttributeMap, Attributes, Fact, Kind, Presence, Validator};
use crate::naming;
use crate::view::name::without_prefix;
use crate::view::site::Site;
use gen_input::mapping::keys::SettingsKey;
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;
use tfsdk_conventions::collections::{IntoMap, OrderBy};

/// An example declares the resources that it needs up to this many, and optional ones up to the next limit.
const MOST_RESOURCES: usize = 12;
const MOST_BEFORE_OPTIONAL: usize = 4;
const MOST_OPTIONAL_REFERENCES: usize = 2;
/// Deeper objects set only their required attributes.
const DEEPEST_FILLED: usize = 4;

pub struct Usage<'a> {
    provider: &'a model::Provider,
    pub parents: Parents<'a>,
    /// Cached, since a resource's example is both in a file and on its page.
    resources: BTreeMap<&'a str, OnceLock<String>>,
}

/// One example while it is written.
struct Configuration<'a> {
    usage: &'a Usage<'a>,
    blocks: Vec<String>,
    variables: Variables,
    /// Whether each resource is finished. A reference to an unfinished one would be a cycle.
    finished: BTreeMap<String, bool>,
    /// The type that the page is about.
    main: &'a str,
    /// The addresses of its arguments for which nothing gives a realistic value.
    lacking: BTreeSet<String>,
    /// Its optional references, which it omits if their targets cannot be declared.
    dispensable: BTreeSet<String>,
    /// Its arguments, once it is declared.
    members: Vec<Member>,
}

/// Where an object is.
#[derive(Clone, Copy)]
struct Place<'p> {
    type_name: &'p str,
    noun: &'p str,
    /// Dotted; empty for the block itself.
    address: &'p str,
    /// The argument by which the user names the new object.
    key: Option<&'p str>,
    /// Its part of the document's request example.
    request: &'p Json,
    /// Its part of the mapping's `docs.example`.
    stated: &'p Json,
    depth: usize,
}

impl Place<'_> {
    /// As `id` is, or `global_alias` of an `alias`, whose path has no key. A key such as `language` says more.
    fn is_key_named_after_object(&self, name: &str) -> bool {
        match self.key {
            Some(key) if key != name => false,
            Some(_) => name == "id" || literals::is_key_of(name, self.noun),
            None => self.depth == 0 && name.rsplit('_').next() == Some(self.noun),
        }
    }

    fn address_of(&self, member: &str) -> String {
        format!("{}.{member}", self.address)
            .trim_start_matches('.')
            .to_owned()
    }
}

impl<'a> Usage<'a> {
    pub fn new(provider: &'a model::Provider) -> Self {
        Self {
            provider,
            parents: Parents::new(provider),
            resources: provider
                .resources
                .keys()
                .map(|name| (name.as_str(), OnceLock::new()))
                .into_map(),
        }
    }

    pub fn resource(&self, type_name: &str) -> String {
        let generated = || self.declared(type_name).text();
        self.resources[type_name]
            .get_or_init(|| self.handwritten(type_name).unwrap_or_else(generated))
            .clone()
    }

    /// The arguments for which the resource's generated example knows no value, although one could be published.
    pub fn lacking(&self, type_name: &str) -> Vec<String> {
        Vec::from_iter(self.declared(type_name).lacking)
    }

    fn declared<'s>(&'s self, type_name: &'s str) -> Configuration<'s> {
        let mut configuration = self.start(type_name);
        configuration.declare(type_name, None);
        configuration
    }

    fn start<'s>(&'s self, main: &'s str) -> Configuration<'s> {
        Configuration {
            usage: self,
            blocks: Vec::new(),
            variables: Variables::default(),
            finished: BTreeMap::new(),
            main,
            lacking: BTreeSet::new(),
            dispensable: BTreeSet::new(),
            members: Vec::new(),
        }
    }

    /// The first optional arguments that the page links to another resource, one for each of those.
    fn optional_references<'n>(&self, type_name: &str, all: &'n AttributeMap) -> Vec<&'n str> {
        let mut targets = BTreeSet::from([type_name]);
        let linked = choice::independent(all).into_iter().filter(|(name, _)| {
            let found = self.provider.reference(type_name, name);
            found.is_some_and(|found| targets.insert(found.resource.as_str()))
        });
        linked
            .map(|(name, _)| name)
            .take(MOST_OPTIONAL_REFERENCES)
            .collect()
    }

    /// The mapping's `examples`.
    fn handwritten(&self, type_name: &str) -> Option<String> {
        let examples = &self.provider.pages.get(type_name)?.examples;
        let all: Vec<_> = examples.iter().map(|text| text.trim_end()).collect();
        (!all.is_empty()).then(|| all.join("\n\n").replace("\r\n", "\n"))
    }
}

impl Configuration<'_> {
    fn text(self) -> String {
        Vec::from_iter(self.variables.blocks().chain(self.blocks)).join("\n\n")
    }

    /// Adds a resource, after those that it refers to. Another block refers to its attribute `referred`.
    fn declare(&mut self, type_name: &str, referred: Option<&str>) {
        let resource = &self.usage.provider.resources[type_name];
        let (attributes, request) = &self.with_request(type_name);
        let subject = Subject {
            attributes,
            ..Subject::of_resource(type_name, resource)
        };
        self.finished.insert(type_name.to_owned(), false);
        let key = resource.key().filter(|key| {
            let is_parent = resource
                .attributes
                .get(*key)
                .is_some_and(|one| one.is(Fact::FillsParent));
            !is_parent && !Fact::Association.is_among(&resource.reasons)
        });
        let noun = without_prefix(&self.usage.provider.name, type_name);
        let is_unset = |name: &&str| {
            attributes
                .get(*name)
                .is_some_and(|one| one.presence == Presence::Optional)
        };
        let mut needed = Vec::from_iter(referred.filter(is_unset));
        let (key, stated) = (key.map(String::as_str), self.usage.stated(type_name));
        let is_main = type_name == self.main;
        let members = if stated.is_object() {
            stated::members(attributes, &stated, &needed)
        } else {
            if is_main && request.is_null() {
                let optional = self.usage.optional_references(type_name, attributes);
                let dispensable = optional
                    .iter()
                    .filter(|name| key != Some(**name) && !attributes[**name].is(Fact::Needed));
                self.dispensable = dispensable.map(|name| (*name).to_owned()).collect();
                needed.extend(optional);
            }
            choice::of_resource(attributes, noun, key, request, &needed)
        };
        let mut members = self.arguments(&subject, members, key, request, &stated);
        let broken = super::constraints::satisfy_example(resource, &mut members);
        let mut body = example::resource_body(resource, &members);
        if let Some(rule) = broken {
            let comment = format!(
                "# Adjust these values: {}",
                crate::report::one_line(&rule.message)
            );
            super::hcl::paragraph(&mut body, &comment);
        }
        self.blocks.push(named("resource", type_name, &body));
        self.finished.insert(type_name.to_owned(), true);
        if is_main {
            self.members = members;
        }
    }

    /// A resource's attributes and its request example, unless the main type needs another variant of it.
    fn with_request(&self, type_name: &str) -> (Attributes, Json) {
        let resource = &self.usage.provider.resources[type_name];
        let (mut attributes, mut request) =
            (resource.attributes.clone(), resource.request_example());
        if let Some((name, value)) = variant::mentioned(self.main, type_name, &resource.attributes)
        {
            // This also overrules the mapping, whose value is for the parent's own page.
            if let Some(selector) = attributes.get_mut(name) {
                selector.example = value
                    .as_str()
                    .map(|one| model::Literal::String(one.to_owned()));
            }
            if request[name] != value && !request[name].is_object() {
                request = json!({name: value});
            }
        }
        (literals::with_request(&attributes, &request), request)
    }

    /// Gives the `members` of a block their final values, and declares its parents.
    fn arguments(
        &mut self,
        subject: &Subject<'_>,
        mut members: Vec<Member>,
        key: Option<&str>,
        request: &Json,
        stated: &Json,
    ) -> Vec<Member> {
        let mut given = BTreeMap::new();
        for (name, parent) in self.usage.parents.of(subject) {
            if let Some(expression) = self.refer(parent, MOST_RESOURCES) {
                given.insert(name.to_owned(), expression);
                if members.iter().all(|one| one.name != name) {
                    members.push(Member {
                        name: name.to_owned(),
                        value: None,
                    });
                }
            }
        }
        // The child takes shared path parameters, such as a repository's owner, from its parent.
        for (_, (parent, _)) in self.usage.parents.of(subject) {
            let attributes = &self.usage.provider.resources[parent].attributes;
            for name in subject.operation.path_parameters.values() {
                let both = attributes.get(name).zip(subject.attributes.get(name));
                let is_shared = both.is_some_and(|(theirs, own)| {
                    theirs.kind == own.kind && theirs.is(Fact::FillsParent)
                });
                if is_shared && self.finished.get(parent) == Some(&true) {
                    given
                        .entry(name.clone())
                        .or_insert_with(|| format!("{parent}.example.{name}"));
                }
            }
        }
        // A made-up value would overrule the provider's default.
        members.retain(|one| {
            !subject.from_provider.contains_key(&one.name)
                || given.contains_key(&one.name)
                || stated.get(&one.name).is_some()
                || subject.attributes[one.name.as_str()].has_mapped(SettingsKey::Example)
        });
        members.order_by(|a, b| a.name.cmp(&b.name));
        let place = Place {
            type_name: subject.type_name,
            noun: without_prefix(&self.usage.provider.name, subject.type_name),
            address: "",
            key,
            request,
            stated,
            depth: 0,
        };
        for member in &mut members {
            match given.remove(&member.name) {
                Some(expression) => member.value = Some(Sample::Expression(expression)),
                None => self.make_realistic(member, subject.attributes, place),
            }
        }
        members.retain(|member| member.value != Some(Sample::Null));
        members
    }

    /// Refers to the target, and declares it if there are fewer than `most` resources. `None` if full, or on a cycle.
    fn refer(&mut self, (type_name, key): Target<'_>, most: usize) -> Option<String> {
        if !self.finished.contains_key(type_name) && self.finished.len() < most {
            self.declare(type_name, Some(key));
        }
        (self.finished.get(type_name) == Some(&true)).then(|| format!("{type_name}.example.{key}"))
    }

    /// Replaces a member's smallest valid value by a realistic one.
    fn make_realistic(&mut self, member: &mut Member, siblings: &AttributeMap, place: Place<'_>) {
        let (name, attribute) = (member.name.as_str(), &siblings[member.name.as_str()]);
        if let Some(value) = self.stated_value(name, siblings, place) {
            member.value = Some(value);
            return;
        }
        match (attribute.kind.object(), &mut member.value) {
            (Some(attributes), Some(value)) => {
                self.make_object_realistic(name, attribute, attributes, value, place);
                // Elements that differ only in ids share their variables.
                if let Sample::List(all) = value
                    && !needs_several(attribute)
                {
                    all.dedup();
                }
            }
            (Some(_), None) => {}
            (None, value) => {
                let has_sibling = |name: &str| siblings.contains_key(name);
                let site = Site {
                    object: place.address,
                    name,
                    has_sibling: &has_sibling,
                };
                *value = Some(self.value(site, attribute, value.as_ref(), place));
            }
        }
    }

    /// The same for nested objects. Those in a collection of collections stay as they are.
    fn make_object_realistic(
        &mut self,
        name: &str,
        attribute: &Attribute,
        attributes: &Attributes,
        value: &mut Sample,
        place: Place<'_>,
    ) {
        let requests = match &place.request[name] {
            Json::Array(all) if !all.is_empty() => all,
            one => std::slice::from_ref(one),
        };
        let is_limited = attribute
            .validators
            .iter()
            .any(|one| matches!(one, Validator::SizeAtMost(_) | Validator::Unique));
        let objects = match (&attribute.kind, value) {
            (Kind::Object(_), object) => std::slice::from_mut(object),
            (_, Sample::List(all)) if (1..=requests.len()).contains(&all.len()) => {
                all.resize(
                    if is_limited {
                        all.len()
                    } else {
                        requests.len()
                    },
                    all[0].clone(),
                );
                all
            }
            (_, Sample::Map(all)) if all.len() == 1 => std::slice::from_mut(&mut all[0].1),
            _ => return,
        };
        let noun = naming::singular(name);
        let address = place.address_of(name);
        for (object, request) in objects.iter_mut().zip(requests) {
            let Sample::Object(members) = object else {
                return;
            };
            let place = Place {
                noun: &noun,
                address: &address,
                key: None,
                request,
                stated: &Json::Null,
                depth: place.depth + 1,
                ..place
            };
            let mut attributes = literals::with_request(attributes, request);
            if place.depth <= DEEPEST_FILLED {
                *members = choice::members(&attributes, &noun, None, request);
            }
            if attribute.hides_value() {
                // Its members then get variables, as other secrets do.
                for member in attributes.values_mut() {
                    member.sensitive = true;
                }
            }
            for member in members {
                self.make_realistic(member, &attributes, place);
            }
        }
    }

    /// A reference, a literal or a variable.
    fn value(
        &mut self,
        site: Site<'_>,
        attribute: &Attribute,
        sample: Option<&Sample>,
        place: Place<'_>,
    ) -> Sample {
        if let Some(stated) = literals::stated(attribute) {
            return stated;
        }
        let name = site.name;
        let is_own_key = place.key == Some(name);
        if (!is_own_key || name == "id" || name.ends_with("_id"))
            && let Some(reference) = self.reference(site, attribute, sample, place)
        {
            return reference;
        }
        if self.is_dispensable(name, place) {
            return Sample::Null;
        }
        // The only allowed value of a secret is the secret.
        let is_listed = sample::allowed(attribute)
            .is_some_and(|values| values.len() > 1 || !attribute.hides_value());
        let is_open = is_listed || !is_known_only_to_user(name, place.noun, attribute, is_own_key);
        let called = if is_own_key {
            literals::as_key(name, place.noun)
        } else {
            name
        };
        let literal = sample
            .filter(|_| is_open)
            .and_then(|sample| literals::realistic(called, place.noun, attribute, sample));
        if let Some(literal) = literal {
            return literal;
        }
        let is_publishable = is_open && !literals::is_credential(name);
        if is_publishable && place.type_name == self.main {
            self.lacking.insert(place.address_of(name));
        }
        let sample = sample.filter(|_| is_publishable);
        let stand_in = sample.and_then(|sample| {
            if place.is_key_named_after_object(name) {
                stand_in::of_key(name, place.noun, attribute, sample)
            } else {
                stand_in::of(name, attribute, sample)
            }
        });
        if let Some(literal) = stand_in {
            return literal;
        }
        // Objects share the ids that they refer to, but not their own values.
        let name = match is_open && place.type_name != self.main && !name.starts_with(place.noun) {
            true => &format!("{}_{name}", place.noun),
            false => name,
        };
        Sample::Expression(self.variables.refer(name, place.noun, attribute))
    }

    fn is_dispensable(&self, name: &str, place: Place<'_>) -> bool {
        place.type_name == self.main && place.depth == 0 && self.dispensable.contains(name)
    }

    fn reference(
        &mut self,
        site: Site<'_>,
        attribute: &Attribute,
        sample: Option<&Sample>,
        place: Place<'_>,
    ) -> Option<Sample> {
        let is_list = matches!(attribute.kind, Kind::List(_) | Kind::Set(_));
        sample.filter(|_| !needs_several(attribute))?;
        let provider = self.usage.provider;
        let target = provider
            .reference(place.type_name, &site.address())?
            .target();
        let most = if self.is_dispensable(site.name, place) {
            MOST_BEFORE_OPTIONAL
        } else {
            MOST_RESOURCES
        };
        let one = Sample::Expression(self.refer(target, most)?);
        Some(if is_list {
            Sample::List(vec![one])
        } else {
            one
        })
    }
}

fn needs_several(attribute: &Attribute) -> bool {
    let mut all = attribute.validators.iter();
    all.any(|one| matches!(one, Validator::SizeAtLeast(2..)))
}
