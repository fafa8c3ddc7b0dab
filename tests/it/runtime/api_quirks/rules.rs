//! Every key of an attribute's entry also works in `rules`, and none is skipped silently.

use super::widgets::{document, model, outline, widget};
use generator::model::{Equality, Kind};
use serde_json::{Value as Json, json};

fn fields() -> Json {
    json!({"id": "string", "pin": "string", "hosts": ["string"], "box": {"size": "integer"},
        "parts": [{"name!": "string", "serial": {"=": {"type": "string", "readOnly": true}}}]})
}

#[test]
fn rules_move_and_add_attributes() {
    let rules = "rules:
      - {match: '*:size', from: box.size}
      - {match: '*:force', extra: true, type: bool}";
    let resource = widget(fields(), fields(), rules);
    assert_eq!(
        outline(&resource),
        "force? hosts id parts pin size</box/size"
    );
    assert_eq!(resource.attributes["force"].kind, Kind::Boolean);
}

#[test]
fn a_set_of_completed_elements_becomes_an_unordered_list() {
    let resource = widget(fields(), fields(), "rules: [{match: '*:parts', type: set}]");
    assert_eq!(
        resource.attributes["parts"].equality,
        Equality::KeyedBy("name".to_owned())
    );
}

#[test]
fn skipped_keys_are_reported() {
    let rules = "rules: [{match: '*:{pin,hosts}', sensitive: true, equal: float32}]";
    let (provider, messages) = model(&document(&fields(), &fields()), rules);
    assert!(messages.contains("`equal` of the rule"), "{messages}");
    let mut reasons = provider.resources["acme_widget"].reasons.iter();
    assert!(reasons.any(|one| one.because.ends_with("`equal` does not apply to `pin`")));
}

#[test]
fn rules_rename_own_and_version_attributes() {
    let rules = "rules:
      - {match: '*:id', rename: number}
      - {match: '*:**', own: listed}
      - {match: '*:pin', write_only: true, version: pin_version}";
    let resource = widget(fields(), fields(), rules);
    assert_eq!(resource.import, ["number"]);
    assert_eq!(resource.owns_listed, ["hosts", "parts"]);
    assert_eq!(resource.versions["pin"], "pin_version");
}
