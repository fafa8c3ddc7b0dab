//! Advises an import when the API refuses a create because the object exists, as in `400 {"tag": ["Tag already exists."]}`.

use crate::declaration::Resource;
use crate::failure::Failure;
use crate::resource::import;
use crate::resource::members::adoption;
use tfsdk::Step;

/// Replaces the default advice of a refused create, if the server reports a duplicate or at least a conflict.
pub(super) fn with_import_advice(declaration: &'static Resource, failure: Failure) -> Failure {
    let with_id = import::with_id_format(declaration);
    if !failure.rejection().reports_duplicate() || adoption::always_exists(declaration) {
        return match failure.status() {
            Some(409) => failure.or_advise(&format!(
                "If the object already exists, import it{with_id} instead of creating it. Otherwise \
                 resolve the conflict that the API reports, then apply again."
            )),
            _ => failure,
        };
    }
    let advice = match failure.attribute() {
        // Two equal elements of one request are no existing object.
        Some(path)
            if path
                .steps()
                .iter()
                .any(|step| matches!(step, Step::Index(_))) =>
        {
            return failure;
        }
        Some(path) => format!("Choose another `{path}`, or import the existing object{with_id}."),
        None => format!("Choose other values, or import the existing object{with_id}."),
    };
    failure
        .or_advise(&advice)
        .with_other_introduction("Such an object already exists.")
}
