//! An API on the loopback interface whose answers a test decides, and the provider in front of it.

use crate::client::Limits;
use crate::declaration::{Endpoint, Provider, Resource, bearer};
use crate::resource::RestResourceType;
use crate::{Client, RestProvider};
use fake_api::FakeApi;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tfsdk::provider::{ConfigureRequest, Provider as _};
use tfsdk::resource::{CreateRequest, CreateResponse, ReadRequest, ReadResponse, ResourceType};
use tfsdk::resource::{DeleteRequest, DeleteResponse, UpdateRequest, UpdateResponse};
use tfsdk::{Context, Diagnostics, PrivateState, Value};

pub(crate) use fake_api::{Request as Call, Response as Answer};

pub(crate) fn answer(status: u16, body: impl Into<Vec<u8>>) -> Answer {
    Answer::raw(status, body)
}

pub(crate) struct Mock {
    pub address: String,
    api: FakeApi,
}

impl Mock {
    pub(crate) async fn start(respond: impl Fn(&Call) -> Answer + Send + 'static) -> Self {
        let api = FakeApi::with_log(move |request, _| respond(request));
        let address = api.url.clone();
        Self { address, api }
    }

    pub(crate) fn calls(&self) -> Vec<Call> {
        self.api.requests()
    }

    pub(crate) fn lines(&self) -> Vec<String> {
        self.calls().iter().map(Call::summary).collect()
    }
}

static PROVIDER: Provider = Provider::new(
    "kiosk",
    "1.2.3",
    Endpoint {
        default: "",
        environment: "TFSDK_REST_TEST_ENDPOINT",
    },
)
.authentication(&[bearer("token", "TFSDK_REST_TEST_TOKEN")])
.headers(&[("X-Fixed", "yes")]);

/// The client of a provider that is configured for the API at `address`.
pub(crate) async fn client(address: &str, token: Option<&str>) -> Arc<Client> {
    client_that_waits(address, token, Duration::from_secs(5)).await
}

/// The same, with its patience for one answer.
pub(crate) async fn client_that_waits(
    address: &str,
    token: Option<&str>,
    patience: Duration,
) -> Arc<Client> {
    let limits = Limits {
        pause: Duration::from_millis(5),
        longest_pause: Duration::from_millis(20),
        longest_asked: Duration::from_secs(2),
        grace: Duration::from_millis(600),
        request: patience,
        response_bytes: 8 << 20,
        ..Limits::default()
    };
    let config = Value::object([("endpoint", address.into()), ("token", token.into())]);
    let request = ConfigureRequest {
        context: &Context::default(),
        config: &config,
        terraform_version: "1.11.4",
    };
    let mut diagnostics = Diagnostics::new();
    let provider = RestProvider::new(&PROVIDER).with_limits(limits);
    let client = provider.configure(request, &mut diagnostics).await;
    assert!(!diagnostics.has_errors(), "{diagnostics:?}");
    client.unwrap()
}

/// A resource in front of an API, called as the framework would.
pub(crate) struct Front {
    pub resource: Box<dyn tfsdk::resource::Resource>,
    pub context: Context,
    pub declaration: &'static Resource,
    /// Of the last read. Terraform passes it to the next write.
    pub private: Mutex<PrivateState>,
}

impl Front {
    pub(crate) async fn new(declaration: &'static Resource, mock: &Mock) -> Self {
        let client = client(&mock.address, Some("s3cret-token")).await;
        Self {
            resource: RestResourceType::new(declaration).resource(Some(client)),
            context: Context::default(),
            declaration,
            private: Mutex::default(),
        }
    }

    /// An object with these attributes and null for the others.
    pub(crate) fn object(&self, given: &[(&str, Value)]) -> Value {
        let shown = self.declaration.attributes.iter().filter(|a| a.is_shown());
        Value::object(shown.map(|attribute| {
            let given = given.iter().find(|(name, _)| *name == attribute.name);
            (
                attribute.name,
                given.map_or(Value::Null, |(_, value)| value.clone()),
            )
        }))
    }

    /// `config` with what the API is to set unknown.
    pub(crate) fn plan(&self, config: &Value) -> Value {
        use crate::declaration::Presence::{Computed, OptionalComputed};
        let shown = self.declaration.attributes.iter().filter(|a| a.is_shown());
        Value::object(shown.map(|attribute| {
            let value = config.attribute(attribute.name).unwrap();
            let open = matches!(attribute.presence, Computed | OptionalComputed);
            let value = if attribute.write_only {
                Value::Null
            } else if open && value.is_null() {
                Value::unknown()
            } else {
                value.clone()
            };
            (attribute.name, value)
        }))
    }

    pub(crate) async fn create(&self, given: &[(&str, Value)]) -> CreateResponse {
        let config = self.object(given);
        let plan = self.plan(&config);
        let mut response = CreateResponse::default();
        let request = CreateRequest {
            context: &self.context,
            config: &config,
            plan: &plan,
            identity: &Value::Null,
        };
        self.resource.create(request, &mut response).await;
        response
    }

    pub(crate) async fn read(&self, prior: &Value) -> ReadResponse {
        let mut response = ReadResponse {
            state: Some(prior.clone()),
            ..ReadResponse::default()
        };
        let request = ReadRequest {
            context: &self.context,
            prior,
            identity: &Value::Null,
        };
        self.resource.read(request, &mut response).await;
        self.private.lock().unwrap().clone_from(&response.private);
        response
    }

    pub(crate) async fn update(
        &self,
        prior: &Value,
        given: &[(&str, Value)],
        plan: Value,
    ) -> UpdateResponse {
        let config = self.object(given);
        let mut response = UpdateResponse {
            state: prior.clone(),
            private: self.private.lock().unwrap().clone(),
            ..UpdateResponse::default()
        };
        let request = UpdateRequest {
            context: &self.context,
            config: &config,
            plan: &plan,
            prior,
            identity: &Value::Null,
        };
        self.resource.update(request, &mut response).await;
        response
    }

    pub(crate) async fn delete(&self, prior: &Value) -> Diagnostics {
        let mut response = DeleteResponse::default();
        let private = self.private.lock().unwrap().clone();
        let request = DeleteRequest {
            context: &self.context,
            prior,
            private: &private,
            identity: &Value::Null,
        };
        self.resource.delete(request, &mut response).await;
        response.diagnostics
    }
}

/// Nothing is said.
#[track_caller]
pub(crate) fn assert_silent(diagnostics: &Diagnostics) {
    assert_eq!(text(diagnostics), "");
}

/// All messages on lines of their own.
pub(crate) fn text(diagnostics: &Diagnostics) -> String {
    let lines = diagnostics
        .iter()
        .map(|d| format!("{}: {}", d.summary, d.detail));
    lines.collect::<Vec<_>>().join("\n")
}
