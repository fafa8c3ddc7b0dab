//! Lists and renames the attributes that an operation refers to in its path, parameters and body template.

use super::{Argument, Body, Method, Operation, Told, Whole};
use tfsdk_conventions::placeholder::{self, ElementEdit, Side};

impl Operation {
    pub fn template(&self) -> Option<&str> {
        match &self.body {
            Body::Fixed(text) => Some(text),
            _ => None,
        }
    }

    /// The attributes used in the path, query, headers, cookies and an explicit body.
    pub fn inputs(&self) -> impl Iterator<Item = &str> {
        self.placeholders().map(Side::strip)
    }

    /// The addresses in the path, query, headers and cookies.
    pub fn parameters(&self) -> impl Iterator<Item = &str> {
        let arguments = self.arguments().filter_map(Argument::attribute);
        self.path_parameters
            .values()
            .chain(arguments)
            .map(String::as_str)
    }

    /// Like [`Self::inputs`], with the step for an old or a new value.
    pub fn placeholders(&self) -> impl Iterator<Item = &str> {
        let listed = match &self.body {
            Body::Only(names) => &names[..],
            _ => &[],
        };
        let named = self.parameters().chain(listed.iter().map(String::as_str));
        let in_body = self
            .template()
            .into_iter()
            .flat_map(placeholder::in_template);
        named.chain(in_body)
    }

    /// Whether its body has all the attributes that may be sent, or all those that change.
    pub fn sends_object(&self) -> bool {
        match &self.body {
            Body::ByMethod => !matches!(self.method, Method::Get | Method::Delete),
            Body::Fixed(text) => placeholder::has_others(text),
            Body::Only(_) | Body::None => false,
            Body::Full | Body::Changed | Body::JsonPatch | Body::Echo => true,
        }
    }

    /// Whether that body has the unchanged attributes too.
    pub fn sends_full_object(&self) -> bool {
        match self.body {
            Body::Full => true,
            Body::ByMethod | Body::Fixed(_) => self.sends_object() && self.method != Method::Patch,
            _ => false,
        }
    }

    /// Replaces each dotted attribute path in the operation by `renamed`.
    pub fn rename_attributes(&mut self, renamed: &dyn Fn(&str) -> String) {
        let renamed = |address: &str| match ElementEdit::parse(address) {
            Some((list, edit, "")) => edit.address(&renamed(list), ""),
            Some((list, edit, member)) => {
                let address = renamed(&format!("{list}.{member}"));
                let (list, member) = address.split_once('.').unwrap_or((&address, ""));
                edit.address(list, member)
            }
            None => renamed(address),
        };
        let rename = |name: &mut String| *name = renamed(name);
        self.path_parameters.values_mut().for_each(rename);
        self.among.values_mut().for_each(rename);
        self.always.iter_mut().for_each(rename);
        self.arguments_mut()
            .filter_map(Argument::attribute_mut)
            .for_each(rename);
        let whole = [&mut self.content, &mut self.answers].into_iter().flatten();
        whole.map(Whole::attribute_mut).for_each(rename);
        let between = |text: &str, separator: &str| {
            let parts = text.split(separator).map(|part| {
                placeholder::address(part)
                    .map_or(part.to_owned(), |one| format!("{{{}}}", renamed(one)))
            });
            Vec::from_iter(parts).join(separator)
        };
        match &mut self.body {
            Body::Only(names) => names.iter_mut().for_each(rename),
            Body::Fixed(text) => *text = between(text, "\""),
            _ => {}
        }
        let told = match &mut self.told {
            Some(Told::Answer(pointer)) => Some(pointer),
            _ => None,
        };
        for pointer in [&mut self.wraps, &mut self.unwraps].into_iter().chain(told) {
            *pointer = between(pointer, "/");
        }
    }
}
