//! Builds the output of `gen explain`: the rules that shaped a type or an attribute, where their evidence is, and the
//! mapping lines that would override them.

mod attribute;
mod origin;
mod reference;
mod resource;
mod text;

use super::Analysis;
use super::entity::{Entity, Member, Mode};
use super::summary::Summary;
use crate::diagnostic::{line_and_column, nearest};
use crate::model::{Doubt, Lookup};
use crate::source::{Place, Position, Sources};
use serde::Serialize;

#[derive(Debug, Serialize)]
pub struct Explanation {
    /// `acme_pet.owner.name`
    pub subject: String,
    pub summary: String,
    /// The keys of the mapping below which the `change` lines go.
    pub under: Vec<String>,
    /// A line that the mapping entry needs as well, because it is in its one-line form or does not exist yet.
    pub beside: Option<String>,
    pub decisions: Vec<Decision>,
    /// The attributes directly below the subject.
    pub attributes: Vec<Summary>,
}

#[derive(Debug, Default, Serialize)]
pub struct Decision {
    pub rule: String,
    pub because: String,
    pub document: Vec<Location>,
    pub mapping: Option<Location>,
    /// Mapping lines, each of which overrides the decision. Words in capitals are placeholders.
    pub change: Vec<String>,
}

impl Decision {
    fn new(rule: &str, because: &str) -> Self {
        Self {
            rule: rule.to_owned(),
            because: because.to_owned(),
            ..Self::default()
        }
    }
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Location {
    pub file: String,
    pub line: usize,
    pub column: usize,
    /// What the document has there: `create request`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub role: String,
    #[serde(skip)]
    position: Position,
}

impl Location {
    /// File, line and column follow in [`locate`].
    fn at(position: &Position, role: &str) -> Self {
        Self {
            position: position.clone(),
            role: role.to_owned(),
            ..Self::default()
        }
    }
}

/// The error for a subject that the provider does not have.
#[derive(Debug)]
pub struct Unknown {
    pub message: String,
    pub help: String,
}

/// Explains `subject`, which is `[data.|action.|ephemeral.]TYPE[.ATTRIBUTE…]`, with or without the provider's prefix.
///
/// # Errors
/// When there is no such type or attribute.
pub fn explain(analysis: &Analysis, subject: &str) -> Result<Explanation, Unknown> {
    let entities = Entity::all(&analysis.model);
    let (entity, mut path) = entity(analysis, &entities, subject)?;
    if let Some(Lookup::Many(list)) = analysis
        .model
        .data_sources
        .get(entity.name)
        .map(|source| &source.lookup)
    {
        path = below(path, list).unwrap_or(path);
    }
    // It is no attribute of the model, and the resource's cascades are the reasons for it.
    let force_argument = analysis.model.added_force_argument(entity.name);
    if entity.mode == Mode::Resource && force_argument == Some(path) {
        path = "";
    }
    let chain = chain(entity, path)?;
    let mut explanation = match chain.split_last() {
        None => resource::explain(analysis, entity),
        Some((last, _)) => attribute::explain(analysis, entity, &chain, *last),
    };
    locate(&analysis.api.sources, &mut explanation.decisions);
    Ok(explanation)
}

/// What follows `name` in a dotted path that begins with it.
fn below<'a>(path: &'a str, name: &str) -> Option<&'a str> {
    match path.strip_prefix(name)? {
        "" => Some(""),
        rest => rest.strip_prefix('.'),
    }
}

fn entity<'a>(
    analysis: &Analysis,
    entities: &'a [Entity<'a>],
    subject: &'a str,
) -> Result<(&'a Entity<'a>, &'a str), Unknown> {
    let named = |entity: &'a Entity<'a>, subject: &'a str| {
        let path =
            below(subject, entity.name).or_else(|| below(subject, analysis.short(entity.name)))?;
        Some((entity, path))
    };
    let addressed = entities
        .iter()
        .find_map(|entity| named(entity, subject.strip_prefix(entity.mode.prefix())?));
    if let Some(found) = addressed {
        return Ok(found);
    }
    let mut words = subject.split('.');
    let name = words
        .find(|word| !["data", "action", "ephemeral"].contains(word))
        .unwrap_or(subject);
    let name = analysis.short(name);
    if let Some(candidate) = analysis.model.candidates.get(name) {
        let doubts = Doubt::summary(&candidate.doubts);
        let rules = Vec::from_iter(candidate.doubts.iter().map(|doubt| doubt.rule.as_str()));
        return Err(Unknown {
            message: format!("`{name}` is not generated: {doubts} [{}]", rules.join(", ")),
            help: match crate::lower::confirming_line(name, candidate) {
                Some(line) => format!("to generate it, write {line} in the mapping"),
                None => "to generate it, name its `create` under `resources` in the mapping, with an `id` or a `find` \
                         if the response lacks the id"
                    .to_owned(),
            },
        });
    }
    entities
        .iter()
        .find_map(|entity| named(entity, subject))
        .ok_or_else(|| Unknown {
            message: format!("the provider has no resource or other type that matches `{subject}`"),
            help: match nearest(
                entities.iter().map(|entity| analysis.short(entity.name)),
                name,
            ) {
                Some(nearest) => {
                    format!("did you mean `{nearest}`? `gen coverage --verbose` lists all types")
                }
                None => "`gen coverage --verbose` lists the generated types".to_owned(),
            },
        })
}

/// The attributes from the top down to the one that `path` names.
fn chain<'a>(entity: &Entity<'a>, path: &str) -> Result<Vec<Member<'a>>, Unknown> {
    let mut chain = Vec::new();
    let (mut owner, mut members) = (entity.address(), entity.attributes());
    for name in path.split_terminator('.') {
        let by_wire = || members.iter().find(|member| member.attribute.wire == name);
        let Some(&member) = members
            .iter()
            .find(|member| member.name == name)
            .or_else(by_wire)
        else {
            return Err(Unknown {
                message: format!("`{owner}` has no attribute `{name}`"),
                help: match nearest(members.iter().map(|member| member.name), name) {
                    Some(nearest) => format!("did you mean `{nearest}`?"),
                    None => {
                        format!("`gen explain {owner}` describes it and any attributes that it has")
                    }
                },
            });
        };
        (owner, members) = (format!("{owner}.{}", member.name), member.members());
        chain.push(member);
    }
    Ok(chain)
}

/// Fills in file, line and column of all locations at once, because each lookup parses the file again.
fn locate(sources: &Sources, decisions: &mut [Decision]) {
    let locations = decisions
        .iter_mut()
        .flat_map(|decision| decision.document.iter_mut().chain(&mut decision.mapping));
    let locations: Vec<_> = locations.collect();
    let wanted: Vec<_> = locations
        .iter()
        .map(|location| (location.position.clone(), Place::Key))
        .collect();
    sources.locate_all(&wanted);
    for location in locations {
        let (file, bytes) = sources.locate(&location.position, Place::Key);
        let file = sources.file(file);
        location.file = file.path.display().to_string();
        (location.line, location.column) = line_and_column(&file.text, bytes.start);
    }
}

/// The first of `keys` that the mapping's entry at `entry` has.
fn key_at(analysis: &Analysis, entry: &Position, keys: &[&str]) -> Option<Location> {
    let file = analysis.api.sources.file(entry.file);
    let node = file.at(&entry.pointer)?;
    let key = keys.iter().find(|key| node.get(key).is_some())?;
    Some(Location::at(&entry.child(key), ""))
}
