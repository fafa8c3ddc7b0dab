//! The matrix has no wrong cell, and is the committed one.

use std::path::Path;

mod exhaustive {
    use super::*;

    #[test]
    #[ignore = "slow: every fault in every operation"]
    fn no_fault_makes_the_state_lie() {
        let matrix = faults::run().unwrap();
        assert!(matrix.wrong.is_empty(), "{}", matrix.wrong.join("\n"));
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("matrix.md");
        if std::env::var_os("UPDATE").is_some() {
            std::fs::write(&path, &matrix.text).unwrap();
        }
        let committed = std::fs::read_to_string(&path).unwrap_or_default();
        assert!(
            committed == matrix.text,
            "matrix.md is not what came out; run `UPDATE=1 cargo test -p faults -- --ignored`:\n{}",
            matrix.text
        );
    }
}
