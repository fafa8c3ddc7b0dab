//! Patterns, times and rows give jq's results, and linear work fits the budget.

use super::{assert_results, run};
use crate::{Program, json};
use proptest::prelude::*;

/// The results are the output of jq 1.6.
const OF_JQ: &str = r#"
"1 Größe_٣-é!" ; [match("\\p{L}+") | .string] => ["Größe"]
"1 Größe_٣-é!" ; [match("\\P{L}+") | .string] => ["1 "]
"1 Größe_٣-é!" ; [match("\\p{^L}+") | .string] => ["1 "]
"1 Größe_٣-é!" ; [match("\\p{Lu}") | .string] => ["G"]
"1 Größe_٣-é!" ; [match("\\p{Latin}+") | .string] => ["Größe"]
"1 Größe_٣-é!" ; [match("\\p{Alnum}{2,}") | .string] => ["Größe"]
"1 Größe_٣-é!" ; [match("[[:alnum:]]{2,}") | .string] => ["Größe"]
"1 Größe_٣-é!" ; [match("[[:^alpha:]]+") | .string] => ["1 "]
"1 Größe_٣-é!" ; [match("[^[:digit:][:space:]]+") | .string] => ["Größe_"]
"1 Größe_٣-é!" ; [match("[[:upper:]][[:lower:]]+") | .string] => ["Größe"]
"1 Größe_٣-é!" ; [match("[[:punct:]]") | .string] => ["_"]
"1 Größe_٣-é!" ; [match("[[:graph:]]{2,}") | .string] => ["Größe_٣-é!"]
"1 Größe_٣-é!" ; [match("[[:print:]]+") | .string] => ["1 Größe_٣-é!"]
"1 Größe_٣-é!" ; [match("\\w{2,}") | .string] => ["Größe_٣"]
"1 Größe_٣-é!" ; [match("\\w{2,255}") | .string] => ["Größe_٣"]
"1 Größe_٣-é!" ; [match("_\\d") | .string] => ["_٣"]
"1 Größe_٣-é!" ; [match("\\bé") | .string] => ["é"]
"1 Größe_٣-é!" ; [match("(?i)GRÖ") | .string] => ["Grö"]
"1 Größe_٣-é!" ; [match("\\A1") | .string] => ["1"]
"1 Größe_٣-é!" ; [match("!\\z") | .string] => ["!"]
"1 Größe_٣-é!" ; [match("[\\w-]{2,}") | .string] => ["Größe_٣-é"]
"1 Größe_٣-é!" ; [match("\\x{e9}") | .string] => ["é"]
"a\nb\n" ; [match("b$") | .string] => ["b"]
"a\nb\n" ; [match("a$") | .string] => []
"a\nb\n" ; [match("b\\Z") | .string] => ["b"]
"a\nb\n" ; [match("b\\z") | .string] => []
"a\nb\n" ; [match("^b") | .string] => []
"a\nb\n" ; [match("(?m)^b") | .string] => ["b"]
"a\nb\n" ; [match("(?s)a.b") | .string] => ["a\nb"]
"a\nb\n" ; [match("a.b") | .string] => []
"a\nb\n" ; [match("\\012") | .string] => ["\n"]
"a\nb\n" ; [match("\\cJ") | .string] => ["\n"]
"a\nb\n" ; [match("a\\Rb") | .string] => ["a\nb"]
"h[a]&&~-.{,2}<b>" ; [match("\\h") | .string] => ["h"]
"h[a]&&~-.{,2}<b>" ; [match("[[a]+") | .string] => ["[a"]
"h[a]&&~-.{,2}<b>" ; [match("[]a]+") | .string] => ["a]"]
"h[a]&&~-.{,2}<b>" ; [match("[^]]+") | .string] => ["h[a"]
"h[a]&&~-.{,2}<b>" ; [match("[a&&b]{2}") | .string] => ["&&"]
"h[a]&&~-.{,2}<b>" ; [match("[~~]") | .string] => ["~"]
"h[a]&&~-.{,2}<b>" ; [match("[+--]") | .string] => ["-"]
"h[a]&&~-.{,2}<b>" ; [match("[&\\-~]+") | .string] => ["&&~-"]
"h[a]&&~-.{,2}<b>" ; [match("[-.]+") | .string] => ["-."]
"h[a]&&~-.{,2}<b>" ; [match("\\.{,2}") | .string] => [".{,2}"]
"h[a]&&~-.{,2}<b>" ; [match("\\<b\\>") | .string] => ["<b>"]
"h[a]&&~-.{,2}<b>" ; [match("\\Q[a]\\E") | .string] => ["[a]"]
"h[a]&&~-.{,2}<b>" ; [match("(?#[)a") | .string] => ["a"]
"h[a]&&~-.{,2}<b>" ; [match("\\/|\\-") | .string] => ["-"]
"xaab-ab 10kg" ; [match("(a)\\1") | .string] => ["aa"]
"xaab-ab 10kg" ; [match("(?<n>ab)-\\k<n>") | .string, .captures[].string] => ["ab-ab","ab"]
"xaab-ab 10kg" ; [match("(?<n>a)(b)-\\1\\2") | .string, .captures[].string] => ["ab-ab","a","b"]
"xaab-ab 10kg" ; [match("(?<=-)ab") | .string] => ["ab"]
"xaab-ab 10kg" ; [match("(?<!x)a.") | .string] => ["ab"]
"xaab-ab 10kg" ; [match("\\d+(?=kg)") | .string] => ["10"]
"xaab-ab 10kg" ; [match("a(?!a).") | .string] => ["ab"]
"xaab-ab 10kg" ; [match("a++b") | .string] => ["aab"]
"xaab-ab 10kg" ; [match("a{1,2}+a") | .string] => []
"xaab-ab 10kg" ; [match("a{2}?") | .string] => ["aa"]
"xaab-ab 10kg" ; [match("(?>a|aa)b") | .string] => ["ab"]
"xaab-ab 10kg" ; [match("a\\Kb") | .string] => ["b"]
"xaab-ab 10kg" ; [match("(z)?(?<n>x)") | .string, .captures[].string] => ["x",null,"x"]
"xaab-ab 10kg" ; [match("(?=(a+))") | .string] => [""]
"a b" ; [test("a \\  b # [c"; "x"), test("a[ ]b"; "x"), test("(?x) a b"), match("b*"; "n").offset] => [true,true,false,2]
"ab" ; capture("((?<n>a))(?<m>z)?") => {"n":"a","m":null}
"äb äc" ; [match("ä(.)"; "g") | .offset, .captures[0].offset] => [0,1,3,4]
[1,"a\"b",null,true,"2","c\td"] ; [@csv, @tsv, ([] | @csv), @csv "x\([1,2])"] => ["1,\"a\"\"b\",,true,\"2\",\"c\td\"","1\ta\"b\t\ttrue\t2\tc\\td","","x1,2"]
1425599621.5 ; [gmtime, (gmtime | mktime), (gmtime | todate), strftime("%A, %B %e %Y %I:%M %p %j %z %% %F %T %-d %y")] => [[2015,2,5,23,53,41.5,4,63],1425599621,"2015-03-05T23:53:41Z","Thursday, March  5 2015 11:53 PM 064 +0000 % 2015-03-05 23:53:41 5 15"]
[2015,13,31,0,0,0,0,0] ; mktime => 1456876800
"2015-03-05T23:51:47Z" ; [strptime("%Y-%m-%dT%H:%M:%SZ", "%FT%T%z")] => [[2015,2,5,23,51,47,4,63],[2015,2,5,23,51,47,4,63]]
"5 March 2015" ; strptime("%d %B %Y") | mktime => 1425513600
"20150305" ; strptime("%Y%m%d") => [2015,2,5,0,0,0,4,63]
"Thu, 05 Mar 2015 23:51:47 +0100" ; strptime("%a, %d %b %Y %T %z") | mktime => 1425599507
["a",null,"b"] ; [add, ([] | add), ([null] | add)] => ["ab",null,null]
"#;

