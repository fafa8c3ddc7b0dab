//! Shows how far a live test has come.

use crate::cli::arguments::Format;
use crate::cli::report;
use crate::diagnostic::harmless;
use indicatif::{ProgressBar, ProgressStyle};
use std::cell::Cell;
use std::time::{Duration, Instant};

/// The longest time without a line of progress.
const SILENCE: Duration = Duration::from_secs(10);

/// The current step on a terminal; elsewhere a line after ten seconds without any.
pub struct Progress {
    bar: ProgressBar,
    format: Format,
    has_begun: Cell<bool>,
    printed: Cell<Instant>,
}

impl Progress {
    pub fn new(format: Format) -> Self {
        let style = ProgressStyle::with_template("{spinner} ({elapsed}) {wide_msg}");
        let bar = ProgressBar::new_spinner()
            .with_style(style.unwrap_or_else(|_| ProgressStyle::default_spinner()));
        Self {
            bar,
            format,
            has_begun: Cell::new(false),
            printed: Cell::new(Instant::now()),
        }
    }

    /// Prints a line that stays.
    pub fn announce(&self, line: &str) {
        self.bar
            .suspend(|| report::note(&harmless(line), self.format));
        self.printed.set(Instant::now());
    }

    pub fn finish(&self) {
        self.bar.finish_and_clear();
    }

    pub fn show(&self, text: &str) {
        if !self.bar.is_hidden() {
            if !self.has_begun.replace(true) {
                self.bar.enable_steady_tick(Duration::from_millis(100));
            }
            self.bar.set_message(harmless(text));
        } else if self.printed.get().elapsed() >= SILENCE {
            report::note(&harmless(&format!("testing {text}")), self.format);
            self.printed.set(Instant::now());
        }
    }
}
