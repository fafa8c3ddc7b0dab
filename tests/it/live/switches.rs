//! The live test proves the values that follow-up requests switch, and can delete an object that must be switched first.

use super::shop::{Call, Response, Shop};
use super::updates::vans;
use serde_json::{Value as Json, json};

const MAPPING: &str = "version: 4
resources:
  van:
    then:
      - {call: 'POST /vans/{id}/drive', sets: {motion: driving}}
      - {call: 'POST /vans/{id}/park', sets: {motion: parked}}
      - {call: 'POST /vans/{id}/park', sets: {motion: parked}, when: before_delete}
      - {call: 'PUT /vans/{id}/sign/{label}', sets: {label: '{label}'}}
      - {call: 'DELETE /vans/{id}/sign', sets: {label: null}}
";

fn respond(call: &mut Call) -> Response {
    let refusal = (400, json!({"message": "not now"}));
    let segments = Vec::from_iter(call.path.split('/'));
    let van = call
        .objects
        .get_mut(&segments[..segments.len().min(3)].join("/"));
    let (van, name, value) = match (van, segments.get(3..).unwrap_or_default()) {
        (Some(van), ["drive"]) => (van, "motion", json!("driving")),
        (Some(van), ["park"]) => (van, "motion", json!("parked")),
        (Some(van), ["sign"]) => (van, "label", Json::Null),
        (Some(van), ["sign", label]) => (van, "label", json!(label.replace("%20", " "))),
        (Some(van), _) if call.method == "DELETE" && van["motion"] != "parked" => return refusal,
        _ => {
            if call.method == "POST" {
                call.body["motion"] = json!("driving");
            }
            return call.usual();
        }
    };
    if van[name] == value {
        return refusal;
    }
    van[name] = value;
    (204, Json::Null)
}

fn garage() -> Shop {
    let properties = "motion: {type: string, readOnly: true, enum: [towed, driving, parked]}, \
        label: {type: string, readOnly: true, nullable: true}";
    let shop = vans(properties, &[], respond);
    shop.project.write("mapping.yaml", MAPPING);
    shop.project.edit_document(|document| {
        for (method, end) in [("post", "drive"), ("post", "park"), ("put", "sign/{label}"), ("delete", "sign")] {
            let path = format!("/vans/{{id}}/{end}");
            let parameter = |name| json!({"name": name, "in": "path", "required": true, "schema": {"type": "string"}});
            let parameters = Json::from_iter(path.split(['{', '}']).skip(1).step_by(2).map(parameter));
            document["paths"][&path][method] = json!({"parameters": parameters, "responses": {"204": {"description": ""}}});
        }
    });
    shop
}

#[test]
fn switched_values_are_proven_and_nothing_is_left() {
    let shop = garage();
    let report = shop.project.overridden("van", "rules: []", 0);
    let arguments = &report["resources"]["shop_van"]["arguments"];
    for step in ["create", "update", "drift", "import"] {
        assert_eq!(
            [&arguments["motion"][step], &arguments["label"][step]],
            ["proven"; 2],
            "{step}: {report}"
        );
    }
    assert_eq!(arguments["label"]["remove"], "proven", "{report}");
    assert_eq!(report["leftovers"], json!([]), "{report}");
}
