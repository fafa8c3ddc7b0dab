//! A release explains itself: its changelog, its upgrade guide and its pages, and `gen diff` in its project.

use super::package::{LOCK, MAPPING, RECORD, RENAMED, package, with_runtimes};
use super::{Repository, assert_has, registry};
use crate::runtime::convergence::api::document;
use serde_json::{Value as Json, json};

const GUIDE: &str = "docs/guides/version-2-upgrade.md";
const INSTALL: &str = "\"$GEN\" install --mirror plugins";

fn write_document(project: &Repository, file: &str, properties: Json) {
    project.write(file, &document("put", properties).to_string());
}

fn add_colour(project: &Repository, file: &str) {
    let properties = json!({"size": {"type": "integer"}, "colour": {"type": "string"}});
    write_document(project, file, properties);
}

fn diff(project: &Repository, arguments: &str, code: i32) -> String {
    project.shell(&format!("\"$GEN\" diff {arguments}"), code)
}

#[test]
fn a_major_version_gets_a_guide_that_later_versions_keep() {
    let project = with_runtimes();
    package(&project, "1.0.0", 0);
    let first = project.read("CHANGELOG.md");
    assert_has(&first, &["## [1.0.0]\n\nThe first release."]);

    project.write("mapping.yaml", &format!("{MAPPING}{RENAMED}"));
    package(&project, "2.0.0-rc1", 0);
    assert_eq!(project.read("CHANGELOG.md"), first);
    assert_has(&project.read(GUIDE), &["renamed to `width`", "~> 2.0"]);
    package(&project, "2.0.0", 0);
    package(&project, "2.0.0 --locked", 0);

    let changelog = project.read("CHANGELOG.md");
    assert_has(&changelog, &["## [2.0.0]\n\n### Breaking changes"]);
    project.write(
        "CHANGELOG.md",
        &changelog.replace("Use the new", "Take the new"),
    );
    assert_has(&package(&project, "2.0.0 --locked", 3), &["`docs`"]);
    add_colour(&project, "api.yaml");
    package(&project, "2.1.0", 0);
    assert_has(
        &project.read("CHANGELOG.md"),
        &["## [2.1.0]\n\n### Added", "`colour`"],
    );
    let pages = registry::pages(&project.path().join("dist/2.1.0"));
    assert_eq!(registry::faults(&pages), [""; 0]);
    assert_has(
        &pages["guides/version-2-upgrade.md"],
        &["Take the new name"],
    );
    for (path, text) in pages {
        assert_eq!(project.read(&format!("docs/{path}")), text);
    }
}

#[test]
fn the_crates_changelog_gives_the_entries_once() {
    let project = with_runtimes();
    let generate = "\"$GEN\" provider --out crate --sdk 1";
    project.shell(generate, 0);
    project.write("crate/CHANGELOG.md", "# Log\n");
    package(&project, "1.0.0", 0);
    let own = "# Log\n\n## [Unreleased]\n\n### Fixed\n\n- Our own words.\n";
    project.write("crate/CHANGELOG.md", own);
    add_colour(&project, "api.yaml");
    package(&project, "1.1.0", 0);
    let released = project.read("crate/CHANGELOG.md");
    assert_has(
        &released,
        &[
            "## [Unreleased]\n\n## [1.1.0]",
            "`colour`",
            "Our own words.",
        ],
    );
    assert!(!project.path().join("CHANGELOG.md").exists());
    project.shell(generate, 0);
    assert_eq!(project.read("crate/CHANGELOG.md"), released);
}

#[test]
fn the_changelog_of_another_product_is_left_alone() {
    let project = with_runtimes();
    let of_api = "# Changelog\n\n## [Unreleased]\n\n- A faster API.\n\n## [1.1.0]\n\n- Widgets.\n";
    project.write("CHANGELOG.md", of_api);
    package(&project, "1.0.0", 0);
    add_colour(&project, "api.yaml");
    package(&project, "1.1.0", 0);
    assert_eq!(project.read("CHANGELOG.md"), of_api);
    assert_has(
        &project.read("CHANGELOG.provider.md"),
        &["## [1.0.0]", "## [1.1.0]", "`colour`"],
    );
}

