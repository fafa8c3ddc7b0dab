//! `gen mock`: serves a stateful mock of the API on a loopback port, from the document and the mapping.

use super::arguments::{Format, InputArguments};
use super::{DONE, WRONG, input, project, report};
use crate::Inputs;
use crate::diagnostic::Sink;
use crate::files::Problem;
use crate::mock_resources::Descriptions;
use crate::model::Provider;
use crate::source::Sources;
use openapi_mock::{Document, Exchange, Faults, Mock, Options};
use serde_json::{Value, json};
use std::time::Duration;

const EXAMPLES: &str = "\
Examples:
  gen mock --port 8080
  gen mock --error-rate 0.2 --stale-reads 2 --seed 7
  curl -X PATCH localhost:8080/_mock/faults -d '{\"latency_ms\": 500}'";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Arguments {
    #[command(flatten)]
    pub(super) input: InputArguments,
    /// The port on 127.0.0.1; 0 picks a free one
    #[arg(long, default_value_t = 0)]
    port: u16,
    /// The same seed and requests give the same responses
    #[arg(long, default_value_t = 0)]
    seed: u64,
    /// Log requests that violate the document, but accept them
    #[arg(long)]
    lenient: bool,
    /// Delay every response
    #[arg(
        long,
        value_name = "MILLISECONDS",
        default_value_t = 0,
        help_heading = "Faults"
    )]
    latency_ms: u64,
    /// The share of requests, from 0 to 1, that fail with 503
    #[arg(long, value_name = "SHARE", default_value_t = 0.0, value_parser = share, help_heading = "Faults")]
    error_rate: f64,
    /// How many reads after a write still see the previous state
    #[arg(
        long,
        value_name = "COUNT",
        default_value_t = 0,
        help_heading = "Faults"
    )]
    stale_reads: u64,
    /// How many reads after a create still see a transitional status
    #[arg(
        long,
        value_name = "COUNT",
        default_value_t = 0,
        help_heading = "Faults"
    )]
    pending_reads: u64,
    /// Reverse the arrays in responses
    #[arg(long, help_heading = "Faults")]
    reorder: bool,
    /// Add an undocumented field to objects
    #[arg(long, help_heading = "Faults")]
    extra_fields: bool,
    /// Respell timestamps, host names, e-mail addresses, UUIDs and embedded JSON
    #[arg(long, help_heading = "Faults")]
    normalise: bool,
}

fn share(text: &str) -> Result<f64, &'static str> {
    text.parse()
        .ok()
        .filter(|share| (0.0..=1.0).contains(share))
        .ok_or("expected a number from 0 to 1")
}

pub fn run(arguments: &Arguments) -> u8 {
    let Some((document, base_path)) = load(&arguments.input) else {
        return WRONG;
    };
    match serve(document, base_path, arguments) {
        Ok(()) => DONE,
        Err(error) => report::problem(
            &Problem {
                sentence: error.to_string(),
                help: "leave out `--port` to use any free port".to_owned(),
            },
            arguments.input.format,
        ),
    }
}

fn load(input: &InputArguments) -> Option<(Value, String)> {
    let (sources, inputs) = input::open(input, project::mapping(input), &mut Vec::new())?;
    let mut sink = Sink::default();
    let loaded = crate::load(sources.clone(), &inputs, &mut sink);
    let document = loaded.ok().map(|(api, mapping)| {
        // A document that gives no provider can still be mocked.
        let draft = || crate::lower::lower(&api, &mapping, "api", &mut Sink::default()).0;
        let model = locked_model(input, &sources, &inputs).unwrap_or_else(draft);
        let bundle = crate::mock_moves::add(crate::openapi::bundle(&api), &model);
        let mut bundle = Descriptions::of(&mapping, &model).add_to_bundle(bundle);
        // A mapping that reads a header implies that the API sends more than its document says.
        let reads_header = inputs
            .mapping
            .is_some_and(|file| sources.file(file).text.contains("header:"));
        bundle[openapi_mock::STRICT] = (!reads_header).into();
        (bundle, base_path(&api))
    });
    report::hosts(&sources, input);
    project::announce_lock(input);
    report::diagnostics(&sink, &sources, input);
    document.filter(|_| !sink.has_errors())
}

/// The provider under the project's lock, if the command follows one.
fn locked_model(input: &InputArguments, sources: &Sources, inputs: &Inputs) -> Option<Provider> {
    if !project::follows_lock(input) || project::used_lock(input).is_none() {
        return None;
    }
    let (_, model) = crate::understand(sources.clone(), inputs, &mut Sink::default());
    model.ok()
}

/// A relative server URL, which a provider appends to an endpoint that has no path.
fn base_path(api: &crate::openapi::Api) -> String {
    let Some(server) = api.servers.first().filter(|one| one.url.starts_with('/')) else {
        return String::new();
    };
    let url = server
        .variables
        .iter()
        .fold(server.url.clone(), |url, variable| {
            url.replace(
                &format!("{{{}}}", variable.name),
                variable.default.as_ref().unwrap_or(&variable.name),
            )
        });
    // The path is printed and must survive URL parsing.
    let is_plain = |letter: &char| letter.is_ascii_alphanumeric() || "/-._~".contains(*letter);
    url.chars().filter(is_plain).collect()
}

fn serve(
    document: Value,
    base_path: String,
    arguments: &Arguments,
) -> Result<(), Box<dyn std::error::Error>> {
    let as_json = arguments.input.format == Format::Json;
    let options = Options {
        port: arguments.port,
        base_path: base_path.leak(),
        seed: arguments.seed,
        lenient: arguments.lenient,
        log: Some(if as_json { log_json } else { log_text }),
        faults: Faults {
            latency: Duration::from_millis(arguments.latency_ms),
            error_rate: arguments.error_rate,
            stale_reads: arguments.stale_reads,
            pending_reads: arguments.pending_reads,
            reorder: arguments.reorder,
            extra_fields: arguments.extra_fields,
            normalise: arguments.normalise,
        },
    };
    let runtime = crate::runtime()?;
    runtime.block_on(async {
        let mock = Mock::start(Document::new(document)?, options).await?;
        report::out(&match as_json {
            true => format!("{}\n", json!({"url": mock.url()})),
            false => format!("Listening on {} (Ctrl-C to stop)\n", mock.url()),
        });
        Ok(tokio::signal::ctrl_c().await?)
    })
}

fn log_text(exchange: &Exchange) {
    report::out(&format!(
        "{} {} {}\n",
        exchange.status, exchange.method, exchange.path
    ));
    for violation in &exchange.violations {
        report::out(&format!(
            "    {}\n",
            violation.replace(char::is_control, " ")
        ));
    }
}

fn log_json(
    Exchange {
        method,
        path,
        status,
        violations,
    }: &Exchange,
) {
    let line = json!({"method": method, "path": path, "status": status, "violations": violations});
    report::out(&format!("{line}\n"));
}
