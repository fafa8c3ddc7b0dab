//! Descriptions and additions to pages from the mapping.

use crate::mapping::ResourceMapping;
use crate::model::{Page, Provider};
use crate::naming;

/// Applies the entry `own` to the resource and the data sources that are named after `name`.
pub fn add(provider: &mut Provider, name: &str, own: &ResourceMapping) {
    let type_name = format!("{}_{name}", provider.name);
    let set = |text: &mut String, given: &Option<String>| {
        if let Some(given) = given {
            text.clone_from(given);
        }
    };
    if let Some(resource) = provider
        .resources
        .get_mut(&type_name)
        .filter(|_| !own.is_data_source)
    {
        set(&mut resource.description, &own.page.description);
        set(&mut resource.deprecated, &own.deprecated);
    }
    if let Some(source) = provider.data_sources.get_mut(&type_name) {
        set(&mut source.description, &own.page.description);
    }
    let page = &own.page.content;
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
