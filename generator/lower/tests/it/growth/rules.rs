//! What the lock keeps, takes, follows and offers, each on the smallest document that shows it.

use super::bar::{Api, BAR, LIMITED, NONE, Run, SIZE, document, lower, with};
use crate::model::{Presence, Returned, Validator};
use gen_lower::evolve::Lock;
use serde_json::{Value, json};

#[test]
fn a_new_guess_is_offered_and_taken_only_by_update() {
    let undeleted = Api {
        item: &["get", "put"],
        ..BAR
    };
    let owner = "owner: {type: object, properties: {name: {type: string}}}";
    for (old, new, change) in [
        (
            with(SIZE),
            with(LIMITED),
            "`size` is validated more strictly",
        ),
        (
            with(SIZE),
            with("size: {type: string, pattern: '^a'}"),
            "`size` is validated more strictly",
        ),
        (
            with(SIZE),
            with("size: {type: string, enum: [a, b]}"),
            "`size` is validated more strictly",
        ),
        (
            with(SIZE),
            with("size: {type: string, description: Read-only.}"),
            "`size` is now read-only",
        ),
        (
            with("cups: {type: array, items: {type: integer}}"),
            with("cups: {type: array, items: {type: integer}, uniqueItems: true}"),
            "`cups` changed its type",
        ),
        (
            with("owner: {type: object}"),
            with(owner),
            "`owner` changed its type",
        ),
        (
            with(SIZE),
            with(&format!(
                "size: {{oneOf: [{{type: string}}, {{{}}}]}}",
                &owner[8..owner.len() - 1]
            )),
            "`size` changed its type",
        ),
        (
            Api {
                returned: SIZE,
                item: &["get", "delete"],
                ..BAR
            },
            Api {
                item: &["get", "delete"],
                ..with(SIZE)
            },
            "`size` can now be set",
        ),
        (
            undeleted,
            BAR,
            "the resource now deletes the object on destroy",
        ),
        (
            BAR,
            Api {
                item: &["get", "put", "patch", "delete"],
                ..BAR
            },
            "the resource changed `update.",
        ),
    ] {
        let before = Run::first(old);
        let kept = before.then(new);
        assert_eq!(kept.breaks, NONE, "{change}");
        assert!(
            matches!(&kept.offers[..], [one] if one.contains(change) && one.contains("`--update bar_drink`")),
            "{change}: {:?}",
            kept.offers
        );
        assert_eq!(kept.drink().on_destroy, before.drink().on_destroy);
        for update in ["", "drink", "bar_drink"] {
            let lock = Lock::preview(kept.model.clone()).updating(&[update.to_owned()]);
            let updated = lower(&document(new), new, lock).0.unwrap();
            let [own, free] =
                [&updated, &Run::first(new).model].map(|one| one.resources["bar_drink"].clone());
            assert_eq!(
                (own.attributes, own.operations),
                (free.attributes, free.operations),
                "{change}"
            );
        }
    }
}

#[test]
fn what_breaks_nothing_is_taken_at_once() {
    let choice =
        |values| format!("size: {{type: string, enum: [{values}], description: '{values}'}}");
    let (one, two, three) = (choice("a"), choice("a, b"), choice("a, b, c"));
    let sized = |both| Api {
        required: &["size"],
        ..with(both)
    };
    let run = Run::first(sized(&one)).then(sized(&two));
    let size = &run.drink().attributes["size"];
    assert_eq!(
        (size.presence, json!(size.default)),
        (Presence::OptionalComputed, json!({"string": "a"}))
    );
    assert_eq!(run.breaks, NONE);
    let run = run.then(sized(&three));
    let size = &run.drink().attributes["size"];
    assert_eq!(
        size.validators,
        [Validator::OneOf(["a", "b", "c"].map(String::from).into())]
    );
    assert_eq!(
        (
            size.description.as_str(),
            size.default.is_some(),
            run.breaks.len()
        ),
        ("a, b, c", true, 0)
    );

    let run = Run::first(Api {
        item: &["get", "delete"],
        ..with(SIZE)
    })
    .then(with(SIZE));
    assert!(!run.drink().attributes["size"].replaces && run.breaks.is_empty());

    let run = Run::first(Api { sent: SIZE, ..BAR }).then(with(SIZE));
    let size = &run.drink().attributes["size"];
    assert_eq!(
        (size.returned, size.presence, run.breaks.len()),
        (Returned::Always, Presence::OptionalComputed, 0)
    );

    // Beside a decision that is held back.
    let grown = format!("{LIMITED}, note: {{type: string}}");
    let run = Run::first(with(SIZE)).then(Api {
        returned: "age: {type: integer}",
        ..with(&grown)
    });
    assert_eq!(
        Vec::from_iter(run.drink().attributes.keys()),
        ["age", "id", "name", "note", "size"]
    );
    assert_eq!((run.breaks.len(), run.offers.len()), (0, 1));
}

