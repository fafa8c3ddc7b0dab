//! Forwards `tracing` events to the [`Logger`], so that they appear in Terraform's log.

use std::error::Error;
use std::fmt;

use serde_json::{Map, Value};
use tracing::field::{Field, Visit};
use tracing::level_filters::LevelFilter;
use tracing::span::{Attributes, Id, Record};
use tracing::subscriber::Interest;
use tracing::{Event, Metadata, Subscriber};
use tracing_subscriber::layer::{Context, Layer, SubscriberExt as _};
use tracing_subscriber::registry::{LookupSpan, Registry};

use super::{Level, Logger, plain_key};

/// The target of the SDK's spans, one per RPC. They exist at every log level, because events inside
/// them inherit their fields.
pub const CALL: &str = "tfsdk::call";

/// Libraries that log every frame and wake-up. Each is silent unless `TF_LOG_PROVIDER_<NAME>_<CRATE>` is set.
const NOISY_CRATES: &[&str] = &[
    "h2",
    "hyper",
    "hyper_util",
    "mio",
    "reqwest",
    "rustls",
    "rustls_platform_verifier",
    "tokio",
    "tokio_rustls",
    "tokio_util",
    "tonic",
    "tower",
    "want",
];

/// The most causes of an error that are logged.
const CAUSES: usize = 20;

impl Logger {
    /// Forwards the `tracing` events of the provider and its libraries to the logger. Does nothing
    /// if the program already has a subscriber, or if all logging is off, so that each event costs
    /// one comparison.
    ///
    /// An event of the crate or target `http` has the level of the subsystem of that name. Fields of the spans around
    /// an event are its fields too.
    pub fn listen_to_tracing(&self) {
        if let Some(layer) = TracingLayer::new(self) {
            let subscriber = Registry::default().with(layer);
            let _ = tracing::subscriber::set_global_default(subscriber);
        }
    }

    /// The layer that [`Logger::listen_to_tracing`] installs, for programs that build their own subscriber; `None` when
    /// nothing is logged.
    #[must_use]
    pub fn tracing_layer(&self) -> Option<TracingLayer> {
        TracingLayer::new(self)
    }

    /// The logger for a `tracing` target, with the module name and level of the target's crate.
    fn of_target(&self, target: &str) -> Self {
        let part = first_segment(target);
        let Some(levels) = &self.levels else {
            let mut logger = self.clone();
            if NOISY_CRATES.contains(&part) {
                logger.threshold = None;
            }
            return logger;
        };
        let mut logger = self.clone();
        // The provider's own crate logs as the provider, not as a subsystem.
        let own = part.strip_prefix("terraform_provider_").unwrap_or(part);
        if own.replace('_', "-") != self.module.replace('_', "-") {
            logger.module = format!("{}.{part}", self.module).into();
        }
        logger.threshold = match levels.library(part) {
            Some(threshold) => threshold,
            None if NOISY_CRATES.contains(&part) => None,
            None => self.threshold,
        };
        logger
    }
}

fn first_segment(target: &str) -> &str {
    target.split("::").next().unwrap_or_default()
}

/// Sends events to a [`Logger`].
pub struct TracingLayer {
    logger: Logger,
    least: Level,
}

impl TracingLayer {
    fn new(logger: &Logger) -> Option<Self> {
        let least = match &logger.levels {
            Some(levels) => levels.least()?,
            None => logger.threshold?,
        };
        Some(Self {
            logger: logger.clone(),
            least,
        })
    }

    fn wants(&self, metadata: &Metadata<'_>) -> bool {
        (metadata.is_span() && metadata.target() == CALL)
            || self
                .logger
                .of_target(metadata.target())
                .writes(level(*metadata.level()))
    }
}

