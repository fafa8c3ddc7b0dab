//! Operations that are chosen by their verbs, nouns and schemas, in paths of any style.

use super::conventions::{inferred, mapped, operations};
use generator::model::{Confidence, Provider};

/// Each resource with its operations and its import ID.
fn summary(provider: &Provider) -> Vec<String> {
    let all = provider.resources.iter();
    all.map(|(name, one)| format!("{name}: {} by {}", operations(one), one.import.join("/")))
        .collect()
}

#[track_caller]
fn assert_widget(calls: &str, expected: &str) {
    assert_eq!(summary(&inferred(calls)), [format!("x_widget: {expected}")]);
}

const REST: &str = "post /widgets New=name!,size Widget=id,name,size
                    get /widgets/{id} - Widget=id,name,size
                    delete /widgets/{id} - -";

/// The update of a widget that has the usual other operations.
fn update(calls: &str) -> Option<String> {
    let provider = inferred(&format!("{REST}\n{calls}"));
    let update = provider.resources["x_widget"].operations.update.as_ref();
    update.map(|call| format!("{} {}", call.method.as_str(), call.path))
}

const RPC: &str = "post /CreateWidget name!,size Widget=id,name,size
                   get /GetWidgetInfo?id&search - Widget=id,name,size
                   post /UpdateWidget?id! name,size Widget=id,name,size
                   post /DeleteWidget?id! - -";

#[test]
fn the_verb_may_stand_anywhere_in_the_path() {
    assert_widget(
        RPC,
        "POST /CreateWidget, GET /GetWidgetInfo, POST /UpdateWidget, POST /DeleteWidget by id",
    );
    for pattern in [
        "/widgets/VERB",
        "/widgets.VERB",
        "/VERB/widget",
        "/widgets:VERB",
        "/acme.v1.WidgetService/VERB",
        "/VERB-widget",
    ] {
        let [create, get, update, delete] =
            ["create", "get", "update", "delete"].map(|verb| pattern.replace("VERB", verb));
        assert_widget(
            &format!(
                "post {create} name!,size widgetId,name,size
                 post {get} widgetId! widgetId,name,size
                 post {update} widgetId!,name,size widgetId,name,size
                 post {delete} widgetId! -"
            ),
            &format!("POST {create}, POST {get}, POST {update}, POST {delete} by widget_id"),
        );
    }
    assert_widget(
        "post /widgets/create name!,size -
         get /widgets/get/{name} - name,size
         post /widgets/update/{name} size -
         delete /widgets/delete/{name} - -",
        "POST /widgets/create, GET /widgets/get/{name}, POST /widgets/update/{name}, DELETE /widgets/delete/{name} by name",
    );
}

#[test]
fn the_id_is_the_property_that_the_create_returns_for_it() {
    assert_widget(
        &RPC.replace("=id,", "=publicWidgetId,ownerId,"),
        "POST /CreateWidget, GET /GetWidgetInfo, POST /UpdateWidget, POST /DeleteWidget by public_widget_id",
    );
    assert_widget(
        "post /widget name!,size id,name,size
         get /widget?id! - id,name,size
         put /widget id!,name,size id,name,size
         delete /widget?id! - -",
        "POST /widget, GET /widget, PUT /widget, DELETE /widget by id",
    );
}

#[test]
fn a_create_whose_id_nothing_yields_is_no_resource_and_says_why() {
    let provider = inferred(
        &RPC.replace("name!,size Widget=id,name,size", "name!,size ok")
            .replace("?id&", "?id!&"),
    );
    assert_eq!(summary(&provider), [""; 0]);
    let skipped = provider
        .skipped
        .iter()
        .find(|one| one.subject == "POST /CreateWidget");
    let reason = &skipped.expect("a reason").reason;
    assert!(
        reason.contains("neither takes nor returns the `id` that `GET /GetWidgetInfo` needs"),
        "{reason}"
    );
}

#[test]
fn objects_may_be_created_below_a_parent_and_addressed_elsewhere() {
    assert_widget(
        "post /shops/{shop_id}/widgets name!,size Widget=id,name,size Create a widget
         get /shops/{shop_id}/widgets - *Widget=id,name,size
         patch /widgets/{id} name,size Widget=id,name,size
         delete /widgets/{id} - -",
        "POST /shops/{shop_id}/widgets, GET /shops/{shop_id}/widgets, PATCH /widgets/{id}, DELETE /widgets/{id} by shop_id/id",
    );
}

