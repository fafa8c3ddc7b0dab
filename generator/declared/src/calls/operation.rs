//! One HTTP operation, such as `post("/pets").wraps("pet")`.

use super::authentication::signing;
use super::{
    Reference, Slice, SourceCode, Text, declared, pairs, reference, slice, source_code, text, texts,
};
use gen_model::model::{self, Pages};
use std::collections::BTreeMap;

pub fn operation(operation: &model::Operation) -> declared::Operation {
    let path = text(&operation.path);
    let mut built = match operation.method {
        model::Method::Get => call!(get(path)),
        model::Method::Post => call!(post(path)),
        model::Method::Put => call!(put(path)),
        model::Method::Patch => call!(patch(path)),
        model::Method::Delete => call!(delete(path)),
    };
    set_nonempty!(built.query(arguments(&operation.query)));
    set_nonempty!(built.headers(arguments(&operation.headers)));
    set_nonempty!(built.cookies(arguments(&operation.cookies)));
    set_some!(built.body(body(&operation.body)));
    set_nonempty!(built.wraps(text(&operation.wraps)));
    set_nonempty!(built.unwraps(text(&operation.unwraps)));
    set_nonempty!(built.media_type(text(&operation.media_type)));
    set_if!(operation.scim, built.scim());
    set_if!(operation.brackets, built.brackets());
    set_nonempty!(built.parts(parts(&operation.parts)));
    set_some!(built.content(operation.content.as_ref().map(whole)));
    set_some!(built.answers(operation.answers.as_ref().map(whole)));
    set_some!(built.pages(operation.paging.as_ref().map(paging)));
    set_nonempty!(built.among(pairs(&operation.among)));
    set_some!(built.entries(operation.entries.as_deref().map(text)));
    set_some!(built.told(operation.told.as_ref().map(told)));
    set_nonempty!(built.server(text(&operation.server)));
    set_if!(operation.anonymous, built.anonymous());
    set_nonempty!(built.signing(signing(&operation.signing)));
    set_some!(built.mask(operation.mask.as_ref().map(mask)));
    set_some!(built.if_match(operation.if_match.as_ref().map(if_match)));
    set_nonempty!(built.idempotency_key(text(&operation.idempotency_key)));
    set_nonempty!(built.always(texts(&operation.always)));
    set_nonempty!(built.gone(gone(&operation.gone)));
    built
}

/// The operation that reads a task.
pub fn poll(poll: &model::Poll) -> declared::Operation {
    let mut built = call!(get(text(&poll.path)));
    set_nonempty!(built.query(arguments(&poll.query)));
    set_nonempty!(built.headers(arguments(&poll.headers)));
    built
}

/// The path parameters whose attribute has another name.
pub fn path_parameters<'a>(
    operations: impl IntoIterator<Item = &'a model::Operation>,
) -> Slice<(Text, Text)> {
    let renamed: BTreeMap<_, _> = operations
        .into_iter()
        .flat_map(|operation| &operation.path_parameters)
        .filter(|(parameter, attribute)| parameter != attribute)
        .collect();
    slice(renamed.into_iter().map(|(from, to)| (text(from), text(to))))
}

/// The jq expressions that a type applies to its requests and responses.
pub fn expressions(by_place: &model::Expressions) -> Slice<(Text, SourceCode)> {
    slice(
        by_place
            .iter()
            .map(|(place, jq)| (text(place), source_code(jq))),
    )
}

/// The responses that mean that an object does not exist.
pub fn gone(responses: &[model::Gone]) -> Slice<declared::Gone> {
    slice(responses.iter().map(|gone| match gone.body.as_str() {
        "" => call!(gone(gone.status)),
        body => call!(gone_with(gone.status, text(body))),
    }))
}

fn arguments(by_name: &BTreeMap<String, model::Argument>) -> Slice<(Text, declared::Argument)> {
    slice(
        by_name
            .iter()
            .map(|(name, value)| (text(name), argument(value))),
    )
}

