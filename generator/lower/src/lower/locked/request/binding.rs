//! Fills the parameters of a request from the attributes that fill them in the lock, so that stored keys still address
//! their objects. A new operation follows the locked ones whose paths start alike.
//!
//! ```text
//! locked      GET   /teams/{id}           {id} from `slug`
//! inferred    PATCH /teams/{id}/profile   {id} from `id`
//! bound       PATCH /teams/{id}/profile   {id} from `slug`
//! ```

use crate::infer;
use crate::lower::locked::index::is_same_call;
use crate::model::Operation;

/// A path parameter with the attribute that fills it.
struct Binding {
    /// The path up to and including the parameter, without parameter names.
    prefix: String,
    parameter: String,
    attribute: String,
}

/// Binds `call` like the `locked` requests of its resource.
pub fn bind(call: &mut Operation, locked: &[&Operation]) {
    let same_operation = Vec::from_iter(locked.iter().filter(|other| is_same_call(other, call)));
    if same_operation.is_empty() {
        bind_query(call, locked);
    }
    // The locked request for the same operation comes first, so its binding of a prefix wins.
    let by_preference = same_operation.into_iter().chain(locked);
    let known = Vec::from_iter(by_preference.flat_map(|other| bindings(other)));
    for inferred in bindings(call) {
        if let Some(locked) = known.iter().find(|other| other.prefix == inferred.prefix)
            && !is_mixed_up(locked, &inferred, &known)
        {
            call.path_parameters
                .insert(inferred.parameter, locked.attribute.clone());
        }
    }
}

/// Fills the query of a new operation like the locked operations with the same path.
fn bind_query(call: &mut Operation, locked: &[&Operation]) {
    let path = infer::key(&call.path);
    for other in locked
        .iter()
        .filter(|other| infer::key(&other.path) == path)
    {
        for (name, locked_value) in &other.query {
            if locked_value.attribute().is_some()
                && let Some(value) = call.query.get_mut(name)
            {
                *value = locked_value.clone();
            }
        }
    }
}

/// Whether the lock fills a parameter with the key of another object, and inference with the right one. For a resource
/// that is read at `/piers/{pier_id}/boats/{id}`, releases up to 0.1.6 could fill `DELETE /boats/{id}` from `pier_id`.
/// The lock must not keep that.
fn is_mixed_up(locked: &Binding, inferred: &Binding, known: &[Binding]) -> bool {
    let is_same_collection = |other: &Binding| other.collection() == inferred.collection();
    let locked_selects_other_object = known
        .iter()
        .filter(|other| other.attribute == locked.attribute)
        .any(|other| !is_same_collection(other));
    let inferred_selects_this_object = known
        .iter()
        .filter(|other| other.attribute == inferred.attribute)
        .any(|other| is_same_collection(other) || other.parameter == inferred.parameter);
    locked.attribute != inferred.attribute
        && locked_selects_other_object
        && inferred_selects_this_object
}

impl Binding {
    /// The segment before the parameter: `boats` for `/boats/{id}`.
    fn collection(&self) -> Option<&str> {
        self.prefix.rsplit('/').nth(1)
    }
}

/// One for each path parameter that an attribute fills. `{path+}` is the parameter `path`.
fn bindings(call: &Operation) -> Vec<Binding> {
    let binding = |prefix: &str| {
        let parameter = prefix.rsplit_once('{')?.1.trim_end_matches(['}', '+']);
        Some(Binding {
            prefix: infer::key(prefix),
            parameter: parameter.to_owned(),
            attribute: call.path_parameters.get(parameter)?.clone(),
        })
    };
    let ends = call.path.match_indices('}');
    ends.filter_map(|(end, _)| binding(&call.path[..=end]))
        .collect()
}
