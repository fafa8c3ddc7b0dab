//! Which differences are breaking, and how they get into a changelog.

use super::{api, attempt, drinks, next};
use crate::generation::golden::{inputs, model_of};
use generator::evolve::{Rule, changelog, diff};
use generator::model::Provider;

fn breaking(old: &Provider, new: &Provider, kind: &str) -> Vec<Rule> {
    let changes = diff(old, new).into_iter();
    changes
        .filter(|one| one.breaking && one.kind == kind)
        .map(|one| one.rule)
        .collect()
}

#[test]
fn changes_of_nested_attributes_are_classified() {
    let cup = |size: &str| {
        format!("cup: {{type: object, properties: {{lid: {{type: string}}, size: {{{size}}}}}}}")
    };
    let same = "type: integer, maximum: 9";
    let old = drinks(None, &cup(same), "");
    for (size, words, expected) in [
        (same, "ignore: true", Some(Rule::Removed)),
        (same, "rename: volume", Some(Rule::Renamed)),
        (same, "required: true", Some(Rule::Required)),
        (same, "computed: true", Some(Rule::Presence)),
        (same, "replace: true", Some(Rule::Replace)),
        (same, "default: 3", Some(Rule::Default)),
        (same, "sensitive: true", Some(Rule::Sensitive)),
        (same, "description: Other words.", None),
        ("type: string", "", Some(Rule::Type)),
        ("type: number, maximum: 9", "", None),
        ("type: integer, maximum: 8", "", Some(Rule::Validation)),
        (
            "type: integer, exclusiveMaximum: 9",
            "",
            Some(Rule::Validation),
        ),
        ("type: integer, maximum: 10", "", None),
    ] {
        let new = drinks(
            Some(&old),
            &cup(size),
            &format!("attributes: {{cup.size: {{{words}}}}}"),
        );
        // An omitted string is null, and an omitted integer is left to the server.
        let presence = (expected == Some(Rule::Type)).then_some(Rule::Presence);
        assert_eq!(
            breaking(&old, &new, "resource"),
            Vec::from_iter(expected.into_iter().chain(presence)),
            "{size} {words}"
        );
        let read = [Rule::Removed, Rule::Renamed, Rule::Sensitive, Rule::Type];
        let expected = expected.filter(|rule| read.contains(rule));
        assert_eq!(
            breaking(&old, &new, "data source"),
            expected.as_slice(),
            "{size} {words}"
        );
    }
}

#[test]
fn imports_identities_and_missing_upgrades_are_noticed() {
    let name = "name: {type: string}";
    let old = drinks(None, name, "");
    for (entry, expected) in [
        ("import: ['drinks/{id}', '{id}']", &[][..]),
        ("import: 'drinks/{id}'", &[Rule::Import]),
        ("identity: [id, name]", &[Rule::Id]),
        ("on_destroy: forget", &[Rule::Destroy]),
        (
            "attributes: {name: {rename: title}}",
            &[Rule::State, Rule::Renamed],
        ),
    ] {
        assert_eq!(
            breaking(&old, &drinks(None, name, entry), "resource"),
            expected,
            "{entry}"
        );
    }
}

#[test]
fn actions_ephemeral_resources_and_the_provider_block_are_compared() {
    let (document, mapping) = inputs("kiosk");
    let old = model_of(document, mapping, "kiosk");
    let mut new = old.clone();
    let (_, action) = new.actions.pop_first().expect("an action");
    new.actions.insert("kiosk_other".to_owned(), action);
    new.ephemeral.pop_first();
    new.parameters.clear();
    new.endpoint.default.push_str("/v2");
    assert_eq!(breaking(&old, &new, "action"), [Rule::Renamed]);
    assert_eq!(breaking(&old, &new, "ephemeral resource"), [Rule::Removed]);
    assert_eq!(
        breaking(&old, &new, "provider"),
        [Rule::Default, Rule::Removed]
    );
}

