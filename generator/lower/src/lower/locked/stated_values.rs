//! Lets the mapping give a value of an enum by its name or by the API's number, whichever users write.
//!
//! ```text
//! mapping    wait: {field: status, done: [2]}      or `done: [ready]`
//! model      done: [ready]                         or `done: [2]`, if the lock keeps the numbers
//! ```

use crate::lower::overrides::value_names::{documented, respell, respell_literal, respell_texts};
use crate::mapping::keys::AttributeKey;
use crate::model::{
    Attribute, AttributeMap, Fact, NameTable, OnDestroy, Resource, Sign, Switched, ThenRole,
    Validator,
};
use std::collections::BTreeMap;
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::collections::IntoMap;

/// The names that a line may have for an attribute's values.
struct Spelling {
    /// Those that users write; `None` if they write the API's values.
    own: Option<NameTable>,
    documented: NameTable,
}

impl Spelling {
    fn of(attribute: &Attribute) -> Self {
        let is_named = attribute.is(Fact::NamedValues) || attribute.has_mapped(AttributeKey::As);
        Self {
            own: if is_named {
                attribute.value_names()
            } else {
                None
            },
            documented: documented(attribute).unwrap_or_default(),
        }
    }

    fn in_api(&self, text: &str) -> String {
        match &self.own {
            Some(own) if own.has_name(text) => own.value_of(text).to_owned(),
            _ => self.documented.value_of(text).to_owned(),
        }
    }

    fn in_terraform(&self, text: &str) -> String {
        let value = self.in_api(text);
        match &self.own {
            Some(own) => own.name_of(&value).to_owned(),
            None => value,
        }
    }
}

/// In its default, its example, its allowed values and the changes that replace.
pub fn in_attribute(attribute: &mut Attribute) {
    let spelling = Spelling::of(attribute);
    if spelling.own.is_some() {
        respell(attribute, &|text| spelling.in_terraform(text));
    }
}

/// In the validators that depend on the value of a sibling.
pub fn in_relations(attributes: &mut AttributeMap) {
    let spellings: BTreeMap<_, _> = attributes
        .iter()
        .map(|(name, attribute)| (name.clone(), Spelling::of(attribute)))
        .into_map();
    for check in attributes
        .values_mut()
        .flat_map(|member| &mut member.validators)
    {
        if let Validator::OnlyWith { attribute, values }
        | Validator::NeededWith { attribute, values } = check
            && let Some(spelling) = spellings.get(&*attribute)
        {
            respell_texts(values, &|text| spelling.in_terraform(text));
        }
    }
}

/// In waits, switches and the reset on destroy, which compare Terraform's values. A soft delete compares the API's.
pub fn in_resource(resource: &mut Resource) {
    let spelling_at = |address: &str| resource.attributes.find(address).map(Spelling::of);
    for wait in &mut resource.waiting.waits {
        if let Sign::Attribute(address) = &wait.sign
            && let Some(spelling) = spelling_at(address)
        {
            respell_texts(&mut wait.done, &|text| spelling.in_terraform(text));
            respell_texts(&mut wait.fail, &|text| spelling.in_terraform(text));
        }
    }
    for then in &mut resource.operations.then {
        let ThenRole::Switch(switch) = &mut then.role else {
            continue;
        };
        let required = switch.requires.iter_mut();
        let required = required
            .flat_map(|(address, values)| values.iter_mut().map(move |value| (address, value)));
        for (address, value) in switch.sets.iter_mut().chain(required) {
            if let (Switched::To(text), Some(spelling)) = (value, spelling_at(address)) {
                *text = spelling.in_terraform(text);
            }
        }
    }
    if let OnDestroy::Reset(values) = &mut resource.on_destroy {
        for (address, value) in values {
            if let Some(spelling) = spelling_at(address).filter(|spelling| spelling.own.is_some()) {
                respell_literal(value, &|text| spelling.in_terraform(text));
            }
        }
    }
    if let Some(mark) = &mut resource.soft_delete
        && let Some(attribute) = at_pointer(&resource.attributes, &mark.field)
    {
        let spelling = Spelling::of(attribute);
        respell_texts(&mut mark.values, &|text| spelling.in_api(text));
    }
}

/// The attribute that responses have at the JSON `pointer`.
fn at_pointer<'a>(attributes: &'a AttributeMap, pointer: &str) -> Option<&'a Attribute> {
    attributes.values().find_map(|attribute| {
        let own = PropertyPath::new(&attribute.wire).to_pointer();
        match PropertyPath::new(pointer).below(&own)? {
            "" => Some(attribute),
            rest => at_pointer(attribute.kind.object()?, rest),
        }
    })
}
