//! `gen preview`: serves the provider from the document and the mapping, without compiling it.

use super::arguments::{Format, InputArguments};
use super::install::HOSTS;
use super::{DONE, WRONG, input, report, watch};
use crate::declared;
use crate::files::Problem;
use crate::model::Provider;
use serde_json::{Value as Json, json};
use std::fs::Permissions;
use std::io;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use tfplugin6::handler::{self, Handler};
use tfsdk::log::Logger;
use tfsdk_beside::{Beside, Log, OldProvider};
use tfsdk_rest::RestProvider;
use tokio::net::UnixListener;
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::Mutex;

const EXAMPLES: &str = "\
The provider runs in this process, so its environment variables must be set here.

Examples:
  gen preview
  ACME_TOKEN=... gen preview --watch
  gen preview --no-lock    # the provider that the document and the mapping alone give";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Arguments {
    /// Reload whenever an input is saved; after an error the last good provider stays
    #[arg(long)]
    watch: bool,

    #[command(flatten)]
    pub(super) input: InputArguments,
}

/// The provider that new connections get. It is locked during a reload, so that they wait for it.
type Current = Arc<Mutex<Option<Served>>>;

#[derive(Clone)]
struct Served {
    provider: RestProvider,
    old: Option<(Beside, PathBuf)>,
}

impl Served {
    fn handler(self, logger: &Logger) -> Arc<dyn Handler> {
        let service = tfsdk::serve::service_logged(self.provider.clone(), logger.clone());
        let handler = handler::decoding(Arc::new(service));
        let Some((beside, executable)) = self.old else {
            return handler;
        };
        let log = if logger.is_silent() {
            Log::Hidden
        } else {
            Log::Inherited
        };
        beside.combine(&self.provider, handler, OldProvider::new(executable, log))
    }
}

pub fn run(arguments: Arguments) -> u8 {
    let format = arguments.input.format;
    let outcome = crate::runtime().and_then(|runtime| {
        let outcome = runtime.block_on(serve(arguments));
        // The watcher never ends by itself.
        runtime.shutdown_background();
        outcome
    });
    outcome.unwrap_or_else(|error| {
        let problem = Problem {
            sentence: format!("cannot serve the provider: {error}"),
            help: "its socket needs a writable `TMPDIR` with a short path".to_owned(),
        };
        report::problem(&problem, format)
    })
}

async fn serve(arguments: Arguments) -> io::Result<u8> {
    let mut interrupt = signal(SignalKind::interrupt())?;
    let mut terminate = signal(SignalKind::terminate())?;
    // Whoever connects acts with the credentials of this process.
    let folder = tempfile::Builder::new()
        .prefix("gen-preview-")
        .permissions(Permissions::from_mode(0o700))
        .tempdir()?;
    let socket = folder.path().join("socket");
    let listener = UnixListener::bind(&socket)?;
    let current = Current::default();
    let mut loader = Loader {
        input: arguments.input,
        socket,
        current: current.clone(),
        announced: None,
    };
    let loading = tokio::task::spawn_blocking(move || match arguments.watch {
        true => watch::repeat(loader.input.format, |read| {
            loader.load(read);
        }),
        false => loader.load(&mut Vec::new()),
    });
    tokio::select! {
        Ok(false) | Err(_) = loading => Ok(WRONG),
        failed = accept(&listener, &current) => failed,
        _ = interrupt.recv() => Ok(DONE),
        _ = terminate.recv() => Ok(DONE),
    }
}

/// Each connection gets a service of its own, as each would get a process of the compiled provider.
async fn accept(listener: &UnixListener, current: &Current) -> io::Result<u8> {
    let logger = Logger::from_environment("preview");
    loop {
        let (stream, _) = listener.accept().await?;
        if let Some(served) = current.lock().await.clone() {
            tokio::spawn(handler::serve_connection(served.handler(&logger), stream));
        }
    }
}

struct Loader {
    input: InputArguments,
    socket: PathBuf,
    current: Current,
    /// The provider address for which `TF_REATTACH_PROVIDERS` was last printed.
    announced: Option<String>,
}

impl Loader {
    /// Builds the model and serves it to new connections. Returns false, and keeps the last provider, after an error.
    fn load(&mut self, read: &mut Vec<PathBuf>) -> bool {
        let input = &self.input;
        let mut current = self.current.blocking_lock();
        let understood = input::understand(input, read)
            .filter(|one| report::enforce_strict(input, one.complete, DONE) == DONE);
        let Some(input::Understood { model, old, .. }) = understood else {
            if input.format == Format::Json {
                report::json(&json!({"event": "rejected", "serving": current.is_some()}));
            } else if current.is_some() {
                report::err("still serving the last good provider\n");
            }
            return false;
        };
        *current = Some(Served {
            provider: RestProvider::new(declared::provider(&model)),
            old: declared::beside(&model).zip(old.map(|old| old.executable)),
        });
        self.announce(&model);
        self.announced = Some(model.registry);
        true
    }

    fn announce(&self, model: &Provider) {
        let reattach = reattach(&model.registry, &self.socket);
        let missing = declared::hand_written(model);
        if self.input.format == Format::Json {
            return report::json(&json!({
                "event": "serving",
                "source": model.registry,
                "reattach": reattach,
                "not_served": missing,
            }));
        }
        report::err(&report::short_summary(model, &self.input));
        if !missing.is_empty() {
            let missing = missing.join("\n  ");
            report::err(&format!(
                "warning: a preview cannot run hand-written Rust, so it runs without\n  {missing}\n"
            ));
        }
        if self.announced.as_ref() != Some(&model.registry) {
            let source = &model.registry;
            report::err(&format!(
                "serving `{source}` until Ctrl-C; set this where terraform or tofu runs:\n"
            ));
            let value = reattach.to_string().replace('\'', r"'\''");
            report::out(&format!("export TF_REATTACH_PROVIDERS='{value}'\n"));
        }
    }
}

fn reattach(source: &str, socket: &Path) -> Json {
    let process = json!({
        "Protocol": "grpc",
        "ProtocolVersion": 6,
        "Pid": std::process::id(),
        "Test": true,
        "Addr": {"Network": "unix", "String": socket.to_string_lossy()},
    });
    let addresses = match source.split('/').count() {
        2 => HOSTS.map(|host| format!("{host}/{source}")).to_vec(),
        _ => vec![source.to_owned()],
    };
    addresses
        .into_iter()
        .map(|address| (address, process.clone()))
        .collect()
}
