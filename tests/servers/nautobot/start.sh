#!/usr/bin/env bash
# Nautobot 3.2 (PyPI) with PostgreSQL on PORT+1 and Redis on PORT+2, without a worker. "Authorization: Token ..."; OpenAPI 3.0 at /api/swagger.json.
# shellcheck source=tests/servers/lib.sh
. "$(dirname "$0")/../lib.sh"

# shellcheck disable=SC2317,SC2329 # `install_once` calls it.
packages() { python_packages; debian_packages redis-server redis-tools; }
install_once packages
start_postgres nautobot
spawn storage-redis env LD_LIBRARY_PATH="$ROOT/usr/lib/$(uname -m)-linux-gnu" "$ROOT/usr/bin/redis-server" --bind 127.0.0.1 --port $((PORT + 2)) --save ''

TOKEN=0123456789abcdef0123456789abcdef01234567
export NAUTOBOT_ROOT=$DATA NAUTOBOT_CONFIG=$DATA/nautobot_config.py
cat >"$NAUTOBOT_CONFIG" <<SETTINGS
from nautobot.core.settings import *
ALLOWED_HOSTS = ['127.0.0.1']
SECRET_KEY = 'not-a-secret' * 5
DATABASES = {'default': {'ENGINE': 'django.db.backends.postgresql', 'NAME': 'nautobot', 'USER': 'postgres', 'HOST': '127.0.0.1', 'PORT': $((PORT + 1)), 'CONN_MAX_AGE': 300}}
CACHES = {'default': {'BACKEND': 'django_redis.cache.RedisCache', 'LOCATION': 'redis://127.0.0.1:$((PORT + 2))/1', 'TIMEOUT': 300}}
CELERY_BROKER_URL = 'redis://127.0.0.1:$((PORT + 2))/0'
INSTALLATION_METRICS_ENABLED = False
# These only save time.
import gc, socketserver
gc.set_threshold(50000)
socketserver.StreamRequestHandler.disable_nagle_algorithm = True
DATABASES['default']['OPTIONS'] = {'options': '-c jit=off -c join_collapse_limit=1'}
REST_FRAMEWORK['DEFAULT_FILTER_BACKENDS'] = ('lazy_filters.Backend', *REST_FRAMEWORK['DEFAULT_FILTER_BACKENDS'][1:])
SETTINGS
# Building the filters takes a third of each request, even of one without a query.
export PYTHONPATH=$DATA
cat >"$DATA/lazy_filters.py" <<MODULE
from nautobot.core.api.filter_backends import NautobotFilterBackend
class Backend(NautobotFilterBackend):
    def filter_queryset(self, request, queryset, view):
        return super().filter_queryset(request, queryset, view) if request.query_params else queryset
MODULE

# The migrations take minutes, so their result is cached.
if [[ -f $ROOT/migrated.dump ]]; then
  pg_restore -d "$POSTGRES_URL" "$ROOT/migrated.dump"
else
  "$ROOT/bin/nautobot-server" migrate --noinput >&2
  pg_dump -Fc -f "$ROOT/migrated.$$" "$POSTGRES_URL"
  mv "$ROOT/migrated.$$" "$ROOT/migrated.dump"
fi
# One custom field of every type lets the live test prove `custom_fields`. `bulk_create` queues no job.
"$ROOT/bin/nautobot-server" shell --command "from nautobot.users.models import Token, User
from django.contrib.contenttypes.models import ContentType
from nautobot.extras.models import CustomField
from nautobot.extras.utils import FeatureQuery
field, link = CustomField.objects.get_or_create(key='note', label='Note')[0], CustomField.content_types.through
for kind in ContentType.objects.filter(FeatureQuery('custom_fields').get_query()):
    link.objects.bulk_create([link(customfield=field, contenttype=kind)], ignore_conflicts=True)
Token.objects.get_or_create(user=User.objects.get_or_create(username='admin', is_superuser=True, is_staff=True)[0], key='$TOKEN')" >&2
spawn server "$ROOT/bin/nautobot-server" runserver "127.0.0.1:$PORT" --noreload --insecure
wait_http "$URL/api/extras/statuses/" -H "Authorization: Token $TOKEN"
ready "OPENAPI_URL=$URL/api/swagger.json" "TOKEN=$TOKEN"
