//! The alternatives of doubts, on the documents of `tests/cases`.

use super::*;
use crate::language::lowered_after;
use generator::diagnostic::Code;
use std::collections::BTreeSet;

const ALL: &str =
    "version: 4\nprovider: {name: x}\ngenerate: {confidence: low}\nlint: {low_confidence: warn}";

/// No case has a read without a schema.
const UNDESCRIBED: &str =
    "post /widgets name!,size id!,name,size\nget /widgets/{id} - -\ndelete /widgets/{id} - -";

#[test]
fn each_alternative_settles_its_doubt() {
    let cases = std::fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("cases")).unwrap();
    let files = BTreeSet::from_iter(cases.map(|case| case.unwrap().path().join("openapi.yaml")));
    let documents = files.iter().filter_map(|file| {
        Some((
            file.display().to_string(),
            serde_yaml::from_str::<Json>(&std::fs::read_to_string(file).ok()?).ok()?,
        ))
    });
    let (mut rules, mut printed, mut faults) = (BTreeSet::new(), 0, Vec::new());
    for (file, document) in documents.chain([(UNDESCRIBED.to_owned(), described(UNDESCRIBED))]) {
        let (Some(model), messages) = lowered_after(None, &document, ALL) else {
            continue;
        };
        for (name, resource) in &model.resources {
            for doubt in &resource.doubts {
                let message = format!("`{name}` has low confidence: {}", doubt.because);
                let lint = messages
                    .iter()
                    .find(|one| one.code == Code::Lint && one.message == message);
                let lines: Vec<String> = match lint.and_then(|one| one.help.as_deref()) {
                    Some(help) => suggested(help).into_iter().map(str::to_owned).collect(),
                    None => (doubt.alternatives.iter())
                        .map(|line| format!("resources:\n  {}:\n    {line}", &name[2..]))
                        .collect(),
                };
                assert_eq!(lines.len(), doubt.alternatives.len());
                printed += usize::from(lint.is_some() && !lines.is_empty());
                for line in lines {
                    let after = lowered_after(None, &document, &merged(ALL, &line)).0;
                    let left = after.as_ref().and_then(|model| model.resources.get(name));
                    if left.is_none_or(|one| one.doubts.iter().any(|one| one.rule == doubt.rule)) {
                        faults.push(format!("{file}: {}: {line}", doubt.rule));
                    }
                    rules.insert(doubt.rule.clone());
                }
            }
        }
    }
    assert_eq!(faults, [""; 0]);
    assert!(rules.len() >= 12 && printed > 0, "{printed} {rules:?}");
}
