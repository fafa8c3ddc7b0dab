//! Implements Terraform's RPCs for a managed resource (plan, create, read, update, delete, import). From the resource's
//! static declaration, Terraform's values and the private state, it decides which requests to send, and what the state
//! says afterwards. Start at `rpc`.
//!
//! [`RestResource`] holds what one RPC works with, and has only the accessors in this file. Everything else is a function
//! whose first parameter shows what it depends on:
//!
//! | First parameter | The function uses |
//! | --- | --- |
//! | `declaration` | only the static [`declaration::Resource`] |
//! | `resource` | also the client or the private state of the [`RestResource`] |
//! | `write`, `creation`, `written` | a request about to be sent, an accepted create, or an accepted create or update. Each has the resource |
//!
//! The *memory* is the part of the private state that records how the server rewrites values (see `convergence`). The
//! *exchange* sends the requests of one RPC, and its *ledger* lists the writes that were or may have been applied.
//!
//! # The RPCs
//!
//! | Question | Module |
//! | --- | --- |
//! | What does the provider register? | `resource_type` |
//! | How do blocks, derived attributes and provider defaults become declared attributes? | `wrappers` |
//! | Which steps does each RPC take? | `rpc` |
//! | What does that operation do? | `plan`, `create`, `read`, `update`, `delete`, `import` |
//! | What does `terraform query` list? | `list_resource` |
//! | Which requests would a lifecycle send? | `dry_run` |
//!
//! # What the RPCs share
//!
//! | Question | Module |
//! | --- | --- |
//! | Which values name an object, and which instance holds it? | `identity` |
//! | Is there an object with this id, or with these values? | `lookup` |
//! | Is the object really gone? | `absence` |
//! | Which operation carries a change, and how is one request sent and retried? | `write` |
//! | How are elements added and removed by one request each? | `members` |
//! | Which requests lead to a status such as `active`? | `switches` |
//! | Which elements of a shared collection are Terraform's? | `ownership` |
//! | What must a write send back, or leave out, so that it changes nothing else? | `preserve` |
//! | How does a write avoid overwriting another? | `concurrency` |
//! | When has a write taken effect? | `waiting` |
//! | Can one more request restore a value that the server has dropped? | `repair` |
//! | What has a write changed although the plan did not show it? | `side_effects` |
//! | What goes into the state, and how is an old state upgraded? | `state` |
//!
//! # Guarantees
//!
//! | Guarantee | Where |
//! | --- | --- |
//! | A create takes over no other object, and verifies its id | `create`, `identity::evidence` |
//! | An object leaves the state only on evidence that it is gone | `absence`, `lookup::in_list` |
//! | No task counts as succeeded without evidence, and an unfinished one is remembered | `waiting`, `waiting::saved` |
//! | A deleted object that is still readable is waited for | `waiting::lingering` |
//! | No delete hits the object of another instance | `identity::instances` |
//! | Every write is accepted, awaited and read back in the same way | `write::acceptance` |
//! | A request carries each planned change, or the plan or the apply says so | `write` |
//! | An update takes no value from the configuration that `ignore_changes` kept out of its plan | `convergence::ignored` |
//! | A value that only a failed or unechoed request had is sent again, or plans warn | `update::unconfirmed` |
//! | No write of a run undoes another to the same object | `concurrency::shared_object` |
//! | A write preserves unconfigured and unreadable values | `preserve::unmanaged` |
//! | No write is sent that may erase a secret or undo someone's change | `write::check`, `write::delayed` |
//! | Only a proven change replaces an object | `plan`, `plan::replacement`, `plan::headers` |
//! | A shared list never reports a change or an absence | `read::from_list` |
//! | A request that switches a value is sent only while the server has another | `switches` |
//! | A list is complete, or an error | `exchange::elements` |
//! | A removed argument is cleared by no value that the plan did not show | `convergence::removal` |
//! | A value derived from a changed argument is not sent back | `convergence::followers` |
//! | A value that is not proven equal stays a diff, or warns in every plan | `convergence::comparison` |
//! | The memory learns only about values that a write has sent | `update::verify` |
//! | A state from another branch is upgraded or refused | `state::other_history` |
//! | A repair or a retry overwrites no secret silently, and raises no lowered flag | `side_effects::resent_secrets`, `convergence::lowered` |
//! | A value that was not stored is sent again once, or reported | `state::settle`, `repair` |

