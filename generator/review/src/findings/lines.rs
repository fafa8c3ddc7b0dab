//! Spells the repairs and dismissals of questions as lines of the mapping.

use super::question::Question;
use crate::audit::{ALL, Repair};
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// More resources than these are dismissed together.
const MOST_NAMED: usize = 3;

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

/// The verified repairs of questions, by the top-level key that takes them.
#[derive(Default)]
pub struct Repairs {
    entries: Vec<(String, Vec<(String, Value)>)>,
    rules: Vec<Value>,
    parameters: Vec<Value>,
    tasks: Vec<Value>,
}

impl Repairs {
    pub fn of(group: &[&Question]) -> Self {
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
                Repair::Tasks(wait) => all.tasks.push(wait.clone()),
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
        let tasks = match &self.tasks[..] {
            [only] => only.clone(),
            several => Value::List(several.to_vec()),
        };
        let sections = [
            (
                "defaults",
                self.tasks.is_empty(),
                Value::object([("wait", tasks)]),
            ),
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
}

/// The line that dismisses a question.
pub fn dismissal(group: &[&Question]) -> String {
    let first = group[0];
    let names = match group.len() > MOST_NAMED {
        true => vec![ALL],
        false => group.iter().map(|one| one.name.as_str()).collect(),
    };
    let reason = Value::object([(first.id.clone(), "REASON".into())]);
    let mut line = Suggestion::at(["declined"]);
    for name in names {
        line = line.set(name, Value::list([reason.clone()]));
    }
    line.line()
}
