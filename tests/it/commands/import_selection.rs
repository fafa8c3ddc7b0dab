//! Which objects and values `gen import` writes: `--where`, `--state`, defaults and the values that updates need.

use super::assert_has;
use super::import::Club;
use serde_json::{Value as Json, json};

const DOCUMENT: &str = include_str!("club.yaml");

fn club() -> Club {
    Club::start(json!({
        "/teams/1": {"id": "1", "name": "prod-otters", "size": 3, "labels": {"app.io/env": "live"}},
        "/teams/2": {"id": "2", "name": "prod-seals", "seats": [{"row": 1}, {"row": 2}]},
        "/teams/3": {"id": "3", "name": "test-owls", "size": 4},
        "/teams/1/settings": {"open": true},
        "/teams/1/members/7": {"id": "7", "name": "Ann"},
        "/teams/3/members/7": {"id": "7", "name": "Bob"},
    }))
}

/// The addresses in the `import` blocks, without the provider's prefix.
fn imported(club: &Club) -> String {
    let text = club.file("imports.tf");
    let addresses = text
        .lines()
        .filter_map(|line| line.trim().strip_prefix("to = club_"));
    let mut addresses = Vec::from_iter(addresses);
    addresses.sort_unstable();
    addresses.join(" ")
}

#[test]
fn conditions_select_objects_by_value_or_pattern() {
    for (options, expected) in [
        ("--where name=prod-*", "team.prod_otters team.prod_seals"),
        (
            "--where name=Ann --where name=*owls",
            "member.prod_otters_ann team.test_owls",
        ),
        ("--where name=prod-* --where size=3", "team.prod_otters"),
        ("--where labels.app.io/env=live", "team.prod_otters"),
        ("--where seats.row=2", "team.prod_seals"),
        ("--type team --where size=", "team.prod_seals"),
        (
            "--type team --where size!=3",
            "team.prod_seals team.test_owls",
        ),
        (
            "--where team:name=test-*",
            "member.test_owls_bob team.test_owls",
        ),
        (
            "--type member --where team:size=3",
            "member.prod_otters_ann",
        ),
    ] {
        let club = club();
        club.run(&format!("import {options}"), 0);
        assert_eq!(imported(&club), expected, "{options}");
    }
}

#[test]
fn a_condition_that_cannot_hold_is_an_error() {
    for (options, expected) in [
        ("--where nmae=a", "did you mean `name`?"),
        ("--where labels=a", "`labels.NAME`"),
        ("--where taem:name=a", "no resource type `taem`"),
        (
            "--type team --type member --where size=3",
            "`--where TYPE:size=VALUE`",
        ),
    ] {
        assert_has(&club().run(&format!("import {options}"), 1), &[expected]);
    }
}

fn block(mode: &str, type_name: &str, name: &str, attributes: Json) -> Json {
    json!({"mode": mode, "type": type_name, "name": name, "values": attributes, "instances": [{"attributes": attributes}]})
}

#[test]
fn a_state_keeps_its_objects_and_its_names() {
    let blocks = [
        block("managed", "club_team", "prod_seals", json!({"id": "1"})),
        block(
            "managed",
            "club_member",
            "bob",
            json!({"team_id": "3", "id": "7"}),
        ),
        block("data", "club_team", "owls", json!({"id": "3"})),
        block("managed", "other_thing", "a", json!({})),
    ];
    let pulled = json!({"version": 4, "resources": blocks});
    let shown = json!({"format_version": "1.0", "values": {"root_module": {"child_modules": [{"resources": blocks}]}}});
    for state in [pulled, shown] {
        let club = club();
        club.project.write("state.json", &state.to_string());
        let report = club.run("import --type team --type member --state state.json", 0);
        assert_has(&report, &["2 already in the state"]);
        assert_eq!(
            imported(&club),
            "member.prod_otters_ann team.prod_seals_2 team.test_owls"
        );
        assert_has(&club.file("club_member.tf"), &["= \"1\""]);
    }
}

#[test]
fn what_is_no_state_is_an_error_that_quotes_nothing() {
    let without_id = json!({"version": 4, "resources": [block("managed", "club_team", "a", json!({"name": "hunter2"}))]});
    for (text, expected) in [
        (String::new(), "is not a Terraform state"),
        (
            json!({"encrypted_data": "hunter2"}).to_string(),
            "or is encrypted",
        ),
        (
            json!({"format_version": "1.2", "planned_values": {}}).to_string(),
            "is not a Terraform state",
        ),
        (without_id.to_string(), "has no `id`"),
    ] {
        let club = club();
        club.project.write("state.json", &text);
        let report = club.run("import --state state.json", 1);
        assert!(
            report.contains(expected) && !report.contains("hunter2"),
            "{report}"
        );
    }
}

