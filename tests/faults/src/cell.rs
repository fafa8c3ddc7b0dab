//! Runs one cell of the fault matrix: an apply during which the server fails, then an apply with a healthy server.

use crate::api::Api;
use crate::injector::Injector;
use crate::judge::{self, Verdict};
use crate::kind::{Fault, Moment, Operation};
use crate::listen::listen;
use crate::provider::PROVIDER;
use anyhow::{Context, Result, anyhow};
use serde_json::{Value as Json, json};
use std::sync::Arc;
use std::time::Duration;
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Core, Failure, Instance};
use tokio::runtime::Builder;

/// Which operation fails, how, and with what timing.
#[derive(Clone, Copy, Debug)]
pub struct Cell {
    pub operation: Operation,
    pub fault: Fault,
    pub moment: Moment,
}

#[derive(Debug)]
pub struct Run {
    /// `None` if the provider was killed.
    pub applied: Option<Result<(), Failure>>,
    pub state: Option<Instance>,
    /// The list that a data source returned.
    pub listed: Option<Json>,
}

/// The `name` in the configuration.
pub fn configured_name(operation: Operation) -> &'static str {
    match operation {
        Operation::Update | Operation::NamedUpdate | Operation::WaitChanged => "Green tea",
        _ => "Tea",
    }
}

impl Cell {
    /// Creates the prior object if one is needed, does both runs, and judges them.
    ///
    /// # Errors
    /// The harness itself fails.
    pub fn run(self) -> Result<Verdict> {
        let api = Arc::new(Api::default());
        let mut before = None;
        if self.operation.has_prior() {
            let made = in_own_runtime(run(self, Phase::Prepare, &api, None, None))??;
            before = made.state;
        }
        let injector = Injector::new(self.operation, self.fault, self.moment);
        let injector = Arc::new(injector);
        let first = run(self, Phase::Apply, &api, Some(&injector), before.clone());
        let first = in_own_runtime(first)??;
        let after_first = api.names();
        let second = run(self, Phase::Recover, &api, None, first.state.clone());
        let second = in_own_runtime(second)??;
        Ok(judge::judge(
            self,
            &first,
            &after_first,
            &second,
            &api.names(),
        ))
    }
}

/// The timeout of a run, generous for a busy machine.
const TIMEOUT: Duration = Duration::from_secs(300);

/// Runs `phase` on its own runtime, so that a killed provider's pending tasks end with it. The server shares its one
/// thread, so a busy machine delays both alike and cannot reorder their steps.
fn in_own_runtime<T>(work: impl Future<Output = T>) -> Result<T> {
    let runtime = Builder::new_current_thread().enable_all().build()?;
    let done = runtime.block_on(async { tokio::time::timeout(TIMEOUT, work).await });
    runtime.shutdown_background();
    done.context("a run does not come to its end")
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Prepare,
    Apply,
    Recover,
}

async fn run(
    cell: Cell,
    phase: Phase,
    api: &Arc<Api>,
    injector: Option<&Arc<Injector>>,
    state: Option<Instance>,
) -> Result<Run> {
    let endpoint = listen(api.clone(), injector.cloned()).await?;
    let wrong = |failure: Failure| anyhow!("{cell:?}: {failure}");
    let address = cell.operation.address();
    let service = tfsdk::serve::service(RestProvider::new(&PROVIDER));
    let mut core = Core::attach(service).await.map_err(wrong)?;
    let config = json!({"endpoint": endpoint.address, "ca_certificate": endpoint.authority});
    core.configure(config).await.map_err(wrong)?;
    core.set_state(address, state);
    let mut faults = core.faults();
    let mut listed = None;
    if let Some(injector) = injector {
        injector.begin();
    }
    let working = step(cell.operation, phase, &mut core, &mut listed);
    let applied = match (cell.moment, injector) {
        (Moment::Killed, Some(injector)) => {
            let killed = async {
                injector.triggered().await;
                tokio::time::sleep(Duration::from_millis(50)).await;
            };
            tokio::select! {
                biased;
                done = working => Some(done),
                () = killed => None,
            }
        }
        (Moment::Interrupted, Some(injector)) => {
            let stopping = async {
                injector.triggered().await;
                tokio::time::sleep(Duration::from_millis(50)).await;
                let _ = faults.strike(tfsdk_testing::Fault::Stop).await;
                injector.release();
                std::future::pending::<()>().await;
            };
            tokio::select! {
                biased;
                done = working => Some(done),
                () = stopping => None,
            }
        }
        _ => Some(working.await),
    };
    Ok(Run {
        applied,
        state: core.state(address).cloned(),
        listed,
    })
}

/// The Terraform commands of one run.
async fn step(
    operation: Operation,
    phase: Phase,
    core: &mut Core,
    listed: &mut Option<Json>,
) -> Result<(), Failure> {
    let address = operation.address();
    let config = |name: &str| json!({"name": name});
    if phase == Phase::Prepare {
        return core.apply(address, config("Tea")).await.map(|_| ());
    }
    match operation {
        Operation::Read if phase == Phase::Apply => core.refresh(address).await.map(|_| ()),
        deletion if deletion.is_deletion() => core.destroy(address).await,
        Operation::List => {
            let list = core.read_data_source("kiosk_drinks", json!({})).await?;
            *listed = Some(list["drinks"].clone());
            Ok(())
        }
        _ => {
            core.apply(address, config(configured_name(operation)))
                .await?;
            if phase == Phase::Apply {
                return Ok(());
            }
            let plan = core
                .plan(address, config(configured_name(operation)))
                .await?;
            match plan.action {
                tfsdk_testing::Action::NoOp => Ok(()),
                action => Err(Failure::Refused(format!("the plan is {action:?}"))),
            }
        }
    }
}
