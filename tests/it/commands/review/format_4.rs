//! A model of format 4 has in its reasons what later ones have in fields. It gives the same provider, and records store
//! for both what the release of that format stored.

use gen_review::Behaviour;
use generator::model::Provider;
use generator::source::from_yaml;
use serde_json::{Value as Json, json};

const FORMAT_4: &str = r#"
format_version: 4
resources:
  acme_lamp:
    import: []
    attributes:
      colour:
        wire: colour
        kind: string
        presence: optional_computed
        reasons:
          - {rule: identity.key, because: any}
          - {rule: returned.maybe, because: any}
          - {rule: sent.back, because: any}
          - {rule: plan.survives_renames, because: any}
          - {rule: removal.keeps_imported, because: any}
          - {rule: removal.follow_up, because: any}
          - {rule: provider.optional_parameter, because: any}
          - {rule: equality.similar, because: any}
          - {rule: sent.kept_by_mask, because: any}
          - {rule: mapping.read_as, because: lowercase}
          - {rule: mapping.sent_as, because: '[["red",1]]'}
          - {rule: mapping.expression, because: 'to: {a: .}'}
      tags: {wire: tags, kind: {set: string}, presence: optional}
    operations:
      create: {method: PUT, path: /lamp}
      then:
        - {when: either, call: {method: GET, path: /lamp/tags, always: [tags]}}
        - {when: either, call: {method: PUT, path: '/lamp/tags/{tag}', path_parameters: {tag: tags.added}}}
        - {when: update, call: {method: POST, path: /lamp/redden}}
        - {when: before_delete, call: {method: POST, path: /lamp/off}}
    reasons:
      - {rule: mapping.sets, because: '{"then":2,"sets":{"colour":{"to":"red"}},"requires":{"colour":["null"]}}'}
      - {rule: writes.exact, because: any}
      - {rule: update.keeps_omitted, because: any}
      - {rule: update.max_properties, because: '3'}
      - {rule: update.read_only, because: 'updates do not send back the read-only `/_links`, `/href`'}
      - {rule: refresh.mapping, because: any}
      - {rule: wait.poll, because: '{"path":"/tasks/{id}"}'}
      - {rule: mapping.expression, because: 'then.2.from: .a'}
"#;

const FORMAT_5: &str = r#"
format_version: 5
resources:
  acme_lamp:
    import: []
    attributes:
      colour:
        wire: colour
        kind: string
        presence: optional_computed
        conversions: {read_as: lowercase, sent_as: '[["red",1]]', to: '{a: .}'}
        handling:
          identifies: true
          maybe_returned: true
          sent_back: true
          survives_renames: true
          keeps_imported: true
          reset_by_follow_up: true
          optional_default: true
          strictness: similar
          kept_by: mask
      tags: {wire: tags, kind: {set: string}, presence: optional}
    operations:
      create: {method: PUT, path: /lamp}
      then:
        - {when: either, role: {read: [tags]}, call: {method: GET, path: /lamp/tags}}
        - when: either
          role: member
          call: {method: PUT, path: '/lamp/tags/{tag}', path_parameters: {tag: tags.added}}
        - when: update
          role: {switch: {sets: {colour: {to: red}}, requires: {colour: ['null']}}}
          call: {method: POST, path: /lamp/redden}
        - {when: before_delete, call: {method: POST, path: /lamp/off}}
    polls: [{path: '/tasks/{id}'}]
    writes: {exact: true, keeps_omitted: true, max_properties: 3, read_only: [/_links, /href]}
    refreshes_from_list: true
    jq: {then.2.from: .a}
"#;

fn model(text: &str) -> Provider {
    let block = "name: acme\nregistry: acme/acme\nversion: 1.0.0\ntitle: Acme\n\
        endpoint: {default: '', environment: ACME_ENDPOINT}\n";
    from_yaml(&format!("{text}{block}")).expect("a model")
}

#[test]
fn reasons_become_fields() {
    let [migrated, written] = [FORMAT_4, FORMAT_5].map(|text| {
        let mut lamp = model(text)
            .resources
            .remove("acme_lamp")
            .expect("a resource");
        lamp.reasons.clear();
        for attribute in lamp.attributes.values_mut() {
            attribute.reasons.clear();
        }
        lamp
    });
    assert_eq!(migrated, written);
}

#[test]
fn writes_are_inexact_only_where_an_earlier_format_made_them_so() {
    let is_exact = |text: &str| model(text).resources["acme_lamp"].writes.is_exact();
    let unmarked = FORMAT_5.replace("exact: true, ", "");
    assert!(is_exact(FORMAT_4) && is_exact(FORMAT_5));
    assert!(!is_exact(&unmarked));
    assert!(is_exact(&unmarked.replace("before_delete", "create")));
    assert!(is_exact(&unmarked.replace("version: 5", "version: 6")));
}

#[test]
fn records_keep_their_names_and_values() {
    for text in [FORMAT_4, FORMAT_5] {
        let model = model(text);
        let sheets = Behaviour::new(&model).of_all_sheets();
        let expected: Json = from_yaml(RECORDED).expect("YAML");
        assert_eq!(json!(sheets["lamp"]), expected, "{}", json!(sheets["lamp"]));
    }
}

const RECORDED: &str = r#"
attribute colour:
  presence: optional_computed
  identity.key: true
  returned.maybe: true
  sent.back: true
  plan.survives_renames: true
  removal.keeps_imported: true
  provider.optional_parameter: true
  equality.similar: true
  sent.kept_by_mask: true
  mapping.read_as: lowercase
  mapping.sent_as: '[["red",1]]'
  jq.to: '{ a : . }'
attribute tags: {kind: set(string)}
create: {method: PUT, path: /lamp, body: full}
then:
  0.when: either
  0.call.method: GET
  0.call.path: /lamp/tags
  0.call.body: none
  0.call.always: [tags]
  1.when: either
  1.call.method: PUT
  1.call.path: /lamp/tags/{tags.added}
  1.call.body: full
  2.when: update
  2.call.method: POST
  2.call.path: /lamp/redden
  2.call.body: full
  3.when: before_delete
  3.call.method: POST
  3.call.path: /lamp/off
  3.call.body: full
settings:
  on_destroy: delete
  schema_version: 0
  mapping.sets.then: 2
  mapping.sets.sets.colour.to: red
  mapping.sets.requires.colour: ['null']
  writes.exact: true
  update.keeps_omitted: true
  update.max_properties: '3'
  update.read_only: updates do not send back the read-only `/_links`, `/href`
  refresh.mapping: true
  wait.poll.path: /tasks/{id}
  jq.then.2.from: .a
"#;
