//! The fields of an X.509 certificate that rustls does not expose.

use der::asn1::{AnyRef, GeneralizedTime, UtcTime};
use der::{Decode, Reader, SliceReader, Tag, Tagged};
use rustls::pki_types::UnixTime;

#[derive(Debug)]
pub(super) struct Fields {
    pub is_v1: bool,
    pub not_before: UnixTime,
    pub not_after: UnixTime,
}

/// Reads the start of `TBSCertificate` (RFC 5280, 4.1).
pub(super) fn parse(certificate: &[u8]) -> der::Result<Fields> {
    let mut certificate = contents(AnyRef::from_der(certificate)?)?;
    let mut fields = contents(certificate.decode()?)?;
    let is_v1 = Tag::peek(&fields)? == Tag::Integer;
    if !is_v1 {
        let _version: AnyRef<'_> = fields.decode()?;
    }
    for _ in ["serialNumber", "signature", "issuer"] {
        fields.tlv_bytes()?;
    }
    let mut validity = contents(fields.decode()?)?;
    Ok(Fields {
        is_v1,
        not_before: time(validity.decode()?)?,
        not_after: time(validity.decode()?)?,
    })
}

fn contents(sequence: AnyRef<'_>) -> der::Result<SliceReader<'_>> {
    sequence.tag().assert_eq(Tag::Sequence)?;
    SliceReader::new(sequence.value())
}

fn time(value: AnyRef<'_>) -> der::Result<UnixTime> {
    Ok(UnixTime::since_unix_epoch(match value.tag() {
        Tag::UtcTime => value.decode_as::<UtcTime>()?.to_unix_duration(),
        _ => value.decode_as::<GeneralizedTime>()?.to_unix_duration(),
    }))
}
