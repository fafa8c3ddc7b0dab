//! The row of the responses after which a refresh removes the object from the state.

use crate::row::{Label, Row, Weight};
use crate::spelling::{word, words};
use gen_model::model::{Operation, Resource, SoftDelete};
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;
use tfsdk_conventions::placeholder;

pub fn row(resource: &Resource) -> Option<Row> {
    let operations = &resource.operations;
    let read = operations.read.as_ref()?;
    let text = format!("removed from state on {}", responses(read).join(" or "));
    let mut row = Row::new(Label::Gone, "", &text).deciding(decision(resource));
    if selects_element(read) {
        row.add_details(["also if the list lacks it".to_owned()]);
    }
    let marks = resource.soft_delete.iter();
    row.add_details(marks.map(|sign| format!("also if {}", mark(sign))));

    for (step, call) in [
        ("update", &operations.update),
        ("delete", &operations.delete),
    ] {
        if let Some(own) = call.as_ref().map(responses)
            && own != responses(read)
        {
            row.add_details([format!(
                "the {step} takes {} to mean that it no longer exists",
                own.join(" or ")
            )]);
        }
    }
    if read.gone.is_empty() && row.details.is_empty() {
        row.weight = Weight::Minor;
    }
    Some(row)
}

/// The responses that an operation lists take the place of 404 and 410.
fn responses(call: &Operation) -> Vec<String> {
    if call.gone.is_empty() {
        return vec!["404".to_owned(), "410".to_owned()];
    }
    let listed = call.gone.iter().map(|gone| match gone.body.as_str() {
        "" => gone.status.to_string(),
        body => format!("{} with {body}", gone.status),
    });
    Vec::from_iter(BTreeSet::from_iter(listed))
}

fn selects_element(read: &Operation) -> bool {
    let selects = |step: &str| matches!(step, "0" | "*") || placeholder::address(step).is_some();
    !read.among.is_empty() || read.unwraps.split('/').skip(1).any(selects)
}

/// `/state is one of deleted`
pub fn mark(mark: &SoftDelete) -> String {
    let field = word(&mark.field);
    if mark.values.is_empty() {
        return format!("{field} is set and not false or zero");
    }
    format!(
        "{field} is one of {}",
        words(BTreeSet::from_iter(&mark.values))
    )
}

/// As released records have it.
fn decision(resource: &Resource) -> Json {
    let steps = resource.operations.steps();
    let responses = steps.iter().flatten().flat_map(|call| &call.gone);
    let responses =
        responses.filter(|gone| !gone.body.is_empty() || !matches!(gone.status, 404 | 410));
    let responses = BTreeSet::from_iter(responses.map(|gone| (gone.status, &gone.body)));
    let mark = resource.soft_delete.as_ref();
    let mark = mark.map(|mark| (&mark.field, BTreeSet::from_iter(&mark.values)));
    json!([responses, mark])
}
