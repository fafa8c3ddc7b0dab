//! Shows a spinner on a terminal while work takes longer than half a second.

use indicatif::{ProgressBar, ProgressStyle};
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread::JoinHandle;
use std::time::Duration;

const FIRST_DELAY: Duration = Duration::from_millis(500);
const TICK: Duration = Duration::from_millis(80);

/// Shown until it is dropped.
pub struct Progress(Option<(Sender<()>, JoinHandle<()>)>);

impl Progress {
    pub fn start(work: &'static str) -> Self {
        let style = ProgressStyle::with_template("{spinner} {msg} ({elapsed})");
        let style = style.unwrap_or_else(|_| ProgressStyle::default_spinner());
        let bar = ProgressBar::new_spinner()
            .with_style(style)
            .with_message(work);
        if bar.is_hidden() {
            return Self(None);
        }
        let (running, ended) = mpsc::channel();
        let thread = std::thread::spawn(move || {
            let mut pause = FIRST_DELAY;
            while ended.recv_timeout(pause) == Err(RecvTimeoutError::Timeout) {
                bar.tick();
                pause = TICK;
            }
            bar.finish_and_clear();
        });
        Self(Some((running, thread)))
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if let Some((running, thread)) = self.0.take() {
            drop(running);
            // The line is cleared before anything else is printed.
            let _ = thread.join();
        }
    }
}
