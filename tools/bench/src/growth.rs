//! Whether work grows with the document and no faster: each kind of document once, and with ten times as
//! much in it, in one run. Linear work has a ratio of 10, and quadratic work 100.

use crate::process::measure as run;
use anyhow::{Result, ensure};
use serde_json::{Map, Value as Json, json};
use std::path::Path;

const TIMES: usize = 10;
/// More than ten times as much, for what is sorted and for what a fuller memory costs.
const MOST: f64 = 13.0;

/// A name, the smaller count, and the document for a count.
type Kind = (&'static str, usize, fn(usize) -> Json);

const KINDS: [Kind; 13] = [
    ("resources alike", 400, |count| {
        resources(count, |_| thing(0))
    }),
    ("resources that differ", 400, |count| {
        resources(count, thing)
    }),
    ("paths that can only be read", 1_200, only_read),
    ("properties of one object", 2_000, |count| {
        one(object(count))
    }),
    ("names in one `required`", 4_000, |count| {
        one(required(count))
    }),
    ("`required` lists of one `allOf`", 1_000, |count| {
        one(required_by_members(count))
    }),
    ("variants of one `oneOf`", 200, |count| {
        one(variants(count, false))
    }),
    ("variants with a discriminator", 200, |count| {
        one(variants(count, true))
    }),
    ("values of one `enum`", 8_000, |count| one(listed(count))),
    ("members of one `allOf`", 200, |count| one(members(count))),
    ("members alike of one `allOf`", 80, |count| {
        one(alike(count))
    }),
    ("signs in one description", 20_000, |count| {
        one(signs(count))
    }),
    ("references that lead nowhere", 200, |count| {
        one(nowhere(count))
    }),
];

/// The commands that are measured on many resources, each with an optional map that another resource could manage.
const COMMANDS: [&str; 4] = [PROVIDER, "coverage", "review", "test"];
const PROVIDER: &str = "provider --print --sdk 0.1";
const MOST_FOR_COMMANDS: f64 = 12.0;

/// Objects with many properties, on which each of [`DRAFTING`] is measured.
const WIDE: [Kind; 5] = [
    ("optional properties", 500, |count| {
        one(wide(count, "", plain))
    }),
    ("described properties", 500, |count| {
        one(wide(count, "", described))
    }),
    ("properties of a nested object", 500, |count| {
        one(nested(&wide(count, "", described)))
    }),
    ("properties that responses rename", 500, |count| {
        separate(&wide(count, "", plain), &wide(count, "Out", plain))
    }),
    ("properties that responses nest", 500, |count| {
        let sent = wide(count, "", plain);
        separate(&sent, &nested(&sent))
    }),
];
const DRAFTING: [&str; 4] = [PROVIDER, "coverage", "model", "init --print"];
const MOST_FOR_WIDE: f64 = 20.0;

/// Measures all kinds.
///
/// # Errors
/// One of them grows faster than its document.
pub fn measure(root: &Path) -> Result<()> {
    let generator = crate::build::generator(root)?;
    let mut wrong = Vec::new();
    for kind in KINDS {
        if growth(root, &generator, PROVIDER, kind)? > MOST {
            wrong.push(kind.0);
        }
    }
    for command in COMMANDS {
        println!("gen {command}");
        let kind: Kind = ("resources with a map", 150, |count| {
            resources(count, labelled)
        });
        if growth(root, &generator, command, kind)? > MOST_FOR_COMMANDS {
            wrong.push(command);
        }
    }
    for command in DRAFTING {
        println!("gen {command}");
        for kind in WIDE {
            if growth(root, &generator, command, kind)? > MOST_FOR_WIDE {
                wrong.push(kind.0);
            }
        }
    }
    ensure!(wrong.is_empty(), "growing too fast: {}", wrong.join(", "));
    Ok(())
}

/// Prints and returns how many times the larger document costs as much as the smaller.
fn growth(root: &Path, generator: &Path, command: &str, (name, count, make): Kind) -> Result<f64> {
    let small = cost(root, generator, command, &make(count))?;
    let large = cost(root, generator, command, &make(TIMES * count))?;
    let ratio = large / small;
    println!(
        "{:>6} and {:>6} {name:<32} {small:>7.3} s, {large:>7.3} s of cpu: {ratio:.1} times",
        count,
        TIMES * count
    );
    Ok(ratio)
}

/// Seconds of processor time. Whether a crate comes of it does not matter, nor what the program costs alone.
fn cost(root: &Path, generator: &Path, command: &str, document: &Json) -> Result<f64> {
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("openapi.json");
    std::fs::write(&file, serde_json::to_vec(document)?)?;
    let command = format!(
        "'{}' {command} --spec '{}' >/dev/null 2>&1 || true",
        generator.display(),
        file.display()
    );
    Ok(run(3, root, &[], &["sh", "-c", &command])?.cpu.max(0.01))
}

fn document(paths: Map<String, Json>, schemas: Json) -> Json {
    json!({
        "openapi": "3.1.0",
        "info": {"title": "Grown", "version": "1"},
        "servers": [{"url": "https://grown.example"}],
        "paths": paths,
        "components": {"schemas": schemas},
    })
}

fn content(schema: &Json) -> Json {
    json!({"description": "d", "content": {"application/json": {"schema": schema}}})
}

/// A resource at `base`.
fn add(paths: &mut Map<String, Json>, base: &str, schema: &Json) {
    let request = json!({"content": {"application/json": {"schema": schema}}});
    let id = json!({"name": "id", "in": "path", "required": true, "schema": {"type": "string"}});
    let made = json!({"requestBody": request, "responses": {"201": content(schema)}});
    let list = json!({"responses": {"200": content(&json!({"type": "array", "items": schema}))}});
    paths.insert(base.to_owned(), json!({"post": made, "get": list}));
    let changed = json!({"requestBody": request, "responses": {"200": content(schema)}});
    let item = json!({
        "parameters": [id],
        "get": {"responses": {"200": content(schema)}},
        "put": changed,
        "delete": {"responses": {"204": {"description": "d"}}},
    });
    paths.insert(format!("{base}/{{id}}"), item);
}

fn thing(number: usize) -> Json {
    let text = json!({"type": "string"});
    let inner = json!({"type": "object", "properties": {"a": text, format!("g{number}"): text}});
    json!({"type": "object", "properties": {"id": text, format!("f{number}"): text, "inner": inner}})
}

fn labelled(number: usize) -> Json {
    let mut schema = thing(number);
    schema["properties"]["name"] = json!({"type": "string"});
    schema["properties"]["labels"] =
        json!({"type": "object", "additionalProperties": {"type": "string"}});
    schema["required"] = json!(["name"]);
    schema
}

pub fn resources(count: usize, schema: fn(usize) -> Json) -> Json {
    let mut paths = Map::new();
    let mut schemas = Map::new();
    for number in 0..count {
        schemas.insert(format!("T{number}"), schema(number));
        let reference = json!({"$ref": format!("#/components/schemas/T{number}")});
        add(&mut paths, &format!("/r{number}x"), &reference);
    }
    document(paths, schemas.into())
}

fn only_read(count: usize) -> Json {
    let answer = json!({"type": "object", "properties": {"a": {"type": "string"}}});
    let get = json!({"get": {"responses": {"200": content(&answer)}}});
    let paths = (0..count).map(|number| (format!("/r{number}x/only"), get.clone()));
    document(paths.collect(), json!({}))
}

/// A document of one resource with this schema.
fn one(schema: Json) -> Json {
    let mut paths = Map::new();
    add(
        &mut paths,
        "/things",
        &json!({"$ref": "#/components/schemas/T"}),
    );
    document(paths, json!({"T": schema}))
}

fn properties(count: usize, of: fn(usize) -> Json) -> Map<String, Json> {
    let own = (0..count).map(|number| (format!("p{number}"), of(number)));
    own.chain([("id".to_owned(), json!({"type": "string"}))])
        .collect()
}

fn object(count: usize) -> Json {
    let names: Vec<String> = (0..count).map(|number| format!("p{number}")).collect();
    let all = properties(count, |_| json!({"type": "string"}));
    json!({"type": "object", "properties": all, "required": names})
}

fn plain(_: usize) -> Json {
    json!({"type": "string"})
}

/// Every other one is read-only.
pub fn described(number: usize) -> Json {
    let description = format!("Setting {number} of the thing.");
    json!({"type": "string", "description": description, "readOnly": number.is_multiple_of(2)})
}

pub fn wide(count: usize, suffix: &str, of: fn(usize) -> Json) -> Json {
    let own = (0..count).map(|number| (format!("p{number}{suffix}"), of(number)));
    let mut schema = json!({"type": "object", "properties": Map::from_iter(own)});
    schema["properties"]["id"] = json!({"type": "string", "readOnly": true});
    schema
}

fn nested(inner: &Json) -> Json {
    json!({"type": "object", "properties": {"id": {"type": "string"}, "spec": inner}})
}

/// A document of one resource, whose requests have a schema of their own.
fn separate(request: &Json, response: &Json) -> Json {
    let mut document = one(response.clone());
    for (path, method) in [("/things", "post"), ("/things/{id}", "put")] {
        document["paths"][path][method]["requestBody"] = content(request);
    }
    document
}

/// Half of the names are those of no property.
fn required(count: usize) -> Json {
    let mut schema = object(count / 2);
    schema["required"] = (0..count).map(|number| format!("p{number}")).collect();
    schema
}

fn required_by_members(count: usize) -> Json {
    let member = |number| json!({"required": [format!("p{number}")]});
    let all = properties(count, |_| json!({"type": "string"}));
    json!({"type": "object", "properties": all, "allOf": Vec::from_iter((0..count).map(member))})
}

fn variants(count: usize, is_discriminated: bool) -> Json {
    let variant = |number| {
        let (own, kind) = (format!("p{number}"), json!({"const": format!("k{number}")}));
        let mut variant =
            json!({"type": "object", "required": [own], "properties": {&own: {"type": "string"}}});
        if is_discriminated {
            variant["properties"]["kind"] = kind;
        }
        variant
    };
    let mut union = json!({"oneOf": Vec::from_iter((0..count).map(variant))});
    if is_discriminated {
        union["discriminator"] = json!({"propertyName": "kind"});
    }
    union["properties"] = json!({"id": {"type": "string"}});
    union
}

fn listed(count: usize) -> Json {
    let values: Vec<String> = (0..count).map(|number| format!("v{number}")).collect();
    let one = json!({"type": "string", "enum": values});
    json!({"type": "object", "properties": {"id": {"type": "string"}, "e": one}})
}

fn members(count: usize) -> Json {
    let member = |number| json!({"properties": {format!("p{number}"): {"type": "string"}}});
    let all: Vec<Json> = (0..count).map(member).collect();
    json!({"type": "object", "properties": {"id": {"type": "string"}}, "allOf": all})
}

fn alike(count: usize) -> Json {
    let text = |_| json!({"type": "string"});
    let member = json!({"type": "object", "properties": properties(20, text)});
    json!({"type": "object", "properties": {"id": {"type": "string"}}, "allOf": vec![member; count]})
}

fn signs(count: usize) -> Json {
    let text = json!({"type": "string", "description": "<".repeat(count)});
    json!({"type": "object", "properties": {"id": {"type": "string"}, "text": text}})
}

fn nowhere(count: usize) -> Json {
    let of = |number| json!({"$ref": format!("#/components/schemas/None{number}")});
    json!({"type": "object", "properties": properties(count, of)})
}
