<?xml version="1.0" encoding="UTF-8"?>
<!-- An invented scan of the example shop from the zone dmz. -->
<report extension="xml" content_type="text/xml">
  <report>
    <scan_run_status>Done</scan_run_status>
    <scan_start>2025-06-02T09:00:00Z</scan_start>
    <results start="1" max="-1">
      <result>
        <host>10.0.1.11<hostname>web-1</hostname></host>
        <port>general/tcp</port>
        <nvt oid="2.999.1">
          <name>Local privilege escalation in pkexec</name>
          <tags>cvss_base_vector=CVSS:3.1/AV:L/AC:L/PR:L/UI:N/S:U/C:H/I:H/A:H|solution_type=VendorFix</tags>
          <solution type="VendorFix">Update to polkit 121</solution>
          <refs><ref type="cve" id="CVE-2021-4034"/></refs>
        </nvt>
        <severity>7.8</severity>
      </result>
      <result>
        <host>10.0.0.4<hostname>app-1</hostname></host>
        <port>8080/tcp</port>
        <nvt oid="2.999.2">
          <name>Remote code execution in Commons Text</name>
          <tags>cvss_base_vector=CVSS:3.1/AV:N/AC:L/PR:N/UI:N/S:U/C:H/I:H/A:H|solution_type=VendorFix</tags>
          <solution type="VendorFix">Update to Commons Text 1.10.0</solution>
          <refs><ref type="cve" id="CVE-2022-42889"/></refs>
        </nvt>
        <severity>9.8</severity>
      </result>
      <result>
        <host>10.0.0.5<hostname>db-1</hostname></host>
        <port>6379/tcp</port>
        <nvt oid="2.999.3">
          <name>Lua sandbox escape in Redis</name>
          <tags>cvss_base_vector=CVSS:3.1/AV:N/AC:L/PR:N/UI:N/S:C/C:H/I:H/A:H|solution_type=VendorFix</tags>
          <solution type="VendorFix">Update to Redis 6.0.16-1+deb11u2</solution>
          <refs><ref type="cve" id="CVE-2022-0543"/></refs>
        </nvt>
        <severity>10.0</severity>
      </result>
      <result>
        <host>10.0.0.5<hostname>db-1</hostname></host>
        <port>5432/tcp</port>
        <nvt oid="2.999.4">
          <name>Integer overflow in PostgreSQL arrays</name>
          <tags>cvss_base_vector=CVSS:3.1/AV:N/AC:L/PR:L/UI:N/S:U/C:H/I:H/A:H|solution_type=VendorFix</tags>
          <solution type="VendorFix">Update to PostgreSQL 13.13</solution>
          <refs><ref type="cve" id="CVE-2023-5869"/></refs>
        </nvt>
        <severity>8.8</severity>
      </result>
    </results>
    <result_count>4<full>4</full><filtered>4</filtered></result_count>
    <host>
      <ip>10.0.1.11</ip><start>2025-06-02T09:00:00Z</start><end>2025-06-02T09:20:00Z</end>
      <detail><name>tcp_ports</name><value>22,443</value></detail>
    </host>
    <host>
      <ip>10.0.0.4</ip><start>2025-06-02T09:00:00Z</start><end>2025-06-02T09:21:00Z</end>
      <detail><name>tcp_ports</name><value>8080</value></detail>
    </host>
    <host>
      <ip>10.0.0.5</ip><start>2025-06-02T09:00:00Z</start><end>2025-06-02T09:22:00Z</end>
      <detail><name>tcp_ports</name><value>5432,6379</value></detail>
    </host>
    <scan_end>2025-06-02T09:30:00Z</scan_end>
  </report>
</report>
