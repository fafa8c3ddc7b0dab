//! Deduplicates nested objects, so that the model and the generated code have each repeated object once, under a name.
//!
//! Objects with equal attributes share memory. One with two or more uses goes to [`Provider::objects`]; a data source
//! that reuses a resource's attributes is not a further use. [`Attributes`] reads like a map either way, so only
//! serialization, [`Provider::link`] and `gen-emit` see the difference.

mod names;

use super::{Attribute, AttributeMap, Attributes, Provider, Reasons, Resource};
use std::collections::hash_map::DefaultHasher;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::hash::{Hash, Hasher};
use tfsdk_conventions::collections::IntoMap;

/// An interner of the distinct objects seen so far. It keeps them alive, so that their addresses stay unique.
#[derive(Debug, Default)]
pub struct Known {
    alike: HashMap<u64, Vec<Attributes>>,
    identities: HashSet<usize>,
    reasons: HashSet<Reasons>,
}

impl Known {
    /// Interns all objects nested in `attributes`.
    pub fn unite(&mut self, attributes: &mut Attributes) {
        self.unite_inside(attributes);
        attributes.fit(&mut self.reasons);
    }

    /// Whether `object` is interned.
    pub fn has(&self, object: &Attributes) -> bool {
        self.identities.contains(&object.identity())
    }

    fn unite_inside(&mut self, attributes: &mut Attributes) {
        let is_known = |attribute: &Attribute| {
            let object = attribute.kind.object();
            object.is_none_or(|object| self.identities.contains(&object.identity()))
        };
        if attributes.values().all(is_known) {
            return;
        }
        for attribute in attributes.values_mut() {
            if let Some(object) = attribute.kind.object_mut() {
                self.unite_nested(object);
            }
        }
    }

    /// Interns `object` and the objects nested in it.
    pub fn unite_nested(&mut self, object: &mut Attributes) {
        if self.identities.contains(&object.identity()) {
            return;
        }
        self.unite_inside(object);
        let alike = self.alike.entry(digest(object)).or_default();
        match alike.iter().find(|known| *known == object) {
            Some(known) => object.take_from(known),
            None => {
                object.fit(&mut self.reasons);
                self.identities.insert(object.identity());
                alike.push(object.here());
            }
        }
    }
}

/// A hash of the fields that distinguish most objects. Nested objects must be interned already.
fn digest(attributes: &Attributes) -> u64 {
    let mut hasher = DefaultHasher::new();
    for (name, attribute) in attributes {
        name.hash(&mut hasher);
        attribute.description.hash(&mut hasher);
        (attribute.presence as u8, attribute.plan as u8).hash(&mut hasher);
        std::mem::discriminant(&attribute.kind).hash(&mut hasher);
        if let Some(object) = attribute.kind.object() {
            object.identity().hash(&mut hasher);
        }
    }
    hasher.finish()
}

/// A type name, and a dotted attribute path in it.
type Place = (String, String);

/// One distinct object and its uses.
struct Object {
    attributes: Attributes,
    /// The alphabetically first of its schema names, so that the order of uses does not matter.
    suggested: Option<String>,
    /// The first place.
    place: Place,
    /// How many were found before it. A resource and its data source have places of the same name.
    order: usize,
    uses: usize,
}

impl Provider {
    /// Moves each object with several uses to [`Provider::objects`]. Nothing may change attributes afterwards.
    pub fn share(&mut self, known: Known) {
        self.share_after(None, known);
    }

    /// The same, keeping the names of the `previous` model.
    pub fn share_after(&mut self, previous: Option<&Provider>, mut known: Known) {
        for resource in self.resources.values_mut() {
            known.unite(&mut resource.attributes);
        }
        for source in self.data_sources.values_mut() {
            known.unite(&mut source.attributes);
        }
        for own in self.stateless_attributes_mut() {
            known.unite(own);
        }
        self.share_with_resources();
        let objects = self.find();
        let locked = previous.map(|previous| names::locked(self, previous));
        let names = names::assign(&self.name, &objects, &locked.unwrap_or_default());
        let mut referencer = Referencer {
            names: &names,
            done: HashMap::new(),
        };
        for resource in self.resources.values_mut() {
            resource.attributes = referencer.root(&resource.attributes);
        }
        for source in self.data_sources.values_mut() {
            if source.attributes.shared().is_none() {
                source.attributes = referencer.root(&source.attributes);
            }
        }
        for own in self.stateless_attributes_mut() {
            *own = referencer.root(own);
        }
        self.objects = objects
            .values()
            .filter_map(|object| {
                let name = names.get(&object.attributes.identity())?;
                Some((name.clone(), referencer.inside(&object.attributes)))
            })
            .into_map();
        for source in self.data_sources.values_mut() {
            if let Some(owner) = source.attributes.shared() {
                source.attributes = self.resources[owner].attributes.under(owner);
            }
        }
    }

    /// Replaces a data source's attributes by a reference to the resource that has the same ones.
    fn share_with_resources(&mut self) {
        let mut alike: HashMap<u64, Vec<(&String, &Resource)>> = HashMap::new();
        for one in &self.resources {
            let same = alike.entry(digest(&one.1.attributes)).or_default();
            same.push(one);
        }
        for (name, source) in &mut self.data_sources {
            let own = self.resources.get_key_value(name);
            let others = alike.get(&digest(&source.attributes));
            let others = others.into_iter().flatten().copied();
            let mut candidates = own.into_iter().chain(others);
            let same = candidates.find(|(_, resource)| resource.attributes == source.attributes);
            if let Some((owner, resource)) = same {
                source.attributes = resource.attributes.under(owner);
            }
        }
    }

