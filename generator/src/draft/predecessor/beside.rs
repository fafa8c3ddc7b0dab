//! Adapts a drafted mapping to `--beside`, where the old provider keeps serving its types, and finds the generated
//! types that resemble them.

use super::listed;
use super::types::{self, Certainty, Profile};
use crate::draft::Draft;
use crate::provider_schema::{ProviderSchema, Type};
use crate::report::Analysis;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

impl Draft {
    /// Comments out every `takes_over` of the finished draft, so that the old provider still serves all its types.
    pub(crate) fn keep_predecessor(&mut self, old: &ProviderSchema, executable: &str) {
        self.not_carried.clear();
        self.root.entry("generate").suggested();
        let resources = self.root.entry("resources");
        resources.introduce(
            "An entry is served once you uncomment its `takes_over`. `gen diff --mapping` with this file lists the \
             nearest matches, and then what a move would break.",
        );
        for entry in resources
            .entries_mut()
            .filter(|entry| entry.has("takes_over"))
        {
            entry.entry("takes_over").suggested();
        }
        let provider = self.root.entry("provider");
        let registry = provider.entry("registry").suggested();
        registry.introduce("The address under which users require the old provider.");
        registry.text(&format!("your-namespace/{}", old.name()));
        let beside = provider.entry("beside");
        beside.entry("executable").text(executable);
        let strings = old
            .arguments
            .iter()
            .filter(|(_, one)| matches!(one.ty, Type::String));
        let strings = listed(strings.map(|(name, _)| name));
        if !strings.is_empty() {
            beside.remark(&format!(
                "Say which old arguments and environment variables give the endpoint and the credentials: {strings}."
            ));
            beside.suggest("arguments: {endpoint: [ARGUMENT, \"env:VARIABLE\"]}");
        }
    }
}

/// The likely generated counterpart of each old type, by the old type's address.
pub(crate) fn resembling(old: &ProviderSchema, analysis: &Analysis) -> BTreeMap<String, String> {
    let model = &analysis.model;
    let resources = model.resources.iter();
    let resources =
        resources.map(|(name, one)| (name.as_str(), Profile::of_resource(name, one, analysis)));
    let sources = model.data_sources.iter();
    let sources =
        sources.map(|(name, one)| (name.as_str(), Profile::of_data_source(name, one, analysis)));
    let kinds = [
        ("", &old.resources, resources.into_map()),
        ("data.", &old.data_sources, sources.into_map()),
    ];
    let matches = kinds.into_iter().flat_map(|(prefix, types, profiles)| {
        let all = types::match_all(old, types, &profiles).into_iter();
        all.filter(|(_, found)| found.certainty != Certainty::Doubtful)
            .map(move |(name, found)| (format!("{prefix}{name}"), found.name.to_owned()))
    });
    matches.into_map()
}
