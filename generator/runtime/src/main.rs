//! The runtime for a release, built without the generator.

/// A model is a tree of small allocations, for which the allocator of musl is slow.
#[cfg(target_os = "linux")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    gen_runtime::main()
}
