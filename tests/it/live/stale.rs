//! A recorded proof goes stale when the provider changes, and `gen` says so without a server.

use super::shop::Shop;
use super::updates::vans;
use super::{Project, printed};
use serde_json::Value as Json;

const VAN: &str = "shop_van";
const BOTH: &str = "shop_shelf shop_van";

fn set_mapping(project: &Project, lines: &str) {
    project.write("mapping.yaml", &format!("version: 4\n{lines}"));
}

#[track_caller]
fn run(project: &Project, words: &str, code: i32) -> String {
    let output = project.generator(words).output().unwrap();
    assert_eq!(output.status.code(), Some(code), "{}", printed(&output));
    printed(&output)
}

/// A shop with a crate in `out`, and a record of two types.
fn proven(mapping: &str) -> Shop {
    let shop = vans("motto: {type: string}", &[], |call| call.usual());
    set_mapping(&shop.project, mapping);
    run(&shop.project, "provider --out out --sdk 0.1", 0);
    shop.project.json("van shelf --record", 0);
    shop
}

fn stale(project: &Project) -> String {
    let output = project
        .generator("diff out --format json")
        .output()
        .unwrap();
    let result: Json =
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", printed(&output)));
    let names = result["stale"]["resources"]
        .as_object()
        .into_iter()
        .flatten();
    Vec::from_iter(names.map(|(name, _)| name.as_str())).join(" ")
}

#[test]
fn an_edit_marks_exactly_the_resources_whose_requests_or_comparisons_it_changes() {
    let shop = proven("");
    let van = |keys: &str| format!("resources: {{van: {{{keys}}}}}");
    let motto = |keys: &str| van(&format!("attributes: {{motto: {{{keys}}}}}"));
    for (lines, wanted) in [
        (motto("read: never"), VAN),
        (motto("clear: send_empty"), VAN),
        (motto("default: fast"), VAN),
        (motto("replace: true"), VAN),
        (motto("equal: case_insensitive"), VAN),
        (motto("to: {jq: ascii_downcase}"), VAN),
        (van("read: {gone: [400]}"), VAN),
        (van("update: {body: full}"), VAN),
        ("resources: {shelf: {refresh: list}}".into(), "shop_shelf"),
        ("provider: {headers: {X-Version: '2'}}".into(), BOTH),
        (
            "provider: {server: {url: 'https://shop.invalid/v2'}}".into(),
            BOTH,
        ),
        (
            "provider: {server: {url: 'https://other.invalid/'}}".into(),
            "",
        ),
        (
            "provider: {auth: {token: {to: 'header:X-Key'}}}".into(),
            BOTH,
        ),
        (motto("description: Painted on."), ""),
        (motto("example: fast"), ""),
        (motto("deprecated: Use the name."), ""),
        (van("deprecated: Use a lorry."), ""),
        (van("description: A van."), ""),
        (van("read: 'GET /vans/{id}'"), ""),
        ("provider: {registry: other/shop}".into(), ""),
        (
            "provider: {auth: {token: {scheme: token, env: KEY}}}".into(),
            "",
        ),
        ("generate: {docs: false}".into(), ""),
        ("resources: {settings: /settings}".into(), ""),
    ] {
        set_mapping(&shop.project, &lines);
        assert_eq!(stale(&shop.project), wanted, "{lines}");
    }
}

#[test]
fn a_stale_proof_fails_only_on_request_and_the_printed_command_renews_it() {
    let shop = proven("");
    let project = &shop.project;
    set_mapping(
        project,
        "resources: {van: {attributes: {motto: {clear: send_empty}}}}",
    );
    run(project, "diff out", 0);
    run(project, "diff out --deny-stale", 3);
    let text = printed(&project.output("van -y --remaining", 0));
    assert!(text.contains("have changed since: shop_van"), "{text}");
    let text = run(project, "provider --out out", 0);
    let (_, command) = text.split_once("test again with `gen ").unwrap();
    let (command, _) = command.split_once('`').unwrap();
    let url = &shop.api.url;
    assert_eq!(
        command.replace('\'', ""),
        format!("test shop_van --spec openapi.yaml --lock out --live {url} --record")
    );
    run(project, "provider --out out --check", 0);
    run(project, "provider --out out --check --deny-stale", 3);
    project.json("shop_van --lock out --record", 0);
    run(project, "provider --out out --check --deny-stale", 0);
}

