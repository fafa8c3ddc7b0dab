//! Runs the hook that a forwarded call names.

use super::message::{MALFORMED, Message};
use crate::declaration::{Hooks, Provider};
use crate::hooks::attribute::Occurrence;
use crate::hooks::{
    Attempt, AttributePlan, BeforeCall, Known, Outcome, Outgoing, Plan, PlanAttribute, Planning,
};
use std::panic::{AssertUnwindSafe, catch_unwind};
use tfsdk::resource::ModifyPlanResponse;
use tfsdk::{AttributePath, Diagnostic, Severity};

const MISSING: &str = "the crate does not have this hook; run `gen provider`";

/// The reply to one line from [`forward`](super::forward).
pub fn answer(provider: &Provider, line: &str) -> String {
    let mut reply = Message::new();
    let run = || dispatch(provider, &Message::parse(line)?, &mut reply);
    let outcome = catch_unwind(AssertUnwindSafe(run)).unwrap_or_else(|panic| {
        let formatted = panic.downcast_ref::<String>().map(String::as_str);
        let text = formatted.or(panic.downcast_ref::<&str>().copied());
        Err(format!("it panicked: {}", text.unwrap_or_default()))
    });
    reply.set("error", outcome.err());
    reply.0.to_string()
}

fn dispatch(provider: &Provider, call: &Message, reply: &mut Message) -> Outcome {
    let [config, plan, prior] = ["config", "plan", "prior"].map(|name| call.value(name));
    let known = Known::nothing().config(&config).plan(&plan).prior(&prior);
    let hooks = hooks_of(provider, call).ok_or(MISSING);
    let mut resources = provider.resources.iter();
    let resource = resources.find(|one| one.type_name == call.text("type"));
    let layout = resource.and_then(|one| one.layout).ok_or(MISSING);
    let mut json = call.json("json").clone();
    match (call.text("point"), call.text("attribute")) {
        ("before_request", _) => return before_request(provider, call, reply),
        ("plan", "") => return plan_resource(hooks?.plan.ok_or(MISSING)?, known, reply),
        ("plan", name) => {
            return plan_attribute(find(layout?.plan_modifiers, name)?, known, call, reply);
        }
        ("validate", name) => {
            find(layout?.validators, name)?(&call.value("own_config"), known.config)?
        }
        ("encode", name) => find(hooks?.encode, name)?(&mut json)?,
        ("decode", name) => find(hooks?.decode, name)?(&mut json)?,
        ("after_read", _) => hooks?.after_read.ok_or(MISSING)?(&mut json, known)?,
        ("after_delete", _) => hooks?.after_delete.ok_or(MISSING)?(known)?,
        (point, _) => {
            return before_call(
                request_hook(hooks?, point).ok_or(MISSING)?,
                known,
                call,
                reply,
            );
        }
    }
    reply.set("json", json);
    Ok(())
}

fn hooks_of(provider: &Provider, call: &Message) -> Option<&'static Hooks> {
    let name = call.text("type");
    let mut resources = provider.resources.iter();
    resources.find(|resource| resource.type_name == name)?.hooks
}

fn find<T: Copy>(hooks: &[(&str, T)], attribute: &str) -> Result<T, &'static str> {
    let found = hooks.iter().find(|(name, _)| *name == attribute);
    found.map(|(_, hook)| *hook).ok_or(MISSING)
}

fn request_hook(hooks: &Hooks, point: &str) -> Option<BeforeCall> {
    match point {
        "before_create" => hooks.before_create,
        "before_read" => hooks.before_read,
        "before_update" => hooks.before_update,
        "before_delete" => hooks.before_delete,
        "before_list" => hooks.before_list,
        "before_then" => hooks.before_then,
        _ => None,
    }
}

fn before_call(hook: BeforeCall, known: Known<'_>, call: &Message, reply: &mut Message) -> Outcome {
    let mut request = Outgoing {
        call: call.text("call").to_owned(),
        body: call.0.get("json").cloned(),
        query: Vec::new(),
        headers: Vec::new(),
    };
    hook(&mut request, known)?;
    if let Some(body) = request.body {
        reply.set("json", body);
    }
    reply.set_pairs("query", request.query);
    reply.set_pairs("headers", request.headers);
    Ok(())
}

fn plan_resource(hook: Plan, known: Known<'_>, reply: &mut Message) -> Outcome {
    let mut response = ModifyPlanResponse {
        plan: known.plan.value().clone(),
        ..ModifyPlanResponse::default()
    };
    hook(&mut Planning {
        config: known.config.value(),
        prior: known.prior.value(),
        response: &mut response,
    })?;
    reply.set_value("plan", &response.plan);
    reply.set_list(
        "replaced",
        response.requires_replace.iter().map(of_path).collect(),
    );
    reply.set_list(
        "diagnostics",
        response.diagnostics.iter().map(of_diagnostic).collect(),
    );
    Ok(())
}

fn of_path(path: &AttributePath) -> Message {
    let mut message = Message::new();
    message.set_path(path);
    message
}

fn of_diagnostic(diagnostic: &Diagnostic) -> Message {
    let mut message = diagnostic.path.as_ref().map_or_else(Message::new, of_path);
    message.set("is_error", diagnostic.severity == Severity::Error);
    message.set("summary", diagnostic.summary.as_str());
    message.set("detail", diagnostic.detail.as_str());
    message
}

fn plan_attribute(
    hook: PlanAttribute,
    known: Known<'_>,
    call: &Message,
    reply: &mut Message,
) -> Outcome {
    let [config, prior, mut plan] =
        ["own_config", "own_prior", "own_plan"].map(|name| call.value(name));
    let mut planning = AttributePlan {
        occurrence: Occurrence::root(&config, &prior),
        plan: &mut plan,
        resource: [known.config.value(), known.prior.value()],
        replaces: false,
    };
    hook(&mut planning)?;
    reply.set("replaces", planning.replaces);
    reply.set_value("own_plan", &plan);
    Ok(())
}

fn before_request(provider: &Provider, call: &Message, reply: &mut Message) -> Outcome {
    let hook = provider.before_request.ok_or(MISSING)?;
    let mut request = call.request().ok_or(MALFORMED)?;
    let given = |name: &str| call.json("arguments").get(name)?.as_str();
    let sources = provider.arguments.iter().map(|argument| argument.source);
    let arguments = Vec::from_iter(sources.map(|source| (source, given(source.0))));
    hook(&mut Attempt {
        request: &mut request,
        arguments: &arguments,
        anonymous: call.flag("anonymous"),
    })?;
    reply.set_request(&request);
    Ok(())
}
