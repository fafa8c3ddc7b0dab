//! Gives a required argument to each parameter of the create's path that the item's path does not supply.
//!
//! ```text
//! item      GET  /snapshots/{id}
//! create    POST /volumes/{id}/snapshots        the argument `volume_id`
//! create    POST /volumes/{disk}/snapshots      as the mapping writes it: the argument `disk`
//! ```

use super::path_parameters::{Paths, after_collection, scalar, specific_name};
use super::{aliases, key_attribute, parent_in_response, parent_name, path_example};
use crate::infer::{self, Form};
use crate::lower::attribute::address;
use crate::lower::reference::stated_path;
use crate::mapping::OperationMapping;
use crate::model::AttributeMap;
use crate::naming;
use std::collections::BTreeMap;

impl Paths<'_> {
    pub(super) fn bind_create(
        &self,
        attributes: &mut AttributeMap,
        bound: &mut BTreeMap<String, String>,
    ) {
        let stated = stated_path::bound(self.create_entry(), self.create);
        for (parameter, placeholder) in &stated {
            self.require_stated(parameter, placeholder, attributes);
        }
        let mut parents = self.create_only_parents();
        parents.retain(|parameter| !stated.contains_key(parameter));
        for parameter in parents {
            bound.extend(self.require_parent(parameter, attributes));
        }
    }

    fn create_entry(&self) -> Option<&OperationMapping> {
        self.subject.step(|entry| &entry.create)
    }

    fn require_stated(&self, parameter: &str, placeholder: &str, attributes: &mut AttributeMap) {
        let address = self.before_rename(placeholder, attributes);
        if !address.contains('.') {
            let new = || key_attribute::new(self.create, parameter, false);
            attributes.entry(address.clone()).or_insert_with(new);
        }
        if let Some(attribute) = address::find_mut(attributes, &address) {
            key_attribute::require(attribute);
            path_example::fit_example(self.subject.context.api, self.create, parameter, attribute);
        }
    }

    /// Adds or requires the attribute of a parent. Returns its entry for `Identity::bound`.
    fn require_parent(
        &self,
        parameter: String,
        attributes: &mut AttributeMap,
    ) -> Option<(String, String)> {
        let create = self.create;
        let mut all = infer::parameters(&create.path).into_iter();
        let position = all.position(|other| other == parameter)?;
        // If the item's path has the same name for something else, the two are kept apart.
        let (key, spelled) = if infer::parameters(&self.item.path).contains(&parameter) {
            let key = aliases::scoped(create, &parameter);
            (key, after_collection(create, position, &parameter))
        } else {
            let spelled = specific_name(create, position, &parameter);
            (parameter.clone(), spelled)
        };
        let spelled = parent_name::if_free(self, create, &parameter, attributes).unwrap_or(spelled);
        let root = naming::root_attribute(&spelled, &self.subject.proposal.noun);
        let mut name = root.ok()?.name;
        if !scalar(attributes, &name) {
            if attributes.contains_key(&name) {
                name.push_str("_in_path");
            }
            attributes.insert(name.clone(), key_attribute::new(create, &parameter, false));
        }
        let attribute = attributes.get_mut(&name)?;
        key_attribute::require(attribute);
        let because = format!("it fills the create's path parameter `{{{parameter}}}`");
        (attribute.reasons).push(infer::reason("parent.path_parameter", because));
        path_example::fit_example(self.subject.context.api, create, &parameter, attribute);
        parent_in_response::read_back(self, &parameter, attribute);
        Some((key, name))
    }

    /// The parameters of parents that only the create has.
    pub(super) fn create_only_parents(&self) -> Vec<String> {
        let (api, create, item) = (self.subject.context.api, &self.create.path, &self.item.path);
        if stated_path::are_mixed(api, create, item) {
            let all = stated_path::counterparts(api, create, item).into_iter();
            let unmatched = all.filter_map(|(own, other)| other.is_none().then_some(own));
            return unmatched.collect();
        }
        if infer::key(create).ends_with("{}") || self.shares_owner() {
            return Vec::new();
        }
        let (own, mut of_item) = (infer::parameters(create), infer::parameters(item));
        if self.is_created_below_its_kind() {
            return own[of_item.len() - 1..].to_vec();
        }
        // The id does not exist yet, so a parameter of its name is a parent's.
        of_item.pop_if(|_| self.assigns_own_id());
        let unshared = own.into_iter().skip(infer::shared_parameters(create, item));
        unshared.filter(|name| !of_item.contains(name)).collect()
    }

    /// Whether the create's parent is the item's owner, so that one attribute fills both parameters.
    pub(super) fn shares_owner(&self) -> bool {
        self.create_entry().is_none() && infer::names_owner(self.create, self.item)
    }

    /// Whether the new object gets an id that the create's path cannot have.
    fn assigns_own_id(&self) -> bool {
        let create = &self.create.path;
        if self.subject.proposal.form != Form::Item || infer::without_format(create).ends_with('}')
        {
            return false;
        }
        let mut above = infer::fixed_segments(create);
        above.pop();
        // `POST /users/{id}/activation` beside `/users/{id}` does have the object's id.
        let collection = infer::fixed_segments(&self.item.path).pop();
        collection.is_none_or(|collection| !above.contains(&collection))
    }

    /// Whether the mapping creates the object below another of its collection: `POST /plots/{parent_id}/free-plots`.
    fn is_created_below_its_kind(&self) -> bool {
        let (item, create) = (&self.item.path, &self.create.path);
        let is_below = self.create_entry().is_some()
            && infer::key(item).ends_with("{}")
            && infer::key(create).starts_with(&format!("{}/", infer::key(item)));
        let pairs = infer::parameters(item).into_iter();
        let last = pairs.zip(infer::parameters(create)).next_back();
        let Some((id, other)) = last.filter(|_| is_below) else {
            return false;
        };
        let stated = stated_path::bound(self.create_entry(), self.create).remove(&other);
        let parent = stated.or(Some(other).filter(|name| name.starts_with("parent")));
        parent.is_some_and(|name| name != self.stated(&id).unwrap_or(id))
    }
}
