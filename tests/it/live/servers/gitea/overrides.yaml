resources:
  gitea_team: {create: {units: [repo.code, repo.issues, repo.wiki], permission: read}}
  gitea_repository_hook: {create: {type: gitea, config: {url: "{sink}", content_type: json}, events: [push, create, delete]}}
