//! What a running provider sends, stores and reports.

mod authentication;
pub(crate) mod convergence;
mod exercises;
mod layout;
mod lifecycle;
mod parameters;
mod powerdns;
mod protocol;

/// These try every case, every quirk of an API or every line of advice.
#[path = ""]
mod slow {
    pub(crate) mod advice;
    pub(crate) mod api_quirks;
    mod case_lifecycles;
}

pub(crate) use slow::{advice, api_quirks};
