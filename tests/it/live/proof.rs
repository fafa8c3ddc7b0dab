//! The verdict: a table of arguments and checks, in which a pass leaves no cell open.

use super::printed;
use super::shop::{Call, Shop};
use super::updates::{shop, vans};
use serde_json::{Value as Json, json};

fn van(shop: &Shop, words: &str, code: i32) -> Json {
    shop.project.json(&format!("van {words}"), code)["resources"]["shop_van"].take()
}

fn failure<'a>(van: &'a Json, step: &str) -> &'a Json {
    &van["steps"][step]["failed"][0]
}

#[test]
fn a_pass_has_proven_each_check_of_each_argument() {
    let shop = shop("size: {type: integer}", false, |call| call.usual());
    let van = van(&shop, "--strict", 0);
    let all = json!({"create": "proven", "import": "proven", "update": "proven", "drift": "proven", "remove": "proven"});
    let mut name = all.clone();
    name["remove"] = json!({"not_applicable": "it is required"});
    assert_eq!(
        van["arguments"],
        json!({"admin": all, "description": all, "size": all, "name": name})
    );
    assert_eq!(van["verdict"], "passed");
    shop.assert_untouched();
}

#[test]
fn an_untried_argument_makes_the_resource_incomplete() {
    let shop = shop("host: {type: string}", false, |call| {
        if call.method == "POST" && call.body["host"].is_null() {
            call.body["host"] = "any".into();
        }
        call.usual()
    });
    shop.project.write(
        "mapping.yaml",
        "resources: {van: {attributes: {host: {default: server}}}}",
    );
    let report = shop.project.json("van", 0);
    assert_eq!(
        (&report["passed"], &report["incomplete"]),
        (&json!(0), &json!(1))
    );
    let host = &report["resources"]["shop_van"]["arguments"]["host"];
    assert!(host["update"]["not_tried"].is_string(), "{host}");
    assert_eq!(host["import"], "proven", "its own value can be imported");
    let text = printed(&shop.project.output("van --yes --strict", 1));
    assert!(
        text.contains("  incomplete\n") && text.contains("0 skipped, 1 incomplete;"),
        "{text}"
    );
}

#[test]
fn what_the_overrides_skip_is_not_tried() {
    let shop = Shop::start(|call| call.usual());
    for (entry, part) in [
        ("update: {admin: null}", "`admin`: the overrides skip it"),
        (
            "not_applicable: {drift: reads are cached}",
            "(drift): reads are cached",
        ),
        (
            "not_applicable: {disappears: it is slow}",
            "disappears: it is slow",
        ),
    ] {
        shop.project.write(
            "overrides.yaml",
            &format!("resources: {{shop_van: {{{entry}}}}}"),
        );
        let text = printed(
            &shop
                .project
                .output("van --yes --overrides overrides.yaml", 0),
        );
        assert!(
            text.contains(part) && text.contains("1 incomplete"),
            "{text}"
        );
    }
}

#[test]
fn many_arguments_change_in_one_request_and_a_bad_one_is_found() {
    let properties =
        Vec::from_iter((0..12).map(|number| format!("flag{number}: {{type: boolean}}")));
    let shop = shop(&properties.join(", "), false, |call| {
        let (status, mut body) = call.usual();
        if let Some(flag) = body.as_object_mut().and_then(|all| all.remove("flag7")) {
            body["state"] = json!({"lit": flag});
        }
        (status, body)
    });
    let van = van(&shop, "", 1);
    for (name, checks) in van["arguments"].as_object().unwrap() {
        assert_eq!(
            checks.to_string().contains("failed"),
            name == "flag7",
            "{name}: {checks}"
        );
    }
    let sets_many = |body: &Json| body.to_string().matches("true").count() > 9;
    assert!(
        shop.api
            .take()
            .iter()
            .any(|(line, body)| line.starts_with("PATCH") && sets_many(body))
    );
}

#[test]
fn a_create_only_secret_does_not_fail_the_update_after_an_import() {
    let password = "password: {type: string, writeOnly: true}";
    let shop = vans(password, &["password"], |call| {
        call.body.as_object_mut().map(|all| all.remove("password"));
        call.usual()
    });
    shop.project.write(
        "mapping.yaml",
        "version: 7\nresources: {van: {attributes: {password: {replace: true}}}}",
    );
    let van = van(&shop, "", 0);
    assert_eq!(van["arguments"]["name"]["drift"], "proven", "{van}");
    assert_eq!(van["verdict"], "passed", "{van}");
}

