//! The provider: its configuration block, and its resource types, data sources and functions.

mod closing;
mod controls;
mod credentials;
mod default_values;
mod introduction;
pub(crate) mod serve;

use crate::action::RestActionType;
use crate::client::authentication::{Authenticator, Environment};
use crate::client::connection::{self, connections};
use crate::client::observe::Observer;
use crate::client::parameters::Parameters;
use crate::client::servers::Servers;
use crate::client::{Client, Limit, Limits, Settings};
use crate::data_source::RestDataSourceType;
use crate::declaration::{self, Custom};
use crate::ephemeral::RestEphemeralType;
use crate::failure::{Failure, Warning};
use crate::resource::list_resource::{self, ListedObjects};
use crate::resource::wrappers;
use crate::resource::wrappers::keyed_maps::DataSourceWithMapsType;
use async_trait::async_trait;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tfsdk::action::ActionType;
use tfsdk::data_source::DataSourceType;
use tfsdk::deferral::Deferred;
use tfsdk::ephemeral_resource::EphemeralResourceType;
use tfsdk::function::Function;
use tfsdk::list_resource::ListResourceType;
use tfsdk::provider::{ConfigureRequest, Provider, ValidateProviderRequest};
use tfsdk::resource::ResourceType;
use tfsdk::schema::{Attribute, AttributeKind, Block, Presence, Schema};
use tfsdk::{AttributePath, Diagnostics, Type, Value};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::control::{self, Control};

const INVALID_CONFIG: &str = "Invalid provider configuration";

/// A provider backed by a declaration.
#[derive(Clone, Debug)]
pub struct RestProvider {
    declaration: &'static declaration::Provider,
    limits: Limits,
    limit: Arc<Limit>,
    observer: Option<Arc<dyn Observer>>,
    configured: closing::Configured,
    listed_objects: ListedObjects,
}

impl RestProvider {
    /// The provider that `declaration` describes.
    pub fn new(declaration: &'static declaration::Provider) -> Self {
        let connection = declaration.connection.copied().unwrap_or_default();
        Self {
            declaration,
            limits: Limits::default(),
            limit: Arc::new(Limit::new(&connection)),
            observer: None,
            configured: Arc::default(),
            listed_objects: ListedObjects::Whole,
        }
    }

    /// The same provider, whose requests `observer` sees and may refuse.
    #[must_use]
    pub fn observed_by(mut self, observer: Arc<dyn Observer>) -> Self {
        self.observer = Some(observer);
        self
    }

    /// The same provider, whose requests count towards the `rate_limit` and `concurrency` of `other`.
    #[must_use]
    pub fn limited_with(mut self, other: &Self) -> Self {
        self.limit = other.limit.clone();
        self
    }

    /// The same provider, whose list resources read no object for the attributes that the list lacks.
    #[doc(hidden)]
    #[must_use]
    pub fn with_objects_as_listed(mut self) -> Self {
        self.listed_objects = ListedObjects::AsListed;
        self
    }

    #[cfg(test)]
    pub(crate) fn with_limits(mut self, limits: Limits) -> Self {
        self.limits = limits;
        self
    }

    /// The hand-written items of one category, such as resources.
    fn hand_written<T>(&self, of: impl Fn(&Custom) -> &'static [T]) -> &'static [T] {
        self.declaration.custom.map_or(&[], of)
    }

    /// `terraform` is Terraform's version.
    fn settings(&self, config: &Value, environment: Environment<'_>, terraform: &str) -> Settings {
        let declaration = self.declaration;
        let connection = declaration.connection.copied().unwrap_or_default();
        let mut limits = self.limits;
        if let Some(seconds) = connection.timeout {
            limits.request = Duration::from_secs(seconds.into());
        }
        limits.retry.most = connection.retries.unwrap_or(limits.retry.most);
        if !connection.retry_codes.is_empty() {
            limits.retry.codes = connection.retry_codes;
            limits.retry.has_default_codes = false;
        }
        let servers = Servers {
            declaration,
            config,
            environment,
        };
        Settings {
            endpoint: servers.endpoint(),
            servers: servers.others(),
            authenticator: Authenticator::new(declaration, config, environment),
            parameters: Parameters::new(declaration.parameters, config, environment),
            headers: introduction::headers(declaration, terraform),
            connections: connections(&connection, config, environment),
            user_agent: introduction::user_agent(declaration, terraform, environment),
            limits,
            retry_texts: Vec::new(),
            limit: self.limit.clone(),
        }
    }

    /// The attributes of the provider block that the declaration names.
    fn declared_attributes(&self) -> BTreeMap<Cow<'static, str>, Attribute> {
        let addresses = addresses(self.declaration).into_iter();
        let mut attributes: BTreeMap<_, _> = addresses
            .map(|(name, text)| (Cow::Borrowed(name), optional_text(text, Hidden::No)))
            .into_map();
        for (name, attribute) in credentials::attributes(self.declaration) {
            attributes.entry(Cow::Borrowed(name)).or_insert(attribute);
        }
        let connection = self.declaration.connection.copied().unwrap_or_default();
        for (name, attribute) in connection::attributes(&connection) {
            attributes.insert(Cow::Borrowed(name), attribute);
        }
        attributes
    }

