//! The version of the installed Terraform.

use tfsdk_testing::terraform::Workspace;

/// For tests with `newer_terraform` in their names, which CI runs with a second binary.
///
/// # Panics
/// Unless the binary is Terraform 1.`minor` or later.
#[track_caller]
pub fn require(minor: u32) {
    let version = Workspace::new().run(&["version"]).success().stdout;
    let installed = version
        .strip_prefix("Terraform v1.")
        .and_then(|rest| rest.split('.').next()?.parse().ok());
    assert!(
        installed >= Some(minor),
        "this test needs Terraform 1.{minor} or later in TERRAFORM_BINARY, found {version}"
    );
}
