//! Finds the mapping lines that improve a working provider, and fix no failure. `--fix` writes `stable` for the outputs that
//! no update changes, `volatile` for those that only some do, and `kept_by` for the secrets that the server keeps.
//! A test cannot show that a refresh from the list suits production, so the report only suggests it.

use super::{Kind, Line, ResourceTest, fixes};
use crate::draft::Addition;
use crate::fix::derive::proofs::outputs::{self, Children};
use crate::fix::derive::{self, Fix};
use crate::fix::scope::may_have_other_children;
use crate::outcome::{Cell, KeptBy, Step};
use crate::plan::{TestPlan, is_stated};
use crate::table::outputs::{Renewal, WithChildren};
use serde_json::json;

impl ResourceTest<'_, '_> {
    /// Empty unless the test has explored every argument, and has passed.
    pub(super) fn optional_lines(&self) -> Vec<Addition> {
        if !self.context.effort.explores || self.is_stopped() || self.best.outcome.has_failures() {
            return Vec::new();
        }
        self.refresh_lines()
            .into_iter()
            .chain(self.stable_rule())
            .chain(self.volatile_suggestions())
            .collect()
    }

    /// `refresh: list`, if the list always had the same values as the read.
    fn refresh_lines(&self) -> Vec<Addition> {
        let (fixer, lines) = (self.fixer.borrow(), fixes(&self.best.lines));
        let Some(mut fix) = fixer.refresh(self.type_name, &self.table, &lines, &self.best.analysis)
        else {
            return Vec::new();
        };
        "refresh from the list instead of reading each object; faster only if Terraform manages most objects on the server".clone_into(&mut fix.evidence);
        fixer.additions_for(self.type_name, &fix)
    }

    /// `stable` or `volatile` for the outputs, and `kept_by` for each secret that has survived an update without its value.
    /// The reads have shown that, so the lines get no trial. One may take the place of this run's own `volatile: true`.
    pub(super) fn shown_lines(&self) -> Vec<Fix> {
        if self.is_stopped() || self.context.effort.is_quick {
            return Vec::new();
        }
        let names = self.unchanged_outputs();
        let mut lines: Vec<Fix> = names.iter().map(|name| stable_line(name)).collect();
        lines.extend(self.renewal_lines());
        let kept = self.context.kept_secrets.borrow();
        lines.extend(kept.iter().map(|(path, way)| kept_by_line(path, *way)));
        lines.retain(|fix| self.best.lines.iter().all(|line| !line.fix.overlaps(fix)));
        lines.extend(self.dependency_lines());
        lines.retain(|fix| self.is_writable(fix));
        if lines.is_empty() {
            return lines;
        }
        let mut all = self.best.lines.clone();
        all.retain(|line| !lines.iter().any(|fix| fix.overlaps(&line.fix)));
        all.extend(
            lines
                .iter()
                .map(|fix| Line::new(fix.clone(), Kind::Observed)),
        );
        match self.rebuild(&all) {
            Some(_) => lines,
            None => Vec::new(),
        }
    }

    fn unchanged_outputs(&self) -> Vec<String> {
        let Some(test_plan) = self.test_plan().filter(|plan| self.has_updated_all(plan)) else {
            return Vec::new();
        };
        derive::unchanged_outputs(&test_plan, &self.best.outcome.output_updates)
    }

    /// `volatile: {with: name}` for each output that only such updates have changed.
    fn dependency_lines(&self) -> Vec<Fix> {
        let Some(test_plan) = self.test_plan().filter(|plan| self.has_updated_all(plan)) else {
            return Vec::new();
        };
        let updates = &self.best.outcome.output_updates;
        let mut lines = Vec::new();
        for (name, sources) in derive::dependent_outputs(&test_plan, updates) {
            let evidence = format!(
                "it changed only in updates with `{}`, and stayed in one of each other argument",
                sources.join("` or `")
            );
            let fix = changes_with_line(&name, &sources, &evidence);
            let is_open = test_plan
                .attribute(&name)
                .is_some_and(|output| !is_stated(output, &["volatile", "stable"]));
            // A line with further keys has been tried only as a whole.
            let is_narrowed = |line: &Line| line.fix.entries.len() == 1 && line.fix.overlaps(&fix);
            if is_open || self.best.lines.iter().any(is_narrowed) {
                lines.push(fix);
            }
        }
        lines
    }

