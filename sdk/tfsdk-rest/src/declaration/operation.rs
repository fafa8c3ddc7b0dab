//! The declaration of an API operation.

use super::{Argument, Gone, IfMatch, Mask, Paging, Part, Signing, Told, Whole};

/// An HTTP method.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Method {
    /// `GET`
    Get,
    /// `POST`
    Post,
    /// `PUT`
    Put,
    /// `PATCH`
    Patch,
    /// `DELETE`
    Delete,
}

/// The content of a request body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Body {
    /// By method: all attributes for `POST` and `PUT`, the changed ones for `PATCH`, none otherwise.
    ByMethod,
    /// All attributes that are set.
    Full,
    /// Only the attributes that change; one that was removed is sent as null.
    Changed,
    /// A JSON Patch of the changes. `wraps` names the property that contains it.
    JsonPatch,
    /// The object as last read from the API, with the changes applied.
    Echo,
    /// Only these attributes, regardless of their [`Sent`](super::Sent) setting.
    Only(&'static [&'static str]),
    /// This JSON template, in which `"{name}"` or `"{outer.name}"` is replaced by an attribute's value. `"{*}"` is the
    /// object of all other attributes, by method; `wraps` then points to it. The object under the key `...` is merged
    /// into the one around it.
    Fixed(&'static str),
    /// No body.
    None,
}

builder! {
    /// An API operation: its method, path, and request and response encoding.
    ///
    /// # Examples
    ///
    /// ```
    /// use tfsdk_rest::declaration::*;
    ///
    /// // Sends `{"fridge": {…}}` and reads the object from `{"data": {…}}`.
    /// static CREATE: Operation = post("/fridges")
    ///     .query(&[("api-version", constant("2"))])
    ///     .wraps("fridge")
    ///     .unwraps("/data");
    /// ```
    #[derive(Clone, Copy, Debug)]
    pub struct Operation {
        /// The method.
        pub method: Method,
        /// The path template, relative to the endpoint, with `{parameters}` named as in the OpenAPI
        /// document.
        pub path: &'static str,
    }
    defaults {
        /// Query parameters.
        pub query: &'static [(&'static str, Argument)] = &[] => query(_),
        /// Request headers.
        pub headers: &'static [(&'static str, Argument)] = &[] => headers(_),
        /// Cookies.
        pub cookies: &'static [(&'static str, Argument)] = &[] => cookies(_),
        /// The request body.
        pub body: Body = Body::ByMethod => body(_),
        /// The property that wraps the object in the request body; empty for none. In a JSON pointer, the segment `0`
        /// is a list with one element.
        pub wraps: &'static str = "" => wraps(_),
        /// JSON pointer to the object or list in the response; empty for the whole body. The step `{name}` is the
        /// member that an attribute's value names, and `*` the only object.
        pub unwraps: &'static str = "" => unwraps(_),
        /// The media type of the request body; empty for `application/json`.
        pub media_type: &'static str = "" => media_type(_),
        /// Whether a JSON Patch is sent as a SCIM `PatchOp` (RFC 7644).
        pub scim: bool = false => scim(),
        /// Whether nested form fields use bracket notation: `address[city]`, `tags[0]`.
        pub brackets: bool = false => brackets(),
        /// The encoding of form fields, by property.
        pub parts: &'static [(&'static str, Part)] = &[] => parts(_),
        /// The attribute that holds the entire request body, if that is not an object.
        pub content: Option<Whole> = None => content(Some(Whole)),
        /// The attribute that holds the entire response body, if that is not JSON.
        pub answers: Option<Whole> = None => answers(Some(Whole)),
        /// Pairs of property and attribute that identify the object in a list response: it is the one element in which
        /// they are equal.
        pub among: &'static [(&'static str, &'static str)] = &[] => among(_),
        /// Set if the response is a map, which is read as a list. Each entry becomes an element with its key in the
        /// property of `among` and its value in this property. If this is empty, the entry's value is the element. If
        /// it is the property of `among`, the response is a list of keys.
        pub entries: Option<&'static str> = None => entries(Some(&'static str)),
        /// Where the create response returns the ID, if not in an attribute's property.
        pub told: Option<&'static Told> = None => told(Some(&'static Told)),
        /// The provider argument with the server's URL; empty for `endpoint`.
        pub server: &'static str = "" => server(_),
        /// Whether no credentials are sent.
        pub anonymous: bool = false => anonymous(),
        /// The pagination of a list, if known.
        pub pages: Option<&'static Paging> = None => pages(Some(&'static Paging)),
        /// The operation's own security requirements; empty for the provider's.
        pub signing: Signing = &[] => signing(_),
        /// Responses that mean the object does not exist; empty for 404 and 410.
        pub gone: &'static [Gone] = &[] => gone(_),
        /// Where the update mask is sent, which lists the changed properties.
        pub mask: Option<Mask> = None => mask(Some(Mask)),
        /// How the object's version is sent, for optimistic locking.
        pub if_match: Option<IfMatch> = None => if_match(Some(IfMatch)),
        /// The header of the idempotency key, by which the API can recognize a retry; empty for none.
        pub idempotency_key: &'static str = "" => idempotency_key(_),
        /// The attributes that the body has, even if they are unchanged or computed.
        pub always: &'static [&'static str] = &[] => always(_),
        /// The attributes that it returns, if it is a [`further_read`](super::further_read).
        pub supplies: &'static [&'static str] = &[],
    }
}

/// `GET path`
pub const fn get(path: &'static str) -> Operation {
    Operation::new(Method::Get, path)
}

/// `POST path`
pub const fn post(path: &'static str) -> Operation {
    Operation::new(Method::Post, path)
}

/// `PUT path`
pub const fn put(path: &'static str) -> Operation {
    Operation::new(Method::Put, path)
}

/// `PATCH path`
pub const fn patch(path: &'static str) -> Operation {
    Operation::new(Method::Patch, path)
}

/// `DELETE path`
pub const fn delete(path: &'static str) -> Operation {
    Operation::new(Method::Delete, path)
}
