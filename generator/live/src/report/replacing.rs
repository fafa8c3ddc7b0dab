//! Suggests the documented `PUT` for a value that a `PATCH` does not remove. No measurement proves it, so `--fix`
//! does not write it.

use crate::draft::Addition;
use crate::outcome::{Cause, Failure, Step};
use gen_lower::report::Analysis;
use gen_model::model::{Kind, Method};

pub fn instead_of_patch(
    analysis: &Analysis,
    type_name: &str,
    step: Step,
    failure: &Failure,
) -> Option<Addition> {
    let resource = analysis.model.resources.get(type_name)?;
    let update = resource.operations.update.as_ref();
    let update = update.filter(|one| one.method == Method::Patch)?;
    let attribute = resource.attributes.find(&failure.attribute)?;
    let has_keys = matches!(attribute.kind, Kind::Map(_) | Kind::Json | Kind::Dynamic);
    let has_stayed = match failure.cause {
        Cause::NotRemoved => true,
        Cause::NotStored | Cause::ProviderWarning | Cause::UnexpectedPlan => {
            step == Step::Remove || step == Step::Update && has_keys
        }
        _ => false,
    };
    let is_put = |one: &&gen_input::openapi::Operation| {
        one.body().is_some() && gen_lower::lower::spelled(one) == (Method::Put, update.path.clone())
    };
    let put = analysis.api.operations.iter().find(is_put);
    let put = put.filter(|_| has_stayed)?;
    let keys = ["resources", analysis.short(type_name), "update", "call"];
    Some(Addition {
        keys: keys.map(str::to_owned).into(),
        value: put.call().into(),
        evidence: format!(
            "PATCH leaves a value of `{}`, and the document has a PUT, which replaces the object",
            failure.attribute
        ),
    })
}
