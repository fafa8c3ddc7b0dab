//! `--fix` on an API in which inference finds nothing.

use super::{Project, printed};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

const ISSUED: &str = "issued-by-the-kiln";
const FUELS: [&str; 3] = ["wood", "gas", "coal"];

#[derive(Clone, Debug, Default, PartialEq)]
struct Yard {
    kilns: BTreeMap<u64, Json>,
    firings: usize,
}

struct Pottery {
    project: Project,
    yard: Arc<Mutex<Yard>>,
    _api: FakeApi,
}

fn theirs() -> Yard {
    let kiln = |number| {
        (
            number,
            json!({"title": "theirs", "note": "", "fuel": "gas"}),
        )
    };
    Yard {
        kilns: [1, 2, 3].map(kiln).into(),
        firings: 0,
    }
}

impl Pottery {
    /// Its create returns the id beside another small number, and its read spells `fuel` as a number.
    fn start() -> Self {
        Self::with_create("enrol")
    }

    fn with_create(verb: &str) -> Self {
        let document = include_str!("kilns.yaml").replace("enrol", verb);
        let create = format!("POST /kilns/{verb}");
        let yard = Arc::new(Mutex::new(theirs()));
        let (shared, mut last) = (yard.clone(), 3);
        let api = FakeApi::scripted(move |line, body| {
            let yard = &mut *shared.lock().unwrap();
            let values = |sent: &Json, title: &Json| {
                let [note, fuel] = [("note", ""), ("fuel", "wood")]
                    .map(|(name, usual)| sent[name].as_str().unwrap_or(usual));
                json!({"title": title, "note": note, "fuel": fuel})
            };
            if line == create {
                let sent = &body["batch"][0];
                if !sent["title"].is_string() {
                    return (400, json!({"why": "input_lacking"}));
                }
                last += 1;
                yard.kilns.insert(last, values(sent, &sent["title"]));
                return (200, json!({"accepted": 1, "ticket": last}));
            }
            let keys = [&body["ref"], &body["kiln"], &body["kilns"][0]];
            let Some(key) = keys.into_iter().find_map(Json::as_u64) else {
                return (400, json!({"why": "input_lacking"}));
            };
            let Some(kiln) = yard.kilns.get_mut(&key) else {
                return (400, json!({"why": "row_vanished", "row": key}));
            };
            match line {
                "POST /kilns/inspect" => {
                    let mut shown = kiln.clone();
                    shown["fuel"] = FUELS.iter().position(|one| kiln["fuel"] == *one).into();
                    (shown["id"], shown["api_token"]) = (key.into(), ISSUED.into());
                    return (200, json!({"hits": [{"rank": 1, "source": shown}]}));
                }
                "POST /kilns/amend" => *kiln = values(body, &kiln["title"].clone()),
                "POST /kilns/discard" => drop(yard.kilns.remove(&key)),
                _ => yard.firings += 1,
            }
            (200, json!({}))
        });
        Self {
            project: Project::new(&document, &api.url, &[]),
            yard,
            _api: api,
        }
    }

    fn entry(&self) -> Json {
        let mapping: Json =
            serde_yaml::from_str(&self.project.read("mapping.yaml").unwrap()).unwrap();
        mapping["resources"]["kiln"].clone()
    }

    fn is_untouched(&self) -> bool {
        *self.yard.lock().unwrap() == theirs()
    }
}

#[test]
fn it_finds_the_structure_by_values_and_touches_nothing_else() {
    let pottery = Pottery::start();
    let report = pottery.project.json("--fix", 0);
    let entry = pottery.entry();
    assert_eq!(
        entry["create"],
        json!({"call": "POST /kilns/enrol", "wrap": "batch.0"})
    );
    assert_eq!(
        entry["read"],
        json!({"call": "POST /kilns/inspect", "body": {"ref": "{id}"}, "unwrap": "hits.0.source"})
    );
    assert_eq!(entry["update"]["call"], "POST /kilns/amend");
    assert_eq!(entry["delete"]["call"], "POST /kilns/discard");
    assert_eq!(entry["id"], "/ticket");
    assert_eq!(
        entry["gone"],
        json!([404, {"status": 400, "body": {"why": "row_vanished"}}])
    );
    assert_eq!(
        entry["attributes"]["fuel"]["from"],
        json!({"as": {"wood": 0, "gas": 1, "coal": 2}})
    );
    assert_eq!(
        report["resources"]["pottery_kiln"]["steps"]["drift"],
        "passed"
    );
    assert!(pottery.is_untouched());
    assert_eq!(pottery.project.json("--fix", 0)["fixes"], json!([]));
}

