//! Changes that no schema shows, and changes that would alter objects under an unchanged configuration.

use super::{api, drinks, next};
use generator::evolve::{Change, Rule, diff};
use generator::model::Provider;
use serde_json::{Value as Json, json};

const NAME: &str = "name: {type: string}";

fn of_resource(old: &Provider, new: &Provider) -> Vec<Change> {
    diff(old, new)
        .into_iter()
        .filter(|one| one.kind == "resource")
        .collect()
}

/// The model with the members of `edit` set at `pointer` in `bar_drink`.
fn edited(model: &Provider, pointer: &str, edit: &str) -> Provider {
    let mut model = json!(model);
    let target = model["resources"]["bar_drink"]
        .pointer_mut(pointer)
        .and_then(Json::as_object_mut);
    let edit: serde_json::Map<_, _> = serde_yaml::from_str(&format!("{{{edit}}}")).expect(edit);
    target.expect(pointer).extend(edit);
    let mut model: Provider = serde_json::from_value(model).expect("a model");
    model.link().expect("known names");
    model
}

#[test]
fn request_changes_are_reported_and_classified_without_their_constants() {
    const READ: &str = "/operations/read";
    const UPDATE: &str = "/operations/update";
    const ATTRIBUTE: &str = "/attributes/name";
    let old = drinks(None, NAME, "");
    for (at, edit, breaking, words) in [
        (UPDATE, "method: POST", true, "from `PUT` to `POST`"),
        (UPDATE, "body: changed", true, "from `full` to `changed`"),
        (
            UPDATE,
            r#"body: {fixed: '["hunter2","{name}"]'}"#,
            true,
            "update.body",
        ),
        (UPDATE, "query: {k: {constant: hunter2}}", true, "query.k"),
        (
            UPDATE,
            "headers: {K: {constant: hunter2}}",
            true,
            "headers.K",
        ),
        (UPDATE, "path: '/v2/{id}'", false, "to `/v2/{id}`"),
        (UPDATE, "wraps: drink", false, "set to `drink`"),
        (
            UPDATE,
            "if_match: known",
            false,
            "`update.etag` set to `auto`",
        ),
        (READ, "path: '/v2/{id}'", true, "read.path"),
        (READ, "path_parameters: {id: name}", true, "/drinks/{name}"),
        (
            READ,
            "gone: [{status: 403}]",
            true,
            "`read.gone` set to `[403]`",
        ),
        (READ, "paging: {pages: link_header}", false, "link_header"),
        ("", "soft_delete: {field: /name}", true, "soft_delete"),
        ("", "on_conflict: adopt", true, "adopt"),
        ("", "waiting: {lock: all}", false, "`lock`"),
        ("", "owns_listed: [name]", false, "attributes.name.own"),
        (ATTRIBUTE, "sent_at: /a/b", false, "`/a/b`"),
        (ATTRIBUTE, "clear: always_null", true, "always_null"),
        (
            ATTRIBUTE,
            "clear: empty",
            false,
            "now has `clear` set to `send_empty`",
        ),
        (ATTRIBUTE, "equality: case_insensitive", false, "`equal`"),
        (ATTRIBUTE, "kind: {scalar: any}", false, "`type`"),
        (
            "/attributes",
            "k: {wire: k, kind: string, presence: constant, default: {string: hunter2}}",
            true,
            "attributes.k.const",
        ),
    ] {
        let new = edited(&old, at, edit);
        let changes = of_resource(&old, &new);
        let [change] = &changes[..] else {
            panic!("{edit}: {changes:?}")
        };
        assert_eq!(
            (change.rule, change.breaking),
            (Rule::Request, breaking),
            "{edit}"
        );
        assert!(
            change.what.contains(words) && !change.what.contains("hunter2"),
            "{change:?}"
        );
        assert_eq!(of_resource(&new, &old).len(), 1, "undoing {edit}");
    }
}

#[test]
fn another_spelling_of_the_same_request_is_no_change() {
    let old = drinks(None, NAME, "lock: 'a/{name}'");
    let edit = "body: full, path: '/drinks/{key}', path_parameters: {key: id}";
    assert_eq!(diff(&old, &edited(&old, "/operations/update", edit)), []);
    let entry = "lock: 'a/{title}', attributes: {id: {rename: key}, name: {rename: title}}";
    let changes = diff(&old, &drinks(Some(&old), NAME, entry));
    assert!(
        changes.iter().all(|one| one.rule != Rule::Request),
        "{changes:?}"
    );
}

#[test]
fn a_put_in_place_of_a_patch_is_breaking() {
    let put = api(&["/drinks"], NAME);
    let old = next(None, &put.replace("\"put\"", "\"patch\""), "");
    let changes = diff(&old, &next(Some(&old), &put, ""));
    assert!(
        changes
            .iter()
            .any(|one| one.breaking && one.what == "changed `update.method` from `PATCH` to `PUT`")
    );
}

#[test]
fn requests_of_all_other_types_are_compared() {
    let path = tests::build::root().join("tests/compatibility/kiosk/model.yaml");
    let old = generator::replay::baseline(&path).expect("a model");
    let mut new = old.clone();
    new.headers
        .insert("X-Client".to_owned(), "hunter2".to_owned());
    new.data_sources
        .get_mut("kiosk_drinks")
        .expect("a list")
        .read
        .paging = None;
    new.actions
        .get_mut("kiosk_drink_stir")
        .expect("an action")
        .call
        .path += "/fast";
    new.ephemeral.get_mut("kiosk_pass").expect("a pass").close = None;
    let changes = diff(&old, &new);
    let found: Vec<_> = changes.iter().map(|one| (one.kind, one.breaking)).collect();
    assert_eq!(
        found,
        [
            ("action", true),
            ("provider", true),
            ("data source", false),
            ("ephemeral resource", false)
        ]
    );
    assert!(!format!("{changes:?}").contains("hunter2"));
}

#[test]
fn an_unset_attribute_that_now_plans_a_change_is_breaking() {
    const DEFAULTED: &str = "optional_computed, default: {string: south}";
    const REPLACING: &str = "optional_computed, default: {string: south}, replaces: true";
    let base = drinks(
        None,
        "cup: {type: object, properties: {lid: {type: string}}}",
        "",
    );
    for at in ["/attributes", "/attributes/cup/kind/object"] {
        let with = |presence: &str| match presence {
            "" => base.clone(),
            _ => edited(
                &base,
                at,
                &format!("zone: {{wire: zone, kind: string, presence: {presence}}}"),
            ),
        };
        for (old, new, expected) in [
            ("", "optional, replaces: true", None),
            ("", "optional", None),
            ("", REPLACING, Some(Rule::Replace)),
            ("", DEFAULTED, Some(Rule::Default)),
            ("", "optional, returned: never", None),
            ("", "optional_computed, replaces: true", None),
            ("", "computed", None),
            ("optional_computed", "optional", Some(Rule::Presence)),
            ("optional_computed", DEFAULTED, Some(Rule::Default)),
            ("computed", DEFAULTED, Some(Rule::Default)),
            ("required", DEFAULTED, None),
            ("optional, returned: never", "optional", Some(Rule::Request)),
            ("optional, equality: json", "optional", Some(Rule::Request)),
        ] {
            let changes = of_resource(&with(old), &with(new));
            let rules: Vec<_> = changes
                .iter()
                .filter(|one| one.breaking)
                .map(|one| one.rule)
                .collect();
            assert_eq!(rules, expected.as_slice(), "{at}: {old} to {new}");
        }
    }
}
