//! The binary `gen`.

/// Documents are trees of small allocations, on which the system's allocator spends a third of the time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    generator::cli::main_built_from(gen_embed::commit!())
}
