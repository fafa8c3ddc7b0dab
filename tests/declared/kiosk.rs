//! The compiled declaration of `kiosk`; see `compare.rs`.

mod compare;

#[path = "../../generated/terraform-provider-kiosk/src/actions/mod.rs"]
mod actions;
#[path = "../../generated/terraform-provider-kiosk/src/custom/mod.rs"]
mod custom;
#[path = "../../generated/terraform-provider-kiosk/src/data_sources/mod.rs"]
mod data_sources;
#[path = "../../generated/terraform-provider-kiosk/src/ephemeral_resources/mod.rs"]
mod ephemeral_resources;
#[path = "../../generated/terraform-provider-kiosk/src/hooks/mod.rs"]
mod hooks;
#[path = "../../generated/terraform-provider-kiosk/src/keys/mod.rs"]
mod keys;
#[path = "../../generated/terraform-provider-kiosk/src/objects/mod.rs"]
mod objects;
#[path = "../../generated/terraform-provider-kiosk/src/provider.rs"]
mod provider;
#[path = "../../generated/terraform-provider-kiosk/src/resources/mod.rs"]
mod resources;

#[test]
fn the_declaration_in_memory_equals_the_compiled_one() {
    compare::assert_same(&provider::PROVIDER);
}
