defaults: {server_defaults: all_optional, gone: [404, {status: 400, body: {code: NO_BED}}]}
