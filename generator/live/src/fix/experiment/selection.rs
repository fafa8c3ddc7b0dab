//! Looks for a value that reads lack by asking for it in a query parameter such as `fields`, `expand` or `include`. The
//! query that works is a *selection*.
//!
//! ```text
//! GET /pets/7                {"id": 7}                       `owner_id` was sent, but is absent
//! GET /pets/7?expand=owner   {"id": 7, "owner": {"id": 3}}   recorded, since it also keeps all other properties
//! ```

use super::{Experiment, TestObject};
use crate::body;
use crate::plan::arguments;
use crate::table::Selection;
use crate::table::trace::Trace;
use gen_input::openapi::Location;
use gen_model::model::{Argument, Method};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::Value as Json;
use std::collections::BTreeSet;

impl Experiment<'_> {
    /// Asks for the values of the first create that its read lacks.
    pub(super) async fn find_selection_for_create(&mut self) {
        let test_object = self.object.clone();
        let config = test_object.instance.config.as_object();
        for (path, value) in config.into_iter().flatten() {
            // The parts of the import ID are known from the URL, so the read need not have them.
            if !self.test_plan.resource.import.contains(path) {
                self.find_selection(&test_object, path, value).await;
            }
        }
    }

    /// If the object's read lacks the value that it was sent, records in `self.table.selection` a query that shows it.
    pub(super) async fn find_selection(&mut self, object: &TestObject, path: &str, value: &Json) {
        let is_secret = self
            .test_plan
            .attribute(path)
            .is_none_or(|attribute| attribute.sensitive || attribute.write_only);
        let is_absent = self
            .tracer(path, value)
            .in_object(&Json::Null, &object.read)
            == Trace::Absent;
        if is_secret || !is_absent || self.table.selection.paths.contains(path) {
            return;
        }
        for parameter in self.selection_parameters() {
            for term in self.terms(&parameter, path, object) {
                let selection = self.extended(&parameter, &term);
                if self.shows(object, &selection, path, value).await {
                    let is_first = self.table.selection.query.is_empty();
                    self.table.selection = selection;
                    self.table.selection.paths.insert(path.to_owned());
                    if is_first {
                        self.add_untested_arguments(object, &parameter, &term).await;
                    }
                    return;
                }
            }
        }
    }

    /// Extends the selection to the arguments that get no test value, if asking for them in the style of the term `example`
    /// makes their properties appear. A later run could not add them, because `--fix` changes no existing line.
    async fn add_untested_arguments(
        &mut self,
        object: &TestObject,
        parameter: &str,
        example: &str,
    ) {
        let prefix = if example.starts_with('+') { "+" } else { "" };
        let nesting_depth = 0;
        for (path, attribute) in arguments(&self.test_plan.resource.attributes, nesting_depth) {
            let has_property = |read: &Json| self.property_keys(&path, read).is_some();
            let is_sent =
                self.new_test_value(&path).is_some() || !object.instance.config[&path].is_null();
            if is_sent
                || !attribute.is_readable()
                || attribute.sensitive
                || has_property(&object.read)
            {
                continue;
            }
            let mut selection =
                self.extended(parameter, &format!("{prefix}{}", self.property(&path)));
            if self
                .read_with(object, &selection)
                .await
                .is_some_and(|read| has_property(&read))
            {
                selection.paths.insert(path);
                self.table.selection = selection;
            }
        }
    }

    /// The read's documented query parameters that choose its properties.
    fn selection_parameters(&self) -> Vec<String> {
        let reads = self
            .test_plan
            .resource
            .operations
            .read
            .iter()
            .filter(|read| read.method == Method::Get);
        let documented = reads.filter_map(|read| self.fixture.analysis.documented(read));
        documented
            .flat_map(|read| read.parameters_in(Location::Query))
            .map(|parameter| parameter.name.clone())
            .filter(|name| lists_fields(name) || expands_relations(name))
            .collect()
    }

    /// The top-level response property that has the argument.
    fn property(&self, path: &str) -> String {
        self.test_plan
            .wire_keys(path)
            .into_iter()
            .next()
            .unwrap_or_default()
    }

    /// The values of `parameter` that may ask for the argument, in the order in which they are tried. For `owner_id`:
    ///
    /// - `expand` gets `owner_id`, then `owner`.
    /// - `fields` gets `+owner_id`, `*owner`, `owner_id`, and last all known properties, since a list of fields may replace
    ///   the default ones.
    fn terms(&self, parameter: &str, path: &str, object: &TestObject) -> Vec<String> {
        let property = self.property(path);
        let relation = relation_of(&property);
        if !lists_fields(parameter) {
            return [property].into_iter().chain(relation).collect();
        }
        let read = object.read.pointer(&self.test_plan.envelope());
        let mut all_properties = BTreeSet::from([property.clone()]);
        all_properties.extend(
            read.and_then(Json::as_object)
                .into_iter()
                .flat_map(|members| members.keys().cloned()),
        );
        for (name, attribute) in &self.test_plan.resource.attributes {
            if attribute.is_readable() && !attribute.sensitive {
                all_properties.insert(self.property(name));
            }
        }
        vec![
            format!("+{property}"),
            format!("*{}", relation.as_ref().unwrap_or(&property)),
            property,
            Vec::from_iter(all_properties).join(","),
        ]
    }

    /// The selection so far, or the mapping's, with further comma-separated `terms`.
    fn extended(&self, parameter: &str, terms: &str) -> Selection {
        let read = self.test_plan.resource.operations.read.as_ref();
        let stated = match read.and_then(|read| read.query.get(parameter)) {
            Some(Argument::Constant(value)) => value.clone(),
            _ => String::new(),
        };
        let mut selection = self.table.selection.clone();
        let value = selection
            .query
            .entry(parameter.to_owned())
            .or_insert(stated);
        for term in terms.split(',') {
            if value.is_empty() {
                value.push_str(term);
            } else if value.split(',').all(|known| known != term) {
                *value = format!("{value},{term}");
            }
        }
        selection
    }

    /// Whether a read with the selection has the value.
    async fn shows(
        &self,
        object: &TestObject,
        selection: &Selection,
        path: &str,
        value: &Json,
    ) -> bool {
        let read = self.read_with(object, selection).await;
        read.is_some_and(|read| {
            self.tracer(path, value)
                .in_object(&object.read, &read)
                .keys()
                .is_some()
        })
    }

    /// The object as a read with the selection returns it; `None` if that fails, or loses a property of the plain read.
    async fn read_with(&self, object: &TestObject, selection: &Selection) -> Option<Json> {
        let server = &self.context.server;
        let journaled = server.object(object.index);
        // A resource without a read of its own is looked up in its list.
        let route = journaled.read.as_ref().or(journaled.list.as_ref())?;
        let mut request = route.request(journaled.id(), &journaled.scope)?;
        for (name, value) in &selection.query {
            request.query.retain(|(known, _)| {
                percent_encoding::percent_decode_str(known).decode_utf8_lossy() != *name
            });
            request.query.push((encoded(name), encoded(value)));
        }
        let response = server.send(&request).await.ok()?;
        let read = match journaled.read {
            Some(_) => route.unwrapped(&response.body)?,
            None => body::elements(&response.body)
                .into_iter()
                .find(|element| body::is_marked(element, &object.instance.marker))?,
        };
        let returned =
            BTreeSet::from_iter(body::members(read).into_iter().map(|member| member.keys));
        let keeps_all = body::members(&object.read)
            .iter()
            .all(|member| returned.contains(&member.keys));
        (response.is_success() && keeps_all).then(|| read.clone())
    }
}

fn encoded(text: &str) -> String {
    const RESERVED: &percent_encoding::AsciiSet =
        &NON_ALPHANUMERIC.remove(b'_').remove(b'-').remove(b'.');
    utf8_percent_encode(text, RESERVED).to_string()
}

fn expands_relations(parameter: &str) -> bool {
    ["expand", "include", "includes", "embed"].contains(&body::normalised(parameter).as_str())
}

fn lists_fields(parameter: &str) -> bool {
    ["fields", "includefields", "select"].contains(&body::normalised(parameter).as_str())
}

/// `owner` for `owner_id`, and `tags` for `tagIds`.
fn relation_of(property: &str) -> Option<String> {
    let stem = |endings: [&str; 2]| {
        endings
            .into_iter()
            .find_map(|ending| property.strip_suffix(ending))
    };
    match stem(["_ids", "Ids"]) {
        Some(stem) if stem.ends_with("ry") => Some(format!("{}ies", stem.trim_end_matches('y'))),
        Some(stem) => Some(format!("{stem}s")),
        None => stem(["_id", "Id"]).map(str::to_owned),
    }
}
