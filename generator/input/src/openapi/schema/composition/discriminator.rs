//! Reads a union's `discriminator`, and finds the values of its property that select each variant.

use super::nested_union::Part;
use crate::diagnostic::{Code, Diagnostic};
use crate::naming::fold;
use crate::openapi::{Api, reference};
use crate::source::{Position, Tree};

/// File extensions, which are not part of a schema's name.
const EXTENSIONS: [&str; 3] = [".yaml", ".yml", ".json"];

/// The `discriminator` of a schema.
#[derive(Debug, Default)]
pub(crate) struct Discriminator {
    /// Empty when the document names none.
    pub property: String,
    targets: Vec<Target>,
}

/// One entry of the discriminator's `mapping`.
#[derive(Debug)]
struct Target {
    value: String,
    /// The chain of references from the entry; empty if it cannot be resolved.
    steps: Vec<Position>,
    /// The last part of the reference.
    name: String,
}

/// How closely an entry matches a variant, the weakest first: by name only, by the same final target, by a later
/// reference of the variant's chain, or by its own reference.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum MatchQuality {
    Name,
    End,
    Step,
    Reference,
}

impl Discriminator {
    /// Reads the discriminator of `node`, which is at `place`. In Swagger 2.0 it is only the property's name.
    pub fn read(api: &Api, place: &Position, node: &Tree) -> Self {
        let found = match node.get("discriminator") {
            Some(Tree::String(name)) => {
                return Self {
                    property: name.to_string(),
                    targets: Vec::new(),
                };
            }
            Some(found) => found,
            None => return Self::default(),
        };
        let property = found.get("propertyName").and_then(Tree::as_str);
        let mapping = found.get("mapping").map(Tree::members);
        let targets = mapping.unwrap_or_default().iter();
        let targets = targets.filter_map(|(value, target)| {
            let target = target.as_str()?;
            Some(Target {
                value: value.to_string(),
                steps: reference::named(api, place, target)
                    .map(|start| reference::steps(api, &start))
                    .unwrap_or_default(),
                name: last(target).to_owned(),
            })
        });
        Self {
            property: property.unwrap_or_default().to_owned(),
            targets: targets.collect(),
        }
    }

    /// The values with the schemas that they mean.
    pub fn targets(&self) -> Vec<(&str, &Position)> {
        let targets = self.targets.iter();
        let found =
            targets.filter_map(|target| Some((target.value.as_str(), target.steps.first()?)));
        found.collect()
    }

    /// For each variant in `parts`, the `mapping` values that select it. A value that maps to a nested union goes to
    /// those of its variants that have no value yet.
    pub fn values(&self, api: &Api, parts: &[&Part]) -> Vec<Vec<String>> {
        let own: Vec<Vec<Position>> = parts
            .iter()
            .map(|part| reference::steps(api, &part.place))
            .collect();
        let mut values = vec![Vec::new(); parts.len()];
        let mut others = Vec::new();
        for target in &self.targets {
            let quality: Vec<Option<MatchQuality>> =
                own.iter().map(|steps| target.quality(api, steps)).collect();
            match quality.iter().max().copied().flatten() {
                None => others.push(target),
                best => {
                    let same = quality.iter().zip(&mut values);
                    let same = same.filter(|(quality, _)| **quality == best);
                    same.for_each(|(_, values)| values.push(target.value.clone()));
                }
            }
        }
        let taken: Vec<bool> = values.iter().map(|own| !own.is_empty()).collect();
        for target in others {
            for ((part, values), taken) in parts.iter().zip(&mut values).zip(&taken) {
                let within = part.within.as_ref();
                let steps = within.map(|place| reference::steps(api, place));
                if !taken && steps.is_some_and(|steps| target.quality(api, &steps).is_some()) {
                    values.push(target.value.clone());
                }
            }
        }
        values
    }

