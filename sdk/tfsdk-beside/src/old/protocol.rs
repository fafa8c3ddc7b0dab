//! Translates between protocol 6 and an old provider's protocol 5. They differ only in some RPC names and three field
//! numbers.

use crate::{rpc, wire};
use bytes::Bytes;
use tonic::Status;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Protocol {
    Five,
    Six,
}

/// The messages that have or contain a field with another number.
#[derive(Clone, Copy)]
enum Message {
    Metadata,
    Schemas,
    SchemaEntry,
    ActionEntry,
    Action,
    Schema,
    Block,
    NestedBlock,
    Attribute,
}

/// As in protobuf's own parsers.
const DEEPEST: usize = 100;

impl Protocol {
    /// `name` is that of the RPC in protocol 6.
    pub(super) fn path(self, name: &str) -> String {
        let former = match name {
            rpc::SCHEMA => "GetSchema",
            rpc::CONFIGURE => "Configure",
            "ValidateProviderConfig" => "PrepareProviderConfig",
            "ValidateResourceConfig" => "ValidateResourceTypeConfig",
            "ValidateDataResourceConfig" => "ValidateDataSourceConfig",
            "StopProvider" => "Stop",
            same => same,
        };
        match self {
            Self::Five => format!("/tfplugin5.Provider/{former}"),
            Self::Six => format!("/tfplugin6.Provider/{name}"),
        }
    }

    pub(super) fn upgraded(self, name: &str, response: Bytes) -> Result<Bytes, Status> {
        let message = match (self, name) {
            (Self::Five, rpc::SCHEMA) => Message::Schemas,
            (Self::Five, rpc::METADATA) => Message::Metadata,
            _ => return Ok(response),
        };
        let mut response = Vec::from(response);
        message.renumber(&mut response, DEEPEST)?;
        Ok(response.into())
    }
}

impl Message {
    fn nested(self, field: u32) -> Option<Self> {
        Some(match (self, field) {
            (Self::Schemas, 1 | 5) | (Self::SchemaEntry, 2) | (Self::Action, 1) => Self::Schema,
            (Self::Schemas, 2 | 3 | 8 | 9) => Self::SchemaEntry,
            (Self::Schemas, 11) => Self::ActionEntry,
            (Self::ActionEntry, 2) => Self::Action,
            (Self::Schema | Self::NestedBlock, 2) => Self::Block,
            (Self::Block, 2) => Self::Attribute,
            (Self::Block, 3) => Self::NestedBlock,
            _ => return None,
        })
    }

    /// `actions`, `write_only` and `deprecation_message` each follow a field that only protocol 6 has.
    fn is_shifted(self, field: u32) -> bool {
        matches!(
            (self, field),
            (Self::Metadata, 8) | (Self::Attribute, 10 | 11)
        )
    }

    fn renumber(self, bytes: &mut [u8], depth: usize) -> Result<(), Status> {
        let depth = depth.checked_sub(1);
        let depth = depth.ok_or_else(|| Status::internal("the schema is nested too deeply"))?;
        for field in wire::fields(bytes)? {
            if self.is_shifted(field.number) {
                // The number is above the three bits of the wire type.
                bytes[field.whole.start] += 1 << 3;
            } else if let Some(nested) = self.nested(field.number) {
                nested.renumber(&mut bytes[field.content], depth)?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::{Protocol, rpc};
    use prost::Message as _;
    use tfplugin6::proto::{get_metadata, get_provider_schema};

    /// `content` inside the fields of `path`, the outermost first.
    fn within(path: &[u32], content: &[u8]) -> Vec<u8> {
        path.iter().rev().fold(content.to_vec(), |content, field| {
            let mut message = Vec::new();
            prost::encoding::bytes::encode(*field, &content, &mut message);
            message
        })
    }

    #[test]
    fn write_only_and_deprecation_survive_in_every_schema() {
        let attribute = [&[10 << 3, 1], &within(&[11], b"gone")[..]].concat();
        let schemas: [&[u32]; 7] = [&[1], &[5], &[2, 2], &[3, 2], &[8, 2], &[9, 2], &[11, 2, 1]];
        let five = schemas.map(|schema| within(&[schema, &[2, 3, 2, 2]].concat(), &attribute));
        let six = Protocol::Five
            .upgraded(rpc::SCHEMA, five.concat().into())
            .expect("a message");
        let six = format!(
            "{:?}",
            get_provider_schema::Response::decode(six).expect("a schema")
        );
        for field in ["write_only: true", "deprecation_message: \"gone\""] {
            assert_eq!(six.matches(field).count(), schemas.len(), "{six}");
        }
    }

    #[test]
    fn actions_do_not_become_state_stores() {
        let six = Protocol::Five.upgraded(rpc::METADATA, within(&[8, 1], b"ring").into());
        let six = get_metadata::Response::decode(six.expect("a message")).expect("metadata");
        assert_eq!((six.actions.len(), six.state_stores.len()), (1, 0));
    }
}
