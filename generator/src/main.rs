//! The binary `gen`.

/// Documents are trees of small allocations, for which the system's allocator is slow.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    generator::cli::main_built_from(gen_embed::commit!())
}
