//! Writes the answers to questions into the mapping: those of `--repair` and `--dismiss`, or of a person at a terminal.

use crate::cli::arguments::InputArguments;
use crate::cli::set::{Lines, MappingEditor};
use crate::cli::{WRONG, report};
use crate::files::Problem;
use crate::report::{Analysis, Partial, one_line};
use gen_review::Subject;
use gen_review::findings::{Entry, Findings, of_provider};
use std::collections::BTreeSet;

#[derive(Debug, clap::Args)]
#[command(group(clap::ArgGroup::new("answer").args(["repair", "dismiss"])))]
pub struct Answers {
    /// Write the repair of the question with this id into the mapping, for the named types or for all; may be repeated
    #[arg(long, value_name = "ID", conflicts_with_all = ["accept", "check", "full"])]
    repair: Vec<String>,

    /// Note in the mapping that the question with this id needs no repair; may be repeated
    #[arg(long, value_name = "ID", requires = "reason", conflicts_with_all = ["accept", "check", "full"])]
    dismiss: Vec<String>,

    /// The reason for a dismissal, or a comment for a repair
    #[arg(long = "because", value_name = "TEXT", requires = "answer")]
    reason: Option<String>,

    /// Ask no questions, although this is a terminal
    #[arg(long)]
    pub no_input: bool,
}

impl Answers {
    pub fn are_given(&self) -> bool {
        !self.repair.is_empty() || !self.dismiss.is_empty()
    }

    /// Returns the exit code.
    pub fn write(
        &self,
        input: &InputArguments,
        analysis: &Analysis,
        named: &[Subject],
    ) -> Result<u8, Problem> {
        let open = &open(analysis, named);
        let mut texts = Vec::new();
        for id in &self.repair {
            let repairs = with_id(open, id)?.into_iter().map(repair_of);
            texts.extend(repairs.collect::<Result<Vec<_>, _>>()?.concat());
        }
        for id in &self.dismiss {
            texts.extend(
                with_id(open, id)?
                    .iter()
                    .map(|question| question.dismissal.clone()),
            );
        }
        let lines = Lines::parse(&texts, self.reason.as_deref())?;
        let editor = MappingEditor::open(input)?;
        editor.map_or(Ok(WRONG), |editor| editor.after(analysis).set(&lines, true))
    }
}

/// The questions of the `named` sheets, each for one type. Without names, all but those of candidates.
pub fn open(analysis: &Analysis, named: &[Subject]) -> Vec<Entry> {
    let type_names = BTreeSet::from_iter(named.iter().filter_map(|subject| match subject {
        Subject::Resource(address) | Subject::Attribute(address, _) => {
            address.rsplit('.').next().map(str::to_owned)
        }
        Subject::Candidate(name) => Some(format!("{}_{name}", analysis.model.name)),
        Subject::Provider | Subject::Operations(_) => None,
    }));
    let mut questions = Vec::new();
    if named.is_empty() || named.contains(&Subject::Provider) {
        questions = of_provider(analysis);
    }
    let findings = Findings::of_some(analysis, &|name| {
        named.is_empty() || type_names.contains(name)
    });
    questions.extend(findings.by_resource().into_values().flatten());
    questions.retain(|question| !question.is_candidate || !named.is_empty());
    questions
}

fn with_id<'a>(open: &'a [Entry], id: &str) -> Result<Vec<&'a Entry>, Problem> {
    let id = id.trim_matches(['[', ']']);
    let found = Vec::from_iter(open.iter().filter(|question| question.id == id));
    if !found.is_empty() {
        return Ok(found);
    }
    let ids = BTreeSet::from_iter(open.iter().map(|question| question.id.clone()));
    Err(Problem {
        sentence: format!("no open question has the id `{}`", one_line(id)),
        help: match ids.is_empty() {
            true => "no question is open here; `gen review --all` prints all sheets".to_owned(),
            false => format!("the open ones are {}", super::listed(&Vec::from_iter(ids))),
        },
    })
}

fn repair_of(question: &Entry) -> Result<Vec<String>, Problem> {
    if !question.repair.is_empty() {
        return Ok(question.repair.clone());
    }
    let owner = question
        .resources
        .first()
        .map_or("the provider", String::as_str);
    Err(Problem {
        sentence: format!("no repair is known for `{}` of {owner}, so nothing was written", question.id),
        help: "write your own line with `gen set`, or name only the types that have a repair; `gen explain review-fixes` has lines by symptom".to_owned(),
    })
}

enum Answer {
    Lines(Lines),
    Skip,
    Quit,
}

/// Asks each of the `questions`, and those that an answer raises. Each answer is written at once.
pub fn ask(
    input: &InputArguments,
    mut questions: Vec<Entry>,
    named: &[Subject],
) -> Result<(), Problem> {
    let (mut editor, mut asked) = (None, BTreeSet::new());
    let key = |question: &Entry| (question.resources.clone(), question.id.clone());
    loop {
        questions.retain(|question| !asked.contains(&key(question)));
        let Some(question) = questions.first() else {
            return Ok(());
        };
        asked.insert(key(question));
        report::err(&format!(
            "\n[{} open] {}\n",
            questions.len(),
            question.text().join("\n")
        ));
        let lines = match answer(question)? {
            Answer::Lines(lines) => lines,
            Answer::Skip => continue,
            Answer::Quit => return Ok(()),
        };
        if editor.is_none() {
            editor = MappingEditor::open(input)?;
        }
        let Some(editor) = &mut editor else {
            return Ok(());
        };
        if let Err(problem) = editor.set(&lines, true) {
            report::problem(&problem, input.format);
        }
        if let Some(analysis) = editor.analysis() {
            questions = renewed(questions, analysis, named);
        }
    }
}

/// The questions after an edit. A partial `analysis` replaces only those of its subjects.
fn renewed(mut questions: Vec<Entry>, analysis: &Analysis, named: &[Subject]) -> Vec<Entry> {
    let Some(Partial { subjects, .. }) = &analysis.partial else {
        return open(analysis, named);
    };
    questions.retain(|one| !one.resources.iter().any(|name| subjects.contains(name)));
    let edited = Vec::from_iter(subjects.iter().cloned().map(Subject::Resource));
    open(analysis, &edited)
        .into_iter()
        .chain(questions)
        .collect()
}

fn answer(question: &Entry) -> Result<Answer, Problem> {
    let has_repair = !question.repair.is_empty();
    let choices = format!(
        "{}[d]ismiss, [s]kip or [q]uit? [s] ",
        if has_repair { "[r]epair, " } else { "" }
    );
    loop {
        let lines = match prompt(&choices).map(|text| text.to_lowercase()).as_deref() {
            None | Some("q" | "quit") => return Ok(Answer::Quit),
            Some("" | "s" | "skip") => return Ok(Answer::Skip),
            Some("r" | "repair") if has_repair => Lines::parse(&question.repair, None),
            Some("d" | "dismiss") => {
                match prompt("Why is nothing wrong? ").filter(|text| !text.is_empty()) {
                    Some(reason) => {
                        Lines::parse(std::slice::from_ref(&question.dismissal), Some(&reason))
                    }
                    None => continue,
                }
            }
            Some(_) => continue,
        };
        return lines.map(Answer::Lines);
    }
}

/// `None` at the end of the input.
fn prompt(text: &str) -> Option<String> {
    report::err(text);
    let mut line = String::new();
    let length = std::io::stdin().read_line(&mut line).ok()?;
    (length > 0).then(|| line.trim().to_owned())
}
