//! A part for each attribute. Fully expanded, a type may have millions, so an object that recurs has parts only once,
//! and a computed object has only a digest of each member.

use super::{Fields, Parts, canonical, effective, fields, recorded, table};
use crate::spelling::name_of;
use gen_model::model::{Attribute, AttributeMap, Attributes, Kind, Presence};
use serde_json::json;
use std::cell::RefCell;
use std::collections::{HashMap, VecDeque};
use std::rc::Rc;
use std::sync::LazyLock;
use tfsdk_conventions::secret;

/// The digests of the members of each nested object, by its identity. It must not outlive the model.
#[derive(Default)]
pub struct Objects(RefCell<HashMap<usize, Rc<Fields>>>);

impl Objects {
    /// The parts are named `LABEL ADDRESS`.
    pub fn parts(&self, label: &str, attributes: &AttributeMap) -> Parts {
        let top = attributes.iter();
        let mut waiting = VecDeque::from_iter(top.map(|(name, member)| (name.clone(), member)));
        let mut first_addresses = HashMap::<Rc<Fields>, String>::new();
        let mut parts = Parts::new();
        while let Some((address, attribute)) = waiting.pop_front() {
            let name = address.rsplit('.').next().unwrap_or(&address);
            let mut fields = own_fields(name, attribute);
            fields.extend(recorded::recent_fields(attribute));
            if let Some(members) = attribute.kind.object() {
                let digests = self.digests(members);
                if let Some(first) = first_addresses.get(&digests) {
                    fields.insert("members".to_owned(), json!(format!("as in {first}")));
                } else if attribute.presence == Presence::Computed {
                    fields.extend(Fields::clone(&digests));
                } else {
                    for (name, member) in members.iter() {
                        waiting.push_back((format!("{address}.{name}"), member));
                    }
                }
                first_addresses
                    .entry(digests)
                    .or_insert_with(|| address.clone());
            }
            parts.insert(format!("{label} {address}"), fields);
        }
        parts
    }

    fn digests(&self, members: &Attributes) -> Rc<Fields> {
        if let Some(known) = self.0.borrow().get(&members.identity()) {
            return Rc::clone(known);
        }
        let mut digests = Fields::new();
        for (name, member) in members.iter() {
            let inner = member.kind.object().map(|inner| self.digests(inner));
            let whole = json!([own_fields(name, member), inner.as_deref()]);
            digests.insert(format!("members.{name}"), fields::digest(whole));
        }
        let digests = Rc::new(digests);
        self.0
            .borrow_mut()
            .insert(members.identity(), Rc::clone(&digests));
        digests
    }
}

/// How it differs from an optional string, without its members.
fn own_fields(name: &str, attribute: &Attribute) -> Fields {
    static DEFAULTS: LazyLock<Fields> = LazyLock::new(|| fields::of(json!(Attribute::default())));
    let mut own = Attribute {
        kind: Kind::default(),
        clear: attribute.effective_clear(),
        reset: attribute.effective_reset().cloned(),
        ..attribute.clone()
    };
    canonical::omit_default_paths(name, &mut own);
    table::sort_tables(&mut own);
    let recorded = recorded::take_of_attribute(&mut own);
    let mut stored = effective(json!(own), recorded, &own.reasons);
    stored["kind"] = json!(type_name(&attribute.kind));
    stored["masked_by_description"] = json!(is_masked_by_description(name, attribute));
    let mut fields = fields::of(stored);
    fields.retain(|field, value| DEFAULTS.get(field) != Some(&*value));
    fields
}

/// The provider keeps a value out of its logs if the description calls it a secret.
fn is_masked_by_description(name: &str, attribute: &Attribute) -> bool {
    let is_masked_anyway = attribute.sensitive || attribute.write_only || secret::is_masked(name);
    let can_be_masked = !matches!(attribute.kind, Kind::Boolean | Kind::Integer | Kind::Number);
    can_be_masked && !is_masked_anyway && secret::is_described(name, &attribute.description)
}

fn type_name(kind: &Kind) -> String {
    match kind {
        Kind::List(element) => format!("list({})", type_name(element)),
        Kind::Set(element) => format!("set({})", type_name(element)),
        Kind::Map(element) => format!("map({})", type_name(element)),
        Kind::Object(_) => "object".to_owned(),
        scalar => name_of(scalar),
    }
}
