# A fictitious web shop, used by the manual and by massif demo.
assets:
  - {name: Web, worth: 3, hosts: [web-1, web-2], addresses: [10.0.1.11, 10.0.1.12]}
  - {name: Mail, worth: 3, hosts: [mail-1], addresses: [10.0.1.15]}
  - {name: Bastion, worth: 3, hosts: [bastion], addresses: [10.0.9.10]}
  - {name: Orders, worth: 4, hosts: [app-1], addresses: [10.0.0.4]}
  - {name: Payroll, worth: 5, owner: finance, hosts: [db-1], addresses: [10.0.0.5]}
  - {name: Backup, worth: 4, hosts: [backup-1], addresses: [10.0.0.9]}
zones:
  - {name: dmz, addresses: [10.0.1.0/24]}
  - {name: servers, addresses: [10.0.0.0/24]}
  - {name: office, addresses: [10.0.8.0/24], isolated: true}
  - name: admin
    addresses: [10.0.9.0/24]
    reaches:
      - {zone: dmz, ports: [tcp/22]}
      - {zone: servers, ports: [tcp/22]}
trusts:
  - {from: Backup, to: Payroll, needs: root, gives: root, reason: the backup key}
