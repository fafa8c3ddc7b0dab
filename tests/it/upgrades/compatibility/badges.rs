//! The live logs in `tests/compatibility/badges`, whose searches took the last word of a create's path for a verb.

use super::{copy, frozen, gen_in};
use std::fs;

#[test]
fn a_replay_reads_the_log_and_applies_todays_rules() {
    for (word, code, printed) in [
        ("awards", 0, "0 mapping fixes were replayed from the log"),
        ("mint", 0, "POST /badges/mint has created an object"),
        (
            "stamps",
            1,
            "POST /badges/stamps: this version searches other",
        ),
    ] {
        let folder = tempfile::tempdir().expect("a folder");
        copy(&frozen("badges").join(word), folder.path());
        let arguments = "test --spec openapi.json --fix --replay log.json";
        let output = gen_in(folder.path(), arguments).output().expect("gen runs");
        let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
        assert!(text.contains(printed), "{word}: {text}");
        assert_eq!(output.status.code(), Some(code), "{word}: {text}");
        let [written, stored] = ["mapping.yaml", "written.yaml"]
            .map(|file| fs::read_to_string(folder.path().join(file)).ok());
        assert_eq!(written, stored, "{word}");
    }
}
