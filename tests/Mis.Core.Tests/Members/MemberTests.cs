using System.Buffers;
using System.Security.Cryptography.X509Certificates;
using Massif.Cep;
using Massif.Domain;
using Massif.Events;
using Massif.Hosting.Members;
using Massif.Mis.Core.Members;
using Massif.Provisioning;
using Massif.Reb.Protocol;
using Massif.Replicated.Detection;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Core.Tests.Members;

/// <summary>Further machines help a core to correlate, and can neither change an alarm nor bring in others.</summary>
public sealed class MemberTests : IDisposable
{
    private const string RulesText =
        "rules: [{id: texts, version: 1, title: Texts, where: message contains Invalid, key: [source.ip], threshold: 3, window_seconds: 60}]\n";

    private readonly TestDomain _test = new();
    private readonly FreePorts _ports = new();
    private readonly RuleSet _rules = Replicated.Rules.RuleFile.Parse("rules", RulesText, new())!;

    public void Dispose()
    {
        _ports.Dispose();
        _test.Dispose();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(7)]
    [Trait(Tier.Name, Tier.System)]
    public async Task Alarms_are_the_same_byte_for_byte_with_any_number_of_members_also_when_one_dies(int count)
    {
        var nodes = new List<MemberNode>();
        var addresses = new List<MemberAddress>();
        var (mine, core) = NewMachine("core1", _ports);
        for (var i = 0; i < count; i++)
        {
            var (certificate, member) = NewMachine($"m{i}", _ports);
            addresses.Add(member);
            nodes.Add(MemberNode.Start(new(member.Id, member.Address, core), certificate));
        }

        var matches = new MatchByMembers(_test.Domain, RulesText);
        var (helped, alone) = (Make(), Make());
        helped.Ahead = matches;
        var time = new FakeTimeProvider(); // It stands still while members have batches, so that a slow one is not given up.
        var system = MemberSystem.Start(core.Address, mine, addresses, started => new MatchLeader(started, matches, addresses, time));
        try
        {
            await RunUntilAsync(time, () => matches.Members.Length == count && matches.Members.All(member => member.Trouble is null));
            Apply(1, 20, helped, alone);
            await Wait.UntilAsync(() => matches.Members.Sum(member => member.Batches) == 20);
            End(30, helped, alone);
            Assert.True(alone.Store.Last > 0);
            Assert.Equal(Snapshot(alone), Snapshot(helped));

            Apply(31, 40, helped, alone);
            await nodes[0].DisposeAsync(); // With some of the batches.
            End(50, helped, alone);
            await RunUntilAsync(time, () => matches.Members.Any(member => member.Trouble == "does not answer"));
            Apply(51, 60, helped, alone);
            End(70, helped, alone);
            Assert.Equal(Snapshot(alone), Snapshot(helped));
        }
        finally
        {
            await system.DisposeAsync();
            foreach (var node in nodes) await node.DisposeAsync();
            mine.Dispose();
        }
    }

    [Fact]
    public void What_was_found_for_earlier_rules_is_not_used()
    {
        var matches = new MatchByMembers(_test.Domain, RulesText) { Ready = static _ => { } };
        matches.Use(_rules, "");
        var (header, payload) = BatchOf(1);
        matches.Ask(header, payload);
        matches.Found(header.Instance, matches.Rules.Number, new());
        Assert.NotNull(matches.Take(header));
        Assert.Null(matches.Take(header));

        matches.Ask(header, payload);
        var before = matches.Rules.Number;
        matches.Use(RuleSet.Empty, "rules: []\n");
        matches.Ask(header, payload);
        matches.Found(header.Instance, before, new());
        Assert.Null(matches.Take(header));
    }

    [Fact]
    public void A_batch_that_was_requested_at_delivery_is_not_requested_again_when_it_is_ordered()
    {
        var requests = 0;
        var matches = new MatchByMembers(_test.Domain, RulesText) { Ready = _ => requests++ };
        var (header, payload) = BatchOf(1);
        matches.Ask(header, payload);
        matches.Found(header.Instance, matches.Rules.Number, new());
        matches.Ask(header, payload);
        Assert.NotNull(matches.Take(header));
        Assert.Equal(1, requests);
    }

    [Fact]
    public void A_state_transfer_drops_the_requests_for_batches_that_it_skips()
    {
        var matches = new MatchByMembers(_test.Domain, RulesText) { Ready = static _ => { } };
        var correlation = Make();
        correlation.Ahead = matches;
        var (header, payload) = BatchOf(1);
        matches.Ask(header, payload);
        matches.Found(header.Instance, matches.Rules.Number, new());
        correlation.Restore(Snapshot(Make()));
        Assert.Null(matches.Take(header));
    }

    [Fact]
    public void Matches_that_do_not_fit_the_rules_are_refused()
    {
        var found = new BatchMatches();
        var (header, payload) = BatchOf(1);
        new EventMatcher(_rules, [EventChannel.DefaultName]).FindPacked(payload, header.UnpackedLength, found);
        var bytes = new ArrayBufferWriter<byte>();
        found.Write(bytes);
        Assert.NotNull(BatchMatches.Read(bytes.WrittenSpan, _rules, 1));
        Assert.Null(BatchMatches.Read(bytes.WrittenSpan, RuleSet.Empty, 1));
        Assert.Null(BatchMatches.Read(bytes.WrittenSpan, _rules, 0));
        for (var length = 0; length < bytes.WrittenCount; length++)
            Assert.Null(BatchMatches.Read(bytes.WrittenSpan[..length], _rules, 1));
    }

    /// <summary>Lets the clock of a core run at about the real speed until a condition holds, so that it repeats what was lost.</summary>
    internal static Task RunUntilAsync(FakeTimeProvider time, Func<bool> holds) => Wait.UntilAsync(() =>
    {
        if (holds()) return true;
        time.Advance(TimeSpan.FromMilliseconds(200));
        return false;
    });

    internal static (X509Certificate2 Certificate, MemberAddress Address) NewMachine(string id, FreePorts ports)
    {
        var (certificate, key, pin) = MemberOptions.MakeKeys("test", id, DateTimeOffset.UtcNow);
        return (X509Certificate2.CreateFromPem(certificate, key), new(id, new("127.0.0.1", ports.Next()), pin));
    }

    internal static (Reb.Wire.BatchHeader Header, byte[] Payload) BatchOf(ulong seq)
    {
        var payload = FakeReplica.Logins((long)seq, 2, $"192.0.2.{seq % 7}", "Invalid user");
        var instance = new InstanceId(1, new(4, StreamClass.Bulk), 7, seq);
        return (new(instance, 0, payload.Length, payload.Length, Digest.Of(payload), (long)seq * 1_000_000_000, 0, Guid.Empty), payload);
    }

    private static void Apply(ulong first, ulong last, params Correlation[] all)
    {
        foreach (var correlation in all)
        {
            correlation.BeginCut((long)first * 1_000_000_000);
            for (var seq = first; seq <= last; seq++)
            {
                var (header, payload) = BatchOf(seq);
                correlation.Apply(header, payload);
            }

            correlation.EndCut();
        }
    }

    private static void End(long second, params Correlation[] all)
    {
        foreach (var correlation in all)
        {
            correlation.BeginCut(second * 1_000_000_000);
            correlation.EndCut();
            Assert.Equal(0, correlation.Waiting);
        }
    }

    private static byte[] Snapshot(Correlation correlation)
    {
        var bytes = new ArrayBufferWriter<byte>();
        correlation.Snapshot(bytes);
        return bytes.WrittenSpan.ToArray();
    }

    private Correlation Make() => new(_test.Domain, _rules, new());
}
