//! Leaves the entries that other systems set to them, as the provider's `ignore_labels` asks. No state has such an entry,
//! so an update reads the object, and adds them as they are then.
//!
//! ```text
//! ignore_labels = {key_prefixes = ["scan/"]}
//!
//! server:  {team = "a", "scan/at" = "noon"}    state:   {team = "a"}
//! plan:    {team = "b"}                        request: {team = "b", "scan/at" = "noon"}
//! ```
//!
//! They may change again before the request is sent, as while it waits for a retry. [`IgnoredEntries`] keeps that from counting
//! as a change outside Terraform, and puts the newest into the request.

use super::split::Split;
use crate::client::Client;
use crate::declaration::Attribute;
use crate::failure::Failure;
use crate::private_state::Record;
use crate::resource::RestResource;
use crate::value::{elements, member, planned_at};
use tfsdk::resource::{ReadRequest, ReadResponse, Resource, UpdateRequest};
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Diagnostics, PrivateState, Value};
use tfsdk_conventions::default_values::{
    IGNORED_KEYS, IGNORED_PREFIXES, default_name, ignore_name,
};

/// Which keys are ignored. A value that is still unknown ignores none: the apply knows it, and keeps those entries.
#[derive(Debug, Default)]
pub(super) struct IgnoredKeys {
    keys: Vec<String>,
    prefixes: Vec<String>,
}

impl IgnoredKeys {
    pub(super) fn of(argument: &Value) -> Self {
        let strings = |name| {
            let all = elements(member(argument, name)).iter();
            all.filter_map(Value::as_str).map(str::to_owned).collect()
        };
        Self {
            keys: strings(IGNORED_KEYS),
            prefixes: strings(IGNORED_PREFIXES),
        }
    }

    fn is_empty(&self) -> bool {
        self.keys.is_empty() && self.prefixes.is_empty()
    }

    fn contains(&self, key: &str) -> bool {
        self.keys.iter().any(|own| own == key)
            || self.prefixes.iter().any(|own| key.starts_with(own))
    }
}

/// Whether the difference at `path` is in a collection that the server has `stored` as planned, apart from ignored
/// entries. A server may add those to a write at once.
pub(crate) fn differs_only_in_ignored(
    attributes: &'static [Attribute],
    client: &Client,
    path: &AttributePath,
    [plan, stored]: [&Value; 2],
) -> bool {
    client.ignored_entries.keys().any(|address| {
        let split = Split::new(attributes, address, Some(client));
        let [plan, stored] = [plan, stored].map(|object| planned_at(object, address));
        let [own_plan, own_stored] =
            [plan, stored].map(|all| split.without_ignored(all, &Value::Null));
        path.starts_with(&split.path())
            && own_stored != *stored
            && split.entries.are_same(&own_plan, &own_stored)
    })
}

/// The collections of an update in which the provider ignores some entries.
pub(crate) struct IgnoredEntries(Vec<Split>);

impl IgnoredEntries {
    /// Leaves out a collection that the update clears as a whole, or leaves to the server.
    pub(crate) fn of(resource: &RestResource, plan: &Value, prior: &Value) -> Self {
        let (declaration, client) = (resource.declaration, resource.client.as_deref());
        let is_written = |split: &Split| {
            let [plan, prior] = [plan, prior].map(|object| planned_at(object, split.address));
            let has_entries = !split.entries.is_empty(plan) || !split.entries.is_empty(prior);
            !split.ignored.is_empty() && !plan.is_unknown() && has_entries
        };
        let addresses = declaration.default_values.iter();
        let splits = addresses.map(|address| Split::new(declaration.attributes, address, client));
        Self(splits.filter(is_written).collect())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Replaces the ignored entries of `target` with those of `source`.
    pub(crate) fn copy(&self, source: &Value, target: &mut Value) {
        for split in &self.0 {
            let [all, own] = [source, &*target].map(|object| planned_at(object, split.address));
            let [wanted, present] = [all, own].map(|entries| split.ignored_among(entries));
            if split.entries.are_same(&wanted, &present) {
                continue;
            }
            let merged = split
                .entries
                .merged(&wanted, &split.without_ignored(own, all), all);
            *target = split.declared_with(std::mem::take(target), merged);
        }
    }

    /// Keeps the collections that `read` shows. A further read may have the others.
    pub(crate) fn shown_by(mut self, read: &Value) -> Self {
        self.0
            .retain(|split| !planned_at(read, split.address).is_null());
        self
    }
}

impl Split {
    fn ignored_among(&self, all: &Value) -> Value {
        let (ignored, _) = self
            .entries
            .partition(all, |key| self.ignored.contains(key));
        ignored
    }

    /// `all` without the ignored entries. If no entry is left, it is as empty as `usual` is: `{}`, or else null.
    pub(super) fn without_ignored(&self, all: &Value, usual: &Value) -> Value {
        let (ignored, others) = self
            .entries
            .partition(all, |key| self.ignored.contains(key));
        match !ignored.is_null() && others.is_null() && self.entries.is_empty(usual) {
            true => usual.clone(),
            false => others,
        }
    }

