//! Reads and parses each input file or URL once, and finds the source text of its nodes for diagnostics.

pub(super) mod bytes;
mod encoding;
mod neighbours;
pub(super) mod within;

use super::locate::origin::Grafts;
use super::locate::{Spans, json};
use super::parse::{self, Parsed, parse};
use super::remote::Fetch;
use super::tree::index::MemberIndex;
use super::{FileType, Place, Pointer, Position, Tree, remote};
use crate::diagnostic::{Code, Diagnostic};
use encoding::decode;
use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ffi::{OsStr, OsString};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use url::Url;
use within::is_within;

const EMPTY: &str = "give an OpenAPI document";

/// One input file.
#[derive(Clone, Debug, Default)]
pub struct SourceFile {
    /// As the user or a reference gave it; for a URL, without credentials and query.
    pub path: PathBuf,
    /// Where it was fetched from.
    pub url: Option<Url>,
    pub text: String,
    pub tree: Tree,
    /// Duplicate keys. The tree has the last value of each.
    pub repeated: Vec<Box<str>>,
    pub(super) member_index: MemberIndex,
    /// Absent for JSON.
    pub(super) spans: Option<Rc<Spans>>,
    /// The original text, if Unicode spaces were replaced in `text`.
    pub(super) verbatim: Option<String>,
}

impl SourceFile {
    fn new(text: String, parsed: Parsed) -> Self {
        Self {
            text,
            tree: parsed.tree,
            repeated: parsed.repeated,
            spans: parsed.spans.map(Rc::new),
            verbatim: parsed.verbatim,
            ..Self::default()
        }
    }

    /// The node at `pointer`, found quickly among many.
    pub fn at(&self, pointer: &Pointer) -> Option<&Tree> {
        let mut steps = pointer.steps();
        steps.try_fold(&self.tree, |node, (above, segment)| match node {
            Tree::Object(_) => self.member_index.member(above, node, &segment),
            _ => node.step(&segment),
        })
    }

    /// The file with its Unicode spaces as content, if they were replaced and it is YAML with them too.
    pub(super) fn as_written(&self) -> Option<Self> {
        let mut text = self.verbatim.clone()?;
        let parsed = parse::yaml(&mut text).ok()?;
        Some(Self::new(text, parsed))
    }

    /// The spans of at least the `wanted` nodes, which must include their ancestors.
    pub(super) fn spans(&self, wanted: &dyn Fn(&Pointer) -> bool) -> Cow<'_, Spans> {
        match &self.spans {
            Some(spans) => Cow::Borrowed(spans),
            None => Cow::Owned(json::spans(&self.text, wanted).unwrap_or_default()),
        }
    }

    /// The byte range of each wanted node, or of its nearest existing ancestor.
    fn locate(&self, wanted: &[(Pointer, Place)]) -> Vec<Range<usize>> {
        let mut on_the_way = BTreeSet::new();
        for (pointer, _) in wanted {
            let mut node = pointer.clone();
            while !node.as_str().is_empty() && on_the_way.insert(node.clone()) {
                node = node.parent();
            }
        }
        let spans = self.spans(&|pointer| on_the_way.contains(pointer));
        let find = |(pointer, place): &(Pointer, Place)| spans.find(&self.text, pointer, *place);
        wanted.iter().map(find).collect()
    }

    pub(super) fn locate_one(&self, pointer: &Pointer, place: Place) -> Range<usize> {
        self.locate(&[(pointer.clone(), place)]).remove(0)
    }
}

/// All files read so far. References lead to more of them while the first is being converted.
#[derive(Clone, Debug, Default)]
pub struct Sources {
    files: RefCell<Vec<Rc<SourceFile>>>,
    /// The result of reading each path or URL.
    known: RefCell<BTreeMap<OsString, Result<usize, Box<Diagnostic>>>>,
    located: RefCell<HashMap<(Position, Place), Range<usize>>>,
    /// The folder that references must not leave, unless it is that of the document.
    reference_root: Option<PathBuf>,
    /// Whether references of a document may lead to a path.
    allowed: RefCell<BTreeMap<(usize, OsString), bool>>,
    /// Absent when nothing may be fetched.
    remote: Option<Rc<dyn Fetch>>,
    grafts: RefCell<Grafts>,
}

