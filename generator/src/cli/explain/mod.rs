//! `gen explain`: prints why a type or an attribute is as it is, or what a mapping key or a diagnostic code means.

mod codes;
mod keys;
mod requests;

use super::arguments::{Format, InputArguments};
use super::{DONE, WRONG, findings, input, report};
use crate::files::Problem;
use crate::mapping::KeyHelp;
use crate::report::{Analysis, Explanation};
use gen_lower::findings::{Entry, Findings};

const EXAMPLES: &str = "\
Examples:
  gen explain pet --spec openapi.yaml
  gen explain pet --spec openapi.yaml --requests
  gen explain pet.owner.email --spec openapi.yaml
  gen explain data.acme_pets --spec openapi.yaml --format json
  gen explain soft_delete
  gen explain G403";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("spec", |spec| spec.required_unless_present(clap::builder::Resettable::Reset)))]
pub struct Arguments {
    /// A resource, or `data.`, `action.` or `ephemeral.` and a type; the provider's prefix is optional. Or a mapping key or a diagnostic code, which need no document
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
    match KeyHelp::of(subject) {
        meanings if !meanings.is_empty() && !arguments.requests => {
            Ok(keys::explain(&meanings, input.format))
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
    let Some((mut analysis, sink)) = input::analyse(input) else {
        return WRONG;
    };
    match crate::report::explain(&analysis, subject) {
        Ok(explanation) if *requests => {
            print(
                &requests::Walkthrough::of(&analysis.model, &explanation.subject),
                input.format,
            );
        }
        Ok(explanation) => print(&WithFindings::new(&mut analysis, explanation), input.format),
        Err(unknown) => {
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
struct WithFindings {
    #[serde(flatten)]
    explanation: Explanation,
    findings: Vec<Entry>,
}

impl WithFindings {
    /// An attribute has the findings of its resource that are about it.
    fn new(analysis: &mut Analysis, explanation: Explanation) -> Self {
        let subject = explanation.subject.clone();
        let (type_name, address) = subject.split_once('.').unwrap_or((&subject, ""));
        let found = Findings::of_some(analysis, &|name| name == type_name);
        found.offer_repairs(&mut analysis.model);
        let mut findings = found.entries();
        findings.retain(|one| {
            address.is_empty()
                || one
                    .id
                    .split_once('/')
                    .is_some_and(|(_, own)| own == address)
        });
        Self {
            explanation: crate::report::explain(analysis, &subject).unwrap_or(explanation),
            findings,
        }
    }
}

impl std::fmt::Display for WithFindings {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            out,
            "{}{}",
            self.explanation,
            findings::section(&self.findings, true)
        )
    }
}

fn print(result: &(impl serde::Serialize + ToString), format: Format) {
    match format {
        Format::Json => report::json(result),
        _ => report::out(&result.to_string()),
    }
}
