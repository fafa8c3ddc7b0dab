//! Deletes the objects that are left at the end of a live test, and for `--cleanup`.

use crate::context::Context;
use crate::fixture::Terraform;
use crate::outcome::Leftover;
use crate::server::Server;
use gen_model::model::Provider;
use std::time::Duration;

/// How long a repeated deletion is awaited.
const RETRY: Duration = Duration::from_secs(2);

/// Deletes every object in the journal, and returns those that remain.
///
/// # Errors
/// The provider cannot be configured.
pub async fn clean_up(context: &Context<'_>, model: &Provider) -> Result<Vec<Leftover>, String> {
    let server = &context.server;
    let indexes = [server.remaining(), server.unverified_rejections()].concat();
    if indexes.is_empty() {
        return Ok(Vec::new());
    }
    let types = Vec::from_iter(indexes.iter().map(|index| server.object(*index).type_name));
    let mut model = model.clone();
    model.resources.extend(server.working_resources());
    let model = context.provider_for(&model, &Vec::from_iter(types.iter().map(String::as_str)));
    let mut terraform = Terraform::start(context, &model).await?;
    server.set_cleaning(true);
    for index in server.unverified_rejections() {
        server.has_left_object(index).await;
    }
    // A deletion may remove an object that resisted its own, unblock one, or reveal a copy.
    let mut patience = context.options.timeout;
    loop {
        let remaining = server.remaining();
        let mut leftovers = Vec::new();
        for &index in &remaining {
            let mut result = server.remove(index, patience).await;
            if result.is_err()
                && terraform
                    .destroy_unmanaged(&model, &server.object(index))
                    .await
            {
                result = server.remove(index, patience).await;
            }
            leftovers.extend(result.err().map(|reason| leftover(server, index, &reason)));
        }
        if server.remaining() == remaining {
            return Ok(leftovers);
        }
        patience = patience.min(RETRY);
    }
}

fn leftover(server: &Server, index: usize, reason: &str) -> Leftover {
    let object = server.object(index);
    let path = object
        .paths()
        .last()
        .unwrap_or_else(|| object.created_at.clone());
    Leftover {
        path: server.mask(&path),
        reason: server.mask(reason),
        type_name: object.type_name,
        marker: object.marker,
    }
}
