//! Records where a registry page needs another description than the provider's schema has.

use crate::lower::decided::{self, Aspect};
use crate::lower::locked::{Index, Place};
use crate::lower::schema::{description, shared_descriptions};
use crate::model::data::PageText;
use crate::model::{Attribute, Fact, Kind, Operation, Provider, Reason};
use crate::naming::fold;
use crate::openapi::Api;
use std::collections::{BTreeSet, HashSet};

/// Marks the resources, and their data sources, whose description comes from an operation's title such as "Get a hive".
pub fn mark_titles(api: &Api, provider: &mut Provider) {
    const MOST_WORDS: usize = 12;
    let is_title = |text: &&str| {
        let is_word =
            |word: &str| word != "-" && !word.contains(['.', ',', ':', ';', '(', '[', '!', '\n']);
        text.trim_end_matches('.').split(' ').all(is_word) && text.split(' ').count() <= MOST_WORDS
    };
    let summaries = api.operations.iter().map(|one| one.summary.trim());
    let titles: HashSet<String> = summaries
        .filter(is_title)
        .flat_map(|one| [one.to_owned(), description::subject(one)])
        .collect();
    let reason = Fact::BorrowedDescription.because("its description is the title of an operation");
    for (name, resource) in &mut provider.resources {
        let text = &resource.description;
        // That of an association may go on with a note that the page has anyway.
        let title = text
            .lines()
            .next()
            .filter(|_| Fact::Association.is_among(&resource.reasons));
        if !text.is_empty()
            && titles.contains(title.unwrap_or(text))
            && !Fact::MappedDescription.is_among(&resource.reasons)
        {
            resource.reasons.push(reason.clone());
            if let Some(source) = provider
                .data_sources
                .get_mut(name)
                .filter(|one| one.description == *text)
            {
                source.reasons.push(reason.clone());
            }
        }
    }
}

/// Marks the resources and data sources whose description is one of the `shared` ones.
pub fn mark_shared(shared: &BTreeSet<String>, provider: &mut Provider) {
    let resources = provider
        .resources
        .values_mut()
        .map(|resource| (&resource.description, &mut resource.reasons));
    let sources = provider
        .data_sources
        .values_mut()
        .map(|source| (&source.description, &mut source.reasons));
    for (text, reasons) in resources.chain(sources) {
        if shared.contains(text) && !Fact::MappedDescription.is_among(reasons) {
            reasons.push(shared_descriptions::reason());
        }
    }
}

/// A value may be described in each request and response, and an attribute has only one of those texts.
pub fn complete(api: &Api, index: &Index, shared: &BTreeSet<String>, provider: &mut Provider) {
    for resource in provider
        .resources
        .values_mut()
        .filter(|one| one.element.is_none())
    {
        let place = Place::of_resource(api, index, resource);
        let operations = &resource.operations;
        let is_own = |one: &Attribute| {
            let is_property = !one.inline && !one.whole && one.sent_at.is_empty();
            // The document's other texts would speak of numbers where users write names.
            is_property
                && one.value_names().is_none()
                && !decided::on_attribute(one, Aspect::Description)
                && !one.is(Fact::BorrowedDescription)
        };
        for (name, attribute) in resource.attributes.iter().filter(|(_, one)| is_own(one)) {
            let own = attribute.description_and_default().0;
            let in_path = |call: &Operation| {
                let all = index.operation(api, call)?.parameters.iter();
                let own = all.filter(|one| call.path_parameters.get(&one.name) == Some(name));
                Some(description::first(own.map(|one| &one.description)))
                    .filter(|text| !text.is_empty())
            };
            let text = match attribute.is(Fact::PathParameter) {
                true => {
                    let mut others = operations.read.iter().chain(&operations.delete);
                    let added = others.find_map(|call| own.strip_prefix(&in_path(call)?));
                    in_path(&operations.create)
                        .zip(added)
                        .map(|(text, added)| text + added)
                        .unwrap_or_default()
                }
                false => with_remarks(own, attribute, &place.of(attribute), shared),
            };
            if !text.is_empty() && text != own {
                resource.reasons.push(Reason::of(PageText {
                    attribute: name,
                    text: &text,
                }));
            }
        }
    }
}

/// Adds what the other bodies say after their first sentence, which defines the value once more, and the
/// description of its elements. The `shared` texts add nothing.
fn with_remarks(
    own: &str,
    attribute: &Attribute,
    place: &Place<'_>,
    shared: &BTreeSet<String>,
) -> String {
    let mut text = own.to_owned();
    let bodies = [&place.create, &place.created, &place.read];
    for schema in bodies.iter().filter_map(|body| body.schemas.first()) {
        let other = description::clean(&schema.description);
        let starts = other.match_indices('.').map(|(at, _)| &other[at + 1..]);
        let mut rests = starts.filter(|rest| {
            rest.starts_with([' ', '\n']) && rest.trim_start().starts_with(char::is_uppercase)
        });
        let known = fold(&text);
        let is_new = |rest: &&str| {
            let sentence = rest.trim_start().split(['.', '\n']).next();
            !known.contains(&fold(sentence.unwrap_or_default()))
        };
        if other != own
            && !shared.contains(&other)
            && let Some(rest) = rests.find(is_new)
        {
            text = format!("{text}\n\n{}", rest.trim_start());
        }
    }
    let element = attribute
        .kind
        .object()
        .map(|_| place.inside(&attribute.kind).description())
        .filter(|element| !shared.contains(element));
    match element.filter(|one| !matches!(attribute.kind, Kind::Object(_)) && !text.contains(one)) {
        Some(element) => format!("{text}\n\n{element}").trim_start().to_owned(),
        None => text,
    }
}
