//! Finds the state of every sheet from the model and the record, also after the document is freed.

use crate::behaviour::{Behaviour, Parts};
use crate::decisions::{self, Decided, Managed, Shapes, Unmanaged};
use crate::evidence::Document;
use crate::record::{Accepted, Change, Record};
use crate::row::{Detail, Row};
use crate::sheet::{SheetKind, State};
use gen_input::openapi::Api;
use gen_model::model::Provider;
use std::collections::BTreeSet;

/// The address of the provider's sheet. That of a type has an underscore.
const PROVIDER: &str = "provider";

#[derive(Debug)]
pub struct Standings {
    pub provider: State,
    /// The resources, and then the other types that are accepted on their own.
    pub types: Vec<Standing>,
}

#[derive(Debug)]
pub struct Standing {
    /// `pet`, `data.door`
    pub name: String,
    /// `acme_pet`, `data.acme_door`
    pub address: String,
    /// `acme_pet`, `acme_door`
    pub type_name: String,
    pub kind: SheetKind,
    pub state: State,
    /// The names of a resource's data sources, without the provider's.
    pub data_sources: Vec<String>,
}

/// The addresses of the accepted sheets of which the document now says something else. A command that generates frees
/// the document before its model is complete, so it asks this first.
pub fn with_other_evidence(api: &Api, model: &Provider, record: &Record) -> BTreeSet<String> {
    let (shapes, document) = (Shapes::default(), Document::new(api, model));
    let mut addresses = BTreeSet::new();
    let mut compare = |address: &str, accepted: &[Accepted], rows: Vec<Row>| {
        let changes = Change::between(accepted, &rows, Parts::new());
        if changes.iter().any(|change| change.is_of_evidence) {
            addresses.insert(address.to_owned());
        }
    };
    for managed in Managed::all(model) {
        if let Some(accepted) = record.of_resource(managed.name()) {
            let decided = decisions::resource(managed, &shapes, Detail::Brief);
            let rows = document.resource_rows(managed, decided);
            compare(managed.type_name, accepted, rows);
        }
    }
    for unmanaged in Unmanaged::all(model) {
        if let Some(accepted) = record.of_resource(&unmanaged.name()) {
            let decided = decisions::unmanaged_rows(unmanaged, Detail::Brief);
            let rows = document.unmanaged_rows(unmanaged, decided);
            compare(&unmanaged.address(), accepted, rows);
        }
    }
    if let Some(accepted) = record.of_provider() {
        let rows = document.provider_rows(model, decisions::provider(model));
        compare(PROVIDER, accepted, rows);
    }
    addresses
}

impl Standings {
    pub fn of(model: &Provider, record: &Record, with_other_evidence: &BTreeSet<String>) -> Self {
        let (shapes, behaviour) = (Shapes::default(), Behaviour::new(model));
        let mut types = Vec::new();
        for managed in Managed::all(model) {
            let changes = record.of_resource(managed.name()).map(|accepted| {
                let rows = rows(decisions::resource(managed, &shapes, Detail::Brief));
                Change::between(accepted, &rows, behaviour.of_resource(managed))
            });
            let data_sources = managed.data_sources().into_iter();
            types.push(Standing {
                data_sources: data_sources
                    .map(|source| source.noun().to_owned())
                    .collect(),
                name: managed.name().to_owned(),
                address: managed.type_name.to_owned(),
                type_name: managed.type_name.to_owned(),
                kind: SheetKind::Resource,
                state: state(changes, with_other_evidence.contains(managed.type_name)),
            });
        }
        for unmanaged in Unmanaged::all(model) {
            let changes = record.of_resource(&unmanaged.name()).map(|accepted| {
                let rows = rows(decisions::unmanaged_rows(unmanaged, Detail::Brief));
                Change::between(accepted, &rows, behaviour.of_unmanaged(unmanaged))
            });
            types.push(Standing {
                data_sources: Vec::new(),
                name: unmanaged.name(),
                address: unmanaged.address(),
                type_name: unmanaged.type_name.to_owned(),
                kind: SheetKind::of(unmanaged.definition),
                state: state(changes, with_other_evidence.contains(&unmanaged.address())),
            });
        }
        let changes = record.of_provider().map(|accepted| {
            let rows = rows(decisions::provider(model));
            Change::between(accepted, &rows, behaviour.of_provider())
        });
        Self {
            provider: state(changes, with_other_evidence.contains(PROVIDER)),
            types,
        }
    }
}

fn rows(decided: Vec<Decided<'_>>) -> Vec<Row> {
    decided.into_iter().map(|decided| decided.row).collect()
}

/// `changes` are those of the model alone, and `None` for a sheet that was never accepted.
fn state(changes: Option<Vec<Change>>, has_other_evidence: bool) -> State {
    let Some(changes) = changes else {
        return State::Unreviewed;
    };
    if has_other_evidence || changes.iter().any(|change| change.decision) {
        State::Changed
    } else {
        State::Reviewed
    }
}
