//! Every operation of a document is used by its provider, or listed as skipped.

use crate::generation::cases;
use generator::model::Provider;
use std::collections::BTreeSet;

/// The operations that the provider neither calls nor says that it leaves out, looked for in the model as it
/// is written down.
pub(crate) fn lost(provider: &Provider, operations: Vec<String>) -> Vec<String> {
    let written = serde_json::to_value(provider).expect("a model can be written");
    let mut called = BTreeSet::new();
    collect(&written, &mut called);
    let skipped: BTreeSet<&str> = provider
        .skipped
        .iter()
        .map(|one| one.subject.as_str())
        .collect();
    let has = |call: &String| skipped.contains(call.as_str()) || called.contains(&plain(call));
    operations.into_iter().filter(|call| !has(call)).collect()
}

/// All calls in a part of a written model.
fn collect(part: &serde_json::Value, called: &mut BTreeSet<String>) {
    let text = |key: &str| part.get(key)?.as_str();
    if let (Some(method), Some(path)) = (text("method"), text("path")) {
        called.insert(plain(&format!("{method} {path}")));
    }
    let (members, elements) = (part.as_object(), part.as_array());
    let members = members.into_iter().flat_map(|all| all.values());
    for inner in members.chain(elements.into_iter().flatten()) {
        collect(inner, called);
    }
}

/// A call without the names and styles of its parameters and without the variant of its path.
fn plain(call: &str) -> String {
    let call = call.split('#').next().unwrap_or(call);
    let mut plain = String::new();
    let mut rest = call;
    while let Some((before, after)) = rest.split_once('{') {
        // The runtime's spelling of other styles: `.{id}` and `;id={id}`.
        let before = before.rsplit_once(';').map_or(before, |(before, _)| before);
        plain.push_str(before.strip_suffix('.').unwrap_or(before));
        plain.push_str("{}");
        rest = after.split_once('}').map_or("", |(_, after)| after);
    }
    plain + rest
}

mod slow {
    use super::*;

    #[test]
    fn no_case_loses_an_operation() {
        for case in cases::lowered() {
            let lost = lost(&case.model, case.operations.clone());
            assert_eq!(lost, [""; 0], "{:?}", case.folder);
        }
    }
}