impl Sources {
    /// Lets references lead to all files below `folder`.
    #[must_use]
    pub fn with_reference_root(self, folder: Option<PathBuf>) -> Self {
        Self {
            reference_root: folder,
            ..self
        }
    }

    /// Allows URLs to be fetched.
    #[must_use]
    pub fn with_remote(self, remote: impl Fetch + 'static) -> Self {
        Self {
            remote: Some(Rc::new(remote)),
            ..self
        }
    }

    /// From which hosts documents were fetched, and how many.
    pub fn hosts(&self) -> BTreeMap<String, usize> {
        self.remote
            .as_ref()
            .map(|one| one.hosts())
            .unwrap_or_default()
    }

    /// Puts a changed tree in the place of that of a file. Its text stays as it is.
    pub fn replace(&self, number: usize, tree: Tree) {
        let mut file = SourceFile::clone(&self.file(number));
        file.tree = tree;
        self.files.borrow_mut()[number] = Rc::new(file);
    }

    /// Frees the trees of the files `numbers`, and keeps their text.
    pub fn forget_trees(&mut self, numbers: &[usize]) {
        let files = self.files.get_mut();
        for number in numbers {
            // A file that is still borrowed elsewhere keeps its tree.
            if let Some(file) = files.get_mut(*number).and_then(Rc::get_mut) {
                file.tree = Tree::default();
                file.member_index = MemberIndex::default();
            }
        }
    }

    /// Records that an overlay put the node `here`, and that its text is at `origin`.
    pub fn graft(&self, here: Position, origin: Position) {
        self.grafts.borrow_mut().add(here, origin);
    }

    /// Records that an overlay removed a node. `length` is that of its list, if it was an element.
    pub fn ungraft(&self, gone: &Position, length: Option<usize>) {
        let mut grafts = self.grafts.borrow_mut();
        let list = Position {
            file: gone.file,
            pointer: gone.pointer.parent(),
        };
        match (length, gone.pointer.last().parse::<usize>()) {
            (Some(length), Ok(index)) => grafts.remove_element(&list, index, length),
            _ => drop(grafts.forget(gone)),
        }
    }

    /// Where a node's text is: at `position`, unless an overlay inserted or moved it.
    pub fn origin(&self, position: &Position) -> Position {
        self.grafts.borrow().origin(position)
    }

    /// Whether references of the document `root` may lead to the file at `path`.
    pub fn may_refer(&self, root: usize, path: &Path) -> bool {
        let document = self.file(root);
        // A fetched document may not refer to local files.
        if document.url.is_some() {
            return false;
        }
        let key = (root, path.as_os_str().to_owned());
        let known = self.allowed.borrow().get(&key).copied();
        known.unwrap_or_else(|| {
            let beside = document.path.parent().unwrap_or(Path::new(""));
            let root = self.reference_root.as_deref().unwrap_or(beside);
            let may = is_within(path, root);
            self.allowed.borrow_mut().insert(key, may);
            may
        })
    }

    /// Every path that was asked for, also those that could not be read.
    pub fn paths(&self) -> Vec<PathBuf> {
        let (known, files) = (self.known.borrow(), self.files.borrow());
        known
            .keys()
            .map(PathBuf::from)
            .chain(files.iter().map(|file| file.path.clone()))
            .collect()
    }

    /// Records a file that was read and not parsed.
    pub(super) fn list(&self, path: &Path) {
        self.files.borrow_mut().push(Rc::new(SourceFile {
            path: path.to_owned(),
            ..SourceFile::default()
        }));
    }

    /// How many files were read so far.
    pub fn count(&self) -> usize {
        self.files.borrow().len()
    }

