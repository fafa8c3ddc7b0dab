//! Lets the live test delete objects that it created with a wrong mapping: gives them the operations (*routes*) that
//! have since been found to work.

use super::{Object, Server, Stage};
use gen_model::model::{Provider, Resource};
use std::collections::BTreeMap;
use std::time::Duration;

impl Object {
    /// Whether both are read and deleted in the same way.
    pub fn has_routes_of(&self, other: &Self) -> bool {
        let routes = |one: &'_ Self| {
            (
                [&one.read, &one.list, &one.delete].map(Clone::clone),
                one.gone.clone(),
            )
        };
        routes(self) == routes(other)
            && (&self.soft_delete, &self.id_source) == (&other.soft_delete, &other.id_source)
    }

    /// Takes the routes of `resource`; `None` if they are the same, or it has another create.
    fn reroute(&mut self, resource: &Resource) -> Option<()> {
        let new = Self::new(&self.type_name, resource, &self.marker);
        // A searched object keeps its routes, but the search does not know the `gone` responses.
        if self.is_searched && self.gone != new.gone {
            self.gone = new.gone;
            return Some(());
        }
        let parents = new.create.matches(&self.creation.as_ref()?.request);
        let parents = parents.filter(|_| !self.has_routes_of(&new) && !self.is_searched)?;
        if (&new.read, &parents) != (&self.read, &self.parents) {
            self.ids.clear();
        }
        (self.create, self.read, self.list) = (new.create, new.read, new.list);
        (self.delete, self.writes, self.listed_keys) = (new.delete, new.writes, new.listed_keys);
        (self.gone, self.soft_delete, self.parents) = (new.gone, new.soft_delete, parents);
        self.id_source = new.id_source;
        Some(())
    }
}

impl Server {
    /// Records the operations that have worked for a type, and deletes the objects that earlier ones left behind.
    pub async fn learn_routes(&self, type_name: &str, resource: &Resource) {
        (self.state().working).insert(type_name.to_owned(), resource.clone());
        for index in self.own_remaining() {
            if self.reroute(index) {
                // An object that remains is tried again, and reported, at the end of the run.
                let _ = self.remove_by_its_routes(index, Duration::ZERO).await;
            }
        }
    }

    /// Gives the objects of a journal the constant headers of their operations, such as the API's version.
    pub fn restore_headers(&self, model: &Provider) {
        for object in &mut self.state().objects {
            let Some(resource) = model.resources.get(&object.type_name) else {
                continue;
            };
            let modelled = Object::new(&object.type_name, resource, &object.marker);
            for (own, route) in [
                (&mut object.read, &modelled.read),
                (&mut object.list, &modelled.list),
                (&mut object.delete, &modelled.delete),
            ] {
                // A search has sent the headers of the create.
                let route = route.as_ref().filter(|_| !object.is_searched);
                if let Some(own) = own {
                    own.restore_headers(route.unwrap_or(&modelled.create));
                }
            }
        }
    }

    pub fn working_resources(&self) -> BTreeMap<String, Resource> {
        self.state().working.clone()
    }

    pub(super) fn reroute(&self, index: usize) -> bool {
        let mut object = self.object(index);
        let resource = self.state().working.get(&object.type_name).cloned();
        let is_new = object.stage != Stage::Borrowed
            && resource.is_some_and(|one| object.reroute(&one).is_some());
        if is_new {
            self.update(index, |old| *old = object);
        }
        is_new
    }
}
