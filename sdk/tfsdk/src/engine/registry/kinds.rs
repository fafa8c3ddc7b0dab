//! Holds a provider's types of one category (resource types, data sources, actions...) by name. Each such type is a
//! "kind". Its schema is built and checked on first use, and an instance is created for each RPC.

use super::slot::Slot;
use crate::engine::faults::BUG;
use crate::engine::guard::Owned;
use crate::engine::{guard, identity};
use crate::identity::IdentitySchema;
use crate::schema::check::{SchemaKind, check};
use crate::schema::{Schema, implied_type};
use crate::{Diagnostics, Type};
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

const BUILDING: &str = "building its schema";

/// A validated schema, and the type of its values.
pub(crate) struct Checked {
    pub(crate) schema: Schema,
    pub(crate) value_type: Type,
}

impl Checked {
    pub(crate) fn new(schema: Schema) -> Self {
        Self {
            value_type: implied_type(&schema.block),
            schema,
        }
    }
}

/// A lazily built schema, or the errors from building it.
pub(super) type Cell = OnceLock<Result<Checked, Diagnostics>>;

/// A `ResourceType`, `DataSourceType` or the like, with the type of the provider's data erased. `I` is the instance
/// trait.
trait Factory<I: ?Sized>: Send + Sync {
    fn schema(&self) -> Schema;
    fn can_rebuild_schema(&self) -> bool;
    fn identity_schema(&self) -> Option<IdentitySchema>;
    fn instance(&self) -> Box<I>;
}

/// A kind with the shared slot from which its instances get the provider's data.
struct Bound<T: ?Sized, I: ?Sized, Data> {
    kind: Box<T>,
    data: Slot<Data>,
    methods: Methods<T, I, Data>,
}

/// Accessors for the methods of `T`, since the traits of the categories share no supertrait.
pub(super) struct Methods<T: ?Sized, I: ?Sized, Data> {
    pub(super) name: fn(&T) -> &str,
    pub(super) schema: fn(&T) -> Schema,
    pub(super) can_rebuild_schema: fn(&T) -> bool,
    pub(super) identity_schema: fn(&T) -> Option<IdentitySchema>,
    pub(super) instance: fn(&T, Option<Arc<Data>>) -> Box<I>,
}

impl<T: ?Sized, I: ?Sized, Data> Clone for Methods<T, I, Data> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T: ?Sized, I: ?Sized, Data> Copy for Methods<T, I, Data> {}

impl<T, I, Data> Factory<I> for Bound<T, I, Data>
where
    T: ?Sized + Send + Sync,
    I: ?Sized,
    Data: Send + Sync,
{
    fn schema(&self) -> Schema {
        (self.methods.schema)(&self.kind)
    }

    fn can_rebuild_schema(&self) -> bool {
        (self.methods.can_rebuild_schema)(&self.kind)
    }

    fn identity_schema(&self) -> Option<IdentitySchema> {
        (self.methods.identity_schema)(&self.kind)
    }

    fn instance(&self) -> Box<I> {
        (self.methods.instance)(&self.kind, self.data.get())
    }
}

struct Kind<I: ?Sized> {
    factory: Box<dyn Factory<I>>,
    schema: Cell,
    identity: OnceLock<Result<Option<IdentitySchema>, Diagnostics>>,
}

/// All kinds of one category, such as all resource types.
pub(crate) struct Kinds<I: ?Sized> {
    category: SchemaKind,
    all: BTreeMap<String, Kind<I>>,
    duplicates: BTreeSet<String>,
}

