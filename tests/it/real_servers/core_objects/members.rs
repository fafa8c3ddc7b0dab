//! Members and further reads on Gitea, which has no operation that writes a whole team or repository.

use super::{document, generator, read, suite::Suite};
use serde_json::{Value as Json, json};
use tests::preview::Preview;
use tests::real_server::RealServer;
use tfsdk_testing::terraform::Workspace;

const MAPPING: &str = r#"
generate: {resources: listed}
resources:
  team:
    attributes: {permission: {read: never}, units_map: {volatile: true}}
    members:
      users:
        list: GET /teams/{id}/members
        key: login
        add: PUT /teams/{id}/members/{username}
        remove: DELETE /teams/{id}/members/{username}
      repositories:
        list: GET /teams/{id}/repos
        key: name
        add: PUT /teams/{id}/repos/{org}/{repo}
        remove: DELETE /teams/{id}/repos/{org}/{repo}
  repository:
    read: ["GET /repos/{owner}/{repo}", "GET /repos/{owner}/{repo}/branches"]
"#;

fn configure(workspace: &Workspace, users: &[&str]) {
    let text = format!(
        r#"resource "gitea_repository" "r" {{
  owner = "home"
  name = "shared"
  auto_init = true
}}
resource "gitea_team" "t" {{
  org = "home"
  name = "t"
  units = ["repo.code"]
  users = {users:?}
  repositories = [gitea_repository.r.name]
}}
"#
    );
    workspace.write("main.tf", &text);
}

#[test]
#[ignore = "needs Terraform and Gitea"]
fn gitea_adds_and_removes_members() {
    let (suite, server): (Suite, _) = (read("gitea.yaml"), RealServer::start("gitea", &[]));
    let call = |method: &str, path: &str, body: Json| {
        let (path, header) = (
            server.setting("API_PREFIX") + path,
            server.setting("AUTH_HEADER"),
        );
        let (status, text) = server.call(method, &path, &[&header], &body.to_string());
        assert!(status < 300, "{method} {path}: {text}");
        serde_json::from_str::<Json>(&text).unwrap_or_default()
    };
    call("POST", "/orgs", json!({"username": "home"}));
    for name in ["ann", "bob", "cy"] {
        let email = format!("{name}@example.com");
        call(
            "POST",
            "/admin/users",
            json!({"username": name, "email": email, "password": "changeme-1234"}),
        );
    }
    let mut mapping: Json = serde_yaml::from_str(MAPPING).expect("YAML");
    mapping["provider"] = suite.authentication.clone();
    let preview = Preview::start(&mut generator(
        "preview",
        &document(&server, &suite),
        &mapping,
    ));
    let mut workspace = Workspace::new();
    preview.attach(&mut workspace);
    suite.write_provider(&server, &workspace);
    let apply = |users: &[&str]| {
        configure(&workspace, users);
        let output = workspace.apply().success().text();
        assert!(!output.contains("Warning"), "{output}");
        workspace.expect_empty_plan();
    };
    let state = |address| workspace.attributes(address).expect(address);

    apply(&["ann", "bob"]);
    assert_eq!(state("gitea_repository.r")["branches"][0]["name"], "main");
    let id = state("gitea_team.t")["id"].to_string();
    let names = |list: &str, key: &str| -> Json {
        let all = call("GET", &format!("/teams/{id}/{list}"), Json::Null);
        all.as_array()
            .expect("a list")
            .iter()
            .map(|one| one[key].clone())
            .collect()
    };
    assert_eq!(names("repos", "name"), json!(["shared"]));
    call("DELETE", &format!("/teams/{id}/members/ann"), Json::Null);
    apply(&["ann"]);
    assert_eq!(names("members", "login"), json!(["ann"]));

    configure(&workspace, &["cy", "nobody"]);
    workspace
        .run(&["apply", "-auto-approve", "-no-color"])
        .failure("was not added");
    assert_eq!(state("gitea_team.t")["users"], names("members", "login"));
    assert_eq!(names("members", "login"), json!(["ann", "cy"]));

    workspace.run(&["state", "rm", "gitea_team.t"]).success();
    workspace.import("gitea_team.t", &id).success();
    assert_eq!(state("gitea_team.t")["users"], json!(["ann", "cy"]));
    apply(&["bob"]);
    assert_eq!(names("members", "login"), json!(["bob"]));
    workspace.destroy().success();
}
