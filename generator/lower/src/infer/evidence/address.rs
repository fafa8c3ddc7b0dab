//! Finds the parameters that address one object, and checks that the create *yields* (takes or returns) their values.
//!
//! A key in the query or the body counts as a further path parameter, so the same rules choose the id in any API.

use super::fields::{self, Input, Object, is_same_key, own_key};
use crate::infer::{self, id_names, parameters, shared_parameters};
use crate::naming::fold;
use crate::openapi::{Api, Method, Operation};
use tfsdk_conventions::id;

/// A create, with the properties of its request (`taken`) and response (`returned`).
pub struct Producer<'a> {
    pub api: &'a Api,
    pub create: &'a Operation,
    pub noun: String,
    pub taken: Object,
    pub returned: Object,
}

/// The parameters that address an object: those of its item's path, then its keys.
#[derive(Clone, Debug)]
pub struct Address {
    path: String,
    pub parameters: Vec<String>,
    /// How many of the last `parameters` are sent in the query or the body.
    pub keys: usize,
}

impl<'a> Producer<'a> {
    pub fn new(api: &'a Api, create: &'a Operation, noun: &str) -> Self {
        Self {
            api,
            create,
            noun: noun.to_owned(),
            taken: Object::taken(api, create, noun),
            returned: Object::returned(api, create, noun),
        }
    }

    /// The name under which the create takes or returns `key`.
    pub fn yields(&self, key: &str) -> Option<&str> {
        let exact = self.taken.own.get(key).or(self.returned.own.get(key));
        exact
            .or_else(|| self.returned.key(key, &self.noun))
            .or_else(|| self.taken.key(key, &self.noun))
            .or_else(|| {
                self.returned
                    .own
                    .get("id")
                    .filter(|_| fold(key) == fold(&self.noun))
            })
    }

    pub fn takes(&self, key: &str) -> bool {
        self.taken.key(key, &self.noun).is_some()
    }

    /// The parameters of `item`'s path that the create's path does not have.
    pub fn open_parameters(&self, item: &Operation) -> Vec<String> {
        let shared = shared_parameters(&self.create.path, &item.path);
        let mut known = parameters(&self.create.path);
        let is_item = infer::key(&self.create.path).ends_with("{}");
        // The id does not exist yet, so a parameter of its name is a parent's.
        known.retain(|name| is_item || own_key(name, &self.noun).is_none());
        let unshared = parameters(&item.path).into_iter().skip(shared);
        unshared.filter(|name| !known.contains(name)).collect()
    }

    /// Whether the create yields a value for the last path parameter. A `name` property cannot fill an id parameter.
    pub fn fills(&self, parameter: &str) -> bool {
        let is_opaque =
            |name: &str| own_key(name, &self.noun).is_some_and(|kind| id::OPAQUE.contains(&kind));
        let names = id_names::candidates(parameter, &self.noun);
        let mut names = names
            .iter()
            .filter(|name| !is_opaque(parameter) || is_opaque(name));
        names.any(|name| self.yields(name).is_some())
    }

    /// Finds the parameters by which the operation `item` selects the created object. Optional inputs count as keys if
    /// `delete` has them too. The error names an input that the create does not yield.
    pub fn address(&self, item: &Operation, delete: Option<&Operation>) -> Result<Address, String> {
        let mut address = Address::in_path(item);
        let open = self.open_parameters(item);
        match open.split_last() {
            Some((_, parents)) => match parents.iter().find(|name| !self.takes(name)) {
                Some(unknown) => return Err(unknown.clone()),
                None => self.check_required(item)?,
            },
            None => {
                let keys = self.keys(item, delete)?;
                address.keys = keys.len();
                address.parameters.extend(keys);
            }
        }
        Ok(address)
    }

    /// Fails for a property that the body requires and the create does not yield.
    pub fn check_required(&self, operation: &Operation) -> Result<(), String> {
        let mut inputs = fields::inputs(self.api, operation).into_iter();
        let is_known = |one: &Input| {
            self.yields(&one.name).is_some()
                || one.key().is_some_and(|key| self.yields(&key).is_some())
        };
        let unknown = inputs.find(|one| one.is_required && !one.is_in_query && !is_known(one));
        unknown.map_or(Ok(()), |one| Err(one.name))
    }

