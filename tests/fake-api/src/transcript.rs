//! With `TRANSCRIPTS=FOLDER`, writes the requests of each test to a file, so that two builds can be compared.

use crate::{Request, Response};
use std::cell::RefCell;
use std::fs::File;
use std::io::Write;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};

pub(crate) type Copies = Arc<Mutex<Vec<Request>>>;

thread_local! {
    static COPIES: RefCell<Option<Copies>> = const { RefCell::new(None) };
}

/// Makes the servers that this thread starts from now on add their requests to `copies`.
pub fn copy_requests_to(copies: Option<Arc<Mutex<Vec<Request>>>>) {
    COPIES.set(copies);
}

pub(crate) fn copies() -> Option<Copies> {
    COPIES.with_borrow(Clone::clone)
}

pub(crate) struct Transcript {
    file: File,
    address: String,
}

/// The file for the transcript `name`, if transcripts are wanted.
pub fn transcript_file(name: &str) -> Option<PathBuf> {
    let folder = PathBuf::from(std::env::var_os("TRANSCRIPTS")?);
    std::fs::create_dir_all(&folder).expect("TRANSCRIPTS");
    Some(folder.join(name.replace("::", ".")))
}

impl Transcript {
    /// The test harness names each thread after its test.
    pub(crate) fn of_this_test(url: &str) -> Option<Self> {
        let path = transcript_file(std::thread::current().name()?)?;
        let file = File::options().create(true).append(true).open(path);
        Some(Self {
            file: file.expect("TRANSCRIPTS"),
            address: url.to_owned(),
        })
    }

    pub(crate) fn add(&self, request: &Request, response: &Response) {
        let line = format!("{} -> {}\n", request.summary(), response.status);
        let line = line.replace(&self.address, "URL");
        (&self.file)
            .write_all(line.as_bytes())
            .expect("TRANSCRIPTS");
    }
}
