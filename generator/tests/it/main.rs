//! The integration tests of this crate, in one binary so that they are linked once.

mod command;
mod corpus;
mod discriminators;
mod hostile;
mod inputs;
mod installed;
mod interrupted;
mod loading;
mod middle;
mod mutation;
mod numbers;
mod order;
mod remote;
mod standards;
mod walkers;

// For the walker of the runtime, which `walkers` compiles.
use tfsdk_rest::declaration;