impl<S> Layer<S> for TracingLayer
where
    S: Subscriber + for<'span> LookupSpan<'span>,
{
    fn register_callsite(&self, metadata: &'static Metadata<'static>) -> Interest {
        if self.wants(metadata) {
            Interest::always()
        } else {
            Interest::never()
        }
    }

    fn enabled(&self, metadata: &Metadata<'_>, _: Context<'_, S>) -> bool {
        self.wants(metadata)
    }

    fn max_level_hint(&self) -> Option<LevelFilter> {
        Some(match self.least {
            Level::Trace => LevelFilter::TRACE,
            Level::Debug => LevelFilter::DEBUG,
            Level::Info => LevelFilter::INFO,
            Level::Warn => LevelFilter::WARN,
            Level::Error => LevelFilter::ERROR,
        })
    }

    fn on_new_span(&self, attributes: &Attributes<'_>, id: &Id, context: Context<'_, S>) {
        if let Some(span) = context.span(id) {
            let mut fields = Fields::default();
            attributes.record(&mut fields);
            span.extensions_mut().insert(fields);
        }
    }

    fn on_record(&self, id: &Id, values: &Record<'_>, context: Context<'_, S>) {
        // Record before locking the span: a `Debug` implementation may itself log or panic.
        let mut added = Fields::default();
        values.record(&mut added);
        if let Some(span) = context.span(id)
            && let Some(fields) = span.extensions_mut().get_mut::<Fields>()
        {
            fields.fields.extend(added.fields);
        }
    }

    fn on_event(&self, event: &Event<'_>, context: Context<'_, S>) {
        let metadata = event.metadata();
        let logger = self.logger.of_target(metadata.target());
        let mut fields = logger.fields.as_ref().clone();
        for span in context
            .event_scope(event)
            .into_iter()
            .flat_map(|s| s.from_root())
        {
            if let Some(inherited) = span.extensions().get::<Fields>() {
                fields.extend(inherited.fields.clone());
            }
        }
        let mut own = Fields::default();
        event.record(&mut own);
        fields.extend(own.fields);
        let message = own.message.unwrap_or_else(|| metadata.name().to_owned());
        logger.write(level(*metadata.level()), fields, &message);
    }
}

fn level(level: tracing::Level) -> Level {
    match level {
        tracing::Level::TRACE => Level::Trace,
        tracing::Level::DEBUG => Level::Debug,
        tracing::Level::INFO => Level::Info,
        tracing::Level::WARN => Level::Warn,
        tracing::Level::ERROR => Level::Error,
    }
}

/// The fields of a span or an event.
#[derive(Default)]
struct Fields {
    fields: Map<String, Value>,
    message: Option<String>,
}

impl Fields {
    fn insert(&mut self, field: &Field, value: impl Into<Value>) {
        let name = field.name();
        let name = name.strip_prefix("r#").unwrap_or(name);
        self.fields.insert(plain_key(name), value.into());
    }
}

impl Visit for Fields {
    fn record_debug(&mut self, field: &Field, value: &dyn fmt::Debug) {
        let text = format!("{value:?}");
        if field.name() == "message" {
            self.message = Some(text);
        } else {
            self.insert(field, text);
        }
    }

    fn record_str(&mut self, field: &Field, value: &str) {
        if field.name() == "message" {
            self.message = Some(value.to_owned());
        } else {
            self.insert(field, value);
        }
    }

    fn record_bool(&mut self, field: &Field, value: bool) {
        self.insert(field, value);
    }

    fn record_i64(&mut self, field: &Field, value: i64) {
        self.insert(field, value);
    }

    fn record_u64(&mut self, field: &Field, value: u64) {
        self.insert(field, value);
    }

    fn record_f64(&mut self, field: &Field, value: f64) {
        self.insert(field, value);
    }

    fn record_error(&mut self, field: &Field, value: &(dyn Error + 'static)) {
        let mut text = value.to_string();
        let mut next = value.source();
        // An error may give itself as its cause.
        for _ in 0..CAUSES {
            let Some(cause) = next else { break };
            text.push_str(&format!(": {cause}"));
            next = cause.source();
        }
        self.insert(field, text);
    }
}
