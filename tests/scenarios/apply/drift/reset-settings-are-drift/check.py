"""Settings that were reset elsewhere are drift if the read has their properties as null. `{}` stays an error."""
from harness import Case

settings = {"bucket": None}


def answer(request):
    if request.method == "PUT":
        settings.update(request.json)
    return 200, settings


with Case(__file__) as case:
    case.serve(answer)
    config = 'resource "acme_storage" "s" { bucket = "results" }'
    case.apply(config)
    settings["bucket"] = None
    case.apply(config)
    assert settings == {"bucket": "results"}, settings
    settings.clear()
    result = case.terraform("plan")
    assert "none of the object's values" in " ".join(result.stderr.split()), result.stdout + result.stderr
