//! Printing the calls of `gen-declared` and compiling them gives the same declaration as making them.
//! This is a test program of its own, because the crate's modules refer to `crate::`.

#[path = "../../generated/terraform-provider-kiosk/src/actions/mod.rs"]
mod actions;
#[path = "../../generated/terraform-provider-kiosk/src/custom/mod.rs"]
mod custom;
#[path = "../../generated/terraform-provider-kiosk/src/data_sources/mod.rs"]
mod data_sources;
#[path = "../../generated/terraform-provider-kiosk/src/ephemeral_resources/mod.rs"]
mod ephemeral_resources;
#[path = "../../generated/terraform-provider-kiosk/src/hooks/mod.rs"]
mod hooks;
#[path = "../../generated/terraform-provider-kiosk/src/keys/mod.rs"]
mod keys;
#[path = "../../generated/terraform-provider-kiosk/src/objects/mod.rs"]
mod objects;
#[path = "../../generated/terraform-provider-kiosk/src/provider.rs"]
mod provider;
#[path = "../../generated/terraform-provider-kiosk/src/resources/mod.rs"]
mod resources;

use generator::diagnostic::Sink;
use generator::source::Sources;
use generator::{Inputs, declared, model, understand};
use tfsdk_rest::declaration::{DataSource, Provider, Resource};

#[test]
fn the_declaration_in_memory_equals_the_compiled_one() {
    let compiled = &provider::PROVIDER;
    let in_memory = parts(declared::provider(&model(compiled.name)));
    let compiled = parts(compiled);
    assert_eq!(in_memory.len(), compiled.len());
    for (left, right) in in_memory.iter().zip(&compiled) {
        let difference = left
            .lines()
            .zip(right.lines())
            .find(|(left, right)| left != right);
        assert_eq!(difference, None, "in memory and compiled, in {right:.60}");
    }
}

fn model(name: &str) -> model::Provider {
    let folder = tests::build::root().join("specs").join(name);
    let sources = Sources::default();
    let inputs = Inputs {
        document: sources
            .read(&folder.join("openapi.yaml"))
            .expect("a document"),
        mapping: sources.read(&folder.join("mapping.yaml")).ok(),
        fallback_name: name.to_owned(),
        ..Inputs::default()
    };
    let (_, model) = understand(sources, &inputs, &mut Sink::default());
    model::Provider {
        // The generated sources are compiled as a part of this package.
        version: env!("CARGO_PKG_VERSION").to_owned(),
        ..model.expect("a model")
    }
}

/// Every field as text, except hand-written code.
fn parts(provider: &Provider) -> Vec<String> {
    let rest = Provider {
        resources: &[],
        data_sources: &[],
        custom: None,
        before_request: None,
        ..*provider
    };
    let resources = provider.resources.iter().map(|one| Resource {
        hooks: None,
        layout: one
            .layout
            .map(|layout| &*Box::leak(Box::new(layout.validators(&[]).plan_modifiers(&[])))),
        ..**one
    });
    let sources = provider.data_sources.iter().map(|one| DataSource {
        hooks: None,
        ..**one
    });
    let mut parts = vec![format!("{rest:#?}")];
    parts.extend(resources.map(|one| format!("{one:#?}")));
    parts.extend(sources.map(|one| format!("{one:#?}")));
    parts
}
