//! The generated lifecycle tests can fail, agree between crate and model, and sweep only test objects.

mod checks;
mod mix_ups;
mod real;
mod runner;

use crate::generation::golden::{inputs, model_of, root};
use generator::model::{Body, Provider, Resource, Returned};
use generator::{declared, lifecycle, view};
use openapi_mock::{Document, Mock, Options};
use serde_json::json;
use std::time::Duration;
use tfsdk_acceptance::sweep::{self, Mode};
use tfsdk_acceptance::{Cause, Step, Suite, Target};
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Core, Failure};

pub(crate) const FARM: &str = include_str!("acceptance/farm.yaml");
const LIMIT: Duration = Duration::from_secs(120);

fn farm() -> (Provider, Document) {
    let document = Document::new(serde_yaml::from_str(FARM).expect("YAML")).expect("a document");
    (model_of(FARM.to_owned(), None, "farm"), document)
}

/// How the test of the sound provider fails for one with a defect.
fn failure_with(defect: impl FnOnce(&mut Resource)) -> Option<(Step, Cause)> {
    let (mut model, document) = farm();
    let cases = view::cases(&model);
    defect(model.resources.get_mut("farm_barn").expect("a barn"));
    let target = Target::Declaration(declared::provider(&model));
    let outcome = tfsdk_acceptance::run(&cases, "farm_barn", &document, target, LIMIT);
    outcome
        .failure()
        .map(|(step, failure)| (step, failure.cause))
}

#[test]
fn defects_fail_the_step_that_they_affect() {
    assert_eq!(failure_with(|_| {}), None);
    assert_eq!(
        failure_with(|barn| barn.operations.create.body = Body::Fixed("{}".to_owned())),
        Some((Step::Create, Cause::InvalidRequest))
    );
    assert_eq!(
        failure_with(|barn| barn.attributes.get_mut("name").expect("a name").replaces = true),
        Some((Step::Update, Cause::UnexpectedPlan))
    );
    assert_eq!(
        failure_with(
            |barn| barn.attributes.get_mut("name").expect("a name").returned = Returned::Never
        ),
        Some((Step::Import, Cause::UnexpectedPlan))
    );
    assert_eq!(
        failure_with(|barn| barn.operations.delete = barn.operations.read.clone()),
        Some((Step::Destroy, Cause::NotDestroyed))
    );
}

#[test]
fn compiled_and_in_memory_providers_behave_alike() {
    for name in ["kiosk", "powerdns", "prefect"] {
        let package = view::package(name);
        let folder = root().join("generated").join(&package);
        let binary = tests::build::program(&package);
        let suite = Suite::new(
            folder.to_str().expect("UTF-8"),
            binary.to_str().expect("UTF-8"),
        );
        let (document, mapping) = inputs(name);
        let mut model = model_of(document, mapping, name);
        model
            .resources
            .retain(|_, resource| resource.hooks.is_empty());
        let (cases, document) = (suite.cases(), suite.document());
        let outcomes = lifecycle::run(model, cases, document, LIMIT, 0, |_| {});
        assert!(!outcomes.is_empty());
        std::thread::scope(|scope| {
            for (type_name, in_memory) in &outcomes {
                let target = Target::Binary(&binary);
                scope.spawn(move || {
                    let compiled = tfsdk_acceptance::run(cases, type_name, document, target, LIMIT);
                    assert_eq!(compiled.failure(), None, "{type_name}");
                    assert_eq!(&compiled, in_memory, "{type_name}");
                });
            }
        });
    }
}

#[tokio::test]
async fn the_sweeper_deletes_only_prefixed_objects_and_children_first() -> Result<(), Failure> {
    let (model, document) = farm();
    let mock = Mock::start(document, Options::default())
        .await
        .expect("a mock");
    for (path, name) in [
        ("/barns/1", "tf-acc-barn"),
        ("/barns/1/cows/2", "tf-acc-cow"),
        ("/barns/3", "no-tf-acc-barn"),
        ("/barns/3/cows/4", "tf-acc-guest"),
        ("/barns/3/cows/5", "Berta"),
    ] {
        mock.put(path, json!({"id": path.rsplit('/').next(), "name": name}));
    }
    let provider = RestProvider::new(declared::provider(&model));
    let mut core = Core::direct(tfsdk::serve::service(provider)).await?;
    core.configure(json!({"endpoint": mock.url()})).await?;
    let cases = view::cases(&model);

    let refused = sweep::run(&mut core, &cases, "", Mode::Delete).await;
    assert_eq!(refused.errors.len(), 1);
    let dry = sweep::run(&mut core, &cases, sweep::PREFIX, Mode::DryRun).await;
    assert!(
        mock.requests()
            .iter()
            .all(|request| request.method == "GET")
    );

    let done = sweep::run(&mut core, &cases, sweep::PREFIX, Mode::Delete).await;
    assert_eq!((&done.objects, done.errors), (&dry.objects, Vec::new()));
    let deleted = mock
        .requests()
        .into_iter()
        .filter(|request| request.method == "DELETE");
    let deleted: Vec<_> = deleted.map(|request| request.path).collect();
    assert_eq!(deleted, ["/barns/3/cows/4", "/barns/1/cows/2", "/barns/1"]);
    Ok(())
}