#[test]
fn values_that_equal_their_defaults_are_omitted() {
    let club = Club::start(json!({
        "/teams/1": {"id": "1", "name": "a", "size": 5, "level": "low", "open": true, "shy": false, "kit": {"colour": "red"}},
        "/teams/2": {"id": "2", "name": "b", "size": 6, "level": "high", "open": false, "shy": true, "kit": {"colour": "tan"}},
    }));
    let with_defaults = "size: {type: integer, default: 5}
        open: {type: boolean, default: true}
        shy: {type: boolean}
        kit: {type: object, properties: {colour: {type: string, default: red}}}";
    let document = DOCUMENT.replace("size: {type: integer}", with_defaults);
    club.project.write(
        "openapi.yaml",
        &document.replace("[low, high]", "[low, high], default: low"),
    );
    club.project.write("mapping.yaml", "version: 7");
    assert!(!club.run("import --type team", 0).contains("review"));
    let text = Vec::from_iter(club.file("club_team.tf").split_whitespace()).join(" ");
    assert_has(
        &text,
        &[
            "\"a\" { name = \"a\" }",
            "size = 6",
            "\"high\"",
            "open = false",
            "shy = true",
            "\"tan\"",
        ],
    );
}

#[test]
fn a_value_that_every_update_sends_is_not_ignored() {
    let club = club();
    club.project
        .write("openapi.yaml", &DOCUMENT.replace("    patch:", "    put:"));
    let report = club.run("import --type member", 0);
    assert_has(
        &report,
        &["`invited_by` is not returned by the API, and updates need it"],
    );
    assert!(!report.contains("its plan"), "{report}");
    assert!(!club.file("club_member.tf").contains("ignore_changes"));
}

#[test]
fn an_object_without_a_name_is_named_by_what_finds_it() {
    let club = Club::start(json!({"/teams/0b9d": {"id": "0b9d", "username": "marta"}}));
    let document = DOCUMENT.replacen("[name]", "[username]", 1);
    club.project.write(
        "openapi.yaml",
        &document.replace(
            "name: {type: string}\n        size",
            "username: {type: string}\n        size",
        ),
    );
    club.project.write("mapping.yaml", "version: 7");
    club.run("import --type team", 0);
    assert_eq!(imported(&club), "team.marta");
}

#[test]
fn ignored_labels_are_left_out() {
    let labels = json!({"kept": "a", "owner": "b", "scan/at": "c"});
    let club = Club::start(json!({
        "/teams/1": {"id": "1", "name": "otters", "labels": labels},
        "/teams/2": {"id": "2", "name": "seals", "labels": {"scan/at": "c"}},
    }));
    let mapping = "version: 7\nprovider: {default_values: [labels]}\nresources: {team: /teams}\n";
    club.project.write("mapping.yaml", mapping);
    let environment = [
        ("CLUB_IGNORE_LABELS_KEYS", r#"["owner", "cost"]"#),
        ("CLUB_IGNORE_LABELS_KEY_PREFIXES", "scan/"),
    ];
    let report = club.run_with(&environment, "import --type team", 0);
    assert!(!report.contains("review:"), "{report}");
    let text = club.file("club_team.tf");
    assert_has(&text, &["kept", "seals"]);
    assert!(!text.contains("owner") && !text.contains("scan/"), "{text}");
    assert_eq!(text.matches("labels").count(), 1, "{text}");
}

#[test]
fn conditions_see_ignored_and_default_labels() {
    let environment = [
        ("CLUB_IGNORE_LABELS_KEYS", "owner"),
        ("CLUB_DEFAULT_LABELS", r#"{"site": "north"}"#),
    ];
    for (condition, expected) in [
        ("labels.owner!=robot", "team.seals"),
        ("labels.owner=robot", "team.otters"),
        ("team:labels.owner=", "team.seals"),
        ("labels.site=north", "team.otters team.seals"),
    ] {
        let club = Club::start(json!({
            "/teams/1": {"id": "1", "name": "otters", "labels": {"owner": "robot", "site": "north"}},
            "/teams/2": {"id": "2", "name": "seals", "labels": {"site": "north"}},
        }));
        let mapping =
            "version: 7\nprovider: {default_values: [labels]}\nresources: {team: /teams}\n";
        club.project.write("mapping.yaml", mapping);
        let command = format!("import --type team --where {condition}");
        club.run_with(&environment, &command, 0);
        assert_eq!(imported(&club), expected, "{condition}");
        assert!(!club.file("club_team.tf").contains("robot"));
    }
}

/// Forty teams, whose elements in the list are `listed`.
fn many_teams(listed: impl Fn(Json) -> Json) -> Club {
    let team = |n| json!({"id": format!("{n}"), "name": format!("team-{n}"), "size": n});
    let mut objects: Json = (1..=40).map(|n| (format!("/teams/{n}"), team(n))).collect();
    objects["/teams"] = (1..=40).map(team).map(listed).collect();
    Club::start(objects)
}

#[test]
fn an_object_that_the_list_rules_out_is_not_read() {
    for condition in ["name=team-7", "team:size=7"] {
        let club = many_teams(|team| team);
        let report = club.run(&format!("import --type team --where {condition}"), 0);
        assert_has(&report, &["39 left out by `--where`"]);
        assert_eq!(imported(&club), "team.team_7");
        assert!(club.requests() < 10, "{}", club.requests());
    }
}

#[test]
fn a_list_that_omits_or_alters_a_value_rules_nothing_out() {
    for size in [Json::Null, json!(0), json!(99)] {
        let club = many_teams(|mut team| {
            team["size"] = size.clone();
            team
        });
        club.run("import --type team --where size=7", 0);
        assert_eq!(imported(&club), "team.team_7", "{size}");
    }
}
