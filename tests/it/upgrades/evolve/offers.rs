//! What the lock holds back, as a maintainer sees and takes it.

use crate::commands::Project;

const PROVIDER: &str = "provider --out crate --sdk 1";

#[test]
fn a_grown_document_breaks_nothing_until_its_offers_are_taken() {
    let project = Project::new(include_str!("../../../growth/workshop/old.yaml"));
    let run = |words: &str, code| {
        let output = project.command(words).output().expect("gen runs");
        let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
        assert_eq!(output.status.code(), Some(code), "{words}: {text}");
        text
    };
    let offers = |text: &str| {
        Vec::from_iter(
            text.lines()
                .filter(|line| line.starts_with("note[G402]: `--update"))
                .map(str::to_owned),
        )
    };
    run(PROVIDER, 0);
    project.write(
        "openapi.yaml",
        include_str!("../../../growth/workshop/new.yaml"),
    );
    assert_eq!(offers(&run("diff crate", 0)).len(), 3);
    let first = offers(&run(PROVIDER, 0));
    assert_eq!(offers(&run(&format!("{PROVIDER} --check"), 0)), first);

    let changelog = project.read("crate/CHANGELOG.md");
    for entry in [
        "Resource `workshop_bolt` was added",
        "`note` was added",
        "`colour` now updates the object",
    ] {
        assert!(changelog.contains(entry), "{entry}: {changelog}");
    }
    for internal in [
        "Breaking",
        "`sent`",
        "`returned`",
        "`plan`",
        "`reset`",
        "`update`",
    ] {
        assert!(!changelog.contains(internal), "{internal}: {changelog}");
    }

    run("diff crate --update workshop_gear", 3);
    let text = run(&format!("{PROVIDER} --update workshop_gear"), 0);
    assert!(
        text.contains("breaking change: resource `workshop_gear`"),
        "{text}"
    );
    assert_eq!(offers(&text).len(), 2);
    assert!(
        project
            .read("crate/model.yaml")
            .contains("schema_version: 1")
    );
    assert_eq!(offers(&run(&format!("{PROVIDER} --update"), 0)), [""; 0]);
    assert_eq!(offers(&run(&format!("{PROVIDER} --check"), 0)), [""; 0]);
}
