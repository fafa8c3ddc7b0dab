//! Providers without a mapping, against servers that do more or less than their documents say.

mod absence;
mod adaptations;
mod addressing;
mod aliases;
pub(crate) mod api;
mod argument_rules;
mod canonical_forms;
mod cascades;
mod cleared_elements;
mod coincidences;
mod constraints;
mod controls;
mod default_values;
mod denials;
mod dependent_outputs;
mod expressions;
mod first_versions;
mod first_writes;
mod followers;
mod identity;
mod ignored_labels;
mod ignoring;
mod imports;
mod json_patches;
mod keeping;
mod keyed_maps;
mod last_checks;
mod learning;
mod lookups;
mod lost_changes;
mod masks;
mod member_values;
mod mismatches;
mod needed_parameters;
mod nested_members;
mod new_elements;
mod new_references;
mod nulls;
mod observed;
mod ordinary_expressions;
mod origins;
mod others;
mod outcomes;
mod page_or_array;
mod refreshing;
mod refusals;
mod rejected_arguments;
mod releases;
mod repairs;
mod replacing;
mod resent;
mod resets;
mod respellings;
mod responses;
mod safeguards;
mod scopes;
mod secret_gate;
mod secret_writes;
pub(crate) mod sequences;
mod siblings;
mod side_effects;
mod stops;
mod twins;
mod unconfirmed;
mod unconverted;
mod unknown_collections;
mod unknown_elements;
mod unoffered;
mod unplanned;
mod unreadable;
mod unseen_secrets;
mod unshown;
mod unverified_keys;
mod verdicts;
mod writes;
mod written;

#[path = ""]
mod slow {
    use super::*;

    mod default_shapes;
    pub mod hidden_parts;
    pub(crate) mod shared_lists;
    mod structures;
}

pub(crate) use slow::{hidden_parts, shared_lists};

use generator::source::Sources;
use generator::{Inputs, declared};
use serde_json::{Value as Json, json};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use tfsdk_rest::RestProvider;
use tfsdk_rest::declaration::Provider;
use tfsdk_testing::{Core, Instance};

const WIDGET: &str = "acme_widget.w";

async fn attach(document: &Json, mapping: &str, url: &str) -> Core {
    thread_local! {
        /// The cases of a test mostly share their provider.
        static KNOWN: RefCell<BTreeMap<[String; 2], Arc<Declared>>> = RefCell::default();
    }
    let declared = KNOWN.with_borrow_mut(|known| {
        let entry = known.entry([document.to_string(), mapping.to_owned()]);
        Arc::clone(entry.or_insert_with(|| declare(Path::new(""), document, mapping).into()))
    });
    start(&declared, url).await
}

/// The mapping's overlays are in `folder`.
pub(crate) async fn attach_in(folder: &Path, document: &Json, mapping: &str, url: &str) -> Core {
    start(&declare(folder, document, mapping), url).await
}

type Declared = &'static Provider;

pub(crate) fn declare(folder: &Path, document: &Json, mapping: &str) -> Declared {
    let (sources, mut sink) = (Sources::default(), generator::diagnostic::Sink::default());
    let add = |name, text| sources.add(&folder.join(name), text).unwrap();
    let inputs = Inputs {
        document: add("openapi.json", document.to_string()),
        mapping: (!mapping.is_empty()).then(|| add("mapping.yaml", mapping.to_owned())),
        ..Inputs::default()
    };
    let model = generator::understand(sources, &inputs, &mut sink).1;
    let model = model.unwrap_or_else(|_| panic!("{:?}", sink.diagnostics()));
    declared::provider(&model)
}

async fn start(provider: &Declared, url: &str) -> Core {
    let service = tfsdk::serve::service(RestProvider::new(provider));
    let mut core = Core::direct(service).await.unwrap();
    core.configure(json!({"endpoint": url})).await.unwrap();
    core
}

/// What `terraform plan -refresh-only` compares: the attributes, the private data and the identity.
fn snapshot(core: &Core, address: &str) -> (Option<Instance>, Option<Json>) {
    (core.state(address).cloned(), core.identity(address))
}

pub(crate) async fn expect_no_drift(core: &mut Core, address: &str) {
    let before = snapshot(core, address);
    core.refresh(address).await.unwrap();
    assert_eq!(
        snapshot(core, address),
        before,
        "a refresh changed {address}"
    );
}
