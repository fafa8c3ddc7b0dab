//! Lays out the open work of one type as cards: a statement, its evidence, and the command that deals with it.

use super::Tone;
use super::subject::{Subject, check_name, why_unproven};
use crate::cli::report::shell_quoted;
use crate::render::report::Html;
use gen_live::{Evidence, RecordedCheck, Summary};
use gen_review::State;
use gen_review::findings::Entry;
use serde::Serialize;
use std::collections::BTreeMap;

#[derive(Serialize)]
pub struct Card {
    tone: Tone,
    title: Html,
    facts: Vec<Fact>,
}

#[derive(Serialize)]
struct Fact {
    label: Html,
    style: Style,
    text: Html,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
enum Style {
    Prose,
    Code,
    /// The page offers to copy it.
    Command,
}

impl Card {
    fn new(tone: Tone, title: &str) -> Self {
        Self {
            tone,
            title: Html::prose(title),
            facts: Vec::new(),
        }
    }

    /// Leaves out an empty `text`.
    fn with(mut self, label: &str, style: Style, text: &str) -> Self {
        if text.is_empty() {
            return self;
        }
        self.facts.push(Fact {
            label: Html::text(label),
            style,
            text: if style == Style::Prose {
                Html::prose(text)
            } else {
                Html::text(text)
            },
        });
        self
    }

    /// One fact for each check, with the arguments for which it is listed.
    fn with_checks(self, checks: &[RecordedCheck]) -> Self {
        let mut by_check = BTreeMap::<&str, Vec<String>>::new();
        for RecordedCheck { argument, check } in checks {
            let arguments = by_check.entry(check).or_default();
            if !argument.is_empty() {
                arguments.push(format!("`{argument}`"));
            }
        }
        by_check.into_iter().fold(self, |card, (check, arguments)| {
            if arguments.is_empty() {
                card.with(check, Style::Prose, "the whole object")
            } else {
                card.with(check, Style::Prose, &arguments.join(", "))
            }
        })
    }
}

pub struct Cards<'a> {
    pub subject: &'a Subject<'a>,
    pub options: &'a str,
}

impl Cards<'_> {
    /// `gen COMMAND NAME WORDS`
    fn command(&self, command: &str, words: &str) -> String {
        let name = shell_quoted(&self.subject.status.name);
        format!("gen {command} {name} {words}{}", self.options)
    }

    pub fn live_test(&self) -> Vec<Card> {
        let status = &self.subject.status;
        let live = match &status.live {
            Some(live) if status.is_unproven() => live,
            _ => return Vec::new(),
        };
        let tone = self.subject.live_tone();
        let verdict = Card::new(tone, &live_verdict(live))
            .with_checks(if live.failures.is_empty() {
                &live.untried
            } else {
                &live.failures
            })
            .with(
                "Test it",
                Style::Command,
                &self.command("test", "--live URL --record"),
            );
        let evidence = self.subject.evidence.iter();
        let failures = evidence.map(|evidence| failure(evidence, tone));
        std::iter::once(verdict).chain(failures).collect()
    }

    pub fn review(&self) -> Vec<Card> {
        let card = match self.subject.status.review {
            State::Reviewed => return Vec::new(),
            State::Unreviewed => Card::new(Tone::Warn, "Nobody has accepted this sheet."),
            State::Changed => Card::new(Tone::Warn, "It has changed since it was accepted.").with(
                "Changes",
                Style::Code,
                gen_review::changes_text(&self.subject.sheet.changes).trim_end(),
            ),
        };
        let command = self.command("review", "--accept");
        vec![card.with("Accept it", Style::Command, &command)]
    }

    pub fn questions(&self) -> Vec<Card> {
        let questions = self.subject.status.questions.iter();
        questions.map(|question| self.question(question)).collect()
    }

    fn question(&self, question: &Entry) -> Card {
        let id = shell_quoted(&question.id);
        let (repaired, dismissed) = match &question.outcomes {
            Some(outcomes) => (outcomes.repaired.as_str(), outcomes.dismissed.as_str()),
            None => ("", ""),
        };
        let mut card = Card::new(Tone::Warn, &question.message);
        if question.repair.is_empty() {
            let advice = "No mapping line is known. Correct the mapping by hand, or the document with an overlay.";
            card = card.with("Repair it", Style::Prose, advice);
        } else {
            let command = self.command("review", &format!("--repair {id}"));
            card = card
                .with("Repair it", Style::Command, &command)
                .with("That writes", Style::Code, &question.repair.join("\n"))
                .with("Then", Style::Prose, repaired);
        }
        let command = self.command("review", &format!("--dismiss {id} --because REASON"));
        card.with("Dismiss it", Style::Command, &command)
            .with("Then", Style::Prose, dismissed)
    }

    pub fn changes(&self) -> Vec<Card> {
        let mut cards = Vec::new();
        for change in &self.subject.status.changes {
            let card = if change.breaking {
                Card::new(Tone::Bad, &format!("Breaking: {}", change.sentence()))
            } else {
                Card::new(Tone::Plain, &change.sentence())
            };
            cards.push(card.with("For users", Style::Prose, &change.advice).with(
                "To avoid it",
                Style::Prose,
                &change.hint,
            ));
        }
        cards
    }

    pub fn page_flaws(&self) -> Vec<Card> {
        let flaws = self.subject.status.page.iter();
        flaws
            .map(|flaw| {
                Card::new(Tone::Plain, &flaw.reason).with("Mapping", Style::Code, &flaw.mapping)
            })
            .collect()
    }
}

fn failure(evidence: &Evidence, tone: Tone) -> Card {
    let check = check_name(&evidence.check, &evidence.argument);
    let card = Card::new(tone, &format!("Failed: {check}"))
        .with("Problem", Style::Prose, &evidence.detail)
        .with("Sent", Style::Code, &evidence.sent)
        .with("Stored", Style::Code, &evidence.stored)
        .with("Request", Style::Code, &evidence.request)
        .with("Response", Style::Code, &evidence.response);
    evidence.repairs.iter().fold(card, |card, line| {
        card.with("Passes with", Style::Code, line)
    })
}

fn live_verdict(live: &Summary) -> String {
    let mut sentences = Vec::new();
    if !live.stale.is_empty() {
        sentences.push(format!(
            "It has changed since its live test ({}), so the result is stale.",
            live.stale.join(", ")
        ));
    }
    match why_unproven(live) {
        Some(reason) => sentences.push(reason),
        None if live.failures.is_empty() => {}
        None => sentences.push("These checks are recorded as failed.".to_owned()),
    }
    sentences.join(" ")
}
