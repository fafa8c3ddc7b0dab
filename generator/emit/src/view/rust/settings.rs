//! Prints a `model::Provider` as the Rust declaration in `src/provider.rs`.

use super::calls;
use super::expression::{Expression, atom, call, reference, string};
use crate::model::{self, BEFORE_REQUEST};

pub fn declaration(model: &model::Provider) -> Expression {
    let new = call(
        "Provider::new",
        [string(&model.name), atom("VERSION"), atom("ENDPOINT")],
    );
    let hook = atom(format!("crate::hooks::{BEFORE_REQUEST}::{BEFORE_REQUEST}"));
    let hook = model.extensions.before_request.then_some(hook);
    let mut chain = calls::provider::with_settings(new, model, hook);
    if !model.resources.is_empty() {
        chain = chain.method("resources", [atom("crate::resources::RESOURCES")]);
    }
    if !model.data_sources.is_empty() {
        chain = chain.method("data_sources", [atom("crate::data_sources::DATA_SOURCES")]);
    }
    if !model.actions.is_empty() {
        chain = chain.method("actions", [atom("crate::actions::ACTIONS")]);
    }
    if !model.ephemeral.is_empty() {
        let all = atom("crate::ephemeral_resources::EPHEMERALS");
        chain = chain.method("ephemeral_resources", [all]);
    }
    if !model.custom.is_empty() {
        chain = chain.method("custom", [reference(atom("crate::custom::CUSTOM"))]);
    }
    chain
}
