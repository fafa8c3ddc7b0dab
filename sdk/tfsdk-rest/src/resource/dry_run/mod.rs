//! Builds the requests of a resource's lifecycle for a sample object, without sending them. `gen explain --requests`
//! prints them.
//!
//! In the sample, a string is its attribute's name in upper case, or one of its allowed values. Requests that depend on
//! a response, such as polls, retries and further pages, are left out.
//!
//! ```text
//! Create    POST   /drinks       {"name": "NAME"}
//! Read      GET    /drinks/ID
//! Delete    DELETE /drinks/ID
//! ```
//!
//! `lifecycle` decides which requests there are, and `build` builds each.

mod build;
mod lifecycle;

use super::RestResource;
use crate::client::observe::HttpRequest;
use crate::declaration::{Attribute, Operation, Resource, When};
use crate::value::sample::{self, Version};
use crate::wire::request::{Content, Decision, Source};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Why a request is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Purpose {
    /// The create.
    Create,
    /// The lookup of an object whose id is unknown.
    Find,
    /// A follow-up request of a create, an update or a delete.
    Then(When),
    /// Adds an element to the set of this name.
    Add(&'static str),
    /// Removes an element from the set of this name.
    Remove(&'static str),
    /// Updates an object in the list of this name.
    Change(&'static str),
    /// The main read.
    Read,
    /// A read of these attributes.
    FurtherRead(&'static [&'static str]),
    /// An update of every argument that can be updated.
    Update,
    /// The delete, or the update that resets the object instead.
    Delete,
    /// The first page of the list.
    List,
}

/// One request of the lifecycle.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct SampleRequest {
    /// Why it is sent.
    pub purpose: Purpose,
    /// Its declaration.
    pub operation: &'static Operation,
    /// The request, or the error that the provider would report instead.
    pub request: Result<HttpRequest, String>,
}

/// The requests of a resource, in the order of its lifecycle. In its expressions, `$current` is the sample object.
pub fn of_resource(declaration: &'static Resource) -> Vec<SampleRequest> {
    let resource = RestResource::new(declaration, None);
    lifecycle::requests(&resource, declaration.binding.expressions)
}

/// The first requests of an update after users have removed every argument that they can remove in place.
#[doc(hidden)]
pub fn of_removal(declaration: &'static Resource) -> Vec<SampleRequest> {
    let resource = RestResource::new(declaration, None);
    lifecycle::removal(&resource, declaration.binding.expressions)
}

/// The request of a data source, an action or an ephemeral resource.
///
/// # Errors
/// The error that the provider would report.
pub fn of_operation(
    operation: &'static Operation,
    attributes: &'static [Attribute],
    path_parameters: &'static [(&'static str, &'static str)],
) -> Result<HttpRequest, String> {
    let arguments = &created_sample(attributes);
    let source = Source {
        attributes,
        path_parameters,
        arguments,
    };
    let decision = Decision::of(attributes, Content::of_arguments(arguments));
    let (transforms, current) = (None, &Json::Null);
    build::build(operation, source, Some(&decision), transforms, current)
}

/// The sample object before any update.
fn created_sample(attributes: &'static [Attribute]) -> Value {
    let is_updatable = |_: &Attribute| false;
    sample::object(attributes, Version::First, &is_updatable)
}
