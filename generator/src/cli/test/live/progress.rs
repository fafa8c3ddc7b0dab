//! Shows how far a live test has come.

use crate::cli::arguments::Format;
use crate::cli::report;
use crate::diagnostic::harmless;
use indicatif::{ProgressBar, ProgressStyle};
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::time::{Duration, Instant};

/// The longest time without a line of progress.
const SILENCE: Duration = Duration::from_secs(10);

/// The current step on a terminal; elsewhere a line for each resource, and one every ten seconds.
pub struct Progress {
    bar: ProgressBar,
    format: Format,
    begun: RefCell<BTreeSet<String>>,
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
            begun: RefCell::default(),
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
        let (type_name, _) = text.split_once(": ").unwrap_or((text, ""));
        let is_new = self.begun.borrow_mut().insert(type_name.to_owned());
        if !self.bar.is_hidden() {
            if is_new {
                self.bar.enable_steady_tick(Duration::from_millis(100));
            }
            self.bar.set_message(harmless(text));
        } else if is_new && self.format == Format::Text || self.printed.get().elapsed() >= SILENCE {
            let text = if is_new { type_name } else { text };
            report::note(&harmless(&format!("testing {text}")), self.format);
            self.printed.set(Instant::now());
        }
    }
}
