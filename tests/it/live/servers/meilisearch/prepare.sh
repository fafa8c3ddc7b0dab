# shellcheck shell=bash
cp "$SHARED/specs/meilisearch/open-api.json" document
export RESOURCES="index key index_settings synonyms typo_tolerance"
export MEILISEARCH_TOKEN=$TOKEN