fn argument(argument: &model::Argument) -> declared::Argument {
    match argument {
        model::Argument::Attribute(name) => call!(attribute(text(name))),
        model::Argument::Styled { attribute, style } => {
            let style = same_variant!(style, Style => Style:
                Commas Spaces Pipes Tabs Members Json Reserved Cookie CookieCommas);
            call!(styled(text(attribute), style))
        }
        model::Argument::Constant(value) => call!(constant(text(value))),
    }
}

/// `None` if the HTTP method implies it.
fn body(body: &model::Body) -> Option<declared::Body> {
    match body {
        model::Body::ByMethod => None,
        model::Body::Full => Some(call!(Body::Full)),
        model::Body::Changed => Some(call!(Body::Changed)),
        model::Body::None => Some(call!(Body::None)),
        model::Body::JsonPatch => Some(call!(Body::JsonPatch)),
        model::Body::Echo => Some(call!(Body::Echo)),
        model::Body::Only(names) => Some(call!(Body::Only(texts(names)))),
        model::Body::Fixed(json) => Some(call!(Body::Fixed(text(json)))),
    }
}

fn parts(by_name: &BTreeMap<String, model::Part>) -> Slice<(Text, declared::Part)> {
    slice(by_name.iter().map(|(name, part)| {
        let part = match part {
            model::Part::File(media_type) => call!(file(text(media_type))),
            model::Part::Joined(separator) => call!(joined(text(separator))),
            model::Part::Exploded => call!(exploded()),
            model::Part::Brackets => call!(bracketed()),
            model::Part::Typed(media_type) => call!(typed(text(media_type))),
        };
        (text(name), part)
    }))
}

/// A body that consists of one attribute's text or bytes.
fn whole(whole: &model::Whole) -> declared::Whole {
    match whole {
        model::Whole::Text(name) => call!(text_of(text(name))),
        model::Whole::Bytes(name) => call!(bytes_of(text(name))),
    }
}

fn paging(paging: &model::Paging) -> Reference<declared::Paging> {
    let mut built = match &paging.pages {
        Pages::Cursor { parameter, next } => call!(cursor(text(parameter), text(next))),
        Pages::AfterLast {
            parameter,
            property,
        } => call!(after_last(text(parameter), text(property))),
        Pages::PageNumber { parameter, first } => call!(page_number(text(parameter), *first)),
        Pages::Offset {
            parameter,
            first: 0,
        } => call!(offset(text(parameter))),
        Pages::Offset { parameter, first } => call!(offset_from(text(parameter), *first)),
        Pages::LinkHeader => call!(link_header()),
        Pages::NextUrl(pointer) => call!(next_url(text(pointer))),
        Pages::OnePage => call!(one_page()),
    };
    if let Some(size) = &paging.size {
        set!(built.size(text(&size.parameter), size.length));
    }
    set_nonempty!(built.more(text(&paging.more)));
    set_nonempty!(built.total(text(&paging.total)));
    set_some!(built.at_most(paging.most));
    reference(built)
}

/// Where the response to a create has the id.
fn told(told: &model::Told) -> Reference<declared::Told> {
    reference(match told {
        model::Told::Header(name) => call!(told_by_header(text(name))),
        model::Told::Answer(pointer) => call!(told_by_answer(text(pointer))),
    })
}

fn mask(mask: &model::Mask) -> declared::Mask {
    match mask {
        model::Mask::Joined(name) => call!(Mask::Joined(text(name))),
        model::Mask::Repeated(name) => call!(Mask::Repeated(text(name))),
        model::Mask::Body(name) => call!(Mask::Body(text(name))),
    }
}

fn if_match(version: &model::IfMatch) -> declared::IfMatch {
    match version {
        model::IfMatch::Known => call!(IfMatch::Known),
        model::IfMatch::Needed => call!(IfMatch::Needed),
        model::IfMatch::Field(name) => call!(IfMatch::Field(text(name))),
    }
}
