//! Warns of lines that change more than they name. Some conventions skip an attribute that the mapping merely mentions,
//! and released mappings may rely on that, so the result stays until the line has `inferred: keep`.
//!
//! No convention reports this itself. Each resource is lowered again with that key, and `differences` compares the
//! results, so the printed line is known to end what the warning lists.

mod differences;

use super::{ineffective_keys, proposals};
use crate::check;
use crate::diagnostic::{Diagnostic, Sink};
use crate::infer::Proposal;
use crate::lower::attribute::cache::Objects;
use crate::lower::context::Context;
use crate::lower::context::trial::{self, Isolation};
use crate::lower::decided;
use crate::lower::locked::Lock;
use crate::mapping::{AttributeMapping, Mapping, Rule};
use crate::model::Provider;
use crate::source::{Position, Tree};
use std::cell::LazyCell;
use std::rc::Rc;
use tfsdk_conventions::suggestion::Suggestion;

/// The most side effects that one warning lists.
const LISTED: usize = 3;

#[derive(Clone, Copy)]
enum Line<'a> {
    Entry(&'a str, &'a AttributeMapping),
    Rule(&'a Rule),
    /// The resource's `id`, which names an attribute without an entry.
    Id(&'a str, &'a Position),
}

/// Reports each entry and rule once. `empty` is the provider before any type was added, and `provider` the result.
pub fn report(
    context: Context<'_>,
    proposals: &[Proposal],
    (empty, provider): (&Provider, &Provider),
    sink: &mut Sink,
) {
    let base = LazyCell::new(|| {
        let mut base = ineffective_keys::without_types(context.mapping);
        base.rules.clear();
        base
    });
    let objects = LazyCell::new(|| Rc::new(Objects::new(context.objects.pinned.clone())));
    let mut reported = Vec::new();
    for proposal in proposals {
        let name = &proposal.name;
        let Some(resource) = provider.resources.get(&format!("{}_{name}", provider.name)) else {
            continue;
        };
        let mut lines = lines_of(context.mapping, name);
        lines.retain(|line| !reported.contains(&line.position()));
        if lines.is_empty() || !ineffective_keys::is_affordable(&resource.attributes, lines.len()) {
            continue;
        }
        let trials = Trials {
            context,
            proposal,
            empty,
            base: &base,
            objects: &objects,
        };
        for (line, effects) in trials.side_effects(lines).unwrap_or_default() {
            reported.push(line.position());
            sink.push(line.warning(name, &effects));
        }
    }
}

/// The lines of a resource that may have a side effect which they do not ask for.
fn lines_of<'a>(mapping: &'a Mapping, resource: &str) -> Vec<Line<'a>> {
    let is_open = |keys: &AttributeMapping| {
        !decided::keeps_inferred(keys) && !decided::undoes_conventions(keys)
    };
    let mut lines = Vec::new();
    let entry = mapping.resources.get(resource);
    for (address, keys) in entry.iter().flat_map(|entry| &entry.attributes) {
        if is_open(keys) {
            lines.push(Line::Entry(address, keys));
        }
    }
    if let Some((name, position)) = decided::id_without_entry(entry) {
        lines.push(Line::Id(name, position));
    }
    for rule in &mapping.rules {
        let keys = &rule.settings;
        let places = keys.from.is_some() || keys.to.is_some() || keys.is_undocumented();
        let mentions = rule.literal_addresses().next().is_some();
        if (places || mentions) && is_open(keys) && rule.matches_resource(resource) {
            lines.push(Line::Rule(rule));
        }
    }
    lines
}

/// Lowers one resource with its data sources.
struct Trials<'a> {
    context: Context<'a>,
    proposal: &'a Proposal,
    empty: &'a Provider,
    /// The mapping without its types and rules.
    base: &'a Mapping,
    objects: &'a Rc<Objects>,
}

