using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Analysis.Inventory;
using Massif.Cep;
using Massif.Domain;
using Massif.Events;
using static Massif.Simulation.Tests.Incidents.Lines;

namespace Massif.Simulation.Tests.Incidents;

public sealed class LinkTests
{
    private const string Machine = "assets: [{name: Web, worth: 3, hosts: [web-2, web-2.example.org], addresses: [10.0.1.12]}]\n";
    private const string Group = "assets: [{name: Web, worth: 3, hosts: [web-2, web-1], addresses: [10.0.1.11, 10.0.1.12]}]\n";

    private readonly IncidentRig _rig = new(Lines.Rules);

    [Theory]
    [InlineData("dhcp", "gw dhcpd[1]: DHCPACK on 10.0.1.12 to 00:00:5e:00:53:01 (WEB-2) via eth0")]
    [InlineData("dhcp", "gw dnsmasq-dhcp[1]: DHCPACK(eth0) 10.0.1.12 00:00:5e:00:53:01 web-2")]
    [InlineData("dhcp", "gw dhcp,info dhcp1 assigned 10.0.1.12 for 00:00:5E:00:53:07 web-2")]
    [InlineData("dhcp", "web-2 NetworkManager[1]: <info>  [17.1] dhcp4 (eth0): state changed new lease, address=10.0.1.12")]
    [InlineData("host", "web-2.example.org kernel: [UFW ALLOW] IN=eth0 OUT= SRC=192.0.2.1 DST=10.0.1.12 PROTO=TCP SPT=4000 DPT=80")]
    [InlineData("host", "web-2 kernel: [UFW ALLOW] IN= OUT=eth0 SRC=10.0.1.12 DST=192.0.2.1 PROTO=TCP SPT=4000 DPT=80")]
    [InlineData("host", """{"message":"up","host":{"name":"web-2","ip":["fe80::1","10.0.1.12"]}}""")]
    [InlineData("host", """web-2 app: {"message":"up","host.ip":"10.0.1.12"}""")]
    [InlineData("host", """{"Channel":"Microsoft-Windows-Sysmon/Operational","EventID":3,"Hostname":"web-2","Initiated":"true","""
        + "\"SourceIp\":\"10.0.1.12\"}")]
    [InlineData("vpn", "gw openvpn[1]: ann/192.0.2.7:4000 MULTI_sva: pool returned IPv4=10.0.1.12, IPv6=(Not enabled)")]
    [InlineData(null, "gw dhcpd[1]: DHCPOFFER on 10.0.1.12 to 00:00:5e:00:53:01 (web-2) via eth0")]
    [InlineData(null, "web-2 kernel: [UFW ALLOW] IN=eth1 OUT=eth0 SRC=10.0.1.12 DST=192.0.2.1 PROTO=TCP SPT=4000 DPT=80")]
    public void Logs_link_an_address(string? source, string line)
    {
        _rig.Send([.. Many(40, _ => "other app: hello"), line, Sudo("web-2", "ann"), Scan(Web)]);
        Assert.Equal((source is null ? "AB" : "AA", source), (_rig.Groups, _rig.Alarms[1].Links.SingleOrDefault()?.Source));
    }

    [Theory]
    [InlineData(1, false, "AA")]
    [InlineData(2, false, "AB")]
    [InlineData(1, true, "AB")]
    public void Only_a_live_sender_of_one_host_has_its_address(int hosts, bool replays, string groups)
    {
        (_rig.Sender, _rig.Replays) = (Web, replays);
        _rig.Send([.. Many(hosts - 1, _ => "web-1 app: hello"), Account("web-2")]);
        _rig.Sender = "10.0.0.1";
        _rig.Send(Scan(Web));
        Assert.Equal(groups, _rig.Groups);
    }

