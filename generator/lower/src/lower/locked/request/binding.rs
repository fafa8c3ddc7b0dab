//! Fills the parameters of a request from the attributes that fill them in the lock: a locked request that works stays. A
//! new operation follows the locked ones whose paths start alike.
//!
//! | Beside the locked read `GET /piers/{pier}/boats/{boatId}`, with `pier` and `slug` | Gets |
//! | --- | --- |
//! | A new `PATCH /piers/{pier}/boats/{boatId}`, although inference now prefers `id` | `slug` |
//! | `POST /boats/{location}/publish`, locked with `pier` | `pier` |
//! | The same, if the mapping writes `POST /boats/{slug}/publish` | `slug` |
//! | `PUT /boats/{boatId}`, locked with `pier` | `slug`: the locked request reaches another boat |
//! | `POST /makers/{makerId}/notify`, locked with `slug` | `maker_id`, or else `check` stops the run |

use crate::infer;
use crate::lower::locked::index::is_same_call;
use crate::model::{Operation, Slot};

/// A path parameter of a request.
pub struct Binding {
    pub slot: Slot,
    /// `None` if inference has found no attribute for it.
    pub attribute: Option<String>,
}

/// One for each path parameter.
pub fn of(call: &Operation) -> Vec<Binding> {
    let all = Slot::all(&call.path).into_iter();
    all.map(|slot| Binding {
        attribute: call.path_parameters.get(&slot.name).cloned(),
        slot,
    })
    .collect()
}

/// Binds the path of `call` like the `locked` requests, of which the first with the same start wins. `keys` are the
/// parameters of the locked read and create, and `is_written` holds for a parameter that the mapping decides.
pub fn bind_path(
    call: &mut Operation,
    locked: &[Binding],
    keys: &[Binding],
    is_written: impl Fn(&Binding) -> bool,
) {
    for inferred in of(call) {
        let same = locked
            .iter()
            .find(|other| other.slot.prefix == inferred.slot.prefix);
        if let Some(attribute) = same.and_then(|same| same.attribute.as_ref())
            && !is_written(&inferred)
            && may_work(attribute, &inferred, keys)
        {
            (call.path_parameters).insert(inferred.slot.name, attribute.clone());
        }
    }
}

/// Whether the `locked` attribute may be right for a parameter. It is not if it is one of the `keys`, and the parameter is
/// named as another key or after another attribute. Releases up to 0.1.6 filled parameters by position alone, and so locked such requests.
fn may_work(locked: &String, inferred: &Binding, keys: &[Binding]) -> bool {
    let keys_of = |attribute: &String| {
        let own = keys
            .iter()
            .filter(|key| key.attribute.as_ref() == Some(attribute));
        Vec::from_iter(own)
    };
    let is_named_as = |attribute: &String| {
        let slot = &inferred.slot;
        let mut own = keys_of(attribute).into_iter();
        own.any(|key| slot.name == *attribute || slot.is_named_as(&key.slot))
    };
    if keys_of(locked).is_empty() || is_named_as(locked) {
        return true;
    }
    let (slot, Some(attribute)) = (&inferred.slot, &inferred.attribute) else {
        return true;
    };
    let is_of_other_object = slot.namesake().as_ref() == Some(attribute)
        && (slot.names_object() || !slot.is_specific())
        && !keys_of(locked).iter().any(|key| slot.may_be(&key.slot));
    !is_named_as(attribute) && !is_of_other_object
}

/// Fills the query of a new operation like the locked operations with the same path.
pub fn bind_query(call: &mut Operation, locked: &[&Operation]) {
    if locked.iter().any(|other| is_same_call(other, call)) {
        return;
    }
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
