# shellcheck shell=bash
fetch_document
export RESOURCES="organization repository team user repository_hook repository_branch_protection"
export GITEA_TOKEN=$TOKEN
