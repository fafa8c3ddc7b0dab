//! Warns in a plan if its update replaces a map of which Terraform knows an entry only by its mask.

use crate::resource::RestResource;
use crate::resource::update::decide;
use crate::value::member;
use crate::value::secrets::{mask, may_be_secret};
use crate::wire::request::{Decision, View, address};
use std::collections::BTreeSet;
use tfsdk::Diagnostics;

pub(super) fn warn_of_masked_entries(
    resource: &RestResource,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    let requests = decide::update_requests(resource, decision);
    let replacing = requests
        .operations()
        .filter(|operation| View::of(operation) != View::Merge);
    let sent = BTreeSet::from_iter(replacing.flat_map(|operation| decision.sent_by(operation)));
    let mut secrets = BTreeSet::new();
    decision.walk(&mut |_, chain, step| {
        if !sent.contains(chain[0].name) {
            return false;
        }
        for (key, entry) in step.wanted.as_map().into_iter().flatten() {
            let is_mask = entry.as_str().is_some_and(|text| mask::stands_in("", text));
            if is_mask && entry == member(step.prior, key) {
                secrets.insert(match chain.iter().any(|link| may_be_secret(link)) {
                    true => address(chain),
                    false => format!("{}[{key:?}]", address(chain)),
                });
            }
        }
        true
    });
    for secret in secrets {
        diagnostics.warning(
            format!("The update may erase a secret: `{secret}`"),
            format!(
                "The request replaces a map, and the provider has only a mask for `{secret}`. To keep the secret, \
                 configure its value, without `ignore_changes`."
            ),
        );
    }
}
