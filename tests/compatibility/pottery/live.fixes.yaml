# The lines that `gen test --live --fix` has written. It does not write one twice: to allow that, delete it here.
- "resources: {glaze: {attributes: {name: {replace: true}}}}"
