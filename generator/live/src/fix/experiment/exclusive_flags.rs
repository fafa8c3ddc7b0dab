//! Keeps the test from setting a flag that only one object may have.
//!
//! If exactly one of the listed currencies has `is_base: true`, setting that on the test object may make the server
//! unset it on the other, which is not the test's own. The flag then gets no test value.

use super::Experiment;
use crate::body;
use crate::plan::candidates;
use crate::table::trace::select;
use serde_json::Value as Json;

impl Experiment<'_> {
    /// Notes the exclusive flags in the resource's adjustments, and the test object's own element in `self.table`.
    /// `None` if there is no list that works.
    pub(super) async fn exclude_exclusive_flags(&mut self) -> Option<()> {
        let server = &self.context.server;
        let (mut elements, _) = server.list(&server.object(self.object.index)).await?;
        let own_element = elements
            .iter()
            .find(|element| body::is_marked(element, &self.object.instance.marker));
        self.table.element = own_element.cloned().unwrap_or_default();

        // The objects of this run have its token, so only foreign ones remain.
        elements.retain(|element| !body::mentions(element, &server.token));
        let is_exclusive = |path: &String| {
            let is_set = |object: &Json| {
                let keys = self.property_keys(path, object);
                keys.is_some_and(|keys| select(object, &keys) == true)
            };
            !is_set(&self.object.read)
                && elements.iter().filter(|element| is_set(element)).count() == 1
        };
        let flags = candidates(self.test_plan)
            .into_iter()
            .filter(is_exclusive)
            .collect();
        self.context
            .readjust(&self.test_plan.type_name, |adjustments| {
                adjustments.exclusive = flags
            });
        Some(())
    }
}
