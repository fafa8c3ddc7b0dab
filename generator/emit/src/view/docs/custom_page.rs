//! Skeleton pages for hand-written resources, data sources and functions.

use crate::model;
use crate::view::name;

/// A skeleton page, which the author of the hand-written type completes.
#[derive(Clone, Debug, serde::Serialize)]
pub struct CustomPageView {
    pub path: String,
    provider: String,
    name: String,
    kind: &'static str,
    example: String,
    reference: String,
}

/// Pages that describe the stubs: the generator cannot know the schemas of hand-written code.
pub fn custom_pages(model: &model::Provider) -> Vec<CustomPageView> {
    let (provider, custom) = (&model.name, &model.custom);
    let mut pages = Vec::new();
    for (names, folder, kind, keyword) in [
        (&custom.resources, "resources", "Resource", Some("resource")),
        (
            &custom.data_sources,
            "data-sources",
            "Data Source",
            Some("data"),
        ),
        (&custom.functions, "functions", "function", None),
    ] {
        let prefix = keyword.map_or("", |_| provider.as_str());
        let files = name::files(names.iter().map(|full| name::without_prefix(prefix, full)));
        for full in names {
            let (example, reference) = match keyword {
                Some(keyword) => (
                    format!("{keyword} \"{full}\" \"example\" {{}}"),
                    "## Schema".to_owned(),
                ),
                None => (
                    format!(
                        "output \"example\" {{\n  value = provider::{provider}::{full}(\"text\")\n}}"
                    ),
                    format!(
                        "## Signature\n\n```text\n{full}(text string) string\n```\n\n## Arguments\n\n1. `text` (String)"
                    ),
                ),
            };
            let path = format!(
                "docs/{folder}/{}.md",
                files[name::without_prefix(prefix, full)]
            );
            pages.push(CustomPageView {
                path,
                provider: provider.clone(),
                name: full.clone(),
                kind,
                example,
                reference,
            });
        }
    }
    pages
}
