version: 7
ignore: ["/**"]
