openapi: 3.1.0
info:
  title: Kiosk
  version: 2.3.0
  summary: "Stands, drinks and related objects."
  description: |
    An invented API with one of everything: it exists to show, and to test, what the generator
    produces from a document.
servers:
  - url: https://{region}.kiosk.example/v2
    variables:
      region:
        default: eu
        enum: [eu, us]
        description: The production server.
security:
  - token: []
  - legacyKey: []
  - tillKey: []
  - session: []
  - account: []
  - staff: []
  - counterKey: []
    shiftKey: []
tags:
  - name: stands
    description: Sales locations.
  - name: drinks
    description: Drinks for sale.
paths:
  /stands:
    get:
      tags: [stands]
      operationId: listStands
      parameters:
        - name: city
          in: query
          description: Only stands in this city.
          schema: {type: string}
        - name: page
          in: query
          schema: {type: integer}
        - name: per_page
          in: query
          schema: {type: integer}
      responses:
        "200":
          description: The stands.
          content:
            application/json:
              schema:
                type: array
                items: {$ref: "#/components/schemas/Stand"}
    post:
      tags: [stands]
      operationId: createStand
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewStand"}
      responses:
        "201":
          description: The created stand.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Stand"}
        default: {$ref: "#/components/responses/Problem"}
  /stands/{standCode}:
    parameters:
      - {$ref: "#/components/parameters/StandCode"}
    get:
      tags: [stands]
      operationId: readStand
      responses:
        "200":
          description: The stand.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Stand"}
        "404": {$ref: "#/components/responses/Problem"}
    put:
      tags: [stands]
      operationId: replaceStand
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewStand"}
      responses:
        "200":
          description: The updated stand.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Stand"}
    delete:
      tags: [stands]
      operationId: closeStand
      parameters:
        - name: force
          in: query
          description: Delete the stand even if it has drinks.
          schema: {type: boolean}
      responses:
        "204":
          description: Deleted.
  /stands/{standCode}/drinks:
    parameters:
      - {$ref: "#/components/parameters/StandCode"}
    get:
      tags: [drinks]
      operationId: listDrinks
      parameters:
        - name: kind
          in: query
          description: Only drinks of this kind.
          schema: {type: string}
      responses:
        "200":
          description: The drinks of a stand.
          content:
            application/json:
              schema:
                type: object
                required: [drinks]
                properties:
                  drinks:
                    type: array
                    items: {$ref: "#/components/schemas/Drink"}
                  total: {type: integer}
    post:
      tags: [drinks]
      operationId: createDrink
      parameters:
        - name: notify
          in: query
          description: Recipients to notify of the new drink.
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [drink]
              properties:
                drink: {$ref: "#/components/schemas/NewDrink"}
      responses:
        "201":
          description: The created drink.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DrinkAnswer"}
  /stands/{standCode}/drinks/{drinkId}:
    parameters:
      - {$ref: "#/components/parameters/StandCode"}
      - name: drinkId
        in: path
        required: true
        schema: {type: integer, format: int64}
    get:
      tags: [drinks]
      operationId: readDrink
      responses:
        "200":
          description: The drink.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DrinkAnswer"}
    patch:
      tags: [drinks]
      operationId: changeDrink
      requestBody:
        required: true
        content:
          application/merge-patch+json:
            schema:
              type: object
              properties:
                drink: {$ref: "#/components/schemas/DrinkChange"}
      responses:
        "200":
          description: The updated drink.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DrinkAnswer"}
    delete:
      tags: [drinks]
      operationId: removeDrink
      responses:
        "204":
          description: Deleted.
  /stands/{standCode}/drinks/{drinkId}/stir:
    post:
      tags: [drinks]
      operationId: stirDrink
      parameters:
        - {$ref: "#/components/parameters/StandCode"}
        - name: drinkId
          in: path
          required: true
          schema: {type: integer}
      responses:
        "202":
          description: Being stirred.
  /stands/{standCode}/menu:
    parameters:
      - {$ref: "#/components/parameters/StandCode"}
    get:
      tags: [stands]
      operationId: readMenu
      responses:
        "200":
          description: The menu.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Menu"}
    put:
      tags: [stands]
      operationId: replaceMenu
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Menu"}
      responses:
        "200":
          description: The updated menu.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Menu"}
  /notices/{noticeId}:
    description: "A wall notice, stored on the file server."
    servers:
      - url: https://{region}.kiosk.example/files
        variables:
          region: {default: eu, enum: [eu, us]}
    parameters:
      - name: noticeId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readNotice
      summary: Anybody may read it.
      security: []
      responses:
        "200":
          description: The notice.
          content:
            text/plain:
              schema: {type: string, description: Text of the notice.}
    put:
      operationId: pinNotice
      security:
        - tillKey: []
      requestBody:
        required: true
        content:
          text/plain:
            schema: {type: string, description: Text of the notice.}
      responses:
        "204":
          description: The notice was posted.
    delete:
      operationId: removeNotice
      responses:
        "204":
          description: Deleted.
  /sessions:
    post:
      operationId: openSession
      summary: A visitor signs in.
      security: []
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              required: [name, pin]
              properties:
                name: {type: string}
                pin: {type: string}
      responses:
        "200":
          description: Whoever has the key is signed in.
          content:
            application/json:
              schema:
                type: object
                properties:
                  session:
                    type: object
                    properties:
                      key: {type: string}
  /stamps/{stampId}:
    parameters:
      - name: stampId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readStamp
      responses:
        "200":
          description: The stamp.
          content:
            image/png:
              schema: {type: string, format: binary}
    put:
      operationId: cutStamp
      requestBody:
        required: true
        content:
          image/png:
            schema: {type: string, format: binary}
      responses:
        "204":
          description: It is cut.
    delete:
      operationId: removeStamp
      responses:
        "204":
          description: Deleted.
  /pictures:
    get:
      operationId: listPictures
      parameters:
        - name: tags
          in: query
          explode: false
          schema: {type: array, items: {type: string}}
        - name: sizes
          in: query
          style: spaceDelimited
          explode: false
          schema: {type: array, items: {type: integer}}
        - name: colours
          in: query
          style: pipeDelimited
          explode: false
          schema: {type: array, items: {type: string}}
        - name: taken
          in: query
          style: deepObject
          schema:
            type: object
            properties:
              from: {type: string}
              until: {type: string}
        - name: where
          in: query
          description: Any condition.
          content:
            application/json:
              schema: {}
        - name: folder
          in: query
          allowReserved: true
          schema: {type: string}
      responses:
        "200":
          description: The pictures.
          headers:
            Link: {description: Link to the next page., schema: {type: string}}
          content:
            application/json:
              schema:
                type: array
                items: {$ref: "#/components/schemas/Picture"}
    post:
      operationId: hangPicture
      parameters:
        - name: mode
          in: cookie
          schema: {type: string}
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: {$ref: "#/components/schemas/NewPicture"}
            encoding:
              image: {contentType: "image/png, image/jpeg"}
              frame: {contentType: application/vnd.kiosk.frame+json}
              motifs: {explode: false}
      responses:
        "201":
          description: The created picture.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Picture"}
  /pictures/{pictureId}:
    parameters:
      - name: pictureId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readPicture
      responses:
        "200":
          description: The picture.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Picture"}
    patch:
      operationId: changePicture
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                caption: {type: string}
      responses:
        "200":
          description: The updated picture.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Picture"}
    delete:
      operationId: takeDownPicture
      responses:
        "204":
          description: Deleted.
  /suppliers/{supplierId}:
    parameters:
      - name: supplierId
        in: path
        required: true
        description: Chosen by the client.
        schema: {type: string}
    get:
      operationId: readSupplier
      responses:
        "200":
          description: The supplier.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Supplier"}
    put:
      operationId: putSupplier
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Supplier"}
      responses:
        "200":
          description: The updated supplier.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Supplier"}
    delete:
      operationId: removeSupplier
      responses:
        "204":
          description: Deleted.
  /coupons:
    get:
      operationId: listCoupons
      summary: All coupons, also those that are used up.
      parameters:
        - {name: page_token, in: query, schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, maximum: 100, default: 20}}
      responses:
        "200":
          description: A page of them.
          content:
            application/json:
              schema:
                type: object
                properties:
                  coupons: {type: array, items: {$ref: "#/components/schemas/Coupon"}}
                  next_page_token: {type: string}
    post:
      operationId: issueCoupon
      deprecated: true
      parameters:
        - {name: Idempotency-Key, in: header, required: true, schema: {type: string, format: uuid}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewCoupon"}
      responses:
        "201":
          description: The coupon.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Coupon"}
  /coupons/{couponId}:
    parameters:
      - name: couponId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readCoupon
      responses:
        "200":
          description: The coupon.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Coupon"}
    patch:
      operationId: changeCoupon
      description: Requires the whole coupon.
      parameters:
        - {name: If-Match, in: header, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewCoupon"}
      responses:
        "200":
          description: The updated coupon.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Coupon"}
    delete:
      operationId: withdrawCoupon
      responses:
        "204":
          description: Deleted.
  /tickets:
    get:
      operationId: listTickets
      summary: All tickets.
      parameters:
        - {name: starting_after, in: query, schema: {type: string}}
      responses:
        "200":
          description: A page of them.
          content:
            application/json:
              schema:
                type: object
                properties:
                  data: {type: array, items: {$ref: "#/components/schemas/Ticket"}}
                  has_more: {type: boolean}
    post:
      operationId: takeTicket
      description: Draws the next number. Takes no arguments.
      responses:
        "201":
          description: The ticket.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Ticket"}
  /tickets/{ticketId}:
    parameters:
      - name: ticketId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readTicket
      responses:
        "200":
          description: The ticket.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Ticket"}
    post:
      operationId: changeTicket
      description: Updates only the given fields.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TicketChange"}
      responses:
        "200":
          description: The updated ticket.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Ticket"}
    delete:
      operationId: returnTicket
      responses:
        "204":
          description: Deleted.
  /customers:
    get:
      operationId: listCustomers
      summary: All customers.
      parameters:
        - {name: offset, in: query, schema: {type: integer}}
        - {name: limit, in: query, schema: {type: integer, default: 50}}
      responses:
        "200":
          description: A page of them.
          content:
            application/json:
              schema:
                type: object
                properties:
                  items: {type: array, items: {$ref: "#/components/schemas/Customer"}}
                  total: {type: integer}
    post:
      operationId: addCustomer
      description: This part of the till is older, and takes forms.
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {$ref: "#/components/schemas/NewCustomer"}
            encoding:
              address: {style: deepObject, explode: true}
              allergies: {style: deepObject, explode: true}
      responses:
        "201":
          description: The customer as added.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Customer"}
  /customers/{customerId}:
    parameters:
      - name: customerId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readCustomer
      responses:
        "200":
          description: The customer.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Customer"}
    post:
      operationId: changeCustomer
      requestBody:
        content:
          application/x-www-form-urlencoded:
            schema: {$ref: "#/components/schemas/NewCustomer"}
            encoding:
              address: {style: deepObject, explode: true}
              allergies: {style: deepObject, explode: true}
      responses:
        "200":
          description: The updated customer.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Customer"}
    delete:
      operationId: removeCustomer
      responses:
        "204":
          description: Deleted.
  /fridges:
    get:
      operationId: listFridges
      summary: All fridges.
      parameters:
        - {name: page, in: query, schema: {type: integer}}
      responses:
        "200":
          description: A page of them.
          content:
            application/json:
              schema:
                type: object
                properties:
                  fridges: {type: array, items: {$ref: "#/components/schemas/Fridge"}}
                  links:
                    type: object
                    properties:
                      next: {type: string, format: uri}
    post:
      operationId: installFridge
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewFridge"}
      responses:
        "201":
          description: The fridge.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Fridge"}
  /fridges/{fridgeId}:
    parameters:
      - name: fridgeId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readFridge
      responses:
        "200":
          description: The fridge.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Fridge"}
    put:
      operationId: refitFridge
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewFridge"}
      responses:
        "200":
          description: The updated fridge.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Fridge"}
    delete:
      operationId: scrapFridge
      responses:
        "204":
          description: Deleted.
  /kettles:
    post:
      operationId: makeKettle
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewKettle"}
      responses:
        "201":
          description: The kettle.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Kettle"}
  /kettles/{kettleId}:
    parameters:
      - name: kettleId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readKettle
      responses:
        "200":
          description: The kettle.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Kettle"}
    patch:
      operationId: changeKettle
      parameters:
        - name: updateMask
          in: query
          required: true
          style: form
          explode: false
          schema: {type: array, items: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewKettle"}
      responses:
        "200":
          description: The updated kettle.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Kettle"}
    delete:
      operationId: removeKettle
      responses:
        "204":
          description: Deleted.
  /taps:
    post:
      operationId: makeTap
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewTap"}
      responses:
        "201":
          description: The tap.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Tap"}
  /taps/{tapId}:
    parameters:
      - name: tapId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readTap
      responses:
        "200":
          description: The tap.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Tap"}
    patch:
      operationId: changeTap
      parameters:
        - name: update_mask
          in: query
          schema: {type: array, items: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewTap"}
      responses:
        "200":
          description: The updated tap.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Tap"}
  /safes:
    post:
      operationId: makeSafe
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewSafe"}
      responses:
        "201":
          description: The safe.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Safe"}
  /safes/{safeId}:
    parameters:
      - name: safeId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readSafe
      responses:
        "200":
          description: The safe.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Safe"}
    patch:
      operationId: changeSafe
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [safe], properties: {safe: {$ref: "#/components/schemas/NewSafe"}, updateMask: {type: string}}}
      responses:
        "200":
          description: The updated safe.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Safe"}
  /ovens:
    post:
      operationId: makeOven
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewOven"}
      responses:
        "201":
          description: The oven.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Oven"}
  /ovens/{ovenId}:
    parameters:
      - name: ovenId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readOven
      responses:
        "200":
          description: The oven.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Oven"}
    put:
      operationId: changeOven
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewOven"}
      responses:
        "200":
          description: The updated oven.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Oven"}
    delete:
      operationId: removeOven
      description: Requires confirmation of the target.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [serial], properties: {serial: {type: string}}}
      responses:
        "204":
          description: Deleted.
  /mills:
    post:
      operationId: makeMill
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewMill"}
      responses:
        "201":
          description: The mill.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Mill"}
  /mills/{millId}:
    parameters:
      - name: millId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readMill
      responses:
        "200":
          description: The mill.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Mill"}
    patch:
      operationId: changeMill
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: array, items: {$ref: "#/components/schemas/Command"}}
      responses:
        "200":
          description: The updated mill.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Mill"}
  /ovens/{ovenId}/heat:
    parameters:
      - name: ovenId
        in: path
        required: true
        schema: {type: string}
    put:
      operationId: heatOven
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [degrees], properties: {degrees: {type: integer, description: Target temperature.}}}
      responses:
        "204":
          description: Heating.
  /safes/{safeId}/rename:
    parameters:
      - name: safeId
        in: path
        required: true
        schema: {type: string}
    post:
      operationId: renameSafe
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [to], properties: {to: {type: string}}}
      responses:
        "204":
          description: Renamed.
  /mills/{millId}/start:
    parameters:
      - name: millId
        in: path
        required: true
        schema: {type: string}
    post:
      operationId: startMill
      responses:
        "204":
          description: It turns.
  /mills/{millId}/stop:
    parameters:
      - name: millId
        in: path
        required: true
        schema: {type: string}
    post:
      operationId: stopMill
      responses:
        "204":
          description: It stands.
  /mills/{millId}/drawer:
    parameters:
      - name: millId
        in: path
        required: true
        schema: {type: string}
    delete:
      operationId: emptyDrawer
      responses:
        "204":
          description: No grounds are left.
  /mills/{millId}:discard:
    parameters:
      - name: millId
        in: path
        required: true
        schema: {type: string}
    post:
      operationId: discardMill
      requestBody:
        content:
          application/json:
            schema: {type: object, properties: {force: {type: boolean}, reason: {type: string}}}
      responses:
        "204":
          description: Deleted.
  /kegs:
    post:
      operationId: fillKeg
      description: Filling takes a while.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewKeg"}
      responses:
        "202":
          description: The keg, which is filled from now on.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Keg"}
  /kegs/{kegId}:
    parameters:
      - name: kegId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readKeg
      responses:
        "200":
          description: The keg.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Keg"}
    patch:
      operationId: refillKeg
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewKeg"}
      responses:
        "202":
          description: The keg, which is refilled from now on.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Keg"}
    delete:
      operationId: emptyKeg
      responses:
        "202":
          description: It is emptied from now on, and then it is gone.
  /drinks/search:
    post:
      operationId: searchDrinks
      requestBody:
        content:
          application/json:
            schema: {type: object}
      responses:
        "200":
          description: What was found.
          content:
            application/json:
              schema:
                type: array
                items: {$ref: "#/components/schemas/Drink"}
  /cards:
    get:
      operationId: listCards
      description: No operation reads a single item.
      parameters:
        - {name: startIndex, in: query, schema: {type: integer, minimum: 1}}
        - {name: count, in: query, schema: {type: integer, default: 20}}
      responses:
        "200":
          description: All cards of regular guests.
          content:
            application/json:
              schema:
                type: array
                items: {$ref: "#/components/schemas/Card"}
    post:
      operationId: openCard
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewCard"}
      responses:
        "204":
          description: Opened; the list says under which number.
  /cards/{cardId}:
    parameters:
      - name: cardId
        in: path
        required: true
        schema: {type: string}
    patch:
      operationId: changeCard
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewCard"}
      responses:
        "200":
          description: The updated card.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Card"}
    delete:
      operationId: dropCard
      responses:
        "204":
          description: Deleted.
  /boards/{boardId}:
    parameters:
      - name: boardId
        in: path
        required: true
        description: Location of the object.
        schema: {type: string}
    get:
      operationId: readBoard
      responses:
        "200":
          description: Display text.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BoardBody"}
    put:
      operationId: writeBoard
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/BoardBody"}
      responses:
        "204":
          description: Written.
  /shifts:
    post:
      operationId: planShift
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewShift"}
      responses:
        "201":
          description: Planned.
          headers:
            Location:
              description: Where it is.
              schema: {type: string}
  /shifts/{shiftId}:
    parameters:
      - name: shiftId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readShift
      responses:
        "200":
          description: The shift.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Shift"}
    patch:
      operationId: changeShift
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewShift"}
      responses:
        "200":
          description: The updated shift.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Shift"}
    delete:
      operationId: dropShift
      responses:
        "204":
          description: Deleted.
  /stands/{standCode}/clean:
    post:
      operationId: cleanStand
      deprecated: true
      summary: Cleans a stand, from top to bottom.
      parameters:
        - {$ref: "#/components/parameters/StandCode"}
        - {name: quietly, in: query, schema: {type: boolean}, description: Whether to clean quietly.}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                times: {type: integer, default: 1, description: Number of repetitions.}
                mop:
                  type: object
                  required: [width]
                  properties:
                    width: {type: integer, description: In centimetres.}
      responses:
        "200":
          description: Clean.
          content:
            application/json:
              schema:
                type: object
                properties:
                  message: {type: string}
                  dust: {type: number}
  /passes:
    post:
      operationId: openPass
      summary: A pass for the store room, for a while.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [holder]
              properties:
                holder: {type: string, description: Holder of the pass.}
                pin: {type: string, format: password, writeOnly: true, description: To be typed at the door.}
      responses:
        "201":
          description: The pass.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Pass"}
  /passes/{passId}:
    delete:
      operationId: closePass
      parameters:
        - {name: passId, in: path, required: true, schema: {type: string}}
      responses:
        "204":
          description: Revoked.
  /passes/{passId}/renew:
    post:
      operationId: renewPass
      parameters:
        - {name: passId, in: path, required: true, schema: {type: string}}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                token: {type: string}
      responses:
        "200":
          description: The pass.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Pass"}
  /badges:
    post:
      operationId: printBadge
      deprecated: true
      responses:
        "200":
          description: A badge that fades.
          content:
            application/json:
              schema:
                type: object
                properties:
                  code: {type: string}
                  expires_in: {type: integer, description: In seconds.}
  /stands/{standCode}/tabs:
    parameters:
      - {$ref: "#/components/parameters/StandCode"}
    post:
      operationId: openTab
      responses:
        "200":
          description: A tab that guests of the stand put their drinks on.
          content:
            application/json:
              schema:
                type: object
                properties:
                  number: {type: string}
  /tallies:
    post:
      operationId: startTally
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewTally"}
      responses:
        "201":
          description: The number of the tally.
          content:
            application/json:
              schema: {type: string}
  /tallies/{tallyId}:
    parameters:
      - name: tallyId
        in: path
        required: true
        schema: {type: string}
    get:
      operationId: readTally
      responses:
        "200":
          description: The tally.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Tally"}
    patch:
      operationId: changeTally
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NewTally"}
      responses:
        "200":
          description: The updated tally.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Tally"}
    delete:
      operationId: dropTally
      responses:
        "204":
          description: Deleted.
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: Made on the account page.
    legacyKey:
      type: apiKey
      in: query
      name: key
    tillKey:
      type: apiKey
      in: header
      name: X-Till-Key
      description: Printed on the till.
    session:
      type: apiKey
      in: cookie
      name: session
    account:
      type: http
      scheme: basic
    counterKey:
      type: apiKey
      in: header
      name: Authorization
    shiftKey:
      type: apiKey
      in: header
      name: X-Shift-Key
    staff:
      type: oauth2
      flows:
        clientCredentials:
          tokenUrl: https://login.kiosk.example/token
          scopes: {sell: Sell things.}
        password:
          tokenUrl: https://login.kiosk.example/token
          scopes: {}
  parameters:
    StandCode:
      name: standCode
      in: path
      required: true
      description: The stand's short name.
      schema: {type: string}
  responses:
    Problem:
      description: Error details.
      content:
        application/problem+json:
          schema:
            type: object
            properties:
              title: {type: string}
              detail: {type: string}
  schemas:
    BoardBody:
      type: object
      required: [board]
      properties:
        board: {$ref: "#/components/schemas/Board"}
    Board:
      type: object
      properties:
        heading: {type: string, description: Main heading.}
        offers:
          type: array
          items: {$ref: "#/components/schemas/Offer"}
        slogans: {type: object, additionalProperties: {type: string, description: Slogan text.}}
    Offer:
      type: object
      description: A special offer.
      required: [what]
      properties:
        what: {type: string, description: Name of the entry.}
        percent: {type: [integer, "null"], description: Size of the discount.}
    NewStand:
      type: object
      required: [code, city]
      properties:
        code:
          type: string
          description: The stand's short name, which cannot change.
          minLength: 2
          maxLength: 12
          pattern: "^[a-z][a-z0-9-]*$"
        city:
          type: string
          description: Location of the stand.
        openingHours:
          description: Opening hours by weekday.
          type: object
          additionalProperties:
            $ref: "#/components/schemas/Hours"
        address:
          $ref: "#/components/schemas/Address"
          description: For deliveries.
        labels:
          type: object
          additionalProperties: {type: string}
          description: Custom labels.
        neighbours:
          type: array
          uniqueItems: true
          items: {type: string}
          description: Codes of the stands next door.
        seats:
          type: integer
          minimum: 0
          maximum: 400
          default: 0
          description: Number of seats.
        settings:
          description: Settings for the till.
        greeting:
          description: "The till's greeting, as text or in the till's own format."
        floorPlan:
          type: array
          items:
            type: array
            items: {type: number}
          description: Corners of the stand, in metres.
        shifts:
          type: array
          items:
            type: object
            additionalProperties: {type: string}
          description: Who works at which counter, shift by shift.
        tables:
          type: array
          items:
            type: array
            uniqueItems: true
            items: {type: integer}
          description: Groups of seats.
        shade:
          description: The stand's sunshade.
          oneOf:
            - $ref: "#/components/schemas/Awning"
            - $ref: "#/components/schemas/Parasol"
          discriminator:
            propertyName: kind
            mapping:
              awning: "#/components/schemas/Awning"
              parasol: "#/components/schemas/Parasol"
        switches:
          type: object
          additionalProperties: {type: boolean}
          description: On or off state of each switch.
        extras:
          type: array
          uniqueItems: true
          items: {}
          description: Additional content for the till's display.
        receipt:
          type: string
          description: "Receipt layout, as a JSON string."
        priceGroups:
          type: object
          additionalProperties:
            type: array
            items: {type: integer}
          description: Drink numbers by price group.
        gate:
          type: [integer, string]
          description: Its number or name at the fair.
        music:
          type: [boolean, string]
          description: Whether there is music, or which.
        deposit:
          oneOf: [{type: number}, {type: boolean}]
          description: For glasses, in the stand's currency; or whether there is one.
        counters:
          type: object
          additionalProperties: {type: [string, number, boolean]}
          description: Counters that the till keeps.
        theme:
          description: "Screen colours, in the till's format."
        sign:
          description: The sign above the stand.
          oneOf:
            - {type: string, maxLength: 30}
            - {$ref: "#/components/schemas/Sign"}
        power:
          description: The stand's power supply.
          oneOf:
            - {$ref: "#/components/schemas/Mains"}
            - {$ref: "#/components/schemas/Battery"}
          discriminator: {propertyName: source, mapping: {mains: "#/components/schemas/Mains", battery: "#/components/schemas/Battery"}}
        badges:
          type: object
          patternProperties: {"^[a-z]+$": {type: integer}}
          additionalProperties: false
          description: Prizes by their short names.
    Stand:
      description: A place that sells drinks.
      allOf:
        - $ref: "#/components/schemas/NewStand"
        - type: object
          required: [opened]
          properties:
            opened:
              type: string
              format: date-time
              readOnly: true
              description: When it first opened.
            guestsToday:
              type: [integer, "null"]
              readOnly: true
              description: Counted at the door.
    Awning:
      type: object
      description: A wall-mounted awning.
      required: [kind, depth]
      properties:
        kind: {type: string}
        depth: {type: number, minimum: 0, description: "How far it reaches, in metres."}
    Parasol:
      type: object
      description: A free-standing sunshade.
      required: [kind]
      properties:
        kind: {type: string}
        colour: {type: string, description: Colour of the fabric.}
    Sign:
      type: object
      description: A sign with more than plain text.
      required: [image]
      properties:
        image: {type: string, description: URL of the image.}
        lit: {type: boolean, description: Whether the sign is lit.}
    Mains:
      type: object
      required: [source, amperes]
      properties:
        source: {type: string}
        amperes: {type: integer, description: Rating of the fuse.}
    Battery:
      type: object
      required: [source]
      properties:
        source: {type: string}
        capacity: {type: number, description: In kilowatt hours.}
    Hours:
      type: object
      required: [from, to]
      properties:
        from: {type: string, description: Opening time.}
        to: {type: string, description: Closing time.}
        breaks:
          type: array
          items: {$ref: "#/components/schemas/Break"}
          description: Breaks during opening hours.
    Break:
      type: object
      required: [at]
      properties:
        at: {type: string, description: When it begins.}
        minutes: {type: integer, multipleOf: 5, description: How long it lasts.}
    Address:
      type: object
      required: [street]
      properties:
        street: {type: string, description: Street and number.}
        postal-code: {type: [string, "null"], description: Postal code.}
        door:
          type: object
          description: Access instructions.
          properties:
            floor: {type: [integer, "null"], description: The ground floor is 0.}
    NewDrink:
      type: object
      required: [name, kind, recipe]
      properties:
        name:
          type: string
          maxLength: 40
          description: Name shown on the menu.
        kind:
          type: string
          enum: [tea, coffee, "off", other]
          description: The type of drink.
        recipe:
          $ref: "#/components/schemas/Recipe"
        price:
          type: number
          minimum: 0
          multipleOf: 0.05
          description: In the stand's currency.
        size:
          type: integer
          enum: [2, 3, 5]
          description: In decilitres.
        hot:
          type: boolean
          default: true
          description: Whether it is served hot.
        pin:
          type: string
          writeOnly: true
          description: Unlocks the tap.
        garnish:
          type: array
          maxItems: 4
          minItems: 1
          items: {type: string}
          description: Toppings for the drink.
        sources:
          type: array
          uniqueItems: true
          items: {$ref: "#/components/schemas/Source"}
          description: Suppliers of the ingredients.
        note:
          type: [string, "null"]
          description: For the staff.
        colour:
          type: string
          deprecated: true
          description: Use `recipe` instead.
    DrinkChange:
      type: object
      properties:
        name: {type: string, maxLength: 40}
        price: {type: number, minimum: 0, multipleOf: 0.05}
        hot: {type: boolean}
        recipe: {$ref: "#/components/schemas/Recipe"}
        garnish:
          type: array
          maxItems: 4
          minItems: 1
          items: {type: string}
        sources:
          type: array
          uniqueItems: true
          items: {$ref: "#/components/schemas/Source"}
        note: {type: [string, "null"]}
        soldOut:
          type: boolean
          description: Whether it is off the menu for today.
    Recipe:
      type: object
      required: [steps]
      description: Preparation instructions.
      properties:
        steps:
          type: array
          minItems: 1
          items: {$ref: "#/components/schemas/Step"}
          description: In order.
        secret:
          type: string
          format: password
          description: The house's own ingredient.
    Step:
      type: object
      required: [action]
      properties:
        action: {type: string, description: Action to perform.}
        seconds: {type: integer, minimum: 1, description: Duration of the step.}
    Source:
      type: object
      required: [supplier]
      properties:
        supplier: {type: string, description: The supplier's id.}
        share: {type: number, description: "Part of the whole, from 0 to 1."}
    Drink:
      description: Something to drink.
      allOf:
        - $ref: "#/components/schemas/NewDrink"
        - type: object
          required: [id, metadata]
          properties:
            id:
              type: integer
              format: int64
              readOnly: true
              description: Assigned by the till.
            soldOut: {type: boolean}
            metadata:
              type: object
              readOnly: true
              description: Details recorded by the till.
              properties:
                createdAt: {type: string, format: date-time, readOnly: true}
                updatedAt: {type: string, format: date-time, readOnly: true}
    DrinkAnswer:
      type: object
      required: [drink]
      properties:
        drink: {$ref: "#/components/schemas/Drink"}
    Menu:
      type: object
      description: The menu on the wall.
      required: [title]
      properties:
        title: {type: string, description: The first line.}
        columns: {type: integer, minimum: 1, maximum: 3, default: 2}
        footer: {type: [string, "null"]}
    Supplier:
      type: object
      description: A supplier of ingredients.
      required: [company]
      properties:
        company: {type: string, description: The company's name.}
        email: {type: string, format: email}
        address:
          $ref: "#/components/schemas/Address"
          description: For returns.
        contract:
          description: The contract, if there is one.
          oneOf:
            - type: "null"
            - $ref: "#/components/schemas/FixedContract"
            - $ref: "#/components/schemas/OpenContract"
    FixedContract:
      type: object
      required: [until]
      properties:
        until: {type: string, format: date}
    OpenContract:
      type: object
      required: [notice]
      properties:
        notice: {type: integer}
    NewCoupon:
      type: object
      required: [percent]
      properties:
        percent: {type: integer, minimum: 1, maximum: 100}
        holder: {type: string, description: Who may use it.}
    Coupon:
      description: A discount coupon.
      allOf:
        - $ref: "#/components/schemas/NewCoupon"
        - type: object
          required: [id]
          properties:
            id: {type: string, readOnly: true}
            code:
              type: string
              readOnly: true
              description: Code that the guest presents.
    TicketChange:
      type: object
      properties:
        guest: {type: [string, "null"], description: Name of the guest.}
        table: {type: [integer, "null"], description: Table to serve.}
    Ticket:
      description: A place in the queue.
      allOf:
        - $ref: "#/components/schemas/TicketChange"
        - type: object
          required: [id]
          properties:
            id: {type: string, readOnly: true, description: Assigned by the machine.}
            number:
              type: integer
              readOnly: true
              description: Value shown on the screen.
    NewCustomer:
      type: object
      required: [name]
      properties:
        name: {type: string, description: Name of the customer.}
        phone: {type: [string, "null"], description: For table calls.}
        address:
          type: object
          description: For deliveries to the door.
          properties:
            city: {type: string}
            lines: {type: array, items: {type: string}}
        allergies:
          type: array
          description: Ingredients to avoid.
          items: {type: string}
    Customer:
      description: A regular customer.
      allOf:
        - $ref: "#/components/schemas/NewCustomer"
        - type: object
          required: [id]
          properties:
            id: {type: string, readOnly: true}
    NewPicture:
      type: object
      required: [caption]
      properties:
        caption: {type: string, description: Caption of the picture.}
        image: {type: string, format: binary, description: The picture itself.}
        motifs: {type: array, items: {type: string}, description: Subjects of the picture.}
        credit:
          type: object
          required: [painter]
          properties:
            painter: {type: [string, "null"], description: "Name of the painter, or null if unknown."}
        frame:
          type: object
          description: Frame of the picture.
          properties:
            colour: {type: string}
            wide: {type: boolean}
    Picture:
      type: object
      description: A picture on the wall.
      required: [id, caption]
      properties:
        id: {type: string, readOnly: true}
        caption: {type: string}
        frame:
          type: object
          properties:
            colour: {type: string}
            wide: {type: boolean}
    NewKeg:
      type: object
      required: [drink]
      properties:
        drink: {type: string, description: Drink in the keg.}
        litres: {type: integer, default: 20}
    Keg:
      description: A keg. Filling and emptying take some time.
      allOf:
        - $ref: "#/components/schemas/NewKeg"
        - type: object
          required: [id, state]
          properties:
            id: {type: string, readOnly: true}
            state:
              type: string
              readOnly: true
              enum: [FILLING, READY, EMPTYING, BURST]
            fault: {type: string, readOnly: true, description: Reason the keg burst.}
    NewFridge:
      type: object
      required: [serial, shelves, mode]
      description: A networked fridge. It has a property of every format.
      dependentRequired:
        alarmFrom: [alarmTo]
      oneOf:
        - required: [lockCode]
        - required: [lockless]
      anyOf:
        - required: [gateway]
        - required: [gateway6]
      not:
        required: [manual, manualText]
      properties:
        serial: {type: string, format: uuid, description: Serial number on the back.}
        shelves: {type: integer, format: int32, description: Number of shelves.}
        mode:
          type: string
          minLength: 1
          default: cold
          description: Operating mode.
        lockCode: {type: [string, "null"], pattern: "^[0-9]+$", description: Opens the door.}
        lockless: {type: [boolean, "null"], description: Whether anybody can open it.}
        alarmFrom: {type: [string, "null"], description: Start of the alarm period.}
        alarmTo: {type: [string, "null"], description: End of the alarm period.}
        boughtAt: {type: [string, "null"], format: date-time, description: Time of purchase.}
        warrantyUntil: {type: [string, "null"], format: date, description: Last day of the warranty.}
        defrostEvery: {type: [string, "null"], format: duration, description: Number of repetitions.}
        address: {type: [string, "null"], format: ip, description: IP address in the stand's network.}
        gateway: {type: [string, "null"], format: ipv4, description: IPv4 gateway.}
        gateway6: {type: [string, "null"], format: ipv6, description: The IPv6 equivalent.}
        allowed:
          type: [array, "null"]
          items: {type: string, format: cidr}
          description: Networks that may connect.
        local: {type: [string, "null"], format: ipv4-cidr, description: Its own network.}
        local6: {type: [string, "null"], format: ipv6-cidr, description: The IPv6 equivalent.}
        mac: {type: [string, "null"], format: mac-address, description: MAC address on the front.}
        picture: {type: [string, "null"], format: byte, description: Image shown on the door.}
        deposit: {type: [string, "null"], format: decimal, description: Deposit paid on delivery.}
        manual: {type: [string, "null"], format: uri, description: URL of the manual.}
        manualText: {type: [string, "null"], description: Text of the manual.}
        hostname: {type: [string, "null"], format: hostname, description: Host name on the network.}
        temperature:
          type: [number, "null"]
          format: float
          exclusiveMinimum: -30
          exclusiveMaximum: 12.5
          description: "Target temperature, in degrees."
        volume: {type: [number, "null"], format: double, description: In litres.}
        opened: {type: [integer, "null"], format: int64, description: Number of times the door was opened.}
        watts: {type: [integer, "null"], format: uint32, description: Power consumption.}
        pulses: {type: [integer, "null"], format: uint64, description: Pulse count of the meter.}
        compartments:
          type: [array, "null"]
          items: {$ref: "#/components/schemas/Compartment"}
          description: From top to bottom.
        labels:
          type: [object, "null"]
          maxProperties: 3
          propertyNames: {pattern: "^[a-z]+$"}
          additionalProperties: {type: string}
          description: Contents of the shelves.
    Compartment:
      type: object
      required: [name]
      properties:
        name: {type: string, description: Name of the entry., example: vegetables}
        degrees: {type: [integer, "null"], description: Temperature of this compartment.}
        litres: {type: integer, readOnly: true, description: Measured volume.}
    Fridge:
      allOf:
        - $ref: "#/components/schemas/NewFridge"
        - type: object
          required: [id]
          properties:
            id: {type: string, readOnly: true}
    NewKettle:
      type: object
      required: [name]
      properties:
        name: {type: string, description: Display text.}
        litres: {type: [number, "null"], description: Capacity of the kettle.}
        watts: {type: [integer, "null"], description: Power rating of the cord.}
        plug: {type: [string, "null"], description: The type of its plug.}
        makerId: {type: [string, "null"], description: The manufacturer.}
    Kettle:
      allOf:
        - $ref: "#/components/schemas/NewKettle"
        - type: object
          required: [id]
          properties:
            id: {type: string, readOnly: true}
            maker: {type: object, readOnly: true, properties: {id: {type: string}}}
            scrappedAt: {type: [string, "null"], format: date-time, readOnly: true, description: When it was scrapped.}
    NewTap:
      type: object
      required: [beer]
      properties:
        beer: {type: string, description: Beer on tap.}
        open: {type: boolean, description: Whether the tap is open.}
        sign: {type: [string, "null"], description: Text above the tap.}
    Tap:
      allOf:
        - $ref: "#/components/schemas/NewTap"
        - type: object
          required: [id]
          properties:
            id: {type: string, readOnly: true}
            state: {type: string, readOnly: true, description: "`ready`, or `removed` for good."}
    NewSafe:
      type: object
      required: [label]
      properties:
        label: {type: string, description: Display name.}
    Safe:
      allOf:
        - $ref: "#/components/schemas/NewSafe"
        - type: object
          required: [id]
          properties:
            id: {type: string, readOnly: true}
    NewOven:
      type: object
      required: [model, serial]
      properties:
        kind: {type: string, description: Always `oven`.}
        model: {type: string, description: The manufacturer's model name.}
        serial: {type: string, description: Serial number.}
        note: {type: string, description: For the staff.}
        label: {type: string, description: Display text.}
        timer: {type: integer, writeOnly: true, description: In minutes.}
        door:
          type: [object, "null"]
          description: The oven's door.
          properties:
            glass: {type: [boolean, "null"], description: Whether the door is made of glass.}
            colour: {type: [string, "null"], description: Colour of the frame.}
    Oven:
      allOf:
        - $ref: "#/components/schemas/NewOven"
        - type: object
          required: [id]
          properties:
            id: {type: string, readOnly: true}
    NewMill:
      type: object
      required: [beans]
      properties:
        beans: {type: string, description: Type of beans.}
        grade: {type: integer, description: From 1 to 9.}
        spares: {type: [array, "null"], items: {type: string}, description: Spare parts.}
    Mill:
      allOf:
        - $ref: "#/components/schemas/NewMill"
        - type: object
          required: [id]
          properties:
            id: {type: string, readOnly: true}
    Command:
      type: object
      required: [op, path]
      properties:
        op: {type: string}
        path: {type: string}
        value: {}
    NewCard:
      type: object
      required: [name]
      properties:
        name: {type: string, description: Name of the entry.}
        points: {type: [integer, "null"], description: Collected so far.}
    Card:
      allOf:
        - $ref: "#/components/schemas/NewCard"
        - type: object
          required: [id]
          properties:
            id: {type: string, readOnly: true}
    NewShift:
      type: object
      required: [worker]
      properties:
        worker: {type: string, description: Name of the worker.}
        hours: {type: [integer, "null"], description: Length of the shift.}
    Shift:
      allOf:
        - $ref: "#/components/schemas/NewShift"
        - type: object
          required: [id]
          properties:
            id: {type: string, readOnly: true}
    Pass:
      type: object
      required: [id, holder, token, expiresAt]
      properties:
        id: {type: string}
        holder: {type: string}
        token: {type: string, description: Opens the door.}
        expiresAt: {type: string, format: date-time}
        doors:
          type: array
          description: Doors that the pass opens.
          items:
            type: object
            properties:
              number: {type: integer}
    NewTally:
      type: object
      required: [subject]
      properties:
        subject: {type: string, description: Subject of the tally.}
        start: {type: [integer, "null"], description: Starting count.}
    Tally:
      allOf:
        - $ref: "#/components/schemas/NewTally"
        - type: object
          required: [id]
          properties:
            id: {type: string, readOnly: true}
