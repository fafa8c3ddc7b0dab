//! Decides, before any request is sent, which operations a run may try for each resource, and which resources get a
//! search for their operations. The inputs are the document, the mapping and the model. The result is [`Searches`].
//!
//! ```text
//! POST   /routers             the create of `router`
//! GET    /routers/{id}        may be tried as its read
//! POST   /routers/amend       may be tried as its update
//! POST   /routers/configure   withheld: an action
//! DELETE /routers             withheld: deletes the whole collection
//! DELETE /routers/{id}        may be tried as its delete
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which resources are searched, and when? | `planning` |
//! | Which operations belong to a create? | `families` |
//! | Which unused creates are tested as resources? | `assumed` |
//! | Which writes are withheld? | `actions`, `bulk`, `harmful`, `ignored` |
//! | Which other writes may the experiment try? | `other_writes` |
//! | Which operations can a run send in all, for `--dry-run` and the guard? | `calls` |
//! | Which values does an operation take? | `names` |
//! | Which children may an object have? | `children` |
//!
//! Terms:
//! - A *family* is a create with the nearby operations that may read, update or delete its objects.
//! - An *assumed* resource exists only through a temporary mapping entry, so that an unused create can be tested.
//! - An operation's *index* is its position in the document, and its *call* is its method and path: `GET /routers`.

mod actions;
mod assumed;
mod bulk;
mod calls;
mod children;
mod families;
mod harmful;
mod ignored;
mod names;
mod other_writes;
mod planning;

pub(crate) use assumed::has_entry_for;
pub(crate) use calls::uses;
pub(crate) use children::{is_below, may_have_other_children};
pub(crate) use names::Names;
pub(crate) use other_writes::{put_beside, writes_at};

use crate::draft::Addition;
use crate::plan::Listed;
use gen_search::Family;
use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};

/// The searches of a run.
#[derive(Default)]
pub struct Searches {
    /// The operations near each create, by type name.
    families: BTreeMap<String, Family>,
    /// The indexes of each family's candidate writes that are never sent: actions and bulk writes.
    withheld: BTreeMap<String, BTreeSet<usize>>,
    /// The types that may be searched when their lifecycle has failed.
    searchable: BTreeSet<String>,
    /// The types whose operations are only inferred, until a lifecycle or a search has confirmed them.
    pending: RefCell<BTreeSet<String>>,
    /// Entries that make a resource of each create that has none, so that it can be planned. They are never written.
    pub assumed: Vec<Addition>,
    /// The operations of each resource whose create such an entry replaces. Its test starts with these.
    before_assumption: BTreeMap<String, Vec<Listed>>,
    /// The reason for each create for which no resource was found, by its call.
    unresolved: RefCell<BTreeMap<String, String>>,
    /// The call that may have to precede each type's delete. One walk through the model finds all.
    deactivations: OnceCell<BTreeMap<String, String>>,
}

impl Searches {
    /// The types whose operations no lifecycle or search has confirmed yet.
    pub fn pending(&self) -> BTreeSet<String> {
        self.pending.borrow().clone()
    }

    /// The resources that have another create only through a temporary entry.
    pub(crate) fn replaced(&self) -> impl Iterator<Item = &String> {
        self.before_assumption.keys()
    }

    pub(crate) fn is_pending(&self, type_name: &str) -> bool {
        self.pending.borrow().contains(type_name)
    }

    pub(crate) fn may_search(&self, type_name: &str) -> bool {
        self.searchable.contains(type_name)
    }

    /// The operations that the run may try for the resource.
    pub fn family(&self, type_name: &str) -> Option<Family> {
        let mut family = self.families.get(type_name)?.clone();
        if let Some(withheld) = self.withheld.get(type_name) {
            for writes in [&mut family.updates, &mut family.deletes] {
                writes.retain(|write| !withheld.contains(&write.index));
            }
        }
        Some(family)
    }

    /// The family with its withheld writes, which the log of an earlier release may have.
    pub(crate) fn logged_family(&self, type_name: &str) -> Option<&Family> {
        self.families.get(type_name)
    }

    /// Marks the type's search as ended.
    pub fn finish(&self, type_name: &str) {
        self.pending.borrow_mut().remove(type_name);
    }

    /// Records why no resource was found for the family's create.
    pub fn report(&self, family: &Family, why: &str) {
        self.report_create(family.create.call(), why);
    }

    /// The same for the create with this method and path.
    pub(crate) fn report_create(&self, call: String, why: &str) {
        let mut reasons = self.unresolved.borrow_mut();
        reasons.entry(call).or_insert_with(|| why.to_owned());
    }

    /// The reasons that [`Self::report`] has recorded, by the call of the create.
    pub fn unresolved(&self) -> BTreeMap<String, String> {
        self.unresolved.borrow().clone()
    }
}
