//! Properties of the mock's body formats.

use openapi_mock::{codec, patch};
use proptest::{collection::vec, prelude::*};
use serde_json::json;

proptest! {
    #[test]
    fn forms_round_trip(fields in vec((".{0,8}", ".{0,8}"), 0..4)) {
        let pair = |(name, value): &(String, String)| [codec::encode(name), codec::encode(value)].join("=");
        let form = fields.iter().map(pair).collect::<Vec<_>>().join("&");
        prop_assert_eq!(codec::pairs(&form), fields);
    }

    #[test]
    fn multipart_round_trips(fields in vec(("[a-z]{1,4}", "[-a\r\né]{0,12}"), 0..4)) {
        let mut body = String::new();
        for (name, value) in &fields {
            body += &format!("--B\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n");
        }
        prop_assert_eq!(codec::multipart(body.as_bytes(), "B"), None);
        prop_assert_eq!(codec::multipart((body + "--B--").as_bytes(), "B"), Some(fields));
    }

    #[test]
    fn any_brackets_give_an_object(form in r"[a0\[\]=&%]{0,60}") {
        prop_assert!(codec::nest(&codec::pairs(&form)).is_object());
    }

    #[test]
    fn a_merge_patch_removes_what_a_json_patch_added(name in "[a~/01]{0,6}", value: i64) {
        let path = format!("/{}", name.replace('~', "~0").replace('/', "~1"));
        let operations = ["add", "test"].map(|op| json!({"op": op, "path": path, "value": value}));
        let mut object = patch::apply(json!({"kept": 1}), &operations).expect("it applies");
        patch::merge(&mut object, &json!({name: null}));
        prop_assert_eq!(object, json!({"kept": 1}));
    }
}
