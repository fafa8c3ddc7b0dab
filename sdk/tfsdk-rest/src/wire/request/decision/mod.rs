//! Decides once what a write does to each attribute. Every request is a [`View`](super::view::View) of this decision,
//! after the `edits` that its attempt needs.

mod content;
mod edits;

pub(crate) use content::{Content, Phase, explicit_null, is_explicit_null, is_sendable};

use super::kept::Kept;
use super::path::argument;
use super::{Element, RewrittenSecrets};
use crate::declaration::{Attribute, Clear, Equality, Kind, Presence, Validator};
use crate::value::changes::value_changed;
use crate::value::{at, changed, configured, elements, member, pair, put};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// What a write does to one attribute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// It gets a new value. A write-only value is new unless its version says otherwise.
    Set,
    /// It had a value, and has none afterwards.
    Remove,
    /// It keeps a value that Terraform knows, so a request that replaces it must have that value.
    Keep,
    /// Terraform has no value: it belongs to the server or to others.
    Leave,
}

/// What the object must hold after a write, and what it held before. Copies share their values.
#[derive(Clone, Debug)]
pub(crate) struct Decision {
    pub(crate) attributes: &'static [Attribute],
    pub(crate) phase: Phase,
    config: Arc<Value>,
    /// The configuration with a gap for each element of others in the plan, if there are any beside write-only values.
    aligned: Option<Arc<Value>>,
    plan: Arc<Value>,
    prior: Arc<Value>,
    /// The object's values of the top-level attributes that are null in `prior` only so that they are sent again.
    resent: Arc<BTreeMap<String, Value>>,
    /// The top-level attributes in which an unknown planned value stands for a removal, each with null in its place.
    removals: Arc<Vec<(&'static str, Value)>>,
    unchanged: Vec<(&'static str, &'static str)>,
    /// The addresses of the values that are under `ignore_changes`, as far as the configuration shows that.
    ignored: Arc<BTreeSet<String>>,
    /// The pointers of the objects and arrays around changed values that the object lacks.
    pub(super) missing_parents: BTreeSet<String>,
    /// The top-level attributes that a partial body leaves out unless they change.
    pub(super) spared: Vec<&'static str>,
    /// Whether bodies have the write-only values whose configured version stays.
    pub(crate) repeats_secrets: bool,
    /// The unmanaged properties of the sub-object that the request replaces, by their pointers in the body.
    pub(crate) beside: Vec<Kept>,
    /// The object as last read, if a JSON Patch is to change single entries and members of it.
    pub(crate) stored: Option<Arc<Json>>,
    pub(crate) rewritten: RewrittenSecrets,
    /// The object of a list, if the request is for that alone.
    pub(crate) element: Option<Arc<Element>>,
    sides: Arc<OnceLock<Sides>>,
}

/// Both sides of a decision with their write-only values, which no plan or state has.
#[derive(Clone, Debug)]
struct Sides {
    wanted: Value,
    /// The prior state, with the write-only values that do not change.
    held: Arc<Value>,
}

impl Decision {
    pub(crate) fn of(attributes: &'static [Attribute], content: Content<'_>) -> Self {
        let plan = Arc::new(content.plan.clone());
        let shared = |value: &Value| match std::ptr::eq(value, content.plan) {
            true => plan.clone(),
            false => Arc::new(value.clone()),
        };
        Self {
            attributes,
            phase: content.phase,
            config: shared(content.config),
            aligned: None,
            prior: shared(content.prior),
            plan,
            resent: Arc::default(),
            removals: Arc::default(),
            unchanged: content.unchanged.to_vec(),
            ignored: Arc::default(),
            missing_parents: BTreeSet::new(),
            spared: Vec::new(),
            repeats_secrets: false,
            beside: Vec::new(),
            stored: None,
            rewritten: RewrittenSecrets::default(),
            element: None,
            sides: Arc::default(),
        }
    }

    /// An update from `prior` to `plan`, with the configuration of `content`.
    pub(crate) fn between(
        attributes: &'static [Attribute],
        content: Content<'_>,
        plan: Value,
        prior: Value,
        ignored: BTreeSet<String>,
    ) -> Self {
        let unplanned = Content {
            plan: &Value::Null,
            prior: &Value::Null,
            ..content
        };
        Self {
            phase: Phase::Update,
            plan: Arc::new(plan),
            prior: Arc::new(prior),
            ignored: Arc::new(ignored),
            ..Self::of(attributes, unplanned)
        }
    }

    /// Keeps the removals: `marked` is `planned` with null for each unknown value that stands for one.
    pub(crate) fn record_removals(&mut self, planned: &Value, marked: &Value) {
        let names = self.attributes.iter().map(|attribute| attribute.name);
        let differing = names.filter(|name| member(planned, name) != member(marked, name));
        let removals = differing.map(|name| (name, member(marked, name).clone()));
        self.removals = Arc::new(removals.collect());
    }

