//! Reads back ids and names that requests send as scalars and responses expand into objects: `editors: [4]` is read
//! from `editors.*.id`.

use super::row::{self, Row};
use super::{Index, Table, is_same_noun, noun_key, readable, references};
use crate::infer::{self, keywords};
use crate::lexicon;
use crate::lower::field::projection::EACH;
use crate::lower::field::{compatibility, secrets};
use crate::naming;
use crate::openapi::{Api, Property, Schema, Shape};
use crate::source::Position;
use std::cell::OnceCell;
use std::rc::Rc;
use tfsdk_conventions::id;

/// The scalar or scalars of a request, to be found in a response.
pub struct Wanted<'a> {
    /// The name without its key: `owner` of `owner_id`.
    pub stem: &'a str,
    /// The properties that the name's last word suggests; empty if none.
    pub keys: &'static [&'static str],
    scalar: Rc<Schema>,
    is_list: bool,
    description: &'a str,
}

/// Makes each request field that responses do not return directly read its value from inside an expanded object.
pub fn project(table: &mut Table<'_>) {
    let api = table.api;
    let by_stem = OnceCell::new();
    for at in table.select(|row| is_unread(api, row)) {
        read_as_many(api, &mut table.rows[at]);
        let own = table.rows[at].clone();
        let wanted = own.sent.as_ref();
        let Some(wanted) = wanted.and_then(|sent| Wanted::of(api, &own.name, sent)) else {
            continue;
        };
        let in_itself = || Some((at, wanted.locate(api, &own)?));
        let in_sibling = || wanted.in_sibling(table, by_stem.get_or_init(|| table.index(stem_key)));
        let Some((source, mut steps)) = in_itself().or_else(in_sibling) else {
            continue;
        };
        let copy = table.rows[source].clone();
        // In a recursive schema, the `parent` inside `parent` is no wrapper.
        if table.site.reduces_references
            && let Some(own) = copy.read_at.last()
            && steps.iter().take_while(|step| *step == own).count() > 1
        {
            steps.retain(|step| step != own);
        }
        table.rows[source].is_merged = source != at && steps.is_empty() && table.is_spare(&copy);
        let is_id = steps
            .last()
            .is_some_and(|key| id::OF_REFERENCES.contains(&key.as_str()));
        if is_id && source == at && wanted.keys.is_empty() && !wanted.is_list {
            name_as_reference(table, at);
        }
        let row = &mut table.rows[at];
        row.read_from(api, &copy, &steps);
        // It is write-only because it is returned elsewhere, and not because it is a secret.
        row.change_requests(api, |one| match api.schema(&one.schema).write_only {
            true => Some(one.changed(api, "returned", |schema| schema.write_only = false)),
            false => Some(one.clone()),
        });
        let because = format!("responses have it at `{}`", row.source());
        row.note("field.expanded", because);
        if table.site.shows_server_values && source == at {
            readable::keep_object(table, &own);
        }
    }
    table.remove_merged();
}

/// `rack` becomes `rack_id`, unless the mapping or a path parameter has either name.
fn name_as_reference(table: &mut Table<'_>, at: usize) {
    let (row, site) = (&table.rows[at], table.site);
    let name = references::id_name(&row.name, false);
    let is_parameter = site
        .parameters
        .item
        .iter()
        .any(|one| *one == row.name || *one == name);
    if site.is_publishable && !table.is_named(row) && !table.is_taken(&name) && !is_parameter {
        table.rows[at].name = name;
    }
}

