//! A provider with one resource type, its server, and the configurations to apply.

use fake_api::{Request, Response};
use serde_json::{Value as Json, json};

pub trait Api: Send {
    fn respond(&mut self, request: &Request) -> Response;

    /// The true values of the object, by the names of requests; null if there is none.
    fn object(&self) -> Json;

    /// Adds the values of other clients.
    fn intrude(&mut self);
}

/// A response that may mean that the object is gone.
#[derive(Clone)]
pub struct Probe {
    /// How a sheet names it.
    pub sign: &'static str,
    pub status: u16,
    /// With status 200, the properties that replace those of the true response.
    pub body: Json,
}

impl Probe {
    pub fn new(sign: &'static str, status: u16, body: Json) -> Self {
        Self { sign, status, body }
    }

    pub fn usual() -> Vec<Self> {
        let statuses = [("404", 404), ("410", 410), ("400", 400)];
        let body = json!({"message": "no such object"});
        Vec::from(statuses.map(|(sign, status)| Self::new(sign, status, body.clone())))
    }
}

pub struct Subject {
    pub name: &'static str,
    pub document: Json,
    /// The document from which the project's crate was first generated.
    pub locked_document: Option<Json>,
    pub mapping: Json,
    /// The provider block, without the endpoint.
    pub provider: Json,
    /// Each differs from the one before in as little as possible. The second sets every argument.
    pub configs: Vec<Json>,
    pub probes: Vec<Probe>,
    /// Whether a second create of one configuration meets the first object.
    pub is_named: bool,
    /// Inputs of its operations that the sheet must name.
    pub inputs: Vec<&'static str>,
    /// Edits of the first configuration, as merge patches, which are only validated.
    pub trials: Vec<Json>,
    /// Whether a data source of its name reads the object.
    pub has_data_source: bool,
    pub api: Box<dyn Api>,
}
