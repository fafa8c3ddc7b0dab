//! Gives secrets a write-only *twin*: `password_wo` and `password_wo_version` beside `password`.
//!
//! The wrapped resource sees an ordinary `password` in the configuration, the plan and the prior state, so it sends the
//! same requests for both spellings. The wrapper takes the value out of every result: the secret is *withheld*.
//!
//! The *holder* of a secret is the object that has these three arguments. A secret in a list has one for each element,
//! and each chooses its own spelling.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which declaration does the wrapped resource get? | `declaration` |
//! | Which schema does Terraform see, and how is a configuration validated? | `schema` |
//! | Where are the holders, and which prior one does a planned one continue? | `holders` |
//! | Which value was last sent? | `digests` |
//! | What does the wrapped resource see of one holder? | `change` |
//! | How are the values of one RPC converted? | `conversion` |
//! | What do the plan and the state get from the result? | `result` |
//! | How does each RPC use that? | `resource` |

mod change;
mod conversion;
mod declaration;
mod digests;
mod holders;
mod resource;
mod result;
mod schema;

pub(crate) use holders::add_unset_twins;

use crate::client::Client;
use crate::declaration::Resource as Declaration;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use tfsdk::identity::IdentitySchema;
use tfsdk::resource::{Resource, ResourceType};
use tfsdk::schema::Schema;

type Wrapped = Arc<dyn ResourceType<Client>>;
type Build = dyn Fn(&'static Declaration) -> Box<dyn ResourceType<Client>> + Send + Sync;

/// The wrapped resource types, one for each set of secrets whose twin is in use.
struct Variants {
    declaration: &'static Declaration,
    build: Box<Build>,
    built: Mutex<BTreeMap<Vec<&'static str>, Wrapped>>,
}

impl Variants {
    fn withholding(&self, secrets: &[&'static str]) -> Wrapped {
        let mut built = self.built.lock().unwrap_or_else(PoisonError::into_inner);
        let build = || (self.build)(declaration::withholding(self.declaration, secrets)).into();
        Arc::clone(built.entry(secrets.to_vec()).or_insert_with(build))
    }
}

pub(crate) struct WithTwinsType(Arc<Variants>);

impl WithTwinsType {
    /// `build` gives the resource type of a declaration, with its other wrappers.
    pub(crate) fn new(
        declaration: &'static Declaration,
        build: impl Fn(&'static Declaration) -> Box<dyn ResourceType<Client>> + Send + Sync + 'static,
    ) -> Self {
        Self(Arc::new(Variants {
            declaration,
            build: Box::new(build),
            built: Mutex::default(),
        }))
    }
}

impl ResourceType<Client> for WithTwinsType {
    fn type_name(&self) -> &str {
        self.0.declaration.type_name
    }

    fn can_rebuild_schema(&self) -> bool {
        true
    }

    fn schema(&self) -> Schema {
        let declared = self.0.withholding(&[]).schema();
        schema::with_twins(declared, self.0.declaration.binding.twins)
    }

    fn identity_schema(&self) -> Option<IdentitySchema> {
        (self.0.build)(self.0.declaration).identity_schema()
    }

    fn resource(&self, client: Option<Arc<Client>>) -> Box<dyn Resource> {
        Box::new(resource::WithTwins::new(Arc::clone(&self.0), client))
    }
}
