# What your machines are worth, for the risk of incidents (docs/detect/assets.md). To apply it: massif asset apply assets.yaml
# To check it: massif check-config assets.yaml
assets:
  - name: Payroll
    hosts: [db-1, db-1.example.org] # as in host.name of its events
    addresses: [10.0.0.5]
    worth: 5 # 1: nobody would miss it; 5: without it nothing goes on. What is not in this file has 2.
    owner: alice

  - name: Machines of visitors
    addresses: [10.9.0.0/16] # Of several networks with an address, the smallest counts.
    worth: 1
