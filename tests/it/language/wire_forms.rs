//! Users see the natural type, however requests and responses spell a value.

use super::*;

#[tokio::test]
async fn each_direction_has_its_own_spelling() {
    let (flag, text, number) = (
        json!({"type": "boolean"}),
        json!({"type": "string"}),
        json!({"type": "integer"}),
    );
    let modes = |values: [&str; 2]| json!({"type": "string", "enum": values});
    // The schema, the entry, and two values: as configured, as sent and as returned.
    let cases = [
        (
            flag.clone(),
            "",
            json!([[true, true, 1], [false, false, "0"]]),
        ),
        (
            flag,
            "from: {as: {'true': 'on', 'false': 'off'}}, to: {as: number}",
            json!([[true, 1, "on"], [false, 0, "off"]]),
        ),
        (
            number.clone(),
            "type: bool",
            json!([[true, 1, 1], [false, 0, 0]]),
        ),
        (
            text,
            "type: bool, from: {as: {'true': Y, 'false': N}}, to: {as: {'true': 'yes', 'false': 'no'}}",
            json!([[true, "yes", "Y"], [false, "no", "N"]]),
        ),
        (
            number,
            "to: {as: string}, from: {as: {'0': null}}",
            json!([[7, "7", "7"], [0, "0", null]]),
        ),
        (
            modes(["READ", "WRITE"]),
            "to: {as: uppercase}, from: {as: uppercase}",
            json!([["read", "READ", "READ"], ["write", "WRITE", "WRITE"]]),
        ),
        (
            modes(["READ", "WRITE"]),
            "default: READ",
            json!([["WRITE", "WRITE", "WRITE"], ["READ", "READ", null]]),
        ),
    ];
    for (schema, entry, values) in cases {
        let mut document = named_document("Widget=it", "Widget=it");
        document["components"]["schemas"]["Widget"]["properties"]["it"] = schema;
        let rows = values.as_array().unwrap().clone();
        let show = move |object: &Json| {
            let row = rows.iter().find(|row| row[1] == object["it"]);
            let returned = row.map_or(&Json::Null, |row| &row[2]);
            or_404(
                object,
                if returned.is_null() {
                    json!({})
                } else {
                    json!({"it": returned})
                },
            )
        };
        let mapping = mapping(4, &format!("attributes: {{it: {{{entry}}}}}"));
        let api = serving(&document, &mapping, by_name(show)).await;
        let configs = [0, 1].map(|row| json!({"name": "a", "it": values[row][0]}));
        lifecycle(api, configs, ("it", values[0][1].clone()), "a").await;
    }
}

#[test]
fn a_rule_gives_a_form_to_each_attribute_that_it_fits() {
    let mapping = "version: 4\nrules: [{match: '*:**', where: {type: boolean}, to: {as: number}}]";
    let model = lowered(&named_document("size,lit?", "size,lit?"), mapping)
        .0
        .unwrap();
    let attributes = &model.resources["acme_widget"].attributes;
    assert_eq!(
        [
            attributes["lit"].encodings(),
            attributes["size"].encodings()
        ],
        [
            [None, Some(generator::model::WireForm::Number)],
            [None, None]
        ]
    );
}
