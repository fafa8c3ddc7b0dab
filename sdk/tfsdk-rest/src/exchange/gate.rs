//! The gate that every body passes before it is sent, also that of an element. It supplies the values that go back
//! unconverted, stops a conversion that would lose one, drops masks, hides the converted forms of secrets, and tells the ledger which secrets the body has.
//!
//! | When | File | Job |
//! | --- | --- | --- |
//! | Before the expressions | `hooks/stored.rs` | Picks the values that go back unconverted |
//! | After them | `hooks/restore/` | Compares the read with `to(from(read))`, and puts back what the `from` hides from the state |
//! | After them | `exchange/conversion_losses.rs` | Stops the request if a hidden part cannot go back, or if nothing shows in which form a value with only a `to` must be sent |
//! | After them | `wire/request/mask_filter.rs` | Drops the masks, such as `****`, that the read had in place of secrets. `write/check/` then stops the request if that erases one |
//! | For each secret | `hooks/secrets.rs` | Builds the request again without it, which shows whether the request has the secret, and in which form |

use super::Exchange;
use crate::declaration::{Body, Method, Operation};
use crate::failure::Failure;
use crate::hooks::{Draft, Evidence, Probe, Read, Transforms};
use crate::value::secrets::mask;
use crate::value::{elements, embedded};
use crate::wire::request::{
    Content, Decision, MaskFilter, Others, Payload, Request, RewrittenSecrets, View, element_body,
    kind, object_body,
};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder::{self, ElementEdit};

