//! Holds the live test's resource instances and their Terraform states, which may outlive the provider that made them.

use serde_json::Value as Json;
use std::collections::BTreeMap;

/// A resource instance of the test. Its marker is a unique text that goes into the object's values.
#[derive(Clone, Debug, Default)]
pub struct Instance {
    pub address: String,
    pub marker: String,
    pub config: Json,
}

/// The state of one resource address: that of the built-in harness, or the real program's state file.
#[derive(Clone, Default)]
pub struct State(pub Option<tfsdk_testing::Instance>, pub Option<String>);

/// How a referenced object came to be.
#[derive(Clone)]
pub struct Origin {
    /// The markers of the objects that it may refer to.
    pub needs: Vec<String>,
    /// Its first raw read; null if there was none.
    pub read: Json,
    /// Whether the tests of other types may use it.
    pub is_shareable: bool,
    /// The arguments that the test has updated since that read.
    pub updated: Vec<String>,
}

/// The referenced objects between two parts of a resource's test, or between two tests.
#[derive(Default)]
pub struct Kept {
    /// By marker.
    pub origins: BTreeMap<String, Origin>,
    /// In the order of their creation.
    pub objects: Vec<(Instance, State)>,
    pub parents: BTreeMap<String, Instance>,
}
