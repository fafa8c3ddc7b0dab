//! The installed versions of Terraform and OpenTofu.

use tfsdk_testing::terraform::Workspace;

/// The commands that `.ci/install` provides.
pub const NEWEST: &str = "terraform";
/// The last version without resource identities.
pub const OLDER: &str = "terraform-1.11";
/// It has no resource identities either.
pub const OPENTOFU: &str = "tofu";

/// For a test of a feature that older versions lack.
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
        "this test needs Terraform 1.{minor} or later on the PATH or in TERRAFORM_BINARY, found {version}"
    );
}
