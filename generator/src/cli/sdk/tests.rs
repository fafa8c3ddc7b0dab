//! Which SDK a new and an existing crate get from a release of `gen`, and from another build.

use super::{Choice, Origin, choose};
use crate::view::Sdk;

const REPOSITORY: &str = "https://git.example/acme/gen";
const COMMIT: &str = "0123456789abcdef0123456789abcdef01234567";
const RELEASE: Origin<'_> = Origin {
    repository: Some(REPOSITORY),
    commit: Some(COMMIT),
};
const CHECKOUT: Origin<'_> = Origin {
    repository: None,
    ..RELEASE
};

fn git(url: &str, revision: &str) -> Sdk {
    Sdk::Git {
        url: url.to_owned(),
        revision: revision.to_owned(),
    }
}

/// The choice for the crate `out` in a folder that has `files`.
fn choice(origin: Origin<'_>, option: &str, files: &[(&str, &str)]) -> Choice {
    let root = tempfile::tempdir().expect("a folder");
    for (file, text) in files {
        let path = root.path().join(file);
        std::fs::create_dir_all(path.with_file_name("")).expect(file);
        std::fs::write(path, text).expect(file);
    }
    let chosen = choose(option, &root.path().join("out"), origin);
    chosen.map_err(|problem| problem.sentence).expect(option)
}

fn regenerated(origin: Origin<'_>, dependency: &str) -> Choice {
    let manifest = format!("dependencies.tfsdk-rest = {dependency}");
    choice(origin, "auto", &[("out/Cargo.toml", &manifest)])
}

fn sentences(choice: &Choice) -> String {
    let messages = choice.messages.iter();
    String::from_iter(messages.map(|(level, problem)| format!("{level}: {}\n", problem.sentence)))
}

#[test]
fn only_a_release_gives_a_new_crate_the_sdk_from_git() {
    let released = choice(RELEASE, "auto", &[]);
    assert_eq!(released.sdk, git(REPOSITORY, COMMIT));
    assert_eq!(sentences(&released), "");
    assert_eq!(choice(CHECKOUT, "auto", &[]).sdk, Sdk::vendored());
}

#[test]
fn a_crate_of_another_release_moves_to_this_sdk_or_stops() {
    let root = tempfile::tempdir().expect("a folder");
    let folder = root.path();
    std::fs::write(folder.join("model.yaml"), "gen_version: 0.0.1\n").expect("written");
    let regenerate = |origin, option, dependency: &str| {
        let manifest = format!("dependencies.tfsdk-rest = {dependency}");
        std::fs::write(folder.join("Cargo.toml"), manifest).expect("written");
        choose(option, folder, origin)
            .map(|choice| choice.sdk)
            .map_err(|problem| problem.help)
    };
    let present = Sdk::Version(env!("CARGO_PKG_VERSION").to_owned());
    assert_eq!(regenerate(CHECKOUT, "auto", "'=0.0.1'"), Ok(present));

    let pinned = format!("{{git = '{REPOSITORY}', rev = 'abcdef0'}}");
    assert_eq!(
        regenerate(RELEASE, "auto", &pinned),
        Ok(git(REPOSITORY, COMMIT))
    );
    let stopped = regenerate(CHECKOUT, "auto", &pinned);
    assert!(stopped.is_err_and(|help| help.contains("--sdk URL#COMMIT")));
    assert_eq!(
        regenerate(CHECKOUT, "vendored", &pinned),
        Ok(Sdk::vendored())
    );
}

#[test]
fn the_flag_overrules_a_release() {
    for (option, wanted) in [
        ("vendored", Sdk::vendored()),
        ("0.1", Sdk::Version("0.1".to_owned())),
        (&format!("{REPOSITORY}#v1"), git(REPOSITORY, "v1")),
    ] {
        assert_eq!(choice(RELEASE, option, &[]).sdk, wanted);
    }
}

#[test]
fn a_vendored_crate_stays_vendored_even_without_its_manifest() {
    let with_manifest = regenerated(RELEASE, "{ path = 'vendored-sdk/tfsdk-rest' }");
    assert_eq!(with_manifest.sdk, Sdk::vendored());
    let copy = "out/vendored-sdk/tfsdk-rest/Cargo.toml";
    let without = choice(RELEASE, "auto", &[(copy, "name = \"tfsdk-rest\"")]);
    assert_eq!(without.sdk, Sdk::vendored());
}

#[test]
fn a_crate_follows_only_a_release_from_its_own_repository() {
    let over_ssh = "ssh://git@git.example/Acme/gen.git";
    let fork = "https://git.example/other/gen";
    for (origin, url, before, after) in [
        (RELEASE, REPOSITORY, "fedcba9", COMMIT),
        (RELEASE, REPOSITORY, "0", COMMIT),
        (RELEASE, REPOSITORY, &COMMIT[..12], &COMMIT[..12]),
        (RELEASE, over_ssh, "fedcba9", COMMIT),
        (RELEASE, fork, "fedcba9", "fedcba9"),
        (CHECKOUT, REPOSITORY, "fedcba9", "fedcba9"),
    ] {
        let choice = regenerated(origin, &format!("{{ git = '{url}', rev = '{before}' }}"));
        assert_eq!(choice.sdk, git(url, after));
        let is_doubted = sentences(&choice).contains("may be too old");
        assert_eq!(is_doubted, after == "fedcba9", "{url} {before}");
    }
}

#[test]
fn a_member_of_a_workspace_still_inherits_the_sdk() {
    let manifest = format!(
        "[workspace]\nmembers = ['out']\ndependencies.tfsdk-rest = {{ git = '{REPOSITORY}', rev = 'fedcba9' }}"
    );
    let member = choice(RELEASE, "auto", &[("Cargo.toml", &manifest)]);
    assert!(matches!(member.sdk, Sdk::Workspace(_)));
}

#[test]
fn a_lock_file_with_another_sdk_is_reported() {
    for (locked, is_reported) in [("fedcba9", true), (COMMIT, false)] {
        let lock = format!("source = \"git+{REPOSITORY}?rev={locked}#{locked}\"");
        let text = sentences(&choice(RELEASE, "auto", &[("out/Cargo.lock", &lock)]));
        assert_eq!(text.contains("`Cargo.lock`"), is_reported, "{text}");
    }
}

#[test]
fn credentials_in_the_flag_are_reported_and_not_repeated() {
    for (start, is_reported) in [
        ("https://ann:secret@", true),
        ("https://secret@", true),
        ("ssh://git@", false),
    ] {
        let option = format!("{start}git.example/gen#{COMMIT}");
        let text = sentences(&choice(CHECKOUT, &option, &[]));
        assert_eq!(text.starts_with("warning: "), is_reported, "{text}");
        assert!(!text.contains("secret"), "{text}");
    }
}
