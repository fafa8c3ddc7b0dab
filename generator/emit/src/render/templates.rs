//! Compiles and fills Handlebars templates. A missing field is an error, and nothing is escaped, because views hold finished text.

use crate::files::Problem;
use handlebars::{Handlebars, no_escape};
use serde::Serialize;

#[derive(Debug)]
pub(super) struct Templates(Handlebars<'static>);

impl Templates {
    /// Takes the name and the text of each template.
    pub(super) fn compile(templates: &[(&str, &str)]) -> Result<Self, Problem> {
        let mut compiled = Handlebars::new();
        compiled.set_strict_mode(true);
        compiled.register_escape_fn(no_escape);
        for (name, text) in templates {
            compiled
                .register_template_string(name, text)
                .map_err(|error| Problem::bug(&error.to_string()))?;
        }
        Ok(Self(compiled))
    }

    /// The error names the template, the line and the column.
    pub(super) fn fill(&self, name: &str, view: &impl Serialize) -> Result<String, Problem> {
        self.0
            .render(name, view)
            .map_err(|error| Problem::bug(&error.to_string()))
    }
}
