using System.Buffers;
using Massif.Analysis.Inventory;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query.Intel;
using static Massif.Compatibility.Recorder.Fixture;

namespace Massif.Compatibility.Recorder;

/// <summary>Indicator lists, scans, assets, dashboards and saved searches.</summary>
internal static class InventoryScenario
{
    public static void Run(Scenario s)
    {
        s.Start();
        Lists(s);
        Scans(s);
        AssetList(s);
        Workspace(s);
    }

    public static IntelEdit Intel(Scenario s, string list, params string[] values)
    {
        var records = new ArrayBufferWriter<byte>();
        foreach (var value in values) new Indicator(IndicatorKey.Parse(value), Indicator.ExpiryOf(null)).Write(records);
        return new(list, s.State.Intel.Table.Find(list)?.Info.Revision ?? "", records.WrittenSpan.ToArray());
    }

    public static HostScan Scan(DateTimeOffset time, params string[] ids) => new(
        null, ["web-1"], "internet", "nmap", time, true, [new("tcp", 443)],
        [.. ids.Select(id => new Finding(new(id, "", "", null), "tcp", 443))]);

    public static IReadOnlyList<ScanEdit> Plan(Scenario s, HostScan scan)
    {
        var plan = new ScanPlan(s.State.Scans.Table);
        plan.Add(scan);
        return plan.ToEdits();
    }

    public static string Assets(Scenario s, string text) =>
        new RulesDecision(text, RulesDecision.HashOf(s.State.Assets.Source.Text)).ToString();

    private static void Lists(Scenario s)
    {
        const string Listed = "  - {id: listed, version: 1, title: Listed, where: source.ip listed_in bad, key: [source.ip]@}\n";
        s.Reject("ann", "rules", Rules(Listed.Replace("@", "")));
        var first = Intel(s, "bad", "203.0.113.0/25", "2001:db8::1", "evil.example", "https://evil.example/a", new('a', 64));
        s.Apply("guest", "intel", $"{first with { More = true }}");
        s.Reject("ann", "intel", $"{first}");
        s.Apply("ann", "rules", Rules(Rule(), Listed.Replace("@", "")));
        s.Attack("203.0.113.1");
        s.Attack("203.0.113.200");
        s.Apply("web/al", "intel", $"{Intel(s, "bad", "203.0.113.200") with { Expires = s.Now.AddSeconds(100) }}");
        s.Attack("203.0.113.200");
        s.Cut("the list expires", 200);
        s.Attack("203.0.113.2");
        s.Reject("ann", "intel", $"{Intel(s, "bad") with { Records = null }}");
        s.Apply("ann", "rules", Rules(Listed.Replace("@", ", reaction: {deny: source.ip, for: 1h, mode: on}")));
        s.Reject("guest", "intel", $"{Intel(s, "bad", "203.0.113.201")}");
        s.Apply("ann", "rules", Rules(Rule()));
        s.Apply("ann", "intel", $"{Intel(s, "bad") with { Records = null }}");
        IntelEdit[] invalid = [new("gone", ""), new("Upper Case", "", []), new("any", "", []), new("short", "", [1, 2, 3])];
        foreach (var edit in invalid) s.Reject("ann", "intel", $"{edit}");
    }

    private static void Scans(Scenario s)
    {
        var delayed = Plan(s, Scan(s.Now.AddDays(-1), "CVE-2024-0001")).Single();
        s.Apply("guest", "scans", $"{Plan(s, Scan(s.Now, "CVE-2024-0002")).Single()}");
        s.Apply("guest", "scans", $"{delayed}");
        var (plan, cve) = (new ScanPlan(s.State.Scans.Table), RatingList.NumberOf("CVE-2024-0002")!.Value);
        plan.Add(new RatingList(RatingList.Kev, s.Now, new Dictionary<long, int> { [cve] = 0 }));
        plan.Add(new RatingList(RatingList.Epss, s.Now, new Dictionary<long, int> { [cve - 1] = 900, [cve] = 43 }));
        s.Apply("web/al", "scans", $"{plan.ToEdits().Single()}");
        s.Reject("ann", "scans", $"{Plan(s, Scan(s.Now.AddDays(2))).Single()}");
        s.Reject("ann", "scans", $"{new ScanEdit([1, 2, 3])}");
        foreach (var edit in Plan(s, Scan(s.Now, [.. Enumerable.Range(0, 1_800).Select(i => $"{i,200}")])))
            s.Apply("ann", "scans", $"{edit}");
        s.Restore();
        s.Apply("ann", "scans", $"{Plan(s, Scan(s.Now)).Single()}");
    }

    private static void AssetList(Scenario s)
    {
        var stale = Assets(s, "assets: []\n");
        s.Apply("ann", "assets", Assets(s, PolicyScenario.Assets));
        s.Reject("ann", "assets", stale);
        s.Reject("ann", "assets", "assets: []");
        var many =
            Enumerable.Range(1, 200).Select(i => $"  - {{name: H{i}, worth: 3, hosts: [h{i}.example.org], addresses: [10.0.0.{i}]}}\n");
        s.Apply("bob", "assets", Assets(s, PackedText.Pack("assets:\n" + string.Concat(many))));
        s.Restore();
        foreach (var asset in new[] { "{name: A, worth: 9}", "{worth: x, addresses: [y], colour: red}, 5", "{name: A}, {name: A}" })
            s.Reject("ann", "assets", Assets(s, $"assets: [{asset}]\n"));
        s.Apply("ann", "assets", Assets(s, "assets: []\n"));
    }

    private static void Workspace(Scenario s)
    {
        var search = new WorkspaceEdit(WorkspaceItemType.Search, "R\u00f6\u00f6t <\U0001F600>", 0, "where=\"\u2028\u0378\ud83e\udee8&\"");
        s.Apply("web/al", "workspace", $"{search}");
        long Version() => s.State.Workspace.Current.Find(search.Type, search.Name)!.Version;
        var version = Version();
        s.Reject("ann", "workspace", $"{search}");
        s.Apply("guest", "workspace", $"{new WorkspaceEdit(WorkspaceItemType.Dashboard, "vpn-logins", 0, "title: VPN\npanels: []\n")}");
        s.Apply("ann", "workspace", $"{search with { Replaces = version, Text = new('x', 16 * 1024) }}");
        s.Reject("ann", "workspace", $"{search with { Replaces = version }}");
        s.Apply("ann", "workspace", $"{search with { Replaces = Version(), Text = null }}");
        WorkspaceEdit[] invalid =
        [
            search with { Text = null }, search with { Replaces = version }, search with { Name = " " },
            search with { Type = WorkspaceItemType.Dashboard }, search with { Text = new('x', (16 * 1024) + 1) },
        ];
        foreach (var edit in invalid) s.Reject("ann", "workspace", $"{edit}");
    }
}
