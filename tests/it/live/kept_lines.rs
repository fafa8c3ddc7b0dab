//! `--fix` writes what new objects, rejections and adaptations show, and no line that breaks the smallest create.

use super::shop::{Call, Response, Shop};
use super::updates::{entry, shop, vans};
use serde_json::{Value as Json, json};

fn refusal(property: &str, text: &str) -> Response {
    (400, json!({property: [text]}))
}

/// A van has `initial` as its `ledger_entry_id`, which only a number changes.
fn with_ledger(initial: i64, is_valid_in_create: bool) -> Shop {
    const NAME: &str = "ledger_entry_id";
    let shop = vans("ledger_entry_id: {type: integer}", &[], move |call| {
        let is_create = call.method == "POST";
        match call.body.get(NAME) {
            Some(Json::Null) => return refusal(NAME, "A number is needed."),
            Some(id) if is_create && *id == initial && !is_valid_in_create => {
                return refusal(NAME, "No such entry.");
            }
            None if is_create => call.body[NAME] = initial.into(),
            _ => {}
        }
        call.usual()
    });
    shop.project.write(
        "overrides.yaml",
        "rules: [{match: 'van:ledger_entry_id', values: [1, 2]}]",
    );
    shop
}

/// The van's entry after a run, whatever its verdict.
fn fixed(shop: &Shop, words: &str) -> Json {
    let mut command = shop.project.command(&format!("van {words} --fix --yes"));
    let text = super::printed(&command.output().unwrap());
    assert!(text.contains(" requests\n"), "{text}");
    println!("{text}");
    entry(shop, "van")
}

#[test]
fn zero_is_the_default_of_an_id_and_another_number_is_not() {
    // Only a removal sends the default, so a create may refuse it.
    for (initial, is_valid_in_create, is_default) in
        [(0, true, true), (0, false, true), (7, true, false)]
    {
        let van = fixed(
            &with_ledger(initial, is_valid_in_create),
            "--overrides overrides.yaml",
        );
        assert_eq!(
            van["attributes"]["ledger_entry_id"]["default"] == initial,
            is_default,
            "{van}"
        );
    }
}

#[test]
fn a_refused_null_is_no_default() {
    let shop = vans(
        "shelf_id: {type: integer, nullable: true}",
        &[],
        |call| match call.body.get("shelf_id") {
            Some(Json::Null) => refusal("shelf_id", "This field may not be null."),
            _ => call.usual(),
        },
    );
    let van = fixed(&shop, "shelf");
    assert_eq!(van["attributes"]["shelf_id"], Json::Null, "{van}");
}

#[test]
fn a_constant_is_preferred_to_a_reset_unless_it_follows_another_argument() {
    for follows_admin in [false, true] {
        let shop = vans("finish: {type: string}", &[], move |call| {
            let is_unset = match call.body.get("finish") {
                Some(finish) => finish.is_null() || finish == "",
                None => call.method == "POST",
            };
            if is_unset {
                let is_glossy = follows_admin && call.body["admin"] == true;
                call.body["finish"] = if is_glossy { "gloss" } else { "matt" }.into();
            }
            call.usual()
        });
        let expected = if follows_admin {
            json!({"clear": "reset"})
        } else {
            json!({"default": "matt", "clear": "reset"})
        };
        shop.project.write(
            "overrides.yaml",
            "rules: [{match: 'van:finish', values: [satin, silk]}]",
        );
        let van = fixed(&shop, "--overrides overrides.yaml");
        assert_eq!(van["attributes"]["finish"], expected);

        // Without a sample, nothing shows that the server keeps a removed value, so the provider still sends the removal.
        shop.project.write("mapping.yaml", "version: 4\n");
        assert_eq!(fixed(&shop, "")["attributes"]["finish"], expected);
    }
}

#[test]
fn an_argument_becomes_required_if_every_kind_needs_it() {
    for exempt in ["none", "tipper"] {
        let properties =
            "kind: {type: string, enum: [panel, tipper, camper]}, doors: {type: integer}";
        let shop = vans(properties, &["kind"], move |call| {
            if call.method == "POST" && call.body["doors"].is_null() && call.body["kind"] != exempt
            {
                return refusal("doors", "This field is required.");
            }
            call.with_list_of_vans()
        });
        // Another key of the argument leaves its presence open.
        shop.project.write(
            "mapping.yaml",
            "version: 5\nrules: [{match: '*:doors', sensitive: false}]\n",
        );
        let van = fixed(&shop, "");
        assert_eq!(
            van["attributes"]["doors"]["required"] == true,
            exempt == "none",
            "{van}"
        );
    }
}

