//! Finds out whether an executable was cut off, from the offsets in its ELF, Mach-O or PE headers.
//!
//! All six platforms have 64 bits and are little-endian. A file in another format, such as a script, counts as whole.

const ELF: &[u8] = b"\x7fELF\x02\x01";
const MACH_O: &[u8] = b"\xcf\xfa\xed\xfe";
const PE: &[u8] = b"MZ";

/// The Mach-O command `LC_SEGMENT_64`.
const SEGMENT: u64 = 0x19;

pub fn is_truncated(bytes: &[u8]) -> bool {
    let file = File(bytes);
    let end = if bytes.starts_with(ELF) {
        file.elf_end()
    } else if bytes.starts_with(MACH_O) {
        file.mach_o_end()
    } else if bytes.starts_with(PE) {
        file.pe_end()
    } else {
        return bytes.is_empty();
    };
    end.is_none_or(|end| end > bytes.len() as u64)
}

/// Its methods return `None` for a header that reaches beyond the file.
struct File<'a>(&'a [u8]);

impl File<'_> {
    fn elf_end(&self) -> Option<u64> {
        let (section_table, section_size) = (self.number(0x28, 8)?, self.number(0x3a, 2)?);
        let mut end = section_table.checked_add(section_size * self.number(0x3c, 2)?)?;
        let (segment_table, segment_size) = (self.number(0x20, 8)?, self.number(0x36, 2)?);
        for index in 0..self.number(0x38, 2)? {
            let segment = segment_table.checked_add(index * segment_size)?;
            let header = self.rest(segment)?;
            end = end.max(header.number(8, 8)?.checked_add(header.number(32, 8)?)?);
        }
        Some(end)
    }

    fn mach_o_end(&self) -> Option<u64> {
        let mut end = 0_u64;
        let mut command = self.rest(32)?;
        for _ in 0..self.number(16, 4)? {
            if command.number(0, 4)? == SEGMENT {
                end = end.max(command.number(40, 8)?.checked_add(command.number(48, 8)?)?);
            }
            // No command is shorter than its kind and its size.
            command = command.rest(command.number(4, 4)?.max(8))?;
        }
        Some(end)
    }

    fn pe_end(&self) -> Option<u64> {
        let header = self.rest(self.number(0x3c, 4)?)?;
        let section_table = 24 + header.number(20, 2)?;
        let mut end = 0_u64;
        for index in 0..header.number(6, 2)? {
            let section = header.rest(section_table + index * 40)?;
            end = end.max(section.number(20, 4)? + section.number(16, 4)?);
        }
        Some(end)
    }

    fn rest(&self, offset: u64) -> Option<Self> {
        self.0.get(usize::try_from(offset).ok()?..).map(File)
    }

    fn number(&self, offset: usize, length: usize) -> Option<u64> {
        let mut bytes = [0; 8];
        bytes[..length].copy_from_slice(self.0.get(offset..offset + length)?);
        Some(u64::from_le_bytes(bytes))
    }
}

#[cfg(test)]
mod tests {
    use super::{ELF, MACH_O, PE, is_truncated};
    use proptest::prelude::*;

    const LENGTH: usize = 600;

    /// A file whose one segment or section has the bytes from 200 on.
    fn file(magic: &[u8], fields: &[(usize, u16)]) -> Vec<u8> {
        let mut bytes = vec![0; LENGTH];
        bytes[..magic.len()].copy_from_slice(magic);
        for (offset, value) in fields {
            bytes[*offset..offset + 2].copy_from_slice(&value.to_le_bytes());
        }
        bytes
    }

    #[test]
    fn every_cut_of_each_format_is_found() {
        for whole in [
            file(
                ELF,
                &[(0x20, 64), (0x36, 56), (0x38, 1), (72, 200), (96, 400)],
            ),
            file(ELF, &[(0x28, 472), (0x3a, 64), (0x3c, 2)]),
            file(
                MACH_O,
                &[(16, 1), (32, 0x19), (36, 72), (72, 200), (80, 400)],
            ),
            file(PE, &[(0x3c, 64), (70, 1), (84, 8), (112, 400), (116, 200)]),
        ] {
            assert!(!is_truncated(&whole));
            for length in ELF.len()..LENGTH {
                assert!(is_truncated(&whole[..length]), "{length}");
            }
        }
        assert!(is_truncated(b""));
        assert!(!is_truncated(b"#!/bin/sh"));
    }

    #[test]
    fn a_real_executable_is_whole() {
        let path = std::env::current_exe().expect("this test");
        let bytes = std::fs::read(path).expect("readable");
        assert!(!is_truncated(&bytes));
        assert!(is_truncated(&bytes[..bytes.len() - 1]));
    }

    proptest! {
        #[test]
        fn a_cut_file_stays_truncated(magic in prop::sample::select(vec![ELF, MACH_O, PE]), rest: Vec<u8>) {
            let bytes = [magic, &rest, &[0]].concat();
            prop_assert!(!is_truncated(&bytes) || is_truncated(&bytes[..bytes.len() - 1]));
        }
    }
}
