//! The pages of real APIs: few have a defect, all follow the registry's rules, and Terraform accepts every example.
//!
//! `PAGES_GEN` names another `gen`, whose defects are then counted.

use super::page_defects::{Defect, find};
use crate::publishing::{pages::validate, registry};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use tests::preview::Preview;
use tests::{build, terraform_version};
use tfsdk_testing::terraform::Workspace;

const SPECS: [&str; 9] = [
    "authentik/schema.yml",
    "cloudflare/openapi.json",
    "digitalocean-bundled/DigitalOcean-public.v2.bundled.yaml",
    "github/api.github.com.json",
    "hcloud/hcloud.json",
    "influxdb/contracts/cloud.yml",
    "launchdarkly/openapi.yaml",
    "linode/openapi.yaml",
    "unleash/openapi.json",
];

/// The most pages with each defect; none with any other. Six have a cron expression that looks like a list, four a list
/// that CommonMark runs together, one a list in the description of a security scheme, and one an id for which
/// the document's own example is `my-gateway`.
const TOLERATED: [(Defect, usize); 2] = [(Defect::Flattened, 11), (Defect::FalseSample, 1)];

/// Some of `specs`, and all of `labelled`, unpacked into `folder`.
fn documents(folder: &Path) -> Vec<PathBuf> {
    let index = include_str!("../../corpus/labelled.tsv");
    let labelled = index
        .lines()
        .skip(1)
        .filter_map(|line| line.split('\t').next())
        .map(|name| {
            let packed = build::corpus(&format!("labelled/{name}.json.gz"));
            let output = Command::new("gzip")
                .arg("-dc")
                .arg(packed)
                .output()
                .expect("gzip runs");
            let path = folder.join(format!("{name}.json"));
            std::fs::write(&path, output.stdout).expect("written");
            path
        });
    SPECS
        .iter()
        .map(|file| build::corpus(&format!("specs/{file}")))
        .chain(labelled)
        .collect()
}

fn command(verb: &str, document: &Path) -> Command {
    let program =
        std::env::var_os("PAGES_GEN").map_or_else(|| build::program("gen"), PathBuf::from);
    let mut command = Command::new(program);
    command
        .args([verb, "--name", "real", "--spec"])
        .arg(document);
    command
}

fn pages_of(document: &Path) -> BTreeMap<String, String> {
    let out = tempfile::tempdir().expect("a folder");
    let output = command("provider", document)
        .args(["--sdk", "0.1", "--out"])
        .arg(out.path())
        .output()
        .expect("gen runs");
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    registry::pages(out.path())
}

#[test]
#[ignore = "needs the corpus"]
fn few_pages_have_a_defect() {
    let folder = tempfile::tempdir().expect("a folder");
    let (mut counts, mut total, mut faults) = (BTreeMap::new(), 0, Vec::new());
    for document in documents(folder.path()) {
        let pages = pages_of(&document);
        total += pages.len();
        faults.extend(registry::faults(&pages));
        for ((defect, path), line) in find(&pages) {
            println!("{defect:?}\t{}\t{path}\t{line}", document.display());
            *counts.entry(defect).or_insert(0) += 1;
        }
    }
    println!("of {total} pages: {counts:?}");
    assert!(total > 3_000, "{total}");
    counts.retain(|defect, count| {
        !TOLERATED
            .iter()
            .any(|(one, most)| one == defect && *count <= *most)
    });
    assert_eq!(counts, BTreeMap::new());
    assert_eq!(faults, [""; 0]);
}

#[test]
#[ignore = "needs Terraform 1.14 and the corpus"]
fn terraform_validates_every_example() {
    terraform_version::require(14);
    let folder = tempfile::tempdir().expect("a folder");
    for document in documents(folder.path()) {
        println!("{}", document.display());
        let preview = Preview::start(&mut command("preview", &document));
        let mut workspace = Workspace::new();
        preview.attach(&mut workspace);
        let pages = Vec::from_iter(pages_of(&document).into_values());
        validate(&workspace, &pages, "acme/real", &[]);
    }
}
