//! The document's text beside the rows of a data source, an action or an ephemeral resource.

use super::attribute::{ARGUMENT_LIMIT, COMPUTED_LIMIT, Quotes, is_optional, parameters};
use super::{Document, bodies, data_sources, envelope, expression, operation};
use crate::decisions::{About, Decided, Definition, Unmanaged};
use crate::fit::body::Body;
use crate::row::{Label, Row};
use gen_model::model::{Attribute, AttributeMap, Operation};
use gen_model::source::Tree;
use std::collections::BTreeSet;
use tfsdk_conventions::secret;

impl Document<'_> {
    pub fn unmanaged_rows(&self, unmanaged: Unmanaged<'_>, decided: Vec<Decided<'_>>) -> Vec<Row> {
        let (main, arguments): (&Operation, &AttributeMap) = match unmanaged.definition {
            Definition::DataSource(source) => (&source.read, &source.arguments),
            Definition::Action(action) => (&action.call, &*action.arguments),
            Definition::Ephemeral(resource) => (&resource.open, &*resource.attributes),
        };
        let request = Body::request(self.api, self.operation(main), &main.wraps);
        let response = Body::response(self.api, self.operation(main), &main.unwraps);
        let noun = unmanaged.noun();
        let mut rows = Vec::new();
        for Decided { mut row, about } in decided {
            let mut unsent = Vec::new();
            match (about, unmanaged.definition) {
                (About::Request(call), _) => {
                    unsent = self.describe_request(&mut row, call, arguments, noun)
                }
                (About::Task(path), _) => row = operation::of_task(self, row, path),
                (About::Attribute(chain), _) => {
                    let body = self.quote(&mut row, &chain, &request, ARGUMENT_LIMIT, noun);
                    let mut default = body
                        .schemas
                        .iter()
                        .find_map(|schema| schema.default.clone());
                    for parameter in parameters(self, [main], &row.subject) {
                        row.add_prose(
                            "",
                            &parameter.description,
                            ARGUMENT_LIMIT,
                            &[parameter.name.as_str(), noun],
                        );
                        default = default.or_else(|| {
                            self.api.schema(parameter.schema.as_ref()?).default.clone()
                        });
                    }
                    add_documented_default(&mut row, &chain, default);
                }
                (About::Result(chain), _) => {
                    self.quote(&mut row, &chain, &response, COMPUTED_LIMIT, noun);
                }
                (About::Expression(key), Definition::DataSource(source)) => {
                    expression::add_for_data_source(self, source, &key, &mut row);
                }
                _ => {}
            }
            if let (Label::Find, Definition::DataSource(source)) = (row.label, unmanaged.definition)
            {
                row.add_details(data_sources::further_lookups(self, source, None));
            }
            rows.push(row);
            rows.extend(unsent);
        }
        let end = rows
            .iter()
            .take_while(|row| row.label != Label::Attribute)
            .count();
        let is_taken = |name: &str| matches!(unmanaged.definition, Definition::Action(action) if envelope::names_task(&action.waits, name));
        rows.splice(
            end..end,
            envelope::dropped(self, &[("request", main)], &is_taken),
        );
        rows
    }

    /// Returns a row for each input that the request does not send.
    fn describe_request(
        &self,
        row: &mut Row,
        call: &Operation,
        arguments: &AttributeMap,
        noun: &str,
    ) -> Vec<Row> {
        let Some(documented) = self.operation(call) else {
            row.add_details(["the document lacks this operation".to_owned()]);
            return Vec::new();
        };
        operation::describe(documented, row, operation::WRITE_LIMIT, noun);
        operation::add_responses(self, documented, row);
        if documented
            .responses
            .iter()
            .any(|response| response.status == "202")
        {
            row.add_details(["may return 202 Accepted".to_owned()]);
        }
        let step = row.key();
        let mut rows = operation::unsent_parameters(self, &step, call, documented);
        if call.template().is_none() && call.content.is_none() {
            let object = Body::request(self.api, Some(documented), &call.wraps);
            rows.extend(operation::unsent_properties(
                self,
                &step,
                &object,
                &sent_properties(call, arguments),
            ));
        }
        rows.extend(envelope::unsent(self, &step, call, &|_| false));
        rows
    }

    /// `root` has the top-level attributes. Returns the schemas that it has quoted.
    fn quote(
        &self,
        row: &mut Row,
        chain: &[&Attribute],
        root: &Body,
        limit: usize,
        noun: &str,
    ) -> Body {
        let (mut object, mut body) = (root.clone(), Body::default());
        for link in chain {
            body = if link.inline || link.whole {
                object
            } else if link.wire.is_empty() {
                Body::default()
            } else {
                object.at(self.api, &link.wire)
            };
            object = body.inside(self.api, &link.kind);
        }
        let attribute = chain[chain.len() - 1];
        let names = [row.subject.clone(), attribute.wire.clone(), noun.to_owned()];
        let mut quotes = Quotes { row, limit, names };
        for schema in &body.schemas {
            quotes.add_schema(self.api, "", schema);
        }
        body
    }
}

/// What the server uses for an argument that is not set. Only a scalar that cannot be a secret is shown.
fn add_documented_default(row: &mut Row, chain: &[&Attribute], default: Option<Tree>) {
    let may_be_omitted = chain.last().copied().is_some_and(is_optional);
    let is_secret = chain.iter().any(|link| link.sensitive || link.write_only)
        || secret::is_conceivable(&row.subject);
    if may_be_omitted
        && !is_secret
        && let Some(value @ (Tree::Boolean(_) | Tree::Number(_) | Tree::String(_))) = default
    {
        row.add_details([format!(
            "the API's default is {}",
            value.in_order().to_json()
        )]);
    }
}

fn sent_properties(call: &Operation, arguments: &AttributeMap) -> BTreeSet<String> {
    let is_sent = |name: &str| call.sends_object() || call.inputs().any(|input| input == name);
    let sent = arguments.iter().filter(|(name, _)| is_sent(name));
    let sent =
        AttributeMap::from_iter(sent.map(|(name, argument)| (name.clone(), argument.clone())));
    bodies::first_steps(&sent, |argument| Some(bodies::sent_place(argument)))
}
