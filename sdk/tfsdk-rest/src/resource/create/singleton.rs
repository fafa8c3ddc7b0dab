//! Gives the first write of a singleton what only its read returns: its version, and the id at which it is written, as in
//! `PUT /yards/{yard}/rule/{id}` after `GET /yards/{yard}/rule`.

use crate::declaration::{Body, IfMatch, Operation, Presence};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::in_list::in_path;
use crate::resource::write::Write;
use crate::value::{at, declared, places, pointer, put};
use crate::wire::request::encoded;
use crate::wire::request::kept::{Kept, Reason};
use tfsdk::Value;
use tfsdk_conventions::Template;
use tfsdk_conventions::placeholder;

impl RestResource {
    /// The attributes by which the create addresses the object, and whose values come from the read.
    pub(in crate::resource) fn ids_from_read(&self) -> Vec<&'static str> {
        let binding = self.declaration.binding;
        let is_single = binding.read.as_ref().is_some_and(|read| {
            read.among.is_empty() && !Template::new(read.path).ends_in_parameter()
        });
        let Some(create) = binding.create.as_ref().filter(|_| is_single) else {
            return Vec::new();
        };
        let (identity, in_path) = (self.identity(), in_path(self.declaration, create));
        let is_from_read = |name: &&'static str| {
            declared(self.declaration.attributes, name).is_some_and(|attribute| {
                let is_assigned = attribute.presence == Presence::Computed
                    || attribute.may_be_computed() && in_path.contains(name);
                is_assigned && attribute.returned && !identity.contains(name)
            }) && binding.from_provider.iter().all(|(own, _)| own != name)
        };
        let used = self.parameters(create).chain(in_template(create));
        used.filter(is_from_read).collect()
    }

    /// `plan` with those ids; `None` if it lacks none.
    pub(super) async fn with_ids_from_read(
        &self,
        exchange: &Exchange<'_>,
        plan: &Value,
    ) -> Result<Option<Value>, Failure> {
        let mut names = self.ids_from_read();
        names.retain(|name| at(plan, name).is_unknown());
        if names.is_empty() || !self.missing_identity(plan).is_empty() {
            return Ok(None);
        }
        let found = self.fetch_main(exchange, plan).await.map_err(|failure| {
            failure.and("The provider must read the object before writing it. Nothing was changed.")
        })?;
        let (found, mut completed) = (found.map(|found| found.value), plan.clone());
        for name in names {
            let id = found.as_ref().map(|found| at(found, name));
            let id = id.filter(|id| !id.is_null()).ok_or_else(|| {
                Failure::new(format!(
                    "The object is written at its `{name}`, but the read returns none{}. Nothing was changed. Check \
                     that the object and its parent exist.",
                    self.shown_ids(exchange, plan)
                ))
            })?;
            put(&mut completed, name, id.clone());
        }
        Ok(Some(completed))
    }

    /// If the create is the update's operation, reads the object as an update does, and sends its version back.
    pub(super) async fn build_on_singleton(&self, write: Write<'_>) {
        let Some(update) = write.exchange.update_behind(write.operation) else {
            return;
        };
        self.read_baseline(write).await;
        let read = write.exchange.pre_read().latest();
        if let (Some(IfMatch::Field(address)), Some(read)) = (update.if_match, read) {
            let version = self.version_in(&read.value, address);
            write.exchange.pre_read().keep(version);
        }
    }

    fn version_in(&self, object: &Value, address: &str) -> Option<Kept> {
        let chain = places::chain(self.declaration.attributes, address);
        let version = encoded(&chain.last()?.kind, at(object, address))?;
        let place = String::from_iter(chain.into_iter().map(pointer::in_request));
        (!version.is_null()).then(|| Kept::new(place, version, Reason::Demanded))
    }
}

fn in_template(operation: &Operation) -> impl Iterator<Item = &'static str> {
    placeholder::in_template(match operation.body {
        Body::Fixed(text) => text,
        _ => "",
    })
}