    /// `plan` with null for every removed argument. An attribute that has become known since the decision stays.
    pub(crate) fn with_removals(&self, plan: &Value) -> Value {
        let mut plan = plan.clone();
        for (name, value) in self.removals.iter() {
            if !member(&plan, name).is_wholly_known() {
                put(&mut plan, name, value.clone());
            }
        }
        plan
    }

    /// The values as they are decided, without the write-only ones in the plan.
    pub(crate) fn content(&self) -> Content<'_> {
        Content {
            phase: self.phase,
            config: &self.config,
            plan: &self.plan,
            prior: &self.prior,
            unchanged: &self.unchanged,
        }
    }

    /// Whether Terraform ignores changes of the attribute at the dotted `address`, or of one around it.
    pub(crate) fn is_ignored(&self, address: &str) -> bool {
        self.ignored.iter().any(|one| {
            let rest = address.strip_prefix(one.as_str());
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        })
    }

    fn sides(&self) -> &Sides {
        self.sides.get_or_init(|| {
            let mut held = self.prior.clone();
            for (secret, version) in &self.unchanged {
                if !at(&self.prior, version).is_null() {
                    let value = at(&self.config, secret).clone();
                    put(Arc::make_mut(&mut held), secret, value);
                }
            }
            let config = self.aligned.as_ref().unwrap_or(&self.config);
            let wanted = wanted(self.attributes, config, &self.plan);
            Sides { wanted, held }
        })
    }

    /// The plan with the write-only values.
    pub(crate) fn wanted(&self) -> &Value {
        &self.sides().wanted
    }

    pub(super) fn root(&self) -> Transition<'_> {
        let sides = self.sides();
        Transition {
            phase: self.phase,
            wanted: &sides.wanted,
            prior: &sides.held,
        }
    }

    /// The effect on a top-level attribute.
    pub(crate) fn effect(&self, attribute: &Attribute) -> Effect {
        self.root().of(attribute.name).effect(attribute)
    }

    pub(super) fn is_spared(&self, attribute: &Attribute) -> bool {
        self.spared.contains(&attribute.name) && !self.effect(attribute).is_change()
    }

    /// The top-level attributes that are set or removed.
    pub(crate) fn changes(&self) -> impl Iterator<Item = &'static Attribute> {
        let all = self.attributes.iter();
        all.filter(|one| self.effect(one).is_change())
    }

    /// The top-level attributes in which the new state will differ from `state`, and so a read may. Write-only values do
    /// not count.
    pub(crate) fn changes_from(&self, state: &Value) -> impl Iterator<Item = &'static Attribute> {
        let all = self.attributes.iter();
        all.filter(|one| changed(one, member(&self.plan, one.name), member(state, one.name)))
    }

    /// Visits the attributes at every depth, parents first.
    pub(crate) fn walk(&self, visitor: &mut Visitor<'_>) {
        self.root().walk(self.attributes, &[], visitor);
    }
}

impl Effect {
    pub(crate) fn is_change(self) -> bool {
        matches!(self, Self::Set | Self::Remove)
    }
}

/// Gets an attribute, the attributes that lead to it including itself, and its values. Returns whether to descend.
pub(crate) type Visitor<'v> =
    dyn FnMut(&'static Attribute, &[&'static Attribute], Transition<'_>) -> bool + 'v;

/// The wanted and the prior value of an object or attribute.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Transition<'a> {
    pub phase: Phase,
    pub wanted: &'a Value,
    pub prior: &'a Value,
}

impl<'a> Transition<'a> {
    /// That of a member of an object, or an entry of a map.
    pub(super) fn of(self, name: &str) -> Self {
        self.between(member(self.wanted, name), member(self.prior, name))
    }

    pub(super) fn between(self, wanted: &'a Value, prior: &'a Value) -> Self {
        Self {
            phase: self.phase,
            wanted,
            prior,
        }
    }

    /// With the prior value in place of one that the API will recompute, for a request that must have a value.
    pub(super) fn known(self) -> Self {
        match self.wanted.is_unknown() {
            true => self.between(self.prior, self.prior),
            false => self,
        }
    }

    pub(crate) fn effect(self, attribute: &Attribute) -> Effect {
        if self.is_removal(attribute) || attribute.write_only && is_explicit_null(self.wanted) {
            Effect::Remove
        } else if self.wanted.is_null()
            || self.wanted.is_unknown()
            || attribute.presence == Presence::Computed
        {
            Effect::Leave
        } else if self.differs(&attribute.kind, attribute.sameness()) {
            Effect::Set
        } else {
            Effect::Keep
        }
    }

