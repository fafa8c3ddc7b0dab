//! Trial lowerings, which lower a type only to look at the result. [`run`] is the one entry point, and [`Isolation`]
//! specifies what a trial cannot leave behind.
//!
//! | Caller | Asks | Isolation |
//! | --- | --- | --- |
//! | `assembly::proposals` | Is the resource only a candidate? Do its placeholders use the names before `rename`? | `Diagnostics` |
//! | `assembly::split` | Which attributes does a variant have? | `Diagnostics` |
//! | `locked::resource` | How much of the lock still fits? | `Diagnostics` |
//! | `resource::unread` | Can a list serve as the read? | `Diagnostics` |
//! | `resource::element` | What does the parent hide? | `Diagnostics` |
//! | `invocation::sessions` | Does the operation give an ephemeral resource? | `Diagnostics` |
//! | `assembly::overruled` | What would `--update` change? | `Notes` |
//! | `assembly::pairing` | Is the search's proposal better? | `Mapping` |
//! | `assembly::candidates` | Does this entry make a resource? | `Mapping` |
//! | `assembly::ineffective_keys` | Does a key take effect? | `Mapping` |
//!
//! No trial isolates the `Api`'s derived schemas or the servers that operations have used. Mapping lines are tried on a
//! *finished* model by `for_review::lower_amended`, which starts a new lowering and so has no context to isolate.

use super::Context;
use crate::diagnostic::Sink;
use crate::lower::attribute::cache::Objects;
use crate::lower::overrides::rules::Rules;
use crate::mapping::Mapping;
use std::rc::Rc;

/// What a trial keeps apart from the real lowering. Each level includes the previous one.
#[derive(Clone, Copy)]
pub enum Isolation<'a> {
    /// Only its diagnostics. It still notes missing deletes and skipped operations, counts as a match of the mapping's
    /// `rules`, and fills the caches.
    Diagnostics,
    /// Also those notes, and the caches, which `objects` replaces.
    Notes { objects: &'a Rc<Objects> },
    /// Also the matches of `rules`, because it runs under another mapping.
    Mapping {
        mapping: &'a Mapping,
        objects: &'a Rc<Objects>,
    },
}

/// The outcome of a trial, with the diagnostics that nobody has seen.
pub struct Trial<T> {
    pub outcome: T,
    pub sink: Sink,
}

/// Calls `lower` with a context and a sink that are isolated from `context`.
pub fn run<T>(
    context: Context<'_>,
    isolation: Isolation<'_>,
    lower: impl FnOnce(Context<'_>, &mut Sink) -> T,
) -> Trial<T> {
    let mut sink = Sink::default();
    let with_own_notes = Context {
        without_delete: &Default::default(),
        skip_reasons: &Default::default(),
        ..context
    };
    let rules;
    let context = match isolation {
        Isolation::Diagnostics => context,
        Isolation::Notes { objects } => Context {
            objects,
            ..with_own_notes
        },
        Isolation::Mapping { mapping, objects } => {
            rules = Rules::new(context.api, mapping);
            Context {
                mapping,
                objects,
                rules: &rules,
                ..with_own_notes
            }
        }
    };
    let outcome = lower(context, &mut sink);
    Trial { outcome, sink }
}

impl<T> Trial<T> {
    /// Makes the trial the real lowering: reports its diagnostics, and returns its outcome.
    pub fn adopt(self, sink: &mut Sink) -> T {
        for diagnostic in self.sink.diagnostics() {
            sink.push(diagnostic.clone());
        }
        self.outcome
    }
}

impl<T, E> Trial<Result<T, E>> {
    /// The result, unless the lowering has failed or reported an error.
    pub fn valid(self) -> Option<T> {
        if self.sink.has_errors() {
            return None;
        }
        self.outcome.ok()
    }
}
