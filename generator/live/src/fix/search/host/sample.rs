//! Makes the sample for a search's create: the request that the provider would send for a test configuration.
//!
//! ```text
//! configuration   {zone_id: 3, name: "tf-acc-xqza"}
//! request         POST /zones/3/records {"name": "tf-acc-xqza"}
//! sample          {path: {zone: "3"}, body: {name: "tf-acc-xqza"}}
//! ```

use super::Host;
use crate::body;
use crate::server::decoded;
use gen_search::{BODY, PATH, QUERY, Sample};
use serde_json::{Value as Json, json};
use tfsdk_rest::observe::HttpRequest;

impl Host<'_> {
    /// The sample for the latest instance. If there is none, the reason is kept for the report.
    pub(super) async fn next_sample(&mut self) -> Option<Sample> {
        match self.configure().await {
            Ok(sample) => Some(sample),
            Err(why) => {
                self.obstacle = Some(why);
                None
            }
        }
    }

    async fn configure(&mut self) -> Result<Sample, String> {
        let test_plan = self.fixture.test_plan;
        let mut instance = self.instances.pop().unwrap_or_default();
        let configured = self.fixture.configure(test_plan, &mut instance).await;
        // The instance is kept even after a failure, so that `finish` deletes what was created for it.
        self.instances.push(instance.clone());
        configured.map_err(|failure| failure.message)?;
        // Such a create may register a peer or a backend, which could break the server.
        if self.has_made_up_address(&instance.config) && self.is_assumed && !test_plan.is_named {
            let name = self.fixture.analysis.short(&test_plan.type_name);
            return Err(format!(
                "it needs an address that the server may call, so it is tried only when you name `{name}` on the command line"
            ));
        }
        test_plan.add_provider_values(&self.fixture.analysis.model, &mut instance.config);
        let request = test_plan.codec().create(&instance.config.to_string())?;
        let parts = self.parts_of(&request);
        self.create_headers = request.headers;
        Ok(Sample {
            marker: instance.marker,
            request: parts,
        })
    }

    /// Whether the configuration has a sample URL or host name.
    fn has_made_up_address(&self, config: &Json) -> bool {
        body::mentions(config, &self.fixture.context.sink) || body::mentions(config, ".invalid")
    }

    /// The create's body, path parameters and query, under the document's names.
    fn parts_of(&self, create: &HttpRequest) -> Json {
        let body: Json = serde_json::from_slice(&create.body).unwrap_or_default();
        let mut parts = json!({BODY: body});
        let documented = self.base.get(&self.family.create.path);
        for (name, value) in documented.matches_path(&create.path).unwrap_or_default() {
            parts[PATH][name] = value.into();
        }
        for (name, value) in &create.query {
            parts[QUERY][decoded(name)] = decoded(value).into();
        }
        parts
    }
}
