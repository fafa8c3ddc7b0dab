//! Checks the arguments that an update stores in the state without sending them. This happens after an import, to those
//! that only a create takes and that the document says no read returns.
//!
//! | Configured, and null in the imported state | The object | Result |
//! | --- | --- | --- |
//! | `role = "admin"` | `{"roles": ["user"]}`, as `namesakes` finds | An error, and the state keeps null |
//! | `role = "admin"` | `{"roles": ["admin"]}`, or no such property | Nothing |
//! | `password = "…"` | Cannot be compared | A warning |

use super::namesakes;
use crate::convergence::is_unread;
use crate::declaration::{Attribute, Kind};
use crate::exchange::ledger::Ledger;
use crate::failure::{Failure, Warning};
use crate::resource::plan::write_only_versions;
use crate::resource::preserve::reads;
use crate::resource::state::settle::Written;
use crate::resource::write::{self, DESCEND, SKIP_MEMBERS};
use crate::value::secrets::may_be_secret;
use crate::value::{at, places};
use crate::wire;
use crate::wire::request::address;
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Diagnostics, Value};

/// A configured value that the state gets without a request.
pub(super) struct Unsent<'a> {
    address: String,
    pub path: AttributePath,
    pub attribute: &'static Attribute,
    pub value: &'a Value,
    is_secret: bool,
}

/// Runs after an accepted update. Warns of each unsent secret, and reads the object once to check the other unsent
/// values. Those that it contradicts leave `state`, and the result is the error for the first.
pub(super) async fn check_unsent(
    written: Written<'_>,
    state: &mut Value,
    diagnostics: &mut Diagnostics,
) -> Option<Failure> {
    let (secrets, comparable): (Vec<_>, Vec<_>) = unsent_values(written)
        .into_iter()
        .partition(|unsent| unsent.is_secret);
    for secret in secrets {
        warn_of_unchecked(secret.path, diagnostics);
    }
    if comparable.is_empty() {
        return None;
    }
    let read = Box::pin(reads::read_object(
        written.resource,
        written.exchange,
        written.known,
    ))
    .await;
    let read = read.ok().flatten()?;
    let mut first = None;
    for unsent in &comparable {
        if let Some(failure) = contradiction(written, unsent, read.json()) {
            places::clear(state, &unsent.address);
            first.get_or_insert(failure);
        }
    }
    first
}

/// The configured values that the prior state lacked, or had as a mask, and that no request has set.
fn unsent_values<'a>(written: Written<'a>) -> Vec<Unsent<'a>> {
    let declaration = written.resource.declaration;
    let mut unsent = Vec::new();
    let may_be_unreadable = |attribute: &Attribute| !attribute.returned || may_be_secret(attribute);
    if !Kind::Object(declaration.attributes).has(may_be_unreadable) {
        return unsent;
    }
    let ledger = written.exchange.ledger().clone();
    written.decision.walk(&mut |attribute, chain, step| {
        let address = address(chain);
        let value = at(written.content.config, &address);
        // The state never gets a write-only secret. `plan::write_only_versions` handles those.
        let is_write_only_secret = attribute.write_only && may_be_secret(attribute);
        if value.is_null() || is_write_only_secret {
            return SKIP_MEMBERS;
        }
        if matches!(attribute.kind, Kind::Object(_)) {
            return DESCEND;
        }
        let is_secret = chain.iter().any(|enclosing| may_be_secret(enclosing));
        let imported = at(written.content.prior, &address);
        let was_masked = is_secret && imported != value && is_unread(attribute, imported, value);
        let was_not_returned =
            step.prior.is_null() && chain.iter().any(|enclosing| !enclosing.returned);
        let was_hidden_from_state = was_masked || was_not_returned;
        // The ids must be right, since the read found the object by them.
        if !was_hidden_from_state || wire::identity(declaration).contains(&address.as_str()) {
            return SKIP_MEMBERS;
        }
        let is_unsent = if is_secret {
            // After an import, configuring a create-only secret does not replace the object, and no update can set it.
            let is_create_only = chain.iter().any(|enclosing| enclosing.replaces);
            is_create_only && written.resource.private.get().was_imported()
        } else {
            // A collection that contains a secret cannot be compared.
            !attribute.kind.has(may_be_secret) && !was_sent(written, &ledger, chain)
        };
        if is_unsent {
            let path = write_only_versions::path(&address);
            unsent.push(Unsent {
                address,
                path,
                attribute,
                value,
                is_secret,
            });
        }
        SKIP_MEMBERS
    });
    unsent
}

/// Whether an accepted request had the last attribute of `chain` in its body or parameters. A create-only argument does
/// not count: a full body may have it, but the server does not change it.
fn was_sent(written: Written<'_>, ledger: &Ledger, chain: &[&Attribute]) -> bool {
    let is_create_only = chain[chain.len() - 1].replaces;
    !is_create_only
        && ledger
            .accepted()
            .any(|entry| write::had(written.resource.declaration, entry, chain))
}

fn warn_of_unchecked(path: AttributePath, diagnostics: &mut Diagnostics) {
    let summary = format!("`{path}` was neither sent nor checked");
    let detail = format!(
        "`{path}` is now configured, but only a create can send it and no read shows it, so the object may have \
         another value. If it does, replace the object with `terraform apply -replace`."
    );
    Warning::StateOnly.report_at(path, summary, detail, diagnostics);
}

fn contradiction(written: Written<'_>, unsent: &Unsent<'_>, object: &Json) -> Option<Failure> {
    let (exchange, attributes) = (written.exchange, written.resource.declaration.attributes);
    let property = namesakes::contradiction(attributes, unsent, object)?;
    let failure = Failure::new(format!(
        "The API returns another value at `{}` than is configured for `{}`, and no update can set it. Change the \
         configuration or the object, or replace the object with `terraform apply -replace`.",
        exchange.shown_text(&property.pointer),
        unsent.path,
    ));
    let summary = "The object has another value than the configuration";
    Some(failure.at(unsent.path.clone()).with_summary(summary))
}
