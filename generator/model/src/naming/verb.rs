//! The words that say what an operation does.

use std::collections::HashMap;
use std::sync::LazyLock;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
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
    /// Deletes in an API that has no plainer word for it.
    End,
    /// Begins something, which is an object if it can be deleted.
    Start,
    /// Has an effect that no delete takes back.
    Act,
    /// Its words contradict each other.
    Other,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Usage {
    /// A verb wherever it stands.
    Certain,
    /// It may also be a noun.
    Common,
    /// Mapping version 3 chooses no operation by it.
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

    /// The verb of a word that is no noun.
    pub fn certain(word: &str) -> Option<Self> {
        Self::up_to(Usage::Certain, word)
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
