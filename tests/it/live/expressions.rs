//! The live test of a resource with jq expressions.

use super::sound;
use super::updates::vans;

#[test]
fn a_converted_attribute_passes_and_the_server_gets_its_own_format() {
    let shop = vans("tags: {type: array, items: {type: object}}", &[], |call| {
        call.usual()
    });
    let mapping = "version: 5
resources:
  van:
    attributes:
      tags:
        type: map(string)
        to: {jq: 'to_entries | map({name: .key, value})'}
        from: {jq: from_entries}
";
    shop.project.write("mapping.yaml", mapping);
    let report = shop.project.json("van --attributes", 0);
    assert_eq!(sound(&report), 1, "{report}");
    shop.assert_untouched();
}
