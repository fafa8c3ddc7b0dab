//! Small crates before and after a change, documented by the real rustdoc.

use std::path::Path;
use std::process::{Command, Output};

/// Names and sources; a crate may use those before it.
type Sources<'a> = &'a [(&'a str, &'a str)];

fn document(folder: &Path, crates: Sources<'_>) {
    let mut externs = Vec::new();
    for (name, source) in crates {
        std::fs::write(folder.join(format!("{name}.rs")), source).expect("written");
        let run = |program: &str, flags: &[&str]| {
            let output = Command::new(program)
                .args([&format!("{name}.rs"), "--edition=2024", "--crate-type=lib"])
                .args(["--out-dir=.", "-L."])
                .args(flags)
                .args(&externs)
                .env("RUSTC_BOOTSTRAP", "1")
                .current_dir(folder)
                .output()
                .expect(program);
            let errors = String::from_utf8_lossy(&output.stderr);
            assert!(output.status.success(), "{source}\n{errors}");
        };
        run("rustc", &["--emit=metadata"]);
        run("rustdoc", &["-Zunstable-options", "--output-format=json"]);
        externs.push(format!("--extern={name}=lib{name}.rmeta"));
    }
}

fn check(old: &Path, new: &Path) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_api-check"));
    command.args([old, new]).output().expect("api-check runs")
}

#[track_caller]
fn assert_crates(old: Sources<'_>, new: Sources<'_>, expected: &[&str]) {
    let [old, new] = [old, new].map(|crates| {
        let folder = tempfile::tempdir().expect("a folder");
        document(folder.path(), crates);
        folder
    });
    let output = check(old.path(), new.path());
    let [changes, summary] =
        [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
    assert_eq!(Vec::from_iter(changes.lines()), expected, "{summary}");
    assert_eq!(output.status.success(), expected.is_empty(), "{summary}");
}

#[track_caller]
fn assert_changes(old: &str, new: &str, expected: &[&str]) {
    assert_crates(&[("a", old)], &[("a", new)], expected);
}

#[test]
fn only_the_items_below_the_named_paths_count() {
    let [old, new] = [
        "pub mod m { pub fn f() {} } pub mod more { pub fn g() {} }",
        "pub mod m {}",
    ]
    .map(|source| {
        let folder = tempfile::tempdir().expect("a folder");
        document(folder.path(), &[("a", source)]);
        folder
    });
    let below = |root: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_api-check"));
        let command = command.args([old.path(), new.path()]).arg(root);
        command.output().expect("api-check runs")
    };
    assert_eq!(below("a::m").stdout, b"a::m::f: function was removed\n");
    assert!(String::from_utf8_lossy(&below("a::n").stderr).contains("no item `a::n`"));
}

#[test]
fn removed_items_and_paths_break() {
    assert_changes(
        "pub fn gone() {} pub mod m { pub struct S; impl S { pub fn f() {} } } pub use m::S;
         pub fn hidden() {} pub enum E { A, B }",
        "mod m { pub struct S; } pub use m::S; #[doc(hidden)] pub fn hidden() {} pub enum E { A }",
        &[
            "a::E: literal syntax of variant `B` was removed",
            "a::E: variant `B` was removed",
            "a::E: fields of variant `B` are no longer exhaustive",
            "a::S: method `f` was removed",
            "a::gone: function was removed",
            "a::hidden: function was removed",
            "a::m: module was removed",
            "a::m::S: struct was removed",
        ],
    );
}

#[test]
fn changed_signatures_break() {
    assert_changes(
        "pub struct S { pub x: u8 } impl S { pub fn m(&self) {} pub const fn c() {} }
         pub fn count(_: u8, _: u8) {} pub fn input(_: Vec<u8>) {} pub fn output() -> u8 { 0 }
         pub fn bound<T>(_: T) {} pub fn opaque(_: impl Clone) {} pub const C: u8 = 0; pub type T = u8;",
        "pub struct S { pub x: i8 } impl S { pub fn m(&mut self) {} pub fn c() {} }
         pub fn count(_: u8) {} pub fn input(_: Vec<i8>) {} pub fn output() -> i8 { 0 }
         pub fn bound<T: Send>(_: T) {} pub fn opaque(_: impl Copy) {} pub const C: i8 = 0; pub type T = i8;",
        &[
            "a::C: signature changed",
            "a::S: `const` of method `c` was removed",
            "a::S: field `x` changed",
            "a::S: method `m` changed",
            "a::T: signature changed",
            "a::bound: signature changed",
            "a::count: signature changed",
            "a::input: signature changed",
            "a::opaque: signature changed",
            "a::output: signature changed",
        ],
    );
}

#[test]
fn a_type_of_the_same_name_is_another_type() {
    let types = "pub mod x { pub struct S; } pub mod y { pub struct S; }";
    assert_changes(
        &format!(
            "{types} use x::S; pub fn f(_: S) {{}} pub use x::S as Z; pub use std::fmt::Error;"
        ),
        &format!("{types} use y::S; pub fn f(_: S) {{}} pub struct Z; pub use std::io::Error;"),
        &[
            "a::Error: now names core::io::error::Error",
            "a::f: signature changed",
            "a::x::S: no longer names the same item as its other paths",
        ],
    );
}

