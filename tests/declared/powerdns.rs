//! The compiled declaration of `powerdns`; see `compare.rs`.

mod compare;

#[path = "../../generated/terraform-provider-powerdns/src/data_sources/mod.rs"]
mod data_sources;
#[path = "../../generated/terraform-provider-powerdns/src/provider.rs"]
mod provider;
#[path = "../../generated/terraform-provider-powerdns/src/resources/mod.rs"]
mod resources;

#[test]
fn the_declaration_in_memory_equals_the_compiled_one() {
    compare::assert_same(&provider::PROVIDER);
}
