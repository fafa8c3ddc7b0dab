//! How Terraform shows a [`Failure`]: with which first sentence, and at which arguments.

use super::Failure;
use tfsdk::{AttributePath, Diagnostics, Step};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Presentation {
    /// What has happened in the user's terms, if the text starts with a request. A message that quotes the failure has
    /// its own first sentence, and omits this one.
    introduction: Option<String>,
    attribute: Option<AttributePath>,
    /// The sentences of the text that are about other arguments.
    others: Vec<(AttributePath, String)>,
}

impl Failure {
    /// Reports the failure at an attribute.
    #[must_use]
    pub(crate) fn at(mut self, path: AttributePath) -> Self {
        self.presentation().attribute = Some(path);
        self
    }

    /// The same for a dotted address such as `metadata.name`.
    #[must_use]
    pub(crate) fn at_address(self, address: &str) -> Self {
        let steps = address
            .split('.')
            .map(|name| Step::Attribute(name.to_owned()));
        self.at(steps.collect())
    }

    pub(crate) fn attribute(&self) -> Option<&AttributePath> {
        self.presentation.as_ref()?.attribute.as_ref()
    }

    /// Moves `sentence`, which the text has, to a diagnostic of its own at `path`.
    #[must_use]
    pub(crate) fn also_at(mut self, path: AttributePath, sentence: String) -> Self {
        self.presentation().others.push((path, sentence));
        self
    }

    #[must_use]
    pub(crate) fn introduced_by(mut self, sentence: &str) -> Self {
        self.presentation().introduction = Some(sentence.to_owned());
        self
    }

    /// Replaces the introduction, if the text needs one.
    #[must_use]
    pub(crate) fn with_other_introduction(mut self, sentence: &str) -> Self {
        if let Some(introduction) = &mut self.presentation().introduction {
            sentence.clone_into(introduction);
        }
        self
    }

    /// Starts the text with `sentences`, which also introduce it.
    #[must_use]
    pub(crate) fn preceded_by(mut self, sentences: &str) -> Self {
        self.text = format!("{sentences} {}", self.text).into();
        if let Some(presentation) = &mut self.presentation {
            presentation.introduction = None;
        }
        self
    }

    /// Adds an error under `summary`, and one for each further argument.
    pub(crate) fn report(mut self, summary: impl Into<String>, diagnostics: &mut Diagnostics) {
        let summary = self.summary.map_or_else(|| summary.into(), str::to_owned);
        let presentation = *self.presentation.take().unwrap_or_default();
        let mut detail = self.to_string();
        for (_, sentence) in &presentation.others {
            detail = detail.replacen(&format!(" {sentence}"), "", 1);
        }
        if let Some(introduction) = presentation.introduction {
            detail = format!("{introduction} {detail}");
        }
        match presentation.attribute {
            Some(path) => diagnostics.attribute_error(path, summary.as_str(), detail),
            None => diagnostics.error(summary.as_str(), detail),
        }
        for (path, sentence) in presentation.others {
            diagnostics.attribute_error(path, summary.as_str(), sentence);
        }
    }

    fn presentation(&mut self) -> &mut Presentation {
        self.presentation.get_or_insert_default()
    }
}
