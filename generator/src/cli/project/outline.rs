//! Reads the few keys of a mapping that are needed before the pipeline runs. The pipeline reports its errors.

use super::files;
use crate::diagnostic::Sink;
use crate::mapping::{self, Mapping};
use crate::source::Sources;
use std::path::Path;

/// Empty for a mapping that is not a readable local file.
#[derive(Default)]
pub struct Outline(Option<Mapping>);

impl Outline {
    pub fn of(path: &Path) -> Self {
        if !files::is_local(path) {
            return Self::default();
        }
        let sources = Sources::default();
        let number = sources.read(path).ok();
        Self(number.map(|number| mapping::read(&sources, number, &mut Sink::default())))
    }

    pub fn names_documents(&self) -> bool {
        matches!(&self.0, Some(mapping) if !mapping.provider.specs.is_empty())
    }

    pub fn lacks_documents(&self) -> bool {
        matches!(&self.0, Some(mapping) if mapping.provider.specs.is_empty())
    }

    pub fn lacks_old_provider(&self) -> bool {
        matches!(&self.0, Some(mapping) if mapping.beside().is_none())
    }

    pub fn lists_resource(&self, name: &str) -> bool {
        matches!(&self.0, Some(mapping) if mapping.resources.contains_key(name))
    }

    pub fn name(&self) -> Option<&str> {
        self.0.as_ref()?.provider.name.as_deref()
    }

    pub fn registry(&self) -> Option<&str> {
        self.0.as_ref()?.provider.registry.as_deref()
    }
}
