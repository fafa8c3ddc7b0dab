//! Builds the in-process provider that each live test starts, and its configuration.

use super::{Context, is_local};
use crate::hooks;
use gen_declared as declared;
use gen_model::model::{Authentication, Provider};
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::default_values::ignore_name;
use tfsdk_rest::RestProvider;

/// The pause between two polls of a server on this machine, in milliseconds.
const LOCAL_POLL: u64 = 100;

impl Context<'_> {
    /// The provider with only these resources and their data sources, so that its cost does not grow with the API.
    pub fn provider_for(&self, full_model: &Provider, types: &[&str]) -> Provider {
        let sources = types
            .iter()
            .filter_map(|name| full_model.data_sources.get(*name));
        let hook_owners = Vec::from_iter(sources.map(|source| &source.hooks_of));
        let resources = cloned_where(&full_model.resources, |name, one| {
            (types.contains(&name.as_str()) || hook_owners.contains(&name))
                && !declared::lacks_hooks(one)
        });
        let operations = resources.values().map(|one| &one.operations);
        let used: BTreeSet<_> = operations
            .flat_map(|all| all.read.iter().chain(&all.list).chain([&all.create]))
            .map(|one| &one.path)
            .collect();
        let data_sources = cloned_where(&full_model.data_sources, |_, one| {
            used.contains(&one.read.path)
                && (one.hooks_of.is_empty() || resources.contains_key(&one.hooks_of))
        });
        let mut model = Provider {
            resources,
            data_sources,
            ..without_types(full_model)
        };
        if is_local(&self.url) {
            let resources = model.resources.values_mut();
            for wait in resources.flat_map(|one| &mut one.waiting.waits) {
                wait.every.get_or_insert(LOCAL_POLL);
            }
        }
        model
    }

    /// Builds the provider, whose requests pass the ownership check of `server`, and its configuration block.
    pub fn provider(&self, model: &Provider) -> (RestProvider, Json) {
        self.server.prepare(model);
        // The test writes values in the model's shape, which the requests have too.
        let provider = RestProvider::new(hooks::declaration(&model.with_lists()));
        let first = self.first_provider.get_or_init(|| provider.clone());
        (
            provider
                .limited_with(first)
                .observed_by(hooks::observer(&self.server, model)),
            self.provider_block(model),
        )
    }

    /// The provider's configuration. Credentials come from the environment. Further hosts of the document are replaced
    /// by the tested host, unless their environment variable is set.
    fn provider_block(&self, model: &Provider) -> Json {
        let servers = model
            .servers
            .iter()
            .map(|(name, one)| (name, &one.environment, &one.default));
        let token_urls = model.authentication.iter().filter_map(|way| match way {
            Authentication::Granted(grant) => grant
                .address
                .as_ref()
                .map(|one| (&one.attribute, &one.environment, &grant.default_address)),
            _ => None,
        });
        let schemes = model.extensions.schemes.values();
        let issuers = schemes
            .filter_map(|scheme| scheme.discovery.as_ref())
            .map(|one| (&one.url.attribute, &one.url.environment, &one.default));
        let mut block = json!({"endpoint": self.options.url});
        for (name, variable, default) in servers.chain(token_urls).chain(issuers) {
            if let (None, Some((_, rest))) = (std::env::var_os(variable), default.split_once("://"))
            {
                let path = rest.find('/').map_or("", |start| &rest[start..]);
                block[name] = format!("{}{path}", self.url.origin().ascii_serialization()).into();
            }
        }
        // The other arguments in the overrides are for the mock, such as its credentials.
        let types = model.resources.keys();
        for address in types.flat_map(|name| model.extensions.defaulted(name)) {
            let name = ignore_name(address);
            if let Some(ignored) = self.options.overrides["provider"].get(&name) {
                block[name] = ignored.clone();
            }
        }
        block
    }
}

fn cloned_where<T: Clone>(
    all: &BTreeMap<String, T>,
    is_wanted: impl Fn(&String, &T) -> bool,
) -> BTreeMap<String, T> {
    let wanted = all.iter().filter(|(name, one)| is_wanted(name, one));
    wanted
        .map(|(name, one)| (name.clone(), one.clone()))
        .into_map()
}

/// The provider's own settings. A clone would copy every type of a large API first.
fn without_types(model: &Provider) -> Provider {
    Provider {
        name: model.name.clone(),
        registry: model.registry.clone(),
        version: model.version.clone(),
        title: model.title.clone(),
        description: model.description.clone(),
        endpoint: model.endpoint.clone(),
        variables: model.variables.clone(),
        parameters: model.parameters.clone(),
        servers: model.servers.clone(),
        authentication: model.authentication.clone(),
        signing: model.signing.clone(),
        connection: model.connection.clone(),
        extensions: model.extensions.clone(),
        headers: model.headers.clone(),
        pages: model.pages.clone(),
        custom: model.custom.clone(),
        resources: BTreeMap::new(),
        data_sources: BTreeMap::new(),
        actions: BTreeMap::new(),
        ephemeral: BTreeMap::new(),
        references: BTreeMap::new(),
        objects: BTreeMap::new(),
        candidates: BTreeMap::new(),
        skipped: Vec::new(),
        ..*model
    }
}