#[test]
fn a_given_value_that_the_read_has_under_another_name_is_a_failure() {
    let shop = shop(
        "groups: {type: array, writeOnly: true, items: {type: string}}",
        false,
        |call| {
            let (status, mut body) = call.usual();
            if let Some(groups) = body.as_object_mut().and_then(|all| all.remove("groups")) {
                body["memberOf"] = groups;
            }
            (status, body)
        },
    );
    shop.project.write(
        "overrides.yaml",
        "resources: {shop_van: {create: {groups: [resident]}}}",
    );
    let van = van(&shop, "--overrides overrides.yaml", 1);
    let failure = failure(&van, "import");
    assert_eq!(failure["cause"], "not-read", "{van}");
    assert!(
        failure["suggestion"].to_string().contains("from: memberOf"),
        "{van}"
    );
}

#[test]
fn a_replacement_fails_where_an_unused_write_stores_the_value() {
    let shop = Shop::start(|call| call.usual());
    let mapping = "resources: {van: {create: POST /vans, read: 'GET /vans/{id}', delete: 'DELETE /vans/{id}'}}";
    shop.project
        .write("mapping.yaml", &mapping.replace("van:", "wagon:"));
    let report = shop.project.json("wagon", 1);
    let failure = failure(&report["resources"]["shop_wagon"], "update");
    assert_eq!(failure["cause"], "replaced", "{report}");
    assert!(
        failure["suggestion"]
            .to_string()
            .contains("PATCH /vans/{id}"),
        "{report}"
    );
    shop.assert_untouched();
}

#[test]
fn a_removal_is_also_tried_on_an_object_that_was_created_with_the_value() {
    let shop = shop("weight: {type: integer}", false, |call| {
        call.body
            .as_object_mut()
            .into_iter()
            .for_each(|all| all.retain(|name, one| name != "weight" || !one.is_null()));
        if call.method == "POST" && call.body["weight"].is_null() {
            call.body["weight"] = 100.into();
        }
        call.usual()
    });
    shop.project.write("mapping.yaml", "version: 4");
    let van = van(&shop, "", 1);
    let suggestion = failure(&van, "remove")["suggestion"].to_string();
    assert!(
        suggestion.contains("weight: {clear: reset, default: 100}"),
        "{van}"
    );
}

#[test]
fn the_smallest_configuration_is_updated() {
    let shop = shop("rules: {type: string}", false, |call| match call.method {
        "PUT" if call.body["rules"].is_null() => (422, json!({"detail": "rules is required"})),
        _ => call.usual(),
    });
    let mut document: Json =
        serde_json::from_str(&shop.project.read("openapi.yaml").unwrap()).unwrap();
    let schema =
        json!({"allOf": [{"$ref": "#/components/schemas/Shelf"}, {"required": ["rules"]}]});
    let item = document["paths"]["/vans/{id}"].as_object_mut().unwrap();
    let mut put = item.remove("patch").unwrap();
    put["requestBody"] = json!({"content": {"application/json": {"schema": schema}}});
    item.insert("put".to_owned(), put);
    shop.project.write("openapi.yaml", &document.to_string());
    shop.project.write("mapping.yaml", "version: 4");
    let van = van(&shop, "", 1);
    assert!(
        failure(&van, "update")["suggestion"]
            .to_string()
            .contains("rules: {"),
        "{van}"
    );
}

#[test]
fn a_name_is_free_if_the_mappings_gone_matches_its_read() {
    let shop = Shop::start(|call: &mut Call| {
        let name = call.path.rsplit('/').next().unwrap_or_default();
        let stored = call.objects.get(call.path).cloned();
        match call.method {
            "PUT" => (
                200,
                call.objects
                    .entry(call.path.to_owned())
                    .insert_entry(json!({"name": name, "value": call.body["value"]}))
                    .get()
                    .clone(),
            ),
            "DELETE" => (
                204,
                call.objects
                    .remove(call.path)
                    .map(|_| Json::Null)
                    .unwrap_or_default(),
            ),
            _ => (200, stored.unwrap_or(json!({"name": name}))),
        }
    });
    shop.project
        .write("openapi.yaml", include_str!("options.yaml"));
    shop.project.write(
        "overrides.yaml",
        "resources: {shop_option: {create: {name: banner}}}",
    );
    let words = "--overrides overrides.yaml";
    assert!(
        shop.project
            .json(words, 1)
            .to_string()
            .contains("may exist there")
    );
    assert_eq!(shop.writes(), [""; 0]);
    shop.project.write(
        "mapping.yaml",
        "resources: {option: {gone: [404, {status: 200, body: {value: null}}]}}",
    );
    shop.project.json(words, 0);
    shop.assert_untouched();
}

