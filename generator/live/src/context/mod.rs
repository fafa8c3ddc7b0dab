//! Holds the state that all resource tests of one live run share (server, progress, log, adjusted sample values).

mod obstacles;
mod provider;
mod refusals;

pub use refusals::SHARED_BY;

use crate::draft::Addition;
use crate::instance::Kept;
use crate::log::{Event, Log, Observed};
use crate::options::{Effort, Options};
use crate::outcome::{Failure, KeptBy, Recorded, Step};
use crate::plan::{Adjustments, Changes, Learned, Memo, Planner, TestPlan};
use crate::server::{Journal, Object, Server, Store};
use crate::table::outputs::{RenewedMembers, WithChildren};
use gen_lower::report::Analysis;
use reqwest::Url;
use serde_json::Value as Json;
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;
use tfsdk_rest::RestProvider;
use tokio::io::AsyncWriteExt;
use tokio::net::TcpListener;
use tokio::signal::unix::{SignalKind, signal};

/// The lines that the report has for an argument that points back, by its type and path.
type CededLinks = BTreeMap<(String, String), Vec<Addition>>;

/// Takes the type's name, the step and its failure.
pub type OnFailure<'a> = &'a dyn Fn(&Context<'_>, &str, Step, &Failure);

/// No further object of a type is created once this many could not be deleted.
const MOST_ABANDONED: usize = 3;
/// The exit code of a process that a signal ended.
const INTERRUPTED: i32 = 130;
/// Signals within this time are one: `timeout` sends its signal to the process and to the group.
const REPEATED_SIGNAL: Duration = Duration::from_millis(500);

#[derive(Clone)]
pub struct Context<'a> {
    pub options: &'a Options,
    pub effort: Effort,
    pub server: Arc<Server>,
    /// The type that this worker tests.
    type_name: String,
    /// Its arguments whose samples other types have refused, each with the reason. They are fixed when the test starts, so
    /// that its lifecycles stay comparable.
    pub spared: BTreeMap<String, String>,
    pub refusals: Rc<RefCell<refusals::Refusals>>,
    /// By type name.
    obstacles: Rc<RefCell<BTreeMap<String, obstacles::Obstacle>>>,
    memo: Rc<Memo>,
    progress: &'a dyn Fn(&str),
    /// For the progress display: the current step, and the mapping line that is being tried.
    activity: Rc<RefCell<[String; 2]>>,
    /// The URL for samples that the server may call.
    pub sink: String,
    /// Each worker has its own.
    pub kept: Rc<RefCell<Kept>>,
    /// The arguments whose subsets the screening of this worker's type has applied, if one of those has failed.
    pub failed_subsets_of: Rc<RefCell<BTreeSet<String>>>,
    /// The secrets of that type which the server has kept in an update without their values.
    pub kept_secrets: Rc<RefCell<BTreeMap<String, KeptBy>>>,
    /// The lists of that type to which an update has added an element, each with the members that the server then renews.
    pub renewed_members: Rc<RefCell<BTreeMap<String, RenewedMembers>>>,
    /// By the parent's type. All workers share it.
    pub with_children: Rc<RefCell<BTreeMap<String, WithChildren>>>,
    /// How many writes of that type have ended in a server error each time that they were repeated.
    pub writes_in_vain: Rc<Cell<usize>>,
    /// Gets each failure of the user's own mapping when it happens.
    pub on_failure: Option<OnFailure<'a>>,
    pub ceded_links: Rc<RefCell<CededLinks>>,
    /// The referenced objects that finished tests have left for later ones.
    pub spare: Rc<RefCell<Vec<Kept>>>,
    url: Url,
    /// The types that the user agreed to create.
    pub confirmed: Rc<BTreeSet<String>>,
    /// By type name.
    pub recorded: Rc<BTreeMap<String, Recorded>>,
    /// See [`Learned::objects`].
    pub looked_up: Rc<RefCell<BTreeMap<(String, String), Json>>>,
    /// Types whose objects stay `pending`, or the like, when the server has finished.
    pub pending: Rc<RefCell<BTreeSet<String>>>,
    /// The types and steps whose wait has timed out before.
    timed_out: Rc<RefCell<BTreeSet<(String, Step)>>>,
    /// The values that each object was sent, to find the one that made it undeletable.
    pub changes: Rc<RefCell<Changes>>,
    /// Kept only if the log is to be saved.
    events: Rc<RefCell<Vec<Event>>>,
    /// How many markers have been issued.
    markers: Rc<Cell<usize>>,
    /// The journal indexes of the objects that could not be deleted.
    abandoned: Rc<RefCell<BTreeSet<usize>>>,
    adjustments: Rc<RefCell<BTreeMap<String, Adjustments>>>,
    /// Its rate and concurrency limits count the requests of all providers.
    first_provider: Rc<OnceCell<RestProvider>>,
}