/// What mappings could use when patterns were those of ECMA-262.
const RELEASED: &str = r#"
"a\nb" ; [test("a[^]b"), test("a[]"), test("\\u0061"), test("^b"; "m"), test("a.b"; "s")] => [true,false,true,true,true]
"id:  7.a-b" ; [scan("(?<=id:\\s+)\\d"), scan("(?<=^|\\.)[\\w-.]+"), scan("(?<=\\b\\w+:) ")] => ["7","id","a-b"," "]
"abc" ; [gsub("b*"; "-"), gsub(""; "-"), gsub("^"; ">"), sub("b"; null), sub("b"; "1", "2")] => ["-a--c-","-a-b-c-",">abc","ac","a1c","a2c"]
"ab😀" ; [capture("(?<n>a)|(?<n>x)"), test("\\uD83D\\uDE00", "[\\uD800-\\uDFFF]", "(?<=^\\w{1,200})b")] => [{"n":"a"},true,false,true]
"ab" ; [test("^(?=x)?a", "^(?!a)*a", "^(?=a){2}ab", "^(?=x)+a", "^(?:)*a", "^(?:(?=a))+a", "^(?:a|b)+$", "b(?:$)?")] => [true,true,true,false,true,true,true,true]
"a\n8x" ; [test("(a)\\12\\8\\x", "\\k<n>(?<n>a)", "\\k<n>", "\\1", "^a{1,99999999999}")] => [true,true,false,false,true]
"{a}" ; [test("^{a}$"), test("^.{1,65535}$"), (def test(f): f; test("("))] => [true,true,"("]
"Xyp x] u{zz} o{ c p{Nope}" ; [match("\\X", "\\y", "\\p", "[[:x:]]", "\\u{zz}", "\\o{", "[\\c]", "\\p{Nope}") | .string] => ["X","y","p","x]","u{zz}","o{","c","p{Nope}"]
"yä ya Yb" ; [capture("(\\y)(?<n>\\w)"), gsub("\\y(?<n>\\w)"; .n; "i"), sub("\\y"; "")] => [{"n":"a"},"yä a b","ä ya Yb"]
"#;

