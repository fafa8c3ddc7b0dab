//! Finds the one object of a list that has given values, for a data source or an import. The list's filters only save
//! requests: servers ignore them, match parts of a value, or cannot take it, which `unfiltered` finds out.

mod unfiltered;

use super::elements::{Elements, Found};
use super::{Exchange, check_types};
use crate::declaration::{Argument, Attribute, Equality, Kind, Operation, SoftDelete};
use crate::failure::Failure;
use crate::value::{View, at, declared, equal, equal_for, member, put};
use crate::wire::request::argument;
use crate::wire::response::{Decoded, decode, is_excluded};
use tfsdk::{AttributePath, Value};

/// The most objects that an error names.
const MAX_NAMED: usize = 5;

#[derive(Clone)]
pub(crate) struct Query<'a> {
    pub list: &'static Operation,
    pub attributes: &'static [Attribute],
    pub soft_delete: Option<&'static SoftDelete>,
    /// The values of `sought` and `scope`, and of the list's other parameters.
    pub arguments: &'a Value,
    /// The addresses of the values that the object has. A map may have further entries.
    pub sought: Vec<&'a str>,
    /// Those that it has if the list shows them, such as the provider's default project.
    pub scope: Vec<&'a str>,
    pub asker: Asker<'a>,
}

#[derive(Clone, Copy)]
pub(crate) enum Asker<'a> {
    /// With the argument for the id, if it has one.
    DataSource(Option<&'static str>),
    /// With the import ID of an object.
    Import(&'a (dyn Fn(&Value) -> Option<Value> + Sync)),
}

#[derive(Default)]
struct Seen {
    count: usize,
    matches: Vec<Value>,
}

impl Query<'_> {
    /// The only match, as the list shows it.
    pub(crate) async fn find(&self, exchange: &Exchange<'_>) -> Result<Value, Failure> {
        let outcome = match self.find_filtered(exchange).await {
            Err(failure) if self.may_be_fault_of_filter(&failure) => {
                Box::pin(self.find_unfiltered(exchange, failure)).await
            }
            outcome => outcome,
        };
        outcome.map_err(|failure| exchange.at_missing_parent(self.list, failure))
    }

    async fn find_filtered(&self, exchange: &Exchange<'_>) -> Result<Value, Failure> {
        let mut elements = Elements::new(exchange, self.list, &self.with_selectors(), None)?;
        let seen = self.read(exchange, &mut elements).await?;
        self.only_match(exchange, &elements, seen)
    }

    /// The sought attributes that the list has a filter for.
    fn filtered(&self) -> impl Iterator<Item = &'static str> {
        let filters = self.list.query.iter().filter_map(|(_, one)| one.source());
        filters.filter(|name| self.sought.contains(name))
    }

    fn only_match(
        &self,
        exchange: &Exchange<'_>,
        elements: &Elements<'_>,
        mut seen: Seen,
    ) -> Result<Value, Failure> {
        let (call, conditions) = (elements.call(), self.conditions(exchange));
        let unread = elements
            .unread()
            .map_or_else(String::new, |why| format!(" {why}"));
        let (asker, input) = self.asker.words();
        match seen.count {
            0 => {
                let text = format!(
                    "No object has {conditions}. {call} lists none.{unread} Check {input}."
                );
                Err(self
                    .at_sought(Failure::new(text))
                    .missing(unread.is_empty()))
            }
            1 if unread.is_empty() => Ok(seen.matches.remove(0)),
            // Another match may be on a page that was not read.
            1 => Err(Failure::new(format!(
                "An object has {conditions}, but the provider cannot confirm that it is the only one that {call} \
                 lists.{unread} Narrow the search with {input}."
            ))),
            count => Err(Failure::new(format!(
                "Several objects have {conditions}, but {asker} requires exactly one. {call} lists {count} objects. {}",
                self.describe_matches(exchange, &seen)
            ))),
        }
    }

    async fn read(
        &self,
        exchange: &Exchange<'_>,
        elements: &mut Elements<'_>,
    ) -> Result<Seen, Failure> {
        let is_filtered = self.filtered().next().is_some();
        // An import block is one of hundreds, so it sends no probe after a page with only its object.
        let mut trusts_short_page = is_filtered && matches!(self.asker, Asker::Import(_));
        elements.is_unordered |= trusts_short_page;
        let mut seen = Seen::default();
        while !(trusts_short_page && seen.count > 0 && elements.has_passed_short_page()) {
            let Some(element) = self.next_object(elements).await? else {
                break;
            };
            trusts_short_page &= self.note(exchange, element, &mut seen)?;
        }
        Ok(seen)
    }

    /// The next element that is neither deleted nor of another type.
    async fn next_object(&self, elements: &mut Elements<'_>) -> Result<Option<Decoded>, Failure> {
        loop {
            match elements.next().await? {
                Found::Element(one)
                    if is_excluded(self.attributes, self.soft_delete, &one.json) => {}
                Found::Element(one) => {
                    return Ok(Some(decode(self.attributes, &one.json, &one.at)));
                }
                Found::Gone(failure) => return Err(self.asker.not_found(failure)),
                Found::End => return Ok(None),
            }
        }
    }

    /// Adds `element` to `seen`, and returns whether it matches.
    fn note(
        &self,
        exchange: &Exchange<'_>,
        element: Decoded,
        seen: &mut Seen,
    ) -> Result<bool, Failure> {
        let is_match = self.matches(&element.value);
        if is_match {
            seen.count += 1;
            if seen.count <= MAX_NAMED {
                check_types(exchange, &element)?;
                seen.matches.push(element.value);
            }
        }
        Ok(is_match)
    }

    /// The arguments with `a=b,c=d` for a map of labels. Entries that could change a selector's meaning are left out.
    fn with_selectors(&self) -> Value {
        let is_plain = |text: &str| {
            text.chars()
                .all(|one| one.is_ascii_alphanumeric() || "-_./".contains(one))
        };
        let mut arguments = self.arguments.clone();
        for (_, filter) in self.list.query {
            if let Argument::Attribute(name) = filter
                && self.sought.contains(name)
                && let Value::Map(labels) = at(self.arguments, name)
            {
                let terms = labels.iter().filter_map(|(key, value)| {
                    let value = argument(value).filter(|value| is_plain(key) && is_plain(value))?;
                    Some(format!("{key}={value}"))
                });
                let selector = terms.reduce(|all, one| format!("{all},{one}"));
                put(
                    &mut arguments,
                    name,
                    selector.map_or(Value::Null, Value::string),
                );
            }
        }
        arguments
    }

    fn matches(&self, object: &Value) -> bool {
        let is_due = |name: &&str| self.sought.contains(name) || !at(object, name).is_null();
        self.compared().filter(is_due).all(|name| {
            let found = at(object, name);
            declared(self.attributes, name).is_some_and(|one| {
                match (one.kind, at(self.arguments, name)) {
                    (Kind::Map(kind), Value::Map(entries)) => {
                        entries.iter().all(|(key, wanted)| {
                            equal(
                                kind,
                                Equality::Exact,
                                member(found, key),
                                wanted,
                                View::Whole,
                            )
                        })
                    }
                    (_, wanted) => equal_for(one, found, wanted, View::Whole),
                }
            })
        })
    }

    fn compared(&self) -> impl Iterator<Item = &str> {
        let scope = self
            .scope
            .iter()
            .filter(|name| !self.sought.contains(name) && !at(self.arguments, name).is_null());
        self.sought.iter().chain(scope).copied()
    }

    /// Such as "this `tag` in this `event`".
    fn conditions(&self, exchange: &Exchange<'_>) -> String {
        let names: Vec<&str> = self.compared().collect();
        let own = format!("this `{}`", names.join("` and `"));
        match exchange.parents(self.list).as_slice() {
            [] => own,
            parents => format!("{own} in this `{}`", parents.join("` and `")),
        }
    }

    /// Reports `failure` at the first argument that a data source searches by.
    fn at_sought(&self, failure: Failure) -> Failure {
        match (self.asker, self.sought.first()) {
            (Asker::DataSource(_), Some(name)) => {
                failure.at(AttributePath::root().attribute(*name))
            }
            _ => failure,
        }
    }

    fn describe_matches(&self, exchange: &Exchange<'_>, seen: &Seen) -> String {
        let id = |object: &Value| match self.asker {
            Asker::DataSource(key) => {
                let key =
                    declared(self.attributes, key.unwrap_or("id")).filter(|one| !one.sensitive)?;
                Some(at(object, key.name).clone()).filter(|id| !id.is_null())
            }
            Asker::Import(import_id) => import_id(object),
        };
        let ids = seen.matches.iter().filter_map(id);
        let ids = Vec::from_iter(ids.map(|id| exchange.shown(&id).to_string()));
        let more = if seen.count > ids.len() { ", …" } else { "" };
        match (ids.join(", ").as_str(), self.asker) {
            ("", _) => format!("Narrow the search with {}.", self.asker.words().1),
            (ids, Asker::DataSource(Some(key))) => {
                format!("Set `{key}` instead, to one of {ids}{more}.")
            }
            (ids, Asker::DataSource(None)) => {
                format!("Narrow the search with its arguments. The objects are {ids}{more}.")
            }
            (ids, Asker::Import(_)) => {
                format!("Add `,<attribute>:<value>` to the import ID, or use one of {ids}{more}.")
            }
        }
    }
}

impl Asker<'_> {
    /// Its name, and that of the user's input.
    fn words(self) -> (&'static str, &'static str) {
        match self {
            Self::DataSource(_) => ("the data source", "the data source's arguments"),
            Self::Import(_) => ("an import", "the import ID"),
        }
    }

    /// The error for a missing object. A 403 that the mapping lists under `gone` may also be a lack of permission.
    pub(crate) fn not_found(self, gone: Failure) -> Failure {
        let is_missing = !gone.is_forbidden();
        gone.advise(&format!(
            "The object was not found. Check {}.",
            self.words().1
        ))
        .missing(is_missing)
    }
}
