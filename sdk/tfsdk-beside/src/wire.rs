//! The fields of a protobuf message, without its definition. Decoding would drop the fields of later protocol versions.

use prost::encoding::{self, DecodeContext, WireType};
use std::ops::Range;
use tonic::Status;

#[derive(Clone, Debug)]
pub(crate) struct Field {
    pub number: u32,
    /// With its key.
    pub whole: Range<usize>,
    /// The content of a string or a nested message; empty for a scalar.
    pub content: Range<usize>,
}

pub(crate) fn fields(message: &[u8]) -> Result<Vec<Field>, Status> {
    let (mut rest, mut all) = (message, Vec::new());
    while !rest.is_empty() {
        let start = message.len() - rest.len();
        let (number, wire_type) = encoding::decode_key(&mut rest).map_err(malformed)?;
        let length = match wire_type {
            WireType::LengthDelimited => prost::decode_length_delimiter(rest).map_err(malformed)?,
            _ => 0,
        };
        encoding::skip_field(wire_type, number, &mut rest, DecodeContext::default())
            .map_err(malformed)?;
        let end = message.len() - rest.len();
        all.push(Field {
            number,
            whole: start..end,
            content: end - length..end,
        });
    }
    Ok(all)
}

pub(crate) fn malformed(error: prost::DecodeError) -> Status {
    Status::internal(format!("malformed message: {error}"))
}

/// The content of the field `number`, which is empty if it is absent.
pub(crate) fn content(message: &[u8], number: u32) -> Result<&[u8], Status> {
    let last = fields(message)?
        .into_iter()
        .rfind(|one| one.number == number);
    Ok(last.map_or(&[], |field| &message[field.content]))
}

/// The fields for which `keep` is true, given their number and content.
pub(crate) fn filtered(
    message: &[u8],
    keep: impl Fn(u32, &[u8]) -> bool,
) -> Result<Vec<u8>, Status> {
    let mut kept = Vec::with_capacity(message.len());
    for field in fields(message)? {
        if keep(field.number, &message[field.content]) {
            kept.extend_from_slice(&message[field.whole]);
        }
    }
    Ok(kept)
}

/// Adds an element to a repeated field, or merges `value` into a singular one.
pub(crate) fn append(message: &mut Vec<u8>, number: u32, value: &impl prost::Message) {
    encoding::message::encode(number, value, message);
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn any_bytes_are_refused_or_kept_whole(bytes in prop::collection::vec(0..40_u8, 0..24)) {
            if let Ok(kept) = super::filtered(&bytes, |_, _| true) {
                prop_assert_eq!(kept, bytes);
            }
        }
    }
}
