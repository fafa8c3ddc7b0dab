//! Checks of configured values, as the API's document states them.

use super::Form;

/// A constraint on a configured value. Bounds are inclusive unless noted, and numbers are written
/// as strings to stay exact.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Validator {
    /// The minimum length in characters.
    LengthAtLeast(u64),
    /// The maximum length in characters.
    LengthAtMost(u64),
    /// Matches an unanchored ECMA-262 pattern, as in JSON Schema.
    Pattern(&'static str),
    /// One of these strings or numbers.
    OneOf(&'static [&'static str]),
    /// Not smaller than this.
    AtLeast(&'static str),
    /// Not greater than this.
    AtMost(&'static str),
    /// A multiple of this.
    MultipleOf(&'static str),
    /// The minimum number of elements.
    SizeAtLeast(u64),
    /// The maximum number of elements.
    SizeAtMost(u64),
    /// No duplicate elements.
    Unique,
    /// Allowed only if the named sibling attribute has one of these values.
    OnlyWith(&'static str, &'static [&'static str]),
    /// Required if the named sibling attribute has one of these values.
    NeededWith(&'static str, &'static [&'static str]),
    /// Greater than this, and not equal to it.
    GreaterThan(&'static str),
    /// Smaller than this, and not equal to it.
    LessThan(&'static str),
    /// Valid in this format.
    Form(Form),
    /// The keys of a map pass this check.
    Keys(&'static Validator),
    /// Requires all of these sibling attributes.
    Requires(&'static [&'static str]),
    /// Conflicts with each of these sibling attributes.
    ConflictsWith(&'static [&'static str]),
    /// At least one of this attribute and these siblings must be set.
    AtLeastOneOf(&'static [&'static str]),
    /// Exactly one of this attribute and these siblings must be set.
    ExactlyOneOf(&'static [&'static str]),
    /// A deprecated name of the sibling with this property. A configuration may have both.
    AliasOf(&'static str),
}

/// At least `characters` characters.
pub const fn length_at_least(characters: u64) -> Validator {
    Validator::LengthAtLeast(characters)
}

/// At most `characters` characters.
pub const fn length_at_most(characters: u64) -> Validator {
    Validator::LengthAtMost(characters)
}

/// Matches `pattern` (ECMA-262) somewhere.
pub const fn pattern(pattern: &'static str) -> Validator {
    Validator::Pattern(pattern)
}

/// One of `values`.
pub const fn one_of(values: &'static [&'static str]) -> Validator {
    Validator::OneOf(values)
}

/// Not smaller than `bound`.
pub const fn at_least(bound: &'static str) -> Validator {
    Validator::AtLeast(bound)
}

/// Not greater than `bound`.
pub const fn at_most(bound: &'static str) -> Validator {
    Validator::AtMost(bound)
}

/// A multiple of `divisor`.
pub const fn multiple_of(divisor: &'static str) -> Validator {
    Validator::MultipleOf(divisor)
}

/// At least `elements` elements.
pub const fn size_at_least(elements: u64) -> Validator {
    Validator::SizeAtLeast(elements)
}

/// At most `elements` elements.
pub const fn size_at_most(elements: u64) -> Validator {
    Validator::SizeAtMost(elements)
}

/// No duplicate elements.
pub const fn unique() -> Validator {
    Validator::Unique
}

/// Allowed only if the sibling attribute `name` has one of `values`.
pub const fn only_with(name: &'static str, values: &'static [&'static str]) -> Validator {
    Validator::OnlyWith(name, values)
}

/// Required if the sibling attribute `name` has one of `values`.
pub const fn needed_with(name: &'static str, values: &'static [&'static str]) -> Validator {
    Validator::NeededWith(name, values)
}

/// Greater than `bound`.
pub const fn greater_than(bound: &'static str) -> Validator {
    Validator::GreaterThan(bound)
}

/// Smaller than `bound`.
pub const fn less_than(bound: &'static str) -> Validator {
    Validator::LessThan(bound)
}

/// Valid in the format `form`.
pub const fn form(form: Form) -> Validator {
    Validator::Form(form)
}

/// Keys that pass `check`.
pub const fn keys(check: &'static Validator) -> Validator {
    Validator::Keys(check)
}

/// Only together with all `others`.
pub const fn requires(others: &'static [&'static str]) -> Validator {
    Validator::Requires(others)
}

/// Not together with any of `others`.
pub const fn conflicts_with(others: &'static [&'static str]) -> Validator {
    Validator::ConflictsWith(others)
}

/// At least one of it and `others`.
pub const fn at_least_one_of(others: &'static [&'static str]) -> Validator {
    Validator::AtLeastOneOf(others)
}

/// A deprecated name of the sibling with `property`.
pub const fn alias_of(property: &'static str) -> Validator {
    Validator::AliasOf(property)
}

/// Exactly one of it and `others`.
pub const fn exactly_one_of(others: &'static [&'static str]) -> Validator {
    Validator::ExactlyOneOf(others)
}

impl super::Attribute {
    /// Whether a request may not have it together with its sibling `other`.
    pub(crate) fn excludes(&self, other: &Self) -> bool {
        let names = |one: &Self, name| {
            one.validators.iter().any(|rule| matches!(rule, Validator::ConflictsWith(all) | Validator::ExactlyOneOf(all) if all.contains(&name)))
        };
        names(self, other.name) || names(other, self.name)
    }

    pub(crate) fn has_exclusions(&self) -> bool {
        !self.is_form()
            && self.validators.iter().any(|rule| {
                matches!(
                    rule,
                    Validator::ConflictsWith(_) | Validator::ExactlyOneOf(_)
                )
            })
    }
}
