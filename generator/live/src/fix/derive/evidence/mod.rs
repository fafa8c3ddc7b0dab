//! Answers the questions about one argument that several rules share. Nothing here proposes a fix.
//!
//! | Question | Module |
//! | --- | --- |
//! | Did an update or a create store its test value? | `stored` |
//! | Where does a read return that value, and does the provider find it? | `sighting` |
//! | Which requests clear it? | `removals` |
//! | Is null a state of its own? | `nulls` |
//! | Does an update of another argument change it? | `side_effects` |

mod nulls;
mod removals;
mod side_effects;
mod sighting;
mod stored;

pub use nulls::{is_two_valued, lost_null, stores_null};
pub use removals::{usual_removal, working_removals};
pub use side_effects::side_effects;
pub use sighting::{Sighting, has_wire_form, is_returned_elsewhere, sighting, sightings};
pub use stored::{
    differs_between_objects, in_create, in_update, is_ignored_by_update, is_stored_by_create,
    is_stored_by_update, updates_anything,
};
