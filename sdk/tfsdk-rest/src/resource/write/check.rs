//! Checks that a request carries each change: in the plan, among the operations that an update has, and at the end of
//! an apply, among the requests that were accepted. `settle` then confirms by a read what reads can show.

use super::{FollowUp, follow_ups, is_unread, masked_entries};
use crate::convergence::{self, expect_new_secrets};
use crate::declaration::{Attribute, Kind, Method, Operation, Sent, When};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::private_state::Private;
use crate::resource::members::{self, in_parent};
use crate::resource::plan::write_only_versions;
use crate::resource::update::{decide, unconfirmed};
use crate::resource::{RestResource, switches, write};
use crate::value::secrets::may_be_secret;
use crate::value::{at, is_zero, member};
use crate::wire;
use crate::wire::request::{Content, Decision, Phase, View, address, misses_change};
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Diagnostics, Value};

type Chain = Vec<&'static Attribute>;

/// Plans the secrets that a follow-up request may renew as unknown, and warns of what the update cannot do.
pub(crate) fn check_planned_update(
    resource: &RestResource,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let declaration = resource.declaration;
    let unchanged = write_only_versions::unchanged(declaration, &response.plan, request.prior);
    let planned = Content {
        unchanged: &unchanged,
        ..Content::update(request.config, &response.plan, request.prior)
    };
    let mut decision = decide::decide(resource, planned, Default::default());
    unconfirmed::warn_of_unconfirmed_values(resource, &decision, &mut response.diagnostics);
    if response.plan == *request.prior {
        return;
    }
    decide::add_unconfirmed(resource, &mut decision);
    let decision = &decision;
    for chain in uncarried(resource, decision, |chain| can_update(resource, chain)) {
        warn_of_fixed(&chain, &mut response.diagnostics);
    }
    for secret in secrets_at_risk(resource, decision) {
        let fix = match unchanged.iter().find(|(own, _)| *own == secret) {
            Some((_, version)) if !at(request.config, &secret).is_null() => format!(
                "its version is unchanged, so the provider does not send it. Change `{version}` to send it"
            ),
            Some(_) => "the configuration no longer has it. Configure it to keep it".to_owned(),
            None => "the import could not read it. Configure it to keep it".to_owned(),
        };
        response.diagnostics.warning(
            format!("The update may erase a secret: `{secret}`"),
            format!("The request replaces the object that has `{secret}`, and {fix}."),
        );
    }
    masked_entries::warn_of_masked_entries(resource, decision, &mut response.diagnostics);
    let due = decide::update_requests(resource, decision).follow_ups;
    let may_be_due = |then: &Operation| {
        let mut sent = write::in_body(declaration, then)
            .map(|one| member(request.config, one.name))
            .peekable();
        due.iter()
            .any(|one: &FollowUp| std::ptr::eq(one.operation, then))
            || sent.peek().is_none() && !request.config.is_wholly_known()
            || sent.any(|value| !value.is_wholly_known())
    };
    // A request that merely sets a readable value issues no secret, and an unknown one updates all who use it.
    let is_action = |then: &Operation| {
        then.method == Method::Post || write::in_body(declaration, then).all(|one| !one.returned)
    };
    let may_switch = switches::plan::may_switch(resource, request.config, &due);
    if may_switch
        || (follow_ups::follow_ups(resource, When::Update))
            .any(|then| is_action(then) && may_be_due(then))
    {
        expect_new_secrets(declaration, request.config, &mut response.plan);
    }
}

/// The secrets that the requests of an update may erase, and that the object may have: those with a version that a
/// partial body lacks, and those that an import could not read or the configuration has dropped, until one is left out.
pub(crate) fn secrets_at_risk(resource: &RestResource, decision: &Decision) -> Vec<String> {
    let content = decision.content();
    let record = resource.private.get().clone();
    let is_imported = record.was_imported();
    if !is_imported && content.unchanged.is_empty() {
        return Vec::new();
    }
    let mut all = secrets_left_out(resource, decision);
    all.retain(|secret| {
        let is_versioned = content.unchanged.iter().any(|(own, _)| own == secret);
        (is_imported || is_versioned) && !record.left_out.contains(secret)
            || is_versioned && !at(content.config, secret).is_null()
    });
    all
}

/// The secrets that a request of the update lacks, although it replaces the object around them.
fn secrets_left_out(resource: &RestResource, decision: &Decision) -> Vec<String> {
    let requests = decide::update_requests(resource, decision);
    let all = requests.operations().flat_map(|operation| {
        let is_main = (requests.main).is_some_and(|main| std::ptr::eq(main, operation));
        let view = match View::of(operation) {
            View::Whole if is_main && resource.options.keeps_omitted => View::Top,
            view => view,
        };
        let replaces_all = resource.memory().blanks_omitted();
        (decision.seen_by(operation)).omitted_secrets(operation, view, replaces_all)
    });
    let mut all = Vec::from_iter(all);
    all.extend(in_parent::secrets_left_out_of_elements(
        resource.declaration,
        decision,
        requests.main,
    ));
    all.sort();
    all.dedup();
    all
}

