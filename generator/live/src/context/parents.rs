//! Lets a child's live test start while its parent's is still running. The parent's mapping lines are written only at
//! the end of its test, so until then it lends the children a resource that can create and destroy objects.

use gen_model::model::{Provider, Resource};
use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use tokio::sync::Notify;

#[derive(Default)]
pub struct Parents {
    awaited: RefCell<BTreeSet<String>>,
    ready: RefCell<BTreeSet<String>>,
    /// The resources that work only with further lines.
    lent: RefCell<BTreeMap<String, Resource>>,
    news: Notify,
}

impl Parents {
    pub fn expect(&self, type_name: &str) {
        self.awaited.borrow_mut().insert(type_name.to_owned());
    }

    pub fn is_awaited(&self, type_name: &str) -> bool {
        self.awaited.borrow().contains(type_name)
    }

    pub fn is_ready(&self, type_name: &str) -> bool {
        self.ready.borrow().contains(type_name)
    }

    /// Lets the children start, with `repaired` in place of the mapping's resource.
    pub fn release(&self, type_name: &str, repaired: Option<&Resource>) {
        self.awaited.borrow_mut().remove(type_name);
        self.ready.borrow_mut().insert(type_name.to_owned());
        if let Some(resource) = repaired {
            self.lent
                .borrow_mut()
                .insert(type_name.to_owned(), resource.clone());
        }
        self.news.notify_one();
    }

    /// Ends the type's test. Running children may still have an older model, so they get the written resource.
    pub fn finish(&self, type_name: &str, model: &Provider) {
        self.awaited.borrow_mut().remove(type_name);
        let mut lent = self.lent.borrow_mut();
        if lent.remove(type_name).is_some()
            && let Some(resource) = model.resources.get(type_name)
        {
            lent.insert(type_name.to_owned(), resource.clone());
        }
    }

    pub async fn another_is_ready(&self) {
        self.news.notified().await;
    }

    /// The model for the test of `type_name`, with the resources that other tests have lent.
    pub fn lend_to<'m>(&self, model: &'m Provider, type_name: &str) -> Cow<'m, Provider> {
        let mut model = Cow::Borrowed(model);
        for (name, resource) in &*self.lent.borrow() {
            if name != type_name && model.resources.get(name).is_some_and(|own| own != resource) {
                model
                    .to_mut()
                    .resources
                    .insert(name.clone(), resource.clone());
            }
        }
        model
    }
}
