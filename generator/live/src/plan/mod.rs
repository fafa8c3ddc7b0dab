//! Plans the live test of each resource from the model and the `--overrides` file: which parents to create first, which
//! argument carries the unique name, and why a resource cannot be tested. Nothing here sends a request.
//!
//! | Question | Module |
//! | --- | --- |
//! | What is a resource's [`TestPlan`], and which other types does it create? | `planner`, `memo` |
//! | What do the overrides give to many types at once? | `rules`, `forms` |
//! | Which arguments are checked? | `rows` |
//! | What is the first object called, and configured with? | `names`, `values` |
//! | Which values does an argument get afterwards? | `probes`, `generated` |
//! | Which values are valid? | `validators`, `constraints` |
//! | Which arguments refer to other objects? | `references`, `nested`, `pairs`; `parents` if none is known |
//! | Which reference satisfies an `exactly_one` or `at_least_one`? | `alternatives` |
//! | Could a made-up value affect somebody else's object? | `risk`, `ids`, `scopes`, `possible_keys`, `element_keywords` |
//! | Which values may have made an object undeletable? | `suspects` |
//! | Which operations may the run send? | `permitted` |

mod alternatives;
mod constraints;
mod element_keywords;
mod forms;
mod generated;
mod ids;
mod memo;
mod names;
mod nested;
mod pairs;
mod parents;
mod permitted;
mod planner;
mod possible_keys;
mod probes;
mod references;
mod risk;
mod rows;
mod rules;
mod scopes;
mod suspects;
mod validators;
mod values;

pub use element_keywords::{collection_of, element_keywords, keyword_at, set_keyword};
pub use memo::Memo;
pub use names::{STYLES, TOKEN_LENGTH, name_attribute, random_letters, renamed};
pub(crate) use permitted::{Listed, Permitted};
pub use planner::{Learned, Planner};
pub use possible_keys::{NEEDS_FREE_VALUE, SAMPLE_MARKER, known_default, nested_keywords};
pub use probes::{
    Class, DEEPEST, NEEDS_ALWAYS, NEEDS_SECOND_VALUE, NEEDS_VALUE, Probe, candidates, unsorted,
};

pub use references::Reference;
pub use risk::{is_harmless, may_be_sorted};
pub use rules::{Companions, Rule, Rules, suggestion};
pub use scopes::{is_optional_scope, is_parameter};
pub use suspects::Changes;
pub use validators::{choices, conflicting_attributes, fits, has_form};
pub use values::{
    Adjustments, Demand, Format, Sampler, is_setting, may_address, number_may_refer, placeholders,
};

use crate::body::{self, as_pointer, is_opaque};
use gen_model::model::{
    Argument, Attribute, AttributeMap, Fact, Kind, OnDestroy, Presence, Provider, Resource, Sent,
};
use gen_search::tree::Steps;
use references::referring;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::Template;
use tfsdk_rest::observe::Codec;

const MOST_DECODED: usize = 8;

/// How to test one resource.
#[derive(Clone, Debug)]
pub struct TestPlan {
    pub type_name: String,
    /// What references call it: `type_name`, or the name of a form in the overrides.
    pub target_name: String,
    pub resource: Resource,
    /// The path of the attribute that carries the unique name.
    pub name: Option<String>,
    /// By attribute path.
    pub references: BTreeMap<String, Reference>,
    /// The references for which this run creates nothing, and the unset scopes, each with the reason.
    pub untried: BTreeMap<String, String>,
    /// Those of `untried` whose target is known.
    pub unused_references: BTreeMap<String, Reference>,
    /// The resource's entry in the overrides file, with the values of `rules`.
    pub overrides: Json,
    /// By attribute path. Their values are those of the argument, also after a lookup.
    pub rules: BTreeMap<String, Rule>,
    /// Arguments that the provider's environment variables supply.
    pub provided: BTreeSet<String>,
    /// Whether the command line names it.
    pub is_named: bool,
    /// Whether the document says that the create updates an existing object, and not that it goes by the name.
    pub may_upsert: bool,
    /// Whether it says instead that the create may return 409.
    pub rejects_duplicates: bool,
    /// The words of the API's paths in the singular, and whether an id follows them.
    nouns: std::rc::Rc<BTreeMap<String, bool>>,
    nouns_with_uuids: std::rc::Rc<BTreeSet<String>>,
    /// The paths of each type and id that select an object together.
    pub pairs: Vec<[String; 2]>,
    keys_that_need_list: std::cell::OnceCell<BTreeSet<String>>,
    /// Built on first use, because building a codec leaks its declaration.
    codec: std::cell::OnceCell<Codec>,
    /// Caches the latest decoded objects, because each argument asks for the same few.
    decoded: std::cell::RefCell<Vec<(Json, Json)>>,
}

