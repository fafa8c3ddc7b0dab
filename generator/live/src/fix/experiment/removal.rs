//! Finds the request that removes an argument: one after which the server has the same as in a new object.
//!
//! ```text
//! PATCH {"motto": null}   the read still has the test value
//! PATCH {"motto": ""}     the read has none, so no further way is tried
//! ```
//!
//! The ways are those of [`Removal`]: to omit the argument (`Plain`), or to send null, an empty value or the *initial*
//! value, which a new object has. This runs for each optional argument whose test value an update has stored.
//!
//! If the initial value could become a `default`, null is sent in any case: a server that stores it rules the default out.

use super::Experiment;
use super::encoding::Encoding;
use crate::body;
use crate::fix::derive::is_two_valued;
use crate::table::trace::{holds, select};
use crate::table::{Argument, Removal, Style, Write};
use gen_model::model::{Attribute, Fact, Kind, Presence};
use serde_json::Value as Json;

impl Experiment<'_> {
    /// Clears the argument, and records each attempt in `argument.removals`. It tries the provider's own way first, and
    /// the others only if the value remains. `previous` is what the argument was configured with before its test value.
    pub(super) async fn measure_removals(
        &mut self,
        path: &str,
        previous: &Json,
        argument: &mut Argument,
        encoding: &Encoding,
    ) {
        let trace = argument.trace(&self.tracer(path, &argument.value));
        // `keys` is where reads have the argument.
        let Some(keys) = trace.as_ref().and_then(|trace| trace.keys()) else {
            return;
        };
        let Some(attribute) = self.test_plan.attribute(path) else {
            return;
        };
        let reads = argument.update.as_ref().and_then(Write::reads);
        let Some((before, after)) = reads else {
            return;
        };
        if !self.is_removable(path, attribute, previous) {
            return;
        }
        // The initial value is known only if the argument was not configured before its test value. A name counts as
        // removed once it is empty.
        let initial = if self.test_plan.name.as_deref() == Some(path) {
            Some(Json::Null)
        } else {
            previous.is_null().then(|| select(before, keys))
        };
        let stored = select(after, keys);
        let usual = Removal::usual(self.test_plan, path, self.style());
        let mut tried: Vec<(Vec<u8>, Write)> = Vec::new();
        // A read may spell a value differently than a request, as `"yes"` for `true`.
        let sent_form = |as_read: &Json| argument.wire_form()?.value_of(as_read).cloned();
        let initial_as_sent = initial.as_ref().and_then(sent_form).or(initial.clone());
        for removal in removals(attribute, usual, initial_as_sent.as_ref(), self.style()) {
            let encoding = Encoding {
                removal: Some(removal),
                ..encoding.clone()
            };
            let value = match removal {
                Removal::Initial => initial_as_sent.clone().unwrap_or_default(),
                _ => Json::Null,
            };
            if select(&self.object.read, keys) != stored {
                self.set_again(&encoding, path, &argument.value).await;
            }
            // The encoder sends a removal only for an argument that is in the prior state.
            self.assume_configured(path, argument.value.clone());
            let Ok(request) = self.update_request(&encoding, &[(path.to_owned(), value.clone())])
            else {
                continue;
            };
            // Two ways may give the same body, as omitting does in a partial update, where it sends null.
            let write = match tried.iter().find(|(sent, _)| *sent == request.body) {
                Some((_, same)) => same.clone(),
                None => self.update(&encoding, path, &value).await,
            };
            tried.push((request.body, write.clone()));
            // A server may empty the values of a map, and keep its keys.
            let is_restored = write.restores(keys, initial.as_ref())
                && !argument.keeps_keys(attribute, keys, &write);
            argument.removals.insert(removal, write);
            if is_restored || self.is_object_lost() {
                break;
            }
        }
        let may_get_default = attribute.default.is_none() && !is_two_valued(attribute);
        if may_get_default
            && let Some(initial) = initial_as_sent
            && is_usable_default(attribute, &initial)
        {
            let sent: Vec<Vec<u8>> = tried.into_iter().map(|(body, _)| body).collect();
            argument.null = self.try_null(encoding, path, &initial, &sent).await;
        }
        self.match_configuration_to_read(path, keys, &argument.value, &stored);
    }

    /// Sends null for the argument, unless that request is among the bodies that were `sent`. If that changes the value,
    /// it sends the `initial` one again.
    async fn try_null(
        &mut self,
        encoding: &Encoding,
        path: &str,
        initial: &Json,
        sent: &[Vec<u8>],
    ) -> Option<Write> {
        let with_null = Encoding {
            removal: Some(Removal::Null),
            ..encoding.clone()
        };
        self.assume_configured(path, initial.clone());
        let request = self
            .update_request(&with_null, &[(path.to_owned(), Json::Null)])
            .ok()?;
        if self.is_object_lost() || sent.contains(&request.body) {
            return None;
        }
        let write = self.update(&with_null, path, &Json::Null).await;
        let has_changed = write.reads().is_some_and(|(before, after)| {
            body::get(&self.decoded_read(before), path)
                != body::get(&self.decoded_read(after), path)
        });
        if has_changed && !self.is_object_lost() {
            self.update(encoding, path, initial).await;
        }
        Some(write)
    }

    /// Later updates are built from the configuration, so that must have the test value only if the server still does.
    /// `stored` is the test value as the read after its update had it, at `keys`.
    fn match_configuration_to_read(
        &mut self,
        path: &str,
        keys: &[String],
        test_value: &Json,
        stored: &Json,
    ) {
        let current = select(&self.object.read, keys);
        let is_unchanged = current == *stored && !current.is_null();
        let remains = is_unchanged || holds(&current, test_value);
        let configured = if remains {
            test_value.clone()
        } else {
            Json::Null
        };
        self.assume_configured(path, configured);
    }

    /// Restores the test value after a removal that has changed it, so that each way starts alike.
    async fn set_again(&mut self, encoding: &Encoding, path: &str, value: &Json) {
        self.assume_configured(path, Json::Null);
        let encoding = Encoding {
            removal: None,
            ..encoding.clone()
        };
        self.update(&encoding, path, value).await;
    }

    /// Whether a removal may be tried, as far as the model, the user's overrides and rejected creates show.
    pub(super) fn is_removable(&self, path: &str, attribute: &Attribute, previous: &Json) -> bool {
        // `Needed` marks an optional attribute that some request requires.
        let is_needed_by_model =
            attribute.presence == Presence::Required || attribute.is(Fact::Needed);
        // `added` has the optional arguments that the server has asked for.
        let demanded = self.context.adjustments(&self.test_plan.type_name).added;
        let is_needed_by_server = demanded.iter().any(|name| name == path);

        // A string or an object that the user gives the create may select the variant of the resource that is tested.
        // The lifecycle does not remove such a value either, unless it is free text.
        let is_given_for_create = self.test_plan.overrides["create"].get(path).is_some();
        let is_text_or_object = previous.is_string() || previous.is_object();
        // `always` gives the argument to every test object, although it is optional.
        let is_always_set = self
            .test_plan
            .rules
            .get(path)
            .is_some_and(|rule| rule.always);
        let is_needed_by_user = is_always_set || (is_given_for_create && is_text_or_object);

        let is_needed = is_needed_by_model || is_needed_by_server || is_needed_by_user;
        // Others rely on the values of an existing singleton.
        !is_needed && !self.table.is_borrowed && !attribute.sensitive
    }
}

