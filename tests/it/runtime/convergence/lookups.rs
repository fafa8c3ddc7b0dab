//! Data sources and imports that find an object by several values, or by labels.

use super::WIDGET;
use super::api::{Api, api, document};
use crate::language::{lowered_after, regenerated};
use serde_json::{Value as Json, json};

const BY: &str = "defaults: {data_sources: {one: {by: [slug, rack, labels]}}}";

fn filtered_by(names: &[&str]) -> Json {
    let text = json!({"type": "string"});
    let mut document = document(
        "put",
        json!({"slug": text, "rack": {"type": "integer"}, "labels": {"type": "object", "additionalProperties": text}}),
    );
    let parameter = |name: &&str| json!({"name": name, "in": "query", "schema": {"type": if name.contains("page") { "integer" } else { "string" }}});
    document["paths"]["/widgets"]["get"]["parameters"] = names.iter().map(parameter).collect();
    document
}

/// Its list ignores all filters.
async fn three(document: &Json, mapping: &str) -> Api {
    let api = api(document, mapping, |store, line, body| {
        store.respond(line.split('?').next().unwrap(), body)
    })
    .await;
    for (name, rack, slug, env) in [
        ("eth0", 1, "oslo", "prod"),
        ("eth0", 2, "rome", "test"),
        ("eth1", 2, "a/b,c", "prod"),
    ] {
        let widget = json!({"name": name, "rack": rack, "slug": slug, "labels": {"env": env, "a.io/b": "c"}});
        api.store().respond("POST /widgets", &widget);
    }
    api
}

async fn imported(api: &mut Api, id: &str) -> Json {
    api.import(id).await;
    api.core.state(WIDGET).unwrap().json()["id"].clone()
}

#[tokio::test]
async fn a_data_source_and_an_import_find_the_same_object_with_the_same_filters() {
    let mut api = three(&filtered_by(&["name", "filter[slug]", "labelSelector"]), BY).await;
    for (arguments, import, id, query) in [
        (
            json!({"slug": "oslo"}),
            "slug:oslo",
            "w1",
            "filter%5Bslug%5D=oslo",
        ),
        (
            json!({"name": "eth0", "rack": 2}),
            "name:eth0,rack:2",
            "w2",
            "name=eth0",
        ),
        (
            json!({"labels": {"env": "prod"}, "rack": 2}),
            "rack:2,labels.env:prod",
            "w3",
            "labelSelector=env%3Dprod",
        ),
        (
            json!({"slug": "a/b,c"}),
            r"slug:a/b\,c",
            "w3",
            "filter%5Bslug%5D=a%2Fb%2Cc",
        ),
    ] {
        let list = format!("GET /widgets?{query}");
        let found = api.core.read_data_source("acme_widget", arguments).await;
        assert_eq!(found.unwrap()["id"], id);
        assert_eq!(api.lines()[0], list);
        assert_eq!(imported(&mut api, import).await, id);
        assert_eq!(api.lines()[1..], [list, format!("GET /widgets/{id}")]);
    }
}

