"""Publishes and subscribes on one TLS connection, with only a client certificate. Prints what it receives."""
import sys

import paho.mqtt.client as mqtt

address, version, ca, certificate, key = sys.argv[1:]
client = mqtt.Client(protocol=int(version))
client.tls_set(ca, certificate, key)
client.on_connect = lambda *_: client.subscribe("plant/+", 2)
client.on_subscribe = lambda *_: client.publish("plant/paho", bytes(range(256)), 1)
client.on_message = lambda _client, _data, message: (print(message.topic, message.qos, message.payload.hex()), client.disconnect())
host, port = address.split(":")
client.connect(host, int(port))
client.loop_forever()