impl TestPlan {
    pub fn attribute(&self, path: &str) -> Option<&Attribute> {
        self.resource.attributes.find(path)
    }

    /// Adds the arguments that the provider's environment variables supply.
    pub fn add_provider_values(&self, model: &Provider, config: &mut Json) {
        for name in &self.provided {
            if !body::get(config, name).is_null() {
                continue;
            }
            let setting = self
                .resource
                .from_provider
                .get(name)
                .and_then(|one| model.parameters.get(one));
            if let Some(value) = setting.and_then(|one| std::env::var(&one.environment).ok()) {
                body::set(config, name, value.into());
            }
        }
    }

    /// The JSON pointer of the envelope around the object that a raw read finds.
    pub fn envelope(&self) -> String {
        let read = self.resource.operations.read.as_ref();
        let read = read.filter(|read| read.among.is_empty() && !is_opaque(&read.unwraps));
        read.map(|read| as_pointer(&read.unwraps))
            .unwrap_or_default()
    }

    pub fn codec(&self) -> Codec {
        let codec = || gen_declared::codec(&self.type_name, &self.resource);
        *self.codec.get_or_init(codec)
    }

    /// The attribute values that the provider decodes from an object without its envelope.
    pub fn decoded(&self, object: &Json) -> Json {
        let mut known = self.decoded.borrow_mut();
        if let Some((_, values)) = known.iter().find(|(one, _)| one == object) {
            return values.clone();
        }
        let values = self.codec().read(&object.to_string()).values;
        let values: Json = serde_json::from_str(&values).unwrap_or_default();
        known.truncate(MOST_DECODED - 1);
        known.insert(0, (object.clone(), values.clone()));
        values
    }

    /// Like [`Self::decoded`], after a write of `config`. An expression may need that to recognize a value.
    pub fn decoded_after(&self, config: &Json, object: &Json) -> Json {
        if self.resource.expressions().is_empty() && !self.resource.attributes.has_canonical_forms()
        {
            return self.decoded(object);
        }
        let reading = self
            .codec()
            .read_after(&config.to_string(), &object.to_string());
        serde_json::from_str(&reading.values).unwrap_or_default()
    }

    /// The properties that lead to the attribute in responses.
    pub fn wire_keys(&self, path: &str) -> Steps {
        let paths = body::parents(path).chain([path]);
        let chain = paths
            .filter_map(|own| self.attribute(own))
            .filter(|one| !one.is_form());
        let keys = chain.flat_map(|one| match one.wire.strip_prefix('/') {
            Some(pointer) => pointer.split('/').map(str::to_owned).collect(),
            None => vec![one.wire.clone()],
        });
        keys.take_while(|key| key != "*").collect()
    }

    /// The [`Self::wire_keys`] of the object around the attribute; empty at the top level.
    pub fn parent_keys(&self, path: &str) -> Steps {
        let parent = body::parents(path).last();
        parent.map_or_else(Steps::new, |parent| self.wire_keys(parent))
    }

    /// Whether the update operation carries the argument at `path`.
    pub fn is_updated(&self, path: &str) -> bool {
        let root = body::root(path);
        let is_sent = |path| {
            self.attribute(path)
                .is_some_and(|one| !one.replaces && one.sent != Sent::OnCreate)
        };
        self.resource.operations.update.is_some() && is_sent(root) && is_sent(path)
    }

    /// Whether the argument names or addresses the object.
    pub fn is_key(&self, path: &str) -> bool {
        let mut keys = self.resource.import.iter().chain(&self.name);
        is_in_create_path(&self.resource, path) || keys.any(|one| one == path)
    }

    /// Whether the argument is the object's own id, and a UUID.
    pub fn is_own_uuid(&self, path: &str) -> bool {
        own_parameter(&self.resource) == Some(path)
            && !self.is_reference(path)
            && self
                .attribute(path)
                .is_some_and(|one| validators::has_form(one, gen_model::model::Form::Uuid))
    }

    /// Whether every change of the argument replaces the object.
    pub fn replaces(&self, path: &str) -> bool {
        let mut paths = body::parents(path).chain([path]);
        paths.any(|own| self.attribute(own).is_some_and(|one| one.replaces))
    }

    /// Whether the argument is a member of a reference, such as `site.url`. Only the whole is tested.
    pub fn is_inside_reference(&self, path: &str) -> bool {
        let is_looked_up = |outer: &str| {
            self.rules
                .get(outer)
                .is_some_and(|one| one.lookup.is_some())
        };
        body::parents(path).any(|outer| self.is_reference(outer) || is_looked_up(outer))
    }

    /// Whether the overrides leave out the argument, or an object around it.
    pub fn is_skipped(&self, path: &str) -> bool {
        let mut paths = body::parents(path).chain([path]);
        paths.any(|own| {
            ["create", "update"]
                .iter()
                .any(|step| self.overrides[step].get(own) == Some(&Json::Null))
        })
    }

