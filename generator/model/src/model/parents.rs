//! Whether two paths lie below different parents.

use crate::naming::{self, Verb};

/// Whether each path has an ancestor that the other lacks, as `/shops/{id}/presets` and `/clerks/presets/{id}` do. What
/// one of them creates, the other must not change.
pub fn crosses_parents(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(nouns);
    let lacks = |own: &[String], theirs: &[String]| {
        let ancestors = own.split_last().map_or(own, |(_, ancestors)| ancestors);
        ancestors.iter().any(|noun| !theirs.concat().contains(noun))
    };
    one.last() == other.last() && lacks(&one, &other) && lacks(&other, &one)
}

/// The fixed segments in the singular, without verbs and versions.
fn nouns(path: &str) -> Vec<String> {
    let segments = path
        .split(['/', ':', '.', '#'])
        .filter(|one| !one.contains('{'));
    let noun = |segment: &str| {
        let mut words = naming::words(segment)?;
        let is_version = |word: &String| {
            word.trim_start_matches('v')
                .starts_with(|c: char| c.is_ascii_digit())
        };
        words.retain(|word| {
            Verb::certain(word).is_none() && !is_version(word) && word != "api" && word != "v"
        });
        Some(naming::singular(&words.join("_"))).filter(|noun| !noun.is_empty())
    };
    segments.filter_map(noun).collect()
}

#[cfg(test)]
mod tests {
    use super::crosses_parents;

    #[test]
    fn only_paths_below_different_parents_cross() {
        for (create, delete, crosses) in [
            ("/shops/{id}/presets", "/clerks/presets/{id}", true),
            (
                "/v1/groups/categories",
                "/v1/rules/category/{id}/delete",
                true,
            ),
            ("/shops/{id}/presets", "/shops/presets/{id}", false),
            ("/shops/{id}/presets", "/presets/{id}", false),
            ("/presets", "/shops/{shop}/presets/{id}", false),
            ("/v1/users/{id}/devices", "/v2/user/devices/{id}", false),
            ("/add/preset", "/delete/preset", false),
        ] {
            assert_eq!(
                crosses_parents(create, delete),
                crosses,
                "{create} {delete}"
            );
        }
    }
}
