version: 7
resources:
  alarm_plan_target:
    create: {call: PUT /alarm_plan_targets.json, query: {target_ids: "{target_id}"}}
    read: {list: GET /alarm_targets.json, where: {id: target_id, links.plan_ids.*: plan_id}}
    delete: DELETE /alarm_plan_targets.json