/// Corrects the response schema to a list where requests send a list of ids and responses describe a single object.
/// Schema generators often confuse to-many with to-one.
fn read_as_many(api: &Api, row: &mut Row) {
    let (Some(sent), Some(object)) = (&row.sent, &row.read) else {
        return;
    };
    let is_array = |one: &Property| matches!(api.schema(&one.schema).shape, Shape::Array(_));
    let is_confused = Wanted::of(api, &row.name, sent).is_some_and(|wanted| wanted.is_list)
        && references::id_steps(api, object).is_some_and(|(_, is_list)| !is_list)
        && !object.properties().iter().any(is_array);
    if let Some(read) = row.field.bodies.read.as_mut().filter(|_| is_confused) {
        let element = Some(read.schema.clone());
        *read = read.changed(api, "many", |list| list.shape = Shape::Array(element));
        row.refresh(api);
    }
}

/// Like [`project`], for the values of a map: `parts: {front: [4]}` is read from `parts.*.*.id`.
pub fn project_maps(table: &mut Table<'_>) {
    let api = table.api;
    let values = |map: &Option<Rc<Schema>>| {
        keywords::map_value(api, map.as_ref().filter(|one| one.properties().is_empty())?)
    };
    for row in &mut table.rows {
        let own = || Some((values(&row.sent)?, values(&row.read)?));
        let Some((sent, read)) =
            own().filter(|(sent, read)| !compatibility::agree(api, sent, read))
        else {
            continue;
        };
        let wanted = Wanted::of(api, &row.name, &sent);
        if let Some(steps) =
            wanted.and_then(|one| one.find_inside(api, &read.position, one.is_list, 4))
        {
            row.read_from(api, &row.clone(), &[row::steps(&[EACH]), steps].concat());
            let because = format!("responses have it at `{}`", row.source());
            row.note("field.expanded", because);
        }
    }
}

fn is_unread(api: &Api, row: &Row) -> bool {
    // An update that takes another shape omits the value, so reading it back would plan a replacement.
    if let (Some(create), Some(update)) = (&row.sent, &row.field.bodies.update)
        && compatibility::are_incompatible(api, create, &api.schema(&update.schema))
    {
        return false;
    }
    match (&row.sent, &row.read) {
        (Some(sent), Some(read)) => !compatibility::agree(api, sent, read),
        (sent, _) => sent.is_some(),
    }
}

/// The properties for a word such as `id` or `slugs`.
fn keys_of(word: &str) -> Option<&'static [&'static str]> {
    let word = word.strip_suffix('s').unwrap_or(word);
    let found = lexicon::references::KEYS_BY_SUFFIX
        .iter()
        .find(|(known, _)| *known == word);
    found.map(|(_, keys)| *keys)
}

/// `owner` for `owner_details`.
pub fn twin_of(name: &str) -> Option<&str> {
    let (stem, end) = name.rsplit_once('_')?;
    lexicon::references::COPY_SUFFIXES
        .contains(&end)
        .then_some(stem)
}

fn split_key(name: &str) -> (&str, &'static [&'static str]) {
    let split = name.rsplit_once('_');
    let keyed = split.and_then(|(stem, word)| Some((stem, keys_of(word)?)));
    keyed.unwrap_or((name, &[]))
}

/// `owner` for `owner_details` and `owner_id`.
fn stem_of(name: &str) -> &str {
    twin_of(name).unwrap_or(split_key(name).0)
}

/// The key under which [`Wanted::related`] finds a row of this name.
pub fn stem_key(name: &str) -> String {
    noun_key(stem_of(name))
}

impl<'a> Wanted<'a> {
    pub fn of(api: &Api, name: &'a str, sent: &'a Rc<Schema>) -> Option<Self> {
        let (scalar, is_list) = row::element(api, sent);
        let is_opaque = ["binary", "byte", "password"].contains(&scalar.format.as_str());
        let (stem, keys) = split_key(name);
        (row::is_key(&scalar) && !is_opaque && !secrets::is_secret_key(name)).then_some(Self {
            stem,
            keys,
            scalar,
            is_list,
            description: &sent.description,
        })
    }

