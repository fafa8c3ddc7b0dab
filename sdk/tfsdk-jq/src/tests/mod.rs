//! Expressions give jq's results, and no expression escapes its limits or shows a value.

mod library;

use super::*;
use proptest::prelude::*;

fn output(source: &str, input: &str) -> Result<Output, String> {
    let program = Program::compile(source).map_err(|mistake| mistake.message)?;
    let variables = [r#"{"a":1}"#, r#"{"a":2}"#, r#"{"a":3}"#];
    program.run(input.to_owned(), variables.map(str::to_owned))
}

fn run(source: &str, input: &str) -> Result<String, String> {
    output(source, input).map(|output| output.json)
}

/// Lines of `INPUT ; EXPRESSION => RESULT`.
const RESULTS: &str = r#"
null ; [$plan.a, $prior.a, $current.a] => [1,2,3]
10240 ; "\(. / 1024)K" => "10K"
12345678901234567890123 ; [., . + 1, . * 10 / 10, . % 10] => [12345678901234567890123,12345678901234567890124,12345678901234567890123,3]
0.1 ; [. + 0.2, 1 / 3, 1e3, 1.50, -.] => [0.3,0.3333333333333333,1000,1.5,-0.1]
-2.5 ; [floor, ceil, round, trunc, abs, pow(2; 70), pow(2; -1)] => [-3,-2,-3,-2,2.5,1180591620717411303424,0.5]
[{"name":"a","value":false},{"Key":"b","Value":1},{"key":2}] ; from_entries => {"a":false,"b":1,"2":null}
{"b":1,"a":2} ; [keys, keys_unsorted, with_entries(.key |= ascii_upcase)] => [["a","b"],["b","a"],{"B":1,"A":2}]
null ; .a.b[1] = 1 => {"a":{"b":[null,1]}}
[0,1,2,3] ; [del(.[0, 2]), del(.[1:3]), del(.[] | select(. > 1)), .[-1], .[9], .[1:-1]] => [[1,3],[0,3],[0,1],3,null,[1,2]]
{"a":1} ; [del(.b.c), pick(.a, .b.c), has("a"), . * {b: {c: 1}} * {b: {d: 2}}] => [{"a":1},{"a":1,"b":{"c":null}},true,{"a":1,"b":{"c":1,"d":2}}]
[{"k":2,"v":1},{"k":1},{"k":2}] ; [unique_by(.k), min_by(.k), (group_by(.k) | map(length)), (INDEX(.k) | keys)] => [[{"k":1},{"k":2,"v":1}],{"k":1},[1,2],["1","2"]]
[1,null,"a",true] ; [join("-"), sort, index("a"), . - [1], contains([1]), (1 | IN(1, 2))] => ["1--a-true",[null,true,1,"a"],2,[null,"a",true],true,true]
[[1,[2]],[3]] ; [flatten, flatten(1), transpose, add] => [[1,2,3],[1,[2],3],[[1,3],[[2],null]],[1,[2],3]]
"äb,c" ; [length, utf8bytelength, .[:2], split(","), ltrimstr("ä"), rtrimstr(",c"), (explode | implode), index("c")] => [4,5,"äb",["äb","c"],"b,c","äb","äb,c",3]
"10G" ; capture("^(?<count>\\d+)(?<unit>[MG])$") | .count |= tonumber => {"count":10,"unit":"G"}
"ä-b_c" ; [gsub("[-_](?<next>.)"; .next | ascii_upcase), sub("[-_]"; ""), [scan("[a-z]")], [splits("[-_]")], test("B"; "i")] => ["äBC","äb_c",["b","c"],["ä","b","c"],true]
"a b" ; [@base64, (@base64 | @base64d), @uri, (@uri | @urid), @json, (" x " | trim)] => ["YSBi","a b","a%20b","a b","\"a b\"","x"]
"{\"a\":[1]}" ; [fromjson, (fromjson | tostring), ("true" | toboolean)] => [{"a":[1]},"{\"a\":[1]}",true]
951782400 ; [todate, ("2000-02-29T01:00:00.5+01:00" | fromdate)] => ["2000-02-29T00:00:00Z",951782400]
{"a":{"b":null}} ; [walk(if type == "object" then with_entries(select(.value != null)) else . end), [paths]] => [{"a":{}},[["a"],["a","b"]]]
5 ; def fac: if . < 2 then 1 else . * (. - 1 | fac) end; def at(f): f; {def: fac} | at(.def) += 1 => {"def":121}
"#;

#[test]
fn results_are_those_of_jq() {
    assert_results(RESULTS);
}

fn assert_results(table: &str) {
    let mut wrong = Vec::new();
    for line in table.lines().filter(|line| !line.is_empty()) {
        let (input, rest) = line.split_once(" ; ").unwrap();
        let (source, expected) = rest.split_once(" => ").unwrap();
        let result = run(source, input);
        if result.as_deref() != Ok(expected) {
            wrong.push(format!("{line}, but got {result:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn mistakes_are_explained() {
    for (source, message) in [
        ("", "expected term at the end"),
        (".a | | .b", "expected term at `| .b`"),
        ("map(.a", "expected closing parenthesis at the end"),
        ("mapp(.)", "there is no function `mapp`"),
        ("map", "`map` does not take 0 arguments"),
        ("$state", "there is no variable `$state`"),
    ] {
        assert_eq!(run(source, "1").unwrap_err(), message);
    }
}

#[test]
fn nothing_outside_can_be_reached() {
    let impure = r#"env|$ENV|now|input|inputs|debug|stderr|halt|halt_error|localtime|input_filename|include "a"; .|import "a" as $a; $a"#;
    for source in impure.split('|') {
        let error = run(source, "1").unwrap_err();
        assert!(error.contains("is not available"), "{source}: {error}");
    }
}

#[test]
fn there_is_exactly_one_result() {
    assert_eq!(run("empty", "1").unwrap_err(), "it has no result");
    assert!(run("repeat(1)", "1").unwrap_err().contains("more than one"));
}

#[test]
fn errors_have_no_values() {
    for (source, message) in [
        (". + 1", "cannot calculate a string + a number"),
        ("{} | .[$plan]", "cannot index an object with an object"),
        ("tonumber", "cannot use a string as a number"),
        ("error", "it has raised an error with a string"),
        (
            r#"error("bad \(.)")"#,
            "it has raised an error with a string",
        ),
        (r#"error("needs a unit")"#, "needs a unit"),
    ] {
        assert_eq!(run(source, r#""hunter2""#).unwrap_err(), message);
    }
}

#[test]
fn no_expression_runs_or_grows_without_end() {
    for source in [
        "def f: f; f",
        "def f: 1 + f; try f catch 1",
        "def f(a; b): f(a | b; b); f(.; .)",
        "until(false; .)",
        "last(range(1e18))",
        "[repeat(1)]",
        "path(last(null | recurse(.a)))",
        "null | path(last(recurse(.a)))",
        r#""a" | until(false; . + .)"#,
        r#""a" * 1e15"#,
        "[] | .[1e15] = 1",
        "until(false; [.])",
        "reduce range(100) as $_ (1; [., .])",
        "reduce range(100) as $_ (1; [., .]) | . == .",
        "2 | until(false; . * .)",
        "1e999999999 + 1",
        "pow(1; 1e15)",
    ] {
        assert!(run(source, "1").is_err(), "{source}");
    }
}

#[test]
fn no_source_overflows_the_stack() {
    for (open, close) in [("-", ""), ("(", ")"), ("[", "]"), (".|", ""), ("1+", "")] {
        let levels = 7990 / (open.len() + close.len());
        let source = format!("{}1{}", open.repeat(levels), close.repeat(levels));
        let outcome = run(&source, "1");
        assert!(outcome.is_ok() || outcome.is_err_and(|why| why.contains("deep")));
    }
    assert!(run(&"-".repeat(9000), "1").unwrap_err().contains("longer"));
}

#[test]
fn an_empty_result_shows_whether_its_input_had_a_collection() {
    for (source, input, is_found) in [
        ("[.items[]?]", r#"{"items":[]}"#, true),
        ("[.items[]?]", r#"{"other":[]}"#, false),
        ("[.items[]?]", r#"{"items":"down"}"#, false),
        (".items // []", "{}", false),
        (".items // {} | to_entries", "{}", false),
        (".items | to_entries", r#"{"items":{}}"#, true),
        ("[.items[]?, .other[]]", r#"{"other":[]}"#, false),
        (r#"if has("items") then .items else [] end"#, "{}", true),
        ("map(.a)", "[]", true),
        (".items |= map(.a)", r#"{"items":[]}"#, true),
        (".items |= (. // [])", "{}", false),
    ] {
        let found = output(source, input).unwrap().has_found_collection;
        assert_eq!(found, is_found, "{source} on {input}");
    }
}

#[test]
fn variables_and_defaults_are_found_by_their_tokens() {
    let program = Program::compile(r#". // "\({$prior}) $plan" # $current"#).unwrap();
    assert_eq!(
        VARIABLES.map(|name| program.names(name)),
        [false, true, false]
    );
    assert!(program.has_default());
    assert!(!Program::compile(".a // 1").unwrap().has_default());
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 64,
        rng_seed: proptest::test_runner::RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn json_passes_unchanged(text in "\\PC*", digits in "-?[1-9][0-9]{0,40}(\\.[0-9]{0,20}[1-9])?") {
        let input = format!(r#"{{"z":[{},{digits}],"a":null}}"#, json::quoted(&text));
        prop_assert_eq!(run("tojson | fromjson", &input), Ok(input));
    }

    #[test]
    fn dates_convert_back(seconds in -62_135_596_800_i64..253_402_300_800) {
        prop_assert_eq!(run("todate | fromdate", &seconds.to_string()), Ok(seconds.to_string()));
    }

    #[test]
    fn no_text_breaks_the_interpreter(source in r#"(def |f|[:;.|,(){}\[\]"\\$#ä1 ]|as |\$a|//){0,12}"#) {
        prop_assert_ne!(run(&source, "[1]"), Err("the interpreter has failed".to_owned()));
    }
}
