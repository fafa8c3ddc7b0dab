//! `gen explain`: prints why a type or an attribute is as it is, what a topic, a mapping key, a diagnostic code or the id of a question means, or which fixes suit a symptom.

mod codes;
mod keys;
mod questions;
pub(super) mod requests;
mod symptoms;
mod topics;

use super::arguments::{Format, InputArguments};
use super::{DONE, USAGE, WRONG, findings, input, project, report};
use crate::files::Problem;
use crate::mapping::KeyHelp;
use crate::report::{Analysis, Explanation, one_line};
use gen_review::findings::{Entry, Findings};

const EXAMPLES: &str = "\
Examples:
  gen explain
  gen explain pet
  gen explain pet --requests
  gen explain pet.owner.email
  gen explain data.acme_pets --format json
  gen explain soft_delete
  gen explain wait.field
  gen explain recipes.wait
  gen explain 'the delete only archives'
  gen explain G403
  gen explain state.unawaited";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Arguments {
    /// A resource, or `data.`, `action.` or `ephemeral.` and a type; the provider's prefix is optional. Or a topic, a mapping key, a diagnostic code, the id of a question or a symptom in several words, which need no document [default: list the topics]
    #[arg(value_name = "TYPE[.ATTRIBUTE]")]
    subject: Option<String>,

    /// Show the requests for a sample configuration, and where each attribute is read from. Nothing is sent
    #[arg(long, requires = "subject")]
    requests: bool,

    #[command(flatten)]
    input: InputArguments,
}

pub fn run(mut arguments: Arguments) -> Result<u8, clap::Error> {
    let input = &arguments.input;
    let Some(subject) = arguments.subject.clone() else {
        print(&topics::index(), input.format);
        return Ok(DONE);
    };
    if symptoms::is_symptom(&subject) && !arguments.requests {
        print(&symptoms::search(&subject), input.format);
        return Ok(DONE);
    }
    let code = match input.has_files() {
        true => subject.clone(),
        false => subject.to_ascii_uppercase(),
    };
    if codes::is_code(&code) {
        return Ok(codes::explain(&code, input.format));
    }
    if !input.has_files() {
        let mapping = project::outline();
        if !arguments.requests && explain_term(&subject, mapping.as_ref(), input) {
            return Ok(DONE);
        }
        if mapping.is_none() {
            return Err(needs_document(&subject));
        }
    }
    // Without a file on the command line, an unknown subject has one exit code inside and outside a project.
    let code_if_unknown = if input.has_files() { WRONG } else { USAGE };
    Ok(match project::complete(&mut arguments.input) {
        Ok(()) => explain_type(&subject, &arguments, code_if_unknown),
        Err(code) => code,
    })
}

fn needs_document(subject: &str) -> clap::Error {
    clap::Error::raw(
        clap::error::ErrorKind::MissingRequiredArgument,
        format!(
            "outside a project, a type or attribute needs `--spec <FILE>` or `--mapping <FILE>`; `gen explain` lists the other topics\n{}",
            keys::tip(subject)
        ),
    )
}

/// Prints what needs no document, and returns whether there was any. A mapping key or a question takes precedence over
/// a resource of the project's `mapping`, and that over a topic.
fn explain_term(subject: &str, mapping: Option<&project::Outline>, input: &InputArguments) -> bool {
    let format = input.format;
    let resource = subject.split('.').next().unwrap_or(subject);
    let listing = mapping.filter(|mapping| mapping.lists_resource(resource));
    let article = topics::article(subject);
    if explain_key_or_question(subject, input) {
        if let Some(mapping) = listing {
            let prefix = one_line(mapping.name().unwrap_or("PROVIDER"));
            report::note(
                &format!("for the project's resource, see `gen explain {prefix}_{subject}`"),
                format,
            );
        }
        if let Some(article) = article {
            report::note(&format!("see also `gen explain {}`", article.topic), format);
        }
        return true;
    }
    let (Some(article), None) = (article, listing) else {
        return false;
    };
    print(&article, format);
    true
}

fn explain_key_or_question(subject: &str, input: &InputArguments) -> bool {
    let format = input.format;
    let (meanings, question) = (KeyHelp::of(subject), questions::meaning(subject));
    if !meanings.is_empty() {
        keys::explain(subject, &meanings, input);
        if let (Some(question), Format::Text) = (&question, format) {
            report::out(&format!("\n{question}"));
        }
    } else if let Some(question) = &question {
        print(question, format);
    }
    !meanings.is_empty() || question.is_some()
}

fn explain_type(subject: &str, arguments: &Arguments, code_if_unknown: u8) -> u8 {
    let input = &arguments.input;
    let Some((analysis, sink)) = input::analyse_only(input, &[subject.to_owned()]) else {
        return WRONG;
    };
    match crate::report::explain(&analysis, subject) {
        Ok(explanation) if arguments.requests => {
            print(
                &requests::Walkthrough::of(&analysis.model, &explanation.subject),
                input.format,
            );
        }
        Ok(explanation) => print(
            &WithQuestions::new(&analysis, explanation, input.format),
            input.format,
        ),
        Err(unknown) => {
            if let Some(question) = questions::meaning(subject) {
                print(&question, input.format);
                return DONE;
            }
            let help = match KeyHelp::of(subject).is_empty() {
                true if input.project.is_some() => unknown.help + keys::tip(subject).trim_end(),
                true => unknown.help,
                false => format!(
                    "{}; without a document, `gen explain` describes the mapping key of that name",
                    unknown.help
                ),
            };
            let problem = Problem {
                sentence: unknown.message,
                help,
            };
            report::problem(&problem, input.format);
            return code_if_unknown;
        }
    }
    report::enforce_strict(input, report::is_complete(&sink, &analysis.model), DONE)
}

#[derive(serde::Serialize)]
struct WithQuestions {
    #[serde(flatten)]
    explanation: Explanation,
    findings: Vec<Entry>,
    questions: Vec<Entry>,
    remarks: Vec<String>,
}

impl WithQuestions {
    /// An attribute has the questions of its resource that are about it.
    fn new(analysis: &Analysis, mut explanation: Explanation, format: Format) -> Self {
        let subject = explanation.subject.clone();
        let (type_name, address) = subject.split_once('.').unwrap_or((&subject, ""));
        let found = Findings::of_some(analysis, &|name| name == type_name);
        let own = |mut entries: Vec<Entry>| {
            let is_about = |id: &str| id.split_once('/').is_some_and(|(_, own)| own == address);
            entries.retain(|one| address.is_empty() || is_about(&one.id));
            entries
        };
        // The last decisions of a resource are its doubts, which the text has as questions and remarks.
        if let Some(resource) = analysis.model.resources.get(&subject)
            && format != Format::Json
        {
            let decided = explanation.decisions.len() - resource.doubts.len();
            explanation.decisions.truncate(decided);
        }
        Self {
            explanation,
            findings: own(found.audited()),
            questions: own(found.entries()),
            remarks: found.remarks().remove(&subject).unwrap_or_default(),
        }
    }
}

impl std::fmt::Display for WithQuestions {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(out, "{}", self.explanation)?;
        if !self.remarks.is_empty() {
            writeln!(out, "\nRemarks\n  {}", self.remarks.join("\n  "))?;
        }
        write!(out, "{}", findings::section(&self.questions, true))
    }
}

fn print(result: &(impl serde::Serialize + ToString), format: Format) {
    match format {
        Format::Json => report::json(result),
        _ => report::out(&result.to_string()),
    }
}
