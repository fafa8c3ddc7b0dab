//! The built-in provider arguments (*controls*) by which a user overrides retries, the rate limit and the timeout.

use crate::client::Settings;
use crate::client::authentication::Environment;
use crate::failure::Failure;
use std::time::Duration;
use tfsdk::schema::{Attribute, AttributeKind, Presence};
use tfsdk::value::json::Json;
use tfsdk::{Type, Value};
use tfsdk_conventions::control::{
    Control, MAX_RETRIES, REFRESH_FROM_LIST, REQUEST_TIMEOUT, REQUESTS_PER_SECOND, RETRY_ON_ERRORS,
};

/// One request in a day: a lower rate is a mistake.
const SLOWEST: f64 = 1.0 / 86_400.0;

pub(super) fn attribute(control: Control, provider: &str) -> Attribute {
    let kind = match control {
        MAX_RETRIES | REQUESTS_PER_SECOND => Type::Number,
        RETRY_ON_ERRORS => Type::list(Type::String),
        REFRESH_FROM_LIST => Type::Bool,
        _ => Type::String,
    };
    Attribute::new(AttributeKind::Type(kind), Presence::Optional).description(format!(
        "{} May be set by the environment variable `{}`.",
        control.description,
        control.environment(provider)
    ))
}

/// The sources of the controls' values: the provider block and the environment.
#[derive(Clone, Copy)]
pub(super) struct Controls<'a> {
    /// The controls whose names the API does not use for something else.
    pub offered: &'a [Control],
    pub provider: &'a str,
    pub config: &'a Value,
    pub environment: Environment<'a>,
}

impl Controls<'_> {
    /// Changes `settings`, and returns the failures of the invalid values.
    pub(super) fn apply(self, settings: &mut Settings) -> Vec<Failure> {
        settings.limits.offers_timeout = self.offered.contains(&REQUEST_TIMEOUT);
        settings.limits.offers_pace = [REQUESTS_PER_SECOND, MAX_RETRIES]
            .iter()
            .all(|one| self.offered.contains(one));
        let mut failures = Vec::new();
        for control in self.offered {
            let Some((texts, origin)) = self.given(control) else {
                continue;
            };
            if let Err(expected) = set(*control, &texts, settings) {
                let text = format!("{origin} must be {expected}.");
                failures.push(Failure::of_attribute(control.name, text));
            }
        }
        failures
    }

    /// The value as strings, and where it is set. An unknown value counts as not set: it changes no result.
    fn given(self, control: &Control) -> Option<(Vec<String>, String)> {
        let value = self.config.attribute(control.name);
        if let Some(value) = value.filter(|value| value.is_wholly_known() && !value.is_null()) {
            let texts = match value.as_list() {
                Some(elements) => elements.iter().map(text).collect(),
                None => vec![text(value)],
            };
            return Some((texts, format!("`{}`", control.name)));
        }
        let variable = control.environment(self.provider);
        let texts = strings_in(&(self.environment)(&variable)?);
        (!texts.is_empty()).then(|| (texts, format!("The environment variable {variable}")))
    }
}

/// The strings in an environment variable: a JSON list, or else one a line. An element of another type is empty.
pub(super) fn strings_in(text: &str) -> Vec<String> {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let list = Json::parse_bytes(text.as_bytes()).ok();
    match list.as_ref().and_then(Json::as_array) {
        Some(list) => (list
            .iter()
            .map(|one| one.as_str().unwrap_or_default().to_owned()))
        .collect(),
        None => lines.map(str::to_owned).collect(),
    }
}

fn text(value: &Value) -> String {
    match value {
        Value::Number(number) => number.to_f64().to_string(),
        Value::Bool(flag) => flag.to_string(),
        other => other.as_str().unwrap_or_default().to_owned(),
    }
}

/// Applies one control. The error says what the value must be.
fn set(control: Control, texts: &[String], settings: &mut Settings) -> Result<(), &'static str> {
    let only = match texts {
        [only] => only.as_str(),
        _ => "",
    };
    match control {
        MAX_RETRIES => {
            settings.limits.retry.most = only.parse().map_err(|_| "an integer of 0 or more")?;
        }
        REQUESTS_PER_SECOND => {
            let rate = only.parse().ok();
            let rate = rate.filter(|rate: &f64| rate.is_finite() && *rate >= SLOWEST);
            settings.limit = (settings.limit).paced(
                rate.ok_or("a number such as `10` or `0.5`, for at least one request a day")?,
            );
        }
        REQUEST_TIMEOUT => {
            settings.limits.request =
                duration(only).ok_or("a duration greater than 0, such as `90s` or `5m`")?;
        }
        RETRY_ON_ERRORS if texts.iter().any(|text| text.trim().is_empty()) => {
            return Err("a list without null or empty strings, which would match every error");
        }
        RETRY_ON_ERRORS => {
            settings.retry_texts = texts.iter().map(|text| text.to_lowercase()).collect();
        }
        _ => match only.to_ascii_lowercase().as_str() {
            "true" | "1" => {}
            "false" | "0" => settings.limits.list_bytes = 0,
            _ => return Err("`true` or `false`"),
        },
    }
    Ok(())
}

/// A number without a unit is in seconds.
fn duration(text: &str) -> Option<Duration> {
    let parse = |text: &str| tfsdk::custom::Duration::parse(text).ok();
    let is_bare = text.ends_with(|last: char| last.is_ascii_digit());
    let parsed = match is_bare && text.parse::<f64>().is_ok() {
        true => parse(&format!("{text}s")),
        false => parse(text),
    };
    let nanoseconds = u64::try_from(parsed?.nanoseconds()).ok()?;
    (nanoseconds > 0).then(|| Duration::from_nanos(nanoseconds))
}
