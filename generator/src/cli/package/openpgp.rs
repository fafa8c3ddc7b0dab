//! Finds out what a signer has written, from the header of its first OpenPGP packet (RFC 9580, sections 4.2 and 5.2).

const SIGNATURE_TAG: u8 = 2;

/// RSA, RSA for signatures only, and DSA.
const RSA_AND_DSA: [u8; 3] = [1, 3, 17];

#[derive(Debug, PartialEq, Eq)]
pub enum Content {
    /// A detached signature.
    RsaOrDsa,
    /// A detached signature by another kind of key.
    Elliptic,
    Armored,
    /// A signed message, a key, or a part of a signature.
    OtherPacket,
    NotOpenPgp,
}

pub fn content(bytes: &[u8]) -> Content {
    if bytes.first().is_none_or(u8::is_ascii) {
        return match memchr::memmem::find(bytes, b"-----BEGIN PGP") {
            Some(_) => Content::Armored,
            None => Content::NotOpenPgp,
        };
    }
    match signature_body(bytes).and_then(algorithm) {
        Some(algorithm) if RSA_AND_DSA.contains(&algorithm) => Content::RsaOrDsa,
        Some(_) => Content::Elliptic,
        None => Content::OtherPacket,
    }
}

fn signature_body(bytes: &[u8]) -> Option<&[u8]> {
    let (&first, rest) = bytes.split_first()?;
    let is_legacy = first & 0x40 == 0;
    let (tag, (length, body)) = if is_legacy {
        ((first >> 2) & 0x0f, legacy_length(first, rest)?)
    } else {
        (first & 0x3f, length(rest)?)
    };
    if tag != SIGNATURE_TAG {
        return None;
    }
    body.get(..length)
}

/// The length of the body, and the bytes after the header.
fn legacy_length(first: u8, rest: &[u8]) -> Option<(usize, &[u8])> {
    match first & 3 {
        3 => Some((rest.len(), rest)),
        kind => big_endian(rest, 1 << kind),
    }
}

fn length(bytes: &[u8]) -> Option<(usize, &[u8])> {
    match *bytes.first()? {
        0..192 => big_endian(bytes, 1),
        192..224 => big_endian(bytes, 2).map(|(number, rest)| (number - (192 << 8) + 192, rest)),
        255 => big_endian(&bytes[1..], 4),
        _ => None,
    }
}

fn big_endian(bytes: &[u8], count: usize) -> Option<(usize, &[u8])> {
    let (digits, rest) = bytes.split_at_checked(count)?;
    let number = digits
        .iter()
        .fold(0, |number, &digit| number * 256 + usize::from(digit));
    Some((number, rest))
}

fn algorithm(body: &[u8]) -> Option<u8> {
    match body.first()? {
        3 => body.get(15).copied(),
        4..=6 => body.get(2).copied(),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::{Content, content};
    use proptest::prelude::*;

    #[test]
    fn text_and_other_packets_are_no_signatures() {
        assert_eq!(
            content(b"\n-----BEGIN PGP SIGNATURE-----"),
            Content::Armored
        );
        assert_eq!(content(b"signature"), Content::NotOpenPgp);
        assert_eq!(content(&[0xa3, 1, 4, 0, 1]), Content::OtherPacket);
    }

    proptest! {
        #[test]
        fn a_signature_is_recognised_whole_in_each_encoding(length in 200..8000_usize, is_rsa: bool, cut in any::<prop::sample::Index>()) {
            let (algorithm, expected) = if is_rsa { (1, Content::RsaOrDsa) } else { (22, Content::Elliptic) };
            let mut body = vec![4, 0, algorithm];
            body.resize(length, 0);
            let [high, low] = u16::try_from(length).expect("short").to_be_bytes();
            let [upper, lower] = u16::try_from(length - 192).expect("short").to_be_bytes();
            for header in [vec![0x89, high, low], vec![0xc2, upper + 192, lower], vec![0xc2, 255, 0, 0, high, low]] {
                let whole = [header, body.clone()].concat();
                prop_assert_eq!(&content(&whole), &expected);
                prop_assert_eq!(content(&whole[..=cut.index(whole.len() - 1)]), Content::OtherPacket);
            }
        }
    }
}
