openapi: 3.0.3
info: {title: Acme, version: "1"}
paths:
  /CreateWidget:
    post:
      operationId: CreateWidget
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/WidgetInput"}}}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
  /GetWidget:
    get:
      operationId: GetWidget
      parameters: [{name: id, in: query, schema: {type: string}}, {name: search, in: query, schema: {type: string}}]
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
  /UpdateWidget:
    post:
      operationId: UpdateWidget
      parameters: [{name: id, in: query, required: true, schema: {type: string}}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/WidgetInput"}}}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Widget"}}}}
  /DeleteWidget:
    post:
      operationId: DeleteWidget
      parameters: [{name: id, in: query, required: true, schema: {type: string}}]
      responses:
        "200": {description: OK}
components:
  schemas:
    WidgetInput: {type: object, properties: {name: {type: string}, note: {type: string}}}
    Widget: {type: object, required: [id, name], properties: {id: {type: string}, name: {type: string}, note: {type: string}}}
