//! An API that really changes: the provider follows it, or the regeneration says what to do.

use super::bar::{Api, BAR, LIMITED, NONE, Run, SIZE, document, lower, with};
use crate::model::{Argument, Literal, Presence, Returned};
use gen_lower::evolve::{Lock, changelog, diff};
use serde_json::{Value, json};

const FIXED: Api = Api {
    item: &["get", "delete"],
    ..BAR
};

fn yaml(text: &str) -> Value {
    serde_yaml::from_str(text).unwrap()
}

fn with_key(api: Api, name: &str) -> Value {
    let text = document(api)
        .to_string()
        .replace("{id}", &format!("{{{name}}}"));
    yaml(&text.replace(r#""name":"id""#, &format!(r#""name":"{name}""#)))
}

fn with_query(name: &str) -> Value {
    let (mut document, parameter) = (
        document(FIXED),
        json!([{"name": name, "in": "query", "required": true, "schema": {"type": "string"}}]),
    );
    document["paths"]["/drinks"]["parameters"] = parameter.clone();
    document["paths"]["/drinks/{id}"]["get"]["parameters"] = parameter;
    document
}

fn with_create(api: Api, schema: &str) -> Value {
    let mut document = document(api);
    document["paths"]["/drinks"]["post"]["requestBody"]["content"]["application/json"]["schema"] =
        yaml(schema);
    document
}

/// The mapping lines in a message.
fn lines(text: &str) -> Vec<&str> {
    text.split('`')
        .skip(1)
        .step_by(2)
        .filter(|one| one.contains(": {"))
        .collect()
}

fn log(old: &Run, new: &Run) -> String {
    changelog::section(&diff(&old.model, &new.model))
}

#[test]
fn a_path_parameter_may_have_any_name_for_the_same_key() {
    let api = with("slug: {type: string}, username: {type: string}");
    for (old, new) in [
        ("id", "drinkId"),
        ("id", "drink"),
        ("id", "uuid"),
        ("drink_slug", "drink_id_or_slug"),
        ("slug", "p1"),
        ("username", "the_username"),
    ] {
        let first = Run::first_of(&with_key(api, old), api);
        assert_eq!(
            first.regenerated(&with_key(api, new), api, &[]).model,
            first.model,
            "{new}"
        );
    }
}

#[test]
fn the_mapping_may_have_either_spelling_of_a_path() {
    let [old, new] = [
        "update: 'PUT /drinks/{id}'",
        "update: 'PUT /drinks/{drinkId}'",
    ]
    .map(|entry| Api { entry, ..BAR });
    let first = Run::first(old);
    for api in [old, new] {
        assert_eq!(
            first
                .regenerated(&with_key(api, "drinkId"), api, &[])
                .drink()
                .operations,
            first.drink().operations
        );
    }
}

#[test]
fn another_key_stops_with_a_line_for_each_answer() {
    let api = with("username: {type: string}");
    let (first, later) = (Run::first(api), with_key(api, "username"));
    let refusal = first.refusal(&later, api);
    let keys = lines(&refusal).into_iter().map(|mapping| {
        first
            .regenerated(&later, Api { mapping, ..api }, &[])
            .drink()
            .import
            .concat()
    });
    assert_eq!(Vec::from_iter(keys), ["username", "id"], "{refusal}");
}

#[test]
fn a_renamed_query_parameter_keeps_its_attribute_unless_it_is_another_key() {
    let first = Run::first_of(&with_query("floor_name"), FIXED);
    let run = first.regenerated(&with_query("storey"), FIXED, &[]);
    assert!(
        diff(&first.model, &run.model)
            .iter()
            .all(|one| !one.breaking)
    );
    let wanted = [(
        "storey".to_owned(),
        Argument::Attribute("floor_name".to_owned()),
    )]
    .into();
    assert_eq!(run.drink().operations.create.query, wanted);
    assert_eq!(run.model.data_sources["bar_drink"].read.query, wanted);
    let mut limited = with_query("storey");
    limited["paths"]["/drinks"]["parameters"][0]["schema"]["maxLength"] = json!(3);
    limited["paths"]["/drinks/{id}"]["get"]["parameters"][0]["schema"]["maxLength"] = json!(3);
    assert_eq!(
        first.regenerated(&limited, FIXED, &[]).breaks,
        ["floor_name is validated more strictly: `length at most 3`"]
    );
    let refusal = first.refusal(&with_query("floor_id"), FIXED);
    assert!(
        refusal.contains("move: {floor_name: floor_id}"),
        "{refusal}"
    );
    for mapping in lines(&refusal) {
        first.regenerated(&with_query("floor_id"), Api { mapping, ..FIXED }, &[]);
    }
}

#[test]
fn a_property_is_sent_and_read_in_its_new_spelling() {
    for (sent, returned) in [
        ("cup_size", "cupSize"),
        ("cup_size", "cupsize"),
        ("cupsize", "cupsize"),
    ] {
        let [to, from] = [sent, returned].map(|name| format!("{name}: {{type: string}}"));
        let run = Run::first(with("cup_size: {type: string}")).then(Api {
            sent: &to,
            returned: &from,
            ..BAR
        });
        let size = &run.drink().attributes["cup_size"];
        assert_eq!(run.breaks, NONE);
        assert_eq!(
            (&*size.request_property(), &*size.wire, size.returned),
            (sent, returned, Returned::Always)
        );
    }
}

#[test]
fn a_query_parameter_is_no_old_spelling_of_a_property() {
    let [old, new] = ["", SIZE].map(|sent| {
        let mut document = document(Api { sent, item: &["get", "patch", "delete"], ..with("Label: {type: string}") });
        document["paths"]["/drinks"]["post"] = yaml("{summary: Create a drink, parameters: [{name: label, in: query, schema: {type: string}}]}");
        document
    });
    let first = Run::first_of(&old, BAR);
    assert_eq!(first.drink().attributes["label"].wire, "label");
    let run = first.regenerated(&new, BAR, &[]);
    assert_eq!(run.breaks, NONE);
    assert_eq!(
        run.drink().attributes["label"],
        first.drink().attributes["label"]
    );
}

#[test]
fn a_new_tag_is_sent_if_the_variant_is_evident_and_is_breaking_otherwise() {
    let api = Api {
        both: SIZE,
        required: &["size"],
        ..FIXED
    };
    let variant = |tag: &str, own: &str| {
        format!(
            "{{type: object, required: [kind, {own}], properties: {{kind: {{type: string, enum: [{tag}]}}, name: {{type: string}}, {own}: {{type: string}}}}}}"
        )
    };
    let later = |own| {
        with_create(
            api,
            &format!(
                "{{oneOf: [{}, {}]}}",
                variant("hot", own),
                variant("cold", "size")
            ),
        )
    };
    let run = Run::first(api).regenerated(&later("milk"), api, &[]);
    assert_eq!(run.breaks, NONE);
    assert_eq!(
        run.drink().attributes["kind"].default,
        Some(Literal::String("cold".to_owned()))
    );
    assert_ne!(
        Run::first(api).regenerated(&later("size"), api, &[]).breaks,
        NONE
    );
}

#[test]
fn a_kept_attribute_follows_the_document_once_it_no_longer_fits() {
    let owner = "owner: {type: object, properties: {name: {type: string}}}";
    let kept = Run::first(with("owner: {type: object}")).then(with(owner));
    let unread = kept.then(Api { sent: owner, ..BAR });
    assert_eq!(unread.drink().attributes["owner"].returned, Returned::Never);
    let required = kept.then(Api {
        required: &["owner"],
        ..with(owner)
    });
    assert_eq!(
        required.drink().attributes["owner"].presence,
        Presence::Required
    );
    assert_eq!(required.breaks, ["owner is now required"]);
}

#[test]
fn a_moved_value_gets_a_move_first_and_a_drop_says_what_it_costs() {
    let later = Api {
        sent: "cup: {type: object, required: [size], properties: {size: {type: string}}}",
        required: &["cup"],
        ..FIXED
    };
    let first = Run::first(Api {
        sent: SIZE,
        required: &["size"],
        ..FIXED
    });
    let refusal = first.refusal(&document(later), later);
    assert!(refusal.contains("may replace their objects"), "{refusal}");
    let [moved, dropped] = [0, 1].map(|at| {
        first.then(Api {
            mapping: lines(&refusal)[at],
            ..later
        })
    });
    assert_eq!(moved.breaks, ["size was renamed to `cup.size`"]);
    let text = log(&first, &dropped);
    assert!(
        text.contains("Setting it replaces each existing object")
            && text.contains("The state loses its value"),
        "{text}"
    );
    let returned = Run::first(Api {
        both: SIZE,
        ..FIXED
    })
    .refusal(&document(later), later);
    assert!(
        lines(&returned)[0].contains("move: {size: cup.size}"),
        "{returned}"
    );
}

#[test]
fn one_change_of_many_attributes_is_the_first_entry() {
    let all = |most| {
        ["a", "b", "c"]
            .map(|name| format!("{name}: {{type: string, maxLength: {most}}}"))
            .join(", ")
    };
    let first = Run::first(with(&all(9)));
    let text = log(
        &first,
        &first.then(Api {
            returned: SIZE,
            ..with(&all(3))
        }),
    );
    let entries = Vec::from_iter(text.lines().filter(|line| line.starts_with('-')));
    assert!(
        entries[0].contains("`length at most 3` (resource `bar_drink`: `a`, `b`, `c`)"),
        "{text}"
    );
    assert!(entries[1].ends_with("`size` was added."), "{text}");
}

#[test]
fn a_dropped_header_and_an_equal_format_ask_nothing_of_users() {
    let cups =
        |format| format!("cups: {{type: integer, format: {format}, minimum: 0, maximum: 9}}");
    let mut earlier = document(with(&cups("int64")));
    earlier["paths"]["/drinks"]["parameters"] = yaml(
        "[{name: X-Preview, in: header, required: true, schema: {type: string, enum: [bar]}}]",
    );
    let first = Run::first_of(&earlier, BAR);
    assert_eq!(first.drink().operations.create.headers.len(), 1);
    let run = first.then(with(&cups("int32")));
    assert!(run.drink().operations.create.headers.is_empty());
    assert_eq!(run.breaks, NONE);
}

#[test]
fn only_new_offers_show_after_the_present_ones_are_declined() {
    let first = Run::first(with(SIZE));
    let sink = lower(&document(with(LIMITED)), BAR, Lock::of(first.model.clone())).1;
    let help = String::from_iter(sink.diagnostics().iter().filter_map(|one| one.help.clone()));
    let mapping = lines(&help)[0];
    assert_eq!(
        first
            .then(Api {
                mapping,
                ..with(LIMITED)
            })
            .offers,
        NONE
    );
    let offers = first
        .then(Api {
            mapping,
            ..with("size: {type: string, maxLength: 3, minLength: 2}")
        })
        .offers;
    assert_eq!(
        offers,
        [
            "`--update bar_drink` offers a change: `size` is validated more strictly: `length at least 2`"
        ]
    );
}

#[test]
fn a_renamed_id_stays_the_key() {
    for parameter in ["id", "drink_id"] {
        let later = yaml(
            &with_key(BAR, parameter)
                .to_string()
                .replace(r#""id":{"#, r#""drink_id":{"#),
        );
        let run = Run::first(BAR).regenerated(&later, BAR, &[]);
        assert_eq!(run.breaks, NONE);
        assert_eq!(
            (
                &*run.drink().import.concat(),
                &*run.drink().attributes["id"].wire
            ),
            ("id", "drink_id")
        );
    }
}

#[test]
fn an_import_has_what_the_read_newly_requires() {
    let (first, later) = (Run::first(FIXED), with_query("zone"));
    let refusal = first.refusal(&later, FIXED);
    let run = first.regenerated(
        &later,
        Api {
            mapping: lines(&refusal)[0],
            ..FIXED
        },
        &[],
    );
    assert_eq!(run.drink().import, ["id", "zone"]);
}

#[test]
fn a_nested_object_keeps_its_variant() {
    let variant = |own| {
        format!(
            "{{type: object, required: [kind, {own}], properties: {{kind: {{type: string, enum: [{own}]}}, {own}: {{type: string}}}}}}"
        )
    };
    let first = Run::first(with(
        "cup: {type: object, required: [size], properties: {size: {type: string}}}",
    ));
    let run = first.then(with(&format!(
        "cup: {{oneOf: [{}, {}]}}",
        variant("milk"),
        variant("size")
    )));
    assert_eq!(run.breaks, NONE);
    assert_eq!(
        run.drink().attributes.find("cup.kind").unwrap().default,
        Some(Literal::String("size".to_owned()))
    );
}

#[test]
fn a_property_that_only_the_update_newly_requires_is_a_warning() {
    let mut later = document(BAR);
    later["paths"]["/drinks/{id}"] = document(Api {
        sent: SIZE,
        required: &["size"],
        ..BAR
    })["paths"]["/drinks/{id}"]
        .take();
    let first = Run::first(BAR);
    let sink = lower(&later, BAR, Lock::of(first.model.clone())).1;
    let help = String::from_iter(sink.diagnostics().iter().filter_map(|one| one.help.clone()));
    let run = first.regenerated(
        &later,
        Api {
            mapping: lines(&help)[0],
            ..BAR
        },
        &[],
    );
    assert_eq!(run.breaks, ["size was added and is required"]);
}

#[test]
fn a_version_in_the_path_stays_filled_in_under_another_name() {
    let versioned = |name: &str| {
        let mut document = yaml(
            &document(BAR)
                .to_string()
                .replace("/drinks", &format!("/{{{name}}}/drinks")),
        );
        for item in document["paths"].as_object_mut().unwrap().values_mut() {
            let mut all = item["parameters"].as_array().cloned().unwrap_or_default();
            all.push(json!({"name": name, "in": "path", "required": true, "schema": {"type": "string", "default": "v2"}}));
            item["parameters"] = json!(all);
        }
        document
    };
    let run =
        Run::first_of(&versioned("version"), BAR).regenerated(&versioned("release"), BAR, &[]);
    assert_eq!(run.drink().operations.create.path, "/v2/drinks");
    assert_eq!(run.breaks, NONE);
}
