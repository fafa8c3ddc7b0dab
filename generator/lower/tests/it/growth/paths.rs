//! The rule that fills path parameters: the mapping's placeholder, then a locked request that works, then inference.

use super::model;
use crate::model::{Operation, Provider};
use serde_json::{Value, json};

/// Boats below piers, with one further `call`.
fn document(call: &str) -> String {
    let string = json!({"type": "string"});
    let assigned = json!({"type": "string", "readOnly": true});
    let properties = json!({"id": assigned, "name": string, "serial": assigned});
    let content = |schema: Value| json!({"description": "A boat", "content": {"application/json": {"schema": schema}}});
    let boat = content(json!({"type": "object", "properties": properties}));
    let with_id = content(json!({"type": "object", "properties": {"id": string, "name": string}}));
    let boats =
        content(json!({"type": "array", "items": boat["content"]["application/json"]["schema"]}));
    let mut paths = json!({
        "/piers/{pier}/boats": {"post": {"requestBody": boat, "responses": {"200": boat}}},
        "/piers/{pier}/boats/{boatId}": {
            "get": {"responses": {"200": boat}},
            "put": {"requestBody": boat, "responses": {"200": boat}},
        },
    });
    let (method, path) = call.split_once(' ').expect("a call");
    paths[path][method.to_lowercase()] = match method {
        "PUT" => json!({"requestBody": with_id, "responses": {"200": boat}}),
        "GET" => json!({"responses": {"200": boats}}),
        _ => json!({"responses": {"204": {"description": "Done"}}}),
    };
    for (path, item) in paths.as_object_mut().expect("paths") {
        let names = path
            .split('{')
            .filter_map(|rest| Some(rest.split_once('}')?.0));
        let declare =
            |name| json!({"name": name, "in": "path", "required": true, "schema": string});
        item["parameters"] = names.map(declare).collect();
    }
    json!({"openapi": "3.0.3", "info": {"title": "Marina", "version": "1"}, "paths": paths})
        .to_string()
}

/// The request under one `key` of the boat's entry.
#[derive(Clone, Copy)]
struct Request {
    key: &'static str,
    documented: &'static str,
}

impl Request {
    fn new(key: &'static str, documented: &'static str) -> Self {
        Self { key, documented }
    }

    /// The provider for a mapping that has `placeholder` in place of the path's only parameter.
    fn lowered(
        self,
        placeholder: Option<&str>,
        lock: Option<&Provider>,
    ) -> Result<Provider, String> {
        let (before, rest) = self.documented.split_once('{').expect("a parameter");
        let (parameter, after) = rest.split_once('}').expect("a parameter");
        let call = format!("{before}{{{}}}{after}", placeholder.unwrap_or(parameter));
        let mut entry = json!({"at": "/piers/{pier}/boats"});
        entry[self.key] = match self.key {
            "then" => json!([{"when": "update", "call": call}]),
            _ => json!(call),
        };
        let mapping = json!({ "resources": {"boat": entry}});
        model(&document(self.documented), &mapping.to_string(), lock)
    }

    fn call(self, provider: &Provider) -> &Operation {
        let operations = &provider.resources["acme_boat"].operations;
        let call = match self.key {
            "then" => operations.then.first().map(|request| &request.call),
            "update" => operations.update.as_ref(),
            "list" => operations.list.as_ref(),
            _ => operations.delete.as_ref(),
        };
        call.expect(self.key)
    }

    fn attribute(
        self,
        placeholder: Option<&str>,
        lock: Option<&Provider>,
    ) -> Result<String, String> {
        let provider = self.lowered(placeholder, lock)?;
        Ok(self
            .call(&provider)
            .path_parameters
            .values()
            .cloned()
            .collect())
    }

    /// A lock whose request has `attribute`, although its mapping had the document's path.
    fn lock(self, attribute: &str) -> Provider {
        let mut lock = self.lowered(Some(attribute), None).expect("a lock");
        let Ok(unwritten) = self.lowered(None, None) else {
            return lock;
        };
        let boat = lock.resources.get_mut("acme_boat").expect("a boat");
        boat.reasons
            .clone_from(&unwritten.resources["acme_boat"].reasons);
        lock
    }
}

#[test]
fn a_locked_request_that_may_work_stays() {
    let requests = [
        Request::new("then", "POST /boats/{location}/publish"),
        Request::new("then", "POST /hulls/{serial}/paint"),
        Request::new("update", "PUT /inventory/{location}"),
        Request::new("update", "PUT /boats/{location}"),
    ];
    for request in requests {
        let once = request
            .lowered(None, Some(&request.lock("pier")))
            .expect(request.documented);
        let twice = request.attribute(None, Some(&once));
        assert_eq!(twice.as_deref(), Ok("pier"), "{}", request.documented);
    }
}

#[test]
fn a_locked_request_whose_parameter_is_named_as_another_key_is_corrected() {
    let requests = [
        Request::new("then", "POST /boats/{id}/launch"),
        Request::new("update", "PUT /boats/{boatKey}"),
        Request::new("delete", "DELETE /boats/{boatId}"),
        Request::new("delete", "DELETE /wrecks/{boatId}"),
        Request::new("delete", "DELETE /wrecks/{id}"),
    ];
    for request in requests {
        let attribute = request.attribute(None, Some(&request.lock("pier")));
        assert_eq!(attribute.as_deref(), Ok("id"), "{}", request.documented);
    }
}