#[test]
fn a_value_that_the_server_derives_from_a_password_is_left_to_it() {
    let shop = vans(
        "password: {type: string}, encrypted_password: {type: string, nullable: true}",
        &[],
        |call| {
            if let Some(password) = call.body["password"].as_str()
                && call.body["encrypted_password"].is_null()
            {
                call.body["encrypted_password"] = String::from_iter(password.chars().rev()).into();
            }
            call.usual()
        },
    );
    shop.project.write(
        "overrides.yaml",
        "rules: [{match: '*:*password', values: [first-word, second-word]}]",
    );
    for is_secret in [false, true] {
        let mapping = json!({"version": 5, "rules": [{"match": "*:encrypted_password", "sensitive": is_secret}]});
        shop.project
            .write("mapping.yaml", &serde_yaml::to_string(&mapping).unwrap());
        let report = shop.project.json("van --fix --overrides overrides.yaml", 0);
        assert_eq!(
            entry(&shop, "van")["attributes"]["encrypted_password"]["volatile"],
            true,
            "{report}"
        );
    }
}

/// The van's entry with which it passes without `adaptation`, which it needs at first.
fn entry_that_ends(adaptation: &str, shop: &Shop) -> Json {
    for (words, is_adapted) in [("van", true), ("van --fix", false)] {
        let report = shop.project.json(words, 0);
        let adaptations = &report["resources"]["shop_van"]["adaptations"];
        assert_eq!(
            adaptations.get(adaptation).is_some(),
            is_adapted,
            "{report}"
        );
        assert_eq!(report["passed"], 1, "{report}");
    }
    entry(shop, "van")
}

#[test]
fn a_second_way_of_clearing_is_stated() {
    let shop = vans("", &[], |call| {
        if call.body["description"] == "" {
            return refusal("description", "This field may not be blank.");
        }
        call.usual()
    });
    let van = entry_that_ends("clear_rejected", &shop);
    assert_eq!(
        van["attributes"],
        json!({"description": {"clear": "send_null"}})
    );
}

#[test]
fn the_update_that_completes_a_create_is_stated() {
    let shop = vans("", &[], |call| {
        if call.method == "POST" {
            call.body["description"] = "".into();
        }
        call.usual()
    });
    let van = entry_that_ends("complete_create", &shop);
    assert_eq!(
        van["then"],
        json!([{"when": "create", "call": "PATCH /vans/{id}"}])
    );
}

#[test]
fn an_adaptation_gets_its_line_also_when_the_budget_is_spent() {
    let shop = vans("", &[], |call| {
        if call.method == "POST" {
            call.body["description"] = "".into();
        }
        call.usual()
    });
    shop.project.json("van --fix --budget 0", 0);
    assert_eq!(
        entry(&shop, "van")["then"],
        json!([{"when": "create", "call": "PATCH /vans/{id}"}])
    );
}

#[test]
fn a_full_body_is_stated_if_every_update_needs_it() {
    let shop = vans("", &[], |call| match call.method {
        "PATCH" if call.body["name"].is_null() => refusal("name", "This field is required."),
        _ => call.usual(),
    });
    shop.project.edit_document(|document| {
        let mut partial = document["components"]["schemas"]["Van"].clone();
        partial["required"] = json!([]);
        document["paths"]["/vans/{id}"]["patch"]["requestBody"] =
            json!({"content": {"application/json": {"schema": partial}}});
    });
    assert_eq!(
        entry_that_ends("add_demanded", &shop)["update"]["body"],
        "full"
    );
}

