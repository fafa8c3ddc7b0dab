//! The files in a crate's `tests/` folder.

use super::Printer;
use crate::files::{Destination, MARKER, Problem};
use crate::model::Provider;
use crate::openapi::{self, Api};
use crate::{source, view};
use serde_json::Value as Json;
use tfsdk_acceptance::CASES;

impl<To: Destination> Printer<'_, To> {
    pub(super) fn print_tests(&mut self, model: &Provider) -> Result<(), Problem> {
        let cases = view::cases(model);
        let tests = "tests/lifecycle.rs";
        self.print(tests.to_owned(), tests, &view::lifecycle(model, &cases))?;
        let mut text = self.text(CASES, &())?;
        source::write_yaml(&cases, &mut text).map_err(|error| Problem::bug(&error))?;
        self.destination
            .put(CASES.to_owned(), text.trim_end().to_owned() + "\n")
    }
}

/// The document for the mock: compact, but with a line for each operation and schema, for small diffs.
pub fn test_document(api: &Api) -> String {
    let mut text = format!("{{\"x-comment\":\"{MARKER}. Do not edit.\"");
    for (name, section) in openapi::bundle(api).as_object().into_iter().flatten() {
        text.push(',');
        write_member(name, section, 2, &mut text);
    }
    text + "\n}\n"
}

fn write_member(name: &str, value: &Json, depth: usize, text: &mut String) {
    let compact = |value: &Json| source::visible_json(&value.to_string());
    *text += &format!("\n{}:", compact(&name.into()));
    match value {
        Json::Object(members) if depth > 0 && !members.is_empty() => {
            for (index, (name, member)) in members.iter().enumerate() {
                text.push(if index == 0 { '{' } else { ',' });
                write_member(name, member, depth - 1, text);
            }
            text.push('}');
        }
        _ => *text += &compact(value),
    }
}