    /// Finds a response-only row with a related name that holds the value. Returns its position and the path inside it.
    pub fn in_sibling(&self, table: &Table<'_>, by_stem: &Index) -> Option<(usize, Vec<String>)> {
        let siblings = self.related(by_stem).filter(|at| {
            let row = &table.rows[*at];
            row.is_response_only() && self.has_related_name(row)
        });
        let located = siblings
            .filter_map(|at| Some((at, self.locate(table.api, &table.rows[at])?)))
            .filter(|(at, steps)| !steps.is_empty() || self.may_be_same(&table.rows[*at]));
        located.min_by_key(|(_, steps)| steps.len())
    }

    /// The steps to the value in `row`, a member of a section.
    pub fn in_member(&self, table: &Table<'_>, row: &Row) -> Option<Vec<String>> {
        let steps = self
            .has_related_name(row)
            .then(|| self.locate(table.api, row))??;
        // Where ids are integers or UUIDs, a plain string is not an id.
        let is_typed = |id: &Schema| id.shape == Shape::Integer || id.format == "uuid";
        let is_no_id = self.keys.is_empty()
            && self.scalar.shape == Shape::String
            && self.scalar.format.is_empty()
            && table.own_id().is_some_and(is_typed);
        let is_match = match (is_no_id, steps.last()) {
            (true, None) => is_name(split_key(&row.name).1),
            (true, Some(key)) => key != "id",
            (false, last) => last.is_some() || self.may_be_same(row),
        };
        is_match.then_some(steps)
    }

