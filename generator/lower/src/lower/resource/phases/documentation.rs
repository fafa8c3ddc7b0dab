//! Phase 10, documentation: takes the resource's description and deprecation from the document. It changes nothing else.

use crate::lower::attribute::extensions;
use crate::lower::context::Subject;
use crate::lower::operation::bodies::Bodies;
use crate::lower::operation::crud::Crud;
use crate::lower::schema::description;
use crate::model::Resource;

/// A shorter description is only a title, such as "A pet".
const FEWEST_WORDS: usize = 6;

pub fn add(subject: Subject<'_>, crud: &Crud<'_>, bodies: &Bodies<'_>, resource: &mut Resource) {
    resource.description = describe(subject, crud, bodies);
    resource.deprecated = description::deprecation(crud.create.deprecated);
}

fn describe(subject: Subject<'_>, crud: &Crud<'_>, bodies: &Bodies<'_>) -> String {
    let api = subject.context.api;
    let object = api.schema(&bodies.position);
    let is_only_a_title = object.description.split(' ').count() < FEWEST_WORDS;
    let of_tag =
        is_only_a_title.then(|| description::of_tag(api, crud.create, &subject.proposal.name));
    let with_title = |text: String| match object.description.trim() {
        "" => text,
        title => format!("{title}\n\n{text}"),
    };
    let texts = [
        extensions::description(&object),
        of_tag.flatten().map(with_title).unwrap_or_default(),
        object.description.clone(),
        description::subject(&crud.reading.call.summary),
        description::subject(&crud.create.summary),
    ];
    let mut texts = texts.iter().map(|text| description::clean(text));
    texts.find(|text| !text.is_empty()).unwrap_or_default()
}
