using System.Buffers;
using System.Security.Cryptography.X509Certificates;
using Massif.Cep;
using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Mis.Core.Members;
using Massif.Provisioning;
using Massif.Replicated.Rules;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Core.Tests.Members;

/// <summary>What a core and one member do when the other one restarts, is another version, or does not answer.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class MatchLeaderTests : IDisposable
{
    private const string RulesText =
        "rules: [{id: texts, version: 1, title: Texts, where: message contains Invalid, key: [source.ip], threshold: 3, window_seconds: 60}]\n";

    private readonly TestDomain _test = new();
    private readonly FreePorts _ports = new();
    private readonly X509Certificate2 _ownOfCore, _ownOfMember;
    private readonly MemberAddress _core, _member;

    public MatchLeaderTests()
    {
        (_ownOfCore, _core) = MemberTests.NewMachine("core1", _ports);
        (_ownOfMember, _member) = MemberTests.NewMachine("m1", _ports);
    }

    public void Dispose()
    {
        _ownOfCore.Dispose();
        _ownOfMember.Dispose();
        _ports.Dispose();
        _test.Dispose();
    }

    [Fact]
    public async Task A_member_that_outlives_its_core_works_with_the_rules_of_the_next_one()
    {
        await using var member = MemberNode.Start(new(_member.Id, _member.Address, _core), _ownOfMember);
        foreach (var text in (string[])[RulesText, RulesText.Replace("Invalid", "nothing", StringComparison.Ordinal)])
        {
            var (matches, time) = (MatchesOf(text), new FakeTimeProvider()); // So that a slow member is not given up.
            await using var core = Start(matches, time);
            await MemberTests.RunUntilAsync(time, () => matches.Members is [{ Trouble: null }]);
            var (header, payload) = MemberTests.BatchOf(1);
            matches.Ask(header, payload);
            await Wait.UntilAsync(() => matches.Members is [{ Batches: 1 }]);
            var expected = new BatchMatches();
            new EventMatcher(matches.Rules.Rules, matches.Rules.Channels).FindPacked(payload, header.UnpackedLength, expected);
            Assert.Equal(BytesOf(expected), BytesOf(matches.Take(header)!));
        }
    }

    [Fact]
    public async Task A_member_of_another_build_helps_only_after_its_update()
    {
        var (matches, time) = (MatchesOf(RulesText), new FakeTimeProvider());
        await using var core = Start(matches, time);
        await using (MemberSystem.Start(
            _member.Address, _ownOfMember, [_core], system => new MatchWorker(system, $"{MatchMessages.Build}-other")))
        {
            await Wait.UntilAsync(() => matches.Members is [{ Trouble: not ("does not answer" or "reads the rules") }]);
            Assert.Equal("runs a different build", matches.Members[0].Trouble);
            Assert.Null(matches.Ready);
        }

        await using var updated = MemberNode.Start(new(_member.Id, _member.Address, _core), _ownOfMember);
        time.Advance(TimeSpan.FromMinutes(1));
        await MemberTests.RunUntilAsync(time, () => matches.Ready is not null); // The first rules may still go to the one that has ended.
    }

    [Fact]
    public async Task A_member_whose_answers_were_lost_gets_other_batches()
    {
        const int WithOneMost = 64;
        var (matches, time, mute) = (MatchesOf(RulesText), new FakeTimeProvider(), default(Mute));
        await using var member = MemberSystem.Start(_member.Address, _ownOfMember, [_core], system => mute = new Mute(system));
        await using var core = Start(matches, time);
        await Wait.UntilAsync(() => matches.Ready is not null);
        for (var seq = 1UL; seq <= WithOneMost; seq++) Ask(matches, seq);
        await Wait.UntilAsync(() => mute!.Batches == WithOneMost);
        time.Advance(MatchMessages.AnswerWithin + TimeSpan.FromSeconds(1));
        var next = (ulong)WithOneMost;
        await Wait.UntilAsync(() =>
        {
            Ask(matches, ++next);
            return mute!.Batches > WithOneMost;
        });
    }

    private static void Ask(MatchByMembers matches, ulong seq)
    {
        var (header, payload) = MemberTests.BatchOf(seq);
        matches.Ask(header, payload);
    }

    private static byte[] BytesOf(BatchMatches matches)
    {
        var bytes = new ArrayBufferWriter<byte>();
        matches.Write(bytes);
        return bytes.WrittenSpan.ToArray();
    }

    private MatchByMembers MatchesOf(string text)
    {
        var matches = new MatchByMembers(_test.Domain, text);
        matches.Use(RuleFile.Parse("rules", text, new())!, "");
        return matches;
    }

    private MemberSystem Start(MatchByMembers matches, TimeProvider time) =>
        MemberSystem.Start(_core.Address, _ownOfCore, [_member], system => new MatchLeader(system, matches, [_member], time));

    /// <summary>A member that has all rules, and whose answers about batches never arrive.</summary>
    private sealed class Mute(MemberSystem system) : IMemberRole
    {
        private volatile int _batches;

        public int Batches => _batches;

        public void Take(MemberMessage message, HostPort from)
        {
            if (message.Kind == MatchMessages.Ping) system.Send(from, MatchMessages.OfReady(message.Number, 0));
            if (message.Kind == MatchMessages.Batch) _batches++; // Only one thread at a time calls this.
        }

        public void OnTick()
        {
            // It only answers.
        }
    }
}
