//! Changing objects.

use super::*;
use crate::mock::{Front, Mock, answer, assert_silent, text};
use tfsdk::Value;
use tfsdk::resource::UpdateResponse;

fn prior(front: &Front) -> Value {
    front.object(&[
        ("id", 7.into()),
        ("stand", "n".into()),
        ("name", "Tea".into()),
        ("note", "hot".into()),
        ("mode", "auto".into()),
    ])
}

fn coffee() -> Vec<(&'static str, Value)> {
    vec![("stand", "n".into()), ("name", "Coffee".into())]
}

fn planned(front: &Front) -> Value {
    let mut given = coffee();
    given.extend([("id", 7.into()), ("mode", "auto".into())]);
    front.object(&given)
}

/// Renames the drink and removes its note, for which the update reads first.
async fn change(front: &Front) -> UpdateResponse {
    front.update(&prior(front), &coffee(), planned(front)).await
}

#[tokio::test]
async fn a_patch_is_read_back_when_nothing_is_answered() {
    let mock = Mock::start(|call| match call.line.starts_with("PATCH") {
        true => answer(204, ""),
        false => answer(200, TEA.replace("Tea", "Coffee")),
    })
    .await;
    let front = Front::new(&BY_PATCH, &mock).await;
    let response = change(&front).await;
    assert_silent(&response.diagnostics);
    assert_eq!(response.state, planned(&front));
    assert_eq!(
        mock.lines(),
        [
            "GET /stands/n/drinks/7",
            r#"PATCH /stands/n/drinks/7 {"name":"Coffee","note":null}"#,
            "GET /stands/n/drinks/7",
        ]
    );
}