#[test]
fn a_changelog_only_gains_lines() {
    let old = drinks(None, "a: {type: string}", "");
    let mut changes = diff(
        &old,
        &drinks(None, "a: {type: string}, b: {type: string}", ""),
    );
    changes.retain(|change| change.kind == "resource");
    for (before, after) in [
        (
            "# Log\n\n## [1.0.0]\n\nNEW\n",
            "# Log\n\n## [Unreleased]\n\n### Added\n\nNEW\n\n## [1.0.0]\n\nNEW\n",
        ),
        (
            "## Unreleased\r\n### Added\r\n- Mine.\r\n\r\n[a]: b\r\n",
            "## Unreleased\r\n### Added\r\n- Mine.\r\nNEW\r\n\r\n[a]: b\r\n",
        ),
        (
            "## Unreleased\n```\n## no\n```\n### Fixed\n",
            "## Unreleased\n```\n## no\n```\n\n### Added\n\nNEW\n\n### Fixed\n",
        ),
    ] {
        let [before, after] = [before, after]
            .map(|text| text.replace("NEW", "- Resource `bar_drink`: `b` was added."));
        assert_eq!(changelog::merged(Some(&before), &changes), after);
        assert_eq!(changelog::merged(Some(&after), &changes), after);
    }
}

#[test]
fn a_release_takes_the_unreleased_entries() {
    let old = drinks(None, "a: {type: string}", "");
    let new = drinks(None, "a: {type: string}, b: {type: string}", "");
    let mut changes = diff(&old, &new);
    changes.retain(|change| change.kind == "resource");
    for (before, other, after) in [
        (
            "# Log\n\n## 1.0.0\n",
            None,
            "# Log\n\n## [1.1.0]\n\n### Added\n\nNEW\n\n## 1.0.0\n",
        ),
        (
            "## [Unreleased]\r\n\r\n### Added\r\n\r\nNEW\r\n- Mine.\r\n",
            None,
            "## [Unreleased]\r\n\r\n## [1.1.0]\r\n\r\n### Added\r\n\r\nNEW\r\n- Mine.\r\n",
        ),
        (
            "## Unreleased\n### Fixed\n- Mine,\n  ```\n- code\n  ```\n\n## v1.1.0 - soon\n\n### Added\n\nNEW\n",
            None,
            "## Unreleased\n\n## v1.1.0 - soon\n\n### Added\n\nNEW\n\n### Fixed\n\n- Mine,\n  ```\n- code\n  ```\n",
        ),
        (
            "## 1.0.0\n- Old.\n",
            Some("## Unreleased\n### Added\n- Old.\n- Theirs.\n"),
            "## [1.1.0]\n\n### Added\n\n- Theirs.\nNEW\n\n## 1.0.0\n- Old.\n",
        ),
    ] {
        let release = changelog::Release {
            version: "1.1.0",
            changes: &changes,
            other_changelog: other,
            otherwise: "Nothing.",
        };
        let [before, after] = [before, after]
            .map(|text| text.replace("NEW", "- Resource `bar_drink`: `b` was added."));
        assert_eq!(changelog::released(Some(&before), &release), after);
        assert_eq!(changelog::released(Some(&after), &release), after);
    }
}

proptest::proptest! {
    #[test]
    fn a_release_loses_no_entry_of_a_changelog(
        lines in proptest::collection::vec("|## Unreleased|## 1\\.[01]\\.0|### (Added|Own)|- [a-c]|  more|text|```", 0..12)
    ) {
        let release = changelog::Release {
            version: "1.1.0",
            changes: &[],
            other_changelog: None,
            otherwise: "Nothing.",
        };
        let after = changelog::released(Some(&lines.join("\n")), &release);
        for line in lines.iter().filter(|line| !line.is_empty() && !line.starts_with("###")) {
            proptest::prop_assert!(after.lines().any(|kept| kept == line), "{}", after);
        }
    }
}