/// The ways of clearing that apply to the attribute. The `usual` one, which the provider sends, comes first.
fn removals(
    attribute: &Attribute,
    usual: Option<Removal>,
    initial: Option<&Json>,
    style: Option<Style>,
) -> Vec<Removal> {
    let has_empty = matches!(
        attribute.kind,
        Kind::String | Kind::List(_) | Kind::Set(_) | Kind::Map(_)
    );
    let mut ways = vec![
        Removal::Plain,
        Removal::Null,
        Removal::Empty,
        Removal::Initial,
    ];
    ways.retain(|removal| match removal {
        Removal::Initial => initial.is_some_and(|value| is_usable_default(attribute, value)),
        // With a `default`, a removal always sends that value.
        _ if attribute.default.is_some() => false,
        Removal::Empty => has_empty,
        Removal::Plain | Removal::Null => true,
    });
    // In a partial update, the provider clears with `false` or an empty value by itself. If that fails, null is tried
    // before the other ways, because the mapping needs `clear: send_null` if null is the way that works.
    let is_initially_null_boolean =
        attribute.kind == Kind::Boolean && initial.is_some_and(Json::is_null);
    let prefers_null = style == Some(Style::Changed)
        && (is_initially_null_boolean || usual == Some(Removal::Empty));
    ways.sort_by_key(|way| match way {
        _ if Some(*way) == usual => 0,
        Removal::Null if prefers_null => 1,
        _ => 2,
    });
    ways
}

fn is_usable_default(attribute: &Attribute, value: &Json) -> bool {
    match attribute.kind {
        Kind::Boolean | Kind::Integer | Kind::Number => value.is_boolean() || value.is_number(),
        Kind::String => value.as_str().is_some_and(|text| !text.is_empty()),
        _ => false,
    }
}
