//! Reads the pages of a resource's list, and sends Terraform one result for each element.

use super::{ListedObjects, RestListResource};
use crate::client::parameters;
use crate::exchange::elements::{Elements, Found};
use crate::failure::{Failure, Warning};
use crate::hooks::Known;
use crate::resource::lookup::in_list::in_path;
use crate::wire::request::check_filters;
use async_trait::async_trait;
use tfsdk::Diagnostics;
use tfsdk::list_resource::{ListRequest, ListResource, ListResults};

#[async_trait]
impl ListResource for RestListResource {
    async fn list(&self, request: ListRequest<'_>, results: &mut ListResults) {
        if let Err(failure) = self.stream(request, results).await {
            let mut diagnostics = Diagnostics::new();
            failure.report(self.resource.cannot("list"), &mut diagnostics);
            let _ = results.report(diagnostics).await;
        }
    }
}

impl RestListResource {
    /// Sends a result for each element of the list, up to the request's limit.
    async fn stream(
        &self,
        request: ListRequest<'_>,
        results: &mut ListResults,
    ) -> Result<(), Failure> {
        let resource = &self.resource;
        let client = resource.client()?;
        check_filters(self.list, request.config)?;
        let mut config = request.config.clone();
        let declaration = resource.declaration;
        // A parent that the `list` block omits, such as `project`, comes from the provider block.
        let from = declaration.binding.from_provider;
        let is_needed = |name: &str| in_path(declaration, self.list).contains(&name);
        parameters::fill_needed(client, declaration.attributes, from, &mut config, is_needed)?;
        let request = ListRequest {
            config: &config,
            include_resource: request.include_resource && self.objects == ListedObjects::Whole,
            ..request
        };
        let known = Known::nothing().config(request.config);
        let exchange = resource.exchange(client, request.context, known);
        let mut elements = Elements::new(&exchange, self.list, request.config, None)?;
        let mut first_failure = None;
        let mut remaining = request.limit;
        while remaining != Some(0) {
            let element = match elements.next().await? {
                Found::Element(element) => element,
                Found::Gone(failure) => {
                    return Err(failure.advise(
                        "The collection was not found. Check the arguments of \
                        the `list` block.",
                    ));
                }
                Found::End => break,
            };
            let item = match self.item(&exchange, &request, &element).await {
                Ok(Some(item)) => item,
                Ok(None) => continue,
                // An error ends the list for Terraform, so it is reported after the valid elements.
                Err(failure) if !request.include_resource => {
                    first_failure.get_or_insert(failure);
                    continue;
                }
                // The error may come from the object's own read, and then recur for every further element.
                Err(failure) => return Err(failure),
            };
            if results.push(item).await.is_break() {
                return Ok(());
            }
            remaining = remaining.map(|remaining| remaining - 1);
        }
        // `unread` explains why part of the list could not be read.
        if let Some(unread) = elements.unread() {
            let mut diagnostics = Diagnostics::new();
            Warning::IncompleteRead.report("Incomplete list", unread, &mut diagnostics);
            let _ = results.report(diagnostics).await;
        }
        first_failure.map_or(Ok(()), Err)
    }
}
