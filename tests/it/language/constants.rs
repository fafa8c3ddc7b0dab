//! A constant in place of a path parameter changes its resource, and adds no type.

use super::*;
use crate::runtime::convergence::api::Store;

const SHOP: &str = "crud /shops/{shop}/widgets name!,size id,name,size
    get /shops/{shop}/widgets - *id,name,size
    crud /shops/{shop}/widgets/{widget_id}/parts title! id,title";
const CREATE: &str = "create: POST /shops/main/widgets";
const READ: &str = "read: 'GET /shops/main/widgets/{id}'";
const WRITES: &str =
    "update: 'PUT /shops/main/widgets/{id}', delete: 'DELETE /shops/main/widgets/{id}'";
const DELETE_IN_ANY: &str = "delete: 'DELETE /shops/{shop}/widgets/{id}'";

fn shop() -> Json {
    document(&SHOP.replace("id,", "id!,"))
}

fn types(model: &Provider) -> [Vec<&String>; 2] {
    [
        model.resources.keys().collect(),
        model.data_sources.keys().collect(),
    ]
}

fn in_main(store: &mut Store, line: &str, body: &Json) -> Response {
    match line.contains(" /shops/main/widgets") {
        true => store.respond(&line.replace("/shops/main", ""), body),
        false => (400, json!({"message": format!("unexpected {line}")})),
    }
}

async fn works(mapping: &str, shop_argument: Option<&str>) {
    let mut api = api(&shop(), mapping, in_main).await;
    for size in ["small", "large"] {
        let mut config = json!({"name": "a", "size": size});
        if let Some(shop) = shop_argument {
            config["shop"] = json!(shop);
        }
        api.converges(&config).await;
        assert_eq!(
            (api.ids(), &api.first()["size"]),
            (vec!["w1".to_owned()], &json!(size))
        );
    }
    api.core.destroy(WIDGET).await.unwrap();
    assert_eq!(api.ids(), [""; 0], "{mapping}");
}

#[tokio::test]
async fn the_constant_of_a_create_holds_for_the_resource_and_its_data_sources() {
    let plain = regenerated(None, &shop(), "version: 4");
    for at in [
        "",
        "at: '/shops/{shop}/widgets', ",
        "at: /shops/main/widgets, ",
    ] {
        for calls in [
            CREATE.to_owned(),
            format!("{CREATE}, {READ}"),
            format!("{CREATE}, {READ}, {WRITES}"),
            format!("{CREATE}, {READ}, {DELETE_IN_ANY}"),
        ] {
            let mapping = mapping(4, &format!("{at}{calls}"));
            assert!(lowered(&shop(), &mapping).1.is_empty(), "{mapping}");
            for previous in [None, Some(&plain)] {
                let model = regenerated(previous, &shop(), &mapping);
                assert_eq!(types(&model), types(&plain), "{mapping}");
                let widget = &model.resources["acme_widget"];
                assert_eq!(widget.import, ["id"], "{mapping}");
                assert!(!widget.attributes.contains_key("shop"), "{mapping}");
                for name in ["acme_widget", "acme_widgets"] {
                    let path = &model.data_sources[name].read.path;
                    assert!(path.starts_with("/shops/main/"), "{mapping}{name}: {path}");
                }
                let others = model.resources.iter().filter(|one| one.0 != "acme_widget");
                for (name, child) in others {
                    assert_eq!(child.import, plain.resources[name].import);
                }
            }
            works(&mapping, None).await;
        }
    }
}

#[tokio::test]
async fn a_constant_in_some_calls_leaves_the_argument_to_the_others() {
    let plain = regenerated(None, &shop(), "version: 4");
    let kept = "read: 'GET /shops/{shop}/widgets/{id}'";
    for entry in [
        READ.to_owned(),
        WRITES.to_owned(),
        format!("{CREATE}, {kept}"),
        format!("{CREATE}, {DELETE_IN_ANY}"),
    ] {
        let mapping = mapping(4, &entry);
        assert_eq!(
            types(&regenerated(None, &shop(), &mapping)),
            types(&plain),
            "{entry}"
        );
        works(&mapping, Some("main")).await;
    }
}

#[test]
fn a_child_or_a_data_source_with_constants_adds_no_other_type() {
    let plain = regenerated(None, &shop(), "version: 4");
    let (name, _) = plain
        .resources
        .iter()
        .find(|one| one.0.ends_with("part"))
        .unwrap();
    let create = "POST /shops/main/widgets/{widget_id}/parts";
    let mapping = format!(
        "resources: {{{}: {{create: '{create}'}}}}",
        &name["acme_".len()..]
    );
    let model = regenerated(None, &shop(), &mapping);
    assert_eq!(types(&model), types(&plain));
    assert_eq!(model.resources[name].import, ["widget_id", "id"]);

    let mapping =
        "data_sources: {stock: GET /shops/main/widgets, item: 'GET /shops/main/widgets/{id}'}";
    let mut model = regenerated(None, &shop(), mapping);
    for name in ["acme_stock", "acme_item"] {
        assert!(
            !model
                .data_sources
                .remove(name)
                .unwrap()
                .attributes
                .contains_key("shop")
        );
    }
    assert_eq!(types(&model), types(&plain));
}

#[test]
fn each_of_two_constants_can_have_an_entry() {
    let entry = format!("{{{CREATE}, {READ}, {WRITES}}}");
    let mapping = format!(
        "resources: {{widget: {entry}, trial: {}}}",
        entry.replace("main", "test")
    );
    let model = regenerated(None, &shop(), &mapping);
    assert_eq!(model.resources.len(), 3, "{:?}", types(&model));
    assert_eq!(
        model.resources["acme_trial"].operations.create.path,
        "/shops/test/widgets"
    );
}

#[test]
fn a_mapping_that_ignores_the_former_duplicate_still_loads() {
    let entry = format!("at: '/shops/{{shop}}/widgets', {CREATE}, {READ}, {WRITES}");
    let model = regenerated(
        None,
        &shop(),
        &(mapping(4, &entry) + "ignore: [main_widget]"),
    );
    assert_eq!(model.resources.len(), 2, "{:?}", types(&model));
}
