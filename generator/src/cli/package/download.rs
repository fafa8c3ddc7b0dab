//! Downloads executables, by the rules for remote documents but within larger limits.

use crate::files::Problem;
use crate::source::remote::Fetch as _;
use crate::source::{Limits, Remote};
use reqwest::Url;
use std::time::Duration;

pub struct Download(Remote);

impl Download {
    pub fn new() -> Result<Self, Problem> {
        let limits = Limits {
            size: 1 << 30,
            total_size: 8 << 30,
            time: Duration::from_secs(600),
            total_time: Duration::from_secs(3600),
            ..Limits::default()
        };
        Remote::new(limits).map(Self).map_err(|error| Problem {
            sentence: format!("cannot start a download: {error}"),
            help: "check the limits on open files and threads".to_owned(),
        })
    }

    pub fn get(&self, url: &Url, help: &str) -> Result<Vec<u8>, Problem> {
        let fetched = self.0.fetch(url, None).map_err(|error| Problem {
            sentence: error.message,
            help: help.to_owned(),
        })?;
        Ok(fetched.bytes)
    }
}

/// The error does not repeat `text`, which may have credentials.
pub fn url(text: &str, help: &str) -> Result<Url, Problem> {
    Url::parse(text).map_err(|error| Problem {
        sentence: format!("a URL to download from is not valid: {error}"),
        help: help.to_owned(),
    })
}
