//! Identifies files that are passed by mistake. Text is examined only after it has been rejected.

use super::{SourceFile, Tree};

const CONVERT: &str =
    "convert it to OpenAPI 3, or ask the API's maintainers for their OpenAPI document";
const UNPACK: &str = "unpack it and pass the YAML or JSON file";
const RAW: &str = "download the raw YAML or JSON file; its URL may need a login";
const NOT_REST: &str = "a provider is generated from the OpenAPI document of a REST API";
const PLAIN: &str = "pass the YAML or JSON file itself, saved as plain text";
const ROOT: &str = "pass the OpenAPI document that refers to it";

/// What a file is, and how to get from it to an OpenAPI document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FileType {
    /// With its article: "a Postman collection".
    pub name: &'static str,
    pub help: &'static str,
}

const fn is(name: &'static str, help: &'static str) -> FileType {
    FileType { name, help }
}

/// By magic number and its offset.
#[rustfmt::skip]
const BINARY: &[(usize, &[u8], FileType)] = &[
    (0, b"PK\x03\x04", is("a ZIP archive or an Office document", UNPACK)),
    (0, b"\x1f\x8b", is("compressed with gzip", UNPACK)),
    (0, b"\xfd7zXZ\0", is("compressed with xz", UNPACK)),
    (0, b"\x28\xb5\x2f\xfd", is("compressed with zstd", UNPACK)),
    (4, b"1AY&SY", is("compressed with bzip2", UNPACK)),
    (0, b"7z\xbc\xaf", is("a 7-Zip archive", UNPACK)),
    (0, b"Rar!\x1a", is("a RAR archive", UNPACK)),
    (257, b"ustar\0", is("a tar archive", UNPACK)),
    (257, b"ustar  \0", is("a tar archive", UNPACK)),
    (0, b"%PDF-", is("a PDF document", PLAIN)),
    (0, b"{\\rtf", is("an RTF document", PLAIN)),
    (0, b"\xd0\xcf\x11\xe0", is("an Office document", PLAIN)),
];

/// By the start of the first line, or of the first that is not a comment.
#[rustfmt::skip]
const TEXT: &[(&[&str], FileType)] = &[
    (&["version https://git-lfs"], is("a Git LFS pointer", "run `git lfs pull` to fetch the file")),
    (&["#%RAML"], is("a RAML document", CONVERT)),
    (&["FORMAT: 1A"], is("an API Blueprint", CONVERT)),
    (&["$version:"], is("a Smithy model", CONVERT)),
    (&["import \"@typespec"], is("TypeSpec source", CONVERT)),
    (&["syntax = ", "edition = "], is("a Protocol Buffers definition", CONVERT)),
    (&["schema {", "type ", "scalar ", "directive @", "interface ", "input ", "enum ", "\"\"\""], is("a GraphQL schema", NOT_REST)),
    (&["terraform {", "provider \"", "resource \""], is("a Terraform configuration", NOT_REST)),
    (&["HTTP/"], is("an HTTP response with its headers", "save only the body: run `curl` without `-i`")),
    (&["```"], is("Markdown", "remove the code fence around the content")),
    (&["window.", "var ", "const ", "export ", "module.exports"], is("JavaScript", PLAIN)),
    (&["http://", "https://", "[InternetShortcut]"], is("a link", "pass the URL itself, with `--allow-remote`")),
    (&["401", "403", "404", "Not Found", "Unauthorized", "Forbidden"], ERROR),
];

const ERROR: FileType = is(
    "an API's error response",
    "check the URL and the credentials, and download it again",
);

