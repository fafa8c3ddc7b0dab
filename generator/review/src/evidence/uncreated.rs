//! The rows of the provider's sheet about what no type covers, and what a list of unused paths would not show: objects that
//! can be read and deleted but have no known create, and operations in XML.

use super::{Document, Status};
use crate::row::{Label, Row, Weight};
use crate::spelling::{count, word};
use gen_input::openapi::{Method, Operation, Shape};
use gen_lower::infer;
use gen_model::naming;
use std::collections::{BTreeMap, BTreeSet};

/// The most such objects that a brief sheet lists.
const MOST_OBJECTS: usize = 10;

impl Document<'_> {
    fn unused(&self) -> impl Iterator<Item = &Operation> {
        let all = self.api.operations.iter().zip(&self.uses);
        all.filter(|(_, own)| own.status == Status::Unused)
            .map(|(operation, _)| operation)
    }

    /// Those with a write that may be their create come first.
    pub fn uncreated_rows(&self) -> Vec<Row> {
        let reads = self
            .api
            .operations
            .iter()
            .filter(|one| one.method == Method::Get);
        let reads = BTreeSet::from_iter(reads.map(|one| infer::key(&one.path)));
        let candidates = self.model.candidates.values().map(|one| &one.at);
        let resources = self.model.resources.values().map(|one| &one.at);
        let known = BTreeSet::from_iter(candidates.chain(resources).map(|at| infer::key(at)));
        let bulk_writes = self.unused().filter(|one| self.is_bulk_write(one));
        let bulk_writes = BTreeMap::from_iter(bulk_writes.map(|one| (infer::key(&one.path), one)));
        let deletes = self.unused().filter(|one| one.method == Method::Delete);
        let mut rows = Vec::from_iter(deletes.filter_map(|delete| {
            let item = infer::key(&delete.path);
            let collection = item.strip_suffix("/{}")?;
            let is_new = !known.contains(&item) && !known.contains(collection);
            let bulk = bulk_writes.get(collection).copied();
            (is_new && reads.contains(&item))
                .then(|| (bulk.is_none(), row(collection, delete, bulk)))
        }));
        rows.sort_by_key(|(lacks_write, _)| *lacks_write);
        let rows = rows
            .into_iter()
            .enumerate()
            .map(|(position, (_, row))| match position {
                ..MOST_OBJECTS => row,
                _ => row.with_weight(Weight::Minor),
            });
        rows.collect()
    }

    fn is_bulk_write(&self, operation: &Operation) -> bool {
        let body = operation.body().and_then(|body| body.schema.as_ref());
        operation.method != Method::Delete
            && body.is_some_and(|body| matches!(self.api.schema(body).shape, Shape::Array(_)))
    }

    pub fn xml_row(&self) -> Option<Row> {
        let is_xml = |one: &&Operation| one.unsupported().is_some_and(|name| name.contains("xml"));
        let number = self.unused().filter(is_xml).count();
        let text = format!(
            "{} in XML, which is not supported",
            count(number, "operation")
        );
        (number > 0).then(|| Row::new(Label::Unused, "XML", &text))
    }
}

fn row(collection: &str, delete: &Operation, bulk: Option<&Operation>) -> Row {
    let noun = collection.rsplit('/').find(|segment| *segment != "{}");
    let name = naming::singular(&naming::attribute(noun.unwrap_or_default()).unwrap_or_default());
    let text = format!(
        "{name} at {} has a read and a delete, but no create that `gen` knows",
        word(&delete.path)
    );
    Row::new(Label::Candidate, &name, &text).with_details(bulk.map(|write| {
        format!(
            "{} {} takes a list; `gen explain 'bulk upsert'` shows how to make it the create",
            write.method.as_str(),
            word(&write.path)
        )
    }))
}
