//! Converts one HTTP operation of the model to the runtime's declaration.

use super::settings::signing;
use super::{leak, paging, pairs, slice, text, texts};
use gen_model::model;
use std::collections::BTreeMap;
use tfsdk_rest::declaration as declared;

pub(crate) fn operation(operation: &model::Operation) -> declared::Operation {
    let path = text(&operation.path);
    let built = match operation.method {
        model::Method::Get => declared::get(path),
        model::Method::Post => declared::post(path),
        model::Method::Put => declared::put(path),
        model::Method::Patch => declared::patch(path),
        model::Method::Delete => declared::delete(path),
    };
    declared::Operation {
        query: arguments(&operation.query),
        headers: arguments(&operation.headers),
        cookies: arguments(&operation.cookies),
        parts: parts(&operation.parts),
        content: operation.content.as_ref().map(whole),
        answers: operation.answers.as_ref().map(whole),
        entries: operation.entries.as_deref().map(text),
        among: pairs(&operation.among),
        told: operation.told.as_ref().map(|told| {
            leak(match told {
                model::Told::Header(name) => declared::told_by_header(text(name)),
                model::Told::Answer(pointer) => declared::told_by_answer(text(pointer)),
            })
        }),
        server: text(&operation.server),
        signing: signing(&operation.signing),
        anonymous: operation.anonymous,
        pages: operation.paging.as_ref().map(paging::pages),
        gone: gone(&operation.gone),
        if_match: operation.if_match.as_ref().map(|version| match version {
            model::IfMatch::Known => declared::IfMatch::Known,
            model::IfMatch::Needed => declared::IfMatch::Needed,
            model::IfMatch::Field(name) => declared::IfMatch::Field(text(name)),
        }),
        idempotency_key: text(&operation.idempotency_key),
        mask: operation.mask.as_ref().map(|mask| match mask {
            model::Mask::Joined(name) => declared::Mask::Joined(text(name)),
            model::Mask::Repeated(name) => declared::Mask::Repeated(text(name)),
            model::Mask::Body(name) => declared::Mask::Body(text(name)),
        }),
        always: slice(operation.always.iter().map(|name| text(name))),
        supplies: &[],
        body: match &operation.body {
            model::Body::ByMethod => declared::Body::ByMethod,
            model::Body::Full => declared::Body::Full,
            model::Body::Changed => declared::Body::Changed,
            model::Body::None => declared::Body::None,
            model::Body::JsonPatch => declared::Body::JsonPatch,
            model::Body::Echo => declared::Body::Echo,
            model::Body::Only(names) => declared::Body::Only(texts(names)),
            model::Body::Fixed(json) => declared::Body::Fixed(text(json)),
        },
        wraps: text(&operation.wraps),
        unwraps: text(&operation.unwraps),
        media_type: text(&operation.media_type),
        scim: operation.scim,
        brackets: operation.brackets,
        ..built
    }
}

pub(crate) fn gone(all: &[model::Gone]) -> &'static [declared::Gone] {
    let all = all.iter().map(|gone| declared::Gone {
        status: gone.status,
        body: text(&gone.body),
    });
    slice(all)
}

pub(crate) fn polls(polls: &[model::Poll]) -> &'static [declared::Operation] {
    super::slice(polls.iter().map(poll))
}

fn poll(poll: &model::Poll) -> declared::Operation {
    declared::get(text(&poll.path))
        .query(arguments(&poll.query))
        .headers(arguments(&poll.headers))
}

fn arguments(
    all: &BTreeMap<String, model::Argument>,
) -> &'static [(&'static str, declared::Argument)] {
    let all = all.iter().map(|(name, argument)| {
        let argument = match argument {
            model::Argument::Attribute(name) => declared::attribute(text(name)),
            model::Argument::Styled { attribute, style } => {
                declared::styled(text(attribute), self::style(*style))
            }
            model::Argument::Constant(value) => declared::constant(text(value)),
        };
        (text(name), argument)
    });
    slice(all)
}

fn style(style: model::Style) -> declared::Style {
    same_variant!(style, Style => Style:
        Commas Spaces Pipes Tabs Members Json Reserved Cookie CookieCommas)
}

fn parts(all: &BTreeMap<String, model::Part>) -> &'static [(&'static str, declared::Part)] {
    let all = all.iter().map(|(name, part)| {
        let part = match part {
            model::Part::File(media_type) => declared::file(text(media_type)),
            model::Part::Joined(separator) => declared::joined(text(separator)),
            model::Part::Exploded => declared::exploded(),
            model::Part::Brackets => declared::bracketed(),
            model::Part::Typed(media_type) => declared::typed(text(media_type)),
        };
        (text(name), part)
    });
    slice(all)
}

/// Converts a body that consists of one attribute's text or bytes.
fn whole(whole: &model::Whole) -> declared::Whole {
    match whole {
        model::Whole::Text(name) => declared::text_of(text(name)),
        model::Whole::Bytes(name) => declared::bytes_of(text(name)),
    }
}

/// The path parameters whose attribute has another name.
pub(crate) fn path_parameters<'a>(
    operations: impl IntoIterator<Item = &'a model::Operation>,
) -> &'static [(&'static str, &'static str)] {
    let all = operations
        .into_iter()
        .flat_map(|operation| &operation.path_parameters);
    let renamed: BTreeMap<_, _> = all.filter(|(from, to)| from != to).collect();
    slice(renamed.into_iter().map(|(from, to)| (text(from), text(to))))
}
