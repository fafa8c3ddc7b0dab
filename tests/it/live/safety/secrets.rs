//! Secrets that no property names: values of pairs, and credentials in messages.

use crate::live::printed;
use crate::live::shop::Shop;
use serde_json::json;

#[test]
fn secrets_in_pairs_and_forms_are_masked_in_every_output() {
    let secrets = [
        (
            409,
            json!({"existing": {"env": [{"name": "DB_PASSWORD", "value": "hunter"}]}}),
        ),
        (
            409,
            json!({"variables": [{"name": "x", "secret": true, "value": "hunter two"}]}),
        ),
        (
            409,
            json!({"headers": [["Authorization", "hunter three"]], "env": ["API_TOKEN=hunter"]}),
        ),
        (201, json!("id=2&client_secret=hunter%20four")),
    ];
    for created in secrets {
        let shop = Shop::start(move |call| match call.method {
            "POST" => created.clone(),
            _ => call.usual(),
        });
        let words = "van --yes --verbose --junit junit.xml --html page.html";
        let terminal = printed(&shop.project.output(words, 1));
        assert!(terminal.contains("(sensitive)"), "{terminal}");
        let files = ["junit.xml", "page.html", "gen-live-journal.json"];
        let files = files.iter().filter_map(|file| shop.project.read(file));
        for text in files.chain([terminal]) {
            assert!(!text.contains("hunter"), "{text}");
        }
    }
}

#[test]
fn every_token_of_a_run_is_masked_in_every_output() {
    let client = [
        ("SHOP_CLIENT_ID", "robot"),
        ("SHOP_CLIENT_SECRET", "made-up"),
    ];
    let user = [("SHOP_USERNAME", "robot"), ("SHOP_PASSWORD", "made-up")];
    for (auth, variables) in [
        ("from: [file]", &[("SHOP_TOKEN_FILE", "token.txt")][..]),
        (
            "from: [command]",
            &[("SHOP_TOKEN_COMMAND", "cat token.txt")],
        ),
        ("flow: client_credentials, token_url: /token", &client),
        (
            "call: POST /token, undocumented: true, token: access_token",
            &user,
        ),
    ] {
        let mut issued = 0;
        let shop = Shop::start(move |call| match (call.method, call.path) {
            (_, "/token") => {
                issued += 1;
                (
                    200,
                    json!({"access_token": format!("hunter\"{issued}"), "expires_in": 0}),
                )
            }
            ("POST", _) => {
                let quoted = json!(format!("hunter\"{issued}"));
                (403, json!({"message": format!("{quoted} may not write")}))
            }
            _ => call.usual(),
        });
        let project = &shop.project;
        project.write("token.txt", "hunter\"0");
        project.write(
            "mapping.yaml",
            &format!("provider: {{auth: {{token: {{{auth}}}}}}}"),
        );
        for format in ["text", "json"] {
            let words = "van --yes --verbose --junit junit.xml --html page.html --format";
            let mut command = project.command(&format!("{words} {format}"));
            command
                .env_remove("SHOP_TOKEN")
                .envs(variables.iter().copied());
            let terminal = printed(&command.output().expect("gen runs"));
            let files = ["junit.xml", "page.html"].map(|file| project.read(file).expect(&terminal));
            for text in files.iter().chain([&terminal]) {
                assert!(
                    text.contains("may not write") && !text.contains("hunter"),
                    "{auth}: {terminal}"
                );
            }
        }
    }
}
