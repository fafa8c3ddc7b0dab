//! The rules that make the server end up as configured and the next plan empty, although servers rewrite, add and drop
//! values. No IO.
//!
//! After a write, the `comparison` records in the [`Memory`] how the server has rewritten the configuration: for example,
//! that it stores `"Tea "` as `"Tea"`. A read undoes exactly that, so any other difference is drift. Plans and requests
//! consult the memory too.
//!
//! | Question | Modules |
//! | --- | --- |
//! | What is the new state after a read or a write? | `comparison`; `order` for lists that the server shuffles; `substitutes` for the rewrites that only stored data accepts; `secrets` for those that responses hide |
//! | What is saved after a failed update? | `half_applied` |
//! | What is known about the server's behaviour? | `memory` |
//! | What does the plan of an update show? | `plan`; `variants` after a change of the variant; `create_only` for removals that it cannot show |
//! | What does an update send? | `removal` for removed arguments; `restore` for filled-in values; `unshown` for sent ones that responses omit; `theirs` for changes by others; `ignored` for arguments whose changes Terraform ignores. `edits` applies these to a request |
//! | What must an update not send back? | `followers` and `stale` for values derived from a changed argument; `lowered` for flags that the server has turned off |
//! | Has a write changed more than its plan showed? | `unplanned` in an update; `unconfigured` without a prior state; `losses` for JSON that is no argument |
//! | What does the practitioner learn of a difference? | `findings` describes it, and `observations` suggests a mapping key |
//! | What if Terraform did not create the object or its state? | `import`, `takeover` |
//! | How is an object traversed? | `visit` |
//!
//! # Terms
//!
//! | Term | Meaning | Example |
//! | --- | --- | --- |
//! | Stored | The value in the server's response | `"Tea"` |
//! | Memory | The facts about the server in an object's private state, each under a *key* | `"/name": {"sent": "Tea ", "stored": "Tea"}` |
//! | Address | The attribute names that lead to a value, without indexes and map keys | `rules.port` |
//! | Filled in | Given by the server to an optional argument that is not configured. The state has null, and the memory the value | `colour` is `"blue"` |
//! | Argument | An attribute that a configuration can set | `name`, but not a computed `id` |
//! | Member | An attribute of a nested object, or a property of a JSON object | `port` in a rule |
//! | Empty (`is_empty`) | A value without content | Null, `""`, `[]`, `{}` |
//! | Zero value (`is_zero`) | A value that servers often omit | An empty value, `false`, 0 |
//! | Create-only (`replaces`) | An argument whose change replaces the object | `zone` |
//! | Returned | An attribute that reads show | Usually not `password` |
//! | Inline | An attribute whose properties are directly in its parent's JSON | A variant; a map of additional properties |
//! | Document | The value of a free-form JSON attribute | `jsonencode({a = 1})` |
//! | Reset (`is_reset`) | An argument that returns to its default when it is removed from the configuration | |
//! | Enforced (`is_enforced`) | A reset argument with a declared default, or a reset boolean (*flag*). Unless it is configured, any other value than the default is a diff | |
//! | Server default, provider default | The default that the API documents, and the one that the provider plans and sends itself | |
//! | Variant (`is_form`) | An attribute for one alternative of a `oneOf`. Its *tag* is its discriminator | `card` beside `cash` |
//! | Subset | A document of which only the configured members count (`equal: subset`). `sameness()` gives such a declared equality | `{"a": 1}` in `{"a": 1, "b": 2}` |
//! | Tie | How a value depends on the old value of a changed argument: `Mention` < `Slug` < `Link` | `my-shop` is a slug of `My Shop` |

mod comparison;
pub(crate) mod create_only;
mod edits;
pub mod findings;
mod followers;
mod half_applied;
pub(crate) mod ignored;
mod import;
pub(crate) mod losses;
mod lowered;
mod memory;
pub(crate) mod observations;
pub(crate) mod order;
pub(crate) mod plan;
pub(crate) mod removal;
mod restore;
mod secrets;
mod stale;
pub(crate) mod substitutes;
pub(crate) mod takeover;
mod theirs;
pub(crate) mod unconfigured;
pub(crate) mod unplanned;
pub(crate) mod unshown;
pub(crate) mod variants;
mod visit;

pub(crate) use comparison::{
    Against, Carried, Compared, WriteValues, compare, compare_first_write, compare_read,
    compare_refresh, compare_write, has_same_letters, is_proven_equal, is_respelled,
    settles_after_create,
};
pub(crate) use findings::Difference;
pub(crate) use followers::Followers;
pub(crate) use half_applied::{mark_configured, mark_unremoved, unite_subsets};
pub(crate) use import::{
    differs_only_by_import, hide_added, hide_unconfigured, is_unchanged_import, make_configurable,
    record_imported_defaults, reduce_to_managed_part, unconfigured_changes, unconfigured_secrets,
};
pub(crate) use lowered::replace_lowered;
pub(crate) use memory::{Memory, typed};
pub(crate) use restore::restore_blanked;
pub(crate) use secrets::{
    drop_masks, expect_new_secrets, forget_at, forget_unread, is_unread, keep_secrets,
    renew_secrets, restore_unknown_secrets, without_write_only,
};
pub(crate) use theirs::Theirs;