    pub fn file(&self, number: usize) -> Rc<SourceFile> {
        Rc::clone(&self.files.borrow()[number])
    }

    /// Finds many places in one walk through each JSON file; [`Self::locate`] is cheap afterwards.
    pub fn locate_all(&self, wanted: &[(Position, Place)]) {
        let wanted: Vec<_> = wanted
            .iter()
            .map(|(position, place)| (self.origin(position), *place))
            .collect();
        for number in 0..self.files.borrow().len() {
            let here: Vec<_> = wanted
                .iter()
                .filter(|(position, _)| position.file == number)
                .collect();
            if here.is_empty() {
                continue;
            }
            let pointers: Vec<_> = here
                .iter()
                .map(|(position, place)| (position.pointer.clone(), *place))
                .collect();
            let ranges = self.file(number).locate(&pointers);
            let mut located = self.located.borrow_mut();
            for (place, range) in here.into_iter().zip(ranges) {
                located.insert(place.clone(), range);
            }
        }
    }

    /// One diagnostic for each duplicate key of a file.
    pub fn repeated(&self, number: usize, message: impl Fn(&str) -> Diagnostic) -> Vec<Diagnostic> {
        let file = self.file(number);
        if file.repeated.is_empty() {
            return Vec::new();
        }
        let spans = file.spans(&|_| true);
        let repetitions = spans.repetitions(&file.text).into_iter();
        repetitions
            .map(|repetition| {
                message(repetition.key)
                    .at_bytes(number, repetition.last, "again here")
                    .at_bytes(number, repetition.first, "first here")
            })
            .collect()
    }

    /// A note that points at the first Unicode space that was read as an ordinary one.
    pub fn replaced_spaces(&self, number: usize) -> Option<Diagnostic> {
        let file = self.file(number);
        let pairs = file.text.chars().zip(file.verbatim.as_ref()?.chars());
        let offset: usize = pairs
            .take_while(|(a, b)| a == b)
            .map(|(a, _)| a.len_utf8())
            .sum();
        let message =
            "no-break, wide or zero-width spaces around keys and values are read as whitespace";
        Some(
            Diagnostic::note(Code::Syntax, message)
                .at_bytes(number, offset..offset, "the first one")
                .help("replace them with ordinary spaces, or quote the value that they belong to"),
        )
    }

    /// The file and byte range of a node's text.
    pub fn locate(&self, position: &Position, place: Place) -> (usize, Range<usize>) {
        let wanted = (self.origin(position), place);
        let file = wanted.0.file;
        if !self.located.borrow().contains_key(&wanted) {
            self.locate_all(std::slice::from_ref(&wanted));
        }
        let range = self.located.borrow().get(&wanted).cloned();
        (file, range.unwrap_or(0..0))
    }

    /// The number of the input that the user named: a file, a URL, a pipe, or `-` for standard input.
    /// Each is read once.
    ///
    /// # Errors
    /// An input that is missing, empty, beyond a limit, not Unicode, or neither YAML nor JSON.
    pub fn read(&self, path: &Path) -> Result<usize, Box<Diagnostic>> {
        if let Some(url) = remote::of_path(path) {
            return self.fetch(&url, None);
        }
        match bytes::stream_name(path) {
            Some(name) => self.once(name.as_os_str(), || {
                self.add_bytes(&name, bytes::of_stream(path, &name)?)
            }),
            None => self.read_file(path),
        }
    }

    /// Like [`Self::read`], for a path that another file names. A pipe there could block for ever.
    ///
    /// # Errors
    /// Also anything but a regular file.
    pub fn read_file(&self, path: &Path) -> Result<usize, Box<Diagnostic>> {
        self.once(path.as_os_str(), || {
            self.add_bytes(path, bytes::of_file(path)?)
        })
    }

    /// Whether there is certainly nothing at `path`.
    pub fn is_missing(path: &Path) -> bool {
        matches!(path.try_exists(), Ok(false))
    }

