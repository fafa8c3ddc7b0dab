//! What practitioners are told.

use super::workspace::Workspace;

fn shelf(more: &str) -> String {
    format!("resource \"library_shelf\" \"it\" {{\n  room   = \"hall\"\n  number = 7\n{more}\n}}")
}

#[test]
#[ignore = "needs Terraform"]
fn a_mistake_is_explained_with_its_attribute() {
    let workspace = Workspace::new("mistakes");
    for (more, message) in [
        (
            "motor = \"{\"",
            "such as the result of jsonencode. Attribute: motor",
        ),
        ("boards = [{ wood = \"pine\" }]", "boards[0].wood"),
        (
            "boards = [{ wood = \"oak\", height = 0.5 }]",
            "an integer from 0 to 65535",
        ),
        ("subjects = []", "subjects"),
        ("pin = \"1234\"", "pin_version"),
        (
            "width = 10\nboards = [{ wood = \"oak\" }]",
            "Too narrow for boards",
        ),
        (
            "timeouts = { create = \"soon\" }",
            "a duration, such as 1h30m or 45s",
        ),
        (
            "timeouts = { create = \"0s\" }",
            "A timeout must be greater than zero",
        ),
        ("id = \"mine\"", "id"),
    ] {
        workspace.configure(&shelf(more));
        let (code, text) = workspace.run(&["validate"]);
        assert_eq!(code, 1, "{more}: {text}");
        assert!(text.contains(message), "{more}: no {message:?} in: {text}");
    }
}

#[test]
#[ignore = "needs Terraform"]
fn a_create_that_takes_too_long_leaves_a_tainted_shelf() {
    let workspace = Workspace::new("slow");
    workspace.configure(&shelf("timeouts = { create = \"1ms\" }"));
    workspace.fails(
        &["apply", "-auto-approve"],
        "If it needs more time, set timeouts.create to more than 1ms.",
    );
    workspace.shows("library_shelf.it", &["(tainted)", "id = \"1\""]);
    workspace.configure(&shelf(""));
    workspace.apply("1 added, 0 changed, 1 destroyed");
    workspace.plan_is_empty();
}
