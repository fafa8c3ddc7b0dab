//! Where the examples of the registry pages come from, how `gen test` checks them, and what `gen coverage` says of pages.

use super::{Project, assert_has, elements};

const DOCUMENT: &str = include_str!("clusters.yaml");
const OWN: &str = "handwritten/examples/resources/acme_cluster/resource.tf";

fn file(document: &str, mapping: &str, path: &str) -> String {
    let model =
        crate::generation::golden::model_of(document.to_owned(), Some(mapping.to_owned()), "acme");
    let files = generator::generate(&model, &crate::generation::golden::sdk()).expect("files");
    Vec::from_iter(files.get(path).expect(path).split_whitespace()).join(" ")
}

fn page(mapping: &str, name: &str) -> String {
    file(DOCUMENT, mapping, &format!("docs/resources/{name}.md"))
}

fn with_own_example(text: &str) -> Project {
    let project = Project::new(DOCUMENT);
    std::fs::create_dir_all(project.0.path().join(OWN).with_file_name("")).expect("a folder");
    project.write(OWN, text);
    project
}

fn failure(project: &Project, words: &str) -> String {
    String::from_utf8(project.output(words, 1).stdout).expect("text")
}

#[test]
fn pages_keep_the_warnings_of_the_vendor() {
    for kind in ["resources", "data-sources"] {
        assert_has(
            &file(DOCUMENT, "version: 4", &format!("docs/{kind}/cluster.md")),
            &[
                "Clusters reach their end of life in May. See `GET /plans`.",
                "The seal. You must store it safely. To avoid a lockout, never share it.",
            ],
        );
    }
    assert_has(
        &page("version: 4", "kafka_topic"),
        &["topic of a cluster. Changing any argument replaces the kafka topic. ## Example"],
    );
}

#[test]
fn a_page_has_the_remarks_of_responses_and_the_parameters_of_the_create() {
    let document = r#"
openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /sites/{site}/disks:
    post:
      parameters: [{name: site, in: path, required: true, schema: {type: string}, description: Where to add it.}]
      requestBody: {content: {application/json: {schema: {properties: {size: {type: integer, description: "In GB:\n- &gt; 60 costs more"}}}}}}
      responses:
        "201": &disk {description: It., content: {application/json: {schema: {properties: {id: {type: string}, size: {type: integer, description: The size. It never shrinks.}}}}}}
  /sites/{site}/disks/{id}:
    parameters: [{name: site, in: path, required: true, schema: {type: string}, description: Where to remove it.}]
    get: {responses: {"200": *disk}}
    delete: {responses: {"204": {description: Deleted.}}}
"#;
    assert_has(
        &file(
            document,
            "resources: {disk: '/sites/{site}/disks'}",
            "docs/resources/disk.md",
        ),
        &[
            ") Where to add it.",
            r"In GB: - \> 60 costs more It never shrinks.",
        ],
    );
}

#[test]
fn an_example_is_the_request_of_the_document_without_its_secret() {
    let wanted = r#"{ engine = "pg" engine_version = "16" name = "orders" password = var.password rules = [ { port = 5432 }, { source = "office" }, ] }"#;
    assert_has(&page("version: 4", "cluster"), &[wanted]);
    assert!(!file(DOCUMENT, "version: 4", "model.yaml").contains("hunter2"));
}

