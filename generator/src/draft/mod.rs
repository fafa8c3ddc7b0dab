//! Builds the first mapping for a document, which `gen init` writes: from inference, from another generator's
//! configuration, or from the schema of an existing provider (`predecessor`).

mod annotations;
mod dikhan;
mod hashicorp;
mod inferred;
mod node;
mod predecessor;
mod speakeasy;
mod stainless;

pub(crate) use predecessor::beside::resembling;
pub(crate) use stainless::Config as Stainless;

use crate::diagnostic::{Severity, Sink, Target};
use crate::model::{Operation, Resource};
use crate::report::{Analysis, Coverage};
use crate::source::{Pointer, Tree};
use node::Node;

/// The name of the JSON Schema that is written beside the draft.
pub const SCHEMA_FILE: &str = "mapping.schema.json";

/// The name of the overlay that is written beside a draft that has one.
pub(crate) const OVERLAY_FILE: &str = "security.overlay.yaml";

/// Where the decisions come from.
#[derive(Clone, Copy, Debug)]
pub enum Origin<'a> {
    Inference,
    /// A `generator_config.yml` of tfplugingen-openapi.
    HashiCorp(&'a Tree),
    Speakeasy,
    Dikhan,
}

#[derive(Debug)]
pub struct Draft {
    root: Node,
    pub(crate) overlay: Option<String>,
    /// The parts of another tool's configuration that the draft lacks.
    pub not_carried: Vec<String>,
}

impl Draft {
    /// The smallest mapping under which the document is read as the other tool reads it.
    pub fn start(origin: Origin<'_>) -> Self {
        let mut root = Node::default();
        root.entry("version")
            .raw(&crate::mapping::VERSION.to_string());
        root.entry("provider");
        match origin {
            Origin::Speakeasy => root.entry("extensions").list([speakeasy::FAMILY]),
            Origin::Dikhan => root.entry("extensions").list([dikhan::FAMILY]),
            Origin::HashiCorp(config) => hashicorp::provider(&mut root, config),
            Origin::Inference => {}
        }
        Self {
            root,
            overlay: None,
            not_carried: Vec::new(),
        }
    }

    /// Lists the resources. `analysis` is that of the draft so far.
    pub fn add_resources(&mut self, origin: Origin<'_>, analysis: &Analysis) {
        let provider = self.root.entry("provider");
        provider.entry("name").text(&analysis.model.name);
        provider
            .entry("registry")
            .suggested()
            .text(&format!("your-namespace/{}", analysis.model.name));
        match origin {
            Origin::Inference => {
                inferred::credentials(&mut self.root, analysis);
                inferred::resources(self, analysis);
            }
            Origin::HashiCorp(config) => hashicorp::import(self, analysis, config),
            Origin::Speakeasy => speakeasy::import(self, analysis),
            Origin::Dikhan => dikhan::import(self, analysis),
        }
    }

    /// Comments out the entries at which errors point, so that a draft always generates. `file` is
    /// the number of the draft's text. Returns whether there were any.
    pub fn withdraw_errors(&mut self, file: usize, sink: &Sink) -> bool {
        let before = self.not_carried.len();
        for error in sink
            .diagnostics()
            .iter()
            .filter(|one| one.severity == Severity::Error)
        {
            let pointer: Option<&Pointer> =
                error.labels.iter().find_map(|label| match &label.target {
                    Target::Node(position, _) if position.file == file => Some(&position.pointer),
                    _ => None,
                });
            let path: Vec<_> = pointer.into_iter().flat_map(Pointer::segments).collect();
            if let Some(keys) = self.root.withdraw(&path) {
                self.not_carried
                    .push(format!("`{keys}` is commented out: {}", error.message));
            }
        }
        self.not_carried.len() > before
    }

    /// Adds the lines that the mapping could also have, commented out. `analysis` is that of the draft with its resources.
    pub fn add_advice(&mut self, analysis: &Analysis) {
        inferred::advise(&mut self.root, analysis, &Coverage::new(analysis));
    }

    pub fn text(&self) -> String {
        let mut text = format!("# yaml-language-server: $schema={SCHEMA_FILE}\n");
        text += "# `gen guide` introduces this file. `gen review` shows what each resource will do, and the open questions.\n";
        if !self.not_carried.is_empty() {
            text += "#\n# Not carried over:\n";
        }
        text.extend(
            self.not_carried
                .iter()
                .map(|note| node::comment(&format!("- {note}"), "")),
        );
        text + &self.root.document()
    }
}

/// The value of `--from` that fits the document's annotations, if it has any.
pub fn detect(analysis: &Analysis) -> Option<&'static str> {
    let has = |prefix| !annotations::count(&analysis.api, prefix).is_empty();
    [
        ("x-speakeasy-entity", "speakeasy"),
        (dikhan::FAMILY, "dikhan"),
        ("x-stainless-terraform", "stainless"),
    ]
    .into_iter()
    .find_map(|(prefix, tool)| has(prefix).then_some(tool))
}

const STEPS: [&str; 5] = ["create", "read", "update", "delete", "list"];

/// The operations that `resource` has, each with its mapping key.
fn operations(resource: &Resource) -> impl Iterator<Item = (&'static str, &Operation)> {
    let all = &resource.operations;
    let optional = [&all.read, &all.update, &all.delete, &all.list].map(Option::as_ref);
    let calls = [Some(&all.create)].into_iter().chain(optional);
    STEPS
        .into_iter()
        .zip(calls)
        .filter_map(|(step, call)| Some((step, call?)))
}
