//! Which requests take a field, and whether it can be read back to detect drift.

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

/// Whether a body requires the field, and its schema there.
type Declared = Option<(bool, Rc<Schema>)>;

impl Usage {
    pub fn of(api: &Api, field: &Field) -> Self {
        let declared = |one: &Option<Occurrence>| -> Declared {
            one.as_ref()
                .map(|one| (one.required, api.schema(&one.schema)))
        };
        // `readOnly` and `writeOnly` together cancel each other.
        let sent = |one| declared(one).filter(|(_, schema)| !schema.read_only || schema.write_only);
        let (create, update) = (sent(&field.bodies.create), sent(&field.bodies.update));
        let read = declared(&field.bodies.read)
            .filter(|(_, schema)| !schema.write_only || schema.read_only);

        let (required, create) = create.unzip();
        let declared_update = create
            .as_ref()
            .and(update.as_ref())
            .map(|(_, schema)| Rc::clone(schema));
        let fits = |update: &Schema| {
            create
                .as_ref()
                .is_none_or(|create| !compatibility::are_incompatible(api, create, update))
        };
        let update =
            update.and_then(|(required, schema)| (required || fits(&schema)).then_some(schema));
        let request = create.as_ref().or(update.as_ref());
        let (read_back, read) = read_back(api, request, read, declared(&field.bodies.created));
        Self {
            shapes: Shapes {
                create,
                update,
                read,
                created: None,
            },
            required: required == Some(true),
            required_in_update: field.bodies.update.as_ref().is_some_and(|one| one.required),
            read_back,
            declared_update,
        }
    }

    /// Takes the field out of the requests if only its description says that it is read-only.
    pub fn drop_described_read_only(&mut self, name: &str) {
        let is_needed =
            self.required || self.required_in_update || server_fields::is_lock_version(name);
        let is_described = || {
            self.shapes.request().is_some_and(|one| {
                let is_text_or_number = matches!(one.shape, Shape::String | Shape::Integer);
                prose::is_read_only(&one.description)
                    || is_text_or_number && prose::is_server_owned(&one.description)
            })
        };
        if !is_needed && self.read_back.detects_drift() && !name.contains("only") && is_described()
        {
            (self.shapes.create, self.shapes.update) = (None, None);
        }
    }

    /// Whether requests accept it although responses mark it read-only: the server derives it if it is omitted.
    pub fn is_derived(&self) -> bool {
        let is_read_only = |one: &Rc<Schema>| one.read_only && !one.write_only;
        self.shapes.update.is_some() && self.shapes.read.as_ref().is_some_and(is_read_only)
    }

    /// Whether responses never have null, and document the empty string as their default.
    pub fn is_empty_unless_set(&self) -> bool {
        let default = self
            .shapes
            .read
            .as_ref()
            .and_then(|one| one.default.as_ref());
        self.read_back == ReadBack::Always && default.and_then(Tree::as_str) == Some("")
    }

    /// Whether responses have a mask in place of the value.
    pub fn is_masked(&self) -> bool {
        self.shapes.read.as_deref().is_some_and(secrets::is_masked)
    }
}

fn read_back(
    api: &Api,
    request: Option<&Rc<Schema>>,
    read: Declared,
    created: Declared,
) -> (ReadBack, Option<Rc<Schema>>) {
    match (request, read, created) {
        (Some(sent), Some((_, read)), _) if !compatibility::agree(api, sent, &read) => {
            (ReadBack::OtherType, None)
        }
        (_, Some((required, read)), _) => {
            let has_default = !matches!(read.default, None | Some(Tree::Null));
            match (required || has_default) && !read.nullable {
                true => (ReadBack::Always, Some(read)),
                false => (ReadBack::Sometimes, Some(read)),
            }
        }
        (None, None, Some((_, once))) if !once.write_only => (ReadBack::Once, Some(once)),
        _ => (ReadBack::Never, None),
    }
}
