"""On a full disk, `gen init` leaves nothing that blocks its next run, and `gen install --out` keeps the file's resources."""
from harness import GEN, Case


def on_full_disk(case, blocks, *arguments):
    return case.run("bash", "-c", f"trap '' XFSZ; ulimit -f {blocks}; exec \"$@\"", "-", GEN, *arguments)


with Case(__file__) as case:
    (case.dir / "mapping.yaml").unlink()
    assert on_full_disk(case, 0, "init", "--spec", "openapi.yaml").returncode == 1
    assert case.run(GEN, "init", "--spec", "openapi.yaml").returncode == 0
    assert case.run(GEN, "install", "--mirror", "plugins").returncode == 0
    resources = "".join(f'resource "acme_rack" "r{n}" {{\n  name = "r{n}"\n}}\n' for n in range(300))
    (case.dir / "main.tf").write_text(resources)
    assert on_full_disk(case, 4, "install", "--mirror", "plugins", "--out", "main.tf").returncode == 1
    assert (case.dir / "main.tf").read_text() == resources

    case.run("git", "init")
    case.run("git", "add", "-A")
    staged = case.run("git", "ls-files").stdout
    assert "mapping.yaml" in staged and "terraform-provider-" not in staged and "schema" not in staged, staged
