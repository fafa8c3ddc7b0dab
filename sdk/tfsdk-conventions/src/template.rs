//! A view of a text with parameters in braces: a path such as `/zones/{zone}/records/{id}`, a server's URL, an import ID
//! or a lock key.

/// A template. A brace without its partner is literal text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Template<'a>(&'a str);

impl<'a> Template<'a> {
    pub const fn new(text: &'a str) -> Self {
        Self(text)
    }

    /// The text before the first parameter, that parameter, and the text after it.
    pub fn split_first(self) -> Option<(&'a str, &'a str, &'a str)> {
        let (before, rest) = self.0.split_once('{')?;
        let (parameter, after) = rest.split_once('}')?;
        Some((before, parameter, after))
    }

    /// The text before the last parameter, that parameter, and the text after it.
    pub fn split_last(self) -> Option<(&'a str, &'a str, &'a str)> {
        let parameter = self.parameters().last()?;
        let after = self.literals().last()?;
        let start = self.0.len() - after.len() - parameter.len() - "{}".len();
        Some((&self.0[..start], parameter, after))
    }

    /// Each literal, which may be empty, with the parameter after it. Only the last has none.
    pub fn parts(self) -> impl Iterator<Item = (&'a str, Option<&'a str>)> + Clone {
        let mut rest = Some(self.0);
        std::iter::from_fn(move || {
            let text = rest.take()?;
            let Some((literal, parameter, after)) = Self(text).split_first() else {
                return Some((text, None));
            };
            rest = Some(after);
            Some((literal, Some(parameter)))
        })
    }

    /// The texts in braces as they are written, so with the `+` of `{path+}`.
    pub fn parameters(self) -> impl Iterator<Item = &'a str> + Clone {
        self.parts().filter_map(|(_, parameter)| parameter)
    }

    /// The texts around the parameters.
    pub fn literals(self) -> impl Iterator<Item = &'a str> + Clone {
        self.parts().map(|(literal, _)| literal)
    }

    /// The text before the first parameter, or all of it.
    pub fn prefix(self) -> &'a str {
        self.split_first().map_or(self.0, |(before, ..)| before)
    }

    pub fn has_parameters(self) -> bool {
        self.split_first().is_some()
    }

    /// Whether only slashes follow the last parameter, as in the path of one object.
    pub fn ends_in_parameter(self) -> bool {
        self.0.trim_end_matches('/').ends_with('}') && self.has_parameters()
    }

    /// The parameter, if the template has nothing else.
    pub fn as_parameter(self) -> Option<&'a str> {
        match self.split_first()? {
            ("", parameter, "") => Some(parameter),
            _ => None,
        }
    }

    /// Whether all braces are in pairs, with a name in each.
    pub fn is_well_formed(self) -> bool {
        let is_plain = |text: &str| !text.contains(['{', '}']);
        let is_name = |text: &str| !text.is_empty() && is_plain(text);
        self.literals().all(is_plain) && self.parameters().all(is_name)
    }

    /// Replaces each parameter, with its braces, by its `value`.
    pub fn fill<S: AsRef<str>>(self, mut value: impl FnMut(&'a str) -> S) -> String {
        let filled = self.try_fill(|parameter| Some(value(parameter)));
        filled.unwrap_or_default()
    }

    /// Like [`Self::fill`]; `None` if a parameter has no value.
    pub fn try_fill<S: AsRef<str>>(
        self,
        mut value: impl FnMut(&'a str) -> Option<S>,
    ) -> Option<String> {
        let mut filled = String::with_capacity(self.0.len());
        for (literal, parameter) in self.parts() {
            filled.push_str(literal);
            if let Some(parameter) = parameter {
                filled.push_str(value(parameter)?.as_ref());
            }
        }
        Some(filled)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::all_texts;

    #[test]
    fn a_path_has_parameters_between_literals() {
        let path = Template::new("/a/{x}/b/{y+}/");
        assert_eq!(Vec::from_iter(path.parameters()), ["x", "y+"]);
        assert_eq!(Vec::from_iter(path.literals()), ["/a/", "/b/", "/"]);
        assert_eq!(path.split_last(), Some(("/a/{x}/b/", "y+", "/")));
        assert_eq!((path.prefix(), path.as_parameter()), ("/a/", None));
        assert!(path.ends_in_parameter() && path.is_well_formed());
        assert!(!Template::new("/a/{x}:stop").ends_in_parameter());
        assert_eq!(Template::new("{x}").as_parameter(), Some("x"));
        assert_eq!(path.try_fill(|name| (name == "x").then_some("1")), None);
    }

    #[test]
    fn stray_and_empty_braces_are_malformed() {
        for text in ["{", "}", "{}", "{a{b}", "{a}}", "{a}{"] {
            assert!(!Template::new(text).is_well_formed(), "{text}");
        }
    }

    #[test]
    fn the_parts_of_every_short_text_give_it_back() {
        for text in all_texts("{}/é", 7) {
            let template = Template::new(&text);
            assert_eq!(template.fill(|name| format!("{{{name}}}")), text);
            if let Some((before, name, after)) = template.split_last() {
                assert_eq!(format!("{before}{{{name}}}{after}"), text);
            }
        }
    }
}
