//! The evidence of the provider's sheet: security schemes, parameters of most operations, and unused operations.

use super::{ABOUT_LIMIT, Document, Status, operation, text_of};
use crate::decisions::{About, Decided};
use crate::prose;
use crate::row::{Detail, Label, Quote, Row, Weight};
use crate::spelling::{count, word};
use gen_input::openapi::{Dialect, Location, Method, Parameter, SecurityScheme};
use gen_lower::infer;
use gen_model::model::Provider;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::fold;

/// How many bytes a brief sheet quotes about credentials.
const CREDENTIAL_LIMIT: usize = 1500;
/// The most paths with unused writes that a brief sheet lists.
const MOST_PATHS: usize = 60;

impl Document<'_> {
    pub fn provider_rows(&self, model: &Provider, decided: Vec<Decided<'_>>) -> Vec<Row> {
        let mut rows = vec![self.introduction()];
        let mut schemes = Some(self.schemes());
        for Decided { mut row, about } in decided {
            if let About::Scope = about {
                let parameter = self
                    .parameters()
                    .find(|parameter| fold(&parameter.name) == fold(&row.subject));
                let description = parameter.map_or("", |parameter| &parameter.description);
                row.add_quote(Quote::prose("", description, ABOUT_LIMIT));
            }
            if !matches!(row.label, Label::Server | Label::Credential) {
                rows.extend(schemes.take().into_iter().flatten());
            }
            rows.push(row);
        }
        rows.extend(schemes.into_iter().flatten());
        rows.extend(self.unsent_everywhere(model));
        rows
    }

    fn parameters(&self) -> impl Iterator<Item = &Parameter> {
        self.api
            .operations
            .iter()
            .flat_map(|operation| &operation.parameters)
    }

    fn introduction(&self) -> Row {
        let dialect = match self.api.dialect {
            Dialect::V2 => "Swagger 2.0",
            Dialect::V3 | Dialect::V31 => "OpenAPI 3",
        };
        let mut row = Row::new(Label::About, "", dialect);
        row.title = gen_lower::report::one_line(&self.api.title);
        row.add_quote(Quote::prose("", &self.api.description, ABOUT_LIMIT));
        row
    }

    /// Each security scheme, and then what the API's description says of authentication.
    fn schemes(&self) -> Vec<Row> {
        let mut rows = Vec::new();
        let mut terms = Vec::from(
            ["authoriz", "authentic", "bearer", "api key", "api token"].map(str::to_owned),
        );
        for (name, scheme) in &self.api.security_schemes {
            let node = self
                .api
                .scheme_places
                .get(name)
                .and_then(|position| self.node(position));
            let node = node.unwrap_or_default();
            let keys = ["type", "scheme", "bearerFormat", "in", "name", "flow"];
            let keywords = keys
                .into_iter()
                .filter(|key| !text_of(&node, key).is_empty());
            let keywords =
                Vec::from_iter(keywords.map(|key| format!("{key}: {}", text_of(&node, key))));
            let mut row = Row::new(
                Label::Scheme,
                name,
                &format!("scheme {} of the document", word(name)),
            )
            .tracking_evidence();
            row.add_quote(Quote::value("", &keywords.join(", ")));
            row.add_quote(with_code(Quote::prose(
                "",
                text_of(&node, "description"),
                CREDENTIAL_LIMIT,
            )));
            rows.push(row);
            if let SecurityScheme::ApiKey { name, .. } = scheme {
                terms.push(name.to_lowercase());
            }
        }
        let mut quote = Quote::prose("", &self.api.description, CREDENTIAL_LIMIT);
        quote.sentences.retain(|sentence| {
            let sentence = sentence.to_lowercase();
            terms.iter().any(|term| sentence.contains(term))
        });
        if !quote.sentences.is_empty() {
            let mut row = Row::new(Label::Scheme, "", "as the API's description explains it")
                .tracking_evidence();
            row.add_quote(with_code(quote));
            rows.push(row);
        }
        rows
    }

    /// The parameters of most operations that no resource sends. The resources' sheets leave them out.
    fn unsent_everywhere(&self, model: &Provider) -> Vec<Row> {
        let requests = crate::decisions::Managed::all(model).flat_map(|managed| managed.requests());
        let sent = requests.flat_map(|call| call.query.keys().chain(call.headers.keys()));
        let sent = std::collections::BTreeSet::from_iter(sent.chain(model.headers.keys()));
        let mut unsent = BTreeMap::new();
        for parameter in self.parameters() {
            if parameter.location != Location::Path
                && self.is_everywhere(&parameter.name)
                && !sent.contains(&parameter.name)
            {
                unsent.entry(&parameter.name).or_insert(parameter);
            }
        }
        let rows = unsent.into_values().map(|parameter| {
            let row = operation::of_parameter(self, Label::Unsent, "", parameter);
            row.with_details(["most operations accept it".to_owned()])
        });
        rows.collect()
    }

    /// A row for each path that has unused writes, those that could be a resource first, and one for all unused reads.
    pub fn unused_rows(&self, detail: Detail) -> Vec<Row> {
        let mut by_collection = BTreeMap::<String, Vec<usize>>::new();
        for (number, operation) in self.api.operations.iter().enumerate() {
            if self.uses[number].status == Status::Unused {
                let key = infer::key(&operation.path);
                let collection = key.strip_suffix("/{}").unwrap_or(&key).to_owned();
                let fragment = operation
                    .path
                    .find('#')
                    .map_or("", |start| &operation.path[start..]);
                by_collection
                    .entry(collection + fragment)
                    .or_default()
                    .push(number);
            }
        }
        let writes = |numbers: &[usize]| {
            let operations = numbers.iter().map(|number| &self.api.operations[*number]);
            operations
                .filter(|operation| operation.method != Method::Get)
                .count()
        };
        let mut groups = Vec::from_iter(by_collection.into_values());
        groups.order_by_key(|numbers| std::cmp::Reverse(writes(numbers)));
        let rows = groups.iter().enumerate().map(|(position, numbers)| {
            let is_shown = position < MOST_PATHS && writes(numbers) > 0;
            self.unused_row(numbers).with_weight(if is_shown {
                Weight::Counted
            } else {
                Weight::Minor
            })
        });
        let mut rows = Vec::from_iter(rows);
        let hidden = rows
            .iter()
            .filter(|row| row.weight == Weight::Minor)
            .count();
        if hidden > 0 && detail == Detail::Brief {
            let text = format!(
                "operations at {} in all; `--full` lists the other {hidden}",
                count(rows.len(), "path")
            );
            rows.push(Row::new(Label::Unused, "", &text).with_weight(Weight::Minor));
        }
        rows
    }

    fn unused_row(&self, numbers: &[usize]) -> Row {
        let operations = Vec::from_iter(numbers.iter().map(|number| &self.api.operations[*number]));
        let first = operations
            .iter()
            .find(|operation| operation.method != Method::Get)
            .unwrap_or(&operations[0]);
        let shortest = operations
            .iter()
            .map(|operation| &operation.path)
            .min_by_key(|path| path.len());
        let path = shortest.unwrap_or(&first.path);
        let mut methods = Vec::from_iter(operations.iter().map(|operation| operation.method));
        methods.sort();
        methods.dedup();
        let methods = Vec::from_iter(methods.iter().map(|method| method.as_str())).join(", ");
        let mut row = Row::new(Label::Unused, path, &format!("{methods} {}", word(path)));
        let text = if first.summary.is_empty() {
            &first.description
        } else {
            &first.summary
        };
        row.title = prose::sentences(text)
            .into_iter()
            .next()
            .unwrap_or_default();
        row
    }
}

/// A brief sheet leaves out blocks of code, but here they show the header.
fn with_code(mut quote: Quote) -> Quote {
    for sentence in quote
        .sentences
        .iter_mut()
        .filter(|sentence| prose::is_code(sentence))
    {
        *sentence = format!("`{}`", sentence.trim_matches('`'));
    }
    quote
}
