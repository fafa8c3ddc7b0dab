//! Writes files on a thread of its own: a large crate has thousands, which take the kernel as long as rendering them.

use super::disk::{Problem, failed};
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::path::PathBuf;
use std::sync::mpsc::{SyncSender, sync_channel};
use std::thread::{self, JoinHandle};

/// With `LARGE`, bounds the memory of the files that wait. It has room for the many small examples, which come first,
/// so that the types are rendered while those are written.
const AHEAD: usize = 2048;
/// The caller itself writes a longer file.
const LARGE: usize = 32 << 10;

/// Paths are relative to the crate.
pub enum Job {
    Folder(String),
    File(String, String),
}

#[derive(Clone)]
pub struct Folders {
    /// Where the jobs write.
    pub staging: PathBuf,
    /// The folder that errors name, since the staging folder is temporary.
    pub target: PathBuf,
}

impl Folders {
    fn run(&self, job: Job) -> Result<(), Problem> {
        let (what, path, done) = match &job {
            Job::Folder(path) => (
                "make",
                path,
                std::fs::create_dir_all(self.staging.join(path)),
            ),
            Job::File(path, text) => ("write", path, std::fs::write(self.staging.join(path), text)),
        };
        done.map_err(|error| failed(what, &self.target.join(path), &error))
    }
}

pub fn parent(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(parent, _)| parent)
}

/// Does jobs until one fails. Dropping it waits for them.
pub struct Writer {
    folders: Folders,
    running: Option<(SyncSender<Job>, Thread)>,
}

type Thread = JoinHandle<Result<(), Problem>>;

// The public `Writing` must keep both traits. A panic leaves no half-changed state: the thread is either present or
// gone.
impl UnwindSafe for Writer {}
impl RefUnwindSafe for Writer {}

impl Writer {
    pub fn start(folders: Folders) -> Result<Self, Problem> {
        let (queue, jobs) = sync_channel(AHEAD);
        let own = folders.clone();
        let work = move || jobs.iter().try_for_each(|job| own.run(job));
        let thread = thread::Builder::new().spawn(work);
        let thread = thread.map_err(|error| failed("write to", &folders.target, &error))?;
        let running = Some((queue, thread));
        Ok(Self { folders, running })
    }

    /// The error may be that of an earlier job.
    pub fn add(&mut self, job: Job) -> Result<(), Problem> {
        if let Job::File(path, text) = &job
            && text.len() > LARGE
        {
            // Its folder may still be in the queue.
            self.folders.run(Job::Folder(parent(path).to_owned()))?;
            return self.folders.run(job);
        }
        match &self.running {
            Some((queue, _)) if queue.send(job).is_ok() => Ok(()),
            _ => self.finish(),
        }
    }

    /// Waits for all jobs. After a failure it keeps failing, so that no incomplete crate is put in place.
    pub fn finish(&mut self) -> Result<(), Problem> {
        let ended = || Problem::bug("the thread that writes files has ended");
        let (queue, thread) = self.running.take().ok_or_else(ended)?;
        drop(queue);
        thread.join().map_err(|_| ended())?
    }
}

impl Drop for Writer {
    fn drop(&mut self) {
        drop(self.finish());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failure_is_reported_and_ends_the_writing() {
        let folder = tempfile::tempdir().expect("a folder");
        let file = |name: &str| Job::File(name.to_owned(), String::new());
        let (staging, target) = (folder.path().to_owned(), "crate".into());
        let mut writer = Writer::start(Folders { staging, target }).expect("a thread");
        let added = ["first", "missing/second", "third"].map(|name| writer.add(file(name)));
        let mut all = added.into_iter().chain([writer.finish()]);
        let problem = all.find_map(Result::err).expect("a problem");
        let start = "cannot write `crate/missing/second`";
        assert!(problem.sentence.starts_with(start), "{problem}");
        assert!(writer.finish().is_err() && writer.add(file("fourth")).is_err());
        assert_eq!(folder.path().read_dir().expect("readable").count(), 1);
    }
}
