//! The order of keys in a real document does not matter: shuffled, it makes the same bytes.
//! `ORDER=all` takes every document, the normal tests the small ones.

use crate::numbers::Numbers;
use generator::diagnostic::Sink;
use generator::files::FileSet;
use generator::source::{Sources, Tree};
use generator::view::Sdk;
use generator::{Inputs, generate, understand};
use std::path::{Path, PathBuf};

/// Larger documents are left to the script.
const LARGEST: u64 = 60_000;
const SHUFFLES: u64 = 2;

fn cases() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/cases");
    let entries = std::fs::read_dir(folder).expect("tests/cases");
    entries
        .filter_map(|entry| Some(entry.ok()?.path().join("openapi.yaml")))
        .collect()
}

/// The tree with the keys of all objects in another order.
fn shuffled(tree: &Tree, numbers: &mut Numbers) -> Tree {
    match tree {
        Tree::Object(members) => {
            let mut members: Vec<_> = members
                .iter()
                .map(|(name, value)| (name.clone(), shuffled(value, numbers)))
                .collect();
            for last in (1..members.len()).rev() {
                members.swap(last, numbers.next(last + 1));
            }
            Tree::Object(members)
        }
        Tree::Array(elements) => Tree::Array(
            elements
                .iter()
                .map(|element| shuffled(element, numbers))
                .collect(),
        ),
        other => other.clone(),
    }
}

/// All files of the crate; none when the document makes no crate.
fn made(sources: Sources, document: usize) -> Option<FileSet> {
    let inputs = Inputs {
        document,
        fallback_name: "shuffled".to_owned(),
        ..Inputs::default()
    };
    let (_, model) = understand(sources, &inputs, &mut Sink::default());
    let files = generate(&model.ok()?, &Sdk::Version("1".to_owned()));
    Some(files.expect("no bug"))
}

/// Where the bytes depend on the order.
fn difference(path: &Path) -> Option<String> {
    let sources = Sources::default();
    let document = sources.read(path).ok()?;
    let tree = sources.file(document).tree.clone();
    let as_it_is = made(sources, document);
    for seed in 0..SHUFFLES {
        let text = shuffled(&tree, &mut Numbers(seed)).to_json();
        let sources = Sources::default();
        // In the same folder, where its references lead.
        let document = sources
            .add(path, text)
            .expect("what was read can be read again");
        let other = made(sources, document);
        match (&as_it_is, &other) {
            (Some(one), Some(other)) if one == other => {}
            (None, None) => {}
            (Some(one), Some(other)) => {
                let differing = one.iter().zip(other.iter()).find(|(a, b)| a != b);
                let file = differing.map_or("the list of files", |((path, _), _)| path);
                let line = differing
                    .and_then(|((_, a), (_, b))| a.lines().zip(b.lines()).find(|(a, b)| a != b));
                return Some(format!("seed {seed}: {file}: {line:?}"));
            }
            (one, other) => {
                let (one, other) = (one.is_some(), other.is_some());
                return Some(format!("seed {seed}: a crate {one}, shuffled {other}"));
            }
        }
    }
    None
}

fn assert_order_is_irrelevant(mut documents: Vec<PathBuf>) {
    let all = std::env::var("ORDER").is_ok_and(|wanted| wanted == "all");
    documents.retain(|path| {
        path.metadata()
            .is_ok_and(|data| all || data.len() <= LARGEST)
    });
    documents.sort();
    assert!(documents.len() > 20);
    let mut faults = Vec::new();
    for (number, path) in documents.iter().enumerate() {
        if all {
            println!("{} of {}: {}", number + 1, documents.len(), path.display());
        }
        if let Some(fault) = difference(path) {
            faults.push(format!("{}: {fault}", path.display()));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

mod exhaustive {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn shuffled_documents_make_the_same_bytes() {
        assert_order_is_irrelevant(cases());
    }
}

mod corpus {
    use super::*;

    #[test]
    #[ignore = "needs the corpus"]
    fn shuffled_real_documents_make_the_same_bytes() {
        assert_order_is_irrelevant(crate::corpus::documents());
    }
}
