//! Deletes the objects that are left at the end of a live test, and for `--cleanup`.

use crate::context::Context;
use crate::fixture::Terraform;
use crate::outcome::Leftover;
use gen_model::model::Provider;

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
    let mut model = model.clone();
    model.resources.extend(server.working_resources());
    let model = context.provider_for(&model, &types);
    let mut terraform = Terraform::start(context, &model).await?;
    server.set_cleaning(true);
    let mut reasons = Vec::new();
    for (index, _) in &objects {
        let mut result = server.remove(*index, limit).await;
        if result.is_err()
            && terraform
                .destroy_unmanaged(&model, &server.object(*index))
                .await
        {
            result = server.remove(*index, limit).await;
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
