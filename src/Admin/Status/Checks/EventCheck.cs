using System.Collections.Concurrent;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;

namespace Massif.Admin;

/// <summary>An event that is sent to each edge now is agreed on: f+1 replicas show it.</summary>
internal sealed class EventCheck : IDomainCheck
{
    /// <inheritdoc />
    public string Name => "events";

    /// <inheritdoc />
    public async Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel)
    {
        var tenant = domain.Client.Options.Tenant;
        var places = domain.Description.Edges.Where(edge => edge.MayServe(tenant))
            .Select(edge => (edge.Id, Address: AddressOf(domain, edge.Id))).ToArray();
        var tests = places.Where(place => place.Address is not null)
            .Select(place => new TestEvent(place.Id, place.Address!.Value)).ToArray();
        var findings = tests.Length == 0 ? [] : await RunAsync(domain, tests, cancel);
        return
        [
            .. findings,
            .. places.Where(place => place.Address is null).Select(place => Finding.NotDone(
                $"through {place.Id}: its address is not known here", $"specify its syslog port: --edge {place.Id}=HOST:PORT")),
            .. tenant == DomainTenant.DefaultName && places.Length < domain.Description.Edges.Count
                ? [Finding.NotDone("through the edges of tenants", "massif check --tenant NAME")]
                : Array.Empty<Finding>(),
        ];
    }

    private static async Task<IEnumerable<Finding>> RunAsync(CheckedDomain domain, TestEvent[] tests, CancellationToken cancel)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var error = new ConcurrentDictionary<string, string>();
        var connected = new ConcurrentDictionary<string, bool>();
        var all = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var tail = FollowAsync(domain, tests, error, OnConnected, stop.Token);
        try
        {
            // An event that is sent before a replica streams is not shown by it.
            await Task.WhenAny(all.Task, Task.Delay(domain.Timeout, stop.Token));
            if (connected.Count <= domain.Status.Faults)
            {
                var why = string.Join("; ", error.Select(one => $"{one.Key} {one.Value}").Order(StringComparer.Ordinal));
                return [Finding.NotDone($"{domain.Client.Options.TooFew("replicas")} show new events: {why}")];
            }

            var results = await Task.WhenAll(tests.Select(test => test.RunAsync(domain.Timeout, Arrived, cancel)));
            return results.SelectMany(findings => findings);
        }
        finally
        {
            await stop.CancelAsync();
            await tail;
        }

        void OnConnected(string replica)
        {
            connected[replica] = true;
            if (domain.Answers.All(answer => connected.ContainsKey(answer.Id))) all.TrySetResult();
        }

        void Arrived(Events.EventId id)
        {
            lock (domain.Arrived) domain.Arrived.Add(id);
        }
    }

    private static async Task FollowAsync(
        CheckedDomain domain,
        TestEvent[] tests,
        ConcurrentDictionary<string, string> error,
        Action<string> connected,
        CancellationToken cancel)
    {
        try
        {
            await foreach (var entry in domain.Client.TailAsync(TailKind.Events, cancel, connected))
            {
                if (entry.Replica is not null) error[entry.Replica] = entry.News!;
                else if (entry.Json is not null) foreach (var test in tests) test.Offer(entry.Json);
            }
        }
        catch (OperationCanceledException)
        {
            // All is known.
        }
    }

    private static HostPort? AddressOf(CheckedDomain domain, string edge)
    {
        if (domain.Edges.TryGetValue(edge, out var named)) return named;
        var options = domain.Nodes.FirstOrDefault(node => node.Id == edge)?.Options
            ?? NodeOptions.Load(Path.Combine(domain.Home, DomainDirectory.Joined, edge, "node.yaml"), EdgeOptions.Read).Options;
        if (options?.Edge is null || domain.Description.Find(edge)!.Tenant != domain.Client.Options.Tenant) return null;
        var listener = EdgeOptions.Of(options).Inputs.OfType<SyslogTcpOptions>()
            .FirstOrDefault(input => input.Messages.Mode == InputMode.Live);
        if (listener is null) return null;
        var address = new HostPort(listener.Address.Address.ToString(), listener.Address.Port);
        if (!address.IsAny) return address;

        // An edge that reaches its cores on loopback runs on this machine.
        var core = domain.Description.Replicas[0].Addresses;
        var local = core.All(one => AddressWarning.IsLoopback(one.Host)) ? core[0].Host : null;
        return (new DomainDirectory(domain.Home).HostOf(edge) ?? local) is { } host ? new(host, address.Port) : null;
    }
}
