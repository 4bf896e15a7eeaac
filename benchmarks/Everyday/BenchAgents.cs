using System.Diagnostics;
using System.Net;
using Massif.Provisioning;

namespace Massif.Benchmarks;

/// <summary>Enrolled agents of a benchmark's domain, each with a syslog listener.</summary>
/// <param name="Listeners">The address of each agent for syslog over TCP.</param>
/// <param name="Processes">The process of each agent, by name.</param>
internal sealed record BenchAgents(IReadOnlyList<IPEndPoint> Listeners, IReadOnlyDictionary<string, INodeProcess> Processes)
{
    private static readonly TimeSpan StartTime = TimeSpan.FromMinutes(2);

    /// <summary>Starts the domain with the same number of agents on each edge. They end with the domain.</summary>
    /// <exception cref="BenchException">An agent could not enroll or start.</exception>
    public static async Task<BenchAgents> StartWithDomainAsync(BenchDomain domain, int perEdge, CancellationToken cancel)
    {
        var edges = domain.Domain.Edges.ToDictionary(edge => edge.Id, _ => FindAddress());
        foreach (var (edge, address) in edges)
            domain.Change(edge, "\nedge:\n", $"\nedge:\n  agents: [{{name: agents, listen: \"{address}\"}}]\n");
        await domain.StartAllAsync(cancel);
        var (listeners, processes) = (new List<IPEndPoint>(), new Dictionary<string, INodeProcess>());
        foreach (var (edge, address) in edges)
        {
            var token = domain.CreateToken("agent", "invite", "--edge", edge, "--address", $"{address}", "--uses", $"{perEdge}");
            var joins = Enumerable.Range(processes.Count + 1, perEdge).Select(number => $"agent{number}").Select(name =>
            {
                listeners.Add(FindAddress());
                var file = Path.Combine(domain.Root, $"{name}.yaml");
                File.WriteAllText(file, $$"""
                    send_to: "{{address}}"
                    name: {{name}}
                    data: {{name}}-data
                    inputs: {syslog: [{name: lines, protocol: tcp, address: "{{listeners[^1]}}"}]}
                    """);
                return (name, file, domain.StartBeside(name, "agent", "join", token, "--config", file));
            });
            foreach (var (name, file, join) in joins.ToList())
            {
                if (!join.WaitForEnd(StartTime) || !join.HasSucceeded) throw new BenchException($"{name} did not join: {join.LastWords()}");
                processes.Add(name, domain.StartBeside(name, "agent", "-c", file));
            }
        }

        for (var watch = Stopwatch.StartNew(); !Connections.CanOpen(listeners); await Task.Delay(250, cancel))
        {
            if (processes.Values.FirstOrDefault(one => one.ProcessId is null || watch.Elapsed > StartTime) is { } failed)
                throw new BenchException($"an agent did not start: {failed.LastWords()}");
        }

        return new(listeners, processes);
    }

    private static IPEndPoint FindAddress()
    {
        using var ports = new FreePorts();
        return new(IPAddress.Loopback, ports.Next());
    }
}