#[tokio::test]
async fn a_put_sends_what_is_planned() {
    let body = format!(r#"{{"data": {}}}"#, TEA.replace("Tea", "Coffee"));
    let mock = Mock::start(move |_| answer(200, body.clone())).await;
    let front = Front::new(&BY_PUT, &mock).await;
    let response = change(&front).await;
    assert_silent(&response.diagnostics);
    assert_eq!(response.state, planned(&front));
    assert_eq!(
        mock.lines(),
        [
            "GET /stands/n/drinks/7",
            r#"PUT /stands/n/drinks/7 {"data":{"name":"Coffee","mode":"auto","unheard_of":1}}"#
        ]
    );
}

#[tokio::test]
async fn only_what_was_sent_can_contradict_the_plan() {
    let refused =
        "The API did not store a value as planned: The API returns another value for `name`";
    let changed = TEA.replace("Tea", "Coffee").replace("auto", "manual");
    for (answered, start) in [(TEA.to_owned(), refused), (changed, "")] {
        let mock = Mock::start(move |_| answer(200, answered.clone())).await;
        let response = change(&Front::new(&BY_PATCH, &mock).await).await;
        let said = text(&response.diagnostics);
        assert!(said.starts_with(start), "{said}");
        assert_eq!(response.diagnostics.has_errors(), start == refused);
        assert_eq!(said.is_empty(), start.is_empty(), "{said}");
    }
}

#[tokio::test]
async fn a_refused_update_changes_nothing() {
    let mock = Mock::start(|_| {
        answer(
            422,
            r#"{"detail": [{"loc": ["body", "name"], "msg": "too bitter"}]}"#,
        )
    })
    .await;
    let front = Front::new(&BY_PATCH, &mock).await;
    let response = change(&front).await;
    assert_eq!(response.state, prior(&front));
    assert_eq!(
        text(&response.diagnostics),
        "Cannot update kiosk_drink: The API rejected `name`: too bitter. PATCH /stands/n/drinks/7 \
         returned 422 Unprocessable Entity.\n\nCorrect `name` in the configuration."
    );
    let path = response.diagnostics.iter().find_map(|one| one.path.clone());
    assert_eq!(path, Some(tfsdk::AttributePath::root().attribute("name")));
}

#[tokio::test]
async fn a_404_that_quotes_a_changed_value_is_not_about_the_object() {
    for (body, advice) in [
        (r#"{"message": "No recipe 'r-1234'"}"#, "Correct `note`"),
        (
            r#"{"message": "No drink 'Tea'"}"#,
            "If the object no longer exists",
        ),
    ] {
        let mock = Mock::start(move |call| {
            if call.line.starts_with("PATCH") {
                answer(404, body)
            } else {
                answer(200, TEA)
            }
        })
        .await;
        let front = Front::new(&BY_PATCH, &mock).await;
        let mut config: Vec<(&'static str, Value)> =
            vec![("stand", "n".into()), ("name", "Tea".into())];
        let mut stored = config.clone();
        stored.extend([("id", 7.into()), ("mode", "auto".into())]);
        let before = front.object(&stored);
        config.push(("note", "r-1234".into()));
        stored.push(("note", "r-1234".into()));
        let response = front.update(&before, &config, front.object(&stored)).await;
        assert_eq!(response.state, before);
        let said = text(&response.diagnostics);
        assert!(said.contains(advice), "{said}");
    }
}

#[tokio::test]
async fn a_change_survives_failed_reading() {
    let mock = Mock::start(|call| match call.line.starts_with("PATCH") {
        true => answer(204, ""),
        false => answer(500, "boom"),
    })
    .await;
    let front = Front::new(&BY_PATCH, &mock).await;
    let response = change(&front).await;
    assert!(response.diagnostics.has_errors());
    assert_eq!(response.state, planned(&front));
}

#[tokio::test]
async fn a_change_that_the_api_need_not_know_is_not_sent() {
    let mock = Mock::start(|_| answer(200, TEA)).await;
    let front = Front::new(&BY_PATCH, &mock).await;
    let prior = front.object(&[
        ("id", 7.into()),
        ("name", "Tea".into()),
        ("mode", "auto".into()),
    ]);
    let given = [("stand", "n".into()), ("name", "Tea".into())];
    let mut all = given.to_vec();
    all.extend([("id", 7.into()), ("mode", "auto".into())]);
    let plan = front.object(&all);
    let response = front.update(&prior, &given, plan.clone()).await;
    assert_silent(&response.diagnostics);
    assert_eq!(response.state, plan);
    assert_eq!(mock.lines(), ["GET /stands/n/drinks/7"]);
}

#[tokio::test]
async fn without_an_update_operation_a_change_is_refused() {
    static FIXED: Binding = Binding::new()
        .create(post("/stands/{stand}/drinks"))
        .read(get("/stands/{stand}/drinks/{id}"));
    static RESOURCE: Resource = Resource::new("kiosk_drink", DRINK, &FIXED);
    let mock = Mock::start(|_| answer(200, TEA)).await;
    let front = Front::new(&RESOURCE, &mock).await;
    let response = change(&front).await;
    assert_eq!(response.state, prior(&front));
    let errors = text(&response.diagnostics);
    assert!(
        errors.contains("`name` and `note` cannot be changed"),
        "{errors}"
    );
    assert_eq!(mock.lines(), Vec::<String>::new());
}

#[tokio::test]
async fn what_only_an_update_sets_follows_the_create() {
    static ATTRIBUTES: &[Attribute] = &[
        string("id").computed().keeps_prior_value(),
        string("name").required(),
        string("late").optional().sent_on_update(),
    ];
    static BINDING: Binding = Binding::new()
        .create(post("/drinks"))
        .read(get("/drinks/{id}"))
        .update(patch("/drinks/{id}"));
    static RESOURCE: Resource = Resource::new("kiosk_drink", ATTRIBUTES, &BINDING);
    let mock = Mock::start(|call| match call.line.as_str() {
        "GET /drinks/a" => answer(200, r#"{"id": "a", "name": "x", "late": "y"}"#),
        _ => answer(200, r#"{"id": "a", "name": "x", "late": null}"#),
    })
    .await;
    let front = Front::new(&RESOURCE, &mock).await;
    let response = front
        .create(&[("name", "x".into()), ("late", "y".into())])
        .await;
    assert_silent(&response.diagnostics);
    assert_eq!(
        mock.lines(),
        [
            r#"POST /drinks {"name":"x"}"#,
            "GET /drinks/a",
            r#"PATCH /drinks/a {"late":"y"}"#,
            "GET /drinks/a"
        ]
    );
}

#[tokio::test]
async fn a_single_object_is_made_by_putting_it() {
    static ATTRIBUTES: &[Attribute] = &[
        string("theme").optional(),
        string("version").computed().changes_on_update(),
    ];
    static BINDING: Binding = Binding::new()
        .create(put("/settings"))
        .read(get("/settings"))
        .update(put("/settings"))
        .on_destroy(OnDestroy::Forget);
    static RESOURCE: Resource = Resource::new("kiosk_settings", ATTRIBUTES, &BINDING);
    let mock = Mock::start(|_| answer(200, r#"{"theme": "dark", "version": 2}"#)).await;
    let front = Front::new(&RESOURCE, &mock).await;
    let response = front.create(&[("theme", "dark".into())]).await;
    assert_silent(&response.diagnostics);
    let expected = front.object(&[("theme", "dark".into()), ("version", "2".into())]);
    assert_eq!(response.state(), Some(&expected));
}
