//! Applies the mapping's descriptions, deprecation messages and additions to the registry pages.

use crate::mapping::ResourceMapping;
use crate::model::{Fact, Page, Provider, Reason};
use crate::naming;

/// Applies the `entry` to the resource and the data sources that are named after `name`.
pub fn add(provider: &mut Provider, name: &str, entry: &ResourceMapping) {
    let type_name = format!("{}_{name}", provider.name);
    let describe = |text: &mut String, reasons: &mut Vec<Reason>| {
        if let Some(given) = &entry.page.description {
            text.clone_from(given);
            reasons.push(Fact::MappedDescription.because("the mapping describes it"));
        }
    };
    if let Some(resource) = provider
        .resources
        .get_mut(&type_name)
        .filter(|_| !entry.is_data_source)
    {
        describe(&mut resource.description, &mut resource.reasons);
        if let Some(deprecated) = &entry.deprecated {
            resource.deprecated.clone_from(deprecated);
        }
    }
    if let Some(source) = provider.data_sources.get_mut(&type_name) {
        describe(&mut source.description, &mut source.reasons);
    }
    let page = &entry.page.content;
    if *page != Page::default() {
        provider.pages.insert(type_name, page.clone());
    }
    for many in [naming::plural(name), format!("{name}_list")] {
        let many = format!("{}_{many}", provider.name);
        if !page.category.is_empty() && provider.data_sources.contains_key(&many) {
            let category = page.category.clone();
            provider.pages.entry(many).or_insert(Page {
                category,
                ..Page::default()
            });
        }
    }
}
