//! `gen explain`

use super::arguments::{Format, InputArguments};
use super::{DONE, WRONG, codes, input, report};
use crate::files::Problem;

const EXAMPLES: &str = "\
Examples:
  gen explain pet --spec openapi.yaml
  gen explain pet.owner.email --spec openapi.yaml
  gen explain data.acme_pets --spec openapi.yaml --format json
  gen explain G403";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("spec", |spec| spec.required_unless_present(clap::builder::Resettable::Reset)))]
pub struct Arguments {
    /// A resource, or `data.`, `action.` or `ephemeral.` and a type; the provider's prefix is optional. Or a diagnostic code, which needs no document
    #[arg(value_name = "TYPE[.ATTRIBUTE]")]
    subject: String,

    #[command(flatten)]
    input: InputArguments,
}

pub fn run(Arguments { subject, input }: &Arguments) -> Result<u8, clap::Error> {
    let has_input = !input.spec.is_empty() || input.mapping.is_some();
    let code = match has_input {
        true => subject.clone(),
        false => subject.to_ascii_uppercase(),
    };
    match (codes::is_code(&code), has_input) {
        (true, _) => Ok(codes::explain(&code, input.format)),
        (false, true) => Ok(explain(subject, input)),
        (false, false) => Err(clap::Error::raw(
            clap::error::ErrorKind::MissingRequiredArgument,
            "a type or attribute needs `--spec <FILE>` or `--mapping <FILE>`\n",
        )),
    }
}

fn explain(subject: &str, input: &InputArguments) -> u8 {
    let Some((analysis, sink)) = input::analyse(input) else {
        return WRONG;
    };
    match crate::report::explain(&analysis, subject) {
        Ok(explanation) if input.format == Format::Json => report::json(&explanation),
        Ok(explanation) => report::out(&explanation.to_string()),
        Err(unknown) => {
            return report::problem(
                &Problem {
                    sentence: unknown.message,
                    help: unknown.help,
                },
                input.format,
            );
        }
    }
    report::strictly(input, report::is_complete(&sink, &analysis.model), DONE)
}
