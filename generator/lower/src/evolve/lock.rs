//! Finds and reads the *lock*: the `model.yaml` that the previous run wrote, which keeps names and schemas stable.
//!
//! It is the only record of names, schemas and upgrades, so no second file can disagree with it.

use crate::diagnostic::{Sink, Stopped};
use crate::lower::ModelFile;
use crate::model::Provider;
use crate::source::Sources;
use crate::{naming, replay};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock};
use std::thread::JoinHandle;

/// The help that errors about the lock end with, unless a newer `gen` wrote it.
pub const AFRESH: &str =
    "if no state depends on the provider yet, pass `--no-lock` to ignore its previous `model.yaml`";

/// Where the previous model is. The default has none. Clones share the model once it is read.
#[derive(Clone, Debug, Default)]
pub struct Lock {
    place: Option<Place>,
    /// Set by `--no-lock`.
    is_ignored: bool,
    model: Arc<OnceLock<Option<Provider>>>,
    /// The file's path, and the complete model. `model` lacks the documentation, which is read only on demand.
    whole: Arc<(OnceLock<PathBuf>, OnceLock<Option<Provider>>)>,
    /// Whether a run may overwrite the file before a later run needs the complete model.
    is_reused: bool,
    /// The types that inference decides again. An empty name stands for all.
    pub(crate) updates: Vec<String>,
    ahead: Arc<Mutex<Option<ReadAhead>>>,
    /// Nothing will be generated, so a state that cannot be upgraded is no error.
    pub(crate) is_preview: bool,
}

#[derive(Debug)]
struct ReadAhead {
    path: PathBuf,
    /// `None` once it is joined.
    thread: Option<JoinHandle<Option<Provider>>>,
}

impl ReadAhead {
    fn join(&mut self) -> Option<Provider> {
        self.thread.take()?.join().ok()?
    }
}

impl Drop for ReadAhead {
    /// Detaching the thread as it ends can crash in glibc.
    fn drop(&mut self) {
        self.join();
    }
}

#[derive(Clone, Debug)]
enum Place {
    Crate(PathBuf),
    /// The crate is `terraform-provider-<name>` in this folder.
    Below(PathBuf),
    /// The file follows from the provider's source address.
    ByAddress(Finder),
}

#[derive(Clone)]
struct Finder {
    find: Arc<Find>,
    /// The mapping's `provider.registry`.
    address: Arc<OnceLock<String>>,
}

type Find = dyn Fn(&str, &str) -> Option<PathBuf> + Send + Sync + std::panic::RefUnwindSafe;

impl std::fmt::Debug for Finder {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Finder")
    }
}

impl Lock {
    /// A model that is in memory.
    pub fn of(model: Provider) -> Self {
        Self {
            model: Arc::new(Some(model).into()),
            ..Self::default()
        }
    }

    /// Like [`Self::of`], for a preview: a state that cannot be upgraded is not an error.
    pub fn preview(model: Provider) -> Self {
        Self::of(model).previewed()
    }

    /// This lock for a preview: a state that cannot be upgraded is not an error.
    #[must_use]
    pub fn previewed(self) -> Self {
        Self {
            is_preview: true,
            ..self
        }
    }

    /// The model of the crate in `folder`, if there is one.
    pub fn in_crate(folder: &Path) -> Self {
        Self {
            place: Some(Place::Crate(folder.to_owned())),
            ..Self::default()
        }
    }

    /// The model of the crate `folder/terraform-provider-<name>`, if there is one.
    pub fn below(folder: &Path) -> Self {
        Self {
            place: Some(Place::Below(folder.to_owned())),
            ..Self::default()
        }
    }

    /// The model file that `find` gives for the provider's source address, if there is one.
    pub fn by_address(
        find: impl Fn(&str) -> Option<PathBuf> + Send + Sync + std::panic::RefUnwindSafe + 'static,
    ) -> Self {
        Self::by_name(move |address, _| find(address))
    }

    /// Like [`Self::by_address`], but `find` also gets the provider's name.
    pub fn by_name(
        find: impl Fn(&str, &str) -> Option<PathBuf> + Send + Sync + std::panic::RefUnwindSafe + 'static,
    ) -> Self {
        let finder = Finder {
            find: Arc::new(find),
            address: Arc::default(),
        };
        Self {
            place: Some(Place::ByAddress(finder)),
            ..Self::default()
        }
    }

    pub(crate) fn note_address(&self, address: Option<&str>) {
        if let (Some(Place::ByAddress(finder)), Some(address)) = (&self.place, address) {
            finder.address.get_or_init(|| address.to_owned());
        }
    }

