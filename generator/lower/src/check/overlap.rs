//! Checks that no attribute is sent at or inside another's property path, where one would overwrite the other.

use super::findings::Findings;
use crate::model::{AttributeMap, Presence, Sent};
use std::cell::LazyCell;
use std::collections::BTreeMap;
use tfsdk_conventions::PropertyPath;

pub(super) fn check(place: &str, attributes: &AttributeMap, findings: &mut Findings) {
    let sent = || {
        attributes.iter().filter(|(_, one)| {
            one.presence != Presence::Computed && one.sent != Sent::Never && !one.inline
        })
    };
    let by_path = LazyCell::new(|| {
        let mut all = BTreeMap::<_, Vec<_>>::new();
        for (name, attribute) in sent() {
            all.entry(attribute.request_path())
                .or_default()
                .push((name, attribute));
        }
        all
    });
    for (name, moved) in sent()
        .filter(|(_, one)| PropertyPath::new(&one.wire).is_pointer() || !one.sent_at.is_empty())
    {
        let path = moved.request_path();
        let is_in_other_request = |sent| {
            matches!(
                (moved.sent, sent),
                (Sent::OnCreate, Sent::OnUpdate) | (Sent::OnUpdate, Sent::OnCreate)
            )
        };
        let around = (0..=path.len()).filter_map(|end| by_path.get(&path[..end]));
        let around = around
            .flatten()
            .filter(|(other, one)| *other != name && !is_in_other_request(one.sent));
        if let Some(other) = around.map(|(other, _)| other).min() {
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
