//! Lets the sender of a write look at the object again after each pause, before the request is repeated. The loops that
//! repeat requests call [`before_repeat`], and so keep their counts and their backoff.
//!
//! ```text
//! PUT /pets/1   429, Retry-After: 30
//!               the pause ends, and `Watched::next` returns `Event::Repeating`
//! GET /pets/1   by the sender, who drops the request if the object has changed
//! PUT /pets/1   the next call of `next` goes on
//! ```

use std::pin::Pin;
use tokio::sync::{mpsc, oneshot};
use tokio::task::futures::TaskLocalFuture;

/// Whether an earlier attempt may have been applied, and a sender that lets the request go on when it is dropped.
type Notice = (bool, oneshot::Sender<()>);

tokio::task_local! {
    static WATCHER: mpsc::UnboundedSender<Notice>;
}

/// Waits until the sender lets the write go on. Returns at once if it is not watched.
pub(crate) async fn before_repeat(is_doubtful: bool) {
    let (resume, resumed) = oneshot::channel();
    if WATCHER
        .try_with(|watcher| watcher.send((is_doubtful, resume)))
        .is_ok()
    {
        _ = resumed.await;
    }
}

pub(crate) enum Event<T> {
    Finished(T),
    Repeating { is_doubtful: bool },
}

/// A future that sends one write.
pub(crate) struct Watched<F> {
    sending: Pin<Box<TaskLocalFuture<mpsc::UnboundedSender<Notice>, F>>>,
    notices: mpsc::UnboundedReceiver<Notice>,
    paused: Option<oneshot::Sender<()>>,
}

impl<F: Future> Watched<F> {
    pub(crate) fn new(sending: F) -> Self {
        let (watcher, notices) = mpsc::unbounded_channel();
        Self {
            sending: Box::pin(WATCHER.scope(watcher, sending)),
            notices,
            paused: None,
        }
    }

    /// Runs the write until it has ended, or is about to be repeated.
    pub(crate) async fn next(&mut self) -> Event<F::Output> {
        self.paused = None;
        tokio::select! {
            biased;
            output = &mut self.sending => Event::Finished(output),
            Some((is_doubtful, resume)) = self.notices.recv() => {
                self.paused = Some(resume);
                Event::Repeating { is_doubtful }
            }
        }
    }
}
