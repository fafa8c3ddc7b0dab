//! Prints the registration of hand-written resources, data sources and functions, and names their stub files.

use super::expression::{atom, call, slice};
use super::layout::right_side;
use crate::model;
use crate::view::{CustomStubView, CustomView, name};

/// One kind of hand-written type.
struct Kind {
    builder: &'static str,
    suffix: &'static str,
    constructor: &'static str,
    template: &'static str,
}

const KINDS: [Kind; 3] = [
    Kind {
        builder: "resources",
        suffix: "resource",
        constructor: "resource_type",
        template: "src/custom/resource.rs",
    },
    Kind {
        builder: "data_sources",
        suffix: "data_source",
        constructor: "data_source_type",
        template: "src/custom/data_source.rs",
    },
    Kind {
        builder: "functions",
        suffix: "function",
        constructor: "function",
        template: "src/custom/function.rs",
    },
];

/// For each of [`KINDS`], the module names with their Terraform names.
fn modules(model: &model::Provider) -> [Vec<(String, &str)>; 3] {
    let custom = &model.custom;
    let all = [
        (&custom.resources, model.name.as_str()),
        (&custom.data_sources, model.name.as_str()),
        (&custom.functions, ""),
    ];
    let mut kinds = KINDS.iter();
    all.map(|(names, prefix)| {
        let suffix = kinds.next().map_or("", |kind| kind.suffix);
        let short = |full| name::without_prefix(prefix, full);
        let modules = name::modules(names.iter().map(|full| short(full)));
        let named = names.iter().map(|full| {
            let module = format!("{}_{suffix}", modules[short(full)]);
            (module, full.as_str())
        });
        named.collect()
    })
}

/// `src/custom/mod.rs`; empty if there are no hand-written types.
pub fn list(model: &model::Provider) -> Vec<CustomView> {
    let modules = modules(model);
    let mut chain = call("custom", []);
    for (kind, modules) in KINDS.iter().zip(&modules) {
        let constructors = modules
            .iter()
            .map(|(module, _)| atom(format!("{module}::{}", kind.constructor)));
        let constructors: Vec<_> = constructors.collect();
        if !constructors.is_empty() {
            chain = chain.method(kind.builder, [slice(constructors)]);
        }
    }
    let mut all: Vec<String> = modules.into_iter().flatten().map(|(one, _)| one).collect();
    all.sort();
    let view = CustomView {
        modules: all,
        declaration: right_side("pub static CUSTOM: Custom =", &chain),
    };
    (!model.custom.is_empty())
        .then_some(view)
        .into_iter()
        .collect()
}

pub fn stubs(model: &model::Provider) -> Vec<CustomStubView> {
    let of_kinds = KINDS.iter().zip(modules(model));
    let stubs = of_kinds.flat_map(|(kind, modules)| {
        modules.into_iter().map(|(module, name)| CustomStubView {
            path: format!("src/custom/{module}.rs"),
            template: kind.template.to_owned(),
            name: name.to_owned(),
        })
    });
    stubs.collect()
}
