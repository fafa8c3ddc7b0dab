//! Finds the resource pages that need their vendor's eye, each with a mapping line that helps, for `gen coverage`.

use super::Documentation;
use super::attribute::own_description;
use super::lead::{LEAST_SHARED, introduction};
use crate::model::reference::{has_reference_shape, is_in_path};
use crate::model::{Attribute, AttributeMap, Fact, Provider, ReferenceEvidence};
use gen_input::mapping::keys::SettingsKey;
use serde::Serialize;
use std::collections::{BTreeSet, HashMap};
use tfsdk_conventions::collections::OrderBy;

/// The most arguments that a reason names.
const MOST_NAMED: usize = 5;

#[derive(Debug, Serialize)]
pub struct PageFinding {
    pub page: String,
    #[serde(skip)]
    pub type_name: String,
    kind: Flaw,
    /// Their addresses; empty if it is about the resource itself.
    arguments: Vec<String>,
    pub reason: String,
    /// For the first argument. `TEXT` and `VALUE` are for the vendor to replace.
    pub mapping: String,
}

/// The most urgent first.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
enum Flaw {
    ExampleNeedsValue,
    ReferenceAsObject,
    SharedDescription,
    NoDescription,
}

/// The arguments that each text describes.
type Uses<'a> = HashMap<&'a str, BTreeSet<&'a str>>;

/// `has_own_example` recognises the resource types whose example is handwritten.
pub fn review_pages(
    provider: &Provider,
    has_own_example: &dyn Fn(&str) -> bool,
) -> Vec<PageFinding> {
    let (docs, uses) = (Documentation::new(provider), uses(provider));
    let is_shared = |text: &str| !text.is_empty() && uses[text].len() >= LEAST_SHARED;
    let mut findings = Vec::new();
    for (name, resource) in provider.resources.iter().filter(|_| provider.docs) {
        let title = format!("{name} {}", docs.leads.noun(name));
        if !Fact::MappedDescription.is_among(&resource.reasons) {
            if introduction(&title, &resource.description, &resource.reasons).is_empty() {
                findings.push(docs.finding(name, Flaw::NoDescription, Vec::new()));
            } else if docs.leads.is_inherited(&resource.description) {
                findings.push(docs.finding(name, Flaw::SharedDescription, Vec::new()));
            }
        }
        let select = |test: &dyn Fn(&str, &Attribute) -> bool| {
            let all = arguments(&resource.attributes).filter(|(name, one)| test(name, one));
            Vec::from_iter(all.map(|(name, _)| name.clone()))
        };
        let is_reference = |argument: &str, one: &Attribute| {
            let has_target = provider
                .possible_reference(name, &format!("{argument}.id"))
                .is_some_and(|reference| reference.evidence >= ReferenceEvidence::Schema);
            one.kind.object().is_some() && (has_target || has_reference_shape(one))
        };
        let lacking = if has_own_example(name) {
            Vec::new()
        } else {
            docs.usage.lacking(name)
        };
        let of_arguments = [
            (Flaw::ExampleNeedsValue, lacking),
            (Flaw::ReferenceAsObject, select(&is_reference)),
            (
                Flaw::SharedDescription,
                select(&|_, one| {
                    is_shared(own_description(one)) && !one.has_mapped(SettingsKey::Description)
                }),
            ),
            (
                Flaw::NoDescription,
                select(&|_, one| own_description(one).is_empty()),
            ),
        ];
        let found = of_arguments.into_iter().filter(|(_, all)| !all.is_empty());
        findings.extend(found.map(|(kind, all)| docs.finding(name, kind, all)));
    }
    findings.order_by_key(|one| one.kind as u8);
    findings
}

fn arguments(attributes: &AttributeMap) -> impl Iterator<Item = (&String, &Attribute)> {
    let all = attributes.iter().filter(|(_, one)| !is_in_path(one));
    all.filter(|(_, one)| one.presence.is_argument())
}

fn uses(provider: &Provider) -> Uses<'_> {
    let mut uses = Uses::new();
    for resource in provider.resources.values() {
        for (name, argument) in arguments(&resource.attributes) {
            uses.entry(own_description(argument))
                .or_default()
                .insert(name);
        }
    }
    uses
}

impl Documentation<'_> {
    fn finding(&self, type_name: &str, kind: Flaw, arguments: Vec<String>) -> PageFinding {
        let (problem, setting) = match kind {
            Flaw::ExampleNeedsValue => ("the example needs a value for", "example: VALUE"),
            Flaw::ReferenceAsObject => ("an id could replace the object in", "type: reference"),
            Flaw::SharedDescription => (
                "a text that many schemas share describes",
                "description: TEXT",
            ),
            Flaw::NoDescription => ("no description of", "description: TEXT"),
        };
        let entry = self.provider.entry_of(type_name);
        let mapping = match (arguments.first(), kind) {
            (None, _) => format!("resources: {{{entry}: {{{setting}}}}}"),
            (Some(first), Flaw::ReferenceAsObject) => {
                format!("rules: [{{match: \"{entry}:{first}\", {setting}}}]")
            }
            (Some(first), _) => {
                format!("resources: {{{entry}: {{attributes: {{{first}: {{{setting}}}}}}}}}")
            }
        };
        let subject = match arguments.len() {
            0 => "the resource".to_owned(),
            1..=MOST_NAMED => format!("`{}`", arguments.join("`, `")),
            all => format!(
                "`{}` and {} more",
                arguments[..MOST_NAMED].join("`, `"),
                all - MOST_NAMED
            ),
        };
        let (page, reason) = (
            format!("docs/{}", self.path(type_name)),
            format!("{problem} {subject}"),
        );
        PageFinding {
            page,
            type_name: type_name.to_owned(),
            kind,
            arguments,
            reason,
            mapping,
        }
    }
}
