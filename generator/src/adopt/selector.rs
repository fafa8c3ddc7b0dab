//! Applies the conditions of `gen import --where` to the objects of one type, with as few reads as it can.
//!
//! ```text
//! --where name=b     GET /pets -> [a, b, c, d]
//!
//! a   ruled out by the list, and read to see that lists and reads have the same `name`
//! b   read and selected
//! c   ruled out by the list, as is d
//! ```

use super::condition::{Conditions, Verdict};
use super::discover::Found;
use super::object;
use crate::model::{Provider, Resource};
use tfsdk::address::Address;
use tfsdk_testing::{Core, Failure, Value};

pub enum Choice {
    /// With the state that its import has stored.
    Selected(Value),
    Excluded(Verdict),
    /// A singleton that does not exist.
    Absent,
}

/// What the reads so far have shown about the values in the list.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ListedValues {
    Unconfirmed,
    Confirmed,
    /// The list abbreviates a value, or spells it differently.
    Different,
}

pub struct Selector<'a> {
    conditions: &'a Conditions,
    type_name: &'a str,
    resource: &'a Resource,
    whole_type: Option<String>,
    listed_values: ListedValues,
}

/// The model with a second type for each whose state hides entries that a condition needs: those of `default_labels` and
/// of `ignore_labels`. The second type has all entries that the server has.
pub fn with_whole_types(model: &Provider, conditions: &Conditions) -> Provider {
    let whole_types = model.resources.iter().filter_map(|(type_name, resource)| {
        Some((whole_type(model, conditions, type_name)?, resource.clone()))
    });
    let mut served = model.clone();
    served.resources.extend(whole_types);
    served
}

fn whole_type(model: &Provider, conditions: &Conditions, type_name: &str) -> Option<String> {
    let mut collections = model.extensions.defaulted(type_name);
    let is_needed = collections.any(|address| conditions.look_into(type_name, address));
    is_needed.then(|| format!("{type_name}_with_all_entries"))
}

impl<'a> Selector<'a> {
    pub fn new(model: &'a Provider, conditions: &'a Conditions, type_name: &'a str) -> Self {
        Self {
            conditions,
            type_name,
            resource: &model.resources[type_name],
            whole_type: whole_type(model, conditions, type_name),
            listed_values: ListedValues::Unconfirmed,
        }
    }

    pub async fn choose(&mut self, core: &mut Core, found: &Found) -> Result<Choice, Failure> {
        let listed = found.listed.as_ref();
        let exclusion = listed.and_then(|listed| self.conditions.exclusion(self.type_name, listed));
        if let (Some(verdict), ListedValues::Confirmed) = (exclusion, self.listed_values) {
            return Ok(Choice::Excluded(verdict));
        }
        let Some(whole) = self.read_whole(core, found).await? else {
            return Ok(Choice::Absent);
        };
        if listed.is_some_and(|listed| !self.conditions.confirm(self.type_name, listed, &whole)) {
            self.listed_values = ListedValues::Different;
        } else if exclusion.is_some() && self.listed_values == ListedValues::Unconfirmed {
            self.listed_values = ListedValues::Confirmed;
        }
        match self.conditions.verdict(self.type_name, &whole) {
            Verdict::Selected if self.whole_type.is_none() => Ok(Choice::Selected(whole)),
            Verdict::Selected => {
                let state = object::read(core, self.resource, found, &found.address).await?;
                Ok(state.map_or(Choice::Absent, Choice::Selected))
            }
            verdict => Ok(Choice::Excluded(verdict)),
        }
    }

    /// Imports the object with all values that the conditions need.
    async fn read_whole(&self, core: &mut Core, found: &Found) -> Result<Option<Value>, Failure> {
        let Some(whole_type) = &self.whole_type else {
            return object::read(core, self.resource, found, &found.address).await;
        };
        let address = Address::managed(whole_type, &found.name);
        let state = object::read(core, self.resource, found, &address).await;
        core.set_state(&address.to_string(), None);
        state
    }
}
