//! One hook of each signature, which calls the hook at the same site in the other process.

use super::TRANSPORT;
use super::message::{MALFORMED, Message};
use crate::hooks::site::Site;
use crate::hooks::{Attempt, AttributePlan, Json, Known, Object, Outcome, Outgoing, Planning};
use tfsdk::{Diagnostic, Severity, Value};

fn call(site: Site, mut message: Message) -> Result<Message, String> {
    message.set("type", super::resource_of(site));
    message.set("point", site.point);
    message.set("attribute", site.attribute);
    let transport = TRANSPORT.get().ok_or("the crate is not running")?;
    let reply = Message::parse(&transport(&message.0.to_string())?)?;
    match reply.json("error").as_str() {
        Some(why) => Err(why.to_owned()),
        None => Ok(reply),
    }
}

fn with_known(known: Known<'_>) -> Message {
    let mut message = Message::new();
    message.set_value("config", known.config.value());
    message.set_value("plan", known.plan.value());
    message.set_value("prior", known.prior.value());
    message
}

/// For `plan`.
pub fn plan(planning: &mut Planning<'_>) -> Outcome {
    let known = Known {
        config: planning.config(),
        plan: planning.plan(),
        prior: planning.prior(),
    };
    let reply = call(Site::running(), with_known(known))?;
    let response = &mut *planning.response;
    reply.update("plan", &mut response.plan);
    let replaced = reply.list("replaced");
    response
        .requires_replace
        .extend(replaced.iter().filter_map(Message::path));
    for diagnostic in reply.list("diagnostics") {
        response.diagnostics.push(Diagnostic {
            severity: match diagnostic.flag("is_error") {
                true => Severity::Error,
                false => Severity::Warning,
            },
            summary: diagnostic.text("summary").to_owned(),
            detail: diagnostic.text("detail").to_owned(),
            path: diagnostic.path(),
        });
    }
    Ok(())
}

/// For `before_create` and the other request hooks of a resource.
pub fn before_call(request: &mut Outgoing, known: Known<'_>) -> Outcome {
    let mut message = with_known(known);
    message.set("call", request.call());
    if let Some(body) = &request.body {
        message.set("json", body.clone());
    }
    let reply = call(Site::running(), message)?;
    request.body = reply.0.get("json").cloned();
    request.query = reply.pairs("query");
    request.headers = reply.pairs("headers");
    Ok(())
}

/// For `after_read`.
pub fn after_read(object: &mut Json, known: Known<'_>) -> Outcome {
    let mut message = with_known(known);
    message.set("json", object.clone());
    object.clone_from(call(Site::running(), message)?.json("json"));
    Ok(())
}

/// For `after_delete`.
pub fn after_delete(known: Known<'_>) -> Outcome {
    call(Site::running(), with_known(known)).map(drop)
}

/// For `encode.ATTRIBUTE` and `decode.ATTRIBUTE`.
pub fn convert(value: &mut Json) -> Outcome {
    after_read(value, Known::nothing())
}

/// For `validate.ATTRIBUTE`.
pub fn validate(value: &Value, config: Object<'_>) -> Outcome {
    let mut message = with_known(Known::nothing().config(config.value()));
    message.set_value("own_config", value);
    call(Site::running(), message).map(drop)
}

/// For `plan.ATTRIBUTE`.
pub fn plan_attribute(planning: &mut AttributePlan<'_>) -> Outcome {
    let [config, prior] = planning.resource;
    let mut message = with_known(Known::nothing().config(config).prior(prior));
    message.set_value("own_config", planning.config());
    message.set_value("own_prior", planning.prior());
    message.set_value("own_plan", planning.plan());
    let reply = call(Site::running(), message)?;
    reply.update("own_plan", planning.plan);
    planning.replaces = reply.flag("replaces");
    Ok(())
}

/// For `before_request`.
pub fn before_request(attempt: &mut Attempt<'_>) -> Outcome {
    let mut changed = changed_request(attempt, attempt.request)?;
    attempt.set_url(changed.url().as_str())?;
    attempt.set_method(changed.method().as_str())?;
    *attempt.request.headers_mut() = std::mem::take(changed.headers_mut());
    *attempt.request.body_mut() = changed.body_mut().take();
    Ok(())
}

/// The path to which `before_request` would send a `GET` of `url`.
pub fn path_of_read(attempt: &Attempt<'_>, url: reqwest::Url) -> Result<String, String> {
    let mut request = reqwest::Request::new(http::Method::GET, url);
    request.headers_mut().clone_from(attempt.request.headers());
    Ok(changed_request(attempt, &request)?.url().path().to_owned())
}

fn changed_request(
    attempt: &Attempt<'_>,
    request: &reqwest::Request,
) -> Result<reqwest::Request, String> {
    let mut message = Message::new();
    message.set_request(request);
    message.set("anonymous", attempt.anonymous);
    let arguments = attempt.arguments.iter();
    message.set(
        "arguments",
        Json::from_iter(arguments.map(|(source, value)| (source.0, *value))),
    );
    let site = Site {
        point: "before_request",
        ..Site::default()
    };
    Ok(call(site, message)?.request().ok_or(MALFORMED)?)
}
