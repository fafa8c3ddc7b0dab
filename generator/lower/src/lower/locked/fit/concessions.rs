//! Records which decisions the lock gives up because a merge did not fit the document. Each round concedes as little as
//! it can, and a misfit that survives every concession ends the attempt.
//!
//! ```text
//! round 1    misfit at `disk.size`    inference decides `disk.size`
//! round 2    the same misfit          inference decides all of `disk`
//! round 3    the same misfit          nothing is left to concede: `Verdict::Unfit`
//! ```

use super::mend;
use crate::fit::{Fault, Misfit, Role};
use crate::mapping::keys::ResourceKey;
use crate::model::{AttributeMap, Operation};
use std::collections::BTreeSet;

/// What the next merge leaves to inference.
#[derive(Clone, Default, PartialEq)]
pub struct Concessions {
    /// The addresses of the attributes.
    pub attributes: BTreeSet<String>,
    requests: BTreeSet<Role>,
    /// Whether inference decides the resource's key.
    pub key: bool,
}

pub enum Verdict {
    Fits,
    MergeAgain,
    /// Nothing of the lock can stay.
    Unfit,
}

impl Concessions {
    /// Repairs the `merged` attributes and their `update` where the fix is evident, and concedes the other misfits.
    pub fn settle(
        &mut self,
        misfits: &[Misfit],
        merged: &mut AttributeMap,
        mut update: Option<&mut Operation>,
        inferred: &AttributeMap,
    ) -> Verdict {
        let mut remaining = Vec::from_iter(misfits);
        remaining
            .retain(|misfit| !mend::try_repair(misfit, merged, update.as_deref_mut(), inferred));
        if remaining.is_empty() {
            return Verdict::Fits;
        }
        // Another request may bring other bodies, so requests are conceded before attributes.
        if remaining.iter().any(|misfit| misfit.fault == Fault::Call) {
            remaining.retain(|misfit| misfit.fault == Fault::Call);
        }
        let earlier = self.clone();
        for misfit in remaining {
            self.concede(misfit, &earlier);
        }
        // Any new concession is worth another merge, because it may also end the other misfits.
        if *self == earlier {
            Verdict::Unfit
        } else {
            Verdict::MergeAgain
        }
    }

    fn concede(&mut self, misfit: &Misfit, earlier: &Self) {
        match misfit.fault {
            Fault::Call => {
                self.requests.insert(misfit.role);
            }
            Fault::Key => self.key = true,
            _ => {
                // If the attribute was conceded in vain, the next object around it is conceded.
                let mut address = misfit.address.as_str();
                while earlier.attributes.contains(address) {
                    address = address.rsplit_once('.').map_or("", |(parent, _)| parent);
                }
                if !address.is_empty() {
                    self.attributes.insert(address.to_owned());
                }
            }
        }
    }

    /// The mapping keys that govern the conceded requests. The merge treats them as changed.
    pub fn mapping_keys(&self) -> impl Iterator<Item = ResourceKey> {
        self.requests.iter().copied().map(Role::key)
    }
}
