//! The mappings with which `real_servers::core_objects` is measured stay short.

use serde_json::Value as Json;

fn read(name: &str) -> String {
    let folder = super::root().join("tests/it/real_servers/core_objects");
    std::fs::read_to_string(folder.join(name)).expect(name)
}

#[test]
fn the_short_mappings_have_at_most_50_lines_together() {
    let lines = ["gitea", "kubernetes", "meilisearch", "vault"].map(|name| {
        let suite: Json = serde_yaml::from_str(&read(&format!("{name}.yaml"))).expect(name);
        let authentication = suite["authentication"].as_object();
        let mapping = read(&format!("{name}.mapping.yaml"));
        let lines = mapping.lines().filter(|line| !line.trim().starts_with('#'));
        authentication.map_or(0, |keys| keys.len() + 1) + lines.count()
    });
    assert!(lines.iter().sum::<usize>() <= 50, "{lines:?}");
}
