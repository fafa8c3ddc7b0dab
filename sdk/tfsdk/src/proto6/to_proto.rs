//! Encodes the framework's types as protocol messages.

use crate::deferral::Deferred;
use crate::value::msgpack;
use crate::{AttributePath, Diagnostic, Diagnostics, Severity, Step, Type, Value};
use tfplugin6::proto;
use tfplugin6::proto::attribute_path::step::Selector;
use tfplugin6::proto::deferred::Reason;
use tfsdk_conventions::collections::OrderBy;

/// Encodes a value of type `wanted`. Reports a mismatch and returns `None`.
pub(super) fn value(
    value: &Value,
    wanted: &Type,
    diagnostics: &mut Diagnostics,
) -> Option<proto::DynamicValue> {
    match msgpack::encode(value, wanted) {
        Ok(bytes) => Some(proto::DynamicValue {
            msgpack: bytes.into(),
            ..proto::DynamicValue::default()
        }),
        Err(error) => {
            diagnostics.error(
                "The provider returned an invalid value",
                format!(
                    "{error}. This is a bug in the provider; please report it to its developers."
                ),
            );
            None
        }
    }
}

/// An identity; a null one is not sent.
pub(super) fn identity(
    identity: &Value,
    wanted: Option<&Type>,
    diagnostics: &mut Diagnostics,
) -> Option<proto::ResourceIdentityData> {
    let wanted = wanted.filter(|_| !identity.is_null())?;
    Some(proto::ResourceIdentityData {
        identity_data: value(identity, wanted, diagnostics),
    })
}

pub(super) fn deferred(reason: Option<Deferred>) -> Option<proto::Deferred> {
    let reason = match reason? {
        Deferred::ResourceConfigUnknown => Reason::ResourceConfigUnknown,
        Deferred::ProviderConfigUnknown => Reason::ProviderConfigUnknown,
        Deferred::AbsentPrerequisite => Reason::AbsentPrereq,
    };
    Some(proto::Deferred {
        reason: reason.into(),
    })
}

/// Limits on the length and number of diagnostics. Terraform rejects a response over 64 MB, and would lose the object
/// in it.
const MAX_TEXT_BYTES: usize = 64 << 10;
const MAX_DIAGNOSTICS: usize = 200;

/// Encodes diagnostics whose schema is not at hand. Terraform can print the lines of any top-level attribute.
pub(super) fn diagnostics(diagnostics: Diagnostics) -> Vec<proto::Diagnostic> {
    diagnostics_at(diagnostics, |path| {
        path.steps().iter().take(1).cloned().collect()
    })
}

/// Encodes the diagnostics, with the path that `locate` gives for each of theirs. If there are too many, keeps errors
/// before warnings.
pub(super) fn diagnostics_at(
    diagnostics: Diagnostics,
    locate: impl Fn(&AttributePath) -> AttributePath,
) -> Vec<proto::Diagnostic> {
    let mut all: Vec<_> = diagnostics.into_iter().collect();
    if all.len() > MAX_DIAGNOSTICS {
        all.order_by_key(|found| found.severity != Severity::Error);
        let rest = all.split_off(MAX_DIAGNOSTICS);
        let severity = rest
            .first()
            .map_or(Severity::Warning, |found| found.severity);
        all.push(Diagnostic {
            severity,
            summary: "Too many diagnostics".to_owned(),
            detail: format!(
                "{} more diagnostics are not shown. Resolve the others, then run Terraform again.",
                rest.len()
            ),
            path: None,
        });
    }
    all.into_iter()
        .map(|found| diagnostic(found, &locate))
        .collect()
}

/// Truncates a string that exceeds the limit.
fn cut(mut text: String) -> String {
    let length = text.len();
    if length > MAX_TEXT_BYTES {
        text.truncate(text.floor_char_boundary(MAX_TEXT_BYTES));
        text.push_str(&format!("… ({length} bytes)"));
    }
    text
}

/// The detail has the whole path, since Terraform gets only a part of it. An empty path is not sent: old versions of
/// Terraform reject it.
fn diagnostic(
    diagnostic: Diagnostic,
    locate: &impl Fn(&AttributePath) -> AttributePath,
) -> proto::Diagnostic {
    let severity = match diagnostic.severity {
        Severity::Error => proto::diagnostic::Severity::Error,
        Severity::Warning => proto::diagnostic::Severity::Warning,
    };
    let given = diagnostic.path.filter(|path| !path.is_root());
    let mut detail = cut(diagnostic.detail);
    if let Some(path) = &given {
        let line = format!("Attribute: {path}");
        if !detail.contains(&line) {
            if !detail.is_empty() {
                detail.push_str("\n\n");
            }
            detail.push_str(&line);
        }
    }
    proto::Diagnostic {
        severity: severity.into(),
        summary: cut(diagnostic.summary),
        detail,
        attribute: given
            .as_ref()
            .map(|given| path(&locate(given)))
            .filter(|path| !path.steps.is_empty()),
    }
}

/// Converts `read_resource` to `ReadResource`, the RPC's name in logs.
pub(super) fn protocol_name(method: &str) -> String {
    let capitalised = |word: &str| word[..1].to_uppercase() + &word[1..];
    method
        .split('_')
        .filter(|word| word.is_char_boundary(1))
        .map(capitalised)
        .collect()
}

/// A path, cut at the first element of a set.
pub(super) fn path(path: &AttributePath) -> proto::AttributePath {
    let steps = path.steps().iter().map_while(|step| {
        let selector = match step {
            Step::Attribute(name) => Selector::AttributeName(name.clone()),
            Step::Index(index) => Selector::ElementKeyInt(*index),
            Step::Key(key) => Selector::ElementKeyString(key.clone()),
            Step::Element(_) => return None,
        };
        Some(proto::attribute_path::Step {
            selector: Some(selector),
        })
    });
    proto::AttributePath {
        steps: steps.collect(),
    }
}
