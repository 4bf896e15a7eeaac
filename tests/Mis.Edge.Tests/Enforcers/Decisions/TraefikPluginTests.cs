using System.Collections.Immutable;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Enforcers.Decisions;

/// <summary>The stream for the Traefik plugin, which looks up only exact addresses.</summary>
public sealed class TraefikPluginTests
{
    private const string Traefik = "Crowdsec-Bouncer-Traefik-Plugin/v1.4.5";

    private readonly FakeTimeProvider _time = new(new(2026, 12, 24, 12, 0, 0, TimeSpan.Zero));

    [Fact]
    public async Task It_gets_each_address_of_a_network_and_no_deletion_of_an_address_that_is_still_blocked()
    {
        await using var list = await RunningDecisions.StartAsync(_time);
        await list.ApplyAsync(Block("192.0.2.0/30"));
        Assert.Equal(("", "192.0.2.0 192.0.2.1 192.0.2.2 192.0.2.3"), await list.ChangesAsync(program: Traefik));
        await list.ApplyAsync(Block("192.0.2.2"));
        Assert.Equal(("192.0.2.0 192.0.2.1 192.0.2.3", "192.0.2.2"), await list.ChangesAsync(program: Traefik));
        await list.ApplyAsync(Block("192.0.2.2/31"));
        Assert.Equal(("192.0.2.0 192.0.2.1", "192.0.2.2 192.0.2.3"), await list.ChangesAsync("?startup=true", Traefik));
    }

    [Fact]
    public async Task An_IPv6_network_counts_as_enforced_only_in_live_mode()
    {
        var (delivered, fetched) = (ImmutableDictionary<Block, string>.Empty, ImmutableArray<string>.Empty);
        await using var list = await RunningDecisions.StartAsync(_time, observe: context => context with
        {
            Delivered = blocks => Volatile.Write(ref delivered, blocks),
            Fetched = commands => fetched = [.. commands],
        });
        var (four, six) = (Block("192.0.2.0/30"), Block("2001:db8::/48") with { Command = "00000000000000aa" });
        await list.ApplyAsync(four, six);
        await list.ChangesAsync(program: Traefik);
        await Wait.UntilAsync(() => !Volatile.Read(ref delivered).IsEmpty);
        Assert.Equal(four, Assert.Single(delivered.Keys));
        Assert.Equal(four.Command, Assert.Single(fetched));

        await list.AskAsync("/v1/decisions?ip=2001:db8::1", Traefik);
        await Wait.UntilAsync(() => Volatile.Read(ref delivered).ContainsKey(six));
    }

    private Block Block(string range) => RunningDecisions.Block(range, _time.GetUtcNow(), TimeSpan.FromHours(1));
}
