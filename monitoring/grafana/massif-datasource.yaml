# Grafana's Infinity data source for the query route of a console. See docs/detect/query-api.md.
# Grafana takes MASSIF_CONSOLE (such as https://console.example.org:7700) and MASSIF_TOKEN from its environment.
apiVersion: 1
datasources:
  - name: Massif events
    uid: massif-events
    type: yesoreyeram-infinity-datasource
    access: proxy
    url: ${MASSIF_CONSOLE}
    jsonData:
      auth_method: bearerToken
      allowedHosts:
        - ${MASSIF_CONSOLE}
      timeoutInSeconds: 120
      # tlsAuthWithCACert: true
    secureJsonData:
      bearerToken: ${MASSIF_TOKEN}
      # tlsCACert: $__file{/etc/grafana/massif-console.pem}
