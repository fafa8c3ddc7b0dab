//! The transcript of a draw: each request, diagnostic, state and private state, without ports, times and salts.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::{Map, Value as Json, json};
use std::path::PathBuf;

/// Printed if the run is verbose, and written to the folder `TRANSCRIPTS` if that is set.
pub struct Transcript {
    is_verbose: bool,
    file: Option<PathBuf>,
    text: String,
}

impl Transcript {
    pub fn new(name: &str, is_verbose: bool) -> Self {
        Self {
            is_verbose,
            file: fake_api::transcript_file(name),
            text: String::new(),
        }
    }

    pub fn add(&mut self, text: impl FnOnce() -> String) {
        if !self.is_verbose && self.file.is_none() {
            return;
        }
        let text = text();
        if self.is_verbose {
            println!("{text}");
        }
        self.text.push_str(&text);
        self.text.push('\n');
    }
}

impl Drop for Transcript {
    fn drop(&mut self) {
        if let Some(file) = &self.file {
            std::fs::write(file, &self.text).expect("TRANSCRIPTS");
        }
    }
}

/// The entries of a private state, without the values that differ from run to run.
pub fn private_state(bytes: &[u8]) -> Json {
    let stored: Map<String, Json> = serde_json::from_slice(bytes).unwrap_or_default();
    let entries = stored.into_iter().map(|(key, encoded)| {
        let bytes = BASE64_STANDARD.decode(encoded.as_str().unwrap_or_default());
        let entry = serde_json::from_slice(&bytes.unwrap_or_default());
        (key, entry.unwrap_or(encoded))
    });
    let mut entries = Json::Object(entries.collect());
    drop_salted(&mut entries);
    entries
}

fn drop_salted(json: &mut Json) {
    for (key, value) in json.as_object_mut().into_iter().flatten() {
        match (key.as_str(), &mut *value) {
            ("write_only", Json::Object(digests)) => *value = digests.keys().cloned().collect(),
            ("endpoint" | "unread_since" | "digest", _) => *value = json!("*"),
            _ => drop_salted(value),
        }
    }
}
