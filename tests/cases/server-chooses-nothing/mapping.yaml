defaults: {server_defaults: never, gone: [404, {status: 400, body: {code: NO_BED}}]}