#[tokio::test]
async fn none_or_several_are_an_error_with_the_candidates() {
    let mut api = three(&filtered_by(&[]), BY).await;
    for (arguments, import, part) in [
        (json!({"name": "eth0"}), "name:eth0", r#"one of "w1", "w2""#),
        (
            json!({"slug": "Rome"}),
            "slug:Rome",
            "No object has this `slug`",
        ),
        (
            json!({"labels": {"a.io/b": "c"}}),
            "labels.a.io/b:c",
            "lists 3 objects",
        ),
    ] {
        let read = api.core.read_data_source("acme_widget", arguments).await;
        for error in [
            read.unwrap_err(),
            api.core.import(WIDGET, import).await.unwrap_err(),
        ] {
            assert!(error.to_string().contains(part), "{error}");
        }
        assert!(api.core.state(WIDGET).is_none());
    }
    api.lines();
    for arguments in [
        json!({}),
        json!({"id": "w1", "slug": "rome"}),
        json!({"labels": {}}),
    ] {
        api.core
            .read_data_source("acme_widget", arguments)
            .await
            .unwrap_err();
    }
    assert_eq!(api.lines(), [""; 0]);
}

#[tokio::test]
async fn a_misspelled_attribute_is_an_error_with_the_form() {
    let mut api = three(&filtered_by(&[]), BY).await;
    for id in ["slgu:oslo", "name:eth0,slgu:oslo"] {
        let error = api.core.import(WIDGET, id).await.unwrap_err().to_string();
        assert!(
            error.contains("<attribute>:<value>") && error.contains("`slug`"),
            "{error}"
        );
        assert!(api.core.state(WIDGET).is_none());
    }
}

#[tokio::test]
async fn an_id_that_looks_like_a_lookup_keeps_its_meaning() {
    let mut api = three(&filtered_by(&[]), "").await;
    assert_eq!(imported(&mut api, "slug:oslo").await, "w1");
    for path in ["slug:oslo", "slug%3Aoslo"] {
        api.store()
            .widgets
            .insert(path.into(), json!({"id": "slug:oslo", "name": "odd"}));
    }
    assert_eq!(imported(&mut api, "slug:oslo").await, "slug:oslo");
}

#[tokio::test]
async fn any_list_of_the_type_serves_an_import() {
    let in_list = format!("{BY}\nresources: {{widget: {{read: {{list: GET /widgets}}}}}}")
        .replace(", labels", "");
    for mapping in [
        "generate: {list: none}",
        "generate: {data_sources: none}",
        &in_list,
    ] {
        let mut api = three(&filtered_by(&[]), mapping).await;
        assert_eq!(
            imported(&mut api, "name:eth0,rack:2").await,
            "w2",
            "{mapping}"
        );
    }
    let mut api = three(&filtered_by(&[]), &in_list).await;
    let found = api
        .core
        .read_data_source("acme_widget", json!({"name": "eth0", "rack": 2}))
        .await;
    assert_eq!(found.unwrap()["id"], "w2");
}

#[tokio::test]
async fn an_import_among_5000_objects_takes_three_requests() {
    for parameters in [&["name", "page", "per_page"][..], &["name", "page"]] {
        let server = fake_api::FakeApi::start((), |(), request| {
            let widget =
                |number: u32| json!({"id": number.to_string(), "name": format!("n{number}")});
            let page = request
                .query("page")
                .map_or(1, |page| page.parse::<usize>().unwrap());
            let name = request.query("name").unwrap_or_default();
            let listed = (0..5000).filter(|number| format!("n{number}").contains(&name));
            match request.path().strip_prefix("/widgets/").map(str::parse) {
                Some(Ok(number)) => (200, widget(number)),
                Some(Err(_)) => (400, json!({"message": "not a number"})),
                None => (
                    200,
                    listed
                        .skip(page.saturating_sub(1) * 50)
                        .take(50)
                        .map(widget)
                        .collect(),
                ),
            }
            .into()
        });
        let mut core = super::attach(&filtered_by(parameters), "", &server.url).await;
        core.import(WIDGET, "name:n4711").await.unwrap();
        assert_eq!(core.state(WIDGET).unwrap().json()["id"], "4711");
        assert_eq!(server.lines().len(), 3, "{:?}", server.lines());
    }
}

#[tokio::test]
async fn parents_come_first_or_by_name_or_from_the_provider() {
    let mut document = crate::generation::inference::conventions::document(
        "crud /orgs/{org}/widgets name! W=id,name\nget /orgs/{org}/widgets - *W=id,name",
    );
    document["info"]["title"] = json!("Acme");
    let mut api = api(
        &document,
        "provider: {parameters: {org: {}}}",
        |_, line, _| match line {
            "GET /orgs/o/widgets" => (200, json!([{"id": "7", "name": "a/b"}])),
            "GET /orgs/o/widgets/7" => (200, json!({"id": "7", "name": "a/b"})),
            _ => (404, json!({"message": "not found"})),
        },
    )
    .await;
    let error = api.core.import(WIDGET, "name:a/b").await.unwrap_err();
    assert!(
        error
            .to_string()
            .contains("lacks `org`. To look the object up, write <org>/<attribute>"),
        "{error}"
    );
    for id in ["o/name:a/b", "name:a/b,org:o"] {
        assert_eq!(imported(&mut api, id).await, "7");
    }
    api.core
        .configure(json!({"endpoint": api.server.url, "org": "o"}))
        .await
        .unwrap();
    assert_eq!(imported(&mut api, "name:a/b").await, "7");
}

#[test]
fn the_default_lookups_pass_the_lock_and_must_exist() {
    let document = filtered_by(&[]);
    let mut model = regenerated(None, &document, "version: 4");
    for (mapping, by) in [
        (BY, &["labels", "name", "rack", "slug"][..]),
        ("version: 4", &["name"]),
    ] {
        model = regenerated(Some(&model), &document, mapping);
        assert_eq!(
            model.data_sources["acme_widget"]
                .search
                .as_ref()
                .unwrap()
                .by,
            by
        );
    }
    let (model, messages) = lowered_after(None, &document, &BY.replace("slug", "slgu"));
    assert!(
        model.is_none() && messages[0].message.contains("`slgu`"),
        "{messages:?}"
    );
}

#[tokio::test]
async fn a_second_match_on_a_later_short_page_is_found() {
    let server = fake_api::FakeApi::start((), |(), request| {
        match (request.path(), request.query("page").as_deref()) {
            ("/widgets", None | Some("1")) => (
                200,
                json!([{"id": "1", "name": "a"}, {"id": "2", "name": "ab"}]),
            ),
            ("/widgets", Some("2")) => (200, json!([{"id": "3", "name": "a"}])),
            ("/widgets", _) => (200, json!([])),
            _ => (404, json!({"message": "not found"})),
        }
        .into()
    });
    let mut core = super::attach(&filtered_by(&["name", "page"]), "", &server.url).await;
    let error = core.import(WIDGET, "name:a").await.unwrap_err();
    assert!(error.to_string().contains("lists 2 objects"), "{error}");
}

#[tokio::test]
async fn an_object_that_is_found_by_a_label_shows_all_its_labels() {
    let mut api = three(&filtered_by(&[]), BY).await;
    let all = json!({"env": "test", "a.io/b": "c"});
    for (arguments, labels) in [
        (json!({"labels": {"env": "test"}}), &json!({"env": "test"})),
        (json!({"id": "w2"}), &all),
    ] {
        let found = api.core.read_data_source("acme_widget", arguments).await;
        let found = found.unwrap();
        assert_eq!([&found["labels"], &found["labels_all"]], [labels, &all]);
    }
}

/// Lists 500 widgets in pages. Its `name` splits at commas, its `slug` refuses capitals, and its `rack` is a rack's name.
fn with_awkward_filters() -> fake_api::FakeApi<()> {
    fake_api::FakeApi::start((), |(), request| {
        let widget = |number: usize| match number {
            400 => json!({"id": "400", "name": "left,right", "slug": "Oslo", "rack": 400}),
            _ => {
                json!({"id": number.to_string(), "name": format!("n{number}"), "slug": format!("s{number}"), "rack": number})
            }
        };
        if let Some(id) = request.path().strip_prefix("/widgets/") {
            return match id.parse() {
                Ok(number) => (200, widget(number)).into(),
                Err(_) => (400, json!({"message": "not a number"})).into(),
            };
        }
        let [name, slug, rack] = ["name", "slug", "rack"].map(|one| request.query(one));
        if slug
            .as_ref()
            .is_some_and(|slug| *slug != slug.to_lowercase())
        {
            return (400, json!({"message": "not a slug"})).into();
        }
        let listed = (0..500).map(widget).filter(|one| {
            name.as_ref()
                .is_none_or(|names| names.split(',').any(|name| one["name"] == name))
                && slug.as_ref().is_none_or(|slug| one["slug"] == **slug)
                && rack
                    .as_ref()
                    .is_none_or(|rack| **rack == format!("rack-{}", one["rack"]))
        });
        let page = request
            .query("page")
            .map_or(1, |page| page.parse::<usize>().unwrap());
        (
            200,
            listed.skip(page.saturating_sub(1) * 50).take(50).collect(),
        )
            .into()
    })
}

#[tokio::test]
async fn a_filter_that_cannot_take_the_value_hides_no_object() {
    let server = with_awkward_filters();
    let document = filtered_by(&["name", "slug", "rack", "page"]);
    let mut core = super::attach(&document, BY, &server.url).await;
    for (arguments, import) in [
        (json!({"name": "left,right"}), r"name:left\,right"),
        (json!({"slug": "Oslo"}), "slug:Oslo"),
        (json!({"rack": 400}), "rack:400"),
    ] {
        let found = core.read_data_source("acme_widget", arguments).await;
        assert_eq!(found.unwrap()["id"], "400", "{import}");
        core.set_state(WIDGET, None);
        core.import(WIDGET, import).await.unwrap();
        assert_eq!(core.state(WIDGET).unwrap().get("/id"), "400");
    }
}

#[tokio::test]
async fn a_filter_that_finds_another_object_proves_absence_without_the_whole_list() {
    let server = with_awkward_filters();
    let mut core = super::attach(&filtered_by(&["name", "page"]), BY, &server.url).await;
    let found = core
        .read_data_source("acme_widget", json!({"name": "none"}))
        .await;
    let error = found.unwrap_err().to_string();
    assert!(error.contains("No object has"), "{error}");
    let lines = server.lines();
    assert!(
        lines.iter().any(|line| line.contains("name=n0")),
        "{lines:?}"
    );
    assert!(
        lines.iter().all(|line| !line.contains("page=3")),
        "{lines:?}"
    );
}
