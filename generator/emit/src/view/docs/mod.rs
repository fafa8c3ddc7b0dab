//! Computes the registry documentation from the model alone: pages, guides, and the example files that pages show.
//!
//! Anything else that pages need of the OpenAPI document was recorded in the model by `gen-lower`'s `lower/pages/`. A
//! description reaches a page only through `markdown`, which parses it and prints it again with all text escaped.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which pages are there? | `index`, `page`, `listed`, `custom_page`, `guide` |
//! | How does a type's page begin, and what does it note? | `lead`, `wait_note`, `destroy_note` |
//! | How are its attributes listed? | `schema`, `attribute`, `timeouts`, `constraints`, `canonical_forms` |
//! | How are the provider's arguments listed? | `provider_arguments`, `provider_block` |
//! | Which examples does it show? | `example_files`, `import` |
//! | How is hand-written text added? | `addition` |
//! | How does the document's text become safe Markdown? | `markdown`, `prose`, `fence` |
//! | Which pages should their author check? | `review` |

pub mod addition;
mod attribute;
mod canonical_forms;
mod constraints;
pub mod custom_page;
mod destroy_note;
pub mod example_files;
mod fence;
pub mod guide;
mod import;
pub mod index;
mod lead;
pub mod listed;
mod markdown;
pub mod page;
pub mod prose;
mod provider_arguments;
mod provider_block;
pub mod review;
mod schema;
mod timeouts;
mod wait_note;

use super::examples::usage::Usage;
use super::name;
use crate::model::Provider;
use lead::Leads;
use std::collections::BTreeMap;

/// What the pages of one provider share.
pub struct Documentation<'a> {
    provider: &'a Provider,
    pub usage: Usage<'a>,
    leads: Leads<'a>,
    descriptions: attribute::Cache,
    /// The files of the resources' pages, by name without the provider's.
    files: BTreeMap<&'a str, String>,
}

impl<'a> Documentation<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        let names = provider
            .resources
            .keys()
            .map(|one| name::without_prefix(&provider.name, one));
        Self {
            provider,
            usage: Usage::new(provider),
            leads: Leads::new(provider),
            descriptions: attribute::Cache::default(),
            files: name::files(names),
        }
    }

    /// The name of the API's vendor or product.
    pub fn vendor(&self) -> &str {
        &self.leads.vocabulary.vendor
    }

    /// The path of a resource's page below `docs/`.
    fn path(&self, type_name: &str) -> String {
        format!(
            "resources/{}.md",
            self.files[name::without_prefix(&self.provider.name, type_name)]
        )
    }

    /// A link to a resource from the page of any type.
    fn link(&self, text: &str, type_name: &str) -> String {
        format!("[{text}](../{})", self.path(type_name))
    }
}