#[test]
fn a_link_never_gets_the_delete_of_the_linked_object() {
    for link in [
        "post /teams/{team_id}/users userId! User=id,name,mail Add a user to a team",
        "post /users/{id}/link account! User=id,name,mail Link a user",
    ] {
        let provider = inferred(&format!(
            "{link}\nget /users/{{id}} - User=id,name,mail\ndelete /users/{{id}} - -"
        ));
        let deletes = provider
            .resources
            .values()
            .filter(|one| one.operations.delete.is_some());
        assert_eq!(deletes.count(), 0, "{link}");
    }
}

#[test]
fn a_write_is_never_taken_for_a_read_nor_a_get_for_a_write() {
    for (usual, unsafe_one) in [
        ("get /GetWidgetInfo", "post /GetOrCreateWidget"),
        ("get /GetWidgetInfo", "get /ResetWidget"),
        ("post /CreateWidget", "get /CreateWidget"),
    ] {
        assert_eq!(
            summary(&inferred(
                &(RPC.replace(usual, unsafe_one).replace("?id!", "?other!") + "\nget /health - ok")
            )),
            [""; 0],
            "{unsafe_one}"
        );
    }
    let provider = inferred(&RPC.replace("post /DeleteWidget", "get /DeleteWidget"));
    assert!(provider.resources["x_widget"].operations.delete.is_none());
}

#[test]
fn a_delete_must_name_the_object() {
    for delete in ["post /DeleteWidget - -", "post /DeleteAllWidgets?id - -"] {
        let provider = inferred(&RPC.replace("post /DeleteWidget?id! - -", delete));
        assert!(
            provider.resources["x_widget"].operations.delete.is_none(),
            "{delete}"
        );
    }
}

#[test]
fn an_update_is_found_wherever_it_takes_the_id_and_the_values() {
    for call in [
        "put /widgets id!,name,size -",
        "put /widgets?id! name,size -",
        "put /widget/{widgetId} name,size -",
        "post /widgets/update id!,name -",
        "post /widgets/{id}/rename name! -",
        "put /widgets/{id}?name&size - -",
        "put /widgets/{id} - - Update a widget",
        "put /widgets/{id}/dimensions size - Change the dimensions",
        "patch /widgets/{id} widget_id!,widget@New -",
        "put /widgets *id!,name - Update widgets",
    ] {
        let words: Vec<_> = call.split([' ', '?']).collect();
        assert_eq!(
            update(call),
            Some(format!("{} {}", words[0].to_uppercase(), words[1])),
            "{call}"
        );
    }
}

#[test]
fn actions_and_writes_of_the_whole_collection_are_no_updates() {
    for call in [
        "put /widgets name,size -",
        "put /widgets *id!,name - Replace all widgets",
        "put /widgets *id,name - Update widgets",
        "put /widgets *id!,name!,size - Update widgets",
        "put /widgets *id!,name,size - Update widgets",
        "post /widgets/{id}/saveAs name,size -",
        "post /widgets/{id}/update - - Update the widget's software",
        "put /widgets/{id} - - Submit a widget for approval",
        "post /widgets/{id}/clone name,size -",
        "put /widgets/{id}/owner name,mail,phone - Set the owner",
    ] {
        assert_eq!(update(call), None, "{call}");
    }
}

#[test]
fn an_assumed_body_is_a_doubt() {
    let provider = inferred(&format!("{REST}\nput /widgets/{{id}} - - Update a widget"));
    let doubts = &provider.resources["x_widget"].doubts;
    assert_eq!(
        Vec::from_iter(doubts.iter().map(|one| &one.rule)),
        ["update.assumed"]
    );
}

#[test]
fn runners_up_are_kept_with_their_scores() {
    let provider = inferred(&format!(
        "{RPC}\npost /PartialUpdateWidget?id! name Widget=id,name,size"
    ));
    let mut reasons = provider.resources["x_widget"].reasons.iter();
    let because = &reasons
        .find(|one| one.rule == "update.evidence")
        .expect("a reason")
        .because;
    assert!(
        because.starts_with("`POST /UpdateWidget` scores 12"),
        "{because}"
    );
    assert!(
        because.contains("runner-up `POST /PartialUpdateWidget`"),
        "{because}"
    );
}

#[test]
fn a_binding_needs_no_read_but_an_object_with_an_assigned_id_does() {
    let provider = inferred(
        "post /teams/{team_id}/grants role!,user! - Add a grant
         delete /teams/{team_id}/grants role!,user! -
         post /tokens/create label! tokenId,label
         post /tokens/delete tokenId! -",
    );
    let resources = Vec::from_iter(provider.resources.values().map(operations));
    assert_eq!(
        resources,
        ["POST /teams/{team_id}/grants, -, -, DELETE /teams/{team_id}/grants"]
    );
    assert_eq!(
        Confidence::despite(&provider.candidates["token"].doubts),
        Confidence::Low
    );
}

