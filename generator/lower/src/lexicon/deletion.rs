//! What a document says about the states before and after a delete, and whether an object can return from them.

use super::{first_sentence, sentences, split};
use crate::naming;
use crate::openapi::{Api, Method, Operation};
use crate::source::Tree;
use tfsdk_conventions::Template;
use tfsdk_conventions::is_listed;

/// Folded names of the time of deletion.
pub const TIMES: [&str; 9] = [
    "datedeleted",
    "deletedat",
    "deleteddate",
    "deletedon",
    "deletedtime",
    "deletetime",
    "destroyedat",
    "discardedat",
    "softdeletedat",
];

/// Folded names of a flag that marks an object as deleted.
pub const FLAGS: [&str; 4] = ["deleted", "isdeleted", "softdeleted", "issoftdeleted"];

/// Words in the description of a deletion that is yet to happen, or of another object's.
pub const PENDING: [&str; 5] = ["will ", "schedul", "pending", "being deleted", "marked for"];

/// Words that make a state a precondition of the delete.
const CONDITIONS: &str = "before cannot ensure first if must need needs not only prior require required requires \
    should unless until";

/// Verbs that make a state the outcome of the delete.
const CHANGES: &str =
    "become change enter make mark marked move moved remain set stay transition will";

/// Actions that bring an object back.
const REVIVING: &str = "activate attach boot poweron provision reactivate recover reinstate reprovision restart \
    restore revive start unarchive undelete";

/// The part that a state has in the description of a delete.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mention {
    /// The delete is named after it: "Terminate an instance".
    Title,
    /// "The instance must be terminated first."
    Condition,
    /// "Its state becomes `TERMINATED`."
    Outcome,
    /// "Deletes a terminated instance."
    Unclear,
    None,
}

impl Mention {
    /// How `delete` speaks of the state whose word begins with `stem`. `status` is the description of the status.
    pub fn of(api: &Api, delete: &Operation, stem: &str, status: &str) -> Self {
        let has_stem = |words: &Vec<String>| words.iter().any(|word| word.starts_with(stem));
        let mentions = |text: &str| Vec::from_iter(sentences(text).map(split).filter(has_stem));
        let own = [&delete.summary, &delete.description].map(|text| mentions(text));
        let own = own.concat();
        let mut elsewhere = mentions(status);
        elsewhere.retain(|words| words.iter().any(|word| word.starts_with("delet")));
        elsewhere.extend(mentions(&refusals(api, delete)));
        if is_named_after(delete, stem) {
            Self::Title
        } else if own.iter().chain(&elsewhere).any(|one| is_condition(one)) {
            Self::Condition
        } else if own.iter().any(|words| is_outcome(words, stem)) {
            Self::Outcome
        } else if own.is_empty() {
            Self::None
        } else {
            Self::Unclear
        }
    }
}

/// The descriptions of the client errors of an operation, one in a line.
fn refusals(api: &Api, operation: &Operation) -> String {
    let file = api.sources.file(operation.position.file);
    let responses = file.at(&operation.position.pointer.child("responses"));
    let errors = responses.into_iter().flat_map(Tree::members);
    let texts = errors
        .filter(|(status, _)| status.starts_with('4'))
        .filter_map(|(_, response)| response.get("description")?.as_str());
    Vec::from_iter(texts).join("\n")
}

/// Whether the title has no other verb. "Detach and delete a volume" only passes through its first state.
fn is_named_after(delete: &Operation, stem: &str) -> bool {
    let id = delete.id.as_deref().unwrap_or_default();
    let mut titles = [&delete.summary, id, first_sentence(&delete.description)].into_iter();
    let words = split(titles.find(|one| !one.is_empty()).unwrap_or_default());
    let is_other_verb = |word: &String| word == "and" || word.starts_with("delet");
    has_verb(&words, stem) && !is_condition(&words) && !words.iter().any(is_other_verb)
}