    /// The number of the document at `url`, to which the file `from` refers. Each URL is fetched once.
    ///
    /// # Errors
    /// Fetching is disabled or refused, the request fails, or the response is not a document.
    pub fn fetch(&self, url: &Url, from: Option<usize>) -> Result<usize, Box<Diagnostic>> {
        let Some(remote) = &self.remote else {
            return Err(remote::forbidden(url));
        };
        let mut url = url.clone();
        url.set_fragment(None);
        self.once(url.as_str().as_ref(), || {
            let from = from.and_then(|number| self.file(number).url.clone());
            let fetched = remote.fetch(&url, from.as_ref())?;
            let shown = remote::shown(&url);
            let text = decode(fetched.bytes, &shown)?;
            self.insert(PathBuf::from(shown), Some(fetched.url), text)
        })
    }

    /// The cached result of `make` for `key`.
    fn once(
        &self,
        key: &OsStr,
        make: impl FnOnce() -> Result<usize, Box<Diagnostic>>,
    ) -> Result<usize, Box<Diagnostic>> {
        if let Some(known) = self.known.borrow().get(key) {
            return known.clone();
        }
        let made = make();
        self.known.borrow_mut().insert(key.to_owned(), made.clone());
        made
    }

    fn add_bytes(&self, path: &Path, bytes: Vec<u8>) -> Result<usize, Box<Diagnostic>> {
        self.add(path, decode(bytes, &path.to_string_lossy())?)
    }

    /// Parses `text` as the content of the file `path`.
    ///
    /// # Errors
    /// A text that is empty, or neither YAML nor JSON.
    pub fn add(&self, path: &Path, text: String) -> Result<usize, Box<Diagnostic>> {
        self.insert(path.to_owned(), None, text)
    }

    /// Like [`Self::add`], for a text that is not written yet: other files that name `path` get it.
    ///
    /// # Errors
    /// As for [`Self::add`].
    pub fn add_unwritten(&self, path: &Path, text: String) -> Result<usize, Box<Diagnostic>> {
        let added = self.add(path, text);
        let key = crate::source::normal(path).into_os_string();
        self.known.borrow_mut().insert(key, added.clone());
        added
    }

    /// Whether `message` reports that a file is empty.
    pub fn is_about_nothing(message: &Diagnostic) -> bool {
        message.help.as_deref() == Some(EMPTY)
    }

    fn insert(
        &self,
        path: PathBuf,
        url: Option<Url>,
        mut text: String,
    ) -> Result<usize, Box<Diagnostic>> {
        text.drain(..text.len() - text.trim_start_matches('\u{feff}').len());
        if text.trim().is_empty() {
            return Err(unreadable(format!("`{}` is empty", path.display()), EMPTY));
        }
        let (parsed, error) = match parse(&mut text) {
            Ok(parsed) => (parsed, None),
            Err(error) => (Parsed::default(), Some(error)),
        };
        // Almost any text is a YAML string.
        if (error.is_some() || parsed.tree.as_str().is_some())
            && let Some(found) = FileType::of_text(&text)
        {
            return Err(unreadable(
                format!("`{}` is {}", path.display(), found.name),
                found.help,
            ));
        }
        let number = self.count();
        self.files.borrow_mut().push(Rc::new(SourceFile {
            path,
            url,
            ..SourceFile::new(text, parsed)
        }));
        error.map_or(Ok(number), |error| {
            Err(Box::new(error.into_diagnostic(number)))
        })
    }
}

/// The text of a file that is to be edited, without its byte order mark.
///
/// # Errors
/// A file that is missing, too large or not Unicode.
pub fn read_text(path: &Path) -> Result<String, Box<Diagnostic>> {
    decode(bytes::of_file(path)?, &path.to_string_lossy())
}

fn unreadable(message: String, help: &str) -> Box<Diagnostic> {
    Box::new(Diagnostic::error(Code::UnreadableFile, message).help(help))
}
