# shellcheck shell=bash
copy_document servers/lxd/openapi.yaml
export RESOURCES="project profile certificate n1_0 network network_acl network_zone network_zone_record storage_pool
  storage_pool_volume_by_volume volume_snapshot volume_backup instance instance_metadata instance_snapshot instance_backup image image_alias"

# An instance needs a root disk, and an image a root file system.
send POST /1.0/storage-pools '{"name": "originals", "driver": "dir"}'
send PATCH /1.0/profiles/default '{"devices": {"root": {"type": "disk", "path": "/", "pool": "originals"}}}'
operation=$(send POST /1.0/instances '{"name": "original", "source": {"type": "none"}}' | grep -o '/1.0/operations/[^"]*')
send GET "$operation/wait"
mkdir -p "$DATA/lxd/containers/original/rootfs/etc"

certificate=$(openssl req -x509 -newkey rsa:2048 -nodes -keyout /dev/null -subj /CN=guest 2>/dev/null | grep -v -- ----- | tr -d '\n')
sed -i "s|CERTIFICATE|$certificate|" overrides.yaml
