//! Request bodies that are URL-encoded forms.

use super::path::encode;
use crate::declaration::Part;
use tfsdk::value::json::Json;

/// Encodes the members of `json`, as in `a=1&b=x%20y`.
///
/// With `brackets`, nested values get names such as `address[city]` and `tags[0]`. Without, an array of scalars repeats
/// its name, and other nested values are sent as JSON, as OpenAPI specifies. Null and empty collections become the
/// empty string, since a form cannot express them.
pub(super) fn url_encoded(json: &Json, parts: &[(&str, Part)], brackets: bool) -> String {
    let mut pairs = Vec::new();
    for (name, value) in fields(json, parts) {
        add(name, &value, brackets, &mut pairs);
    }
    let encoded = |(name, text): (String, String)| format!("{}={}", encode(&name), encode(&text));
    Vec::from_iter(pairs.into_iter().map(encoded)).join("&")
}

/// Joins each nested field into one string, where `parts` declare that.
pub(super) fn flatten(json: &mut Json, parts: &[(&str, Part)]) {
    for (name, part) in parts {
        let Some(field) = json.pointer_mut(&crate::value::pointer::of(name)) else {
            continue;
        };
        *field = Json::String(match (part, &*field) {
            (Part::Joined(separator), Json::Array(elements)) => {
                Vec::from_iter(elements.iter().map(text)).join(separator)
            }
            (Part::Joined(separator), object @ Json::Object(_)) => {
                let texts = members(object).flat_map(|(name, value)| [name.clone(), text(value)]);
                texts.collect::<Vec<_>>().join(separator)
            }
            // Only JSON can hold a whole array. Any other type is that of each element.
            (Part::Typed(media_type), Json::Array(_)) if !media_type.contains("json") => continue,
            (Part::Typed(_), value) => text(value),
            _ => continue,
        });
    }
}

/// The members of `json`, with the members of an object in its place where `parts` declare that.
pub(super) fn fields(json: &Json, parts: &[(&str, Part)]) -> Vec<(String, Json)> {
    let mut fields = Vec::new();
    for (name, value) in members(json) {
        let declared = parts.iter().find(|(declared, _)| declared == name);
        match declared.map(|(_, part)| *part) {
            Some(Part::Exploded) if members(value).next().is_some() => {
                fields.extend(members(value).map(|(name, value)| (name.clone(), value.clone())));
            }
            Some(Part::Brackets) => {
                let mut pairs = Vec::new();
                add(name.clone(), value, true, &mut pairs);
                fields.extend(
                    pairs
                        .into_iter()
                        .map(|(name, text)| (name, Json::String(text))),
                );
            }
            _ => fields.push((name.clone(), value.clone())),
        }
    }
    fields
}

fn members(json: &Json) -> impl Iterator<Item = (&String, &Json)> {
    json.as_object().into_iter().flatten()
}

fn add(name: String, value: &Json, brackets: bool, pairs: &mut Vec<(String, String)>) {
    match value {
        Json::Array(elements) if elements.is_empty() => pairs.push((name, String::new())),
        Json::Object(members) if members.is_empty() => pairs.push((name, String::new())),
        Json::Array(elements) if brackets => {
            for (index, element) in elements.iter().enumerate() {
                add(format!("{name}[{index}]"), element, brackets, pairs);
            }
        }
        Json::Object(members) if brackets => {
            for (key, member) in members {
                add(format!("{name}[{key}]"), member, brackets, pairs);
            }
        }
        Json::Array(elements) => {
            let texts = elements.iter().map(text);
            pairs.extend(texts.map(|text| (name.clone(), text)));
        }
        single => pairs.push((name, text(single))),
    }
}

/// The text of a form field: a scalar as it is, and a nested value as JSON.
pub(super) fn text(value: &Json) -> String {
    match value {
        Json::Null => String::new(),
        nested @ (Json::Array(_) | Json::Object(_)) => nested.to_string(),
        single => single.scalar_text().unwrap_or_default(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn json(text: &str) -> Json {
        Json::parse(text).unwrap()
    }

    const NESTED: &str = r#"{"name": "a b&c", "address": {"city": "Graz", "lines": ["x", null]},
        "items": [{"price": "p1"}, {"price": "p2"}], "open": true, "gone": null, "none": []}"#;

    #[test]
    fn brackets_name_what_is_nested() {
        let text = url_encoded(&json(NESTED), &[], true);
        let text = percent_encoding::percent_decode_str(&text).decode_utf8_lossy();
        assert_eq!(
            text,
            "name=a b&c&address[city]=Graz&address[lines][0]=x&address[lines][1]=\
             &items[0][price]=p1&items[1][price]=p2&open=true&gone=&none="
        );
    }

    #[test]
    fn without_brackets_arrays_repeat_and_objects_are_json() {
        let form = json(r#"{"tags": ["a", "b"], "meta": {"x": 1}, "size": 1.5}"#);
        assert_eq!(
            url_encoded(&form, &[], false),
            "tags=a&tags=b&meta=%7B%22x%22%3A1%7D&size=1.5"
        );
    }

    #[test]
    fn each_field_has_its_own_style() {
        for (part, expected) in [
            (Part::Exploded, "city=Graz&floor=2&tags=a&tags=b"),
            (
                Part::Brackets,
                "site%5Bcity%5D=Graz&site%5Bfloor%5D=2&tags=a&tags=b",
            ),
            (
                Part::Joined(","),
                "site=city%2CGraz%2Cfloor%2C2&tags=a&tags=b",
            ),
        ] {
            let mut form = json(r#"{"site": {"city": "Graz", "floor": 2}, "tags": ["a", "b"]}"#);
            let parts = [("site", part), ("tags", Part::Typed("text/plain"))];
            flatten(&mut form, &parts);
            assert_eq!(url_encoded(&form, &parts, false), expected);
        }
    }

    proptest! {
        #[test]
        fn every_text_comes_back_from_a_form(name in "\\PC+", value in "\\PC*|[\\x00-\\x7f]*") {
            let form: Json = [(name.as_str(), Json::String(value.clone()))].into_iter().collect();
            let text = url_encoded(&form, &[], true);
            let url = reqwest::Url::parse(&format!("http://h/?{text}")).unwrap();
            let pairs: Vec<(String, String)> = url.query_pairs().into_owned().collect();
            prop_assert_eq!(pairs, [(name, value)]);
        }
    }
}
