//! A stateful mock server for the API that an OpenAPI document describes.
