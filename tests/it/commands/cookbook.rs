//! Every recipe of `docs/guides/cookbook.md` changes the model as `tests/cookbook/facts.yaml` states, or is the mapping of an exercise.

use super::Project;
use generator::diagnostic::Sink;
use generator::source::Sources;
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::Path;

const PAGE: &str = include_str!("../../../docs/guides/cookbook.md");
const DOCUMENT: &str = include_str!("../../cookbook/openapi.yaml");
const FACTS: &str = include_str!("../../cookbook/facts.yaml");
const FENCE: &str = "```yaml\n";
const EXERCISES: &str = "/tests/exercises/";

struct Recipe {
    heading: &'static str,
    mapping: &'static str,
    /// The folder of the exercise that it links to.
    exercise: Option<&'static str>,
}

fn recipes() -> Vec<Recipe> {
    let sections = PAGE.split("\n### ").skip(1);
    let recipes = Vec::from_iter(sections.map(|section| {
        let (heading, text) = section.split_once('\n').expect("a heading");
        let (_, block) = text.split_once(FENCE).expect(heading);
        let (mapping, _) = block.split_once("```").expect(heading);
        let link = text.split_once(EXERCISES);
        Recipe {
            heading,
            mapping,
            exercise: link.and_then(|(_, path)| path.split('/').next()),
        }
    }));
    assert_eq!(PAGE.matches(FENCE).count(), recipes.len(), "one block each");
    recipes
}

#[test]
fn every_recipe_has_its_stated_effect() {
    let mut facts: BTreeMap<String, BTreeMap<String, Value>> =
        serde_yaml::from_str(FACTS).expect("facts by heading");
    let project = Project::new(DOCUMENT);
    let without = project.json("model");
    for recipe in recipes().iter().filter(|one| one.exercise.is_none()) {
        let heading = recipe.heading;
        let stated = facts.remove(heading).unwrap_or_default();
        assert!(!stated.is_empty(), "{heading}: not in facts.yaml");
        project.write("mapping.yaml", recipe.mapping);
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
    let (project, recipes) = (Project::new(DOCUMENT), recipes());
    for (heading, name) in [
        ("Keep a password or a file out of the state", "bundle"),
        ("Rotate a key in place", "site"),
        ("Take the next free address", "address"),
        ("Refer to an object by its name", "site"),
    ] {
        let recipe = recipes.iter().find(|one| one.heading == heading);
        project.write("mapping.yaml", recipe.expect(heading).mapping);
        super::assert_has(&project.text(&format!("test {name}")), &["1 passed"]);
    }
}

#[test]
fn each_exercise_has_a_recipe_with_its_mapping() {
    let recipes = recipes();
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("exercises");
    let entries = std::fs::read_dir(folder).unwrap().map(Result::unwrap);
    let exercises = Vec::from_iter(entries.filter(|entry| entry.path().is_dir()));
    assert_eq!(PAGE.matches(EXERCISES).count(), exercises.len());
    for exercise in exercises {
        let name = exercise.file_name().display().to_string();
        let recipe = recipes
            .iter()
            .find(|one| one.exercise == Some(name.as_str()));
        let mapping = std::fs::read_to_string(exercise.path().join("mapping.yaml")).unwrap();
        let lines = mapping.split_inclusive('\n');
        let shown = String::from_iter(lines.filter(|line| !line.starts_with("version:")));
        assert_eq!(recipe.expect(&name).mapping, shown, "{name}");
    }
}

/// `NAME: {…}` in a row is a setting of an attribute.
#[test]
fn the_attribute_settings_in_the_tables_are_valid() {
    let rows = PAGE.lines().filter(|line| line.starts_with("| "));
    let spans = rows.flat_map(|row| row.split('`').skip(1).step_by(2));
    let settings = spans.filter_map(|span| span.strip_prefix("NAME: "));
    let settings = Vec::from_iter(settings.filter(|text| !text.contains('…')));
    assert!(settings.len() > 20, "{settings:?}");
    for text in settings {
        let mapping = format!("resources: {{site: {{attributes: {{note: {text}}}}}}}");
        let (sources, mut sink) = (Sources::default(), Sink::default());
        let file = sources.add(Path::new("mapping.yaml"), mapping).unwrap();
        generator::mapping::read(&sources, file, &mut sink);
        assert!(!sink.has_errors(), "{text}: {:#?}", sink.diagnostics());
    }
}
