//! Tests of what the report masks, and what it shows.

use super::*;
use gen_model::model::Presence;
use serde_json::json;

#[test]
fn a_sensitive_reference_hides_its_own_property_and_no_other_id() {
    let owners = Attribute {
        wire: "/owners/*/id".to_owned(),
        sensitive: true,
        presence: Presence::Optional,
        ..Attribute::default()
    };
    let mut secrets = Secrets::default();
    secrets.add_attributes(&AttributeMap::from_iter([("owner_ids".to_owned(), owners)]));
    let shown = secrets.redact(
        &serde_json::json!({"id": 7, "owners": [{"id": 8}]}),
        "token",
    );
    assert_eq!(shown, serde_json::json!({"id": 7, "owners": MASK}));
}

fn attributes(names: &[(&str, bool)]) -> AttributeMap {
    let attribute = |&(name, sensitive): &(&str, bool)| {
        let wire = name.to_owned();
        (
            name.to_owned(),
            Attribute {
                wire,
                sensitive,
                ..Attribute::default()
            },
        )
    };
    names.iter().map(attribute).collect()
}

fn door_credentials() -> Secrets {
    let attributes = attributes(&[("ends", false), ("value", false), ("pin", true)]);
    let mut secrets = Secrets::default();
    secrets.add_attributes(&attributes);
    secrets.add_envelope("/door_credential", &attributes);
    secrets
}

#[test]
fn an_envelope_named_like_a_secret_shows_only_its_plain_attributes() {
    let mut secrets = door_credentials();
    let door = json!({"ends": "never-ever", "pin": "open-sesame", "value": "mellon-friend", "seed": "undocumented"});
    let shown = json!({"ends": "never-ever", "pin": MASK, "value": MASK, "seed": MASK});
    for (body, shown) in [
        (door.clone(), shown.clone()),
        (json!([door]), json!([shown])),
    ] {
        let body = json!({"door_credential": body});
        secrets.learn(&body, "token");
        assert_eq!(
            secrets.redact(&body, "token"),
            json!({"door_credential": shown})
        );
    }
    let masked = secrets.mask("never-ever open-sesame mellon-friend undocumented");
    assert_eq!(masked, format!("never-ever {MASK} {MASK} {MASK}"));
}

#[test]
fn a_string_or_a_sensitive_attribute_with_the_name_of_an_envelope_is_masked_whole() {
    let mut secrets = door_credentials();
    let masked = json!({"door_credential": MASK});
    for value in [json!("short"), json!(["short"])] {
        assert_eq!(
            secrets.redact(&json!({"door_credential": value}), "token"),
            masked
        );
    }
    secrets.add_attributes(&attributes(&[("door_credential", true)]));
    assert_eq!(
        secrets.redact(&json!({"door_credential": {"ends": "soon"}}), "token"),
        masked
    );
}
