# shellcheck shell=bash
# The parts of the full check, in the order in which they run. Each is a function `part_NAME`, and the first is all of .ci/run.
# shellcheck source=.ci/prerequisites.sh
. .ci/prerequisites.sh

# .ci/run has every test outside the modules of these names. A part below runs each of them.
long_modules=(exhaustive corpus real_servers builds platforms)

# fixed_seeds KIND runs those rows of .ci/seeds.
fixed_seeds() {
  local kind test seed count
  while read -r -u 3 kind test seed count; do
    [[ $kind != "$1" ]] || check "$test with SEED=$seed $count" random_run "$test" "$seed" "$count"
  done 3< <(rows .ci/seeds)
}

shell_scripts() {
  grep -rlIE --exclude-dir={.git,target} --exclude=*.{md,rs,hbs} '^(#!.*[/ ](ba)?sh$|# shellcheck shell=)' .
}

python_scripts() {
  grep -rlIE --exclude-dir={.git,target} --exclude=*.{md,rs,hbs,py} '^#!.*python' .
}

lints() {
  local scripts python typed=(scripts/book scripts/check/local-lines scripts/check/upgrade scripts/check/released-locks scripts/measure/package .ci/cross/lifecycle)
  mapfile -t scripts < <(shell_scripts)
  mapfile -t python < <(python_scripts)
  check "rustfmt" cargo fmt --all --check
  check "shellcheck" shellcheck --external-sources "${scripts[@]}"
  check "actionlint" actionlint .github/workflows/*
  check "ruff" ruff check --no-cache . "${python[@]}"
  check "mypy" mypy --strict --scripts-are-modules --cache-dir=/dev/null "${typed[@]}"
  check "the book" scripts/book target/book
}

sdk_documentation() {
  local packages
  mapfile -t packages < <(sed -sn '/^\[package\]/,/^$/s/^name = "\(.*\)"$/--package=\1/p' sdk/*/Cargo.toml)
  RUSTDOCFLAGS="-D warnings" cargo doc --locked --no-deps --lib --all-features --keep-going "${packages[@]}"
}

# `--tests` leaves out documentation examples, where `ignore` marks fragments that do not compile.
merge_tests() {
  local module skips=()
  for module in "${long_modules[@]}"; do skips+=(--skip "$module::"); done
  cargo test --workspace --tests --no-fail-fast -- --include-ignored "${skips[@]}"
}

rust_checks() {
  local command
  check "the SDK's API documentation" sdk_documentation
  check "public API" .ci/public-api
  check "the documentation's examples" cargo test --workspace --doc --no-fail-fast
  check "the tests" merge_tests
  fixed_seeds regression
  for command in terraform-1.11 tofu; do
    check "states under $command" env "TERRAFORM_BINARY=$(command -v "$command")" .ci/selected compatibility::matrix
  done
}

