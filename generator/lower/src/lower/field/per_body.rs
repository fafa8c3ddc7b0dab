//! [`PerBody`] holds one value, usually a schema, for each request and response body of a resource.
//!
//! ```text
//! POST /teams           request: `create`    response: `created`
//! PATCH /teams/{id}     request: `update`
//! GET /teams/{id}                            response: `read`
//! ```

use crate::openapi::Schema;
use std::rc::Rc;

/// One `T` for each body that has it.
#[derive(Clone, Debug, PartialEq)]
pub struct PerBody<T> {
    /// The create request.
    pub create: Option<T>,
    /// The update request.
    pub update: Option<T>,
    /// The read response.
    pub read: Option<T>,
    /// The create response, which may have values that are never returned again.
    pub created: Option<T>,
}

/// The schemas of one value. They are never assumed to be the same: in most APIs they differ.
pub type Shapes = PerBody<Rc<Schema>>;

impl Shapes {
    /// Whether each request lists exactly the properties of the response, as in a document without references.
    pub fn is_mirrored(&self) -> bool {
        fn names(object: &Schema) -> impl Iterator<Item = &String> {
            object.properties().iter().map(|property| &property.name)
        }
        let Some(read) = &self.read else { return false };
        self.requests()
            .all(|request| names(request).eq(names(read)))
    }
}

impl<T> Default for PerBody<T> {
    fn default() -> Self {
        Self {
            create: None,
            update: None,
            read: None,
            created: None,
        }
    }
}

impl<T> PerBody<T> {
    /// A value that only the read response has.
    pub fn read_only(read: T) -> Self {
        Self {
            read: Some(read),
            ..Self::default()
        }
    }

    /// The one that decides the type: requests come before the response.
    pub fn first(&self) -> Option<&T> {
        self.request().or(self.read.as_ref())
    }

    /// That of the create request, or else of the update request.
    pub fn request(&self) -> Option<&T> {
        self.create.as_ref().or(self.update.as_ref())
    }

    /// Those of the create and the update request.
    pub fn requests(&self) -> impl Iterator<Item = &T> {
        self.create.iter().chain(&self.update)
    }

    pub fn all(&self) -> impl Iterator<Item = &T> {
        let all = [&self.create, &self.update, &self.read, &self.created];
        all.into_iter().flatten()
    }

    /// Maps requests with one function and responses with another.
    pub fn by_direction<U>(
        &self,
        request: impl Fn(&T) -> Option<U>,
        response: impl Fn(&T) -> Option<U>,
    ) -> PerBody<U> {
        PerBody {
            create: self.create.as_ref().and_then(&request),
            update: self.update.as_ref().and_then(&request),
            read: self.read.as_ref().and_then(&response),
            created: self.created.as_ref().and_then(&response),
        }
    }

    /// Maps each body to a nested part. `created` is dropped: only top-level attributes can keep its values.
    pub fn map(&self, part: impl Fn(&T) -> Option<T>) -> Self {
        Self {
            create: self.create.as_ref().and_then(&part),
            update: self.update.as_ref().and_then(&part),
            read: self.read.as_ref().and_then(&part),
            created: None,
        }
    }
}
