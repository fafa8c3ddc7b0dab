//! The files in a crate's `tests/` folder.

use super::Printer;
use crate::files::{Destination, Problem};
use crate::model::Provider;
use crate::{source, view};
use tfsdk_cases::CASES;

impl<To: Destination> Printer<'_, To> {
    pub(super) fn print_tests(&mut self, model: &Provider) -> Result<(), Problem> {
        let cases = view::cases(model);
        let tests = "tests/lifecycle.rs";
        self.print(tests.to_owned(), tests, &view::lifecycle(model))?;
        let mut text = self.text(CASES, &())?;
        source::write_yaml(&cases, &mut text).map_err(|error| Problem::bug(&error))?;
        self.destination
            .put(CASES.to_owned(), text.trim_end().to_owned() + "\n")
    }
}
