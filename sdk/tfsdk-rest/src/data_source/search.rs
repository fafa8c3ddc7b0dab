//! Finds the one object of a data source by searching a list for its arguments, such as a name.

use super::{RestDataSource, not_found_failure};
use crate::declaration::{Operation, Search};
use crate::exchange::elements::{Elements, Found};
use crate::exchange::{Exchange, check_types};
use crate::failure::Failure;
use crate::value::{View, equal, member};
use crate::wire::request::Content;
use crate::wire::response::{decode, is_excluded};
use tfsdk::Value;

/// The most matches that an error message names.
const MAX_NAMED: usize = 5;

impl RestDataSource {
    /// The search arguments that are set, with their values. Empty if the object is read by its id instead.
    pub(super) fn sought<'v>(
        &self,
        search: &Search,
        arguments: &'v Value,
    ) -> Vec<(&'static str, &'v Value)> {
        let given = |name: &&'static str| {
            let value = arguments.attribute(name).filter(|value| !value.is_null());
            value.map(|value| (*name, value))
        };
        search.by.iter().filter_map(given).collect()
    }

    /// The only object in the list that has the `sought` values.
    pub(super) async fn search(
        &self,
        exchange: &Exchange<'_>,
        list: &'static Operation,
        (arguments, content): (&Value, Content<'_>),
        sought: &[(&'static str, &Value)],
    ) -> Result<Value, Failure> {
        let attributes = self.declaration.attributes;
        let mut elements = Elements::new(exchange, list, arguments, Some(content))?;
        let mut matches: Vec<Value> = Vec::new();
        let mut count = 0;
        loop {
            let element = match elements.next().await? {
                Found::Element(element) => element,
                Found::Gone(failure) => return Err(not_found_failure(failure)),
                Found::End => break,
            };
            if is_excluded(attributes, self.declaration.soft_delete, &element.json) {
                continue;
            }
            let decoded = decode(attributes, &element.json, &element.at);
            let is_like = sought.iter().all(|(name, wanted)| {
                let attribute = attributes.iter().find(|one| one.name == *name);
                let found = member(&decoded.value, name);
                attribute
                    .is_some_and(|one| equal(&one.kind, one.sameness(), found, wanted, View::Whole))
            });
            if is_like {
                count += 1;
                if matches.len() < MAX_NAMED {
                    check_types(exchange, &decoded)?;
                    matches.push(decoded.value);
                }
            }
        }
        let call = elements.call();
        let condition =
            |(name, value): &(&str, &Value)| format!("`{name}` is {}", exchange.shown(value));
        let conditions = Vec::from_iter(sought.iter().map(condition)).join(" and ");
        let unread = elements
            .unread()
            .map_or_else(String::new, |why| format!(" {why}"));
        match (matches.as_slice(), count) {
            ([], _) => Err(Failure::new(format!(
                "{call} lists no object whose {conditions}.{unread} Check the data source's \
                 arguments."
            ))
            .missing(unread.is_empty())),
            // Another match may be on a page that was not read.
            ([_], 1) if !unread.is_empty() => Err(Failure::new(format!(
                "{call} lists an object whose {conditions}, but the provider cannot confirm that \
                 it is the only one.{unread} Narrow the search with the data source's arguments."
            ))),
            (_, 1) => Ok(matches.remove(0)),
            _ => Err(Failure::new(format!(
                "{call} lists {count} objects whose {conditions}, but the data source requires \
                 exactly one.{}",
                self.suggest_ids(exchange, &matches, count)
            ))),
        }
    }

    /// Advice for an ambiguous search, with the ids of the matches.
    fn suggest_ids(&self, exchange: &Exchange<'_>, matches: &[Value], count: usize) -> String {
        let search = self.declaration.search;
        let keys = self.declaration.arguments.iter().filter(|argument| {
            let by = search.map_or(&[][..], |search| search.by);
            argument.presence == crate::declaration::Presence::Optional
                && !by.contains(&argument.name)
        });
        let Some(key) = keys.map(|argument| argument.name).next() else {
            return String::new();
        };
        let named: Vec<String> = matches
            .iter()
            .filter_map(|found| found.attribute(key).filter(|value| !value.is_null()))
            .map(|value| exchange.shown(value).to_string())
            .collect();
        let more = if count > named.len() { ", …" } else { "" };
        match named.join(", ") {
            _ if named.is_empty() => " Narrow the search with its arguments.".to_owned(),
            ids => format!(" Set `{key}` instead, to one of {ids}{more}."),
        }
    }
}