#[test]
fn a_mapping_only_names_the_operations() {
    let provider = mapped(
        &RPC.replace("CreateWidget", "Forge")
            .replace("GetWidgetInfo", "Inspect")
            .replace("DeleteWidget", "Melt"),
        "version: 3\nresources: {part: {create: POST /Forge, read: GET /Inspect, delete: POST /Melt}}",
    );
    assert_eq!(
        summary(&provider),
        ["x_part: POST /Forge, GET /Inspect, -, POST /Melt by id"]
    );
}

#[test]
fn an_entry_replaces_the_resource_whose_create_it_uses() {
    let own = "resources: {part: {create: POST /CreateWidget, read: GET /GetWidgetInfo}}";
    assert_eq!(
        Vec::from_iter(mapped(RPC, own).resources.keys()),
        ["x_part"]
    );
}

#[test]
fn a_stated_update_replaces_a_repeated_create() {
    assert_widget(
        "post /widgets/{name} size - Create a widget
         get /widgets/{name} - name,size
         post /widgets/{name}/update size -
         delete /widgets/{name} - -",
        "POST /widgets/{name}, GET /widgets/{name}, POST /widgets/{name}/update, DELETE /widgets/{name} by name",
    );
}

#[test]
fn the_version_that_an_update_takes_is_also_sent_with_the_delete() {
    let provider = inferred(
        "post /widgets size id,etag,size
         get /widgets/{id} - id,etag,size
         post /widgets/{id}/update id,etag!,size -
         delete /widgets/{id}?etag&force - -",
    );
    let delete = provider.resources["x_widget"].operations.delete.as_ref();
    assert_eq!(
        Vec::from_iter(delete.expect("a delete").query.keys()),
        ["etag"]
    );
}

#[test]
fn only_a_post_that_says_so_sets_the_property_of_its_subpath() {
    let requests = |summary: &str| {
        let calls = format!(
            "{REST}\npatch /widgets/{{id}} name -\npost /widgets/{{id}}/size size - {summary}"
        );
        inferred(&calls).resources["x_widget"].operations.then.len()
    };
    assert_eq!(
        ["Set the size", "Add a size", "Append a size"].map(requests),
        [1, 0, 0]
    );
}

#[test]
fn keys_may_be_named_after_the_noun_or_a_parent() {
    assert_widget(
        "post /widgets.create name! id,name
         get /widgets.info?widget - id,name
         post /widgets.delete widget -",
        "POST /widgets.create, GET /widgets.info, -, POST /widgets.delete by id",
    );
    assert_widget(
        "post /widgets/create id!,name! widgetId,name
         post /widgets/get id!,widgetId! widgetId,name
         post /widgets/delete id!,widgetId! -",
        "POST /widgets/create, POST /widgets/get, -, POST /widgets/delete by id/widget_id",
    );
}

#[test]
fn a_binding_is_read_from_the_list_of_what_it_links() {
    let provider = inferred(
        "post /teams/{team_id}/users user_id! - Add a user
         get /teams/{team_id}/users - *id,mail
         delete /teams/{team_id}/users user_id! -",
    );
    let read = provider
        .resources
        .values()
        .find_map(|one| one.operations.read.as_ref());
    assert_eq!(read.expect("a read").among["id"], "user_id");
}

#[test]
fn a_name_does_not_fill_an_id_that_an_undescribed_response_may_have() {
    assert_widget(
        "post /widgets name!,size -\nget /widgets/{id} - -\ndelete /widgets/{id} - -",
        "POST /widgets, GET /widgets/{id}, -, DELETE /widgets/{id} by id",
    );
}

#[test]
fn a_post_needs_a_verb_or_a_response_to_be_a_create() {
    let provider = inferred(
        "post /jobs/{id}/schedule start,end -
         get /jobs/{id}/schedules - *id,start
         delete /jobs/{id}/schedules/{schedule_id} - -",
    );
    assert_eq!(summary(&provider), [""; 0]);
}

#[test]
fn a_record_is_a_resource_if_others_refer_to_it_and_it_has_no_parent() {
    let mut calls = Vec::from_iter(
        ('a'..='h')
            .map(|one| format!("crud /{one}{one}x name,channel_ids[],scan_point_id id,name")),
    );
    for path in ["/channels", "/notices", "/aax/{aax}/points"] {
        calls.push(format!(
            "post {path} text id,text\nget {path}/{{id}} - id,text"
        ));
    }
    let provider = inferred(&calls.join("\n"));
    assert!(provider.resources.contains_key("x_channel"));
    assert_eq!(
        Vec::from_iter(provider.candidates.keys()),
        ["aax_point", "notice"]
    );
}
