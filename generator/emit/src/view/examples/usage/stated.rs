//! Converts between an example and its arguments as the mapping's `docs.example` states them, and the live test applies
//! them.
//!
//! ```text
//! {ttl: 60, zone_id: null, password: null, name: "www.{acme_zone.name}"}
//!
//! ttl      = 60
//! zone_id  = acme_zone.example.id
//! password = var.password
//! name     = "www.${acme_zone.example.name}"
//! ```

use super::{Configuration, MOST_RESOURCES, Place, Usage};
use crate::model::{Attribute, AttributeMap, Kind, Provider};
use crate::naming;
use crate::view::examples::sample::{self, Member, Sample};
use crate::view::examples::{choice, hcl, literals};
use crate::view::site::Site;
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// The arguments of a resource in the example on its page.
pub struct ExampleArguments {
    /// An object, in which null stands for a reference or a variable.
    pub values: Json,
    /// The addresses of those whose values merely pass the validators.
    pub invented: BTreeSet<String>,
}

/// `None` if the page has no generated example.
pub fn example_arguments(provider: &Provider, type_name: &str) -> Option<ExampleArguments> {
    let usage = Usage::new(provider);
    let has_page = provider.docs && provider.resources.contains_key(type_name);
    if !has_page || usage.handwritten(type_name).is_some() {
        return None;
    }
    let configuration = usage.declared(type_name);
    let mut values = to_json(&Sample::Object(configuration.members));
    // A string with a reference inside is an expression by now.
    let stated = usage.stated(type_name);
    for (name, value) in stated.as_object().into_iter().flatten() {
        if let Some(own) = values.get_mut(name) {
            value.clone_into(own);
        }
    }
    Some(ExampleArguments {
        values,
        invented: configuration.lacking,
    })
}

fn to_json(sample: &Sample) -> Json {
    match sample {
        Sample::List(elements) => match &elements[..] {
            [Sample::Expression(_)] => Json::Null,
            _ => elements.iter().map(to_json).collect(),
        },
        Sample::Map(entries) => entries
            .iter()
            .map(|(key, value)| (key, to_json(value)))
            .collect(),
        Sample::Object(members) => members
            .iter()
            .map(|member| {
                let value = member.value.as_ref().map(to_json);
                (&member.name, value.unwrap_or_default())
            })
            .collect(),
        scalar => scalar.to_json().unwrap_or_default(),
    }
}

/// The members of an object with the `stated` arguments: those, the `needed` and the required ones, and those that have an
/// `example` of their own in the mapping.
pub(super) fn members(attributes: &AttributeMap, stated: &Json, needed: &[&str]) -> Vec<Member> {
    let chosen = attributes.iter().filter(|(name, attribute)| {
        stated.get(name.as_str()).is_some() || choice::has_stated_value(attribute)
    });
    let mut wanted: Vec<&str> = chosen.map(|(name, _)| name.as_str()).collect();
    wanted.extend(needed);
    sample::members_with(attributes, &wanted, 0)
}

impl Usage<'_> {
    /// The mapping's `docs.example`; null if it has none.
    pub(super) fn stated(&self, type_name: &str) -> Json {
        let page = self.provider.pages.get(type_name);
        page.and_then(|page| serde_json::from_str(&page.arguments).ok())
            .unwrap_or_default()
    }
}

impl Configuration<'_> {
    /// The value that the mapping states for the member `name`. `None` leaves the choice to the caller.
    pub(super) fn stated_value(
        &mut self,
        name: &str,
        siblings: &AttributeMap,
        place: Place<'_>,
    ) -> Option<Sample> {
        let attribute = siblings.get(name)?;
        let mut value = place.stated.get(name)?.clone();
        if !value.is_null() {
            attribute.write_as_lists(&mut value);
            let (noun, address) = (naming::singular(name), place.address_of(name));
            let inside = Place {
                noun: &noun,
                address: &address,
                key: None,
                request: &Json::Null,
                depth: place.depth + 1,
                ..place
            };
            return Some(self.convert(&value, &attribute.kind, inside));
        }
        if attribute.kind.object().is_some() {
            return None;
        }
        let has_sibling = |name: &str| siblings.contains_key(name);
        let site = Site {
            object: place.address,
            name,
            has_sibling: &has_sibling,
        };
        Some(self.reference_or_variable(site, attribute, place))
    }

    fn reference_or_variable(
        &mut self,
        site: Site<'_>,
        attribute: &Attribute,
        place: Place<'_>,
    ) -> Sample {
        self.reference(site, attribute, Some(&Sample::Null), place)
            .unwrap_or_else(|| {
                Sample::Expression(self.variables.refer(site.name, place.noun, attribute))
            })
    }

    /// `place` is that of the objects in `value`.
    fn convert(&mut self, value: &Json, kind: &Kind, place: Place<'_>) -> Sample {
        match (kind, value) {
            (Kind::Object(attributes), Json::Object(_)) => {
                let place = Place {
                    stated: value,
                    ..place
                };
                let mut members = members(attributes, value, &[]);
                for member in &mut members {
                    self.make_realistic(member, attributes, place);
                }
                Sample::Object(members)
            }
            (Kind::List(element) | Kind::Set(element), Json::Array(values)) => Sample::List(
                values
                    .iter()
                    .map(|value| self.convert(value, element, place))
                    .collect(),
            ),
            (Kind::Map(element), Json::Object(entries)) => Sample::Map(
                entries
                    .iter()
                    .map(|(key, value)| (key.clone(), self.convert(value, element, place)))
                    .collect(),
            ),
            (Kind::Json, Json::String(text)) => {
                Sample::Encoded(serde_json::from_str(text).unwrap_or_else(|_| value.clone()))
            }
            (_, Json::String(text)) => self.interpolated(text),
            _ => literals::typed(value, kind),
        }
    }

    /// The string, with a reference in place of each `{TYPE.ATTRIBUTE}`.
    fn interpolated(&mut self, text: &str) -> Sample {
        let mut template = hcl::quoted(text);
        let placeholders: BTreeSet<&str> = text
            .split('{')
            .skip(1)
            .filter_map(|rest| Some(rest.split_once('}')?.0))
            .collect();
        for placeholder in placeholders {
            let Some(reference) = self.refer_to(placeholder) else {
                continue;
            };
            let braced = format!("{{{placeholder}}}");
            if text == braced {
                return Sample::Expression(reference);
            }
            template = template.replace(&braced, &format!("${{{reference}}}"));
        }
        if template == hcl::quoted(text) {
            return Sample::Text(text.to_owned());
        }
        Sample::Expression(template)
    }

    fn refer_to(&mut self, placeholder: &str) -> Option<String> {
        let (type_name, key) = placeholder.split_once('.')?;
        let resource = self.usage.provider.resources.get(type_name)?;
        resource.attributes.find(key)?;
        self.refer((type_name, key), MOST_RESOURCES)
    }
}
