//! Resources that no path proposes, because their calls do not stand where those of a collection and
//! its items do: the mapping names each of them.

use crate::infer::Proposal;
use crate::mapping::ResourceMapping;
use crate::model::Reason;

/// A proposal without operations, for an entry that has no path and names what creates and what reads.
pub fn propose(name: &str, own: &ResourceMapping) -> Option<Proposal> {
    let (create, read) = (own.create.as_ref()?, own.read.as_ref()?);
    let is_named = create.call.is_some() && (read.call.is_some() || read.list.is_some());
    (own.at.is_none() && is_named).then(|| empty(name))
}

/// A proposal whose operations the mapping will name.
pub fn empty(name: &str) -> Proposal {
    Proposal {
        name: name.to_owned(),
        noun: name.to_owned(),
        reasons: vec![Reason {
            rule: "operations.mapping".to_owned(),
            because: "the mapping names each of its calls".to_owned(),
        }],
        ..Proposal::default()
    }
}
