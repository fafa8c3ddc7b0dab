//! Leaves the entries that other systems set to them, as the provider's `ignore_labels` asks. No state has such an entry,
//! so an update reads the object, and adds them as they are then.
//!
//! ```text
//! ignore_labels = {key_prefixes = ["scan/"]}
//!
//! server:  {team = "a", "scan/at" = "noon"}    state:   {team = "a"}
//! plan:    {team = "b"}                        request: {team = "b", "scan/at" = "noon"}
//! ```

use super::split::Split;
use crate::failure::Failure;
use crate::value::{elements, member, planned_at};
use tfsdk::resource::{ReadRequest, ReadResponse, Resource, UpdateRequest};
use tfsdk::{AttributePath, Diagnostics, Value};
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

impl Split {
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
        let path = address
            .split('.')
            .fold(AttributePath::root(), |path, name| path.attribute(name));
        let text = format!(
            "`{address}` or the provider's `{defaults}` sets a key that the provider's `{ignore}` ignores."
        );
        Err(Failure::new(text)
            .at(path)
            .advise(&format!("Remove that entry, or narrow `{ignore}`.")))
    }

    /// All entries that the object has now, or null if no key is ignored. `None` after an error.
    pub(super) async fn read_entries(
        &self,
        inner: &dyn Resource,
        request: &UpdateRequest<'_>,
        diagnostics: &mut Diagnostics,
    ) -> Option<Value> {
        if self.ignored.is_empty() {
            return Some(Value::Null);
        }
        let prior = &self.declared_state(request.prior);
        // Without the private state, which hides entries that the server has added to an earlier write.
        let mut read = ReadResponse {
            state: Some(prior.clone()),
            identity: request.identity.clone(),
            ..ReadResponse::default()
        };
        let (context, identity) = (request.context, request.identity);
        inner
            .read(
                ReadRequest {
                    context,
                    prior,
                    identity,
                },
                &mut read,
            )
            .await;
        if read.diagnostics.has_errors() {
            diagnostics.extend(read.diagnostics);
            return None;
        }
        // The update reports an object that is gone.
        Some(planned_at(&read.state.unwrap_or_default(), self.address).clone())
    }

    /// The `declared` view of a configuration, plan or state, with the ignored ones of the `current` entries.
    pub(super) fn with_ignored(&self, declared: Value, current: &Value) -> Value {
        let (ignored, _) = self
            .entries
            .partition(current, |key| self.ignored.contains(key));
        let all = planned_at(&declared, self.address);
        if ignored.is_null() || all.is_unknown() {
            return declared;
        }
        let others = self.without_ignored(all, &Value::Null);
        let all = self.entries.merged(&ignored, &others, current);
        self.declared_with(declared, all)
    }
}
