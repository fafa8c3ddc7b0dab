//! Each kind of step (`*`, an index, `{attribute}`) works in each key that takes a path, or is reported with the reason.

use super::*;
use generator::diagnostic::Severity;

/// A kind of step, and the container that it goes through.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    Each,
    Index,
    Attribute,
}

const STEPS: [Step; 3] = [Step::Each, Step::Index, Step::Attribute];

impl Step {
    fn text(self) -> &'static str {
        match self {
            Self::Each => "*",
            Self::Index => "0",
            Self::Attribute => "{name}",
        }
    }

    fn schema(self, inner: Json) -> Json {
        match self {
            Self::Attribute => json!({"type": "object", "additionalProperties": inner}),
            _ => json!({"type": "array", "items": inner}),
        }
    }

    /// `{"box": CONTAINER}` with `inner` at this step, for a widget named `a`.
    fn around(self, inner: Json) -> Json {
        match self {
            Self::Attribute => json!({"box": {"a": inner}}),
            _ => json!({"box": [inner]}),
        }
    }

    fn inside(self, json: &Json) -> Json {
        match self {
            Self::Attribute => json["box"]["a"].clone(),
            _ => json["box"][0].clone(),
        }
    }
}

fn object(properties: Json) -> Json {
    json!({"type": "object", "properties": properties})
}

const CALLS: &str = "put /widgets/{name} size -
    get /widgets/{name} - name,size
    delete /widgets/{name} - -
    get /all?after - items[]
    post /widgets/{name}/ping - pong
    get /jobs/{id} - state";
const REQUEST: &str = "/paths/~1widgets~1{name}/put/requestBody/content/application~1json/schema";
const READ: &str = "/paths/~1widgets~1{name}/get/responses/200/content/application~1json/schema";
const LIST: &str = "/paths/~1all/get/responses/200/content/application~1json/schema";

/// The document in which the schema at `place` has `box`, with `inner` at the step, beside `others`.
fn with_box(step: Step, place: &str, inner: Json, mut others: Json) -> Json {
    let mut document = document(CALLS);
    others["box"] = step.schema(inner);
    *document.pointer_mut(place).unwrap() = object(others);
    document
}

fn widget() -> Json {
    object(json!({"name": {"type": "string"}, "size": {"type": "string"}}))
}

/// Runs a lifecycle against a server that stores `receive(body)`, and reads and lists it as `show(object)`.
async fn works(
    (document, entry): (&Json, String),
    receive: impl Fn(&Json) -> Json + Send + 'static,
    show: impl Fn(&Json) -> Json + Send + 'static,
) {
    eprintln!("{entry}");
    let respond = move |object: &mut Json, line: &str, body: &Json| match line {
        "GET /all" if object.is_null() => Some((200, json!({}))),
        "GET /all" => Some((200, show(object))),
        _ => {
            let stored = json!({"name": "a", "size": receive(body)["size"]});
            by_name(|object| or_404(object, show(object)))(object, line, &stored)
        }
    };
    let api = serving(document, &mapping(5, &entry), respond).await;
    lifecycle(api, sizes(), ("size", json!("odd")), "a").await;
}

#[tokio::test]
async fn each_step_works_in_the_paths_of_operations() {
    for step in STEPS {
        let path = format!("box.{}", step.text());
        let document = with_box(step, READ, widget(), json!({}));
        let entry = format!("read: {{unwrap: '{path}'}}");
        let show = move |widget: &Json| step.around(widget.clone());
        works((&document, entry), Json::clone, show).await;

        let size = object(json!({"size": {"type": "string"}}));
        let document = with_box(step, REQUEST, size, json!({}));
        let entry = format!("create: {{wrap: '{path}'}}, update: {{wrap: '{path}'}}");
        works(
            (&document, entry),
            move |body| step.inside(body),
            Json::clone,
        )
        .await;

        let list = json!({"type": "array", "items": widget()});
        let document = with_box(step, LIST, list, json!({}));
        let entry = format!("read: {{list: GET /all, unwrap: '{path}', where: {{name: name}}}}");
        let show = move |widget: &Json| step.around(json!([{"name": "b"}, widget]));
        works((&document, entry), Json::clone, show).await;

        let document = document_with_list(step);
        let entry = format!("read: {{list: GET /all, where: {{'{path}.name': name}}}}");
        let show = move |widget: &Json| {
            let mut element = step.around(json!({"name": "a"}));
            element["size"] = widget["size"].clone();
            json!({"items": [step.around(json!({"name": "b"})), element]})
        };
        works((&document, entry), Json::clone, show).await;
    }
}