    pub(super) fn is_removal(self, attribute: &Attribute) -> bool {
        self.wanted.is_null()
            && attribute.clear != Clear::Omit
            && changed(attribute, self.wanted, self.prior)
    }

    /// Whether the value changes, also if only a write-only value inside it does.
    pub(super) fn differs(self, kind: &Kind, equality: Equality) -> bool {
        let has_new_secret = |object: &Self| {
            kind.members().iter().any(|one| {
                is_sendable(one, self.phase) && object.of(one.name).effect(one) == Effect::Set
            })
        };
        value_changed(kind, equality, self.wanted, self.prior)
            || kind.has(|one| one.write_only) && self.objects(kind).iter().any(has_new_secret)
    }

    /// The wanted elements of a list or set of `element`s, each with the prior one that it continues.
    pub(super) fn elements(self, element: &Kind) -> Vec<Self> {
        let (wanted, prior) = (elements(self.wanted), elements(self.prior));
        let partners = match element.members().is_empty() || prior.is_empty() {
            true => vec![None; wanted.len()],
            false if wanted == prior => (0..wanted.len()).map(Some).collect(),
            false => pair(wanted, prior),
        };
        let both = wanted.iter().zip(partners);
        both.map(|(one, at)| self.between(one, at.map_or(&Value::Null, |at| &prior[at])))
            .collect()
    }

    /// The outermost wanted objects in a value of `kind`.
    fn objects(self, kind: &Kind) -> Vec<Self> {
        let parts = match (kind, self.wanted) {
            (Kind::Object(_), Value::Object(_)) => return vec![self],
            _ if kind.members().is_empty() => return Vec::new(),
            (Kind::Map(_), Value::Map(all)) => all.keys().map(|key| self.of(key)).collect(),
            _ => self.elements(kind),
        };
        let (parts, element) = (parts.into_iter(), kind.element().unwrap_or(kind));
        parts.flat_map(|one| one.objects(element)).collect()
    }

    pub(super) fn walk(
        self,
        attributes: &'static [Attribute],
        outer: &[&'static Attribute],
        visitor: &mut Visitor<'_>,
    ) {
        for attribute in attributes {
            let (part, chain) = (self.of(attribute.name), [outer, &[attribute]].concat());
            if part.prior.is_null() && is_of_another_variant(attribute, self.wanted) {
                // A former variant takes its write-only values with it.
                if attribute.write_only && self.phase == Phase::Update {
                    let null = explicit_null();
                    visitor(attribute, &chain, part.between(&null, part.prior));
                }
            } else if visitor(attribute, &chain, part) {
                for object in part.objects(&attribute.kind) {
                    object.walk(attribute.kind.members(), &chain, visitor);
                }
            }
        }
    }
}

/// The plan with the configuration's write-only values, which plans never have. Unknown values stay unknown.
fn wanted(attributes: &[Attribute], config: &Value, plan: &Value) -> Value {
    Value::object(attributes.iter().map(|attribute| {
        let (planned, configured) = (member(plan, attribute.name), configured(attribute, config));
        let value = if is_explicit_null(planned) {
            planned.clone()
        } else if attribute.write_only || planned.is_unknown() && !configured.is_null() {
            configured.into_owned()
        } else if planned.is_null() {
            member(config, attribute.name).clone()
        } else {
            completed(&attribute.kind, &configured, planned)
        };
        (attribute.name, value)
    }))
}

/// A planned value with the write-only ones inside. Sets cannot hold any.
fn completed(kind: &Kind, config: &Value, plan: &Value) -> Value {
    match (kind, config, plan) {
        _ if !kind.has(|one| one.write_only) => plan.clone(),
        (Kind::Object(members), Value::Object(_), Value::Object(_)) => {
            wanted(members, config, plan)
        }
        (Kind::List(element), Value::List(configs), Value::List(plans)) => {
            let configs = configs.iter().chain(std::iter::repeat(&Value::Null));
            let both = configs.zip(plans);
            Value::list(both.map(|(config, plan)| completed(element, config, plan)))
        }
        (Kind::Map(element), _, Value::Map(plans)) => Value::map(
            (plans.iter()).map(|(key, plan)| (key, completed(element, member(config, key), plan))),
        ),
        _ => plan.clone(),
    }
}

/// Whether the discriminator in `plan` excludes `attribute`.
pub(crate) fn is_of_another_variant(attribute: &Attribute, plan: &Value) -> bool {
    attribute.validators.iter().any(|validator| {
        let Validator::OnlyWith(name, values) = validator else {
            return false;
        };
        argument(member(plan, name)).is_some_and(|text| !values.contains(&text.as_str()))
    })
}
