using System.Buffers;
using System.Security.Cryptography.X509Certificates;
using Massif.Cep;
using Massif.Domain;
using Massif.Events;
using Massif.Hosting.Members;
using Massif.Mis.Core.Members;
using Massif.Mis.Core.Preparation;
using Massif.Provisioning;
using Massif.Reb.Protocol;
using Massif.Replicated.Detection;
using Massif.RuleFiles;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Core.Tests.Members;

/// <summary>Further machines help a core to correlate, and can neither change an alarm nor bring in others.</summary>
public sealed class MemberTests : IDisposable
{
    private const string RulesText =
        "rules: [{id: texts, version: 1, title: Texts, where: message contains Invalid, key: [source.ip], " +
        "threshold: 3, window_seconds: 60}]\n";

    private readonly ApiDomain _test = new();
    private readonly FreePorts _ports = new();
    private readonly RuleSet _rules = RuleFile.Parse("rules", RulesText, new())!;

    public void Dispose()
    {
        _ports.Dispose();
        _test.Dispose();
    }

    [Fact]
    [Trait(Tier.Name, Tier.System)]
    public async Task Alarms_are_the_same_byte_for_byte_with_members_also_when_one_dies()
    {
        var home = Scratch.CreateDirectory("massif-members-").FullName;
        var (own, core) = NewMachine("core1");
        var machines = new[] { NewMachine("m1"), NewMachine("m2") };
        var file = Path.Combine(home, MemberList.FileName);
        await File.WriteAllTextAsync(file, new MemberList(core.Address, [.. machines.Select(one => one.Address)]).ToYaml("core1"));
        var members = new NodeMembers(file, "core1", () => own, CoreMember.Build, NullLogger.Instance);
        var nodes = machines.Select(one => CoreMember.Start(
            new(one.Address.Id, one.Address.Address, core), one.Certificate, Path.Combine(home, one.Address.Id), NullLogger.Instance))
            .ToList();
        var (helped, alone) = (Make(), Make());
        helped.Prepared.Workers = new BatchWorkers(
            _ => work => { lock (members) work(); }, count: 0, members, members.Exclude, RulesText,
            new(TimeProvider.System, () => { }));
        using var stop = new CancellationTokenSource();
        var running = members.Service.RunAsync(stop.Token);
        try
        {
            var seq = 0UL;
            await Wait.UntilAsync(() =>
            {
                Apply(seq + 1, seq += 5, helped, alone);
                return members.Reports.All(member => member.Batches > 0);
            });
            await nodes[0].DisposeAsync();
            Apply(seq + 1, seq += 20, helped, alone);
            End((long)seq + 10, helped, alone);
            Assert.True(alone.Store.Last > 0);
            Assert.Equal(Snapshot(alone), Snapshot(helped));
            Assert.DoesNotContain("wrong result", members.Reports[1].Trouble ?? "", StringComparison.Ordinal);

            members.Exclude("m1");
            members.Exclude("m2");
            Assert.False(members.CanRoute);
            Assert.Contains("wrong result", members.Reports[1].Trouble, StringComparison.Ordinal);
        }
        finally
        {
            await stop.CancelAsync();
            await running;
            foreach (var node in nodes) await node.DisposeAsync();
            own.Dispose();
            Directory.Delete(home, recursive: true);
        }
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

    private (X509Certificate2 Certificate, MemberAddress Address) NewMachine(string id)
    {
        var (certificate, key, pin) = MemberOptions.MakeKeys("test", id, DateTimeOffset.UtcNow);
        return (X509Certificate2.CreateFromPem(certificate, key), new(id, new("127.0.0.1", _ports.Next()), pin));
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
                correlation.Prepared.Offer(header, payload);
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
