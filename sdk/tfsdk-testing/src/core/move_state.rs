//! Moves an object from another resource type or provider, as a `moved` block would, and checks the result.

use super::identity::Expected;
use super::verdict::Verdict;
use super::{Core, Failure, Instance};
use crate::rules::{Rule, no_unknowns, write_only_null};
use crate::value::{Value, to_json};
use bytes::Bytes;
use tfplugin6::proto as wire;

/// An object as another resource type stored it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Source {
    /// The provider's source address, with its host.
    pub provider: String,
    /// The resource type.
    pub type_name: String,
    /// The version of its schema.
    pub schema_version: i64,
    /// The attributes as JSON text.
    pub attributes: String,
    /// That provider's private data.
    pub private: Bytes,
}

impl Core {
    /// Moves an object of another type to `address`, as a `moved` block does.
    ///
    /// # Errors
    /// Provider errors or rule violations; `Refused` when it does not support moves.
    pub async fn move_state(&mut self, address: &str, from: &Source) -> Result<(), Failure> {
        self.ensure_configured().await?;
        let target = self.target(address)?;
        if !self.schemas.moves {
            let why = "the provider does not announce support for moving state";
            return Err(Failure::Refused(why.to_owned()));
        }
        let (mut verdict, response) = self.ask_to_move(&target.type_name, from).await?;
        let block = &target.schema.block;
        let value = verdict.value(response.target_state.as_ref(), &block.ty());
        let mut identity = None;
        if !verdict.has_errors() && verdict.violations.is_empty() {
            if value.is_null() {
                let detail = "is null: Terraform would silently create it again";
                verdict.violate(Rule::MoveKept, "", detail);
            }
            no_unknowns(Rule::MoveKnown, &value, &mut verdict.violations);
            write_only_null(block, &value, &mut verdict.violations);
            let data = response.target_identity.as_ref();
            identity = self.check_identity(&target, &mut verdict, data, None, Expected::Planned);
        }
        verdict.finish()?;
        let stored = Instance {
            schema_version: target.schema.version,
            attributes: to_json(&value),
            private: response.target_private,
            tainted: false,
        };
        self.instances.insert(target.address.clone(), stored);
        self.store_identity(&target, identity.as_ref());
        Ok(())
    }

    /// Expects the provider to reject a move from a source that it does not support.
    ///
    /// # Errors
    /// A rule violation if the provider reports no error.
    pub async fn expect_move_refused(
        &mut self,
        address: &str,
        from: &Source,
    ) -> Result<(), Failure> {
        self.ensure_configured().await?;
        let target = self.target(address)?;
        let (mut verdict, response) = self.ask_to_move(&target.type_name, from).await?;
        if verdict.has_errors() && verdict.violations.is_empty() {
            return Ok(());
        }
        let value = verdict.value(response.target_state.as_ref(), &target.schema.block.ty());
        let detail = match value {
            Value::Null => "the provider returned neither a state nor an error".to_owned(),
            value => format!("it was accepted as {value}"),
        };
        verdict.violate(Rule::MoveRefused, "", detail);
        verdict.finish().map(|_| ())
    }

    async fn ask_to_move(
        &mut self,
        type_name: &str,
        from: &Source,
    ) -> Result<(Verdict, wire::move_resource_state::Response), Failure> {
        let request = wire::move_resource_state::Request {
            source_provider_address: from.provider.clone(),
            source_type_name: from.type_name.clone(),
            source_schema_version: from.schema_version,
            source_state: Some(wire::RawState {
                json: from.attributes.clone().into(),
                ..Default::default()
            }),
            source_private: from.private.clone(),
            target_type_name: type_name.to_owned(),
            ..Default::default()
        };
        let response = self.client.move_resource_state(request).await?.into_inner();
        Ok((Verdict::new(&response.diagnostics), response))
    }
}
