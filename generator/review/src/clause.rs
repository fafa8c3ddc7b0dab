//! One statement of a row in its three lengths. The JSON, the record and a full sheet have its whole text.

use gen_lower::report::one_line;

#[derive(Clone, Debug)]
pub struct Clause {
    pub text: String,
    /// The same in fewer words. It depends on `text` alone, so that a change can be printed with it.
    pub brief: String,
    /// What a brief sheet has beside its columns. It is empty if a column or another note covers the clause.
    pub note: String,
}

impl Clause {
    pub fn reworded(text: &str, brief: &str) -> Self {
        Self {
            text: one_line(text),
            brief: one_line(brief),
            note: one_line(brief),
        }
    }

    pub fn with_note(self, note: &str) -> Self {
        let note = one_line(note);
        Self { note, ..self }
    }

    pub fn without_note(self) -> Self {
        self.with_note("")
    }
}

impl From<String> for Clause {
    fn from(text: String) -> Self {
        Self::reworded(&text, &text)
    }
}

/// A list that also takes plain strings.
#[derive(Default)]
pub struct Clauses(Vec<Clause>);

impl Clauses {
    pub fn push(&mut self, clause: impl Into<Clause>) {
        self.0.push(clause.into());
    }

    pub fn extend(&mut self, clauses: impl IntoIterator<Item = impl Into<Clause>>) {
        self.0.extend(clauses.into_iter().map(Into::<Clause>::into));
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl IntoIterator for Clauses {
    type Item = Clause;
    type IntoIter = std::vec::IntoIter<Clause>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
    }
}
