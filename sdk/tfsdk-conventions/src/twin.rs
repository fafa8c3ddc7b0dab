//! The two arguments that a write-only twin adds beside a secret: `password_wo` and `password_wo_version` for `password`.

/// The name or address of the write-only argument.
pub fn name(secret: &str) -> String {
    format!("{secret}_wo")
}

/// The name or address of the argument whose change sends the write-only value.
pub fn version_name(secret: &str) -> String {
    format!("{secret}_wo_version")
}

/// The inverse of [`version_name`].
pub fn secret_of_version(version: &str) -> Option<&str> {
    version.strip_suffix("_wo_version")
}

/// The description of the write-only argument.
pub fn description(secret: &str) -> String {
    format!(
        "Takes the place of `{secret}`, and is not stored in the plan or the state. Set `{}` with it. Needs Terraform \
         or OpenTofu 1.11 or later.",
        version_name(secret)
    )
}

/// The description of the version argument.
pub fn version_description(secret: &str) -> String {
    format!(
        "The version of `{}`. Change this number to send a new value.",
        name(secret)
    )
}
