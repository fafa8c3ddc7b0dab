//! The model's references: what is inferred, what `reference` states, and that the line changes nothing else.

use super::*;
use generator::model::ReferenceEvidence;

const CALLS: &str = "crud /shelves name!,slug Shelf=id,name,slug
    crud /shelves/{shelf_id}/boxes name! Box=id,name
    crud /specs name! Spec=id,name
    crud /widgets name!,shelf_id,shelf,place,places[],spec@Spec Widget=id,name,shelf_id,shelf,place,places[],spec@Spec";

fn model(mapping: &str) -> Provider {
    regenerated(None, &document(CALLS), mapping)
}

fn with_entries(entries: &str) -> Provider {
    model(&mapping(7, &format!("attributes: {{{entries}}}")))
}

/// `acme_shelf.id` for the attribute of a widget; empty unless a page may name it.
fn target(model: &Provider, address: &str) -> String {
    let reference = model.reference("acme_widget", address);
    let spelled = reference.map(|found| format!("{}.{}", found.resource, found.attribute));
    spelled.unwrap_or_default()
}

#[test]
fn names_and_paths_give_references_also_without_pages() {
    for mapping in ["version: 7", "version: 7\ngenerate: {docs: false}"] {
        let model = model(mapping);
        assert_eq!(target(&model, "shelf_id"), "acme_shelf.id");
        assert_eq!(target(&model, "place"), "");
        assert!(model.references["acme_widget"]["shelf"].tentative);
        assert_eq!(target(&model, "shelf"), "");
        let parent = &model.references["acme_box"]["shelf_id"];
        assert_eq!(parent.target(), ("acme_shelf", "id"));
        assert_eq!(parent.evidence, ReferenceEvidence::Path);
    }
}

#[test]
fn only_a_number_that_is_no_count_is_published_by_its_bare_name() {
    for (schema, expected) in [
        (
            json!({"type": "integer", "description": "Restricts the offer."}),
            "acme_shelf.id",
        ),
        (json!({"type": "integer", "maximum": 9}), ""),
    ] {
        let mut document = document(
            "crud /shelves name! Shelf=id,name\ncrud /widgets Widget=id,shelf Widget=id,shelf",
        );
        let schemas = &mut document["components"]["schemas"];
        schemas["Shelf"]["properties"]["id"] = json!({"type": "integer", "readOnly": true});
        schemas["Widget"]["properties"]["shelf"] = schema;
        let model = regenerated(None, &document, "version: 7");
        assert_eq!(target(&model, "shelf"), expected);
    }
}

#[test]
fn a_shared_path_parameter_is_only_a_guess() {
    let calls = "post /racks name! Rack=id,name
        get /racks/{place_id} - Rack=id,name
        delete /racks/{place_id} - -
        crud /widgets place_id! Widget=id,place_id";
    let model = regenerated(None, &document(calls), "version: 7");
    let guess = &model.references["acme_widget"]["place_id"];
    assert_eq!(
        (guess.resource.as_str(), guess.tentative),
        ("acme_rack", true)
    );
}

#[test]
fn an_entry_states_or_denies_a_target() {
    let model = with_entries(
        "place: {reference: shelf.slug, rename: home}, places: {reference: acme_shelf}, shelf_id: {reference: false}",
    );
    assert_eq!(target(&model, "home"), "acme_shelf.slug");
    assert_eq!(target(&model, "places"), "acme_shelf.id");
    assert_eq!(model.possible_reference("acme_widget", "shelf_id"), None);
}

#[test]
fn an_entry_takes_precedence_over_rules_and_a_later_rule_over_an_earlier_one() {
    let rules = "rules:
  - {match: 'widget:{place,places,shelf}', reference: spec}
  - {match: '*:place*', where: {type: array}, reference: shelf}";
    let model = model(&(mapping(7, "attributes: {shelf: {reference: shelf.name}}") + rules));
    assert_eq!(target(&model, "place"), "acme_spec.id");
    assert_eq!(target(&model, "places"), "acme_shelf.id");
    assert_eq!(target(&model, "shelf"), "acme_shelf.name");
}

