<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE nmaprun>
<!-- An invented scan of the example shop from the internet. -->
<nmaprun scanner="nmap" args="nmap -sV --script vulners -p 1-10000 -oX nmap-internet.xml web-1 web-2 mail-1 bastion" start="1748851200">
  <scaninfo type="syn" protocol="tcp" numservices="10000" services="1-10000"/>
  <host starttime="1748851200" endtime="1748851260">
    <status state="up" reason="syn-ack"/>
    <address addr="10.0.1.11" addrtype="ipv4"/>
    <hostnames><hostname name="web-1" type="user"/></hostnames>
    <ports>
      <port protocol="tcp" portid="443">
        <state state="open" reason="syn-ack"/>
        <service name="https" product="Apache httpd" version="2.4.50"/>
        <script id="vulners" output="">
          <table key="cpe:/a:apache:http_server:2.4.50">
            <table><elem key="id">CVE-2021-42013</elem><elem key="cvss">9.8</elem><elem key="type">cve</elem></table>
          </table>
        </script>
      </port>
    </ports>
  </host>
  <host starttime="1748851200" endtime="1748851260">
    <status state="up" reason="syn-ack"/>
    <address addr="10.0.1.12" addrtype="ipv4"/>
    <hostnames><hostname name="web-2" type="user"/></hostnames>
    <ports>
      <port protocol="tcp" portid="443">
        <state state="open" reason="syn-ack"/>
        <service name="https" product="Apache httpd" version="2.4.63"/>
      </port>
    </ports>
  </host>
  <host starttime="1748851200" endtime="1748851260">
    <status state="up" reason="syn-ack"/>
    <address addr="10.0.1.15" addrtype="ipv4"/>
    <hostnames><hostname name="mail-1" type="user"/></hostnames>
    <ports>
      <port protocol="tcp" portid="25">
        <state state="open" reason="syn-ack"/>
        <service name="smtp" product="Postfix smtpd" version="3.7.11"/>
      </port>
    </ports>
  </host>
  <runstats><finished time="1748851260" exit="success"/><hosts up="3" down="1" total="4"/></runstats>
</nmaprun>
