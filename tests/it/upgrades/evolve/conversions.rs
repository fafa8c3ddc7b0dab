//! No upgrade is derived for a value whose type changes together with its conversion.

use super::{api, attempt, drinks};
use generator::model::Migration;

const PROPERTIES: &str = "zones: {type: string}, cup: {type: object, properties: {size: {type: string}}}, \
    made: {type: string, readOnly: true}";
const SPLIT: &str = r#"type: set(string), to: {jq: 'join(",")'}, from: {jq: 'split(",")'}"#;

#[test]
fn the_mapping_must_state_the_step_in_both_directions() {
    let (document, plain) = (api(&["/drinks"], PROPERTIES), drinks(None, PROPERTIES, ""));
    for (address, entry) in [
        ("zones", &*format!("attributes: {{zones: {{{SPLIT}}}}}")),
        (
            "cup.size",
            "attributes: {cup.size: {type: integer, to: {jq: '. * 10 | tostring'}, from: {jq: 'tonumber / 10'}}}",
        ),
        (
            "zones",
            "attributes: {zones: {type: bool, to: {as: {'true': '0', 'false': '1'}}, from: {as: {'true': '0', 'false': '1'}}}}",
        ),
        (
            "zones",
            "hooks: [encode.zones, decode.zones], attributes: {zones: {type: list(string), undocumented: true}}",
        ),
        (
            "zones",
            r#"from: {jq: '.zones |= split(",")'}, attributes: {zones: {type: list(string), undocumented: true}}"#,
        ),
    ] {
        let converted = drinks(None, PROPERTIES, entry);
        for (old, entry) in [(&plain, entry), (&converted, "")] {
            let result = attempt(Some(old), &document, &format!("drink: {{{entry}}}"));
            let error = result.map(drop).expect_err(entry);
            assert!(error.contains("converts it in another way"), "{error}");
            assert!(error.contains(&format!("drop: [{address}]")), "{error}");
        }
        let stated = format!("{entry}, upgrades: {{'0': {{drop: [{address}]}}}}");
        let model = drinks(Some(&plain), PROPERTIES, &stated);
        assert_eq!(model.resources["bar_drink"].state.upgrades[0].derived, []);
    }
}

#[test]
fn a_known_step_is_still_derived() {
    let plain = drinks(None, PROPERTIES, "");
    for (attributes, step) in [
        (
            r#"made: {type: list(string), from: {jq: 'split(",")'}}"#,
            Migration::Drop("made".into()),
        ),
        (
            "zones: {type: bool, to: {as: {'true': '1', 'false': '0'}}}",
            Migration::ToBoolean("zones".into()),
        ),
        (
            "made: {from: {jq: ascii_downcase}}, zones: {type: integer, undocumented: true}",
            Migration::ToInteger("zones".into()),
        ),
    ] {
        let model = drinks(
            Some(&plain),
            PROPERTIES,
            &format!("attributes: {{{attributes}}}"),
        );
        assert_eq!(
            model.resources["bar_drink"].state.upgrades[0].derived,
            [step]
        );
    }
}
