//! Iterates over all operations that a mapping describes, in whichever section.

use super::{Mapping, OperationMapping, ResourceMapping};

/// The same walk for shared and for exclusive references.
macro_rules! walks {
    ($calls:ident, $other_calls:ident, $iter:ident, $values:ident $(, $mutable:tt)?) => {
        impl ResourceMapping {
            pub fn $calls(&$($mutable)? self) -> impl Iterator<Item = &$($mutable)? OperationMapping> {
                let steps = [
                    &$($mutable)? self.create,
                    &$($mutable)? self.read,
                    &$($mutable)? self.update,
                    &$($mutable)? self.delete,
                    &$($mutable)? self.list,
                    &$($mutable)? self.identity.find,
                ];
                let then = self.then.$iter().map(|one| &$($mutable)? one.operation);
                let reads = self.parts.reads.$iter().map(|one| &$($mutable)? one.operation);
                let members = self.parts.members.$values().flat_map(|set| {
                    let edits = [&$($mutable)? set.add, &$($mutable)? set.remove].into_iter();
                    edits.chain(&$($mutable)? set.list).chain(&$($mutable)? set.update)
                });
                steps.into_iter().flatten().chain(then).chain(reads).chain(members)
            }
        }

        impl Mapping {
            /// The operations of data sources, actions and ephemeral resources.
            pub fn $other_calls(&$($mutable)? self) -> impl Iterator<Item = &$($mutable)? OperationMapping> {
                let sources = self.data_sources.$values().flat_map(ResourceMapping::$calls);
                let actions = self.actions.$values().map(|one| &$($mutable)? one.operation);
                let ephemeral = self.ephemeral.$values().flat_map(|one| {
                    let later = [&$($mutable)? one.renew, &$($mutable)? one.close];
                    later.into_iter().flatten().chain([&$($mutable)? one.open])
                });
                sources.chain(actions).chain(ephemeral)
            }
        }
    };
}

walks!(calls, other_calls, iter, values);
walks!(calls_mut, other_calls_mut, iter_mut, values_mut, mut);

impl Mapping {
    pub fn calls(&self) -> impl Iterator<Item = &OperationMapping> {
        let resources = self.resources.values().flat_map(ResourceMapping::calls);
        resources.chain(self.other_calls())
    }

    pub(super) fn visit_calls(&mut self, mut visit: impl FnMut(&mut OperationMapping)) {
        let resources = self.resources.values_mut();
        resources
            .flat_map(ResourceMapping::calls_mut)
            .for_each(&mut visit);
        self.other_calls_mut().for_each(visit);
    }
}

impl OperationMapping {
    /// The operation that it names, also as a list in which the object is found.
    pub fn named(&self) -> Option<&str> {
        let list = self.list.as_ref().map(|list| list.value.as_str());
        self.call.as_deref().or(list)
    }

    pub fn template(&self) -> Option<&str> {
        match &self.body {
            Some(crate::model::Body::Fixed(text)) => Some(text),
            _ => None,
        }
    }

    /// The attributes in its query, headers, cookies and body template.
    pub fn placeholders(&self) -> impl Iterator<Item = &str> {
        let values = [&self.query, &self.headers, &self.cookies]
            .into_iter()
            .flat_map(|all| all.values());
        let parameters = values.filter_map(|value| tfsdk_conventions::placeholder::address(value));
        parameters.chain(
            self.template()
                .into_iter()
                .flat_map(crate::model::mentioned),
        )
    }
}
