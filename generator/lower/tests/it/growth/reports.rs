//! What a maintainer reads when a regeneration stops.

use super::bar::{Api, BAR, Run, SIZE, document, lower, with};
use crate::model::OnDestroy;
use gen_lower::evolve::Lock;
use serde_json::json;

#[test]
fn what_is_gone_is_reported_as_removed_from_the_api() {
    let undeleted = Api {
        item: &["get", "put"],
        ..with(SIZE)
    };
    let run = Run::first(with(SIZE)).then(undeleted);
    assert_eq!(run.drink().on_destroy, OnDestroy::Forget);
    assert!(
        run.offers[0].contains("removed from the API: its delete, `DELETE /drinks/{id}`"),
        "{:?}",
        run.offers
    );
    let mut uncreated = document(Api {
        item: &["get", "delete"],
        ..with(SIZE)
    });
    uncreated["paths"]["/drinks"] = json!({});
    for (entry, mapping, later, subject) in [
        (
            "delete: 'DELETE /drinks/{id}'",
            "",
            document(undeleted),
            "`DELETE /drinks/{id}`",
        ),
        (
            "",
            "ignore: ['DELETE /drinks/{id}']",
            document(undeleted),
            "`DELETE /drinks/{id}`",
        ),
        ("at: /drinks", "", uncreated, "`POST /drinks`"),
        (
            "attributes: {size: {rename: volume}}",
            "",
            document(with("side: {type: string}")),
            "`size`",
        ),
    ] {
        let api = Api {
            entry,
            mapping,
            ..with(SIZE)
        };
        let refusal = Run::first(api).refusal(&later, api);
        assert!(
            refusal.contains(subject)
                && refusal.contains("was removed from the API")
                && !refusal.contains("did you mean"),
            "{refusal}"
        );
    }
}

#[test]
fn help_moves_a_value_only_to_a_similar_name() {
    let first = Run::first(Api {
        sent: "pin_code: {type: string}",
        ..BAR
    });
    let refusal = |sent| first.refusal(&document(Api { sent, ..BAR }), BAR);
    assert!(refusal("pin_codes: {type: string}").contains("move: {pin_code: pin_codes}"));
    for unrelated in ["comment: {type: string}", ""] {
        let help = refusal(unrelated);
        assert!(
            help.contains("drop: [pin_code]") && !help.contains("move: {"),
            "{help}"
        );
    }
}

#[test]
fn update_refuses_a_type_that_the_lock_lacks() {
    let lock = Lock::of(Run::first(BAR).model).updating(&["bar_drinc".to_owned()]);
    let (model, sink) = lower(&document(BAR), BAR, lock);
    assert!(model.is_none());
    assert_eq!(
        sink.diagnostics()[0].help.as_deref(),
        Some("did you mean `bar_drink`?")
    );
}