#[test]
fn what_the_api_has_changed_is_followed_and_reported() {
    let cup = |members: &str| {
        format!("cup: {{type: object, properties: {{lid: {{type: boolean}}, {members}}}}}")
    };
    let variant = |name: &str| {
        format!(
            "{{type: object, required: [{name}], properties: {{{name}: {{type: string}}, note: {{type: string}}}}}}"
        )
    };
    let union = |names: &[&str]| {
        format!(
            "cup: {{oneOf: [{}]}}",
            Vec::from_iter(names.iter().map(|one| variant(one))).join(", ")
        )
    };
    for (old, new, change) in [
        (with(SIZE), BAR, "size was removed"),
        (with(&cup(SIZE)), with(&cup("")), "cup.size was removed"),
        (
            with(&union(&["glass", "paper", "tin"])),
            with(&union(&["glass", "paper"])),
            "cup.tin was removed",
        ),
        (
            with(SIZE),
            with("size: {type: integer}"),
            "size changed its type",
        ),
        (
            with("size: {type: number}"),
            with("size: {type: integer}"),
            "size changed its type",
        ),
        (
            with(SIZE),
            Api {
                required: &["size"],
                ..with(SIZE)
            },
            "size is now required",
        ),
        (
            BAR,
            Api {
                required: &["size"],
                ..with(SIZE)
            },
            "size was added and is required",
        ),
        (
            with(SIZE),
            with("size: {type: string, readOnly: true}"),
            "size is now read-only",
        ),
        (
            with(SIZE),
            with("size: {type: string, format: password}"),
            "size is now sensitive",
        ),
        (
            with(LIMITED),
            with("size: {type: string, maxLength: 2}"),
            "size is validated more strictly",
        ),
        (
            with("size: {type: string, enum: [a, b, c]}"),
            with("size: {type: string, enum: [a, b]}"),
            "size is validated more strictly",
        ),
        (
            with("size: {type: string, default: a}"),
            with("size: {type: string, default: b}"),
            "size now defaults to",
        ),
        (
            with(SIZE),
            Api {
                item: &["get", "delete"],
                ..with(SIZE)
            },
            "size now replaces the object",
        ),
        (
            BAR,
            Api {
                item: &["get", "put"],
                ..BAR
            },
            "now leaves the object in place",
        ),
    ] {
        let run = Run::first(old).then(new);
        assert!(
            run.breaks.iter().any(|one| one.starts_with(change)),
            "{change}: {:?}",
            run.breaks
        );
    }
}

#[test]
fn an_envelope_stays_when_it_gets_a_neighbour() {
    let wrapped = |both, neighbours: Value| {
        let mut document = document(with(both));
        for (path, method) in [
            ("/drinks", "post"),
            ("/drinks/{id}", "get"),
            ("/drinks/{id}", "put"),
        ] {
            let schema = &mut document["paths"][path][method]["responses"]["200"]["content"]["application/json"]
                ["schema"];
            let mut properties = neighbours.clone();
            properties["payload"] = schema.take();
            *schema = json!({"type": "object", "properties": properties});
        }
        document
    };
    let first = Run::first_of(&wrapped("", json!({})), BAR);
    let grown = wrapped(
        SIZE,
        json!({"id": {"type": "string"}, "name": {"type": "string"}, "size": {"type": "string"}}),
    );
    let unwraps = |run: &Run| {
        run.drink()
            .operations
            .read
            .as_ref()
            .unwrap()
            .unwraps
            .clone()
    };
    assert_eq!(
        [&first, &Run::first_of(&grown, BAR)].map(unwraps),
        ["/payload", ""]
    );
    let run = first.regenerated(&grown, BAR, &[]);
    assert_eq!((unwraps(&run).as_str(), run.breaks.len()), ("/payload", 0));
    assert_eq!(run.drink().attributes["size"].returned, Returned::Always);
    // An API that drops the envelope is followed.
    assert_eq!(unwraps(&run.then(with(SIZE))), "");
}