/// By top-level keys: all keys of any one entry. The first match wins.
#[rustfmt::skip]
const STRUCTURED: &[(&[&str], FileType)] = &[
    (&["openapi info", "swagger info"], FileType::OPENAPI),
    (&["overlay actions"], FileType::OVERLAY),
    (&["swaggerVersion"], is("a Swagger 1.x document", CONVERT)),
    (&["asyncapi"], is("an AsyncAPI document", NOT_REST)),
    (&["openrpc"], is("an OpenRPC document", NOT_REST)),
    (&["arazzo"], is("an Arazzo workflow", "pass the document that its `sourceDescriptions` name")),
    (&["smithy"], is("a Smithy model", CONVERT)),
    (&["discoveryVersion"], is("a Google API Discovery document", CONVERT)),
    (&["info._postman_id", "info item", "collection.item", "requests order"], is("a Postman collection", CONVERT)),
    (&["__export_format", "type collection"], is("an Insomnia collection", CONVERT)),
    (&["log.entries"], is("an HTTP Archive (HAR)", CONVERT)),
    (&["__schema", "data.__schema"], is("a GraphQL introspection result", NOT_REST)),
    (&["provider_schemas"], is("a Terraform provider schema", NOT_REST)),
    (&["terraform_version"], is("a Terraform state or plan", NOT_REST)),
    (&["download_url sha", "payload.blob"], is("GitHub's description of a file", RAW)),
    (&["configUrl", "urls"], is("a Swagger UI configuration", "download the document that its `url` or `urls` name")),
    (&["name registry"], is("a provider model", "pass it to `gen provider --model`")),
    (&["provider", "resources", "data_sources", "generate", "ignore", "defaults"], FileType::MAPPING),
    (&["error", "errors", "message", "detail", "status title"], ERROR),
    (&["apiVersion kind"], is("a Kubernetes manifest", "`kubectl get --raw /openapi/v2` prints the cluster's OpenAPI document")),
    (&["$schema", "$defs", "type properties"], is("a JSON Schema", ROOT)),
    (&["components", "definitions", "get", "post"], is("a fragment", ROOT)),
];

impl FileType {
    pub const OPENAPI: Self = is("an OpenAPI document", "pass it with `--spec`");
    pub const OVERLAY: Self = is("an OpenAPI Overlay", "pass it with `--overlay`");
    pub const MAPPING: Self = is("a mapping", "pass it with `--mapping`");

    /// The type of a file that parses as YAML or JSON.
    pub fn of(file: &SourceFile) -> Option<Self> {
        Self::of_text(&file.text).or_else(|| Self::of_tree(&file.tree))
    }

    pub(super) fn of_bytes(bytes: &[u8]) -> Option<Self> {
        BINARY.iter().find_map(|(offset, magic, found)| {
            bytes.get(*offset..)?.starts_with(magic).then_some(*found)
        })
    }

    pub(super) fn of_text(text: &str) -> Option<Self> {
        let text = text.trim_start();
        if text.starts_with('<') && !text.starts_with("<<") {
            return Some(Self::of_markup(text));
        }
        let is_code = |line: &&str| !line.is_empty() && !line.starts_with(['#', '/', ' ']);
        let code = text.lines().find(is_code).unwrap_or_default();
        let begins = |start: &&str| text.starts_with(start) || code.starts_with(start);
        TEXT.iter()
            .find_map(|(starts, found)| starts.iter().any(begins).then_some(*found))
    }

    fn of_markup(text: &str) -> Self {
        let head = text[..text.floor_char_boundary(1 << 16)].to_ascii_lowercase();
        let has = |signs: &[&str]| signs.iter().any(|sign| head.contains(sign));
        if has(&["swagger-ui", "redoc", "rapi-doc"]) {
            is(
                "the HTML page of an API viewer such as Swagger UI",
                "download the document that the page loads, often `/openapi.json`, `/swagger.json` or `/v3/api-docs`",
            )
        } else if has(&[
            "<!doctype html",
            "<html",
            "<head>",
            "<body",
            "<h1",
            "<a href",
        ]) {
            is("an HTML page", RAW)
        } else if has(&["wsdl", "wadl", "edmx"]) {
            is("an XML service description (WSDL, WADL or OData)", CONVERT)
        } else {
            is("XML", RAW)
        }
    }

    fn of_tree(tree: &Tree) -> Option<Self> {
        let has = |path: &str| path.split('.').try_fold(tree, Tree::get).is_some();
        let has_all = |keys: &&str| keys.split(' ').all(has);
        let is_document = |inner: &Tree| {
            inner.get("openapi").or(inner.get("swagger")).is_some() && inner.get("paths").is_some()
        };
        let members = tree.members().iter().map(|(_, value)| value);
        if members.chain(tree.elements()).any(is_document)
            || tree.as_str().is_some_and(|text| text.contains("\"paths\""))
        {
            return Some(is(
                "a wrapper around a document",
                "extract the inner document, for example with `jq -r`",
            ));
        }
        STRUCTURED
            .iter()
            .find_map(|(signs, found)| signs.iter().any(has_all).then_some(*found))
    }
}