script_checks() {
  check "--fix on three invented APIs" scripts/check/fixed-styles 1-3
  check "states after a growth" scripts/check/grown-states tests/growth/*
}

part_run() {
  needs programs || return
  lints
  needs root linted_tests || return
  beside "checks script_checks" rust_checks
}

part_exhaustive() {
  needs programs linted_tests || return
  check "every case, key, fault and hazard" .ci/selected exhaustive::
}

part_sweeps() {
  if needs programs linted_tests; then fixed_seeds unoptimised; fi
  if needs optimised_build; then fixed_seeds optimised; fi
}

part_styles() {
  needs programs optimised_build || return
  check "a mapping for each style" scripts/check/styles each dense:1-40
  check "--fix on invented APIs" scripts/check/fixed-styles 4-20 24 28 32 \
    unseen=null_size,update=patch,defaults=undocumented unseen=unread_note,update=patch,null=rejected unseen=load_of_children
  check "--fix on further styles" scripts/check/fixed-styles --plugin tests/styles/further.py each
}

part_corpus() {
  needs corpus programs optimised_build || return
  local optimised=$GEN documents=(generator/lower/tests/it/local_lines.yaml "$CORPUS"/labelled/{epilot,laravel,netskope,nuodb,singlestore,uberspace}.json.gz)
  check "single mapping lines" scripts/check/local-lines --draws 30 "${documents[@]}"
  check "lines on moved arguments" scripts/check/local-lines --draws 30 --only moved "${documents[@]}"
  needs linted_tests || return
  # With the unoptimised `gen`, the review's repairs would take half an hour.
  check "tests of real documents" env "TESTED_GEN=$optimised" .ci/selected corpus::
  fixed_seeds corpus
}

# Two pairs are not kept: a create gains a summary that shows an action, and a constant of a create becomes an argument that replaces.
growth() {
  scripts/check/grown-documents | tee "${scratch:?}/growth.log"
  grep -qE '^(7[89]|80) of 80 kept; regeneration stopped 0;' "$scratch/growth.log"
}

part_upgrades() {
  needs programs optimised_build || return
  check "the scenarios, beside the last release's traces" scripts/check/upgrade
  needs corpus || return
  check "real documents under the last release's locks" scripts/check/released-locks "$CORPUS"/labelled/*.json.gz
  check "real documents that grow" growth
  check "real documents with other names" scripts/check/grown-documents --kind parameters --kind names --seeds 742
  needs histories || return
  check "real documents that change" scripts/check/changed-documents "$CORPUS/histories"
  check "states after those changes" scripts/check/changed-states "$CORPUS"/histories/*/
}

part_servers() {
  needs root programs optimised_build || return
  local optimised=$GEN
  check "the recorded live test of Nautobot" env PORT=18100 tests/servers/nautobot/sample
  needs corpus linted_tests || return
  # The unoptimised `gen` needs minutes for each command on Kubernetes' document.
  check "providers and the live test on real servers" env "TESTED_GEN=$optimised" .ci/selected real_servers::
}

static_package() {
  local archive
  archive=$(scripts/archive --profile dev --out "$scratch") &&
    tar -xzf "$archive" --strip-components 1 -C "$scratch" &&
    scripts/release/chroot "$scratch/bin/gen"
}

# With the `gen` of that archive, and a runtime that is built apart from it, as for a release.
released_package() {
  local runtime
  runtime=$(scripts/release/runtime linux_amd64 "$scratch/runtimes" --profile dev) &&
    GEN=$scratch/bin/gen .ci/cross/package linux_amd64 "$runtime"
}

part_builds() {
  # The build of the tests lints them, but only the features that they use.
  check "clippy with all features" cargo clippy --workspace --all-features --keep-going -- -D warnings
  needs root programs musl || return
  check "the static package, in an empty root folder" static_package
  check "the static package's zip, with the runtime of a release" released_package
  if needs corpus linted_tests; then check "tests that compile the SDK again" .ci/selected builds::; fi
}

# emulated PLATFORM
emulated() {
  local executable
  executable=$(.ci/cross/build "$1") && .ci/cross/lifecycle "$1" "$executable"
}

# emulated_package PLATFORM
emulated_package() {
  local runtime
  runtime=$(.ci/cross/build "$1" runtime) && .ci/cross/package "$1" "$runtime"
}

part_platforms() {
  local target
  for target in {x86_64,aarch64}-{pc-windows-msvc,apple-darwin}; do
    check "types for $target" .ci/cross/build check "$target"
  done
  needs programs linted_tests || return
  check "Terraform 1.11" .ci/compatibility terraform-1.11
  check "OpenTofu" .ci/compatibility tofu
  if needs browser; then check "tests in a browser and under each Terraform" .ci/selected platforms::; fi
  needs root cross_tools || return
  check "the example provider for Windows, under Wine" emulated windows_amd64
  check "the example provider for ARM64 Linux, under QEMU" emulated linux_arm64
  check "the zip of gen package for Windows, under Wine" emulated_package windows_amd64
  check "the zip of gen package for ARM64 Linux, under QEMU" emulated_package linux_arm64
}
