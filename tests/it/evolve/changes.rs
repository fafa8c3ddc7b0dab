//! Which differences are breaking, and how they get into a changelog.

use super::drinks;
use crate::golden::{inputs, model_of};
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
        assert_eq!(
            breaking(&old, &new, "resource"),
            expected.as_slice(),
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
