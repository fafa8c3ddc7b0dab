//! `gen explain`: prints why a type or an attribute is as it is, or what a mapping key, a diagnostic code or the id of a question means.

mod codes;
mod keys;
mod questions;
mod requests;

use super::arguments::{Format, InputArguments};
use super::{DONE, WRONG, findings, input, report};
use crate::files::Problem;
use crate::mapping::KeyHelp;
use crate::report::{Analysis, Explanation};
use gen_review::findings::{Entry, Findings};

const EXAMPLES: &str = "\
Examples:
  gen explain pet --spec openapi.yaml
  gen explain pet --spec openapi.yaml --requests
  gen explain pet.owner.email --spec openapi.yaml
  gen explain data.acme_pets --spec openapi.yaml --format json
  gen explain soft_delete
  gen explain G403
  gen explain state.unawaited";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("spec", |spec| spec.required_unless_present(clap::builder::Resettable::Reset)))]
pub struct Arguments {
    /// A resource, or `data.`, `action.` or `ephemeral.` and a type; the provider's prefix is optional. Or a mapping key, a diagnostic code or the id of a question, which need no document
    #[arg(value_name = "TYPE[.ATTRIBUTE]")]
    subject: String,

    /// Show the requests for a sample configuration, and where each attribute is read from. Nothing is sent
    #[arg(long)]
    requests: bool,

    #[command(flatten)]
    input: InputArguments,
}

pub fn run(arguments: &Arguments) -> Result<u8, clap::Error> {
    let Arguments { subject, input, .. } = arguments;
    let has_input = !input.spec.is_empty() || input.mapping.is_some();
    let code = match has_input {
        true => subject.clone(),
        false => subject.to_ascii_uppercase(),
    };
    if codes::is_code(&code) {
        return Ok(codes::explain(&code, input.format));
    }
    if has_input {
        return Ok(explain_type(arguments));
    }
    match (KeyHelp::of(subject), questions::meaning(subject)) {
        (meanings, question) if !meanings.is_empty() && !arguments.requests => {
            let code = keys::explain(&meanings, input.format);
            if let (Some(question), Format::Text) = (question, input.format) {
                report::out(&format!("\n{question}"));
            }
            Ok(code)
        }
        (_, Some(question)) if !arguments.requests => {
            print(&question, input.format);
            Ok(DONE)
        }
        _ => Err(clap::Error::raw(
            clap::error::ErrorKind::MissingRequiredArgument,
            format!(
                "a type or attribute needs `--spec <FILE>` or `--mapping <FILE>`\n{}",
                keys::tip(subject)
            ),
        )),
    }
}

fn explain_type(
    Arguments {
        subject,
        requests,
        input,
    }: &Arguments,
) -> u8 {
    let Some((analysis, sink)) = input::analyse(input) else {
        return WRONG;
    };
    match crate::report::explain(&analysis, subject) {
        Ok(explanation) if *requests => {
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
            return report::problem(&problem, input.format);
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