impl Trials<'_> {
    fn side_effects<'l>(&self, mut lines: Vec<Line<'l>>) -> Option<Vec<(Line<'l>, Vec<String>)>> {
        let clean = self.lower(&lines).or_else(|| {
            // The mapping needs the effect of some lines, such as the object that an address leads through.
            lines.retain(|line| self.lower(&[*line]).is_some());
            self.lower(&lines)
        })?;
        if differences::of(&clean, &self.lower(&[])?).is_empty() {
            return None;
        }
        // Two lines may have the same effect, so each is tried while all others have none.
        let found = (0..lines.len()).filter_map(|index| {
            let mut others = lines.clone();
            let line = others.remove(index);
            let effects = differences::of(&clean, &self.lower(&others)?);
            (!effects.is_empty()).then_some((line, effects))
        });
        Some(found.collect())
    }

    /// The types if the `local` lines have `inferred: keep`. `None` if the mapping is then invalid.
    fn lower(&self, local: &[Line<'_>]) -> Option<Provider> {
        let isolation = Isolation::Mapping {
            mapping: &self.mapping_with(local),
            objects: self.objects,
        };
        let trial = trial::run(self.context, isolation, |context, sink| {
            let mut provider = self.empty.clone();
            let used = &mut vec![false; context.api.operations.len()];
            proposals::add(
                context,
                &Lock::default(),
                self.proposal,
                &mut provider,
                used,
                sink,
            );
            provider
        });
        let resources = &trial.outcome.resources;
        let is_sound = !resources.is_empty() && resources.values().all(check::is_sound);
        (is_sound && !trial.sink.has_errors()).then_some(trial.outcome)
    }

    fn mapping_with(&self, local: &[Line<'_>]) -> Mapping {
        let (written, name) = (self.context.mapping, &self.proposal.name);
        let mut mapping = self.base.clone();
        let rules = written
            .rules
            .iter()
            .filter(|rule| rule.matches_resource(name));
        mapping.rules.extend(rules.cloned());
        if let Some(entry) = written.resources.get(name) {
            let mut entry = entry.clone();
            for line in local {
                if let Line::Id(address, position) = *line {
                    let keys = entry.attributes.entry(address.to_owned()).or_default();
                    keys.position = position.clone();
                }
            }
            mapping.resources.insert(name.clone(), entry);
        }
        let of_entry = mapping
            .resources
            .values_mut()
            .flat_map(|entry| entry.attributes.values_mut());
        let of_rules = mapping.rules.iter_mut().map(|rule| &mut rule.settings);
        for keys in of_entry.chain(of_rules) {
            if local.iter().any(|line| *line.position() == keys.position) {
                keys.written
                    .push(("inferred".into(), Tree::String("keep".into())));
            }
        }
        mapping
    }
}

impl<'a> Line<'a> {
    fn position(self) -> &'a Position {
        match self {
            Self::Entry(_, keys) => &keys.position,
            Self::Rule(rule) => &rule.position,
            Self::Id(_, position) => position,
        }
    }

    fn warning(self, resource: &str, effects: &[String]) -> Diagnostic {
        let subject = match self {
            Self::Entry(address, _) => format!("the entry for `{address}`"),
            Self::Rule(rule) => format!("the rule `{}`", rule.selector),
            Self::Id(address, _) => format!("naming `{address}` under `id`"),
        };
        let fix = match self {
            Self::Entry(address, _) | Self::Id(address, _) => {
                let line = Suggestion::attribute(resource, address).set("inferred", "keep");
                format!("write {line}")
            }
            Self::Rule(_) => {
                let key = Suggestion::at(Vec::<String>::new()).set("inferred", "keep");
                format!("add {key} to the rule")
            }
        };
        let mut listed = effects[..effects.len().min(LISTED)].join("; ");
        if effects.len() > LISTED {
            listed += &format!("; and {} more", effects.len() - LISTED);
        }
        let message = format!("{subject} has a side effect on `{resource}`: {listed}");
        Diagnostic::side_effect(resource, message)
            .at(self.position(), "")
            .help(format!(
                "to end it, {fix}; if configurations rely on it, set `inferred` to `undo`"
            ))
    }
}
