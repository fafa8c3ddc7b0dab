"""A `PATCH` that is refused for want of the current password is not repeated with the first one, which its owner has changed."""
from harness import Case

user, refusals = {}, []
HCL = 'resource "acme_user" "u" {\nname = "ann"\ntitle = "%s"\npassword = "change-me-1"\nlifecycle { ignore_changes = [password] }\n}'


def api(request):
    if request.method == "PATCH" and refusals:
        return refusals.pop()
    user.update(request.json or {}, id="1")
    return (201 if request.method == "POST" else 200), {name: user[name] for name in user if name != "password"}


with Case(__file__) as case:
    case.serve(api)
    case.apply(HCL % "Cook")
    user["password"] = "chosen-by-ann"
    refusals.append((422, {"message": "Current password is required"}))
    case.configure(HCL % "Chef")
    result = case.terraform("apply", "-auto-approve")
    assert user["password"] == "chosen-by-ann", f"the first password is valid again, and the apply exited with {result.returncode}"
