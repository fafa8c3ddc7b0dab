data_sources:
  weather: GET /weather