impl<'a> Context<'a> {
    /// Starts a run: sets up the guarded `server`, the signal handler and, for a local API, a listener for its
    /// callbacks.
    pub async fn start(
        options: &'a Options,
        journal: Journal,
        store: Store,
        progress: &'a dyn Fn(&str),
        confirmed: BTreeSet<String>,
    ) -> Result<Self, String> {
        let url = Url::parse(&options.url).map_err(|error| error.to_string())?;
        let server = Server::new(journal, options.most_requests, store);
        stop_on_signal(server.clone())
            .map_err(|error| format!("signals cannot be handled: {error}"))?;
        let sink = match is_local(&url) {
            true => start_sink()
                .await
                .map_err(|error| format!("no loopback port is free: {error}"))?,
            false => format!("https://{}.invalid", server.token),
        };
        Ok(Self {
            options,
            effort: Effort::default(),
            server,
            type_name: String::new(),
            spared: BTreeMap::new(),
            refusals: Rc::default(),
            obstacles: Rc::default(),
            memo: Rc::default(),
            spare: Rc::default(),
            progress,
            activity: Rc::default(),
            kept: Rc::default(),
            sink,
            failed_subsets_of: Rc::default(),
            kept_secrets: Rc::default(),
            renewed_members: Rc::default(),
            with_children: Rc::default(),
            writes_in_vain: Rc::default(),
            on_failure: None,
            ceded_links: Rc::default(),
            url,
            confirmed: Rc::new(confirmed),
            pending: Rc::default(),
            recorded: Rc::default(),
            looked_up: Rc::default(),
            timed_out: Rc::default(),
            changes: Rc::default(),
            events: Rc::default(),
            markers: Rc::default(),
            abandoned: Rc::default(),
            adjustments: Rc::default(),
            first_provider: Rc::default(),
        })
    }

    /// The context of one more test, which may run concurrently with the others.
    pub fn worker(&self, analysis: &Analysis, type_name: &str) -> Self {
        let test_plan = self.planner(analysis).test_plan(type_name);
        let spared = test_plan.map(|test_plan| {
            self.refusals
                .borrow()
                .spared(&test_plan, self.recorded.get(type_name))
        });
        Self {
            type_name: type_name.to_owned(),
            spared: spared.unwrap_or_default(),
            server: self.server.new_worker(),
            activity: Rc::default(),
            writes_in_vain: Rc::default(),
            failed_subsets_of: Rc::default(),
            kept_secrets: Rc::default(),
            renewed_members: Rc::default(),
            kept: Rc::default(),
            ..self.clone()
        }
    }

    pub fn report(&self, step: String) {
        self.activity.borrow_mut()[0] = step;
        self.show_progress("");
    }

    pub fn set_purpose(&self, purpose: &str) {
        purpose.clone_into(&mut self.activity.borrow_mut()[1]);
    }

    /// Reports the current step each second, with the read request that is being polled, if any.
    pub async fn report_waits(&self) -> std::convert::Infallible {
        let mut earlier = None;
        loop {
            tokio::time::sleep(Duration::from_secs(1)).await;
            // A step may repeat a read without waiting.
            let now = self.server.polled();
            let polled = std::mem::replace(&mut earlier, now.clone())
                .filter(|one| Some(one) == now.as_ref());

            self.show_progress(
                &polled
                    .map(|line| {
                        format!(
                            "waiting for {line} (`--timeout` is {:?})",
                            self.options.timeout
                        )
                    })
                    .unwrap_or_default(),
            );
        }
    }

    fn show_progress(&self, wait: &str) {
        let [step, purpose] = &*self.activity.borrow();
        let stop = self.server.stopped().map_or(
            "",
            |_| "stopping (a second Ctrl-C leaves the objects for `--cleanup`)",
        );
        let masked = |text: &str| match text {
            "" => String::new(),
            text => self.server.mask(text),
        };
        let (wait, purpose) = (masked(wait), masked(purpose));
        let parts = [step, &*wait, &*purpose, stop]
            .into_iter()
            .filter(|one| !one.is_empty());
        if !step.is_empty() {
            (self.progress)(&Vec::from_iter(parts).join(", "));
        }
    }

    pub fn planner<'p>(&'p self, analysis: &'p Analysis) -> Planner<'p> {
        let mut planner = self.options.planner(analysis);
        planner.memo = self.memo.clone();
        planner
    }

    /// The test plans of the resource and of all that it needs, parents first.
    ///
    /// # Errors
    /// Why it cannot be tested.
    pub fn test_plans(
        &self,
        analysis: &Analysis,
        type_name: &str,
    ) -> Result<Vec<TestPlan>, String> {
        let mut planner = self.planner(analysis);
        planner.learned = self.learned();
        let test_plans = planner.with_parents(type_name)?;
        match test_plans
            .iter()
            .find(|one| !self.confirmed.contains(&one.type_name))
        {
            Some(other) => Err(format!(
                "it now needs `{}`, which was not confirmed; run the test again",
                other.type_name
            )),
            None => Ok(test_plans),
        }
    }

    fn learned(&self) -> Learned {
        let adjustments = self.adjustments.borrow();
        let demanded = adjustments
            .iter()
            .flat_map(|(name, one)| one.added.iter().map(|path| (name.clone(), path.clone())));
        Learned {
            objects: self.looked_up.borrow().clone(),
            demanded: demanded.collect(),
        }
    }

