//! What the acceptance of a sheet covers: the whole model as `model.yaml` stores it, less what cannot matter.
//!
//! A new field of the model is therefore covered without a change here, and leaves records valid while it has its
//! default, which the model omits. This file divides the model into named parts, and `attributes` adds a part for each
//! attribute. `canonical`, `expression` and `table` give equal behaviour one spelling, and `recorded` and `fields` prepare it for the record.
//!
//! Records store the result, so a change of a name or a spelling in this folder makes them stale.
//!
//! A field that older records lack is compared only with a record that has it (`respell_as_accepted`).

mod attributes;
mod canonical;
mod expression;
mod fields;
mod recorded;
mod table;

pub use fields::{Fields, is_digest};
pub use recorded::respell_as_accepted;

use crate::decisions::{Definition, Managed, Unmanaged};
use attributes::Objects;
use gen_model::model::{Provider, Reason};
use gen_model::naming;
use recorded::Recorded;
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::Safeguard;

/// What cannot matter in a type or an attribute.
const IGNORED: [&str; 5] = ["at", "description", "doubts", "example", "reasons"];

/// What cannot matter in the provider. `*` stands for every key.
const IGNORED_IN_PROVIDER: [&str; 22] = [
    // How it is published.
    "name",
    "registry",
    "version",
    // How the model came about.
    "format_version",
    "gen_version",
    "mapping_version",
    "candidates",
    "skipped",
    "extensions.kept_settings",
    // It follows from the texts that it lists, and keeps them as an earlier release sent them.
    "extensions.literal_braces",
    // Documentation and tests.
    "title",
    "description",
    "references",
    "pages",
    "docs",
    "tests",
    "extensions.formats",
    "extensions.example_scheme",
    "extensions.fallback_credentials",
    "extensions.arguments.*.description",
    "parameters.*.description",
    "variables.*.description",
];

/// The part with all that has no part of its own. Every sheet has it.
const SETTINGS: &str = "settings";

/// By name. A part that one row of the sheet states has that row's key: `create`, `attribute size`.
pub type Parts = BTreeMap<String, Fields>;

pub struct Behaviour<'a> {
    model: &'a Provider,
    objects: Objects,
}

impl<'a> Behaviour<'a> {
    pub fn new(model: &'a Provider) -> Self {
        let objects = Objects::default();
        Self { model, objects }
    }

    /// The parts of every sheet, by the name of its type. The provider's own has the empty name.
    pub fn of_all_sheets(&self) -> BTreeMap<String, Parts> {
        let mut sheets = BTreeMap::from([(String::new(), self.of_provider())]);
        for managed in Managed::all(self.model) {
            sheets.insert(managed.name().to_owned(), self.of_resource(managed));
        }
        for unmanaged in Unmanaged::all(self.model) {
            sheets.insert(unmanaged.name(), self.of_unmanaged(unmanaged));
        }
        sheets
    }

    pub(crate) fn of_provider(&self) -> Parts {
        let model = self.model;
        let mut settings = json!(provider_block(model));
        for path in IGNORED_IN_PROVIDER {
            remove(&mut settings, path);
        }
        add_safeguards(model, &mut settings);
        // Each resource has whether it takes them.
        let defaulted = Vec::from_iter(model.extensions.default_values.keys());
        settings["extensions"]["default_values"] = json!(defaulted);
        // The sources of an argument have an order whatever its name, and to have none is a decision too.
        for (name, sources) in model
            .extensions
            .beside
            .iter()
            .flat_map(|old| &old.arguments)
        {
            settings["extensions"]["beside"]["arguments"][name] = json!(sources.join(", "));
        }
        let prefix = format!("{}_", naming::environment_variable(&model.name));
        canonical::mask_variable_prefix(&mut settings, &prefix);

        let mut parts = Parts::new();
        for (index, scheme) in model.authentication.iter().enumerate() {
            // The names stay, because their order is the order of preference.
            let place = &mut settings["authentication"][index];
            let credential = std::mem::replace(place, json!(scheme.name()));
            parts.insert(
                format!("credential {}", scheme.name()),
                fields::of(credential),
            );
        }
        parts.insert(SETTINGS.to_owned(), fields::of(settings));
        parts
    }

