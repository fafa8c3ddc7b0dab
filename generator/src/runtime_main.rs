//! The binary `gen-runtime`. It is in this package so that it is built and installed with `gen`.

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    gen_runtime::main()
}
