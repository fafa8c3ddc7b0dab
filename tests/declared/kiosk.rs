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

#[test]
fn so_do_the_extensions_apart_from_layouts_and_hand_written_code() {
    let in_memory = generator::declared::extensions(&compare::model("kiosk"));
    let [in_memory, compiled] = [in_memory, provider::EXTENSIONS].map(|extensions| {
        let plain = extensions.layouts(&[]).before_request(no_hook);
        format!("{plain:#?}")
    });
    assert_eq!(in_memory, compiled);
}

fn no_hook(_: &mut tfsdk_rest::hooks::Attempt<'_>) -> tfsdk_rest::hooks::Outcome {
    Ok(())
}