/// Its create is `POST /kilns/mint`, whose unknown verb counts because the update shares most of its arguments.
fn minting(further_paths: &str) -> Pottery {
    let pottery = Pottery::with_create("mint");
    let document = pottery.project.read("openapi.yaml").unwrap();
    let document = document.replace("note: *note,", "title: *note, note: *note,");
    (pottery.project).write("openapi.yaml", &(document + further_paths));
    pottery
}

#[test]
fn an_unknown_verb_that_sorts_after_its_noun_is_searched() {
    let pottery = minting("");
    pottery.project.json("--fix", 0);
    assert_eq!(pottery.entry()["read"]["call"], "POST /kilns/inspect");
    assert!(pottery.is_untouched());
}

#[test]
fn an_unknown_word_with_its_own_read_or_delete_is_not_searched_as_a_verb() {
    for method in ["get", "delete"] {
        let id = "{name: id, in: path, required: true, schema: *note}";
        let path =
            format!("  /kilns/mint/{{id}}: {{{method}: {{parameters: [{id}], responses: *done}}}}");
        let report = minting(&path).project.json("--fix", 1);
        assert_eq!(report["requests"], 0, "{method}: {report}");
    }
}

#[test]
fn a_log_has_no_secret_and_gives_the_same_mapping_without_a_server() {
    let pottery = Pottery::start();
    pottery.project.json("--fix --log log.json", 0);
    let log = pottery.project.read("log.json").unwrap();
    assert!(log.contains("api_token") && !log.contains(ISSUED));

    let elsewhere = Project::new(include_str!("kilns.yaml"), "", &[]);
    elsewhere.write("log.json", &log);
    let replay = || {
        elsewhere
            .generator("test --fix --replay log.json")
            .output()
            .unwrap()
    };
    let output = replay();
    assert!(output.status.success(), "{}", printed(&output));
    assert_eq!(
        elsewhere.read("mapping.yaml"),
        pottery.project.read("mapping.yaml")
    );

    let again = replay();
    assert!(!again.status.success() && printed(&again).contains("as they were before that run"));
}

#[test]
fn the_prompt_lists_the_operations_and_ignore_excludes_one() {
    let pottery = Pottery::start();
    let prompt = printed(&pottery.project.output("--fix", 1));
    assert!(
        prompt.contains(
            "tries POST /kilns/enrol, POST /kilns/inspect, POST /kilns/amend, POST /kilns/discard\n"
        ),
        "{prompt}"
    );

    pottery
        .project
        .write("mapping.yaml", "ignore: [POST /kilns/discard]\n");
    let report = pottery.project.json("--fix", 1);
    assert_eq!(
        report["unresolved"],
        json!({"POST /kilns/enrol": "no related operation seems to delete its objects"})
    );
    assert_eq!(report["requests"], 0);
}

#[test]
fn a_create_without_a_resource_fails_only_a_strict_run() {
    let pottery = Pottery::start();
    let glazes = "  /glazes:\n    post:\n      requestBody: {content: {application/json: {schema: {type: object, properties: {name: *note}}}}}\n      responses: *done\n    get: {responses: *done}\n";
    pottery.project.write(
        "openapi.yaml",
        &(include_str!("kilns.yaml").to_owned() + glazes),
    );
    assert!(pottery.project.json("--fix", 0)["unresolved"]["POST /glazes"].is_string());
    pottery.project.json("--fix --strict", 1);
}

#[test]
fn it_reports_what_changes_in_a_generated_crate() {
    let pottery = Pottery::start();
    let listed = "  /clays:\n    get:\n      responses: {'200': {description: All, content: {application/json: {schema: {type: object, properties: {name: *note}}}}}}\n";
    pottery.project.write(
        "openapi.yaml",
        &(include_str!("kilns.yaml").to_owned() + listed),
    );
    let generated = pottery
        .project
        .generator("provider --out crate")
        .output()
        .unwrap();
    assert!(generated.status.success(), "{}", printed(&generated));
    let report = pottery.project.json("--fix --lock crate", 0);
    assert!(
        report["changes"].to_string().contains("pottery_kiln"),
        "{report}"
    );
}

const TICKETS: &str = "
openapi: 3.0.3
info: {title: Desk, version: '1'}
paths:
  /tickets:
    get: {responses: &done {'200': {description: Done}}}
    post:
      requestBody: {content: {application/json: {schema: {type: object, required: [title], properties: {title: {type: string}}}}}}
      responses: *done
  /tickets/{KEY}:
    parameters: [{name: KEY, in: path, required: true, schema: {type: integer}}]
    get: {responses: *done}
    delete: {responses: *done}
";

