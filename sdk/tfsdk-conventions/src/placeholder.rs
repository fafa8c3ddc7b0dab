//! Placeholders for attributes in requests and property paths.

/// In a body template, the object of all arguments that the template does not name.
pub const OTHERS: &str = "{*}";

/// In a body template, the key whose object is merged into the object that has it.
pub const SPREAD: &str = "...";

/// The dotted path in a placeholder such as `{spec.name}`. After an attribute's name, a step may also be an index, a
/// key of a map, or `*` for each element.
pub fn address(text: &str) -> Option<&str> {
    let inner = text.strip_prefix('{')?.strip_suffix('}')?;
    let mut steps = inner.split('.');
    let name = steps.next()?;
    let is_name = name.starts_with(|first: char| first.is_ascii_lowercase() || first == '_')
        && (name.bytes()).all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_'));
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-');
    let is_step = |step: &str| step == "*" || !step.is_empty() && step.bytes().all(is_plain);
    (is_name && steps.all(is_step)).then_some(inner)
}

/// The addresses of all placeholders in the JSON text of a body template, as keys or as values.
pub fn in_template(template: &str) -> impl Iterator<Item = &str> {
    template.split('"').filter_map(address)
}

/// The addresses of the segments of a JSON pointer that are placeholders.
pub fn in_pointer(pointer: &str) -> impl Iterator<Item = &str> {
    let steps = pointer
        .strip_prefix('/')
        .filter(|steps| steps.contains('{'));
    steps
        .into_iter()
        .flat_map(|steps| steps.split('/'))
        .filter_map(address)
}

/// Whether a body template has [`OTHERS`].
pub fn has_others(template: &str) -> bool {
    template.contains("\"{*}\"")
}

/// One side of an attribute's change, as in `{name.old-value}`. Its step has a hyphen, which no attribute's name has.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    Old,
    New,
}

impl Side {
    const fn suffix(self) -> &'static str {
        match self {
            Self::Old => ".old-value",
            Self::New => ".new-value",
        }
    }

    /// The address of this side of `attribute`.
    pub fn address(self, attribute: &str) -> String {
        format!("{attribute}{}", self.suffix())
    }

    /// The attribute, if `address` is this side of one.
    pub fn of(self, address: &str) -> Option<&str> {
        address.strip_suffix(self.suffix())
    }

    /// The attribute and the side of such an address.
    pub fn parse(address: &str) -> Option<(&str, Self)> {
        let mut sides = [Self::Old, Self::New].into_iter();
        sides.find_map(|side| Some((side.of(address)?, side)))
    }

    /// `address` without its side, if it has one.
    pub fn strip(address: &str) -> &str {
        Self::parse(address).map_or(address, |(attribute, _)| attribute)
    }
}

/// What a request does to one object of a list. Its step in an address has a hyphen, which no attribute's name has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ElementEdit {
    /// Adds it.
    Add,
    /// Updates it, and sends the members that change.
    Patch,
    /// Updates it, and sends all members.
    Put,
    /// Removes it.
    Remove,
}

impl ElementEdit {
    /// The step after the name of the list.
    pub const fn step(self) -> &'static str {
        match self {
            Self::Add => "to-add",
            Self::Patch => "to-patch",
            Self::Put => "to-put",
            Self::Remove => "to-remove",
        }
    }

    /// The address of the object in `list`, or of its `member` unless that is empty: `pools.to-add.name`.
    pub fn address(self, list: &str, member: &str) -> String {
        match member {
            "" => format!("{list}.{}", self.step()),
            member => format!("{list}.{}.{member}", self.step()),
        }
    }

    /// The list, the edit and the member of such an address.
    pub fn parse(address: &str) -> Option<(&str, Self, &str)> {
        let (list, rest) = address.split_once('.')?;
        let (step, member) = rest.split_once('.').unwrap_or((rest, ""));
        let mut all = [Self::Add, Self::Patch, Self::Put, Self::Remove].into_iter();
        Some((list, all.find(|edit| edit.step() == step)?, member))
    }
}
