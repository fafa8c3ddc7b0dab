//! Where an attribute is in its type, for pages and examples.

#[derive(Clone, Copy)]
pub struct Site<'a> {
    /// The dotted address of its object; empty for the type itself.
    pub object: &'a str,
    pub name: &'a str,
    pub has_sibling: &'a dyn Fn(&str) -> bool,
}

impl Site<'_> {
    pub fn address(&self) -> String {
        match self.object {
            "" => self.name.to_owned(),
            object => format!("{object}.{}", self.name),
        }
    }
}
