//! Encodings other than JSON: the fields of forms, and bodies that are one raw value.

/// The encoding of a form field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// A file of this media type. The attribute is base64-encoded.
    File(&'static str),
    /// A string of this media type.
    Typed(&'static str),
    /// An array, or an object's names and values, in one field, joined by this separator.
    Joined(&'static str),
    /// An object as a field for each member.
    Exploded,
    /// An object or array as fields such as `site[city]`.
    Brackets,
}

/// An object with `explode: true`: `site: {city: Graz}` is sent as `city=Graz`.
pub const fn exploded() -> Part {
    Part::Exploded
}

/// An object with `style: deepObject`: `site: {city: Graz}` is sent as `site[city]=Graz`.
pub const fn bracketed() -> Part {
    Part::Brackets
}

/// An array in one field, for `explode: false` or Swagger 2.0's `collectionFormat`: `joined(",")`
/// sends `tags=a,b`.
pub const fn joined(separator: &'static str) -> Part {
    Part::Joined(separator)
}

/// A file of type `media_type`. The attribute is base64-encoded, or a data URL with the file's type and name. If
/// `media_type` ends in `, */*`, the content may correct it, and the file's name gets an extension.
pub const fn file(media_type: &'static str) -> Part {
    Part::File(media_type)
}

/// A string of type `media_type`.
pub const fn typed(media_type: &'static str) -> Part {
    Part::Typed(media_type)
}

/// An attribute that holds an entire request or response body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Whole {
    /// The attribute has the text of the body.
    Text(&'static str),
    /// The attribute holds the body, base64-encoded.
    Bytes(&'static str),
}

impl Whole {
    /// The attribute.
    pub const fn attribute(&self) -> &'static str {
        match self {
            Whole::Text(name) | Whole::Bytes(name) => name,
        }
    }
}

/// A body that is the text of attribute `name`.
pub const fn text_of(name: &'static str) -> Whole {
    Whole::Text(name)
}

/// A binary body, held base64-encoded in attribute `name`.
pub const fn bytes_of(name: &'static str) -> Whole {
    Whole::Bytes(name)
}