#[test]
fn only_generated_pages_are_replaced_or_deleted() {
    let project = with_runtimes();
    project.write("docs/index.md", "Our site");
    assert_has(
        &package(&project, "1.0.0", 0),
        &["only beside the release", "index.md"],
    );
    assert_eq!(project.shell("find docs -type f", 0), "docs/index.md\n");

    project.shell("rm docs/index.md", 0);
    package(&project, "1.0.0", 0);
    project.shell("cp docs/resources/widget.md docs/resources/copy.md", 0);
    project.write(GUIDE, "Our guide");
    let renamed = "resources: {gadget: {at: /widgets}}";
    project.write("mapping.yaml", &format!("{MAPPING}{renamed}"));
    package(&project, "2.0.0", 0);
    assert_eq!(
        project.shell("ls docs/resources", 0),
        "copy.md\ngadget.md\n"
    );
    assert_eq!(project.read(GUIDE), "Our guide");
}

#[test]
fn a_review_folds_the_generated_files_unless_the_author_objects() {
    let project = with_runtimes();
    let own = "/docs/resources/** -linguist-generated\n";
    project.write(".gitattributes", own);
    assert_has(&package(&project, "1.0.0", 0), &[".gitattributes"]);
    let attributes = project.read(".gitattributes");
    assert_has(
        &attributes,
        &[
            "*_*.lock.yaml linguist-generated",
            "/docs/data-sources/**",
            own,
        ],
    );
    assert_eq!(attributes.matches("/docs/resources/").count(), 1);
    package(&project, "1.0.1", 0);
    assert_eq!(project.read(".gitattributes"), attributes);
}

#[test]
fn the_last_release_is_compared_after_the_lock_has_moved_on() {
    let project = with_runtimes();
    assert_has(
        &diff(&project, "--released", 1),
        &["no record of a release"],
    );
    package(&project, "1.0.0", 0);
    assert_eq!(project.read(RECORD).lines().count(), 4);
    assert!(project.read(RECORD).len() < project.read(LOCK).len() / 2);

    write_document(&project, "api.yaml", json!({"width": {"type": "integer"}}));
    project.shell(&format!("rm -r dist; {INSTALL}"), 0);
    assert_has(
        &diff(&project, "", 0),
        &["0 changes", "Since the release 1.0.0"],
    );
    let hint = "{width: {rename: size}}";
    let text = diff(&project, "--released", 3);
    assert_has(
        &text,
        &[hint, "needs version 2.0.0", "(also in `data.acme_widget`"],
    );
    assert_eq!(text.matches("was removed").count(), 1, "{text}");
    let markdown = diff(&project, "--released --format markdown", 3);
    assert_has(
        &markdown,
        &["## Changes since 1.0.0", "### Breaking changes", hint],
    );
    assert_has(&diff(&project, RECORD, 3), &[hint]);

    package(&project, "2.0.0", 0);
    add_colour(&project, "api.yaml");
    package(&project, "3.0.0", 0);
    assert_has(&diff(&project, "--released", 0), &["the provider of 3.0.0"]);
    assert_has(&diff(&project, "--released 2.0.0", 3), &["`colour`"]);
    assert_has(&diff(&project, "--released 1.0.0", 1), &["has no zip"]);
}

#[test]
fn a_new_document_is_compared_with_the_projects_mapping() {
    let project = with_runtimes();
    project.write("mapping.yaml", &format!("{MAPPING}{RENAMED}"));
    project.shell(INSTALL, 0);
    add_colour(&project, "incoming/new.yaml");
    for command in [
        "\"$GEN\" diff --spec incoming/new.yaml",
        "cd incoming; \"$GEN\" diff --spec new.yaml",
    ] {
        assert_has(&project.shell(command, 0), &["`colour`", ", 0 breaking"]);
    }
    // A document with a mapping of its own keeps that.
    let own = format!("{MAPPING}{}", RENAMED.replace("width", "girth"));
    project.write("incoming/mapping.yaml", &own);
    assert_has(&diff(&project, "--spec incoming/new.yaml", 3), &["`girth`"]);
}