    [Fact]
    public void A_lease_ends_with_the_next_holder_or_its_release()
    {
        _rig.Send(Lease(Web, "pc-1"), Inbound("pc-1", Web), Account("pc-1"), Scan(Web), Lease(Web, "pc-2"), Guess(Web), Account("pc-2"));
        Assert.Equal("AABB", _rig.Groups);
        _rig.Send($"gw dhcpd[1]: DHCPRELEASE of {Web} from 00:00:5e:00:53:01 (pc-2) via eth0 (found)", Scan(Web, "10.0.0.6"));
        Assert.Empty(_rig.Alarms[^1].Links);
        Assert.Equal("AABBC", _rig.Groups);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Sites_with_one_private_network_keep_their_machines(bool isLeased)
    {
        SendTo(1, isLeased ? Lease(Web, "pc-1") : Inbound("pc-1", Web), Account("pc-1"));
        SendTo(2, Lease(Web, "pc-2"), Account("pc-2"));
        SendTo(1, Scan(Web));
        SendTo(2, Guess(Web));
        Assert.Equal("ABAB", _rig.Groups);
        SendTo(3, Scan(Web, "10.0.0.6"));
        Assert.Empty(_rig.Alarms[^1].Links);
    }

    [Fact]
    public void A_site_that_leases_a_network_ignores_the_leases_of_another()
    {
        SendTo(2, Lease(Web, "pc-2"), Account("pc-2"));
        SendTo(1, Lease("10.0.1.13", "pc-1"), Scan(Web));
        Assert.Equal("AB", _rig.Groups);
    }

    [Fact]
    public void A_DHCP_server_can_log_through_another_edge()
    {
        SendTo(2, Lease(Web, "pc-1"));
        SendTo(1, Lease("10.0.2.13", "pc-3"), Account("pc-1"), Scan(Web));
        Assert.Equal("AA", _rig.Groups);
        SendTo(1, Inbound("pc-1", Web));
        SendTo(2, Lease(Web, "pc-2"));
        SendTo(1, Account("pc-2"), Guess(Web));
        Assert.Equal("AABB", _rig.Groups);
    }

    [Fact]
    public void Links_expire()
    {
        _rig.Send(Lease(Web, "web-2"), Inbound("web-2", Web));
        _rig.Time = _rig.Time.AddDays(8);
        _rig.Send(Account("web-2"), Scan(Web));
        Assert.Equal("AB", _rig.Groups);
    }

    [Fact]
    public void At_level_4_replayed_links_apply_at_their_own_time_and_only_to_replayed_alarms()
    {
        var rig = new IncidentRig(Lines.Rules, level: 4) { Replays = true };
        rig.Send(At(3, Account("pc-1")), At(4, Scan(Web)), At(6, Account("pc-2")));
        rig.Send(At(5, Lease(Web, "pc-2")), At(2, Lease(Web, "pc-1")), At(2, Lease("10.0.1.13", "pc-3")));
        Assert.Equal("AAB", rig.Groups);
        rig.Replays = false;
        rig.Send(Account("pc-3"), Scan("10.0.1.13"));
        rig.Replays = true;
        rig.Send(Guess("10.0.1.13"));
        Assert.Equal("AABCDD", rig.Groups);

        static string At(int hour, string line) => $"<38>2025-03-13T0{hour}:00:00Z {line}";
    }

    [Fact]
    public void An_asset_links_earlier_alarms_and_outranks_the_logs()
    {
        _rig.Send(Account("web-2"), Scan(Web));
        _rig.ApplyAssets(Machine);
        Assert.Equal("AA", _rig.Groups);
        Assert.All(_rig.Alarms, alarm => Assert.Equal("web-2.example.org had 10.0.1.12 (asset)", Assert.Single(alarm.Links).ToString()));
        _rig.Send(Lease(Web, "pc-1"), Lease("10.0.1.99", "web-2"), Account("pc-1"), Guess(Web), Scan("10.0.1.99"));
        Assert.Equal("AABAC", _rig.Groups);
        _rig.Send(Lease(Web, "web-2"), Exploit(Web));
        Assert.Equal("web-2.example.org had 10.0.1.12 (asset)", Assert.Single(_rig.Alarms[^1].Links).ToString());
    }

    [Fact]
    public void New_assets_regroup_many_alarms_over_several_cuts()
    {
        _rig.Send([.. Many(800, i => Account($"pc-{i}")), Account("web-2"), Scan(Web)]);
        _rig.ApplyAssets(Machine);
        _rig.Send("other app: hello");
        Assert.Empty(_rig.Changes);
        _rig.Send("other app: hello");
        Assert.Equal(_rig.Alarms[^2].Id, _rig.Alarms[^1].Incident);
    }

    [Fact]
    public void A_group_of_machines_links_nothing_but_a_scan_does()
    {
        _rig.ApplyAssets(Group);
        _rig.Send(Lease(Web, "pc-1"), Account("pc-1"), Account("web-1"), Account("web-2"), Scan(Web));
        Assert.Equal("ABCD", _rig.Groups);
        Assert.True(IpAddress.TryParse(Web, out var address));
        var scan = new HostScan(address, ["web-2"], "internet", "nmap", _rig.Time, false, [], []);
        var plan = new ScanPlan(ScanTable.Empty);
        plan.Add(scan);
        _rig.Decide(DecisionKind.Scans, plan.ToEdits().Single().ToString());
        Assert.Equal("ABCC", _rig.Groups);
    }

    [Theory]
    [InlineData(@"CORP\Ann", "ann@corp.example", true)]
    [InlineData("CN=Ann,OU=Staff,DC=corp", "ann", true)]
    [InlineData("ann@a.example", "ann@b.example", false)]
    [InlineData(@"NT AUTHORITY\SYSTEM", @"NT AUTHORITY\SYSTEM", false)]
    [InlineData(@"CORP\WEB-2$", "web-2.corp.example", true)]
    public void Spellings_of_an_account_are_one(string account, string other, bool isSame) =>
        Assert.Equal(isSame, EntityName.Names(new("user.name", account), other));

    [Fact]
    public void Hosts_in_different_domains_differ()
    {
        _rig.Send(Account("www.a.example"), Account("www.b.example"), Account("DB-1"), Account("db-1.a.example"));
        Assert.Equal("ABCC", _rig.Groups);
    }

    [Fact]
    public void A_flood_of_forged_leases_evicts_no_established_link()
    {
        _rig.Send([Lease(Web, "web-2"), Account("web-2"), .. Many(16_500, i => Lease(Address(i), $"pc-{i}")), Scan(Web)]);
        Assert.Equal("AA", _rig.Groups);
        Assert.Equal(16_501 - 16_384, _rig.Counters.Of("massif_incident_links_dropped_total{reason=\"links\"}").Value);
    }

    [Fact]
    public void A_backlog_expires_no_current_link()
    {
        _rig.Send(Lease(Web, "web-2"));
        _rig.Backlog = TimeSpan.FromDays(3);
        _rig.Send(Many(16_500, i => Lease(Address(i), $"pc-{i}")));
        _rig.Backlog = TimeSpan.Zero;
        _rig.Send(Account("web-2"), Scan(Web));
        Assert.Equal("AA", _rig.Groups);
        Assert.Equal(16_501 - 16_384, _rig.Counters.Of("massif_incident_links_dropped_total{reason=\"links\"}").Value);
    }

    [Fact]
    public void Links_are_shown_only_to_readers_of_their_channel()
    {
        _rig.Send(Lease(Web, "secret"), Scan(Web));
        Assert.Equal((true, false, false), (Shows(channel => channel == "events"), Shows(channel => channel == "other"), Shows(null)));

        bool Shows(Func<string, bool>? allows)
        {
            var bytes = new ArrayBufferWriter<byte>();
            using (var json = new Utf8JsonWriter(bytes)) AlarmJson.Write(json, _rig.Alarms[0], allows);
            return Encoding.UTF8.GetString(bytes.WrittenSpan).Contains("secret", StringComparison.Ordinal);
        }
    }

    private void SendTo(ushort edge, params string[] lines)
    {
        _rig.Edge = edge;
        _rig.Send(lines);
    }
}
