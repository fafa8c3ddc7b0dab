//! Decides for the search what an operation does and to which objects, from the words of its path, summary and id:
//! `POST /teams/{id}/removeMembers` has the verb `Delete` and the topic `team`, `member`.

use super::words::{self, suits};
use gen_input::openapi::{Api, Method, Operation};
use gen_model::naming::{self, Verb, verbs::PREFIXES};

const FILLERS: [&str; 4] = ["by", "for", "of", "or"];

#[derive(Clone, Debug)]
pub struct Wording {
    pub verb: Option<Verb>,
    /// The other words of the path, in the singular.
    pub topic: Vec<String>,
    /// The words that are the verb's object, as `members` in `removeMembers`.
    pub objects: Vec<String>,
    /// The last path parameter, if only verbs follow it.
    pub last_parameter: Option<String>,
}

/// The combined verb of a phrase; `Other` if its verbs contradict each other, as in "delete all".
fn verb_among<'a>(words: impl IntoIterator<Item = &'a String>) -> Option<Verb> {
    let verbs = words.into_iter().filter_map(|word| Verb::for_search(word));
    verbs.reduce(|one, other| match (one, other) {
        _ if one == other => one,
        (Verb::Create, Verb::Update | Verb::Upsert) | (Verb::Update, Verb::Create) => Verb::Upsert,
        _ => Verb::Other,
    })
}

/// The words of `text`, with `createuser` as two.
fn words(text: &str) -> Vec<String> {
    let split = |word: String| {
        let rest = |verb: &&'static str| Some((*verb, word.strip_prefix(verb)?));
        match PREFIXES.iter().find_map(rest) {
            Some((verb, rest)) if rest.len() > 2 => vec![verb.to_owned(), rest.to_owned()],
            _ => vec![word],
        }
    };
    words::split(text).into_iter().flat_map(split).collect()
}

/// Whether the operations at and below `start` allow its last word to be `verb`: `/list` is a noun if it can be deleted.
fn is_verb_at(api: &Api, start: &str, verb: Verb) -> bool {
    let is_below = |other: &&Operation| {
        let rest = other.path.strip_prefix(start);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    let mut below = api.operations.iter().filter(is_below);
    below.all(|other| suits(verb, other.method))
}

impl Wording {
    /// Splits the path into verbs and topic, then settles the verb from the path, the method and the summary.
    pub fn of(api: &Api, operation: &Operation) -> Self {
        let (mut verbs, mut topic, mut last_parameter) = (Vec::new(), Vec::new(), None);
        let (mut objects, mut end) = (Vec::new(), 0);
        for (at, piece) in operation.path.split(['{', '}']).enumerate() {
            if at % 2 == 1 {
                last_parameter = Some(piece.to_owned());
                end += piece.len() + 2;
                continue;
            }
            for segment in piece.split_inclusive('/') {
                end += segment.len();
                let start = operation.path[..end].trim_end_matches('/');
                let is_verb = |word: &String| {
                    Verb::for_search(word).is_some_and(|one| is_verb_at(api, start, one))
                };
                let after = words(segment)
                    .into_iter()
                    .skip_while(|word| verbs.is_empty() && !is_verb(word));
                objects.extend(
                    after
                        .take_while(|word| word != "by")
                        .map(|word| naming::singular(&word)),
                );
                let (segment_verbs, mut others): (Vec<_>, Vec<_>) =
                    words(segment).into_iter().partition(is_verb);
                others.retain(|word| !FILLERS.contains(&word.as_str()));
                last_parameter.take_if(|_| !others.is_empty());
                topic.extend(others.iter().map(|word| naming::singular(word)));
                verbs.extend(segment_verbs);
            }
        }
        let title_verb = title_verb(operation);
        let verb = match (verb_among(&verbs), operation.method) {
            (_, Method::Get) => title_verb
                .or(Some(Verb::Read))
                .filter(|one| *one == Verb::Read),
            (_, Method::Delete) => Some(Verb::Delete),
            (Some(Verb::Read), _) if title_verb.is_some_and(|one| one != Verb::Read) => {
                Some(Verb::Other)
            }
            (None, method) => title_verb.filter(|one| suits(*one, method)),
            (verb, _) => verb,
        };
        Self {
            verb,
            topic,
            objects,
            last_parameter,
        }
    }
}

/// The verb that begins the summary, or else the id.
fn title_verb(operation: &Operation) -> Option<Verb> {
    let leading = |text: &str| {
        let words = Vec::from_iter(words(text).iter().map(|word| naming::singular(word)));
        let is_alternative = words.get(1).is_some_and(|word| word == "or");
        let count = if is_alternative { 3 } else { 1 };
        verb_among(words.iter().take(count))
    };
    let id = words::id(operation);
    let is_generated = || {
        words(id)
            .first()
            .is_some_and(|word| words::is_method(word, operation))
    };
    leading(&operation.summary).or_else(|| leading(id).filter(|_| !is_generated()))
}
