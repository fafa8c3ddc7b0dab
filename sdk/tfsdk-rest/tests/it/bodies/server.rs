//! An API that has one object, and returns it compressed.

use fake_api::{FakeApi, Request, Response};
use flate2::Compression;
use flate2::read::{GzEncoder, ZlibEncoder};
use std::io::Read;

#[derive(Clone, Copy, Debug)]
pub enum Coding {
    None,
    Gzip,
    Deflate,
}

#[derive(Default)]
pub struct Object {
    bytes: Option<Vec<u8>>,
    /// Compressed responses end in the middle.
    pub is_truncated: bool,
}

/// `convert` makes the object from a write.
pub fn start(coding: Coding, convert: fn(&Request) -> Vec<u8>) -> FakeApi<Object> {
    FakeApi::start(Object::default(), move |object, request| {
        let accepted = request.header("accept-encoding");
        assert!(accepted.contains("gzip") && accepted.contains("deflate"));
        match request.method() {
            "GET" => {}
            "DELETE" => object.bytes = None,
            _ => object.bytes = Some(convert(request)),
        }
        let Some(bytes) = object.bytes.as_deref() else {
            return Response::empty(404);
        };
        let (level, mut body) = (Compression::default(), Vec::new());
        let (name, length) = match coding {
            Coding::None => return Response::raw(200, bytes),
            Coding::Gzip => ("gzip", GzEncoder::new(bytes, level).read_to_end(&mut body)),
            Coding::Deflate => (
                "deflate",
                ZlibEncoder::new(bytes, level).read_to_end(&mut body),
            ),
        };
        if object.is_truncated {
            body.truncate(length.unwrap() / 2);
        }
        Response::raw(200, body).header("content-encoding", name)
    })
}
