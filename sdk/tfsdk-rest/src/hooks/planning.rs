//! A plan as a hook sees it.

use super::{Key, Object};
use tfsdk::model::IntoValue;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Value};

/// The planned action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// The object is created.
    Create,
    /// The object is updated or unchanged.
    Update,
    /// The object is destroyed. The plan is null and cannot be changed.
    Destroy,
}

/// A plan that a hook can modify. Terraform requires configured values to stay unchanged, and the
/// same result when it plans again during apply.
#[derive(Debug)]
pub struct Planning<'a> {
    pub(super) config: &'a Value,
    pub(super) prior: &'a Value,
    pub(super) response: &'a mut ModifyPlanResponse,
}

impl<'a> Planning<'a> {
    pub(super) fn new(
        request: &ModifyPlanRequest<'a>,
        response: &'a mut ModifyPlanResponse,
    ) -> Self {
        Self {
            config: request.config,
            prior: request.prior,
            response,
        }
    }

    /// The planned action.
    pub fn change(&self) -> Change {
        match (self.prior.is_null(), self.response.plan.is_null()) {
            (_, true) => Change::Destroy,
            (true, false) => Change::Create,
            (false, false) => Change::Update,
        }
    }

    /// The configuration; null when the object is to be destroyed.
    pub fn config(&self) -> Object<'a> {
        Object::new(self.config)
    }

    /// The prior state; null when the object is to be created.
    pub fn prior(&self) -> Object<'a> {
        Object::new(self.prior)
    }

    /// The current plan; null when the object is to be destroyed.
    pub fn plan(&self) -> Object<'_> {
        Object::new(&self.response.plan)
    }

    /// Plans `value` for an attribute that is not configured.
    pub fn set<T: IntoValue>(&mut self, key: Key<T>, value: impl Into<T>) {
        self.put(key, value.into().into_value());
    }

    /// Plans null for an attribute that is not configured.
    pub fn clear<T>(&mut self, key: Key<T>) {
        self.put(key, Value::Null);
    }

    /// Marks an attribute as unknown ("known after apply").
    pub fn leave_open<T>(&mut self, key: Key<T>) {
        self.put(key, Value::unknown());
    }

    /// Marks a change to the attribute as requiring replacement.
    pub fn replace<T>(&mut self, key: Key<T>) {
        self.response.requires_replace.push(path(key));
    }

    /// Fails the plan with an error at the attribute, for the user to correct. `why` must not contain secrets.
    ///
    /// An `Err` from the hook instead reports that the hook itself has failed.
    pub fn reject<T>(&mut self, key: Key<T>, why: impl Into<String>) {
        let diagnostics = &mut self.response.diagnostics;
        diagnostics.attribute_error(path(key), "Invalid attribute value", why);
    }

    /// Adds a warning. It must not contain secrets.
    pub fn warn(&mut self, summary: &str, detail: &str) {
        self.response.diagnostics.warning(summary, detail);
    }

    fn put<T>(&mut self, key: Key<T>, value: Value) {
        let mut place = &mut self.response.plan;
        for name in key.names() {
            let Some(member) = place.as_object_mut().and_then(|all| all.get_mut(name)) else {
                return;
            };
            place = member;
        }
        *place = value;
    }
}

fn path<T>(key: Key<T>) -> AttributePath {
    key.names()
        .fold(AttributePath::root(), |path, name| path.attribute(name))
}
