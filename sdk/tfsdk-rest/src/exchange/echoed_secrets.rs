//! Watches the secrets that a body sends back as they were read. A hash may look like any value, until the server hashes it
//! again.

use super::Exchange;
use super::gate::has_string;
use crate::declaration::Operation;
use crate::failure::Failure;
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{changed, embedded, member};
use crate::wire::request::Content;
use std::collections::BTreeSet;
use tfsdk::Diagnostics;
use tfsdk::value::json::Json;
use tfsdk_conventions::{fold, stamp};

impl Exchange<'_> {
    /// Records the unconfigured secrets in `body`.
    pub(super) fn note_echoed(&self, operation: &Operation, content: Content<'_>, body: &Json) {
        let Some(read) = self.pre_read().latest() else {
            return;
        };

        if self.is_main(operation) && self.transforms.is_none() {
            let (sent, read) = (plain_secrets(body), plain_secrets(read.raw()));
            let mut echoed = &sent & &read;
            echoed.retain(|(name, text)| {
                !has_string(content.config, text) && !self.follows_changed_secret(content, name)
            });
            let sent_back = &mut self.pre_read().sent_back;
            sent_back.secrets = echoed;
            sent_back.known_secrets = &sent | &read;
        }
    }

    /// Whether the server derives the property `name` from a secret that the write changes, as `password_hash`.
    fn follows_changed_secret(&self, content: Content<'_>, name: &str) -> bool {
        self.attributes.iter().any(|attribute| {
            let [plan, prior] =
                [content.plan, content.prior].map(|object| member(object, attribute.name));
            may_be_secret(attribute)
                && (attribute.write_only || changed(attribute, plan, prior))
                && fold(name) != fold(attribute.name)
                && fold(name).contains(&fold(attribute.name))
        })
    }

    /// A value reads as before once it is sent back. A hash does not, because the server hashes it again.
    pub(crate) fn report_rehashed(&self, diagnostics: &mut Diagnostics) {
        let echoed = std::mem::take(&mut self.pre_read().sent_back.secrets);
        // Another request may have renewed the secret on purpose.
        let is_only_write = self.ledger().entries().len() == 1;
        if echoed.is_empty() || !is_only_write {
            return;
        }
        let now = plain_secrets(&self.written_json().unwrap_or_default());
        let names = |secrets: BTreeSet<(String, String)>| {
            BTreeSet::from_iter(secrets.into_iter().map(|(name, _)| name))
        };
        let new = &now - &self.pre_read().sent_back.known_secrets;
        for name in &names(&echoed - &now) & &names(new) {
            let name = self.shown_text(&name);
            let failure = Failure::new(format!(
                "The request had `{name}` as the API had returned it, and now the API returns another value. If the API \
                 returns a hash or a mask, that has replaced the secret: set it again."
            ))
            .for_maintainer("if reads do not return the secret itself, mark it as never read in the mapping.");
            let summary = format!("The update may have overwritten a secret: `{name}`");
            self.report_wrong_result(summary, failure, diagnostics);
        }
    }
}

/// The names and values of the properties that are named like secrets, and do not look like masks.
fn plain_secrets(json: &Json) -> BTreeSet<(String, String)> {
    let mut found = BTreeSet::new();
    embedded::walk("", json, &mut |name, value| {
        let text = value.as_str().unwrap_or_default();
        // Every write renews a `concurrency_token`.
        let is_secret = mask::is_secret_name(name) && !stamp::is_version(name);
        if is_secret && !text.is_empty() && !mask::stands_in(name, text) {
            found.insert((name.to_owned(), text.to_owned()));
        }
    });
    found
}
