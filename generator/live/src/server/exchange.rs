//! Holds one HTTP request of the live test and its response.

use percent_encoding::percent_decode_str;
use serde_json::Value as Json;
use tfsdk_rest::declaration::Method;
use tfsdk_rest::observe::{HttpRequest, HttpResponse};

const LONGEST_BODY: usize = 300;

#[derive(Clone, Debug)]
pub struct Exchange {
    pub request: HttpRequest,
    /// The request's body.
    pub sent: Json,
    /// 0 if there was no response.
    pub status: u16,
    pub headers: reqwest::header::HeaderMap,
    /// A string if it is not JSON.
    pub body: Json,
    /// Whether the test sent it, and not the provider.
    pub is_raw: bool,
}

impl Exchange {
    pub fn new(request: &HttpRequest, response: Result<&HttpResponse, &str>, is_raw: bool) -> Self {
        Self {
            request: request.clone(),
            sent: parse(&request.body),
            status: response.map_or(0, |one| one.status),
            headers: response.map(|one| one.headers.clone()).unwrap_or_default(),
            body: response.map_or_else(Json::from, |one| parse(&one.body)),
            is_raw,
        }
    }

    pub fn is_success(&self) -> bool {
        (200..300).contains(&self.status)
    }

    /// Whether it has no response, or a server error that another attempt may not get.
    pub fn is_server_failure(&self) -> bool {
        matches!(self.status, 0 | 500 | 502..)
    }

    pub fn is_write(&self) -> bool {
        self.request.method != Method::Get
    }

    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name)?.to_str().ok()
    }

    /// `POST /pets`
    pub fn line(&self) -> String {
        line(&self.request)
    }
}

pub fn line(request: &HttpRequest) -> String {
    let method = format!("{:?}", request.method).to_uppercase();
    format!("{method} {}", decoded(&request.path))
}

pub fn parse(body: &[u8]) -> Json {
    match body.trim_ascii() {
        [] => Json::Null,
        body => {
            serde_json::from_slice(body).unwrap_or_else(|_| String::from_utf8_lossy(body).into())
        }
    }
}

pub fn decoded(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

impl super::Server {
    /// The properties that a rejection in the recent traffic names, and that the next write has left out.
    pub fn refused_properties(&self) -> Vec<String> {
        let mut writes = self.traffic();
        writes.retain(Exchange::is_write);
        let mut refused = Vec::new();
        for (write, next) in writes.iter().zip(writes.iter().skip(1)) {
            for (name, _) in write.sent.as_object().into_iter().flatten() {
                let is_named =
                    !write.is_success() && write.body.to_string().contains(name.as_str());
                if is_named && next.sent.get(name).is_none() {
                    refused.push(name.clone());
                }
            }
        }
        refused
    }

    /// `POST /pets {"name":"rex"} returned 400 {"error":"…"}`, without secrets. The body of a success is left out.
    pub fn show_exchange(&self, exchange: &Exchange) -> String {
        let body = |body: &Json| {
            let text = self.show(body);
            match text.char_indices().nth(LONGEST_BODY) {
                Some((end, _)) => format!("{}…", &text[..end]),
                None => text,
            }
        };
        let (request, sent) = (self.show_request(exchange), body(&exchange.sent));
        let text = format!("{request} {sent} returned {}", exchange.status);
        match exchange.is_success() {
            true => text,
            false => format!("{text} {}", body(&exchange.body)),
        }
    }
}
