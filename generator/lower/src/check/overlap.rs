//! Checks that no attribute is sent at or inside another's property path, where one would overwrite the other.

use super::findings::Findings;
use crate::model::{AttributeMap, Presence, Sent};

pub(super) fn check(place: &str, attributes: &AttributeMap, findings: &mut Findings) {
    let sent = || {
        attributes.iter().filter(|(_, one)| {
            one.presence != Presence::Computed && one.sent != Sent::Never && !one.inline
        })
    };
    for (name, moved) in
        sent().filter(|(_, one)| one.wire.starts_with('/') || !one.sent_at.is_empty())
    {
        let path = moved.request_path();
        let is_in_other_request = |sent| {
            matches!(
                (moved.sent, sent),
                (Sent::OnCreate, Sent::OnUpdate) | (Sent::OnUpdate, Sent::OnCreate)
            )
        };
        let around = sent().find(|(other, one)| {
            *other != name
                && !is_in_other_request(one.sent)
                && path.starts_with(&one.request_path())
        });
        if let Some((other, _)) = around {
            let word = if moved.sent_at.is_empty() {
                "from"
            } else {
                "to"
            };
            let what = format!(
                "`{other}` is sent at the same property path and would overwrite it; give \
                 each argument inside `{other}` an attribute of its own, or ignore `{other}`"
            );
            findings.add(&format!("{place}.{name}"), word, &what);
        }
    }
}
