//! The declaration of a managed resource type.

use super::{Attribute, Binding, Cascade, Hooks, Layout, Migration, Safeguard};

builder! {
    /// A managed resource type.
    ///
    /// # Examples
    ///
    /// ```
    /// use tfsdk_rest::declaration::*;
    ///
    /// static ATTRIBUTES: &[Attribute] = &[string("name").required().forces_replacement()];
    /// static BINDING: Binding = Binding::new()
    ///     .create(post("/fridges"))
    ///     .read(get("/fridges/{name}"))
    ///     .delete(delete("/fridges/{name}"));
    /// static FRIDGE: Resource = Resource::new("kiosk_fridge", ATTRIBUTES, &BINDING)
    ///     .schema_version(1)
    ///     .upgrades(&[(1, &[Migration::Move("title", "name")])]);
    /// ```
    #[derive(Clone, Copy, Debug)]
    pub struct Resource {
        /// The full type name, with the provider's prefix.
        pub type_name: &'static str,
        /// The schema's attributes.
        pub attributes: &'static [Attribute],
        /// How it maps onto the API.
        pub binding: &'static Binding,
    }
    defaults {
        /// The version of the stored state.
        pub schema_version: i64 = 0 => schema_version(_),
        /// State upgrade steps by target version, in ascending order. Versions without steps are
        /// omitted.
        pub upgrades: &'static [(i64, &'static [Migration])] = &[] => upgrades(_),
        /// Former type names, from which a `moved` block may come.
        pub moved_from: &'static [&'static str] = &[] => moved_from(_),
        /// Markdown for documentation.
        pub doc: &'static str = "" => doc(_),
        /// The deprecation message, which should name the alternative; empty if not deprecated.
        pub deprecated: &'static str = "" => deprecated(_),
        /// The hooks.
        pub hooks: Option<&'static Hooks> = None => hooks(Some(&'static Hooks)),
        /// How Terraform sees it, where that differs from its attributes: blocks, derived attributes and attribute
        /// hooks.
        pub layout: Option<&'static Layout> = None => layout(Some(&'static Layout)),
        /// The dotted addresses of the attributes that take the provider's default entries. Each that ends in `NAME`
        /// adds `default_NAME` to the provider block and `NAME_all` to the resource. The attribute is updated in place.
        /// It is a map, a list or a set of strings, or a list or a set of objects with a key and a `value`.
        pub default_values: &'static [&'static str] = &[] => default_values(_),
        /// Its safeguards, if they are not the provider's.
        pub safeguards: Option<&'static [Safeguard]> = None => safeguards(Some(&'static [Safeguard])),
        /// The children that the API deletes with an object.
        pub cascades: &'static [Cascade] = &[],
        /// The argument that allows that; empty if there are no such children.
        pub forced_by: &'static str = "",
    }
}

impl Resource {
    /// Stops a delete while the object has such children, unless the argument `forced_by` is true. That argument is
    /// added to the schema if the attributes lack it.
    pub const fn cascades(mut self, forced_by: &'static str, children: &'static [Cascade]) -> Self {
        self.forced_by = forced_by;
        self.cascades = children;
        self
    }
}
