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
    /// Query parameters.
    pub query: &'static [(&'static str, Argument)],
    /// Request headers.
    pub headers: &'static [(&'static str, Argument)],
    /// Cookies.
    pub cookies: &'static [(&'static str, Argument)],
    /// The request body.
    pub body: Body,
    /// The property that wraps the object in the request body; empty for none.
    pub wraps: &'static str,
    /// JSON pointer to the object or list in the response; empty for the whole body.
    pub unwraps: &'static str,
    /// The media type of the request body; empty for `application/json`.
    pub media_type: &'static str,
    /// Whether a JSON Patch is sent as a SCIM `PatchOp`.
    pub scim: bool,
    /// Whether nested form fields use bracket notation.
    pub brackets: bool,
    /// The encoding of form fields, by property.
    pub parts: &'static [(&'static str, Part)],
    /// The attribute that holds the entire request body, if that is not an object.
    pub content: Option<Whole>,
    /// The attribute that holds the entire response body, if that is not JSON.
    pub answers: Option<Whole>,
    /// Pairs of property and attribute that identify the object in a list response.
    pub among: &'static [(&'static str, &'static str)],
    /// Set if the response is a map. See [`Operation::entries`].
    pub entries: Option<&'static str>,
    /// Where the response returns the ID, if not in an attribute's property.
    pub told: Option<&'static Told>,
    /// The provider argument with the server's URL; empty for `endpoint`.
    pub server: &'static str,
    /// Whether no credentials are sent.
    pub anonymous: bool,
    /// The pagination of a list, if known.
    pub pages: Option<&'static Paging>,
    /// The operation's own security requirements; empty for the provider's.
    pub signing: Signing,
    /// Responses that mean the object does not exist; empty for 404 and 410.
    pub gone: &'static [Gone],
    /// Where the update mask is sent.
    pub mask: Option<Mask>,
    /// How the object's version is sent, for optimistic locking.
    pub if_match: Option<IfMatch>,
    /// The name of the idempotency key header; empty for none.
    pub idempotency_key: &'static str,
    /// The attributes that the body has, even if they are unchanged or computed.
    pub always: &'static [&'static str],
    /// The attributes that it returns, if it is a [`further_read`](super::further_read).
    pub supplies: &'static [&'static str],
}

const fn new(method: Method, path: &'static str) -> Operation {
    Operation {
        method,
        path,
        query: &[],
        headers: &[],
        cookies: &[],
        body: Body::ByMethod,
        wraps: "",
        unwraps: "",
        media_type: "",
        scim: false,
        brackets: false,
        parts: &[],
        content: None,
        answers: None,
        among: &[],
        entries: None,
        told: None,
        server: "",
        anonymous: false,
        pages: None,
        signing: &[],
        gone: &[],
        mask: None,
        if_match: None,
        idempotency_key: "",
        always: &[],
        supplies: &[],
    }
}

/// `GET path`
pub const fn get(path: &'static str) -> Operation {
    new(Method::Get, path)
}

/// `POST path`
pub const fn post(path: &'static str) -> Operation {
    new(Method::Post, path)
}

/// `PUT path`
pub const fn put(path: &'static str) -> Operation {
    new(Method::Put, path)
}

/// `PATCH path`
pub const fn patch(path: &'static str) -> Operation {
    new(Method::Patch, path)
}

/// `DELETE path`
pub const fn delete(path: &'static str) -> Operation {
    new(Method::Delete, path)
}

impl Operation {
    /// Query parameters.
    pub const fn query(mut self, query: &'static [(&'static str, Argument)]) -> Self {
        self.query = query;
        self
    }

    /// Request headers.
    pub const fn headers(mut self, headers: &'static [(&'static str, Argument)]) -> Self {
        self.headers = headers;
        self
    }

    /// Cookies.
    pub const fn cookies(mut self, cookies: &'static [(&'static str, Argument)]) -> Self {
        self.cookies = cookies;
        self
    }

    /// Overrides the method's default body.
    pub const fn body(mut self, body: Body) -> Self {
        self.body = body;
        self
    }

    /// Wraps the object in this property of the request body. In a JSON pointer, the segment `0` is
    /// a list with one element.
    pub const fn wraps(mut self, property: &'static str) -> Self {
        self.wraps = property;
        self
    }

    /// Reads the object from this JSON pointer in the response. The step `{name}` is the member that an attribute's
    /// value names, and `*` the only object.
    pub const fn unwraps(mut self, pointer: &'static str) -> Self {
        self.unwraps = pointer;
        self
    }

    /// The media type of the request body.
    pub const fn media_type(mut self, media_type: &'static str) -> Self {
        self.media_type = media_type;
        self
    }

    /// Sends the JSON Patch as a SCIM `PatchOp` (RFC 7644).
    pub const fn scim(mut self) -> Self {
        self.scim = true;
        self
    }

    /// Uses bracket notation for nested form fields: `address[city]`, `tags[0]`.
    pub const fn brackets(mut self) -> Self {
        self.brackets = true;
        self
    }

    /// The encoding of form fields, by property.
    pub const fn parts(mut self, parts: &'static [(&'static str, Part)]) -> Self {
        self.parts = parts;
        self
    }

    /// Sends one attribute as the entire request body.
    pub const fn content(mut self, whole: Whole) -> Self {
        self.content = Some(whole);
        self
    }

    /// Reads the entire response body into one attribute.
    pub const fn answers(mut self, whole: Whole) -> Self {
        self.answers = Some(whole);
        self
    }

    /// Selects the object from a list response: the one element whose properties equal the paired
    /// attributes.
    pub const fn among(mut self, same: &'static [(&'static str, &'static str)]) -> Self {
        self.among = same;
        self
    }

    /// Reads a map response as a list. Each entry becomes an element with its key in the property
    /// of `among` and its value in the property `value`. If `value` is empty, the entry's value is
    /// the element. If it is the property of `among`, the response is a list of keys.
    pub const fn entries(mut self, value: &'static str) -> Self {
        self.entries = Some(value);
        self
    }

    /// Sets where the create response returns the ID.
    pub const fn told(mut self, told: &'static Told) -> Self {
        self.told = Some(told);
        self
    }

    /// Sends the request to the URL in the provider argument `attribute`.
    pub const fn server(mut self, attribute: &'static str) -> Self {
        self.server = attribute;
        self
    }

    /// No credentials are sent.
    pub const fn anonymous(mut self) -> Self {
        self.anonymous = true;
        self
    }

    /// Sets the pagination of a list.
    pub const fn pages(mut self, paging: &'static Paging) -> Self {
        self.pages = Some(paging);
        self
    }

    /// Overrides the provider's security requirements.
    pub const fn signing(mut self, signing: Signing) -> Self {
        self.signing = signing;
        self
    }

    /// Treats only these responses as "not found".
    pub const fn gone(mut self, answers: &'static [Gone]) -> Self {
        self.gone = answers;
        self
    }

    /// Sends an update mask that lists the changed properties.
    pub const fn mask(mut self, mask: Mask) -> Self {
        self.mask = Some(mask);
        self
    }

    /// Sends the object's version, for optimistic locking.
    pub const fn if_match(mut self, version: IfMatch) -> Self {
        self.if_match = Some(version);
        self
    }

    /// Sends an idempotency key in this header, so that the API can recognize a retry.
    pub const fn idempotency_key(mut self, header: &'static str) -> Self {
        self.idempotency_key = header;
        self
    }

    /// The body has these attributes, even if they are unchanged or computed.
    pub const fn always(mut self, attributes: &'static [&'static str]) -> Self {
        self.always = attributes;
        self
    }
}
