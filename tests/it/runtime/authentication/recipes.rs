//! The signing recipes of `docs/guides/rust.md`, compiled as they are printed there.

use super::*;
use std::path::{Path, PathBuf};
use std::process::Command;
use tests::build;
use tests::real_server::RealServer;

const PAGE: &str = include_str!("../../../../docs/guides/rust.md");

/// The code block in `language` below `heading`.
fn block(heading: &str, language: &str) -> &'static str {
    let (_, section) = PAGE
        .split_once(&format!("\n### {heading}\n"))
        .expect(heading);
    let (_, code) = section
        .split_once(&format!("```{language}\n"))
        .expect(language);
    code.split_once("```").expect(language).0
}

/// Follows the recipe in `folder`. Each crate has the dependencies of both, so that they compile once.
fn provider(folder: &Path, heading: &str) -> PathBuf {
    let write = |file: &str, text: &str| std::fs::write(folder.join(file), text).expect(file);
    let mut document = document(json!({"type": "http", "scheme": "signature"}));
    document["info"]["title"] = "Signed".into();
    write("openapi.json", &document.to_string());
    let requests =
        "resources: {widget: {read: {call: 'GET /widgets/{id}', query: {z: a b/ü, a: '1'}}}}";
    write(
        "mapping.yaml",
        &format!("{}{requests}", block(heading, "yaml")),
    );
    let output = Command::new(build::program("gen"))
        .args("provider --spec openapi.json --out . --strict --sdk".split(' '))
        .arg(build::root().join("sdk"))
        .current_dir(folder)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    write("src/hooks/before_request.rs", block(heading, "rust"));
    let table = "[dependencies]\n";
    let added =
        ["HMAC", "AWS Signature Version 4"].map(|one| block(one, "toml").replace(table, ""));
    let manifest = std::fs::read_to_string(folder.join("Cargo.toml")).unwrap();
    write(
        "Cargo.toml",
        &manifest.replace(table, &format!("{table}{}", added.concat())),
    );
    build::standalone(folder, "terraform-provider-signed")
}

mod builds {
    use super::*;

    #[tokio::test]
    #[ignore = "slow; needs botocore"]
    async fn python_and_botocore_verify_the_signatures() {
        let sigv4 =
            json!({"access_key_id": "key-id", "session_token": "session", "region": "eu-west-1"});
        for (heading, path, secret, mut block) in [
            ("HMAC", "/hmac", "secret_key", json!({"key_id": "key-id"})),
            (
                "AWS Signature Version 4",
                "/sigv4",
                "secret_access_key",
                sigv4,
            ),
        ] {
            let folder = tempfile::tempdir().unwrap();
            let program = provider(folder.path(), heading);
            let backend = FakeApi::rest();
            let server = RealServer::start("verifier", &[("BACKEND", &backend.url)]);
            block["endpoint"] = (server.url() + path).into();
            block[secret] = server.setting("SECRET").into();
            let mut core = Core::start(&program).await.unwrap();
            core.configure(block.clone()).await.unwrap();
            for name in ["a", "b & ü"] {
                core.apply("signed_widget.w", json!({"name": name}))
                    .await
                    .unwrap();
                core.refresh("signed_widget.w").await.unwrap();
            }
            core.destroy("signed_widget.w").await.unwrap();
            assert!(
                backend
                    .requests()
                    .iter()
                    .any(|call| call.line.contains("z=a"))
            );
            core.shut_down().await.unwrap();

            block[secret] = "hunter22".into();
            let mut core = Core::start(&program).await.unwrap();
            core.configure(block).await.unwrap();
            let result = core.apply("signed_widget.w", json!({"name": "a"})).await;
            assert_fails(result.map(drop), &["401", "wrong signature"]);
            core.shut_down().await.unwrap();
        }
    }
}
