//! Spells the repairs and dismissals of findings as lines of the mapping.

use super::{ALL, Found};
use crate::audit::Repair;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// More resources than these are dismissed together.
const MOST_NAMED: usize = 3;

/// Where a line goes in a mapping that is written in block style.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Place {
    /// The keys above it.
    pub under: Vec<String>,
    pub line: String,
}

/// The lines of a repair that belong in the resource's entry.
pub fn of_entry(repair: &Repair) -> Vec<String> {
    match repair {
        Repair::Entry(settings) => settings
            .iter()
            .map(|(key, value)| format!("{key}: {value}"))
            .collect(),
        _ => Vec::new(),
    }
}

pub fn rule(names: &[&str], pattern: &str, settings: &[(&str, Value)]) -> Value {
    let selector = match names {
        [only] => format!("{only}:{pattern}"),
        several => format!("{{{}}}:{pattern}", several.join(",")),
    };
    Value::object(
        [("match", selector.into())]
            .into_iter()
            .chain(settings.iter().cloned()),
    )
}

/// The verified repairs of findings, by the top-level key that takes them.
#[derive(Default)]
pub struct Repairs {
    entries: Vec<(String, Vec<(String, Value)>)>,
    rules: Vec<Value>,
    parameters: Vec<Value>,
}

impl Repairs {
    pub fn of(group: &[&Found]) -> Self {
        let mut all = Self::default();
        let mut shared: Vec<&Repair> = Vec::new();
        for (found, repair) in group
            .iter()
            .filter_map(|one| Some((one, one.repair.as_ref()?)))
        {
            match repair {
                // The variants of a split resource have one entry.
                Repair::Entry(_) if all.entries.iter().any(|(name, _)| *name == found.entry) => {}
                Repair::Entry(settings) => {
                    all.entries.push((found.entry.clone(), settings.clone()))
                }
                _ if shared.contains(&repair) => {}
                Repair::Parameter(name) => all.parameters.push(name.as_str().into()),
                Repair::Rule { pattern, settings } => {
                    let same = group
                        .iter()
                        .filter(|one| one.repair.as_ref() == Some(repair));
                    let names = Vec::from_iter(same.map(|one| one.name.as_str()));
                    all.rules.push(rule(&names, pattern, settings));
                }
            }
            if !matches!(repair, Repair::Entry(_)) && !shared.contains(&repair) {
                shared.push(repair);
            }
        }
        all
    }

    /// A line for each top-level key, to be merged into the mapping.
    pub fn lines(&self) -> Vec<String> {
        let entries = self.entries.iter();
        let entries =
            entries.map(|(name, settings)| (name.clone(), Value::Object(settings.clone())));
        let sections = [
            ("resources", self.entries.is_empty(), Value::object(entries)),
            (
                "rules",
                self.rules.is_empty(),
                Value::List(self.rules.clone()),
            ),
            (
                "parameters",
                self.parameters.is_empty(),
                Value::List(self.parameters.clone()),
            ),
        ];
        let sections = sections.into_iter().filter(|(_, is_empty, _)| !is_empty);
        sections
            .map(|(key, _, value)| format!("{key}: {value}"))
            .collect()
    }

    pub fn places(&self) -> Vec<Place> {
        let mut places = Vec::new();
        for (name, settings) in &self.entries {
            places.extend(settings.iter().map(|(key, value)| Place {
                under: vec!["resources".to_owned(), name.clone()],
                line: format!("{key}: {value}"),
            }));
        }
        for (key, elements) in [("rules", &self.rules), ("parameters", &self.parameters)] {
            places.extend(elements.iter().map(|element| Place {
                under: vec![key.to_owned()],
                line: format!("- {element}"),
            }));
        }
        places
    }
}

/// The line that dismisses a finding, and the same in block style.
pub fn dismissal(group: &[&Found]) -> (String, Vec<Place>) {
    let names = match group.len() > MOST_NAMED {
        true => vec![ALL],
        false => group.iter().map(|one| one.name.as_str()).collect(),
    };
    let reason = Value::object([(group[0].finding.id(), "REASON".into())]);
    let mut line = Suggestion::at(["declined"]);
    let mut places = Vec::new();
    for name in names {
        line = line.set(name, Value::list([reason.clone()]));
        places.push(Place {
            under: vec!["declined".to_owned(), name.to_owned()],
            line: format!("- {reason}"),
        });
    }
    (line.line(), places)
}
