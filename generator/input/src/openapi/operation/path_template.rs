//! Repairs paths that repeat a parameter: `/hives/{id}/frames/{id}` becomes `/hives/{hive_id}/frames/{id}`.

use super::catch_all;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::naming;
use crate::openapi::api::{Location, Operation};
use crate::source::Position;
use tfsdk_conventions::Template;

/// A path in which no two parameters have one name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UniquePath {
    pub path: String,
    /// Pairs of a new name and the document's.
    renamed: Vec<(String, String)>,
}

/// Renames all but the last use of a repeated parameter after the preceding segment, and warns about each.
pub fn unique(path: &str, position: &Position, sink: &mut Sink) -> UniquePath {
    let mut unique = UniquePath::default();
    let mut rest = path;
    let mut noun = "";
    while let Some((before, after)) = rest.split_once('{')
        && let Some((written, after)) = after.split_once('}')
    {
        unique.path.push_str(before);
        if let Some(fixed) = before.split('/').rfind(|segment| !segment.is_empty()) {
            noun = fixed;
        }
        let (name, _) = catch_all(written);
        let again = names(after).any(|other| other == name);
        let replacement = again.then(|| new_name(noun, name, path, &unique));
        unique.path.push_str(&match replacement {
            Some(replacement) => {
                unique.renamed.push((replacement.clone(), name.to_owned()));
                format!("{{{replacement}}}")
            }
            None => format!("{{{written}}}"),
        });
        rest = after;
    }
    unique.path.push_str(rest);
    for (replacement, name) in &unique.renamed {
        sink.push(
            Diagnostic::warning(
                Code::Malformed,
                format!("`{{{name}}}` appears more than once in the path `{path}`"),
            )
            .at(
                position,
                format!("treated as two parameters: `{replacement}` and `{name}`"),
            )
            .help("give each path parameter a unique name"),
        );
    }
    unique
}

impl UniquePath {
    /// Declares each renamed parameter as a copy of the original.
    pub fn declare(&self, operation: &mut Operation) {
        let mut replacement = Vec::new();
        for (name, written) in &self.renamed {
            let same = operation.parameter_in(Location::Path, written);
            replacement.extend(same.map(|one| {
                let mut one = one.clone();
                one.name.clone_from(name);
                one
            }));
        }
        operation.parameters.extend(replacement);
    }
}

/// The names of the parameters in a part of a path.
fn names(path: &str) -> impl Iterator<Item = &str> {
    Template::new(path)
        .parameters()
        .map(|written| catch_all(written).0)
}

fn new_name(noun: &str, name: &str, path: &str, known: &UniquePath) -> String {
    let noun = naming::singular(&naming::attribute(noun).unwrap_or_default());
    let is_taken = |new: &str| {
        names(path).any(|other| other == new) || known.renamed.iter().any(|(one, _)| one == new)
    };
    let first = match noun.is_empty() {
        true => format!("parent_{name}"),
        false => format!("{noun}_{name}"),
    };
    let mut new = first.clone();
    let mut number = 2;
    while is_taken(&new) {
        new = format!("{first}_{number}");
        number += 1;
    }
    new
}

#[cfg(test)]
mod tests {
    use super::unique;
    use crate::diagnostic::Sink;
    use crate::source::Position;

    #[test]
    fn each_place_has_a_name() {
        for (path, wanted) in [
            ("/barns/{id}/cows/{id}", "/barns/{barn_id}/cows/{id}"),
            ("/cows/{id}/{id}", "/cows/{cow_id}/{id}"),
            ("/{id}/{id}/{id}", "/{parent_id}/{parent_id_2}/{id}"),
            ("/a/{id}/b/{a_id}/c/{id}", "/a/{a_id_2}/b/{a_id}/c/{id}"),
            ("/barns/{barn}/cows/{id}", "/barns/{barn}/cows/{id}"),
            ("/cows/{id", "/cows/{id"),
        ] {
            let found = unique(path, &Position::default(), &mut Sink::default());
            assert_eq!(found.path, wanted);
        }
    }
}
