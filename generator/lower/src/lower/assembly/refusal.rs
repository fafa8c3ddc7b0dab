//! Explains why a document gives no type at all.

use super::candidates::confirming_line;
use crate::diagnostic::{Code, Diagnostic};
use crate::infer::evidence::fields::Object;
use crate::infer::evidence::meaning::Meaning;
use crate::infer::evidence::miss;
use crate::infer::{safety, wording};
use crate::lower::selection::extent;
use crate::mapping::Mapping;
use crate::model::{Candidate, Provider};
use crate::naming::{self, Verb};
use crate::openapi::{Api, Method, Operation};
use tfsdk_conventions::suggestion::{Suggestion, Value};

const NAME_OPERATIONS: &str = "pass a document with an operation that creates an object and a GET that reads it, or \
    name such operations under `resources` in a mapping";

/// How many candidates are named beside the first.
const MAX_NAMES: usize = 10;

pub fn error(api: &Api, mapping: &Mapping, provider: &Provider) -> Diagnostic {
    let diagnostic = Diagnostic::error(
        Code::NothingToGenerate,
        "no resource or data source can be generated from this document",
    );
    if let Some(ignored) = mapping.ignore.first() {
        return diagnostic
            .at(&ignored.position, "these entries exclude operations")
            .help("remove entries from `ignore`");
    }
    if extent::takes_only_listed(mapping) {
        return diagnostic
            .help("list something under `resources`, or leave `generate` out of the mapping");
    }
    let candidates = provider.candidates.iter();
    match candidates.min_by_key(|(name, candidate)| confirming_line(name, candidate).is_none()) {
        Some(first) => with_candidates(api, provider, first, diagnostic),
        None => with_nearest_miss(api, diagnostic),
    }
}

fn with_candidates(
    api: &Api,
    provider: &Provider,
    (name, candidate): (&String, &Candidate),
    mut diagnostic: Diagnostic,
) -> Diagnostic {
    if let Some(operation) = api
        .operations
        .iter()
        .find(|operation| operation.path.starts_with(&candidate.at))
    {
        let label = format!(
            "`{name}` is only a candidate, because {}",
            candidate.cause()
        );
        diagnostic = diagnostic.at(&operation.position, label);
    }
    let mut help = match confirming_line(name, candidate) {
        Some(line) => format!("to generate it, write {line} in a mapping"),
        None => NAME_OPERATIONS.to_owned(),
    };
    let others = provider.candidates.keys().filter(|other| *other != name);
    let others: Vec<&str> = others.take(MAX_NAMES).map(String::as_str).collect();
    if !others.is_empty() {
        help += &format!("; `gen review` also shows `{}`", others.join("`, `"));
    }
    diagnostic.help(help)
}

fn with_nearest_miss(api: &Api, mut diagnostic: Diagnostic) -> Diagnostic {
    let mut help = format!(
        "{NAME_OPERATIONS}{}",
        advice_for_post(api).unwrap_or_default()
    );
    if let Some((create, miss)) = miss::nearest(api) {
        let label = format!(
            "`{}` comes nearest, but {}",
            create.call(),
            miss.describe(api)
        );
        diagnostic = diagnostic.at(&create.position, label);
    }
    let has_reads = api
        .operations
        .iter()
        .any(|operation| operation.method == Method::Get);
    if has_reads
        && !api
            .operations
            .iter()
            .any(|operation| returns_values(api, operation))
    {
        help = "no response has a schema with properties; add them to the document, or with an overlay".to_owned();
    }
    diagnostic.help(help)
}

fn returns_values(api: &Api, operation: &Operation) -> bool {
    let returned = Object::returned(api, operation, "").own;
    !returned.is_empty() || Object::listed(api, operation).is_some()
}

/// The end of a help text that shows how a `POST` would become a data source. Every plan sends its request, so it must
/// be a search, or belong to an API in which nothing is described as a write.
fn advice_for_post(api: &Api) -> Option<String> {
    let writes = |operation: &Operation| {
        let meaning = Meaning::of(operation);
        let is_stated = meaning.is_stated && !meaning.verb.is_read();
        is_stated || matches!(meaning.verb, Verb::Update | Verb::Upsert | Verb::Delete)
    };
    let only_computes = !api.operations.iter().any(writes);
    let post = api.operations.iter().find(|operation| {
        operation.method == Method::Post
            && returns_values(api, operation)
            && !wording::has_status(operation, "201")
            && (only_computes || safety::is_search(api, operation))
    })?;
    let last = post.path.rsplit('/').find(|step| !step.contains('{'))?;
    let name = naming::attribute(last).ok()?;
    let name = name.strip_prefix("get_").unwrap_or(&name);
    let sources = Value::object([(name, post.call().into())]);
    let line = Suggestion::at::<&str>([]).set("data_sources", sources);
    Some(format!(
        "; if `{}` only computes a value, write {line}",
        post.call()
    ))
}
