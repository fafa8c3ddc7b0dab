//! Detects that the parent Terraform process was killed, so that the provider can exit.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

const INTERVAL: Duration = Duration::from_secs(1);

/// Counts connections; each is open as long as its guard lives.
#[derive(Clone, Default)]
pub(super) struct Connections(Arc<AtomicUsize>);

pub(super) struct OpenConnection(Arc<AtomicUsize>);

impl Connections {
    pub(super) fn opened(&self) -> OpenConnection {
        self.0.fetch_add(1, Ordering::Relaxed);
        OpenConnection(self.0.clone())
    }
}

impl Drop for OpenConnection {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

pub(super) struct ParentWatch {
    parent: Option<u32>,
    connections: Connections,
}

impl ParentWatch {
    pub(super) fn new() -> Self {
        Self {
            parent: parent(),
            connections: Connections::default(),
        }
    }

    pub(super) fn connections(&self) -> Connections {
        self.connections.clone()
    }

    /// Waits until no connection is open and the parent is gone. A connection alone keeps the provider alive: a
    /// wrapper may have started it and left.
    pub(super) async fn orphaned(&self) {
        loop {
            tokio::time::sleep(INTERVAL).await;
            if self.connections.0.load(Ordering::Relaxed) == 0 && parent() != self.parent {
                return;
            }
        }
    }
}

/// `None` on Windows, where a child keeps the ID of a dead parent.
fn parent() -> Option<u32> {
    #[cfg(unix)]
    return Some(std::os::unix::process::parent_id());
    #[cfg(not(unix))]
    None
}
