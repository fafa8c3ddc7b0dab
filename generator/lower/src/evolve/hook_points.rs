//! Decides where the provider's hooks run: as the mapping states, else as in the existing crate, else at all points.

use super::Lock;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::Mapping;
use crate::model::{HookPoints, Provider};
use crate::replay::hook_points::are_relevant;
use tfsdk_conventions::suggestion::Suggestion;

pub(super) fn decide(model: &mut Provider, mapping: &Mapping, lock: &Lock, sink: &mut Sink) {
    let stated = mapping.provider.hooks.points;
    if are_relevant(model) {
        let points = stated.unwrap_or_else(|| kept(lock, &model.name, sink));
        model.extensions.hook_points = Some(points);
    } else if stated.is_some() && !sink.has_errors() {
        let message = "`hook_points` has no effect: no resource has an `encode`, `decode` or `after_read` hook";
        let position = mapping.provider.position.child("hook_points");
        let warning = Diagnostic::warning(Code::MappingKey, message);
        sink.push(warning.at(&position, "").help("remove it"));
    }
}

/// The points of the existing crate. Notes the lines that choose, unless it has all.
fn kept(lock: &Lock, name: &str, sink: &mut Sink) -> HookPoints {
    let points = lock.inspect_existing(name, |existing| match are_relevant(existing) {
        true => existing
            .extensions
            .hook_points
            .unwrap_or(HookPoints::Unknown),
        false => HookPoints::All,
    });
    let (points, message) = match points {
        None | Some(HookPoints::All) => return HookPoints::All,
        Some(HookPoints::Basic) => (
            HookPoints::Basic,
            "the crate keeps the hook points of the releases up to 0.1.4: no hook converts a body template, an element or a further read",
        ),
        Some(other) => (
            other,
            "the lock does not show whether the hooks were written for 0.1.5, which also runs them on body templates, elements and further reads",
        ),
    };
    let line = |value: &str| Suggestion::at(["provider"]).set("hook_points", value);
    let help = format!(
        "write {} to run them there, once no `before_…` hook makes the same conversion, or {} to leave those points out",
        line("all"),
        line("basic")
    );
    sink.push(Diagnostic::note(Code::MappingValue, message).help(help));
    points
}
