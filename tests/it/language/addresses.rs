//! A parameter's name may mean different objects in the requests of one type.

use super::*;
use generator::declared;
use tfsdk_rest::declaration::Operation;

/// The path with the attribute of each parameter in its place.
fn filled(operation: &Operation, parameters: &[(&str, &str)]) -> String {
    let segments = operation.path.split('/').map(|segment| {
        let name = segment.trim_matches(['{', '}']);
        let renamed = parameters.iter().find(|(own, _)| *own == name);
        renamed.map_or(name, |(_, attribute)| attribute)
    });
    Vec::from_iter(segments).join("/")
}

const CRATES: &str = "post /yards/{id}/crates name! Crate=id,name
    get /yards/{id}/crates - *Crate=id,name
    get /yards/{yard_id}/crates/{id} - Crate=id,name
    delete /yards/{yard_id}/crates/{id} - -
    get /yards/{id}/jobs/{job_id} - state";

#[test]
fn a_lookup_and_a_read_each_get_their_own_id() {
    let mapping =
        "resources: {crate: {at: '/yards/{id}/crates', data_sources: {one: {by: [name]}}}}";
    let provider = declared::provider(&regenerated(None, &document(CRATES), mapping));
    let mut sources = provider.data_sources.iter();
    let source = sources.find(|one| one.type_name == "acme_crate").unwrap();
    let calls = [&source.read, &source.search.unwrap().list];
    assert_eq!(
        calls.map(|call| filled(call, source.path_parameters)),
        ["/yards/yard_id/crates/id", "/yards/yard_id/crates"]
    );
}

#[test]
fn an_ephemeral_resource_closes_what_it_has_opened() {
    let calls = "post /roles/{id}/leases ttl id,secret
        delete /leases/{id} - -";
    let mapping = |parent: &str| {
        format!(
            "ephemeral: {{lease: {{open: 'POST /roles/{{{parent}}}/leases', close: 'DELETE /leases/{{id}}'}}}}"
        )
    };
    let (model, messages) = lowered(&document(calls), &mapping("id"));
    assert!(model.is_none());
    assert!(
        format!("{messages:?}").contains("`/roles/{role_id}/leases`"),
        "{messages:?}"
    );
    let provider = declared::provider(&regenerated(None, &document(calls), &mapping("role_id")));
    let lease = provider.ephemeral_resources[0];
    let calls = [&lease.open, lease.close.as_ref().unwrap()];
    assert_eq!(
        calls.map(|call| filled(call, lease.path_parameters)),
        ["/roles/role_id/leases", "/leases/id"]
    );
}

#[test]
fn a_wait_does_not_send_the_key_in_the_place_of_a_parent() {
    let errors = |parent: &str| {
        let wait = format!("{{operation: {{url: '/yards/{{{parent}}}/jobs/{{name}}'}}}}");
        let mapping = format!("resources: {{crate: {{at: '/yards/{{id}}/crates', wait: {wait}}}}}");
        let (model, messages) = lowered(&document(CRATES), &mapping);
        model.is_none().then(|| format!("{messages:?}"))
    };
    let message = errors("id").unwrap();
    assert!(
        message.contains("`/yards/{yard_id}/jobs/{name}`"),
        "{message}"
    );
    assert_eq!(errors("yard_id"), None);
}