    /// Fills the empty entries of `values`: an unmapped variant gets the values of its discriminator property's `enum`
    /// that no other variant lists, or that equal its name.
    pub fn add_listed(&self, api: &Api, variants: &[&Part], values: &mut [Vec<String>]) {
        let listed = |variant: &&Part| -> Vec<String> {
            let tag = variant.schema.property(&self.property);
            let tag =
                tag.map(|tag| crate::openapi::schema::read(api, &tag.schema, &mut Vec::new()));
            let texts = tag
                .iter()
                .flat_map(|tag| &tag.values)
                .filter_map(Tree::as_str);
            texts.map(str::to_owned).collect()
        };
        if self.property.is_empty() || values.iter().all(|mapped| !mapped.is_empty()) {
            return;
        }
        let all: Vec<_> = variants.iter().map(listed).collect();
        let mut count = std::collections::HashMap::<&str, usize>::new();
        for value in all.iter().flatten() {
            *count.entry(value).or_default() += 1;
        }
        for ((variant, listed), mapped) in variants.iter().zip(&all).zip(values) {
            if mapped.is_empty() && listed.len() > 1 {
                let name = name(api, &variant.place).map(|name| fold(&name));
                let identifies_variant =
                    |value: &&String| count[value.as_str()] == 1 || name == Some(fold(value));
                mapped.extend(listed.iter().filter(identifies_variant).cloned());
            }
        }
    }
}

impl Target {
    fn quality(&self, api: &Api, steps: &[Position]) -> Option<MatchQuality> {
        let (Some(start), Some(end)) = (self.steps.first(), self.steps.last()) else {
            let mut names = steps.iter().filter_map(|step| name_at(api, step));
            return (names.any(|name| name == self.name)).then_some(MatchQuality::Name);
        };
        match steps.iter().position(|step| step == start) {
            Some(0 | 1) => Some(MatchQuality::Reference),
            Some(_) => Some(MatchQuality::Step),
            None => (steps.last() == Some(end)).then_some(MatchQuality::End),
        }
    }
}

/// The schema that the `defaultMapping` of `node`, which is at `place`, names.
pub(crate) fn default_variant(api: &Api, place: &Position, node: &Tree) -> Option<Position> {
    let name = node.get("discriminator")?.get("defaultMapping")?.as_str()?;
    reference::named(api, place, name)
}

pub(crate) fn report_default(api: &Api, place: &Position) {
    let message = "`defaultMapping` is supported only in a `oneOf` or `anyOf` whose other variants have a `const`";
    api.found.borrow_mut().push(
        Diagnostic::warning(Code::Unread, message)
            .at(&place.child("discriminator").child("defaultMapping"), "each variant is sent with its own name")
            .help("use an overlay to list the variants in a `oneOf`, and to give the property a `const` in all others"),
    );
}

/// The name of the schema at `place`, from the first reference that has one.
pub(crate) fn name(api: &Api, place: &Position) -> Option<String> {
    let steps = reference::steps(api, place);
    steps.iter().find_map(|step| name_at(api, step))
}

/// A schema is named by its key in a section of schemas or at the top of a file, or by its file.
fn name_at(api: &Api, place: &Position) -> Option<String> {
    let segments: Vec<String> = place.pointer.segments().collect();
    match segments.as_slice() {
        [] => {
            let file = api.sources.file(place.file);
            let stem = file.path.file_stem()?.to_str()?;
            (!stem.is_empty()).then(|| stem.to_owned())
        }
        [only] => Some(only.clone()),
        [kept, name] if ["definitions", "$defs"].contains(&kept.as_str()) => Some(name.clone()),
        [components, schemas, name] if components == "components" && schemas == "schemas" => {
            Some(name.clone())
        }
        _ => None,
    }
}

/// The last part of a reference, without a file extension.
fn last(reference: &str) -> &str {
    let last = reference.rsplit(['/', '#']).find(|part| !part.is_empty());
    let last = last.unwrap_or(reference);
    let mut endings = EXTENSIONS.iter();
    let plain = endings.find_map(|ending| last.strip_suffix(ending));
    plain.unwrap_or(last)
}

#[cfg(test)]
mod tests {
    use super::last;

    #[test]
    fn names_end_references() {
        for (reference, name) in [
            ("#/components/schemas/Tree", "Tree"),
            ("Tree", "Tree"),
            ("./tree.yaml", "tree"),
            ("tree.json#/", "tree"),
            ("schemas.yml#/Tree", "Tree"),
            ("", ""),
        ] {
            assert_eq!(last(reference), name, "{reference}");
        }
    }
}
