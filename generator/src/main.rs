//! The binary `gen`.

fn main() -> std::process::ExitCode {
    generator::cli::main_built_from(gen_embed::commit!())
}