    /// The keys in the query or the body of `item`, as the create names them, with the object's own key last.
    fn keys(&self, item: &Operation, delete: Option<&Operation>) -> Result<Vec<String>, String> {
        let mut inputs = fields::inputs(self.api, item);
        inputs.retain(|one| !self.is_scope(one));
        let is_known = |one: &Input| one.is_scalar && self.yields(&one.name).is_some();
        if let Some(unknown) = inputs.iter().find(|one| one.is_required && !is_known(one)) {
            return Err(unknown.name.clone());
        }
        let is_unknown_id =
            |one: &&Input| own_key(&one.name, &self.noun) == Some("id") && !is_known(one);
        let unknown_id = inputs
            .iter()
            .find(is_unknown_id)
            .map(|one| one.name.clone());
        inputs.retain(is_known);
        let response = Object::returned(self.api, item, &self.noun);
        // A `key` or `uid` that no response has may be a credential.
        let is_required_or_returned = |one: &Input| {
            one.is_required
                || [&self.returned, &response].iter().any(|object| {
                    object
                        .key(self.yields(&one.name).unwrap_or(&one.name), &self.noun)
                        .is_some()
                })
        };
        let delete_inputs = delete.map(|delete| fields::inputs(self.api, delete));
        // Without a read, the inputs that the delete repeats from the create together identify an association.
        let is_association = item.method != Method::Get
            && delete.is_none()
            && inputs
                .iter()
                .all(|one| self.taken.own.get(&one.name).is_some())
            && response.own.is_empty();
        let is_shared = |one: &Input| {
            let mut others = delete_inputs.iter().flatten();
            is_association || others.any(|other| is_same_key(&one.name, &other.name, &self.noun))
        };
        let object_key = inputs
            .iter()
            .filter(|one| is_required_or_returned(one))
            .filter_map(|one| Some((self.rank(one)?, one)));
        let is_taken = |one: &Input| self.taken.own.get(&one.name).is_some();
        let object_key = object_key
            .min_by_key(|(rank, one)| (!one.is_required, !is_shared(one), *rank, is_taken(one)));
        let object_key = object_key.map(|(_, one)| one);
        if let Some(id) = unknown_id.filter(|_| object_key.is_none()) {
            return Err(id);
        }
        // Beside the id, an optional name that responses have is another way to find the object.
        let is_alternative =
            |one: &Input| self.rank(one).is_some() && self.returned.own.get(&one.name).is_some();
        let parents = inputs.iter().filter(|one| {
            Some(*one) != object_key && (one.is_required || is_shared(one) && !is_alternative(one))
        });
        let keys = Vec::from_iter(parents.chain(object_key));
        // Only the last key can be assigned by the server, and one value cannot serve as two keys.
        let id = keys.last().and_then(|id| self.yields(&id.name));
        let is_unknown = |one: &Input| !self.takes(&one.name) || self.yields(&one.name) == id;
        if let Some(unknown) = keys.iter().rev().skip(1).find(|one| is_unknown(one)) {
            return Err(unknown.name.clone());
        }
        let names = keys.iter().filter_map(|one| self.yields(&one.name));
        Ok(names.map(str::to_owned).collect())
    }

    /// Whether `input` is a query parameter that the create has too, such as `?project=`, and so does not identify the
    /// object.
    fn is_scope(&self, input: &Input) -> bool {
        input.is_in_query
            && own_key(&input.name, &self.noun).is_none()
            && fields::in_query(self.create).get(&input.name).is_some()
    }

    /// How well `input` identifies the object itself; the best is 0.
    fn rank(&self, input: &Input) -> Option<u8> {
        match own_key(&input.name, &self.noun) {
            Some(kind) => Some(u8::from(!id::OPAQUE.contains(&kind))),
            None if fold(&input.name) == fold(&self.noun) && !self.takes(&input.name) => Some(0),
            None => (input.is_required && !self.takes(&input.name)).then_some(0),
        }
    }
}

impl Address {
    pub fn in_path(item: &Operation) -> Self {
        Self {
            path: item.path.clone(),
            parameters: parameters(&item.path),
            keys: 0,
        }
    }

    /// The parameters of this address that the path of `other` lacks. `None` if that path has a parameter that is
    /// neither in this address nor in the path of `create`.
    pub fn missing(
        &self,
        other: &Operation,
        create: &Operation,
        noun: &str,
    ) -> Option<Vec<String>> {
        let (of_other, of_create) = (parameters(&other.path), parameters(&create.path));
        let shared = shared_parameters(&self.path, &other.path);
        let mut missing = Vec::from_iter(self.parameters.iter().map(Some));
        for (at, name) in of_other.iter().enumerate() {
            let elsewhere = self.parameters.iter().position(|known| known == name);
            let covered = match (self.parameters.get(at), elsewhere) {
                (Some(known), _) if at < shared || known == name => at,
                (None, Some(elsewhere)) => elsewhere,
                (_, None) if of_create.contains(name) => continue,
                (Some(known), None) if is_same_key(known, name, noun) => at,
                _ => return None,
            };
            *missing.get_mut(covered)? = None;
        }
        Some(missing.into_iter().flatten().cloned().collect())
    }
}
