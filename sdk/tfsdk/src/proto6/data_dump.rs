//! Writes the values of each RPC to files in `TF_LOG_SDK_PROTO_DATA_DIR`, for debugging a provider. Unlike the Go SDK,
//! it redacts sensitive and write-only values.

mod file;
mod messages;

use messages::Category;
pub(super) use messages::Dumpable;

use super::from_proto;
use super::to_proto::protocol_name;
use crate::engine::redact::{map_strings, redacted};
use crate::engine::registry::{Checked, Registry};
use crate::log::{Level, Logger};
use crate::schema::Block;
use crate::value::msgpack;
use crate::{Diagnostics, Type, Value};
use std::path::PathBuf;
use tfplugin6::proto;

const VARIABLE: &str = "TF_LOG_SDK_PROTO_DATA_DIR";

/// The directory that receives the files.
pub(super) struct DataDump {
    folder: PathBuf,
    logger: Logger,
}

impl DataDump {
    /// `None` unless the environment variable is set.
    pub(super) fn from_environment(logger: &Logger) -> Option<Self> {
        let folder = std::env::var_os(VARIABLE).filter(|folder| !folder.is_empty())?;
        Some(Self::new(folder.into(), logger))
    }

    pub(super) fn new(folder: PathBuf, logger: &Logger) -> Self {
        Self {
            folder,
            logger: logger.with_module("sdk.proto"),
        }
    }

    /// Writes a request's values, and returns the writer for its response.
    pub(super) fn call<'a, M: Dumpable>(
        &'a self,
        registry: &'a Registry,
        call: &str,
        request: &M,
    ) -> CallDump<'a> {
        let (category, name) = request.about();
        let call = CallDump {
            dump: self,
            registry,
            rpc: protocol_name(call),
            category,
            name: name.to_owned(),
        };
        call.message(request);
        call
    }
}

pub(super) struct CallDump<'a> {
    dump: &'a DataDump,
    registry: &'a Registry,
    rpc: String,
    category: Category,
    name: String,
}

impl CallDump<'_> {
    pub(super) fn message<M: Dumpable>(&self, message: &M) {
        for (field, value) in message.values() {
            let field = field.as_ref();
            let Some(value) = value else { continue };
            if value.msgpack.is_empty() && value.json.is_empty() {
                self.write(M::NAME, field, "empty", &[]);
                continue;
            }
            let encode_redacted = self.checked(field).and_then(|checked| match checked {
                Some(Checked { schema, value_type }) => {
                    self.encode_redacted(value, value_type, Some(&schema.block))
                }
                None => self.encode_redacted(value, self.argument_type(field)?, None),
            });
            match encode_redacted {
                Ok(bytes) => self.write(M::NAME, field, "msgpack", &bytes),
                Err(faults) => self.failed(field, &format!("{faults:?}")),
            }
        }
    }

    /// The schema of a message field. `None` for function arguments and results.
    fn checked(&self, field: &str) -> Result<Option<&Checked>, Diagnostics> {
        let (registry, name) = (self.registry, &self.name);
        if field == "provider_meta" {
            return match registry.meta_schema()? {
                Some(checked) => Ok(Some(checked)),
                None => Err(Diagnostics::from_error(
                    "No schema",
                    "The provider has no provider_meta schema.",
                )),
            };
        }
        Ok(Some(match self.category {
            Category::Provider => registry.provider_schema()?,
            Category::Resource => registry.resources.schema(name)?,
            Category::DataSource => registry.data_sources.schema(name)?,
            Category::Ephemeral => registry.ephemeral_resources.schema(name)?,
            Category::List => registry.list_resources.schema(name)?,
            Category::Action => registry.actions.schema(name)?,
            Category::StateStore => registry.state_stores.schema(name)?,
            Category::Function => return Ok(None),
        }))
    }

    fn argument_type(&self, field: &str) -> Result<&Type, Diagnostics> {
        let (_, signature) = self.registry.functions.get(&self.name)?;
        let position = field.strip_prefix("arguments_");
        let position = position.and_then(|position| position.parse::<usize>().ok());
        let parameter = position.map(|position| {
            let parameter = signature.parameters.get(position);
            parameter.or(signature.variadic.as_ref())
        });
        match parameter {
            None => Ok(&signature.returns),
            Some(Some(parameter)) => Ok(&parameter.value_type),
            Some(None) => Err(Diagnostics::from_error(
                "No parameter",
                "There are more arguments than parameters.",
            )),
        }
    }

    fn encode_redacted(
        &self,
        message: &proto::DynamicValue,
        value_type: &Type,
        block: Option<&Block>,
    ) -> Result<Vec<u8>, Diagnostics> {
        let value: Value = from_proto::value("value", Some(message), value_type)?;
        let masked = |text: &str| self.dump.logger.masked(text);
        let value = match block {
            Some(block) => redacted(block, value, &masked),
            None => map_strings(value, &masked),
        };
        msgpack::encode(&value, value_type)
            .map_err(|error| Diagnostics::from_error("Not written", error.to_string()))
    }

    fn write(&self, message: &str, field: &str, extension: &str, bytes: &[u8]) {
        let (rpc, field) = (&self.rpc, camel_case(field));
        let name = format!("{rpc}_{message}_{field}");
        if let Err(error) = file::write(&self.dump.folder, &name, extension, bytes) {
            self.failed(&field, &error.to_string());
        }
    }

    fn failed(&self, field: &str, why: &str) {
        let entry = self
            .dump
            .logger
            .at(Level::Warn)
            .field("tf_rpc", self.rpc.as_str());
        let entry = entry.field("field", field).field("error", why);
        entry.emit("cannot write a value to the protocol data directory");
    }
}

/// `PriorState` for `prior_state`.
fn camel_case(name: &str) -> String {
    match name.split_once("arguments_") {
        Some((_, position)) => format!("Arguments_{position}"),
        None => protocol_name(name),
    }
}