#[test]
fn a_fault_without_a_remedy_is_one_entry_with_its_evidence() {
    let shop = Shop::start(|call| {
        call.body.as_object_mut().into_iter().for_each(|all| {
            all.retain(|name, one| {
                name != "description" || one.as_str().is_some_and(|text| !text.is_empty())
            });
        });
        call.usual()
    });
    let text = printed(&shop.project.output("shelf --yes", 1));
    for part in [
        "  update  remove  ",
        "  ok      FAIL    ",
        "remove: not-removed: `description` was removed",
        "request:  PATCH /shelves/",
        "description  null  \"second description ",
        "tried:    resources: {shelf: {attributes: {description: {clear: send_empty}}}}",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }
    assert!(
        text.matches("not-removed:").count() == 1 && !text.contains("mapping:"),
        "{text}"
    );
}

#[test]
fn a_long_step_is_reported_every_ten_seconds() {
    let mut created = None;
    let shop = Shop::start(move |call| {
        let (status, mut body) = call.usual();
        if body.is_object() && status < 300 {
            let age = created
                .get_or_insert_with(std::time::Instant::now)
                .elapsed();
            body["status"] = if age.as_secs() < 14 {
                "creating"
            } else {
                "ready"
            }
            .into();
        }
        (status, body)
    });
    let output = shop.project.command("van --yes").output().unwrap();
    let progress = String::from_utf8_lossy(&output.stderr);
    assert!(
        progress.contains("testing shop_van: create, waiting for GET /vans/"),
        "{progress}"
    );
}

#[test]
fn a_replacement_is_not_proven_while_an_unused_write_takes_a_value_that_no_read_shows() {
    let shop = Shop::start(|call| {
        call.body
            .as_object_mut()
            .map(|all| all.remove("description"));
        let (status, mut body) = call.usual();
        body.as_object_mut().map(|all| all.remove("description"));
        (status, body)
    });
    let entry = "create: POST /vans, read: 'GET /vans/{id}', delete: 'DELETE /vans/{id}', \
        attributes: {description: {read: never}, admin: {ignore: true}, name: {replace: true}}";
    shop.project.write(
        "mapping.yaml",
        &format!("{{generate: {{resources: listed}}, resources: {{wagon: {{{entry}}}}}}}"),
    );
    let output = shop
        .project
        .command("wagon --yes --format json")
        .output()
        .unwrap();
    let report: Json = serde_json::from_slice(&output.stdout).unwrap();
    let update = &report["resources"]["shop_wagon"]["arguments"]["description"]["update"];
    assert!(
        update["not_tried"]
            .to_string()
            .contains("PATCH /vans/{id} stores it"),
        "{report}"
    );
    assert_eq!(report["passed"], 0);
    let text = shop.project.command("wagon --yes").output().unwrap().stdout;
    let text = String::from_utf8(text).unwrap();
    assert!(
        text.contains("not verified: `description`") && !text.contains("give it a value"),
        "{text}"
    );
}

#[test]
fn a_create_that_is_no_upsert_says_nothing_of_another_write() {
    let shop = Shop::start(|call| {
        let (key, name) = (
            format!("/keys/{}", call.body["name"].as_str().unwrap_or("")),
            &call.body["name"],
        );
        match (call.method, call.objects.contains_key(&key)) {
            ("POST", true) => (409, Json::Null),
            ("POST", false) => {
                call.objects.insert(key, json!({"name": name}));
                (201, json!({"name": name}))
            }
            _ if call.objects.contains_key(call.path) => call.usual(),
            _ => (404, Json::Null),
        }
    });
    let body = |names: &str| {
        format!("content: {{application/json: {{schema: {{type: object, {names}}}}}}}")
    };
    let (name, password) = ("name: {type: string}", "password: {type: string}");
    let key = format!(
        "responses: {{'200': {{description: A key., {}}}}}",
        body(&format!("properties: {{{name}}}"))
    );
    let parameters = "parameters: [{name: name, in: path, required: true, schema: {type: string}}]";
    let document = format!(
        "openapi: 3.0.3\ninfo: {{title: Shop, version: '1'}}\npaths:\n  \
        /keys: {{post: {{requestBody: {{{}}}, {key}}}}}\n  \
        /keys/{{name}}: {{{parameters}, get: {{{key}}}, delete: {{{key}}}}}\n  \
        /keys/{{name}}/rotate: {{{parameters}, post: {{requestBody: {{{}}}, {key}}}}}",
        body(&format!(
            "required: [name], properties: {{{name}, {password}}}"
        )),
        body(&format!("properties: {{{password}}}")),
    );
    shop.project.write("openapi.yaml", &document);
    let report = shop.project.json("key", 0);
    let update = &report["resources"]["shop_key"]["arguments"]["password"]["update"];
    assert!(
        update["not_tried"].to_string().contains("rotate stores it"),
        "{report}"
    );
}
