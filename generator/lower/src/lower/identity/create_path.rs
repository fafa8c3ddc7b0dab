//! Gives a required argument to each parameter of the create's path that the item's path does not supply.
//!
//! ```text
//! item      GET  /snapshots/{id}
//! create    POST /volumes/{id}/snapshots        the argument `volume_id`
//! create    POST /volumes/{disk}/snapshots      as the mapping writes it: the argument `disk`
//! create    POST /snapshots/of/{volume_id}      the argument `volume_id`, although it ends the path
//! create    POST /snapshots/{name}              the argument `name`, if the object has an `id` too
//! ```

use super::path_parameters::{Paths, after_collection, scalar, specific_name};
use super::{key_attribute, origins, parent_in_response, parent_name, path_example};
use crate::infer::{self, Form};
use crate::lexicon::writes;
use crate::lower::attribute::address;
use crate::lower::reference::stated_path;
use crate::mapping::{Id, OperationMapping};
use crate::model::{AttributeMap, Slot};
use crate::naming::{self, fold};
use crate::openapi::Method;
use std::collections::BTreeMap;

impl Paths<'_> {
    pub(super) fn bind_create(
        &self,
        parents: &[String],
        attributes: &mut AttributeMap,
        bound: &mut BTreeMap<String, String>,
    ) {
        let stated = stated_path::bound(self.create_entry(), self.create);
        for (parameter, placeholder) in &stated {
            self.require_stated(parameter, placeholder, attributes);
        }
        for parameter in parents.iter().filter(|one| !stated.contains_key(*one)) {
            bound.extend(self.require_parent(parameter.clone(), attributes));
        }
        if self.shares_owner() {
            let [own, of_item] = [self.create, self.item].map(|one| infer::parameters(&one.path));
            if let Some(owner) = bound.get(&of_item[0]).cloned() {
                bound.entry(own.concat()).or_insert(owner);
            }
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
            let key = origins::scoped(create, &parameter);
            (key, after_collection(create, position, &parameter))
        } else {
            let spelled = specific_name(create, position, &parameter);
            (parameter.clone(), spelled)
        };
        let spelled = parent_name::if_free(self, create, &parameter, attributes).unwrap_or(spelled);
        let last = Slot::all(&create.path)
            .pop()
            .filter(|last| last.name == parameter && self.ends_in_parameter());
        let own = last.and_then(|last| self.property_of(&last, attributes));
        let spelled = own.unwrap_or(spelled);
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
    pub(super) fn create_only_parents(&self, attributes: &AttributeMap) -> Vec<String> {
        let (api, create, item) = (self.subject.context.api, &self.create.path, &self.item.path);
        if stated_path::are_mixed(api, create, item) {
            let all = stated_path::counterparts(api, create, item).into_iter();
            let unmatched = all.filter_map(|(own, other)| other.is_none().then_some(own));
            return unmatched.collect();
        }
        if self.ends_in_parameter() {
            return self.beside_key(attributes);
        }
        if self.shares_owner() {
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

    fn ends_in_parameter(&self) -> bool {
        infer::key(&self.create.path).ends_with("{}")
    }

    /// The same for a path that ends in a parameter, which is the key unless something shows that it is not.
    fn beside_key(&self, attributes: &AttributeMap) -> Vec<String> {
        let (api, create, item) = (self.subject.context.api, &self.create.path, &self.item.path);
        let is_item = self.subject.proposal.form == Form::Item;
        let key = Slot::all(item).pop().filter(|_| is_item);
        let mut others = stated_path::counterparts(api, create, item);
        let (Some(key), Some(last), Some((_, meant))) =
            (key, Slot::all(create).pop(), others.pop())
        else {
            return Vec::new();
        };
        let has_key = others
            .iter()
            .any(|(_, meant)| meant.as_ref() == Some(&key.name));
        let is_argument = match meant {
            Some(meant) if meant != key.name => false,
            Some(_) => self.differs_from_key(&last, &key, attributes),
            None => {
                has_key
                    || self.is_of_other_object(&last, &key, attributes)
                    || self.differs_from_key(&last, &key, attributes)
            }
        };
        let of_item = infer::parameters(item);
        others
            .retain(|(own, meant)| meant.is_none() && (*own == key.name || !of_item.contains(own)));
        let parents = others.into_iter().map(|(own, _)| own);
        parents.chain(is_argument.then_some(last.name)).collect()
    }

    /// Whether the `last` parameter is the key of something else, as in `/lenses/sheet/{sheet_id}` and `/sheets/{id}`.
    fn is_of_other_object(&self, last: &Slot, key: &Slot, attributes: &AttributeMap) -> bool {
        let stated = stated_path::bound(self.create_entry(), self.create).remove(&last.name);
        if let Some(stated) = stated {
            let written = Slot {
                name: stated,
                ..last.clone()
            };
            return !self.is_own(&written, key) && written.names_object();
        }
        if self.is_own(last, key) || last.mentions(&key.noun) {
            return false;
        }
        let is_assigned = self.create.method == Method::Post
            && writes::is_opaque_id(&last.name)
            && writes::is_opaque_id(&key.name);
        let is_attribute = last
            .namesake()
            .is_some_and(|name| scalar(attributes, &name));
        last.names_object()
            || !last.is_specific() && !last.follows_verb() && (is_assigned || is_attribute)
    }

    /// Whether the `last` parameter has the place of the key, but another value: `{name}` or `{sheet_id}` for `{lens_id}`.
    fn differs_from_key(&self, last: &Slot, key: &Slot, attributes: &AttributeMap) -> bool {
        let as_written = |slot: &Slot, stated: Option<String>| Slot {
            name: stated.map_or(slot.name.clone(), |name| {
                self.before_rename(&name, attributes)
            }),
            ..slot.clone()
        };
        let stated = stated_path::bound(self.create_entry(), self.create).remove(&last.name);
        let (own, read) = (
            as_written(last, stated),
            as_written(key, self.stated(&key.name)),
        );
        if fold(&last.name) == fold(&key.name) && own.name == last.name
            || fold(&own.name) == fold(&read.name)
        {
            return false;
        }
        let mapped = self
            .subject
            .entry
            .and_then(|entry| entry.identity.id.as_ref());
        let of_key = match mapped.map(|id| &id.value) {
            Some(Id::Attributes(names)) => names.last().cloned(),
            _ => self.property_of(&read, attributes),
        };
        match self.property_of(&own, attributes).zip(of_key) {
            Some((own, of_key)) => own != of_key,
            None => {
                own.names_object() && writes::is_opaque_id(&own.name) && !self.is_own(&own, key)
            }
        }
    }

    /// Whether the name or the collection of `slot` is that of the object.
    fn is_own(&self, slot: &Slot, key: &Slot) -> bool {
        let proposal = self.subject.proposal;
        let nouns = [&key.noun, &key.owner(), &proposal.noun, &proposal.name];
        nouns.into_iter().any(|noun| slot.is_about(noun))
    }

    /// The attribute that a parameter is named after: `sheet_id` for `{sheetId}`, and a lens's `name` for `{lens_name}`.
    fn property_of(&self, slot: &Slot, attributes: &AttributeMap) -> Option<String> {
        let name = naming::attribute(&slot.name).ok()?;
        let key = Slot::all(&self.item.path).pop()?;
        let is_own = self.is_own(slot, &key) || slot.follows_verb();
        let bare = name
            .strip_prefix(&format!("{}_", key.noun))
            .unwrap_or(&name)
            .to_owned();
        let mut names = slot
            .is_specific()
            .then_some(name)
            .into_iter()
            .chain(is_own.then_some(bare));
        names.find(|name| scalar(attributes, name))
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