    /// Adds an observation to the run's log, if that is kept.
    pub fn add_to_log(&self, type_name: &str, observed: impl FnOnce() -> Observed) {
        let event = || Event {
            resource: type_name.to_owned(),
            observed: observed(),
        };
        self.events
            .borrow_mut()
            .extend(self.options.keeps_log.then(event));
    }

    /// The text of the run's log, with a pseudonym for each secret, if it is kept.
    pub fn log(&self) -> Option<String> {
        let log = Log::new(self.server.token.clone(), self.events.borrow().clone());
        let value = serde_json::to_value(self.options.keeps_log.then_some(log)?).ok()?;
        Some(format!("{:#}\n", self.server.pseudonymise(value)))
    }

    /// A new marker, which identifies one test object: the run's token and three letters that count its objects.
    pub fn next_marker(&self) -> String {
        let number = self.markers.replace(self.markers.get() + 1);
        let letters = [26 * 26, 26, 1].map(|unit| char::from(b'a' + (number / unit % 26) as u8));
        self.server.token.chars().chain(letters).collect()
    }

    pub fn adjustments(&self, type_name: &str) -> Adjustments {
        self.adjustments
            .borrow()
            .get(type_name)
            .cloned()
            .unwrap_or_default()
    }

    pub fn readjust(&self, type_name: &str, change: impl FnOnce(&mut Adjustments)) {
        change(
            self.adjustments
                .borrow_mut()
                .entry(type_name.to_owned())
                .or_default(),
        );
    }

    pub fn adjust(&self, type_name: &str, adjustments: Adjustments) {
        self.adjustments
            .borrow_mut()
            .insert(type_name.to_owned(), adjustments);
    }

    /// How long the step waits for the server: `usual`, or a tenth after a timeout, which each retry would repeat.
    pub fn wait_limit(&self, type_name: &str, step: Step, usual: Duration) -> Duration {
        match self
            .timed_out
            .borrow()
            .contains(&(type_name.to_owned(), step))
        {
            true => usual / 10,
            false => usual,
        }
    }

    pub fn note_timeout(&self, type_name: &str, step: Step) {
        self.timed_out
            .borrow_mut()
            .insert((type_name.to_owned(), step));
    }

    pub fn abandon(&self, index: usize) {
        self.abandoned.borrow_mut().insert(index);
    }

    /// The objects that could not be deleted and still exist.
    fn stuck(&self) -> Vec<Object> {
        let abandoned = self.abandoned.borrow();
        let objects = abandoned.iter().map(|index| self.server.object(*index));
        objects.filter(Object::is_alive).collect()
    }

    /// Whether few enough objects of the type are stuck on the server to risk another.
    pub fn may_create(&self, type_name: &str) -> bool {
        self.stuck_count(type_name) < MOST_ABANDONED
    }

    pub fn stuck_count(&self, type_name: &str) -> usize {
        self.stuck()
            .iter()
            .filter(|one| one.type_name == type_name)
            .count()
    }

    /// The arguments of the type whose values may have made an object undeletable, and those that are spared.
    pub fn withheld_arguments(&self, type_name: &str) -> BTreeSet<String> {
        // No value is to blame for an object that no operation deletes.
        let stuck = self.stuck().into_iter().filter(|one| one.delete.is_some());
        let stuck = Vec::from_iter(stuck.map(|one| (one.type_name, one.marker)));
        let mut withheld = self.changes.borrow().suspects(type_name, &stuck);
        if type_name == self.type_name {
            withheld.extend(self.spared.keys().cloned());
        }
        withheld
    }
}

fn is_local(url: &Url) -> bool {
    let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']);
    host == "localhost"
        || host
            .parse::<std::net::IpAddr>()
            .is_ok_and(|address| address.is_loopback())
}

/// A loopback URL that accepts any request, such as a webhook's.
async fn start_sink() -> std::io::Result<String> {
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let url = format!("http://{}", listener.local_addr()?);
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            tokio::spawn(async move {
                let _ = stream.readable().await;
                let _ = stream
                    .write_all(b"HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n")
                    .await;
                let _ = tokio::io::copy(&mut stream, &mut tokio::io::sink()).await;
            });
        }
    });
    Ok(url)
}

/// The first signal lets the run clean up. The second ends it, and leaves the journal.
fn stop_on_signal(server: Arc<Server>) -> std::io::Result<()> {
    let (mut interrupt, mut terminate) = (
        signal(SignalKind::interrupt())?,
        signal(SignalKind::terminate())?,
    );
    tokio::spawn(async move {
        let mut first = None;
        loop {
            tokio::select! {
                _ = interrupt.recv() => {}
                _ = terminate.recv() => {}
            }
            server.stop("it was interrupted; run it again for a complete result");
            if first.get_or_insert_with(std::time::Instant::now).elapsed() > REPEATED_SIGNAL {
                std::process::exit(INTERRUPTED);
            }
        }
    });
    Ok(())
}