    /// By the type name of a resource, or the address of another type.
    pub(crate) fn of_type(&self, address: &str) -> Option<Parts> {
        match Managed::all(self.model).find(|managed| managed.type_name == address) {
            Some(managed) => Some(self.of_resource(managed)),
            None => Some(self.of_unmanaged(Unmanaged::find(self.model, address)?)),
        }
    }

    /// With the data sources on its sheet, as in `data.pets` and `data.pets attribute size`.
    pub(crate) fn of_resource(&self, managed: Managed<'a>) -> Parts {
        let attributes = self
            .objects
            .parts("attribute", &managed.resource.attributes);
        let mut parts = self.lifecycle(managed);
        for source in managed.data_sources() {
            let name = source.name();
            for (part, fields) in without_repetition(self.of_unmanaged(source), &attributes) {
                let key = if part == SETTINGS {
                    name.clone()
                } else {
                    format!("{name} {part}")
                };
                parts.insert(key, fields);
            }
        }
        parts.extend(attributes);
        parts
    }

    /// All of a resource but its attributes.
    fn lifecycle(&self, managed: Managed<'a>) -> Parts {
        let mut resource = managed.resource.clone();
        resource.attributes = Default::default();
        let recorded = recorded::take_of_resource(&mut resource);
        canonical::omit_default_import(&mut resource);
        for former in &mut resource.state.moved_from {
            *former = self.mask_type_prefix(former);
        }
        let mut settings = effective(json!(resource), recorded, &resource.reasons);
        settings["guesses"] = json!(recorded::unusual_guesses(&managed.resource.attributes, ""));
        let defaulted = self.model.extensions.defaulted(managed.type_name);
        settings["default_values"] = defaulted.collect();
        if let Some(cascades) = self.stated_cascades(managed.type_name) {
            settings["cascades"] = cascades;
        }
        if let Some(own) = self.model.extensions.safeguards.get(managed.name()) {
            settings["safeguards"] = json!(own);
        }

        let mut parts = Parts::new();
        if let Json::Object(operations) = settings["operations"].take() {
            for (step, operation) in operations {
                let row = if step == "delete" {
                    "destroy"
                } else {
                    step.as_str()
                };
                parts.insert(row.to_owned(), fields::of(operation));
            }
        }
        let mut settings = fields::of(settings);
        settings.extend(recorded::exact_writes(managed.resource));
        parts.insert(SETTINGS.to_owned(), settings);
        parts
    }

    pub(crate) fn of_unmanaged(&self, unmanaged: Unmanaged<'a>) -> Parts {
        let mut parts = Parts::new();
        let settings = match unmanaged.definition {
            Definition::DataSource(source) => {
                parts.extend(self.objects.parts("argument", &source.arguments));
                parts.extend(self.objects.parts("attribute", &source.attributes));
                let mut rest = source.clone();
                rest.arguments = Default::default();
                rest.attributes = Default::default();
                rest.hooks_of = self.mask_type_prefix(&source.hooks_of);
                effective(json!(rest), Vec::new(), &source.reasons)
            }
            Definition::Action(action) => {
                parts.extend(self.objects.parts("attribute", &action.arguments));
                let mut rest = action.clone();
                rest.arguments = Default::default();
                let polls = recorded::take_polls(&mut rest.polls);
                effective(json!(rest), vec![polls], &action.reasons)
            }
            Definition::Ephemeral(ephemeral) => {
                parts.extend(self.objects.parts("attribute", &ephemeral.attributes));
                let mut rest = ephemeral.clone();
                rest.attributes = Default::default();
                effective(json!(rest), Vec::new(), &ephemeral.reasons)
            }
        };
        parts.insert(SETTINGS.to_owned(), fields::of(settings));
        parts
    }

