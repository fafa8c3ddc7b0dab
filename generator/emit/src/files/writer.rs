//! Writes files on a thread of its own: a large crate has thousands, which take the kernel as long as rendering them.

use super::disk::{Problem, failed};
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{SyncSender, sync_channel};
use std::thread::{self, JoinHandle};

/// With `LARGE`, bounds the memory of the files that wait.
const AHEAD: usize = 32;
/// The caller itself writes a longer file.
const LARGE: usize = 32 << 10;

pub enum Job {
    Folder(PathBuf),
    File(PathBuf, String),
}

impl Job {
    fn run(self) -> Result<(), Problem> {
        match self {
            Self::Folder(path) => {
                std::fs::create_dir_all(&path).map_err(|error| failed("make", &path, &error))
            }
            Self::File(path, text) => {
                std::fs::write(&path, text).map_err(|error| failed("write", &path, &error))
            }
        }
    }
}

/// Does jobs until one fails. Dropping it waits for them.
pub struct Writer(Option<(SyncSender<Job>, Thread)>);

type Thread = JoinHandle<Result<(), Problem>>;

// `Writing` was released with both. A panic leaves no state half changed here: the thread is there or is gone.
impl UnwindSafe for Writer {}
impl RefUnwindSafe for Writer {}

impl Writer {
    /// `folder` is for the error.
    pub fn start(folder: &Path) -> Result<Self, Problem> {
        let (queue, jobs) = sync_channel(AHEAD);
        let thread = thread::Builder::new().spawn(move || jobs.iter().try_for_each(Job::run));
        let thread = thread.map_err(|error| failed("write to", folder, &error))?;
        Ok(Self(Some((queue, thread))))
    }

    /// The error may be that of an earlier job.
    pub fn add(&mut self, job: Job) -> Result<(), Problem> {
        if let Job::File(path, text) = &job
            && text.len() > LARGE
        {
            // Its folder may still be in the queue.
            Job::Folder(path.with_file_name("")).run()?;
            return job.run();
        }
        match &self.0 {
            Some((queue, _)) if queue.send(job).is_ok() => Ok(()),
            _ => self.finish(),
        }
    }

    /// Waits for all jobs. After a failure it keeps failing, so that no incomplete crate is put in place.
    pub fn finish(&mut self) -> Result<(), Problem> {
        let ended = || Problem::bug("the thread that writes files has ended");
        let (queue, thread) = self.0.take().ok_or_else(ended)?;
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
        let file = |name: &str| Job::File(folder.path().join(name), String::new());
        let mut writer = Writer::start(folder.path()).expect("a thread");
        let added = ["first", "missing/second", "third"].map(|name| writer.add(file(name)));
        let mut all = added.into_iter().chain([writer.finish()]);
        let problem = all.find_map(Result::err).expect("a problem");
        assert!(problem.sentence.contains("second"), "{}", problem.sentence);
        assert!(writer.finish().is_err() && writer.add(file("fourth")).is_err());
        assert_eq!(folder.path().read_dir().expect("readable").count(), 1);
    }
}
