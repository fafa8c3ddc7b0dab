//! Blocks: types, their schemas, documents of these, and the one that stores results.

use tests::real_lifecycle::{Gone, Object};

pub const ALL: &[Object] = &[
    TYPE,
    TYPE.parent(
        "pf_block_type.parent",
        r#"
  name = "Parent"
  slug = "parent"
"#,
    ),
    SCHEMA,
    SCHEMA.parent(
        "pf_block_schema.parent",
        r#"fields = jsonencode({ title = "Parent", block_schema_references = {} })"#,
    ),
    SCHEMA.parent(
        "pf_block_schema.other",
        r#"fields = jsonencode({ title = "Other", block_schema_references = {} })"#,
    ),
    DOCUMENT,
    DOCUMENT.parent("pf_block_document.parent", r#"name = "parent""#),
    DOCUMENT.parent("pf_block_document.other", r#"name = "other""#),
    RESULT_STORAGE,
];

const TYPE: Object = Object {
    address: "pf_block_type.main",
    base: r#"
  name = "Shelf"
  slug = "shelf"
"#,
    changes: &[
        r#"
  description       = "second"
  code_example      = "load()"
  logo_url          = "https://example.org/logo.png"
  documentation_url = "https://example.org/shelf"
"#,
        r#"description = "third""#,
    ],
    replaced: Some(r#"slug = "rack""#),
    drift: Some(("PATCH", "", r#"{"description":"drifted"}"#)),
    read: "/api/block_types/{id}",
    ..Object::USUAL
};

const SCHEMA: Object = Object {
    address: "pf_block_schema.main",
    base: r#"
  block_type_id = pf_block_type.parent.id
  fields        = jsonencode({ title = "Shelf", block_schema_references = {} })
  capabilities  = ["read-path", "write-path"]
  version       = "1"
"#,
    replaced: Some(r#"version = "2""#),
    read: "/api/block_schemas/{id}",
    ..Object::USUAL
};

const DOCUMENT: Object = Object {
    address: "pf_block_document.main",
    base: r#"
  name            = "top"
  block_type_id   = pf_block_type.parent.id
  block_schema_id = pf_block_schema.parent.id
  is_anonymous    = false
  data            = jsonencode({ a = 1, b = 2 })
"#,
    changes: &[
        "block_schema_id = pf_block_schema.other.id",
        "
  block_schema_id = pf_block_schema.other.id
  data            = jsonencode({ a = 3 })
",
    ],
    replaced: Some(r#"name = "bottom""#),
    drift: Some(("PATCH", "", r#"{"data":{"a":9}}"#)),
    read: "/api/block_documents/{id}",
    ..Object::USUAL
};

const RESULT_STORAGE: Object = Object {
    address: "pf_result_storage.main",
    base: "default_result_storage_block_id = pf_block_document.parent.id",
    changes: &["default_result_storage_block_id = pf_block_document.other.id"],
    import: "storage",
    drift: Some(("DELETE", "", "")),
    read: "/api/admin/storage",
    remove: &[],
    gone: Gone::With("null"),
    ..Object::USUAL
};
