resources:
  pond:
    at: /ponds
    attributes:
      tags.name: {ignore: false}
      project.project_id: {ignore: false}
