//! Splits a Terraform state into chunks, and joins them again, for the streaming RPCs of state stores.

use std::ops::Range;

/// The chunk size if Terraform does not request one: 8 MiB.
pub(crate) const DEFAULT_SIZE: usize = 8 << 20;

/// The largest chunk size, well below the gRPC message limit.
pub(crate) const MAX_SIZE: usize = 128 << 20;

/// The chunk size that Terraform requests, capped at the maximum.
pub(crate) fn negotiate_size(client: i64) -> usize {
    match usize::try_from(client) {
        Ok(size @ 1..) => size.min(MAX_SIZE),
        _ => DEFAULT_SIZE,
    }
}

/// The byte range of each chunk of a state of `length` bytes. An empty state has none.
pub(crate) fn parts(length: usize, size: usize) -> impl Iterator<Item = Range<usize>> {
    let size = size.max(1);
    (0..length)
        .step_by(size)
        .map(move |start| start..start.saturating_add(size).min(length))
}

/// Collects the chunks of one state.
#[derive(Debug, Default)]
pub(crate) struct Assembler {
    bytes: Vec<u8>,
    total: Option<usize>,
}

impl Assembler {
    /// Appends the next chunk.
    ///
    /// # Errors
    /// The chunk's offset or declared total length does not match the earlier chunks.
    pub(crate) fn take(&mut self, chunk: &[u8], start: i64, total: i64) -> Result<(), String> {
        let total = usize::try_from(total)
            .map_err(|_| format!("the declared length of {total} bytes is invalid"))?;
        let before = *self.total.get_or_insert(total);
        if before != total {
            return Err(format!(
                "the declared length changed from {before} to {total} bytes"
            ));
        }
        let received = self.bytes.len();
        if usize::try_from(start) != Ok(received) {
            return Err(format!(
                "the provider received {received} bytes, but the next chunk begins at {start}"
            ));
        }
        if chunk.len() > total - received {
            return Err(format!(
                "the provider received more than the declared {total} bytes"
            ));
        }
        self.bytes.extend_from_slice(chunk);
        Ok(())
    }

    /// Returns the whole state.
    ///
    /// # Errors
    /// Fewer bytes arrived than were declared.
    pub(crate) fn whole(self) -> Result<Vec<u8>, String> {
        let (received, total) = (self.bytes.len(), self.total.unwrap_or_default());
        if received == total {
            return Ok(self.bytes);
        }
        Err(format!(
            "the provider received only {received} of {total} bytes"
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::{Assembler, DEFAULT_SIZE, MAX_SIZE, negotiate_size, parts};
    use proptest::prelude::*;

    #[test]
    fn the_size_is_what_both_can_do() {
        assert_eq!(negotiate_size(0), DEFAULT_SIZE);
        assert_eq!(negotiate_size(-1), DEFAULT_SIZE);
        assert_eq!(negotiate_size(10), 10);
        assert_eq!(negotiate_size(i64::MAX), MAX_SIZE);
    }

    #[test]
    fn what_does_not_follow_is_refused() {
        let mut state = Assembler::default();
        assert!(state.take(b"abc", 0, 5).is_ok());
        assert!(state.take(b"c", 2, 5).unwrap_err().contains("begins at 2"));
        assert!(
            state
                .take(b"c", 3, 6)
                .unwrap_err()
                .contains("declared length changed")
        );
        assert!(state.take(b"def", 3, 5).unwrap_err().contains("more than"));
        assert!(state.take(b"d", -1, 5).is_err());
        assert!(Assembler::default().take(b"", 0, -1).is_err());
        assert!(state.whole().unwrap_err().contains("3 of 5"));
        assert_eq!(Assembler::default().whole(), Ok(Vec::new()));
    }

    proptest! {
        #[test]
        fn what_was_cut_is_put_together(bytes in proptest::collection::vec(any::<u8>(), 0..200), size in 0usize..50) {
            let mut state = Assembler::default();
            let total = i64::try_from(bytes.len()).unwrap();
            for part in parts(bytes.len(), size) {
                let start = i64::try_from(part.start).unwrap();
                prop_assert!(part.len() <= size.max(1));
                state.take(&bytes[part], start, total).unwrap();
            }
            prop_assert_eq!(state.whole().unwrap(), bytes);
        }
    }
}