mod absence;
mod concurrency;
mod create;
mod delete;
pub mod dry_run;
mod identity;
mod import;
pub(crate) mod list_resource;
mod lookup;
mod members;
mod ownership;
mod plan;
mod preserve;
mod read;
mod repair;
mod resource_type;
mod rpc;
mod side_effects;
mod state;
mod switches;
mod update;
mod waiting;
pub(crate) mod wrappers;
mod write;

pub(crate) use import::parse_template;
pub use resource_type::RestResourceType;
pub(crate) use state::upgrade::move_state;

use crate::client::Client;
use crate::convergence::Memory;
use crate::declaration;
use crate::exchange::siblings::Writing;
use crate::exchange::{Exchange, Shared};
use crate::failure::Failure;
use crate::hooks::{Known, Owner};
use crate::private_state::Private;
use std::sync::{Arc, Mutex, PoisonError, Weak};
use tfsdk::{Context, Diagnostics};

/// Plans, creates, reads, updates, deletes and imports the objects of a [`RestResourceType`].
#[derive(Clone, Debug)]
pub struct RestResource {
    declaration: &'static declaration::Resource,
    /// `None` until the provider is configured.
    client: Option<Arc<Client>>,
    /// Whether another provider may have written the state.
    has_predecessor: bool,
    /// The private state of the object in this RPC.
    private: Private,
    /// The running write, by which parallel writes of related objects wait for each other (see `concurrency::siblings`).
    writing: Arc<Mutex<Weak<Writing>>>,
    /// A task of this RPC whose outcome is unknown, where that is only a warning.
    unknown_outcome: Shared<Option<Failure>>,
    /// A task of this RPC that cannot be polled, so that only a read can show its outcome.
    unfollowed_task: Shared<Option<Failure>>,
    /// The object whose status this RPC has last judged.
    judged_object: Shared<Option<tfsdk::Value>>,
}

impl RestResource {
    fn new(declaration: &'static declaration::Resource, client: Option<Arc<Client>>) -> Self {
        Self {
            declaration,
            client,
            has_predecessor: false,
            private: Private::default(),
            writing: Arc::default(),
            unknown_outcome: Shared::default(),
            unfollowed_task: Shared::default(),
            judged_object: Shared::default(),
        }
    }

    fn client(&self) -> Result<&Client, Failure> {
        self.client.as_deref().ok_or_else(|| {
            Failure::new(
                "The provider is not configured, so it cannot send requests to the API. This is \
                 a bug in the provider; report it to the provider's maintainer.",
            )
        })
    }

    /// Starts the requests of one RPC. Hooks and expressions see the values in `known`, and its secrets are masked.
    fn exchange<'a>(
        &self,
        client: &'a Client,
        context: &'a Context,
        known: Known<'a>,
    ) -> Exchange<'a> {
        let (attributes, binding) = (self.declaration.attributes, self.declaration.binding);
        let (parameters, values) = (binding.path_parameters, known.values());
        let mut exchange = Exchange::new(client, context, attributes, parameters, &values);
        let operations = [
            &binding.read,
            &binding.update,
            &binding.delete,
            &binding.create,
        ];
        if let Some(addressing) = operations.into_iter().flatten().next() {
            let [config, plan, prior] = values;
            exchange = exchange.hiding_arguments(addressing, &[plan, config, prior]);
        }
        exchange
            .for_resource(self.declaration, self.private.clone())
            .among_siblings(self.writing().filter(|_| binding.element.is_none()))
            .with_hooks(Owner::Resource(self.declaration), known)
    }

    /// The memory that the last completed write has saved.
    fn memory(&self) -> Arc<Memory> {
        self.private.get().memory.clone()
    }

    /// The running write of this RPC. `None` outside a write, or if a declared lock keeps writes from overlapping.
    fn writing(&self) -> Option<Arc<Writing>> {
        let writing = self.writing.lock().unwrap_or_else(PoisonError::into_inner);
        writing.upgrade()
    }

    /// Reports the failure of a write or of its plan. The observer learns if it is a stop.
    fn report(&self, verb: &str, failure: Failure, diagnostics: &mut Diagnostics) {
        if let Some((client, stop)) = self.client.as_ref().zip(failure.stop()) {
            client.report_stop(self.declaration.type_name, stop);
        }
        failure.report(self.cannot(verb), diagnostics);
    }

    /// The summary of a diagnostic, such as `Cannot create kiosk_drink`.
    fn cannot(&self, verb: &str) -> String {
        format!("Cannot {verb} {}", self.declaration.type_name)
    }
}

#[cfg(test)]
mod tests;
