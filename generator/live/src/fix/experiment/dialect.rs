//! Lists the other ways to write the resource's update, after one has failed. Each is a [`Dialect`].
//!
//! | Failure | Alternatives |
//! | --- | --- |
//! | 412 or 428 | With `If-Match` |
//! | 401, 403, 404, 405, 429 | None: the body is not at fault |
//! | An error that names only the changed argument, once an update has worked | None: the value is at fault |
//! | Any other, and no update has worked yet | With an argument that the error names, a field mask, an envelope, or the name repeated in `new_name` |
//! | Any other | Another body [`Style`]: the changed arguments, all of them, or the object as it was read |
//!
//! An accepted update has failed too if it does not store the value, or erases another.

use super::Experiment;

use crate::table::blame::named_arguments;
use crate::table::trace::Trace;
use crate::table::{Dialect, Response, Style, Write, full_template};
use gen_model::model::{Body, Kind, Operation, Sent};
use serde_json::Value as Json;

impl Experiment<'_> {
    /// The alternatives to try after `write` has failed to set the argument to `value`, the smallest change first.
    /// `config` is the configuration before that write.
    pub(super) fn dialects(
        &self,
        config: &Json,
        path: &str,
        value: &Json,
        write: &Write,
    ) -> Vec<Dialect> {
        let Some(update) = &self.test_plan.resource.operations.update else {
            return Vec::new();
        };
        let Some(fault) = self.fault_of_request(config, path, value, write) else {
            return Vec::new();
        };
        // Each alternative builds on the dialect so far, and keeps the first failure as its evidence.
        let mut base = self.table.dialect.clone();
        if base.because.is_empty() {
            base.because = fault;
        }
        if write
            .rejection()
            .is_some_and(|rejected| matches!(rejected.status, 412 | 428))
        {
            return vec![Dialect {
                needs_etag: true,
                ..base
            }];
        }
        let mut dialects = Vec::new();
        if !self.has_working_update() {
            dialects = self.dialects_with_missing_part(&base, update, write);
        }
        for style in self.other_styles(update) {
            dialects.push(Dialect {
                style: Some(*style),
                ..base.clone()
            });
        }
        dialects
    }

    /// The alternatives that add something which every update may need.
    fn dialects_with_missing_part(
        &self,
        base: &Dialect,
        update: &Operation,
        write: &Write,
    ) -> Vec<Dialect> {
        let mut dialects = Vec::new();
        if let Some(argument) = self.missing_create_argument(write) {
            dialects.push(Dialect {
                with: Some(argument),
                ..base.clone()
            });
        }
        if let Some(parameter) = self.unsent_mask(update) {
            dialects.push(Dialect {
                mask: Some(parameter),
                ..base.clone()
            });
        }
        if let Some(envelope) = self.missing_envelope(update, write) {
            dialects.push(Dialect {
                wrap: Some(envelope),
                ..base.clone()
            });
        }
        if let Some(argument) = self.argument_for_name(write) {
            dialects.push(Dialect {
                name_in: Some(argument),
                style: Some(Style::Full),
                ..base.clone()
            });
        }
        dialects
    }

    /// Describes the failure, for the evidence of a fix. `None` if no other request would do better.
    fn fault_of_request(
        &self,
        config: &Json,
        path: &str,
        value: &Json,
        write: &Write,
    ) -> Option<String> {
        if let Some(rejected) = write.rejection() {
            return match rejected.status {
                // The status 0 stands for a request that was not sent.
                0 | 401 | 403 | 404 | 405 | 429 => None,
                // The update works for other arguments, so the value is at fault, and any other body would have it too.
                400 | 422 if self.has_working_update() && self.blames_only(path, rejected) => None,
                status => Some(format!("returns {status}")),
            };
        }
        if self.erased_argument(config, path, write).is_some() {
            return Some("erases other values".to_owned());
        }
        // The update works for other arguments, so a value that no response has may well be stored.
        if self.tracer(path, value).in_update(write) == Some(Trace::Absent)
            && self.has_working_update()
        {
            return None;
        }
        Some("does not store a change".to_owned())
    }

    /// The body styles that are worth a try after the current one has failed.
    fn other_styles(&self, update: &Operation) -> &'static [Style] {
        let current = &self.table.dialect;
        match self.style() {
            // An update without a style has a body template. If the server has erased an argument that the template
            // omitted as unchanged, the template can get all arguments.
            None if self.table.erases_omitted => &[Style::Full],
            // Any other style would lose what the mapping's body template (`Body::Fixed`) adds, such as the id. The
            // dialect that repeats the name (`name_in`) has replaced the template already.
            _ if matches!(update.body, Body::Fixed(_)) && current.name_in.is_none() => &[],
            Some(Style::Changed) => &[Style::Full, Style::Echo],
            // A smaller body is worth a try only if the full one is the model's, and not a result of the experiment.
            Some(Style::Full) if current.style.is_none() => &[Style::Changed, Style::Echo],
            Some(Style::Full) => &[Style::Echo],
            Some(Style::Echo) | None => &[],
        }
    }

    /// Whether the error names this top-level argument, and no other.
    pub(super) fn blames_only(&self, path: &str, rejected: &Response) -> bool {
        matches!(named_arguments(self.test_plan, &rejected.body)[..], [(name, _)] if name == path)
    }

    /// The body style of the updates so far; `None` for a body template, a JSON Patch, or a resource without an update.
    pub(super) fn style(&self) -> Option<Style> {
        let update = self.test_plan.resource.operations.update.as_ref()?;
        self.table.dialect.style.or(Style::of(update))
    }

    /// Whether the updates so far have only the changed arguments, by their style or by a body template with `{*}`,
    /// which stands for the changed arguments in a `PATCH`.
    pub(super) fn is_partial(&self) -> bool {
        match self.style() {
            Some(style) => style == Style::Changed,
            // `full_template` spells out `{*}`, so it has a result only for such a template.
            None => full_template(&self.test_plan.resource).is_some(),
        }
    }

    /// A documented parameter such as `updateMask` that the model does not send.
    fn unsent_mask(&self, update: &Operation) -> Option<String> {
        if update.mask.is_some() {
            return None;
        }
        let mut parameters = self.fixture.analysis.documented(update)?.parameters.iter();
        let mask = parameters.find(|parameter| parameter.name.to_lowercase().ends_with("mask"))?;
        Some(mask.name.clone())
    }

    /// An envelope for an update that has none: that of the create, or else one that the error names.
    fn missing_envelope(&self, update: &Operation, write: &Write) -> Option<String> {
        if !update.wraps.is_empty() {
            return None;
        }
        let modelled = &self.test_plan.resource.operations.create.wraps;
        match &self.table.create_wrap {
            Some(observed) => Some(observed.clone()),
            None if !modelled.is_empty() => Some(modelled.clone()),
            None => self.missing_wrap(write.rejection()?),
        }
    }

    /// A configured argument that the error names, and that the document has only in the create.
    pub(super) fn missing_create_argument(&self, write: &Write) -> Option<String> {
        let mut named = named_arguments(self.test_plan, &write.rejection()?.body).into_iter();
        let (name, _) = named.find(|(name, attribute)| {
            let is_key = self.test_plan.resource.import.contains(name);
            attribute.sent == Sent::OnCreate
                && !is_key
                && !self.object.instance.config[name].is_null()
        })?;
        Some(name.clone())
    }

    /// An update-only string argument that the error names, such as `new_name`, which may have to repeat the object's name.
    fn argument_for_name(&self, write: &Write) -> Option<String> {
        let named = named_arguments(self.test_plan, &write.rejection()?.body);
        let is_unset = |name: &String| self.object.instance.config[name].is_null();
        let (name, _) = named.into_iter().find(|(name, attribute)| {
            attribute.sent == Sent::OnUpdate && attribute.kind == Kind::String && is_unset(name)
        })?;
        self.test_plan.name.is_some().then(|| name.clone())
    }
}
