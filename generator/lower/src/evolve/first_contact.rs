//! Says once what is now on for a provider whose lock is from an earlier mapping version. The next lock is not.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::model::Provider;
use tfsdk_conventions::Safeguard;
use tfsdk_conventions::suggestion::Suggestion;

pub(super) fn note(previous: &Provider, model: &Provider, sink: &mut Sink) {
    if !previous.is_from_earlier_rules() {
        return;
    }
    let [before, now] = [previous, model].map(|one| one.safeguards(Safeguard::OTHER_TYPES));
    let gained = Vec::from_iter(now.difference(&before).map(|one| one.name()));
    let mut subjects = Vec::new();
    let mut lines = Vec::new();
    if let Some(first) = gained.first() {
        subjects.push(format!("the safeguards `{}`", gained.join("`, `")));
        lines.push(Suggestion::at(["defaults", "safeguards"]).set(first, false));
    }
    if let Some(type_name) = newly_exact(previous, model) {
        subjects.push("`exact_writes`".to_owned());
        let entry = Suggestion::at(["resources", model.entry_of(type_name)]);
        lines.push(entry.set("exact_writes", false));
    }
    subjects.push("the hiding of suspected secrets".to_owned());

    let message = format!(
        "the lock is from mapping version {}, and keeps its schemas; now on, as for every provider: {}",
        previous.mapping_version.unwrap_or(1),
        subjects.join("; ")
    );
    let lines = String::from_iter(lines.iter().map(|line| format!("{line}, ")));
    let help = format!(
        "`gen diff` lists the changes; a line turns one off, such as {lines}`sensitive: false` on an attribute"
    );
    sink.push(Diagnostic::note(Code::BreakingChange, message).help(help));
}

/// A resource that has gained `exact_writes`.
fn newly_exact<'a>(previous: &Provider, model: &'a Provider) -> Option<&'a str> {
    let was_exact = |type_name: &str| {
        let locked = previous.resources.get(type_name);
        locked.is_none_or(|locked| locked.writes.is_exact())
    };
    let mut resources = model.resources.iter();
    let (type_name, _) = resources
        .find(|(type_name, resource)| resource.writes.is_exact() && !was_exact(type_name))?;
    Some(type_name)
}
