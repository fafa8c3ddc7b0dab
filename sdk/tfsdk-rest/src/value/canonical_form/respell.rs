//! Gives a value the spelling of a known one, as far as that keeps its canonical form. For
//! `{readers: (.readers + .writers | unique)}`:
//!
//! ```text
//! known                       value                          result
//! readers [1], writers [2]    readers [1, 2], writers [2]    readers [1], writers [2]
//! readers [1], writers [2]    readers [1, 2, 7], writers [2] unchanged: the forms differ
//! readers [1], writers [2]    readers [1, 2], writers []     unchanged: `readers [1]` would hide the reader 2
//! ```

use super::group::Group;
use super::{NoForm, of_value};
use crate::declaration::{Attribute, Kind, Presence};
use crate::value::{View, collection, elements, member, pair, put};
use std::borrow::Cow;
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk::value::json::Json;

pub(crate) struct Respelling {
    /// `Returned` if the value comes from a response, and else `Configured`.
    view: View,
    /// Why an expression has failed, by the name of each argument that it is about.
    pub failures: BTreeMap<&'static str, String>,
}

impl Respelling {
    pub(crate) fn new(view: View) -> Self {
        Self {
            view,
            failures: BTreeMap::new(),
        }
    }

    /// Respells `object` by the expressions of its own `attributes`, and not by those further inside.
    pub(crate) fn object<'v>(
        &mut self,
        attributes: &'static [Attribute],
        known: &Value,
        mut object: Cow<'v, Value>,
    ) -> Cow<'v, Value> {
        if known.as_object().is_none() || object.as_object().is_none() {
            return object;
        }
        for attribute in attributes {
            if attribute.own_form().is_some() && self.view.counts(attribute) {
                let name = attribute.name;
                let respelled = self.value(attribute, member(known, name), member(&object, name));
                if let Some(respelled) = respelled {
                    put(object.to_mut(), name, respelled);
                }
            }
        }
        let group = Group::among(attributes);
        match group.and_then(|group| self.group(&group, known, &object)) {
            Some(respelled) => Cow::Owned(respelled),
            None => object,
        }
    }

    /// Respells `value` by the expressions at every depth.
    pub(crate) fn everywhere(&mut self, kind: &Kind, known: &Value, value: &Value) -> Value {
        if known == value || !kind.has(Attribute::has_canonical_form) {
            return value.clone();
        }
        match (kind, value) {
            (Kind::Object(attributes), Value::Object(_)) => {
                let mut object = value.clone();
                for attribute in attributes.iter().filter(|inner| inner.is_argument()) {
                    let [known, value] = [known, value].map(|side| member(side, attribute.name));
                    let respelled = self.everywhere(&attribute.kind, known, value);
                    put(&mut object, attribute.name, respelled);
                }
                self.object(attributes, known, Cow::Owned(object))
                    .into_owned()
            }
            (Kind::List(element) | Kind::Set(element), Value::List(all) | Value::Set(all)) => {
                let parts = with_partners(all, elements(known));
                let parts = parts.map(|(part, known)| self.everywhere(element, known, part));
                collection(kind, parts.collect())
            }
            (Kind::Map(element), Value::Map(entries)) => Value::map(
                entries
                    .iter()
                    .map(|(key, entry)| (key, self.everywhere(element, member(known, key), entry))),
            ),
            _ => value.clone(),
        }
    }

    /// By the attribute's own expression. `None` if the value stays.
    fn value(
        &mut self,
        attribute: &'static Attribute,
        known: &Value,
        value: &Value,
    ) -> Option<Value> {
        // Only a collection has a form while it is unset: that of an empty one.
        let is_unset = known.is_null() || value.is_null();
        if known == value || (is_unset && attribute.kind.element().is_none()) {
            return None;
        }
        if let Some(group) = Group::inside(attribute) {
            return self.group(&group, known, value);
        }
        let respelled = argument_like(attribute, known, value);
        if respelled == *value {
            return None;
        }
        let (jq, view) = (attribute.own_form()?, self.view);
        let actual = self.noting(&[attribute], of_value(jq, attribute, value, view))?;
        let wanted = self.noting(&[attribute], of_value(jq, attribute, &respelled, view))?;
        (actual == wanted).then_some(respelled)
    }

    /// By an expression for several members of `object`. `None` if the object stays.
    fn group(&mut self, group: &Group, known: &Value, object: &Value) -> Option<Value> {
        let (mut actual, mut wanted) = (object.clone(), object.clone());
        for attribute in &group.members {
            let name = attribute.name;
            let respelled = argument_like(attribute, member(known, name), member(object, name));
            // The object is taken to have the known value of an argument that responses lack.
            if !self.view.counts(attribute) {
                put(&mut actual, name, respelled.clone());
            }
            put(&mut wanted, name, respelled);
        }
        if actual == wanted {
            return None;
        }
        let actual_form = self.noting(&group.members, group.form(&actual, self.view))?;
        let wanted_form = self.noting(&group.members, group.form(&wanted, self.view))?;
        for attribute in &group.members {
            let forms = [&actual_form, &wanted_form];
            let forms = forms.map(|form| group.form_of_member(form, attribute.name));
            take_if_equal(attribute, forms, &wanted, &mut actual);
        }
        // A member's form may agree only because another member differs too.
        let new_form = self.noting(&group.members, group.form(&actual, self.view))?;
        (new_form == actual_form).then_some(actual)
    }

    fn noting(&mut self, about: &[&Attribute], form: Result<Json, NoForm>) -> Option<Json> {
        if let Err(NoForm::Failed(why)) = &form {
            let names = about.iter().map(|attribute| attribute.name);
            self.failures.extend(names.map(|name| (name, why.clone())));
        }
        form.ok()
    }
}

