//! Prints the parts of the page of `gen report`. Its views hold [`Html`], so that no text can become markup.

use super::templates::Templates;
use crate::diagnostic::harmless;
use crate::files::Problem;
use handlebars::html_escape;
use serde::Serialize;

pub const STYLE: &str = include_str!("../../templates/report/page.css");
pub const SCRIPT: &str = include_str!("../../templates/report/page.js");

macro_rules! template {
    ($name:literal) => {
        (
            $name,
            include_str!(concat!("../../templates/report/", $name, ".html.hbs")),
        )
    };
}
const TEMPLATES: [(&str, &str); 5] = [
    template!("page"),
    template!("summary"),
    template!("sheet"),
    template!("references"),
    template!("coverage"),
];

/// Escaped text, or the output of a template.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Html(String);

impl Html {
    /// For an element, or for an attribute in quotes.
    pub fn text(text: &str) -> Self {
        // With escaped URLs, a search for `://` shows that the page loads nothing.
        Self(html_escape(&harmless(text)).replace("://", "&#x3A;//"))
    }

    /// For an element. What stands between backticks becomes code.
    pub fn prose(text: &str) -> Self {
        let mut html = String::new();
        let mut rest = text;
        while let Some((before, opened)) = rest.split_once('`')
            && let Some((code, after)) = opened.split_once('`')
        {
            html += &format!(
                "{}<code>{}</code>",
                Self::text(before).0,
                Self::text(code).0
            );
            rest = after;
        }
        Self(html + &Self::text(rest).0)
    }

    /// A link to the element of this page that has the `id`.
    pub fn link(id: &str, text: &str) -> Self {
        let (id, text) = (Self::text(id).0, Self::text(text).0);
        Self(format!("<a href=\"#{id}\">{text}</a>"))
    }

    pub fn into_string(self) -> String {
        self.0
    }
}

/// The data of one template.
pub trait View: Serialize {
    /// The name of its file in `templates/report/`, without `.html.hbs`.
    const TEMPLATE: &'static str;
}

#[derive(Debug)]
pub struct Printer(Templates);

impl Printer {
    /// # Errors
    /// Only a bug in `gen`.
    pub fn new() -> Result<Self, Problem> {
        Templates::compile(&TEMPLATES).map(Self)
    }

    /// # Errors
    /// A template that does not fit its view.
    pub fn print<V: View>(&self, view: &V) -> Result<Html, Problem> {
        self.0.fill(V::TEMPLATE, view).map(Html)
    }
}

#[cfg(test)]
mod tests {
    use super::Html;
    use proptest::prelude::*;

    #[test]
    fn only_a_pair_of_backticks_makes_code() {
        assert_eq!(
            Html::prose("`a<b` or `c").into_string(),
            "<code>a&lt;b</code> or &#x60;c"
        );
    }

    proptest! {
        #[test]
        fn prose_has_no_other_markup_than_code(text in "[<>\"'`&a/\u{1b}\u{202e}]{0,30}") {
            let html = Html::prose(&text).into_string();
            prop_assert_eq!(html.matches("<code>").count(), html.matches("</code>").count());
            let rest = html.replace("<code>", "").replace("</code>", "");
            let has_markup = rest.contains(['<', '>', '"', '\'', '\u{1b}', '\u{202e}']);
            prop_assert!(!has_markup, "{}", html);
        }
    }
}
