//! Prints the result of `gen explain` for a terminal.

use super::{Explanation, Location};
use crate::report::one_line;
use std::collections::BTreeSet;
use std::fmt;

impl fmt::Display for Explanation {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(out, "{}: {}\n", self.subject, self.summary)?;
        // Most decisions about a resource rest on the same few operations.
        let mut shown = BTreeSet::new();
        for (number, decision) in (1..).zip(&self.decisions) {
            writeln!(
                out,
                "{number:>2}. {}: {}",
                decision.rule,
                one_line(&decision.because)
            )?;
            for location in &decision.document {
                if shown.insert(location.to_string()) {
                    writeln!(out, "    document  {location}")?;
                }
            }
            if let Some(location) = &decision.mapping {
                writeln!(out, "    mapping   {location}")?;
            }
            for (index, line) in decision.change.iter().enumerate() {
                let label = if index == 0 { "change" } else { "or" };
                writeln!(out, "    {label:<8}  {}", one_line(line))?;
            }
        }
        if let Some(width) = self
            .attributes
            .iter()
            .map(|attribute| attribute.name.len().min(40))
            .max()
        {
            writeln!(out, "\nAttributes:")?;
            for attribute in &self.attributes {
                writeln!(out, "  {:width$}  {}", attribute.name, attribute.words())?;
            }
        }
        writeln!(out, "\nChanges go into the mapping like this:")?;
        for (depth, key) in (1..).zip(&self.under) {
            writeln!(out, "{}{key}:", "  ".repeat(depth))?;
        }
        if let Some(line) = &self.beside {
            writeln!(out, "      {}", one_line(line))?;
        }
        writeln!(out, "      CHANGE")
    }
}

impl fmt::Display for Location {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            out,
            "{}:{}:{}",
            one_line(&self.file),
            self.line,
            self.column
        )?;
        match self.role.as_str() {
            "" => Ok(()),
            role => write!(out, " ({})", one_line(role)),
        }
    }
}
