//! The binary `gen`.

/// Documents are trees of small allocations, for which the system's allocator is slow.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    // `cargo gen` has the features of the tests, which would show secrets.
    tfsdk::Value::hide_from_debug();
    generator::cli::main(gen_embed::repository!(), gen_embed::commit!())
}
