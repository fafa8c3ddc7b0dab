//! Mappings with expressions as people write them, on servers that do nothing wrong: each everyday step applies in silence.

use super::WIDGET;
use super::api::{Api, Store, api, document};
use super::hidden_parts::map_of;
use serde_json::{Value as Json, json};

struct Example {
    properties: Json,
    keys: &'static str,
    /// What the server does to a widget in each write.
    stores: fn(&mut Json),
    /// Each value of the argument `it`, with what the server then has.
    steps: Vec<[Json; 2]>,
    /// The property that has it.
    stored_as: &'static str,
}

impl Example {
    async fn start(&self, method: &str, body: &str) -> Api {
        let mut properties = self.properties.clone();
        properties["updated_at"] = json!({"type": "string", "readOnly": true});
        let mut mapping: Json = serde_yaml::from_str(self.keys).unwrap();
        if !body.is_empty() {
            mapping["update"]["body"] = json!(body);
        }
        let mapping = json!({"version": 7, "resources": {"widget": mapping}});
        let stores = self.stores;
        let respond = move |store: &mut Store, line: &str, body: &Json| {
            store.count += usize::from(!body.is_null());
            let stamp = format!("2020-01-01T00:00:{:02}Z", store.count);
            store.editing(line, body, |widget| {
                stores(widget);
                widget["updated_at"] = json!(stamp);
            })
        };
        api(&document(method, properties), &mapping.to_string(), respond).await
    }

    /// Creates the widget, and renames it before and with each further value. Then imports and destroys it.
    async fn applies_in_silence(&self) {
        for (method, body) in [("patch", ""), ("put", ""), ("put", "echo")] {
            let mut api = self.start(method, body).await;
            for [value, stored] in &self.steps {
                for name in ["a", "b"] {
                    println!("{method} {body}: {name}, {value}");
                    api.converges(&json!({"name": name, "it": value})).await;
                    assert_eq!(api.first()[self.stored_as], *stored);
                }
            }
            let [value, stored] = self.steps.last().unwrap();
            api.import("w1").await;
            api.converges(&json!({"name": "c", "it": value})).await;
            assert_eq!(api.first()[self.stored_as], *stored);
            api.core.destroy(WIDGET).await.unwrap();
        }
    }
}

fn list_of(items: Json) -> Json {
    json!({"type": "array", "items": items})
}

fn sorted_union(lists: &[&Json]) -> Json {
    let elements = lists.iter().filter_map(|list| list.as_array()).flatten();
    let mut elements: Vec<Json> = elements.cloned().collect();
    elements.sort_by_key(Json::to_string);
    elements.dedup();
    json!(elements)
}

#[tokio::test]
async fn a_resource_keeps_the_users_spelling_of_a_list_that_the_server_completes() {
    let example = Example {
        properties: json!({"it": list_of(json!({"type": "string"}))}),
        keys: r#"from: {jq: '($plan // $prior).it as $own | if $own != null and ($own + ["m"] | unique) == .it then .it = $own else . end'}"#,
        stores: |widget| widget["it"] = sorted_union(&[&widget["it"], &json!(["m"])]),
        steps: vec![
            [json!(["a", "m"]), json!(["a", "m"])],
            [json!(["a"]), json!(["a", "m"])],
            [json!(["z", "b"]), json!(["b", "m", "z"])],
        ],
        stored_as: "it",
    };
    example.applies_in_silence().await;
}

