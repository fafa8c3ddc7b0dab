//! Remembers what planning finds by a walk through the whole model, because a run plans each type many times.

use super::{Reference, ids, references};
use gen_model::model::{Provider, Resource};
use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use tfsdk_conventions::collections::IntoMap;

#[derive(Default)]
pub struct Memo {
    nouns: OnceCell<Rc<BTreeMap<String, bool>>>,
    nouns_with_uuids: OnceCell<Rc<BTreeSet<String>>>,
    /// By type name.
    references: RefCell<BTreeMap<String, Found>>,
}

struct Found {
    references: BTreeMap<String, Reference>,
    /// How many resources the model had.
    count: usize,
    /// The resource and its targets at the time. A mapping line may change each.
    resources: BTreeMap<String, Resource>,
}

impl Memo {
    pub(super) fn nouns(&self, model: &Provider) -> Rc<BTreeMap<String, bool>> {
        self.nouns
            .get_or_init(|| references::nouns(model).into())
            .clone()
    }

    pub(super) fn nouns_with_uuids(&self, model: &Provider) -> Rc<BTreeSet<String>> {
        self.nouns_with_uuids
            .get_or_init(|| ids::nouns_with_uuids(model).into())
            .clone()
    }

    /// The references of the type, by argument path.
    pub(super) fn references(
        &self,
        model: &Provider,
        type_name: &str,
        find: impl FnOnce() -> BTreeMap<String, Reference>,
    ) -> BTreeMap<String, Reference> {
        let mut known = self.references.borrow_mut();
        if let Some(found) = known.get(type_name).filter(|found| found.holds_in(model)) {
            return found.references.clone();
        }
        let references = find();
        let names = references.values().map(|one| one.type_name.as_str());
        let resources = names
            .chain([type_name])
            .filter_map(|name| Some((name.to_owned(), model.resources.get(name)?.clone())));
        let found = Found {
            references: references.clone(),
            count: model.resources.len(),
            resources: resources.into_map(),
        };
        known.insert(type_name.to_owned(), found);
        references
    }
}

impl Found {
    fn holds_in(&self, model: &Provider) -> bool {
        let mut resources = self.resources.iter();
        self.count == model.resources.len()
            && resources.all(|(name, resource)| model.resources.get(name) == Some(resource))
    }
}