/// The specifiers of 0.2.0 that jq or the `time` crate lacks, and texts that a format would write differently.
const TIME_FORMATS: &str = r#"
1425599621 ; strftime("%+ %Z %:z %q %w %v %.3f%.f %3f %s") => "2015-03-05T23:53:41+00:00 UTC +00:00 1 4  5-Mar-2015 .000 000 1425599621"
"2015-03-05t23:51:47.25Z" ; [strptime("%+", "%Ft%T%.f%z") | todate] => ["2015-03-05T23:51:47Z","2015-03-05T23:51:47Z"]
"5  mar 69 1:02 pm CET" ; strptime("%d %B %y %I:%M %p %Z") | todate => "2069-03-05T13:02:00Z"
"2073 22 4" ; strptime("%Y %U %w") | todate => "2073-06-01T00:00:00Z"
"2015-W10-4" ; strptime("%G-W%V-%u") | todate => "2015-03-05T00:00:00Z"
"2015-02-30" ; try strptime("%F") catch "refused" => "refused"
"#;

#[test]
fn times_have_each_documented_format() {
    assert_results(TIME_FORMATS);
}

#[test]
fn results_are_those_of_jq() {
    assert_results(OF_JQ);
}

#[test]
fn released_patterns_keep_their_results() {
    assert_results(RELEASED);
}

#[test]
fn invalid_literals_are_refused_before_any_run() {
    for (source, words) in [
        (r#"test("(")"#, "regular expression `(`"),
        (r#"map(gsub("[a"; ""))"#, "not closed"),
        (r#""\(scan("\\X"; "x"))""#, "not supported"),
        (r#"split("(?i)\\p{Nope}"; null)"#, "Unicode property"),
        (r#"test("[[:nope:]]"; "x")"#, "no class"),
        (r#"sub(.a; ""; "l")"#, "`l` as flags"),
        (r#"strftime("%Q")"#, "specifier"),
    ] {
        let message = Program::compile(source).err().unwrap().message;
        assert!(message.contains(words), "{source}: {message}");
    }
    let computed = run("test(.)", r#""(hunter2""#).unwrap_err();
    assert_eq!(computed, "cannot use a string as a regular expression");
}

#[test]
fn a_pattern_that_backtracks_exhausts_the_budget() {
    let error = run(r#""a" * 99 | try test("^(a|aa)+\\1b") catch 0"#, "1").unwrap_err();
    assert!(error.contains("may never end"), "{error}");
}

const LINEAR: [&str; 12] = [
    r#"walk(if type == "object" then with_entries(.key |= gsub("(?<c>[A-Z])"; "_" + (.c | ascii_downcase))) else . end)"#,
    r#"map(with_entries(.key |= (explode | map(if . < 91 then 95, . + 32 else . end) | implode)))"#,
    "map({(.id): .}) | add",
    "map(tojson) | add",
    "INDEX(.id)",
    "del(.[].someFieldaName)",
    "pick(.[].id)",
    r#"reduce .[] as $item ({}; if $item.id | test("1") then .[$item.id] += [$item] else . end)"#,
    "reduce .[] as $item ([]; . + [$item.id])",
    "del(.[] | select(.id < \"5\"))",
    "map(map_values(.[1:] + null.a))",
    r#"tojson | gsub(","; ";")"#,
];

fn assert_linear_work_fits(bytes: usize) {
    let members =
        String::from_iter(('a'..='t').map(|key| format!(r#","someField{key}Name":"ab""#)));
    let objects = (0..bytes / members.len()).map(|id| format!(r#"{{"id":"{id}"{members}}}"#));
    let input = format!("[{}]", Vec::from_iter(objects).join(","));
    for source in LINEAR {
        assert_eq!(run(source, &input).err(), None, "{source}");
    }
}

#[test]
fn linear_work_fits_the_budget() {
    assert_linear_work_fits(125_000);
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 128,
        rng_seed: proptest::test_runner::RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn no_pattern_breaks_the_interpreter(source in r"(\\|\[:|:\]|\(\?|[\[\](){}^$*,<=äQKpcx1#-]){0,8}") {
        let outcome = run(r#". as $source | "ä1\n" | gsub($source; "-")"#, &json::quoted(&source));
        prop_assert_ne!(outcome, Err("the interpreter has failed".to_owned()));
    }

    #[test]
    fn every_pattern_of_ecma_262_is_accepted(source in r"(\\[XyYpPuocxkgQ1]|\[:|:\]|\(\?<=|[\[\](){}^$*,<>az1-]){0,6}") {
        if regress::Regex::new(&source).is_ok() {
            let expression = format!("test({})", json::quoted(&source));
            prop_assert!(Program::compile(&expression).is_ok());
        }
    }

    #[test]
    fn a_class_has_exactly_its_characters(members in r"[\[&~:.#$ äa]{1,5}", text in r"[\[&~:.#$ äa-]") {
        let source = format!("test({})", json::quoted(&format!("[{members}z]")));
        prop_assert_eq!(run(&source, &json::quoted(&text)), Ok(members.contains(&text).to_string()));
    }
}

mod exhaustive {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn linear_work_on_five_megabytes_fits_the_budget() {
        assert_linear_work_fits(5_000_000);
    }
}
