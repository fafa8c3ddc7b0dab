//! Spares the test the pages of a long list, by the list's own filters. The cost of a type then does not grow with the
//! objects of others.
//!
//! ```text
//! GET /pets?name=tf-acc-xqzaaa   has the test object, so the filter works
//! GET /pets?name=tf-acc-xqzaab   is empty, so no object has that name
//! ```
//!
//! A filter proves an absence only after it has once found an object of the type.

use super::{Object, Parameters, Server};
use crate::body;
use crate::plan::renamed;
use gen_model::model::Operation;
use serde_json::Value as Json;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_rest::observe::{HttpRequest, HttpResponse};

/// The query parameters of `list`, by the attribute that each takes.
pub(super) fn of(list: &Operation) -> Parameters {
    let query = list.query.iter();
    query
        .filter_map(|(parameter, argument)| {
            Some((argument.attribute()?.clone(), parameter.clone()))
        })
        .into_map()
}

impl Object {
    /// The query parameter that selects it by its unique name, and that name.
    pub fn name_filter(&self) -> Option<(&str, &str)> {
        let (attribute, name) = self.name.as_ref().filter(|_| !self.is_searched)?;
        Some((self.filters.get(attribute)?.as_str(), name.as_str()))
    }

    /// How many objects were listed before its create, if the list is long.
    pub fn long_list(&self) -> Option<usize> {
        let census = self.existing_objects.as_ref()?;
        census.is_long.then(|| census.len())
    }
}

impl Server {
    /// Like [`Self::list`], for a caller that looks only for the object itself.
    pub async fn list_for(&self, object: &Object) -> Option<(Vec<Json>, bool)> {
        // An update may have removed the name.
        let may_lack_name = object.history.accepted.is_some();
        match self.list_namesakes(object).await {
            Some(namesakes) if !namesakes.is_empty() => Some((namesakes, false)),
            Some(none) if !may_lack_name => Some((none, true)),
            _ => self.list(object).await,
        }
    }

    /// The objects of a long list that have the object's name, or the name after its rename. `None` if the list is short,
    /// or the filter is missing or unproven.
    pub async fn list_namesakes(&self, object: &Object) -> Option<Vec<Json>> {
        object.long_list()?;
        let (parameter, first) = object.name_filter()?;
        let second = first
            .replace(&object.marker, &renamed(&object.marker))
            .replace(
                &object.marker.to_uppercase(),
                &renamed(&object.marker).to_uppercase(),
            );
        let second = (!object.history.renames.is_empty()).then_some(second.as_str());
        let mut namesakes = Vec::new();
        for name in [first].into_iter().chain(second) {
            let elements = self
                .list_with(object, Some((parameter, name)), 1)
                .await?
                .elements;
            // The server ignores the filter.
            if !elements
                .iter()
                .all(|one| body::mentions(one, &object.marker))
            {
                return None;
            }
            namesakes.extend(elements);
        }
        let mut state = self.state();
        if !namesakes.is_empty() {
            state.working_filters.insert(object.type_name.clone());
        }
        state
            .working_filters
            .contains(&object.type_name)
            .then_some(namesakes)
    }

    /// Before the provider believes a 404, it looks for the object on every page of the list. Until [`Self::widen_list`], it
    /// gets the server's page for the object's `name` in place of a long list.
    pub async fn narrow_list(&self, object: &Object, name: &str) -> Option<()> {
        object.long_list()?;
        let (parameter, _) = object.name_filter()?;
        let is_proven = self.state().working_filters.contains(&object.type_name);
        is_proven.then_some(())?;
        self.forget_reads();
        self.list_with(object, Some((parameter, name)), 1).await?;
        let mut worker = self.worker();
        worker.narrowed_list = Some((object.list.clone()?, worker.repeats.latest_response()?));
        Some(())
    }

    pub fn widen_list(&self) {
        self.worker().narrowed_list = None;
    }

    pub(super) fn narrowed_response(&self, request: &HttpRequest) -> Option<HttpResponse> {
        let (list, page) = self.worker().narrowed_list.clone()?;
        list.matches(request).map(|_| page)
    }

    /// The first page of the objects of a long list that have the flag set. `None` unless the list has that filter.
    pub async fn list_flagged(&self, object: &Object, flag: &str) -> Option<Vec<Json>> {
        object.long_list()?;
        let filter = (object.filters.get(flag)?.as_str(), "true");
        Some(self.list_with(object, Some(filter), 1).await?.elements)
    }
}
