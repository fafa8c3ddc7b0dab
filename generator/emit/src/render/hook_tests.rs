//! Writes a first test with each new hook file. An existing hook file gets none, so a deleted test stays deleted.

use super::{Printer, text};
use crate::files::{Destination, Handwritten, Problem};
use crate::model::{BEFORE_REQUEST, Provider};
use crate::view::{self, Crate};
use serde::Serialize;
use std::cell::LazyCell;

#[derive(Serialize)]
struct HookTest<'a> {
    module: &'a str,
    type_name: &'a str,
    /// Has one element if the resource cannot be tested on the mock.
    ignored: &'a [String],
}

impl<To: Destination> Printer<'_, To> {
    pub(super) fn print_hook_tests(
        &mut self,
        model: &Provider,
        views: &Crate<'_>,
        handwritten: &Handwritten,
    ) -> Result<(), Problem> {
        if !model.tests {
            return Ok(());
        }
        let is_new = |module: &str| {
            !handwritten
                .code
                .contains_key(&format!("src/hooks/{module}.rs"))
        };
        let cases = LazyCell::new(|| view::cases(model).resources);
        for hook in views.hooks().filter(|hook| is_new(&hook.module)) {
            let case = cases.get(&hook.type_name);
            let ignored = case.map(|case| case.skip.as_slice()).unwrap_or_default();
            self.print_hook_test(&HookTest {
                module: &hook.module,
                type_name: &hook.type_name,
                ignored,
            })?;
        }
        if model.extensions.before_request
            && is_new(BEFORE_REQUEST)
            && let Some((type_name, _)) = cases.iter().find(|(_, case)| case.skip.is_none())
        {
            self.print_hook_test(&HookTest {
                module: BEFORE_REQUEST,
                type_name,
                ignored: &[],
            })?;
        }
        Ok(())
    }

    fn print_hook_test(&mut self, test: &HookTest<'_>) -> Result<(), Problem> {
        let path = format!("tests/{}_hooks.rs", test.module);
        self.destination
            .put_once(path, text("tests/hooks.rs", test)?)
    }
}
