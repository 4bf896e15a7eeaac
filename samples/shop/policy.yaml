# The response policy of the shop in assets.yaml.
organization: shop
mode: simulated
roles:
  web: {assets: [Web]}
  office: {zones: [office]}
  admins: {zones: [admin]}
  staff: {accounts: [alice, bob, deploy]}
activities:
  sql: [tcp/5432]
  ssh: [tcp/22]
  backup: [tcp/873]
views:
  databases: {assets: [Payroll]}
  backups: {assets: [Backup]}
  internal: {assets: [Orders, Payroll, Backup]}
contexts:
  web-taken: {alarm: login-after-guessing, about: web, for: 2h, approval: true}
  web-isolated: {about: web, for: 1h}
  account-taken: {about: staff, for: 8h}
  night: {hours: [mon-fri 20:00-06:00, sat-sun, mon 00:00-06:00], offset: "+01:00"}
rules:
  - {prohibit: web, activity: sql, view: databases, context: web-taken, priority: 2}
  - {prohibit: web, activity: any, view: internal, context: web-isolated, priority: 2}
  - {prohibit: staff, activity: login, context: account-taken, priority: 2}
  - {prohibit: office, activity: sql, view: databases, context: night, priority: 1}
  - {permit: web, activity: backup, view: backups, context: always, priority: 3}
  - {permit: admins, activity: ssh, view: internal, context: always, priority: 3}
threats:
  - alarm: login-after-guessing
    ale: 80000
    aiv: 60000
    countermeasures:
      - {name: Close the database port, effectiveness: 0.8, coverage: 0.6, cost: 800, context: web-taken}
      - {name: Suspend the account, effectiveness: 0.5, coverage: 0.9, cost: 1500, context: account-taken}
      - {name: Isolate the web servers, effectiveness: 1, coverage: 0.95, cost: 45000, context: web-isolated}
