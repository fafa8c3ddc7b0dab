//! Tests of data sources, against an API on the loopback interface.

use super::*;
use crate::declaration::{attribute, constant, cursor, get, integer, object, search, string, text};
use crate::mock::{Mock, answer, client, text as messages};
use tfsdk::schema::Presence as Sets;
use tfsdk::{Context, Diagnostics};

static OWNER: &[Attribute] = &[string("email").required(), string("pin").not_returned()];
static DRINK: &[Attribute] = &[
    integer("id").computed().keeps_prior_value(),
    string("name").required(),
    string("password").optional().sensitive().not_returned(),
    object("owner", OWNER).optional(),
];
static BY_ID: &[Attribute] = &[integer("id").required()];
static FILTERS: &[Attribute] = &[
    string("stand").required(),
    string("kind").optional(),
    string("sort").optional().default(&text("name")),
];
static ONE: declaration::DataSource = declaration::DataSource::one(
    "kiosk_drink",
    DRINK,
    BY_ID,
    get("/drinks/{drink_id}").unwraps("/data"),
)
.path_parameters(&[("drink_id", "id")]);
static MANY: declaration::DataSource = declaration::DataSource::many(
    "kiosk_drinks",
    "drinks",
    DRINK,
    FILTERS,
    get("/stands/{stand}/drinks").unwraps("/items").query(&[
        ("kind", attribute("kind")),
        ("sort", attribute("sort")),
        ("all", constant("1")),
    ]),
);

static BY_ID_OR_NAME: &[Attribute] = &[
    string("stand").required(),
    integer("id").optional(),
    string("name").optional(),
];
static FOUND: declaration::DataSource = declaration::DataSource::one(
    "kiosk_drink",
    DRINK,
    BY_ID_OR_NAME,
    get("/stands/{stand}/drinks/{id}"),
)
.found_by(&search(
    get("/stands/{stand}/drinks")
        .unwraps("/items")
        .query(&[("name", attribute("name"))])
        .pages(&cursor("after", "/next")),
    &["name"],
));

async fn read(
    declaration: &'static declaration::DataSource,
    mock: &Mock,
    given: &[(&str, Value)],
) -> (Value, Diagnostics) {
    let kind = RestDataSourceType::new(declaration);
    let config = Value::object(kind.schema().block.attributes.keys().map(|name| {
        let given = given.iter().find(|(given, _)| given == name);
        (
            name.to_string(),
            given.map_or(Value::Null, |(_, value)| value.clone()),
        )
    }));
    let source = kind.data_source(Some(client(&mock.address, None).await));
    let mut response = ReadDataSourceResponse {
        state: config.clone(),
        ..ReadDataSourceResponse::default()
    };
    let request = ReadDataSourceRequest {
        context: &Context::default(),
        config: &config,
    };
    source.read(request, &mut response).await;
    (response.state, response.diagnostics)
}

#[test]
fn what_is_found_is_computed() {
    let block = RestDataSourceType::new(&ONE).schema().block;
    let names: Vec<_> = block.attributes.keys().map(|name| name.as_ref()).collect();
    assert_eq!(names, ["id", "name", "owner"]);
    assert_eq!(block.attributes["id"].presence, Sets::Required);
    assert_eq!(block.attributes["name"].presence, Sets::Computed);
    let AttributeKind::Nested(_, owner) = &block.attributes["owner"].kind else {
        panic!("owner")
    };
    assert_eq!(owner.len(), 1);
    assert_eq!(owner["email"].presence, Sets::Computed);
    let block = RestDataSourceType::new(&MANY).schema().block;
    let names: Vec<_> = block.attributes.keys().map(|name| name.as_ref()).collect();
    assert_eq!(names, ["drinks", "kind", "sort", "stand"]);
}

fn drink(id: i64, name: &str) -> Value {
    let owner = Value::object([("email", "e".into())]);
    Value::object([("id", id.into()), ("name", name.into()), ("owner", owner)])
}