    /// What the mapping says about cascades. An inferred one only adds a check, and comes with an upgrade of `gen`, which
    /// must not make a record stale.
    fn stated_cascades(&self, type_name: &str) -> Option<Json> {
        let mut cascades = self.model.extensions.cascades.get(type_name)?.clone();
        cascades.children.retain(|child| child.stated);
        for child in &mut cascades.children {
            child.resource = self.mask_type_prefix(&child.resource);
        }
        let declined = cascades.declined.iter();
        cascades.declined = declined.map(|name| self.mask_type_prefix(name)).collect();
        (!cascades.children.is_empty() || !cascades.declined.is_empty()).then(|| json!(cascades))
    }

    fn mask_type_prefix(&self, type_name: &str) -> String {
        canonical::mask_prefix(type_name, &format!("{}_", self.model.name))
    }
}

/// The model without its types, which have sheets of their own, and without the objects that those share.
fn provider_block(model: &Provider) -> Provider {
    let mut block = model.clone();
    block.resources.clear();
    block.data_sources.clear();
    block.actions.clear();
    block.ephemeral.clear();
    block.objects.clear();
    block.extensions.safeguards.clear();
    block.extensions.cascades.clear();
    if let Some(connection) = &mut block.connection {
        canonical::omit_default_limits(connection);
    }
    block
}

/// Records of 0.1.8 do not list `empty_lists`, so only its absence is spelled.
fn add_safeguards(model: &Provider, settings: &mut Json) {
    let mut common = model.safeguards(Safeguard::OTHER_TYPES);
    if !common.remove(&Safeguard::EmptyLists) {
        settings[Safeguard::EmptyLists.name()] = json!("off");
    }
    if !common.is_empty() {
        settings["safeguards"] = common.iter().map(|one| one.name()).collect();
    }
}

/// A stored type or attribute without what cannot matter, and with the `recorded` values and facts.
fn effective(mut stored: Json, recorded: Recorded, reasons: &[Reason]) -> Json {
    for key in IGNORED {
        remove(&mut stored, key);
    }
    if let Some(message) = stored.get_mut("deprecated") {
        *message = json!(true);
    }
    for (name, value) in recorded.into_iter().chain(recorded::facts(reasons)) {
        stored[name] = value;
    }
    if let Some(Json::Object(expressions)) = stored.get_mut("jq") {
        for source in expressions.values_mut() {
            *source = json!(source.as_str().map(expression::without_layout));
        }
    }
    stored
}

/// Removes the members at a dotted path.
fn remove(value: &mut Json, path: &str) {
    let Json::Object(members) = value else {
        return;
    };
    let Some((first, rest)) = path.split_once('.') else {
        members.remove(path);
        return;
    };
    for (key, member) in members {
        if first == "*" || first == key.as_str() {
            remove(member, rest);
        }
    }
}

/// A data source that has all the resource's attributes does not repeat them, so that one edit is one change.
fn without_repetition(mut parts: Parts, of_resource: &Parts) -> Parts {
    let has_all = of_resource
        .iter()
        .all(|(name, fields)| parts.get(name) == Some(fields));
    if has_all {
        parts.retain(|name, _| !of_resource.contains_key(name));
        let settings = parts.entry(SETTINGS.to_owned()).or_default();
        settings.insert("attributes".to_owned(), json!("as in the resource"));
    }
    parts
}

/// The names of the fields that have two values, or that only one side has.
pub fn differing<'f>(left: &'f Fields, right: &'f Fields) -> impl Iterator<Item = &'f String> {
    let names = BTreeSet::from_iter(left.keys().chain(right.keys()));
    names
        .into_iter()
        .filter(move |name| left.get(*name) != right.get(*name))
}
