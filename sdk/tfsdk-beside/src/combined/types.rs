//! The type names that the new provider serves, which decide whether an RPC goes to it or to the old provider.

use crate::rpc::{self, Entries, Kind};
use crate::wire;
use std::collections::{BTreeMap, BTreeSet};
use tonic::Status;

/// The field number of the type name, both in a schema map entry and in a metadata entry.
const NAME: u32 = 1;

pub(super) struct Types(BTreeMap<Kind, BTreeSet<Vec<u8>>>);

fn kind_of(entries: Entries, number: u32) -> Option<Kind> {
    entries
        .iter()
        .find(|(field, _)| *field == number)
        .map(|(_, kind)| *kind)
}

impl Types {
    /// From the response of `GetMetadata`.
    pub(super) fn read(metadata: &[u8]) -> Result<Self, Status> {
        let mut all = BTreeMap::<Kind, BTreeSet<Vec<u8>>>::new();
        for field in wire::fields(metadata)? {
            if let Some(kind) = kind_of(rpc::METADATA_ENTRIES, field.number) {
                let name = wire::content(&metadata[field.content], NAME)?;
                all.entry(kind).or_default().insert(name.to_vec());
            }
        }
        Ok(Self(all))
    }

    pub(super) fn has(&self, kind: Kind, name: &[u8]) -> bool {
        self.0.get(&kind).is_some_and(|names| names.contains(name))
    }

    /// A response of the old provider without its entries for these types.
    pub(super) fn removed_from(
        &self,
        response: &[u8],
        entries: Entries,
    ) -> Result<Vec<u8>, Status> {
        wire::filtered(response, |number, entry| {
            let is_new = |kind| wire::content(entry, NAME).is_ok_and(|name| self.has(kind, name));
            !kind_of(entries, number).is_some_and(is_new)
        })
    }
}
