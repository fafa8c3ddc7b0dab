//! Scripts that are written out, so that they outlast a change of the draws.

use super::paths::{MAIN, in_main};
use super::run::{Edit, Script, Step};
use super::server::Trouble;
use super::shape::{Conversion, Feature, Level, Rewrite, Role, Secrets, Shape, Update};
use crate::random::known_failures::UNSEEN_ROTATION;
use crate::random::sweep::transcript::Transcript;
use crate::random::sweep::whole::terraform::{Engine, Terraform};
use serde_json::{Value as Json, json};

fn edits(values: Json) -> Vec<Edit> {
    let values = values.as_object().unwrap().iter();
    Vec::from_iter(values.map(|(path, value)| (in_main(path), value.clone())))
}

fn create(shape: &Shape, mut relay: Json) -> Step {
    relay["enabled"] = json!(true);
    relay["limits"] = json!({"tier": "gold"});
    let mut step = Step::default();
    step.edits.push((MAIN.to_owned(), relay));
    if shape.role == Role::Singleton {
        step.drift.push((MAIN.to_owned(), json!({})));
    }
    step
}

fn change(values: Json) -> Step {
    Step {
        edits: edits(values),
        ..Step::default()
    }
}

fn raced(note: &str, values: Json) -> Step {
    Step {
        race: edits(values),
        ..change(json!({"note": note}))
    }
}

async fn require_right(shape: Shape, relay: Json, updates: &[Step]) {
    let steps = [&[create(&shape, relay)], updates].concat();
    let script = Script {
        shape,
        steps,
        ..Script::default()
    };
    let mut terraform = Terraform::new(Engine::Simulated, Transcript::new("relay", true));
    script.run(&mut terraform).await.unwrap();
}

#[tokio::test]
async fn a_secret_that_current_has_too_is_not_taken_for_omitted() {
    for features in [vec![], vec![Feature::EncodedSecrets]] {
        let shape = Shape {
            update: Update::Put,
            rewrite: Rewrite::OntoCurrent,
            secrets: Secrets::Returned,
            features,
            ..Shape::default()
        };
        let relay = json!({"password": "hush-first"});
        require_right(shape, relay, &[change(json!({"note": "amber"}))]).await;
    }
}

#[tokio::test]
async fn an_expression_that_sends_members_without_their_secrets_stops() {
    let shape = Shape {
        role: Role::Parent,
        rewrite: Rewrite::OntoCurrent,
        features: vec![Feature::SlotsFromCurrent],
        ..Shape::default()
    };
    let slot = json!({"label": "a", "weight": 1, "passphrase": "hush-first"});
    let script = Script {
        steps: vec![
            create(&shape, json!({"slots": [slot]})),
            change(json!({"note": "amber"})),
        ],
        shape,
        ..Script::default()
    };
    let mut terraform = Terraform::new(Engine::Simulated, Transcript::new("relay", true));
    let stop = script.run(&mut terraform).await.unwrap_err().detail;
    assert!(
        stop.contains("it may erase a secret: `slots.passphrase`"),
        "{stop}"
    );
    assert!(stop.contains("remove that with `del`"), "{stop}");
}

#[tokio::test]
async fn one_race_does_not_make_later_updates_overwrite() {
    let shape = Shape {
        update: Update::Patch,
        ..Shape::default()
    };
    let relay = json!({"filters": ["all"], "password": "hush-first"});
    let updates = [
        raced("amber", json!({"filters": []})),
        raced(
            "birch",
            json!({"enabled": false, "password": "hush-rotated"}),
        ),
    ];
    require_right(shape, relay, &updates).await;
}

#[tokio::test]
async fn a_secret_that_has_survived_a_resetting_patch_is_not_repeated() {
    let shape = Shape {
        role: Role::Parent,
        update: Update::Patch,
        features: vec![Feature::ResetsFilters, Feature::SlotsInBody],
        ..Shape::default()
    };
    let slot = json!({"label": "a", "weight": 1, "passphrase": "hush-second"});
    let relay = json!({"filters": ["all"], "password": "hush-first", "slots": [slot]});
    let rotations = json!({"password": "hush-rotated", "slots.a.passphrase": "hush-turned"});
    let updates = [change(json!({"note": "amber"})), raced("birch", rotations)];
    require_right(shape, relay, &updates).await;
}

#[tokio::test]
async fn an_unchanged_value_is_not_converted_again() {
    for role in [Role::Object, Role::Singleton, Role::Element] {
        for conversion in [Conversion::OneWay, Conversion::Rounding] {
            let shape = Shape {
                role,
                conversion,
                ..Shape::default()
            };
            require_right(shape, json!({}), &[change(json!({"note": "amber"}))]).await;
        }
    }
}

