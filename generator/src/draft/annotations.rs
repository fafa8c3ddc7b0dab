//! Reads a document's vendor extensions (`x-…`) for `gen init --from`, and reports those that the drafted mapping does
//! not carry over.

use super::Draft;
use crate::model::Resource;
use crate::openapi::{Api, Schema, is_known_extension};
use crate::report::Analysis;
use crate::source::{Place, Pointer, Position, Sources, Tree};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Reads extensions and remembers those that reached the draft.
pub struct Annotations<'a> {
    api: &'a Api,
    carried: BTreeSet<Position>,
}

impl<'a> Annotations<'a> {
    pub fn new(api: &'a Api) -> Self {
        Self {
            api,
            carried: BTreeSet::new(),
        }
    }

    pub fn root(&self) -> Position {
        Position::root(self.api.file)
    }

    /// Converts the extension `name` at `at`. It counts as carried over if `convert` understands its value.
    pub fn take<T>(
        &mut self,
        at: &Position,
        name: &str,
        convert: impl FnOnce(&Tree) -> Option<T>,
    ) -> Option<T> {
        let converted = convert(&self.api.stated(at, name)?)?;
        self.carried.insert(at.child(name));
        Some(converted)
    }

    /// Adds to `draft.not_carried` each extension of `family` (a prefix such as `x-speakeasy`) that has no effect.
    /// `equivalents` pairs parts of their names with the mapping key to suggest instead.
    pub fn finish(self, draft: &mut Draft, family: &str, equivalents: &[(&str, &str)]) {
        self.finish_by(draft, family, equivalents, |one| {
            match is_known_extension(&one.name) {
                true => Effect::Kept,
                false => Effect::Unknown,
            }
        });
    }

    /// Like [`Self::finish`], where `effect` judges each use that [`Self::take`] has not converted.
    pub fn finish_by(
        self,
        draft: &mut Draft,
        family: &str,
        equivalents: &[(&str, &str)],
        effect: impl Fn(&Annotation) -> Effect,
    ) {
        let totals = count(self.api, family);
        let mut groups = BTreeMap::<_, Vec<_>>::new();
        for one in all(self.api, family) {
            let position = one.owner.child(&one.name);
            let effect = match self.carried.contains(&position) {
                true => Effect::Kept,
                false => effect(&one),
            };
            if effect != Effect::Kept {
                groups.entry((one.name, effect)).or_default().push(position);
            }
        }
        for ((name, effect), positions) in groups {
            let uses = format!("`{name}` ({} of {} uses)", positions.len(), totals[&name]);
            let at = locations(&self.api.sources, positions);
            let equivalent = equivalents.iter().find(|(part, _)| name.contains(part));
            let advice = match (effect, equivalent) {
                (Effect::SdkOnly, _) => {
                    let note = format!("{uses} affects only client libraries; at {at}");
                    draft.root.entry("extensions").introduce(&note);
                    continue;
                }
                (Effect::Lost(reason), _) => reason,
                (_, Some((_, key))) => format!("see `{key}` in the mapping reference"),
                (_, None) => "it has no equivalent".to_owned(),
            };
            draft.not_carried.push(format!("{uses}: {advice}; at {at}"));
        }
    }
}

/// One use of an extension.
pub struct Annotation {
    pub name: String,
    /// The object that has it.
    pub owner: Position,
    pub value: Tree,
}

/// Whether an annotation has an effect on the generated provider.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub enum Effect {
    Kept,
    /// It affects only client libraries, also in the other tool.
    SdkOnly,
    Unknown,
    /// It is known, but has no effect here, for this reason.
    Lost(String),
}

/// Every use of an extension that begins with `prefix`, in all documents.
fn all(api: &Api, prefix: &str) -> Vec<Annotation> {
    let mut found = Vec::new();
    for number in 0..api.sources.count() {
        let file = api.sources.file(number);
        // What an overlay adds is in the document already.
        if file.tree.get("overlay").is_some() {
            continue;
        }
        let root = Position::root(number);
        let is_nested = |node: &Tree| matches!(node, Tree::Object(_) | Tree::Array(_));
        let mut open = vec![(root, &file.tree)];
        while let Some((owner, node)) = open.pop() {
            let elements = node.elements().iter().enumerate();
            let elements = elements.filter(|(_, element)| is_nested(element));
            open.extend(elements.map(|(index, one)| (owner.child(&index.to_string()), one)));
            for (key, value) in node.members() {
                if key.starts_with(prefix) {
                    found.push(Annotation {
                        name: key.to_string(),
                        owner: owner.clone(),
                        value: value.clone(),
                    });
                } else if is_nested(value) {
                    open.push((owner.child(key), value));
                }
            }
        }
    }
    found
}

/// How often each extension that begins with `prefix` is used in the documents.
pub fn count(api: &Api, prefix: &str) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    for one in all(api, prefix) {
        *counts.entry(one.name).or_default() += 1;
    }
    counts
}

/// As in `openapi.yaml:12, 40; overlay.yaml:7`.
pub fn locations(sources: &Sources, positions: Vec<Position>) -> String {
    let keys: Vec<_> = positions.into_iter().map(|at| (at, Place::Key)).collect();
    sources.locate_all(&keys);
    let mut offsets = BTreeMap::<_, BTreeSet<_>>::new();
    for (position, place) in &keys {
        let (file, range) = sources.locate(position, *place);
        offsets.entry(file).or_default().insert(range.start);
    }
    let files = offsets.into_iter().map(|(number, offsets)| {
        let file = sources.file(number);
        let (mut line, mut counted) = (1, 0);
        let mut lines = Vec::new();
        for offset in offsets {
            line += file.text[counted..offset].matches('\n').count();
            counted = offset;
            lines.push(line.to_string());
        }
        lines.dedup();
        format!("{}:{}", file.path.display(), lines.join(", "))
    });
    files.collect::<Vec<_>>().join("; ")
}

pub fn text(value: &Tree) -> Option<String> {
    value.as_str().map(str::to_owned)
}

/// Parses `30` or `"30"`.
pub fn number(value: &Tree) -> Option<u32> {
    match value {
        Tree::Number(digits) | Tree::String(digits) => digits.parse().ok(),
        _ => None,
    }
}

/// The schema of the object that a resource reads.
pub fn object(analysis: &Analysis, resource: &Resource) -> Option<Rc<Schema>> {
    let read = resource.operations.read.as_ref()?;
    let response = analysis.api.schema(analysis.documented(read)?.success()?);
    Pointer::parse(&read.unwraps)
        .segments()
        .try_fold(response, |schema, name| {
            Some(analysis.api.schema(&schema.property(&name)?.schema))
        })
}