#[test]
fn a_stated_parent_stays_a_parent() {
    let model = model("rules: [{match: 'box:shelf_id', reference: shelf.slug}]");
    let parent = &model.references["acme_box"]["shelf_id"];
    assert_eq!(parent.target(), ("acme_shelf", "slug"));
    assert_eq!(parent.evidence, ReferenceEvidence::Path);
}

#[test]
fn the_line_changes_no_attribute_and_no_lock_keeps_it() {
    let without = mapping(7, "at: /widgets");
    let (plain, stated) = (model(&without), with_entries("place: {reference: shelf}"));
    let [before, after] = [&plain, &stated].map(|model| &model.resources["acme_widget"].attributes);
    assert_eq!(before, after);
    let later = regenerated(Some(&stated), &document(CALLS), &without);
    assert_eq!(later.references, plain.references);
}

#[test]
fn a_wrong_line_is_an_error() {
    for (entry, expected) in [
        (
            "place: {reference: shelve}",
            "the provider has no resource `shelve`",
        ),
        (
            "place: {reference: shelf.code}",
            "`shelf` has no string or number `code`",
        ),
        (
            "plase: {reference: shelf}",
            "`widget` has no attribute `plase`",
        ),
        (
            "place: {reference: shelf, type: bool}",
            "it cannot hold a key",
        ),
        ("place: {reference: true}", "`shelf.slug`, or `false`"),
    ] {
        let mapping = mapping(7, &format!("attributes: {{{entry}}}"));
        let (model, messages) = lowered(&document(CALLS), &mapping);
        assert!(model.is_none(), "{entry}");
        assert!(
            format!("{messages:?}").contains(expected),
            "{entry}: {messages:#?}"
        );
    }
}

#[test]
fn a_key_is_found_by_its_property_and_by_its_read() {
    let calls = "post /CreateKey name! Key=accessKeyId,name
        get /GetKey?id! - Key=accessKeyId,name
        post /DeleteKey?id! - -
        post /CreateShelf name! Shelf=id,name
        get /GetShelf?id! - Shelf=id,name
        post /DeleteShelf?id! - -
        post /Allow accessKeyId!,level! -
        post /Deny accessKeyId!,level! -";
    let mut document = document(calls);
    let text = json!({"type": "string"});
    document["components"]["schemas"]["Shelf"]["properties"]["grants"] = json!({"type": "array",
        "items": {"type": "object", "properties": {"accessKeyId": text, "level": text}}});
    let mapping = "version: 7
generate: {resources: listed, data_sources: none}
resources:
  key:
    create: POST /CreateKey
    read: {call: GET /GetKey, query: {id: '{id}'}}
    delete: {call: POST /DeleteKey, query: {id: '{id}'}}
    attributes: {access_key_id: {rename: id}}
  shelf:
    create: POST /CreateShelf
    read: {call: GET /GetShelf, query: {id: '{id}'}}
    delete: {call: POST /DeleteShelf, query: {id: '{id}'}}
  widget:
    create: POST /Allow
    read: {list: GET /GetShelf, unwrap: grants, where: {accessKeyId: access_key_id}}
    delete: {call: POST /Deny, body: full}
    parameters: [id]
    attributes: {id: {required: true}}";
    let model = regenerated(None, &document, mapping);
    assert_eq!(target(&model, "access_key_id"), "acme_key.id");
    assert_eq!(target(&model, "id"), "acme_shelf.id");
}

#[test]
fn a_scope_of_several_types_is_a_target_at_any_depth() {
    let calls = "post /realms realm! Realm=realm
        get /realms/{realm} - Realm=realm
        delete /realms/{realm} - -
        crud /realms/{realm}/boxes name! Box=id,name
        crud /realms/{realm}/racks name! Rack=id,name
        crud /widgets name!,route@Route Widget=id,name,route@Route";
    let mut document = document(calls);
    document["components"]["schemas"]["Route"] = json!({"type": "object",
        "properties": {"realm": {"type": "string"}, "weight": {"type": "integer"}}});
    let model = regenerated(None, &document, "version: 7");
    assert_eq!(target(&model, "route.realm"), "acme_realm.realm");
}
