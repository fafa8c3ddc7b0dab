//! The declaration of a data source, which looks up one object or lists many.

use super::{Attribute, Hooks, Operation, Search};

/// What a data source yields.
#[derive(Clone, Copy, Debug)]
pub enum Lookup {
    /// One object, identified by the arguments.
    One,
    /// All objects of a collection, under this attribute.
    Many(&'static str),
}

builder! {
    /// A data source.
    ///
    /// It can share its resource's attributes: the runtime makes all but the arguments computed and
    /// omits those that the API never returns.
    #[derive(Clone, Copy, Debug)]
    pub struct DataSource {
        /// The full type name, with the provider's prefix.
        pub type_name: &'static str,
        /// The attributes of the object, or of each element.
        pub attributes: &'static [Attribute],
        /// The arguments: required path parameters and optional query parameters. For a single object,
        /// an argument replaces the attribute of the same name.
        pub arguments: &'static [Attribute],
        /// The API operation.
        pub read: Operation,
    }
    defaults {
        /// One object or many.
        pub lookup: Lookup = Lookup::One,
        /// Pairs of path parameter and attribute, where their names differ.
        pub path_parameters: &'static [(&'static str, &'static str)] = &[] => path_parameters(_),
        /// The jq expressions and error checks, by their places.
        pub expressions: super::Expressions = &[],
        /// Pairs of argument and the provider argument that supplies its default.
        pub from_provider: &'static [(&'static str, &'static str)] = &[] => from_provider(_),
        /// The search used when the object's identifier is not configured.
        pub search: Option<&'static Search> = None => found_by(Some(&'static Search)),
        /// How to recognize a soft-deleted object, which a single lookup treats as not found.
        pub soft_delete: Option<&'static super::SoftDelete> = None => soft_delete(Some(&'static super::SoftDelete)),
        /// The hooks, shared with the resource for the same objects.
        pub hooks: Option<&'static Hooks> = None => hooks(Some(&'static Hooks)),
        /// Markdown for documentation.
        pub doc: &'static str = "" => doc(_),
    }
}

impl DataSource {
    /// A data source that yields one object.
    pub const fn one(
        type_name: &'static str,
        attributes: &'static [Attribute],
        arguments: &'static [Attribute],
        read: Operation,
    ) -> Self {
        DataSource::new(type_name, attributes, arguments, read)
    }

    /// A data source that yields all objects of a collection in the attribute `name`. If
    /// `attributes` is a single `whole` attribute, the list holds its values instead of objects.
    pub const fn many(
        type_name: &'static str,
        name: &'static str,
        attributes: &'static [Attribute],
        arguments: &'static [Attribute],
        read: Operation,
    ) -> Self {
        Self {
            lookup: Lookup::Many(name),
            ..Self::one(type_name, attributes, arguments, read)
        }
    }

    /// Declares the jq expressions and error checks. Needs the Cargo feature `jq`.
    #[cfg(feature = "jq")]
    pub const fn expressions(mut self, expressions: super::Expressions) -> Self {
        self.expressions = expressions;
        self
    }

    /// The attribute of each element, if the list holds scalars.
    pub(crate) fn single_value(&self) -> Option<&'static Attribute> {
        match self.attributes {
            [only] if only.whole => Some(only),
            _ => None,
        }
    }
}
