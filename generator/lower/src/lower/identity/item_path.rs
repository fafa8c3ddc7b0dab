//! Chooses the attribute for each parameter of the item's path, or adds one. The first alternative wins:
//!
//! | `GET /teams/{team}/pets/{petId}` | Attribute |
//! | --- | --- |
//! | The mapping writes `/teams/{team}/pets/{tag}` | `tag` |
//! | An extension such as `x-speakeasy-match` names one | That one |
//! | The server assigns `{petId}` | The one that `id_attribute` picks |
//! | A body has a property `team` | That property |
//! | No body has the value | A new argument `team` |

use super::path_parameters::{Paths, scalar, specific_name};
use super::{Identity, id_attribute, key_attribute, parent_name, same_value, standalone_name};
use crate::diagnostic::Sink;
use crate::infer::{self, Form, roles};
use crate::lower::attribute::{address, extensions};
use crate::lower::reference::stated_path;
use crate::model::data::VendorExtension;
use crate::model::{AttributeMap, Reason, Sent};
use crate::naming;
use crate::openapi::Operation;
use std::collections::BTreeMap;

/// One parameter of the item's path.
pub struct ItemParameter<'a> {
    pub name: &'a str,
    position: usize,
    pub is_id: bool,
    /// Whether the create's path has it too, so that the user chooses its value.
    pub is_in_create: bool,
}

impl ItemParameter<'_> {
    /// Whether it is the id of an object that the create's path does not name.
    pub fn is_new_id(&self) -> bool {
        self.is_id && !self.is_in_create
    }
}

