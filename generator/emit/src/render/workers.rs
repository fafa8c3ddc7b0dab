//! Renders on several threads, while one thread receives the results in a fixed order.

use crate::files::Problem;
use std::sync::mpsc::sync_channel;
use std::thread::{self, Scope, ScopedJoinHandle};

/// Bounds the memory of results that wait for their turn.
const AHEAD: usize = 8;
/// More threads than this only wait for the receiver.
const MAX_THREADS: usize = 4;
/// Views recurse as deep as attributes nest.
const STACK: usize = 16 << 20;

pub fn spawn<'scope, T: Send + 'scope>(
    scope: &'scope Scope<'scope, '_>,
    work: impl FnOnce() -> T + Send + 'scope,
) -> Result<ScopedJoinHandle<'scope, T>, Problem> {
    let started = thread::Builder::new()
        .stack_size(STACK)
        .spawn_scoped(scope, work);
    started.map_err(|error| Problem {
        sentence: format!("cannot start a thread: {error}"),
        help: "raise the limit of processes or of memory; nothing was written".to_owned(),
    })
}

pub fn join<T>(worker: ScopedJoinHandle<'_, T>) -> T {
    worker
        .join()
        .unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

/// Passes the result of each job to `receive`, in the order of `jobs`.
pub fn in_order<Job: Sync, T: Send>(
    jobs: &[Job],
    work: impl Fn(&Job) -> T + Sync,
    mut receive: impl FnMut(T) -> Result<(), Problem>,
) -> Result<(), Problem> {
    let count = thread::available_parallelism().map_or(1, |count| count.get().min(MAX_THREADS));
    thread::scope(|scope| {
        let (mut queues, mut workers, work) = (Vec::new(), Vec::new(), &work);
        for first in 0..count {
            let (sender, queue) = sync_channel(AHEAD);
            let mut own = jobs.iter().skip(first).step_by(count);
            let send_all = move || own.all(|job| sender.send(work(job)).is_ok());
            workers.push(spawn(scope, send_all)?);
            queues.push(queue);
        }
        // A queue ends early only if its thread panicked, which `join` reports.
        let turns = queues.iter().cycle().take(jobs.len());
        let received = turns
            .map_while(|queue| queue.recv().ok())
            .try_for_each(&mut receive);
        drop(queues);
        // Dropping a handle would detach its thread, which can crash in glibc if the thread ends at that moment.
        for worker in workers {
            join(worker);
        }
        received
    })
}
