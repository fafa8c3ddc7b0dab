//! `gen guide`, `gen explain KEY` and `gen explain TYPE --requests`.

use super::{Project, assert_has};
use generator::Inputs;
use generator::diagnostic::Sink;
use generator::source::Sources;
use std::path::Path;

const DOCUMENT: &str = include_str!("../../cookbook/openapi.yaml");

fn without_document(arguments: &[&str]) -> String {
    let output = std::process::Command::new(super::build::program("gen"))
        .args(arguments)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn the_guide_is_the_short_start_of_the_manual() {
    let guide = without_document(&["guide"]);
    let (start, titles) = guide.split_once("## Recipes").unwrap();
    assert!(include_str!("../../../docs/guides/mapping.md").starts_with(start));
    assert!(guide.split_whitespace().count() < 1500);
    assert_has(start, &["## The loop", "## Four ideas"]);
    assert_has(titles, &["- Deleted objects can still be read\n"]);
}

#[test]
fn every_topic_has_its_section() {
    let index: serde_json::Value =
        serde_json::from_str(&without_document(&["explain", "--format=json"])).unwrap();
    let listed = index["topics"].as_array().unwrap().iter();
    let names = listed.map(|entry| entry["topic"].as_str().unwrap());
    let topics = names.filter(|name| *name == name.to_lowercase());
    for topic in topics.chain(["review-fixes", "project-files"]) {
        let text = without_document(&["explain", topic]);
        let is_section = text.starts_with('#') && text.lines().count() > 4;
        assert!(is_section, "{topic}: {text}");
    }
}

#[test]
fn each_block_of_the_guide_has_valid_keys_and_values() {
    let guide = without_document(&["guide"]);
    let blocks = Vec::from_iter(guide.split("```yaml\n").skip(1));
    assert!(blocks.len() > 1);
    for block in blocks {
        let (text, _) = block.split_once("```").unwrap();
        let (sources, mut sink) = (Sources::default(), Sink::default());
        let add = |name, text: &str| sources.add(Path::new(name), text.to_owned()).unwrap();
        let inputs = Inputs {
            document: add("openapi.yaml", DOCUMENT),
            mapping: Some(add("mapping.yaml", text)),
            ..Inputs::default()
        };
        let is_loaded = generator::load(sources, &inputs, &mut sink).is_ok();
        assert!(
            is_loaded && sink.diagnostics().is_empty(),
            "{text}{:#?}",
            sink.diagnostics()
        );
    }
}

#[test]
fn a_key_is_explained_with_an_example_and_a_recipe() {
    assert_has(
        &without_document(&["explain", "soft_delete"]),
        &[
            "marks a deleted object",
            "soft_delete: {field: state",
            "Recipe: Deleted objects can still be read",
        ],
    );
}

#[test]
fn a_key_names_the_topics_that_have_its_keys_and_recipes() {
    let (inner, recipe) = ("Query parameters to send", "fails with 409");
    let short = without_document(&["explain", "find"]);
    assert_has(
        &short,
        &[
            "query, ",
            "`gen explain find.KEY`",
            "`gen explain recipes.find`",
        ],
    );
    assert!(!short.contains(inner) && !short.contains(recipe), "{short}");
    assert_has(&without_document(&["explain", "find.query"]), &[inner]);
    assert_has(&without_document(&["explain", "recipes.find"]), &[recipe]);
    for whole in ["--verbose", "--format=json"] {
        assert_has(
            &without_document(&["explain", "find", whole]),
            &[inner, recipe],
        );
    }
}

#[test]
fn the_id_of_a_question_is_explained() {
    for (id, text) in [
        ("state.unawaited", "nothing waits"),
        ("secret.shown/md5", "`sensitive`"),
        ("update.assumed", "that of the create is assumed"),
        ("read.list", "whenever a list does not show it"),
        ("candidate", "too doubtful"),
    ] {
        assert_has(&without_document(&["explain", id]), &[text]);
    }
    let with_document = Project::new(DOCUMENT).text("explain delete.none");
    assert_has(&with_document, &["No operation deletes"]);
}

#[test]
fn the_commonest_meaning_of_a_key_comes_first() {
    assert!(without_document(&["explain", "wrap"]).starts_with("`wrap` (call)"));
    assert!(without_document(&["explain", "default"]).starts_with("`default` (settings)"));
}

#[test]
fn the_requests_of_a_sample_follow_the_mapping() {
    let project = Project::new(DOCUMENT);
    project.write(
        "mapping.yaml",
        "resources: {site: {then: [{call: 'POST /sites/{id}/subscribe', body: [tier]}], attributes: {owner_id: {from: owner.id}}}}",
    );
    assert_has(
        &project.text("explain site --requests"),
        &[
            "POST /sites\n",
            "\"ownerId\":\"OWNER_ID\"",
            "POST /sites/ID/subscribe\n  {\"tier\":\"NEW_TIER\"}",
            "read: owner.id",
        ],
    );
}

/// An assistant reads these three texts for every provider.
#[test]
fn the_skill_and_the_guides_are_short_and_name_only_topics_that_exist() {
    let project = Project::new(DOCUMENT);
    super::project::run(&project, "", "skill --out skills", 0);
    let skill = project.read("skills/terraform-provider-from-openapi/SKILL.md");
    let guides = [&["guide"][..], &["guide", "live"]].map(without_document);
    let text = skill + &guides.concat();
    assert!(text.len() <= 26_000, "{} bytes", text.len());

    let mentions = text.split("`gen explain ").skip(1);
    let topics = Vec::from_iter(mentions.filter_map(|rest| rest.split('`').next()));
    assert!(topics.contains(&"live-values"), "{topics:?}");
    for topic in topics {
        let answer = without_document(&["explain", topic]);
        assert!(answer.lines().count() > 2, "{topic}: {answer}");
    }
}