impl Paths<'_> {
    /// `only_in_create` are the parameters of the create's path that the item's lacks.
    pub(super) fn bind_item(
        &self,
        only_in_create: &[String],
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) -> Identity {
        let parameters = infer::parameters(&self.item.path);
        let (mut bound, mut is_id_picked) = (BTreeMap::new(), false);
        for (position, name) in parameters.iter().enumerate() {
            let parameter = ItemParameter {
                name,
                position,
                is_id: position + 1 == parameters.len() && self.subject.proposal.form == Form::Item,
                is_in_create: self.is_in_create(only_in_create, &parameters, position),
            };
            let (address, extension) = match self.stated(name) {
                Some(placeholder) => (self.add_stated(&parameter, &placeholder, attributes), None),
                None => {
                    let (address, extension) = self.infer(&parameter, &bound, attributes, sink);
                    is_id_picked |= parameter.is_new_id() && extension.is_none();
                    (address, extension)
                }
            };
            if let Some(attribute) = address::find_mut(attributes, &address) {
                key_attribute::constrain(self, &parameter, &address, attribute);
                let reason = extension.map(VendorExtension).map(Reason::of);
                attribute.reasons.extend(reason);
            }
            bound.insert(name.clone(), address);
        }
        Identity {
            parameters,
            bound,
            is_id_picked,
            candidates: None,
        }
    }

    /// Whether the create's path has the item's parameter at `position`.
    fn is_in_create(&self, only_in_create: &[String], of_item: &[String], position: usize) -> bool {
        let (api, item, create) = (self.subject.context.api, &self.item.path, &self.create.path);
        let mut shared = infer::parameters(create);
        shared.retain(|parameter| !only_in_create.contains(parameter));
        if stated_path::are_mixed(api, item, create)
            && let Some((_, other)) = stated_path::counterparts(api, item, create).get(position)
        {
            return other.as_ref().is_some_and(|other| shared.contains(other));
        }
        // At the position of another parameter, the same name is a coincidence.
        let is_same = |(at, other): (usize, &String)| {
            *other == of_item[position] && of_item.get(at).is_none_or(|known| known == other)
        };
        shared.len() > position || shared.iter().enumerate().any(is_same)
    }

    /// The attribute that `placeholder` names, which is added if no body has it.
    fn add_stated(
        &self,
        parameter: &ItemParameter<'_>,
        placeholder: &str,
        attributes: &mut AttributeMap,
    ) -> String {
        let address = self.before_rename(placeholder, attributes);
        if attributes.find(&address).is_none() && !address.contains('.') {
            let attribute = key_attribute::new(self.item, parameter.name, parameter.is_new_id());
            attributes.insert(address.clone(), attribute);
        }
        address
    }

    /// Finds or adds the attribute. Returns its name, and the extension that chose it.
    fn infer(
        &self,
        parameter: &ItemParameter<'_>,
        parents: &BTreeMap<String, String>,
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) -> (String, Option<&'static str>) {
        let (api, is_new_id) = (self.subject.context.api, parameter.is_new_id());
        let all = Vec::from_iter([self.item].into_iter().chain(self.other_operations()));
        let marked = || Some((self.marked.clone().filter(|_| is_new_id)?, "x-terraform-id"));
        let (matched, extension) =
            extensions::binding(api, &all, parameter.position, attributes, sink)
                .or_else(marked)
                .unzip();
        let spelled = (matched.clone()).unwrap_or_else(|| self.spell(parameter, attributes));
        let root = naming::root_attribute(&spelled, &self.subject.proposal.noun);
        let own_name = root.ok().map(|root| root.name);
        let found = match matched.filter(|name| scalar(attributes, name)) {
            Some(matched) => Some(matched),
            None if is_new_id => id_attribute::pick(self, parameter.name, parents, attributes),
            None if own_name.iter().any(|name| scalar(attributes, name)) => own_name.clone(),
            None if parameter.is_in_create => None,
            None => first_of_two_keys(attributes, &spelled, self.item, parameter.position),
        };
        let name = found
            .or_else(|| same_value::argument(self, own_name.as_ref()?, is_new_id, attributes))
            .unwrap_or_else(|| self.add(parameter, own_name, attributes));
        (name, extension)
    }

    /// The name that the parameter itself suggests for its attribute.
    fn spell(&self, parameter: &ItemParameter<'_>, attributes: &AttributeMap) -> String {
        let (subject, item, name) = (self.subject, self.item, parameter.name);
        let api = subject.context.api;
        // Each side of an association is another object, as a parent is.
        let is_reference = !parameter.is_id || roles::is_association(api, subject.proposal);
        let as_parent = || parent_name::if_free(self, item, name, attributes);
        let is_own = parameter.is_id && !same_value::is_parent(self, name);
        extensions::in_path(api, item, name)
            .or_else(|| as_parent().filter(|_| is_reference))
            .or_else(|| standalone_name::of_own_key(subject, &item.path, name))
            .unwrap_or_else(|| match is_own {
                true => name.to_owned(),
                false => specific_name(item, parameter.position, name),
            })
    }

    /// Adds an attribute that only the path has, under `name` if that is free.
    fn add(
        &self,
        parameter: &ItemParameter<'_>,
        name: Option<String>,
        attributes: &mut AttributeMap,
    ) -> String {
        let mut name = name.unwrap_or_else(|| format!("parameter_{}", parameter.position));
        // Where responses have an object `owner`, `/repos/{owner}` takes the create's name: `org` of `/orgs/{org}/repos`.
        if attributes.contains_key(&name) && parameter.position == 0 && self.shares_owner() {
            let of_create = infer::parameters(&self.create.path).concat();
            name = naming::attribute(&specific_name(self.create, 0, &of_create)).unwrap_or(name);
        }
        if attributes.contains_key(&name) {
            name.push_str("_in_path");
        }
        let attribute = key_attribute::new(self.item, parameter.name, parameter.is_new_id());
        attributes.insert(name.clone(), attribute);
        name
    }
}

/// The argument for the first part of a key such as `/{rr_name}/{rr_type}`: `name`.
fn first_of_two_keys(
    attributes: &AttributeMap,
    parameter: &str,
    item: &Operation,
    position: usize,
) -> Option<String> {
    let is_first = infer::key(&item.path).ends_with("/{}/{}")
        && position + 2 == infer::parameters(&item.path).len();
    let name = naming::attribute(parameter).ok().filter(|_| is_first)?;
    let name = match name.rsplit_once('_')? {
        (head, "id") => head,
        (_, tail) => tail,
    };
    (scalar(attributes, name) && attributes.get(name)?.sent != Sent::Never).then(|| name.to_owned())
}