    /// `volatile` for the members of elements that the server renews, such as their ids.
    pub(super) fn renewal_lines(&self) -> Vec<Fix> {
        let Some(test_plan) = self.test_plan() else {
            return Vec::new();
        };
        let mut lines = Vec::new();
        for (list, found) in self.context.renewed_members.borrow().iter() {
            if found.update != test_plan.resource.operations.update {
                continue;
            }
            for (member, renewal) in &found.renewals {
                let path = format!("{list}.{member}");
                lines.push(match renewal {
                    Renewal::WithList => changes_with_line(
                        &path,
                        std::slice::from_ref(list),
                        "it changed when another element was added, and stayed in an update of another argument",
                    ),
                    Renewal::InEveryUpdate => Fix::attribute(
                        &path,
                        "volatile",
                        true,
                        "it changed when another element was added, and in an update of another argument",
                    ),
                });
            }
        }
        lines
    }

    /// Whether nothing has failed, and every argument has been updated that can be.
    fn has_updated_all(&self, test_plan: &TestPlan) -> bool {
        let outcome = &self.best.outcome;
        let is_updated = |path: &String| match outcome.cell(Step::Update, path) {
            Some(Cell::Proven) => true,
            Some(Cell::NotApplicable(_)) => {
                outcome.unreturned.contains(path) || test_plan.replaces(path)
            }
            _ => false,
        };
        let has_passed =
            outcome.is_finished && !outcome.has_failures() && !outcome.has_joint_failures();
        has_passed && test_plan.rows().iter().all(is_updated)
    }

    fn is_writable(&self, fix: &Fix) -> bool {
        let fixer = self.fixer.borrow();
        fixer.may_write() && fixer.can_add(self.type_name, fix) && self.holds_with_children(fix)
    }

    /// Whether a line for an output holds beyond the test's objects, which are empty. True for any other line.
    fn holds_with_children(&self, fix: &Fix) -> bool {
        let output_updates = &self.best.outcome.output_updates;
        let output = fix
            .attribute_path()
            .and_then(|name| output_updates.get_key_value(name));
        let token = &self.context.server.token;
        output.is_none_or(|(name, updates)| {
            outputs::is_proven(name, updates, self.children(name), token)
        })
    }

    fn children(&self, output: &str) -> Children {
        let (by_type, none) = (self.context.with_children.borrow(), WithChildren::default());
        let seen = by_type.get(self.type_name).unwrap_or(&none);
        if seen.changed.contains(output) {
            Children::ChangeIt
        } else if may_have_other_children(&self.best.analysis, self.type_name, &seen.child_types) {
            Children::Unknown
        } else {
            Children::LeaveIt
        }
    }

    /// The lines with `volatile` that this run does not write.
    fn volatile_suggestions(&self) -> Vec<Addition> {
        let mut lines = [self.dependency_lines(), self.renewal_lines()].concat();
        lines.retain(|fix| !self.is_writable(fix));
        let fixer = self.fixer.borrow();
        lines
            .iter()
            .flat_map(|fix| fixer.additions_for(self.type_name, fix))
            .collect()
    }

    /// One rule for those that are not written: `{match: "pet:{created_at,owner}", stable: true}`.
    fn stable_rule(&self) -> Option<Addition> {
        let analysis = &self.best.analysis;
        let mut names = self.unchanged_outputs();
        names.retain(|name| !self.is_writable(&stable_line(name)));
        names.retain(|name| self.children(name) != Children::ChangeIt);
        let pattern = match &names[..] {
            [] => return None,
            [name] => name.clone(),
            _ => format!("{{{}}}", names.join(",")),
        };
        let resource = analysis.short(self.type_name);
        Some(Addition {
            // The key `-` appends to the list.
            keys: vec!["rules".to_owned(), "-".to_owned()],
            value: json!({"match": format!("{resource}:{pattern}"), "stable": true}),
            evidence: "no tested update changed these outputs; `stable` keeps them from being \"known after apply\", unless they count or sum up other objects".to_owned(),
        })
    }
}

pub(super) fn kept_by_line(path: &str, way: KeptBy) -> Fix {
    let (way, evidence) = match way {
        KeptBy::Omission => (
            "omission",
            "a read still shows it after an update without it",
        ),
        KeptBy::Mask => (
            "mask",
            "an update with its mask neither stores that nor erases it",
        ),
    };
    Fix::attribute(path, "kept_by", way, evidence)
}

fn stable_line(name: &str) -> Fix {
    Fix::attribute(
        name,
        "stable",
        true,
        "an id, name or address that stayed in an update of each argument",
    )
}

fn changes_with_line(path: &str, arguments: &[String], evidence: &str) -> Fix {
    let with = match arguments {
        [argument] => json!(argument),
        _ => json!(arguments),
    };
    Fix::attribute(path, "volatile", json!({"with": with}), evidence)
}
