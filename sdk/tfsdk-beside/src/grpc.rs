//! gRPC's framing of single messages, without a codec.

use bytes::{BufMut as _, Bytes};
use http::header::{CONTENT_TYPE, TE};
use http::{HeaderMap, HeaderValue, Request, Response};
use http_body_util::{BodyExt as _, Full};
use tonic::body::Body;
use tonic::{Code, Status};

/// A flag for compression, and the length.
const PREFIX: usize = 5;
const GRPC: HeaderValue = HeaderValue::from_static("application/grpc");

fn framed(message: &[u8]) -> Full<Bytes> {
    let mut frame = Vec::with_capacity(PREFIX + message.len());
    frame.put_u8(0);
    frame.put_u32(u32::try_from(message.len()).unwrap_or(u32::MAX));
    frame.put_slice(message);
    Full::new(frame.into())
}

pub(crate) fn body(message: &[u8]) -> Body {
    Body::new(framed(message))
}

/// `path` is `/SERVICE/METHOD`.
pub(crate) fn request(path: &str, body: Body) -> Result<Request<Body>, Status> {
    let request = Request::post(path)
        .header(CONTENT_TYPE, GRPC)
        .header(TE, "trailers");
    request
        .body(body)
        .map_err(|error| Status::internal(error.to_string()))
}

pub(crate) fn response(message: &[u8]) -> Response<Body> {
    let success = std::future::ready(Some(Ok(trailers(&Status::ok("")))));
    let mut response = Response::new(Body::new(framed(message).with_trailers(success)));
    response.headers_mut().insert(CONTENT_TYPE, GRPC);
    response
}

pub(crate) fn trailers(status: &Status) -> HeaderMap {
    let mut trailers = HeaderMap::new();
    // It fails only for details, and these statuses have none.
    let _ = status.add_header(&mut trailers);
    trailers
}

/// The status in headers or trailers, unless it is a success.
pub(crate) fn check(headers: &HeaderMap) -> Result<(), Status> {
    match Status::from_header_map(headers) {
        Some(status) if status.code() != Code::Ok => Err(status),
        _ => Ok(()),
    }
}

/// The only message of a request or a response.
pub(crate) async fn message(body: Body) -> Result<Bytes, Status> {
    let collected = body.collect().await?;
    collected.trailers().map_or(Ok(()), check)?;
    let mut frame = collected.to_bytes();
    match frame.split_first_chunk::<PREFIX>() {
        Some(([0, length @ ..], rest)) if u32::from_be_bytes(*length) as usize == rest.len() => {
            Ok(frame.split_off(PREFIX))
        }
        _ => Err(Status::internal("expected one uncompressed message")),
    }
}

pub(crate) async fn unary(response: Response<Body>) -> Result<Bytes, Status> {
    check(response.headers())?;
    message(response.into_body()).await
}
