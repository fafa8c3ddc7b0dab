//! What the provider's `Extensions` declare for one resource type.

use crate::declaration::{Extensions, Operation, Switch};

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Options {
    pub unused_updates: Option<&'static str>,
    pub refreshes_from_list: bool,
    pub keeps_omitted: bool,
    pub has_exact_writes: bool,
    pub deactivation: Option<&'static str>,
    pub max_properties: Option<usize>,
    pub read_only: &'static [&'static str],
    pub polls: &'static [Operation],
    pub switches: &'static [Switch],
}

impl Options {
    pub(crate) fn of(type_name: &str, extensions: &Extensions) -> Self {
        Self {
            unused_updates: extensions.unused_updates_of(type_name),
            refreshes_from_list: extensions.refreshed_from_list.contains(&type_name),
            keeps_omitted: extensions.keeping_omitted.contains(&type_name),
            has_exact_writes: extensions.exact_writes.contains(&type_name),
            deactivation: extensions.deactivation_of(type_name),
            max_properties: extensions.max_properties_of(type_name),
            read_only: extensions.read_only_of(type_name),
            polls: extensions.polls_of(type_name),
            switches: extensions.switches_of(type_name),
        }
    }
}