/// Both stored durations read as 16 minutes. Only `ttl` is configured, so it becomes 960 seconds, and `grace` stays.
#[tokio::test]
async fn the_create_of_a_singleton_stores_a_configured_value_exactly() {
    let writes = [
        (Update::Put, Rewrite::None),
        (Update::Put, Rewrite::OntoCurrent),
        (Update::Echo, Rewrite::None),
        (Update::Patch, Rewrite::None),
    ];
    for level in [Level::Attribute, Level::Resource, Level::Operation] {
        for (update, rewrite) in writes {
            let shape = Shape {
                role: Role::Singleton,
                conversion: Conversion::Rounding,
                level,
                update,
                rewrite,
                ..Shape::default()
            };
            let mut step = create(&shape, json!({"ttl": 16}));
            step.drift
                .extend(edits(json!({"ttl": 1005, "limits.grace": 1005})));
            let script = Script {
                shape,
                steps: vec![step],
                ..Script::default()
            };
            let mut terraform = Terraform::new(Engine::Simulated, Transcript::new("relay", true));
            script.run(&mut terraform).await.unwrap();
        }
    }
}

#[tokio::test]
async fn an_update_of_the_parent_keeps_the_secrets_of_its_elements() {
    let shape = Shape {
        role: Role::Parent,
        features: vec![Feature::SlotsInBody],
        ..Shape::default()
    };
    let relay = json!({"slots": [{"label": "a", "weight": 1, "passphrase": "hush-first"}]});
    require_right(shape, relay, &[change(json!({"note": "amber"}))]).await;
}

fn sibling(password: &str) -> Vec<Edit> {
    vec![
        ("relays.foreign".to_owned(), json!({})),
        ("relays.foreign.password".to_owned(), json!(password)),
    ]
}

fn element_with_readable_secrets(features: Vec<Feature>) -> Shape {
    Shape {
        role: Role::Element,
        secrets: Secrets::Returned,
        features,
        ..Shape::default()
    }
}

#[tokio::test]
async fn a_rotated_secret_does_not_cost_a_sibling_its_own() {
    let update = Step {
        drift: sibling("hush-theirs"),
        ..raced("amber", json!({"password": "hush-rotated"}))
    };
    let shape = element_with_readable_secrets(vec![Feature::Safeguarded]);
    require_right(shape, json!({"password": "hush-first"}), &[update]).await;
}

#[tokio::test]
async fn an_imported_encoded_secret_does_not_cost_a_sibling_its_own() {
    let update = Step {
        drift: sibling("aHVzaC10aGVpcnM="),
        imports: true,
        ..change(json!({"note": "amber"}))
    };
    let shape = Shape {
        conversion: Conversion::Exact,
        ..element_with_readable_secrets(vec![Feature::EncodedSecrets])
    };
    require_right(shape, json!({"password": "hush-first"}), &[update]).await;
}

#[tokio::test]
async fn a_stale_read_never_reverts_a_configured_value() {
    let updates = [
        change(json!({"ttl": 9, "mode": "closed", "slots.a.weight": 2})),
        Step {
            trouble: Some(Trouble::Stale(1)),
            ..change(json!({"note": "amber"}))
        },
    ];
    for role in [Role::Object, Role::Singleton, Role::Element, Role::Parent] {
        for update in [Update::Put, Update::Echo, Update::Patch] {
            let mut shape = Shape {
                role,
                update,
                conversion: Conversion::Rounding,
                ..Shape::default()
            };
            let mut relay = json!({"ttl": 7, "mode": "open"});
            if role == Role::Parent {
                shape.features.push(Feature::SlotsInBody);
                relay["slots"] = json!([{"label": "a", "weight": 1}]);
            }
            require_right(shape, relay, &updates).await;
        }
    }
}

/// The server refuses any other revision, and the other client's write raises it too.
#[tokio::test]
async fn an_expression_can_raise_a_revision() {
    let updates = [
        change(json!({"note": "amber"})),
        raced("birch", json!({"theme": "dark"})),
    ];
    for update in [Update::Put, Update::Echo, Update::Patch, Update::MergePatch] {
        let shape = Shape {
            update,
            rewrite: Rewrite::NextRevision,
            ..Shape::default()
        };
        require_right(shape, json!({}), &updates).await;
    }
}

#[tokio::test]
async fn known_failure_a_full_body_restores_an_ignored_secret() {
    let shape = Shape::default();
    let steps = vec![
        create(&shape, json!({"password": "hush-first"})),
        raced("amber", json!({"password": "hush-rotated"})),
    ];
    let script = Script {
        shape,
        steps,
        ignored: vec!["password"],
        ..Script::default()
    };
    let mut terraform = Terraform::new(Engine::Simulated, Transcript::new("relay", true));
    let fault = script.run(&mut terraform).await.expect_err("it is mended");
    assert_eq!(fault.kind, UNSEEN_ROTATION, "{}", fault.detail);
}