    /// A readable argument that the overrides skip and that `read` lacks, so that the test never sees a value of it.
    pub fn skipped_and_empty(&self, read: &Json) -> Option<&String> {
        let values = self.decoded(read.pointer(&self.envelope())?);
        let mut all = self.resource.attributes.iter();
        let (name, _) = all.find(|(name, one)| {
            one.is_readable() && self.is_skipped(name) && body::is_empty(&values[name.as_str()])
        })?;
        Some(name)
    }

    /// Whether the value would mark the object as deleted, according to the mapping's `soft_delete`.
    pub fn marks_deletion(&self, path: &str, value: &Json) -> bool {
        self.resource.soft_delete.as_ref().is_some_and(|mark| {
            let is_listed = mark
                .values
                .iter()
                .any(|one| body::covers(value, &one.as_str().into()));
            gen_search::tree::pointer(&self.wire_keys(path)) == as_pointer(&mark.field)
                && (is_listed || mark.values.is_empty() && !body::is_empty(value))
        })
    }

    /// Whether the argument refers to another resource, whether or not the run creates one.
    pub fn is_reference(&self, path: &str) -> bool {
        self.references.contains_key(path) || self.untried.contains_key(path)
    }

    /// Whether the argument refers to another object, so that no value may be made up for it.
    fn is_surely_reference(&self, path: &str, attribute: &Attribute) -> bool {
        gen_model::model::reference::has_reference_shape(attribute)
            || self.is_id_of_pair(path, attribute)
            || self.is_id_of_collection(path, attribute)
            || self.is_number_of_collection(path, attribute)
    }

    /// An integer or a UUID `object_id` beside `object_type`.
    fn is_id_of_pair(&self, path: &str, attribute: &Attribute) -> bool {
        let has_type = self.pair(path).is_some_and(|[_, id]| id == path);
        let is_uuid = has_form(attribute, gen_model::model::Form::Uuid);
        has_type && choices(attribute).is_none() && (attribute.kind == Kind::Integer || is_uuid)
    }

    /// The `rack_id` of a device, if the API has `/racks/{id}`. That of a rack is its own.
    fn is_id_of_collection(&self, path: &str, attribute: &Attribute) -> bool {
        let Some(noun) = path.strip_suffix("_id") else {
            return false;
        };
        let is_own = self.type_name.ends_with(noun);
        self.has_collection(noun) && !is_own && choices(attribute).is_none()
    }

    /// An optional number `rack`, if the API has `/racks/{id}` and those ids are not UUIDs.
    fn is_number_of_collection(&self, path: &str, attribute: &Attribute) -> bool {
        let may_have_numbers = self.has_collection(path) && !self.nouns_with_uuids.contains(path);
        let is_optional = attribute.presence != Presence::Required;
        may_have_numbers && is_optional && values::is_object_number(path, attribute)
    }

    fn has_collection(&self, noun: &str) -> bool {
        self.nouns.get(noun) == Some(&true)
    }

    /// Whether the argument is a reference that every create has.
    pub fn always_refers(&self, path: &str) -> bool {
        self.references
            .get(path)
            .is_some_and(|reference| reference.is_needed)
    }

    pub fn is_overridden(&self, path: &str) -> bool {
        let root = body::root(path);
        ["create", "update"]
            .iter()
            .any(|step| self.overrides[step].get(root).is_some())
    }

    /// Whether the resource has variants, of which the test creates only one.
    pub fn has_variants(&self) -> bool {
        let attributes = &self.resource.attributes;
        attributes.iter().any(|(name, one)| {
            let is_choice =
                one.presence == Presence::Required && choices(one).is_some_and(|all| all.len() > 1);
            is_choice || !conflicting_attributes(attributes, name).is_empty()
        })
    }

    /// Whether its URL has no id of its own.
    pub fn is_singleton(&self) -> bool {
        let operations = &self.resource.operations;
        let is_in_place = operations.read.as_ref().is_some_and(|read| {
            let mut query = read.query.values().map(Argument::attribute);
            read.path == operations.create.path
                && read.among.is_empty()
                && query.all(|name| name.is_some_and(|name| self.is_optional_scope(name)))
        });
        matches!(self.resource.on_destroy, OnDestroy::Reset(_))
            || is_in_place
                && self.resource.element.is_none()
                && !Template::new(&operations.create.path).ends_in_parameter()
    }

    /// Whether its objects are created below a parent's URL. They may change that parent in ways that no read shows.
    pub fn is_nested(&self) -> bool {
        !self.resource.operations.create.path_parameters.is_empty()
    }

    pub fn can_delete(&self) -> bool {
        self.resource.operations.delete.is_some() && self.resource.on_destroy == OnDestroy::Delete
    }