    /// Reads and caches the previous model of the provider `name`. `None` if there is none, or after errors in `sink`.
    pub fn open(&self, name: &str, sources: &Sources, sink: &mut Sink) -> Option<&Provider> {
        if self.model.get().is_none() {
            let model = self.file(name).filter(|_| !self.is_ignored).map(|path| {
                self.whole.0.get_or_init(|| path.clone());
                match self.read_earlier(&path) {
                    Some(model) => Ok(model),
                    None => read(&path, sources, sink),
                }
            });
            // Do not cache a failure: with `--watch`, the next run must not mistake a broken lock for a missing one.
            let model = model.transpose().ok()?;
            self.model.get_or_init(|| model);
            if self.is_reused {
                self.whole();
            }
        }
        self.previous()
    }

    /// The folder of the file that [`open`](Self::open) has found.
    pub(crate) fn folder(&self) -> Option<&Path> {
        self.whole.0.get()?.parent()
    }

    /// Starts to read the lock that [`open`](Self::open) would read for `name`, while the document is parsed.
    pub fn read_ahead(&self, name: &str) {
        const STACK: usize = 16 << 20;
        let Some(path) = self.file(name).filter(|_| !self.is_ignored) else {
            return;
        };
        let file = path.clone();
        let thread = std::thread::Builder::new().stack_size(STACK);
        if let (Ok(thread), Ok(mut ahead)) = (
            thread.spawn(move || replay::baseline(&file)),
            self.ahead.lock(),
        ) {
            let thread = Some(thread);
            *ahead = Some(ReadAhead { path, thread });
        }
    }

    fn read_earlier(&self, path: &Path) -> Option<Provider> {
        let mut ahead = self.ahead.lock().ok()?.take()?;
        (ahead.path == path).then(|| ahead.join())?
    }

    /// Ignores the previous model, as `--no-lock` does.
    #[must_use]
    pub fn ignored(self) -> Self {
        Self {
            is_ignored: true,
            ..self
        }
    }

    /// Lets inference decide these types again, as `--update` does. An empty name stands for all.
    #[must_use]
    pub fn updating(self, types: &[String]) -> Self {
        Self {
            updates: types.to_vec(),
            ..self
        }
    }

    /// Reads the complete model at once, for several runs of which the first overwrites the file.
    #[must_use]
    pub fn reused(self) -> Self {
        Self {
            is_reused: true,
            ..self
        }
    }

    /// Whether there is a model of the provider `name`, even an ignored one.
    pub(crate) fn exists(&self, name: &str) -> bool {
        self.previous().is_some() || self.file(name).is_some()
    }

    /// Shows the previous model to `inspect`, also if it is ignored: `--no-lock` leaves the hand-written code in place.
    pub(super) fn inspect_existing<T>(
        &self,
        name: &str,
        inspect: impl FnOnce(&Provider) -> T,
    ) -> Option<T> {
        if let Some(previous) = self.previous() {
            return Some(inspect(previous));
        }
        let ignored = read(&self.file(name)?, &Sources::default(), &mut Sink::default());
        Some(inspect(&ignored.ok()?))
    }

    fn file(&self, name: &str) -> Option<PathBuf> {
        let path = match self.place.as_ref()? {
            Place::Crate(folder) => folder.join("model.yaml"),
            Place::Below(folder) => folder.join(naming::package(name)).join("model.yaml"),
            Place::ByAddress(Finder { find, address }) => find(
                address.get().unwrap_or(&naming::default_address(name)),
                name,
            )?,
        };
        // Ignore links and folders here: writing the crate reports them.
        path.symlink_metadata().ok()?.is_file().then_some(path)
    }

    /// The previous model, once it is open. It may lack documentation: see [`replay::baseline`].
    pub fn previous(&self) -> Option<&Provider> {
        self.model.get()?.as_ref()
    }
}

impl ModelFile for Lock {
    fn whole(&self) -> Option<&Provider> {
        let (path, model) = &*self.whole;
        model.get_or_init(|| replay::whole(path.get()?)).as_ref()
    }
}

fn read(path: &Path, sources: &Sources, sink: &mut Sink) -> Result<Provider, Stopped> {
    // The text and the tree are several times the model's size, so `sources` gets them only for messages.
    replay::baseline(path)
        .or_else(|| parse(path, &Sources::default(), &mut Sink::default()).ok())
        .map_or_else(|| parse(path, sources, sink), Ok)
}

fn parse(path: &Path, sources: &Sources, sink: &mut Sink) -> Result<Provider, Stopped> {
    let mut faults = Sink::default();
    let model = match sources.read(path) {
        Ok(number) => {
            replay::check_format(sources, number, sink)?;
            replay::read(sources, number, &mut faults)
        }
        Err(fault) => {
            faults.push(*fault);
            Err(Stopped)
        }
    };
    for fault in faults.diagnostics() {
        let help = format!(
            "this file records the previously generated provider: restore it from version \
             control; {AFRESH}"
        );
        sink.push(fault.clone().help(help));
    }
    model
}
