//! `gen explain`

use super::arguments::{Format, InputArguments};
use super::{DONE, WRONG, input, report};
use crate::files::Problem;

const EXAMPLES: &str = "\
Examples:
  gen explain pet --spec openapi.yaml
  gen explain pet.owner.email --spec openapi.yaml
  gen explain data.acme_pets --spec openapi.yaml --format json";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Arguments {
    /// A resource, or `data.`, `action.` or `ephemeral.` and a type; the provider's prefix is optional
    #[arg(value_name = "TYPE[.ATTRIBUTE]")]
    subject: String,

    #[command(flatten)]
    input: InputArguments,
}

pub fn run(Arguments { subject, input }: &Arguments) -> u8 {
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
