//! Keeps the order in which the server has the elements of a shared set. Terraform's sets have none, but others may care.

use tfsdk::value::json::Json;

/// The array at `pointer`, as it was read.
#[derive(Clone, Debug)]
pub(crate) struct Order {
    pub pointer: String,
    pub stored: Vec<Json>,
}

impl Order {
    /// Sorts the array in `json`, the part of a body at the pointer `base`. New and changed elements come last.
    pub(super) fn restore(&self, json: &mut Json, base: &str) {
        let inside = self.pointer.strip_prefix(base);
        if let Some(Json::Array(all)) = inside.and_then(|rest| json.pointer_mut(rest)) {
            let position = |one: &Json| self.stored.iter().position(|stored| stored == one);
            all.sort_by_cached_key(|one| position(one).unwrap_or(usize::MAX));
        }
    }
}
