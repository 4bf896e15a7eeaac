using System.Diagnostics;
using Massif.Analysis.Inventory;
using Massif.Query;
using static Massif.Analysis.Tests.Exposure.TestNetwork;

namespace Massif.Analysis.Tests.Exposure;

[Trait(Tier.Name, Tier.System)]
public sealed class DatalogTests
{
    private const int Hosts = 8, Zones = 4;

    // The rules of the manual, from host to host and without hubs. has(H,A,K): access A on H with at most K unknown vulnerabilities.
    private const string Rules = """
        port(22;80;443;9999). budget(0..16). in(internet,internet). has(internet,user,K) :- budget(K).
        near(S,H) :- in(S,Z), in(H,Z), not isolated(Z).
        link(S,H,P) :- near(S,H), port(P).
        link(S,H,P) :- in(S,Y), in(H,Z), reaches(Y,Z,P).
        link(S,H,P) :- in(S,Z), scanned(Z,H,P).
        link(S,H,22) :- login(S,H,_).
        is(H,H) :- in(H,_). is(H,Z) :- in(H,Z).
        blocked(S,H,P) :- cut(A,B,P), is(S,A), is(H,B).
        reach(S,H,P) :- link(S,H,P), not blocked(S,H,P).
        reach(S,H,P) :- open(A,B,P), is(S,A), is(H,B).
        has(H,user,K) :- has(H,root,K).
        has(H,A,K) :- has(S,user,K), reach(S,H,P), flaw(H,P,network,A).
        has(H,A,K) :- has(S,user,K), reach(S,H,_), flaw(H,0,network,A).
        has(H,A,K) :- has(S,user,K), near(S,H), flaw(H,P,adjacent,A), not blocked(S,H,P).
        has(H,A,K) :- has(H,user,K), flaw(H,_,_,A).
        has(H,A,K) :- has(S,user,K), login(S,H,A), not blocked(S,H,22).
        has(H,A,K) :- has(S,N,K), trust(S,H,N,A).
        has(H,root,K+1) :- has(S,user,K), reach(S,H,_), budget(K+1).
        has(H,root,K+1) :- has(H,user,K), budget(K+1).
        result(H,A) :- has(H,A,0), H != internet, A != nothing.
        result(H,K) :- has(H,user,K), not has(H,user,K-1), H != internet.
        """;

    private static readonly (string Vector, string Meaning)[] Flaws =
    [
        (AsUser, "network,user"), (AsRoot, "network,root"), ("", "network,user"), (Local, "local,root"),
        ("AV:A/AC:L/Au:N/C:C/I:C/A:C", "adjacent,root"), ("AV:N/AC:L/Au:N/C:N/I:N/A:C", "network,nothing"),
    ];

    [ToolFact("gringo")]
    public void Access_and_unknown_vulnerabilities_equal_those_of_gringo()
    {
        var longPaths = 0;
        for (var seed = 0; seed < 300; seed++)
        {
            var (net, facts, changes) = Generate(new(seed));
            var results = new List<string>();
            foreach (var target in net.Analyze(changes).Paths().Targets)
            {
                if (target.Score > 0) results.Add($"result({target.Host.Name},user).");
                if (target.RootScore > 0) results.Add($"result({target.Host.Name},root).");
                if (target.UnknownsNeeded is { } count) results.Add($"result({target.Host.Name},{count}).");
                Assert.Equal(target.Score > 0, target.Steps.Count > 0);
                Assert.Equal(target.Steps.Select(step => step.To.Name).SkipLast(1), target.Steps.Select(step => step.From).Skip(1));
                if (target.Steps.Count >= 3) longPaths++;
            }

            Assert.Equal(Ground(facts).Order().Prepend($"seed {seed}"), results.Order().Prepend($"seed {seed}"));
        }

        Assert.InRange(longPaths, 100, int.MaxValue);
    }

    private static string[] Ground(List<string> facts)
    {
        var start = new ProcessStartInfo("gringo", "--text -W none") { RedirectStandardInput = true, RedirectStandardOutput = true };
        using var gringo = Process.Start(start)!;
        using (var input = gringo.StandardInput) input.WriteLine(string.Join('\n', facts.Prepend(Rules)));
        var lines = gringo.StandardOutput.ReadToEnd().Split('\n');
        gringo.WaitForExit();
        Assert.Equal(0, gringo.ExitCode);
        return Array.FindAll(lines, line => line.StartsWith("result(", StringComparison.Ordinal));
    }

    private static (TestNetwork, List<string> Facts, List<string> Changes) Generate(Random random)
    {
        var (net, facts, changes) = (new TestNetwork(), new List<string>(), new List<string>());
        var members = Enumerable.Range(0, Hosts).ToLookup(_ => random.Next(Zones));
        for (var zone = 0; zone < Zones; zone++)
        {
            var (isolated, to, port) = (random.Next(2) == 0, $"z{random.Next(Zones)}", Port());
            AssetNetwork[] networks = [.. members[zone].Select(host => new AssetNetwork(Ip(host), 128))];
            net.Zones.Add(new($"z{zone}", networks) { IsIsolated = isolated, Reaches = [new(to, "tcp", port, port)] });
            facts.AddRange(members[zone].Select(host => $"in(h{host},z{zone}).").Append($"reaches(z{zone},{to},{port})."));
            if (isolated) facts.Add($"isolated(z{zone}).");
        }

        for (var host = 0; host < Hosts; host++)
        {
            var (from, findings) = (host < 2 ? "internet" : Pick("scanner", "scanner", "z0"), new List<Finding>());
            foreach (var (vector, meaning) in random.GetItems(Flaws, random.Next(3)))
            {
                var port = Pick(0, Port(), Port(), Port());
                findings.Add(Flaw($"v{facts.Count}", random.NextDouble(), vector, port));
                facts.Add($"flaw(h{host},{port},{meaning}). scanned({from},h{host},{(port > 0 ? port : 80)}).");
            }

            net.Scan(host, from, [.. findings]).Worth(1, host);
            facts.Add($"scanned({from},h{host},80).");
            AddRelation(host, random.Next(Hosts), Port(), Pick("user", "root"), Pick("user", "root"));
        }

        foreach (var kind in random.GetItems(["cut", "cut", "cut", "open"], random.Next(8)))
        {
            var (ends, port) = ($"{Pick("internet", Name(), Name())},{Name()}", Port());
            changes.Add($"{kind} {ends},tcp/{port}");
            facts.Add($"{kind}({ends},{port}).");
        }

        return (net, facts, changes);

        T Pick<T>(params T[] items) => items[random.Next(items.Length)];
        int Port() => Pick(22, 80, 443);
        string Name() => Pick($"h{random.Next(Hosts)}", $"z{random.Next(Zones)}");

        void AddRelation(int from, int to, int port, string needs, string gives)
        {
            var (kind, ends) = (random.Next(3), $"h{from},h{to}");
            if (kind == 0) net.Flows.Add(new(Ip(from), Ip(to), Pick("tcp", ""), port, 1));
            else if (kind == 1) net.Logins.Add(new(Ip(from), $"h{to}", gives, "sshd", true, 1));
            else net.Trusts.Add(new($"A{from}", $"A{to}", needs == "root", gives == "root"));
            facts.Add(kind == 0 ? $"link({ends},{port})." : kind == 1 ? $"login({ends},{gives})." : $"trust({ends},{needs},{gives}).");
        }
    }
}
