//! Which settings and sets of a large API are resources, and which only candidates.

use super::conventions::{inferred, mapped};

/// `calls` beside enough objects that a missing delete is by design.
fn large(calls: &str) -> String {
    let nouns = [
        "beds", "gates", "hoses", "lamps", "ponds", "pots", "sheds", "trees",
    ];
    let objects = nouns.map(|noun| format!("crud /{noun} name id,name\n"));
    objects.concat() + calls
}

fn setting(path: &str, request: &str, response: &str) -> String {
    format!("get {path} - {response}\nput {path} {request} -")
}

#[test]
fn switches_commands_preferences_and_aliases_are_candidates() {
    for (rule, calls) in [
        ("create.switch", setting("/ponds/{id}/pump", "on?", "on?")),
        (
            "create.command",
            setting("/ponds/{id}/fish", "add[],remove[]", "count"),
        ),
        (
            "create.personal",
            setting("/me/theme", "font,size", "font,size"),
        ),
        (
            "create.alias",
            setting("/pots/default", "name,size", "name,size"),
        ),
    ] {
        let provider = inferred(&large(&calls));
        let [(name, candidate)] = Vec::from_iter(&provider.candidates)[..] else {
            panic!("{rule}: {:?}", provider.candidates);
        };
        assert_eq!(candidate.doubts[0].rule, rule);
        let listed = format!("resources: {{{name}: {:?}}}", candidate.at);
        assert_eq!(mapped(&large(&calls), &listed).resources.len(), 9);
        assert_eq!(inferred(&calls).resources.len(), 1, "a small API keeps it");
    }
}

#[test]
fn settings_that_have_several_values_or_a_delete_stay() {
    for calls in [
        setting("/ponds/{id}/pump", "on?,speed", "on?,speed"),
        setting("/ponds/{id}/pump", "on?", "on?") + "\ndelete /ponds/{id}/pump - -",
        setting("/user/{id}/theme", "font,size", "font,size"),
    ] {
        assert_eq!(inferred(&large(&calls)).resources.len(), 9, "{calls}");
    }
}

#[test]
fn a_whole_set_and_its_association_can_both_be_listed() {
    let calls = large(
        "get /beds/{bed}/tools - *id,name\nput /beds/{bed}/tools tool_ids[] -
         put /beds/{bed}/tools/{id} - -\ndelete /beds/{bed}/tools/{id} - -",
    );
    let provider = inferred(&calls);
    let at = |name: &str| provider.resources[name].at.as_str();
    assert_eq!(at("x_bed_tools"), "/beds/{bed}/tools");
    assert_eq!(at("x_bed_tool"), "/beds/{bed}/tools/{id}");
    super::assert_listing_changes_nothing(|mapping| {
        mapped(&calls, &format!("version: 2\n{mapping}"))
    });
}

#[test]
fn a_list_of_ids_that_sorts_or_adds_is_no_whole_set() {
    for other in [
        "put /beds/{bed}/tools tool_ids[] - Reorder the tools",
        "put /beds/{bed}/tools tool_ids[] - Add tools",
        "put /beds/{bed}/tools tool_ids[] -\npost /beds/{bed}/tools name id,name",
    ] {
        let provider = inferred(&large(&format!(
            "get /beds/{{bed}}/tools - *id,name\n{other}"
        )));
        assert!(!provider.resources.contains_key("x_bed_tools"), "{other}");
    }
}

#[test]
fn an_import_below_the_collection_creates_its_items() {
    let provider = inferred(
        "post /seeds/import name,source id,job\nget /seeds/{id} - id,name,source\ndelete /seeds/{id} - -",
    );
    assert_eq!(
        provider.resources["x_seed"].operations.create.path,
        "/seeds/import"
    );
}