fn document_with_list(step: Step) -> Json {
    let holder = object(json!({"name": {"type": "string"}}));
    let element = object(json!({"size": {"type": "string"}, "box": step.schema(holder)}));
    let mut document = document(CALLS);
    *document.pointer_mut(LIST).unwrap() =
        object(json!({"items": {"type": "array", "items": element}}));
    document
}

#[tokio::test]
async fn an_index_and_an_attribute_work_in_from_and_to() {
    // With `*`, the attribute is a list: see `references`.
    for step in [Step::Index, Step::Attribute] {
        let path = format!("box.{}.size", step.text());
        let size = || object(json!({"size": {"type": "string"}}));
        let document = with_box(step, READ, size(), json!({"name": {"type": "string"}}));
        let entry = format!("attributes: {{size: {{from: '{path}'}}}}");
        let show = move |widget: &Json| step.around(widget.clone());
        works((&document, entry), Json::clone, show).await;

        let document = with_box(step, REQUEST, size(), json!({}));
        let entry = format!("attributes: {{size: {{to: '{path}'}}, box: {{ignore: true}}}}");
        works(
            (&document, entry),
            move |body| step.inside(body),
            Json::clone,
        )
        .await;
    }
}

/// A line with `@` for the path, and the steps that it follows.
const LINES: [(&str, &[Step]); 17] = [
    ("soft_delete: {field: '@', values: [gone]}", &[Step::Index]),
    ("wait: {field: '@', done: [ready]}", &[]),
    ("wait: {field: size, done: [ready], message: '@'}", &[]),
    ("etag: {field: '@'}", &[]),
    ("wait: {operation: {url: '@'}}", &[Step::Each, Step::Index]),
    (
        "wait: {operation: {url: 'header:Location', field: '@', done: [ready]}}",
        &[Step::Each, Step::Index],
    ),
    (
        "wait: {operation: {url: 'header:Location', error: '@'}}",
        &[Step::Each, Step::Index],
    ),
    (
        "wait: {operation: {url: 'header:Location', result: '@'}}",
        &[Step::Each, Step::Index],
    ),
    (
        "list: {call: GET /all, pagination: {cursor: after, next: '@'}}",
        &[Step::Index],
    ),
    (
        "list: {call: GET /all, pagination: {next_url: '@'}}",
        &[Step::Index],
    ),
    (
        "list: {call: GET /all, pagination: {offset: after, total: '@'}}",
        &[Step::Index],
    ),
    (
        "list: {call: GET /all, pagination: {offset: after, more: '@'}}",
        &[Step::Index],
    ),
    (
        "list: {call: GET /all, pagination: {after: after, property: '@'}}",
        &[Step::Index],
    ),
    (
        "element: {of: 'GET /widgets/{name}', write: 'PUT /widgets/{name}', at: '@', key: name}",
        &[Step::Index],
    ),
    (
        "element: {of: 'GET /widgets/{name}', write: 'PUT /widgets/{name}', at: box, key: '@'}",
        &[],
    ),
    (
        "members: {fans: {key: '@', add: 'POST /widgets/{name}/ping', remove: 'POST /widgets/{name}/ping'}}",
        &[Step::Index, Step::Attribute],
    ),
    (
        "attributes: {spec.size: {from: '@'}}",
        &[Step::Each, Step::Index],
    ),
];

/// The warnings and errors.
fn complaints(document: &Json, mapping: &str) -> Vec<String> {
    let messages = lowered(document, mapping).1.into_iter();
    let messages = messages.filter(|one| one.severity != Severity::Note);
    messages.map(|one| one.message).collect()
}

