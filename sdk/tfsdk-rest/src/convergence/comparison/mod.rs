//! Compares the object on the server (*stored*) with the plan or state (*expected*) at the end of every read and write,
//! and produces the new state.
//!
//! Each pair of values gets a verdict. A write also records in the object's [`Memory`] (private state) how the server
//! rewrote the values that it sent, such as `"Tea "` to `"Tea"`. Later reads accept those rewrites and no others.
//!
//! | Verdict | The state gets | After a write, also |
//! | --- | --- | --- |
//! | `Same` | The expected value | |
//! | `Normalised`: proven equal, or filled in by the server | The sent value | A record in the memory |
//! | `Similar`: rewritten, perhaps with another meaning | The sent value | By the grade below |
//! | `Chosen`: the plan was unknown | The stored value | |
//! | `ByParts` | The result of comparing the members or elements | |
//! | `Subset`: only a part of the stored document counts | The result of comparing that part | |
//! | `Rekeyed`: a map's keys differ in letter case | The result of comparing under the configured keys | |
//! | `Drift` | The stored value; after a write, the planned one | One repair, then an error. `significance` has the exceptions |
//!
//! A rewrite has a *grade* (`Resemblance`). From worst to best, so that `min` picks the worse of two:
//!
//! | Grade | Sent | Stored | Result |
//! | --- | --- | --- | --- |
//! | `Different` | `"Tea"` | `"Coffee"` | Drift |
//! | `Extended` | `[443]` | `[22, 443]` | A warning, and the next plan shows the added element |
//! | `Similar` | `"main"` | `"refs/heads/main"` | An error, unless the mapping has `equal: similar` |
//! | `Rearranged` | `[b, a]` | `[a, b]` | Accepted. Also the grade of merged duplicates, and of a key that the server adds |
//! | `Equal` | `"Tea "` | `"Tea"` | Accepted |
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which two values are compared? | `node` is one pair; `objects`, `maps` and `lists` pair their parts |
//! | What is the verdict on a pair, and what follows from it? | `verdict`, with the `predicates` on its two values; `walk` |
//! | Did the write send this value? | `carried` |
//! | Is a difference after a write acceptable? | `rewrites`, from `grades` by the circumstances, and `tolerance` and `spelling` by the values |
//! | Does a remaining one contradict the plan? | `significance` |
//! | Has a removed value stayed? | `unapplied` |
//! | What does the memory have? | `recall` |
//! | What does a write add to it? | `learn` for rewrites, `defaults` for unconfigured arguments |
//!
//! A new rule about drift belongs here. The live test checks each outcome itself, so its observer (`inspects_outcomes`)
//! gets warnings where users get errors.

mod carried;
mod defaults;
mod grades;
mod learn;
mod lists;
mod maps;
mod node;
mod objects;
mod predicates;
mod recall;
mod rewrites;
mod significance;
mod spelling;
mod tolerance;
mod unapplied;
mod verdict;
mod walk;

pub(crate) use carried::Carried;
pub(super) use spelling::{folded, parsed};
pub(crate) use spelling::{has_same_letters, is_proven_equal, is_respelled};

use super::Memory;
use super::findings::Difference;
use super::memory::Moves;
use crate::declaration::Attribute;
use node::Node;
use tfsdk::Value;

/// What the expected object is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Against {
    /// The plan of a create or update.
    Plan,
    /// The state before a read.
    State,
}

/// The result of a comparison.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Compared {
    /// The new state. Nothing in it is unknown.
    pub value: Value,
    /// Where the server differs from the plan.
    pub differences: Vec<Difference>,
    /// Where the server has a similar value for the first time.
    pub similar: Vec<Difference>,
    /// The new memory, after a write.
    pub learned: Memory,
}

/// The versions of an object that are compared after a write.
#[derive(Clone, Copy)]
pub(crate) struct WriteValues<'a> {
    pub config: &'a Value,
    pub plan: &'a Value,
    /// The state that the memory belongs to; null after a create.
    pub prior: &'a Value,
    pub stored: &'a Value,
}