impl<I: ?Sized + 'static> Kinds<I> {
    pub(super) fn new<T, Data>(
        category: SchemaKind,
        list: &dyn Fn() -> Vec<Box<T>>,
        faults: &mut Diagnostics,
        data: &Slot<Data>,
        methods: Methods<T, I, Data>,
    ) -> Self
    where
        T: ?Sized + Send + Sync + 'static,
        Data: Send + Sync + 'static,
    {
        // Inserted one by one: `collect` would compile a sorting routine for each category.
        let mut all = BTreeMap::new();
        let mut duplicates = BTreeSet::new();
        let doing = format!("listing each {} that it supports", category.noun());
        let named = guard::run_now("provider", &doing, || {
            let mut named = Vec::new();
            for kind in list() {
                named.push(((methods.name)(&kind).to_owned(), kind));
            }
            named
        });
        for (name, kind) in faults.accept(named).unwrap_or_default() {
            let data = data.clone();
            let kind = Kind {
                factory: Box::new(Bound {
                    kind,
                    data,
                    methods,
                }) as Box<dyn Factory<I>>,
                schema: Cell::new(),
                identity: OnceLock::new(),
            };
            match all.entry(name) {
                Entry::Vacant(slot) => {
                    slot.insert(kind);
                }
                Entry::Occupied(slot) => {
                    duplicates.insert(slot.key().clone());
                }
            }
        }
        Self {
            category,
            all,
            duplicates,
        }
    }

    /// An error for each duplicate name.
    pub(crate) fn faults(&self) -> Diagnostics {
        duplicates(self.noun(), &self.duplicates)
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.all.keys().map(String::as_str)
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.all.contains_key(name)
    }

    pub(crate) fn schema(&self, name: &str) -> Result<&Checked, Diagnostics> {
        let kind = self.kind(name)?;
        let owner = format!("{} {name}", self.noun());
        get_or_build(&kind.schema, &owner, self.category, || {
            kind.factory.schema()
        })
    }

    /// Applies `look` to a kind's schema, without caching the schema if it can be rebuilt: most kinds are never used in
    /// a run.
    pub(crate) fn with_schema<T>(
        &self,
        name: &str,
        look: fn(&Schema) -> T,
    ) -> Result<T, Diagnostics> {
        let kind = self.kind(name)?;
        let owner = format!("{} {name}", self.noun());
        let can_rebuild = || kind.factory.can_rebuild_schema();
        if kind.schema.get().is_none() && guard::run_now(&owner, BUILDING, can_rebuild)? {
            return Ok(look(&build_checked(&owner, self.category, || {
                kind.factory.schema()
            })?));
        }
        Ok(look(&self.schema(name)?.schema))
    }

    /// The identity schema of one kind, if it has one.
    pub(crate) fn identity_schema(
        &self,
        name: &str,
    ) -> Result<Option<&IdentitySchema>, Diagnostics> {
        let kind = self.kind(name)?;
        let outcome = kind.identity.get_or_init(|| {
            let owner = format!("{} {name}", self.noun());
            let build = || kind.factory.identity_schema();
            let schema = guard::run_now(&owner, "building its identity schema", build)?;
            if let Some(schema) = &schema {
                let faults = identity::check_schema(&owner, schema);
                if faults.has_errors() {
                    return Err(faults);
                }
            }
            Ok(schema)
        });
        outcome.as_ref().map(Option::as_ref).map_err(Clone::clone)
    }

    /// Creates an instance of a kind, with the provider's data if it is configured.
    pub(crate) fn instance(&self, name: &str) -> Result<Owned<I>, Diagnostics> {
        let kind = self.kind(name)?;
        guard::run_now(name, "starting", || kind.factory.instance()).map(Owned::new)
    }

    fn kind(&self, name: &str) -> Result<&Kind<I>, Diagnostics> {
        self.all.get(name).ok_or_else(|| {
            let noun = self.noun();
            Diagnostics::from_error(
                format!("Unknown {noun}"),
                format!("The provider has no {noun} called {name:?}. {BUG}"),
            )
        })
    }

    fn noun(&self) -> &'static str {
        self.category.noun()
    }
}

/// Reports duplicate names, of which Terraform would see only one.
pub(super) fn duplicates(noun: &str, names: &BTreeSet<String>) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    for name in names {
        diagnostics.error(
            "The provider has a duplicate name",
            format!("There is more than one {noun} called {name:?}. {BUG}"),
        );
    }
    diagnostics
}

/// Returns the schema in `cell`, building and checking it on first use.
pub(super) fn get_or_build<'a>(
    cell: &'a Cell,
    owner: &str,
    category: SchemaKind,
    build: impl FnOnce() -> Schema,
) -> Result<&'a Checked, Diagnostics> {
    let outcome = cell.get_or_init(|| build_checked(owner, category, build).map(Checked::new));
    outcome.as_ref().map_err(Clone::clone)
}

fn build_checked(
    owner: &str,
    category: SchemaKind,
    build: impl FnOnce() -> Schema,
) -> Result<Schema, Diagnostics> {
    let schema = guard::run_now(owner, BUILDING, build)?;
    let faults = check(owner, category, &schema);
    if faults.has_errors() {
        return Err(faults);
    }
    Ok(schema)
}
