//! Finds the request that clears an argument in the live test: omits it, sends null, an empty value or its initial
//! value, until the server has the same as in a new object.

use super::Experiment;
use super::requests::Variant;
use crate::body;
use crate::table::trace::{holds, select};
use crate::table::{Argument, Removal, Style, Write};
use gen_model::model::{Attribute, Fact, Kind, Presence};
use serde_json::Value as Json;

impl Experiment<'_> {
    /// Clears the argument, and records each attempt in `argument.removals`. It tries the provider's own way first, and
    /// the others only if the value remains.
    pub(super) async fn measure_removals(
        &mut self,
        path: &str,
        configured: &Json,
        argument: &mut Argument,
        variant: &Variant,
    ) {
        let trace = argument.trace(&self.tracer(path, &argument.value));
        let (Some(keys), Some(attribute)) = (
            trace.as_ref().and_then(|one| one.keys()),
            self.test_plan.attribute(path),
        ) else {
            return;
        };
        let reads = argument.update.as_ref().and_then(Write::reads);
        let Some((before, after)) =
            reads.filter(|_| self.is_removable(path, attribute, configured))
        else {
            return;
        };
        let (initial, stored) = (
            configured.is_null().then(|| select(before, keys)),
            select(after, keys),
        );
        let usual = Removal::usual(self.test_plan, path, self.style());
        let mut tried: Vec<(Vec<u8>, Write)> = Vec::new();
        let sent_form = |shown: &Json| argument.wire_form()?.value_of(shown).cloned();
        let default = initial.as_ref().and_then(sent_form).or(initial.clone());
        for removal in removals(attribute, usual, default.as_ref(), self.style()) {
            let variant = Variant {
                removal: Some(removal),
                ..variant.clone()
            };
            let value = default
                .clone()
                .filter(|_| removal == Removal::Initial)
                .unwrap_or_default();
            if select(&self.subject.read, keys) != stored {
                body::set(&mut self.subject.instance.config, path, Json::Null);
                self.update(
                    &Variant {
                        removal: None,
                        ..variant.clone()
                    },
                    path,
                    &argument.value,
                )
                .await;
            }
            body::set(
                &mut self.subject.instance.config,
                path,
                argument.value.clone(),
            );
            let Ok(request) = self.request(&variant, &[(path.to_owned(), value.clone())]) else {
                continue;
            };
            let write = match tried.iter().find(|(sent, _)| *sent == request.body) {
                Some((_, same)) => same.clone(),
                None => self.update(&variant, path, &value).await,
            };
            tried.push((request.body, write.clone()));
            let is_restored = write.restores(keys, initial.as_ref())
                && !argument.keeps_keys(attribute, keys, &write);
            argument.removals.insert(removal, write);
            if is_restored || self.subject.read.is_null() {
                break;
            }
        }
        let now = select(&self.subject.read, keys);
        let remains = holds(&now, &argument.value) || now == stored && !now.is_null();
        let value = if remains {
            argument.value.clone()
        } else {
            Json::Null
        };
        body::set(&mut self.subject.instance.config, path, value);
    }

    fn is_removable(&self, path: &str, attribute: &Attribute, configured: &Json) -> bool {
        let added = self.context.adjustments(&self.test_plan.type_name).added;
        let is_overridden_in_create = self.test_plan.overrides["create"].get(path).is_some()
            && (configured.is_string() || configured.is_object());
        attribute.presence != Presence::Required
            && !self.table.is_borrowed
            && !attribute.sensitive
            && !attribute.is(Fact::Needed)
            && !is_overridden_in_create
            && !self.test_plan.rules.get(path).is_some_and(|one| one.always)
            && !added.iter().any(|name| name == path)
    }
}

/// The ways of clearing that apply to the attribute, `usual` first.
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
    let is_plain = |value: &Json| match attribute.kind {
        Kind::Boolean | Kind::Integer | Kind::Number => value.is_boolean() || value.is_number(),
        Kind::String => value.as_str().is_some_and(|text| !text.is_empty()),
        _ => false,
    };
    let mut all = vec![
        Removal::Plain,
        Removal::Null,
        Removal::Empty,
        Removal::Initial,
    ];
    all.retain(|removal| match removal {
        Removal::Initial => initial.is_some_and(is_plain),
        _ if attribute.default.is_some() => false,
        Removal::Empty => has_empty,
        Removal::Plain | Removal::Null => true,
    });
    // A partial update clears with `false` or an empty value first, so the mapping must name a null that works.
    let is_unset_flag = attribute.kind == Kind::Boolean && initial.is_some_and(Json::is_null);
    let prefers_null =
        style == Some(Style::Changed) && (is_unset_flag || usual == Some(Removal::Empty));
    all.sort_by_key(|one| (Some(*one) != usual, prefers_null && *one != Removal::Null));
    all
}