/// Warns of the secrets under `ignore_changes` that the update may erase, unless the plan has `announced` that. A plan
/// cannot tell them from those that were never configured. Returns their addresses.
pub(crate) fn warn_of_ignored_secrets(
    resource: &RestResource,
    decision: &Decision,
    announced: &[String],
    diagnostics: &mut Diagnostics,
) -> Vec<String> {
    if !decision.has_ignored() {
        return Vec::new();
    }
    let mut secrets = secrets_left_out(resource, decision);
    secrets.retain(|secret| {
        decision.is_ignored(secret)
            && !announced.contains(secret)
            && !resource.private.get().left_out.contains(secret)
    });
    for secret in &secrets {
        diagnostics.warning(
            format!("The update may erase a secret: `{secret}`"),
            format!(
                "The request replaces the object that has `{secret}`, and `ignore_changes` keeps its value from the \
                 provider. Check it in the API. To send it with each update, remove it from `ignore_changes`."
            ),
        );
    }
    secrets
}

/// Records that an update has left out `secrets`, so that later plans do not warn again unless they were set since.
pub(crate) fn note_left_out(private: &Private, config: &Value, secrets: Vec<String>) {
    let left_out = &mut private.get().left_out;
    left_out.extend(secrets);
    left_out.retain(|secret| lacks(config, &Vec::from_iter(secret.split('.'))));
}

/// Fails before any request if a value that reads show changes, and the resource has no update.
pub(crate) fn check_updatable_at_all(
    resource: &RestResource,
    decision: &Decision,
) -> Result<(), Failure> {
    if resource.declaration.binding.update.is_some() {
        return Ok(());
    }
    let fixed = uncarried(resource, decision, |chain| {
        is_unread(chain) || can_update(resource, chain)
    });
    let names = Vec::from_iter(fixed.iter().map(|chain| address(chain))).join("` and `");
    match fixed.is_empty() {
        true => Ok(()),
        false => Err(Failure::new(format!(
            "The API cannot update objects of this resource type, so `{names}` cannot be changed in place. \
             Replace the object with `terraform apply -replace`."
        ))),
    }
}

/// Warns of each change that no accepted request has carried, and that no read can show, and of unseen new secrets.
pub(crate) fn warn_of_uncarried(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    let declaration = resource.declaration;
    let outdated = exchange.ledger().take_outdated_secrets();
    for secret in outdated {
        let detail = format!(
            "The response to a follow-up request has a mask for `{secret}` that does not fit the value in the \
             state. If the request has renewed it, get the new value from the API."
        );
        diagnostics.warning(
            format!("A secret in the state may be outdated: `{secret}`"),
            detail,
        );
    }
    let is_read = declaration.binding.read.is_some();
    let attributes = Kind::Object(declaration.attributes);
    if is_read && !attributes.has(|one| one.is_argument() && (one.sensitive || is_unread(&[one]))) {
        return;
    }
    let ledger = exchange.ledger().clone();
    let is_done = |chain: &[&Attribute]| {
        // A value such as the month of a key's rotation only triggers an action when it changes.
        let is_trigger = decision.phase == Phase::Create
            && !may_be_secret(chain[0])
            && follow_ups::follow_ups(resource, When::Update).any(|then| {
                then.method == Method::Post && write::takes(declaration, then, chain, Phase::Update)
            });
        // A mask would hide that an expression has dropped a secret.
        let is_dropped = (ledger.accepted())
            .any(|entry| entry.decision.rewritten.dropped.contains(&address(chain)));
        is_read && !is_unread(chain) && !is_dropped
            || is_trigger
            || switches::belongs_to_switch(resource, chain, decision.phase)
            || ledger
                .accepted()
                .any(|entry| write::had(declaration, entry, chain))
    };
    for chain in uncarried(resource, decision, is_done) {
        let detail = "The state has the planned value, but no request had it, and no read shows it. Set it outside \
                      Terraform, or report this to the provider's maintainer.";
        warn(&chain, "was not sent to the API", detail, diagnostics);
    }
}

/// Whether any request of an update can send the last of `chain`.
pub(crate) fn can_update(resource: &RestResource, chain: &[&Attribute]) -> bool {
    carriers(resource, chain, Phase::Update).next().is_some()
        || switches::belongs_to_switch(resource, chain, Phase::Update)
}