#[test]
fn a_harmful_guess_is_corrected_in_spite_of_the_lock() {
    let lost = "has lost its create `POST /drinks`, and `PUT /drinks/{id}` may only change existing objects";
    for (item, changes) in [
        (&["get", "delete"][..], &["was removed"][..]),
        (BAR.item, &[lost, "id is now required"]),
    ] {
        let api = Api { item, ..BAR };
        let mut document = document(api);
        document["paths"]["/drinks"]["post"]["summary"] = json!("Search drinks");
        let run = Run::first(api).regenerated(&document, api, &[]);
        assert_eq!(run.breaks, changes);
    }
}

#[test]
fn a_reference_that_the_api_has_changed_is_followed() {
    let shelf = |required: &str, members: &str| {
        format!("shelf: {{type: object, required: [{required}], properties: {{{members}}}}}")
    };
    let first = Run::first(with(&shelf("id", "id: {type: string}")));
    for changed in [
        "shelf: {type: string}".to_owned(),
        shelf("name", "name: {type: string}"),
        shelf("id, room", "id: {type: string}, room: {type: string}"),
    ] {
        let lock = Lock::preview(first.model.clone());
        let model = lower(&document(with(&changed)), BAR, lock).0.unwrap();
        let free = Run::first(with(&changed));
        assert_eq!(
            model.resources["bar_drink"].attributes,
            free.drink().attributes,
            "{changed}"
        );
    }
}

#[test]
fn an_envelope_gives_way_to_a_required_neighbour() {
    let wrapped = |required: &[&str]| {
        let mut document = document(BAR);
        let schema = &mut document["paths"]["/drinks"]["post"]["requestBody"]["content"]["application/json"]
            ["schema"];
        *schema =
            json!({"type": "object", "required": required, "properties": {"drink": schema.take()}});
        for name in &required[1..] {
            schema["properties"][name] = json!({"type": "string"});
        }
        document
    };
    let first = Run::first_of(&wrapped(&["drink"]), BAR);
    assert_eq!(first.drink().operations.create.wraps, "drink");
    let run = first.regenerated(&wrapped(&["drink", "reason"]), BAR, &[]);
    assert!(
        run.breaks
            .contains(&"reason was added and is required".to_owned()),
        "{:?}",
        run.breaks
    );
}

#[test]
fn a_secret_that_the_create_begins_to_return_reaches_the_state() {
    let api = Api {
        sent: "token: {type: string, format: password}",
        ..BAR
    };
    let mut grown = document(api);
    let response =
        &mut grown["paths"]["/drinks"]["post"]["responses"]["200"]["content"]["application/json"];
    response["schema"]["properties"]["token"] = json!({"type": "string", "format": "password"});
    let first = Run::first(api);
    let run = first.regenerated(&grown, api, &[]);
    let presences = [&first, &run].map(|one| one.drink().attributes["token"].presence);
    assert_eq!(
        (presences, run.breaks.len()),
        ([Presence::Optional, Presence::OptionalComputed], 0)
    );
}

#[test]
fn a_read_that_two_paths_share_adds_no_data_source_in_the_second_run() {
    let mut api = document(BAR);
    let item = api["paths"]["/drinks/{id}"].clone();
    let parameters = |names: &[&str]| {
        let parameter = |name| json!({"name": name, "in": "path", "required": true, "schema": {"type": "string"}});
        Vec::from_iter(names.iter().map(parameter))
    };
    api["paths"]["/drinks/{id}/{revision}"] =
        json!({"parameters": parameters(&["id", "revision"]), "get": item["get"]});
    api["paths"]["/cup/hot/{cupId}"] = json!({"parameters": parameters(&["cupId"]), "get": item["get"], "post": item["put"], "delete": item["delete"]});
    api["paths"]["/cup/hot/{cupId}/{action}"] = json!({"parameters": parameters(&["cupId", "action"]), "post": item["put"], "delete": item["delete"]});
    let first = Run::first_of(&api, BAR);
    let second = first.regenerated(&api, BAR, &[]);
    assert_eq!((second.model, second.offers), (first.model, Vec::new()));
}