impl Exchange<'_> {
    /// Builds a request that is about to be sent.
    pub(super) fn build_to_send(&self, draft: Draft<'_>) -> Result<Request, Failure> {
        let Some(decision) = draft.decision else {
            return self.build_masked(draft);
        };
        let evidence = self.read_so_far(draft.operation, decision, draft.current)?;
        let draft = Draft {
            evidence: Some(&evidence),
            others: Others {
                masks: Some(&evidence.masks),
                ..draft.others
            },
            ..draft
        };
        let request = draft.build(self.transforms)?;
        let payload = Payload::of(&request);
        // Masking builds further bodies, whose losses do not count.
        self.require_no_loss(draft.operation, decision, &evidence, &payload)?;
        self.mask_converted_forms(draft);
        self.require_no_hidden_removal(draft.operation, decision, draft.current)?;
        self.note_body(draft.operation, decision, &evidence, &payload);
        let mut rewritten = RewrittenSecrets::default();
        if let Some(transforms) = self.rewriting(draft.operation) {
            let probe = Probe {
                transforms,
                decision: Some(decision),
                build: &|decision, transforms| draft.payload(decision, transforms),
            };
            rewritten = probe.rewritten(draft.operation, &payload);
        }
        self.ledger().expect_secrets(rewritten);
        Ok(request)
    }

    /// Whether the expressions make another request of `decision` without its value at `address`. `sources` has the object
    /// that an echo starts from, and `$current`.
    pub(crate) fn depends_on(
        &self,
        operation: &'static Operation,
        arguments: &Value,
        decision: &Decision,
        sources: [Option<&Json>; 2],
        address: &str,
    ) -> bool {
        let Some(transforms) = self.rewriting(operation) else {
            return false;
        };
        self.with_draft(operation, arguments, Some(decision), sources, |draft| {
            let probe = Probe {
                transforms,
                decision: Some(decision),
                build: &|decision, transforms| draft.payload(decision, transforms),
            };
            probe.depends_on(address)
        })
    }

    /// The part of the object that a write of `decision` sends, before any expression. An echo starts from `echoed`.
    pub(crate) fn object_to_send(
        &self,
        operation: &Operation,
        decision: &Decision,
        echoed: Option<&Json>,
    ) -> Result<Json, Failure> {
        let is_main = self.is_main(operation);
        let kept = self.pre_read().kept_by_request(is_main);
        let others = Others {
            current: echoed,
            kept: &kept,
            blanks_omitted: is_main && self.pre_read().blanks_omitted(),
            ..Others::default()
        };
        let mut object = object_body(operation, decision, others)?;
        self.read_so_far(operation, decision, None)?
            .masks
            .apply(&mut object);
        Ok(object)
    }

    /// Builds any request, and masks what it has made of secrets in all further messages and logs.
    pub(super) fn build_masked(&self, draft: Draft<'_>) -> Result<Request, Failure> {
        let request = draft.build(self.transforms)?;
        self.mask_converted_forms(draft);
        Ok(request)
    }

    fn mask_converted_forms(&self, draft: Draft<'_>) {
        if let Some(transforms) = self.rewriting(draft.operation) {
            let probe = Probe {
                transforms,
                decision: draft.decision,
                build: &|decision, transforms| draft.payload(decision, transforms),
            };
            self.mask_texts(&probe.converted_forms());
        }
    }

    /// The JSON of an element that `operation` sends in its parent: a new one, or `current` with the changes applied.
    pub(crate) fn element_to_send(
        &self,
        operation: &Operation,
        decision: &Decision,
        current: Option<&Json>,
    ) -> Result<Json, Failure> {
        let evidence = Evidence {
            view: Some(View::Whole),
            is_full: true,
            ..self.read_so_far(operation, decision, current)?
        };
        let writable = current.map(|json| self.writable(json)).transpose()?;
        let build = |decision: &Decision, transforms: Option<Transforms<'_>>| {
            let mut json = element_body(decision, writable.as_ref())?;
            if let Some(transforms) = transforms {
                json = transforms.element(decision, json, current, Some(&evidence))?;
            }
            evidence.masks.apply(&mut json);
            Ok::<_, Failure>(json)
        };
        let json = build(decision, self.transforms)?;
        let payload = Payload::of_json(&json);
        self.require_no_loss(operation, decision, &evidence, &payload)?;
        self.note_body(operation, decision, &evidence, &payload);
        if let Some(transforms) = self.transforms {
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
            let rewritten = probe.rewritten(operation, &payload);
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
    pub(super) fn read_so_far(
        &self,
        operation: &Operation,
        decision: &Decision,
        current: Option<&Json>,
    ) -> Result<Evidence, Failure> {
        let objects = self.pre_read().newest_first();
        let (mut reads, mut shown) = (Vec::new(), Vec::from_iter(current));
        for object in &objects {
            shown.extend([object.raw(), &object.captured.json]);
            if let Some(transforms) = self.transforms.filter(|all| all.converts_attributes()) {
                let mut raw = transforms.before_update().reshaped(object.raw().clone())?;
                for (place, value) in &object.captured.original_parts {
                    raw.insert(place, value.clone());
                }
                reads.push(Read {
                    raw,
                    converted: object.captured.json.clone(),
                    original: object.raw().clone(),
                });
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
        let masks = MaskFilter::new(decision, &shown, states);
        let is_change = |address: &str| address.ends_with(".added") || is_removed_member(address);
        let (read_as_sent, defaults) = self.known_forms();
        let pre_read = self.pre_read();
        Ok(Evidence {
            reads,
            original: self.transforms.and_then(|_| pre_read.original()),
            masks,
            is_incremental: placeholder::in_template(template).any(is_change),
            view: Some(View::of(operation)),
            is_full: self.is_main(operation) && matches!(kind(operation), Body::Full | Body::Echo),
            read_as_sent,
            defaults,
            refused: pre_read.sent_back.refused.clone(),
            must_convert: pre_read.sent_back.must_convert.clone(),
            ..Evidence::default()
        })
    }

    /// What earlier RPCs have learned for a `to` without a `from`.
    fn known_forms(&self) -> (BTreeSet<String>, BTreeMap<String, Json>) {
        if !self.transforms.is_some_and(Transforms::converts_attributes) {
            return Default::default();
        }
        let Some((binding, private)) = &self.object else {
            return Default::default();
        };
        let record = private.get();
        // The first values of an imported object or of a singleton need not be the result of omitting them.
        let is_posted = binding
            .create
            .iter()
            .any(|create| create.method == Method::Post);
        let was_new = is_posted || binding.delete.is_some() || binding.element.is_some();
        let defaults = if was_new && !record.was_imported() {
            record.memory.defaults()
        } else {
            BTreeMap::new()
        };
        (record.read_as_sent.clone(), defaults)
    }

    /// Records what the next attempt and the checks afterwards must know of a finished body.
    fn note_body(
        &self,
        operation: &Operation,
        decision: &Decision,
        evidence: &Evidence,
        payload: &Payload,
    ) {
        if self.pre_read().latest().is_none() {
            return;
        }
        let body = payload.json();
        self.note_echoed(operation, decision.content(), &body);
        if !evidence.restored.borrow().is_empty() {
            self.mask_undeclared_secrets(&body);
        }
        let rewrites_whole = self
            .transforms
            .is_some_and(|all| all.rewrites_whole(operation));
        if evidence.is_full && rewrites_whole {
            let (names, mut dropped) = (payload.names(), self.pre_read().kept().to_vec());
            dropped.retain(|property| !names.contains(&property.name()));
            self.pre_read().sent_back.dropped = dropped;
        }
        let sent_back = &mut self.pre_read().sent_back;
        sent_back.restored = evidence.restored.take();
        sent_back.unconverted = evidence.unconverted.take();
    }

    /// No attribute has the values that a `from` hides, so only their names show which of them an error must not quote.
    pub(crate) fn mask_undeclared_secrets(&self, body: &Json) {
        embedded::walk("", body, &mut |_, object| {
            for (name, value) in object.as_object().into_iter().flatten() {
                if let Some(text) = value.as_str()
                    && mask::is_secret_name(mask::subject(object, name))
                {
                    self.foreign.add(text);
                }
            }
        });
    }
}

pub(super) fn has_string(value: &Value, text: &str) -> bool {
    match value.undynamic() {
        Value::String(own) => own == text,
        Value::Object(all) | Value::Map(all) => all.values().any(|inner| has_string(inner, text)),
        other => elements(other).iter().any(|inner| has_string(inner, text)),
    }
}

fn is_removed_member(address: &str) -> bool {
    address.ends_with(".removed")
        || matches!(
            ElementEdit::parse(address),
            Some((_, ElementEdit::Remove, _))
        )
}
