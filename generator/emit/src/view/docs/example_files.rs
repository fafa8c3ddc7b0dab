//! The files of `examples/`, under the names that `tfplugindocs` uses.

use super::{Documentation, import, listed};
use crate::model::Provider;
use crate::view::examples::example;
use crate::view::{ExampleView, name};
use std::collections::BTreeMap;

/// A type, with the names of its folder of examples and of its page.
struct TypeFiles<'a> {
    type_name: &'a str,
    folder: String,
    page: String,
}

impl TypeFiles<'_> {
    fn file(&self, kind: &str, name: &str, text: String) -> ExampleView {
        ExampleView {
            path: format!("examples/{kind}/{}/{name}", self.folder),
            page: format!("docs/{kind}/{}.md", self.page),
            text,
        }
    }
}

/// The folder and page of each type in `types`.
fn type_files<'a, T>(provider: &Provider, types: &'a BTreeMap<String, T>) -> Vec<TypeFiles<'a>> {
    let short = |type_name| name::without_prefix(&provider.name, type_name);
    let names = types.keys().map(String::as_str);
    let pages = name::files(names.clone().map(short));
    // A folder is named exactly like its type, so it keeps the hyphens of the provider's name.
    let prefix = provider.name.replace('-', "_");
    let of_type = |(type_name, folder): (&'a str, String)| TypeFiles {
        type_name,
        folder: folder.replacen(&prefix, &provider.name, 1),
        page: pages[short(type_name)].clone(),
    };
    name::files(names).into_iter().map(of_type).collect()
}

pub fn files(docs: &Documentation<'_>) -> Vec<ExampleView> {
    let (provider, usage) = (docs.provider, &docs.usage);
    let mut files = vec![ExampleView {
        path: "examples/provider/provider.tf".to_owned(),
        page: "docs/index.md".to_owned(),
        text: example::provider(provider),
    }];
    for of_type in type_files(provider, &provider.resources) {
        let resource = &provider.resources[of_type.type_name];
        let mut add = |name, text| files.push(of_type.file("resources", name, text));
        add("resource.tf", usage.resource(of_type.type_name));
        if let Some(import) = import::examples(provider, of_type.type_name, resource) {
            add("import.sh", import.commands.join("\n"));
            add("import-by-string-id.tf", import.by_id);
            for identity in import.identities {
                add("import-by-identity.tf", identity.example);
            }
        }
        if let Some(arguments) = listed::arguments(resource) {
            let text = example::list(&provider.name, of_type.type_name, &arguments);
            files.push(of_type.file("list-resources", "list-resource.tfquery.hcl", text));
        }
    }
    for of_type in type_files(provider, &provider.data_sources) {
        let text = usage.data_source(of_type.type_name);
        files.push(of_type.file("data-sources", "data-source.tf", text));
    }
    for of_type in type_files(provider, &provider.actions) {
        files.push(of_type.file("actions", "action.tf", usage.action(of_type.type_name)));
    }
    for of_type in type_files(provider, &provider.ephemeral) {
        let text = usage.ephemeral(of_type.type_name);
        files.push(of_type.file("ephemeral-resources", "ephemeral-resource.tf", text));
    }
    files
}