/// One run over an object.
struct Comparison<'a> {
    against: Against,
    /// The memory before this RPC.
    memory: &'a Memory,
    /// Whether the comparison follows a write, and builds a new memory.
    is_learning: bool,
    /// What the write has sent. A read does not use it.
    carried: &'a Carried,
    result: Compared,
    /// The new positions of list elements after a read.
    moves: Moves,
}

/// Compares by the declaration alone, without a memory.
pub(crate) fn compare(
    attributes: &'static [Attribute],
    expected: &Value,
    stored: &Value,
    against: Against,
) -> Compared {
    let root = Node::root(expected, stored);
    Comparison::new(against, &Memory::default()).run(attributes, &root)
}

/// Returns the state after a read. A difference from `state` is drift unless `memory` has it as a known rewrite.
pub(crate) fn compare_read(
    attributes: &'static [Attribute],
    memory: &Memory,
    state: &Value,
    stored: &Value,
) -> Value {
    let (refreshed, _moves) = compare_refresh(attributes, memory, state, stored);
    refreshed
}

/// Like [`compare_read`], for a state that is saved. Also returns the moves that make `memory` fit that state.
pub(crate) fn compare_refresh(
    attributes: &'static [Attribute],
    memory: &Memory,
    state: &Value,
    stored: &Value,
) -> (Value, Moves) {
    let mut root = Node::root(state, stored);
    // Only a node with memory keys consults the memory, which is of no use while that has nothing on any attribute.
    if memory.has_values() {
        root = root.with_memory_keys();
    }
    let mut comparison = Comparison::new(Against::State, memory);
    (comparison.object(attributes, &root), comparison.moves)
}

/// Compares the object after a write, and learns how the server normalises it.
pub(crate) fn compare_write(
    attributes: &'static [Attribute],
    memory: &Memory,
    values: WriteValues<'_>,
    carried: &Carried,
) -> Compared {
    let root = Node {
        config: values.config,
        prior: values.prior,
        ..Node::root(values.plan, values.stored).with_memory_keys()
    };
    let mut comparison = Comparison {
        is_learning: true,
        carried,
        ..Comparison::new(Against::Plan, memory)
    };
    // That partial updates blank what they omit is a fact about the server, not one value, so it outlasts the write.
    if memory.blanks_omitted() {
        comparison.result.learned.mark_blanks_omitted();
    }
    comparison.run(attributes, &root)
}

/// Like [`compare_write`], for the first write of an object.
pub(crate) fn compare_first_write(
    attributes: &'static [Attribute],
    values: WriteValues<'_>,
) -> Compared {
    let (memory, carried) = (Memory::default(), Carried::Everything);
    compare_write(attributes, &memory, values, &carried)
}

/// Whether the server still has the value `prior` of `attribute`. Parts that reads do not return, or that the server
/// has added to a subset, are ignored.
pub(super) fn stays(attribute: &'static Attribute, prior: &Value, stored: &Value) -> bool {
    let [prior, stored] =
        [prior, stored].map(|value| Value::object([(attribute.name, value.clone())]));
    let only = std::slice::from_ref(attribute);
    compare(only, &prior, &stored, Against::Plan)
        .differences
        .is_empty()
}

/// Whether a create of the object `planned` leaves no diff in `attribute` if the server then has `stored`.
pub(crate) fn settles_after_create(
    attribute: &'static Attribute,
    planned: &Value,
    stored: &Value,
) -> bool {
    let values = WriteValues {
        config: planned,
        plan: planned,
        prior: &Value::Null,
        stored,
    };
    let compared = compare_first_write(std::slice::from_ref(attribute), values);
    compared.differences.is_empty()
}

impl<'a> Comparison<'a> {
    fn new(against: Against, memory: &'a Memory) -> Self {
        Self {
            against,
            memory,
            is_learning: false,
            carried: &Carried::Everything,
            result: Compared::default(),
            moves: Moves::default(),
        }
    }

    fn run(mut self, attributes: &'static [Attribute], root: &Node<'_>) -> Compared {
        self.result.value = self.object(attributes, root);
        self.result
    }
}

#[cfg(test)]
mod memory_tests;
#[cfg(test)]
mod nothing_tests;
#[cfg(test)]
mod tests;
