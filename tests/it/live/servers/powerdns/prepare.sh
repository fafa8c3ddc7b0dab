# shellcheck shell=bash
fetch_document
export RESOURCES="zone record_set metadata cryptokey tsig_key autoprimary"
export POWERDNS_API_KEY=changeme POWERDNS_SERVER_ID=localhost
