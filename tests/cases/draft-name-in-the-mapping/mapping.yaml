resources:
  robot_task_task:
    attributes:
      name: {sensitive: true}