fn carriers(
    resource: &RestResource,
    chain: &[&Attribute],
    phase: Phase,
) -> impl Iterator<Item = &'static Operation> {
    let declaration = resource.declaration;
    let (main, when) = match phase {
        Phase::Create => (&declaration.binding.create, When::Create),
        Phase::Update => (&declaration.binding.update, When::Update),
    };
    let main = main
        .iter()
        .filter(move |one| write::takes(declaration, one, chain, phase));
    main.chain(
        (follow_ups::follow_ups(resource, when))
            .filter(|one| write::takes(declaration, one, chain, Phase::Update)),
    )
}

/// The outermost changes for which `is_carried` fails, except those that need no request.
fn uncarried(
    resource: &RestResource,
    decision: &Decision,
    is_carried: impl Fn(&[&Attribute]) -> bool,
) -> Vec<Chain> {
    let mut found: Vec<Chain> = Vec::new();
    decision.walk(&mut |attribute, chain, step| {
        if !step.effect(attribute).is_change() {
            return false;
        }
        let misses = |one| misses_change(one, &address(chain), step);
        let is_partial = || carriers(resource, chain, step.phase).map(misses).min() == Some(true);
        if is_carried(chain) && !(is_unread(chain) && is_partial()) {
            return true;
        }
        let is_stored_only = step.phase == Phase::Update && {
            let record = resource.private.get();
            let is_imported = record.was_imported();
            // The plan has found that a create-only value does not really change, and cannot see a write-only one.
            chain.iter().any(|one| one.replaces || one.write_only)
                || is_option_of_create(resource, chain)
                || step.wanted.is_null() && is_zero(step.prior)
                || !record.created && step.prior.is_null() && is_unread(chain)
                || is_imported && convergence::is_unread(attribute, step.prior, step.wanted)
        };
        let is_new = found.iter().all(|one| address(one) != address(chain));
        if is_new && !is_stored_only && is_for_the_api(resource, chain) {
            found.push(chain.to_vec());
        }
        false
    });
    found
}

/// Whether it only says how to create the object, so that a later change means nothing: no update takes it, no read
/// shows it, and it is no secret. Such an argument replaces the object unless the mapping says otherwise.
fn is_option_of_create(resource: &RestResource, chain: &[&Attribute]) -> bool {
    let Some(attribute) = chain.last() else {
        return false;
    };
    let create = resource.declaration.binding.create.iter();
    let mut in_query = create.flat_map(|create| create.query);
    let is_only_created = chain.iter().any(|one| one.sent == Sent::OnCreate)
        || in_query.any(|(_, argument)| argument.source() == Some(chain[0].name))
        || (follow_ups::follow_ups(resource, When::Create))
            .any(|then| write::takes(resource.declaration, then, chain, Phase::Update));
    is_only_created
        && is_unread(chain)
        && !can_update(resource, chain)
        && !chain.iter().any(|one| may_be_secret(one))
        && !attribute.kind.has(may_be_secret)
}

/// False for the identity, for sets with their own requests, and for arguments that only the provider uses: in
/// hooks, or to read or delete the object.
fn is_for_the_api(resource: &RestResource, chain: &[&Attribute]) -> bool {
    let declaration = resource.declaration;
    let binding = declaration.binding;
    let is_in = |one: &Operation| write::takes(declaration, one, chain, Phase::Update);
    let mut others = binding.read.iter().chain(&binding.delete);
    let mut writes = (binding
        .create
        .iter()
        .chain(follow_ups::follow_ups(resource, When::Create)))
    .chain(follow_ups::follow_ups(resource, When::Update));
    let is_sent = chain.iter().all(|one| one.sent != Sent::Never) || writes.any(is_in);
    (is_sent || !is_unread(chain))
        && !others.any(|one| write::is_parameter(declaration, one, chain))
        && !wire::identity(declaration).contains(&address(chain).as_str())
        && !members::has_members(declaration, chain[0])
}

pub(crate) fn warn_of_fixed(chain: &[&Attribute], diagnostics: &mut Diagnostics) {
    let detail = "No update of this object can send it, so its new value only changes the state. Restore the value, or \
                  replace the object with `terraform apply -replace`.";
    warn(chain, "cannot be updated", detail, diagnostics);
}

fn warn(chain: &[&Attribute], problem: &str, detail: &str, diagnostics: &mut Diagnostics) {
    diagnostics.attribute_warning(
        AttributePath::root().attribute(chain[0].name),
        format!("A value {problem}"),
        format!("`{}` {problem}. {detail}", address(chain)),
    );
}

/// Whether nothing is set at `path`, in `value` or in one element of a collection on the way.
fn lacks(value: &Value, path: &[&str]) -> bool {
    match (value, value.as_elements(), path) {
        (_, _, []) => value.is_null(),
        (Value::Map(all), ..) if !all.is_empty() => all.values().any(|one| lacks(one, path)),
        (_, Some(all @ [_, ..]), _) => all.iter().any(|one| lacks(one, path)),
        (_, _, [name, rest @ ..]) => lacks(member(value, name), rest),
    }
}