    /// Why the run leaves the resource out, whatever the overrides have.
    fn why_excluded(&self, is_searched: bool) -> Option<String> {
        let why = match () {
            () if gen_declared::lacks_hooks(&self.resource) => {
                return Some("its hooks need the compiled crate: add `--lock CRATE`".to_owned());
            }
            () if self.is_named => return None,
            () if self.is_singleton() => "it is a singleton (one object that always exists)",
            () if is_searched => return None,
            () if !self.can_delete() => "it cannot be deleted",
            () if self.resource.deletes_others() => "its delete may remove other objects",
            () => return None,
        };
        Some(format!(
            "{why}, so it is tested only when you name it on the command line"
        ))
    }

    fn why_untestable(&self, is_searched: bool) -> Option<String> {
        let resource = &self.resource;
        match self.overrides["skip"].as_str() {
            Some(reason) => Some(reason.to_owned()),
            None if let Some((step, name)) = self.unknown_override() => Some(format!(
                "`{name}` under `{step}` in the `--overrides` file is not one of its attributes{}",
                suggestion(resource.attributes.keys(), name)
            )),
            None if let Some(name) = self.unknown_placeholder() => Some(format!(
                "`{name}` in the `--overrides` file names no resource; `gen model` lists them"
            )),
            None if let Some(why) = self.why_excluded(is_searched) => Some(why),
            None => self.why_parent_is_missing(),
        }
    }

    fn unknown_override(&self) -> Option<(&'static str, &String)> {
        ["create", "update"].into_iter().find_map(|step| {
            let mut given = self.overrides[step].as_object()?.iter();
            let (name, _) =
                given.find(|(name, value)| !value.is_null() && self.attribute(name).is_none())?;
            Some((step, name))
        })
    }

    fn unknown_placeholder(&self) -> Option<String> {
        let (text, prefix) = (
            self.overrides.to_string(),
            self.type_name.split_inclusive('_').next()?,
        );
        let all = placeholders(&text).filter(|one| one.starts_with(prefix) && one.contains('.'));
        all.map(|one| format!("{{{one}}}"))
            .find(|one| !self.references.contains_key(one))
    }
}

/// The attribute in the last segment of the object's URL.
fn own_parameter(resource: &Resource) -> Option<&str> {
    let operations = &resource.operations;
    let read = operations.direct_read();
    let operation = read
        .or(operations.delete.as_ref())
        .or(operations.read.is_none().then_some(&operations.create))
        .filter(|_| resource.element.is_none())?;
    // An object that is deleted at the URL of its list has no URL of its own.
    if operations
        .read
        .as_ref()
        .is_some_and(|list| !list.among.is_empty() && list.path == operation.path)
    {
        return None;
    }
    let (_, last) = operation.path.trim_end_matches('/').rsplit_once('/')?;
    let name = last.rsplit_once('{')?.1.split(['}', '+']).next()?;
    operation.path_parameters.get(name).map(String::as_str)
}

pub fn is_in_create_path(resource: &Resource, path: &str) -> bool {
    let parameters = &resource.operations.create.path_parameters;
    parameters.values().any(|name| name == path)
}

pub fn is_argument(attribute: &Attribute) -> bool {
    attribute.presence.is_argument()
}

/// The arguments by path, also those inside single objects. One that allows a single value leaves nothing to test.
pub fn arguments(attributes: &AttributeMap, depth: usize) -> Vec<(String, &Attribute)> {
    let mut all = Vec::new();
    let can_vary = |one: &Attribute| is_argument(one) && !one.is(Fact::OnlyValue);
    for (name, attribute) in attributes.iter().filter(|(_, one)| can_vary(one)) {
        all.push((name.clone(), attribute));
        if let (Kind::Object(members), Some(depth)) = (&attribute.kind, depth.checked_sub(1)) {
            let inner = arguments(members, depth).into_iter();
            all.extend(inner.map(|(rest, one)| (format!("{name}.{rest}"), one)));
        }
    }
    all
}

/// The import ID of the object with this state.
pub fn import_id(resource: &Resource, state: &Json) -> String {
    let formats = resource.import_formats();
    let has_scope = |format: &&String| {
        let mut names = placeholders(format);
        names.any(|name| is_optional_scope(resource, name))
            && placeholders(format).all(|name| !body::get(state, name).is_null())
    };
    let format = formats.iter().find(has_scope).or(formats.first());
    let import = format.map_or_else(|| "singleton".to_owned(), String::clone);
    tfsdk_acceptance::Case {
        import,
        ..Default::default()
    }
    .import_id(state)
}

/// Whether the mapping sets one of these keys for the attribute.
pub fn is_stated(attribute: &Attribute, keys: &[&str]) -> bool {
    attribute.mapped_keys().any(|key| keys.contains(&key))
}
