//! Finds out whether reads spell the values of a boolean or a short enum differently, by sending each value in turn.
//!
//! ```text
//! PATCH {"is_public": true}    GET {"visibility": "open"}     the test value, which the read does not have as sent
//! PATCH {"is_public": false}   GET {"visibility": "closed"}
//! PATCH {"is_public": true}    GET {"visibility": "open"}     the test value again, which rules out a counter
//! ```
//!
//! These values, each with the read after it, are the argument's *series*. From it `Argument::wire_form` works out the
//! *wire form*: the property that follows the argument, and how it spells each value.

use super::Experiment;
use super::encoding::Encoding;
use super::working_update::Update;
use crate::plan::choices;
use crate::table::trace::{Trace, select};
use crate::table::{Argument, Write};
use gen_model::model::Kind;
use serde_json::Value as Json;

/// A longer enum gets no series, since each member costs an update.
const LONGEST_ENUM: usize = 8;

/// Why no update can test an argument.
pub(super) enum Untestable {
    NoOperationSendsIt,
    NoValueChangesTheRead,
}

impl Experiment<'_> {
    /// Sends the test value. If the read does not have it as sent, and the argument has few values, a series follows.
    pub(super) async fn send_test_value(
        &mut self,
        path: &str,
        argument: &mut Argument,
    ) -> Result<Update, Untestable> {
        let first = self.set(path, &argument.value).await;
        let first = first.ok_or(Untestable::NoOperationSendsIt)?;
        let Some((before, after)) = first.write.reads() else {
            return Ok(first);
        };
        let values = self.few_values(path);
        let trace = self.tracer(path, &argument.value).in_update(&first.write);
        let is_read_as_sent =
            matches!(&trace, Some(Trace::At(keys)) if select(after, keys) == argument.value);
        if is_read_as_sent || values.len() < 2 {
            return Ok(first);
        }

        let encoding = self.encoding_for(first.operation.clone());
        let config = self.object.instance.config.clone();
        self.assume_configured(path, argument.value.clone());
        argument.series = vec![(argument.value.clone(), after.clone())];
        self.extend_series(&encoding, path, argument, &values, before)
            .await;
        let Some(form) = argument.wire_form() else {
            // No property follows the values, so the series has shown nothing.
            self.object.instance.config = config;
            return Ok(first);
        };
        // A value that reads like the one before the update would prove nothing. `form.table` pairs each sent value
        // with its spelling in reads.
        let initial = select(before, &form.keys);
        let visible = form.table.iter().find(|(_, as_read)| *as_read != initial);
        let (value, _) = visible.ok_or(Untestable::NoValueChangesTheRead)?;
        if *value != argument.value {
            argument.value = value.clone();
            self.update(&encoding, path, value).await;
        }
        // The caller sees the whole series as one update to the test value.
        let write = Write::Accepted {
            before: before.clone(),
            after: self.object.read.clone(),
        };
        Ok(Update { write, ..first })
    }

    /// Sends the other `values` and then the test value again, and records the read after each. It gives up if no read
    /// so far differs from the one `before`.
    async fn extend_series(
        &mut self,
        encoding: &Encoding,
        path: &str,
        argument: &mut Argument,
        values: &[Json],
        before: &Json,
    ) {
        let others = values.iter().filter(|value| **value != argument.value);
        for value in others.chain([&argument.value]) {
            if let Write::Accepted { after, .. } = self.update(encoding, path, value).await {
                argument.series.push((value.clone(), after));
            }
            if argument.series.iter().all(|(_, read)| read == before) {
                break;
            }
        }
    }

    /// All values of a boolean or a short enumeration that may be tried. Empty if the user has chosen the values, and
    /// for a secret or an existing singleton.
    fn few_values(&self, path: &str) -> Vec<Json> {
        let Some(attribute) = self.test_plan.attribute(path) else {
            return Vec::new();
        };
        if self.test_plan.is_overridden(path) || self.table.is_borrowed || attribute.sensitive {
            return Vec::new();
        }
        match (&attribute.kind, choices(attribute)) {
            (Kind::Boolean, _) => vec![true.into(), false.into()],
            (Kind::String, Some(members)) if members.len() <= LONGEST_ENUM => {
                let values = members.iter().map(|member| member.as_str().into());
                values
                    .filter(|value| self.test_plan.may_choose(path, value))
                    .collect()
            }
            _ => Vec::new(),
        }
    }
}
