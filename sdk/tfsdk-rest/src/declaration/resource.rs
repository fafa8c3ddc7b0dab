//! The declaration of a managed resource type.

use super::{Attribute, Binding, Cascade, Hooks, Layout, Migration, Safeguard};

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
    /// The version of the stored state.
    pub schema_version: i64,
    /// State upgrade steps by target version, in ascending order. Versions without steps are
    /// omitted.
    pub upgrades: &'static [(i64, &'static [Migration])],
    /// Former type names, from which a `moved` block may come.
    pub moved_from: &'static [&'static str],
    /// Markdown for documentation.
    pub doc: &'static str,
    /// The deprecation message; empty if not deprecated.
    pub deprecated: &'static str,
    /// The hooks.
    pub hooks: Option<&'static Hooks>,
    /// How Terraform sees it, where that differs from its attributes.
    pub layout: Option<&'static Layout>,
    /// The dotted addresses of the attributes that take the provider's default entries.
    pub default_values: &'static [&'static str],
    /// Its safeguards, if they are not the provider's.
    pub safeguards: Option<&'static [Safeguard]>,
    /// The children that the API deletes with an object.
    pub cascades: &'static [Cascade],
    /// The argument that allows that; empty if there are no such children.
    pub forced_by: &'static str,
}

impl Resource {
    /// Declares a resource with schema version 0.
    pub const fn new(
        type_name: &'static str,
        attributes: &'static [Attribute],
        binding: &'static Binding,
    ) -> Self {
        Self {
            type_name,
            attributes,
            binding,
            schema_version: 0,
            upgrades: &[],
            moved_from: &[],
            doc: "",
            deprecated: "",
            hooks: None,
            layout: None,
            default_values: &[],
            safeguards: None,
            cascades: &[],
            forced_by: "",
        }
    }

    /// Markdown for documentation.
    pub const fn doc(mut self, doc: &'static str) -> Self {
        self.doc = doc;
        self
    }

    /// Sets the deprecation message, which should name the alternative.
    pub const fn deprecated(mut self, instead: &'static str) -> Self {
        self.deprecated = instead;
        self
    }

    /// The hooks.
    pub const fn hooks(mut self, hooks: &'static Hooks) -> Self {
        self.hooks = Some(hooks);
        self
    }

    /// Sets its blocks, derived attributes and attribute hooks.
    pub const fn layout(mut self, layout: &'static Layout) -> Self {
        self.layout = Some(layout);
        self
    }

    /// Adds `default_NAME` to the provider block and `NAME_all` to the resource, for each dotted address that ends in
    /// `NAME`. The attribute is updated in place. It is a map, a list or a set of strings, or a list or a set of objects
    /// with a key and a `value`.
    pub const fn default_values(mut self, addresses: &'static [&'static str]) -> Self {
        self.default_values = addresses;
        self
    }

    /// Gives it these safeguards in place of the provider's.
    pub const fn safeguards(mut self, safeguards: &'static [Safeguard]) -> Self {
        self.safeguards = Some(safeguards);
        self
    }

    /// Stops a delete while the object has such children, unless the argument `forced_by` is true. That argument is
    /// added to the schema if the attributes lack it.
    pub const fn cascades(mut self, forced_by: &'static str, children: &'static [Cascade]) -> Self {
        self.forced_by = forced_by;
        self.cascades = children;
        self
    }

    /// The version of the stored state.
    pub const fn schema_version(mut self, version: i64) -> Self {
        self.schema_version = version;
        self
    }

    /// State upgrade steps by target version, in ascending order.
    pub const fn upgrades(mut self, upgrades: &'static [(i64, &'static [Migration])]) -> Self {
        self.upgrades = upgrades;
        self
    }

    /// Former type names, from which a `moved` block may come.
    pub const fn moved_from(mut self, type_names: &'static [&'static str]) -> Self {
        self.moved_from = type_names;
        self
    }
}
