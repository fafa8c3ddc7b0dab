//! Derives which requests take a field, and whether it can be read back to detect drift. Presence and sensitivity follow
//! from that.
//!
//! | Requests | Read response | Create response | [`ReadBack`] |
//! | --- | --- | --- | --- |
//! | `name` | `name`, required | | `Always` |
//! | `name` | `name`, nullable | | `Sometimes` |
//! | `owner`, a string | `owner`, an object | | `OtherType` |
//! | | | `token` | `Once` |
//! | `password` | `password`, `writeOnly` | | `Never` |
//!
//! `Shapes` holds the field's schema in each body.

use super::per_body::Shapes;
use super::{Field, Occurrence, compatibility, secrets};
use crate::infer::{prose, server_fields};
use crate::openapi::{Api, Schema, Shape};
use crate::source::Tree;
use std::rc::Rc;

/// What responses return of a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadBack {
    /// Every read has it, and not as null.
    Always,
    /// A read may omit it or return null.
    Sometimes,
    /// Reads have a type that cannot be converted to that of the requests.
    OtherType,
    /// Only the create response has it.
    Once,
    Never,
}

impl ReadBack {
    /// For a value that is not a property, such as a variant.
    pub fn if_read(is_read: bool) -> Self {
        if is_read {
            Self::Sometimes
        } else {
            Self::Never
        }
    }

    /// Whether a refresh sees the value.
    pub fn detects_drift(self) -> bool {
        matches!(self, Self::Always | Self::Sometimes)
    }
}

/// A field after `readOnly`, `writeOnly` and conflicting types are taken into account.
#[derive(Debug)]
pub struct Usage {
    /// The schemas that count. With [`ReadBack::Once`], `read` is that of the create response.
    pub shapes: Shapes,
    /// Whether the create request requires it.
    pub required: bool,
    pub required_in_update: bool,
    pub read_back: ReadBack,
    /// The update's schema if both requests have the field, even where it does not count.
    pub declared_update: Option<Rc<Schema>>,
}

/// The field in one body.
struct Declared {
    required: bool,
    schema: Rc<Schema>,
}

/// A schema with both `readOnly` and `writeOnly` contradicts itself, and counts as having neither.
pub fn can_be_sent(schema: &Schema) -> bool {
    !schema.read_only || schema.write_only
}

pub fn can_be_read(schema: &Schema) -> bool {
    !schema.write_only || schema.read_only
}

impl Usage {
    pub fn of(api: &Api, field: &Field) -> Self {
        let declared = |body: &Option<Occurrence>| {
            body.as_ref().map(|body| Declared {
                required: body.required,
                schema: api.schema(&body.schema),
            })
        };
        let bodies = &field.bodies;
        let create = declared(&bodies.create).filter(|create| can_be_sent(&create.schema));
        let mut update = declared(&bodies.update).filter(|update| can_be_sent(&update.schema));
        let read = declared(&bodies.read).filter(|read| can_be_read(&read.schema));

        let mut declared_update = None;
        if let (Some(create), Some(in_update)) = (&create, &update) {
            declared_update = Some(Rc::clone(&in_update.schema));
            // The attribute has the create's type, so an update that takes another one omits it if it may.
            if !in_update.required
                && compatibility::are_incompatible(api, &create.schema, &in_update.schema)
            {
                update = None;
            }
        }
        let request = create
            .as_ref()
            .or(update.as_ref())
            .map(|request| &request.schema);
        let (read_back, read) = read_back(api, request, read, declared(&bodies.created));
        Self {
            required: create.as_ref().is_some_and(|create| create.required),
            required_in_update: bodies.update.as_ref().is_some_and(|update| update.required),
            shapes: Shapes {
                create: create.map(|create| create.schema),
                update: update.map(|update| update.schema),
                read,
                created: None,
            },
            read_back,
            declared_update,
        }
    }

    /// Takes the field out of the requests if only its description says that it is read-only.
    pub fn drop_described_read_only(&mut self, name: &str) {
        // Requests must keep a required value, and a version for optimistic locking. A value that is not read back
        // could not become a computed attribute.
        let is_needed =
            self.required || self.required_in_update || server_fields::is_lock_version(name);
        if is_needed || !self.read_back.detects_drift() {
            return;
        }
        // The description of a flag such as `read_only` is about what the flag does.
        if name.contains("only") {
            return;
        }
        if let Some(request) = self.shapes.request()
            && is_described_as_read_only(request)
        {
            (self.shapes.create, self.shapes.update) = (None, None);
        }
    }

    /// Whether requests accept it although responses mark it read-only: the server derives it if it is omitted.
    pub fn is_derived(&self) -> bool {
        let is_read_only = |schema: &Rc<Schema>| !can_be_sent(schema);
        self.shapes.update.is_some() && self.shapes.read.as_ref().is_some_and(is_read_only)
    }

    /// Whether responses never have null, and document the empty string as their default.
    pub fn is_empty_unless_set(&self) -> bool {
        let default = self
            .shapes
            .read
            .as_ref()
            .and_then(|schema| schema.default.as_ref());
        self.read_back == ReadBack::Always && default.and_then(Tree::as_str) == Some("")
    }

    /// Whether responses have a mask in place of the value.
    pub fn is_masked(&self) -> bool {
        self.shapes.read.as_deref().is_some_and(secrets::is_masked)
    }
}

fn is_described_as_read_only(schema: &Schema) -> bool {
    let is_text_or_number = matches!(schema.shape, Shape::String | Shape::Integer);
    prose::is_read_only(&schema.description)
        || (is_text_or_number && prose::is_server_owned(&schema.description))
}

/// What responses return, and with which schema.
fn read_back(
    api: &Api,
    request: Option<&Rc<Schema>>,
    read: Option<Declared>,
    created: Option<Declared>,
) -> (ReadBack, Option<Rc<Schema>>) {
    let Some(Declared { required, schema }) = read else {
        return match created {
            // The server generates the value, such as a token, and returns it only once.
            Some(created) if request.is_none() && !created.schema.write_only => {
                (ReadBack::Once, Some(created.schema))
            }
            _ => (ReadBack::Never, None),
        };
    };
    if request.is_some_and(|sent| !compatibility::agree(api, sent, &schema)) {
        return (ReadBack::OtherType, None);
    }
    let has_default = !matches!(schema.default, None | Some(Tree::Null));
    let is_always_set = (required || has_default) && !schema.nullable;
    let read_back = if is_always_set {
        ReadBack::Always
    } else {
        ReadBack::Sometimes
    };
    (read_back, Some(schema))
}
