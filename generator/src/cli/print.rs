//! The commands that print one thing: `gen model`, `gen schema`, `gen completions`.

use super::arguments::{CompletionArguments, Format, ModelArguments};
use super::input::{self, Understood};
use super::{DONE, WRONG, report};
use crate::{mapping, source};

/// Prints the model as YAML or JSON.
pub fn model(arguments: &ModelArguments) -> u8 {
    let Some(Understood {
        model, complete, ..
    }) = input::understand(&arguments.input, &mut Vec::new())
    else {
        return WRONG;
    };
    let text = match arguments.input.format {
        Format::Json => serde_json::to_string_pretty(&model)
            .map(|text| source::visible_json(&text) + "\n")
            .map_err(|error| error.to_string()),
        _ => source::to_yaml(&model),
    };
    match text {
        Ok(text) => report::out(&text),
        Err(error) => {
            report::err(&format!("this is a bug in gen: {error}\n"));
            return WRONG;
        }
    }
    report::enforce_strict(&arguments.input, complete, DONE)
}

/// Prints the JSON Schema of the mapping.
pub fn schema() -> u8 {
    report::out(&schema_text());
    DONE
}

/// Prints the completion script for a shell.
pub fn completions(arguments: &CompletionArguments) -> u8 {
    let mut script = Vec::new();
    let mut command = super::command();
    clap_complete::generate(arguments.shell, &mut command, "gen", &mut script);
    report::out(&String::from_utf8_lossy(&script));
    DONE
}

pub fn schema_text() -> String {
    format!("{:#}\n", mapping::schema())
}
