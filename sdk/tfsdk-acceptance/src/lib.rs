//! Lifecycle tests and sweepers for generated providers.
