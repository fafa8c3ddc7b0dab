//! The gate that every body passes before it is sent, also that of an element. It supplies the values that go back
//! unconverted, drops masks, hides the converted forms of secrets, and tells the ledger which secrets the body has.

use super::Exchange;
use crate::declaration::{Body, Operation};
use crate::failure::Failure;
use crate::hooks::{Draft, Probe, Read, Transforms};
use crate::wire::request::{
    Content, Decision, MaskFilter, Masks, Others, Payload, Request, RewrittenSecrets, element_body,
};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder::{self, ElementEdit};

impl Exchange<'_> {
    /// Builds a request that is about to be sent.
    pub(super) fn build_to_send(&self, draft: Draft<'_>) -> Result<Request, Failure> {
        let Some(decision) = draft.decision else {
            return self.build_masked(draft);
        };
        let (reads, masks) = self.read_so_far(draft.operation, decision, draft.current)?;
        let draft = Draft {
            reads: &reads,
            others: Others {
                masks: Some(&masks),
                ..draft.others
            },
            ..draft
        };
        let request = self.build_masked(draft)?;
        self.watch_dropped(&masks, decision);
        let mut rewritten = RewrittenSecrets::default();
        if let Some(transforms) = self.rewriting(draft.operation) {
            let probe = Probe {
                transforms,
                decision: Some(decision),
                build: &|decision, transforms| draft.payload(decision, transforms),
            };
            rewritten = probe.rewritten(draft.operation, &Payload::of(&request));
        }
        self.ledger().expect_secrets(rewritten);
        Ok(request)
    }

    /// Builds any request, and masks what it has made of secrets in all further messages and logs.
    pub(super) fn build_masked(&self, draft: Draft<'_>) -> Result<Request, Failure> {
        let request = draft.build(self.transforms)?;
        if let Some(transforms) = self.rewriting(draft.operation) {
            let probe = Probe {
                transforms,
                decision: draft.decision,
                build: &|decision, transforms| draft.payload(decision, transforms),
            };
            self.mask_texts(&probe.converted_forms());
        }
        Ok(request)
    }

    /// The JSON of an element that `operation` sends in its parent: a new one, or `current` with the changes applied.
    pub(crate) fn element_to_send(
        &self,
        operation: &Operation,
        decision: &Decision,
        current: Option<&Json>,
    ) -> Result<Json, Failure> {
        let (reads, masks) = self.read_so_far(operation, decision, current)?;
        let limited = self.beyond_basic_points();
        let writable = current.map(|json| limited.writable(json)).transpose()?;
        let build = |decision: &Decision, transforms: Option<Transforms<'_>>| {
            let mut json = element_body(decision, writable.as_ref())?;
            if let Some(transforms) = transforms {
                json = transforms.element(decision, json, current, &reads)?;
            }
            masks.apply(&mut json);
            Ok::<_, Failure>(json)
        };
        let json = build(decision, limited.transforms)?;
        self.watch_dropped(&masks, decision);
        if let Some(transforms) = limited.transforms {
            let probe = Probe {
                transforms,
                decision: Some(decision),
                build: &|other, transforms| {
                    Ok(Payload::of_json(&build(
                        other.unwrap_or(decision),
                        transforms,
                    )?))
                },
            };
            self.mask_texts(&probe.converted_forms());
            let rewritten = probe.rewritten(operation, &Payload::of_json(&json));
            self.ledger().expect_secrets(rewritten);
        }
        Ok(json)
    }

    /// Masks the forms in which earlier requests had the known secrets, because any response may quote them.
    pub(super) fn mask_converted_secrets(&self) {
        let Some(transforms) = self.transforms else {
            return;
        };
        self.mask_texts(&transforms.converted_secrets());
        let prior = transforms.known().prior.value();
        let Some((binding, _)) = self.object.as_ref().filter(|_| !prior.is_null()) else {
            return;
        };
        let transforms = transforms.without_hooks();
        let transforms = transforms.knowing(transforms.known().config(prior).plan(prior));
        if let Some(create) = &binding.create
            && transforms.rewrites(create)
        {
            let draft = Draft::of(create, self.source(prior));
            let decision = Decision::of(self.attributes, Content::of_arguments(prior));
            let probe = Probe {
                transforms,
                decision: Some(&decision),
                build: &|decision, transforms| draft.payload(decision, transforms),
            };
            self.mask_texts(&probe.converted_forms());
        }
    }

    fn mask_texts(&self, texts: &BTreeSet<String>) {
        texts.iter().for_each(|text| self.foreign.add(text));
    }

    fn rewriting(&self, operation: &Operation) -> Option<Transforms<'_>> {
        (self.transforms).filter(|transforms| transforms.rewrites(operation))
    }

    /// The values and the masks that the reads before this write have shown.
    fn read_so_far(
        &self,
        operation: &Operation,
        decision: &Decision,
        current: Option<&Json>,
    ) -> Result<(Vec<Read>, MaskFilter), Failure> {
        let objects = self.pre_read().newest_first();
        let (mut reads, mut shown) = (Vec::new(), Vec::from_iter(current));
        for object in &objects {
            shown.extend([object.raw(), &object.captured.json]);
            if let Some(transforms) = self.transforms.filter(|all| all.converts_attributes()) {
                let mut raw = transforms.reshaped(object.raw().clone())?;
                for (place, value) in &object.captured.original_parts {
                    raw.insert(place, value.clone());
                }
                let converted = object.captured.json.clone();
                reads.push(Read { raw, converted });
            }
        }
        let template = match operation.body {
            Body::Fixed(text) => text,
            _ => "",
        };
        // A removal stores nothing, and may have to name its element by a mask.
        if placeholder::in_template(template).any(is_removed_member) {
            shown.clear();
        }
        let states = |text: &str| {
            template.contains(text) || self.transforms.is_some_and(|all| all.has_literal(text))
        };
        Ok((reads, MaskFilter::new(decision, &shown, states)))
    }

    /// Has the object checked afterwards for the secrets whose masks the body has lost.
    fn watch_dropped(&self, filter: &MaskFilter, decision: &Decision) {
        let latest = self.pre_read().latest();
        if let Some(read) = latest
            && filter.has_dropped()
        {
            let masks = Masks::of(self.attributes, decision.content(), &read.value);
            (self.omitted_secrets()).set_masked(masks, read.captured.json.clone());
        }
    }
}

fn is_removed_member(address: &str) -> bool {
    address.ends_with(".removed")
        || matches!(
            ElementEdit::parse(address),
            Some((_, ElementEdit::Remove, _))
        )
}
