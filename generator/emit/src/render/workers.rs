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

/// A thread that is joined also when it is dropped, since detaching one as it ends can crash in glibc.
pub struct Worker<'scope, T>(Option<ScopedJoinHandle<'scope, T>>);

impl<T> Drop for Worker<'_, T> {
    fn drop(&mut self) {
        if let Some(Err(panic)) = self.0.take().map(ScopedJoinHandle::join)
            && !thread::panicking()
        {
            std::panic::resume_unwind(panic);
        }
    }
}

pub fn spawn<'scope, T: Send + 'scope>(
    scope: &'scope Scope<'scope, '_>,
    work: impl FnOnce() -> T + Send + 'scope,
) -> Result<Worker<'scope, T>, Problem> {
    let started = thread::Builder::new()
        .stack_size(STACK)
        .spawn_scoped(scope, work);
    let thread = started.map_err(|error| Problem {
        sentence: format!("cannot start a thread: {error}"),
        help: "raise the limit of processes or of memory; nothing was written".to_owned(),
    })?;
    Ok(Worker(Some(thread)))
}

pub fn join<T>(mut worker: Worker<'_, T>) -> T {
    let thread = worker
        .0
        .take()
        .expect("a worker has its thread until it is joined");
    thread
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
        let work = &work;
        let mut workers = Vec::new();
        // Dropped before the workers, so that none still waits to send when it is joined.
        let mut queues = Vec::new();
        for first in 0..count {
            let (sender, queue) = sync_channel(AHEAD);
            let mut own = jobs.iter().skip(first).step_by(count);
            let send_all = move || own.all(|job| sender.send(work(job)).is_ok());
            workers.push(spawn(scope, send_all)?);
            queues.push(queue);
        }
        // A queue ends early only if its thread panicked, which dropping its worker reports.
        let turns = queues.iter().cycle().take(jobs.len());
        turns
            .map_while(|queue| queue.recv().ok())
            .try_for_each(&mut receive)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::atomic::{AtomicUsize, Ordering};

    #[test]
    fn the_workers_have_ended_when_the_receiver_fails() {
        static RUNNING: AtomicUsize = AtomicUsize::new(0);
        struct SlowEnd;
        impl Drop for SlowEnd {
            fn drop(&mut self) {
                thread::sleep(std::time::Duration::from_millis(50));
                RUNNING.fetch_sub(1, Ordering::SeqCst);
            }
        }
        thread_local!(static END: SlowEnd = {
            RUNNING.fetch_add(1, Ordering::SeqCst);
            SlowEnd
        });
        let fail = |()| Err(Problem::bug("the disk is full"));
        assert!(in_order(&[(); 100], |_| END.with(|_| ()), fail).is_err());
        assert_eq!(RUNNING.load(Ordering::SeqCst), 0);
    }
}
