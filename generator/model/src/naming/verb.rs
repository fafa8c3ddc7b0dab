//! The English verbs by which inference and the search tell what an operation does.
//!
//! [`Verb`] classifies any word; [`verbs`] has the narrower lists of single rules.

use std::collections::HashMap;
use std::sync::LazyLock;

/// What an operation does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    Create,
    /// Creates an object, or links one that exists.
    Add,
    /// Creates or replaces.
    Upsert,
    Read,
    List,
    Update,
    Delete,
    /// A rare word such as "retire", which means delete only if the API has no plainer one.
    End,
    /// Begins something, which is an object if it can be deleted.
    Start,
    /// An action, whose effect no delete can undo.
    Act,
    /// The words contradict each other, as in "get or create".
    Other,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Usage {
    /// Always a verb, in any position.
    Certain,
    /// It may also be a noun.
    Common,
    /// `infer::evidence` chooses no operation by it.
    Rare,
}

/// The certain, common and rare words of each verb.
const WORDS: [(Verb, [&str; 3]); 10] = [
    (
        Verb::Create,
        [
            "create",
            "new insert register store",
            "define enrol enroll make provision",
        ],
    ),
    (Verb::Add, ["add", "assign attach associate grant link", ""]),
    (
        Verb::Upsert,
        ["upsert", "set put save write replace", "apply ensure"],
    ),
    (
        Verb::Read,
        [
            "get retrieve describe",
            "read show fetch info view detail details find lookup",
            "display examine inspect obtain peek",
        ],
    ),
    (
        Verb::List,
        [
            "",
            "list index search",
            "browse count enumerate filter ls query",
        ],
    ),
    (
        Verb::Update,
        [
            "update edit modify",
            "patch change alter configure rename",
            "adjust amend reconfigure revise",
        ],
    ),
    (
        Verb::Delete,
        [
            "delete remove destroy",
            "del deregister unregister unassign detach disassociate revoke unlink",
            "drop erase rm",
        ],
    ),
    (
        Verb::End,
        [
            "",
            "",
            "abolish decommission deprovision discard dismantle dispose eliminate expunge forget retire scrap \
             teardown terminate trash undefine",
        ],
    ),
    (
        Verb::Start,
        [
            "",
            "",
            "begin buy clone copy deploy export generate initiate launch order publish purchase queue request run start train",
        ],
    ),
    (
        Verb::Act,
        [
            "",
            "",
            "accept acknowledge analyse analyze anonymise anonymize approve archive authenticate calculate cancel capture \
             charge check combine complete compute confirm convert decline detect dispatch estimate evaluate execute \
             flush invoke login logout merge move notify pay predict preview process purge quote reboot redact redeem \
             refresh refund reject render report resend reset restart restore retry review rollback rotate scan send \
             signal simulate stop submit sync test toggle transfer translate trigger validate verify wipe withdraw",
        ],
    ),
];

/// Subsets of verbs, each for the rules that its comment names.
pub mod verbs {
    /// In an id or summary: the operation creates.
    pub const CREATING: &[&str] = &["create", "add", "new", "upsert"];
    /// In an id or summary: a second request for the same object may be refused.
    pub const CREATING_ONCE: &[&str] = &["create", "new", "enable", "register", "install"];
    /// In an id or summary: the request may be repeated.
    pub const UPSERTING: &[&str] = &["upsert", "write", "set", "put", "replace", "save"];
    /// In an id or summary: the object exists already.
    pub const EDITING: &[&str] = &["update", "edit", "modify", "change", "rename"];
    /// The three of [`EDITING`] that always mean an update.
    pub const UPDATING: &[&str] = EDITING.split_at(3).0;
    /// In an id or summary: a request with a list of ids does not replace the whole set.
    pub const NOT_REPLACING: &[&str] = &[
        "add", "archive", "batch", "bulk", "delete", "move", "order", "remove", "reorder", "sort",
    ];

    /// As the last path segment of a POST, best first: `/pets/new`, `/pets/{id}/edit`, `/pets/{id}:remove`.
    pub const CREATE_SEGMENTS: &[&str] = &["create", "new", "add"];
    pub const UPDATE_SEGMENTS: &[&str] = &["update", "edit"];
    pub const DELETE_SEGMENTS: &[&str] = &["delete", "remove"];
    /// As the last path segment: another way to create in the collection, as in `/models/import`.
    pub const IMPORT_SEGMENTS: &[&str] = &["import", "register", "upload"];

    /// No noun begins with one of these, so `createuser` is two words.
    pub const PREFIXES: &[&str] = &["create", "update", "delete", "remove"];
    /// The search tries no operation because of these words: they link objects, or may start work.
    pub(super) const UNSAFE_TO_TRY: &str = "assign associate attach count detach disassociate filter grant index link rename unassign unlink";
}

static BY_WORD: LazyLock<HashMap<&str, (Verb, Usage)>> = LazyLock::new(|| {
    let usages = [Usage::Certain, Usage::Common, Usage::Rare];
    let rows = WORDS.iter().flat_map(|(verb, all)| {
        all.iter()
            .zip(usages)
            .map(|(words, usage)| (words, (*verb, usage)))
    });
    rows.flat_map(|(words, meaning)| words.split_whitespace().map(move |word| (word, meaning)))
        .collect()
});

impl Verb {
    /// The verb of any word in lower case.
    pub fn of(word: &str) -> Option<Self> {
        Self::up_to(Usage::Rare, word)
    }

    /// The verb of a common word that begins a phrase.
    pub fn leading(word: &str) -> Option<Self> {
        Self::up_to(Usage::Common, word)
    }

    /// The verb of a word that cannot be a noun.
    pub fn certain(word: &str) -> Option<Self> {
        Self::up_to(Usage::Certain, word)
    }

    /// The verb of a word for the search, which sends real requests. No response can tell a `POST` that reads or deletes
    /// from an action before it has run, so doubtful words give `None`. `List` counts as `Read`, and `Add` as `Create`.
    pub fn for_search(word: &str) -> Option<Self> {
        match (word, Self::of(word)) {
            (_, Some(_)) if tfsdk_conventions::is_listed(word, verbs::UNSAFE_TO_TRY) => None,
            ("all" | "load", _) | (_, Some(Self::List)) => Some(Self::Read),
            ("replace", _) => Some(Self::Update),
            ("store", _) => Some(Self::Upsert),
            ("deregister" | "revoke" | "unregister", _) => Some(Self::End),
            (_, Some(Self::Add)) => Some(Self::Create),
            (_, Some(Self::Start | Self::Act)) => None,
            (_, verb) => verb,
        }
    }

    fn up_to(rarest: Usage, word: &str) -> Option<Self> {
        let (verb, usage) = BY_WORD.get(word)?;
        (*usage <= rarest).then_some(*verb)
    }

    pub fn is_read(self) -> bool {
        matches!(self, Self::Read | Self::List)
    }

    pub fn may_create(self) -> bool {
        matches!(self, Self::Create | Self::Add | Self::Upsert)
    }
}
