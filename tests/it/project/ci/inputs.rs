//! `.ci/inputs` selects the parts that can find a fault in the edited file.

use super::{Repository, shell};

/// The parts that an edit of this file leaves to run.
fn selected_by(file: &str) -> Vec<String> {
    let repository = Repository::new();
    repository.write(file, "edited");
    let printed = repository.run(".ci/full --status --since HEAD", 1);
    let (_, parts) = printed.rsplit_once(".ci/full ").expect(&printed);
    parts.split_whitespace().map(str::to_owned).collect()
}

/// Each file had a fault that `.ci/run` missed, and that the part found.
#[test]
#[ignore = "needs git"]
fn an_edit_selects_the_part_that_once_found_a_fault_there() {
    for (file, part) in [
        (
            "generator/lower/src/lower/locked/resource/paths.rs",
            "histories",
        ),
        ("generator/live/src/lifecycle/destroy.rs", "fixes"),
        ("generator/live/src/fix/trials/adaptations.rs", "hazards"),
        ("sdk/tfsdk-acceptance/src/amend.rs", "hazards"),
        ("sdk/tfsdk-rest/src/client/endpoint.rs", "windows"),
    ] {
        let selected = selected_by(file);
        assert!(
            selected.iter().any(|one| one == part),
            "{file}: {selected:?}"
        );
    }
}

#[test]
#[ignore = "needs git"]
fn a_readme_selects_few_parts_and_an_unlisted_file_all() {
    assert_eq!(selected_by("README.md"), ["format", "tests", "terraform"]);
    let parts = std::fs::read_to_string(tests::build::root().join(".ci/parts.sh")).unwrap();
    let count = parts.matches("\npart_").count();
    assert_eq!(selected_by("Cargo.lock").len(), count);
}

/// After a rename, a stale path would silently take an input from its part.
#[test]
#[ignore = "needs git"]
fn every_path_exists() {
    let unmatched = r#"
        set -f
        for path in $(sed -E '/^#/d; s/^[^ ]+//' .ci/inputs); do
          [[ $path == @* ]] || [[ -n $(git ls-files -- "$path") ]] || echo "$path"
        done"#;
    assert_eq!(shell(&tests::build::root(), unmatched, 0), "");
}
