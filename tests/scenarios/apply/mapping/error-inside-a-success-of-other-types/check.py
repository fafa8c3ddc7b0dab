"""A request's `error` fails a data source, an action, and the opening and closing of an ephemeral resource."""
from harness import Case, Request

failing = ""


def api(request: Request) -> tuple[int, object]:
    return 200, {"id": "1", "outcome": "refused" if request.path == failing else "fine", "why": "the valve is shut"}


with Case(__file__) as case:
    case.serve(api)
    for path, block, *flags in [
        ("/forecast", 'data "acme_forecast" "x" {}'),
        ("/flush", 'action "acme_flush" "x" {}', "-invoke=action.acme_flush.x"),
        ("/passes", 'ephemeral "acme_pass" "x" {}'),
        ("/passes/1", 'ephemeral "acme_pass" "x" {}'),
    ]:
        case.configure(block)
        failing = ""
        result = case.terraform("apply", "-auto-approve", *flags)
        assert result.returncode == 0, result.stderr
        failing = path
        result = case.terraform("apply", "-auto-approve", *flags)
        assert result.returncode == 1 and "the valve is shut" in " ".join(result.stderr.split()), (path, result.stderr)
