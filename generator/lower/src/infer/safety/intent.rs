//! Recognises POSTs that are searches, actions or links instead of creates, by their summary, id, path and schemas.

use crate::infer::{self, fixed_segments, wording};
use crate::lexicon::pagination;
use crate::naming::{self, Verb, verbs};
use crate::openapi::{Api, Method, Operation, Shape};
use gen_search::{field, words};

/// A `POST` that is named or shaped like a read.
pub fn is_search(api: &Api, operation: &Operation) -> bool {
    let is_named = || {
        let mut verbs = leading_verbs(operation).chain(last_segment(operation));
        // Generated names can mislead, so an operation that returns 201 is never a search by name.
        (verbs.any(|(_, verb)| verb.is_read()) || is_described_as_read(operation))
            && !wording::has_status(operation, "201")
    };
    operation.method == Method::Post && (is_named() || is_shaped_like_search(api, operation))
}

/// Whether its summary or its description begins like that of a read, and neither speaks of a new object.
fn is_described_as_read(operation: &Operation) -> bool {
    let start = |text: &str| words::singulars(text.split(['.', '\n']).next().unwrap_or_default());
    let texts = [start(&operation.summary), start(&operation.description)];
    let reads = |words: &Vec<String>| match Vec::from_iter(words.iter().map(String::as_str))[..] {
        ["look", "up", ..] => true,
        // The second word distinguishes a verb from a noun, as in "Search settings".
        [first, "a" | "all" | "an" | "for" | "the", ..] => {
            first == "return" || Verb::of(first).is_some_and(Verb::is_read)
        }
        _ => false,
    };
    let writes =
        |word: &String| is_write(word) || word.starts_with("creat") || word.starts_with("new");
    // Beside a summary, a description often says only what is returned.
    let is_result = texts[1].first().is_some_and(|word| word == "return") && !texts[0].is_empty();
    (reads(&texts[0]) || reads(&texts[1]) && !is_result)
        && !texts.iter().flatten().any(writes)
        && !wording::creates(operation)
}

/// Whether the operation is described as linking an existing object to another.
pub fn links_existing(operation: &Operation) -> bool {
    let is_add = leading_verbs(operation).any(|(_, verb)| verb == Verb::Add);
    let sentence = operation.description.split('.').next().unwrap_or_default();
    let words = words::split(&format!("{} {sentence}", operation.summary));
    let noun = fixed_segments(&operation.path)
        .pop()
        .map(|one| naming::singular(&naming::fold(one)));
    let is_existing =
        |pair: &[String]| pair[0] == "existing" && Some(naming::singular(&pair[1])) == noun;
    is_add && words.windows(2).any(is_existing)
}

/// Whether the operation is described as linking objects. "Add" alone may also mean a create.
pub fn links(operation: &Operation) -> bool {
    leading_verbs(operation).any(|(word, verb)| verb == Verb::Add && word != "add")
        || links_existing(operation)
}

/// The word that marks the operation as an action. "Start" does not count if an update or delete exists.
pub fn action(operation: &Operation, is_managed: bool) -> Option<String> {
    let is_action = |verb| match verb {
        Verb::Act | Verb::Delete | Verb::End => true,
        Verb::Start => !is_managed,
        _ => false,
    };
    // A segment with objects below it, such as `/report`, is their noun.
    let segment = last_segment(operation).filter(|_| !is_managed);
    let (word, _) = leading_verbs(operation)
        .chain(segment)
        .find(|(_, verb)| is_action(*verb))?;
    Some(word)
}

fn is_shaped_like_search(api: &Api, operation: &Operation) -> bool {
    let Some((request, response)) = field::request(operation).zip(operation.success()) else {
        return false;
    };
    let request = infer::flat(api, &infer::wrap(api, request, &"".into()).1);
    let names = request
        .properties()
        .iter()
        .map(|one| naming::fold(&one.name));
    let paging = names
        .filter(|name| pagination::SEARCH_PROPERTIES.contains(&name.as_str()))
        .count();
    let lists = || {
        let element = infer::elements(api, response).map(|(_, one)| infer::flat(api, &one));
        element.is_some_and(|one| matches!(one.shape, Shape::Object(_)))
    };
    paging > 1
        && 2 * paging >= request.properties().len()
        && !wording::creates(operation)
        && lists()
}

/// The verbs with which its summary and its id begin.
fn leading_verbs(operation: &Operation) -> impl Iterator<Item = (String, Verb)> {
    let mut id = words::split(words::local_id(operation));
    // Generated ids repeat the method, and go on with the path.
    if id
        .first()
        .is_some_and(|word| words::is_method(word, operation))
    {
        id.clear();
    }
    // An id may begin with its module, as `test_createSuite` does.
    let is_module = id.first().and_then(|word| Verb::leading(word)).is_none()
        && id.iter().any(|word| is_write(word) || word == "put");
    id.retain(|_| !is_module);
    let title = match operation.summary.is_empty() {
        true => &operation.description,
        false => &operation.summary,
    };
    let path = Vec::from_iter(
        fixed_segments(&operation.path)
            .into_iter()
            .flat_map(words::split),
    );
    let of_text = move |text: Vec<String>| {
        let (first, rest) = text.split_first()?;
        let word = naming::singular(first);
        // "Transfer Create" and `checks_add` begin with their noun, and "find or create" ends in a create.
        let is_noun = path.iter().any(|segment| naming::singular(segment) == word)
            && (path.contains(first) && *first != word || text.iter().any(|one| is_write(one)));
        let is_alternative = matches!(rest, [or, other, ..] if ["or", "and"].contains(&or.as_str()) && is_write(other));
        let verb = Verb::of(&word).filter(|_| !is_noun && !is_alternative)?;
        // "Read, write or delete" is the summary of a whole path.
        let is_shared = verb.is_read()
            && rest.iter().take(3).any(|other| {
                Verb::certain(other).is_some_and(|one| !one.is_read()) || other == "write"
            });
        (!is_shared).then_some((word, verb))
    };
    [words::leading(title, 8), id]
        .into_iter()
        .filter_map(of_text)
}

/// The last path segment as a verb: `/search`, but not `/searches`, nor a `/search` that is described as a create.
fn last_segment(operation: &Operation) -> Option<(String, Verb)> {
    let last = operation
        .path
        .trim_end_matches('/')
        .rsplit(['/', ':'])
        .next()?;
    let [word] = <[String; 1]>::try_from(words::split(last)).ok()?;
    let is_named = wording::mentions(&wording::title(operation), verbs::CREATING);
    let may_be_verb = operation.method == Method::Post && !last.contains('{') && !is_named;
    let verb = Verb::of(&word).filter(|_| may_be_verb)?;
    Some((word, verb))
}

fn is_write(word: &str) -> bool {
    let verb = Verb::of(&naming::singular(word));
    matches!(
        verb,
        Some(Verb::Create | Verb::Add | Verb::Upsert | Verb::Update)
    ) || word == "post"
}
