//! Runs the provider developer's trait methods and enforces Terraform's rules on their responses. `proto6` decodes each
//! RPC and calls the module of that operation (`plan`, `create`, `read`...); nothing here knows protobuf.
//!
//! `plan` prepares the configuration with `unknown_elements`, `defaults` and `respell`. It runs `propose`, `replace`, the
//! provider's `modify_plan`, then `merge`, `dependencies` and `refinements` if that changed the plan, and last `check_plan`.
//!
//! Terraform plans again during the apply, when all values are known. That *final plan* must keep every known value of the
//! first, and must not turn an update into a replacement. So a plan promises only what holds whatever its unknown values become.
//!
//! A member is an attribute or a nested block. A fault is a response that breaks Terraform's rules.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which type does an RPC name, and is the provider configured? | `registry`, `unknown_config` |
//! | What happens after a panic or a timeout? | `guard`, `supervisor` |
//! | Is a configuration valid? | `validate` |
//! | What is planned? | `plan`, `unknown_elements`, `defaults`, `respell`, `propose`, `replace`, `merge`, `dependencies`, `refinements` |
//! | How is an object created, read, updated and deleted? | `create`, `read`, `update`, `delete` |
//! | How is an older or a foreign state adopted? | `upgrade`, `refit`, `move_state`, `import`, `generate_config` |
//! | How do the other kinds of types run? | `read_data_source`, `ephemeral`, `list`, `act`, `call_function`, `state_stores`, `chunks` |
//! | What does a new state pass through, such as semantic equality? | `stored`, `spelling`, `check_result` |
//! | Which other faults are found, and how are they reported? | `check_plan`, `echo`, `identity`, `deferral`, `faults` |
//! | Which elements of two lists or sets correspond? | `pairing`, `canonical` |
//! | How is a value walked, and masked for the data dump? | `tree`, `rebuild`, `trail`, `redact` |
//! | Which keys may no diagnostic show? | `secret_keys` |

pub(crate) mod act;
pub(crate) mod call_function;
mod canonical;
pub(crate) mod check_plan;
pub(crate) mod check_result;
pub(crate) mod chunks;
pub(crate) mod create;
mod defaults;
mod deferral;
pub(crate) mod delete;
mod dependencies;
mod echo;
pub(crate) mod ephemeral;
mod faults;
pub(crate) mod generate_config;
pub(crate) mod guard;
pub(crate) mod identity;
pub(crate) mod import;
pub(crate) mod list;
mod merge;
pub(crate) mod move_state;
mod pairing;
pub(crate) mod plan;
mod propose;
pub(crate) mod read;
pub(crate) mod read_data_source;
mod rebuild;
pub(crate) mod redact;
mod refinements;
mod refit;
pub(crate) mod registry;
mod replace;
mod respell;
pub(crate) mod secret_keys;
mod spelling;
pub(crate) mod state_stores;
mod stored;
mod supervisor;
mod trail;
mod tree;
mod unknown_config;
mod unknown_elements;
pub(crate) mod update;
pub(crate) mod upgrade;
pub(crate) mod validate;

#[cfg(test)]
mod tests;

use crate::resource::Resource;
use crate::schema::Schema;
use crate::schema::members::Members;
use crate::timeouts::{Limit, Operation};
use crate::{Context, Type, Value};
use identity::RequestIdentity;

/// The managed resource that an operation acts on.
#[derive(Clone, Copy)]
pub(crate) struct Target<'a> {
    /// The full resource type name, for messages.
    pub(crate) type_name: &'a str,
    pub(crate) schema: &'a Schema,
    /// The type of its values, built once with the schema.
    pub(crate) value_type: &'a Type,
    pub(crate) resource: &'a dyn Resource,
    pub(crate) context: &'a Context,
    pub(crate) identity: RequestIdentity<'a>,
}

impl<'a> Target<'a> {
    /// The same for an object that has no identity yet.
    fn without_identity(mut self) -> Self {
        self.identity.stored = &tree::NULL;
        self
    }

    /// The operation's timeout: from the `timeouts` in `values`, or else the resource's default.
    fn limit(&self, operation: Operation, values: &Value) -> Option<Limit> {
        let default = guard::timeout(self.type_name, || self.resource.time_limit(operation));
        Limit::of(default, operation, &self.schema.block, values)
    }

    fn members(&self) -> Members<'a> {
        Members::Block(&self.schema.block)
    }
}