#[test]
fn without_a_local_server_the_printed_command_names_a_variable_of_its_own() {
    let shop = proven("");
    let project = &shop.project;
    let record = project.read("live.record.yaml").unwrap();
    let remote = record.replace(&shop.api.url, "https://shop.invalid");
    project.write("live.record.yaml", &remote);
    set_mapping(project, "resources: {van: {update: {body: full}}}");
    let text = run(project, "diff out", 3);
    assert!(
        text.contains(r#"--live "${TEST_SERVER_URL:?}" --record"#),
        "{text}"
    );
}

/// Other digests would make the proofs of every user stale.
#[test]
fn the_digests_are_the_same_in_every_version_and_an_older_record_has_none() {
    let shop = proven("");
    let record = shop.project.read("live.record.yaml").unwrap();
    let (results, digests) = record.split_once("digests:\n").unwrap();
    assert_eq!(
        digests.lines().last().unwrap(),
        r#"  shop_van: {requests: "5fb831a7fca9", authentication: "47dba3108588", base_path: "055539df4a0b"}"#
    );
    shop.project.write("live.record.yaml", results);
    let text = run(&shop.project, "diff out --deny-stale", 0);
    assert!(text.contains("no digests for 2 resources"), "{text}");
}

#[test]
fn another_format_of_a_credential_reaches_the_changelog() {
    let shop = proven("provider: {auth: {token: {to: 'header:Authorization', prefix: 'token '}}}");
    set_mapping(
        &shop.project,
        "provider: {auth: {token: {to: 'header:Authorization'}}}",
    );
    assert_eq!(stale(&shop.project), BOTH);
    let line = "`token` is now sent without a prefix in the header `Authorization`, instead of with the prefix `token `";
    let text = run(&shop.project, "diff out", 0);
    assert!(
        text.contains(line) && !text.contains("authentication."),
        "{text}"
    );
    run(&shop.project, "provider --out out", 0);
    assert!(
        shop.project
            .read("out/CHANGELOG.md")
            .unwrap()
            .contains(line)
    );
}

#[test]
fn a_record_without_base_paths_stays_fresh() {
    let shop = proven("");
    let record = shop.project.read("live.record.yaml").unwrap();
    let earlier = record
        .lines()
        .map(|line| match line.split_once(", base_path") {
            Some((start, _)) => format!("{start}}}\n"),
            None => format!("{line}\n"),
        });
    shop.project
        .write("live.record.yaml", &String::from_iter(earlier));
    set_mapping(
        &shop.project,
        "provider: {server: {url: 'https://shop.invalid/v2'}}",
    );
    assert_eq!(stale(&shop.project), "");
}

#[test]
fn the_command_for_a_stale_proof_has_the_files_of_the_recorded_run() {
    let shop = proven("");
    let project = &shop.project;
    project.write("values.yaml", "fixtures: [shelf]");
    project.json("van --overrides values.yaml --record", 0);
    set_mapping(project, "resources: {van: {update: {body: full}}}");
    run(project, "provider --out out", 0);
    let command = |words: &str| {
        let mut command = std::process::Command::new(tests::build::program("gen"));
        command
            .args(words.split(' ').skip(1))
            .envs(project.environment.clone());
        command
            .env("SHOP_ENDPOINT", &project.url)
            .current_dir(project.folder.path());
        command.output().unwrap()
    };
    let text = printed(&command("gen diff out out"));
    let renewal = text
        .split('`')
        .find(|part| part.starts_with("gen test"))
        .expect(&text);
    assert!(renewal.contains("--overrides values.yaml"), "{renewal}");
    let output = command(&format!("{renewal} --yes"));
    assert!(output.status.success(), "{}", printed(&output));
    assert_eq!(stale(project), "");
}
