//! Saves the values of a singleton that existed before the live test, and restores them through the provider.

use super::{Instance, Lifecycle};
use crate::body;
use crate::plan::import_id;
use crate::server::Object;
use tfsdk_conventions::collections::IntoMap;

impl Lifecycle<'_> {
    /// Imports the singleton, and saves its state in `self.original`. One that lies below a test object needs no
    /// saving.
    pub(super) async fn remember_original(&mut self, instance: &Instance) {
        let (server, resource) = (&self.context.server, &self.test_plan.resource);
        let read = Object::new("", resource, "").read;
        let parameters = read.iter().flat_map(|read| read.attributes());
        let parameters = parameters
            .filter_map(|name| {
                Some((
                    name.to_owned(),
                    body::text(body::get(&instance.config, name))?,
                ))
            })
            .into_map();
        let scope = self.fixture.scope(self.test_plan, instance);
        let Some(request) = read.and_then(|read| read.request(&parameters, &scope)) else {
            return;
        };
        if self.original.is_some() || server.is_own_path(&request.path) {
            return;
        }
        let address = format!("{}.original", self.test_plan.type_name);
        let found = server.send(&request).await;
        if found.is_ok_and(|one| one.is_success() && !body::is_empty(&one.body)) {
            let terraform = &mut self.fixture.terraform;
            let imported = terraform
                .import(&address, &import_id(resource, &instance.config))
                .await;
            self.original = Some(
                imported
                    .map(|()| terraform.attributes(&address))
                    .unwrap_or_default(),
            );
        }
    }

    /// Writes back every argument through the provider, which knows the requests that this needs. `Server::remove` then
    /// restores and verifies all other properties.
    pub(super) async fn restore_original(&mut self) {
        let Some(state) = self.original.clone() else {
            return;
        };
        let arguments: Vec<_> = self
            .test_plan
            .resource
            .attributes
            .iter()
            .filter(|(_, one)| one.presence.is_argument())
            .map(|(name, _)| name)
            .collect();
        let now = self.state();
        for name in arguments
            .iter()
            .filter(|name| now[name.as_str()] != state[name.as_str()])
        {
            body::set(&mut self.subject.config, name, state[name.as_str()].clone());
        }
        let _ = self
            .fixture
            .terraform
            .apply(&self.subject.address, &self.subject.config)
            .await;
        self.fixture.settle(&self.subject).await;
    }
}