#[test]
fn a_property_that_cannot_be_sent_back_is_stated() {
    let shop = vans("", &[], |call| {
        match call.method {
            "POST" => call.body["wheelBase"] = "long".into(),
            "PUT" if call.body.get("wheelBase").is_some() => {
                return refusal("wheelBase", "It is read-only.");
            }
            _ => {}
        }
        call.usual()
    });
    shop.project.edit_document(|document| {
        let item = document["paths"]["/vans/{id}"].as_object_mut().unwrap();
        let update = item.remove("patch").unwrap();
        item.insert("put".to_owned(), update);
    });
    let van = entry_that_ends("drop_named_property", &shop);
    assert_eq!(van["attributes"]["wheel_base"]["computed"], true, "{van}");
}

/// Responses have the motto inside `sign`.
fn on_sign(call: &mut Call) -> Response {
    if let Some(motto) = call
        .body
        .as_object_mut()
        .and_then(|body| body.remove("motto"))
    {
        call.body["sign"] = json!({"text": motto});
    }
    call.usual()
}

#[test]
fn the_place_of_a_value_in_three_types_becomes_one_rule() {
    let shop = shop("motto: {type: string}", false, on_sign);
    shop.project.json("--fix", 0);
    let mapping = shop.project.read("mapping.yaml").unwrap();
    assert!(
        mapping.contains("van}:motto\", from: sign.text"),
        "{mapping}"
    );
    assert_eq!(mapping.matches("from:").count(), 1, "{mapping}");
}

#[test]
fn the_rule_for_untested_types_can_be_pasted() {
    let shop = shop("motto: {type: string}", false, on_sign);
    let report = shop.project.json("van shelf --fix", 0);
    let notes = report["resources"]["shop_shelf"]["notes"]
        .as_array()
        .unwrap();
    let rule = notes
        .iter()
        .find_map(|note| note.as_str()?.split_once("not tested, consider "));
    let (_, rule) = rule.unwrap_or_else(|| panic!("{report}"));
    let mapping = shop.project.read("mapping.yaml").unwrap();
    shop.project
        .write("mapping.yaml", &format!("{mapping}{rule}\n"));
    assert_eq!(shop.project.json("", 0)["passed"], 3);
}

#[test]
fn a_list_may_keep_the_section_that_the_resource_flattens() {
    let shop = Shop::start(|call| {
        if let Some(lit) = call
            .body
            .as_object_mut()
            .and_then(|body| body.remove("lit"))
        {
            call.body["setup"] = json!({"lit": lit});
        } else if call.method == "POST" {
            call.body["setup"] = json!({"lit": false});
        }
        call.usual()
    });
    shop.project.edit_document(|document| {
        let components = &mut document["components"];
        let mut request = components["schemas"]["Shelf"].clone();
        request["properties"]["lit"] = json!({"type": "boolean"});
        components["requestBodies"]["Shelf"]["content"]["application/json"]["schema"] = request;
        components["schemas"]["Shelf"]["properties"]["setup"] =
            json!({"type": "object", "properties": {"lit": {"type": "boolean"}}});
    });
    assert_eq!(shop.project.json("shelf --fix", 0)["passed"], 1);
}

#[test]
fn a_moved_value_that_no_response_documents_reaches_the_list() {
    let shop = Shop::start(on_sign);
    shop.project.edit_document(|document| {
        let components = &mut document["components"];
        let mut request = components["schemas"]["Shelf"].clone();
        request["properties"]["motto"] = json!({"type": "string"});
        components["requestBodies"]["Shelf"]["content"]["application/json"]["schema"] = request;
    });
    assert_eq!(shop.project.json("shelf --fix", 0)["passed"], 1);
}

#[test]
fn a_document_is_no_default_while_an_argument_that_it_may_follow_is_untried() {
    for (other, is_default) in [("", true), (", owner: {type: string}", false)] {
        let properties = format!("weights: {{type: object, nullable: true}}{other}");
        let shop = vans(&properties, &[], |call| {
            let is_unset = call
                .body
                .get("weights")
                .map_or(call.method == "POST", Json::is_null);
            if is_unset {
                call.body["weights"] = json!({});
            }
            call.usual()
        });
        shop.project.write(
            "overrides.yaml",
            "rules: [{match: 'van:weights', values: [{a: 1}, {a: 2}]}]",
        );
        let van = fixed(&shop, "--overrides overrides.yaml");
        assert_eq!(
            van["attributes"]["weights"]["default"] == "{}",
            is_default,
            "{van}"
        );
    }
}
