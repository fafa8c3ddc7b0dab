//! Every recipe of `docs/guides/cookbook.md` changes the model as `tests/cookbook/facts.yaml` states.

use super::Project;
use serde_json::Value;
use std::collections::BTreeMap;

const PAGE: &str = include_str!("../../../docs/guides/cookbook.md");
const DOCUMENT: &str = include_str!("../../cookbook/openapi.yaml");
const FACTS: &str = include_str!("../../cookbook/facts.yaml");
const FENCE: &str = "```yaml\n";

/// The recipes for the cookbook's own document, and the worked examples.
fn parts() -> (&'static str, &'static str) {
    PAGE.split_once("\n## Worked examples")
        .expect("the section")
}

/// The heading and the mapping of one section.
fn recipe(section: &str) -> (&str, &str) {
    let (heading, text) = section.split_once('\n').expect("a heading");
    let (_, block) = text.split_once(FENCE).expect(heading);
    let (mapping, _) = block.split_once("```").expect(heading);
    (heading, mapping)
}

#[test]
fn every_recipe_has_its_stated_effect() {
    let mut facts: BTreeMap<String, BTreeMap<String, Value>> =
        serde_yaml::from_str(FACTS).expect("facts by heading");
    let (recipes, _) = parts();
    assert_eq!(
        recipes.matches(FENCE).count(),
        facts.len(),
        "each YAML block needs an entry in facts.yaml"
    );
    let project = Project::new(DOCUMENT);
    let without = project.json("model");
    for (heading, mapping) in recipes.split("\n### ").skip(1).map(recipe) {
        let stated = facts.remove(heading).unwrap_or_default();
        assert!(!stated.is_empty(), "{heading}: not in facts.yaml");
        project.write("mapping.yaml", mapping);
        let with = project.json("model");
        for (pointer, value) in &stated {
            assert_eq!(with.pointer(pointer), Some(value), "{heading}: {pointer}");
            assert_ne!(
                without.pointer(pointer),
                Some(value),
                "{heading}: {pointer} holds without the recipe"
            );
        }
    }
    assert!(facts.is_empty(), "facts without a recipe: {facts:?}");
}

#[test]
fn the_recipes_for_common_tasks_pass_on_the_mock() {
    let project = Project::new(DOCUMENT);
    let (_, tasks) = parts()
        .0
        .split_once("\n## Common tasks")
        .expect("the section");
    for (heading, mapping) in tasks.split("\n### ").skip(1).map(recipe) {
        project.write("mapping.yaml", mapping);
        let entries: Value = serde_yaml::from_str(mapping).expect(heading);
        let (name, _) = entries["resources"]
            .as_object()
            .and_then(|all| all.iter().next())
            .expect(heading);
        super::assert_has(&project.text(&format!("test {name}")), &["1 passed"]);
    }
}

#[test]
fn the_worked_examples_are_the_mappings_of_the_exercises() {
    let sections = Vec::from_iter(parts().1.split("\n### ").skip(1));
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("exercises");
    let entries = std::fs::read_dir(folder).unwrap().map(Result::unwrap);
    let exercises = Vec::from_iter(entries.filter(|entry| entry.path().is_dir()));
    assert_eq!(sections.len(), exercises.len());
    for exercise in exercises {
        let link = format!("/exercises/{}/", exercise.file_name().display());
        let section = sections.iter().find(|section| section.contains(&link));
        let (_, printed) = recipe(section.expect(&link));
        let mapping = std::fs::read_to_string(exercise.path().join("mapping.yaml")).unwrap();
        assert_eq!(printed, mapping, "{link}");
    }
}
