//! A list whose objects have requests of their own is proven, and only the elements of the run's objects are written.

use super::shop::{Call, Response, Shop};
use super::updates::vans;
use serde_json::{Value as Json, json};

const MAPPING: &str = "version: 5
resources:
  van:
    members:
      seats: {key: code, add: 'POST /vans/{id}/seats', update: 'PATCH /seats/{id}', remove: 'DELETE /seats/{id}'}
";

fn seats(van: &mut Json) -> &mut Vec<Json> {
    if !van["seats"].is_array() {
        van["seats"] = json!([]);
    }
    van["seats"].as_array_mut().expect("a list")
}

/// Numbers the seats from 501.
fn server() -> impl FnMut(&mut Call) -> Response {
    let mut last = 500;
    move |call| {
        if let Some(van) = call.path.strip_suffix("/seats") {
            let mut seat = call.body.clone();
            last += 1;
            seat["id"] = json!(last);
            seats(call.objects.get_mut(van).expect("a van")).push(seat.clone());
            return (201, seat);
        }
        let Some(id) = call.path.strip_prefix("/seats/") else {
            return call.usual();
        };
        let id: u64 = id.parse().expect("a number");
        let vans = call
            .objects
            .iter_mut()
            .filter(|(path, _)| path.starts_with("/vans/"));
        for all in vans.map(|(_, van)| seats(van)) {
            match all.iter().position(|seat| seat["id"] == id) {
                Some(index) if call.method == "DELETE" => drop(all.remove(index)),
                Some(index) => all[index]["width"] = call.body["width"].clone(),
                None => continue,
            }
            return (204, Json::Null);
        }
        (404, json!({"message": "not found"}))
    }
}

fn shop(mapping: &str) -> Shop {
    let seat = "{type: object, properties: {id: {type: integer}, code: {type: string}, width: {type: integer}}}";
    let shop = vans(
        &format!("seats: {{type: array, readOnly: true, items: {seat}}}"),
        &[],
        server(),
    );
    shop.project.write("mapping.yaml", mapping);
    shop.project.edit_document(|document| {
        let write = |schema: Json| {
            let body = json!({"content": {"application/json": {"schema": schema}}});
            json!({"requestBody": body, "responses": {"204": {"description": "Done."}}})
        };
        let (id, width) = (document["paths"]["/vans/{id}"]["parameters"].clone(), json!({"type": "integer"}));
        let new = json!({"type": "object", "required": ["code", "width"], "properties": {"code": {"type": "string"}, "width": width}});
        let change = json!({"type": "object", "properties": {"width": width}});
        let delete = json!({"responses": {"204": {"description": "Deleted."}}});
        document["paths"]["/vans/{id}/seats"] = json!({"parameters": id, "post": write(new)});
        document["paths"]["/seats/{id}"] = json!({"parameters": id, "patch": write(change), "delete": delete});
    });
    shop
}

#[test]
fn a_url_that_may_be_another_elements_is_not_written() {
    let by_width = |method| {
        format!("{{call: '{method} /seats/{{seats.width}}', query: {{seat: '{{seats.code}}'}}}}")
    };
    let mistaken = MAPPING.replace("'PATCH /seats/{id}'", &by_width("PATCH"));
    let shop = shop(&mistaken.replace("'DELETE /seats/{id}'", &by_width("DELETE")));
    shop.project
        .command("van --yes")
        .output()
        .expect("gen runs");
    let writes = shop.writes();
    assert!(
        writes.iter().any(|line| line.ends_with("/seats")),
        "{writes:#?}"
    );
    assert!(
        !writes.iter().any(|line| line.contains(" /seats/")),
        "{writes:#?}"
    );
    shop.assert_untouched();
}