#[test]
fn a_value_of_the_mapping_comes_first_even_if_it_looks_like_a_placeholder() {
    let mapping = "resources: {cluster: {attributes: {engine_version: {example: '17'}, eviction: {example: foo}}}}";
    assert_has(
        &page(mapping, "cluster"),
        &[r#"engine_version = "17" eviction = "foo""#],
    );
}

#[test]
fn a_value_of_the_mapping_is_neither_respelt_nor_forced_on_a_child() {
    let mapping = "resources: {cluster: {attributes: {engine: {example: pg}}}}";
    assert_has(&page(mapping, "kafka_topic"), &[r#"engine = "kafka""#]);
    let project = Project::new(DOCUMENT);
    project.write(
        "mapping.yaml",
        "resources: {cluster: {attributes: {engine_version: {example: 1.10}}}}",
    );
    assert_has(&project.error("model"), &["needs quotes"]);
}

#[test]
fn a_parent_has_the_variant_of_its_child_and_a_request_with_fillers_is_ignored() {
    assert_has(
        &page("version: 4", "kafka_topic"),
        &[
            r#"{ engine = "kafka" name = "backend" }"#,
            "{ cluster_id = acme_cluster.example.id retention = \"example-retention\" }",
        ],
    );
}

#[test]
fn an_example_has_what_a_description_requires_of_its_values() {
    for (text, is_set) in [
        ("Required when engine is `pg`.", true),
        ("This is required for Redis.", false),
        ("Required unless `seal` is set.", true),
        ("Required if `engineVersion` is not set.", false),
    ] {
        let page = file(
            &DOCUMENT.replace("Only for Redis.", text),
            "version: 4",
            "docs/resources/cluster.md",
        );
        assert_eq!(page.contains("eviction = "), is_set, "{text}");
    }
}

#[test]
fn a_path_that_takes_a_name_gets_one_and_elements_keep_their_description() {
    let parameter = "kafka_topics:\n    parameters: &named [{name: cluster, in: path, required: true, schema: {type: string}, description: Cluster name.}]";
    let document = DOCUMENT
        .replace("{cluster_id}", "{cluster}")
        .replace("kafka_topics:", parameter)
        .replace(
            "kafka_topics/{id}:",
            "kafka_topics/{id}:\n    parameters: *named",
        )
        .replace("items: {", "items: {description: Set only one member., ");
    let page = |name| {
        file(
            &document,
            "version: 4",
            &format!("docs/resources/{name}.md"),
        )
    };
    assert_has(&page("kafka_topic"), &["= acme_cluster.example.name"]);
    assert_has(&page("cluster"), &["Who may connect. Set only one member."]);
}

#[test]
fn a_union_shows_the_variant_of_the_request_or_of_the_child() {
    let variant = |name: &str| {
        format!(
            "{{title: {name}, required: [engine, {name}_size], properties: {{id: {{type: string, readOnly: true}}, engine: {{type: string, enum: [{name}]}}, {name}_size: {{type: integer, example: 3}}}}}}"
        )
    };
    let mut document: serde_json::Value = serde_yaml::from_str(DOCUMENT).expect("YAML");
    let media = format!(
        "{{schema: {{oneOf: [{}]}}, example: {{engine: pg, pg_size: 9}}}}",
        ["db2", "kafka", "pg"].map(variant).join(", ")
    );
    for body in [
        "/post/requestBody",
        "/post/responses/201",
        "~1{id}/get/responses/200",
    ] {
        let pointer = format!("/paths/~1clusters{body}/content/application~1json");
        *document.pointer_mut(&pointer).expect(body) = serde_yaml::from_str(&media).expect("YAML");
    }
    let page = |mapping, name| {
        file(
            &document.to_string(),
            mapping,
            &format!("docs/resources/{name}.md"),
        )
    };
    assert_has(
        &page("version: 4", "cluster"),
        &["{ pg = { pg_size = 9 } }"],
    );
    assert_has(
        &page("version: 4", "kafka_topic"),
        &["{ kafka = { kafka_size = 3 } }"],
    );
    let split = "resources: {cluster: {variants: split}}";
    assert_has(
        &page(split, "kafka_topic"),
        &["cluster_id = acme_cluster_kafka.example.id"],
    );
}

#[test]
fn the_mock_refuses_an_example_that_is_only_valid_for_terraform() {
    let project = Project::new(DOCUMENT);
    let path = "examples/resources/acme_kafka_topic/resource.tf";
    assert_has(
        &project.text("test"),
        &["4 applied, 0 only validated, 0 wrong"],
    );
    project.write(
        "openapi.yaml",
        &DOCUMENT.replace(
            "retention: string, codec: zstd",
            "retention: 7d, limits: {a: 1, b: 2}",
        ),
    );
    assert_has(
        &project.text("test"),
        &[path, "body/limits", "1 wrong\n", "\n2 passed"],
    );
    assert_has(&failure(&project, "test --strict"), &["1 wrong"]);
}

#[test]
fn a_handwritten_example_may_use_the_whole_language() {
    let project = with_own_example(
        r#"resource "random_pet" "name" {}
resource "acme_cluster" "main" {
  for_each = toset(["a", "b"])
  name     = "${random_pet.name.id}-${each.key}"
  engine   = var.is_large ? "pg" : "redis"
  rules    = [for port in [1, 2] : { port = port }]
  lifecycle { prevent_destroy = true }
}
"#,
    );
    assert_eq!(
        project.json("test cluster")["examples"]["examples/resources/acme_cluster/resource.tf"],
        "validated"
    );
}

#[test]
fn a_handwritten_example_fails_only_for_what_is_certain() {
    let brackets = "(".repeat(40);
    let cluster =
        |more: &str| format!("resource \"acme_cluster\" \"a\" {{\nengine = \"pg\"\n{more}\n}}\n");
    let valid = [
        "\u{feff}provider \"acme\" {\nalias = \"west\"\nversion = \"~> 1.0\"\n}\n".to_owned(),
        format!(
            "# {brackets}\n/* {brackets} */\n{}",
            cluster("name = \"a\"")
        ),
        format!("locals {{\na = \"{brackets}\"\nb = <<END\n{brackets}\nEND\n}}\n"),
        "resource \"acme_other\" \"a\" { provider = legacy }\n".to_owned(),
        cluster("provider = legacy.west\nsize = 1") + "locals { a = acme_cluster.a.size }\n",
        cluster("for_each = var.all\nname = each.key") + "locals { a = acme_cluster.a.blue.id }\n",
        cluster("size = 1")
            + "terraform {\nrequired_providers {\nacme = { source = \"other/certificates\" }\n}\n}\n",
    ];
    let project = with_own_example(&format!("a = {}", "[".repeat(9_000)));
    for (number, text) in valid.iter().enumerate() {
        project.write(&format!("handwritten/examples/{number}.tf"), text);
    }
    let report = project.json("test");
    for (number, text) in valid.iter().enumerate() {
        let verdict = &report["examples"][format!("examples/{number}.tf")];
        assert_eq!(verdict, "validated", "{text}");
    }
    assert_eq!(
        report["examples"]["examples/resources/acme_cluster/resource.tf"]["unchecked"],
        "it has more than 32 levels of brackets"
    );
}

#[test]
fn a_wrong_handwritten_example_fails_with_its_line() {
    let cluster =
        |more: &str| format!("\nresource \"acme_cluster\" \"a\" {{\nname = \"a\"\n{more}\n}}\n");
    for (text, wanted) in [
        (cluster(""), "line 2: `acme_cluster`"),
        (cluster("engine = \"oracle\""), "oracle"),
        (
            cluster("engine = \"pg\"\nsize = 1"),
            "size: Unsupported argument",
        ),
        (
            cluster("engine = \"pg\"\nrules {}"),
            "`rules` is not a block",
        ),
        (
            cluster("engine = acme_cluster.b[0].motor"),
            "has no attribute `motor`",
        ),
        (cluster("engine = = 1"), "line 4"),
        (
            "resource \"acme_clutter\" \"a\" { provider = acme.west }".to_owned(),
            "no such type",
        ),
        ("data \"acme_clutter\" \"a\" {}".to_owned(), "no such type"),
        (
            "data \"acme_cluster\" \"a\" {}".to_owned(),
            "Missing required argument",
        ),
    ] {
        assert_has(
            &failure(&with_own_example(&text), "test cluster"),
            &[OWN, wanted],
        );
    }
    let project = Project::new(DOCUMENT);
    project.write("own.tf", &cluster(""));
    project.write("mapping.yaml", "resources: {cluster: {examples: [own.tf]}}");
    assert_has(
        &failure(&project, "test cluster"),
        &["the mapping's `examples` of `cluster`", "engine"],
    );
}

#[test]
fn each_finding_about_a_page_ends_with_its_line() {
    let project = Project::new(DOCUMENT);
    assert_has(
        &project.text("coverage --verbose"),
        &[
            "Pages to review (5)\n  docs/resources/kafka_topic.md: the example needs a value for `retention`",
        ],
    );
    let report = project.json("coverage");
    let findings = elements(&report["pages"]);
    assert_eq!(
        Vec::from_iter(findings.iter().map(|one| &one["kind"])),
        [
            "example_needs_value",
            "reference_as_object",
            "shared_description",
            "no_description",
            "no_description"
        ]
    );
    for finding in findings {
        project.write("mapping.yaml", finding["mapping"].as_str().expect("a line"));
        let after = project.json("coverage");
        assert!(!elements(&after["pages"]).contains(finding), "{finding}");
        assert_eq!(elements(&after["pages"]).len(), 4, "{finding}");
    }
}

#[test]
fn a_bare_verb_describes_nothing_and_the_index_offers_no_foreign_login() {
    let document = r#"
openapi: 3.0.3
info:
  title: Acme
  version: "1"
  description: "Acme keeps bees. Log in with OAuth 2 or a session cookie. Hives are warm.\n\nTo authenticate, use:\n\n- Kerberos"
paths:
  /hives:
    post:
      summary: Create
      requestBody: {content: &hive {application/json: {schema: &one {properties: {id: {type: string, readOnly: true}, name: {type: string}}}}}}
      responses: &done {"200": {description: It., content: *hive}}
    get: {summary: List all, responses: {"200": {description: All., content: {application/json: {schema: {type: array, items: *one}}}}}}
  /hives/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {summary: Get, responses: *done}
    delete: {responses: {"204": {description: Gone.}}}
"#;
    let model = crate::generation::golden::model_of(document.to_owned(), None, "acme");
    assert_eq!(model.resources["acme_hive"].description, "");
    assert_eq!(
        Vec::from_iter(model.data_sources.values().map(|one| &one.description)),
        ["", ""]
    );
    let index = file(document, "version: 7", "docs/index.md");
    assert_has(&index, &["Acme keeps bees. Hives are warm. ## Example"]);
}
