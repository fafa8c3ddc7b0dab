#!/usr/bin/env bash
# LemonLDAP::NG 2.16.1 (Debian 12), only the Manager API, under plackup, with its configuration in files. It has no authentication of its own.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

install_once debian_packages liblemonldap-ng-manager-perl=2.16.1+ds-deb12u11 libplack-perl
mkdir -p "$DATA"/{conf,sessions/lock}
sed "s|/var/lib/lemonldap-ng/p\?sessions|$DATA/sessions|g; s|/var/\(cache\|lib\)/lemonldap-ng|$DATA|g" "$ROOT/var/lib/lemonldap-ng/conf/lmConf-1.json" |
  python3 -c 'import json,sys; c=json.load(sys.stdin); c["reloadUrls"]={}; json.dump(c,sys.stdout)' > "$DATA/conf/lmConf-1.json"  # it would call these after each write
printf '%s\n' '[all]' 'logLevel = warn' 'logger = Lemonldap::NG::Common::Logger::Std' '[configuration]' 'type = File' "dirName = $DATA/conf" '[manager]' 'protection = none' 'enabledModules = api' \
  'staticPrefix = /static' "templateDir = $ROOT/usr/share/lemonldap-ng/manager/htdocs/templates" 'languages = en' > "$DATA/llng.ini"
zcat "$ROOT/usr/share/doc/liblemonldap-ng-manager-perl/manager-api/openapi-spec.yaml.gz" >"$DATA/openapi.yaml"
libraries=$ROOT/usr/lib/$HOSTTYPE-linux-gnu
modules=("$libraries"/perl5/5.*)
export LLNG_DEFAULTCONFFILE=$DATA/llng.ini PERL5LIB=$ROOT/usr/share/perl5:${modules[0]} LD_LIBRARY_PATH=$libraries
spawn server perl "$ROOT/usr/bin/plackup" -E deployment --host 127.0.0.1 --port "$PORT" "$ROOT/usr/share/lemonldap-ng/manager/api/api.psgi"
wait_http "$URL/api/v1/menu/cat/findByConfKey?pattern=*"
ready "DOCUMENT=$DATA/openapi.yaml"
