//! The repository itself: its conventions, its checks and its committed protocol code.

mod ci;
mod conventions;

#[path = ""]
mod builds {
    mod protocol_codegen;
}
