//! Lists the other ways to write the resource's update, after one has failed. Each is a [`Dialect`].
//!
//! | Failure | Alternatives |
//! | --- | --- |
//! | 412 or 428 | With `If-Match` |
//! | 401, 403, 404, 405, 429 | None: the body is not at fault |
//! | Any other, and no update has worked yet | With an argument that the error names, a field mask, or an envelope |
//! | Any other | Another body [`Style`]: the changed arguments, all of them, or the object as it was read |

use super::Experiment;

use crate::table::blame::named_arguments;
use crate::table::trace::Trace;
use crate::table::{Dialect, Response, Style, Write, full_template};
use gen_model::model::{Body, Kind, Method, Operation, Sent};
use serde_json::Value as Json;

impl Experiment<'_> {
    /// The alternatives to try after `write` has failed, the smallest change first.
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
        if !self.has_updated() {
            if let with @ Some(_) = self.missing_create_argument(write) {
                dialects.push(Dialect {
                    with,
                    ..base.clone()
                });
            }
            if let mask @ Some(_) = self.mask(update) {
                dialects.push(Dialect {
                    mask,
                    ..base.clone()
                });
            }
            if let wrap @ Some(_) = self.wrap(update, write) {
                dialects.push(Dialect {
                    wrap,
                    ..base.clone()
                });
            }
            if let name_in @ Some(_) = self.name_in(write) {
                let style = Some(Style::Full);
                dialects.push(Dialect {
                    name_in,
                    style,
                    ..base.clone()
                });
            }
        }
        for style in self.other_styles(update) {
            let style = Some(*style);
            dialects.push(Dialect {
                style,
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
                0 | 401 | 403 | 404 | 405 | 429 => None,
                // The update works, and another body would have the same value.
                400 | 422 if self.has_updated() && self.blames_only(path, rejected) => None,
                status => Some(format!("returns {status}")),
            };
        }
        if self.erased(config, path, write).is_some() {
            return Some("erases other values".to_owned());
        }
        // A value that no response has may well be stored.
        if self.tracer(path, value).in_update(write) == Some(Trace::Absent) && self.has_updated() {
            return None;
        }
        Some("does not store a change".to_owned())
    }

    fn other_styles(&self, update: &Operation) -> &'static [Style] {
        let current = &self.table.dialect;
        match self.style() {
            None if self.table.erases_omitted => &[Style::Full],
            // Any other style would lose what the mapping's body template adds, such as the id.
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

    /// A documented parameter such as `updateMask` that the model does not send.
    fn mask(&self, update: &Operation) -> Option<String> {
        let mut parameters = self.fixture.analysis.documented(update)?.parameters.iter();
        let mask = parameters
            .find(|one| update.mask.is_none() && one.name.to_lowercase().ends_with("mask"))?;
        Some(mask.name.clone())
    }

    /// An envelope for an update that has none: that of the create, or else one that the error names.
    fn wrap(&self, update: &Operation, write: &Write) -> Option<String> {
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
        let (name, _) = named.find(|(name, one)| {
            let is_key = self.test_plan.resource.import.contains(name);
            one.sent == Sent::OnCreate && !is_key && !self.object.instance.config[name].is_null()
        })?;
        Some(name.clone())
    }

    /// An update-only string argument that the error names, and that may have to repeat the object's name.
    fn name_in(&self, write: &Write) -> Option<String> {
        let named = named_arguments(self.test_plan, &write.rejection()?.body);
        let is_unset = |name: &String| self.object.instance.config[name].is_null();
        let (name, _) = named.into_iter().find(|(name, one)| {
            one.sent == Sent::OnUpdate && one.kind == Kind::String && is_unset(name)
        })?;
        self.test_plan.name.is_some().then(|| name.clone())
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
