# Written by `gen test --record`. `cargo test` reports these failures and tolerates them.

# Terraform refuses: name: Missing required argument
depot_van: "create: invalid-configuration"
