//! Which features the installed Terraform has.

use tfsdk_testing::terraform::{Workspace, terraform_available};

/// Whether it is 1.`minor` or later; OpenTofu counts as 1.11. If not, prints a line that CI looks for.
pub fn at_least(minor: u32, feature: &str) -> bool {
    if !terraform_available(feature) {
        return false;
    }
    let version = Workspace::new().run(&["version"]).success().stdout;
    let installed = version
        .strip_prefix("Terraform v1.")
        .and_then(|rest| rest.split('.').next()?.parse().ok())
        .unwrap_or(11);
    if minor > installed {
        println!("not checked: `{feature}` needs a newer Terraform");
    }
    minor <= installed
}
