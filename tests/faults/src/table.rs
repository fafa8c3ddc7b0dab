//! Runs all cells of the fault matrix (operation × fault × timing) in parallel, and prints them as Markdown.

use crate::cell::Cell;
use crate::judge::Verdict;
use crate::kind::{Fault, Moment, Operation};
use anyhow::{Context, Result, anyhow};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

/// How many cells run at the same time; most of them sleep.
const WORKERS: usize = 32;

/// The results of all cells.
#[derive(Debug)]
pub struct Matrix {
    /// The Markdown page.
    pub text: String,
    /// The problems, by cell.
    pub wrong: Vec<String>,
    /// How many cells there are.
    pub cells: usize,
}

/// Runs all cells.
///
/// # Errors
/// The harness itself fails, or a cell times out.
pub fn run() -> Result<Matrix> {
    let mut cells = Vec::new();
    for operation in Operation::ALL {
        for fault in Fault::ALL {
            for moment in Moment::ALL
                .into_iter()
                .filter(|_| operation.supports(fault))
            {
                cells.push(Cell {
                    operation,
                    fault,
                    moment,
                });
            }
        }
    }
    let next = AtomicUsize::new(0);
    let verdicts: Vec<_> = cells.iter().map(|_| Mutex::new(None)).collect();
    std::thread::scope(|scope| {
        for _ in 0..WORKERS {
            scope.spawn(|| {
                while let Some((cell, place)) = {
                    let index = next.fetch_add(1, Ordering::Relaxed);
                    cells.get(index).zip(verdicts.get(index))
                } {
                    let verdict = cell.run();
                    if let Ok(mut place) = place.lock() {
                        *place = Some(verdict);
                    }
                }
            });
        }
    });
    let mut done = Vec::new();
    for (cell, verdict) in cells.iter().zip(verdicts) {
        let verdict = verdict.into_inner().ok().flatten();
        let verdict = verdict.ok_or_else(|| anyhow!("{cell:?} has panicked"))?;
        let verdict = verdict.with_context(|| format!("{cell:?}"))?;
        done.push((*cell, verdict));
    }
    Ok(document(&done))
}

const INTRODUCTION: &str = "\
# Fault matrix

These tables show what a provider does when an API request fails. For each cell, a test applies a change on a server that fails one
request, and then applies again on a healthy server. In every cell the second apply succeeds, the next plan is empty, and no object is
lost, falsely recorded or silently orphaned.

A row names the fault, which either occurs once or persists. In the last two columns, the user also presses Ctrl-C during the request,
or the provider is killed. If a fault's name has the word `done`, the server had processed the request before the fault occurred.
The fault `version moved` means that the object's `ETag` has changed, so it applies only to requests with `If-Match`.
Faults with the same results share a row, and operations with the same results share a table.

`UPDATE=1 cargo test -p faults -- --ignored` writes this page, and a test keeps it current.

| result | after the first apply |
| --- | --- |
| done | success, possibly after a retry |
| not done, not created | an error; the server and the state are unchanged |
| unsure | an error that says the request may have been applied. The prior state is kept, so the next plan shows any change. A new object is not stored, because its id is unknown: the error asks the user to look it up |
| stored | an error, because the read after the write did not finish; the change is applied and in the state |
| tainted | an error; the object is stored, and the next apply replaces it |
| resumes | interrupted during a wait; the object is stored as planned, and the next run resumes the wait |
| old state | the provider was killed; the prior state is kept, so the next plan shows any change |
| left behind | the provider was killed after the API created the object, so Terraform has no record of it |
| gone | the API wrongly returned 404, which the provider cannot distinguish from a deleted object |
";

fn document(done: &[(Cell, Verdict)]) -> Matrix {
    let mut tables: Vec<Table> = Vec::new();
    for operation in Operation::ALL {
        let table = Table::of(operation, done);
        match tables.iter_mut().find(|other| other.agrees_with(&table)) {
            Some(other) => other.merge(table),
            None => tables.push(table),
        }
    }
    Matrix {
        text: INTRODUCTION.to_owned() + &String::from_iter(tables.iter().map(Table::text)),
        wrong: problems(done),
        cells: done.len(),
    }
}

fn problems(done: &[(Cell, Verdict)]) -> Vec<String> {
    let mut wrong = Vec::new();
    for (cell, verdict) in done {
        if !verdict.problems.is_empty() {
            let why = verdict.problems.join("\n  ");
            let cell = (cell.operation, cell.fault, cell.moment);
            wrong.push(format!("{cell:?} ({}):\n  {why}", verdict.label));
        }
    }
    wrong
}

/// The results of operations that behave alike.
struct Table {
    titles: Vec<&'static str>,
    /// The printed cells for each of [`Fault::ALL`]; empty for a fault that does not apply.
    results: [String; Fault::ALL.len()],
}

impl Table {
    fn of(operation: Operation, done: &[(Cell, Verdict)]) -> Self {
        let results = Fault::ALL.map(|fault| {
            done.iter()
                .filter(|(cell, _)| cell.operation == operation && cell.fault == fault)
                .map(|(_, verdict)| match verdict.problems.is_empty() {
                    true => format!(" {} |", verdict.label),
                    false => format!(" **WRONG: {}** |", verdict.label),
                })
                .collect()
        });
        Self {
            titles: vec![operation.title()],
            results,
        }
    }

    fn agrees_with(&self, other: &Self) -> bool {
        let mut pairs = self.results.iter().zip(&other.results);
        pairs.all(|(own, other)| own == other || own.is_empty() || other.is_empty())
    }

    fn merge(&mut self, other: Self) {
        self.titles.extend(other.titles);
        for (own, other) in self.results.iter_mut().zip(other.results) {
            if own.is_empty() {
                *own = other;
            }
        }
    }

    fn text(&self) -> String {
        let mut rows: Vec<(Vec<String>, &String)> = Vec::new();
        for (fault, results) in Fault::ALL.into_iter().zip(&self.results) {
            match rows.iter_mut().find(|(_, other)| *other == results) {
                Some((faults, _)) => faults.push(fault.title()),
                None if results.is_empty() => {}
                None => rows.push((vec![fault.title()], results)),
            }
        }
        let mut text = format!(
            "\n## {}\n\n| fault | once | persistent | and Ctrl-C | and killed |\n| --- | --- | --- | --- | --- |\n",
            self.titles.join("; ")
        );
        for (faults, results) in rows {
            text.push_str(&format!("| {} |{results}\n", faults.join("; ")));
        }
        text
    }
}