#[test]
fn a_step_that_its_key_cannot_follow_is_reported_with_the_reason() {
    let others = [
        (
            "actions: {ping: {call: 'POST /widgets/{name}/ping', tell: ['@']}}",
            &[][..],
        ),
        (
            "provider: {auth: {login: {call: 'POST /widgets/{name}/ping', token: '@'}}}",
            &[Step::Index],
        ),
    ];
    let lines = LINES.map(|(line, steps)| (format!("resources: {{widget: {{{line}}}}}"), steps));
    let lines = lines
        .into_iter()
        .chain(others.map(|(line, steps)| (line.to_owned(), steps)));
    for (line, followed) in lines {
        for (step, version) in STEPS.into_iter().flat_map(|step| [(step, 1), (step, 5)]) {
            let document = with_box(step, READ, widget(), json!({"size": {"type": "string"}}));
            let line = line.replace('@', &format!("box.{}.name", step.text()));
            let found = complaints(&document, &format!("version: {version}\n{line}"));
            let reason = format!("`{}` does not work in `", step.text());
            let is_reported = found.iter().any(|one| one.starts_with(&reason));
            assert_eq!(is_reported, !followed.contains(&step), "{line}: {found:#?}");
        }
    }
}

#[test]
fn a_path_that_does_not_fit_the_schema_is_reported_with_the_reason() {
    let map = with_box(Step::Attribute, REQUEST, widget(), json!({}));
    let list = with_box(Step::Index, REQUEST, widget(), json!({}));
    let returned = with_box(Step::Each, READ, widget(), json!({}));
    let holders = document_with_list(Step::Each);
    let search = |path: &str| format!("read: {{list: GET /all, where: {{'{path}': name}}}}");
    for (document, entry, reason) in [
        (&map, "create: {wrap: box.*}".to_owned(), "needs a name"),
        (
            &list,
            "attributes: {size: {to: box.1.size}}".to_owned(),
            "fills the index 0",
        ),
        (
            &returned,
            "attributes: {size: {from: box.*.size}}".to_owned(),
            "it gives a list",
        ),
        (&holders, search("box.*.nmae"), "no such property"),
        (&holders, search("box.*"), "it is an object"),
    ] {
        let found = complaints(document, &mapping(5, &entry));
        assert!(
            found.iter().any(|one| one.contains(reason)),
            "{entry}: {found:#?}"
        );
    }
}

#[tokio::test]
async fn where_matches_any_element_of_a_list() {
    for path in ["box.*.name", "box[*].name", "box.name"] {
        let entry = format!("read: {{list: GET /all, where: {{'{path}': name}}}}");
        let show = |widget: &Json| {
            let own = json!({"size": widget["size"], "box": [{"name": "b"}, {"name": "a"}]});
            json!({"items": [{"size": "huge"}, {"box": [{"name": "b"}]}, own]})
        };
        works((&document_with_list(Step::Each), entry), Json::clone, show).await;
    }
}

#[tokio::test]
async fn a_list_is_searched_in_all_groups_on_all_pages() {
    let group = object(json!({"widgets": {"type": "array", "items": widget()}}));
    let mut document = with_box(
        Step::Each,
        LIST,
        group,
        json!({"total": {"type": "integer"}}),
    );
    document["paths"]["/all"]["get"]["parameters"][0]["schema"]["type"] = json!("integer");
    for path in ["box.*.widgets", "box.*.widgets.*", "box.widgets"] {
        let entry = format!(
            "read: {{list: GET /all, unwrap: {path}, where: {{name: name}}}}, \
             list: {{call: GET /all, unwrap: {path}, pagination: {{offset: after, total: total}}}}"
        );
        let respond = |widget: &mut Json, line: &str, body: &Json| {
            let Some(query) = line.strip_prefix("GET /all") else {
                let stored = json!({"name": "a", "size": body["size"]});
                return by_name(|_| (405, Json::Null))(widget, line, &stored);
            };
            let others = json!({"widgets": [{"name": "b"}, {"name": "c"}, {"name": "d"}, {"name": "e"}, {"name": "f"}]});
            let widgets = Vec::from_iter(Some(&*widget).filter(|one| !one.is_null()));
            let own = |id: u8| json!({"id": id, "widgets": widgets});
            // The pages have two groups each, and the widget is in two of them.
            let groups = [others, json!({}), json!({"widgets": null}), own(1), own(2)];
            let offset = query
                .strip_prefix("?after=")
                .map_or(0, |at| at.parse().unwrap());
            let page = Vec::from_iter(groups.iter().skip(offset).take(2));
            Some((200, json!({"box": page, "total": groups.len()})))
        };
        let api = serving(&document, &mapping(5, &entry), respond).await;
        lifecycle(api, sizes(), ("size", json!("odd")), "a").await;
    }
}
