//! The end of a run, and `--cleanup`.

use crate::bench::Terraform;
use crate::body;
use crate::context::Context;
use crate::outcome::Leftover;
use crate::plan::import_id;
use crate::server::Stage;
use gen_model::model::Provider;
use serde_json::Value as Json;

/// Deletes every object in the journal, and returns those that remain.
///
/// # Errors
/// The provider cannot be configured.
pub async fn clean_up(context: &Context<'_>, model: &Provider) -> Result<Vec<Leftover>, String> {
    let (server, limit) = (&context.server, context.options.timeout);
    let objects: Vec<_> = server
        .remaining()
        .into_iter()
        .map(|index| (index, server.object(index)))
        .collect();
    if objects.is_empty() {
        return Ok(Vec::new());
    }
    let types: Vec<_> = objects
        .iter()
        .map(|(_, one)| one.type_name.as_str())
        .collect();
    let model = context.provider_for(model, &types);
    let mut terraform = Terraform::start(context, &model).await?;
    server.set_cleaning(true);
    let mut reasons = Vec::new();
    for (index, _) in &objects {
        let mut result = server.remove(*index, limit).await;
        let object = server.object(*index);
        if let (Err(_), Some(resource), Stage::Created) = (
            &result,
            model.resources.get(&object.type_name),
            object.stage,
        ) {
            let mut state = Json::Null;
            object
                .id()
                .iter()
                .for_each(|(name, value)| body::set(&mut state, name, value.as_str().into()));
            let address = format!("{}.leftover", object.type_name);
            if terraform
                .import(&address, &import_id(resource, &state))
                .await
                .is_ok()
                && terraform.destroy(&address).await.is_ok()
            {
                result = server.remove(*index, limit).await;
            }
        }
        reasons.extend(result.err().map(|reason| (*index, reason)));
    }
    // Deleting a parent may have removed a child that could not be deleted itself.
    let remaining = server.remaining();
    let leftovers = reasons
        .into_iter()
        .filter(|(index, _)| remaining.contains(index))
        .map(|(index, reason)| {
            let object = server.object(index);
            Leftover {
                path: server.mask(
                    &object
                        .paths()
                        .last()
                        .unwrap_or_else(|| object.created_at.clone()),
                ),
                reason: server.mask(&reason),
                type_name: object.type_name,
                marker: object.marker,
            }
        });
    Ok(leftovers.collect())
}