#[test]
fn a_locked_delete_that_may_reach_another_object_stops_until_the_mapping_decides() {
    let requests = [
        Request::new("delete", "POST /wrecks/{key}/scrap"),
        Request::new("delete", "DELETE /boats/{location}"),
    ];
    for request in requests {
        let lock = request.lock("pier");
        let error = request
            .attribute(None, Some(&lock))
            .expect_err(request.documented);
        assert!(error.contains("may delete another object"), "{error}");
        for attribute in ["id", "pier"] {
            let settled = request
                .lowered(Some(attribute), Some(&lock))
                .expect(attribute);
            let again = request.attribute(Some(attribute), Some(&settled));
            assert_eq!(again.as_deref(), Ok(attribute));
        }
    }
}

/// Boats whose create takes a pier in its query. The read does too, and may require it.
fn with_pier_in_query(is_required_by_read: bool) -> String {
    let mut document: Value =
        serde_json::from_str(&document("DELETE /piers/{pier}/boats/{boatId}")).expect("JSON");
    let nested = document["paths"].take();
    let [mut boats, mut boat] =
        ["", "/{boatId}"].map(|rest| nested[format!("/piers/{{pier}}/boats{rest}")].clone());
    let pier = |is_required| json!([{"name": "pier", "in": "query", "required": is_required, "schema": {"type": "string"}}]);
    boats["parameters"] = pier(true);
    boat["parameters"] = json!([boat["parameters"][1]]);
    boat["get"]["parameters"] = pier(is_required_by_read);
    document["paths"] = json!({"/boats": boats, "/boats/{boatId}": boat});
    document.to_string()
}

#[test]
fn a_locked_delete_by_id_stays_if_the_import_id_ends_with_a_parent() {
    let lock = model(&with_pier_in_query(true), "{}", None).expect("a lock");
    assert_eq!(lock.resources["acme_boat"].import, ["id", "pier"]);
    let later = model(&with_pier_in_query(false), "{}", Some(&lock)).expect("a model");
    let delete = later.resources["acme_boat"].operations.delete.as_ref();
    assert_eq!(delete.expect("a delete").path_parameters["boatId"], "id");
}

#[test]
fn a_placeholder_overrules_the_lock() {
    let requests = [
        Request::new("then", "POST /boats/{location}/publish"),
        Request::new("update", "PUT /inventory/{location}"),
        Request::new("delete", "DELETE /boats/{boatId}"),
    ];
    for request in requests {
        for (locked, written) in [("pier", "id"), ("id", "pier"), ("id", "serial")] {
            let attribute = request.attribute(Some(written), Some(&request.lock(locked)));
            assert_eq!(attribute.as_deref(), Ok(written), "{}", request.documented);
        }
    }
}

#[test]
fn a_placeholder_in_the_read_changes_the_locked_key() {
    let document = document("DELETE /piers/{pier}/boats/{boatId}");
    let mapping = |id: &str| {
        let read = format!("GET /piers/{{pier}}/boats/{{{id}}}");
        json!({"resources": {"boat": {"at": "/piers/{pier}/boats", "read": read}}}).to_string()
    };
    let lock = model(&document, &mapping("boatId"), None).expect("a lock");
    let provider = model(&document, &mapping("serial"), Some(&lock)).expect("a provider");
    let boat = &provider.resources["acme_boat"];
    assert_eq!(boat.import, ["pier", "serial"]);
    let delete = boat.operations.delete.as_ref().expect("a delete");
    assert_eq!(delete.path_parameters["boatId"], "serial");
}

#[test]
fn a_placeholder_with_the_name_of_the_parameter_means_the_attribute() {
    for (key, call, expected) in [
        ("then", "POST /hulls/{serial}/paint", "serial"),
        ("then", "POST /boats/{serial}/launch", "serial"),
        ("then", "POST /v2/piers/{serial}/refresh", "pier"),
        ("then", "POST /boats/{name}/launch", "id"),
        ("delete", "DELETE /wrecks/{serial}", "serial"),
    ] {
        let found = Request::new(key, call).attribute(None, None).expect(call);
        assert_eq!(found, expected, "{call}");
    }
}

#[test]
fn a_list_below_its_own_collection_gets_the_parent() {
    let request = Request::new("list", "GET /boats/{location}");
    assert_eq!(request.attribute(None, None).as_deref(), Ok("pier"));
}

#[test]
fn a_written_placeholder_or_a_namesake_in_a_list_is_not_the_parent() {
    for (call, placeholder) in [
        ("GET /boats/{serial}", None),
        ("GET /makers/{makerId}/boats", Some("name")),
    ] {
        let provider = Request::new("list", call).lowered(placeholder, None);
        let boat = &provider.expect(call).resources["acme_boat"];
        // The elements lack the pier too, so nothing completes their keys.
        assert_eq!(boat.operations.list, None, "{call}");
    }
}
