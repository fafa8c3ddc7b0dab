//! Runs the tests of `tools/protocol-codegen`, which a feature keeps out of ordinary builds.

#[test]
#[ignore = "needs the corpus; slow: compiles a protobuf compiler"]
fn the_committed_protocol_code_is_fresh_and_complete() {
    let output = tfsdk_testing::cargo::command()
        .args(["test", "-p", "protocol-codegen", "-F", "codegen"])
        .args(["--", "--include-ignored"])
        .output()
        .expect("cargo runs");
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert!(output.status.success(), "{text}");
    assert!(text.contains("committed_code_is_fresh ... ok"), "{text}");
}
