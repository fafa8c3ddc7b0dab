//! The states that each release wrote under each Terraform, read after each kind of change to the provider.
//!
//! An object is named after its writer, so one workspace holds them all. CI runs this with every Terraform.

use super::api::by_path;
use super::{Api, frozen, gen_in, read, read_json};
use serde_json::{Value as Json, json};
use tests::preview::Preview;
use tfsdk_testing::terraform::Workspace;

const RELEASES: [&str; 10] = [
    "first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth",
];
const BINARIES: [&str; 3] = ["terraform_1_11", "terraform_1_15", "opentofu_1_11"];
/// The locker was stored with schema version 1, and the van with 0.
const RESOURCES: [&str; 2] = ["locker", "van"];
const SOURCE: &str = "example.com/test/depot";

#[derive(Clone, Copy, PartialEq)]
enum Change {
    None,
    /// The id, and so the identity's attribute, has another name.
    Upgrade,
    Takeover,
    /// The resource types have other names.
    Move,
}

fn writers() -> impl Iterator<Item = String> {
    RELEASES
        .iter()
        .flat_map(|release| BINARIES.map(|binary| format!("{release}_{binary}")))
}

fn stored_resources(writer: &str) -> Vec<Json> {
    let resources = read_json(&format!("states/{writer}.json"))["resources"].take();
    serde_json::from_value(resources).expect("resources")
}

fn mapping(change: Change) -> Json {
    let mut mapping: Json = serde_yaml::from_str(&read("depot/mapping.yaml")).expect("YAML");
    mapping["provider"]["registry"] = json!(SOURCE);
    mapping["provider"]["hook_points"] = json!("all");
    let all = mapping["resources"].as_object_mut().expect("resources");
    for name in RESOURCES {
        match change {
            Change::None => {}
            Change::Upgrade => all[name]["attributes"]["id"] = json!({"rename": "number"}),
            Change::Takeover => all[name]["takes_over"] = json!("framework"),
            Change::Move => {
                let mut entry = all.remove(name).expect(name);
                entry["at"] = json!(format!("/{name}s"));
                entry["moved_from"] = json!([name]);
                all.insert(format!("new_{name}"), entry);
            }
        }
    }
    mapping
}

struct Reader {
    change: Change,
    api: Api,
    workspace: Workspace,
    _preview: Preview,
}

impl Reader {
    async fn start(change: Change) -> Self {
        let (api, mut workspace) = (Api::start("states").await, Workspace::new());
        let mapping = workspace.write("mapping.json", &mapping(change).to_string());
        let mut command = gen_in(
            &frozen("depot"),
            "preview --spec openapi.yaml --lock crate --mapping",
        );
        let preview = Preview::start(command.arg(mapping).env("DEPOT_ENDPOINT", &api.url));
        preview.attach(&mut workspace);
        Self {
            change,
            api,
            workspace,
            _preview: preview,
        }
    }

    /// Restores the frozen states and objects, and configures their names with a `suffix`.
    fn reset(&self, suffix: &str) {
        self.api.edit(|all| *all = by_path("states", "api.json"));
        let mut state = read_json("states/first_terraform_1_11.json");
        state["resources"] = writers()
            .flat_map(|writer| stored_resources(&writer))
            .collect();
        self.workspace
            .write("terraform.tfstate", &state.to_string());

        let mut text = format!(
            "terraform {{\nrequired_providers {{\ndepot = {{source = {SOURCE:?}}}\n}}\n}}\n"
        );
        for (writer, name) in writers().flat_map(|one| RESOURCES.map(|name| (one.clone(), name))) {
            let mut type_name = format!("depot_{name}");
            if self.change == Change::Move {
                type_name = format!("depot_new_{name}");
                text += &format!(
                    "moved {{\nfrom = depot_{name}.{writer}\nto = {type_name}.{writer}\n}}\n"
                );
            }
            text += &format!("resource {type_name} {writer} {{ name = \"{writer}{suffix}\" }}\n");
        }
        self.workspace.write("main.tf", &text);
    }

    #[track_caller]
    fn apply(&self, options: &[&str], summary: &str) {
        let arguments = [&["apply", "-auto-approve", "-no-color"], options].concat();
        let output = self.workspace.run(&arguments).success().text();
        assert!(
            output.contains(summary) && !output.contains("Warning"),
            "{output}"
        );
    }

    fn resources(&self) -> Vec<Json> {
        let text = std::fs::read_to_string(self.workspace.path().join("terraform.tfstate"));
        let mut state: Json = text.expect("a state").parse().expect("JSON");
        let mut resources: Vec<Json> =
            serde_json::from_value(state["resources"].take()).expect("resources");
        for resource in &mut resources {
            let paths = resource["instances"][0]["sensitive_attributes"].as_array_mut();
            paths.expect("paths").sort_by_key(Json::to_string);
        }
        resources
    }

    fn assert_no_drift(&self) {
        // Terraform 1.11 lists sensitive attributes in a random order, and counts another order as drift.
        if !self
            .workspace
            .run(&["version"])
            .stdout
            .starts_with("Terraform v1.11.")
        {
            self.workspace
                .run(&["plan", "-refresh-only", "-detailed-exitcode"])
                .success();
        }
        let before = self.resources();
        self.apply(&["-refresh-only"], "No changes.");
        assert_eq!(self.resources(), before);
    }

    fn assert_identities(&self) {
        let id = if self.change == Change::Upgrade {
            "number"
        } else {
            "id"
        };
        for resource in self.resources() {
            let instance = &resource["instances"][0];
            assert!(instance["attributes"][id].is_string(), "{resource}");
            // A Terraform that knows identities always writes their version.
            let version = instance.get("identity_schema_version");
            let expected = version.map(|_| json!({id: instance["attributes"][id]}));
            assert_eq!(instance.get("identity"), expected.as_ref(), "{resource}");
        }
    }
}

/// A refresh, an update and a destroy each start from the frozen states.
async fn read_after(change: Change) {
    let reader = Reader::start(change).await;
    reader.reset("");
    // Terraform loses its sensitive marks in a move, and without a refresh shows that as an update. The API would
    // refuse a request.
    let summary = match change {
        Change::Move => " changed, 0 destroyed",
        _ => "0 added, 0 changed, 0 destroyed",
    };
    reader.apply(&["-refresh=false"], summary);
    reader.apply(&[], "0 added, 0 changed, 0 destroyed");
    reader.reset("");
    reader.apply(&[], "0 added, 0 changed, 0 destroyed");
    reader.assert_identities();
    reader.assert_no_drift();

    reader.api.allow_writes();
    reader.reset("-renamed");
    reader.apply(&["-refresh=false"], "0 added, 60 changed, 0 destroyed");
    reader.assert_identities();
    reader.workspace.expect_empty_plan();

    reader.reset("");
    reader.apply(&["-destroy", "-refresh=false"], "60 destroyed");
    reader.api.edit(|all| assert_eq!(*all, json!({})));
}

#[test]
fn only_the_states_of_terraform_1_15_have_identities() {
    for writer in writers() {
        let resources = stored_resources(&writer);
        let found = resources
            .iter()
            .map(|one| one["instances"][0]["identity"].is_object());
        assert_eq!(
            Vec::from_iter(found),
            [writer.ends_with("1_15"); 2],
            "{writer}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn with_the_same_schema() {
    read_after(Change::None).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn after_a_state_upgrade() {
    read_after(Change::Upgrade).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn after_a_takeover() {
    read_after(Change::Takeover).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn after_a_move() {
    read_after(Change::Move).await;
}