/// Gives `object` the `wanted` value of `attribute` if its two `forms` agree. The form of a nested object has those of its
/// members, so `{access: {readers: …}}` says nothing about `access.writers`.
fn take_if_equal(
    attribute: &Attribute,
    forms: [Option<&Json>; 2],
    wanted: &Value,
    object: &mut Value,
) {
    let wanted = member(wanted, attribute.name);
    match (attribute.kind, forms) {
        (Kind::Object(members), [Some(Json::Object(_)), Some(Json::Object(_))]) => {
            let mut nested = member(object, attribute.name).clone();
            if wanted.is_null() || nested.is_null() {
                return;
            }
            for inner in members.iter().filter(|inner| inner.is_argument()) {
                let forms = forms.map(|form| form?.get(inner.name));
                take_if_equal(inner, forms, wanted, &mut nested);
            }
            put(object, attribute.name, nested);
        }
        (_, [Some(actual), Some(other)]) if actual == other => {
            put(object, attribute.name, wanted.clone());
        }
        _ => {}
    }
}

/// The `known` value of an argument in place of `value`. Only an argument that may stay unset in a state becomes null.
fn argument_like(attribute: &Attribute, known: &Value, value: &Value) -> Value {
    let may_be_unset =
        attribute.presence == Presence::Optional && attribute.provider_default().is_none();
    if known.is_null() && !may_be_unset {
        return value.clone();
    }
    like(&attribute.kind, known, value)
}

/// `known`, with what the server chooses taken from `value`: unknown values, and computed and unset members.
fn like(kind: &Kind, known: &Value, value: &Value) -> Value {
    match (kind, known) {
        (_, Value::Unknown(_)) => value.clone(),
        (Kind::Object(attributes), Value::Object(_)) => {
            let mut object = known.clone();
            for attribute in attributes.iter().filter(|inner| inner.is_shown()) {
                let [known, own] = [known, value].map(|side| member(side, attribute.name));
                let is_chosen = known.is_null() || !attribute.is_argument();
                let respelled = if is_chosen && !value.is_null() {
                    own.clone()
                } else {
                    like(&attribute.kind, known, own)
                };
                put(&mut object, attribute.name, respelled);
            }
            object
        }
        (Kind::List(element) | Kind::Set(element), Value::List(all) | Value::Set(all))
            if !element.members().is_empty() =>
        {
            let parts = with_partners(all, elements(value));
            let parts = parts.map(|(known, part)| like(element, known, part));
            collection(kind, parts.collect())
        }
        (Kind::Map(element), Value::Map(entries)) => Value::map(
            entries
                .iter()
                .map(|(key, known)| (key, like(element, known, member(value, key)))),
        ),
        _ => known.clone(),
    }
}

/// Each of `own` with the most similar of `others`, or null.
fn with_partners<'v>(
    own: &'v [Value],
    others: &'v [Value],
) -> impl Iterator<Item = (&'v Value, &'v Value)> {
    let partners = pair(own, others).into_iter();
    let partners = partners.map(move |partner| partner.map_or(&Value::Null, |at| &others[at]));
    own.iter().zip(partners)
}
