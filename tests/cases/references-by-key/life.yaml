garden_bed:
  - config: {name: north, tags: [edge], project_id: p, well_id: w}
    sent: {name: north, tags: [{name: edge}], project: {projectId: p}, well: {id: w}}
