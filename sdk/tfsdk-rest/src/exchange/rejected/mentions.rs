//! Finds the one argument that a plain message concerns, where the response has no path to it.
//!
//! | Message | Argument |
//! | --- | --- |
//! | `User not found: nobody` | The one that the request sets to `nobody` |
//! | `Bucket name contains invalid characters` | `name` |
//! | `The secret key is invalid` | `secret_key`, and not `key` |
//! | `The name must differ from the key` | None, since two fit |
//!
//! That is weaker evidence than a path, so it changes only the place of the error and its advice.

use super::arguments::scalars;
use super::{outside_sets, sent_json};
use crate::declaration::{Attribute, Method, Operation};
use crate::exchange::Exchange;
use crate::failure::{Failure, Rejection};
use crate::value::{enum_members, member, pointer};
use crate::wire::request::{Phase, Request, carries, path};
use crate::wire::response::{self, Response};
use crate::wire::{identity, message};
use std::collections::BTreeSet;
use std::ops::Range;
use tfsdk::{AttributePath, Value};
use tfsdk_conventions::{fold, id};

/// A shorter value occurs in any text by chance.
const SHORTEST_VALUE: usize = 4;

/// Further back in a clause, a name of one word may be an ordinary word, as in "cannot do that kind of thing".
const SUBJECT_WORDS: usize = 3;

impl Exchange<'_> {
    /// Reports `failure` at the only argument of `request` that `response` mentions, if there is one.
    pub(super) fn at_mentioned_argument(
        &self,
        request: &Request,
        response: &Response,
        failure: Failure,
    ) -> Failure {
        let Some(place) = self.mentioned_place(request, response) else {
            return failure;
        };
        let failure = failure.at(outside_sets(self.attributes, &place));
        match response.status {
            404 => failure.introduced_by(&format!("The API did not find this `{place}`.")),
            500 => failure.or_advise(&format!(
                "Check `{place}` in the configuration. If it is correct, contact the API's operator."
            )),
            _ => failure.or_advise(&format!("Correct `{place}` in the configuration.")),
        }
    }

    fn mentioned_place(&self, request: &Request, response: &Response) -> Option<AttributePath> {
        let operation = request.operation?;
        if !self.may_concern_argument(request, response) || self.is_read(operation) {
            return None;
        }
        let text = self.plain_messages(response)?.join("\n");
        // A duplicate is reported at the object's key, whatever "duplicate key value" may seem to name.
        if Rejection::new("", &text).reports_duplicate() {
            return None;
        }
        let config = match self.resource {
            Some(_) => self.config,
            None => self.arguments,
        };
        let mut sent = sent_attributes(self.attributes, request, operation);
        sent.retain(|attribute| !member(config, attribute.name).is_null());
        // The 404 of an update that quotes the object's key is about the object.
        if let Some(resource) = self.resource
            && response.status == 404
            && !self.prior.is_null()
        {
            let keys = identity(resource);
            sent.retain(|attribute| !keys.contains(&attribute.name));
        }
        let write = FailedWrite {
            attributes: self.attributes,
            sent,
            config,
            prior: self.prior,
            path: &request.path,
            status: response.status,
        };
        let place = AttributePath::root().attribute(write.only_mentioned(&text)?);
        let inner = self.secrets.only_quoted_place(&text, &place);
        Some(inner.unwrap_or(place))
    }

    /// A 5xx other than 500 is about a gateway or the server's condition. The live test acts on the place of an error,
    /// and finds the argument by further requests instead.
    fn may_concern_argument(&self, request: &Request, response: &Response) -> bool {
        let has_fitting_status = match response.status {
            400 | 422 | 500 => true,
            404 => self.resource.is_some(),
            _ => false,
        };
        has_fitting_status
            && !matches!(request.method, Method::Get | Method::Delete)
            && request.body.is_some()
            && !response.is_rate_limited()
            && !self.client.is_inspected()
    }

    /// The sentences of `response`, with their configured values. `None` if it is about a property without an argument.
    fn plain_messages(&self, response: &Response) -> Option<Vec<String>> {
        let body = response::parse_quietly(response.report()).unwrap_or_default();
        if body.as_object().is_none() {
            return Some(vec![self.message(response)?.to_string()]);
        }
        let errors = message::fields(&body);
        if errors.iter().any(|error| error.property().len() > 1) {
            return None;
        }
        let mut texts: Vec<String> = errors.into_iter().map(|error| error.message).collect();
        let further = message::reasons_beside(&texts.join("\n"), body, &self.secrets);
        texts.extend(further);
        Some(texts)
    }
}

