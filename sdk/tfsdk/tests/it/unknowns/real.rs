//! A sample of the draws under Terraform and OpenTofu. The simulated core gets each configuration as they have evaluated it, and
//! must come to the same action, verdict and state.

use super::provider::Lab;
use super::{Draw, configs, hcl, seeds};
use serde_json::{Value as Json, json};
use std::sync::Arc;
use tfsdk::Value;
use tfsdk::value::Number;
use tfsdk_testing::Action;
use tfsdk_testing::terraform::Workspace;
use tfsdk_testing::value::{Refinement, from_json};
use tokio::net::TcpListener;
use tokio::task::spawn_blocking;

const SOURCE: &str = "example.com/test/lab";

#[derive(Debug, PartialEq)]
struct Outcome {
    action: Action,
    is_applied: bool,
    state: String,
}

/// What a binary has made of the second configurations.
struct Run {
    plan: Json,
    /// The configuration of each draw in that plan.
    evaluated: Vec<Value>,
    /// The output of the apply.
    events: String,
    state: Json,
}

impl Run {
    fn of(workspace: &Workspace, lab: &Lab, draws: &[Draw]) -> Self {
        configure(workspace, draws, "", |draw| &draw.first);
        workspace.apply().success();
        configure(workspace, draws, hcl::SOURCE, |draw| &draw.second);
        Self {
            plan: workspace.plan_json(),
            evaluated: draws.iter().map(|draw| lab.last_config(draw)).collect(),
            events: workspace.run(&["apply", "-json", "plan"]).stdout,
            state: workspace.state_json(),
        }
    }
}

async fn compare(binary: &str, draws: &[Draw]) -> Vec<String> {
    let (lab, own_draws) = (Lab::new(draws), draws.to_vec());
    let mut workspace = Workspace::new();
    workspace.use_binary(binary);
    workspace.env("TF_REATTACH_PROVIDERS", &serve(lab.clone()).await);
    // This thread serves the provider meanwhile.
    let run = spawn_blocking(move || Run::of(&workspace, &lab, &own_draws));
    let run = run.await.unwrap();

    let (mut differences, mut failed) = (Vec::new(), 0);
    for (draw, config) in draws.iter().zip(&run.evaluated) {
        let errors = errors_of(draw, &run.events);
        let change = entry_of(draw, &run.plan["resource_changes"]);
        let stored = entry_of(draw, &run.state["values"]["root_module"]["resources"]);
        let real = (&change, &stored["values"]);
        let outcomes = outcomes(draw, config, real, errors.is_empty()).await;
        failed += usize::from(!errors.is_empty());
        if !outcomes.as_ref().is_ok_and(|[ours, theirs]| ours == theirs) {
            let (seed, draw) = (draw.seed, draw.describe());
            differences.push(format!(
                "SEED={seed} {binary}: {outcomes:?} {errors}\n{draw}"
            ));
        }
    }
    let (count, differing) = (draws.len(), differences.len());
    println!("{binary}: {failed} of {count} applies fail, and {differing} differ");
    differences
}

/// The outcome under the simulated core, and the real one with its planned `change` and its `state`.
async fn outcomes(
    draw: &Draw,
    config: &Value,
    (change, state): (&Json, &Json),
    is_applied: bool,
) -> Result<[Outcome; 2], String> {
    let (mut core, address) = (draw.created().await?, draw.address());
    let plan = core.plan(&address, as_json(config)).await;
    let plan = plan.map_err(|failure| failure.to_string())?;
    let applied = core
        .apply_plan(&plan, configs::at_apply(&draw.second))
        .await;
    let of = core.schemas().resources[&draw.type_name()].block.ty();
    let own_state = core.state(&address).map(|instance| instance.json());
    let ours = Outcome {
        action: plan.action,
        is_applied: applied.is_ok(),
        state: from_json(&own_state.unwrap_or_default(), &of)?.to_string(),
    };
    let actions = &change["change"]["actions"];
    let theirs = Outcome {
        action: match actions[0].as_str() {
            Some("no-op") => Action::NoOp,
            Some("update") => Action::Update,
            Some("delete") => Action::Replace,
            _ => return Err(format!("the planned actions are {actions}")),
        },
        is_applied,
        state: from_json(state, &of)?.to_string(),
    };
    Ok([ours, theirs])
}

/// Serves `lab` on the loopback interface. Returns the value of `TF_REATTACH_PROVIDERS`.
async fn serve(lab: Lab) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            let service = Arc::new(tfsdk::serve::service(lab.clone()));
            tokio::spawn(tfplugin6::serve_connection(service, stream));
        }
    });
    let provider = json!({
        "Protocol": "grpc",
        "ProtocolVersion": 6,
        "Pid": std::process::id(),
        "Test": true,
        "Addr": {"Network": "tcp", "String": address},
    });
    json!({SOURCE: provider}).to_string()
}

fn configure(workspace: &Workspace, draws: &[Draw], others: &str, config: fn(&Draw) -> &Json) {
    let providers = json!({"terraform": {"required_providers": {"lab": {"source": SOURCE}}}});
    workspace.write("providers.tf.json", &providers.to_string());
    workspace.write("others.tf", others);
    for draw in draws {
        let (name, body) = (
            draw.type_name(),
            hcl::body(&draw.schema.block, config(draw)),
        );
        workspace.write(
            &format!("{name}.tf"),
            &format!("resource {name:?} \"it\" {body}"),
        );
    }
}

fn entry_of(draw: &Draw, resources: &Json) -> Json {
    let mut resources = resources.as_array().into_iter().flatten();
    let entry = resources.find(|resource| resource["address"] == draw.address());
    entry.cloned().unwrap_or_default()
}

fn errors_of(draw: &Draw, events: &str) -> String {
    let is_error = |line: &&str| line.contains(r#""severity":"error""#);
    let errors = events.lines().filter(is_error);
    errors
        .filter(|line| line.contains(&draw.address()))
        .collect()
}

/// A configuration as the simulated core takes it.
fn as_json(value: &Value) -> Json {
    match value {
        Value::String(text) => json!(text),
        Value::Number(number) => tfsdk_testing::number(&number.to_string()),
        Value::List(elements) | Value::Set(elements) => elements.iter().map(as_json).collect(),
        Value::Map(entries) | Value::Object(entries) => {
            let entries = entries.iter();
            entries
                .map(|(key, value)| (key.clone(), as_json(value)))
                .collect()
        }
        Value::Unknown(known) => {
            let bound = |(number, is_inclusive): &(Number, bool)| {
                (number.to_string().parse().unwrap(), *is_inclusive)
            };
            tfsdk_testing::unknown_with(&Refinement {
                not_null: known.not_null,
                prefix: known.prefix.clone(),
                lower_bound: known.lower_bound.as_ref().map(bound),
                upper_bound: known.upper_bound.as_ref().map(bound),
                min_length: known.min_length,
                max_length: known.max_length,
            })
        }
        Value::Null => Json::Null,
        Value::Bool(_) | Value::Dynamic(_) => panic!("no draw has {value:?}"),
    }
}

mod platforms {
    use super::*;

    #[tokio::test]
    #[ignore = "needs Terraform, terraform-1.11 and OpenTofu"]
    async fn the_simulated_core_agrees_with_terraform_and_opentofu() {
        let draws: Vec<_> = seeds(60).map(Draw::new).collect();
        let mut differences = Vec::new();
        for binary in ["terraform", "terraform-1.11", "tofu"] {
            differences.extend(compare(binary, &draws).await);
        }
        assert!(differences.is_empty(), "{}", differences.join("\n\n"));
    }
}
