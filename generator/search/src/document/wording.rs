//! What the words of an operation say that it does, and to what.

use gen_input::openapi::{Api, Method, Operation};
use gen_model::naming;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    Create,
    /// Creates or replaces.
    Upsert,
    Read,
    Update,
    Delete,
    /// Deletes in an API that has no plainer word for it.
    End,
    /// Its words contradict each other, as in "get or create" and "delete all".
    Other,
}

/// No response tells a `POST` that reads or deletes from an action before it has run, so only words can allow one.
/// These allow none: they link objects, or may begin work.
const UNSAFE: [&str; 13] = [
    "assign",
    "associate",
    "attach",
    "count",
    "detach",
    "disassociate",
    "filter",
    "grant",
    "index",
    "link",
    "rename",
    "unassign",
    "unlink",
];

/// These begin no noun, so `createuser` is two words.
const PREFIXES: [&str; 4] = ["create", "update", "delete", "remove"];
const FILLERS: [&str; 4] = ["by", "for", "of", "or"];

#[derive(Clone, Debug)]
pub struct Wording {
    pub verb: Option<Verb>,
    /// The other words of the path, in the singular.
    pub topic: Vec<String>,
    /// Those of them that the verb is about, as `members` in `removeMembers`.
    pub objects: Vec<String>,
    /// The last path parameter, if only verbs follow it.
    pub last_parameter: Option<String>,
}

impl Verb {
    fn of(word: &str) -> Option<Self> {
        use naming::Verb as Any;
        Some(match (word, Any::of(word)) {
            _ if UNSAFE.contains(&word) => return None,
            ("all" | "load", _) | (_, Some(Any::Read | Any::List)) => Self::Read,
            ("replace", _) | (_, Some(Any::Update)) => Self::Update,
            ("store", _) | (_, Some(Any::Upsert)) => Self::Upsert,
            ("deregister" | "revoke" | "unregister", _) | (_, Some(Any::End)) => Self::End,
            (_, Some(Any::Create | Any::Add)) => Self::Create,
            (_, Some(Any::Delete)) => Self::Delete,
            _ => return None,
        })
    }

    fn suits(self, method: Method) -> bool {
        match method {
            Method::Get => self == Self::Read,
            Method::Delete => matches!(self, Self::Delete | Self::End),
            Method::Put | Method::Patch => self != Self::Read,
            Method::Post => true,
        }
    }

    /// That of a phrase.
    fn among<'a>(words: impl IntoIterator<Item = &'a String>) -> Option<Self> {
        let mut verbs = words.into_iter().filter_map(|word| Self::of(word));
        let first = verbs.next()?;
        Some(verbs.fold(first, |one, other| match (one, other) {
            _ if one == other => one,
            (Self::Create, Self::Update | Self::Upsert) | (Self::Update, Self::Create) => {
                Self::Upsert
            }
            _ => Self::Other,
        }))
    }
}

fn words(text: &str) -> Vec<String> {
    let split = |word: String| {
        let rest = |verb: &&'static str| Some((*verb, word.strip_prefix(verb)?));
        match PREFIXES.iter().find_map(rest) {
            Some((verb, rest)) if rest.len() > 2 => vec![verb.to_owned(), rest.to_owned()],
            _ => vec![word],
        }
    };
    let all = naming::words(text).unwrap_or_default().into_iter();
    all.flat_map(split).collect()
}

/// Whether the operations at and below `start` allow its last word to be `verb`: `/list` is a noun if it can be deleted.
fn is_verb_at(api: &Api, start: &str, verb: Verb) -> bool {
    let is_below = |other: &&Operation| {
        let rest = other.path.strip_prefix(start);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    let mut below = api.operations.iter().filter(is_below);
    below.all(|other| verb.suits(other.method))
}

impl Wording {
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
                let is_verb =
                    |word: &String| Verb::of(word).is_some_and(|one| is_verb_at(api, start, one));
                let after = words(segment)
                    .into_iter()
                    .skip_while(|word| verbs.is_empty() && !is_verb(word));
                objects.extend(
                    after
                        .take_while(|word| word != "by")
                        .map(|word| naming::singular(&word)),
                );
                let (own, mut others): (Vec<_>, Vec<_>) =
                    words(segment).into_iter().partition(is_verb);
                others.retain(|word| !FILLERS.contains(&word.as_str()));
                last_parameter.take_if(|_| !others.is_empty());
                topic.extend(others.iter().map(|word| naming::singular(word)));
                verbs.extend(own);
            }
        }
        let stated = stated(operation);
        let verb = match (Verb::among(&verbs), operation.method) {
            (_, Method::Get) => stated.or(Some(Verb::Read)).filter(|one| *one == Verb::Read),
            (_, Method::Delete) => Some(Verb::Delete),
            (Some(Verb::Read), _) if stated.is_some_and(|one| one != Verb::Read) => {
                Some(Verb::Other)
            }
            (None, method) => stated.filter(|one| one.suits(method)),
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
fn stated(operation: &Operation) -> Option<Verb> {
    let leading = |text: &str| {
        let words = Vec::from_iter(words(text).iter().map(|word| naming::singular(word)));
        let is_alternative = words.get(1).is_some_and(|word| word == "or");
        let count = if is_alternative { 3 } else { 1 };
        Verb::among(words.iter().take(count))
    };
    // Generated ids repeat the method.
    let id = operation.id.as_deref().filter(|id| {
        let first = words(id).into_iter().next().unwrap_or_default();
        !first.eq_ignore_ascii_case(operation.method.as_str())
    });
    leading(&operation.summary).or_else(|| leading(id?))
}