#[tokio::test]
async fn an_element_is_found_in_its_parent() {
    static RATE: declaration::DataSource = declaration::DataSource::one(
        "kiosk_rate",
        &[string("name").required(), integer("value").required()],
        &[string("name").required()],
        get("/board")
            .unwraps("/rates")
            .among(&[("name", "name")])
            .entries("value"),
    );
    let mock = Mock::start(|_| answer(200, r#"{"rates": {"a": 1, "b": 2}}"#)).await;
    let (state, _) = read(&RATE, &mock, &[("name", "b".into())]).await;
    assert_eq!(state.attribute("value"), Some(&2.into()));
    assert_eq!(mock.lines(), ["GET /board"]);
    let (_, diagnostics) = read(&RATE, &mock, &[("name", "c".into())]).await;
    assert!(messages(&diagnostics).contains("No object has this `name`"));
}

#[tokio::test]
async fn one_object_is_looked_up() {
    let mock = Mock::start(|call| match call.before {
        0 => answer(
            200,
            r#"{"data": {"id": "7", "name": "Tea", "owner": {"email": "e", "pin": "1"}}}"#,
        ),
        1 => answer(200, r#"{"data": null}"#),
        2 => answer(404, r#"{"error": "no such drink"}"#),
        _ => answer(200, "[]"),
    })
    .await;
    let (state, diagnostics) = read(&ONE, &mock, &[("id", 7.into())]).await;
    assert!(diagnostics.is_empty(), "{}", messages(&diagnostics));
    assert_eq!(state, drink(7, "Tea"));
    for what in ["returned no object", "no such drink", "returned no object"] {
        let (_, diagnostics) = read(&ONE, &mock, &[("id", 7.into())]).await;
        assert!(
            messages(&diagnostics).contains(what),
            "{}",
            messages(&diagnostics)
        );
    }
    assert_eq!(mock.lines()[0], "GET /drinks/7");
}

#[tokio::test]
async fn an_empty_body_is_an_empty_list_only_with_204() {
    let mock = Mock::start(|call| answer(if call.before == 0 { 200 } else { 204 }, "")).await;
    let (_, diagnostics) = read(&MANY, &mock, &[("stand", "n".into())]).await;
    let errors = messages(&diagnostics);
    assert!(
        diagnostics.has_errors() && errors.contains("returned an empty response instead of a list"),
        "{errors}"
    );
    let (state, diagnostics) = read(&MANY, &mock, &[("stand", "n".into())]).await;
    assert_eq!(messages(&diagnostics), "");
    assert_eq!(state.attribute("drinks"), Some(&Value::list([])));
}

#[tokio::test]
async fn a_cut_list_is_an_error() {
    let mock = Mock::start(|call| match call.before {
        0 => answer(200, r#"{"items": [{"id": 1, "name": "a"}], "total": 2}"#),
        1 => answer(200, r#"{"items": [{"id": 1, "name": "a"}], "total": 1}"#),
        2 => answer(200, r#"{"items": []}"#).header("x-total-count", "7"),
        _ => answer(200, r#"{"items": []}"#).header("link", "</x?page=2>; rel=\"next\""),
    })
    .await;
    for sign in ["`total`", "", "X-Total-Count", "Link header"] {
        let (_, diagnostics) = read(&MANY, &mock, &[("stand", "n".into())]).await;
        let errors = messages(&diagnostics);
        assert_eq!(diagnostics.has_errors(), !sign.is_empty(), "{errors}");
        assert_eq!(diagnostics.is_empty(), sign.is_empty(), "{errors}");
        assert!(errors.contains(sign), "{errors}");
    }
}

#[tokio::test]
async fn a_collection_is_read() {
    let mock = Mock::start(|call| match call.before {
        0 => answer(
            200,
            r#"{"items": [{"id": 1, "name": "a", "owner": {"email": "e"}},
            {"id": 2, "name": "b", "owner": {"email": "e"}}]}"#,
        ),
        1 => answer(200, r#"{"total": 0}"#),
        _ => answer(200, r#"{"items": [{"id": "x"}]}"#),
    })
    .await;
    let given = [("stand", "n".into()), ("kind", "hot & cold".into())];
    let (state, diagnostics) = read(&MANY, &mock, &given).await;
    assert_eq!(messages(&diagnostics), "");
    let expected = Value::object([
        ("drinks", Value::list([drink(1, "a"), drink(2, "b")])),
        ("stand", "n".into()),
        ("kind", "hot & cold".into()),
        ("sort", "name".into()),
    ]);
    assert_eq!(state, expected);
    assert_eq!(
        mock.lines(),
        ["GET /stands/n/drinks?kind=hot%20%26%20cold&sort=name&all=1"]
    );
    let (state, diagnostics) = read(&MANY, &mock, &given).await;
    assert!(diagnostics.is_empty());
    assert_eq!(state.attribute("drinks"), Some(&Value::list([])));
    let (_, diagnostics) = read(&MANY, &mock, &given).await;
    assert!(
        messages(&diagnostics).contains("(at /items/0/id)"),
        "{}",
        messages(&diagnostics)
    );
}

#[tokio::test]
async fn one_object_is_found_by_its_name() {
    let mock = Mock::start(|call| match call.line.as_str() {
        "GET /stands/n/drinks?name=Tea" => answer(
            200,
            r#"{"items": [{"id": 1, "name": "Teapot"}], "next": "b"}"#,
        ),
        "GET /stands/n/drinks?name=Tea&after=b" => {
            answer(200, r#"{"items": [{"id": 7, "name": "Tea"}]}"#)
        }
        "GET /stands/n/drinks/7" => {
            answer(200, r#"{"id": 7, "name": "Tea", "owner": {"email": "e"}}"#)
        }
        _ => answer(404, ""),
    })
    .await;
    for given in [("name", Value::from("Tea")), ("id", 7.into())] {
        let (state, diagnostics) = read(&FOUND, &mock, &[("stand", "n".into()), given]).await;
        assert!(diagnostics.is_empty(), "{}", messages(&diagnostics));
        let mut expected = drink(7, "Tea");
        let members = expected.as_object_mut().unwrap();
        members.insert("stand".to_owned(), "n".into());
        assert_eq!(state, expected);
    }
    assert_eq!(mock.lines().len(), 4);
}

#[tokio::test]
async fn a_name_must_be_of_one_object() {
    let list = |items: &str| answer(200, format!(r#"{{"items": [{items}]}}"#));
    let same: Vec<_> = (1..8)
        .map(|id| format!(r#"{{"id": {id}, "name": "Tea"}}"#))
        .collect();
    let mock = Mock::start(move |call| match call.before {
        // A lookup that finds nothing asks again without its filter.
        _ if !call.line.contains("Tea") => list(""),
        0 => list(r#"{"id": 1, "name": "tea"}"#),
        1 => list(&same.join(", ")),
        2 => answer(
            200,
            r#"{"items": [{"id": 7, "name": 5}, 3, null], "next": null}"#,
        ),
        _ => answer(500, r#"{"message": "boom"}"#),
    })
    .await;
    let given = [("stand", "n".into()), ("name", "Tea".into())];
    for words in [
        "No object has this `name` in this `stand`. GET /stands/n/drinks lists none.",
        "but the data source requires exactly one. GET /stands/n/drinks lists 7 objects. Set `id` instead, to one of 1, \
         2, 3, 4, 5, ….",
        "No object has",
        "GET /stands/n/drinks returned 500",
    ] {
        let (_, diagnostics) = read(&FOUND, &mock, &given).await;
        let found = messages(&diagnostics);
        assert!(diagnostics.has_errors() && found.contains(words), "{found}");
    }
}

#[tokio::test]
async fn single_values_are_a_plain_list_over_all_pages() {
    static PORTS: declaration::DataSource = declaration::DataSource::many(
        "kiosk_ports",
        "ports",
        &[integer("value").computed().sensitive().whole()],
        &[],
        get("/ports")
            .unwraps("/items")
            .pages(&cursor("after", "/next")),
    );
    let mock = Mock::start(|call| match call.line.as_str() {
        "GET /ports" => answer(200, r#"{"items": [80, 443], "next": "a"}"#),
        _ => answer(200, r#"{"items": [22]}"#),
    })
    .await;
    let (state, diagnostics) = read(&PORTS, &mock, &[]).await;
    assert_eq!(messages(&diagnostics), "");
    assert_eq!(
        state.attribute("ports"),
        Some(&Value::list([80, 443, 22].map(Value::from)))
    );
    let schema = RestDataSourceType::new(&PORTS).schema();
    let ports = &schema.block.attributes["ports"];
    assert!(ports.sensitive && !matches!(ports.kind, AttributeKind::Nested(..)));
}

#[tokio::test]
async fn a_lookup_passes_over_other_forms_and_what_is_deleted() {
    static HOT: &[Attribute] = &[
        integer("id").computed(),
        string("name").required(),
        string("kind").constant(&text("hot")),
    ];
    static SOURCE: declaration::DataSource =
        declaration::DataSource::one("kiosk_hot", HOT, BY_ID_OR_NAME, get("/drinks/{id}"))
            .found_by(&search(get("/drinks"), &["name"]))
            .soft_delete(&declaration::deleted_once_set("deleted"));
    let all = [
        r#"{"id": 0, "name": "Tea", "kind": "cold"}"#,
        r#"{"id": 1, "name": "Tea", "kind": "hot", "deleted": true}"#,
        r#"{"id": 2, "name": "Tea", "kind": "hot"}"#,
    ];
    let mock = Mock::start(move |call| match call.line.strip_prefix("GET /drinks/") {
        Some(id) => answer(200, all[id.parse::<usize>().unwrap()]),
        None => answer(200, format!("[{}]", all.join(","))),
    })
    .await;
    let (state, _) = read(&SOURCE, &mock, &[("name", "Tea".into())]).await;
    assert_eq!(state.attribute("id"), Some(&2.into()));
    for id in [0, 1] {
        let (_, diagnostics) = read(&SOURCE, &mock, &[("id", id.into())]).await;
        assert!(messages(&diagnostics).contains("deleted or of another type"));
    }
}