    /// The positions that may have a related name, in an index by [`stem_key`].
    pub fn related<'i>(&self, by_stem: &'i Index) -> impl Iterator<Item = usize> + use<'i> {
        by_stem.get(&noun_key(self.stem))
    }

    fn has_related_name(&self, row: &Row) -> bool {
        is_same_noun(self.stem, stem_of(&row.name))
    }

    /// Whether a scalar of a similar name is the same value: `owner_id` may be `owner`, but not `owner_name`.
    fn may_be_same(&self, row: &Row) -> bool {
        let keys = split_key(&row.name).1;
        let is_id = |keys: &[&str]| keys.contains(&"id");
        match (self.keys, keys) {
            ([], []) => self.is_list && twin_of(&row.name).is_none(),
            ([], other) => is_id(other) || self.hints().any(|hint| other.contains(&hint)),
            (own, []) => is_id(own) && self.scalar.shape != Shape::String || is_name(own),
            (own, other) => own == other,
        }
    }

    fn locate(&self, api: &Api, row: &Row) -> Option<Vec<String>> {
        row.read.as_ref()?;
        let mut steps = self.find_inside(
            api,
            &row.field.bodies.read.as_ref()?.schema,
            self.is_list,
            4,
        )?;
        steps.pop_if(|last| *last == EACH);
        Some(steps)
    }

    /// The path to the wanted value inside the schema `at`, at most `depth` levels down.
    fn find_inside(
        &self,
        api: &Api,
        at: &Position,
        is_list: bool,
        depth: u8,
    ) -> Option<Vec<String>> {
        let (schema, depth) = (infer::flat(api, at), depth.checked_sub(1)?);
        let below = |step: &str, inner: &Position, is_list| {
            Some(
                [
                    row::steps(&[step]),
                    self.find_inside(api, inner, is_list, depth)?,
                ]
                .concat(),
            )
        };
        let mut properties = schema.properties().iter();
        match &schema.shape {
            Shape::Array(Some(element)) if is_list => below(EACH, element, false),
            // A page or a connection: `{count, results: […]}`.
            Shape::Object(_) if is_list => {
                let mut arrays = properties
                    .filter(|one| matches!(api.schema(&one.schema).shape, Shape::Array(_)));
                let only = arrays.next().filter(|_| arrays.next().is_none())?;
                below(&only.name, &only.schema, true)
            }
            Shape::Object(_) => {
                // In a schema `Channel` with its own id, a property `channel` is a value and not a wrapper.
                let is_match = schema
                    .property("id")
                    .is_some_and(|id| api.schema(&id.schema).read_only)
                    && schema.name().is_some_and(|name| {
                        is_same_noun(
                            self.stem,
                            snake(&name).rsplit('_').next().unwrap_or_default(),
                        )
                    });
                let wraps = |name: &str| {
                    ["data", "node"].contains(&name)
                        || !is_match && is_same_noun(self.stem, &snake(name))
                };
                let inner = properties.find(|one| wraps(&one.name));
                let wrapped = inner.and_then(|one| below(&one.name, &one.schema, false));
                wrapped.or_else(|| Some(vec![self.key(api, &schema)?]))
            }
            shape => (!is_list && *shape == self.scalar.shape).then(Vec::new),
        }
    }

    /// The property of `object` that has the value.
    fn key(&self, api: &Api, object: &Schema) -> Option<String> {
        let properties = object.properties().iter();
        let scalars: Vec<_> = properties
            .map(|one| (snake(&one.name), &one.name, api.schema(&one.schema)))
            .filter(|(_, _, schema)| row::is_key(schema) && !schema.write_only)
            // If the request accepts an "ID or name", a nullable key may lack the value that was sent.
            .filter(|(_, _, schema)| !schema.nullable || !self.description.contains(" or "))
            .collect();
        let own = naming::singular(self.stem);
        // In a row of a join table, `team_id` is the team and `id` is the row.
        let find = |key: &str, is_typed: bool| {
            let mut names = [format!("{own}_{key}"), key.to_owned()].into_iter();
            names.find_map(|name| {
                let (_, wire, schema) = scalars.iter().find(|one| one.0 == name)?;
                (!is_typed || schema.shape == self.scalar.shape).then(|| (*wire).clone())
            })
        };
        let first = |keys: &[&str], is_typed| keys.iter().find_map(|key| find(key, is_typed));
        if !self.keys.is_empty() {
            let is_id = self.keys.contains(&"id");
            return first(self.keys, true).or_else(|| first(self.keys, false).filter(|_| is_id));
        }
        let example = self.scalar.example.as_ref();
        let by_example = || {
            let shows = |schema: &Schema| example.is_some() && schema.example.as_ref() == example;
            let shown: Vec<_> = scalars
                .iter()
                .filter(|one| keys_of(&one.0).is_some() && shows(&one.2))
                .collect();
            (shown.len() == 1).then(|| shown[0].1.clone())
        };
        let is_content = lexicon::references::UPLOADED_CONTENTS
            .contains(&self.stem.rsplit('_').next().unwrap_or_default());
        let usual = match is_content && self.scalar.shape == Shape::String {
            true => &lexicon::references::DEFAULT_KEYS[..2],
            false => &lexicon::references::DEFAULT_KEYS[..],
        };
        by_example()
            .or_else(|| first(&self.hints().collect::<Vec<_>>(), true))
            .or_else(|| first(usual, true))
            .or_else(|| first(&["id"], false).filter(|_| self.scalar.shape == Shape::Integer))
    }

    /// The keys that format, description and name suggest, best first.
    fn hints(&self) -> impl Iterator<Item = &'static str> {
        let format = match self.scalar.format.as_str() {
            "uri" | "iri" | "iri-reference" => "url",
            other => other,
        };
        let is_label = !self.scalar.values.is_empty()
            || matches!(self.stem, "tags" | "labels" | "topics" | "keywords");
        let sentence = self.description.split(". ").next().unwrap_or_default();
        let words = sentence.split(|one: char| !one.is_alphanumeric());
        let hinted = [format].into_iter().chain(words);
        let hinted = hinted.filter_map(|word| keys_of(&word.to_lowercase()));
        let labels: &[&str] = if is_label { &["value", "name"] } else { &[] };
        hinted.flatten().chain(labels).copied()
    }
}

fn is_name(keys: &[&str]) -> bool {
    keys.first() == Some(&"name")
}

fn snake(property: &str) -> String {
    naming::attribute(property).unwrap_or_default()
}
