//! Values that are known when the provider is compiled.

/// A value in a declaration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Literal {
    /// A string.
    Text(&'static str),
    /// A decimal number, written as a string to stay exact.
    Number(&'static str),
    /// A boolean.
    Boolean(bool),
    /// A list, set, map or object as JSON text.
    Json(&'static str),
}

/// A string literal.
pub const fn text(text: &'static str) -> Literal {
    Literal::Text(text)
}

/// A decimal number, written as a string to stay exact.
pub const fn number_value(digits: &'static str) -> Literal {
    Literal::Number(digits)
}

/// A boolean literal.
pub const fn boolean_value(value: bool) -> Literal {
    Literal::Boolean(value)
}

/// A list, set, map or object as JSON text.
pub const fn json_value(json: &'static str) -> Literal {
    Literal::Json(json)
}
