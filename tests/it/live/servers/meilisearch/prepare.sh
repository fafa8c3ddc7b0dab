# shellcheck shell=bash
copy_document specs/meilisearch/open-api.json
export RESOURCES="index key index_settings synonyms typo_tolerance"
export MEILISEARCH_TOKEN=$TOKEN
