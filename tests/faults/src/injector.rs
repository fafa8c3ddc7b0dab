//! Decides which request of a fault matrix run fails, and synchronises the server with the test, which may interrupt or
//! kill the provider while that request is held.

use crate::kind::{Fault, Moment, Operation};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::sync::{Notify, watch};

/// How long a server that refuses connections once does so: well below the shortest backoff.
const REFUSAL: Duration = Duration::from_millis(100);

/// The state of one fault. Once it is *armed*, it hits the requests with the operation's method.
#[derive(Debug)]
pub struct Injector {
    pub operation: Operation,
    pub fault: Fault,
    pub moment: Moment,
    armed: watch::Sender<bool>,
    /// A read between two attempts must not arm the fault a second time.
    was_armed: AtomicBool,
    /// Whether the Terraform step under test has begun.
    begun: watch::Sender<bool>,
    triggered: Notify,
    /// Whether a held request may go on.
    released: watch::Sender<bool>,
}

impl Injector {
    pub fn new(operation: Operation, fault: Fault, moment: Moment) -> Self {
        Self {
            operation,
            fault,
            moment,
            armed: watch::Sender::new(operation.begins_after().is_none()),
            was_armed: AtomicBool::new(false),
            begun: watch::Sender::new(false),
            triggered: Notify::new(),
            released: watch::Sender::new(!matches!(moment, Moment::Interrupted | Moment::Killed)),
        }
    }

    /// Whether a request with `method` must fail now.
    pub fn hits(&self, method: &str) -> bool {
        *self.armed.borrow() && method == self.operation.method()
    }

    /// Whether the TLS handshake must fail now.
    pub fn hits_encryption(&self) -> bool {
        *self.armed.borrow() && self.fault == Fault::Encryption
    }

    /// Arms the fault if the successful response to `method` is the one that precedes it.
    pub async fn before_response(&self, method: &str) {
        if self.operation.begins_after() == Some(method)
            && !self.was_armed.swap(true, Ordering::Relaxed)
        {
            self.armed.send_replace(true);
            // Give the listener time to close before the next request.
            tokio::time::sleep(Duration::from_millis(30)).await;
        }
    }

    /// Signals that the fault has hit a request, and disarms a one-time fault.
    pub fn trigger(&self) {
        self.triggered.notify_one();
        if self.moment == Moment::Once {
            self.armed.send_replace(false);
        }
    }

    /// Signals that the Terraform step under test begins.
    pub fn begin(&self) {
        self.begun.send_replace(true);
    }

    /// Lets a held request go on.
    pub fn release(&self) {
        self.released.send_replace(true);
    }

    /// Holds a failing request until [`Self::release`], which never comes for a killed provider.
    pub async fn hold(&self) {
        // This cannot fail: `self` owns the sender.
        let _ = self
            .released
            .subscribe()
            .wait_for(|released| *released)
            .await;
    }

    /// Waits until the fault has hit a request.
    pub async fn triggered(&self) {
        self.triggered.notified().await;
    }

    /// Waits until connections are to be refused.
    pub async fn until_refusing(&self) {
        let mut armed = self.armed.subscribe();
        let is_armed = armed.wait_for(|armed| *armed).await.is_ok();
        if !is_armed || self.fault != Fault::Refused {
            std::future::pending::<()>().await;
        }
    }

    /// Signals the refusal, and waits until connections are to be accepted again.
    pub async fn until_accepting(&self) {
        let _ = self.begun.subscribe().wait_for(|begun| *begun).await;
        self.triggered.notify_one();
        if self.moment != Moment::Once {
            std::future::pending::<()>().await;
        }
        tokio::time::sleep(REFUSAL).await;
        self.armed.send_replace(false);
    }
}
