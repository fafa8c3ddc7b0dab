//! One table of examples for every function that follows `*` through a value. They are private to four crates, so this
//! test compiles their files.

#[path = "../../lower/src/lower/pages/example_value.rs"]
mod example;
#[path = "../../live/src/walk.rs"]
mod live;
#[path = "../../../sdk/openapi-mock/src/select.rs"]
mod mock;
#[path = "../../../sdk/tfsdk-rest/src/value/selection.rs"]
mod runtime;

use gen_model::source::Tree;
use serde_json::{Value, json};
use tfsdk::value::json::Json;
use tfsdk_conventions::PropertyPath;
use tfsdk_rest::declaration::Kind;

/// `-` is no result. The columns differ on purpose:
///
/// - `each` searches, in the runtime and in the live test, so it skips what is missing.
/// - An `attribute` needs all of its elements, and takes a scalar for the id of an object that is not expanded.
/// - The `mock` is as strict, but knows no references.
/// - A `trace` keeps the positions of elements, and its paths never lead through a map.
/// - An `example` leaves out nulls, and has no maps or indexes.
const TABLE: &str = r#"
value                        path      each        attribute      mock           trace       example
{"a":{"b":1}}                /a/b      [1]         1              1              1           1
{"a/b":1}                    /a~1b     [1]         1              1              1           1
{}                           /a/b      []          -              -              null        -
{"a":null}                   /a/b      []          null           null           null        -
{"a":null}                   /a/*/b    []          null           null           null        []
[]                           /*/b      []          []             []             []          []
[{"b":1},{"b":2}]            /*/b      [1,2]       [1,2]          [1,2]          [1,2]       [1,2]
[{"b":[1]},{"b":[2]}]        /*/b/*    [1,2]       [[1],[2]]      [[1],[2]]      [[1],[2]]   [[1],[2]]
[{"b":1},{}]                 /*/b      [1]         -              -              [1,null]    -
[{"b":1},null]               /*/b      [1]         [1,null]       [1,null]       [1,null]    -
[4,9]                        /*/b      []          [4,9]          -              [null,null] -
[{"b":1},{"b":2}]            /b        [1,2]       -              -              null        -
[{"b":1},{"b":2}]            /1/b      [2]         2              2              null        -
[{"b":1},{"b":2}]            /9        []          -              -              null        -
{"x":{"b":3},"y":{"b":4}}    /*/b      [3,4]       {"x":3,"y":4}  {"x":3,"y":4}  null        []
{"x":{"b":3},"y":{"b":4}}    /b        []          -              -              null        -
{"*":5,"t":6}                /*        [5]         {"*":5,"t":6}  {"*":5,"t":6}  5           []
"#;

fn tree(value: &Value) -> Tree {
    match value {
        Value::Null => Tree::Null,
        Value::Array(elements) => Tree::Array(elements.iter().map(tree).collect()),
        Value::Object(members) => {
            let members = members
                .iter()
                .map(|(name, member)| (name.as_str().into(), tree(member)));
            Tree::Object(members.collect())
        }
        number => Tree::Number(number.to_string().as_str().into()),
    }
}

fn shown(result: Option<impl ToString>) -> String {
    result.map_or("-".to_owned(), |found| found.to_string().replace(' ', ""))
}

#[test]
fn each_walker_gives_the_results_of_its_column() {
    for row in TABLE.trim().lines().skip(1) {
        let cells = Vec::from_iter(row.split_whitespace());
        let (json, path) = (Json::parse(cells[0]).unwrap(), cells[1]);
        let value: Value = cells[0].parse().unwrap();
        let steps = PropertyPath::new(path).to_steps();
        let results = [
            Json::Array(runtime::each(&json, path).into_iter().cloned().collect()).to_string(),
            shown(runtime::select(&json, path, &Kind::Map(&Kind::Number))),
            shown(mock::select(&value, &steps)),
            live::select(&value, &steps).to_string(),
            shown(
                example::at(&tree(&value), &steps)
                    .as_ref()
                    .map(Tree::to_json),
            ),
        ];
        assert_eq!(results[..], cells[2..], "{row}");
        assert_eq!(
            json!(live::each(&value, path)).to_string(),
            cells[2],
            "{row}"
        );
    }
}
