//! Hand-written validators and plan modifiers of single attributes, at any depth.

use super::Object;
use super::site::Site;
use crate::declaration::Layout;
use crate::value::{member, pair};
use tfsdk::model::IntoValue;
use tfsdk::resource::ModifyPlanResponse;
use tfsdk::{AttributePath, Diagnostics, Value};

/// The plan of one attribute. Inside a collection, the hook runs once for each element.
#[derive(Debug)]
pub struct AttributePlan<'a> {
    pub(super) occurrence: Occurrence<'a>,
    pub(super) plan: &'a mut Value,
    pub(super) resource: [&'a Value; 2],
    pub(super) replaces: bool,
}

impl<'a> AttributePlan<'a> {
    /// The configured value, which may be null or unknown.
    pub fn config(&self) -> &'a Value {
        self.occurrence.config
    }

    /// The value in the prior state; null during a create, and in a new element.
    pub fn prior(&self) -> &'a Value {
        self.occurrence.prior
    }

    /// The planned value.
    pub fn plan(&self) -> &Value {
        self.plan
    }

    /// The configuration of the whole resource.
    pub fn resource_config(&self) -> Object<'a> {
        Object::new(self.resource[0])
    }

    /// The prior state of the whole resource; null during a create.
    pub fn resource_prior(&self) -> Object<'a> {
        Object::new(self.resource[1])
    }

    /// Plans `value`. The attribute must be computed and not configured.
    pub fn set(&mut self, value: impl IntoValue) {
        *self.plan = value.into_value();
    }

    /// Plans the prior value. For a configured attribute, this suppresses the diff.
    pub fn keep_prior(&mut self) {
        if !self.prior().is_null() {
            self.plan.clone_from(self.occurrence.prior);
        }
    }

    /// Plans "known after apply". The attribute must be computed and not configured.
    pub fn leave_open(&mut self) {
        *self.plan = Value::unknown();
    }

    /// Replaces the resource if this attribute changes.
    pub fn replace(&mut self) {
        self.replaces = true;
    }
}

/// Runs each validator on the known values that are configured for its attribute.
pub(crate) fn validate_attributes(layout: &Layout, config: &Value) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    for (address, hook) in layout.validators {
        let site = Site::of_resource(layout.type_name, "validate").at(address);
        let root = Occurrence::root(config, &Value::Null);
        root.visit(address, &mut config.clone(), &mut |found, value| {
            if !value.is_null()
                && value.is_wholly_known()
                && let Err(why) = site.run(|| hook(value, Object::new(config)))
            {
                diagnostics.attribute_error(found.path, "Invalid attribute value", why);
            }
        });
    }
    diagnostics
}

/// Runs the plan modifiers for a create or an update. `proposed` is the engine's plan.
pub(crate) fn plan_attributes(
    layout: &Layout,
    resource @ [config, prior]: [&Value; 2],
    proposed: &Value,
    response: &mut ModifyPlanResponse,
) {
    if layout.plan_modifiers.is_empty() {
        return;
    }
    let before = response.plan.clone();
    for (address, hook) in layout.plan_modifiers {
        let site = Site::of_resource(layout.type_name, "plan").at(address);
        let root = Occurrence::root(config, prior);
        root.visit(address, &mut response.plan, &mut |occurrence, plan| {
            let path = occurrence.path.clone();
            let mut planning = AttributePlan {
                occurrence,
                plan,
                resource,
                replaces: false,
            };
            let outcome = site.run(|| hook(&mut planning));
            if planning.plan() == planning.prior() {
                response.requires_replace.retain(|other| *other != path);
            } else if planning.replaces && !prior.is_null() {
                response.requires_replace.push(path.clone());
            }
            if let Err(why) = outcome {
                let diagnostics = &mut response.diagnostics;
                diagnostics.attribute_error(path, "Cannot plan the attribute", why);
            }
        });
    }
    if response.plan != before
        && config.is_wholly_known()
        && is_unchanged([&response.plan, proposed, prior])
    {
        response.plan.clone_from(prior);
        response.requires_replace.clear();
    }
}

/// Whether the plan differs only in the values that the engine made unknown because it expected an update.
fn is_unchanged([plan, proposed, prior]: [&Value; 3]) -> bool {
    match (plan, prior) {
        (Value::Unknown(_), _) => proposed.is_unknown(),
        (Value::Object(members), Value::Object(_)) => members
            .iter()
            .all(|(name, one)| is_unchanged([one, member(proposed, name), member(prior, name)])),
        (Value::List(all), Value::List(priors)) if all.len() == priors.len() => {
            let proposed = proposed.as_elements().unwrap_or(all);
            let mut triples = all.iter().zip(proposed).zip(priors);
            triples.all(|((one, proposed), prior)| is_unchanged([one, proposed, prior]))
        }
        _ => plan == prior,
    }
}

/// One value at an address, with its counterparts.
#[derive(Clone, Debug)]
pub(super) struct Occurrence<'a> {
    path: AttributePath,
    config: &'a Value,
    prior: &'a Value,
}

type Visitor<'v, 'a> = dyn FnMut(Occurrence<'a>, &mut Value) + 'v;

impl<'a> Occurrence<'a> {
    pub(super) fn root(config: &'a Value, prior: &'a Value) -> Self {
        Self {
            path: AttributePath::root(),
            config,
            prior,
        }
    }

    fn member(&self, path: AttributePath, name: &str) -> Self {
        Self {
            path,
            config: member(self.config, name),
            prior: member(self.prior, name),
        }
    }

    fn visit(&self, address: &str, value: &mut Value, visitor: &mut Visitor<'_, 'a>) {
        match value {
            Value::Object(members) => {
                let (name, rest) = address.split_once('.').unwrap_or((address, ""));
                let own = self.member(self.path.attribute(name), name);
                match members.get_mut(name) {
                    Some(value) if rest.is_empty() => visitor(own, value),
                    Some(value) => own.visit(rest, value, visitor),
                    None => {}
                }
            }
            Value::Map(entries) => {
                for (key, entry) in entries {
                    self.member(self.path.key(key), key)
                        .visit(address, entry, visitor);
                }
            }
            Value::List(elements) => self.visit_elements(address, elements, true, visitor),
            Value::Set(elements) => {
                self.visit_elements(address, elements, false, visitor);
                *value = Value::set(std::mem::take(elements));
            }
            _ => {}
        }
    }

    /// Terraform matches the elements of lists by index. Those of sets are matched by similarity.
    fn visit_elements(
        &self,
        address: &str,
        elements: &mut [Value],
        is_list: bool,
        visitor: &mut Visitor<'_, 'a>,
    ) {
        let [configs, priors] = [self.config, self.prior].map(|collection| {
            let others = collection.as_elements().unwrap_or_default();
            let positions = match is_list {
                true => (0..elements.len()).map(Some).collect(),
                false => pair(elements, others),
            };
            let found = positions.into_iter().map(|at| others.get(at?));
            Vec::from_iter(found.map(|other| other.unwrap_or(&Value::Null)))
        });
        for ((index, element), (config, prior)) in
            (0..).zip(elements).zip(configs.into_iter().zip(priors))
        {
            let path = match is_list {
                true => self.path.index(index),
                false => self.path.element(element.clone()),
            };
            Self {
                path,
                config,
                prior,
            }
            .visit(address, element, visitor);
        }
    }
}