#[tokio::test]
async fn grants_are_written_to_one_property_and_read_from_another() {
    let ids = json!({"type": "array", "uniqueItems": true, "items": {"type": "integer"}});
    let grants = |flag: &str| json!({"type": "object", flag: true, "properties": {"readers": ids, "writers": ids}});
    let both = |readers: &[u8], writers: &[u8]| json!({"readers": readers, "writers": writers});
    let example = Example {
        properties: json!({"set_access": grants("writeOnly"), "access": grants("readOnly")}),
        keys: r#"
            from:
              jq: |
                def grants: {readers: ((.readers // []) + (.writers // []) | unique), writers: (.writers // [] | unique)};
                (.access | grants) as $server
                | .access = ([(($plan, $prior) | values | .it), null | select(grants == $server)] | if . != [] then .[0] else $server end)
            attributes:
              set_access:
                {rename: it, optional: true, computed: false, read: always, from: access,
                 to: {jq: '{readers: (.readers // []), writers: (.writers // [])}'}}
        "#,
        stores: |widget| {
            if let Some(sent) = widget.as_object_mut().unwrap().remove("set_access") {
                let readers = sorted_union(&[&sent["readers"], &sent["writers"]]);
                widget["access"] = json!({"readers": readers, "writers": sent["writers"]});
            }
        },
        steps: vec![
            [both(&[1, 2], &[2]), both(&[1, 2], &[2])],
            [both(&[1], &[2]), both(&[1, 2], &[2])],
            [both(&[1], &[3]), both(&[1, 3], &[3])],
            [both(&[1], &[]), both(&[1], &[])],
        ],
        stored_as: "access",
    };
    example.applies_in_silence().await;
}

#[tokio::test]
async fn pairs_get_new_ids_in_each_write() {
    for keys in [
        "attributes: {it: {to: {jq: 'to_entries | map({name: .key, value})'}, from: {jq: from_entries}}}",
        "{to: {jq: '.it |= (to_entries | map({name: .key, value}))'}, from: {jq: '.it |= from_entries'}}",
    ] {
        let pair =
            |name: &str, value: &str, id: u8| json!({"name": name, "value": value, "id": id});
        let example = Example {
            properties: json!({"it": map_of("string")}),
            keys,
            stores: |widget| {
                let pairs = widget["it"].as_array_mut().unwrap();
                for (id, pair) in (10 * pairs.len()..).zip(pairs) {
                    pair["id"] = json!(id);
                }
            },
            steps: vec![
                [json!({"b": "1"}), json!([pair("b", "1", 10)])],
                [
                    json!({"a": "1", "b": "2"}),
                    json!([pair("b", "2", 20), pair("a", "1", 21)]),
                ],
                [json!({"c": "2"}), json!([pair("c", "2", 10)])],
            ],
            stored_as: "it",
        };
        example.applies_in_silence().await;
    }
}

#[tokio::test]
async fn requests_take_the_ids_of_the_objects_that_responses_embed() {
    for keys in [
        "attributes: {it: {from: {jq: 'map(.id)'}}}",
        "from: {jq: '.it |= map(.id)'}",
    ] {
        let tag = |id: u8| json!({"id": id, "colour": "red"});
        let example = Example {
            properties: json!({"it": list_of(json!({"type": "integer"}))}),
            keys,
            stores: |widget| {
                for tag in widget["it"].as_array_mut().unwrap() {
                    if tag.is_number() {
                        *tag = json!({"id": tag, "colour": "red"});
                    }
                }
            },
            steps: vec![
                [json!([1]), json!([tag(1)])],
                [json!([2, 3]), json!([tag(2), tag(3)])],
                [json!([3]), json!([tag(3)])],
            ],
            stored_as: "it",
        };
        example.applies_in_silence().await;
    }
}

#[tokio::test]
async fn the_server_lays_out_a_joined_list_in_its_own_way() {
    let example = Example {
        properties: json!({"it": {"type": "string"}}),
        keys: r#"attributes: {it: {type: set(string), to: {jq: 'join(",")'}, from: {jq: 'split(",") | map(ltrimstr(" "))'}}}"#,
        stores: |widget| {
            let text = widget["it"].as_str().unwrap();
            widget["it"] = json!(text.replace(", ", ",").replace(',', ", "));
        },
        steps: vec![
            [json!(["a", "b"]), json!("a, b")],
            [json!(["a", "c"]), json!("a, c")],
            [json!(["d"]), json!("d")],
        ],
        stored_as: "it",
    };
    example.applies_in_silence().await;
}

#[tokio::test]
async fn an_attribute_copies_the_elements_of_the_server_from_current() {
    let example = Example {
        properties: json!({"it": list_of(json!({"type": "string"}))}),
        keys: r#"attributes: {it: {to: {jq: '. + ($current.it // [] | map(select(startswith("_"))))'},
            from: {jq: 'map(select(startswith("_") | not))'}}}"#,
        stores: |widget| widget["it"] = sorted_union(&[&widget["it"], &json!(["_own"])]),
        steps: vec![
            [json!(["a"]), json!(["_own", "a"])],
            [json!(["b", "c"]), json!(["_own", "b", "c"])],
        ],
        stored_as: "it",
    };
    example.applies_in_silence().await;
}

#[tokio::test]
async fn a_size_keeps_its_unit_beside_a_revision_from_current() {
    let example = Example {
        properties: json!({"it": {"type": "integer"}}),
        keys: r#"
            update: {to: {jq: '.seen = $current.updated_at'}}
            attributes:
              it:
                type: string
                to: {jq: '(.[:-1] | tonumber) * {M: 1, G: 1024}[.[-1:]]'}
                from: {jq: '. as $size | first((($plan, $prior).it | values
                    | select((.[:-1] | tonumber) * {M: 1, G: 1024}[.[-1:]] == $size)), "\($size)M")'}
        "#,
        stores: |_| {},
        steps: vec![
            [json!("1G"), json!(1024)],
            [json!("1024M"), json!(1024)],
            [json!("2G"), json!(2048)],
        ],
        stored_as: "it",
    };
    example.applies_in_silence().await;
}
