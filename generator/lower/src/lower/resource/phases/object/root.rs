//! Lowers the fields of a resource's top-level object to attributes, before parameters and overrides are added.

use crate::diagnostic::Sink;
use crate::infer::{self, Form};
use crate::lower::attribute::scope::Updatable;
use crate::lower::attribute::tree::AttributeTree;
use crate::lower::attribute::{max_depth, noise, settings::leave_defaults_to_server};
use crate::lower::context::Subject;
use crate::lower::field::conventions::PathParameters;
use crate::lower::identity::parent_name;
use crate::lower::operation::bodies::Bodies;
use crate::lower::operation::crud::Crud;
use crate::lower::overrides::rules::{Owner, Settings};
use crate::mapping::OperationMapping;
use crate::model::{AttributeMap, Reason};
use std::rc::Rc;
use tfsdk_conventions::placeholder;

pub struct Root<'a> {
    pub attributes: AttributeMap,
    /// The overrides, which are applied once parameters have their attributes too.
    pub settings: Settings<'a>,
    pub reasons: Vec<Reason>,
}

impl<'a> Root<'a> {
    /// Lowers the object's fields to attributes, and drops the unusable and noisy ones. Fails
    /// if none remain. `variant` selects one variant of a split resource.
    pub fn of(
        subject: Subject<'a>,
        crud: &Crud<'_>,
        bodies: &Bodies<'_>,
        variant: Option<&str>,
        sink: &mut Sink,
    ) -> Result<Self, String> {
        let (context, proposal, type_entry) = (subject.context, subject.proposal, subject.entry);
        let name = &proposal.name;
        let updatable = crud.update.map_or(Updatable::No, |_| Updatable::Yes);
        let mut scope = subject.scope(&bodies.object.position, updatable);
        scope.only = variant.map(str::to_owned);
        let item = crud.reading.named;
        let mut parameters = PathParameters::of(context.api, crud.create, item);
        let all = infer::parameters(&item.path).into_iter().rev().skip(1);
        let parents = all.filter_map(|one| parent_name::of(subject, &item.path, &one));
        parameters.item.splice(..0, parents);
        scope.parameters = parameters.into();
        // Rules also match a split variant by the name of its entry.
        let entry = subject.entry_name();
        let mut settings =
            context
                .rules
                .of(Owner::Resource, &[name, entry], &bodies.shapes, type_entry);
        settings.is_followed = true;
        settings.add_mentions(&mut scope);
        let mut scope = settings.reshape(&bodies.shapes, scope);
        if bodies.is_assumed {
            Rc::make_mut(&mut scope.overrides).is_open = true;
        }
        if let Some(type_entry) = type_entry {
            let is_spelled_out = [&type_entry.create, &type_entry.update].map(|step| {
                let template = step.as_ref().and_then(OperationMapping::template);
                template.is_some_and(|text| !placeholder::has_others(text))
            });
            Rc::make_mut(&mut scope.overrides)
                .corrections
                .has_closed_template = is_spelled_out;
        }
        let scope = settings.correct(&bodies.shapes, scope, None);
        let mut tree = AttributeTree::lower(context.api, &bodies.shapes, scope, name, sink);
        let mut reasons = proposal.reasons.clone();
        reasons.extend(tree.prune_resource(entry, type_entry, sink)?);
        reasons.extend_from_slice(&bodies.reasons);
        reasons.extend(tree.take_dropped());
        let (mut attributes, scope) = (tree.attributes, tree.scope);
        max_depth::report(&scope, &attributes, name, type_entry, sink);
        let named = settings.named(&attributes);
        let supplied = bodies.named_parts(&attributes);
        reasons.extend(noise::leave_out(&mut attributes, &|address| {
            named.contains(address) || supplied.contains(address)
        }));
        let is_setting = proposal.form != Form::Item
            && crud
                .update
                .is_some_and(|update| std::ptr::eq(update, crud.create));
        if is_setting {
            leave_defaults_to_server(&mut attributes);
        }
        bodies.adjust(&mut attributes);
        super::json_api_copies::merge(subject, &bodies.shapes, &mut attributes);
        if attributes.is_empty() {
            return Err("its schemas declare no properties".to_owned());
        }
        Ok(Self {
            attributes,
            settings,
            reasons,
        })
    }
}
