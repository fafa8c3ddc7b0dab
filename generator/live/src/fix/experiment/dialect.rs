//! Finds an update request that the server carries out, when the model's does not work in the live test. It varies the
//! body, the field mask and the headers (together a [`Dialect`]), and tries other documented operations.

use super::Experiment;
use super::requests::Variant;
use crate::body;
use crate::fix::scope::writes_at;
use crate::table::blame::named_arguments;
use crate::table::trace::{Trace, holds, select};
use crate::table::{Dialect, Response, Style, Write, full_template};
use gen_model::model::{Body, Kind, Method, Operation, Sent, Then};
use serde_json::Value as Json;

impl Experiment<'_> {
    /// Sets the argument with the update that has worked so far, or else with each alternative. The first dialect that
    /// works is stored in `self.table` for later updates. Returns the write, and its operation if that is not the
    /// resource's update.
    pub(super) async fn set(
        &mut self,
        path: &str,
        value: &Json,
    ) -> Option<(Write, Option<Operation>)> {
        let (config, carrier) = (self.subject.instance.config.clone(), self.carrier(path));
        let own = Variant {
            operation: carrier.clone(),
            ..self.variant()
        };
        let is_needed = own.dialect.with.as_deref() == Some(path);
        let updates = carrier.is_some() || is_needed || self.test_plan.is_updated(path);
        let mut first = None;
        if updates {
            let write = self.update(&own, path, value).await;
            if self.has_worked(&config, path, value, &write) {
                return Some((write, carrier));
            }
            if carrier.is_none() && self.is_partial() {
                self.table.erases_omitted |= self.erased(&config, path, &write).is_some();
            }
            first = Some(write);
        }
        let dialects = first
            .iter()
            .filter(|_| carrier.is_none())
            .flat_map(|write| self.dialects(&config, path, value, write));
        let dialects = dialects.map(|dialect| Variant {
            dialect,
            ..self.variant()
        });
        let operations = self
            .other_operations(path)
            .into_iter()
            .map(|other| Variant {
                operation: Some(other),
                ..self.variant()
            });
        let others: Vec<_> = dialects.chain(operations).collect();
        let original = first
            .as_ref()
            .and_then(|write| Some(write.reads()?.0.clone()));
        for variant in others {
            self.subject.instance.config = config.clone();
            let mut write = self.update(&variant, path, value).await;
            // An earlier try may have stored the value, and erased others.
            if let (Write::Accepted { before, .. }, Some(original)) = (&mut write, &original) {
                before.clone_from(original);
            }
            // A counter changes whatever is sent, which is no reason to leave an update that works.
            let trace = self.tracer(path, value).in_update(&write);
            let is_vague = matches!(trace, Some(Trace::Altered(_))) && self.has_updated();
            if self.has_worked(&config, path, value, &write) && !is_vague {
                let is_whole = matches!(variant.dialect.style, Some(Style::Full | Style::Echo));
                self.table.needs_whole_body |= is_whole && !self.has_updated();
                self.table.dialect = variant.dialect;
                return Some((write, variant.operation));
            }
            // If the model's update never works, an operation that is accepted shows which values the server ignores.
            let is_broken =
                first.as_ref().is_some_and(|one| one.rejection().is_some()) && !self.has_updated();
            if is_broken
                && variant.operation.is_some()
                && write.reads().is_some()
                && !self.is_stored(path, value, &write)
            {
                first = Some(write);
            }
        }
        if !first
            .as_ref()
            .is_some_and(|write| self.is_stored(path, value, write))
        {
            self.subject.instance.config = config;
        }
        Some((first?, carrier))
    }

    /// Finds an argument that acts as an idempotency token, so that the server ignores a second update with it, and
    /// leaves it out of further updates. The object has `value` at `path` before and after.
    pub(super) async fn detect_request_token(&mut self, path: &str, value: &Json) -> Option<()> {
        let config = self.subject.instance.config.clone();
        let is_unseen = |(name, own): &(&String, &Json)| {
            let trace = self
                .tracer(name, own)
                .in_object(&Json::Null, &self.subject.read);
            own.is_string() && self.test_plan.is_updated(name) && trace.keys().is_none()
        };
        let unseen = Vec::from_iter(config.as_object()?.iter().filter(is_unseen));
        let other = self.sample(path).filter(|_| !unseen.is_empty())?;
        let names = unseen.into_iter().map(|(name, _)| Some(name.clone()));
        for without in [None].into_iter().chain(names) {
            let mut variant = self.variant();
            variant.dialect.without = without;
            self.subject.instance.config = config.clone();
            let write = self.update(&variant, path, &other).await;
            if self.is_stored(path, &other, &write) {
                self.table.dialect = variant.dialect;
                break;
            }
        }
        self.update(&self.variant(), path, value).await;
        Some(())
    }

    /// The operation under the model's `then` that sends the argument.
    fn carrier(&self, path: &str) -> Option<Operation> {
        let root = body::root(path);
        let carries = |then: &&Then| then.when.is_after_update() && then.carried().contains(&root);
        let then = self
            .test_plan
            .resource
            .operations
            .then
            .iter()
            .find(carries)?;
        Some(then.call.clone())
    }

    fn has_worked(&self, config: &Json, path: &str, value: &Json, write: &Write) -> bool {
        self.is_stored(path, value, write) && self.erased(config, path, write).is_none()
    }

    /// Another argument of `config` that the write has erased.
    pub(super) fn erased<'c>(
        &self,
        config: &'c Json,
        path: &str,
        write: &Write,
    ) -> Option<&'c String> {
        let (before, after) = write.reads()?;
        let excluded = self.fixture.companions(path).excludes;
        let mut others = config
            .as_object()?
            .iter()
            .filter(|(name, _)| body::root(path) != *name && !excluded.contains(name));
        let (name, _) = others.find(|(name, value)| {
            match self.tracer(name, value).in_object(&Json::Null, before) {
                Trace::At(keys) => {
                    let now = select(after, &keys);
                    !body::is_empty(value) && body::is_empty(&now) && !holds(&now, value)
                }
                _ => false,
            }
        })?;
        Some(name)
    }

    /// The alternatives to try after `write` has failed, the smallest change first.
    fn dialects(&self, config: &Json, path: &str, value: &Json, write: &Write) -> Vec<Dialect> {
        let Some(update) = &self.test_plan.resource.operations.update else {
            return Vec::new();
        };
        let because = match (write.rejection(), self.erased(config, path, write)) {
            (Some(rejected), _) if matches!(rejected.status, 0 | 401 | 403 | 404 | 405 | 429) => {
                return Vec::new();
            }
            // The update works, and another body would have the same value.
            (Some(rejected), _)
                if matches!(rejected.status, 400 | 422)
                    && self.has_updated()
                    && self.blames_only(path, rejected) =>
            {
                return Vec::new();
            }
            (Some(rejected), _) => format!("returns {}", rejected.status),
            (None, Some(_)) => "erases other values".to_owned(),
            // A value that no response has may well be stored.
            _ if self.tracer(path, value).in_update(write) == Some(Trace::Absent)
                && self.has_updated() =>
            {
                return Vec::new();
            }
            _ => "does not store a change".to_owned(),
        };
        let known = &self.table.dialect;
        let base = Dialect {
            because: Some(known.because.clone())
                .filter(|one| !one.is_empty())
                .unwrap_or(because),
            ..known.clone()
        };
        if write
            .rejection()
            .is_some_and(|one| matches!(one.status, 412 | 428))
        {
            return vec![Dialect {
                needs_etag: true,
                ..base
            }];
        }
        let mut all = Vec::new();
        if !self.has_updated() {
            all.extend(self.missing_create_argument(write).map(|name| Dialect {
                with: Some(name),
                ..base.clone()
            }));
            all.extend(self.mask(update).map(|mask| Dialect {
                mask: Some(mask),
                ..base.clone()
            }));
            all.extend(self.wrap(update, write).map(|wrap| Dialect {
                wrap: Some(wrap),
                ..base.clone()
            }));
            all.extend(self.name_in(write).map(|name| Dialect {
                name_in: Some(name),
                style: Some(Style::Full),
                ..base.clone()
            }));
        }
        let styles = match self.style() {
            // Any other style would lose what the template adds, such as the id.
            None if self.table.erases_omitted => &[Style::Full][..],
            _ if matches!(update.body, Body::Fixed(_)) && known.name_in.is_none() => &[],
            Some(Style::Changed) => &[Style::Full, Style::Echo],
            Some(Style::Full) if known.style.is_none() => &[Style::Changed, Style::Echo],
            Some(Style::Full) => &[Style::Echo],
            Some(Style::Echo) | None => &[],
        };
        all.extend(styles.iter().map(|style| Dialect {
            style: Some(*style),
            ..base.clone()
        }));
        all
    }

    /// Whether the error names this top-level argument, and no other.
    pub(super) fn blames_only(&self, path: &str, rejected: &Response) -> bool {
        matches!(named_arguments(self.test_plan, &rejected.body)[..], [(name, _)] if name == path)
    }

    /// The body style of the updates so far; `None` for a fixed body in the mapping.
    pub(super) fn style(&self) -> Option<Style> {
        let update = self.test_plan.resource.operations.update.as_ref()?;
        self.table.dialect.style.or(Style::of(update))
    }

    /// Whether the updates so far have only the changed arguments.
    pub(super) fn is_partial(&self) -> bool {
        match self.style() {
            Some(style) => style == Style::Changed,
            None => full_template(&self.test_plan.resource).is_some(),
        }
    }

    pub(super) fn has_updated(&self) -> bool {
        let mut all = self
            .table
            .arguments
            .iter()
            .filter(|(_, one)| one.call.is_none());
        all.any(|(path, one)| {
            one.update
                .as_ref()
                .is_some_and(|write| self.is_stored(path, &one.value, write))
        })
    }

    fn mask(&self, update: &Operation) -> Option<String> {
        let mut parameters = self.fixture.analysis.documented(update)?.parameters.iter();
        let mask = parameters
            .find(|one| update.mask.is_none() && one.name.to_lowercase().ends_with("mask"))?;
        Some(mask.name.clone())
    }

    fn wrap(&self, update: &Operation, write: &Write) -> Option<String> {
        let of_create =
            Some(&self.test_plan.resource.operations.create.wraps).filter(|one| !one.is_empty());
        let wrap = self.table.create_wrap.as_ref().or(of_create).cloned();
        wrap.or_else(|| self.missing_wrap(write.rejection()?))
            .filter(|_| update.wraps.is_empty())
    }

    /// A configured argument that the error names, and that the document has only in the create.
    pub(super) fn missing_create_argument(&self, write: &Write) -> Option<String> {
        let mut named = named_arguments(self.test_plan, &write.rejection()?.body).into_iter();
        let (name, _) = named.find(|(name, one)| {
            let is_key = self.test_plan.resource.import.contains(name);
            one.sent == Sent::OnCreate && !is_key && !self.subject.instance.config[name].is_null()
        })?;
        Some(name.clone())
    }

    /// An update-only string argument that the error names, and that may have to repeat the object's name.
    fn name_in(&self, write: &Write) -> Option<String> {
        let named = named_arguments(self.test_plan, &write.rejection()?.body);
        let is_unset = |name: &String| self.subject.instance.config[name].is_null();
        let (name, _) = named.into_iter().find(|(name, one)| {
            one.sent == Sent::OnUpdate && one.kind == Kind::String && is_unset(name)
        })?;
        self.test_plan.name.as_ref().map(|_| name.clone())
    }

    /// The other documented writes at the object's URL, or one segment below it, that take the argument.
    fn other_operations(&self, path: &str) -> Vec<Operation> {
        let (api, operations) = (
            &self.fixture.analysis.api,
            &self.test_plan.resource.operations,
        );
        let root = body::root(path);
        // For a nested argument, another operation would take over its whole top-level object from an update that
        // works.
        let attribute = self
            .test_plan
            .resource
            .attributes
            .get(root)
            .filter(|_| root == path || !self.has_updated());
        let read = operations
            .read
            .as_ref()
            .filter(|read| read.among.is_empty() && read.path.ends_with(['}', '/']));
        let Some((read, attribute)) = read.zip(attribute) else {
            return Vec::new();
        };
        let known = operations
            .update
            .iter()
            .chain([&operations.create])
            .chain(operations.then.iter().map(|one| &one.call));
        let known: Vec<_> = known.map(|one| (one.method, &one.path)).collect();
        let other = |documented: &gen_input::openapi::Operation| {
            let (method, url) = gen_lower::lower::spelled(documented);
            let is_status = url.trim_end_matches('/').ends_with("/status") && root != "status";
            let schema = api.schema(documented.body().filter(|_| !is_status)?.schema.as_ref()?);
            schema
                .property(&attribute.request_property())
                .filter(|_| !known.contains(&(method, &url)))?;
            Some(Operation {
                method,
                path: url.clone(),
                body: Body::Only(vec![root.to_owned()]),
                ..read.clone()
            })
        };
        writes_at(self.fixture.analysis, &read.path)
            .filter_map(other)
            .collect()
    }
}

impl Style {
    pub fn of(update: &Operation) -> Option<Self> {
        match (&update.body, update.method) {
            (Body::Changed, _) | (Body::ByMethod, Method::Patch)
                if !update.media_type.contains("json-patch") =>
            {
                Some(Self::Changed)
            }
            (Body::Full, _) | (Body::ByMethod, Method::Put | Method::Post) => Some(Self::Full),
            (Body::Echo, _) => Some(Self::Echo),
            _ => None,
        }
    }
}