fn is_condition(words: &[String]) -> bool {
    words.iter().any(|word| is_listed(word, CONDITIONS))
}

fn is_outcome(words: &[String], stem: &str) -> bool {
    let mut before = words.iter().take_while(|word| !word.starts_with(stem));
    has_verb(words, stem) || before.any(|word| is_listed(word.trim_end_matches('s'), CHANGES))
}

/// Whether `stem` is an active verb, and neither a participle nor a noun.
fn has_verb(words: &[String], stem: &str) -> bool {
    (0..words.len()).any(|at| {
        let is_noun = at > 0 && is_listed(&words[at - 1], "a an from in of the");
        !is_noun && matches!(words[at].strip_prefix(stem), Some("" | "e" | "s" | "es"))
    })
}

/// The words that name the other writes to the object of a delete.
pub struct Actions(Vec<String>);

impl Actions {
    /// Takes `POST /engines/{id}/start`, `POST /StartEngine`, and `POST /engines/{id}/actions` with `{type: start}`.
    pub fn beside(api: &Api, delete: &Operation) -> Self {
        const MOST_WORDS: usize = 2;
        let parameters =
            |operation: &Operation| Template::new(&operation.path).parameters().count();
        let mut nouns = path_words(&delete.path).into_iter().rev();
        let noun = nouns.find(|word| !is_listed(word, "delete destroy remove terminate"));
        let mut all = Vec::new();
        for write in &api.operations {
            if matches!(write.method, Method::Get | Method::Delete)
                || std::ptr::eq(write, delete)
                || parameters(write) > parameters(delete)
            {
                continue;
            }
            let words = path_words(&write.path);
            let Some(at) = words.iter().rposition(|word| Some(word) == noun.as_ref()) else {
                continue;
            };
            // The verb follows the noun, or is the word before it.
            let mut rest = words[at + 1..].to_vec();
            if rest.is_empty() {
                all.extend(words[..at].last().cloned());
                continue;
            }
            rest.retain(|word| word != "action");
            // A longer path is about a part of the object, as `/storage/start-failover` is.
            if rest.len() > MOST_WORDS {
                continue;
            }
            all.push(rest.concat());
            all.extend(rest);
            all.extend(title_verb(write, &words[at]));
            all.extend(commands(api, write));
        }
        Self(all)
    }

    pub fn has(&self, stem: &str) -> bool {
        self.0.iter().any(|word| word.starts_with(stem))
    }

    /// Whether one of them puts the object back into service.
    pub fn revive(&self) -> bool {
        let resumes = self.has("resume") && !self.has("suspend") && !self.has("pause");
        resumes || self.0.iter().any(|word| is_listed(word, REVIVING))
    }
}

/// The singular words of the fixed parts of a path.
pub fn path_words(path: &str) -> Vec<String> {
    let fixed = Template::new(path).literals().flat_map(split);
    fixed.map(|word| naming::singular(&word)).collect()
}

/// `poweron` for "Power on an engine". `None` if the summary is about something else, as in "Attach a disk".
fn title_verb(write: &Operation, noun: &str) -> Option<String> {
    let mut words = split(&write.summary);
    words.retain(|word| !is_listed(word, "a an the"));
    words.pop_if(|last| naming::singular(last) == noun)?;
    words.retain(|word| !is_listed(word, "deprovisioned stopped terminated"));
    Some(words.concat())
}

/// The enum values in the body of a write.
fn commands(api: &Api, write: &Operation) -> Vec<String> {
    let Some(body) = write.body().and_then(|body| body.schema.as_ref()) else {
        return Vec::new();
    };
    let mut all = Vec::new();
    for property in api.schema(body).properties() {
        let schema = api.schema(&property.schema);
        all.extend(
            schema
                .values
                .iter()
                .filter_map(Tree::as_str)
                .map(naming::fold),
        );
    }
    all
}
