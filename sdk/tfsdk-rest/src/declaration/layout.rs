//! How Terraform sees a resource, where that differs from its attributes.

use crate::hooks::{PlanAttribute, Validate};

/// The nesting mode of a block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Nesting {
    /// An object, or null.
    Single,
    /// A list. An object attribute becomes a list of at most one element.
    List,
    /// A set. An object attribute becomes a set of at most one element.
    Set,
}

/// The library of the provider whose states a resource takes over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Predecessor {
    /// terraform-plugin-sdk, which stores `""`, `0`, `false` or an empty collection for an omitted argument.
    SdkV2,
    /// terraform-plugin-framework, or any other library that stores null.
    Framework,
}

builder! {
    /// The blocks, derived attributes and attribute hooks of one resource.
    ///
    /// Attributes are addressed by their names with dots, without indexes: `spec.port.name`. Bindings and hooks keep
    /// seeing the declared attributes, in which a block is an object or a collection of objects.
    ///
    /// # Examples
    ///
    /// ```
    /// use tfsdk_rest::declaration::*;
    ///
    /// static LAYOUT: Layout = Layout::of("kiosk_menu")
    ///     .blocks(&[("metadata", Nesting::List)])
    ///     .derived(&[("id", "{stand}/{metadata.name}")])
    ///     .takes_over(Predecessor::SdkV2);
    /// ```
    #[derive(Clone, Copy, Debug)]
    pub struct Layout {
        pub(crate) type_name: &'static str,
    }
    defaults {
        /// Turns nested attributes, or `timeouts`, into blocks.
        ///
        /// Terraform has no computed blocks. As in terraform-plugin-sdk, a computed one becomes a list or set
        /// attribute, for which Terraform accepts block syntax if the resource has no nested attributes.
        pub(crate) blocks: &'static [(&'static str, Nesting)] = &[] => blocks(_),
        /// Adds computed string attributes, each with a template such as `{stand}/{id}`.
        ///
        /// If a state has such a value but lacks an attribute of the template, the value supplies it.
        pub(crate) derived: &'static [(&'static str, &'static str)] = &[] => derived(_),
        /// Accepts the states of another provider. Removing this later lowers the identity's version, which Terraform
        /// rejects.
        pub(crate) predecessor: Option<Predecessor> = None => takes_over(Some(Predecessor)),
        /// Sets the hand-written validators, by attribute.
        pub(crate) validators: &'static [(&'static str, Validate)] = &[] => validators(_),
        /// Sets the hand-written plan modifiers, by attribute.
        pub(crate) plan_modifiers: &'static [(&'static str, PlanAttribute)] = &[] => plan_modifiers(_),
    }
}

impl Layout {
    /// An empty layout for the resource with this type name.
    pub const fn of(type_name: &'static str) -> Self {
        Layout::new(type_name)
    }
}
