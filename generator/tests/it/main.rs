//! The integration tests of this crate, in one binary so that they are linked once.

mod corpus;
mod discriminators;
mod hostile;
mod inputs;
mod installed;
mod loading;
mod middle;
mod mutation;
mod numbers;
mod order;
mod remote;
mod standards;
mod walkers;

#[path = ""]
mod slow {
    mod command;
    mod interrupted;
}

// For the walker of the runtime, which `walkers` compiles.
use tfsdk_rest::declaration;
