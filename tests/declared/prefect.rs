//! The compiled declaration of `prefect`; see `compare.rs`.

mod compare;

#[path = "../../generated/terraform-provider-prefect/src/data_sources/mod.rs"]
mod data_sources;
#[path = "../../generated/terraform-provider-prefect/src/provider.rs"]
mod provider;
#[path = "../../generated/terraform-provider-prefect/src/resources/mod.rs"]
mod resources;

#[test]
fn the_declaration_in_memory_equals_the_compiled_one() {
    compare::assert_same(&provider::PROVIDER);
}
