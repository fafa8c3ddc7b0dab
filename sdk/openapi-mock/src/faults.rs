//! The faults that a test can switch on in the mock server, such as latency, errors and stale reads.

use serde_json::{Value, json};
use std::time::Duration;

/// How the server misbehaves. By default it does not.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Faults {
    /// The delay of every response.
    pub latency: Duration,
    /// The share of requests, from 0 to 1, that fail with 503 and have no effect.
    pub error_rate: f64,
    /// How many reads after a write still see the previous state.
    pub stale_reads: u64,
    /// How many reads of a new object or operation still see a transitional status.
    pub pending_reads: u64,
    /// Reverses the arrays in responses.
    pub reorder: bool,
    /// Adds an undocumented field to objects.
    pub extra_fields: bool,
    /// Returns strings in another spelling with the same meaning.
    pub normalise: bool,
}

impl Faults {
    pub(crate) fn to_json(self) -> Value {
        json!({
            "latency_ms": self.latency.as_millis() as u64,
            "error_rate": self.error_rate,
            "stale_reads": self.stale_reads,
            "pending_reads": self.pending_reads,
            "reorder": self.reorder,
            "extra_fields": self.extra_fields,
            "normalise": self.normalise,
        })
    }

    /// `None` if a name or value in `changes` is invalid.
    pub(crate) fn changed(mut self, changes: &[u8]) -> Option<Self> {
        for (name, value) in serde_json::from_slice::<Value>(changes).ok()?.as_object()? {
            match name.as_str() {
                "latency_ms" => self.latency = Duration::from_millis(value.as_u64()?),
                "error_rate" => {
                    self.error_rate = value.as_f64().filter(|rate| (0.0..=1.0).contains(rate))?
                }
                "stale_reads" => self.stale_reads = value.as_u64()?,
                "pending_reads" => self.pending_reads = value.as_u64()?,
                "reorder" => self.reorder = value.as_bool()?,
                "extra_fields" => self.extra_fields = value.as_bool()?,
                "normalise" => self.normalise = value.as_bool()?,
                _ => return None,
            }
        }
        Some(self)
    }
}

/// The next number in `0..1` of a SplitMix64 sequence.
pub fn random(state: &mut u64) -> f64 {
    *state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let mut bits = (*state ^ (*state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    ((bits ^ (bits >> 31)) >> 11) as f64 / (1u64 << 53) as f64
}

/// Rewrites a string in an equivalent form, as servers do.
pub fn normalise(format: Option<&str>, text: &str) -> String {
    match (format, serde_json::from_str::<Value>(text)) {
        (Some("date-time"), _) => text.replace('Z', "+00:00"),
        (Some("email" | "hostname" | "uuid" | "ipv6"), _) => text.to_lowercase(),
        (_, Ok(json @ (Value::Object(_) | Value::Array(_)))) => format!("{json:#}"),
        _ => text.to_owned(),
    }
}