#[test]
fn exhaustive_types_cannot_grow() {
    assert_changes(
        "pub struct Public { pub x: u8 } pub struct Private { pub x: u8 } pub struct Tuple(pub u8);
         pub enum E { A { x: u8 } } pub enum Marked { A }",
        "pub struct Public { pub x: u8, pub y: u8 } pub struct Private { pub x: u8, y: u8 }
         pub struct Tuple(pub u8, u8);
         pub enum E { A { x: u8, y: u8 }, B } #[non_exhaustive] pub enum Marked { A }",
        &[
            "a::E: fields of variant `A` gained `y`",
            "a::E: variants gained `B`",
            "a::Marked: variants are no longer exhaustive",
            "a::Private: literal syntax was removed",
            "a::Private: fields are no longer exhaustive",
            "a::Public: fields gained `y`",
            "a::Tuple: literal syntax was removed",
            "a::Tuple: fields are no longer exhaustive",
        ],
    );
}

#[test]
fn traits_cannot_require_more() {
    assert_changes(
        "pub trait New {} pub trait Default { fn f(&self) {} } pub trait Super {} pub trait Dyn {}",
        "pub trait New { fn f(&self); } pub trait Default { fn f(&self); } pub trait Super: Send {}
         pub trait Dyn { fn f<T>(&self) {} }",
        &[
            "a::Default: required items gained `f`",
            "a::Dyn: dyn compatibility was removed",
            "a::New: required items gained `f`",
            "a::Super: declaration changed",
        ],
    );
}

#[test]
fn lost_implementations_break() {
    assert_changes(
        "pub struct Auto(u8); #[derive(Clone)] pub struct Derived;
         pub trait Blanket {} impl<T: Copy> Blanket for T {} pub trait Foreign {} impl Foreign for u8 {}",
        "pub struct Auto(*const u8); pub struct Derived; pub trait Blanket {} pub trait Foreign {}",
        &[
            "a::Auto: impl `Send` was removed",
            "a::Auto: impl `Sync` was removed",
            "a::Blanket: impl `Blanket` was removed",
            "a::Derived: impl `Clone` was removed",
            "a::Foreign: impl `Foreign` was removed",
        ],
    );
}

#[test]
fn additions_are_compatible() {
    assert_changes(
        "#[non_exhaustive] pub struct Marked { pub x: u8 } pub struct Private { pub x: u8, y: u8 }
         #[non_exhaustive] pub enum E { A } pub trait T { fn f(&self); } pub fn f(old: u8) {}
         pub const C: u8 = 0;",
        "#[non_exhaustive] pub struct Marked { pub x: u8, pub y: u8 }
         #[derive(Clone)] pub struct Private { pub x: u8, pub z: u8, w: i8 }
         #[non_exhaustive] pub enum E { A, B } pub trait T { fn f(&self) {} fn g(&self) {} }
         pub const fn f(new: u8) {} pub const C: u8 = 1; pub fn added() {} pub use E as Alias;",
        &[],
    );
}

#[test]
fn items_may_move_between_private_modules() {
    assert_changes(
        "mod old { pub struct S; impl S { pub fn f(_: impl Into<S>) {} } pub struct Unnamed; }
         pub use old::S; pub fn f(_: old::S) -> old::Unnamed { old::Unnamed }",
        "mod new { pub mod inner { pub struct Renamed; } pub use inner::Renamed as S; }
         mod methods { impl crate::S { pub fn f(_: impl Into<crate::S>) {} } pub struct Unnamed; }
         pub use new::*; pub fn f(_: S) -> methods::Unnamed { methods::Unnamed }",
        &[],
    );
}

#[test]
fn items_that_move_to_a_new_crate_are_still_compared() {
    let old = [("a", "pub mod m { pub enum E { A } } pub fn f(_: m::E) {}")];
    let facade = ("a", "pub use b::m; pub fn f(_: m::E) {}");
    let moved = "mod private { pub enum E { A } } pub mod m { pub use crate::private::E; }";
    assert_crates(&old, &[("b", moved), facade], &[]);
    assert_crates(
        &old,
        &[("b", &moved.replace("{ A }", "{ A, B }")), facade],
        &["a::m::E: variants gained `B`"],
    );
}

#[test]
fn a_removed_crate_breaks() {
    assert_crates(
        &[("a", ""), ("b", "")],
        &[("a", "")],
        &["b: module was removed"],
    );
}

#[test]
fn missing_or_unknown_input_is_an_error() {
    let folder = tempfile::tempdir().expect("a folder");
    let assert_error = |expected: &str| {
        let output = check(folder.path(), folder.path());
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(
            !output.status.success() && error.contains(expected),
            "{error}"
        );
    };
    assert_error("has no JSON file");
    std::fs::write(folder.path().join("a.json"), r#"{"format_version": 1}"#).expect("written");
    assert_error("has format version 1");
}
