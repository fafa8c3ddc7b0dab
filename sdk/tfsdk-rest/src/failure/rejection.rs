//! The message of an error response, from which the next attempt of a write learns what to change.

use std::collections::BTreeSet;
use tfsdk_conventions::absence::WITH_ID;
use tfsdk_conventions::fold;
use tfsdk_conventions::is_listed;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Rejection {
    /// The words of the message, normalised by `fold`.
    words: BTreeSet<String>,
    /// Those of its clauses that say that requests cannot have a property.
    refused: BTreeSet<String>,
    /// The names of which a clause says nothing but that the request lacks them.
    demanded: BTreeSet<String>,
    reports_absence: bool,
    reports_duplicate: bool,
}

/// The folded phrases by which a server refuses a property, whatever its value.
const REFUSALS: &str = "readonly immutable notwritable notwriteable noteditable cannotbechanged cannotbemodified \
    cannotbeupdated unknownfield unknownproperty unknownkey unknownparameter unknownattribute unknownargument \
    unknownname unrecognized unrecognised unexpectedfield unexpectedproperty unexpectedkey additionalpropert \
    extrainputs extrafields unpermitted shouldnotexist";

/// Folded phrases that do so only at the end of a clause: "not allowed before 7" is about a value.
const FINAL_REFUSALS: &str = "notallowed notpermitted cannotbeset";

/// With these, a clause is about the circumstances, as in "settings cannot be changed while a backup is running".
const CONDITIONS: &str = "because during if unless until when while";

/// The words by which a server says that a request lacks a property.
const LACKS: &str = "blank empty missing null present provided required specified";

/// The words around them that neither name a property nor qualify one.
const FILLERS: &str = "a argument attribute be body but can cannot field fields is key may must not parameter \
    property should t the this value was";

/// The folded phrases by which a server says that another object has a value.
const DUPLICATES: &str = "alreadyexist existsalready alreadytaken alreadybeentaken alreadyinuse alreadyused \
    alreadyregistered beunique notunique uniqueset uniqueconstraint duplicatekey duplicateentry";

/// Ordinary words end with shorter names, as "invalid" does with `id`.
const MIN_DISTINCTIVE_NAME: usize = 8;

/// Stands in where there was no error response.
pub(super) static NONE: Rejection = Rejection {
    words: BTreeSet::new(),
    refused: BTreeSet::new(),
    demanded: BTreeSet::new(),
    reports_absence: false,
    reports_duplicate: false,
};

impl Rejection {
    /// `explanation` is the `message` with the details that the server adds. Both have their secrets masked.
    pub(crate) fn new(message: &str, explanation: &str) -> Self {
        let clauses = message.split([';', '\n']);
        let explanation = fold(explanation);
        Self {
            words: words(message).collect(),
            demanded: message
                .split([';', '\n'])
                .filter(|one| !states_circumstance(one))
                .flat_map(|one| one.split(','))
                .filter_map(demanded_by)
                .collect(),
            refused: clauses
                .filter(|one| is_refusal(one))
                .flat_map(words)
                .collect(),
            reports_absence: WITH_ID
                .iter()
                .any(|phrase| explanation.contains(&fold(phrase))),
            reports_duplicate: DUPLICATES
                .split(' ')
                .any(|phrase| explanation.contains(phrase)),
        }
    }

    /// Whether the message has `word`, such as the name of a property, in any spelling.
    pub(crate) fn mentions(&self, word: &str) -> bool {
        self.words.contains(&fold(word))
    }

    /// Whether a word ends with `name`, as `optionsScopeRules` does with `scopeRules`. That may be another property.
    pub(crate) fn may_mention(&self, name: &str) -> bool {
        let name = fold(name);
        name.len() >= MIN_DISTINCTIVE_NAME && self.words.iter().any(|word| word.ends_with(&name))
    }

    /// Whether it says that no request can set the property `name`, as in "`created` is read-only".
    pub(crate) fn refuses(&self, name: &str) -> bool {
        self.refused.contains(&fold(name))
    }

    /// Whether it says that a request must have the property `name`, as in "`password` is required".
    pub(crate) fn demands(&self, name: &str) -> bool {
        self.demanded.contains(&fold(name))
    }

    /// Whether the response says that something does not exist.
    pub(crate) fn reports_absence(&self) -> bool {
        self.reports_absence
    }

    /// Whether the response says that an object with such values exists.
    pub(crate) fn reports_duplicate(&self) -> bool {
        self.reports_duplicate
    }
}

fn words(text: &str) -> impl Iterator<Item = String> {
    let is_separator = |sign: char| !sign.is_alphanumeric() && !matches!(sign, '_' | '-');
    text.split(is_separator).map(fold)
}

/// As "To change the email, password is required" does, which asks for a proof of identity.
fn states_circumstance(clause: &str) -> bool {
    words(clause).any(|word| is_listed(&word, CONDITIONS) || is_listed(&word, "before for to"))
}

/// `password` in "Invalid user: password is required". With any further word, as in "current password is required",
/// the server may mean another property, or a proof of identity.
fn demanded_by(clause: &str) -> Option<String> {
    let after_colons = clause.match_indices(':').map(|(at, _)| &clause[at..]);
    std::iter::once(clause).chain(after_colons).find_map(|end| {
        let telling = words(end).filter(|word| !word.is_empty() && !is_listed(word, FILLERS));
        let (lacks, mut names): (Vec<_>, Vec<_>) = telling.partition(|word| is_listed(word, LACKS));
        match (lacks.len(), names.len()) {
            (1.., 1) => names.pop(),
            _ => None,
        }
    })
}

fn is_refusal(clause: &str) -> bool {
    if words(clause).any(|word| is_listed(&word, CONDITIONS)) {
        return false;
    }
    let clause = fold(clause);
    REFUSALS.split(' ').any(|phrase| clause.contains(phrase))
        || FINAL_REFUSALS.split(' ').any(|end| clause.ends_with(end))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_complaint_about_a_value_refuses_no_property() {
        for (message, is_refused) in [
            ("closes is read-only", true),
            ("json: unknown field \"closes\"", true),
            ("\"closes\" is not allowed.", true),
            ("closes: Extra inputs are not permitted", true),
            ("closes is not allowed before opens", false),
            ("closes must be after opens", false),
            ("hours cannot be changed while the shop closes", false),
            ("closes is read-only during a sale", false),
            ("id is read-only; closes is too early", false),
        ] {
            let rejection = Rejection::new(message, "");
            assert_eq!(rejection.refuses("closes"), is_refused, "{message}");
        }
    }

    #[test]
    fn only_a_clause_about_nothing_else_demands_a_property() {
        for (message, is_demanded) in [
            ("password is required", true),
            ("Validation failed: Password can't be blank", true),
            ("body.password: Field required", true),
            ("password: This field is required.", true),
            ("'password' is a required property", true),
            ("name is too long, missing field `password`", true),
            ("Current password is required", false),
            ("password is required to change the email", false),
            ("To change the email, password is required", false),
            ("For this change: password is required", false),
            ("If the email changes, password is required", false),
            ("password confirmation is missing", false),
            ("password: the old password is required", false),
            ("you must enter your password", false),
            ("password is too old; email is required", false),
        ] {
            let rejection = Rejection::new(message, "");
            assert_eq!(rejection.demands("password"), is_demanded, "{message}");
        }
    }

    #[test]
    fn only_whole_words_are_mentioned() {
        let rejection = Rejection::new("Unknown field 'timeZone'.", "");
        assert!(rejection.mentions("time_zone"));
        assert!(!rejection.mentions("zone"));
        assert!(!rejection.reports_absence());
    }
}
