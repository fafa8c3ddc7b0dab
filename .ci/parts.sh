# shellcheck shell=bash
# The parts of the full check, in the order in which they run. Each is a function `part_NAME`, and has its inputs in .ci/inputs.
# Split one that takes more than about twenty minutes on two cores.
# shellcheck source=.ci/prerequisites.sh
. .ci/prerequisites.sh

# These mostly wait for a real server, so they run beside the others.
# shellcheck disable=SC2034 # `run_parts` reads it.
waiting_parts=(terraform live servers nautobot)

# ignored_tests PART [GREP_ARGUMENT...] runs the ignored tests of a part, or those of them that match.
ignored_tests() {
  local listed names
  (($# > 1)) || set -- "$1" .
  listed=$(.ci/ignored | sed -n "s/^$1 //p" | grep "${@:2}") || return
  mapfile -t names <<<"$listed"
  # `--tests` leaves out documentation examples, where `ignore` marks fragments that do not compile.
  cargo test --workspace --tests --no-fail-fast -- --ignored --exact "${names[@]}"
}

# Runs a part's rows of .ci/seeds.
fixed_seeds() {
  local part test seed count
  while read -r -u 3 part test seed count; do
    [[ $part != "$1" ]] || check "$test with SEED=$seed $count" random_run "$test" "$seed" "$count"
  done 3< <(rows .ci/seeds)
}

shell_scripts() {
  grep -rlIE --exclude-dir={.git,target} --exclude=*.{md,rs,hbs} '^(#!.*[/ ](ba)?sh$|# shellcheck shell=)' .
}

python_scripts() {
  grep -rlIE --exclude-dir={.git,target} --exclude=*.{md,rs,hbs,py} '^#!.*python' .
}

part_format() {
  local scripts python typed=(scripts/book scripts/check/local-lines scripts/check/upgrade scripts/check/released-locks scripts/measure/package .ci/cross/lifecycle)
  needs programs
  mapfile -t scripts < <(shell_scripts)
  mapfile -t python < <(python_scripts)
  check "rustfmt" cargo fmt --all --check
  check "shellcheck" shellcheck --external-sources "${scripts[@]}"
  check "actionlint" actionlint .github/workflows/*
  check "ruff" ruff check --no-cache . "${python[@]}"
  check "mypy" mypy --strict --scripts-are-modules --cache-dir=/dev/null "${typed[@]}"
}

sdk_documentation() {
  local packages
  mapfile -t packages < <(sed -sn '/^\[package\]/,/^$/s/^name = "\(.*\)"$/--package=\1/p' sdk/*/Cargo.toml)
  RUSTDOCFLAGS="-D warnings" cargo doc --locked --no-deps --lib --all-features --keep-going "${packages[@]}"
}

part_tests() {
  needs programs linted_tests
  check "the book" scripts/book target/book
  check "the SDK's API documentation" sdk_documentation
  check "public API" .ci/public-api
  check "the README's test command" cargo quick-test
  check "the remaining tests" .ci/remaining-tests
}

part_terraform() {
  local command real='real_servers::|live::real::|acceptance::real::|authentication::'
  needs root programs linted_tests
  check "real servers" ignored_tests terraform -E "$real"
  check "other ignored tests" ignored_tests terraform -vE "$real"
  check "--fix on invented APIs" scripts/check/fixed-styles 1-3
  check "states after a growth" scripts/check/grown-states tests/growth/*
  for command in terraform-1.11 tofu; do
    check "states under $command" env "TERRAFORM_BINARY=$(command -v "$command")" .ci/selected compatibility::matrix
  done
}

# They spend their time in Terraform and Python, so an optimised `gen` hardly helps.
part_scenarios() {
  needs programs linted_tests
  check "the scenarios, beside the last release's traces" scripts/check/upgrade
}

part_regressions() {
  needs linted_tests
  fixed_seeds regressions
}

# The build of the tests lints only the features that they use.
part_lint() {
  check "clippy with all features" cargo clippy --workspace --all-targets --all-features --keep-going -- -D warnings
}

part_random() {
  needs linted_tests
  fixed_seeds random
}

part_sweeps() {
  needs optimised_build
  fixed_seeds sweeps
}

part_episodes() {
  needs optimised_build
  fixed_seeds episodes
}

part_conversions() {
  needs optimised_build
  fixed_seeds conversions
}

part_versions() {
  needs programs linted_tests
  check "Terraform 1.11" .ci/compatibility terraform-1.11
  check "OpenTofu" .ci/compatibility tofu
}

part_builds() {
  needs root corpus programs musl linted_tests
  check "tests that compile the SDK again" ignored_tests builds
}

part_faults() {
  needs programs linted_tests
  check "every fault of a server" ignored_tests faults
}

part_cases() {
  needs programs linted_tests
  check "every case and key" ignored_tests cases
}

part_hazards() {
  needs programs linted_tests
  check "every hazard and faulty hook" ignored_tests hazards
  fixed_seeds hazards
}

part_commands() {
  needs programs browser linted_tests
  check "the slow tests of commands" ignored_tests commands
}

part_corpus() {
  needs corpus programs linted_tests
  check "tests of real documents" ignored_tests corpus
}

part_live() {
  needs root corpus programs linted_tests
  check "the live test on real servers" ignored_tests live
}

part_servers() {
  needs root corpus programs linted_tests
  check "providers on the slower servers" ignored_tests servers
}

# The unoptimised `gen` would take half an hour.
part_repairs() {
  needs corpus optimised_build
  local optimised=$GEN
  needs linted_tests
  TESTED_GEN=$optimised check "the repairs that the review offers" ignored_tests repairs
}

part_upgrades() {
  needs corpus optimised_build
  check "real documents under the last release's locks" scripts/check/released-locks "$CORPUS"/labelled/*.json.gz
}

# Two pairs are not kept: a create gains a summary that shows an action, and a constant of a create becomes an argument that replaces.
growth() {
  scripts/check/grown-documents | tee "${scratch:?}/growth.log"
  grep -qE '^(7[89]|80) of 80 kept; regeneration stopped 0;' "$scratch/growth.log"
}

part_regeneration() {
  needs corpus programs optimised_build
  check "real documents that grow" growth
  check "real documents with other names" scripts/check/grown-documents --kind parameters --kind names --seeds 742
}

part_histories() {
  needs histories programs optimised_build
  check "real documents that change" scripts/check/changed-documents "$CORPUS/histories"
  check "states after those changes" scripts/check/changed-states "$CORPUS"/histories/*/
}

part_lines() {
  needs corpus optimised_build
  local documents=(generator/lower/tests/it/local_lines.yaml "$CORPUS"/labelled/{epilot,laravel,netskope,nuodb,singlestore,uberspace}.json.gz)
  check "single mapping lines" scripts/check/local-lines --draws 30 "${documents[@]}"
  check "lines on moved arguments" scripts/check/local-lines --draws 30 --only moved "${documents[@]}"
}

part_styles() {
  needs programs optimised_build
  check "a mapping for each style" scripts/check/styles each dense:1-40
}

part_fixes() {
  needs programs optimised_build
  check "--fix on invented APIs" scripts/check/fixed-styles 4-20 24 28 32 \
    unseen=null_size,update=patch,defaults=undocumented unseen=unread_note,update=patch,null=rejected unseen=load_of_children
}

part_further_fixes() {
  needs programs optimised_build
  check "--fix on further styles" scripts/check/fixed-styles --plugin tests/styles/further.py each
}

part_nautobot() {
  needs root programs optimised_build
  check "the recorded live test of Nautobot" env PORT=18100 tests/servers/nautobot/sample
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

part_emulated() {
  needs root programs cross_tools linted_tests
  check "the example provider for Windows, under Wine" emulated windows_amd64
  check "the example provider for ARM64 Linux, under QEMU" emulated linux_arm64
  check "the zip of gen package for Windows, under Wine" emulated_package windows_amd64
  check "the zip of gen package for ARM64 Linux, under QEMU" emulated_package linux_arm64
}

part_windows() {
  check "types for Windows" .ci/cross/build check x86_64-pc-windows-msvc
}

part_targets() {
  local target
  for target in {x86_64,aarch64}-{apple-darwin,pc-windows-msvc}; do
    check "types for $target" .ci/cross/build check "$target"
  done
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

part_package() {
  needs root programs musl
  check "a static package in an empty root folder" static_package
  check "the zip of gen package, with the runtime of a release" released_package
}