    /// Fails if the declared view of the configuration sets an ignored key, which no state could have.
    pub(super) fn check_not_ignored(&self, config: &Value) -> Result<(), Failure> {
        let mut keys = self.entries.keys(planned_at(config, self.address));
        if !keys.any(|key| self.ignored.contains(key)) {
            return Ok(());
        }
        let (address, defaults, ignore) = (
            self.address,
            default_name(self.address),
            ignore_name(self.address),
        );
        let text = format!(
            "`{address}` or the provider's `{defaults}` sets a key that the provider's `{ignore}` ignores."
        );
        Err(Failure::new(text)
            .at(self.path())
            .advise(&format!("Remove that entry, or narrow `{ignore}`.")))
    }

    /// The declared views of the configuration, the plan and the prior state of an update, with the ignored entries that
    /// the object has now.
    pub(super) async fn declared_update(
        &self,
        inner: &dyn Resource,
        request: &UpdateRequest<'_>,
        private: &mut PrivateState,
    ) -> Result<[Value; 3], Diagnostics> {
        let mut config = self.declared_config(request.config, request.prior);
        let (plan, prior) = (
            self.declared_plan(request.plan),
            self.declared_state(request.prior),
        );
        if self.ignored.is_empty() {
            return Ok([config, plan, prior]);
        }
        let read = || ReadRequest {
            context: request.context,
            prior: &prior,
            identity: request.identity,
        };
        // Without the memory, which hides entries that the server has added to an earlier write.
        let current = self
            .read_entries(inner, read(), PrivateState::default())
            .await?;
        let ignored = self.ignored_among(&current);
        if ignored.is_null() {
            return Ok([config, plan, prior]);
        }
        // If the server has filled in all entries, the update's own read shows none, and the prior state must agree.
        let mut is_hidden = false;
        if self.entries.is_empty(planned_at(&prior, self.address)) {
            let shown = self
                .read_entries(inner, read(), only_memory(private))
                .await?;
            is_hidden = self.entries.is_empty(&shown);
        }
        // The update sends such entries back by itself, also those that are not ignored.
        let planned = planned_at(&plan, self.address);
        if is_hidden && !planned.is_unknown() && self.entries.is_empty(planned) {
            return Ok([config, plan, prior]);
        }
        let with_ignored = |declared: Value| {
            let all = planned_at(&declared, self.address);
            if all.is_unknown() {
                return declared;
            }
            let others = self.without_ignored(all, &Value::Null);
            let all = self.entries.merged(&ignored, &others, &current);
            self.declared_with(declared, all)
        };
        let plan = match self.is_removed(&config, &plan, private) {
            true => self.declared_with(plan, ignored.clone()),
            false => with_ignored(plan),
        };
        // The update keeps entries that are left to the server anyway, and they must not count as configured afterwards.
        if !self.is_server_chosen(&config) {
            config = with_ignored(config);
            self.mark_as_configured(private);
        }
        let prior = if is_hidden {
            prior
        } else {
            with_ignored(prior)
        };
        Ok([config, plan, prior])
    }

    /// Whether the entries are planned as unknown because they, or a computed object around them, are no longer
    /// configured. The update would clear that value as a whole.
    fn is_removed(&self, config: &Value, plan: &Value, private: &PrivateState) -> bool {
        let applied = Record::load(private).configured.unwrap_or_default();
        let was_removed = |address: &str| {
            planned_at(config, address).is_null()
                && applied.pointer(&outline_pointer(address)).is_some()
        };
        planned_at(plan, self.address).is_unknown()
            && self.parents().chain([self.address]).any(was_removed)
    }

    /// The plan has saved which arguments it saw, and the update would take other entries for a work of `ignore_changes`.
    fn mark_as_configured(&self, private: &mut PrivateState) {
        let saved = Record::load(private);
        let mut record = saved.clone();
        if let Some(outline) = &mut record.planned {
            outline.insert(&outline_pointer(self.address), Json::Bool(true));
        }
        record.save(&saved, private);
    }

    /// The entries that a read with the `private` state shows now; null if it is gone.
    async fn read_entries(
        &self,
        inner: &dyn Resource,
        request: ReadRequest<'_>,
        private: PrivateState,
    ) -> Result<Value, Diagnostics> {
        let mut read = ReadResponse {
            state: Some(request.prior.clone()),
            identity: request.identity.clone(),
            private,
            ..ReadResponse::default()
        };
        inner.read(request, &mut read).await;
        match read.diagnostics.has_errors() {
            true => Err(read.diagnostics),
            false => Ok(planned_at(&read.state.unwrap_or_default(), self.address).clone()),
        }
    }

    fn path(&self) -> AttributePath {
        let names = self.address.split('.');
        names.fold(AttributePath::root(), |path, name| path.attribute(name))
    }
}

/// Where the outline of a configuration has the attribute at the dotted `address`.
fn outline_pointer(address: &str) -> String {
    format!("/{}", address.replace('.', "/"))
}

/// The memory of `private` alone, so that a read resumes no task.
fn only_memory(private: &PrivateState) -> PrivateState {
    let record = Record {
        memory: Record::load(private).memory,
        ..Record::default()
    };
    let mut reduced = PrivateState::default();
    record.save(&Record::default(), &mut reduced);
    reduced
}
