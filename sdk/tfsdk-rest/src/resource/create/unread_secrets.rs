//! Warns of the secrets that the first write of a singleton may have erased: no read returns them, the configuration lacks
//! them, and the request has replaced the object around them.
//!
//! ```text
//! GET /settings -> {"smtp": {"host": "old"}}    the server may also have `smtp.password`
//! PUT /settings    {"smtp": {"host": "new"}}    warns of `smtp.password`
//! ```

use crate::declaration::{Attribute, Kind};
use crate::resource::members::adoption;
use crate::resource::write::Write;
use crate::value::secrets::may_be_secret;
use crate::value::{at, is_zero, member, pointer};
use crate::wire::request::{Phase, View, address, carries_nested};
use tfsdk::{Diagnostics, Value};

/// The attributes that lead to a nested one, from the outermost: `[smtp, password]` for `smtp.password`.
type Chain = Vec<&'static Attribute>;

pub(super) fn warn_of_unread_secrets(write: Write<'_>, diagnostics: &mut Diagnostics) {
    let declaration = write.resource.declaration;
    // The baseline is the object as it was read before the write.
    let Some(read) = write.exchange.pre_read().baseline() else {
        return;
    };
    if !adoption::always_exists(declaration) || declaration.binding.element.is_some() {
        return;
    }
    for chain in unread_secrets(declaration.attributes, &[], &read.value) {
        let secret = address(&chain);
        let place = String::from_iter(chain.iter().copied().map(pointer::in_request));
        // If reads return a mask such as `***`, the next one shows whether the secret is lost.
        let is_masked = read.captured.json.pointer(&place).is_some();
        let is_configured = !at(write.decision.content().config, &secret).is_null();
        if !is_masked && !is_configured && replaces_object_around(write, &chain) {
            let summary = format!("The first write may have erased a secret: `{secret}`");
            write.exchange.client.report_caution(&summary);
            diagnostics.warning(
                summary,
                format!(
                    "The request replaced the existing object that has `{secret}`, which no read returns. If it was \
                     set, check it in the API, or configure it."
                ),
            );
        }
    }
}

/// Whether the request overwrites the object that has the secret at the end of `chain`, and could have set the secret.
fn replaces_object_around(write: Write<'_>, chain: &[&Attribute]) -> bool {
    // An `inline` attribute exists only in Terraform: the API has its members directly in the parent object.
    let is_nested = chain.iter().rev().skip(1).any(|outer| !outer.inline);
    let is_outermost_sent = !member(write.decision.content().config, chain[0].name).is_null();
    let is_replaced = match View::of(write.operation) {
        // A PUT, unless the mapping says that it keeps omitted top-level properties.
        View::Whole => is_nested || !write.resource.options.keeps_omitted,
        // A PATCH that replaces each top-level property that it has.
        View::Top => is_nested && is_outermost_sent,
        // A merge patch keeps omitted properties at every depth.
        View::Merge => false,
    };
    is_replaced && carries_nested(write.operation, chain, Phase::Create)
}

/// The secrets that no read returns, in the object `stored` and below it. The attributes `outer` lead to that object.
/// If all its readable arguments are empty, nobody has set the object up, so it has no secret either.
fn unread_secrets(
    attributes: &'static [Attribute],
    outer: &[&'static Attribute],
    stored: &Value,
) -> Vec<Chain> {
    let arguments = || {
        attributes
            .iter()
            .filter(|attribute| attribute.is_argument())
    };
    let mut values = arguments().map(|attribute| member(stored, attribute.name));
    let mut secrets = Vec::new();
    if values.all(|value| value.is_null() || is_zero(value)) {
        return secrets;
    }
    for attribute in arguments() {
        let chain = [outer, &[attribute]].concat();
        if may_be_secret(attribute) && (attribute.write_only || !attribute.returned) {
            secrets.push(chain);
        } else if let Kind::Object(members) = attribute.kind {
            secrets.extend(unread_secrets(
                members,
                &chain,
                member(stored, attribute.name),
            ));
        }
    }
    secrets
}
