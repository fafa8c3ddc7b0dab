//! The values of query parameters, headers and cookies, and their serialization styles.

/// The value of a query parameter, header or cookie.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Argument {
    /// The value of an attribute, omitted if null. Each element or object property becomes a
    /// separate parameter.
    Attribute(&'static str),
    /// The value of an attribute, serialized in the given style.
    Styled(&'static str, Style),
    /// A constant string.
    Constant(&'static str),
}

impl Argument {
    /// The attribute that supplies the value; `None` for a constant.
    pub const fn source(&self) -> Option<&'static str> {
        match self {
            Argument::Attribute(name) | Argument::Styled(name, _) => Some(name),
            Argument::Constant(_) => None,
        }
    }
}

/// The serialization style of a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// Comma-separated: `tags=a,b`, or `size=width,3,height,4` for an object.
    Commas,
    /// Space-separated: `tags=a%20b`.
    Spaces,
    /// Pipe-separated: `tags=a|b`.
    Pipes,
    /// Tab-separated.
    Tabs,
    /// OpenAPI's `deepObject`: `filter[city]=Graz`.
    Members,
    /// JSON text.
    Json,
    /// Reserved characters stay unencoded unless they would end the value: `path=/a/b`.
    Reserved,
    /// OpenAPI's `cookie`, without percent-encoding: `rows=a/1; rows=b`.
    Cookie,
    /// The same, comma-separated: `rows=a/1,b`.
    CookieCommas,
}

/// The value of attribute `name`.
pub const fn attribute(name: &'static str) -> Argument {
    Argument::Attribute(name)
}

/// The value of attribute `name`, serialized in `style`.
pub const fn styled(name: &'static str, style: Style) -> Argument {
    Argument::Styled(name, style)
}

/// Always `text`.
pub const fn constant(text: &'static str) -> Argument {
    Argument::Constant(text)
}
