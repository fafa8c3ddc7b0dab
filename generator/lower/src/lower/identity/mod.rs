//! The identity pass: decides which attributes address an object, by the properties as the document declares them.
//!
//! ```text
//! POST /teams/{team}/pets                `team` is a parent: a required argument
//! GET  /teams/{team}/pets/{petId}        `id` is the id, and the create's response has its value
//! ```
//!
//! A key in the query or the body counts as a further path parameter (see `operation::keys`), so the pass is the same for
//! every API style. One rule fills the path parameters of all requests:
//!
//! 1. A placeholder that the mapping has written means the attribute of that name (`reference::stated_path`).
//! 2. A locked request that works stays (`locked::request::binding`).
//! 3. Any other parameter needs evidence of its origin (`origins`), or `gen` stops.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which attribute is the id? | `id_attribute`, `id_evidence`, `own_id`, `mapped_id` |
//! | Does the server assign it? | `assigned_id` |
//! | Which attribute fills each path parameter? | `path_parameters`, with `item_path` and `create_path`; `same_value`, `read_id` |
//! | Which one fills a parameter of another request? | `origins`, `unbound` |
//! | What follows from that for the attribute? | `key_attribute` |
//! | What is an attribute that only a path has called, and what is its example? | `parent_name`, `standalone_name`, `path_example` |
//! | Which keys are outside the object's path? | `stated_keys`, `parent_in_response` |
//! | Where does the id of a new object come from? | `id_source`, `untracked`, `missing_id` |
//! | How is the object recognised in a list? | `find`, `list_match` |
//! | Does a follow-up request change a key? | `key_changes` |

pub mod assigned_id;
mod create_path;
mod find;
mod id_attribute;
pub mod id_evidence;
pub mod id_source;
mod item_path;
pub mod key_attribute;
pub mod key_changes;
pub mod list_match;
mod mapped_id;
pub mod missing_id;
pub mod origins;
mod own_id;
mod parent_in_response;
pub mod parent_name;
pub mod path_example;
pub mod path_parameters;
mod read_id;
mod same_value;
pub mod standalone_name;
pub mod stated_keys;
mod unbound;
pub mod untracked;

pub use self::unbound::unbound;

use self::origins::Origins;
use self::path_parameters::Paths;
use crate::diagnostic::Sink;
use crate::lower::attribute::extensions;
use crate::lower::context::Subject;
use crate::lower::decided::{self, EntryKey};
use crate::lower::field::per_body::Shapes;
use crate::lower::operation::crud::Crud;
use crate::model::{AttributeMap, Reason};
use std::collections::BTreeMap;

/// The attributes that fill the path parameters of a resource.
pub struct Identity {
    /// The parameters of the object's path, the id last.
    pub parameters: Vec<String>,
    /// Attribute addresses by parameter, for all of the resource's operations.
    pub bound: BTreeMap<String, String>,
    is_id_picked: bool,
    /// The evidence for an inferred id and its runners-up.
    pub candidates: Option<Reason>,
}

impl Identity {
    /// Binds the path parameters, adding and adjusting `attributes` as needed. For the id, the mapping's `id` wins,
    /// then extensions, then the previous model, then inference.
    pub fn of(
        subject: Subject<'_>,
        crud: &Crud<'_>,
        shapes: &Shapes,
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) -> Self {
        let (context, proposal, entry) = (subject.context, subject.proposal, subject.entry);
        let item = crud.reading.named;
        let is_mapped = decided::in_entry(entry, &[EntryKey::Id]);
        // Binding changes attributes, which must be undone for those that the mapping's `id` replaces.
        let before_binding =
            (is_mapped && !stated_keys::are_keys(subject, crud)).then(|| attributes.clone());
        let marked = extensions::identity(context.api, shapes, attributes);
        // Where the object is read in a list, `item` is the delete or the update.
        let last = match crud.reading.listed {
            Some(_) => Some(crud.reading.call),
            None => crud.delete,
        };
        let paths = Paths {
            subject,
            shapes,
            create: crud.create,
            item,
            others: [crud.update, last],
            marked,
        };
        let read_ids = read_id::find(subject, attributes);
        let mut identity = paths.bind(attributes, sink);
        read_id::bind(read_ids, attributes, &mut identity.bound);
        let (parameters, bound) = (&identity.parameters, &mut identity.bound);
        let picked = parameters
            .last()
            .filter(|_| identity.is_id_picked && !is_mapped);
        identity.candidates = picked
            .and_then(|id| id_attribute::runners_up(&paths, (id, bound.get(id)?), attributes));
        if let Some(id) = parameters.last().filter(|_| !is_mapped) {
            mapped_id::bind_in_metadata(id, &proposal.noun, attributes, bound);
        }
        mapped_id::rebind(entry, parameters, before_binding, attributes, bound, sink);
        stated_keys::add(subject, crud, &mut identity, attributes);
        identity
    }

    /// What fills the paths of the resource's requests.
    pub fn origins<'a>(&'a self, subject: Subject<'a>, crud: &Crud<'a>) -> Origins<'a> {
        Origins {
            subject,
            item: crud.reading.named,
            create: crud.create,
            bound: &self.bound,
        }
    }

    /// The attribute of the last path parameter.
    pub fn id(&self) -> Option<&String> {
        self.bound.get(self.parameters.last()?)
    }

    /// The attributes of the import ID.
    pub fn import(&self) -> Vec<String> {
        self.parameters
            .iter()
            .filter_map(|one| self.bound.get(one).cloned())
            .collect()
    }
}
