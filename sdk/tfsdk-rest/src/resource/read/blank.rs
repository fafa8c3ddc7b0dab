//! Recognises a successful read that has no object, such as `200 {}`. In the state it would blank every value, and the
//! next plan would replace a healthy object.
//!
//! ```text
//! {}, {"id": 0, "name": ""}, {"status": "ok"}    no object, if it has an id, a required string or the like
//! {}                                             an object whose values are all optional, and unset
//! {"storage_id": null}                           settings that were reset: no id, and each of their properties
//! ```

use crate::declaration::{Attribute, Kind, Presence, Resource};
use crate::exchange::{Exchange, further_reads};
use crate::resource::identity;
use crate::value::{is_zero, member};
use crate::wire;
use crate::wire::response::Decoded;
use tfsdk::Value;

/// Whether `decoded` has no value, although the object `known` cannot be without one.
pub(crate) fn is_no_object(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    decoded: &Decoded,
) -> bool {
    // Before a create, a blank object may be how the API shows a free id, or settings that were never written.
    if exchange.prior.is_null() && !exchange.ledger().has_written() {
        return false;
    }
    let supplied: Vec<_> = further_reads::of(declaration)
        .flat_map(further_reads::supplied)
        .collect();
    let mut attributes: Vec<_> = declaration.attributes.iter().collect();
    attributes.retain(|attribute| {
        attribute.returned && attribute.is_shown() && !supplied.contains(&&attribute.name)
    });
    if !decoded.misfits.is_empty()
        || attributes
            .iter()
            .any(|attribute| has_value(attribute, decoded))
    {
        return false;
    }
    let keys = wire::identity(declaration);
    let own_id = identity::own_id(declaration);
    let has_id = attributes
        .iter()
        .any(|attribute| Some(attribute.name) == own_id);
    attributes.retain(|attribute| !keys.contains(&attribute.name));
    let may_be_replaced = attributes.iter().any(|attribute| attribute.replaces);
    if !has_id && decoded.lacks.is_empty() && !may_be_replaced {
        return false;
    }
    attributes.iter().any(|attribute| {
        let value = member(known, attribute.name);
        let is_set = !is_zero(value) && !value.is_unknown();
        // A server may omit false, 0 and an empty collection.
        let is_always_shown = matches!(attribute.kind, Kind::String | Kind::Object(_));
        match attribute.presence {
            // After an import, the state has null.
            Presence::Required if is_always_shown => is_set || value.is_null(),
            Presence::Computed if is_always_shown => is_set,
            _ => is_set && has_id,
        }
    })
}

fn has_value(attribute: &Attribute, decoded: &Decoded) -> bool {
    let value = member(&decoded.value, attribute.name);
    // `{"status": "ok"}` is how a health check responds.
    let is_report = || {
        !attribute.is_argument()
            && value
                .as_str()
                .is_some_and(|text| text.eq_ignore_ascii_case("ok"))
    };
    !decoded.lacks.contains(&attribute.name) && !is_zero(value) && !is_report()
}