/// The top-level attributes in the body of `request`. A form has all that its operation can send.
fn sent_attributes(
    attributes: &'static [Attribute],
    request: &Request,
    operation: &Operation,
) -> Vec<&'static Attribute> {
    let body = sent_json(request);
    let is_sent = |attribute: &Attribute| {
        let is_in_body = body.is_null() || body.pointer(&pointer::in_request(attribute)).is_some();
        let is_carried = |phase: Phase| carries(operation, attribute, phase);
        is_in_body && [Phase::Create, Phase::Update].into_iter().any(is_carried)
    };
    attributes
        .iter()
        .filter(|attribute| is_sent(attribute))
        .collect()
}

pub(super) struct FailedWrite<'a> {
    pub attributes: &'static [Attribute],
    /// The configured arguments in its body.
    pub sent: Vec<&'static Attribute>,
    pub config: &'a Value,
    pub prior: &'a Value,
    pub path: &'a str,
    pub status: u16,
}

/// The name of an attribute, or of one inside it, in a clause.
struct Mention {
    attribute: &'static str,
    words: Range<usize>,
    /// Otherwise it only casts doubt on other arguments.
    is_evidence: bool,
}

impl FailedWrite<'_> {
    /// The argument that `text` quotes or names, unless it also mentions another.
    pub(super) fn only_mentioned(&self, text: &str) -> Option<&'static str> {
        let mut fitting: BTreeSet<&'static str> = self
            .sent
            .iter()
            .filter(|attribute| self.is_quoted(attribute, text))
            .map(|attribute| attribute.name)
            .collect();
        let mut has_evidence = !fitting.is_empty();
        // The names in a 404 describe the search, as in "no flavor with this name".
        if self.status != 404 {
            for mention in clauses(text).flat_map(|clause| self.named_in(clause)) {
                fitting.insert(mention.attribute);
                has_evidence |= mention.is_evidence;
            }
        }
        let first = fitting.pop_first()?;
        (has_evidence && fitting.is_empty()).then_some(first)
    }

    /// Whether `text` quotes a value that the write gives to `attribute`, and that it did not have before.
    fn is_quoted(&self, attribute: &Attribute, text: &str) -> bool {
        // Any failure may name its object, as in "cannot create lamp-1: the disk is full".
        let is_label = matches!(self.status, 404 | 500) && id::is_name(attribute.name);
        if is_label || !enum_members(attribute).is_empty() {
            return false;
        }
        let former = scalars(member(self.prior, attribute.name));
        let values = scalars(member(self.config, attribute.name));
        values
            .iter()
            .any(|value| quotes(text, value) && !former.contains(value) && !self.has_in_path(value))
    }

    fn has_in_path(&self, value: &str) -> bool {
        let encoded = path::encode(value);
        self.path.split('/').any(|segment| segment == encoded)
    }

    /// The sent arguments that `clause` names, except within a longer name of any attribute.
    fn named_in(&self, clause: &str) -> Vec<Mention> {
        let words: Vec<String> = clause.split_whitespace().map(fold).collect();
        let mut mentions = Vec::new();
        for attribute in self.attributes {
            for (name, is_own) in names(attribute) {
                let runs = (0..words.len()).filter_map(|start| spelled_from(&words, start, &name));
                mentions.extend(runs.map(|run| Mention {
                    attribute: attribute.name,
                    is_evidence: is_own && (run.start < SUBJECT_WORDS || run.len() > 1),
                    words: run,
                }));
            }
        }
        let runs: Vec<Range<usize>> = mentions.iter().map(|found| found.words.clone()).collect();
        mentions.retain(|mention| {
            let is_in_longer_name = runs
                .iter()
                .any(|run| run.len() > mention.words.len() && run.contains(&mention.words.start));
            !is_in_longer_name && self.sent.iter().any(|sent| sent.name == mention.attribute)
        });
        mentions
    }
}

/// The clauses that say something, without data such as `[id: 0, name: ann]`.
fn clauses(text: &str) -> impl Iterator<Item = &str> {
    text.lines()
        .filter_map(|line| line.split(['[', '{']).next())
        .flat_map(|line| line.split([':', ';', '(']))
        .flat_map(|part| part.split(". "))
        .filter(|clause| !message::is_vague(clause))
}