    fn find(&self) -> BTreeMap<usize, Object> {
        let mut found = BTreeMap::new();
        for (owner, resource) in &self.resources {
            find(&mut found, owner, "", &resource.attributes);
        }
        for (owner, source) in &self.data_sources {
            if source.attributes.shared().is_none() {
                find(&mut found, owner, "", &source.attributes);
            }
        }
        for (owner, action) in &self.actions {
            find(&mut found, owner, "", &action.arguments);
        }
        for (owner, one) in &self.ephemeral {
            find(&mut found, owner, "", &one.attributes);
        }
        found
    }

    /// The attributes of actions and ephemeral resources.
    fn stateless_attributes_mut(&mut self) -> impl Iterator<Item = &mut Attributes> {
        let actions = self.actions.values_mut().map(|one| &mut one.arguments);
        let ephemeral = self.ephemeral.values_mut().map(|one| &mut one.attributes);
        actions.chain(ephemeral)
    }

    /// Resolves the references to shared objects in a model that was just read.
    ///
    /// # Errors
    /// An object that the model lacks, or that contains itself.
    pub fn link(&mut self) -> Result<(), String> {
        let mut linked = BTreeMap::new();
        let names: Vec<String> = self.objects.keys().cloned().collect();
        for name in &names {
            link_object(&self.objects, name, &mut linked, &mut Vec::new())?;
        }
        for resource in self.resources.values_mut() {
            link_all(&mut resource.attributes, &mut |name| one(&linked, name))?;
        }
        for source in self.data_sources.values_mut() {
            source.attributes = match source.attributes.shared() {
                Some(owner) => match self.resources.get(owner) {
                    Some(resource) => resource.attributes.under(owner),
                    None => return Err(format!("the model has no resource `{owner}`")),
                },
                None => {
                    link_all(&mut source.attributes, &mut |name| one(&linked, name))?;
                    source.attributes.here()
                }
            };
        }
        for own in self.stateless_attributes_mut() {
            link_all(own, &mut |name| one(&linked, name))?;
        }
        self.objects = linked;
        Ok(())
    }
}

fn find(found: &mut BTreeMap<usize, Object>, owner: &str, path: &str, attributes: &AttributeMap) {
    for (name, attribute) in attributes {
        let Some(object) = attribute.kind.object() else {
            continue;
        };
        let suggested = object.suggested().map(str::to_owned);
        if let Some(known) = found.get_mut(&object.identity()) {
            known.uses += 1;
            known.suggested = match (known.suggested.take(), suggested) {
                (Some(a), Some(b)) => Some(a.min(b)),
                (a, b) => a.or(b),
            };
            continue;
        }
        let path = match path {
            "" => name.clone(),
            path => format!("{path}.{name}"),
        };
        let new = Object {
            attributes: object.here(),
            suggested,
            place: (owner.to_owned(), path.clone()),
            order: found.len(),
            uses: 1,
        };
        found.insert(object.identity(), new);
        find(found, owner, &path, object);
    }
}

/// Replaces objects by their names.
struct Referencer<'a> {
    names: &'a HashMap<usize, String>,
    done: HashMap<usize, Attributes>,
}

impl Referencer<'_> {
    /// [`Self::root`] with a cache. The object must stay alive, because its address is the key.
    fn inside(&mut self, attributes: &Attributes) -> Attributes {
        if let Some(done) = self.done.get(&attributes.identity()) {
            return done.clone();
        }
        let own = self.root(attributes);
        self.done.insert(attributes.identity(), own.clone());
        own
    }

    /// `attributes` with each shared object replaced by a reference to its name.
    fn root(&mut self, attributes: &Attributes) -> Attributes {
        let mut own = attributes.here();
        if attributes.values().any(|one| one.kind.object().is_some()) {
            for attribute in own.values_mut() {
                if let Some(object) = attribute.kind.object_mut() {
                    let inside = self.inside(object);
                    *object = match self.names.get(&object.identity()) {
                        Some(name) => inside.under(name),
                        None => inside,
                    };
                }
            }
        }
        own
    }
}

type Linked = BTreeMap<String, Attributes>;

fn one(linked: &Linked, name: &str) -> Result<Attributes, String> {
    let object = linked.get(name).map(|object| object.under(name));
    object.ok_or_else(|| format!("the model has no object `{name}`"))
}

fn link_object(
    objects: &Linked,
    name: &str,
    linked: &mut Linked,
    open: &mut Vec<String>,
) -> Result<Attributes, String> {
    if let Ok(known) = one(linked, name) {
        return Ok(known);
    }
    if open.iter().any(|above| above == name) {
        return Err(format!("the object `{name}` contains itself"));
    }
    let mut object = match objects.get(name) {
        Some(object) => object.here(),
        None => return one(linked, name),
    };
    open.push(name.to_owned());
    link_all(&mut object, &mut |inner| {
        link_object(objects, inner, linked, open)
    })?;
    open.pop();
    linked.insert(name.to_owned(), object.here());
    one(linked, name)
}

fn link_all(
    attributes: &mut AttributeMap,
    object_called: &mut impl FnMut(&str) -> Result<Attributes, String>,
) -> Result<(), String> {
    for attribute in attributes.values_mut() {
        let Some(object) = attribute.kind.object_mut() else {
            continue;
        };
        match object.shared() {
            Some(name) => *object = object_called(name)?,
            None => {
                link_all(object, object_called)?;
                *object = object.here();
            }
        }
    }
    Ok(())
}
