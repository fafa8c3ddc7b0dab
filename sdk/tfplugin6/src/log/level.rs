//! Log levels, and how the `TF_LOG*` environment variables set them for the provider, its subsystems and the SDK.

use std::collections::BTreeMap;

/// The severity of a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// Every step.
    Trace,
    /// Details for debugging.
    Debug,
    /// Normal events.
    Info,
    /// Unexpected conditions that do not stop the operation.
    Warn,
    /// Failures.
    Error,
}

impl Level {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Trace => "trace",
            Self::Debug => "debug",
            Self::Info => "info",
            Self::Warn => "warn",
            Self::Error => "error",
        }
    }

    /// Parses a level. As in Terraform, `JSON` and unknown values mean `Trace`.
    fn parse(value: &str) -> Option<Self> {
        match value.to_uppercase().as_str() {
            "OFF" => None,
            "DEBUG" => Some(Self::Debug),
            "INFO" => Some(Self::Info),
            "WARN" => Some(Self::Warn),
            "ERROR" => Some(Self::Error),
            _ => Some(Self::Trace),
        }
    }
}

/// The `TF_LOG*` variables, for one provider.
#[derive(Debug)]
pub(super) struct Levels {
    /// The provider's own variable, such as `TF_LOG_PROVIDER_KIOSK`.
    own: String,
    variables: BTreeMap<String, String>,
}

impl Levels {
    pub(super) fn new(
        provider_name: &str,
        variables: impl Iterator<Item = (String, String)>,
    ) -> Self {
        Self {
            own: format!("TF_LOG_PROVIDER_{}", constant_case(provider_name)),
            variables: variables
                .filter(|(name, value)| name.starts_with("TF_LOG") && !value.is_empty())
                .collect(),
        }
    }

    /// The most specific variable that is set decides; `None` is no log at all.
    pub(super) fn provider(&self) -> Option<Level> {
        self.first(&[&self.own, "TF_LOG_PROVIDER", "TF_LOG"])
            .flatten()
    }

    /// The level of a subsystem, which defaults to the provider's.
    pub(super) fn subsystem(&self, name: &str) -> Option<Level> {
        self.library(name).unwrap_or_else(|| self.provider())
    }

    /// The level of an SDK module, such as `sdk.proto`.
    pub(super) fn sdk(&self, module: &str) -> Option<Level> {
        let name = format!("TF_LOG_{}", constant_case(module));
        self.first(&[&name, "TF_LOG_SDK"])
            .unwrap_or_else(|| self.provider())
    }

    /// The level in `TF_LOG_PROVIDER_<PROVIDER>_<NAME>`: `None` if that is unset, `Some(None)` if it is `OFF`.
    pub(super) fn library(&self, name: &str) -> Option<Option<Level>> {
        self.first(&[&format!("{}_{}", self.own, constant_case(name))])
    }

    /// The most verbose level of any module.
    pub(super) fn least(&self) -> Option<Level> {
        let parts = format!("{}_", self.own);
        let variables = self.variables.iter();
        let named = variables.filter(|(name, _)| name.starts_with(&parts) || is_sdk(name));
        let named = named.filter_map(|(_, value)| Level::parse(value));
        named.chain(self.provider()).min()
    }

    fn first(&self, names: &[&str]) -> Option<Option<Level>> {
        let value = names.iter().find_map(|name| self.variables.get(*name))?;
        Some(Level::parse(value))
    }
}

/// Excludes `TF_LOG_SDK_PROTO_DATA_DIR`, which is not a level.
fn is_sdk(name: &str) -> bool {
    name.starts_with("TF_LOG_SDK") && !name.ends_with("_DIR")
}

fn constant_case(name: &str) -> String {
    name.to_uppercase().replace(['-', '.'], "_")
}