    /// The built-in arguments (`max_retries` and so on) whose names the API does not use.
    fn controls(&self) -> Vec<Control> {
        let declared = self.declared_attributes();
        let mut resources = self.declaration.resources.iter();
        control::of_provider(resources.any(|one| one.binding.refreshes_from_list))
            .filter(|one| self.declaration.has_controls && !declared.contains_key(one.name))
            .collect()
    }

    /// Applies the user's controls to `settings`, and returns the failures of the invalid ones.
    fn control(
        &self,
        settings: &mut Settings,
        config: &Value,
        environment: Environment<'_>,
    ) -> Vec<Failure> {
        let controls = controls::Controls {
            offered: &self.controls(),
            provider: self.declaration.name,
            config,
            environment,
        };
        controls.apply(settings)
    }
}

#[cfg(test)]
mod tests;

fn optional_text(description: String, sensitive: Hidden) -> Attribute {
    let mut attribute = Attribute::new(AttributeKind::Type(Type::String), Presence::Optional);
    attribute.description = Cow::Owned(description);
    attribute.sensitive = sensitive == Hidden::Yes;
    attribute
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Hidden {
    Yes,
    No,
}

/// The attributes that say where the API is, with their descriptions.
fn addresses(declaration: &declaration::Provider) -> Vec<(&'static str, String)> {
    let by = |variable: &str| format!(" May be set by the environment variable `{variable}`.");
    let endpoint = declaration.endpoint;
    let mut text = "The base URL of the API.".to_owned();
    match endpoint.default {
        "" => {}
        path if path.starts_with('/') => {
            text.push_str(&format!(" `{path}` is appended if the URL has no path."));
        }
        default => text.push_str(&format!(" `{default}` by default.")),
    }
    text.push_str(&by(endpoint.environment));
    let mut addresses = vec![("endpoint", text)];
    for variable in declaration.variables {
        let mut text = match variable.doc {
            "" => format!("`{{{}}}` in the API's URL.", variable.attribute),
            doc => doc.to_owned(),
        };
        if !variable.values.is_empty() {
            text.push_str(&format!(" One of `{}`.", variable.values.join("`, `")));
        }
        if let Some(default) = variable.default.filter(|default| !default.is_empty()) {
            text.push_str(&format!(" `{default}` by default."));
        }
        text.push_str(&by(variable.environment));
        addresses.push((variable.attribute, text));
    }
    for parameter in declaration.parameters {
        let text = match parameter.doc {
            "" => format!(
                "The default value of `{}` for resources and data sources.",
                parameter.attribute
            ),
            doc => doc.to_owned(),
        };
        addresses.push((parameter.attribute, text + &by(parameter.environment)));
    }
    for server in declaration.servers {
        let what = match server.default.starts_with('/') {
            true => "The base URL for some operations, on the host of `endpoint`",
            false => "The base URL for some operations",
        };
        let text = format!("{what}. `{}` by default.", server.default);
        addresses.push((server.attribute, text + &by(server.environment)));
    }
    addresses
}

#[async_trait]
impl Provider for RestProvider {
    type Data = Client;

    fn type_name(&self) -> &str {
        self.declaration.name
    }

    fn version(&self) -> &str {
        self.declaration.version
    }

    fn schema(&self) -> Schema {
        let mut attributes = self.declared_attributes();
        for control in self.controls() {
            let attribute = controls::attribute(control, self.declaration.name);
            attributes.insert(Cow::Borrowed(control.name), attribute);
        }
        for (name, attribute) in default_values::attributes(self.declaration) {
            attributes.entry(name).or_insert(attribute);
        }
        Schema::new(Block {
            attributes,
            description: Cow::Borrowed(self.declaration.doc),
            ..Block::default()
        })
    }

    async fn validate(&self, request: ValidateProviderRequest<'_>) -> Diagnostics {
        let mut diagnostics = Diagnostics::new();
        let servers = Servers {
            declaration: self.declaration,
            config: request.config,
            environment: &|_| None,
        };
        for failure in servers.faults() {
            failure.report(INVALID_CONFIG, &mut diagnostics);
        }
        diagnostics
    }

    /// Defers while the configuration is unknown, if Terraform allows that. Otherwise requests fail, and say why.
    async fn deferral(&self, request: &ConfigureRequest<'_>) -> Option<Deferred> {
        let is_open = !request.config.is_wholly_known() && request.context.allows_deferral();
        is_open.then_some(Deferred::ProviderConfigUnknown)
    }

    async fn configure(
        &self,
        request: ConfigureRequest<'_>,
        diagnostics: &mut Diagnostics,
    ) -> Option<Arc<Client>> {
        let environment = |name: &str| std::env::var(name).ok();
        let mut settings = self.settings(request.config, &environment, request.terraform_version);
        for failure in self.control(&mut settings, request.config, &environment) {
            failure.report(INVALID_CONFIG, diagnostics);
        }
        // Also mask these secrets in what other code logs, such as the message of a panic.
        let secrets = settings.authenticator.secrets();
        let mut secrets = secrets;
        if let Ok(connections) = &settings.connections {
            secrets.extend(&connections.secrets);
            if let Some(name) = connections.unchecked {
                Warning::ProviderSetting.report_at(
                    AttributePath::root().attribute(name),
                    "TLS certificate verification is disabled",
                    format!(
                        "`{name}` is set, so anyone on the network path to the API can read and \
                         alter requests, including credentials. Configure the API's CA \
                         certificate instead."
                    ),
                    diagnostics,
                );
            }
        }
        for secret in secrets.spellings() {
            request.context.logger().add_secret(&secret);
        }
        // Report definite errors now. Requests report those that depend on unknown values.
        if request.config.is_wholly_known() {
            let endpoint = settings.endpoint.as_ref().err().cloned();
            let connections = settings.connections.as_ref().err().cloned();
            let credentials = &settings.authenticator;
            let credentials =
                (credentials.fault()).or_else(|| credentials.unsent(self.declaration, diagnostics));
            let failures = endpoint.into_iter().chain(credentials);
            for failure in failures.chain(connections) {
                failure.report(INVALID_CONFIG, diagnostics);
            }
        }
        if self.declaration.requires_credentials
            && !settings.has_credentials()
            && !diagnostics.has_errors()
        {
            Failure::new("This provider requires credentials, and none are configured.")
                .advise(&settings.credentials_advice())
                .report(INVALID_CONFIG, diagnostics);
        }
        if diagnostics.has_errors() {
            return None;
        }
        let mut client = Client::new(settings);
        client.provider = Some(self.declaration);
        client.default_values = default_values::configured(self.declaration, request.config);
        client.ignored_entries =
            default_values::ignored(self.declaration, request.config, &environment);
        let client = client.observed_by(self.observer.clone());
        if let Ok(mut configured) = self.configured.lock() {
            *configured = Arc::downgrade(&client);
        }
        Some(client)
    }

    fn resource_types(&self) -> Vec<Box<dyn ResourceType<Client>>> {
        let resources = self.declaration.resources.iter();
        resources
            .map(|resource| wrappers::resource_type(resource))
            .chain(
                self.hand_written(|custom| custom.resources)
                    .iter()
                    .map(|build| build()),
            )
            .collect()
    }

    fn list_resource_types(&self) -> Vec<Box<dyn ListResourceType<Client>>> {
        list_resource::types(self.declaration.resources, self.listed_objects)
    }

    fn data_source_types(&self) -> Vec<Box<dyn DataSourceType<Client>>> {
        let data_sources = self.declaration.data_sources.iter();
        data_sources
            .map(|data_source| {
                let plain = RestDataSourceType::new(data_source)
                    .with_further_reads(self.declaration.resources);
                let inner = Box::new(plain.with_controls_of(self.declaration));
                Box::new(DataSourceWithMapsType::new(inner, data_source)) as _
            })
            .chain(
                self.hand_written(|custom| custom.data_sources)
                    .iter()
                    .map(|build| build()),
            )
            .collect()
    }

    fn functions(&self) -> Vec<Box<dyn Function>> {
        let functions = self.hand_written(|custom| custom.functions).iter();
        functions.map(|build| build()).collect()
    }

    fn action_types(&self) -> Vec<Box<dyn ActionType<Client>>> {
        let actions = self.declaration.actions.iter();
        actions
            .map(|action| Box::new(RestActionType::new(action)) as _)
            .collect()
    }

    fn ephemeral_resource_types(&self) -> Vec<Box<dyn EphemeralResourceType<Client>>> {
        let all = self.declaration.ephemeral_resources.iter();
        all.map(|one| Box::new(RestEphemeralType::new(one)) as _)
            .collect()
    }
}
