namespace Massif.Tests.Support;

/// <summary>One running domain for many test classes: four cores, two edges, and a gateway with an MQTT broker.</summary>
/// <remarks>
/// A test may read, and add events, blocks, rules, lists and topics under names of its own. One that stops a node, changes the
/// description, or counts everything of a kind creates its own <see cref="LiveDomain"/>.
/// </remarks>
public sealed class CommonDomain : IAsyncLifetime
{
    /// <summary>The name of the collection of its tests, which run one after another.</summary>
    public const string Collection = "common domain";

    internal LiveDomain Domain { get; } =
        new(options => options with { Relays = 0, PathFaults = 0, Edges = 2, Gateways = 1, MqttPort = 0 });

    public Task InitializeAsync() => Domain.StartAllHereAsync();

    public async Task DisposeAsync() => await Domain.DisposeAsync();
}