#[test]
fn a_like_property_in_place_of_a_removed_one_gets_the_rename_that_keeps_it() {
    let size = |name: &str| format!("{name}: {{type: integer, description: Its size.}}");
    let within = |members: String| {
        format!("cup: {{type: object, readOnly: true, properties: {{{members}}}}}")
    };
    let bare = |name: &str| format!("{name}: {{type: string}}");
    let other = "litres: {type: integer, description: Another thing.}";
    for (before, after, line) in [
        (
            size("volume"),
            size("maxLitres"),
            Some("max_litres: {rename: volume}"),
        ),
        (
            size("volume"),
            format!("{}, {other}", size("room")),
            Some("room: {rename: volume}"),
        ),
        (
            within(size("volume")),
            within(size("room")),
            Some("cup.room: {rename: volume}"),
        ),
        (bare("title"), bare("label"), Some("label: {rename: title}")),
        (size("volume"), other.to_owned(), None),
        (
            size("volume"),
            "room: {type: boolean, description: Its size.}".to_owned(),
            None,
        ),
        (
            bare("title"),
            format!("{}, {}", bare("label"), bare("remark")),
            None,
        ),
        (
            format!("{}, {}", bare("label"), bare("remark")),
            bare("title"),
            None,
        ),
    ] {
        let old = drinks(None, &format!("name: {{type: string}}, {before}"), "");
        let after = format!("name: {{type: string}}, {after}");
        let printed = sentences(&old, &drinks(Some(&old), &after, ""));
        let Some(line) = line else {
            assert!(
                printed.contains("was removed") && !printed.contains("rename:"),
                "{printed}"
            );
            continue;
        };
        assert_eq!(printed.matches(line).count(), 1, "{printed}");
        let kept = drinks(Some(&old), &after, &format!("attributes: {{{line}}}"));
        assert_eq!(sentences(&old, &kept), "");
        let changes = diff(&old, &kept);
        assert!(
            changes
                .iter()
                .any(|change| change.what.starts_with("now uses the API's"))
        );
    }
}

fn sentences(old: &Provider, new: &Provider) -> String {
    let changes = diff(old, new).into_iter().filter(|one| one.breaking);
    changes
        .map(|one| format!("{} {}\n", one.sentence(), one.hint))
        .collect()
}

const TWO: &str = "colour: {type: string}, size: {type: string}";

#[test]
fn swapped_names_are_refused() {
    let document = api(&["/drinks", "/snacks"], TWO);
    let (old, swapped) = (next(None, &document, ""), "drink: /snacks, snack: /drinks");
    assert!(
        attempt(Some(&old), &document, swapped)
            .expect_err("refused")
            .contains("wrong objects")
    );
    assert_eq!(
        breaking(&old, &next(None, &document, swapped), "resource"),
        [Rule::Id; 2]
    );
    let renamed = next(Some(&old), &document, "beverage: /drinks");
    assert!(
        next(Some(&renamed), &document, "drink: /drinks")
            .resources
            .contains_key("bar_drink")
    );
}

#[test]
fn a_step_that_current_states_would_skip_is_refused() {
    let old = drinks(None, TWO, "schema_version: 1");
    let document = api(&["/drinks"], &TWO.replace("colour", "color"));
    let entry =
        |version| format!("drink: {{upgrades: {{'{version}': {{rename: {{colour: color}}}}}}}}");
    assert!(
        attempt(Some(&old), &document, &entry(0))
            .expect_err("refused")
            .contains("would skip")
    );
    assert_eq!(
        next(Some(&old), &document, &entry(1)).resources["bar_drink"].schema_version,
        2
    );
    assert!(
        sentences(&old, &next(Some(&old), &document, "")).contains("{color: {rename: colour}}")
    );
}

#[test]
fn the_default_of_a_secret_is_not_printed() {
    let with = |value| {
        drinks(
            None,
            TWO,
            &format!("attributes: {{size: {{sensitive: true, default: {value}}}}}"),
        )
    };
    let said = sentences(&with("hunter1"), &with("hunter2"));
    assert!(
        said.contains("defaults to") && !said.contains("hunter"),
        "{said}"
    );
}

#[test]
fn protection_and_a_name_that_is_taken_over_are_breaking() {
    let old = drinks(None, TWO, "");
    assert_eq!(
        breaking(&old, &drinks(Some(&old), TWO, "protect: true"), "resource"),
        [Rule::Destroy]
    );
    let new = drinks(
        Some(&old),
        "colour: {type: string}",
        "attributes: {colour: {rename: size}}",
    );
    assert!(breaking(&old, &new, "resource").contains(&Rule::Removed));
}

#[test]
fn what_a_data_source_lacks_does_not_change_in_it() {
    let with = |entry| drinks(None, "code: {type: string, writeOnly: true}", entry);
    assert_eq!(
        breaking(
            &with(""),
            &with("attributes: {code: {write_only: true}}"),
            "data source"
        ),
        []
    );
}
