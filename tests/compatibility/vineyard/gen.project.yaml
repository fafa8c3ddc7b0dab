# The inputs of each `gen` command without `--spec`. Commit this file; `gen explain projects` describes it.
specs:
- openapi.yaml
mapping: mapping.yaml
use_lock: true
lock: crate