/// Runs `--fix` on a server whose paths take `number`, and where each new `id` is an older ticket's number.
fn tickets(parameter: &str) -> (Json, Vec<Json>) {
    let ticket = |id: u64, title: &Json| json!({"id": id, "number": id + 100, "title": title});
    let all = Arc::new(Mutex::new(Vec::from_iter(
        (1..=20).map(|id| ticket(id, &"theirs".into())),
    )));
    let (shared, mut last) = (all.clone(), 100);
    let api = FakeApi::scripted(move |line, body| {
        let all = &mut *shared.lock().unwrap();
        let at = all
            .iter()
            .position(|one| line.ends_with(&format!("/{}", one["number"])));
        match (line.split(' ').next(), at) {
            (Some("POST"), _) => {
                last += 1;
                all.push(ticket(last, &body["title"]));
                (201, all[all.len() - 1].clone())
            }
            _ if line.starts_with("GET /tickets") && !line.contains("s/") => {
                (200, all.clone().into())
            }
            (Some("DELETE"), Some(at)) => (200, all.remove(at)),
            (_, Some(at)) => (200, all[at].clone()),
            _ => (404, Json::Null),
        }
    });
    let project = Project::new(&TICKETS.replace("KEY", parameter), &api.url, &[]);
    let output = project
        .command("--fix --yes --format json --timeout 2")
        .output()
        .unwrap();
    let left = all.lock().unwrap().clone();
    (serde_json::from_slice(&output.stdout).unwrap(), left)
}

#[test]
fn a_small_id_is_no_key_where_it_leads_to_another_object() {
    for parameter in ["number", "id", "ticket"] {
        let (report, left) = tickets(parameter);
        assert_eq!(
            left.iter().filter(|one| one["title"] == "theirs").count(),
            20,
            "{parameter}"
        );
        assert_eq!(
            report["leftovers"].as_array().unwrap().len(),
            left.len() - 20,
            "{report}"
        );
    }
    assert_eq!(tickets("number").1.len(), 20);
}

const HOSTS: &str = "
openapi: 3.0.3
info: {title: Watch, version: '1'}
paths:
  /hosts:
    get: {responses: &done {'200': {description: Done}}}
    post:
      requestBody: {content: {application/json: {schema: &host {type: object, required: [title], properties: {title: {type: string}, note: {type: string}, tenant: {type: integer}}}}}}
      responses: *done
    patch:
      requestBody: {content: {application/json: {schema: {type: array, items: *host}}}}
      responses: *done
  /hosts/delete:
    post:
      requestBody: {content: {application/json: {schema: {type: array, items: {type: string}}}}}
      responses: *done
  /hosts/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: *done}
    patch:
      requestBody: {content: {application/json: {schema: *host}}}
      responses: *done
";

#[test]
fn it_deletes_by_a_bare_list_sees_a_time_of_deletion_and_tries_no_bulk_update() {
    let mut all = BTreeMap::<String, Json>::new();
    let api = FakeApi::scripted(move |line, body| {
        let id = line.rsplit('/').next().unwrap().to_owned();
        match (line, all.get_mut(&id)) {
            ("POST /hosts", _) => {
                let id = format!("h{}", all.len());
                let host =
                    json!({"id": id, "title": body["title"], "note": body["note"], "delete_at": 0});
                all.insert(id, host.clone());
                (201, host)
            }
            ("POST /hosts/delete", _) => match body[0].as_str().and_then(|id| all.get_mut(id)) {
                Some(host) => {
                    host["delete_at"] = 1_700_000_000.into();
                    (204, Json::Null)
                }
                None => (400, Json::Null),
            },
            (_, Some(host)) => {
                for name in ["title", "note"]
                    .iter()
                    .filter(|name| body.get(name).is_some())
                {
                    host[name] = body[name].clone();
                }
                (200, host.clone())
            }
            _ if line.starts_with("GET /hosts") && !line.contains("s/") => (
                200,
                all.values()
                    .filter(|one| one["delete_at"] == 0)
                    .cloned()
                    .collect(),
            ),
            _ => (404, Json::Null),
        }
    });
    let project = Project::new(HOSTS, &api.url, &[]);
    let output = project
        .command("--fix --yes --format json --log log.json")
        .output()
        .unwrap();
    let report: Json = serde_json::from_slice(&output.stdout).unwrap();
    let mapping: Json =
        serde_yaml::from_str(&project.read("mapping.yaml").unwrap_or_default()).unwrap_or_default();
    let host = &mapping["resources"]["host"];
    assert_eq!(host["delete"]["body"], json!(["{id}"]), "{report}");
    assert_eq!(
        (&host["soft_delete"], &report["leftovers"]),
        (&json!("delete_at"), &json!([])),
        "{report}"
    );
    assert!(api.take().iter().all(|(line, _)| line != "PATCH /hosts"));
    let log: Json = serde_json::from_str(&project.read("log.json").unwrap()).unwrap();
    assert!(!log["events"][0].to_string().contains("tenant"));
}