/// The folded names of `attribute` and of all attributes inside it, each with whether it is its own.
fn names(attribute: &Attribute) -> Vec<(String, bool)> {
    let place = pointer::in_request(attribute);
    let property = place.rsplit('/').next().unwrap_or_default();
    let mut all = vec![(fold(attribute.name), true), (fold(property), true)];
    let inner = attribute.kind.members().iter().flat_map(names);
    all.extend(inner.map(|(name, _)| (name, false)));
    all
}

/// The words from `start` on that spell `name` together.
fn spelled_from(words: &[String], start: usize, name: &str) -> Option<Range<usize>> {
    let mut missing = name;
    for (position, word) in words.iter().enumerate().skip(start) {
        if word.is_empty() {
            return None;
        }
        missing = missing.strip_prefix(word.as_str())?;
        if missing.is_empty() {
            return Some(start..position + 1);
        }
    }
    None
}

/// Whether `text` has `value` as a whole. Plain words and numbers count only in quotes, or alone after a colon.
fn quotes(text: &str, value: &str) -> bool {
    const QUOTES: [char; 3] = ['"', '\'', '`'];
    if value.len() < SHORTEST_VALUE || value.parse::<bool>().is_ok() {
        return false;
    }
    let is_ordinary = value
        .chars()
        .all(|sign| sign.is_alphabetic() || sign == ' ')
        || value.chars().all(|sign| sign.is_ascii_digit());
    let is_of_word = |sign: char| sign.is_alphanumeric() || matches!(sign, '_' | '-');
    text.match_indices(value).any(|(start, _)| {
        let (before, after) = (&text[..start], &text[start + value.len()..]);
        if !is_ordinary {
            return !before.ends_with(is_of_word) && !after.starts_with(is_of_word);
        }
        let is_in_quotes = before.ends_with(QUOTES) && after.starts_with(QUOTES);
        let ends_line = matches!(after.lines().next(), None | Some("" | "."));
        let is_after_colon = before.ends_with(": ") && ends_line;
        is_in_quotes || is_after_colon
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::string;

    static ATTRIBUTES: &[Attribute] = &[
        string("project_name").required(),
        string("name").required(),
        string("key").optional(),
        string("secret_key").optional(),
        string("login").optional(),
        string("expiry").optional(),
        string("connector").optional(),
        string("team").optional(),
        string("hall").optional(),
    ];

    /// An update that sends all but `project_name`, and changes all but `team`.
    fn mentioned(status: u16, text: &str) -> Option<&'static str> {
        let config = Value::object([
            ("name", Value::string("lamp-1")),
            ("key", Value::string("abc")),
            ("login", Value::string("nobody")),
            ("expiry", Value::string("next week")),
            ("connector", Value::string("1111-2222")),
            ("team", Value::string("team-7")),
            ("hall", Value::string("north-1")),
        ]);
        let prior = Value::object([("team", Value::string("team-7"))]);
        let write = FailedWrite {
            attributes: ATTRIBUTES,
            sent: ATTRIBUTES.iter().skip(1).collect(),
            config: &config,
            prior: &prior,
            path: "/halls/north-1/lamps",
            status,
        };
        write.only_mentioned(text)
    }

    #[test]
    fn a_message_leads_to_the_only_argument_that_it_quotes_or_names() {
        for (status, text, argument) in [
            (400, "User not found: nobody", "login"),
            (404, "No service with name '1111-2222'", "connector"),
            (500, r#"parsing time "next week" as "2006""#, "expiry"),
            (400, "Secret name should match regex '^[a-z]+$'", "name"),
            (400, "Invalid public key, must be in key format", "key"),
            (500, "Bucket name contains invalid characters", "name"),
            (500, "The secret key is invalid.", "secret_key"),
        ] {
            assert_eq!(mentioned(status, text), Some(argument), "{text}");
        }
    }

    #[test]
    fn weak_or_ambiguous_evidence_leads_nowhere() {
        for (status, text) in [
            (400, "The name must differ from the key"),
            (400, "Bad name for '1111-2222'"),
            (400, "Project name contains a space"),
            (400, "the server cannot find a free key"),
            (400, "nobody can do that"),
            (400, "No such thing: abc"),
            (400, "No such thing: 1111-2222-3333"),
            (400, "user does not exist [id: 0, name: ann]"),
            (404, "No such name"),
            (404, "No such thing: team-7"),
            (404, "No such thing: north-1"),
            (500, "cannot create lamp-1: the disk is full"),
        ] {
            assert_eq!(mentioned(status, text), None, "{text}");
        }
    }
}
