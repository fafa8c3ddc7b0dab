//! Runs the expression for a whole response on the reads that the live test judges, because the mapping's paths describe
//! its result. The responses to writes stay as they are, so no expression can make an object the test's own.

use crate::server::{Object, Route};
use gen_model::model::Resource;
use tfsdk_rest::declaration::Operation;
use tfsdk_rest::observe::{Codec, HttpRequest, HttpResponse};

#[derive(Debug)]
pub(super) struct TransformedRead {
    route: Route,
    codec: Codec,
    operation: &'static Operation,
}

pub(super) fn transformed_reads(type_name: &str, model: &Resource) -> Vec<TransformedRead> {
    let expressions = model.expressions();
    let has_any = ["read.from", "list.from", "find.from"].map(|key| expressions.contains_key(key));
    if !has_any.contains(&true) {
        return Vec::new();
    }
    let codec = gen_declared::codec(type_name, model);
    let (binding, object) = (codec.resource().binding, Object::new(type_name, model, ""));
    let searched = binding.read.as_ref().filter(|read| !read.among.is_empty());
    let reads = [
        object.read.zip(binding.read.as_ref()),
        object
            .list
            .zip(searched.or(binding.list.as_ref()).or(binding.find)),
    ];
    let reads = reads.into_iter().flatten();
    reads
        .map(|(route, operation)| TransformedRead {
            route,
            codec,
            operation,
        })
        .collect()
}

impl TransformedRead {
    pub fn amend(&self, request: &HttpRequest, response: &HttpResponse) -> Option<HttpResponse> {
        self.route
            .matches(request)
            .filter(|_| (200..300).contains(&response.status))?;
        let mut amended = response.clone();
        amended.body = self.codec.response(self.operation, &response.body)?.into();
        Some(amended)
    }
}
