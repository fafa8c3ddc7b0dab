//! What a property's description says of its value.

fn mentions(description: &str, phrases: &[&str]) -> bool {
    let text = description.to_ascii_lowercase().replace('\n', " ");
    phrases.iter().any(|phrase| text.contains(phrase))
}

/// Only a whole sentence counts: "mounts the volume read-only" describes an argument.
pub fn is_read_only(description: &str) -> bool {
    const SUBJECTS: [&str; 4] = [
        "this field is ",
        "this property is ",
        "this value is ",
        "this attribute is ",
    ];
    const CLAIMS: [&str; 6] = [
        "read-only",
        "read only",
        "readonly",
        "output only",
        "set by the server",
        "populated by the system",
    ];
    let text = description.to_ascii_lowercase();
    text.split(['.', ']']).any(|sentence| {
        let sentence = sentence.trim_matches(|one: char| !one.is_alphanumeric());
        let claim = SUBJECTS
            .iter()
            .find_map(|subject| sentence.strip_prefix(subject));
        CLAIMS.contains(&claim.unwrap_or(sentence))
    })
}

/// "Cannot be changed" does not count: it often means that the client cannot.
pub fn is_immutable(description: &str) -> bool {
    mentions(
        description,
        &[
            "immutable",
            "never change",
            "does not change",
            "will not change",
            "not allowed to change",
            "permanent id",
        ],
    ) && !mentions(
        description,
        &["not immutable", "whether", "unless", "until"],
    )
}

pub fn is_generated(description: &str) -> bool {
    mentions(
        description,
        &[
            "generated",
            "generates",
            "allocated",
            "random",
            "assigned automatically",
            "automatically assigned",
            "assigned by",
            "chosen by",
        ],
    )
}

pub fn has_default(description: &str) -> bool {
    mentions(
        description,
        &[
            "default",
            "if omitted",
            "if unset",
            "if not set",
            "if not specified",
            "if not provided",
            "if unspecified",
        ],
    )
}

pub fn defaults_to_true(description: &str) -> bool {
    let plain = description.replace(['`', '"', '\'', '*'], "");
    mentions(
        &plain,
        &[
            "defaults to true",
            "default to true",
            "default is true",
            "default value is true",
            "default: true",
            "true by default",
            "enabled by default",
        ],
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_claim_about_the_property_itself_counts() {
        assert!(
            [
                "A counter. Read-only.",
                "[Output Only] The zone.",
                "This field is read-only."
            ]
            .into_iter()
            .all(is_read_only)
        );
        assert!(
            ![
                "Mounts it read-only.",
                "Read-only replicas",
                "Set by the server if empty."
            ]
            .into_iter()
            .any(is_read_only)
        );
        assert!(
            is_immutable("The immutable number.") && !is_immutable("Whether tags are immutable.")
        );
        assert!(
            defaults_to_true("Defaults to `true`.")
                && !defaults_to_true("If true, it is the default.")
        );
    }
}
