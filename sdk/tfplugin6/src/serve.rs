//! Runs a provider process: prints the handshake, accepts connections, and exits on `Shutdown` or when Terraform is
//! gone.

use std::cell::OnceCell;
use std::io::{self, Write as _};
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;

use tokio_rustls::TlsAcceptor;
use tokio_util::sync::CancellationToken;

use crate::connection::{Carrier, serve_carrier};
use crate::environment::Environment;
use crate::error::ServeError;
use crate::handler::{self, Handler};
use crate::handshake;
use crate::listener::Listener;
use crate::log::{Level, Logger};
use crate::options::{Mode, ServeOptions};
use crate::proto::provider_server::Provider;
use crate::router::Router;
use crate::{panic_hook, reattach, tls};

mod interrupt;
mod orphan;

use orphan::{Connections, ParentWatch};

const TLS_TIMEOUT: Duration = Duration::from_secs(20);
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);
/// How often the runtime polls its tasks after `Shutdown`, so that the response is sent before the process exits.
const LAST_POLLS: usize = 16;

/// Serves a provider until Terraform is done with it. `main` returns what this returns.
///
/// Standard output belongs to the handshake: nothing else in the process may print there. The log goes to standard
/// error at the level that the environment asks for.
pub fn serve<S: Provider>(service: S, options: ServeOptions) -> ExitCode {
    let name = options.address.rsplit('/').next().unwrap_or_default();
    let logger = Logger::from_environment(name);
    serve_logged(service, options, &logger)
}

/// Like [`serve`], with a logger shared with the provider. Its secrets are masked in transport logs
/// and panic messages.
pub fn serve_logged<S: Provider>(service: S, options: ServeOptions, logger: &Logger) -> ExitCode {
    let service = handler::decoding(Arc::new(service));
    exit_code(run(&move || Arc::clone(&service), &options, logger))
}

/// Like [`serve_logged`], with one service per provider instance. `service` is called after the
/// panic hook is installed. In debug mode, concurrent runs and differently configured instances
/// share the process; each has its own connection and service.
pub fn serve_each<S: Provider>(
    service: impl Fn() -> S,
    options: ServeOptions,
    logger: &Logger,
) -> ExitCode {
    serve_handlers(&|| handler::decoding(Arc::new(service())), &options, logger)
}

/// Like [`serve_each`](crate::serve_each), for handlers.
pub fn serve_handlers(
    handler: &dyn Fn() -> Arc<dyn Handler>,
    options: &ServeOptions,
    logger: &Logger,
) -> ExitCode {
    exit_code(match options.mode {
        Mode::Debug => run(handler, options, logger),
        // A client that reconnects must find the provider still configured.
        Mode::Plugin => {
            let only = OnceCell::new();
            run(&|| Arc::clone(only.get_or_init(handler)), options, logger)
        }
    })
}

fn exit_code(outcome: Result<(), ServeError>) -> ExitCode {
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            let _ = writeln!(io::stderr(), "{error}");
            ExitCode::FAILURE
        }
    }
}

/// Gives the service of a new connection.
type Services<'a> = &'a dyn Fn() -> Arc<dyn Handler>;

fn run(services: Services<'_>, options: &ServeOptions, logger: &Logger) -> Result<(), ServeError> {
    let environment = Environment::of_process();
    let logger = logger.with_module("sdk.proto");
    if options.mode == Mode::Plugin {
        handshake::check_cookie(&environment)?;
    }
    panic_hook::install(&logger);
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .map_err(ServeError::Runtime)?;
    let outcome = runtime.block_on(listen_and_serve(services, options, &environment, logger));
    // Work that hangs, on this thread's tasks or on blocking threads, must not hold up the exit.
    runtime.shutdown_background();
    outcome
}

async fn listen_and_serve(
    services: Services<'_>,
    options: &ServeOptions,
    environment: &Environment,
    logger: Logger,
) -> Result<(), ServeError> {
    let mut interrupts = interrupt::Interrupts::install().map_err(ServeError::Runtime)?;
    let parent_watch = ParentWatch::new();
    let debug = options.mode == Mode::Debug;
    let identity = match &environment.client_certificate {
        Some(pem) if !debug => Some(tls::Identity::for_client(pem)?),
        _ => None,
    };
    let listener = Listener::open(environment)?;
    let announcement = if debug {
        reattach::instructions(&options.address, &listener.address())
    } else {
        let certificate = identity
            .as_ref()
            .map(|identity| identity.certificate.as_ref());
        handshake::line(environment, &listener.address(), certificate)
    };
    announce(&announcement).map_err(ServeError::Handshake)?;

    let stop = CancellationToken::new();
    let server = Server {
        services,
        acceptor: identity.map(|identity| identity.acceptor),
        connections: parent_watch.connections(),
        stop: stop.clone(),
        logger,
    };
    tokio::select! {
        () = stop.cancelled() => {}
        () = server.accept(&listener) => {}
        () = parent_watch.orphaned(), if !debug => server.logger.at(Level::Warn).emit("Terraform has exited; stopping the provider"),
        () = interrupts.next(), if debug => {}
    }
    for _ in 0..LAST_POLLS {
        tokio::task::yield_now().await;
    }
    Ok(())
}

fn announce(text: &str) -> io::Result<()> {
    let mut output = io::stdout().lock();
    output.write_all(text.as_bytes())?;
    output.flush()
}

struct Server<'a> {
    services: Services<'a>,
    acceptor: Option<TlsAcceptor>,
    connections: Connections,
    stop: CancellationToken,
    logger: Logger,
}

impl Server<'_> {
    async fn accept(&self, listener: &Listener) {
        loop {
            match listener.accept().await {
                Ok(carrier) => self.start(carrier),
                Err(error) => {
                    self.logger
                        .at(Level::Warn)
                        .field("error", error.to_string())
                        .emit("cannot accept a connection");
                    tokio::time::sleep(ACCEPT_PAUSE).await;
                }
            }
        }
    }

    fn start(&self, carrier: Box<dyn Carrier>) {
        let connection = self.connections.opened();
        let (stop, logger) = (self.stop.clone(), self.logger.clone());
        let router = Router::new((self.services)(), stop.clone());
        let acceptor = self.acceptor.clone();
        tokio::spawn(async move {
            let _connection = connection;
            let carrier: Box<dyn Carrier> = match acceptor {
                None => carrier,
                Some(acceptor) => {
                    match tokio::time::timeout(TLS_TIMEOUT, acceptor.accept(carrier)).await {
                        Ok(Ok(stream)) => Box::new(stream),
                        Ok(Err(error)) => {
                            let entry = logger.at(Level::Warn).field("error", error.to_string());
                            return entry.emit("refused a connection");
                        }
                        Err(_) => {
                            return logger.at(Level::Warn).emit(
                                "refused a connection that did not finish its TLS handshake",
                            );
                        }
                    }
                }
            };
            // Terraform closes connections abruptly, so an error here is normal.
            if let Err(error) = serve_carrier(router, carrier, stop).await {
                logger
                    .at(Level::Trace)
                    .field("error", error.to_string())
                    .emit("connection ended");
            }
        });
    }
}
